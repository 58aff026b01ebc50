"""Two hosts for CI, which has no Docker engine and may not configure networks.

Each has its own processes, mounts and name, runs this machine's programs, and listens on free ports of the loopback interface.
"""
import json
import os
import shutil
import signal
import socket
import subprocess
from contextlib import ExitStack
from pathlib import Path

from .. import configuration, processes, programs, stacks
from ..heal.layout import Layout
from ..heal.site import Container, Site
from ..options import Options

ADDRESSES = {"db1": "127.0.90.1", "db2": "127.0.90.2"}
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


def free_ports(count: int) -> list[int]:
    with ExitStack() as held:
        return [held.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


class LoopbackSite(Site):
    patroni_file = "/etc/patroni/config.yml"

    def __init__(self, settings: list[str], scratch: Path) -> None:
        options = Options(members=list(ADDRESSES), dcs=[], settings=settings)
        names = stacks.numbered("{service}", options.members)
        super().__init__(Layout(options, "hosts", names, names, ttl=20), scratch)
        self.containers = {}
        self.server_port, self.api_port, etcd_port, peer_port = free_ports(4)
        # Outgoing connections take their ports on 127.0.0.1, so these stay free.
        self.etcd, self.etcd_peer = f"127.0.90.3:{etcd_port}", f"127.0.90.3:{peer_port}"

    @property
    def environment(self) -> dict[str, str]:
        return {"HOME": str(self.home), "PATH": f"{self.scratch}/bin:{PATH}"}

    @property
    def enclosure(self) -> list[str]:
        return []

    def up(self) -> None:
        self.scratch.chmod(0o755)
        self.home.mkdir()
        self.launch()

    def launch(self) -> None:
        self.background(["etcd", f"--listen-client-urls=http://{self.etcd}", f"--advertise-client-urls=http://{self.etcd}",
                         f"--listen-peer-urls=http://{self.etcd_peer}", f"--initial-advertise-peer-urls=http://{self.etcd_peer}",
                         f"--initial-cluster=default=http://{self.etcd_peer}"], Path(os.devnull))
        for host in ADDRESSES:
            self.boot(host)
        key = self.home / "key"
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
        known = self.write("known_hosts", "* " + key.with_suffix(".pub").read_text())
        server = f"/usr/sbin/sshd -i -f /dev/null -h {key} -o AuthorizedKeysFile={key}.pub -o StrictModes=no -o LogLevel=QUIET"
        routes = [f"Host {name}\n ProxyCommand nsenter --target {host.pid} --mount --uts --ipc --pid {server}\n"
                  for name, host in self.containers.items()]
        config = self.write("ssh_config", "".join(routes) + f"Host *\n ProxyCommand false\n IdentityFile {key}\n"
                            f" UserKnownHostsFile {known}\n KexAlgorithms curve25519-sha256\n")
        self.write("../bin/ssh", f'#!/bin/sh\nexec {shutil.which("ssh")} -F {config} "$@"\n', 0o755)

    def patroni_configuration(self, host: str) -> str:
        logins = {"superuser": {"username": "postgres", "password": "lab-superuser"},
                  "replication": {"username": "replicator", "password": "lab-replicator"}}
        local = {
            "name": host, "scope": self.layout.options.scope, "etcd3.hosts": self.etcd, "log.dir": "/var/log/patroni",
            "restapi.listen": f"{ADDRESSES[host]}:{self.api_port}", "restapi.connect_address": f"{host}:{self.api_port}",
            "postgresql.listen": f"{ADDRESSES[host]}:{self.server_port}", "postgresql.connect_address": f"{host}:{self.server_port}",
            "postgresql.bin_dir": programs.postgres_directory("*"), "postgresql.pgpass": "/run/postgresql/pgpass",
            "postgresql.authentication": json.dumps(logins), "postgresql.basebackup": "[checkpoint: fast, no-sync]",
            "postgresql.parameters.logging_collector": "'on'", "postgresql.parameters.log_directory": "/var/log/postgresql",
            # The watchdog device is that of the machine which runs the test.
            "watchdog.mode": "'off'",
        }
        settings = configuration.Settings(self.layout.options.settings + [f"local.{path}={value}" for path, value in local.items()])
        return configuration.patroni((programs.TOP / "lab/conf/patroni.yml").read_text(), settings, host)

    def boot(self, host: str) -> None:
        disk = self.disk(host)
        self.write(f"{disk}/patroni/config.yml", self.patroni_configuration(host))
        self.write(f"{disk}/hosts", "127.0.0.1 localhost\n" + "".join(f"{address} {name}\n" for name, address in ADDRESSES.items()))
        script = Path(__file__).with_name("loopback-host.sh")
        with open(disk / "boot.log", "wb") as output:
            parent = subprocess.Popen(["unshare", "--mount-proc", "--uts", "--ipc", "--pid", "--kill-child", "sh", script, host],
                                      cwd=disk, env={"PATH": PATH}, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.undoing.callback(parent.wait)
        if not self.until(lambda: (disk / "booted").exists() or parent.poll() is not None, 60) or parent.poll() is not None:
            parent.kill()
            raise RuntimeError(f"{host} did not boot: {(disk / 'boot.log').read_text()}")
        first = int(Path(f"/proc/{parent.pid}/task/{parent.pid}/children").read_text())
        # The parent then ends only when all processes of the host have.
        self.undoing.callback(processes.send, [first], signal.SIGKILL)
        self.containers[host] = Container("running", first, ADDRESSES[host])

    def refresh(self) -> None:
        """The hosts never change."""

    def control(self, verb: str, service: str) -> None:
        if verb != "kill":
            raise ValueError(f"these hosts cannot {verb} a member")
        while pids := self.processes(service, "patroni|postgres"):
            processes.send(pids, signal.SIGKILL)
            self.idle(0.1)

    def server_socket(self, member: str) -> Path:
        return super().server_socket(member).with_suffix(f".{self.server_port}")

    def logs(self) -> dict[str, str]:
        return {f"{host}-{path.name}": path.read_text() for host in ADDRESSES for path in self.disk(host).rglob("*.log")}
