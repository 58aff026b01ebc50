"""`check` tells whether the application gets a connection, and takes a refusal of its own probe for no outage."""
from cluster import ClusterCase
from support import STARTS

ONLY_LOCAL = "  tcp-request connection reject if !{ src 127.0.0.1 }\n"


class Entrances(ClusterCase):
    def fill_server(self):
        free = self.cluster.sql(1, """SELECT current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                                      - count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()""")
        self.keep_writing(sessions=int(free))

    def test_no_connection_is_left(self):
        self.fill_server()
        screen = self.check(status=2)
        self.assertIn("connection", screen)
        self.assertNotRegex(screen, STARTS)

    def test_the_pooler_is_left_no_reserved_connection(self):
        self.start_proxy()
        self.start_pooler()
        self.fill_server()
        with self.subTest("the verdict"):
            self.check(status=2)
        self.assertEqual(self.cluster.sql(1, "SELECT count(*) FROM pg_stat_activity WHERE usename = 'postgres' AND client_addr = '192.0.2.3'"), "0")
        self.assertNotIn("user=postgres", self.log_of("pgbouncer"))

    def test_the_proxy_admits_only_the_pooler(self):
        self.start_proxy(ONLY_LOCAL)
        self.start_pooler()
        self.assertNotRegex(self.check(status=0), STARTS)

    def test_the_proxy_admits_only_the_application(self):
        self.start_proxy(ONLY_LOCAL)
        self.insert(5000)
        self.assertNotRegex(self.check(status=5), STARTS)

    def test_the_pool_is_full(self):
        self.start_proxy()
        self.start_pooler(max_db_connections=2)
        self.keep_writing(host="127.0.0.1", port=6432, sessions=2)
        self.assertNotRegex(self.check(status=5), STARTS)
