"""A cluster for `failscope check`: db1 leads, db2 follows, and db3 is free for a proxy and a pooler."""
import json
import shlex
import time
import unittest

from hosts import AS_POSTGRES, PATRONI, VERSION, Hosts, patroni_file
from support import request

PASSWORD = "swordfish-superuser"
APPLICATION = "env PGUSER=app PGPASSWORD=app-pass PGDATABASE=postgres PGCONNECT_TIMEOUT=5"
INSERT = "INSERT INTO orders DEFAULT VALUES"
SETTINGS = {
    "bootstrap.dcs.ttl": 20, "bootstrap.dcs.loop_wait": 2, "bootstrap.dcs.retry_timeout": 9,
    "bootstrap.dcs.postgresql.parameters": {"max_connections": 25, "max_wal_size": "2GB", "autovacuum": "off"},
    "bootstrap.dcs.postgresql.pg_hba": ["local all all peer", "local replication all peer",
                                        "host all all all scram-sha-256", "host replication all all scram-sha-256"],
    "postgresql.authentication.superuser.password": PASSWORD,
}
# Runs in Patroni's Python, which is sure to have a module for YAML.
EDIT = """
import json, sys, yaml
document = yaml.safe_load(open(sys.argv[1]))
for path, value in json.loads(sys.argv[2]).items():
    *sections, key = path.split(".")
    place = document
    for section in sections:
        place = place.setdefault(section, {})
    place[key] = value
with open(sys.argv[1], "w") as file:
    yaml.safe_dump(document, file, sort_keys=False)
"""
POOLER = """[databases]
postgres = host=127.0.0.1 port=5000
[pgbouncer]
listen_addr = *
listen_port = 6432
unix_socket_dir = /run/postgresql
auth_file = /etc/pgbouncer/userlist.txt
"""


class Cluster(Hosts):
    def configure(self, n, settings, cluster="shop"):
        self.on(n, shlex.join(["/usr/bin/python3", "-c", EDIT, patroni_file(cluster), json.dumps(settings)]))

    def add_member(self, n, cluster="shop", port=5432, settings=None):
        self.on(n, f"pg_createconfig_patroni --hostip=192.0.2.{n} --network=192.0.2.0/24 --port={port} {VERSION} {cluster}")
        # The watchdog device is that of the machine which runs the test.
        self.configure(n, SETTINGS | {"watchdog.mode": "off"} | (settings or {}), cluster)
        self.start_patroni(n, cluster)

    def add_primary(self, n, cluster="shop", port=5432):
        self.add_member(n, cluster, port)
        self.await_role(n, "primary", 8008 + port - 5432)
        self.sql(n, "CREATE ROLE app LOGIN PASSWORD 'app-pass'", "CREATE TABLE orders ()", "GRANT ALL ON orders TO app", "CHECKPOINT", port=port)

    def add_pair(self, cluster="shop", port=5432):
        self.add_primary(1, cluster, port)
        self.add_member(2, cluster, port)
        self.await_stream(port)

    def await_stream(self, port=5432):
        self.until(lambda: "streaming" in self.sql(1, "SELECT state FROM pg_stat_replication", port=port), seconds=90)
        self.until(lambda: [member["state"] in ("running", "streaming") for member in self.members(port)] == [True, True], seconds=30)

    def members(self, port=5432):
        return json.loads(request(f"http://192.0.2.1:{8008 + port - 5432}/cluster"))["members"]


class ClusterCase(unittest.TestCase):
    """The tests of a class share a cluster. Each undoes its faults, and is shown only the log of its own time."""

    asked = (1, 2, 3)

    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster()
        cls.addClassCleanup(cls.cluster.doCleanups)
        cls.cluster.setUp()
        for n in cls.cluster.hosts:
            cls.cluster.file(n, patroni_file()).unlink()
        cls.cluster.start_etcd()
        cls.add_members()

    @classmethod
    def add_members(cls):
        cls.cluster.add_pair()

    def setUp(self):
        self.begin_period()

    def begin_period(self):
        """The logs are emptied, since a report also tells of an incident that began before --since."""
        for n in self.cluster.hosts:
            self.cluster.on(n, "journalctl --rotate; rm -f /run/log/journal/*/*@*; find /var/log -type f -exec truncate --size 0 {} +")
        # Until each Patroni has logged a round.
        time.sleep(3)

    def check(self, *options, status):
        screen = self.cluster.check(*(f"ssh://db{n}" for n in self.asked), "--sudo", *options, status=status)
        self.assertNotIn(PASSWORD, screen)
        return screen

    def verdict(self, status):
        return json.loads(self.check("--format", "json", status=status))["verdict"]

    def launch(self, n, tag, command):
        self.addCleanup(self.cluster.halt, n, tag)
        self.cluster.launch(n, tag, command)

    def keep(self, n, path):
        """The file gets its present text back after the test."""
        file = self.cluster.file(n, path)
        self.addCleanup(file.write_text, file.read_text())
        return file

    def stop_standby(self):
        """After the test, it runs as it did before."""
        self.addCleanup(self.cluster.await_stream)
        self.addCleanup(self.cluster.start_patroni, 2)
        self.keep(2, patroni_file())
        self.cluster.stop_patroni(2)

    def start_standby(self, command=PATRONI):
        self.addCleanup(self.cluster.stop_patroni, 2)
        self.cluster.start_patroni(2, command=command)
        self.cluster.await_stream()
        self.begin_period()

    def restart_standby(self, settings=None, command=PATRONI):
        self.stop_standby()
        self.cluster.configure(2, settings or {})
        self.start_standby(command)

    def start_proxy(self, more=""):
        log = self.cluster.file(3, "/var/log/haproxy.log")
        self.keep(3, "/etc/haproxy/haproxy.cfg")
        self.addCleanup(self.cluster.halt, 3, "haproxy")
        self.cluster.start_proxy((1, 2), more)
        self.cluster.until(lambda: "primary/db2 is DOWN" in log.read_text(), seconds=30)

    def start_pooler(self, password=PASSWORD, **settings):
        lines = "".join(f"{key} = {value}\n" for key, value in ({"auth_type": "scram-sha-256"} | settings).items())
        self.keep(3, "/etc/pgbouncer/pgbouncer.ini").write_text(POOLER + lines)
        self.keep(3, "/etc/pgbouncer/userlist.txt").write_text(f'"postgres" "{password}"\n"app" "app-pass"\n')
        self.launch(3, "pgbouncer", f"{AS_POSTGRES} pgbouncer /etc/pgbouncer/pgbouncer.ini")
        self.cluster.until(lambda: "process up" in self.log_of("pgbouncer"), seconds=30)
        self.insert(6432)

    def log_of(self, tag):
        """What the latest program with that tag has printed on db3."""
        return self.cluster.on(3, f"journalctl --quiet --output cat _PID=$(cat /run/{tag}.group)")

    def insert(self, port):
        """As an application on db3."""
        self.cluster.on(3, f"{APPLICATION} psql -X -h 127.0.0.1 -p {port} -c '{INSERT}'")

    def keep_writing(self, host="db1", port=5432, sessions=1):
        script = self.cluster.write("insert.sql", INSERT)
        self.launch(3, "orders", f"{APPLICATION} pgbench -n -h {host} -p {port} -c {sessions} --rate 5 --time 600 --progress 1 -f {script}")
        # Asking the server would take a connection that pgbench may need.
        self.cluster.until(lambda: "progress" in self.log_of("orders"), seconds=30)

    def block(self, n, source):
        """Drops the packets between host n and PostgreSQL on another, on arrival, so that no sender gets an error."""
        for host, rule in ((n, f"ip saddr 192.0.2.{source} tcp sport"), (source, f"ip saddr 192.0.2.{n} tcp dport")):
            self.cluster.on(host, f"nft 'table inet test {{ chain input {{ type filter hook input priority 0; {rule} 5432 drop; }}; }}'")
            self.addCleanup(self.cluster.on, host, "nft delete table inet test")
