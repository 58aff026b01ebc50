"""`check` judges each cluster on the hosts, and names an alarm of their DCS."""
import json

from cluster import ClusterCase
from hosts import VERSION
from support import request

SHOP, BILLING = f"{VERSION}-shop", f"{VERSION}-billing"


class TwoClusters(ClusterCase):
    def expect(self, status, billing):
        clusters = {cluster["name"]: cluster for cluster in self.verdict(status)["clusters"]}
        self.assertEqual({name: cluster["status"] for name, cluster in clusters.items()}, {SHOP: "healthy", BILLING: billing})
        self.assertTrue(all(cluster["headline"] for cluster in clusters.values()))
        screen = self.check(status=status)
        self.assertIn(BILLING, screen)
        self.assertNotRegex(screen, rf"start (patroni@)?{SHOP}")

    def test_each_has_its_own_verdict(self):
        self.cluster.add_pair("billing", 5433)
        self.begin_period()
        with self.subTest("both run"):
            self.expect(0, "healthy")
        with self.subTest("one is read-only"):
            self.cluster.sql(1, "ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()", port=5433)
            self.expect(3, "outage")
        with self.subTest("one is stopped"):
            for n in (2, 1):
                self.cluster.stop_patroni(n, "billing")
            self.expect(3, "outage")
        with self.subTest("its lines have left the log"):
            self.begin_period()
            self.expect(3, "outage")


class Store(ClusterCase):
    def test_an_alarm_is_named(self):
        maintenance = "http://192.0.2.3:2379/v3/maintenance"
        member = json.loads(request(f"{maintenance}/status", {}))["header"]["member_id"]
        request(f"{maintenance}/alarm", {"action": "ACTIVATE", "memberID": member, "alarm": "CORRUPT"})
        # The primary may have stepped down already.
        self.assertIn("CORRUPT", self.verdict(status=(2, 3))["headline"])
