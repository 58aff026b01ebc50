"""A seed's stack as a Compose project."""
import random
import re
import shlex
from dataclasses import replace
from pathlib import Path

from .. import configuration, printing, programs, stacks
from ..stack_lab import StackCluster, without_observer
from .layout import Layout
from .site import CALM_ETCD, GATEWAY, Site


def image(name: str) -> str:
    """The image of docker-compose.yml with that name."""
    return re.findall(rf"image: (\S*{name}:\S+)", (programs.TOP / "docker-compose.yml").read_text())[0]


def grouped(lines: list[str], seed: int) -> list[str]:
    """One container after the other, as Compose prints short logs."""
    prefixes = sorted({line.partition(" ")[0] for line in lines})
    random.Random(seed).shuffle(prefixes)
    return sorted(lines, key=lambda line: prefixes.index(line.partition(" ")[0]))


class StackSite(Site):
    images = ("pooled", "client")
    consul_images = ("full-member", "consul")

    def __init__(self, seed: int, settings: list[str], scratch: Path, stack: stacks.Stack | None = None) -> None:
        stack = stack or stacks.choose(seed)
        options = replace(stack.options, settings=stack.options.settings + CALM_ETCD + settings)
        super().__init__(Layout(options, "stack", stack.names, stack.prefixes, stack.ttl), scratch)
        self.seed, self.stack = seed, replace(stack, options=options)
        # It only supplies files and variables, and is never created.
        self.model = StackCluster(self.stack, marks_sessions=False)
        self.description, self.entrance, self.proxy_resolves = str(stack), stack.entrance, stack.proxy.resolves
        self.dcs = stack.dcs
        self.log_options = ["--timestamps"] if printing.has_timestamps(stack.order) else []

    def service(self, name: str) -> dict:
        options, prefix = self.layout.options, self.layout.prefixes[name]
        kinds = dict.fromkeys(options.dcs, self.store) | dict.fromkeys(options.members, self.member)
        kinds |= {options.proxy: self.proxy, options.pooler: self.pooler, options.client: self.client}
        return {"hostname": name} | ({} if prefix == f"{name}-1" else {"container_name": prefix}) | kinds[name](name)

    def store(self, name: str) -> dict:
        if self.dcs == "consul":
            file = self.write(f"{name}.json", stacks.consul_configuration(self.stack, name))
            # Consul keeps the servers' addresses in its data.
            return {"image": "failscope-lab/consul", "networks": {"default": {"ipv4_address": self.layout.options.address(name)}},
                    "volumes": [f"{programs.CONSUL}:/usr/local/bin/consul:ro", f"{file}:/etc/consul.json:ro", f"{self.disk(name)}:/tmp/consul"]}
        return {"image": image("etcd"), "command": ["etcd"], "environment": self.model.dcs_environment(name),
                "volumes": [f"{self.disk(name)}:/var/lib/etcd"]}

    def member(self, name: str) -> dict:
        file = self.write("patroni.yml", configuration.patroni(self.model.conf("patroni.yml"), self.model.settings, None))
        volumes = [f"{file}:/etc/patroni.yml:ro", f"{self.disk(name)}:/var/lib/postgresql"]
        service = {"image": image("member"), "environment": self.model.member_environment(name), "volumes": volumes,
                   "depends_on": self.layout.options.dcs}
        if self.stack.pooler == "members":
            service |= {"image": "failscope-lab/pooled", "volumes": volumes + self.pooler(name)["volumes"],
                        "command": ["sh", "-c", "pgbouncer /etc/pgbouncer/pgbouncer.ini & exec patroni /etc/patroni.yml"]}
        return service | ({"image": "failscope-lab/full-member"} if self.dcs == "consul" else {})

    def proxy(self, name: str) -> dict:
        command = ["haproxy", "-W", "-db", "-f", "/etc/haproxy/haproxy.cfg"]
        if self.stack.proxy.log == "none":
            command = ["sh", "-c", f"exec {shlex.join(command)} >/dev/null 2>&1"]
        return {"image": image("haproxy"), "command": command, "depends_on": self.layout.options.members,
                "volumes": [f"{self.write('haproxy.cfg', self.model.proxy_configuration())}:/etc/haproxy/haproxy.cfg:ro"]}

    def pooler(self, name: str) -> dict:
        files = {"pgbouncer.ini": self.model.pooler_configuration(), "userlist.txt": self.model.pooler_users()}
        return {"image": image("pooler"), "depends_on": [self.layout.options.proxy],
                "volumes": [f"{self.write(file, text)}:/etc/pgbouncer/{file}:ro" for file, text in files.items()]}

    def client(self, name: str) -> dict:
        command, volumes = stacks.CLIENTS[self.stack.client].command, [f"{programs.TOP / 'lab/clients'}:/clients:ro"]
        if self.stack.client_file:
            command += " >>/output"
            volumes.append(f"{self.write(self.stack.client_file, '', 0o666)}:/output")
        return {"image": "failscope-lab/client", "command": ["sh", "-c", f"exec {command} 2>&1"], "working_dir": "/clients",
                "environment": self.model.client_environment(), "volumes": volumes, "depends_on": [self.entrance[0]]}

    def launch(self) -> None:
        """Without health checks, so that any member may become the first primary."""
        options = self.layout.options
        self.create({name: self.service(name) for name in options.services})
        self.docker("compose", "start", *(name for name in options.services if name != options.client or not self.stack.client_waits))

    def prepare_database(self, primary: str) -> None:
        self.add_probe(primary)
        if (client := stacks.CLIENTS.get(self.stack.client)) and client.definition:
            self.sql(primary, client.definition)

    def begin_work(self) -> None:
        if self.layout.options.client:
            self.control("start", self.layout.options.client)
        if self.stack.order.startswith("follow"):
            self.background(["docker", "compose", "logs", "--follow", "--no-color", *self.log_options], self.scratch / "followed.log")

    def logs(self) -> dict[str, str]:
        followed, file = self.scratch / "followed.log", self.stack.client_file
        text = followed.read_bytes().decode(errors="replace") if followed.exists() else super().logs()["compose.log"]
        lines = [line + "\n" for line in text.split("\n")[:-1] if without_observer(line, GATEWAY) is not None]
        if self.stack.order.startswith("grouped"):
            lines = grouped(lines, self.seed)
        return {"compose.log": "".join(lines)} | ({file: (self.home / file).read_text()} if file else {})
