"""The stack that a seed chooses; weights that add up to 20, 21 or 24 are counts among 24 public Compose projects."""
import json
import random
from dataclasses import dataclass, replace
from typing import TypeVar

from . import printing, programs
from .options import Options

Choice = TypeVar("Choice")
# The lines of haproxy.cfg, by the title of their section.
Sections = dict[str, list[str]]


@dataclass(frozen=True)
class Client:
    """A program of lab/clients; without a table it only reads."""

    command: str
    table: str | None
    column: str = "created_at"
    logs_successes: bool = True
    is_dated: bool = True

    @property
    def definition(self) -> str | None:
        """Of its table; pgbench makes its own."""
        if not self.table or self.table.startswith("pgbench"):
            return None
        return f"CREATE TABLE {self.table} (id serial, note text, created_at timestamptz DEFAULT clock_timestamp())"


JAVA = f"java -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp {':'.join(programs.JARS)}"
IMPATIENT_CLIENTS = {f"impatient-{wording}": Client(f"{programs.SYSTEM_PYTHON} -u impatient.py {wording}", "readings")
                     for wording in ("terse", "prose", "logfmt", "rows")}
TOTALS_CLIENTS = {f"totals-{wording}": Client(f"{programs.SYSTEM_PYTHON} -u totals.py {wording}", "samples", logs_successes=False)
                  for wording in ("counters", "prose")}
CLIENTS = {
    **IMPATIENT_CLIENTS,
    **TOTALS_CLIENTS,
    "psql-ok-failed": Client("bash heartbeat.sh", "heartbeat"),
    "psql-below-date": Client("bash loop.sh", "test"),
    "psql-ticks": Client("bash ticks.sh", "ha_test"),
    "pgbench": Client("bash bench.sh", "pgbench_history", "mtime", is_dated=False),
    "pgbench-epoch": Client("bash bench.sh --progress-timestamp", "pgbench_history", "mtime"),
    "pgbench-reads": Client("bash bench.sh --select-only", None, is_dated=False),
    "psycopg-logging": Client(f"{programs.SYSTEM_PYTHON} -u writer.py", "events"),
    "psycopg-json": Client(f"{programs.SYSTEM_PYTHON} -u canary.py", "canary"),
    "psycopg-csv": Client(f"{programs.SYSTEM_PYTHON} -u canary.py --csv", "canary"),
    "jdbc-hikari": Client(f"{JAVA} OrderService.java", "orders", logs_successes=False),
    "jdbc-plain": Client(f"{JAVA} BillingJob.java", "invoices", logs_successes=False),
}
CLIENT_WEIGHTS = {"": 8, "psql-ok-failed": 2, "psql-below-date": 1.5, "psql-ticks": 1.5, "pgbench": 1.5, "pgbench-epoch": 1.5,
                  "pgbench-reads": 2, "psycopg-logging": 2, "psycopg-json": 0.5, "psycopg-csv": 0.5, "jdbc-hikari": 2, "jdbc-plain": 1}
# The services of lab/clients/neighbour.py.
NEIGHBOURS = ["uploader", "indexer", "consumer"]
SERVICES = {"patroni{}": 10, "patroni-{}": 3, "patroni-node{}": 2, "pg{}": 2, "pg-{}": 1, "pgnode0{}": 2, "db{}": 2, "postgres-{}": 2}
BACKENDS = {("primary", "replicas"): 5, ("master", "replica"): 3, ("postgres_write", "postgres_read"): 4, ("pg_rw", "pg_ro"): 2,
            ("postgres", "standbys"): 4, ("production", "standby"): 2, ("pg_5000", "pg_5001"): 1}
# ttl, loop_wait and retry_timeout, within Patroni's rule.
TIMINGS = {(30, 10, 10): 4, (20, 4, 7): 1, (40, 10, 10): 1}
# One release of each major version.
PATRONI_VERSIONS = ["3.3.11", "4.1.6", Options.patroni]
WRITE_PORT, READ_PORT, POOLER_PORT = 5000, 5001, 6432
# Lower seeds keep the stacks and faults with which they were recorded.
FIRST_VARIED_SEED = 10_000
# PostgreSQL's log_directory, relative to the data directory. pg_rewind and pg_basebackup copy what lies within that.
LOG_DIRECTORIES = {"files": "../pg_log", "data": "log"}
PROXY_LOGS = {
    "raw": "log stdout format raw local0",
    "dated": "log stdout format local local0",
    # Not /dev/log, which a box shares with the machine. HAProxy's complaint does not name the path.
    "missing-socket": "log /var/lib/haproxy/dev/log local0",
}


@dataclass(frozen=True)
class Proxy:
    log: str
    write_backend: str
    read_backend: str | None
    servers: dict[str, str]
    method: str
    resolves: bool
    logs_sessions: bool
    check: str = "httpchk"


@dataclass(frozen=True)
class Stack:
    """`names` are Patroni's and `prefixes` are Compose's, both by service."""

    options: Options
    ttl: int
    names: dict[str, str]
    prefixes: dict[str, str]
    server_log: str
    proxy: Proxy
    pooler: str
    client: str
    client_file: str | None
    client_zone: str
    client_waits: bool
    order: str
    patroni_log: str = "stdout"
    is_supervised: bool = False
    dcs: str = "etcd"
    consul_log_level: str = "INFO"

    @property
    def entrance(self) -> tuple[str, int]:
        return (self.options.pooler, POOLER_PORT) if self.options.pooler else (self.options.proxy, WRITE_PORT)

    def __str__(self) -> str:
        first = self.options.members[0]
        client = f"{self.client} in {self.client_file or 'the stream'} ({self.client_zone})" if self.client else "no client"
        traits = {"supervisord": self.is_supervised, "Patroni log files": self.patroni_log == "files",
                  "tcp-check": self.proxy.check == "tcp-check", "resolvers": self.proxy.resolves,
                  "Consul debug log": self.consul_log_level == "DEBUG", f"neighbour {self.options.neighbour}": self.options.neighbour}
        return (f"{len(self.names)} members ({self.names[first]} as {self.prefixes[first]}), Patroni {self.options.patroni}, "
                f"{len(self.options.dcs)} {self.dcs}, "
                f"server log {self.server_log}, proxy log {self.proxy.log}{', read backend' if self.proxy.read_backend else ''}, "
                f"pooler {self.pooler}, {client}, {self.order}" + "".join(f", {trait}" for trait, has in traits.items() if has))


def weighted(dice: random.Random, weights: dict[Choice, int] | dict[Choice, float]) -> Choice:
    return dice.choices(list(weights), list(weights.values()))[0]


def numbered(pattern: str, services: list[str]) -> dict[str, str]:
    return {service: pattern.format(number, service=service) for number, service in enumerate(services, 1)}


def choose(seed: int) -> Stack:
    dice = random.Random(f"stack {seed}")
    pattern, client = weighted(dice, SERVICES), weighted(dice, CLIENT_WEIGHTS)
    pooler = weighted(dice, {"none": 20, "before": 3, "members": 1})
    ttl, loop_wait, retry_timeout = weighted(dice, TIMINGS)
    options = Options(
        name=f"chaos{seed}", scope=dice.choice(["postgres", "pg-cluster", "demo", "main"]),
        members=[pattern.format(number + 1) for number in range(dice.choice([2, 3, 3]))],
        dcs=weighted(dice, {"etcd": 6, "etcd1 etcd2 etcd3": 11, "etcd-0 etcd-1 etcd-2": 3}).split(),
        proxy=weighted(dice, {"haproxy": 4, "lb": 1}), pooler="pgbouncer" if pooler == "before" else "",
        client=dice.choice(["app", "client", "tester", "worker", "pg-client"]) if client else "",
        settings=[f"ttl={ttl}", f"loop_wait={loop_wait}", f"retry_timeout={retry_timeout}"])
    names, prefixes = choose_names(dice, options)
    is_file = bool(client) and dice.random() < 0.4
    return Stack(
        options, ttl, names, prefixes, server_log=weighted(dice, {"stdout": 16, "files": 8}),
        proxy=choose_proxy(dice, options.members), pooler=pooler, client=client,
        client_file=dice.choice(["failover-test.log", "output.txt", "run1.log"]) if is_file else None,
        client_zone=weighted(dice, {"UTC": 2 if is_file else 12, "Europe/Berlin": 1, "America/New_York": 1, "Asia/Kolkata": 1}),
        client_waits=is_file or dice.random() < 0.5, order=weighted(dice, printing.ORDERS))


def choose_varied(seed: int) -> Stack:
    """The stack of `choose` with the traits that only `chaos` can run. They are drawn often, so that a few runs combine them."""
    stack = choose(seed)
    if seed < FIRST_VARIED_SEED:
        return stack
    # Each variation has its own dice, so that adding one does not change a seed's other draws.
    for name, vary in (("traits", vary_setup), ("totals", vary_client), ("neighbour", vary_neighbour), ("dcs", vary_dcs)):
        stack = vary(stack, random.Random(f"{name} {seed}"))
    return stack


def with_patroni(stack: Stack, seed: int, version: str | None) -> Stack:
    """Without a version, the seed draws one, with dice of its own."""
    return replace(stack, options=replace(stack.options, patroni=version or random.Random(f"patroni {seed}").choice(PATRONI_VERSIONS)))


def vary_setup(stack: Stack, dice: random.Random) -> Stack:
    proxy = replace(stack.proxy, check=weighted(dice, {"httpchk": 3, "tcp-check": 2}), resolves=dice.random() < 0.5,
                    log=weighted(dice, {stack.proxy.log: 2, "missing-socket": 1}))
    return replace(
        stack, proxy=proxy, is_supervised=dice.random() < 0.4, patroni_log=weighted(dice, {"stdout": 2, "files": 1}),
        server_log=weighted(dice, {stack.server_log: 2, "data": 1}),
        client=dice.choice(list(IMPATIENT_CLIENTS)) if stack.client and dice.random() < 0.6 else stack.client)


def vary_client(stack: Stack, dice: random.Random) -> Stack:
    return replace(stack, client=dice.choice(list(TOTALS_CLIENTS))) if stack.client and dice.random() < 0.3 else stack


def vary_neighbour(stack: Stack, dice: random.Random) -> Stack:
    if dice.random() >= 0.4:
        return stack
    return with_services(stack, replace(stack.options, neighbour=dice.choice(NEIGHBOURS)))


def vary_dcs(stack: Stack, dice: random.Random) -> Stack:
    if dice.random() >= 0.3:
        return stack
    return replace(with_consul(stack), consul_log_level=dice.choice(["INFO", "DEBUG"]))


def with_consul(stack: Stack) -> Stack:
    options = replace(stack.options, dcs=[service.replace("etcd", "consul") for service in stack.options.dcs])
    return replace(with_services(stack, options), dcs="consul")


def with_services(stack: Stack, options: Options) -> Stack:
    """A new service gets a prefix of the same form as the proxy's."""
    pattern = stack.prefixes[options.proxy].replace(options.proxy, "{}")
    prefixes = {service: stack.prefixes.get(service, pattern.format(service)) for service in options.services}
    return replace(stack, options=options, prefixes=prefixes)


def choose_names(dice: random.Random, options: Options) -> tuple[dict[str, str], dict[str, str]]:
    prefix = weighted(dice, {"{service}": 12, "{service}-1": 5, "demo-{service}": 4, "shop-{service}": 3})
    prefixes = numbered(prefix, options.services)
    if prefix == "shop-{service}":
        prefixes |= numbered("shop-pg-{}", options.members)
    name = "{service}" if prefix == "{service}" else weighted(dice, {"{service}": 4, "node{}": 1, "postgresql{}": 1})
    return numbered(name, options.members), prefixes


def choose_proxy(dice: random.Random, members: list[str]) -> Proxy:
    write, read = weighted(dice, BACKENDS)
    return Proxy(log=weighted(dice, {"stderr": 13, "raw": 6, "none": 2, "dated": 1}),
                 write_backend=write, read_backend=read if dice.random() < 13 / 21 else None,
                 servers=numbered(weighted(dice, {"{service}": 16, "postgresql_{service}_5432": 2, "srv{}": 3}), members),
                 method=weighted(dice, {"OPTIONS": 2, "GET": 1}), resolves=dice.random() < 0.3, logs_sessions=dice.random() < 0.5)


def consul_configuration(stack: Stack, service: str) -> str:
    servers = stack.options.dcs
    return json.dumps({
        "server": True, "bootstrap_expect": len(servers), "retry_join": [other for other in servers if other != service],
        "retry_interval": "2s", "bind_addr": stack.options.address(service), "client_addr": "0.0.0.0",
        # A box keeps its /tmp when it is restarted.
        "data_dir": "/tmp/consul", "log_level": stack.consul_log_level, "disable_update_check": True})


def consul_of(options: Options, member: str) -> str:
    """Patroni takes only one address for Consul, so the members are spread over the servers."""
    return options.dcs[options.members.index(member) % len(options.dcs)]


def health_check(proxy: Proxy, role: str) -> list[str]:
    if proxy.check == "tcp-check":
        return ["option tcp-check", rf'tcp-check send "GET /{role} HTTP/1.0\r\n\r\n"', 'tcp-check expect string "200 OK"']
    return [f"option httpchk {proxy.method} /{role}", "http-check expect status 200"]


def common_sections(proxy: Proxy) -> Sections:
    # Without a `log` line, HAProxy in the foreground still warns on stderr.
    log = PROXY_LOGS.get(proxy.log, "")
    sections = {"global": ["maxconn 100", log],
                "defaults": ["mode tcp", "retries 2", "timeout connect 4s", "timeout check 5s", "timeout client 30m", "timeout server 30m"]}
    if log:
        sections["defaults"] += ["log global", "option tcplog" if proxy.logs_sessions else ""]
    if proxy.resolves:
        sections["resolvers docker"] = ["parse-resolv-conf"]
    return sections


def server_defaults(proxy: Proxy) -> str:
    return "default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions init-addr libc,none" + (
        " resolvers docker" if proxy.resolves else "")


def haproxy_sections(stack: Stack) -> Sections:
    proxy, sections = stack.proxy, common_sections(stack.proxy)
    target = POOLER_PORT if stack.pooler == "members" else 5432
    for backend, port, role in ((proxy.write_backend, WRITE_PORT, "primary"), (proxy.read_backend, READ_PORT, "replica")):
        if backend:
            sections[f"listen {backend}"] = [
                f"bind *:{port}", *health_check(proxy, role), server_defaults(proxy),
                *(f"server {name} {service}:{target} check port 8008" for service, name in proxy.servers.items())]
    return sections


def haproxy_configuration(stack: Stack) -> str:
    return haproxy_text(haproxy_sections(stack))


def haproxy_text(sections: Sections) -> str:
    return "".join(f"{title}\n" + "".join(f"    {line}\n" for line in lines if line) for title, lines in sections.items())
