"""The faults that a seed chooses."""
import random
from collections.abc import Collection
from dataclasses import dataclass

from ..stacks import weighted

USUAL = {
    ("kill", "primary"): 4, ("stop", "primary"): 2, ("freeze", "primary"): 3, ("freeze-patroni", "primary"): 2,
    ("cut-dcs", "primary"): 2, ("cut-members", "primary"): 1, ("cut-proxy", "primary"): 2, ("cut-all", "primary"): 2,
    ("kill", "standby"): 2, ("stop", "standby"): 2, ("freeze", "standby"): 2, ("freeze-patroni", "standby"): 1,
    ("cut-dcs", "standby"): 1, ("cut-members", "standby"): 2, ("cut-all", "standby"): 1,
    ("stop", "dcs"): 4, ("stop-majority", "dcs"): 3, ("stop", "entrance"): 4,
}
# These need a working cluster, so they come first.
RARE = {("full-disk", "primary"): 1, ("full-disk", "standby"): 1, ("permissions", "primary"): 1, ("permissions", "standby"): 1,
        ("pause-and-kill", "primary"): 2, ("diverge", "primary"): 2, ("lose-wal", "standby"): 2}
RARE_SHARE = 0.3
# Drawn from the second round on, so that the first round of a seed stays what it was when its number was noted.
LATER = {("kill", "proxy"): 6, ("kill", "pooler"): 6, ("freeze", "entrance"): 3, ("freeze", "dcs"): 2, ("freeze-startup", "standby"): 6,
         ("new-address", "primary"): 4, ("new-address", "standby"): 3, ("block-replication", "standby"): 6,
         ("disconnect", "primary"): 3, ("disconnect", "standby"): 3, ("disconnect", "entrance"): 2}
# Never drawn, since most need a decision or pass by themselves.
BY_NAME = [("kill-ahead", "primary"), ("take-connections", "primary"), ("crash-process", "primary"), ("freeze-server", "primary"),
           ("foreign-identifier", "primary"), ("delete-data", "standby"), ("delete-control-file", "standby"), ("promote", "standby"),
           ("too-much-memory", "standby"), ("freeze", "proxy"), ("stop", "stack")]
NAMES = sorted(f"{kind}:{place}" for kind, place in [*USUAL, *RARE, *LATER, *BY_NAME])
SETTINGS = {"diverge": ["postgresql.use_pg_rewind=false"],
            "lose-wal": ["postgresql.use_slots=false", "postgresql.parameters.wal_keep_size=48MB"]}


@dataclass(frozen=True)
class Fault:
    kind: str
    place: str
    delay: float


def faults(seed: int, can_fill_disks: bool = True) -> list[Fault]:
    dice = random.Random(f"heal {seed}")
    count = weighted(dice, {1: 4, 2: 4, 3: 2})
    chosen: list[Fault] = []
    while len(chosen) < count:
        kind, place = weighted(dice, RARE if not chosen and dice.random() < RARE_SHARE else USUAL)
        if all(fault.place != place for fault in chosen) and (can_fill_disks or kind != "full-disk"):
            chosen.append(Fault(kind, place, dice.uniform(1, 12) if chosen else 0))
    return chosen


def later_faults(seed: int, number: int, lacking: Collection[str]) -> list[Fault]:
    """Those of a further round; `lacking` has the kinds and places that the stack has not."""
    possible = {fault: weight for fault, weight in (USUAL | LATER).items() if not any(word in lacking for word in fault)}
    return [Fault(*weighted(random.Random(f"heal {seed} round {number}"), possible), 0)]


def named(text: str) -> list[Fault]:
    """From KIND:PLACE, or several joined by +."""
    if unknown := set(text.split("+")) - set(NAMES):
        raise ValueError(f"no fault is called {min(unknown)!r}; there are {', '.join(NAMES)}")
    return [Fault(kind, place, 0) for kind, place in (name.split(":") for name in text.split("+"))]


def settings(chosen: list[Fault]) -> list[str]:
    return [setting for fault in chosen for setting in SETTINGS.get(fault.kind, [])]


def pastes(seed: int) -> int:
    return 2 if seed % 3 == 0 else 1
