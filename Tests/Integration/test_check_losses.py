"""`check` says "No client lost a confirmed write" only if the premises of that hold. Each class has its own failover."""
import json
import subprocess

from cluster import APPLICATION, INSERT, ClusterCase
from hosts import VERSION, patroni_file

DATA = f"/var/lib/postgresql/{VERSION}/shop"
POSTMASTER = f"$(head -1 {DATA}/postmaster.pid)"
NO_LOSS = "No client lost a confirmed write"
WARNING = "Writes that only db1 has are discarded when it rejoins"


class Failover(ClusterCase):
    def session(self):
        """One of the application on db1, which stays open."""
        session = self.enterContext(subprocess.Popen(f"{APPLICATION} psql -XAt -h 192.0.2.1".split(), text=True, bufsize=1,
                                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        self.assertEqual(self.answer(session, "SELECT 1"), "1")
        return session

    def answer(self, session, statement):
        print(f"{statement};", file=session.stdin)
        return session.stdout.readline().strip()

    def commit(self, session):
        self.assertEqual(self.answer(session, INSERT), "INSERT 0 1")

    def turn_off_synchronous_commit(self):
        self.cluster.on(1, f"patronictl -c {patroni_file()} edit-config --force --pg synchronous_commit=off")
        for n in (1, 2):
            self.cluster.until(lambda n=n: self.cluster.sql(n, "SHOW synchronous_commit") == "off", seconds=30)

    def await_replay(self):
        end = self.cluster.sql(1, "SELECT pg_current_wal_flush_lsn()")
        self.cluster.until(lambda: self.cluster.sql(2, f"SELECT pg_last_wal_replay_lsn() >= '{end}'") == "t", seconds=30)

    def await_promotion(self):
        self.cluster.await_role(2, "primary")
        # Patroni reports the role as soon as it holds the lock, while PostgreSQL may still be in recovery.
        self.cluster.until(lambda: self.cluster.sql(2, "SELECT pg_is_in_recovery()") == "f", seconds=60)

    def kill_patroni(self):
        self.cluster.halt(1, f"patroni@{VERSION}-shop", "KILL")

    def crash(self):
        self.kill_patroni()
        self.cluster.on(1, f"kill -STOP {POSTMASTER}; kill -KILL $(pgrep -P {POSTMASTER}) {POSTMASTER}")
        self.await_promotion()

    def assert_doubt(self, reason, status=2):
        screen = self.check(status=status)
        self.assertNotIn(NO_LOSS, screen)
        self.assertRegex(screen, rf"Data lost\? Possibly\. [^?]*{reason}")
        self.assertIn(WARNING, screen)


class AsynchronousCommit(Failover):
    def test_a_crash_loses_commits_that_are_in_no_wal(self):
        self.turn_off_synchronous_commit()
        session = self.session()
        # Otherwise the crash would have to come within wal_writer_delay.
        self.cluster.on(1, "kill -STOP " + self.cluster.sql(1, "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'"))
        self.await_replay()
        for _ in range(6):
            self.commit(session)
        self.crash()
        self.assertEqual(self.cluster.sql(2, "SELECT count(*) FROM orders"), "0")
        self.assert_doubt("synchronous_commit was off")


class OtherSettings(Failover):
    def test_settings_that_no_log_shows(self):
        self.await_replay()
        self.crash()
        screen = self.check(status=2)
        self.assertIn(NO_LOSS, screen)
        self.assertNotIn(WARNING, screen)

        own = self.cluster.file(1, f"{DATA}/postgresql.auto.conf")
        for setting in ("synchronous_commit", "fsync"):
            with self.subTest(f"{setting} on the old primary alone"):
                own.write_text(f"{setting} = off\n")
                self.assert_doubt(f"{setting} is off")
        own.write_text("")
        with self.subTest("hidden by a stricter value for the asking role"):
            self.cluster.sql(2, "ALTER ROLE postgres SET synchronous_commit = on")
            self.assert_doubt("no server could be queried for synchronous_commit")
        self.cluster.sql(2, "ALTER ROLE postgres RESET synchronous_commit")
        with self.subTest("for a role"):
            self.cluster.sql(2, "ALTER ROLE app SET synchronous_commit = false")
            self.assert_doubt("synchronous_commit is off for a role or database")


class SmartShutdown(Failover):
    def test_the_old_primary_is_fenced(self):
        session = self.session()
        self.await_replay()
        self.kill_patroni()
        self.cluster.on(1, f"kill -TERM {POSTMASTER}")
        self.await_promotion()
        self.assert_doubt("db1 still runs as a primary", status=3)

        self.commit(session)
        self.assertIn("At least 1 commit exists only on db1", self.check(status=3))
        fence = json.loads(self.check("--format", "json", status=3))["plan"][0]
        self.assertEqual((fence["code"], fence["member"]), ("fence_old_primary", "db1"))
        # These hosts have no systemd, for which stopping the unit of a killed Patroni succeeds and does nothing.
        self.cluster.on(1, "mount -t tmpfs -o mode=755 none /usr/local/bin && ln -s /bin/true /usr/local/bin/systemctl")
        self.cluster.shell("\n".join(fence["brief"]["command"]))
        self.assertRegex(self.answer(session, INSERT), "terminating connection|closed")
        self.assertIn("YES. 1 commit exists only on db1", self.check(status=2))


class CleanShutdown(Failover):
    def test_it_flushes_asynchronous_commits(self):
        self.turn_off_synchronous_commit()
        self.commit(self.session())
        self.cluster.stop_patroni(1)
        self.await_promotion()
        self.assertEqual(self.cluster.sql(2, "SELECT count(*) FROM orders"), "1")
        self.assertIn(NO_LOSS, self.check(status=2))
