"""What came of a seed, and of all of them."""
from dataclasses import asdict, dataclass, field

from .driver import Attempt
from .harm import Damage


@dataclass
class Round:
    attempts: list[Attempt]
    damage: list[Damage]
    problems: list[str]
    still_broken: list[str]


@dataclass
class Result:
    seed: int
    stack: str
    pastes: int
    faults: list[dict] = field(default_factory=list)
    broken: list[str] = field(default_factory=list)
    rounds: list[Round] = field(default_factory=list)
    error: str | None = None
    seconds: int = 0

    @property
    def still_broken(self) -> list[str]:
        return self.rounds[-1].still_broken if self.rounds else self.broken

    @property
    def whole_after(self) -> int | None:
        return None if self.error or self.still_broken else len(self.rounds)

    @property
    def harm(self) -> list[str]:
        return [f"{damage.kind} ({damage.extent}) on screen {number}, after {' + '.join(damage.after)}"
                for number, played in enumerate(self.rounds, 1) for damage in played.damage if not damage.announced_by]

    @property
    def problems(self) -> list[str]:
        return list(dict.fromkeys(problem for played in self.rounds for problem in played.problems))

    @property
    def placeholders(self) -> list[str]:
        return sorted({name for played in self.rounds for attempt in played.attempts for name in attempt.step.placeholders})

    def document(self) -> dict:
        return {"whole_after": self.whole_after, "harm": self.harm, "placeholders": self.placeholders} | asdict(self)

    def __str__(self) -> str:
        if self.error:
            outcome = f"NOT JUDGED: {self.error}"
        elif self.still_broken:
            outcome = f"NOT WHOLE: {', '.join(self.still_broken)}"
        else:
            outcome = f"whole after screen {self.whole_after}" if self.rounds else "whole by itself"
        faults = ", ".join(f"{fault['kind']} {fault['place']} {'+'.join(fault['services'])}" for fault in self.faults)
        lists = {"HARM": self.harm, "problems": self.problems, "placeholders": self.placeholders}
        return " | ".join([f"seed {self.seed} ({self.seconds} s): {faults}", outcome,
                           *(f"{title}: {', '.join(texts)}" for title, texts in lists.items() if texts)])


def total(results: list[Result]) -> str:
    screens = [result.whole_after for result in results if not result.error]
    counts = {"seeds": len(results), "whole after the first screen": screens.count(1),
              "after a later one": sum((number or 0) > 1 for number in screens), "by itself": screens.count(0),
              "not whole": screens.count(None), "not judged": len(results) - len(screens),
              "with harm": sum(bool(result.harm) for result in results), "with problems": sum(bool(result.problems) for result in results),
              "placeholders": sum(len(result.placeholders) for result in results)}
    return ", ".join(f"{title}: {count}" for title, count in counts.items())
