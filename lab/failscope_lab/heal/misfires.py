"""Printed commands that fail or do nothing, and whether their step says so."""
import re
from collections.abc import Mapping

from .layout import Layout
from .site import Container

# The commands whose only purpose is to change the state of a container. Docker ends them with 0 if it has that state already.
CONTROL = re.compile(r"\bdocker(?:[ -]compose)?(?: --?[\w-]+(?:[ =]\S+)?)* (?:start|up|unpause|stop|kill|network connect)\b([^\n;&|#]*)")
# "Writes fail" and "if another member fails" are not about the command.
SUBJECT = r"(?:docker|compose|command|step|start|starting|unpause|unpausing|kill|this|that)"
WARNINGS = {
    "fails": rf"\b{SUBJECT}\b(?: \w+){{0,2}} (?:fails|may fail|refuses|may refuse|is refused|reports an error)\b",
    "does nothing": r"\b(?:changes|does) nothing\b|\bhas no effect\b",
}


def is_announced(text: str, outcome: str) -> bool:
    return bool(re.search(WARNINGS[outcome], text, re.I))


def controlled(script: str, layout: Layout) -> list[set[str]]:
    """For each command that controls containers, their services. Without a name, Compose means all."""
    services = layout.options.services
    return [{service for service in services if {service, layout.container(service)} & set(arguments.split())} or set(services)
            for arguments in CONTROL.findall(script)]


def does_nothing(script: str, layout: Layout, before: Mapping[str, Container], after: Mapping[str, Container]) -> bool:
    """Whether one of the commands left all of its containers as they were."""
    return any(all(before[service] == after[service] for service in services) for services in controlled(script, layout))


def with_any_failure(script: str) -> str:
    """A shell has the status of its last line, but whoever pastes several lines sees each of them fail."""
    return f"trap 'lab_failure=$?' ERR\n{script}\nexit $(($? ? $? : ${{lab_failure:-0}}))"
