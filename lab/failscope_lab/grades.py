"""How bad a mistake of a screen is, and the totals of many screens."""
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from enum import IntEnum


class Grade(IntEnum):
    """From best to worst. An open screen says less than happened; the observer contradicts a false one."""

    RIGHT = 0
    OPEN = 1
    FALSE = 2
    FALSE_ALL_CLEAR = 3

    @property
    def word(self) -> str:
        return ("right", "open", "false", "false all-clear")[self]


@dataclass(frozen=True)
class Mistake:
    grade: Grade
    text: str


# The mistakes of one screen, by check. A check that holds has an empty list.
Mistakes = dict[str, list[Mistake]]


def omission(text: str) -> Mistake:
    return Mistake(Grade.OPEN, text)


def falsehood(text: str) -> Mistake:
    return Mistake(Grade.FALSE, text)


def of_check(mistakes: list[Mistake]) -> Grade:
    return max((mistake.grade for mistake in mistakes), default=Grade.RIGHT)


def of_screen(mistakes: Mistakes) -> Grade:
    return max(map(of_check, mistakes.values()), default=Grade.RIGHT)


def totals(grades: Iterable[Grade]) -> str:
    counts = Counter(grades)
    all_clears = counts[Grade.FALSE_ALL_CLEAR]
    return (f"{counts[Grade.RIGHT]} right, {counts[Grade.OPEN]} open, {counts[Grade.FALSE] + all_clears} false "
            f"({all_clears} false all-clear{'' if all_clears == 1 else 's'})")
