"""Whether a server that is shutting down can still commit."""
import os
import signal
import sys
from contextlib import closing

from servers import BIN, SCRIPTS, Failover, run, wait_for

sys.path.append(str(SCRIPTS))


class Shutdowns(Failover):
    def setUp(self):
        super().setUp()
        # The shutdown ends by itself after each test, and pg_ctl would fail if it met that end.
        self.addCleanup(lambda: self.old.process.wait(timeout=60))

    def may_commit(self):
        from member import Round
        return Round({"patience": 30, "patroni": 0, "file": None, "servers": [self.old.process.pid]}).may_commit("stopping")

    def freeze(self, pid):
        os.kill(pid, signal.SIGSTOP)
        self.addCleanup(os.kill, pid, signal.SIGCONT)

    def request_shutdown(self, mode):
        run(BIN / "pg_ctl", "-D", self.old.data, "-W", "-m", mode, "stop")
        wait_for(lambda: not self.old.answers())

    def freeze_sender(self):
        """The shutdown waits for it, as for one whose standby is cut off."""
        self.copy(self.old).follow(self.old)
        sender = "SELECT max(pid) FROM pg_stat_replication WHERE state = 'streaming'"
        wait_for(lambda: self.old.sql(sender))
        self.freeze(self.old.sql(sender))

    def test_a_fast_shutdown_that_waits_for_a_standby_cannot(self):
        self.old.stop("fast")
        self.old.start("-c", "cluster_name=shop")
        self.freeze_sender()
        self.request_shutdown("fast")
        wait_for(lambda: self.may_commit() is False)
        self.assertIn("in production", run(BIN / "pg_controldata", self.old.data))

    def test_a_smart_shutdown_can_whatever_its_sessions_are_called(self):
        self.old.sql("CREATE ROLE walsender SUPERUSER LOGIN")
        self.old.address = self.old.address.replace("user=postgres", "user=walsender")
        with closing(self.old.connect()) as link:
            self.request_shutdown("smart")
            self.assertIs(self.may_commit(), True)
            link.cursor().execute("INSERT INTO orders DEFAULT VALUES")

    def test_a_fast_shutdown_can_while_a_session_is_left(self):
        writer = self.old.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'")
        with closing(self.old.connect()) as link:
            self.freeze(link.get_backend_pid())
            self.request_shutdown("fast")
            wait_for(lambda: not os.path.exists(f"/proc/{writer}"))
            self.assertIs(self.may_commit(), True)
