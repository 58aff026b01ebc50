"""`check` raises no alarm on a healthy Compose project, whose Patroni is newer than Debian's."""
import time

from project import Project
from support import STARTS, TOP

SHOP = TOP / "Tests/Integration/shop"
ARCHIVING = """  parameters: {archive_mode: "on", archive_command: "cp %p /var/tmp/%f"}
  recovery_conf: {restore_command: "cp /var/tmp/%f %p"}
"""


class Healthy(Project):
    def up(self, tags="{}"):
        settings = (SHOP / "node.yml").read_text() + ARCHIVING
        self.write("alpha.yml", settings)
        self.write("beta.yml", f"{settings}tags: {tags}\n")
        self.environment["COMPOSE_FILE"] += f":{SHOP}/checked.yaml"
        self.shell("docker compose up --detach etcd db-a")
        self.logged("(alpha), the leader")
        self.shell("docker compose up --detach db-b")
        self.logged("(beta), a secondary")
        self.shell("docker compose up --detach haproxy")
        self.logged("patroni_primary/beta is DOWN")
        self.logged("patroni_replicas/alpha is DOWN")

    def sql(self, service, statement):
        return self.printed(f'docker compose exec -T --user postgres {service} psql -XAtc "{statement}"').strip()

    def test_a_standby_follows_the_archive(self):
        self.up(tags="{nostream: true}")
        self.sql("db-a", "CREATE TABLE archived ()")
        self.sql("db-a", "SELECT pg_switch_wal()")
        self.until(lambda: self.sql("db-b", "SELECT to_regclass('archived')"))
        self.assertEqual(self.sql("db-b", "SELECT count(*) FROM pg_stat_wal_receiver"), "0")
        self.assertNotRegex(self.check("--compose", status=0), STARTS)

    def test_the_proxy_was_restarted(self):
        self.up()
        # Only then does the log show that the route for reads has this member.
        for verb, state in (("pause", "DOWN"), ("unpause", "UP")):
            self.shell(f"docker compose {verb} db-b")
            self.logged(f"patroni_replicas/beta is {state}")
        self.shell("docker compose kill haproxy && docker compose start haproxy")
        # So long that the log alone suggests a proxy which has lost a member.
        time.sleep(40)
        screen = self.check("--compose", status=0)
        self.assertNotIn("come back", screen)
        self.assertNotRegex(screen, STARTS)
