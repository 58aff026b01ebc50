"""What people do to a Compose project every day, for `lab/lab chaos --everyday`."""
import random
import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from .stack_lab import StackLab

# A verb of Compose, and its services. `down` is followed by `up`, and `down-volumes` by that of a new, empty cluster.
KINDS = [
    ("stop", "stack"), ("restart", "stack"), ("kill", "stack"), ("stop", "members"), ("stop", "dcs"),
    ("stop", "proxy"), ("restart", "proxy"), ("kill", "proxy"), ("rolling-restart", "members"),
    ("recreate", "primary"), ("recreate", "standby"), ("recreate", "proxy"), ("recreate", "dcs"),
    ("down", "stack"), ("down-volumes", "stack"),
]
NAMES = [f"{verb}:{place}" for verb, place in KINDS]
COUNT = 3
# Lines of a container that has ended may still be in its pipes.
DRAINING = 0.5
# Three Consul servers that were killed need most of this to elect a leader and expire the old lock.
RETURN_PATIENCE = 90.0


@dataclass(frozen=True)
class Operation:
    """`seconds` pass before the start, unless the verb starts its services itself."""

    verb: str
    place: str
    seconds: float

    def __str__(self) -> str:
        return f"{self.verb}:{self.place}"


def plan(seed: int, named: list[str]) -> list[Operation]:
    """The named operations, or those of the seed."""
    dice = random.Random(f"everyday {seed}")
    kinds = [KINDS[NAMES.index(name)] for name in named] or dice.sample(KINDS, COUNT)
    # Some pauses outlast the leader lock.
    return [Operation(verb, place, dice.uniform(15, 40)) for verb, place in kinds]


class Operator:
    def __init__(self, lab: StackLab, seed: int, first_look: float) -> None:
        self.lab, self.options, self.first_look = lab, lab.options, first_look
        self.dice = random.Random(f"operator {seed}")
        # With `depends_on`, Compose stops a service before those that it needs. Without, it stops all at once.
        self.has_dependencies = self.dice.random() < 0.5

    def services(self, operation: Operation) -> list[str]:
        """In the order of their start."""
        options = self.options
        if operation.place != "stack":
            services = {"members": options.members, "dcs": options.dcs, "proxy": [options.proxy],
                        "primary": self.lab.primaries(), "standby": self.lab.replicas()}[operation.place]
            # A cluster that has not recovered may have nobody in that role.
            return [self.dice.choice(services or options.members)] if operation.verb == "recreate" else services
        if operation.verb.startswith("down"):
            # A client that logs into a file is not a service of the project.
            return [service for service in options.services if service != options.client or not self.lab.stack.client_file]
        return [service for service in options.services if service not in (options.client, options.neighbour)]

    def perform(self, operation: Operation) -> Iterator[None]:
        """Yields when a user would look at the logs: soon after a stop, and before the start."""
        lab, verb, services = self.lab, operation.verb, self.services(operation)
        lab.operations.append([time.time(), str(operation)])
        if verb == "rolling-restart":
            self.restart_in_turn(services)
            return
        self.halt(services, is_kill=verb == "kill")
        if verb in ("stop", "kill"):
            lab.idle(self.first_look)
            if operation.seconds > 2 * self.first_look:
                yield
            lab.idle(operation.seconds - self.first_look)
            yield
        elif verb != "restart":
            lab.idle(DRAINING)
            lab.remove(services, verb)
            # Without containers there is no log to look at.
            lab.idle(0 if verb == "recreate" else operation.seconds)
        for service in services:
            lab.perform(f"start {service}")
        if verb == "down-volumes":
            lab.prepare_new_cluster()

    def halt(self, services: list[str], is_kill: bool) -> None:
        options = self.options
        tiers = [[options.client, options.neighbour], [options.pooler], [options.proxy], options.members, options.dcs]
        for tier in tiers if self.has_dependencies and not is_kill else [services]:
            self.lab.halt_together([service for service in services if service in tier], is_kill)

    def restart_in_turn(self, members: list[str]) -> None:
        for member in self.dice.sample(members, len(members)):
            self.halt([member], is_kill=False)
            self.lab.perform(f"start {member}")
            # Until then, the observer's last look may be from before the stop.
            self.lab.idle(1)
            with suppress(TimeoutError):
                self.lab.until(self.lab.is_whole, "streaming replicas", RETURN_PATIENCE)
