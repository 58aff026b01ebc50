"""Names for the services and backends of a site. Every role can get a neutral name, so that a name proves nothing."""
import random
from collections.abc import Iterable

NEUTRAL = ["atlas", "birch", "cobalt", "delta", "ember", "fjord", "garnet", "heron", "indigo", "juno", "kestrel", "lumen", "maple",
           "nimbus", "onyx", "pluto", "quartz", "raven", "sierra", "tundra", "umber", "vega", "willow", "zephyr", "svc-a", "svc-b"]
NEUTRAL_SHARE = 0.4
# Where the cluster and a neighbour run the same program, they draw from the same list.
PROXIES = ["haproxy", "lb", "proxy", "gateway", "edge", "balancer"]
POOLERS = ["pgbouncer", "pooler", "bouncer", "db-pool"]
CLIENTS = ["app", "api", "worker", "backend", "billing", "orders", "auth", "reports", "dashboard", "jobs", "shop", "crm"]
REALISTIC = {
    "proxy": PROXIES, "foreign-proxy": PROXIES, "pooler": POOLERS, "foreign-pooler": POOLERS,
    "client": CLIENTS, "application": CLIENTS, "reader": CLIENTS, "foreign-client": CLIENTS, "visitor": CLIENTS,
    "database": ["postgres", "db", "keycloak-db", "auth-db", "pgtest", "pg-legacy", "grafana-db", "postgresql"],
    "web": ["web", "nginx", "frontend", "www"],
    "cache": ["redis", "cache", "kv"],
    "virtual host": ["vip", "db-vip", "pg-ha", "database"],
    "web backend": ["storefront", "http_back", "web_servers", "app_main"],
    "cache backend": ["sessions", "redis_master", "bk_redis", "cache_rw"],
    "database backend": ["keycloak_db", "pgsql", "legacy_pg", "db_main"],
}
NUMBERINGS = [("1", "2"), ("-1", "-2"), ("-a", "-b"), ("01", "02")]


class Names:
    """Gives no name twice."""

    def __init__(self, dice: random.Random, taken: Iterable[str]) -> None:
        self.dice, self.taken = dice, set(taken)

    def draw(self, role: str) -> str:
        realistic = [name for name in REALISTIC[role] if name not in self.taken]
        return self.take(realistic) if realistic and self.dice.random() >= NEUTRAL_SHARE else self.neutral()

    def neutral(self) -> str:
        return self.take([name for name in NEUTRAL if name not in self.taken])

    def pair(self, role: str) -> list[str]:
        stem = self.draw(role)
        return [stem + number for number in self.dice.choice(NUMBERINGS)]

    def take(self, free: list[str]) -> str:
        self.taken.add(name := self.dice.choice(free))
        return name
