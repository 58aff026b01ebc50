"""The lines that the test servers hold: a recorded failover, also several of them in a month of routine."""

from __future__ import annotations

import bisect
import datetime
import heapq
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

SECOND = 1_000_000_000
SAMPLE = Path(__file__).parents[3] / "samples/seed-failover/compose.log"
DAY = datetime.datetime(2025, 8, 10, tzinfo=datetime.UTC)


@dataclass(frozen=True, order=True)
class Line:
    """A line with its time in nanoseconds since 1970 and the container that printed it."""

    time: int
    container: str
    text: str


def nanoseconds(moment: datetime.datetime) -> int:
    return int(moment.timestamp()) * SECOND + moment.microsecond * 1000


def failover(day: datetime.datetime = DAY) -> list[Line]:
    """The recorded failover as it would have gone on another day."""
    lines: list[Line] = []
    last = 0
    for number, row in enumerate(SAMPLE.read_text().splitlines()):
        prefixed = re.match(r"(\S+)\s+\| (.*)$", row)
        container, text = prefixed.groups() if prefixed else ("docker", row)
        clock = re.search(r"(\d\d):(\d\d):(\d\d)(?:[.,](\d{3}))?", text)
        if clock:
            hours, minutes, seconds, thousandths = (int(part or 0) for part in clock.groups())
            moment = day + datetime.timedelta(0, hours * 3600 + minutes * 60 + seconds, 0, thousandths)
            last = max(last, nanoseconds(moment))
        text = text.replace("2025-08-10", f"{day:%Y-%m-%d}").replace("Aug 10", f"{day:%b %e}")
        lines.append(Line(last + number, container, text))
    return lines


def damage() -> list[Line]:
    """An hour of rounds, and one damaged page in its tenth minute."""
    def line(second: int, text: str) -> Line:
        moment = DAY + datetime.timedelta(hours=21, seconds=second)
        return Line(nanoseconds(moment), "pg1", f"{moment:%F %T}{text}")

    lines = [line(second, ",000 INFO: no action. I am (pg1), the leader with the lock") for second in range(0, 3600, 10)]
    lines.insert(60, line(595, ".000 UTC [77] ERROR:  invalid page in block 7 of relation base/5/16384"))
    return lines


def exchanged(lines: list[Line]) -> list[Line]:
    """The same failover with the other member as the primary."""
    names = {"pg1": "pg2", "pg2": "pg1", "100.6": "100.7", "100.7": "100.6"}

    def exchange(text: str) -> str:
        return re.sub(r"pg[12]|100\.[67]\b", lambda name: names[name[0]], text)

    return [Line(line.time, exchange(line.container), exchange(line.text)) for line in lines]


class Listed:
    """Lines that are all in memory."""

    def __init__(self, lines: list[Line]) -> None:
        self.lines = lines
        self.times = [line.time for line in lines]
        self.size = sum(len(line.text) for line in lines)

    def search(self, start: int, end: int, test: Callable[[Line], bool]) -> Iterator[Line]:
        """The lines from `start` to before `end` that pass the test, in the order of time."""
        found = self.lines[bisect.bisect_left(self.times, start) : bisect.bisect_left(self.times, end)]
        return (line for line in found if test(line))


class Month:
    """30 days of a busy cluster with three failovers. Its routine is made when it is asked for, so that it can have any size.

    There are `rate` statements a second in the server's log, besides the heartbeats."""

    START = nanoseconds(DAY)
    SECONDS = 30 * 86_400

    def __init__(self, rate: int) -> None:
        self.rate = rate
        failovers = [failover(DAY + datetime.timedelta(days)) for days in (4, 15, 26)]
        failovers[1] = exchanged(failovers[1])
        self.outages = [(lines[0].time, lines[-1].time) for lines in failovers]
        self.events = Listed([line for lines in failovers for line in lines])
        # All seconds with a heartbeat are equally long, and so are all others.
        quiet, beating = (sum(len(line.text) for line in self.second(number)) for number in (1, 10))
        outage = sum(end - start for start, end in self.outages) // SECOND
        self.size = self.events.size + (quiet * 9 + beating) * (self.SECONDS - outage) // 10

    def second(self, number: int) -> Iterator[Line]:
        """The routine of one second; none during a failover."""
        time = self.START + number * SECOND
        if any(start - SECOND < time <= end for start, end in self.outages):
            return
        leader, replica = ("pg1", "pg2") if sum(end < time for _, end in self.outages) % 2 == 0 else ("pg2", "pg1")
        stamp = f"{DAY + datetime.timedelta(0, number):%Y-%m-%d %H:%M:%S}"
        if number % 10 == 0:
            yield Line(time, leader, f"{stamp},000 INFO: no action. I am ({leader}), the leader with the lock")
            text = f"{stamp},000 INFO: no action. I am ({replica}), a secondary, and following a leader ({leader})"
            yield Line(time + 1, replica, text)
        for step in range(self.rate):
            share = (step + 1) * 1000 // (self.rate + 1)
            order = (number * self.rate + step) * 7919 % 100_000_000
            yield Line(time + share * 1_000_000, leader, (
                f"{stamp}.{share:03} UTC [{order % 9000 + 1000}] LOG:  duration: {order % 900 + 100}.{share:03} ms  statement: "
                f"SELECT id, state, total FROM orders WHERE customer = {order:08} AND created_at > now() - interval '1 day'"))

    def search(self, start: int, end: int, test: Callable[[Line], bool]) -> Iterator[Line]:
        """As `Listed.search`; like a store with an index, it does not look through routine that never passes the test."""
        events = self.events.search(start, end, test)
        if not any(test(line) for line in self.second(10)):
            return events
        first, last = (start - self.START) // SECOND, -((self.START - end) // SECOND)
        routine = (line for number in range(max(0, first), min(last, self.SECONDS)) for line in self.second(number))
        return heapq.merge(events, (line for line in routine if start <= line.time < end and test(line)))


def crowd(count: int = 12_000) -> list[Line]:
    """The failover behind many lines that share one nanosecond."""
    lines = failover()
    time = lines[0].time - SECOND
    return [Line(time, "pg1", f"line {number}") for number in range(count)] + lines


CORPORA: dict[str, Callable[[], Listed | Month]] = {
    "numbered": lambda: Listed([
        Line(nanoseconds(moment), "pg1" if number % 10 else "pg2", f"{moment:%F %T},000 INFO: postmaster pid={number}")
        for number in range(1, 3001) for moment in [DAY + datetime.timedelta(hours=20.9, seconds=number // 3)]]),
    "failover": lambda: Listed(failover()), "crowd": lambda: Listed(crowd()), "damage": lambda: Listed(damage()),
    # 44 MB and 10 GB
    "month": lambda: Month(0), "busy-month": lambda: Month(22),
}
