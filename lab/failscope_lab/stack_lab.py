"""A running lab with the stack of a seed in place of that of docker-compose.yml."""
import re
import shlex
import shutil
import signal
import time
from contextlib import suppress
from pathlib import Path

from . import configuration, processes, programs, stacks
from .box import Box
from .cluster import LAB, PASSWORDS, Cluster
from .lab import Lab

# PostgreSQL marks each session's lines, so that those of the observer can be left out; no recording keeps the mark.
MARKED_PREFIX = "'%m [%p] %q<<%u@%h>>'"
MARK = re.compile(r"<<\S*?@\S*?>>")
STOP_GRACE = 10.0


def without_observer(text: str, address: str) -> str | None:
    """The line as it would be without the observer at that address; None if there would be none."""
    if re.search(rf"[</]probe@|@\[local\]>>|\b{re.escape(address)}:", text):
        return None
    return MARK.sub("", text)


class StackCluster(Cluster):
    def __init__(self, stack: stacks.Stack, marks_sessions: bool = True) -> None:
        super().__init__(stack.options, echo=False)
        self.stack = stack
        parameters = ["checkpoint_timeout=5min", *([f"log_line_prefix={MARKED_PREFIX}"] if marks_sessions else [])]
        if directory := stacks.LOG_DIRECTORIES.get(stack.server_log):
            parameters += ["logging_collector='on'", f"log_directory={directory}"]
        self.settings = configuration.Settings(stack.options.settings + [f"postgresql.parameters.{text}" for text in parameters])

    def proxy_configuration(self) -> str:
        return stacks.haproxy_configuration(self.stack)

    def pooler_configuration(self) -> str:
        target = "127.0.0.1 port=5432" if self.stack.pooler == "members" else f"{self.options.proxy} port={stacks.WRITE_PORT}"
        return self.conf("pgbouncer.ini").replace("haproxy port=5432", target)

    def prepare_member(self, member: str, etc: Path) -> None:
        super().prepare_member(member, etc)
        if self.stack.pooler == "members":
            self.prepare_pooler(etc)
        if self.stack.patroni_log == "files":
            self.folder(member, "database/patroni_log")

    def member_environment(self, member: str) -> dict[str, str]:
        log = {"PATRONI_LOG_DIR": "/var/lib/postgresql/patroni_log"} if self.stack.patroni_log == "files" else {}
        return super().member_environment(member) | log | {"PATRONI_NAME": self.stack.names[member]}

    def dcs_addresses(self, member: str) -> dict[str, str]:
        if self.stack.dcs == "consul":
            return {"PATRONI_CONSUL_HOST": f"{stacks.consul_of(self.options, member)}:8500"}
        return super().dcs_addresses(member)

    def make_box(self, service: str) -> Box:
        box = super().make_box(service)
        if service in self.options.dcs and self.stack.dcs == "consul":
            (box.etc / "consul.json").write_text(stacks.consul_configuration(self.stack, service))
            box.command, box.environment = [str(programs.CONSUL), "agent", "-config-file=/etc/consul.json"], {}
        if service in self.options.members and self.stack.is_supervised:
            (box.etc / "supervisord.conf").write_text(self.conf("supervisord.conf").format(patroni=shlex.join(box.command)))
            box.command, box.user = ["supervisord", "-c", "/etc/supervisord.conf"], "root"
        if service in self.options.members and self.stack.pooler == "members":
            user = "-u postgres " if box.user == "root" else ""
            box.command = ["sh", "-c", f"/usr/sbin/pgbouncer {user}/etc/pgbouncer/pgbouncer.ini & exec {shlex.join(box.command)}"]
        if service == self.options.proxy and self.stack.proxy.log == "none":
            # As a daemon HAProxy would be silent too, but its box would end.
            box.command = ["sh", "-c", f"exec {shlex.join(box.command)} >/dev/null 2>&1"]
        return box

    def delete_volumes(self, service: str) -> None:
        """Consul keeps its data in /tmp."""
        for path in [path for kind in ("database", "etcd", "tmp") for path in (self.state / service / kind).glob("*")]:
            if path.is_dir():
                shutil.rmtree(path)
            else:
                path.unlink()
        if service in self.options.members and self.stack.patroni_log == "files":
            self.folder(service, "database/patroni_log")

    def client_program(self, service: str) -> tuple[list[str], dict[str, str]]:
        shutil.copytree(LAB / "clients", self.state / service / "etc/clients")
        if service == self.options.neighbour:
            return [programs.SYSTEM_PYTHON, "-u", "/etc/clients/neighbour.py", service, self.options.name], {}
        # One pipe keeps the order of a client's output and its errors, as `> file 2>&1` does.
        return ["sh", "-c", f"cd /etc/clients && exec {stacks.CLIENTS[self.stack.client].command} 2>&1"], self.client_environment()

    def client_environment(self) -> dict[str, str]:
        host, port = self.stack.entrance
        read_host, read_port = (self.options.proxy, stacks.READ_PORT) if self.stack.proxy.read_backend else (host, port)
        return {
            "PGHOST": host, "PGPORT": str(port), "READ_HOST": read_host, "READ_PORT": str(read_port),
            "PGUSER": "postgres", "PGPASSWORD": PASSWORDS["LAB_SUPERUSER_PASSWORD"],
            "JDBC_URL": f"jdbc:postgresql://{host}:{port}/postgres", "TZ": self.stack.client_zone, "LC_ALL": "C.UTF-8", "HOME": "/tmp"}


class StackLab(Lab):
    def __init__(self, stack: stacks.Stack, cluster: StackCluster | None = None) -> None:
        super().__init__(stack.options, cluster=cluster or StackCluster(stack))
        self.stack = stack
        self.client = client = stacks.CLIENTS.get(stack.client)
        self.rows_query = f"SELECT extract(epoch FROM {client.column}) AS at FROM {client.table}" if client and client.table else None
        # For the recording: each everyday operation with its time, and each removed container with its time and the verb.
        self.operations: list[list] = []
        self.removals: list[list] = []

    def up(self, wait: bool = True) -> None:
        """Starts everything at once, as Compose does without health checks, so that any member may become the first primary."""
        self.started = time.time()
        self.cluster.create()
        # Asking etcd and HAProxy costs much CPU time, and nothing is scored by their answers.
        self.view.start(dcs={}, proxy_socket=None, rows=self.rows_query, **self.probe_plan())
        for service in self.first_services():
            self.cluster.start(service)
        self.until(self.primaries, "primary")
        self.prepare_database(self.primaries()[0])
        self.until(self.is_whole, "streaming replicas")
        self.view.start_clients()
        self.until(self.view.last_write_ok, "write of the observer")
        if self.client and self.stack.client_waits:
            self.cluster.start(self.options.client)
        if self.rows_query:
            self.until(self.seen_rows, "write of the client")
        self.ready = time.time()

    def probe_plan(self) -> dict:
        host, port = self.stack.entrance
        return {"probes": ["write"], "entrance": [self.options.address(host), port]}

    def first_services(self) -> list[str]:
        """Those that do not wait for the cluster, in the order of their start."""
        return [service for service in self.options.services if service != self.options.client or not self.stack.client_waits]

    def prepare_database(self, member: str) -> None:
        super().prepare_database(member)
        if self.client and self.client.definition:
            self.sql(member, self.client.definition)

    def prepare_new_cluster(self) -> None:
        self.until(self.primaries, "primary")
        primary = self.primaries()[0]
        self.prepare_database(primary)
        # pgbench makes its tables only when it starts, and a client that logs into a file has gone on.
        if self.stack.client.startswith("pgbench") and self.stack.client_file:
            self.cluster.boxes[primary].execute("pgbench", "--initialize", "--host", "/var/run/postgresql", "--username", "postgres")

    def halt_together(self, services: list[str], is_kill: bool) -> None:
        """As `docker compose stop` or `kill`, which signal all containers before they wait for any."""
        boxes = [self.cluster.boxes[service] for service in services]
        for box in boxes:
            self.performed["faults"].append({"t": round(time.time(), 3), "step": f"{'kill' if is_kill else 'stop'} {box.service}"})
            box.signal(signal.SIGKILL if is_kill else signal.SIGTERM)
        with suppress(TimeoutError):
            self.until(lambda: not any(box.running for box in boxes), "exit", STOP_GRACE)
        for box in boxes:
            if box.running:
                box.kill()
        self.cluster.notice_exits()

    def remove(self, services: list[str], verb: str) -> None:
        """Removes stopped containers. Their lines stay in the journal, because earlier cuts have them."""
        for service in services:
            self.removals.append([time.time(), service, verb])
            if verb == "down-volumes":
                self.cluster.delete_volumes(service)

    def primaries(self) -> list[str]:
        return [member for member in self.options.members if self.view.is_primary(member)]

    def services_at(self, place: str) -> list[str]:
        """Those that a fault of this place can hit."""
        options = self.options
        return {"primary": self.primaries(), "standby": self.replicas(), "dcs": options.dcs,
                "entrance": [service for service in (options.proxy, options.pooler) if service]}[place]

    def is_whole(self) -> bool:
        return [member for member in self.options.members if not self.view.is_streaming(member)] == self.primaries()[:1]

    def seen_rows(self) -> list[float]:
        """When the client wrote, by the rows that any member had at any time."""
        return sorted({float(at) for event in self.view.select("rows") for at in event["value"]})

    def stopped(self) -> list[str]:
        """Under supervisord, a member's box outlives its Patroni."""
        return [service for service, box in self.cluster.boxes.items()
                if not box.running or service in self.options.members and not processes.patroni(box)]

    def log_files(self, member: str) -> dict[str, str]:
        """The text of Patroni's and PostgreSQL's log files as they are now, by name."""
        texts = {}
        for directory in ("../patroni_log", *stacks.LOG_DIRECTORIES.values()):
            for path in (self.cluster.data_folder(member) / "data" / directory).resolve().glob("*"):
                # pg_rewind may be removing it.
                with suppress(FileNotFoundError):
                    texts[path.name] = path.read_text(errors="replace")
        return texts
