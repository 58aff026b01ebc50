"""`lab/lab heal --tour`: runs the steps of docs/reference/install.md on docker-compose.yml and checks them.

After each step clients must be able to write again within the time that the settings promise, and failscope must tell the outage that
the observer saw: from the saved log, and live.
"""
import json
import re
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from .container_site import ContainerSite
from .driver import Driver, save_logs
from .trial import whole_stack
from .witness import Witness

# ttl 30 and a loop of 10 until the lock is taken, two checks of 3 until it is routed to, and the pooler's 15 + 15.
FAILOVER = 76.0
# What the observer and the log may disagree by: its own pause, its time-out, whole seconds in the log.
TOLERANCE = 4.0


@dataclass
class Step:
    name: str
    do: Callable[[], None]
    # The longest time without writes, in seconds; none if clients should not notice.
    limit: float | None
    # What failscope may call it; nothing if it is no incident.
    kinds: tuple[str, ...]


class Tour:
    def __init__(self, witness: Witness, failscope: str, folder: Path) -> None:
        self.site, self.witness, self.folder = witness.site, witness, folder
        self.driver = Driver(witness, failscope, pastes=1)
        self.site.log_options = ["--timestamps"]
        self.lost = ""

    def kill(self) -> None:
        self.lost = self.witness.await_primary()
        self.site.docker("compose", "kill", self.lost)

    def start(self) -> None:
        self.site.docker("compose", "start", self.lost)
        self.await_whole()

    def switch(self) -> None:
        leader = self.witness.await_primary()
        # Patroni refuses while its own look-up still gives the candidate's address of before a restart.
        for _ in range(12):
            self.site.patronictl(leader, "switchover", "--force")
            if self.site.until(lambda: leader not in self.witness.primaries(), 10):
                break
        self.await_whole()

    def stop_store(self) -> None:
        self.site.docker("compose", "stop", "etcd2", "etcd3")
        self.site.idle(45)
        self.site.docker("compose", "start", "etcd2", "etcd3")
        self.await_whole()

    def await_whole(self) -> None:
        if defects := self.witness.await_whole(90):
            raise RuntimeError(", ".join(defects))

    def longest_gap(self, since: float) -> float:
        """The longest time without a write since an instant, once writes have worked again for five seconds."""
        known = len(self.witness.writes)
        if not self.site.until(lambda: len(self.witness.writes) > known + 10, 3 * FAILOVER):
            raise RuntimeError("writes do not work again")
        times = self.witness.write_times()
        return max(after - before for before, after in zip(times, times[1:]) if after > since)

    def steps(self) -> list[Step]:
        return [
            Step("kill the leader", self.kill, FAILOVER, ("failover",)),
            Step("start it again", self.start, None, ()),
            Step("switch over", self.switch, FAILOVER / 2, ("switchover",)),
            Step("stop two of three etcd members for 45 s", self.stop_store, 45 + FAILOVER, ("dcs_outage", "failover", "primary_outage")),
        ]

    def report(self) -> dict:
        return json.loads(self.driver.ask(save_logs(self.site, self.folder), self.folder / "report.json", "--format", "json"))

    def play(self, rounds: int) -> list[str]:
        told = self.folder / "live.ndjson"
        live = self.site.background(["failscope", "tail", "--compose", "--format", "ndjson", "--events", "none"], told)
        faults = [fault for step in self.steps() * rounds for fault in self.check(step)]
        self.site.idle(15)
        said = self.report()
        live.terminate()
        live.wait()
        return faults + compare(said, [json.loads(line) for line in told.read_text().splitlines()])

    def check(self, step: Step) -> list[str]:
        since = time.time()
        step.do()
        seen = self.longest_gap(since)
        began = datetime.fromtimestamp(since - 3, UTC).isoformat()
        incidents = [i for i in self.report()["incidents"] if i["started_at"] > began]
        said = max(((i["impact"]["write_outage"] or {}).get("duration_s") or 0 for i in incidents), default=0)
        told = ", ".join(i["title"] for i in incidents) or "no incident"
        print(f"{step.name}: no writes for {seen:.1f} s; failscope: {told}", flush=True)
        faults = []
        if step.limit and seen > step.limit:
            faults.append(f"{step.name}: no writes for {seen:.1f} s, more than {step.limit:.0f}")
        if step.kinds and not any(i["kind"] in step.kinds for i in incidents):
            faults.append(f"{step.name}: failscope says {told}")
        if step.kinds and abs(said - seen) > TOLERANCE:
            faults.append(f"{step.name}: failscope says {said:.1f} s without writes, not {seen:.1f}")
        return faults


def compare(said: dict, told: list[dict]) -> list[str]:
    """Holds what was told live against the report."""
    last = {m["id"]: m for m in told if m["type"] == "incident"}
    live = [m["title"] for m in last.values() if not m["withdrawn"]]
    saved = [i["title"] for i in said["incidents"]]
    print(f"live: {len(live)} incidents, from the saved log: {len(saved)}; {said['verdict']['headline']}", flush=True)
    # The client's times are whole seconds, so that a length may differ by a little.
    without_lengths = [[re.sub(r"[\d.]+ (?:s|min)\b", "", title) for title in titles] for titles in (live, saved)]
    return [] if without_lengths[0] == without_lengths[1] else [f"live: {live}, saved: {saved}"]


def run(failscope: str, folder: Path, rounds: int) -> int:
    with whole_stack(ContainerSite, 0, [], folder) as witness:
        faults = Tour(witness, failscope, folder).play(rounds)
    print("\n".join(faults) or "every step holds")
    return 1 if faults else 0
