"""A running site."""
import time

from .. import stacks
from ..stack_lab import StackLab
from . import settings
from .cluster import SiteCluster
from .layout import SERVER_PORTS, Site

APPLICATION_TABLE = stacks.Client("", "purchases")
# HAProxy routes reads to a standby after two checks.
ROUTING_TIME = 6.0


class SiteLab(StackLab):
    def __init__(self, site: Site) -> None:
        super().__init__(site.stack, SiteCluster(site))
        self.site = site
        self.late_clients = site.named("application", "reader", "foreign-client", "visitor")

    def up(self, wait: bool = True) -> None:
        super().up()
        self.idle(ROUTING_TIME)
        for client in self.late_clients:
            self.cluster.start(client)
        self.until(lambda: all(map(self.cluster.successes, self.site.named("application", "reader"))), "success of every client")
        self.until(lambda: all(any(event["key"] == "ok" for event in writes) for writes in self.writes().values()), "write on every route")
        if ended := self.stopped():
            raise RuntimeError(f"{ended[0]} ended by itself")
        self.ready = time.time()
        if self.site.begins_late:
            self.removals += [[self.ready, service, "since"] for service in self.options.services
                              if service != self.options.client or not self.stack.client_file]

    def probe_plan(self) -> dict:
        site, cluster = self.site, self.cluster
        address = {"address": settings.virtual_address(site), "namespaces": {proxy: cluster.network.path(proxy) for proxy in site.proxies}}
        return {"probes": [], "virtual_address": address if site.virtual_host else None,
                "routes": {str(route): [[cluster.address(host), route.port] for host in route.hosts] for route in site.write_routes}}

    def first_services(self) -> list[str]:
        """A proxy without resolvers looks its servers up only when it starts."""
        servers = self.site.named(*SERVER_PORTS)
        return servers + [service for service in super().first_services() if service not in servers + self.late_clients]

    def prepare_database(self, member: str) -> None:
        super().prepare_database(member)
        self.sql(member, APPLICATION_TABLE.definition)

    def services_at(self, place: str) -> list[str]:
        if place == "entrance":
            return self.site.named("proxy", "pooler")
        if place == "holder":
            return self.holders()[-1][1]
        return self.site.named(place) or super().services_at(place)

    def writes(self) -> dict[str, list[dict]]:
        """The observer's attempts, by route."""
        events = self.view.select("write")
        return {route: [event for event in events if event["value"]["route"] == route] for route in map(str, self.site.write_routes)}

    def holders(self) -> list[list]:
        """Each change of the proxies that hold the virtual address, after its time."""
        return [[event["t"], event["value"]["holders"]] for event in self.view.select("address")]
