"""Checks that a screen gives no false all-clear, and blames nothing that was well."""
import re
from collections.abc import Iterator

from . import claims

ALL_CLEAR = ("healthy", "recovered")
# HAProxy's complaint about its syslog socket, and failscope's words for it.
HARMLESS = re.compile(r"sendmsg\(\)|log target|syslog daemon")
UNSEEN = re.compile(r"(?:has not seen|did not see) (\S+) come back")
# The line about a write follows its row within this time, and the next write comes later.
REPORTING_TIME = 0.9


def stops(observed: dict, service: str) -> list[tuple[float, float]]:
    """From each `stop` or `kill` of the service to its next start, or to the end."""
    starts = [at for at, step in observed["steps"] if step == f"start {service}"]
    return [(at, min((start for start in starts if start > at), default=observed["to"]))
            for at, step in observed["steps"] if step in (f"stop {service}", f"kill {service}")]


def client_failure(observed: dict) -> str | None:
    """The client's last line, if it is about an attempt that left no row."""
    if not observed["client_gaps"] or not observed["client_tail"]:
        return None
    (last_row, gap_end), (printed_at, text) = observed["client_gaps"][-1], observed["client_tail"][-1]
    # The observer sees rows late: it misses the last one of a server that dies, and may not have seen the first after an outage.
    is_certain = printed_at > last_row + 1 + REPORTING_TIME and claims.true_verdicts(observed, printed_at) == {"outage"}
    return text if gap_end == observed["to"] and is_certain else None


def false_all_clear(report: dict, observed: dict) -> Iterator[str]:
    status, end = report["verdict"]["status"], observed["to"]
    if status not in ALL_CLEAR:
        return
    if failure := client_failure(observed):
        yield f"{status}, but the client's log ends in: {failure}"
    for member, changes in observed["servers"].items():
        if claims.states(changes, end - claims.GRACE, end) == {"down"}:
            yield f"{status}, but {member} is down"


def false_pooler_blame(report: dict, observed: dict) -> Iterator[str]:
    pooler = observed["stack"]["options"]["pooler"]
    for incident in report["incidents"]:
        if incident["kind"] == "pooler_outage" or incident["root_cause"]["code"] == "pooler_restart":
            start = claims.epoch(incident["started_at"])
            if not claims.overlap(stops(observed, pooler), start - claims.GRACE, start + claims.GRACE):
                yield f"{incident['title']}: the pooler ran at {incident['started_at']}"
    was_stopped = claims.overlap(stops(observed, pooler), observed["to"] - claims.GRACE, observed["to"])
    if report["plan"] and report["plan"][0]["code"] == "start_pooler" and not was_stopped:
        yield "the first step starts a pooler that was not stopped"


def harmless_blame(screen: str, report: dict) -> Iterator[str]:
    """Mending the log may be the first step only when nothing else is wrong."""
    places = {"the headline": screen.partition("\n\n")[0],
              "the cause": " ".join(re.findall(r"^(?:Cause|Line) .*(?:\n +.*)*", screen, re.MULTILINE)),
              "an incident": " ".join(f"{incident['title']} {incident['root_cause']['explanation']}" for incident in report["incidents"])}
    if report["plan"] and report["verdict"]["status"] not in ALL_CLEAR:
        places["the first step"] = report["plan"][0]["summary"]
    yield from (f"the missing syslog socket is {place}" for place, text in places.items() if HARMLESS.search(" ".join(text.split())))


def lost_by_proxy(observed: dict) -> set[str]:
    """Addresses never change in the lab, so HAProxy loses only a member whose name did not resolve at its start."""
    stack = observed["stack"]
    if stack["proxy"]["resolves"]:
        return set()
    starts = [at for at, step in observed["steps"] if step == f"start {stack['options']['proxy']}"]
    return {name for service, name in stack["names"].items()
            if any(first < at < last for first, last in stops(observed, service) for at in starts)}


def false_unseen(screen: str, report: dict, observed: dict) -> Iterator[str]:
    told = " ".join([*screen.split(), *(incident["title"] for incident in report["incidents"])])
    for member in sorted(set(UNSEEN.findall(told)) - lost_by_proxy(observed)):
        yield f"the proxy is said not to have seen {member} come back, but it had its address"


def missed_failovers(report: dict, observed: dict) -> Iterator[str]:
    """For logs without Patroni's, in which a promotion may show only after some health checks."""
    earlier = {member: [change for change in changes if change[0] < observed["to"] - claims.GRACE]
               for member, changes in observed["servers"].items()}
    if any(claims.wrong_changes(report, observed | {"servers": earlier})):
        yield from claims.wrong_changes(report, observed)
