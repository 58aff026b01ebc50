"""How bad a mistake of a screen is."""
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
    """`at` is the time of the event that is told wrongly; None for the state at the end, and for what has no time."""

    grade: Grade
    text: str
    at: float | None = None


# The mistakes of one screen, by check. A check that holds has an empty list.
Mistakes = dict[str, list[Mistake]]


def omission(text: str, at: float | None = None) -> Mistake:
    return Mistake(Grade.OPEN, text, at)


def falsehood(text: str, at: float | None = None) -> Mistake:
    return Mistake(Grade.FALSE, text, at)


def of_check(mistakes: list[Mistake]) -> Grade:
    return max((mistake.grade for mistake in mistakes), default=Grade.RIGHT)
