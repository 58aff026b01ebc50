"""Debian hosts with systemd, journald and sshd. Each is a container, but failscope and the driver have only ssh."""
import shutil
import subprocess
from pathlib import Path

from .. import cluster, configuration, processes, stacks
from ..options import Options
from .layout import Layout
from .site import CALM_ETCD, Site

NOBODY = 65534


class HostSite(Site):
    images = ("host",)
    lacking_faults = ("disconnect", "new-address", "stack")
    foreign_programs = ("sudo", "systemctl", "kubectl", "docker")
    patroni_file = "/etc/patroni/config.yml"

    def __init__(self, seed: int, settings: list[str], scratch: Path, stack: stacks.Stack | None = None) -> None:
        stack = stack or stacks.choose(seed)
        options = Options(members=[f"db{number + 1}" for number in range(len(stack.names))],
                          dcs=[f"etcd{number + 1}" for number in range(len(stack.options.dcs))],
                          proxy="lb", pooler="pool", client="", settings=stack.options.settings + CALM_ETCD + settings)
        super().__init__(Layout(options, "hosts", stacks.numbered("{service}", options.members),
                                stacks.numbered("{service}", options.services), stack.ttl), scratch)
        # It only supplies files and variables, and is never created.
        self.model = cluster.Cluster(options, echo=False)
        self.units = dict.fromkeys(options.dcs, "etcd") | dict.fromkeys(options.members, "patroni") | {"lb": "haproxy", "pool": "pgbouncer"}
        self.description = f"hosts {' '.join(self.units)}"
        self.first_question = ["analyze", *(f"ssh://{host}" for host in self.units), "--sudo"]

    @property
    def environment(self) -> dict[str, str]:
        return {name: value for name, value in super().environment.items() if name in ("PATH", "HOME")}

    @property
    def terminal(self) -> list[str]:
        """Without rights, since a command that lacks its `ssh` would act on this machine."""
        return [*super().terminal, "setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups"]

    def files(self, host: str) -> dict[str, str]:
        model, unit = self.model, self.units[host]
        if unit == "etcd":
            return {"/etc/default/etcd": "".join(f"{name}={value}\n" for name, value in model.dcs_environment(host).items())}
        if unit == "haproxy":
            return {"/etc/haproxy/haproxy.cfg": model.proxy_configuration()}
        if unit == "pgbouncer":
            return {"/etc/pgbouncer/pgbouncer.ini": model.pooler_configuration(), "/etc/pgbouncer/userlist.txt": model.pooler_users()}
        paths = ["name", "scope", "etcd3.hosts", "restapi.connect_address", "postgresql.connect_address"]
        paths += [f"postgresql.authentication.{user}.{key}" for user in ("superuser", "replication", "rewind") for key in ("username", "password")]
        text, variables = configuration.patroni(model.conf("patroni.yml"), model.settings, host), model.member_environment(host)
        for path in paths:
            name = "PATRONI_" + path.removeprefix("postgresql.authentication.").replace(".", "_").upper()
            text = configuration.set_in_yaml(text, path.split("."), variables[name])
        return {self.patroni_file: text}

    def service(self, host: str) -> dict:
        unit = self.units[host]
        files = self.files(host) | {"/home/dba/.ssh/authorized_keys": (self.home / "key.pub").read_text(),
                                    # A fault has to last, and systemd may not mount here.
                                    f"/etc/systemd/system/{unit}.service.d/lab.conf": "[Service]\nRestart=no\nBindReadOnlyPaths=\n"}
        volumes = [f"{self.write(host + path, text)}:{path}" for path, text in files.items()]
        if data := {"etcd": "/var/lib/etcd", "patroni": "/var/lib/postgresql"}.get(unit):
            volumes.append(f"{self.disk(host)}:{data}")
        return {"image": "failscope-lab/host", "container_name": host, "hostname": host, "volumes": volumes, "tmpfs": ["/run", "/run/lock"],
                "cgroup": "private", "cap_add": ["SYS_ADMIN"], "networks": {"default": {"ipv4_address": self.layout.options.address(host)}}}

    def launch(self) -> None:
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.home / "key"], check=True)
        for path in (self.home, self.home / "key"):
            shutil.chown(path, NOBODY)
        self.create({host: self.service(host) for host in self.units})
        self.docker("compose", "start")
        known = self.write("known_hosts", "* " + self.docker("exec", "db1", "cat", "/etc/ssh/ssh_host_ed25519_key.pub"))
        config = self.write("ssh_config", "".join(f"Host {host}\n HostName {self.layout.options.address(host)}\n" for host in self.units)
                            + f"Host *\n User dba\n IdentityFile {self.home}/key\n UserKnownHostsFile {known}\n UpdateHostKeys no\n"
                            # The default takes a good part of a second of CPU time.
                            " KexAlgorithms curve25519-sha256\n")
        self.write("../bin/ssh", f'#!/bin/sh\nexec {shutil.which("ssh")} -F {config} "$@"\n', 0o755)
        for host, unit in self.units.items():
            self.docker("exec", host, "timeout", "60", "sh", "-c", "until systemctl is-active ssh; do sleep 0.5; done")
            self.docker("exec", host, "systemctl", "start", "--no-block", unit)

    def prepare_database(self, primary: str) -> None:
        self.add_probe(primary)

    def control(self, verb: str, service: str) -> None:
        signals = {"kill": "KILL", "pause": "STOP", "unpause": "CONT"}
        self.docker("exec", service, "systemctl", *(["kill", "--signal", signals[verb]] if verb in signals else [verb]), self.units[service])

    def status(self, service: str) -> str:
        pids = self.processes(service, rf"^(\S+python3 )?/usr/s?bin/{self.units[service]}( |$)")
        return "exited" if not pids else "paused" if any(map(processes.is_frozen, pids)) else "running"

    def may_serve(self, member: str) -> bool:
        return True

    def logs(self) -> dict[str, str]:
        return {f"{host}.log": self.docker("exec", host, "journalctl", "--output", "short-iso-precise") for host in self.units}
