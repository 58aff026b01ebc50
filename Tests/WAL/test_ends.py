"""The true end of the WAL, and all that only looks like it."""
import os
import threading
import time
from contextlib import closing

from servers import BIN, PAGE, SEGMENT, SWITCH, VERSION, WAL, Failover, new_folder, run

LARGE_INSERT = "INSERT INTO orders (note) VALUES (repeat('x', {}))"


class Ends(Failover):
    def test_nothing_beyond_the_fork(self):
        self.old.insert(1)
        self.old.stop()
        self.fail_over()
        self.expect("complete", 0, bytes=0, was_primary=True)

    def test_fork_at_a_segment_boundary(self):
        self.old.insert(1)
        before = self.old.position()
        self.old.sql(SWITCH)
        self.old.stop()
        self.old.segment(before + SEGMENT).unlink(missing_ok=True)
        self.fail_over()
        self.assertEqual(self.expect("complete", 0, bytes=0, was_primary=True)["fork"] % SEGMENT, 0)
        self.old.start().insert(2)
        self.old.stop()
        self.expect("complete", 2)
        self.old.segment(before).unlink()
        self.expect("complete", 2)
        self.old.segment(before + SEGMENT).unlink()
        self.expect("missing_wal", 0)

    def test_fork_at_a_page_boundary(self):
        with closing(self.old.connect()) as link:
            cursor, fork = link.cursor(), 1
            while fork % PAGE:
                cursor.execute(LARGE_INSERT.format("(random() * 50)::int") + "; SELECT pg_create_restore_point('a') - '0/0'")
                fork = int(cursor.fetchone()[0])
        self.old.stop()
        self.old.erase_from(fork)
        self.fail_over()
        self.expect("complete", 0, fork=fork, bytes=0, was_primary=True)
        self.old.start().insert(2)
        self.expect("complete", 2)

    def test_transaction_that_wrote_only_before_the_fork(self):
        with closing(self.old.connect()) as link:
            link.cursor().execute("BEGIN; INSERT INTO orders DEFAULT VALUES")
            before = self.old.position()
            self.old.sql(SWITCH, "CHECKPOINT")
            self.fail_over()
            link.cursor().execute("SELECT id FROM orders FOR UPDATE; ANALYZE orders; COMMIT")
        self.assertEqual(self.tables(self.expect("complete", 1)), [("postgres", "public.orders", 1, 0, 0)])
        self.old.segment(before).unlink()
        self.expect("complete", 1)

    def test_damage(self):
        self.fail_over()
        starts = []
        for ending in (SWITCH, SWITCH, "SELECT 1"):
            starts.append(self.old.position())
            self.old.sql(LARGE_INSERT.format(40000))
            last = self.old.position()
            self.old.insert(1)
            end = self.old.position()
            self.old.sql(ending)
        self.old.stop()
        first, middle, final = starts
        self.expect("complete", 6)
        cases = {
            "first segment missing": ("missing_wal", 4, lambda copy: copy.segment(first).unlink()),
            "middle segment missing": ("missing_wal", 4, lambda copy: copy.segment(middle).unlink()),
            "last segment missing before a spare": ("missing_wal", 4, lambda copy: (
                copy.erase_from(final - 40), copy.segment(final).rename(copy.segment(final + SEGMENT)))),
            "middle segment cut": ("unreadable_wal", 4, lambda copy: os.truncate(copy.segment(middle), 2 * PAGE)),
            "middle segment zeroed": ("unreadable_wal", 4, lambda copy: copy.erase_from(middle - 40)),
            "last segment cut": ("unreadable_wal", 4, lambda copy: os.truncate(copy.segment(final), 2 * PAGE)),
            "last segment empty": ("unreadable_wal", 4, lambda copy: os.truncate(copy.segment(final), 0)),
            "last segment forbidden": ("unreadable_wal", 4, lambda copy: copy.segment(final).chmod(0)),
            "first page zeroed": ("unreadable_wal", 4, lambda copy: copy.overwrite(final - 40, bytes(PAGE))),
            "second page zeroed": ("unreadable_wal", 4, lambda copy: copy.overwrite(final - 40 + PAGE, bytes(PAGE))),
            "record header zeroed": ("unreadable_wal", 5, lambda copy: copy.overwrite(last, bytes(24))),
            "record too long": ("unreadable_wal", 5, lambda copy: copy.overwrite(last + 2, b"\1")),
            "last commit changed": ("unreadable_wal", 5, lambda copy: copy.overwrite(end - 12, b"oops")),
            "last commit too long": ("unreadable_wal", 5, lambda copy: copy.overwrite(end - 38, b"\1")),
        }
        for name, (outcome, commits, damage) in cases.items():
            with self.subTest(name):
                copy = self.partial_copy(self.old)
                damage(copy)
                self.expect(outcome, commits, copy)

    def test_checkpoint_beyond_the_end(self):
        self.fail_over()
        position = self.old.position()
        self.old.insert(1)
        self.old.stop("fast")
        self.old.erase_from(position)
        self.expect("unreadable_wal", 0)

    def test_recycled_segments(self):
        self.old.insert(200)
        position = self.old.position()
        for distance in (1, 2, 3):
            run("cp", self.old.segment(position), self.old.segment(position + distance * SEGMENT))
        self.fail_over()
        self.old.sql(SWITCH)
        self.expect("complete", 0)
        self.old.insert(2)
        self.expect("complete", 2)

    def test_crash_in_the_middle_of_a_record(self):
        self.fail_over()
        self.old.insert(2)
        position = self.old.position()
        self.old.sql("SELECT pg_logical_emit_message(true, 'a', repeat('x', 90000))" if VERSION >= 10 else LARGE_INSERT.format(90000))
        self.old.stop()
        self.old.erase_from(position - position % PAGE + 4 * PAGE)
        self.expect("complete", 2)
        # Old releases write over the unfinished record, whose pages look like damage until then.
        self.old.start().sql(LARGE_INSERT.format(90000))
        self.expect("complete", 3)

    def test_server_that_still_writes(self):
        self.fail_over()
        self.old.insert(10)
        done = threading.Event()

        def write():
            while not done.is_set():
                self.old.insert(100)

        writer = threading.Thread(target=write)
        writer.start()
        self.addCleanup(writer.join)
        self.addCleanup(done.set)
        answer = self.examine()
        self.assertEqual(answer["outcome"], "complete")
        self.assertGreaterEqual(answer["commits"], 10)

    def test_programs_that_fail(self):
        self.fail_over()
        self.old.insert(3)
        self.old.stop()
        folder, real = new_folder(), BIN / f"pg_{WAL}dump"

        def examine_with(script, mode=0o755, **more):
            (folder / real.name).write_text(f'#!/bin/sh\n[ "$1" = --version ] && exec {real} "$1"\n{script}\n')
            (folder / real.name).chmod(mode)
            answer = self.examine(bin=str(folder), **more)
            return answer["outcome"], answer["commits"]

        self.assertEqual(examine_with("exit 0"), ("unreadable_wal", 0))
        self.assertEqual(examine_with(f'{real} "$@" | grep -v COMMIT'), ("unreadable_wal", 0))
        self.assertEqual(examine_with("exit 0", mode=0o777), ("complete", 3))
        start = time.monotonic()
        self.assertEqual(examine_with(f'echo $$ > {folder}/pid; {real} "$@"; exec sleep 60', patience=3), ("timeout", 3))
        self.assertLess(time.monotonic() - start, 10)
        self.assertRaises(ProcessLookupError, os.kill, int((folder / "pid").read_text()), 0)
        (self.old.data / "PG_VERSION").write_text("1\n")
        self.expect("no_waldump", 0)
