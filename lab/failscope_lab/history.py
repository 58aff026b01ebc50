"""The faults or everyday operations of a recording, and which of them was in force at a time."""
import math
import re
from dataclasses import dataclass

CURE = re.compile(r"(?:start|thaw) (\S+)|supervisorctl (\S+) start|heal")
LASTING = re.compile(r"(?:kill|stop|freeze|partition) .*|supervisorctl \S+ stop")
# Steps that follow each other within this time are one command for several services.
TOGETHER = 0.5


@dataclass(frozen=True)
class Fault:
    """`until` is the time of its repair, or its own time if it needs none."""

    at: float
    until: float
    name: str


CALM = Fault(-math.inf, -math.inf, "before the first fault")


def mends(cure: str, step: str) -> bool:
    if cure == "heal":
        return step.startswith(("partition ", "freeze "))
    return bool(CURE.fullmatch(cure)) and cure.split()[1] == step.split()[1]


def faults(observed: dict) -> list[Fault]:
    """The names are numbered, since a fault can recur."""
    if operations := observed.get("operations"):
        return [Fault(at, at, f"{number}. {name}") for number, (at, name) in enumerate(operations, 1)]
    groups: list[list[tuple[float, str]]] = []
    for at, step in observed["steps"]:
        if CURE.fullmatch(step):
            continue
        if not groups or at - groups[-1][-1][0] > TOGETHER:
            groups.append([])
        groups[-1].append((at, step))
    found = []
    for number, ((at, step), *others) in enumerate(groups, 1):
        cures = [later for later, cure in observed["steps"] if later > at and mends(cure, step)]
        until = min(cures, default=math.inf) if LASTING.fullmatch(step) else at
        found.append(Fault(at, until, f"{number}. {step}" + (f" and {len(others)} more" if others else "")))
    return found


def in_force(history: list[Fault], at: float) -> Fault:
    """The latest fault that is not repaired yet, or else the one that ended last."""
    return max((fault for fault in [CALM, *history] if fault.at <= at), key=lambda fault: (min(fault.until, at), fault.at))
