"""`lab/lab heal --cures`: tries the advice that no screen lets the driver paste, because it needs a decision or can wait.

For each case the cluster of docker-compose.yml is started anew and broken. The commands of all remedies in the JSON report are run in
their order, with the placeholders filled as their comments say. Afterwards the cluster must be whole, and no row that was acknowledged
may be missing.
"""
import json
import re
import signal
import subprocess
import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from .. import processes
from ..workers import side_by_side
from . import rows, seeds
from .breakage import SERVER, Breakage
from .container_site import ContainerSite
from .driver import Driver, save_logs
from .trial import MISHAPS, whole_stack
from .witness import Witness

PLACEHOLDERS = {
    "PATRONI_YML": "/etc/patroni.yml", "CLUSTER": "demo", "DATA_DIRECTORY": "/var/lib/postgresql/data",
    "PG_BIN": "/usr/lib/postgresql/15/bin", "OLD_TIMELINE": "1", "FORK_LSN": "0/3000000", "MAX_CONNECTIONS": "120",
    "HAPROXY_CFG": "/etc/haproxy/haproxy.cfg", "POOL_LIMIT": "60",
    "DCS_HOSTS": "http://etcd1:2379,http://etcd2:2379,http://etcd3:2379", "DCS_HOST": "etcd1",
}
# To what patronictl asks before it does so.
ANSWERS = {" remove ": "demo\nYes I am aware\n", " reinit ": "y\ny\n", " failover ": "y\ny\n"}
# Lines of configuration files and comments stand among the commands; these are what a shell can run here.
PROGRAMS = ("docker ", "mkdir ", "date;", "ps ", "vmstat ")


@dataclass
class Case:
    name: str
    fault: str
    # Remedies that must be among the advice.
    expected: tuple[str, ...]
    # Other ways to the same end than the one that is tried.
    skipped: tuple[str, ...] = ()
    # Seconds after which what was frozen goes on by itself.
    lasts: float | None = None
    # Whether writes are lost to the cluster, as the advice says.
    loses: bool = False
    # What a remedy's precondition asks for, done before its commands.
    prepared: dict[str, Callable[[Breakage], None]] = field(default_factory=dict)


@dataclass
class Outcome:
    case: str
    remedy: str
    commands: int = 0
    faults: list[str] = field(default_factory=list)


CASES = [
    Case("leader killed with writes that only it has", "kill-ahead:primary", ("restart_member",),
         skipped=("promote_manually",)),
    Case("no candidate, and the leader is lost", "kill-ahead:primary", ("promote_manually",),
         skipped=("restart_member",), loses=True),
    Case("old leader diverged, pg_rewind on by hand", "diverge:primary", ("rewind_member",), skipped=("reinit_member", "salvage_diverged_writes"),
         loses=True),
    Case("a replica's WAL is gone, without slots", "lose-wal:standby", ("use_replication_slots",)),
    Case("all connections taken", "take-connections:primary", ("add_connection_headroom",)),
    # Patroni copies the member anew by itself.
    Case("a replica's data is deleted", "delete-data:standby", ()),
    # What was written to the second primary is lost to the cluster, and is in the copy.
    Case("a replica is promoted by hand", "promote:standby", ("fence_old_primary",), loses=True),
    Case("a replica's control file is deleted", "delete-control-file:standby", ("rebuild_data_directory",)),
    Case("the primary's server is frozen", "freeze-server:primary", (), lasts=75),
    Case("a replica does not start with its settings", "too-much-memory:standby", ("fix_configuration",),
         prepared={"fix_configuration": lambda breakage: breakage.set_shared_buffers("128MB")}),
    Case("the DCS names another cluster", "foreign-identifier:primary", ("remove_dcs_state",)),
    Case("the proxy is frozen", "freeze:proxy", ("inspect_cluster",), lasts=150),
    Case("a server process crashed", "crash-process:primary", ("investigate_crash",)),
]


class Cure:
    def __init__(self, witness: Witness, failscope: str, folder: Path) -> None:
        self.site, self.witness, self.folder = witness.site, witness, folder
        self.driver, self.breakage = Driver(witness, failscope, pastes=1), Breakage(self.site, witness, seed=0)
        self.configuration = {name: self.site.home / "lab/conf" / name for name in ("haproxy.cfg", "pgbouncer.ini")}
        self.site.log_options = ["--timestamps"]

    def play(self, case: Case) -> list[Outcome]:
        since = datetime.now(UTC)
        [service] = self.breakage.inflict(*seeds.named(case.fault))
        if case.lasts:
            timer = threading.Timer(case.lasts, self.thaw, [service])
            self.site.undoing.callback(timer.cancel)
            timer.start()
        self.site.idle(40)
        outcomes = self.cure(case, since, self.folder / "1")
        if self.witness.await_whole(60):
            # What was left out as another way to the same end may be the next step now.
            outcomes += self.cure(Case(case.name, case.fault, ()), since, self.folder / "2")
        faults = self.witness.await_whole(60) or ([] if case.loses else self.missing())
        return [*outcomes, Outcome(case.name, "the cluster is whole", faults=faults)]

    def thaw(self, service: str) -> None:
        if self.site.status(service) == "paused":
            self.site.control("unpause", service)
        processes.send(self.site.processes(service, SERVER), signal.SIGCONT)

    def cure(self, case: Case, since: datetime, folder: Path) -> list[Outcome]:
        report = json.loads(self.driver.ask(save_logs(self.site, folder), folder / "report.json", "--format", "json",
                                            "--since", since.isoformat(timespec="seconds")))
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
                case.prepared[remedy["code"]](self.breakage)
            file: Path | None = None
            for line in remedy["commands"]:
                if is_command(line):
                    outcome.commands += 1
                    outcome.faults += self.type(line)
                elif line.startswith("# "):
                    file = self.configuration.get(re.split("[,:]", line[2:])[0])
                elif file:
                    write_setting(file, fill(line))
            outcomes.append(outcome)
            if remedy["code"] == "salvage_diverged_writes" and not list(self.site.home.glob("*-diverged*.tar")):
                outcome.faults.append("there is no copy")
        return outcomes

    def type(self, command: str) -> list[str]:
        """Runs a command as a person would, in a terminal; says what went wrong."""
        command = fill(command)
        # On a terminal without a size every answer would wait in a pager.
        words = [*self.site.terminal, "script", "--quiet", "--return", "--command", f"stty rows 60 columns 240; {command}", "/dev/null"]
        try:
            run = subprocess.run(words, cwd=self.site.home, env=self.site.environment, capture_output=True, text=True, check=False, timeout=120,
                                 input="".join(text for verb, text in ANSWERS.items() if verb in command and "--force" not in command))
        except subprocess.TimeoutExpired:
            return [f"{command}: it does not end"]
        # pg_waldump calls the end of the WAL an error.
        is_read = "pg_waldump" in command and "COMMIT" in run.stdout
        return [f"{command}: {run.stdout.strip()[-400:]}"] if run.returncode and not is_read else []

    def missing(self) -> list[str]:
        """Whether the primary has each row that the observer was told to be written."""
        lost = set(self.witness.writes) - {int(row[0]) for row in self.site.sql(self.witness.await_primary(), rows.QUERY)}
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


def play(failscope: str, top: Path, number: int) -> list[Outcome]:
    case = CASES[number]
    folder = top / re.sub(r"\W+", "-", case.name)
    try:
        with whole_stack(ContainerSite, 0, seeds.settings(seeds.named(case.fault)), folder) as witness:
            return Cure(witness, failscope, folder).play(case)
    except MISHAPS as error:
        return [Outcome(case.name, "NOT JUDGED", faults=[str(error) or type(error).__name__])]


def run(failscope: str, folder: Path, wanted: list[str], jobs: int) -> int:
    numbers = [number for number, case in enumerate(CASES) if not wanted or any(word in case.name for word in wanted)]
    outcomes: list[Outcome] = []
    for played in side_by_side(partial(play, failscope, folder), numbers, jobs):
        outcomes += played
        for outcome in played:
            print(f"{outcome.case} | {outcome.remedy} | {outcome.commands} commands | {'; '.join(outcome.faults) or 'ok'}", flush=True)
    print(table(outcomes) if numbers else "no case has such a word in its name")
    return 1 if not numbers or any(outcome.faults for outcome in outcomes) else 0
