"""`check` asks members that are set up in unusual ways, or says why it could not. It calls none of them stopped."""
from cluster import ClusterCase
from hosts import AS_POSTGRES, PATRONI, patroni_file
from support import STARTS


class Setups(ClusterCase):
    def certificate(self, name):
        """The paths of a self-signed certificate on db2, and of its key."""
        stem = f"/var/lib/postgresql/{name}"
        self.cluster.on(2, f"{AS_POSTGRES} openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={name} "
                           f"-keyout {stem}.key -out {stem}.crt")
        return f"{stem}.crt", f"{stem}.key"

    def expect_not_asked(self):
        screen = self.check(status=5)
        self.assertIn("could not be queried", screen)
        self.assertNotRegex(screen, STARTS)

    def test_patroni_has_its_own_process_namespace(self):
        # As process 1, Patroni would get the signal to stop twice.
        self.restart_standby(command=f"""unshare --pid --fork --mount-proc sh -c '"$@"; exit' - {PATRONI}""")
        self.expect_not_asked()

    def test_patroni_runs_as_an_ordinary_user(self):
        files = f"/var/lib/postgresql /etc/postgresql /run/postgresql /var/log/postgresql {patroni_file()}"
        self.stop_standby()
        self.cluster.configure(2, {"postgresql.use_unix_socket": False, "postgresql.parameters.ssl": "off"})
        self.cluster.on(2, f"useradd --uid 1500 --gid postgres pgdba; chown -R --from postgres pgdba {files}")
        self.addCleanup(self.cluster.on, 2, f"chown -R --from pgdba postgres {files}")
        self.start_standby("setpriv --reuid pgdba --regid postgres --init-groups /usr/bin/patroni")
        self.expect_not_asked()

    def test_the_server_is_verified_as_localhost(self):
        certificate, key = self.certificate("localhost")
        self.restart_standby({"postgresql.use_unix_socket": False, "postgresql.parameters.ssl": "on",
                              "postgresql.parameters.ssl_cert_file": certificate, "postgresql.parameters.ssl_key_file": key,
                              "postgresql.authentication.superuser.sslmode": "verify-full",
                              "postgresql.authentication.superuser.sslrootcert": certificate})
        self.check(status=0)

    def test_patroni_refuses_the_certificate_of_its_client(self):
        (certificate, key), (stranger, strangers_key) = self.certificate("db2"), self.certificate("stranger")
        self.restart_standby({"restapi.certfile": certificate, "restapi.keyfile": key, "restapi.cafile": certificate,
                              "restapi.verify_client": "required", "ctl.certfile": stranger, "ctl.keyfile": strangers_key})
        screen = self.check(status=5)
        self.assertRegex(screen, r"TLS failed[^.]*(certificate|authority|\b(CA|ca)\b)")
        self.assertNotRegex(screen, STARTS)

    def test_the_tools_are_those_of_busybox(self):
        for n in (1, 2):
            self.cluster.on(n, "mkdir /run/tools; busybox --install -s /run/tools; cp -sn /usr/bin/journalctl /usr/bin/python3 /bin/su /run/tools")
            self.keep(n, "/etc/sudoers")
            self.cluster.on(n, "echo 'Defaults secure_path=/run/tools' >> /etc/sudoers; mount --bind /dev/null /usr/sbin/runuser")
            self.addCleanup(self.cluster.on, n, "umount /usr/sbin/runuser")
        self.check(status=0)
