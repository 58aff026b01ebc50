"""A running stack, as the faults, the observer and the driver need it, in namespaces or in containers."""
import socket
import subprocess
import time
from abc import ABC, abstractmethod
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from .. import network, wire
from .layout import Layout


class Site(ABC):
    layout: Layout
    description: str
    entrance: tuple[str, int]
    login: tuple[str, str]

    def __init__(self) -> None:
        self.cuts: dict[str, list[str]] = {}
        # What a shell needs for `docker` to reach this stack.
        self.environment: dict[str, str] = {}
        self.unsupported: list[str] = []

    @abstractmethod
    def up(self) -> None: ...

    @abstractmethod
    def down(self) -> None: ...

    @abstractmethod
    def idle(self, seconds: float) -> None: ...

    @abstractmethod
    def control(self, verb: str, service: str) -> None:
        """As `docker VERB CONTAINER`."""

    @abstractmethod
    def patronictl(self, member: str, *words: str) -> None: ...

    @abstractmethod
    def status(self, service: str) -> str:
        """As Docker's `.State.Status`."""

    @abstractmethod
    def first_process(self, service: str) -> int | None: ...

    @abstractmethod
    def address(self, service: str) -> str | None: ...

    @abstractmethod
    def network_namespace(self, service: str) -> str | None: ...

    @abstractmethod
    def new_socket(self) -> socket.socket: ...

    @abstractmethod
    def volume(self, member: str) -> Path: ...

    @abstractmethod
    def server_socket(self, member: str) -> Path: ...

    @abstractmethod
    def logs(self) -> dict[str, str]:
        """Texts by file name, that of Compose first."""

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
        handle = self.new_socket()
        handle.settimeout(timeout)
        handle.connect((address, port))
        return handle

    def sql(self, member: str, text: str) -> list[list[str]]:
        with closing(wire.connect_unix(self.server_socket(member), timeout=20)) as connection:
            return connection.query(text)

    def patroni(self, member: str) -> int | None:
        """As process 1, Patroni leaves the work to a child."""
        first = self.first_process(member)
        try:
            children = Path(f"/proc/{first}/task/{first}/children").read_text().split()
            return next((int(pid) for pid in children if b"/etc/patroni.yml" in Path(f"/proc/{pid}/cmdline").read_bytes()), None)
        except OSError:
            return None

    def filler(self, member: str) -> Path:
        return self.volume(member) / "filler"

    def cut(self, member: str, others: list[str]) -> None:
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

    def apply_cuts(self) -> None:
        """Packets are dropped on arrival, so that the sender gets no error."""
        for service in self.layout.options.services:
            others = self.cuts.get(service, []) + [at for at, ends in self.cuts.items() if service in ends]
            rules = [f"add rule inet lab input ip saddr {address} drop\n" for other in others if (address := self.address(other))]
            if namespace := self.network_namespace(service):
                run = subprocess.run(["nsenter", f"--net={namespace}", "nft", "-f", "-"], capture_output=True, text=True,
                                     input=network.EMPTY_FILTER + "flush table inet lab\n" + "".join(rules))
                if run.returncode and Path(namespace).exists():
                    raise RuntimeError(f"nft in {service}: {run.stderr.strip()}")
