"""The site that a seed chooses: its stack, the further services, and who connects to whom."""
import random
from dataclasses import dataclass, field, replace

from .. import stacks
from ..stacks import POOLER_PORT, READ_PORT, WRITE_PORT, weighted
from .naming import NEUTRAL_SHARE, Names

FOREIGN_ROLES = ("web", "cache", "database", "foreign-proxy", "foreign-pooler", "foreign-client", "visitor")
SERVER_PORTS = {"web": 80, "cache": 6379, "database": 5432}
# The cluster's client may run the same program, so that a wording proves nothing either.
FOREIGN_PROGRAMS = ["psycopg-logging", "psycopg-json", "impatient-terse", "impatient-rows", "totals-counters"]
WORDINGS = ["logging", "json", "logfmt"]


@dataclass(frozen=True)
class Route:
    """A client tries the hosts in turn."""

    hosts: tuple[str, ...]
    port: int

    def __str__(self) -> str:
        return f"{','.join(self.hosts)}:{self.port}"


@dataclass(frozen=True)
class Backend:
    """Of another application. `role` is that of its servers."""

    name: str
    role: str
    port: int
    is_in_own_proxy: bool


@dataclass
class Site:
    """`roles` and `routes` are by service; `entrances` lead to other applications' servers, by their role."""

    stack: stacks.Stack
    roles: dict[str, str] = field(default_factory=dict)
    routes: dict[str, Route] = field(default_factory=dict)
    entrances: dict[str, Route] = field(default_factory=dict)
    backends: list[Backend] = field(default_factory=list)
    # What a client runs: a key of stacks.CLIENTS for the foreign one, or else a wording.
    programs: dict[str, str] = field(default_factory=dict)
    virtual_host: str = ""
    preempts: bool = True
    foreign_database: str = "postgres"
    foreign_proxy_log: str = "stderr"
    begins_late: bool = False

    def named(self, *roles: str) -> list[str]:
        return [service for service, role in self.roles.items() if role in roles]

    @property
    def proxies(self) -> list[str]:
        return self.named("proxy")

    @property
    def foreign(self) -> list[str]:
        return [*self.named(*FOREIGN_ROLES), *filter(None, [self.stack.options.neighbour])]

    @property
    def writers(self) -> list[str]:
        return self.named("client", "application") if has_writing_client(self.stack) else self.named("application")

    @property
    def write_routes(self) -> list[Route]:
        """Without a writer, writes count as working while any way is open."""
        return list(dict.fromkeys(self.routes[writer] for writer in self.writers)) or [self.widest_route(WRITE_PORT)]

    def widest_route(self, port: int) -> Route:
        return Route((self.virtual_host,) if self.virtual_host else tuple(self.proxies), port)

    def __str__(self) -> str:
        parts = [f"{role} {service}" + (f" → {self.routes[service]}" if service in self.routes else "") for service, role in self.roles.items()]
        parts += [f"{backend.role} backend {backend.name} in the {'own' if backend.is_in_own_proxy else 'foreign'} proxy"
                  for backend in self.backends]
        parts += [f"keepalived for {self.virtual_host}"] if self.virtual_host else []
        return f"{self.stack}; {', '.join(parts)}" + ("; the log begins late" if self.begins_late else "")


def has_writing_client(stack: stacks.Stack) -> bool:
    return bool(stack.client and stacks.CLIENTS[stack.client].table)


def choose(seed: int) -> Site:
    dice, stack = random.Random(f"site {seed}"), stacks.choose_varied(seed)
    names = Names(dice, [*stack.options.members, *stack.options.dcs, stack.proxy.write_backend, stack.proxy.read_backend or ""])
    site = Site(stack, begins_late=dice.random() < 2 / 3)
    for add in (add_proxies, add_clients, name_backends, add_other_servers, add_other_clients):
        add(site, dice, names)
    site.stack = renamed_stack(site, f"site{seed}")
    return site


def add_proxies(site: Site, dice: random.Random, names: Names) -> None:
    kind = weighted(dice, {"one": 3, "two": 4, "keepalived": 3})
    site.roles |= dict.fromkeys([names.draw("proxy")] if kind == "one" else names.pair("proxy"), "proxy")
    if kind == "keepalived":
        site.virtual_host, site.preempts = names.draw("virtual host"), dice.random() < 0.6


def proxy_route(site: Site, dice: random.Random, port: int) -> Route:
    """Without a virtual address, some clients know only one of the proxies."""
    return site.widest_route(port) if site.virtual_host or dice.random() < 0.55 else Route((dice.choice(site.proxies),), port)


def add(site: Site, names: Names, role: str, route: Route | None = None) -> str:
    site.roles[service := names.draw(role)] = role
    if route:
        site.routes[service] = route
    return service


def add_clients(site: Site, dice: random.Random, names: Names) -> None:
    stack, pooled = site.stack, None
    if stack.options.pooler:
        # PgBouncer would alternate between several hosts, not fail over.
        pooler = add(site, names, "pooler", Route(proxy_route(site, dice, WRITE_PORT).hosts[:1], WRITE_PORT))
        pooled = Route((pooler,), POOLER_PORT)
    if stack.client:
        add(site, names, "client", pooled or proxy_route(site, dice, WRITE_PORT))
    # Whether the loss of a pooler without a writer is an outage would have no right answer.
    if pooled and not has_writing_client(stack):
        site.programs[add(site, names, "application", pooled)] = dice.choice(WORDINGS)
    elif dice.random() < 0.55:
        site.programs[add(site, names, "application", proxy_route(site, dice, WRITE_PORT))] = dice.choice(WORDINGS)
    if dice.random() < 0.55:
        site.programs[add(site, names, "reader", proxy_route(site, dice, READ_PORT))] = dice.choice(WORDINGS)


def name_backends(site: Site, dice: random.Random, names: Names) -> None:
    proxy = site.stack.proxy
    write, read = (names.neutral(), names.neutral()) if dice.random() < NEUTRAL_SHARE else (
        proxy.write_backend, next(read for write, read in stacks.BACKENDS if write == proxy.write_backend))
    has_reads = proxy.read_backend or site.named("reader")
    site.stack = replace(site.stack, proxy=replace(proxy, write_backend=write, read_backend=read if has_reads else None))


def add_other_servers(site: Site, dice: random.Random, names: Names) -> None:
    roles = [role for role in SERVER_PORTS if dice.random() < 0.55] or [dice.choice(list(SERVER_PORTS))]
    has_foreign_proxy = dice.random() < 0.4
    for role in roles:
        servers = names.pair(role) if role == "web" else [names.draw(role)]
        site.roles |= dict.fromkeys(servers, role)
        if role == "database" and dice.random() < 0.6:
            site.entrances[role] = Route(tuple(servers), SERVER_PORTS[role])
            continue
        backend = Backend(names.draw(f"{role} backend"), role, dice.choice([5432, 5002]) if role == "database" else SERVER_PORTS[role],
                          is_in_own_proxy=not has_foreign_proxy or dice.random() < 0.3)
        site.backends.append(backend)
        hosts = site.widest_route(0).hosts if backend.is_in_own_proxy else site.named("foreign-proxy") or [add(site, names, "foreign-proxy")]
        site.entrances[role] = Route((hosts[0],), backend.port)
    site.foreign_proxy_log = dice.choice(["stderr", "raw", "dated"])


def add_other_clients(site: Site, dice: random.Random, names: Names) -> None:
    if "web" in site.entrances:
        add(site, names, "visitor", site.entrances["web"])
    if route := site.entrances.get("database"):
        site.foreign_database = dice.choice(["postgres", "keycloak", "app"])
        if dice.random() < 0.55:
            route = Route((add(site, names, "foreign-pooler", route),), POOLER_PORT)
        site.programs[add(site, names, "foreign-client", route)] = dice.choice(FOREIGN_PROGRAMS)


def renamed_stack(site: Site, name: str) -> stacks.Stack:
    """The stack with the site's services. Each gets a prefix of the form that the stack's proxy had."""
    stack = site.stack
    proxy, pooler, client = (next(iter(site.named(role)), "") for role in ("proxy", "pooler", "client"))
    options = replace(stack.options, name=name, proxy=proxy, pooler=pooler, client=client,
                      others=[service for service in site.roles if service not in (proxy, pooler, client)])
    pattern = stack.prefixes[stack.options.proxy].replace(stack.options.proxy, "{}")
    prefixes = {service: pattern.format(service) if service in site.roles else stack.prefixes[service] for service in options.services}
    return replace(stack, options=options, prefixes=prefixes)
