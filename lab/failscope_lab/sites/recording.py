"""Plays a seed's faults on its site, and adds to the observations what only a site has."""
import random
import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path

from .. import chaos, history, stacks, story
from . import layout, programme
from .lab import SiteLab

# Services that are mended together need only one cut.
CUT_SPACING = 3.0
RECOVERY_PATIENCE = 35.0
# The reader pauses for two seconds.
LEDGER_GAPS = {"application": chaos.CLIENT_GAP, "reader": 2 * chaos.CLIENT_GAP}


def record(seed: int, folder: Path, patroni: str | None) -> bool:
    site = layout.choose(seed)
    lab = SiteLab(replace(site, stack=stacks.with_patroni(site.stack, seed, patroni)))
    return chaos.record_run(lab, seed, moments(lab, seed), folder)


def moments(lab: SiteLab, seed: int) -> Iterator[chaos.Moment]:
    faults, last_cut = programme.plan(lab.site, seed), 0.0
    for _ in chaos.play(lab, faults, random.Random(seed)):
        if time.time() - last_cut > CUT_SPACING:
            yield take(lab, seed)
            last_cut = time.time()
    # Until then, the observer's last write may be from before a repair.
    lab.idle(2)
    if not is_unmended(lab):
        with suppress(TimeoutError):
            lab.until(lambda: lab.is_whole() and lab.view.last_write_ok() > time.time() - 1, "recovery", RECOVERY_PATIENCE)
    lab.idle(programme.SHORTEST)
    yield take(lab, seed)


def is_unmended(lab: SiteLab) -> bool:
    return bool(lab.frozen or lab.cluster.network.filters or set(lab.stopped()) - set(lab.site.foreign))


def united(spans: list[list[float]]) -> list[list[float]]:
    result: list[list[float]] = []
    for first, last in sorted(spans):
        if result and first <= result[-1][1]:
            result[-1][1] = max(result[-1][1], last)
        else:
            result.append([first, last])
    return result


def write_outages(by_route: dict[str, list], by_writer: list[tuple[str, list]]) -> list[list[float]]:
    """When both a writer and the probe on its route failed; without a writer, the probe alone decides.

    The probe has a session and a pool of its own, which may go on waiting long after the writers are back.
    """
    shared = [[max(probe[0], gap[0]), min(probe[1], gap[1])] for route, found in by_writer for gap in found for probe in by_route[route]]
    return united([span for span in shared if span[0] < span[1]] if by_writer else [span for found in by_route.values() for span in found])


def gaps(successes: list[float], ended: float, longest_pause: float) -> list[list[float]]:
    times = [at for at in successes if at <= ended]
    return [[before, after] for before, after in zip(times, [*times[1:], ended]) if after - before > longest_pause]


def take(lab: SiteLab, seed: int) -> chaos.Moment:
    moment = chaos.take(lab, seed)
    site, observed, ended = lab.site, moment.observed, moment.observed["to"]
    by_route = {route: chaos.probe_outages([event for event in writes if event["t"] <= ended], ended) for route, writes in lab.writes().items()}
    by_client = {client: gaps(lab.cluster.successes(client), ended, LEDGER_GAPS[site.roles[client]]) for client in site.named(*LEDGER_GAPS)}
    # The stack's own client keeps no ledger; its gaps are those between its rows.
    outages = write_outages(by_route, [(str(site.routes[writer]), by_client.get(writer, observed["client_gaps"])) for writer in site.writers])
    own_faults = [[at, step] for at, step in observed["steps"] if not history.CURE.fullmatch(step) and step.split()[1] not in site.foreign]
    calm_until = own_faults[0][0] if own_faults else ended
    if any(min(last, calm_until) - max(first, lab.ready) > chaos.CLIENT_GAP for first, last in outages):
        raise RuntimeError("writes failed before the first fault of the cluster")
    if ended_clients := set(lab.late_clients) & set(observed["stopped"]):
        raise RuntimeError(f"{min(ended_clients)} ended by itself")
    return replace(moment, observed=observed | {
        "summary": str(site), "outages": outages, "unmended": is_unmended(lab),
        "writer_gaps": [*by_route.values(), *(by_client[client] for client in site.named("application"))],
        "lost_proxies": [[*span, proxy] for proxy in site.proxies for span in story.stops(observed, proxy) if len(site.proxies) > 1],
        "site": {
            "roles": site.roles, "foreign": site.foreign, "proxies": site.proxies, "writers": site.writers,
            "routes": {service: str(route) for service, route in site.routes.items()}, "backends": list(map(asdict, site.backends)),
            "virtual_host": site.virtual_host, "holders": lab.holders(), "route_outages": by_route, "client_gaps": by_client,
            "own_faults": own_faults, "log_from": lab.ready if site.begins_late else None}})
