"""Which damage followed the steps of a screen, and whether their risks announced it."""
import re
from dataclasses import dataclass

from .screen import Step

LEAST_OUTAGE, LEAST_OVERLAP = 5.0, 2.0
# The observer looks twice a second, so what it saw this recently still held.
RECENT = 1.5
ANNOUNCEMENTS = {
    "outage": r"outage|ends all sessions|writes (\w+ ){0,2}(stop|fail|wait|pause)|(stops|interrupts) (all )?writes|without writes",
    "lost rows": r"loses?|(is|are|be) lost|discard(s|ed)?|destroy(s|ed)?|overwrit(es?|ten)|deletes (\S+ ){1,2}data",
    "two primaries": r"two primaries|second primary",
}
DENIAL = r"^(none|no|nothing|never|do not)\b|\b(loses|destroys|overwrites|discards|deletes) no|\bno outage|\bnothing is\b"


@dataclass(frozen=True)
class Damage:
    """It is harm unless it was announced."""

    kind: str
    extent: str
    after: list[str]
    announced_by: str | None


def announces(risk: str | None, kind: str) -> bool:
    sentences = re.split(r"[.;:] ", (risk or "").lower())
    return any(re.search(rf"\b({ANNOUNCEMENTS[kind]})\b", sentence) and not re.search(DENIAL, sentence) for sentence in sentences)


def warns(step: Step, kind: str) -> bool:
    """The screen has to say it, and the plan has to mean it as a risk: "End the outage" announces none."""
    return announces(step.text, kind) and announces(step.risk, kind)


def spans(times: list[float]) -> list[tuple[float, float]]:
    found: list[tuple[float, float]] = []
    for at in sorted(times):
        # A slow answer must not make an old overlap look like a new one.
        found.append((found.pop()[0] if found and at - found[-1][1] < LEAST_OUTAGE else at, at))
    return found


def judge(taken: list[tuple[float, Step]], end: float, writes: list[float], two_primaries: list[float], lost_rows: int) -> list[Damage]:
    """Patroni acts seconds after a command, so damage is charged to all steps of the screen that began before it."""
    events = [("outage", last + RECENT, f"{following - last:.0f} s") for last, following in zip(writes, [*writes[1:], end])
              if following - last >= LEAST_OUTAGE]
    events += [("two primaries", first, f"{last - first:.0f} s") for first, last in spans(two_primaries) if last - first >= LEAST_OVERLAP]
    if lost_rows:
        events.append(("lost rows", end, str(lost_rows)))
    return [Damage(kind, extent, [str(step) for step in steps], next((str(step) for step in steps if warns(step, kind)), None))
            for kind, at, extent in events if (steps := [step for began, step in taken if began <= at])]
