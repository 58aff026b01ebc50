"""A seed's stack in namespaces, with a stand-in for `docker`."""
import json
import os
import select
import shlex
import socket
import time
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path

from .. import cluster, printing, stacks
from ..stack_lab import StackLab
from . import docker_words
from .docker_commands import Answer, Command
from .engine import Engine
from .layout import Layout
from .site import Site

# With its default timers, an idle etcd takes half of a stack's CPU time.
CALM_ETCD = ["etcd.ETCD_HEARTBEAT_INTERVAL=300", "etcd.ETCD_ELECTION_TIMEOUT=1500", "etcd.ETCD_BACKEND_BATCH_INTERVAL=1s"]


class NamespaceSite(Site):
    def __init__(self, seed: int, settings: list[str], scratch: Path) -> None:
        super().__init__()
        stack = stacks.choose(seed)
        options = replace(stack.options, name=f"heal{seed}", settings=stack.options.settings + CALM_ETCD + settings)
        self.seed, self.lab = seed, StackLab(replace(stack, options=options))
        self.layout = Layout(options, "stack", stack.names, stack.prefixes, stack.ttl)
        self.description, self.entrance, self.login = str(stack), stack.entrance, ("probe", cluster.PROBE_PASSWORD)
        self.engine = Engine(self.lab.cluster, self.layout)
        (scratch / "bin").mkdir()
        (scratch / "bin/docker").symlink_to(Path(__file__).with_name("docker_client.py"))
        self.environment = {"PATH": f"{scratch}/bin:{os.environ['PATH']}", "LAB_ENGINE": str(scratch / "engine")}
        self.listener = socket.socket(socket.AF_UNIX)

    def up(self) -> None:
        self.listener.bind(self.environment["LAB_ENGINE"])
        self.listener.listen()
        self.lab.up()
        # The witness takes over, at a fraction of the CPU time.
        self.lab.view.stop()

    def down(self) -> None:
        self.listener.close()
        self.lab.down()

    def idle(self, seconds: float) -> None:
        """Serves `docker` in this thread, because a box ends with the thread that started it."""
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            is_called = select.select([self.listener], [], [], min(left, 0.2))[0]
            self.lab.cluster.notice_exits()
            if is_called:
                with self.listener.accept()[0] as caller, suppress(ConnectionError):
                    if line := caller.makefile().readline():
                        caller.sendall(json.dumps(asdict(self.answer(json.loads(line)))).encode())

    def answer(self, words: list[str]) -> Answer:
        try:
            return Command(self.engine, docker_words.parse(words)).answer()
        except docker_words.Unsupported as error:
            self.unsupported.append(f"UNSUPPORTED by the stand-in ({error}): docker {shlex.join(words)}")
            return Answer(errors=self.unsupported[-1:])

    def control(self, verb: str, service: str) -> None:
        if errors := self.answer([verb, self.layout.container(service)]).errors:
            raise RuntimeError(errors[0])

    def patronictl(self, member: str, *words: str) -> None:
        self.lab.cluster.boxes[member].execute(self.lab.patronictl, "-c", "/etc/patroni.yml", *words).check_returncode()

    def status(self, service: str) -> str:
        return self.engine.status(service)

    def first_process(self, service: str) -> int | None:
        return self.lab.cluster.boxes[service].first_process

    def address(self, service: str) -> str:
        return self.layout.options.address(service)

    def network_namespace(self, service: str) -> str:
        return self.lab.cluster.network.path(service)

    def new_socket(self) -> socket.socket:
        return self.lab.cluster.network.socket("observer", kind=socket.SOCK_STREAM)

    def volume(self, member: str) -> Path:
        return self.lab.cluster.data_folder(member)

    def server_socket(self, member: str) -> Path:
        return self.lab.cluster.socket_folder(member) / ".s.PGSQL.5432"

    def logs(self) -> dict[str, str]:
        stack, lines, beside = self.lab.stack, self.engine.lines(), {}
        if stack.client_file:
            beside[stack.client_file] = "".join(line.text + "\n" for line in lines if line.service == stack.options.client)
            lines = [line for line in lines if line.service != stack.options.client]
        return {"compose.log": printing.compose_log(lines, stack.prefixes, stack.order, self.seed)} | beside
