"""The sites of heal, adapted to a case."""
import hashlib
import subprocess
from dataclasses import replace
from pathlib import Path

from .. import stacks
from ..heal.host_site import HostSite
from ..heal.site import Site
from ..heal.stack_site import StackSite
from .cases import Case
from .loopback_site import LoopbackSite

DATA = "/var/lib/postgresql/data"


def stack_for(seed: int, case: Case) -> stacks.Stack:
    """The seed's stack with the case's client, and with a single etcd, which saves CPU time."""
    stack = stacks.choose(seed)
    options = replace(stack.options, dcs=stack.options.dcs[:1], client="shop" if case.has_client else "")
    # The count from the log needs PostgreSQL's line about the last replayed commit.
    server_log = "stdout" if case.has_client else stack.server_log
    return replace(stack, options=options, prefixes=stack.prefixes | {"shop": "shop-1"}, client="psycopg-logging",
                   client_file=None, client_waits=True, server_log=server_log)


class ComposeSite(StackSite):
    def __init__(self, seed: int, case: Case, scratch: Path) -> None:
        super().__init__(seed, case.settings, scratch, stack_for(seed, case))
        self.data_volumes = ["/var/lib/postgresql"] if case.place == "volume" else []

    def member(self, name: str) -> dict:
        service = super().member(name)
        service["volumes"].remove(f"{self.disk(name)}:/var/lib/postgresql")
        service["volumes"] += self.data_volumes
        return service

    def client(self, name: str) -> dict:
        return super().client(name) | {"command": ["/usr/bin/python3", "-u", "orders.py"]}


def make(seed: int, case: Case, scratch: Path) -> Site:
    if case.is_compose:
        return ComposeSite(seed, case, scratch)
    if case.place == "hosts":
        return HostSite(seed, case.settings, scratch, stack_for(seed, case))
    return LoopbackSite(case.settings, scratch)


def copy_data(site: Site, member: str) -> Path:
    copy = site.scratch / "copy"
    if isinstance(site, ComposeSite):
        site.docker("cp", f"{site.layout.container(member)}:{DATA}", str(copy))
    else:
        subprocess.run(["cp", "--archive", site.disk(member) / "data", copy], check=True)
    return copy


def remove_data(site: Site, member: str) -> None:
    """Patroni rebuilds a stopped member that it finds without data."""
    data = (site.volume(member) if isinstance(site, ComposeSite) else site.disk(member)) / "data"
    subprocess.run(["find", data, "-mindepth", "1", "-delete"], check=True)


def inventory(site: Site, member: str) -> dict[str, list[str]]:
    """What reading a stopped container must leave as it was. The archive has the files' owners, modes and times too."""
    archive = subprocess.check_output(["docker", "cp", f"{site.layout.container(member)}:{DATA}", "-"], env=site.environment)
    listings = {"containers": ["ps", "--all", "--format", "{{.Names}} {{.State}}"], "volumes": ["volume", "ls", "--quiet"],
                "images": ["images", "--all", "--quiet"]}
    return {"data": [hashlib.sha256(archive).hexdigest()]} | {name: sorted(site.docker(*words).splitlines()) for name, words in listings.items()}
