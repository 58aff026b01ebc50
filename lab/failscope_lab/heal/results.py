"""What came of a seed, and of all of them."""
from dataclasses import asdict, dataclass, field

from .detection import Detection
from .driver import Attempt
from .harm import Damage


@dataclass
class Screen:
    attempts: list[Attempt]
    damage: list[Damage]
    problems: list[str]
    still_broken: list[str]


@dataclass
class Round:
    """From a whole cluster to the last screen on its faults."""

    faults: list[dict] = field(default_factory=list)
    broken: list[str] = field(default_factory=list)
    screens: list[Screen] = field(default_factory=list)
    detection: Detection | None = None

    @property
    def still_broken(self) -> list[str]:
        return self.screens[-1].still_broken if self.screens else self.broken

    def __str__(self) -> str:
        faults = ", ".join(f"{fault['kind']} {fault['place']} {'+'.join(fault['services'])}" for fault in self.faults)
        if self.detection:
            faults += f" ({self.detection})"
        if self.still_broken:
            return f"{faults}: NOT WHOLE: {', '.join(self.still_broken)}"
        return f"{faults}: whole {f'after screen {len(self.screens)}' if self.screens else 'by itself'}"


@dataclass
class Result:
    seed: int
    stack: str = ""
    pastes: int = 1
    rounds: list[Round] = field(default_factory=list)
    referral: str | None = None
    error: str | None = None
    seconds: int = 0

    @property
    def screens(self) -> dict[str, Screen]:
        """By the names of their folders."""
        return {f"{major}.{minor}": screen for major, played in enumerate(self.rounds, 1) for minor, screen in enumerate(played.screens, 1)}

    @property
    def whole_after(self) -> int | None:
        """The most screens that a round took."""
        return None if self.error or self.rounds[-1].still_broken else max(len(played.screens) for played in self.rounds)

    @property
    def harm(self) -> list[str]:
        return [f"{damage.kind} ({damage.extent}) on screen {name}, after {' + '.join(damage.after)}"
                for name, screen in self.screens.items() for damage in screen.damage if not damage.announced_by]

    @property
    def misfires(self) -> list[str]:
        """The commands that failed or did nothing, although their steps do not say so."""
        return [f"{attempt.misfire} on screen {name}" for name, screen in self.screens.items() for attempt in screen.attempts if attempt.misfire]

    @property
    def has_missed_fault(self) -> bool:
        return any(played.detection and played.detection.is_missed for played in self.rounds)

    @property
    def problems(self) -> list[str]:
        return list(dict.fromkeys(problem for screen in self.screens.values() for problem in screen.problems))

    @property
    def placeholders(self) -> list[str]:
        return sorted({name for screen in self.screens.values() for attempt in screen.attempts for name in attempt.step.placeholders})

    def document(self) -> dict:
        return {"whole_after": self.whole_after, "harm": self.harm, "misfires": self.misfires, "placeholders": self.placeholders} | asdict(self)

    def __str__(self) -> str:
        notes = {"NOT JUDGED": self.error, "HARM": ", ".join(self.harm), "MISFIRED": ", ".join(self.misfires),
                 "led to check by": self.referral, "problems": ", ".join(self.problems), "placeholders": ", ".join(self.placeholders)}
        return " | ".join([f"seed {self.seed} ({self.seconds} s)", *map(str, self.rounds),
                           *(f"{title}: {text}" for title, text in notes.items() if text)])


def total(results: list[Result]) -> str:
    screens = [result.whole_after for result in results if not result.error]
    referrals = [result.referral for result in results]
    counts = {"seeds": len(results), "rounds": sum(len(result.rounds) for result in results), "whole after the first screen": screens.count(1),
              "after a later one": sum((number or 0) > 1 for number in screens), "by itself": screens.count(0),
              "not whole": screens.count(None), "not judged": len(results) - len(screens),
              "led to check by a step": referrals.count("step"), "by a placeholder": referrals.count("placeholder"),
              "by a failure": referrals.count("failure"), "by a hint": referrals.count("hint"),
              "with harm": sum(bool(result.harm) for result in results), "with problems": sum(bool(result.problems) for result in results),
              "misfired commands": sum(len(result.misfires) for result in results),
              "missed by check": sum(result.has_missed_fault for result in results),
              "placeholders": sum(len(result.placeholders) for result in results)}
    return ", ".join(f"{title}: {count}" for title, count in counts.items())
