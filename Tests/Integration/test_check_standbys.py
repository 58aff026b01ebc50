"""`check` gives an all-clear only if a standby could take over, and judges a standby by what it is meant to do."""
import json
import time

from cluster import INSERT, ClusterCase
from hosts import AS_POSTGRES
from support import STARTS, request

# The threads of the REST API go on while the loop waits.
HANGING_PATRONI = """#!/usr/bin/python3
import os, time
from patroni.__main__ import Patroni, main

def cycle(self, usual=Patroni._run_cycle):
    while os.path.exists("/run/hang"):
        time.sleep(0.2)
    usual(self)

if __name__ == "__main__":
    Patroni._run_cycle = cycle
    main()
"""


class Standbys(ClusterCase):
    def await_receipt(self):
        position = self.cluster.sql(1, INSERT, "SELECT pg_current_wal_flush_lsn()")
        self.cluster.until(lambda: self.cluster.sql(2, f"SELECT pg_last_wal_receive_lsn() >= '{position}'") == "t")

    def expect_blocked_replication(self):
        self.check(status=0)
        self.addCleanup(self.await_receipt)
        self.block(2, source=1)
        self.assertNotRegex(self.check(status=2), STARTS)

    def test_blocked_replication_under_writes(self):
        self.keep_writing()
        self.expect_blocked_replication()

    def test_blocked_replication_when_idle(self):
        self.expect_blocked_replication()

    def test_the_loop_of_patroni_hangs(self):
        self.cluster.on(2, f"install -D {self.cluster.write('hanging', HANGING_PATRONI)} /run/bin/patroni")
        self.restart_standby(command=f"{AS_POSTGRES} /run/bin/patroni")
        self.cluster.on(2, "touch /run/hang")
        self.addCleanup(self.cluster.on, 2, "rm /run/hang")
        with self.subTest("its key has expired"):
            self.cluster.until(lambda: len(self.cluster.members()) == 1)
            self.check(status=2)
        with self.subTest("it denies being alive"):
            self.cluster.until(lambda: self.cluster.on(2, "curl --silent --write-out '%{http_code}' http://db2:8008/liveness") == "503")
            self.check(status=2)

    def test_no_standby_may_be_promoted(self):
        self.restart_standby({"tags.nofailover": True})
        screen = self.check(status=2)
        self.assertIn("nofailover", screen)
        self.assertNotRegex(screen, STARTS)

    def test_replay_is_delayed_on_purpose(self):
        self.restart_standby({"postgresql.recovery_conf.recovery_min_apply_delay": "8h"})
        # Each switch moves the position by 16 MB.
        self.cluster.sql(1, *[INSERT, "SELECT pg_switch_wal()"] * 75)
        self.await_receipt()
        self.assertNotRegex(self.check(status=0), STARTS)


class StandbyCluster(ClusterCase):
    """Its source is on db3, which is not asked."""

    asked = (1, 2)

    @classmethod
    def add_members(cls):
        cls.cluster.add_primary(3, "source")
        source = {"host": "192.0.2.3", "port": 5432, "create_replica_methods": ["pg_clonecluster"]}
        cls.cluster.add_member(1, settings={"bootstrap.dcs.standby_cluster": source})
        cls.cluster.await_role(1, "standby-leader")
        cls.cluster.add_member(2)
        cls.cluster.await_stream()

    def test_the_source_is_lost(self):
        self.keep_writing(host="db3")
        self.check(status=0)
        with self.subTest("the receiver still waits"):
            self.block(1, source=3)
            self.assertNotRegex(self.check(status=2), STARTS)
        with self.subTest("no receiver connects"):
            self.cluster.on(1, "ip rule add to 192.0.2.3 ipproto tcp dport 5432 unreachable")
            self.cluster.on(1, f"kill {self.cluster.sql(1, 'SELECT pid FROM pg_stat_wal_receiver')}")
            # It tries every five seconds.
            time.sleep(6)
            self.assertNotRegex(self.check(status=2), STARTS)


class PromotedStandbyCluster(StandbyCluster):
    """The source on db3 is asked, too."""

    asked = (1, 2, 3)
    test_the_source_is_lost = None

    def plan(self, status):
        report = json.loads(self.check("--format", "json", status=status))
        return [step for step in report["plan"] if step["code"] == "restart_member"]

    def test_the_source_has_been_succeeded(self):
        self.cluster.stop_patroni(3, "source")
        with self.subTest("before the promotion, the source is simply started"):
            self.assertEqual([step["risk"] for step in self.plan(status=3)], [None])
        request("http://192.0.2.1:8008/config", {"standby_cluster": None}, method="PATCH")
        self.cluster.await_role(1, "primary")
        self.cluster.await_stream()
        with self.subTest("its start needs a decision"):
            (start,) = self.plan(status=3)
            self.assertIn("db1 of the cluster", start["risk"])
            self.assertRegex(start["commands"][0], "^# only if both clusters")
        self.cluster.start_patroni(3, "source")
        self.cluster.await_role(3, "primary")
        with self.subTest("two primaries are a split brain"):
            self.assertEqual([cluster["status"] for cluster in self.verdict(status=3)["clusters"]], ["outage", "outage"])
            self.assertRegex(self.check(status=3), "^SPLIT BRAIN")
        self.cluster.stop_patroni(3, "source")
        for n in (2, 1):
            self.cluster.stop_patroni(n)
        with self.subTest("of two stopped clusters, only the promoted one is started"):
            self.assertEqual({step["member"] for step in self.plan(status=3)} - {"db2"}, {"db1"})
