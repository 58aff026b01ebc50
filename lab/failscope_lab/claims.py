"""Compares what failscope says about a recording of `lab/lab chaos` with what the observer saw."""
import gzip
import json
import re
import subprocess
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

# Lines and looks are not of the same instant, in seconds.
SLACK = 3.0
# A log shows a loss only after the leader lock has expired.
LONGEST_TTL = 40.0
# A server that is frozen for less than two of Patroni's rounds leaves no trace in its own log.
MOST_FALSE_SECONDS = 0.02


def epoch(instant: str) -> float:
    return datetime.fromisoformat(instant).timestamp()


def states(changes: list, start: float, end: float) -> set[str]:
    return set([state for at, state in changes if at <= start][-1:] + [state for at, state in changes if start < at <= end])


def overlap(spans: list, start: float, end: float) -> float:
    return sum(max(0.0, min(end, last) - max(start, first)) for first, last in spans)


def judged_seconds(timeline: dict, observed: dict) -> Iterator[bool]:
    """For each second of each server that the timeline knows, whether it is right."""
    for track in (track for cluster in timeline["clusters"] for track in cluster["tracks"] if track["subject"] == "server"):
        for span in track["spans"]:
            for second in range(int(epoch(span["from"])) + 1, int(epoch(span["to"])) + 1):
                seen = states(observed["servers"].get(track["member"], []), second - SLACK, second + SLACK)
                yield span["value"] in seen if span["value"] in ("primary", "standby") else bool(seen - {"primary", "standby"})


def false_claims(report: dict, observed: dict) -> Iterator[str]:
    end = observed["to"]
    recent = {member: states(changes, end - LONGEST_TTL, end) for member, changes in observed["servers"].items()}
    primaries = [member for member, seen in recent.items() if "primary" in seen]
    status, incidents = report["verdict"]["status"], report["incidents"]
    if status in ("healthy", "recovered") and not primaries:
        yield f"{status} without a primary"
    if status == "outage" and not overlap(observed["outages"], end - LONGEST_TTL, end):
        yield "an outage at the end, while writes worked"
    if report["cluster"]["primary_at_end"] not in [None, *primaries]:
        yield f"{report['cluster']['primary_at_end']} is not the primary at the end"
    losses = {incident["impact"]["lost_writes"]["verdict"] for incident in incidents}
    if observed["lost_rows"] and losses <= {"none"}:
        yield f"no loss, but {len(observed['lost_rows'])} rows are missing"
    if observed["lost_rows"] == [] and "confirmed" in losses:
        yield "a confirmed loss, but no row is missing"
    for incident in incidents:
        yield from (f"{incident['title']}: {claim}" for claim in false_impact(incident, observed))
        for remedy in incident["remediation"]:
            is_harsh = remedy["code"] in ("fence_old_primary", "reinit_member", "rewind_member", "rebuild_data_directory")
            if is_harsh and primaries == [remedy["member"]] and recent[remedy["member"]] == {"primary"}:
                yield f"{remedy['code']} for the only primary"


def false_impact(incident: dict, observed: dict) -> Iterator[str]:
    impact, start = incident["impact"], epoch(incident["started_at"])
    end = epoch(incident["ended_at"]) if incident["ended_at"] else observed["to"]
    both = overlap(observed["two_primaries"], start, end)
    if impact["dual_primary"] == "excluded" and both > 1:
        yield f"two primaries are excluded, but there were two for {both:.0f} s"
    # A frozen primary does not answer the observer, and is one again when it wakes.
    is_frozen = any("unresponsive" in states(changes, start, end) for changes in observed["servers"].values())
    if impact["dual_primary"] == "proven" and not both and not is_frozen:
        yield "two primaries are proven, but there was one"
    new = incident["new_primary"]
    if new and "primary" not in states(observed["servers"].get(new, []), start, end + SLACK) and incident["milestones"]["writable_at"]:
        yield f"{new} never became the primary"
    if outage := impact["write_outage"]:
        last = epoch(outage["to"]) if outage["to"] else observed["to"]
        # The monitor and the observer's probe have pools of their own, which reconnect at different times.
        real = max(overlap(gaps, epoch(outage["from"]) - SLACK, last + SLACK) for gaps in (observed["outages"], observed.get("client_gaps", [])))
        if outage["observed_by"] != "client" and (outage["min_s"] or 0) > real + 2 * SLACK:
            yield f"at least {outage['min_s']:.0f} s without writes, but it were {real:.0f} s"


def client_gaps(log: bytes, start: float) -> list[tuple[float, float]]:
    """The pauses between the monitor's confirmed writes, whose lines have only a time of day."""
    clocks = re.findall(rb"\[(\d\d):(\d\d):(\d\d)\] WRITE: ID=", log)
    early = start - SLACK
    times = [early + (int(hours) * 3600 + int(minutes) * 60 + int(seconds) - early) % 86400 for hours, minutes, seconds in clocks]
    return [(before, after) for before, after in zip(times, times[1:]) if after - before > SLACK]


def views(log: bytes, observed: dict) -> dict[str, bytes]:
    lines = [(line.split(b"|")[0].strip().decode(), line) for line in log.splitlines(keepends=True)]
    return {"whole": log, "no client": b"".join(line for service, line in lines if service != observed["client"]),
            "members": b"".join(line for service, line in lines if service in observed["servers"])}


def compare(failscope: str, folder: Path) -> int:
    """Prints a row for each view of each recording below the folder; 1 if anything is false, or if there is none."""
    def ask(command: str, log: bytes) -> dict:
        return json.loads(subprocess.run([failscope, command, "--format", "json", "-"], input=log, capture_output=True, check=True).stdout)

    verdicts = []
    for path in sorted(folder.glob("*/observed.json")):
        observed = json.loads(path.read_text())
        whole = gzip.decompress(path.with_name("compose.log.gz").read_bytes())
        observed["client_gaps"] = client_gaps(whole, observed["from"])
        for name, log in views(whole, observed).items():
            seconds = list(judged_seconds(ask("timeline", log), observed))
            claims = list(false_claims(ask("analyze", log), observed))
            known = len(seconds) / ((observed["to"] - observed["from"]) * len(observed["servers"]))
            verdicts.append(bool(seconds) and seconds.count(False) <= MOST_FALSE_SECONDS * len(seconds) and not claims)
            print(f"{'ok   ' if verdicts[-1] else 'FALSE'} {path.parent.name}, {name}: {known:.0%} of the servers' seconds known, "
                  f"{seconds.count(False)} false" + "".join(f"\n      {claim}" for claim in claims))
    return 0 if verdicts and all(verdicts) else 1
