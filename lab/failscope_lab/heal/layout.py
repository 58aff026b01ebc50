"""What an operator knows about a stack, whatever is broken in it."""
import re
from dataclasses import dataclass

from ..options import Options


@dataclass(frozen=True)
class Layout:
    """`names` are Patroni's and `prefixes` are those of the log, both by service."""

    options: Options
    project: str
    names: dict[str, str]
    prefixes: dict[str, str]
    ttl: int

    def container(self, service: str) -> str:
        prefix = self.prefixes[service]
        return f"{self.project}-{prefix}" if prefix == f"{service}-1" else prefix

    def members_in(self, text: str) -> set[str]:
        """The members that a text calls by any of their names."""
        words = set(re.findall(r"[\w-]+", text))
        return {service for service, name in self.names.items() if words & {service, name, self.prefixes[service], self.container(service)}}
