"""Compares what failscope says about a recording of `lab/lab chaos` with what the observer saw.

If the log has lost lines, retention.py adds `members_from`, `client_from` and `erased_outages` to the observations.
Those of a site have `writer_gaps`, a list of gaps for each route and each further writer, and `lost_proxies`.
"""
from collections.abc import Iterator
from datetime import datetime
from itertools import groupby

from .grades import Grade, Mistake, falsehood, omission

ALL_CLEAR = ("healthy", "recovered")
# Lines and looks are not of the same instant, in seconds.
SLACK = 3.0
# A log shows a loss only after the leader lock has expired.
LONGEST_TTL = 40.0
# A server that is frozen for less than two of Patroni's rounds leaves no trace in its own log.
MOST_FALSE_SECONDS = 0.02
# A client writes once a second, and may print whole seconds.
TOLERANCE = 2.5
# Without a client's successes, a shorter outage can pass between two health checks.
NOTICEABLE, NOTICEABLE_BY_CLIENT = 10.0, 5.0
# Patroni tells of a change in its next round.
GRACE = 10.0 + SLACK


def epoch(instant: str) -> float:
    return datetime.fromisoformat(instant).timestamp()


def states(changes: list, start: float, end: float) -> set[str]:
    return set([state for at, state in changes if at <= start][-1:] + [state for at, state in changes if start < at <= end])


def overlap(spans: list, start: float, end: float) -> float:
    return sum(max(0.0, min(end, last) - max(start, first)) for first, last in spans)


def all_gaps(observed: dict) -> list[list]:
    """The times without writes, as each of the writers had them."""
    return [observed["outages"], observed.get("client_gaps", []), *observed.get("writer_gaps", [])]


def judged_seconds(timeline: dict, observed: dict) -> Iterator[bool]:
    """For each second of each server that the timeline knows, whether it is right."""
    for track in (track for cluster in timeline["clusters"] for track in cluster["tracks"] if track["subject"] == "server"):
        for span in track["spans"]:
            for second in range(int(epoch(span["from"])) + 1, int(epoch(span["to"])) + 1):
                seen = states(observed["servers"].get(track["member"], []), second - SLACK, second + SLACK)
                yield span["value"] in seen if span["value"] in ("primary", "standby") else bool(seen - {"primary", "standby"})


def false_claims(report: dict, observed: dict) -> Iterator[Mistake]:
    end = observed["to"]
    recent = {member: states(changes, end - LONGEST_TTL, end) for member, changes in observed["servers"].items()}
    primaries = [member for member, seen in recent.items() if "primary" in seen]
    status, incidents = report["verdict"]["status"], report["incidents"]
    if status in ALL_CLEAR and not primaries:
        yield Mistake(Grade.FALSE_ALL_CLEAR, f"{status} without a primary")
    if status == "outage" and not overlap(observed["outages"], end - LONGEST_TTL, end):
        yield falsehood("an outage at the end, while writes worked")
    if report["cluster"]["primary_at_end"] not in [None, *primaries]:
        yield falsehood(f"{report['cluster']['primary_at_end']} is not the primary at the end")
    losses = {incident["impact"]["lost_writes"]["verdict"] for incident in incidents}
    if observed["lost_rows"] and losses <= {"none"}:
        yield Mistake(Grade.FALSE if incidents else Grade.OPEN, f"no loss, but {len(observed['lost_rows'])} rows are missing")
    if observed["lost_rows"] == [] and "confirmed" in losses:
        yield falsehood("a confirmed loss, but no row is missing")
    for incident in incidents:
        yield from (falsehood(f"{incident['title']}: {claim}", epoch(incident["started_at"])) for claim in false_impact(incident, observed))
        for remedy in incident["remediation"]:
            is_harsh = remedy["code"] in ("fence_old_primary", "reinit_member", "rewind_member", "rebuild_data_directory")
            if is_harsh and primaries == [remedy["member"]] and recent[remedy["member"]] == {"primary"}:
                yield falsehood(f"{remedy['code']} for the only primary")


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
        real = max(overlap(gaps, epoch(outage["from"]) - SLACK, last + SLACK) for gaps in all_gaps(observed))
        if outage["observed_by"] != "client" and (outage["min_s"] or 0) > real + 2 * SLACK:
            yield f"at least {outage['min_s']:.0f} s without writes, but it were {real:.0f} s"


def false_tracks(timeline: dict, observed: dict) -> Iterator[Mistake]:
    seconds = list(judged_seconds(timeline, observed))
    if not seconds:
        yield omission("no second of any server is known")
    elif seconds.count(False) > MOST_FALSE_SECONDS * len(seconds):
        yield falsehood(f"{seconds.count(False)} of the servers' {len(seconds)} known seconds are false")


def false_members(report: dict, observed: dict) -> Iterator[Mistake]:
    named = {member["name"] for member in report["cluster"]["members"]}
    yield from (falsehood(f"{name} is no member's name") for name in sorted(named - set(observed["servers"])))
    yield from (omission(f"{name} is missing") for name in sorted(set(observed["servers"]) - named))
    file = observed.get("stack", {}).get("client_file")
    for source in report["input"]["sources"]:
        if source["member"] and (source["name"] == observed["client"] or file and (source["path"] or "").endswith(file)):
            yield falsehood(f"the client is taken for the member {source['member']}")


def false_clocks(report: dict) -> Iterator[Mistake]:
    """All services have one clock; another zone is no correction."""
    for source in report["input"]["sources"]:
        if offset := source["clock"]["offset_s"]:
            yield falsehood(f"the clock of {source['name']} is corrected by {offset:g} s")


def problems_of_start(report: dict, may_be_unknown: bool = False) -> Iterator[Mistake]:
    status = report["verdict"]["status"]
    if status not in (("healthy", "unknown") if may_be_unknown else ("healthy",)):
        yield Mistake(Grade.OPEN if status == "unknown" else Grade.FALSE, f"{status}: {report['verdict']['headline']}")
    yield from (falsehood(f"an incident: {incident['title']}") for incident in report["incidents"])
    yield from (falsehood(f"a finding: {finding['summary']}") for finding in report["findings"] if finding["severity"] == "critical")
    yield from (falsehood(f"an urgent step: {remedy['summary']}") for remedy in report["remediation"] if remedy["urgency"] == "now")


def terms(observed: dict) -> list[tuple[float, str]]:
    """The primaries with the times of their promotions, which a frozen one that wakes does not change."""
    promotions = []
    for member, changes in observed["servers"].items():
        roles = [(at, state) for at, state in changes if state in ("primary", "standby")]
        promotions += [(at, member) for (_, before), (at, role) in zip([(0, ""), *roles], roles) if role == "primary" != before]
    return [next(same) for _, same in groupby(sorted(promotions), key=lambda promotion: promotion[1])]


def leaders(observed: dict) -> list[str]:
    return [member for _, member in terms(observed)]


def first_logged_term(observed: dict) -> int:
    """A change of primary is in the log if the new one's lines reach back to the term of the old one."""
    held_from, real = observed.get("members_from", {}), terms(observed)
    return max((number for number, ((_, old), (at, new)) in enumerate(zip(real, real[1:]), 1) if new in held_from
                and (held_from[new] + GRACE > at or "primary" not in states(observed["servers"][old], held_from[new], at))), default=0)


def had_other_primary(incident: dict, observed: dict) -> bool:
    start, end = epoch(incident["started_at"]), epoch(incident["ended_at"]) if incident["ended_at"] else observed["to"]
    return any("primary" in states(changes, start, end) for member, changes in observed["servers"].items() if member != incident["old_primary"])


def wrong_changes(report: dict, observed: dict) -> Iterator[Mistake]:
    """An incident names only its first and last primary, however many changes it holds."""
    real, position, first = leaders(observed), 0, first_logged_term(observed)
    for incident in sorted(report["incidents"], key=lambda incident: incident["started_at"]):
        old, new = incident["old_primary"], incident["new_primary"]
        # An interruption of one primary must not be matched with a later term of the same member.
        if old == new and not had_other_primary(incident, observed):
            continue
        # Changes whose lines are gone may be passed over.
        start = next((number for number in range(position, max(position, first) + 1) if real[number] == old), None)
        if start is not None and new in real[start + 1:]:
            position = real.index(new, start + 1)
        elif new not in (None, old):
            lacks_only_old = old is None and new in real[position:]
            if not (lacks_only_old and first and new in real[position:first + 1]):
                yield Mistake(Grade.OPEN if lacks_only_old else Grade.FALSE, f"{old} → {new} is told, but the primaries were {' → '.join(real)}",
                              epoch(incident["started_at"]))
    position = max(position, first)
    if position < len(real) - 1 and (position == first or real[position] != real[-1]):
        yield omission(f"{' → '.join(real[position:])} is not told", terms(observed)[position + 1][0])


def windows(incidents: list[dict]) -> list[dict]:
    impacts = [incident["impact"] for incident in incidents]
    return [window for impact in impacts for window in [impact["write_outage"], *impact["other_write_outages"]] if window]


def ends(window: dict, observed: dict) -> tuple[float, float]:
    return epoch(window["from"]), epoch(window["to"]) if window["to"] else observed["to"]


def touches(window: dict, gap: list[float], observed: dict) -> bool:
    return overlap([ends(window, observed)], gap[0] - SLACK, gap[1] + SLACK) > 0


def tells(window: dict, gap: list[float], observed: dict) -> bool:
    """The window of one outage does not also tell the next, even if that begins within the slack."""
    span = ends(window, observed)
    return overlap([gap], *span) > 0 if overlap(observed["outages"], *span) else touches(window, gap, observed)


def invented_incidents(report: dict, observed: dict) -> Iterator[Mistake]:
    first_fault = observed["steps"][0][0]
    settled = max([observed["steps"][-1][0], *(last for _, last in observed["outages"] + observed["client_gaps"]),
                   *(changes[-1][0] for changes in observed["servers"].values())])
    for incident in report["incidents"]:
        start = epoch(incident["started_at"])
        if start < first_fault - GRACE or incident["ended_at"] and epoch(incident["ended_at"]) < first_fault:
            yield falsehood(f"{incident['title']}: begins {first_fault - start:.0f} s before the first fault", start)
        elif start > settled + GRACE and not observed["unmended"]:
            yield falsehood(f"{incident['title']}: begins {start - settled:.0f} s after the last change", start)
    if len(report["incidents"]) > len(observed["steps"]):
        yield falsehood(f"{len(report['incidents'])} incidents for {len(observed['steps'])} steps")
    for gap in observed["outages"]:
        if sum(any(tells(window, gap, observed) for window in windows([incident])) for incident in report["incidents"]) > 1:
            yield falsehood(f"one outage of {gap[1] - gap[0]:.1f} s is told in several incidents", gap[0])


def missed_outages(report: dict, observed: dict, is_timed: bool) -> Iterator[Mistake]:
    for gap in observed["outages"]:
        if any(overlap([erased], *gap) for erased in observed.get("erased_outages", [])):
            continue
        is_noticeable = gap[1] - gap[0] >= NOTICEABLE or (
            is_timed and gap[0] >= observed.get("client_from", 0) and overlap(observed["client_gaps"], *gap) >= NOTICEABLE_BY_CLIENT)
        if is_noticeable and not any(touches(window, gap, observed) for window in windows(report["incidents"])):
            yield omission(f"{gap[1] - gap[0]:.1f} s without writes are not told", gap[0])


def wrong_outages(report: dict, observed: dict, is_timed: bool) -> Iterator[Mistake]:
    """A window may follow the observer's probe or the client's rows, because each reconnects at its own time."""
    last_end = 0.0
    for window in sorted(windows(report["incidents"]), key=lambda window: window["from"]):
        probe, client, *others = touched = [[gap for gap in gaps if touches(window, gap, observed)] for gaps in all_gaps(observed)]
        readings = [gaps for gaps in touched if gaps] + [[gap] for gaps in touched for gap in gaps]
        first, last = ends(window, observed)
        # While a proxy has two servers, single attempts fail after an outage; the observer records no gap so short.
        readings += [[]] if first - last_end < TOLERANCE else []
        last_end = last
        # Of an outage whose beginning is gone, the log shows only the rest.
        readings += [[[min(max(start, first), end), end]] for start, end in observed.get("erased_outages", [])
                     if touches(window, [start, end], observed)]
        has_client = min([first, *(start for start, _ in probe)]) >= observed.get("client_from", 0)
        # A client cannot time the outage of another route.
        has_client &= bool(client) or not any(others)
        if not any(fits(window, gaps, observed, is_timed and has_client) for gaps in readings or [[]]):
            yield falsehood(f"told {after_fault([ends(window, observed)], observed)} ({window['min_s']} to {window['max_s']} s"
                            f"{'' if window['to'] else ', not over'}); the observer had {after_fault(probe, observed)}, "
                            f"the client {after_fault(client, observed)}", probe[0][0] if probe else first)


def fits(window: dict, gaps: list[list[float]], observed: dict, is_timed: bool) -> bool:
    first, last = ends(window, observed)
    if not gaps:
        return (last - first if is_timed or window["min_s"] is None else window["min_s"]) <= TOLERANCE
    if is_timed:
        return abs(first - gaps[0][0]) <= TOLERANCE and abs(last - gaps[-1][1]) <= TOLERANCE
    if not window["to"] and gaps[-1][1] < observed["to"] - GRACE:
        return False
    real = sum(end - start for start, end in gaps)
    return (window["min_s"] or 0) <= real + TOLERANCE and (window["max_s"] is None or window["max_s"] >= real - TOLERANCE)


def after_fault(spans: list, observed: dict) -> str:
    zero = observed["steps"][0][0]
    return " and ".join(f"{first - zero:+.1f}…{last - zero:+.1f}" for first, last in spans) or "none"


def true_verdicts(observed: dict, at: float) -> set[str]:
    if any(first < at <= last for first, last in observed["outages"]):
        return {"outage"}
    if sum(states(changes, at, at) == {"streaming"} for changes in observed["receivers"].values()) < len(observed["servers"]) - 1:
        return {"degraded"}
    if any(first < at <= last for first, last, _ in observed.get("lost_proxies", [])):
        return {"degraded"}
    # One of three etcd members, or a cut that no server has noticed, may count as a weakness or not.
    return {"healthy", "recovered"} | ({"degraded"} if observed["unmended"] else set())


def recent_verdicts(observed: dict) -> set[str]:
    return {verdict for back in range(int(GRACE) + 1) for verdict in true_verdicts(observed, observed["to"] - back)}


def wrong_verdict(report: dict, observed: dict, logged: dict | None = None) -> Iterator[Mistake]:
    """`logged` is the part of the observations that a log can show. A verdict may agree with either."""
    status, right = report["verdict"]["status"], recent_verdicts(observed) | recent_verdicts(logged or observed)
    if status in right:
        return
    headline = report["verdict"]["headline"]
    if status in ALL_CLEAR:
        grade = Grade.FALSE_ALL_CLEAR
    elif right == {"outage"} and headline.startswith("Writes work"):
        grade = Grade.FALSE
    elif status == "unknown" or status == "degraded" and "outage" in right:
        grade = Grade.OPEN
    else:
        grade = Grade.FALSE
    yield Mistake(grade, f"{status} instead of {' or '.join(sorted(right))}: {headline}")
