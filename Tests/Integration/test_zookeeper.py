"""`audit` names the session timeout that a real ZooKeeper grants."""
import socket
import struct

from support import Case

PORT = 12181
TTL = 130


def granted_timeout():
    """In seconds, from the answer to a ConnectRequest; None while the server is starting."""
    connect = struct.pack("!iqiqi16s", 0, 0, TTL * 1000, 0, 16, b"")
    with socket.create_connection(("127.0.0.1", PORT), timeout=5) as link:
        link.sendall(struct.pack("!i", len(connect)) + connect)
        answer = link.recv(64)
    return struct.unpack("!i", answer[8:12])[0] // 1000 if len(answer) >= 12 else None


class ZooKeeper(Case):
    def test_audit_warns_of_a_ttl_that_is_not_granted(self):
        self.write("zoo.cfg", f"tickTime=2000\ndataDir=data\nclientPort={PORT}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n")
        self.start("server", "java -cp /usr/share/java/zookeeper.jar org.apache.zookeeper.server.ZooKeeperServerMain zoo.cfg")
        granted = self.until(granted_timeout, seconds=60)
        file = self.write("patroni.yml", f"scope: shop\nname: db1\nzookeeper: {{hosts: ['127.0.0.1:{PORT}']}}\n"
                                         f"bootstrap: {{dcs: {{ttl: {TTL}, retry_timeout: 60}}}}\npostgresql: {{data_dir: /data}}\n")
        screen = " ".join(self.failscope("audit", str(file), "--fail-on", "mistake", status=2).stdout.split())
        self.assertIn(f"ZooKeeper grants at most {granted} s", screen)
