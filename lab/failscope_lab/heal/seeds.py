"""The faults that a seed chooses."""
import random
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


def settings(chosen: list[Fault]) -> list[str]:
    return [setting for fault in chosen for setting in SETTINGS.get(fault.kind, [])]


def pastes(seed: int) -> int:
    return 2 if seed % 3 == 0 else 1
