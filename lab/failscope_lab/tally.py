"""Counts each mistake of a recording once, however many cuts and views repeat it."""
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field

from . import history
from .grades import Grade, Mistake, Mistakes

# An outage begins with the last good write, which is just before its fault.
LEAD = 1.0


@dataclass(frozen=True)
class Screen:
    """`at` is the time of its cut. `is_afterwards` holds for the whole log of the recording."""

    label: str
    at: float
    is_afterwards: bool
    command: str
    mistakes: Mistakes


@dataclass(frozen=True)
class Sighting:
    screen: Screen
    fault: history.Fault
    check: str
    mistake: Mistake


@dataclass
class Tally:
    """Of one recording."""

    faults: list[history.Fault]
    screens: list[Screen] = field(default_factory=list)
    is_site: bool = False

    @property
    def sightings(self) -> list[Sighting]:
        """In the order of the cuts."""
        return [Sighting(screen, history.in_force(self.faults, screen.at if mistake.at is None else mistake.at + LEAD), check, mistake)
                for screen in sorted(self.screens, key=lambda screen: screen.at)
                for check, mistakes in screen.mistakes.items() for mistake in mistakes]

    @property
    def distinct(self) -> list[list[Sighting]]:
        """Sightings are one mistake if they share check, grade and fault. One without a time is also known again by its words."""
        found: dict[tuple[history.Fault, str, Grade], list[Sighting]] = {}
        first_faults: dict[tuple[str, str], history.Fault] = {}
        for seen in self.sightings:
            fault = seen.fault
            if seen.mistake.at is None:
                fault = first_faults.setdefault((seen.check, re.sub(r"\b\d[\d.:]*", "", seen.mistake.text)), fault)
            found.setdefault((fault, seen.check, seen.mistake.grade), []).append(seen)
        return sorted(found.values(), key=lambda same: (same[0].fault.at, -same[0].mistake.grade))

    @property
    def grade(self) -> Grade:
        return max((seen.mistake.grade for seen in self.sightings), default=Grade.RIGHT)

    @property
    def is_right_afterwards(self) -> bool:
        return not any(seen.screen.is_afterwards for seen in self.sightings)

    @property
    def is_falsely_clear_afterwards(self) -> bool:
        return any(seen.screen.is_afterwards and seen.mistake.grade == Grade.FALSE_ALL_CLEAR for seen in self.sightings)

    def lines(self) -> Iterator[str]:
        fault = None
        for same in self.distinct:
            first, count = same[0], len({seen.screen.label for seen in same})
            if first.fault != fault:
                fault = first.fault
                yield f"  {fault.name}"
            yield f"    {first.mistake.grade.word}, {first.check}: {first.mistake.text}"
            yield f"      on {first.screen.label}" + (f", and {count - 1} more" if count > 1 else "")
            if first.screen.command:
                yield f"      $ {first.screen.command}"
        if fault is None:
            yield "  right"


def totals(tallies: list[Tally]) -> Iterator[str]:
    counts = Counter((same[0].mistake.grade, same[0].check) for tally in tallies for same in tally.distinct)
    for grade in sorted({grade for grade, _ in counts}, reverse=True):
        yield f"{grade.word}: " + ", ".join(f"{check} {count}" for (of, check), count in counts.most_common() if of == grade)
    worst = [tally.grade for tally in tallies]
    yield (f"{len(tallies)} recording{'' if len(tallies) == 1 else 's'}, {sum(grade < Grade.FALSE for grade in worst)} never false, "
           f"{sum(tally.is_right_afterwards for tally in tallies)} right afterwards, {worst.count(Grade.FALSE_ALL_CLEAR)} with a false all-clear")
    if sites := [tally for tally in tallies if tally.is_site]:
        yield (f"final reports of {len(sites)} site{'' if len(sites) == 1 else 's'}: {sum(site.is_right_afterwards for site in sites)} correct, "
               f"{sum(site.is_falsely_clear_afterwards for site in sites)} with a broken cluster called healthy")
