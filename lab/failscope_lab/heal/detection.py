"""How soon `failscope check` reports a fault that no log shows yet."""
import time
from dataclasses import dataclass
from pathlib import Path

from .site import Site

PATIENCE = 120.0
# Degraded; or writes fail, as they wait for a synchronous standby.
ALARMS = (2, 3)


@dataclass(frozen=True)
class Detection:
    # None if it hung.
    status: int | None
    # From the fault until `check` had ended.
    seconds: float

    @property
    def is_missed(self) -> bool:
        return self.status not in ALARMS

    def __str__(self) -> str:
        if self.status is None:
            return f"MISSED by check, which hung for {self.seconds:.1f} s"
        return f"{'MISSED' if self.is_missed else 'reported'} by check with status {self.status} after {self.seconds:.1f} s"


def detect(site: Site, failscope: str, since: float, screen: Path) -> Detection:
    """There is no second try, since someone may fail over after the first all-clear. `since` is a monotonic time."""
    places = site.first_question[1:] if site.first_question else ["--compose"]
    check = site.background([failscope, "check", *places], screen)
    while check.poll() is None and time.monotonic() - since < PATIENCE:
        site.idle(0.1)
    return Detection(check.returncode, round(time.monotonic() - since, 1))
