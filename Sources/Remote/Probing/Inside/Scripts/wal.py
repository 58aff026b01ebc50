"""Counts the commits that a member has beyond its fork from the primary's history. It writes nothing and needs no server.

pg_waldump stops with the same errors at the end of the WAL and at damage. So its errors are ignored, and the place where it
stops is compared with the headers of the pages and with pg_control.
"""
import os
import re
import stat
import struct
import subprocess
import threading
import time
from contextlib import contextmanager, suppress
from typing import Any, Dict, Iterator, List, NamedTuple, Optional, Tuple

from probe import Json, Probe, contents
from waldump import Record, Tally, lines, parse

# The WAL before the fork shows what the transactions had done that were open at the fork.
LEAD_IN = 32 << 20
ENDLESS = 1 << 64
ALIGNMENT = 8
RECORD_HEADER, PAGE_HEADER, SEGMENT_HEADER = 24, 24, 40
MANAGER_OFFSET, TRANSACTION_MANAGER = 17, b"\1"
SEGMENT_NAME = re.compile(r"([0-9A-F]{8})([0-9A-F]{8})([0-9A-F]{8})(\.\w+)?")
MISSING, UNREADABLE = "missing_wal", "unreadable_wal"
COMMIT_SETTINGS = ("synchronous_commit", "fsync")


class Stop(Exception):
    """Ends the round with the outcome that is its argument."""


class Timeline(NamedTuple):
    number: int
    start: int
    end: int


def lsn(text: str) -> int:
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def ancestry(number: int, history: str) -> List[Timeline]:
    timelines, start = [], 0
    for parent, switch in re.findall(r"^[ \t]*(\d+)[ \t]+([0-9A-F]+/[0-9A-F]+)", history, re.M):
        timelines.append(Timeline(int(parent), start, lsn(switch)))
        start = lsn(switch)
    return timelines + [Timeline(number, start, ENDLESS)]


def is_protected(path: str) -> bool:
    """Whether no other user can replace the file, whose path has no links."""
    status = os.stat(path)
    group_can_write = status.st_mode & stat.S_IWGRP and status.st_gid not in (0, os.getgid())
    others_can_write = group_can_write or status.st_mode & stat.S_IWOTH
    is_sticky_folder = stat.S_ISDIR(status.st_mode) and status.st_mode & stat.S_ISVTX
    if status.st_uid not in (0, os.getuid()) or others_can_write and not is_sticky_folder:
        return False
    return path == "/" or is_protected(os.path.dirname(path))


class Programs:
    """Runs PostgreSQL's programs, one at a time, until another thread calls `end`."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.child: Any = None
        self.has_ended = False

    @contextmanager
    def running(self, *command: str, errors: int = subprocess.DEVNULL) -> Iterator[Iterator[str]]:
        variables = {name: os.environ[name] for name in ("PATH", "LD_LIBRARY_PATH") if name in os.environ}
        with self.lock:
            if self.has_ended:
                raise Stop("timeout")
            self.child = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors,
                                          env=dict(variables, LC_ALL="C", TZ="UTC0"))
        with self.child:
            try:
                yield lines(self.child.stdout)
            finally:
                self.child.kill()

    def output(self, *command: str) -> str:
        with self.running(*command, errors=subprocess.STDOUT) as printed:
            return "".join(printed)

    def find(self, name: str, version: str, folders: List[str]) -> str:
        for folder in filter(os.path.isabs, folders):
            path = os.path.realpath(f"{folder}/{name}")
            with suppress(OSError):
                if is_protected(path) and re.search(rf"\) {re.escape(version)}(?!\d)", self.output(path, "--version")):
                    return path
        raise Stop("no_waldump")

    def end(self) -> None:
        # Starting a program can hang with its disk.
        self.has_ended = True
        if not self.lock.acquire(timeout=1):
            return
        self.lock.release()
        if self.child:
            with suppress(OSError, subprocess.TimeoutExpired):
                self.child.kill()
                self.child.wait(1)


class Control:
    """What pg_controldata prints."""

    def __init__(self, text: str) -> None:
        if re.search("^(WARNING|pg_controldata: warning)", text, re.M):
            raise Stop(UNREADABLE)
        fields = dict(re.findall(r"^([^:\n]+): *(.*)$", text, re.M))
        self.system = fields["Database system identifier"]
        self.is_standby = fields["Database cluster state"] in ("in archive recovery", "shut down in recovery")
        self.timeline = max(int(fields["Latest checkpoint's TimeLineID"]), int(fields["Min recovery ending loc's timeline"]))
        self.least_end = max(lsn(fields["Latest checkpoint location"]) + 1, lsn(fields["Minimum recovery ending location"]))
        self.page_size, self.segment_size = int(fields["WAL block size"]), int(fields["Bytes per WAL segment"])
        if int(fields["Maximum data alignment"]) != ALIGNMENT:
            raise Stop(UNREADABLE)


class Folder:
    """The files in pg_wal, and the layout of records in them."""

    def __init__(self, path: str, control: Control) -> None:
        self.path, self.page_size, self.segment_size = path, control.page_size, control.segment_size
        self.ancestries: Dict[int, List[Timeline]] = {}

    def segments(self, subfolder: str = "") -> List[Tuple[int, int]]:
        """The timeline and the start of each segment that a file is named after."""
        try:
            names = [SEGMENT_NAME.fullmatch(name) for name in os.listdir(f"{self.path}/{subfolder}")]
        except FileNotFoundError:
            return []
        return [(int(name[1], 16), (int(name[2], 16) << 32) + int(name[3], 16) * self.segment_size) for name in names if name]

    def file(self, timeline: int, position: int) -> str:
        high, low = divmod(position, 1 << 32)
        return f"{self.path}/{timeline:08X}{high:08X}{low // self.segment_size:08X}"

    def has(self, timeline: int, position: int) -> bool:
        return os.path.isfile(self.file(timeline, position))

    def read(self, timeline: int, position: int, size: int) -> bytes:
        try:
            with open(self.file(timeline, position), "rb", buffering=0) as file:
                return os.pread(file.fileno(), size, position % self.segment_size)
        except OSError:
            return b""

    def ancestry(self, timeline: int) -> List[Timeline]:
        if timeline not in self.ancestries:
            self.ancestries[timeline] = ancestry(timeline, contents(f"{self.path}/{timeline:08X}.history"))
        return self.ancestries[timeline]

    def is_used(self, timeline: int, page: int) -> bool:
        """An unused page has zeros, or its address from before the segment was recycled. A damaged page counts as used."""
        content = self.read(timeline, page, self.page_size)
        if len(content) < self.page_size:
            return self.has(timeline, page)
        address, = struct.unpack_from("=Q", content, 8)
        is_recycled = 0 < address < self.segment_start(page) and address % self.page_size == 0
        if is_recycled or content == bytes(self.page_size):
            return False
        # A promotion fills the rest of its segment with copies of the page on which the timeline starts.
        is_filler = 0 < address < page and 0 <= self.ancestry(timeline)[-1].start - address < self.page_size
        return not is_filler

    def used_end(self, timeline: int) -> int:
        """The end of the timeline's last used page."""
        starts = sorted((start for number, start in self.segments() if number == timeline), reverse=True)
        last = next((start for start in starts if self.is_used(timeline, start)), None)
        if last is None:
            return 0
        # The segment after it may have lost its first page.
        pages = reversed(range(last, last + 2 * self.segment_size, self.page_size))
        return next(page for page in pages if self.is_used(timeline, page)) + self.page_size

    def segment_start(self, position: int) -> int:
        return position - position % self.segment_size

    def after_header(self, position: int) -> int:
        if position % self.page_size:
            return position
        return position + (PAGE_HEADER if position % self.segment_size else SEGMENT_HEADER)

    def advance(self, position: int, length: int) -> int:
        """Where a record of this length ends."""
        while length:
            position = self.after_header(position)
            step = min(length, self.page_size - position % self.page_size)
            position, length = position + step, length - step
        return position + -position % ALIGNMENT

    def end_of(self, record: Record) -> int:
        end = self.advance(record.position, record.length)
        is_switch = (record.manager, record.kind) == ("XLOG", "SWITCH")
        return end + -end % self.segment_size if is_switch else end


class Fork:
    """Where the member's history leaves the primary's."""

    def __init__(self, folder: Folder, control: Control, lineage: Json) -> None:
        self.folder, self.openings = folder, lineage["openings"]
        self.primary = ancestry(lineage["timeline"], lineage["history"])
        self.own = self.own_ancestry(control)
        common = self.common(self.own)
        if not common:
            raise Stop(MISSING)
        self.timeline, _, self.position = common[-1]

    def own_ancestry(self, control: Control) -> List[Timeline]:
        """pg_control can lag behind a promotion. A history file alone proves nothing, since standbys fetch those."""
        recorded = self.folder.ancestry(control.timeline)
        for number in self.timelines_after(control.timeline):
            later = self.folder.ancestry(number)
            continues = any(timeline.number == control.timeline and timeline.end >= control.least_end for timeline in later)
            leaves_nothing_behind = self.folder.used_end(control.timeline) <= later[-1].start + self.folder.page_size
            if continues and leaves_nothing_behind and not control.is_standby and len(self.common(later)) < len(later):
                return later
        return recorded

    def timelines_after(self, timeline: int) -> List[int]:
        return sorted({number for number, _ in self.folder.segments() if number > timeline}, reverse=True)

    def common(self, timelines: List[Timeline]) -> List[Timeline]:
        common = []
        for own, theirs in zip(timelines, self.primary):
            if (own.number, own.start) != (theirs.number, theirs.start) or self.opens_differently(own):
                break
            common.append(own._replace(end=min(own.end, theirs.end)))
        return common

    def opens_differently(self, timeline: Timeline) -> bool:
        """The checksum of a timeline's first record covers the time of the promotion."""
        size = self.folder.advance(timeline.start, RECORD_HEADER) - timeline.start
        own = self.folder.read(timeline.number, timeline.start, size)
        theirs = bytes.fromhex(self.openings.get(str(timeline.number), ""))[:size]
        return any(own) and any(theirs) and own != theirs


class Reader:
    """Feeds the tally with the member's records, and finds out whether those were all."""

    def __init__(self, programs: Programs, waldump: str, control: Control, fork: Fork, tally: Tally) -> None:
        self.programs, self.waldump, self.control, self.tally = programs, waldump, control, tally
        self.folder, self.fork, self.timelines = fork.folder, fork.position, fork.own
        self.timeline = self.timelines[-1].number
        # Taken before the reading, so that a server that still writes cannot keep it going.
        self.used_end = self.folder.used_end(self.timeline)
        self.last: Optional[Record] = None
        self.flaw: Optional[str] = None

    def end(self) -> int:
        return self.folder.end_of(self.last) if self.last else 0

    def read(self) -> str:
        position = max(min(self.fork, self.used_end or self.fork) - LEAD_IN, 0)
        position -= position % min(self.folder.segment_size, LEAD_IN)
        while position < max(self.used_end, self.timelines[-1].start):
            self.read_from(position)
            if self.end() <= position:
                position = self.skip(position)
            elif self.flaw_at_end():
                position = self.end()
            else:
                return self.flaw or "complete"
        return self.flaw or self.flaw_at_end() or "complete"

    def holder(self, position: int) -> Optional[int]:
        """The timeline whose file has this position; a promotion copies the beginning of its segment."""
        segment_end = self.folder.segment_start(position) + self.folder.segment_size
        candidates = [timeline.number for timeline in self.timelines if position < timeline.end and timeline.start < segment_end]
        return next((number for number in reversed(candidates) if self.folder.has(number, position)), None)

    def skip(self, position: int) -> int:
        """The next place from which pg_waldump may get on."""
        places = [start for _, start in self.folder.segments()] + [timeline.start for timeline in self.timelines] + [self.fork, ENDLESS]
        return min(place for place in places if place > position)

    def read_from(self, position: int) -> None:
        holder = self.holder(position)
        if holder is None:
            return
        timeline_end = next(timeline.end for timeline in self.timelines if timeline.number == holder)
        stop = self.used_end if holder == self.timeline else timeline_end
        # Without the names of both segments, pg_waldump takes the segment size from any file, and waits for missing ones.
        last = position
        while self.folder.read(holder, last + self.folder.segment_size, 1):
            last += self.folder.segment_size
        start = "--start={:X}/{:X}".format(*divmod(position, 1 << 32))
        with self.programs.running(self.waldump, start, self.folder.file(holder, position), self.folder.file(holder, last)) as printed:
            self.take_records(filter(None, map(parse, printed)), stop)

    def take_records(self, records: Iterator[Record], stop: int) -> None:
        promotions = {self.folder.after_header(timeline.start) for timeline in self.timelines if timeline.start >= self.fork}
        for index, record in enumerate(records):
            follows_last = self.last is not None and record.previous == self.last.position < record.position
            # Names that users choose are printed as they are, and may look like records. The next run starts after them.
            if record.position >= stop or index > 0 and not follows_last:
                return
            if not follows_last:
                self.note_gap(record)
            is_no_promotion = record.position in promotions and record.kind not in ("END_OF_RECOVERY", "CHECKPOINT_SHUTDOWN")
            covers_fork = record.position < self.fork < self.folder.end_of(record)
            # The history files do not describe this WAL, so the true fork may be earlier.
            if is_no_promotion or covers_fork:
                self.flaw = UNREADABLE
            self.tally.add(record)
            self.last = record

    def note_gap(self, record: Record) -> None:
        is_beyond_fork = record.position > self.folder.after_header(self.fork)
        self.tally.skip(is_beyond_fork)
        if is_beyond_fork:
            self.flaw = self.flaw or self.flaw_between(max(self.end(), self.fork), record.position)

    def flaw_between(self, start: int, end: int) -> str:
        segments = range(self.folder.segment_start(start), max(end, start + 1), self.folder.segment_size)
        return UNREADABLE if all(self.holder(max(segment, start)) for segment in segments) else MISSING

    def flaw_at_end(self) -> Optional[str]:
        """None if the last record that was read is the member's last."""
        if not self.last:
            return self.flaw_between(self.fork, self.used_end)
        end = self.end()
        # Only a standby can be behind.
        least_end = max(self.control.least_end, self.timelines[-1].start + 1, 0 if self.control.is_standby else self.fork)
        if end < least_end:
            return self.flaw_between(end, least_end)
        if self.lacks_next_segment(end):
            return MISSING
        return None if end >= self.used_end else self.flaw_after(self.last)

    def flaw_after(self, last: Record) -> Optional[str]:
        """None if the used pages hold no whole record after this one."""
        end = self.folder.end_of(last)
        start = self.folder.after_header(end)
        rest = self.folder.read(self.timeline, start, -start % self.folder.page_size)
        if len(rest) < -start % self.folder.page_size:
            return self.flaw_between(end, self.used_end)
        is_last_page = start + len(rest) == self.used_end
        if is_last_page and not any(rest):
            return None
        # Each record has the position of the one before it, eight bytes in.
        links = [index for index, (word,) in enumerate(struct.iter_unpack("=Q", rest)) if last.position <= word < start + index * 8]
        begins_one_record = links == [1] or len(rest) == ALIGNMENT
        if begins_one_record:
            return self.flaw_of_unfinished_record(start, rest)
        # A standby writes into recycled segments without clearing the rest of the page.
        is_leftover = is_last_page and self.control.is_standby and not links
        return None if is_leftover else self.flaw_between(end, self.used_end)

    def lacks_next_segment(self, end: int) -> bool:
        """After a switch, the next segment need not exist yet. But then nothing is named after it or a later one."""
        named = self.folder.segments() + self.folder.segments("archive_status")
        is_named = any(number == self.timeline and start >= end for number, start in named)
        return is_named and not self.folder.has(self.timeline, end)

    def flaw_of_unfinished_record(self, start: int, beginning: bytes) -> Optional[str]:
        """A crash can leave the first pages of a record, each of which says how much of it is still to come."""
        # A commit with zeros after it is whole, and its length is damaged.
        if beginning.startswith(TRANSACTION_MANAGER, MANAGER_OFFSET) and beginning.endswith(bytes(ALIGNMENT)):
            return UNREADABLE
        size = self.folder.page_size
        remaining = struct.unpack_from("=I", beginning)[0] - len(beginning)
        for page in range(start + len(beginning), self.used_end, size):
            if remaining <= 0 or self.folder.read(self.timeline, page + 8, 12) != struct.pack("=QI", page, remaining):
                return self.flaw_between(start, self.used_end)
            remaining -= page + size - self.folder.after_header(page)
        if remaining <= 0:
            return UNREADABLE
        return None if self.folder.has(self.timeline, self.used_end) else MISSING


class Round(Probe):
    def __init__(self, request: Json) -> None:
        try:
            super().__init__(request)
        except (OSError, StopIteration):
            # Patroni has ended since the survey.
            super().__init__(dict(request, patroni=0, servers=[]))
        self.programs = Programs()
        self.outcome = "timeout"
        self.tally = Tally(0, [])
        self.fork: Optional[Fork] = None
        self.reader: Optional[Reader] = None
        self.settings: Dict[str, str] = {}

    def data_directory(self) -> Any:
        return self.request.get("data") or super().data_directory()

    def program(self, name: str, version: str) -> str:
        last_server = contents(f"{self.data}/postmaster.opts").split(' "')[0]
        named = [self.request.get("bin") or "", self.postgres.get("bin_dir") or "", os.path.dirname(last_server)]
        usual = [f"/usr/lib/postgresql/{version}/bin", f"/usr/pgsql-{version}/bin", f"/usr/libexec/postgresql{version}", "/usr/local/pgsql/bin"]
        return self.programs.find(name, version, named + os.get_exec_path() + usual)

    def read_settings(self, version: str) -> None:
        """ALTER SYSTEM and Patroni's own file can give a member other settings than the leader has. -C starts no server."""
        named = re.findall(r'"--config[-_]file=([^"]+)"', contents(f"{self.data}/postmaster.opts"))
        # A copy of the data directory lies elsewhere than that file.
        options = [f"--config-file={path}" for path in named if os.path.isfile(path)]
        with suppress(Stop):
            server = self.program("postgres", version)
            for name in COMMIT_SETTINGS:
                with self.programs.running(server, "-C", name, "-D", self.data, *options) as printed:
                    value = "".join(printed).strip()
                if re.fullmatch("[a-z_]{1,20}", value):
                    self.settings[name] = value

    def has_backup_label(self) -> bool:
        return os.path.exists(f"{self.data}/backup_label")

    def examine(self) -> str:
        if not self.data:
            return "no_data"
        if not self.is_data_visible():
            return UNREADABLE
        version = contents(f"{self.data}/PG_VERSION").strip()
        if not version or not os.path.exists(f"{self.data}/global/pg_control"):
            # A base backup brings its label first and pg_control last.
            return "follows" if self.has_backup_label() else "no_data"
        lineage = self.request["lineage"]
        control = Control(self.programs.output(self.program("pg_controldata", version), self.data))
        if control.system != lineage["system"]:
            return "foreign"
        wal = "pg_xlog" if version.startswith("9.") else "pg_wal"
        fork = Fork(Folder(f"{self.data}/{wal}", control), control, lineage)
        if fork.position == ENDLESS:
            return "follows"
        self.read_settings(version)
        self.fork, self.tally = fork, Tally(fork.position, lineage["catalogues"], lineage.get("prepared", []))
        self.reader = Reader(self.programs, self.program(f"{wal}dump", version), control, fork, self.tally)
        outcome = self.reader.read()
        # Asked last, since a rewind may have begun meanwhile. Commits that it has left are still worth telling.
        may_be_replaced = self.has_backup_label() or fork.timelines_after(fork.own[-1].number)
        if may_be_replaced:
            return MISSING if self.tally.commits or self.tally.prepared else "follows"
        return outcome

    def find_outcome(self) -> None:
        # On Linux this holds for this thread and its children, so the one that watches the time stays prompt.
        with suppress(OSError):
            os.nice(10)
        try:
            self.outcome = self.examine()
        except Stop as stop:
            self.outcome = str(stop)
        except Exception:
            self.outcome = UNREADABLE

    def extent(self, outcome: str) -> Json:
        timeline, fork = (self.fork.timeline, self.fork.position) if self.fork else (0, 0)
        if not self.reader or outcome == "follows":
            return {"timeline": timeline, "fork": fork, "bytes": 0, "was_primary": False}
        read_end = self.reader.end()
        end = read_end if outcome == "complete" else max(read_end, self.reader.used_end)
        return {"timeline": timeline, "fork": fork, "bytes": max(end - fork, 0), "was_primary": read_end >= fork}

    def ask(self) -> None:
        thread = threading.Thread(target=self.find_outcome, daemon=True)
        thread.start()
        thread.join(max(self.deadline - time.monotonic(), 0))
        # Taken first, because the reader would take the killed pg_waldump for damage.
        outcome = self.outcome
        self.answers["wal"] = {"outcome": outcome, "settings": self.settings.copy(), **self.extent(outcome), **self.tally.answer()}
        self.programs.end()
