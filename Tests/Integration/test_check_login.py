"""The login of `check` through a proxy or pooler reaches only the cluster, and trusts the same servers as libpq."""
import shlex
import socketserver
import struct
import threading

import test_check_safety
from cluster import PASSWORD, ClusterCase
from hosts import AS_POSTGRES, PATRONI, VERSION, patroni_file
from support import STARTS

SOCKET = "/run/haproxy/admin.sock"
KEYS = "/etc/keys"
# The checks keep their address when a server gets another.
MEMBERS = "  mode tcp\n  option httpchk GET /primary\n" + "".join(
    f"  server db{n} 192.0.2.{n}:5432 check addr 192.0.2.{n} port 8008 inter 1s fall 1\n" for n in (1, 2))
LEGACY = "backend legacy\n  mode tcp\n  server old 192.0.2.254:5433\n"
RULE = "  use_backend legacy if { src 192.0.2.0/24 }\n"
FRONTEND = "frontend {}\n  bind :{}\n  mode tcp\n  option tcplog\n  default_backend {}\n"


class MD5Server(test_check_safety.ForeignServer):
    challenge = struct.pack("!I", 5) + b"salt"


class LoginCase(ClusterCase):
    def hide_statistics(self):
        """Then only a login can show where the proxy leads, and status 0 proves one."""
        self.cluster.on(3, f"rm {SOCKET}")

    def set_login(self, **settings):
        """Patroni itself is not affected, since it connects through a socket."""
        for n in (1, 2):
            self.keep(n, patroni_file())
            self.cluster.configure(n, {f"postgresql.authentication.superuser.{name}": value for name, value in settings.items()})

    def set_password(self, password, encryption="scram-sha-256"):
        self.addCleanup(self.store_password, PASSWORD, "scram-sha-256")
        self.store_password(password, encryption)
        self.set_login(password=password)

    def store_password(self, password, encryption):
        self.cluster.sql(1, f"SET password_encryption = '{encryption}'", f"ALTER ROLE postgres PASSWORD '{password}'")
        secret = "SELECT rolpassword FROM pg_authid WHERE rolname = 'postgres'"
        self.cluster.until(lambda: self.cluster.sql(1, secret) == self.cluster.sql(2, secret), seconds=30)

    def set_rules(self, *rules):
        """They come first in the primary's pg_hba.conf."""
        self.addCleanup(self.cluster.sql, 1, "SELECT pg_reload_conf()")
        file = self.keep(1, f"/etc/postgresql/{VERSION}/shop/pg_hba.conf")
        file.write_text("".join(f"{rule}\n" for rule in rules) + file.read_text())
        self.cluster.sql(1, "SELECT pg_reload_conf()")

    def libpq_logs_in(self, password=PASSWORD, variables="", **settings):
        words = " ".join(f"{name}={value}" for name, value in settings.items())
        psql = f"env HOME=/var/lib/postgresql PGPASSWORD={shlex.quote(password)} {variables} psql -XwAtc 'SELECT 1'"
        return self.cluster.on(2, f"{AS_POSTGRES} {psql} 'host=192.0.2.3 port=5000 user=postgres {words}' || true") == "1"

    def expect_not_asked(self, reason):
        screen = self.check(status=5)
        self.assertIn(reason, screen)
        self.assertNotRegex(screen, STARTS)


class Backends(LoginCase):
    def setUp(self):
        super().setUp()
        server = socketserver.ThreadingTCPServer(("192.0.2.254", 5433), MD5Server, bind_and_activate=False)
        self.enterContext(server)
        server.allow_reuse_address = server.daemon_threads = True
        self.logins = server.logins = []
        server.server_bind()
        server.server_activate()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)

    def expect_no_login(self, reason):
        with self.subTest("the verdict"):
            self.expect_not_asked(reason)
        self.assertEqual(self.logins, [])

    def move_server(self):
        self.start_proxy(f"listen writes\n  bind :5010\n  option tcplog\n{MEMBERS}")
        self.cluster.on(3, f"echo 'set server writes/db1 addr 192.0.2.254 port 5433' | socat - {SOCKET}")
        self.begin_period()

    def test_a_frontend_chooses_another_backend(self):
        self.start_proxy(FRONTEND.format("front", 5010, "writes") + RULE + f"backend writes\n{MEMBERS}{LEGACY}")
        self.expect_no_login("use_backend")

    def test_a_listen_section_chooses_another_backend(self):
        self.start_proxy(f"listen writes\n  bind :5010\n  option tcplog\n{RULE}{MEMBERS}{LEGACY}  option pgsql-check user nobody\n")
        self.expect_no_login("use_backend")

    def test_two_frontends_share_the_other_backend(self):
        frontends = FRONTEND.format("billing", 5011, "legacy") + FRONTEND.format("front", 5010, "writes") + RULE
        self.start_proxy(f"{frontends}backend writes\n{MEMBERS}{LEGACY}  option pgsql-check user nobody\n")
        self.expect_no_login("use_backend")

    def test_a_rule_chooses_among_the_members(self):
        rule = "  use_backend primary if { src 192.0.2.0/24 }\n"
        self.start_proxy(FRONTEND.format("front", 5010, "writes") + rule + f"backend writes\n{MEMBERS}")
        self.hide_statistics()
        self.check(status=0)

    def test_a_server_that_only_the_proxy_knows_is_no_member(self):
        self.start_proxy()
        commands = "add server primary/x 192.0.2.254:5999 check inter 1s fall 1; enable health primary/x; enable server primary/x"
        self.cluster.on(3, f"echo '{commands}' | socat - {SOCKET}")
        self.cluster.until(lambda: "primary/x is DOWN" in self.cluster.file(3, "/var/log/haproxy.log").read_text(), seconds=30)
        self.assertNotRegex(self.check(status=0), STARTS)

    def test_a_running_address_that_belongs_to_a_name_is_no_change(self):
        self.start_proxy("listen writes\n  bind :5010\n  option tcplog\n" + MEMBERS.replace("db1 192.0.2.1:", "db1 db1:"))
        self.check(status=0)
        self.assertRegex(self.cluster.file(3, "/var/log/haproxy.log").read_text(), r"192\.0\.2\.2:\d+ .* writes/db1 ")

    def test_a_server_was_given_another_address(self):
        self.move_server()
        self.expect_no_login("outside the cluster")

    def test_a_server_that_cannot_be_seen_gets_no_md5_response(self):
        self.move_server()
        self.hide_statistics()
        with self.subTest("the verdict"):
            self.expect_not_asked("wants MD5")
        self.assertEqual({packet[:4] for packet in self.logins}, {struct.pack("!HH", 3, 0)}, "only startup packets")

    def test_a_pooler_gets_no_md5_response(self):
        self.start_proxy()
        # It expects another password, so that its log shows whether it got a response.
        self.start_pooler(password="another", auth_type="md5")
        with self.subTest("the verdict"):
            self.check(status=0)
        self.assertNotIn("password authentication failed", self.log_of("pgbouncer"))

    def test_a_role_with_an_md5_secret_logs_in(self):
        self.set_password(PASSWORD, "md5")
        self.set_rules("host all postgres all md5")
        self.start_proxy()
        self.hide_statistics()
        self.check(status=0)


class Libpq(LoginCase):
    @classmethod
    def add_members(cls):
        """An authority, its certificate for db3, a list that revokes it, and an unrelated authority."""
        new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
        cls.cluster.write("ca.conf", "[ca]\ndefault_ca = own\n[own]\ndatabase = index\ndefault_md = sha256\ndefault_crl_days = 1\n")
        ca = "openssl ca -config ca.conf -cert root.crt -keyfile root.key"
        cls.cluster.shell(f"""set -e; mkdir keys; cd keys; mv ../ca.conf .; touch index
            for name in root stranger; do {new} -subj /CN=$name -keyout $name.key -out $name.crt; done
            {new} -CA root.crt -CAkey root.key -subj /CN=db3 -addext subjectAltName=IP:192.0.2.3 -keyout db3.key -out db3.crt
            {ca} -revoke db3.crt; {ca} -gencrl -out root.crl""")
        for n in cls.cluster.hosts:
            cls.cluster.on(n, f"cp -r {cls.cluster.folder}/keys {KEYS}; chown -R postgres {KEYS}")
        super().add_members()
        cls.cluster.sql(1, f"ALTER SYSTEM SET ssl_cert_file = '{KEYS}/db3.crt'", f"ALTER SYSTEM SET ssl_key_file = '{KEYS}/db3.key'",
                        "ALTER SYSTEM SET ssl = on", "SELECT pg_reload_conf()")

    def start_route(self):
        self.start_proxy()
        self.hide_statistics()

    def expect_login(self, password=PASSWORD, **settings):
        self.assertTrue(self.libpq_logs_in(password, **settings))
        self.set_login(**settings)
        self.begin_period()
        self.check(status=0)

    def expect_refusal(self, reason, **settings):
        self.assertFalse(self.libpq_logs_in(**settings))
        self.set_login(**settings)
        self.begin_period()
        self.expect_not_asked(reason)

    def start_route_with(self, variables):
        """Only db2 has these variables, so db1 is kept from the proxy. Replication must work whatever they demand."""
        self.restart_standby({"postgresql.authentication.replication.sslmode": "disable"}, f"env {variables} {PATRONI}")
        self.cluster.on(1, "nft 'table inet test { chain output { type filter hook output priority 0; tcp dport 5000 reject; }; }'")
        self.addCleanup(self.cluster.on, 1, "nft delete table inet test")
        self.start_route()

    def test_the_server_is_verified(self):
        self.start_route()
        self.expect_login(sslmode="verify-full", sslrootcert=f"{KEYS}/root.crt")

    def test_a_certificate_for_another_name_leaves_no_line(self):
        def serve(name):
            self.cluster.sql(1, f"ALTER SYSTEM SET ssl_cert_file = '{KEYS}/{name}.crt'",
                             f"ALTER SYSTEM SET ssl_key_file = '{KEYS}/{name}.key'", "SELECT pg_reload_conf()")

        self.addCleanup(serve, "db3")
        serve("stranger")
        self.start_route()
        self.expect_refusal("hostname mismatch", sslmode="verify-full", sslrootcert=f"{KEYS}/stranger.crt")
        self.assertNotIn("SSL", self.cluster.on(1, "cat /var/log/postgresql/*; journalctl"))

    def test_the_certificate_is_revoked(self):
        self.start_route()
        self.expect_refusal("(sslcrl)", sslmode="verify-full", sslrootcert=f"{KEYS}/root.crt", sslcrl=f"{KEYS}/root.crl")

    def test_the_default_list_revokes_the_certificate(self):
        for n in (1, 2):
            self.cluster.on(n, f"install -D {KEYS}/root.crl /var/lib/postgresql/.postgresql/root.crl")
            self.addCleanup(self.cluster.on, n, "rm -r /var/lib/postgresql/.postgresql")
        self.start_route()
        self.expect_refusal("(root.crl)", sslmode="verify-full", sslrootcert=f"{KEYS}/root.crt")

    def test_only_the_authorities_of_the_system_count(self):
        """libpq knows this value from version 16 on, and then verifies fully."""
        self.start_route()
        self.set_login(sslrootcert="system")
        self.expect_not_asked("(sslrootcert)")

    def test_the_root_certificate_is_missing(self):
        for n in (1, 2):
            self.keep(n, "/etc/ssl/certs/ca-certificates.crt")
            self.cluster.on(n, f"cat {KEYS}/root.crt >> /etc/ssl/certs/ca-certificates.crt")
        self.start_route()
        self.expect_refusal("root certificate", sslmode="verify-ca", sslrootcert=f"{KEYS}/missing.crt")

    def test_prefer_verifies_the_server_if_there_is_a_root_certificate(self):
        self.set_rules("hostnossl all postgres 192.0.2.3/32 reject")
        self.start_route()
        self.expect_refusal("could not be queried", sslrootcert=f"{KEYS}/stranger.crt")

    def test_a_variable_demands_scram(self):
        """libpq knows this variable from version 16 on."""
        self.set_password(PASSWORD, "md5")
        self.set_rules("host all postgres all md5")
        self.start_route_with("PGREQUIREAUTH=scram-sha-256")
        self.expect_not_asked("(PGREQUIREAUTH)")

    def test_a_service_demands_another_authority(self):
        file = self.cluster.write("services", f"[strict]\nsslmode=verify-full\nsslrootcert={KEYS}/stranger.crt\n")
        variables = f"PGSERVICEFILE={file} PGSERVICE=strict"
        self.start_route_with(variables)
        self.expect_not_asked("(PGSERVICE)")
        self.assertFalse(self.libpq_logs_in(variables=variables))

    def test_the_variables_of_an_image_do_not_matter(self):
        self.start_route_with(f"PGDATA=/data PG_MAJOR={VERSION} PGCONNECT_TIMEOUT=5 PGBACKREST_STANZA=shop")
        self.check(status=0)

    def test_prefer_falls_back_to_no_tls(self):
        self.set_rules("hostssl all postgres 192.0.2.3/32 reject")
        self.start_route()
        self.expect_login()
        # The server has logged the first attempt, which is no client's trouble.
        self.check(status=0)

    def test_allow_falls_back_to_tls(self):
        self.set_rules("hostnossl all postgres 192.0.2.3/32 reject")
        self.start_route()
        self.expect_login(sslmode="allow")

    def test_require_does_not_fall_back(self):
        self.set_rules("hostssl all postgres 192.0.2.3/32 reject")
        self.start_route()
        self.expect_refusal("refuses Patroni's login", sslmode="require")

    def test_unusual_passwords(self):
        self.start_route()
        passwords = {"a character is deleted": "soft\u00adhyphen", "a space is mapped": "zero\u200bwidth", "normalized": "x\u00b2",
                     "unassigned": "x\u00b2\U0001f600", "prohibited": "x\u00b2\ue000", "mixed directions": "\u05d0x\u00b2",
                     "unassigned only before normalization": "x\u1d2c"}
        for kind, password in passwords.items():
            with self.subTest(kind):
                self.set_password(password)
                self.expect_login(password)
