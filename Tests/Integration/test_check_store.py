"""`check` names an expired certificate of etcd, which Patroni notices only when it opens a new connection."""
from cluster import ClusterCase

KEYS = "/etc/keys"


class Certificates(ClusterCase):
    @classmethod
    def add_members(cls):
        new = "openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
        sign = "openssl x509 -req -in etcd.csr -CA root.crt -CAkey root.key -copy_extensions copy"
        # Newer versions of OpenSSL refuse a negative lifetime. A lifetime of 0 days ends before the cluster has started.
        cls.cluster.shell(f"""set -e; mkdir keys; cd keys
            {new} -x509 -subj /CN=root -keyout root.key -out root.crt
            {new} -subj /CN=etcd -addext subjectAltName=DNS:db1,DNS:db2,DNS:db3,IP:192.0.2.1,IP:192.0.2.2,IP:192.0.2.3 -keyout etcd.key -out etcd.csr
            {sign} -out valid.crt; {sign} -days 0 -out expired.crt; cp valid.crt etcd.crt""")
        for n in cls.cluster.hosts:
            cls.cluster.halt(n, "etcd")
            cls.cluster.on(n, f"cp -r {cls.cluster.folder}/keys {KEYS}; sed -i '/CLIENT_URLS/s/http:/https:/' /etc/default/etcd")
            cls.cluster.launch(n, "etcd", f"env $(cat /etc/default/etcd) etcd --cert-file {KEYS}/etcd.crt --key-file {KEYS}/etcd.key")
        secure = {"etcd3.protocol": "https", "etcd3.cacert": f"{KEYS}/root.crt"}
        cls.cluster.add_member(1, settings=secure)
        cls.cluster.await_role(1, "primary")
        cls.cluster.add_member(2, settings=secure)
        cls.cluster.await_stream()

    def serve(self, name):
        self.cluster.on(3, f"cp {KEYS}/{name}.crt {KEYS}/etcd.crt")

    def test_an_expired_certificate_has_a_step_that_needs_no_restart(self):
        self.serve("expired")
        self.begin_period()
        screen = " ".join(self.check(status=2).split())
        self.assertIn("Renew the expired certificate of etcd on db3", screen)
        self.assertNotIn("network", screen)
        self.serve("valid")
        self.begin_period()
        self.check(status=0)
