"""`lab/lab tour`: runs the steps of docs/lab.md on docker-compose.yml and checks them.

After each step clients must be able to write again within the time that the settings promise, and failscope must tell the outage that
the observer saw: from the saved log, and live.
"""
import json
import re
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from .containers import FAILOVER, TOP, Compose, Observer

# What the observer and the log may disagree by: its own pause, a time-out of two seconds, whole seconds in the log.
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
    def __init__(self, compose: Compose, binary: str, folder: Path) -> None:
        self.compose = compose
        self.binary = binary
        self.folder = folder
        self.lost = ""

    def kill(self) -> None:
        self.lost = self.compose.leader()
        self.compose("kill", self.lost)

    def start(self) -> None:
        self.compose("start", self.lost)
        self.compose.await_members()

    def switch(self) -> None:
        leader, follower = self.compose.leader(), self.compose.follower()
        # Patroni refuses while its own look-up still gives the candidate's address of before a restart.
        for _ in range(12):
            self.compose.patronictl(leader, "switchover", "--leader", leader, "--candidate", follower, "--force")
            if self.compose.leader() != leader:
                break
            time.sleep(10)
        self.compose.await_members()

    def stop_store(self) -> None:
        self.compose("stop", "etcd2", "etcd3")
        time.sleep(45)
        self.compose("start", "etcd2", "etcd3")
        self.compose.await_members()

    def steps(self) -> list[Step]:
        return [
            Step("kill the leader", self.kill, FAILOVER, ("failover",)),
            Step("start it again", self.start, None, ()),
            Step("switch over", self.switch, FAILOVER / 2, ("switchover",)),
            Step("stop two of three etcd members for 45 s", self.stop_store, 45 + FAILOVER, ("dcs_outage", "failover", "primary_outage")),
        ]

    def report(self) -> dict:
        return json.loads(subprocess.check_output([self.binary, "analyze", "--format", "json", "-"], input=self.compose.log(), text=True))

    def play(self, rounds: int) -> list[str]:
        begin = time.time()
        self.compose("up", "-d")
        self.compose.await_members()
        observer = Observer(self.compose)
        observer.await_writes()
        print(f"up: writes work after {time.time() - begin:.0f} s", flush=True)
        told = self.folder / "live.ndjson"
        with told.open("w") as file:
            live = subprocess.Popen([self.binary, "tail", "--compose", "--format", "ndjson", "--events", "none"], cwd=TOP, stdout=file)
        faults: list[str] = []
        try:
            for _ in range(rounds):
                for step in self.steps():
                    faults += self.check(step, observer)
            time.sleep(15)
            (self.folder / "compose.log").write_text(self.compose.log())
            said = self.report()
        finally:
            live.terminate()
            live.wait()
            observer.stop()
        return faults + compare(said, [json.loads(line) for line in told.read_text().splitlines()])

    def check(self, step: Step, observer: Observer) -> list[str]:
        since = time.time()
        step.do()
        observer.await_writes()
        seen = observer.longest_gap(since)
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
