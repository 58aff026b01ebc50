"""The faults that a seed plays on its site. Half of them hit the cluster, and half something that writes do not need."""
import random
from dataclasses import dataclass

from .. import chaos
from .layout import Site

# Long enough for a log that begins late to show a healthy cluster first.
CALM_START = 20.0
# Longer than a verdict may lag behind, so that only one is right.
SHORTEST = 16.0
LASTING_SHARE = 0.45


@dataclass(frozen=True)
class Trouble:
    """`count` services of the place break together."""

    step: str
    cure: str | None
    place: str
    count: int = 1


def halts(place: str, count: int = 1) -> list[Trouble]:
    return [Trouble(f"{verb} {{}}", "start {}", place, count) for verb in ("kill", "stop")]


def cluster_troubles(site: Site, seed: int) -> list[Trouble]:
    troubles = [Trouble(*kind) for kind in chaos.repertoire(seed, site.stack) if kind[2] != "entrance"]
    # The read route is lost only with the last standby.
    troubles += halts("standby", len(site.stack.names) - 1) if site.named("reader") else []
    troubles += halts("pooler") if site.named("pooler") else []
    return troubles + halts("proxy", len(site.proxies))[len(site.proxies) - 1:] * 2


def side_troubles(site: Site) -> list[Trouble]:
    troubles = [trouble for role in ("web", "cache", "database", "foreign-proxy", "foreign-pooler") if site.named(role)
                for trouble in halts(role, len(site.named(role)))]
    if site.named("database"):
        troubles.append(Trouble("kill-process {} checkpointer", None, "database"))
    if site.named("reader"):
        troubles.append(Trouble(f"partition {{}} {' '.join(site.widest_route(0).hosts)}", "heal", "reader"))
    if len(site.proxies) > 1:
        troubles += halts("proxy") + halts("holder" if site.virtual_host else "proxy")
    if site.virtual_host:
        # Neither hears the other, so both take the address.
        troubles.append(Trouble(f"partition {{}} {' '.join(site.proxies)}", "heal", "proxy"))
    return troubles


def plan(site: Site, seed: int) -> list[chaos.Fault]:
    """Faults of the cluster follow each other, and so do those that `heal` ends, since it ends all at once. Others may overlap."""
    dice = random.Random(f"site faults {seed}")
    hits_cluster = [dice.random() < 0.5 for _ in range(dice.randint(2, 3))]
    troubles = [dice.choice(cluster_troubles(site, seed) if hits else side_troubles(site)) for hits in hits_cluster]
    is_serial = [hits or trouble.cure == "heal" for hits, trouble in zip(hits_cluster, troubles)]
    faults: list[chaos.Fault] = []
    at = free_at = CALM_START
    for number, trouble in enumerate(troubles):
        longest = site.stack.ttl + 15 if hits_cluster[number] else 35
        seconds = dice.uniform(SHORTEST, longest) if trouble.cure else SHORTEST
        if is_serial[number]:
            at = max(at, free_at)
            free_at = at + seconds + SHORTEST
        # Some faults stay, or the right verdict would nearly always be "recovered".
        lasts = dice.random() < LASTING_SHARE and not (is_serial[number] and any(is_serial[number + 1:]))
        faults += [chaos.Fault(at, seconds, trouble.step, None if lasts else trouble.cure, trouble.place)] * trouble.count
        at += dice.uniform(5, 30)
    return faults
