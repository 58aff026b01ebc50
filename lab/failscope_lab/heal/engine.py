"""The lab's boxes with the states and refusals of Docker's containers."""
import shlex
import signal
import time
from pathlib import Path

from .. import box as boxes
from .. import processes, programs
from ..cluster import Cluster
from ..journal import Line
from ..stack_lab import without_observer
from .layout import Layout

GRACE = 10.0


class Refusal(Exception):
    """Docker would fail too."""


class Engine:
    def __init__(self, cluster: Cluster, layout: Layout) -> None:
        self.cluster, self.layout = cluster, layout
        self.paused: dict[str, list[int]] = {}
        self.created: dict[str, float] = {}

    def status(self, service: str) -> str:
        process = self.cluster.boxes[service].process
        return "exited" if process is None or process.returncode is not None else "paused" if service in self.paused else "running"

    def require(self, service: str, *states: str) -> None:
        if (status := self.status(service)) not in states:
            reason = {"exited": "is not running", "paused": "is paused, unpause the container first", "running": "is not paused"}[status]
            raise Refusal(f"Error response from daemon: container {self.layout.container(service)} {reason}")

    def start(self, service: str) -> None:
        self.cluster.notice_exits()
        self.require(service, "running", "exited")
        if self.status(service) == "exited":
            self.cluster.start(service)
            self.await_mounts(service)

    def await_mounts(self, service: str) -> None:
        """A command that entered the box earlier would see the machine's own folders."""
        box = self.cluster.boxes[service]
        while box.running:
            try:
                command = Path(f"/proc/{box.first_process}/cmdline").read_bytes()
            except OSError:
                command = b""
            if command and b"inside.sh" not in command:
                return
            time.sleep(0.05)

    def stop(self, service: str, grace: float = GRACE) -> None:
        if self.status(service) != "exited":
            box = self.cluster.boxes[service]
            box.signal(signal.SIGTERM)
            # Docker lets a paused container run, so that it can handle the signal.
            self.thaw(service)
            box.await_end(grace)
            self.cluster.notice_exits()

    def restart(self, service: str, grace: float = GRACE) -> None:
        self.stop(service, grace)
        self.start(service)

    def remove(self, service: str) -> None:
        self.stop(service)
        self.created[service] = time.time()

    def kill(self, service: str, number: int = signal.SIGKILL) -> None:
        self.require(service, "running", "paused")
        if number == signal.SIGKILL:
            self.cluster.kill(service)
            self.paused.pop(service, None)
            self.cluster.notice_exits()
        elif service not in self.paused or number != signal.SIGCONT:
            self.cluster.boxes[service].signal(number)

    def pause(self, service: str) -> None:
        self.require(service, "running")
        self.paused[service] = []
        # The second pass finds what was forked during the first; what was frozen before stays so after `unpause`.
        for _ in range(2):
            pids = [pid for pid in processes.everything(self.cluster.boxes[service]) if not processes.is_frozen(pid)]
            processes.send(pids, signal.SIGSTOP)
            self.paused[service] += pids

    def unpause(self, service: str) -> None:
        self.require(service, "paused")
        self.thaw(service)

    def thaw(self, service: str) -> None:
        processes.send(self.paused.pop(service, []), signal.SIGCONT)

    def lines(self) -> list[Line]:
        address = self.layout.options.address("observer")
        return [line._replace(text=text) for line in self.cluster.journal.snapshot()
                if line.at > self.created.get(line.service, 0) and (text := without_observer(line.text, address)) is not None]

    def with_variables(self, variables: dict[str, str]) -> list[str]:
        path = f"{programs.environment(self.layout.options.patroni)}/bin:/usr/sbin:/usr/bin:/sbin:/bin:{Path(programs.etcdctl()).parent}"
        return ["env", "-i", f"PATH={path}", *(f"{name}={value}" for name, value in variables.items())]

    def inside(self, service: str, user: str | None) -> list[str]:
        """What precedes a command to run it in the box."""
        self.require(service, "running")
        box = self.cluster.boxes[service]
        return self.with_variables(box.environment) + box.entering(user or box.user)

    def beside(self, service: str, user: str | None, has_network: bool, has_variables: bool) -> list[str]:
        """What precedes a command to run it in a new box with the service's volumes."""
        box = self.cluster.boxes[service]
        own = f"one-off-{time.monotonic_ns()}"
        mounts = [f"{outside if inside.startswith('/var/lib/') else self.cluster.folder(own, outside.name)}={inside}"
                  for outside, inside in box.mounts]
        network = ["nsenter", f"--net={self.cluster.network.path('observer')}"] if has_network else ["unshare", "--net"]
        return [*self.with_variables(box.environment if has_variables else {"LC_ALL": "C.UTF-8"}), *network,
                "unshare", "--mount", "--pid", "--uts", "--ipc", "--kill-child", "bash", "-c",
                f'exec bash {shlex.quote(str(boxes.HERE / "inside.sh"))} 3 "$@" 3>&2', "box",
                service, str(box.etc), user or box.user, *mounts, "--"]

    def file(self, service: str, path: str) -> Path:
        box = self.cluster.boxes[service]
        for outside, inside in [*box.mounts, (box.etc, "/etc")]:
            if Path(path).is_relative_to(inside) and (found := outside / Path(path).relative_to(inside)).exists():
                return found
        raise Refusal(f"Error response from daemon: Could not find the file {path} in container {self.layout.container(service)}")
