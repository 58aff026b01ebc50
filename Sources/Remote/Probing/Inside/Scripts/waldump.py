"""Parses pg_waldump's lines and counts the commits beyond a fork. It keeps nothing but numbers and times.

A commit is left out only if its whole transaction was read, and each of its records is known to be no write.
"""
import re
from typing import IO, Dict, Iterable, Iterator, List, NamedTuple, Optional, Set, Tuple

from probe import Json

# Tablespace, database and file node.
File = Tuple[int, int, int]
Counts = Dict[File, List[int]]

LONGEST_LINE = 1 << 20
MOST_REMEMBERED = 100000
MOST_REPORTED = 300
MOST_TRANSACTIONS = 2000000
MOST_RANGES = 50000

INSERTS, UPDATES, DELETES = range(3)
ROW_CHANGES = {"INSERT": INSERTS, "MULTI_INSERT": INSERTS, "UPDATE": UPDATES, "HOT_UPDATE": UPDATES, "DELETE": DELETES}
HEAP_UPKEEP = {"LOCK", "LOCK_UPDATED", "INPLACE", "CONFIRM", "HEAP_CONFIRM", "NEW_CID", "VISIBLE", "FREEZE_PAGE", "CLEAN", "CLEANUP_INFO",
               "VACUUM", "PRUNE", "PRUNE_ON_ACCESS", "PRUNE_VACUUM_SCAN", "PRUNE_VACUUM_CLEANUP"}
# Where their records are part of DML or DDL, a row of a table or of the catalogue changes as well.
AUXILIARY_MANAGERS = {"XLOG", "Standby", "Storage", "CLOG", "MultiXact", "CommitTs", "Sequence", "Btree", "Hash", "Gin", "Gist", "SPGist", "BRIN"}

FIRST_USER_OID = 16384
# pg_statistic and pg_statistic_ext_data, each with its TOAST table.
STATISTICS = {2619, 2840, 3429, 3430}
LARGE_OBJECT_DATA = 2613
LARGE_OBJECTS = {LARGE_OBJECT_DATA, 2995}
# Stands for a write that names no table.
NO_FILE = (0, 0, 0)

HALF = "([0-9A-F]{1,8})"
RECORD = re.compile(r"rmgr: (\w+) +len \(rec/tot\): *\d+/ *(\d{1,10}), tx: +(\d{1,10}), "
                    rf"lsn: {HALF}/{HALF}, prev {HALF}/{HALF}, desc: (\w*)", re.ASCII)
BLOCK = re.compile(r"blkref #0: rel (\d{1,10})/(\d{1,10})/(\d{1,10}) ")
TUPLES = re.compile(r" (?:ntuples: )?(\d{1,5})\b")
WITHDRAWN_UPSERT = re.compile(r"flags:? 0x[0-9A-F][89A-F]\b")
TIME = re.compile(r"(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d\.\d{6}) UTC", re.ASCII)
PREPARED_XID = re.compile(r" (\d{1,10}):")
SUBTRANSACTIONS = re.compile(r"; subxacts:([ 0-9]+)")
NEXT_XID = re.compile(r"(?:nextXid |; xid \d+[:/])(\d{1,10})")
CREATED_FILE = re.compile(r"(?:global|/(\d{1,10}))/(\d{1,10})\s*$")
CREATED_DATABASE = re.compile(r" (\d{1,10})/(\d{1,10})\s*$")


class Record(NamedTuple):
    manager: str
    kind: str
    xid: int
    position: int
    previous: int
    length: int
    details: str


def lines(stream: IO[bytes]) -> Iterator[str]:
    """A line that is too long is cut, and then lacks its line feed."""
    starts_line = True
    for part in iter(lambda: stream.readline(LONGEST_LINE), b""):
        if starts_line:
            yield part.decode("latin-1")
        starts_line = part.endswith(b"\n")


def parse(line: str) -> Optional[Record]:
    found = RECORD.match(line)
    if not found:
        return None
    manager, length, xid, high, low, previous_high, previous_low, kind = found.groups()
    return Record(manager, kind, int(xid), int(high, 16) << 32 | int(low, 16),
                  int(previous_high, 16) << 32 | int(previous_low, 16), int(length), line[found.end():])


def subtransactions(record: Record) -> List[int]:
    """Those that a commit or abort record lists; a commit lists none that was rolled back."""
    listed = SUBTRANSACTIONS.search(record.details)
    return [int(word[:10]) for word in listed.group(1).split()] if listed else []


def ranges(numbers: Set[int]) -> List[List[int]]:
    """The first and the last number of each run."""
    runs: List[List[int]] = []
    for number in sorted(numbers):
        if runs and runs[-1][1] + 1 == number:
            runs[-1][1] = number
        else:
            runs.append([number, number])
    return runs


class Tally:
    """Takes records in their order, best from some way before the fork."""

    def __init__(self, fork: int, catalogues: List[List[int]], prepared_on_leader: Iterable[int] = ()) -> None:
        self.fork = fork
        self.prepared_on_leader = set(prepared_on_leader)
        # Those of them that were committed beyond the fork. The leader has their rows, and can still commit them.
        self.still_prepared: List[int] = []
        self.moved_catalogues = {(database, node): oid for database, node, oid in catalogues}
        self.commits = self.schema_commits = 0
        self.first: Optional[str] = None
        self.last: Optional[str] = None
        self.prepared: Set[int] = set()
        self.committed: Counts = {}
        # The counted transactions and their subtransactions; each row that they wrote has one of these as its xmin.
        self.xids: Set[int] = set()
        self.undecided: Dict[int, Counts] = {}
        self.undecided_size = 0
        # Transactions from this ID on were read from their beginning.
        self.horizon: Optional[int] = None
        # Numbers given out beyond the fork mean something else on the primary.
        self.new_files: Set[Tuple[int, int]] = set()
        self.new_databases: Set[int] = set()
        self.knows_new_files = True
        # Whether `committed` has all rows of the commits that were counted.
        self.has_whole_transactions = True

    def add(self, record: Record) -> None:
        if record.manager in ("Heap", "Heap2"):
            self.add_heap(record)
        elif record.manager == "Transaction":
            self.add_transaction(record)
        elif record.manager in ("Storage", "Database") and record.kind.startswith("CREATE"):
            self.add_creation(record)
        elif record.manager not in AUXILIARY_MANAGERS:
            self.remember(record.xid, NO_FILE, UPDATES, 1)
        elif self.horizon is None and record.kind in ("RUNNING_XACTS", "CHECKPOINT_SHUTDOWN"):
            # No transaction gets an ID while one of these two is written.
            found = NEXT_XID.search(record.details)
            self.horizon = int(found.group(1)) if found else None

    def skip(self, is_beyond_fork: bool) -> None:
        """Some records could not be read."""
        self.horizon = None
        if is_beyond_fork:
            self.knows_new_files = False

    def add_heap(self, record: Record) -> None:
        if record.kind in HEAP_UPKEEP:
            return
        block = BLOCK.search(record.details)
        if not block or record.kind not in ROW_CHANGES:
            self.remember(record.xid, NO_FILE, UPDATES, 1)
            return
        space, database, node = map(int, block.groups())
        change, count = ROW_CHANGES[record.kind], 1
        if record.kind == "MULTI_INSERT":
            tuples = TUPLES.search(record.details)
            count = int(tuples.group(1)) if tuples else 1
        elif record.kind == "DELETE" and WITHDRAWN_UPSERT.search(record.details):
            change, count = INSERTS, -1
        self.remember(record.xid, (space, database, node), change, count)

    def remember(self, xid: int, file: File, change: int, count: int) -> None:
        if not xid:
            return
        if self.undecided_size >= MOST_REMEMBERED:
            self.undecided, self.undecided_size, self.horizon = {}, 0, None
        counts = self.undecided.setdefault(xid, {})
        if file not in counts:
            counts[file] = [0, 0, 0]
            self.undecided_size += 1
        counts[file][change] += count

    def add_creation(self, record: Record) -> None:
        is_side_file = record.details.rstrip().endswith(("_init", "_fsm", "_vm"))
        if record.position < self.fork or is_side_file:
            return
        found = (CREATED_FILE if record.manager == "Storage" else CREATED_DATABASE).search(record.details)
        if not found or len(self.new_files) + len(self.new_databases) >= MOST_REMEMBERED:
            self.knows_new_files = False
        elif record.manager == "Storage":
            self.new_files.add((int(found.group(1) or 0), int(found.group(2))))
        else:
            # One of the two is the tablespace; which one depends on the version.
            self.new_databases.update(map(int, found.groups()))

    def add_transaction(self, record: Record) -> None:
        is_beyond_fork = record.position >= self.fork
        if record.kind == "PREPARE" and is_beyond_fork and len(self.prepared) < MOST_REMEMBERED:
            self.prepared.add(record.xid)
        if not record.kind.startswith(("COMMIT", "ABORT")):
            return
        prepared = PREPARED_XID.match(record.details)
        xid = int(prepared.group(1)) if prepared else record.xid
        # An ID that was prepared beyond the fork is that of another transaction on the leader.
        is_shared = bool(prepared) and xid in self.prepared_on_leader and xid not in self.prepared
        self.prepared.discard(xid)
        changes = self.take_changes(xid, record)
        if not is_beyond_fork or not record.kind.startswith("COMMIT"):
            return
        if is_shared:
            self.still_prepared.append(xid)
        else:
            self.add_commit(xid, record, changes)

    def take_changes(self, xid: int, record: Record) -> List[Tuple[File, List[int]]]:
        changes = [change for part in [xid] + subtransactions(record) for change in self.undecided.pop(part, {}).items()]
        self.undecided_size -= len(changes)
        return changes

    def add_commit(self, xid: int, record: Record, changes: List[Tuple[File, List[int]]]) -> None:
        catalogues = {self.catalogue(file) for file, _ in changes}
        # Transaction IDs wrap around.
        saw_beginning = self.horizon is not None and xid != 0 and (xid - self.horizon) % (1 << 32) < 1 << 31
        saw_all_subtransactions = record.details.endswith("\n")
        is_whole = saw_beginning and saw_all_subtransactions
        if catalogues <= STATISTICS and is_whole:
            return
        self.commits += 1
        if len(self.xids) <= MOST_TRANSACTIONS:
            self.xids.update([xid], subtransactions(record))
        if not is_whole:
            self.has_whole_transactions = False
        if any(catalogues - STATISTICS - LARGE_OBJECTS):
            self.schema_commits += 1
        found = TIME.search(record.details)
        if found:
            time = "{}T{}Z".format(*found.groups())
            self.first, self.last = min(self.first or time, time), max(self.last or time, time)
        for file, counts in changes:
            self.add_rows(file, counts)

    def add_rows(self, file: File, counts: List[int]) -> None:
        if file in self.committed:
            self.committed[file] = [old + new for old, new in zip(self.committed[file], counts)]
            return
        is_user_file = file != NO_FILE and self.catalogue(file) in (0, LARGE_OBJECT_DATA)
        # A file whose creation may have been missed could get the name of another table.
        if is_user_file and self.knows_new_files and len(self.committed) < MOST_REMEMBERED:
            self.committed[file] = counts

    def is_new(self, file: File) -> bool:
        return file[1] in self.new_databases or file[1:] in self.new_files

    def catalogue(self, file: File) -> int:
        """The OID of the catalogue in this file, or zero."""
        if file[2] < FIRST_USER_OID:
            return self.moved_catalogues.get(file[1:], file[2])
        return self.moved_catalogues.get(file[1:], 0) if self.knows_new_files and not self.is_new(file) else 0

    def describe(self, file: File, counts: List[int]) -> Json:
        space, database, node = file
        return {"space": space, "database": None if database in self.new_databases else database, "node": node, "is_new": self.is_new(file),
                "inserts": max(counts[INSERTS], 0), "updates": counts[UPDATES], "deletes": counts[DELETES]}

    def transactions(self) -> Optional[List[List[int]]]:
        """None if there are too many, since a part of them would list too few rows."""
        runs = ranges(self.xids.copy())
        return runs if len(self.xids) <= MOST_TRANSACTIONS and len(runs) <= MOST_RANGES else None

    def answer(self) -> Json:
        ranked = sorted(self.committed.copy().items(), key=lambda entry: -sum(entry[1]))
        changes = {"files": [self.describe(*entry) for entry in ranked[:MOST_REPORTED]], "more": len(ranked[MOST_REPORTED:])}
        return {"commits": self.commits, "schema_commits": self.schema_commits, "prepared": len(self.prepared),
                "first": self.first, "last": self.last, "changes": changes, "whole_transactions": self.has_whole_transactions,
                "transactions": self.transactions(), "still_prepared": self.still_prepared[:MOST_REPORTED]}
