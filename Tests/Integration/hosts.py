"""Three Debian hosts in namespaces on a bridge, each with sshd and journald, and set up for etcd and Patroni."""
import os
import pathlib
import shlex
import subprocess

from support import TOP, Case, request

VERSION = max(path.parts[4] for path in pathlib.Path("/usr/lib/postgresql").glob("*/bin/postgres"))
AS_POSTGRES = "setpriv --reuid postgres --regid postgres --init-groups"
PATRONI = f"{AS_POSTGRES} /usr/bin/patroni"
PROXY_FILE = "/etc/haproxy/haproxy.cfg"
ROUTE = """
listen primary
  bind :5000
  mode tcp
  option tcplog
  option httpchk GET /primary
  default-server check port 8008 inter 2s fall 2 rise 2 on-marked-down shutdown-sessions
"""


def patroni_file(cluster="shop"):
    return f"/etc/patroni/{VERSION}-{cluster}.yml"


class Hosts(Case):
    def setUp(self):
        super().setUp()
        self.shell("ssh-keygen -q -t ed25519 -N '' -f key && echo \"* $(cat key.pub)\" > known")
        self.write("config", "".join(f"Host db{n}\n HostName 192.0.2.{n}\n" for n in (1, 2, 3))
                   + f"Host *\n User guest\n IdentityFile {self.folder}/key\n UserKnownHostsFile {self.folder}/known\n"
                   # The default takes a good part of a second of CPU time.
                   " KexAlgorithms curve25519-sha256\n")
        self.write("bin/ssh", f'#!/bin/sh\nexec /usr/bin/ssh -F {self.folder}/config "$@"\n', 0o755)
        self.shell("ip link add hosts up type bridge && ip address add 192.0.2.254/24 dev hosts")
        self.addCleanup(self.shell, "ip link delete hosts")
        self.hosts = {n: self.boot(n) for n in (1, 2, 3)}
        self.until(lambda: all((self.folder / f"booted{n}").exists() for n in self.hosts))

    def boot(self, n):
        host = self.start(f"db{n}", f"unshare -muinpf --mount-proc --kill-child sh {TOP}/Tests/Integration/debian-host.sh {n} {VERSION}")
        self.until(lambda: os.readlink(f"/proc/{host.pid}/ns/net") != os.readlink("/proc/self/ns/net"))
        self.shell(f"ip link add to{host.pid} up master hosts type veth peer name eth0 netns {host.pid}")
        return host

    def file(self, n, path):
        return pathlib.Path(f"/proc/{self.hosts[n].pid}/root{path}")

    def on(self, n, line):
        """Runs a line as that host's root, without a trace in its logs. `until` tries again after its error."""
        pid = self.hosts[n].pid
        run = subprocess.run(["nsenter", f"--target={pid}", "-m", "-u", "-i", "-n", f"--pid=/proc/{pid}/ns/pid_for_children", "sh", "-ec", line],
                             env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120)
        if run.returncode:
            raise ChildProcessError(f"db{n}: {line}: {run.stderr}")
        return run.stdout.strip()

    def sql(self, n, *statements, port=5432):
        return self.on(n, f"{AS_POSTGRES} psql -XAtq -p {port} " + " ".join(f"-c {shlex.quote(text)}" for text in statements))

    def launch(self, n, tag, command):
        self.on(n, f"setsid systemd-cat -t {tag} {command} > /dev/null 2>&1 & echo $! > /run/{tag}.group")

    def halt(self, n, tag, signal="TERM"):
        record = self.file(n, f"/run/{tag}.group")
        if record.exists():
            group = int(record.read_text())
            self.on(n, f"kill -{signal} -{group} || true; while kill -0 -{group}; do sleep 0.1; done")
            record.unlink()

    def start_etcd(self):
        for n in self.hosts:
            self.launch(n, "etcd", "env $(cat /etc/default/etcd) etcd")
        for n in self.hosts:
            self.until(lambda n=n: request(f"http://192.0.2.{n}:2379/health"))

    def start_patroni(self, n, cluster="shop", command=PATRONI):
        self.launch(n, f"patroni@{VERSION}-{cluster}", f"{command} {patroni_file(cluster)}")

    def stop_patroni(self, n, cluster="shop"):
        self.halt(n, f"patroni@{VERSION}-{cluster}")

    def await_role(self, n, role, port=8008):
        self.until(lambda: request(f"http://192.0.2.{n}:{port}/{role}"), seconds=90)

    def start_proxy(self, members, more=""):
        """On db3; further lines follow those of the route to the primary."""
        servers = "".join(f"  server db{n} 192.0.2.{n}:5432\n" for n in members)
        self.file(3, PROXY_FILE).write_text(pathlib.Path(PROXY_FILE).read_text() + ROUTE + servers + more)
        self.launch(3, "haproxy", f"haproxy -W -db -f {PROXY_FILE}")
