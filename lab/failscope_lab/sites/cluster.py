"""The boxes of a site: those of its stack, a second proxy, more clients, and the other applications."""
import shutil
import signal
from contextlib import suppress
from pathlib import Path

from .. import programs, stacks
from ..box import Box
from ..cluster import LAB
from ..stack_lab import StackCluster
from . import settings
from .layout import Route, Site

HAPROXY = ["/usr/sbin/haproxy", "-W", "-db", "-f", "/etc/haproxy/haproxy.cfg"]
SCRIPTS = {"application": "quiet.py", "reader": "reader.py", "visitor": "visitor.py"}


class SiteCluster(StackCluster):
    def __init__(self, site: Site) -> None:
        super().__init__(site.stack)
        self.site = site

    def create(self) -> None:
        super().create()
        if self.site.virtual_host:
            self.names.addresses[self.site.virtual_host] = settings.virtual_address(self.site)

    def address(self, host: str) -> str:
        return settings.virtual_address(self.site) if host == self.site.virtual_host else super().address(host)

    def proxy_configuration(self) -> str:
        return settings.own_proxy(self.site)

    def pooler_configuration(self) -> str:
        return self.pooler_for(self.site.routes[self.options.pooler], "postgres") if self.options.pooler else super().pooler_configuration()

    def pooler_for(self, route: Route, database: str) -> str:
        return self.conf("pgbouncer.ini").replace("postgres = host=haproxy port=5432 dbname=postgres",
                                                  f"{database} = host={route.hosts[0]} port={route.port} dbname={database}")

    def make_box(self, service: str) -> Box:
        role = self.site.roles.get(service)
        if role is None or role in ("pooler", "client"):
            return super().make_box(service)
        box = Box(service, self.network, self.journal, [], {}, [(self.state / service / "tmp", "/tmp")], self.state / service / "etc")
        equip = {"proxy": self.equip_proxy, "foreign-proxy": self.equip_foreign_proxy, "foreign-pooler": self.equip_foreign_pooler,
                 "database": self.equip_database, "web": self.equip_web, "cache": self.equip_cache}.get(role, self.equip_client)
        equip(box)
        return box

    def equip_haproxy(self, box: Box, configuration: str) -> None:
        put(box.etc / "haproxy/haproxy.cfg", configuration)
        box.mounts.append((self.folder(box.service, "haproxy"), "/var/lib/haproxy"))
        box.command, box.user = HAPROXY, "root"

    def equip_proxy(self, box: Box) -> None:
        self.equip_haproxy(box, self.proxy_configuration())
        if self.stack.proxy.log == "none":
            box.command = ["sh", "-c", 'exec "$@" >/dev/null 2>&1', "sh", *box.command]
        if self.site.virtual_host:
            put(box.etc / "keepalived/keepalived.conf", settings.keepalived(self.site, self.conf("site/keepalived.conf"), box.service))
            put(box.etc / "with-keepalived.sh", self.conf("site/with-keepalived.sh"))
            box.command = ["bash", "/etc/with-keepalived.sh", *box.command]

    def equip_foreign_proxy(self, box: Box) -> None:
        self.equip_haproxy(box, settings.foreign_proxy(self.site))

    def equip_foreign_pooler(self, box: Box) -> None:
        put(box.etc / "pgbouncer/pgbouncer.ini", self.pooler_for(self.site.routes[box.service], self.site.foreign_database))
        put(box.etc / "pgbouncer/userlist.txt", self.conf("userlist.txt"))
        box.command = ["/usr/sbin/pgbouncer", "/etc/pgbouncer/pgbouncer.ini"]

    def equip_database(self, box: Box) -> None:
        (client,) = self.site.named("foreign-client")
        put(box.etc / "plain-postgres.sh", self.conf("site/plain-postgres.sh"))
        box.mounts += [(self.folder(box.service, "database"), "/var/lib/postgresql"), (self.folder(box.service, "socket"), "/var/run/postgresql")]
        box.command = ["bash", "/etc/plain-postgres.sh", programs.postgres_directory(self.options.postgres), self.site.foreign_database,
                       stacks.CLIENTS[self.site.programs[client]].definition]
        box.environment = {"PASSWORD": super().client_environment()["PGPASSWORD"], "LC_ALL": "C.UTF-8"}

    def equip_web(self, box: Box) -> None:
        put(box.etc / "nginx/nginx.conf", self.conf("site/nginx.conf"))
        # Only root may reopen the pipe of stdout.
        box.command, box.user = [programs.NGINX, "-e", "stderr"], "root"

    def equip_cache(self, box: Box) -> None:
        box.command = [programs.REDIS, "--protected-mode", "no", "--dir", "/tmp"]

    def equip_client(self, box: Box) -> None:
        site, role = self.site, self.site.roles[box.service]
        shutil.copytree(LAB / "clients", box.etc / "clients")
        box.environment = super().client_environment() | route_environment(site.routes[box.service]) | {"TZ": "UTC"}
        if role == "foreign-client":
            command = stacks.CLIENTS[site.programs[box.service]].command
            box.environment["PGDATABASE"] = site.foreign_database
        else:
            argument = site.routes[box.service] if role == "visitor" else site.programs[box.service]
            command = f"{programs.SYSTEM_PYTHON} -u {SCRIPTS[role]} {argument}"
        if role == "application" and "cache" in site.entrances:
            box.environment["CACHE"] = str(site.entrances["cache"])
        box.command = ["sh", "-c", f"cd /etc/clients && exec {command} 2>&1"]

    def client_environment(self) -> dict[str, str]:
        route = self.site.routes[self.options.client]
        reads = self.site.widest_route(stacks.READ_PORT) if self.stack.proxy.read_backend else route
        return super().client_environment() | route_environment(route) | {"READ_HOST": ",".join(reads.hosts), "READ_PORT": str(reads.port)}

    def stop(self, service: str, grace: float = 10) -> None:
        if self.site.roles.get(service) == "database":
            # The stop signal of PostgreSQL's image; SIGTERM would wait for the clients.
            self.boxes[service].signal(signal.SIGINT)
        with suppress(ProcessLookupError):
            super().stop(service, grace)

    def left(self, service: str, code: int) -> None:
        if self.site.virtual_host and service in self.site.proxies:
            # A container's addresses end with it, whereas a box keeps its namespace.
            self.network.inside(service, "ip", "address", "delete", f"{settings.virtual_address(self.site)}/32", "dev", "eth0", check=False)
        super().left(service, code)

    def successes(self, client: str) -> list[float]:
        """From the ledger of the application or the reader, which is no part of its log."""
        path = self.state / client / "tmp/successes"
        return [float(line) for line in path.read_text().split()] if path.exists() else []


def put(path: Path, text: str) -> None:
    path.parent.mkdir(exist_ok=True)
    path.write_text(text)


def route_environment(route: Route) -> dict[str, str]:
    return {"PGHOST": ",".join(route.hosts), "PGPORT": str(route.port),
            "JDBC_URL": f"jdbc:postgresql://{','.join(f'{host}:{route.port}' for host in route.hosts)}/postgres"}
