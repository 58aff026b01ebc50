"""Checks that a screen gives no false all-clear, and blames nothing that was well."""
import re
from collections.abc import Iterator
from itertools import groupby

from . import claims
from .claims import ALL_CLEAR
from .grades import Grade, Mistake, falsehood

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


def proxies(observed: dict) -> list[str]:
    return observed["site"]["proxies"] if "site" in observed else [observed["stack"]["options"]["proxy"]]


def without_unlogged_outages(observed: dict, order: str, has_client: bool) -> dict:
    """A killed proxy or pooler logs nothing, nor does a proxy without a log.

    Only a client, a pooler in use, or Compose while it follows can show that outage.
    """
    if has_client or order.startswith("follow"):
        return observed
    stack = observed["stack"]
    pooler = stack["options"]["pooler"]
    unwatched = [pooler] if pooler and stack["client"] else [*proxies(observed), pooler]
    kills = [(first, last) for service in unwatched for first, last in stops(observed, service)
             if [first, f"kill {service}"] in observed["steps"] or service != pooler and stack["proxy"]["log"] == "none"]
    return observed | {"outages": [part for outage in observed["outages"] if (part := logged_part(outage, kills, observed))]}


def ends_unlogged(observed: dict, order: str, has_client: bool) -> bool:
    """The whole stack is killed, and neither a client nor a following Compose can log that. The log is that of a moment before."""
    options = observed["stack"]["options"]
    last_steps = {step.split()[1]: step.split()[0] for _, step in observed["steps"] if " " in step}
    services = [*options["dcs"], *options["members"], options["proxy"], *filter(None, [options["pooler"]])]
    return not has_client and not order.startswith("follow") and all(last_steps.get(service) == "kill" for service in services)


def logged_part(outage: list[float], kills: list[tuple[float, float]], observed: dict) -> list[float] | None:
    """The outage until a killed proxy or pooler was its only cause; None if there never was another."""
    start, end = outage
    killed_at = min((first for first, last in kills if first <= end <= last + claims.GRACE and start <= last), default=None)
    primaries = [changes for changes in observed["servers"].values() if claims.states(changes, end, end) == {"primary"}]
    if killed_at is None or not primaries:
        return outage
    promoted_at = max(at for changes in primaries for at, state in first_looks(changes) if state == "primary" and at <= end)
    if promoted_at > start:
        return [start, max(promoted_at, killed_at)]
    return outage if start < killed_at - claims.SLACK else None


def first_looks(changes: list) -> list:
    """The observer repeats a server's state when a detail changes, such as the list of its standbys."""
    return [next(looks) for _, looks in groupby(changes, key=lambda change: change[1])]


def client_failure(observed: dict) -> str | None:
    """The client's last line, if it is about an attempt that left no row."""
    if not observed["client_gaps"] or not observed["client_tail"]:
        return None
    (last_row, gap_end), (printed_at, text) = observed["client_gaps"][-1], observed["client_tail"][-1]
    # The observer sees rows late: it misses the last one of a server that dies, and may not have seen the first after an outage.
    is_certain = printed_at > last_row + 1 + REPORTING_TIME and claims.true_verdicts(observed, printed_at) == {"outage"}
    return text if gap_end == observed["to"] and is_certain else None


def false_all_clear(report: dict, observed: dict) -> Iterator[Mistake]:
    status, end = report["verdict"]["status"], observed["to"]
    if status not in ALL_CLEAR:
        return
    if failure := client_failure(observed):
        yield Mistake(Grade.FALSE_ALL_CLEAR, f"{status}, but the client's log ends in: {failure}")
    for member, changes in observed["servers"].items():
        if claims.states(changes, end - claims.GRACE, end) == {"down"}:
            yield Mistake(Grade.FALSE_ALL_CLEAR, f"{status}, but {member} is down")


def false_pooler_blame(report: dict, observed: dict) -> Iterator[Mistake]:
    pooler = observed["stack"]["options"]["pooler"]
    for incident in report["incidents"]:
        if incident["kind"] == "pooler_outage" or incident["root_cause"]["code"] == "pooler_restart":
            start = claims.epoch(incident["started_at"])
            if not claims.overlap(stops(observed, pooler), start - claims.GRACE, start + claims.GRACE):
                yield falsehood(f"{incident['title']}: the pooler ran at {incident['started_at']}", start)
    was_stopped = claims.overlap(stops(observed, pooler), observed["to"] - claims.GRACE, observed["to"])
    if report["plan"] and report["plan"][0]["code"] == "start_pooler" and not was_stopped:
        yield falsehood("the first step starts a pooler that was not stopped")


def harmless_blame(screen: str, report: dict) -> Iterator[Mistake]:
    """Mending the log may be the first step only when nothing else is wrong."""
    places = {"the headline": screen.partition("\n\n")[0],
              "the cause": " ".join(re.findall(r"^(?:Cause|Line) .*(?:\n +.*)*", screen, re.MULTILINE)),
              "an incident": " ".join(f"{incident['title']} {incident['root_cause']['explanation']}" for incident in report["incidents"])}
    if report["plan"] and report["verdict"]["status"] not in ALL_CLEAR:
        places["the first step"] = report["plan"][0]["summary"]
    yield from (falsehood(f"the missing syslog socket is {place}") for place, text in places.items() if HARMLESS.search(" ".join(text.split())))


def lost_by_proxy(observed: dict) -> set[str]:
    """Addresses never change in the lab, so HAProxy loses only a member whose name did not resolve at its start."""
    stack = observed["stack"]
    if stack["proxy"]["resolves"]:
        return set()
    starts = [at for at, step in observed["steps"] for proxy in proxies(observed) if step == f"start {proxy}"]
    return {name for service, name in stack["names"].items()
            if any(first < at < last for first, last in stops(observed, service) for at in starts)}


def false_unseen(screen: str, report: dict, observed: dict) -> Iterator[Mistake]:
    told = " ".join([*screen.split(), *(incident["title"] for incident in report["incidents"])])
    for member in sorted(set(UNSEEN.findall(told)) - lost_by_proxy(observed)):
        yield falsehood(f"the proxy is said not to have seen {member} come back, but it had its address")


def missed_failovers(report: dict, observed: dict) -> Iterator[Mistake]:
    """For logs without Patroni's, in which a promotion may show only after some health checks."""
    earlier = {member: [change for change in changes if change[0] < observed["to"] - claims.GRACE]
               for member, changes in observed["servers"].items()}
    if any(claims.wrong_changes(report, observed | {"servers": earlier})):
        yield from claims.wrong_changes(report, observed)
