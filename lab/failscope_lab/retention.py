"""Which lines a log no longer holds, and what therefore cannot be demanded of a report on it.

A report is never excused for a false statement. It is excused for not telling what only lost lines would show.
"""
from . import claims, story
from .journal import Line

# By service, the time up to which its lines are gone.
Lost = dict[str, float]


def removed(observed: dict, order: str) -> Lost:
    """`logs --follow` has printed the lines of a container that is recreated. It ends with `down`, and is started anew."""
    return {service: at for at, service, verb in observed.get("removals", []) if verb != "recreate" or not order.startswith("follow")}


def held(lines: list[Line], lost: Lost) -> list[Line]:
    return [line for line in lines if line.service not in lost or line.at > lost[line.service]]


def with_patroni_files(observed: dict, lost: Lost) -> Lost:
    """Patroni's log files are on the members' volumes."""
    members = observed["stack"]["names"]
    deleted = {service: at for at, service, verb in observed.get("removals", []) if verb == "down-volumes" and service in members}
    return {service: at for service, at in lost.items() if service not in members} | deleted


def is_erased(outage: list[float], observed: dict, lost: Lost) -> bool:
    """Whether its beginning is gone from the log of the primary, or of a service that was stopped then."""
    start, end = outage
    # The last lines show an outage that goes on.
    if end >= observed["to"]:
        return False
    names = observed["stack"]["names"]
    return any(claims.overlap(story.stops(observed, service), start - claims.SLACK, end)
               or "primary" in claims.states(observed["servers"].get(names.get(service), []), start - claims.SLACK, start)
               # The line before a kill can be a round of Patroni old.
               for service, until in lost.items() if until > start - claims.GRACE)


def applied(observed: dict, lost: Lost, is_timed: bool) -> dict:
    """The observations, with the keys by which the checks know what the log lacks."""
    if not lost:
        return observed
    stack = observed["stack"]
    members_from = {name: lost[service] for service, name in stack["names"].items() if service in lost}
    client_from = lost.get(stack["options"]["client"], 0.0)
    erased = [outage for outage in observed["outages"] if is_erased(outage, observed, lost) and not (is_timed and outage[0] > client_from)]
    rows_from = max(members_from.values(), default=0.0)
    # A client's writes before the creation of a cluster show that they are lost.
    if is_timed and any(verb == "down-volumes" and at >= rows_from for at, _, verb in observed.get("removals", [])):
        rows_from = client_from
    rows = observed["lost_rows"] and ([at for at in observed["lost_rows"] if at > rows_from] or None)
    return observed | {"members_from": members_from, "client_from": client_from, "erased_outages": erased, "lost_rows": rows}
