"""Compose, the engine behind it, Patroni, PostgreSQL and etcd are real. It runs under `scripts/docker-engine with`."""
import json
import re

from project import Project
from support import BINARY


class Logs(Project):
    def test_killed_member(self):
        self.shell("docker compose create")
        self.shell("docker compose start etcd db-a")
        self.logged("(alpha), the leader")
        self.shell("docker compose start db-b")
        self.logged("(beta), a secondary")
        tail = self.start("tail", f"{BINARY} tail --compose --format ndjson --events all")
        self.until(lambda: "started streaming WAL" in self.output("tail"))
        self.shell("docker compose kill db-a")
        self.logged("(beta), the leader")
        report = self.report("--compose")
        incident, = report["incidents"]
        start = incident["remediation"][0]

        with self.subTest("the story, with the exit code and the stopped member's files"):
            self.assertIn("Failover alpha → beta", incident["title"])
            self.assertIn("exitCode=137", json.dumps(incident["root_cause"]))
            self.assertIn(f"docker://{self.name}-db-a-1/var/lib/postgresql/orders/log/", json.dumps(report["input"]["sources"]))
        with self.subTest("the clone's copy of the first primary's log is not its own"):
            lines = self.failscope("events", "--compose").stdout.splitlines()
            self.assertEqual([line.split()[1][:4] for line in lines if "ready to accept connections" in line], ["db-a", "db-b"])
        with self.subTest("tail"):
            self.until(lambda: "selected new timeline" in self.output("tail") and start["commands"][0] in self.output("tail"), seconds=30)
            tail.terminate()
        with self.subTest("bundle and audit, without passwords"):
            self.failscope("bundle", "--compose", "-o", f"{self.folder}/case.tar.zst")
            self.assertEqual(self.report(f"{self.folder}/case.tar.zst")["incidents"][0]["remediation"][0], start)
            manifest = json.loads(self.printed("tar -xOf case.tar.zst --wildcards '*manifest.json'"))
            cluster, = manifest["options"]["configuration"]["clusters"]
            self.assertEqual(cluster["scope"], "orders")
            self.assertIn("retry_timeout: 9", json.dumps(cluster["settings"]))
            audit = self.failscope("audit", "--compose").stdout
            self.assertIn("dcs_too_few_members", audit)
            self.assertNotIn("swordfish", self.printed("tar -xOf case.tar.zst") + audit + json.dumps(report))
        with self.subTest("the commands work as printed"):
            self.shell(" && ".join(start["commands"]))
            self.until(lambda: re.search("alpha .* streaming", self.printed(start["verify"][0].split(" shows ")[0])))
        with self.subTest("a paused member"):
            self.shell("docker compose pause db-a")
            self.addCleanup(self.shell, f"docker unpause {self.name}-db-a-1")
            text = json.dumps(self.report("--compose")["input"])
            self.assertIn(f"{self.name}-db-a-1 is paused", text)
            self.assertIn(f"docker://{self.name}-db-a-1/var/lib/postgresql/orders/log/", text)
        with self.subTest("no such project"):
            self.assertIn("has no containers", self.failscope("--compose", "--", "-p", f"{self.name}x", status=1).stderr)
