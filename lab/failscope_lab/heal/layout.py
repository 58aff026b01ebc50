"""What an operator knows about a stack, whatever is broken in it."""
import hashlib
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

    def container_id(self, service: str) -> str:
        return hashlib.sha256(self.container(service).encode()).hexdigest()

    def service_of(self, container: str) -> str | None:
        return next((service for service in self.options.services
                     if container in (self.container(service), self.container_id(service), self.container_id(service)[:12])), None)

    def members_in(self, text: str) -> set[str]:
        """The members that a text calls by any of their names."""
        words = set(re.findall(r"[\w-]+", text))
        return {service for service, name in self.names.items() if words & {service, name, self.prefixes[service], self.container(service)}}

    def with_dependencies(self, services: list[str]) -> list[str]:
        """Each tier depends on those before it."""
        options = self.options
        tiers = [options.dcs, options.members, [options.proxy], [options.pooler], [options.client]]
        last = max(number for number, tier in enumerate(tiers) if set(tier) & set(services))
        return [service for service in options.services if service in services or any(service in tier for tier in tiers[:last])]

    def placeholders(self) -> dict[str, str]:
        options = self.options
        return {
            "PATRONI_YML": "/etc/patroni.yml", "CLUSTER": options.scope, "DATA_DIRECTORY": "/var/lib/postgresql/data",
            "PG_BIN": f"/usr/lib/postgresql/{options.postgres}/bin", "HAPROXY_CFG": "/etc/haproxy/haproxy.cfg",
            "DCS_HOST": options.dcs[0], "DCS_PORT": "2379", "DCS_HOSTS": ",".join(f"http://{name}:2379" for name in options.dcs),
            "PROXY_HOST": options.proxy, "POOLER_HOST": options.pooler, "PROJECT": self.project,
            "REPLICATION_USER": "replicator", "DATABASE": "postgres", "BACKUP_DIRECTORY": ".",
        }
