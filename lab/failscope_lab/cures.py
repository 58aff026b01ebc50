"""`lab/lab cure`: breaks the cluster of docker-compose.yml, and types what failscope advises, as it is printed.

It has the faults that `lab/lab heal` lacks, and the advice beyond the first screen.
For each case the cluster is started anew and broken; failscope reads its log; the commands of its remedies are run in their order, with
the placeholders filled as their comments say. Afterwards the cluster must be whole, clients must be able to write, and no row that was
acknowledged may be missing.
"""
import json
import os
import re
import subprocess
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path

from .containers import MEMBERS, Compose, Observer

PLACEHOLDERS = {
    "PATRONI_YML": "/etc/patroni.yml", "CLUSTER": "demo", "DATA_DIRECTORY": "/var/lib/postgresql/data",
    "PG_BIN": "/usr/lib/postgresql/15/bin", "OLD_TIMELINE": "1", "FORK_LSN": "0/3000000", "MAX_CONNECTIONS": "120",
    "HAPROXY_CFG": "/etc/haproxy/haproxy.cfg", "POOL_LIMIT": "60",
    "DCS_HOSTS": "http://etcd1:2379,http://etcd2:2379,http://etcd3:2379", "DCS_HOST": "etcd1",
}
# What `patronictl remove` asks before it does so.
ANSWERS = "demo\nYes I am aware\n"
# More than the buffers of a connection hold, from which the replica would still read it.
ONLY_HERE = "CREATE TABLE only_here AS SELECT md5(n::text) FROM generate_series(1, 600000) AS n"
# Lines of configuration files and comments stand among the commands; these are what a shell can run here.
PROGRAMS = ("docker ", "mkdir ", "date;", "ps ", "vmstat ")


@dataclass
class Case:
    name: str
    trouble: Callable[[Compose], None]
    # Remedies that must be among the advice.
    expected: tuple[str, ...]
    # Other ways to the same end than the one that is tried.
    skipped: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()
    # Whether writes are lost to the cluster, as the advice says.
    loses: bool = False
    # What a remedy's precondition asks for, done before its commands.
    prepared: dict[str, Callable[[Compose], None]] = field(default_factory=dict)


@dataclass
class Outcome:
    case: str
    remedy: str
    commands: int = 0
    faults: list[str] = field(default_factory=list)


def lag_behind(compose: Compose) -> None:
    """The leader writes what the replica does not get, and is killed."""
    leader, follower = compose.leader(), compose.follower()
    compose.docker("pause", follower)
    compose.sql(leader, ONLY_HERE)
    time.sleep(13)  # Until the leader has told the DCS its position.
    compose("kill", leader)
    compose.docker("unpause", follower)


def diverge(compose: Compose) -> None:
    leader, follower = compose.leader(), compose.follower()
    compose.docker("pause", follower)
    compose.sql(leader, ONLY_HERE)
    compose("kill", leader)
    compose.docker("unpause", follower)
    time.sleep(50)
    compose("start", leader)
    time.sleep(20)


def lose_wal(compose: Compose) -> None:
    leader, follower = compose.leader(), compose.follower()
    compose("stop", follower)
    time.sleep(45)
    for _ in range(14):
        compose.sql(leader, "SELECT pg_switch_wal() FROM (SELECT txid_current()) AS t")
    for _ in range(2):
        compose.sql(leader, "CHECKPOINT")
        compose.sql(leader, "SELECT pg_switch_wal() FROM (SELECT txid_current()) AS t")
    compose("start", follower)


def take_all_connections(compose: Compose) -> None:
    sessions = "for n in $(seq 110); do psql -h /var/run/postgresql -U postgres -c 'SELECT pg_sleep(25)' & done; wait"
    compose.start("exec", "-T", compose.leader(), "bash", "-c", sessions)
    time.sleep(15)


def crash_backend(compose: Compose) -> None:
    compose("exec", "-T", compose.leader(), "bash", "-c", "kill -SEGV $(grep -l 'postgres: .*checkpointer' /proc/[0-9]*/cmdline | cut -d/ -f3); true")


def lose_replica_data(compose: Compose) -> None:
    compose("exec", "-T", compose.follower(), "bash", "-c", "rm -rf /var/lib/postgresql/data/*")


def promote_by_hand(compose: Compose) -> None:
    """The replica is promoted beside the leader, in a paused cluster, where Patroni lets it be."""
    leader, follower = compose.leader(), compose.follower()
    compose.patronictl(leader, "pause", "--wait")
    compose.sql(follower, "SELECT pg_promote()")


def damage_replica(compose: Compose) -> None:
    follower = compose.follower()
    compose("exec", "-T", follower, "rm", "/var/lib/postgresql/data/global/pg_control")
    compose("kill", follower)
    compose("start", follower)


def take_too_much_memory(compose: Compose) -> None:
    """The replica cannot start with what it is told to take."""
    follower = compose.follower()
    set_shared_buffers(compose, "900GB")
    compose.patronictl(compose.leader(), "restart", "demo", follower, "--force")


def set_shared_buffers(compose: Compose, size: str) -> None:
    compose.patronictl(compose.leader(), "edit-config", "--force", "--quiet", "-p", f"shared_buffers={size}")


def mistake_cluster(compose: Compose) -> None:
    """The DCS has the identifier of another cluster, as after a restore of the wrong backup."""
    compose("stop", *MEMBERS)
    compose("exec", "-T", "etcd1", "etcdctl", "put", "/service/demo/initialize", "7000000000000000001")
    compose("start", *MEMBERS)


def freeze_proxy(compose: Compose) -> None:
    compose.docker("pause", "haproxy")
    threading.Timer(150, compose.docker, ("unpause", "haproxy")).start()


def freeze_server(compose: Compose) -> None:
    leader = compose.leader()
    signal_server(compose, leader, "STOP")
    threading.Timer(75, signal_server, (compose, leader, "CONT")).start()


def signal_server(compose: Compose, member: str, signal: str) -> None:
    # The brackets keep the shell from finding itself.
    find = "grep -l '[p]ostgres' /proc/[0-9]*/cmdline | cut -d/ -f3"
    compose("exec", "-T", member, "bash", "-c", f"kill -{signal} $({find})")


CASES = [
    Case("leader killed with writes that only it has", lag_behind, ("restart_member",),
         skipped=("promote_manually",)),
    Case("no candidate, and the leader is lost", lag_behind, ("promote_manually",),
         skipped=("restart_member",), loses=True),
    Case("old leader diverged, pg_rewind on by hand", diverge, ("rewind_member",), skipped=("reinit_member", "salvage_diverged_writes"),
         settings=("postgresql.use_pg_rewind=false",), loses=True),
    Case("a replica's WAL is gone, without slots", lose_wal, ("use_replication_slots",),
         settings=("postgresql.use_slots=false", "postgresql.parameters.wal_keep_size=0")),
    Case("all connections taken", take_all_connections, ("add_connection_headroom",)),
    # Patroni copies the member anew by itself.
    Case("a replica's data is deleted", lose_replica_data, ()),
    # What was written to the second primary is lost to the cluster, and is in the copy.
    Case("a replica is promoted by hand", promote_by_hand, ("fence_old_primary",), loses=True),
    Case("a replica's control file is deleted", damage_replica, ("rebuild_data_directory",)),
    Case("the primary's server is frozen", freeze_server, ()),
    Case("a replica does not start with its settings", take_too_much_memory, ("fix_configuration",),
         prepared={"fix_configuration": lambda compose: set_shared_buffers(compose, "128MB")}),
    Case("the DCS names another cluster", mistake_cluster, ("remove_dcs_state",)),
    Case("the proxy is frozen", freeze_proxy, ("inspect_cluster",)),
    Case("a server process crashed", crash_backend, ("investigate_crash",)),
]


class Cure:
    def __init__(self, binary: str, folder: Path) -> None:
        self.compose = Compose()
        self.binary = binary
        self.folder = folder

    def play(self, case: Case) -> list[Outcome]:
        """One case from a new cluster to a whole one."""
        self.compose("down", "--volumes", "--remove-orphans")
        self.compose.configure(self.folder)
        self.compose("up", "-d")
        self.compose.await_members()
        leader = self.compose.leader()
        for setting in case.settings:
            self.compose.patronictl(leader, "edit-config", "--force", "-s", setting)
        observer = Observer(self.compose)
        observer.await_writes()
        since = datetime.now(UTC)
        case.trouble(self.compose)
        time.sleep(40)
        outcomes = self.cure(case, since)
        if not self.is_whole(observer):
            # What was left out as another way to the same end may be the next step now.
            outcomes += self.cure(Case(case.name, case.trouble, ()), since)
        last = Outcome(case.name, "the cluster is whole")
        if not self.is_whole(observer):
            last.faults.append(f"it is not: {self.compose.members()}")
        elif not case.loses:
            last.faults += self.missing()
        observer.stop()
        return [*outcomes, last]

    def is_whole(self, observer: Observer) -> bool:
        try:
            self.compose.await_members(60)
            observer.await_writes(60)
            return self.compose.has_whole_store()
        except RuntimeError:
            return False

    def cure(self, case: Case, since: datetime) -> list[Outcome]:
        report = self.report(since, case)
        plan = report.get("plan", [])
        planned = {(remedy["code"], remedy.get("member")) for remedy in plan}
        advised = plan + [remedy for part in [*report["incidents"], report] for remedy in part["remediation"]
                          if (remedy["code"], remedy.get("member")) not in planned]
        remedies = [remedy for remedy in advised if remedy["code"] not in case.skipped]
        absent = [code for code in case.expected if code not in {r["code"] for r in remedies}]
        outcomes = [Outcome(case.name, code, faults=["it is not advised"]) for code in absent]
        for remedy in remedies:
            outcome = Outcome(case.name, remedy["code"])
            if remedy["code"] in case.prepared:
                case.prepared[remedy["code"]](self.compose)
            file: Path | None = None
            for line in remedy["commands"]:
                if is_command(line):
                    outcome.commands += 1
                    outcome.faults += self.type(line)
                elif line.startswith("# "):
                    file = self.compose.configuration.get(re.split("[,:]", line[2:])[0])
                elif file:
                    write_setting(file, fill(line))
            outcomes.append(outcome)
            if remedy["code"] == "salvage_diverged_writes" and not list(self.folder.glob("*-diverged*.tar")):
                outcome.faults.append("there is no copy")
        return outcomes

    def report(self, since: datetime, case: Case) -> dict:
        log = self.compose.log()
        (self.folder / f"{case.name.replace(' ', '-')}.log").write_text(log)
        run = subprocess.run([self.binary, "analyze", "--since", since.isoformat(timespec="seconds"), "--format", "json", "-"], input=log,
                             capture_output=True, text=True, check=True)
        return json.loads(run.stdout)

    def type(self, command: str) -> list[str]:
        """Runs a command as a person would, in a terminal; says what went wrong."""
        command = fill(command)
        environment = dict(self.compose.environment, PATH=f"{self.compose.programs}:{os.environ['PATH']}")
        # On a terminal without a size every answer would wait in a pager.
        words = ["script", "--quiet", "--return", "--command", f"stty rows 60 columns 240; {command}", "/dev/null"]
        try:
            run = subprocess.run(words, cwd=self.folder, env=environment, capture_output=True, text=True, check=False, timeout=120,
                                 input=ANSWERS if " remove " in command else "")
        except subprocess.TimeoutExpired:
            return [f"{command}: it does not end"]
        # pg_waldump calls the end of the WAL an error.
        is_read = "pg_waldump" in command and "COMMIT" in run.stdout
        return [f"{command}: {run.stdout.strip()[-400:]}"] if run.returncode and not is_read else []

    def missing(self) -> list[str]:
        """Whether each row that the monitor was told to be written is there."""
        written = set(re.findall(r"WRITE: ID=(\d+)", self.compose("logs", "--no-color", "monitor")))
        if not written:
            return []
        kept = set(self.compose.sql(self.compose.leader(), "SELECT id FROM test_data").split())
        lost = written - kept
        return [f"{len(lost)} acknowledged rows are missing"] if lost else []


def fill(text: str) -> str:
    """The text with a value for each placeholder."""
    return re.sub(r"\b[A-Z][A-Z_0-9]+\b", lambda word: PLACEHOLDERS.get(word[0], word[0]), text)


def write_setting(file: Path, line: str) -> None:
    """Puts a line where the file has one of its kind, as an editor would."""
    key = re.sub(r"^(option httpchk|[\w-]+(?: check)?).*", r"\1", line.strip())
    lines = file.read_text().splitlines()
    same = [n for n, old in enumerate(lines) if old.strip().startswith(key)]
    section = next(n for n, old in enumerate(lines) if old.strip() in ("[pgbouncer]", "backend postgres_primary"))
    place = next((n for n in same if n > section), section)
    indent = lines[place][:len(lines[place]) - len(lines[place].lstrip())] if same else ""
    # HAProxy joins the lines of default-server.
    keeps = place == section or key == "default-server"
    lines[place:place + 1] = [lines[place], indent + line] if keeps else [indent + line]
    file.write_text("\n".join(lines) + "\n")


def is_command(line: str) -> bool:
    return line.startswith(PROGRAMS) or line.startswith("PG_BIN/pg_waldump") and Path(PLACEHOLDERS["PG_BIN"]).is_dir()


def table(outcomes: list[Outcome]) -> str:
    """Each remedy whose commands were typed, with the cases in which they were."""
    typed: dict[str, list[str]] = {}
    for outcome in outcomes:
        if outcome.commands and not outcome.faults:
            typed.setdefault(outcome.remedy, []).append(outcome.case)
    return "\n".join(f"| `{remedy}` | {', '.join(dict.fromkeys(cases))} |" for remedy, cases in sorted(typed.items()))


def run(binary: str, folder: Path, wanted: list[str]) -> int:
    folder.mkdir(parents=True, exist_ok=True)
    cure = Cure(binary, folder)
    outcomes: list[Outcome] = []
    for case in CASES:
        if wanted and not any(word in case.name for word in wanted):
            continue
        for old in folder.glob("pg?-diverged*"):
            subprocess.run(["rm", "-rf", old], check=True)
        for outcome in cure.play(case):
            outcomes.append(outcome)
            state = "; ".join(outcome.faults) or "ok"
            print(f"{outcome.case} | {outcome.remedy} | {outcome.commands} commands | {state}", flush=True)
    cure.compose("down", "--volumes", "--remove-orphans")
    print(table(outcomes))
    return 1 if any(outcome.faults for outcome in outcomes) else 0
