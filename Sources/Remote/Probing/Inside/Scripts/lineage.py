"""Asks the primary what another member must know to find its fork, and to tell writes from upkeep."""
import struct
from contextlib import closing, suppress
from typing import Any, Optional

from probe import Json, Probe, rows

MOST_DATABASES = 32
MOST_OPENINGS = 16
# Enough for the headers of a page and a record, and too little to reach the data of the next record.
OPENING_SIZE = 64
SEGMENT_SIZE = """SELECT setting::bigint * CASE unit WHEN 'B' THEN 1 ELSE current_setting('wal_block_size')::int END
                  FROM pg_settings WHERE name = 'wal_segment_size'"""
DATABASES = "SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY oid LIMIT %s"
PREPARED = "SELECT transaction::text::bigint FROM pg_prepared_xacts"
# After VACUUM FULL, a catalogue's file has a number like that of a user's table.
MOVED_CATALOGUES = """SELECT CASE WHEN relisshared THEN 0 ELSE d.oid::bigint END, pg_relation_filenode(c.oid)::bigint, c.oid::bigint
                      FROM pg_class c, pg_database d
                      WHERE datname = current_database() AND c.oid < 16384 AND relkind IN ('r', 't') AND pg_relation_filenode(c.oid) <> c.oid"""


def value(link: Any, statement: str, *values: Any) -> Any:
    return rows(link, statement, *values)[0][0]


def file_part(link: Any, path: str, offset: int, size: int) -> bytes:
    """Empty if the file is missing."""
    return bytes(value(link, "SELECT pg_read_binary_file(%s, %s, %s, true)", path, offset, size) or b"")


def openings(link: Any, folder: str, timeline: int, history: str) -> Json:
    """The first bytes of the latest timelines. Nothing else tells apart two promotions at one position to one number."""
    size = value(link, SEGMENT_SIZE)
    switches = [line.split() for line in history.splitlines()]
    successors = [int(parent) for parent, _ in switches[1:]] + [timeline]
    found = {}
    for successor, (_, position) in list(zip(successors, switches))[-MOST_OPENINGS:]:
        high, low = (int(half, 16) for half in position.split("/"))
        found[str(successor)] = file_part(link, f"{folder}/{successor:08X}{high:08X}{low // size:08X}", low % size, OPENING_SIZE).hex()
    return found


def without_reasons(history: bytes) -> str:
    lines = (line.split()[:2] for line in history.splitlines())
    return b"\n".join(b" ".join(words) for words in lines if words and words[0].isdigit()).decode()


class Round(Probe):
    def lineage(self, answer: Json) -> Optional[str]:
        # Whoever listens on its port meanwhile must not be sent the password.
        if not self.postmaster:
            return "refused"
        with closing(self.connect()) as link:
            if value(link, "SELECT pg_is_in_recovery()"):
                return "standby"
            says_xlog = int(value(link, "SHOW server_version_num")) < 100000
            folder = "pg_xlog" if says_xlog else "pg_wal"
            # pg_control has the old timeline until the first checkpoint after a promotion ends.
            segment = "pg_xlogfile_name(pg_current_xlog_location())" if says_xlog else "pg_walfile_name(pg_current_wal_lsn())"
            timeline = int(value(link, f"SELECT {segment}")[:8], 16)
            history = without_reasons(file_part(link, f"{folder}/{timeline:08X}.history", 0, 1 << 24))
            if timeline > 1 and not history:
                return "history"
            system, = struct.unpack("=Q", file_part(link, "global/pg_control", 0, 8))
            answer.update(system=str(system), timeline=timeline, history=history, catalogues=[],
                          openings=openings(link, folder, timeline, history), prepared=[xid for xid, in rows(link, PREPARED)])
            databases = rows(link, DATABASES, MOST_DATABASES)
        # The answer is usable from here on: without the rest, an ANALYZE may count as a write.
        answer["failure"] = None
        for database, in databases:
            with suppress(Exception), closing(self.connect(database)) as link:
                answer["catalogues"] += rows(link, MOVED_CATALOGUES)
        return None

    def ask(self) -> None:
        self.load_driver()
        self.answers["lineage"] = self.start({}, self.lineage)
