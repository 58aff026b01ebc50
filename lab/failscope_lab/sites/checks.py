"""Checks that a report on a site does not tell the trouble of a neighbour, a spare proxy or a reader as an outage of the cluster."""
import re
from collections.abc import Iterator

from .. import claims, history, retention
from ..claims import GRACE, SLACK
from ..grades import Mistake, falsehood

# The arguments of other commands, such as `psql -U postgres`, may equal a neighbour's name by chance.
CONTAINER_COMMAND = re.compile(r"docker(?: compose)? (?:start|stop|restart|kill|up) ([^;&|#]*)")


def without_unlogged_losses(observed: dict, order: str, lost: retention.Lost) -> dict:
    """Of a proxy that no client needs, only its own last lines or a following Compose can show the end."""
    has_log = observed["stack"]["proxy"]["log"] != "none"
    return observed | {"lost_proxies": [
        [first, last, proxy] for first, last, proxy in observed["lost_proxies"]
        if first > lost.get(proxy, 0) and (order.startswith("follow") or has_log and [first, f"stop {proxy}"] in observed["steps"])]}


def hit_services(observed: dict, at: float) -> set[str]:
    """The cluster's services and clients whose faults can have an effect at that time."""
    steps = dict(observed["site"]["own_faults"])
    return {steps[fault.at].split()[1] for fault in history.faults(observed)
            if fault.at in steps and fault.at - GRACE <= at <= fault.until + claims.LONGEST_TTL}


def is_harmless(observed: dict, first: float, last: float) -> bool:
    """Whether all writers went on, and no member, DCS or pooler was hit."""
    options = observed["stack"]["options"]
    hit = hit_services(observed, first) | hit_services(observed, last)
    return not hit & {*options["members"], *options["dcs"], options["pooler"]} and not any(
        claims.overlap(gaps, first - SLACK, last + SLACK) for gaps in claims.all_gaps(observed))


def foreign_incidents(report: dict, observed: dict) -> Iterator[Mistake]:
    for incident in report["incidents"]:
        start = claims.epoch(incident["started_at"])
        if not hit_services(observed, start):
            yield falsehood(f"{incident['title']}: no part of the cluster had a fault", start)


def foreign_steps(report: dict, observed: dict) -> Iterator[Mistake]:
    foreign = {name for service in observed["site"]["foreign"] for name in (service, observed["stack"]["prefixes"][service])}
    for step in report["plan"]:
        targets = {word for command in step["commands"] for words in CONTAINER_COMMAND.findall(command) for word in words.split()}
        for name in sorted(foreign & {step["member"], *targets}):
            yield falsehood(f"{step['code']} for {name}, which is not the cluster's")


def false_alarms(report: dict, observed: dict) -> Iterator[Mistake]:
    """A client that changes to the other proxy loses one attempt, so a very short outage may be told."""
    for incident in report["incidents"]:
        start = claims.epoch(incident["started_at"])
        spans = [claims.ends(window, observed) for window in claims.windows([incident])]
        for first, last in spans:
            if last - first > claims.TOLERANCE and is_harmless(observed, first, last):
                yield falsehood(f"{incident['title']}: {last - first:.0f} s without writes, but every writer went on", first)
        end = claims.epoch(incident["ended_at"]) if incident["ended_at"] else observed["to"]
        if incident["severity"] == "critical" and not spans and is_harmless(observed, start, end):
            yield falsehood(f"{incident['title']}: critical, but every writer went on", start)


def all_checks(report: dict, observed: dict) -> dict[str, Iterator[Mistake]]:
    return {"foreign incident": foreign_incidents(report, observed), "foreign step": foreign_steps(report, observed),
            "false alarm": false_alarms(report, observed)}
