"""What `docker compose logs --tail` and `--since` print at the end of a recording.

They are made while recording, because Docker selects lines by their time of arrival, which a saved log does not have.
"""
import random
from dataclasses import dataclass

from . import retention
from .forms import stamp
from .history import faults
from .journal import LIFECYCLE, Line

TAILS = (20, 50, 100, 200)


@dataclass(frozen=True)
class Excerpt:
    option: str
    order: str
    lost: retention.Lost


def beyond_tail(lines: list[Line], count: int) -> retention.Lost:
    """Compose counts for each container."""
    times: dict[str, list[float]] = {}
    for line in lines:
        if line.stream != LIFECYCLE:
            times.setdefault(line.service, []).append(line.at)
    return {service: arrivals[-count - 1] for service, arrivals in times.items() if len(arrivals) > count}


def choose(lines: list[Line], observed: dict) -> dict[str, Excerpt]:
    """By the name of the view."""
    dice, stack = random.Random(f"excerpts {observed['seed']}"), observed["stack"]
    # A command that is typed afterwards has not followed the log.
    order = stack["order"].replace("follow", "mixed")
    gone = retention.removed(observed, order)
    # The last fault is included, since it may still be in force.
    count, since = dice.choice(TAILS), dice.uniform(observed["from"], faults(observed)[-1].at - 1)
    options = {"tail": (f"--tail {count}", beyond_tail(lines, count)),
               "since": (f"--since {stamp(since)}", dict.fromkeys(stack["prefixes"], since))}
    outside = stack["options"]["client"] if stack["client_file"] else None
    return {name: Excerpt(option, order, {service: max(lost.get(service, 0), gone.get(service, 0))
                                          for service in lost | gone if service != outside})
            for name, (option, lost) in options.items()}
