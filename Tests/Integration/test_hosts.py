"""Three Debian hosts in namespaces on a bridge, each with sshd, journald, etcd, Patroni and PostgreSQL."""
import json
import subprocess
import time

from hosts import VERSION, Hosts
from support import BINARY, request

ADDRESSES = ["ssh://db1", "ssh://db2", "ssh://db3", "--since", "1h"]
START = f"ssh -n db1 sudo systemctl start patroni@{VERSION}-shop"


class ThreeMembers(Hosts):
    def setUp(self):
        super().setUp()
        self.start_etcd()
        for n in self.hosts:
            self.start_patroni(n)
            self.await_role(n, "replica" if n > 1 else "primary")
        self.start_proxy(self.hosts)
        self.until(lambda: "primary/db3 is DOWN" in self.file(3, "/var/log/haproxy.log").read_text())

    def kill(self, n):
        """The link goes first, since a host without power closes no connection."""
        self.shell(f"ip link set to{self.hosts[n].pid} down")
        self.hosts[n].kill()

    def new_leader(self):
        return self.until(lambda: next((member["name"] for member in json.loads(request("http://192.0.2.2:8008/cluster"))["members"]
                                        if member["role"] == "leader" and member.get("timeline") == 2), None))

    def steps(self, status):
        return [command for step in self.report(*ADDRESSES, "--sudo", status=status).get("plan") or [] for command in step["commands"]]

    def test_a_host_is_killed(self):
        self.until(lambda: self.report(*ADDRESSES, "--sudo")["verdict"]["status"] == "healthy", seconds=15)
        self.start("tail", f"{BINARY} tail {' '.join(ADDRESSES)} --sudo --format text --events all")
        self.until(lambda: "db3" in self.output("tail"))
        self.kill(1)
        leader = self.new_leader()
        self.until(lambda: f"Failover db1 → {leader}" in self.output("tail") and "ssh://db1: " in self.output("tail"))
        run = self.failscope(*ADDRESSES, "--sudo", "--format", "json", status=1)
        report = json.loads(run.stdout)
        self.assertIn("ssh://db1: ", run.stderr)
        self.assertNotIn("rep-pass", run.stdout)
        self.assertNotIn("PATRONI_YML", run.stdout)
        self.assertEqual([(each["old_primary"], each["new_primary"], each["root_cause"]["code"]) for each in report["incidents"]],
                         [("db1", leader, "host_lost")])
        self.assertEqual(sorted(member["name"] for member in report["cluster"]["members"]), ["db1", "db2", "db3"])
        paths = [source["path"] for source in report["input"]["sources"]]
        self.assertIn(f"ssh://{leader}/var/log/postgresql/postgresql-{VERSION}-shop.log", paths)
        self.assertIn("ssh://db3/var/log/haproxy.log", paths)
        # A host that gave no answer is addressed as the user has named it.
        self.assertIn(START.replace("db1", "ssh://db1"), self.steps(status=1))

    def test_patroni_is_stopped(self):
        # A few rounds show how often it logs.
        self.until(lambda: self.failscope("events", "ssh://db1", "--sudo").stdout.count("the leader with the lock") > 3)
        self.stop_patroni(1)
        self.new_leader()
        self.until(lambda: START in self.steps(status=0), seconds=30)
        self.assertEqual([each["root_cause"]["code"] for each in self.report(*ADDRESSES, "--sudo")["incidents"]], ["patroni_stopped"])

    def test_check_sees_what_no_log_shows(self):
        def check(*options):
            run = subprocess.run([BINARY, "check", *ADDRESSES, "--json", *options], env=self.environment, capture_output=True, text=True)
            self.assertNotIn("rep-pass", run.stdout)
            return run.returncode

        self.until(lambda: check("--sudo") == 0, seconds=5)
        self.assertEqual(check(), 5)
        self.shell("ssh db2 'sudo kill -STOP $(pgrep -f \"^postgres: .*startup\")'")
        self.shell("ssh db1 'sudo -u postgres psql -c \"CREATE TABLE unreplayed ()\"'")
        self.assertEqual(check("--sudo"), 2)
        # The worker can end with its master before the signal reaches it, which is an error for kill.
        self.shell("ssh db3 'sudo pkill -KILL -x haproxy'")
        self.assertEqual(check("--sudo"), 3)
        self.kill(2)
        began = time.monotonic()
        self.assertEqual(check("--sudo"), 3)
        self.assertLess(time.monotonic() - began, 20)

    def test_each_account_gets_what_it_may_read(self):
        self.until(lambda: self.report(*ADDRESSES, "--sudo")["verdict"]["status"] == "healthy", seconds=15)
        self.assertNotIn("DOWN", self.failscope(*ADDRESSES, "--sudo").stdout)
        self.assertIn(f"ssh://db1/etc/patroni/{VERSION}-shop.yml", self.failscope("audit", *ADDRESSES[:3], "--sudo", "--format", "json").stdout)
        complaints = self.failscope("ssh://db1", "ssh://reader@db2", status=1).stderr
        self.assertIn("add --sudo", complaints)
        self.assertNotIn("--timezone", complaints)
        for n in self.hosts:
            self.shell(f"ssh db{n} 'cd /var/log/postgresql && sudo chgrp adm *.log && sudo chmod 640 *.log'")
        self.shell("ssh db3 sudo logger --socket /var/lib/haproxy/dev/log a line for the syslog")
        report = self.report(*(f"ssh://reader@db{n}" for n in self.hosts))
        self.assertEqual(report["verdict"]["status"], "healthy")
        for note in ("Some settings of db1 are unknown", "The journal of db3 begins within the period"):
            self.assertIn(note, " ".join(report["input"]["warnings"]))
