"""A stack on a Docker engine of its own, as the faults, the observer and the driver need it."""
import json
import os
import re
import socket
import subprocess
import time
from abc import ABC, abstractmethod
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass
from pathlib import Path

from .. import cluster, network, stacks, wire
from ..options import Options
from .engine import Engine
from .layout import Layout

# With its default timers, an idle etcd takes half of a stack's CPU time.
CALM_ETCD = ["etcd.ETCD_HEARTBEAT_INTERVAL=300", "etcd.ETCD_ELECTION_TIMEOUT=1500", "etcd.ETCD_BACKEND_BATCH_INTERVAL=1s"]
# Docker gives a container a chosen address only in a subnet that was named.
NETWORKS = {"default": {"ipam": {"config": [{"subnet": f"{Options.subnet}.0/24"}]}}}
GATEWAY = f"{Options.subnet}.1"
REFRESH = 1.0


@dataclass(frozen=True)
class Container:
    status: str = "absent"
    pid: int | None = None
    address: str | None = None
    names: tuple[str, ...] = ()


class Site(ABC):
    description: str
    # Targets of lab/Dockerfile, besides those of docker-compose.yml.
    images: tuple[str, ...] = ()
    lacking_faults: tuple[str, ...] = ()
    # These would act on the machine that runs the lab.
    foreign_programs = ("sudo", "systemctl", "kubectl", "ssh")
    patroni_file = "/etc/patroni.yml"
    proxy_resolves = True
    dcs = "etcd"
    # The arguments of failscope for the first screen; without them, it reads the pipe.
    first_question: list[str] | None = None

    def __init__(self, layout: Layout, scratch: Path) -> None:
        self.layout, self.scratch, self.home = layout, scratch, scratch / layout.project
        self.engine, self.network = Engine(scratch / "engine"), f"{layout.project}_default"
        self.entrance, self.login = (layout.options.pooler, stacks.POOLER_PORT), ("postgres", cluster.PASSWORDS["LAB_SUPERUSER_PASSWORD"])
        self.log_options: list[str] = []
        self.cuts: dict[str, list[str]] = {}
        # For a cut that spares all but one port of the others.
        self.cut_ports: dict[str, int | None] = {}
        self.containers = dict.fromkeys(layout.options.services, Container())
        self.last_addresses: dict[str, str] = {}
        self.volumes: dict[str, Path] = {}
        self.proxy_processes: list[int] = []
        self.proxy_addresses: set[str | None] = set()
        self.refreshed = 0.0
        self.undoing = ExitStack()

    @abstractmethod
    def launch(self) -> None: ...

    def prepare_database(self, primary: str) -> None:
        """Called when there is a first primary."""
        return

    def begin_work(self) -> None:
        """Called when the observer's first write has worked."""
        return

    def up(self) -> None:
        self.scratch.chmod(0o755)
        self.home.mkdir()
        for name in self.foreign_programs:
            self.write(f"../bin/{name}", f"#!/bin/sh\necho 'lab: {name} does not reach this stack' >&2\nexit 127\n", 0o755)
        # The engine sees only what was mounted before its start.
        options = self.layout.options
        for disk in map(self.disk, [] if "full-disk" in self.lacking_faults else options.dcs + options.members):
            disk.mkdir(parents=True)
            subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={options.data_megabytes}m,mode=777", "failscope-lab", disk], check=True)
            self.undoing.callback(subprocess.call, ["umount", "--lazy", str(disk)])
        self.undoing.callback(self.engine.stop)
        self.engine.start()
        self.launch()
        self.refresh()

    def down(self) -> None:
        self.containers = dict.fromkeys(self.containers, Container())
        self.undoing.close()

    def disk(self, service: str) -> Path:
        return self.scratch / "disks" / service

    def write(self, name: str, text: str, mode: int = 0o644) -> Path:
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(mode)
        return path

    def create(self, services: dict[str, dict]) -> None:
        self.write("compose.yaml", json.dumps({"services": services, "networks": NETWORKS}, indent=1))
        self.docker("compose", "create")

    def add_probe(self, primary: str) -> None:
        """Gives the observer an account of which PostgreSQL logs nothing."""
        self.login = ("probe", cluster.PROBE_PASSWORD)
        self.sql(primary, f"CREATE ROLE probe LOGIN PASSWORD '{cluster.PROBE_PASSWORD}'; ALTER ROLE probe SET log_min_messages = panic")

    @property
    def environment(self) -> dict[str, str]:
        """All variables of the operator's shell."""
        return self.engine.variables | {"HOME": str(self.home), "PATH": f"{self.scratch}/bin:{os.environ['PATH']}"}

    @property
    def enclosure(self) -> list[str]:
        """Precedes a command, so that a name from the log cannot lead to a host outside the lab."""
        return ["nsenter", f"--net={self.engine.network_namespace}"]

    @property
    def terminal(self) -> list[str]:
        """Precedes a pasted command."""
        return self.enclosure

    def docker(self, *words: str) -> str:
        if not self.engine.variables:
            raise RuntimeError("the engine has not started")
        run = subprocess.run(["docker", *words], cwd=self.home, env=self.engine.variables | {"PATH": os.environ["PATH"]},
                             stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=900)
        if run.returncode:
            raise RuntimeError(f"docker {' '.join(words)}: {run.stderr.strip()[-500:]}")
        return run.stdout

    def background(self, command: list[str], output: Path) -> subprocess.Popen[bytes]:
        with open(output, "wb") as file:
            process = subprocess.Popen([*self.enclosure, *command], cwd=self.home, env=self.environment, stdin=subprocess.DEVNULL,
                                       stdout=file, stderr=subprocess.DEVNULL)
        self.undoing.callback(process.wait)
        self.undoing.callback(process.kill)
        return process

    def refresh(self) -> None:
        options, containers = self.layout.options, dict.fromkeys(self.containers, Container())
        for service in containers:
            if entry := self.engine.inspect(self.layout.container(service)):
                state, link = entry["State"], entry["NetworkSettings"]["Networks"].get(self.network, {})
                names = (self.layout.container(service), *(link.get("Aliases") or []))
                containers[service] = Container(state["Status"], state["Pid"], link.get("IPAddress"), names)
                for mount in entry["Mounts"]:
                    if mount["Destination"] == "/var/lib/postgresql":
                        self.volumes[service] = Path(mount["Source"])
        has_changed = containers != self.containers
        self.containers, self.refreshed = containers, time.monotonic()
        self.last_addresses |= {service: container.address for service, container in containers.items() if container.address}
        # A container that starts gets a new network namespace, and perhaps another address.
        if has_changed and self.cuts:
            self.apply_cuts()
        # HAProxy looks names up when it starts or reloads, and both give it a new worker.
        workers = self.processes(options.proxy, "haproxy")
        if self.proxy_resolves or set(workers) - set(self.proxy_processes):
            self.proxy_processes, self.proxy_addresses = workers, set(map(self.address, options.members))

    def idle(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            time.sleep(min(left, 0.5))
            if time.monotonic() - self.refreshed > REFRESH:
                self.refresh()

    def control(self, verb: str, service: str) -> None:
        """As `docker VERB CONTAINER`."""
        self.docker(verb, self.layout.container(service))
        self.refresh()

    def execute(self, service: str, *command: str) -> str:
        return self.docker("exec", self.layout.container(service), *command)

    def patronictl(self, member: str, *words: str) -> None:
        self.execute(member, "patronictl", "-c", self.patroni_file, *words)

    def status(self, service: str) -> str:
        """As Docker's `.State.Status`."""
        return self.containers[service].status

    def may_serve(self, member: str) -> bool:
        """Whether its PostgreSQL is worth asking."""
        return self.status(member) == "running"

    def address(self, service: str) -> str | None:
        return self.containers[service].address

    def network_namespace(self, service: str) -> str | None:
        return f"/proc/{pid}/ns/net" if (pid := self.containers[service].pid) else None

    def volume(self, member: str) -> Path:
        return self.volumes[member]

    def server_socket(self, member: str) -> Path:
        return Path(f"/proc/{self.containers[member].pid}/root/run/postgresql/.s.PGSQL.5432")

    def logs(self) -> dict[str, str]:
        """Texts by file name, that of Compose first."""
        return {"compose.log": self.docker("compose", "logs", "--no-color", *self.log_options)}

    def until(self, condition: Callable[[], object], patience: float) -> bool:
        deadline = time.monotonic() + patience
        while not condition():
            if time.monotonic() > deadline:
                return False
            self.idle(0.5)
        return True

    def connect(self, service: str, port: int, timeout: float) -> socket.socket:
        if not (address := self.address(service)):
            raise ConnectionError(f"{service} has no address")
        handle = network.socket_in(self.engine.network_namespace)
        handle.settimeout(timeout)
        handle.connect((address, port))
        return handle

    def sql(self, member: str, text: str, timeout: float = 20) -> list[list[str]]:
        with closing(wire.connect_unix(self.server_socket(member), timeout=timeout)) as connection:
            return connection.query(text)

    def processes(self, service: str, pattern: str) -> list[int]:
        """The descendants of the container's first process whose command line has the pattern, parents first."""
        first = self.containers[service].pid
        pids, found = [first] if first else [], []
        for pid in pids:
            with suppress(OSError):
                pids += map(int, Path(f"/proc/{pid}/task/{pid}/children").read_text().split())
                if pid != first and re.search(pattern, Path(f"/proc/{pid}/cmdline").read_text(errors="replace").replace("\0", " ")):
                    found.append(pid)
        return found

    def patroni(self, member: str) -> int | None:
        """As process 1, Patroni leaves the work to a child."""
        return next(iter(self.processes(member, f"bin/patroni {self.patroni_file}")), None)

    def network_defects(self) -> list[str]:
        found = [f"{member} is cut off" for member in self.cuts]
        for service, container in self.containers.items():
            if container.status != "running":
                continue
            if not container.address:
                found.append(f"{service} is not in its network")
            elif service not in container.names:
                found.append(f"{service} lacks its alias")
            elif service in self.layout.names and container.address not in self.proxy_addresses:
                found.append(f"the proxy lacks the address of {service}")
        return found

    def filler(self, member: str) -> Path:
        return self.volume(member) / "filler"

    def cut(self, member: str, others: list[str], port: int | None = None) -> None:
        self.cut_ports[member] = port
        self.cuts[member] = [other for other in others if other != member]
        self.apply_cuts()

    def mend_network(self, member: str) -> bool:
        # A cut between just two members is at both of them.
        mended = [at for at, others in self.cuts.items() if at == member or others == [member]]
        for at in mended:
            del self.cuts[at]
        self.apply_cuts()
        return bool(mended)

    def free_disk(self, member: str) -> bool:
        was_full = self.filler(member).exists()
        self.filler(member).unlink(missing_ok=True)
        return was_full

    def address_to_cut(self, service: str) -> str | None:
        """A stopped container usually gets its address back. Without a rule for it, packets would pass until the next refresh."""
        if address := self.address(service):
            return address
        last = self.last_addresses.get(service)
        is_taken = any(container.address == last for container in self.containers.values())
        return None if is_taken else last

    def dropped_at(self, service: str) -> list[str]:
        """In the words of nftables."""
        senders = [(other, "sport", self.cut_ports[service]) for other in self.cuts.get(service, [])]
        senders += [(at, "dport", self.cut_ports[at]) for at, ends in self.cuts.items() if service in ends]
        return [f"ip saddr {address}" + (f" tcp {side} {port}" if port else "")
                for sender, side, port in senders if (address := self.address_to_cut(sender))]

    def apply_cuts(self) -> None:
        """Packets are dropped on arrival, so that the sender gets no error."""
        for service in self.layout.options.services:
            rules = [f"add rule inet lab input {packets} drop\n" for packets in self.dropped_at(service)]
            if namespace := self.network_namespace(service):
                run = subprocess.run(["nsenter", f"--net={namespace}", "nft", "-f", "-"], capture_output=True, text=True,
                                     input=network.EMPTY_FILTER + "flush table inet lab\n" + "".join(rules))
                if run.returncode and Path(namespace).exists():
                    raise RuntimeError(f"nft in {service}: {run.stderr.strip()}")
