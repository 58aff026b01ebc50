"""Where the fork is, and whose WAL proves nothing."""
from servers import BIN, Failover, run, wait_for


class Timelines(Failover):
    def test_primary_several_timelines_ahead(self):
        self.fail_over()
        second = self.new
        self.old.insert(2)
        second.insert(5)
        second.sql("CHECKPOINT")
        self.fail_over(self.copy(second))
        second.insert(3)
        self.expect("complete", 2, timeline=1)
        self.expect("complete", 3, second, timeline=2)
        self.expect("follows", 0, self.new)

    def test_members_that_were_promoted_too(self):
        early = self.copy(self.old)
        self.old.insert(1)
        standby = self.copy(self.old)
        twin = self.copy(standby)
        self.old.insert(2)
        late = self.copy(self.old)
        self.fail_over(standby)
        for name, server, commits in (("early", early, 4), ("twin", twin, 4), ("late", late, 6)):
            with self.subTest(name):
                server.follow().promote().insert(4)
                server.stop()
                self.expect("complete", commits, server, timeline=1)
        # An archive can replace the member's history file with the primary's.
        run("cp", self.new.wal / "00000002.history", early.wal)
        self.assertNotEqual(self.examine(early)["outcome"], "complete")
        self.lineage = self.old.ask("lineage")
        self.expect("complete", 4, late, timeline=1)

    def test_standbys(self):
        behind, ahead = self.copy(self.old).follow(), self.copy(self.old).follow(self.old)
        self.old.insert(1)
        self.fail_over()
        self.old.insert(3)
        wait_for(lambda: ahead.sql("SELECT count(*) FROM orders") == 5)
        self.assertEqual(ahead.ask("lineage")["failure"], "standby")
        ahead.stop("fast")
        run("cp", self.new.wal / "00000002.history", ahead.wal)
        answer = self.expect("complete", 3, ahead)
        ahead.overwrite(answer["fork"] + answer["bytes"], b"left from before recycling")
        self.expect("complete", 3, ahead)
        self.expect("complete", 0, behind, was_primary=False, bytes=0)
        behind.stop()
        behind.follow(self.new)
        self.new.insert(1)
        wait_for(lambda: behind.sql("SELECT count(*) FROM orders") == 3)
        self.expect("follows", 0, behind)

    def test_rewound_and_rebuilt(self):
        self.old.insert(1)
        self.fail_over()
        self.old.insert(3)
        self.new.sql("CHECKPOINT")
        halfway = self.partial_copy(self.old)
        run("cp", *self.new.wal.glob("00000002*"), halfway.wal)
        self.expect("missing_wal", 3, halfway)
        run("cp", *self.new.wal.glob("00000001*"), halfway.wal)
        self.expect("follows", 0, halfway, was_primary=False)
        self.old.stop("fast")
        run(BIN / "pg_rewind", "-D", self.old.data, "--source-server", self.new.address)
        # pg_rewind removes postmaster.opts, which tells where the programs are.
        self.assertEqual(self.examine(bin=str(BIN))["outcome"], "follows")
        (self.old.data / "global/pg_control").unlink()
        self.expect("follows", 0)

    def test_data_that_cannot_be_compared(self):
        self.fail_over()
        self.old.stop()
        self.assertEqual(self.examine(patroni=self.old.process.pid)["outcome"], "complete")
        self.assertEqual(self.examine(lineage={**self.lineage, "system": "1"})["outcome"], "foreign")
        self.assertEqual(self.examine(data=None)["outcome"], "no_data")
        self.expect("no_data", 0, self.empty_server())
        self.old.wal.rename(self.old.folder / "elsewhere")
        self.expect("missing_wal", 0)
        with (self.old.data / "global/pg_control").open("r+b") as file:
            file.write(b"oops")
        self.expect("unreadable_wal", 0)
