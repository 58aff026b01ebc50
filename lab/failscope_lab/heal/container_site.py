"""The stack of docker-compose.yml in real containers on this machine."""
import json
import os
import socket
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from .. import cluster, configuration, printing, programs, stacks
from ..options import Options
from .layout import Layout
from .site import Site

# Where `make heal` puts Compose if Docker has none.
OWN_COMPOSE = programs.TOP / ".build/compose"
REFRESH = 2.0


@dataclass(frozen=True)
class Container:
    status: str = "absent"
    pid: int | None = None
    address: str | None = None


class ContainerSite(Site):
    def __init__(self, seed: int, settings: list[str], scratch: Path) -> None:
        super().__init__()
        options = Options(settings=settings)
        self.layout = Layout(options, f"failscope-heal{seed}", stacks.numbered("{service}", options.members),
                             stacks.numbered("{service}-1", options.services), ttl=30)
        self.log_options = ["--timestamps"] if printing.has_timestamps(stacks.choose(seed).order) else []
        self.description = " ".join(["docker-compose.yml", *self.log_options])
        self.entrance, self.login = (options.pooler, stacks.POOLER_PORT), ("postgres", cluster.PASSWORDS["LAB_SUPERUSER_PASSWORD"])
        self.containers = dict.fromkeys(options.services, Container())
        self.volumes: dict[str, Path] = {}
        self.refreshed = 0.0
        plugins = [str(path.parent) for path in OWN_COMPOSE.rglob("docker-compose")] + [os.path.expanduser("~/.docker/cli-plugins")]
        (scratch / "config.json").write_text(json.dumps({"cliPluginsExtraDirs": plugins}))
        self.environment = {name: os.environ[name] for name in ("PATH", "DOCKER_HOST") if name in os.environ} | {
            "DOCKER_CONFIG": str(scratch), "COMPOSE_PROJECT_NAME": self.layout.project,
            "COMPOSE_FILE": f"{programs.TOP / 'docker-compose.yml'}:{self.write_override(scratch)}"}

    def write_override(self, scratch: Path) -> Path:
        """The seed's settings, and no published ports, so that seeds can run side by side."""
        options, patroni, override = self.layout.options, scratch / "patroni.yml", scratch / "override.yml"
        patroni.write_text(configuration.patroni(cluster.Cluster.conf("patroni.yml"), configuration.Settings(options.settings), None))
        patroni.chmod(0o644)
        changes = dict.fromkeys(options.members, f'volumes: ["{patroni}:/etc/patroni.yml:ro"]')
        changes |= dict.fromkeys([options.proxy, options.pooler], "ports: !reset []")
        override.write_text("services:\n" + "".join(f"  {service}:\n    {change}\n" for service, change in changes.items()))
        return override

    def docker(self, *words: str, check: bool = True) -> str:
        run = subprocess.run(["docker", *words], env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=900)
        if check and run.returncode:
            raise RuntimeError(f"docker {' '.join(words)}: {run.stderr.strip()[-500:]}")
        return run.stdout

    def up(self) -> None:
        self.down()
        self.docker("compose", "up", "--detach", "--wait")
        self.refresh()

    def down(self) -> None:
        self.containers = dict.fromkeys(self.containers, Container())
        # podman does not stop a paused container.
        self.docker("unpause", *map(self.layout.container, self.containers), check=False)
        self.docker("compose", "down", "--volumes", "--remove-orphans", "--timeout", "0", check=False)

    def refresh(self) -> None:
        containers = dict.fromkeys(self.containers, Container())
        for entry in json.loads(self.docker("container", "inspect", *map(self.layout.container, containers), check=False)):
            service, state = entry["Config"]["Labels"]["com.docker.compose.service"], entry["State"]
            addresses = (network["IPAddress"] for network in entry["NetworkSettings"]["Networks"].values())
            containers[service] = Container(state["Status"], state["Pid"], next(addresses, None))
            for mount in entry["Mounts"]:
                if mount["Destination"] == "/var/lib/postgresql":
                    self.volumes[service] = Path(mount["Source"])
        has_changed = containers != self.containers
        self.containers, self.refreshed = containers, time.monotonic()
        # A container that starts gets a new network namespace, and perhaps another address.
        if has_changed and self.cuts:
            self.apply_cuts()

    def idle(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            time.sleep(min(left, 0.5))
            if time.monotonic() - self.refreshed > REFRESH:
                self.refresh()

    def control(self, verb: str, service: str) -> None:
        self.docker(verb, self.layout.container(service))
        self.refresh()

    def patronictl(self, member: str, *words: str) -> None:
        self.docker("exec", self.layout.container(member), "patronictl", "-c", "/etc/patroni.yml", *words)

    def status(self, service: str) -> str:
        return self.containers[service].status

    def first_process(self, service: str) -> int | None:
        return self.containers[service].pid

    def address(self, service: str) -> str | None:
        return self.containers[service].address

    def network_namespace(self, service: str) -> str | None:
        return f"/proc/{pid}/ns/net" if (pid := self.first_process(service)) else None

    def new_socket(self) -> socket.socket:
        return socket.socket()

    def volume(self, member: str) -> Path:
        return self.volumes[member]

    def server_socket(self, member: str) -> Path:
        return Path(f"/proc/{self.first_process(member)}/root/run/postgresql/.s.PGSQL.5432")

    def logs(self) -> dict[str, str]:
        return {"compose.log": self.docker("compose", "logs", "--no-color", *self.log_options)}
