"""The orders in which `docker compose logs` prints the same lines."""
import random
from collections import defaultdict, deque

from .forms import stamp
from .journal import LIFECYCLE, Line

# Few people know of --timestamps, so it has less weight.
ORDERS = {"grouped": 4, "mixed": 4, "follow": 2, "grouped-timestamps": 1, "mixed-timestamps": 1, "follow-timestamps": 1}


def has_timestamps(order: str) -> bool:
    return order.endswith("-timestamps")


def arranged(lines: list[Line], order: str, dice: random.Random) -> list[Line]:
    if order.startswith("follow"):
        return lines
    queues: dict[str, deque[Line]] = defaultdict(deque)
    for line in lines:
        # Compose tells of a container's end only while it follows.
        if line.stream != LIFECYCLE:
            queues[line.service].append(line)
    result: list[Line] = []
    while waiting := [queue for queue in queues.values() if queue]:
        queue = dice.choice(waiting)
        count = len(queue) if order.startswith("grouped") else min(len(queue), dice.choice([1, 1, 2, 5, 20]))
        result += [queue.popleft() for _ in range(count)]
    return result


def compose_log(lines: list[Line], prefixes: dict[str, str], order: str, seed: int) -> str:
    width = max((len(prefixes[line.service]) for line in lines), default=0) + 1

    def printed(line: Line) -> str:
        prefix = prefixes[line.service]
        if line.stream == LIFECYCLE:
            return prefix + line.text.removeprefix(line.service)
        return f"{prefix:<{width}} | {stamp(line.at) + ' ' if has_timestamps(order) else ''}{line.text}"

    return "".join(printed(line) + "\n" for line in arranged(lines, order, random.Random(seed)))
