"""The parser and the tally, without a server."""
import io
import random
import sys
import unittest
from unittest.mock import patch

from servers import SCRIPTS

sys.path.insert(0, str(SCRIPTS))
import waldump  # noqa: E402

COMMIT = "COMMIT 2024-05-06 07:08:09.000001 UTC"
INSERT = "INSERT off 2 flags 0x00, blkref #0: rel 1663/5/16400 blk 0"


def line(manager, xid, description):
    return f"rmgr: {manager:11} len (rec/tot):     34/    34, tx: {xid:10}, lsn: 0/01000060, prev 0/01000028, desc: {description}\n"


def tally_of(lines, next_xid=700):
    tally = waldump.Tally(1, [])
    text = line("Standby", 0, f"RUNNING_XACTS nextXid {next_xid}") + "".join(lines)
    for record in filter(None, map(waldump.parse, waldump.lines(io.BytesIO(text.encode("latin-1"))))):
        tally.add(record)
    return tally


class Lines(unittest.TestCase):
    def test_hostile_lines_neither_leak_nor_hide_a_commit(self):
        originals = [line("Heap", 701, INSERT), line("Heap2", 702, "MULTI_" + INSERT), line("Transaction", 701, COMMIT + "; subxacts: 702"),
                     line("Transaction", 0, "ABORT_PREPARED 701: "), line("Storage", 701, "CREATE base/5/16400"),
                     line("Database", 701, "CREATE copy dir 1663/1 to 1663/16500")]
        pieces = ["secret", "\n", "\r", "\0", "\xff", "\xb2", "9" * 5000, " " * 5000, "-1", "/", "; subxacts:", "", *originals]
        for seed in range(300):
            chance, noise = random.Random(seed), []
            for text in chance.choices(originals, k=20):
                cut = chance.randrange(len(text))
                noise.append(text[:cut] + chance.choice(pieces) + text[cut + chance.randrange(4):] + "\n")
            answer = tally_of([line("Heap", 888, INSERT), *noise, line("Transaction", 888, COMMIT)]).answer()
            self.assertEqual(answer["commits"], tally_of(noise).commits + 1, seed)
            self.assertNotIn("secret", str(answer), seed)

    def test_unknown_records_are_writes(self):
        for manager in ("Heap", "custom128"):
            self.assertEqual(tally_of([line(manager, 701, "NOVEL"), line("Transaction", 701, COMMIT)]).commits, 1)

    def test_transaction_ids_wrap_around(self):
        self.assertEqual(tally_of([line("Transaction", 2**32 - 1, COMMIT)], next_xid=5).commits, 1)
        self.assertEqual(tally_of([line("Transaction", 5, COMMIT)], next_xid=2**32 - 1).commits, 0)

    def test_a_commit_whose_line_is_cut_counts(self):
        commit = line("Transaction", 701, COMMIT + "; subxacts:" + " 702" * 300000 + " 703")
        self.assertEqual(tally_of([line("Heap", 703, INSERT), commit]).commits, 1)

    def test_a_forgotten_transaction_counts(self):
        with patch.object(waldump, "MOST_REMEMBERED", 10):
            tally = tally_of([*(line("Heap", xid, INSERT) for xid in range(701, 800)), line("Transaction", 701, COMMIT)])
        self.assertEqual(tally.commits, 1)
        self.assertLessEqual(len(tally.undecided), 10)

    def test_an_upsert_that_lost_a_race_inserts_and_deletes_nothing(self):
        withdrawal = INSERT.replace("INSERT", "DELETE").replace("0x00", "0x08")
        records = [line("Heap", 701, text) for text in (INSERT, withdrawal, INSERT.replace("INSERT", "UPDATE"))]
        self.assertEqual(list(tally_of([*records, line("Transaction", 701, COMMIT)]).committed.values()), [[0, 1, 0]])
