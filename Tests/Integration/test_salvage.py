"""The copy of an old primary's data starts as `explain` prints it, and contacts no other server."""
import shlex
import shutil
import subprocess
import time

from hosts import AS_POSTGRES
from salvage import PG_BIN, start_commands
from support import Case


class Salvage(Case):
    """`old` is a primary that subscribes to `publisher`. Each server has its socket in its data directory."""

    def setUp(self):
        super().setUp()
        shutil.chown(self.folder, "postgres")
        self.create("publisher", 5440)
        self.create("old", 5441)
        self.sql("publisher", "CREATE PUBLICATION orders FOR TABLE orders", "INSERT INTO orders VALUES (1), (2)")
        # A subscription commits asynchronously by default, so the kill before the copy could lose its rows.
        self.sql("old", "CREATE SUBSCRIPTION orders CONNECTION 'host=127.0.0.1 port=5440' PUBLICATION orders "
                        "WITH (synchronous_commit = on)")
        self.until(lambda: self.sql("old", "SELECT srsubstate FROM pg_subscription_rel") == "r", seconds=30)

    def run_as_owner(self, script):
        return subprocess.run([*AS_POSTGRES.split(), "sh", "-c", script], cwd=self.folder, env=self.environment,
                              capture_output=True, text=True, timeout=120)

    def as_owner(self, script):
        run = self.run_as_owner(script)
        logs = "".join(path.read_text()[-1000:] for path in self.folder.glob("copy/*.log"))
        self.assertEqual(run.returncode, 0, f"{script}\n{run.stdout}{run.stderr}{logs}")
        return run.stdout.strip()

    def create(self, name, port):
        self.as_owner(f"{PG_BIN}/initdb --no-sync --auth trust {name}")
        with open(self.folder / name / "postgresql.conf", "a") as file:
            file.write(f"port = {port}\nunix_socket_directories = '.'\nwal_level = logical\nmax_prepared_transactions = 5\n"
                       "max_replication_slots = 20\nlog_connections = on\n")
            if int((self.folder / name / "PG_VERSION").read_text()) >= 18:
                file.write("max_active_replication_origins = 20\n")
        self.addCleanup(self.kill, name)
        self.as_owner(f"{PG_BIN}/pg_ctl -D {name} -l {name}.log start")
        self.sql(name, "CREATE TABLE orders (id int PRIMARY KEY)")

    def kill(self, name):
        self.run_as_owner(f"{PG_BIN}/pg_ctl -D {name} -m immediate stop")

    def sql(self, name, *statements):
        port, folder = (self.folder / name / "postmaster.pid").read_text().splitlines()[3:5]
        options = " ".join(f"-c {shlex.quote(text)}" for text in statements)
        return self.as_owner(f"psql -XAtq -v ON_ERROR_STOP=1 -h {self.folder / name / folder} -p {port} {options}")

    def copy(self):
        self.kill("old")
        self.as_owner("mkdir copy && tar -chC old . | tar -xC copy")
        self.addCleanup(self.kill, "copy")

    def start_copy(self):
        self.as_owner(start_commands(self, "copy"))

    def connections_to_publisher(self):
        return (self.folder / "publisher.log").read_text().count("connection received: host=127.0.0.1")

    def assert_copy_keeps_to_itself(self):
        connections = self.connections_to_publisher()
        self.start_copy()
        self.sql("publisher", "INSERT INTO orders SELECT generate_series(101, 200)")
        self.sql("copy", "CHECKPOINT")
        # Longer than wal_retrieve_retry_interval, after which a subscription or a standby would try again.
        time.sleep(7)
        self.assertEqual(self.sql("copy", "SELECT count(*) FROM orders"), "2")
        self.assertEqual(self.connections_to_publisher(), connections)
        self.assertEqual(self.sql("copy", "SHOW listen_addresses"), "")
        self.assertEqual(self.sql("copy", "SELECT pg_is_in_recovery()"), "f")

    def test_it_runs_no_subscription(self):
        self.copy()
        self.assert_copy_keeps_to_itself()

    def test_it_follows_none_of_its_settings(self):
        settings = {"archive_mode": "always", "archive_command": f"touch {self.folder}/contacted",
                    "restore_command": f"touch {self.folder}/contacted; false", "primary_conninfo": "host=127.0.0.1 port=5440",
                    "listen_addresses": "*", "shared_preload_libraries": "pg_prewarm"}
        self.sql("old", *(f"ALTER SYSTEM SET {name} = '{value}'" for name, value in settings.items()))
        self.copy()
        self.as_owner("touch copy/standby.signal copy/recovery.signal")
        self.assert_copy_keeps_to_itself()
        self.assertFalse((self.folder / "contacted").exists())
        self.assertEqual(self.sql("copy", "SHOW archive_mode", "SHOW shared_preload_libraries"), "off")

    def test_it_starts_with_a_prepared_transaction(self):
        self.sql("old", "BEGIN", "INSERT INTO orders VALUES (3)", "PREPARE TRANSACTION 'order'")
        self.copy()
        self.start_copy()
        self.assertEqual(self.sql("copy", "COMMIT PREPARED 'order'", "SELECT count(*) FROM orders"), "3")

    def test_it_starts_with_logical_slots(self):
        self.sql("old", "SELECT pg_create_logical_replication_slot('slot' || n, 'pgoutput') FROM generate_series(1, 12) AS n")
        self.copy()
        self.start_copy()
        self.assertEqual(self.sql("copy", "SELECT count(*) FROM orders"), "2")

    def test_it_starts_with_many_replication_origins(self):
        self.sql("old", "SELECT pg_replication_origin_create('origin' || n) FROM generate_series(1, 11) AS n",
                 "SELECT pg_replication_origin_advance('origin' || n, '0/1') FROM generate_series(1, 11) AS n", "CHECKPOINT")
        self.copy()
        self.start_copy()
        self.assertEqual(self.sql("copy", "SELECT count(*) FROM orders"), "2")

    def test_it_starts_only_with_its_own_tablespaces(self):
        self.as_owner("mkdir space")
        self.sql("old", f"CREATE TABLESPACE space LOCATION '{self.folder}/space'", "CHECKPOINT",
                 "ALTER TABLE orders SET TABLESPACE space")
        self.copy()
        self.as_owner("cp -a old linked")
        self.addCleanup(self.kill, "linked")
        self.assertNotEqual(self.run_as_owner(start_commands(self, "linked")).returncode, 0)
        self.assertFalse((self.folder / "linked/postmaster.pid").exists())
        self.start_copy()
        self.assertEqual(self.sql("copy", "SELECT count(*) FROM orders"), "2")
