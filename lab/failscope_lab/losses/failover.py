"""One seed from a new cluster through its failover to the comparison, and many of them side by side."""
import json
import re
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import asdict, dataclass, field
from functools import partial
from pathlib import Path

from .. import processes, wire
from ..heal.driver import save_logs
from ..heal.site import Site
from ..heal.trial import MISHAPS
from ..workers import side_by_side
from . import cases, difference, judging, sites, writes

# Only a run that fails waits so long.
PATIENCE = 180


@dataclass
class Result:
    seed: int
    case: str
    lost: int | None = None
    counted: int | None = None
    from_log: str | None = None
    faults: list[str] = field(default_factory=list)
    error: str | None = None

    def __str__(self) -> str:
        outcome = f"NOT JUDGED: {self.error}" if self.error else f"{self.lost} commits lost, check counts {self.counted}"
        lines = [f"{self.seed} ({self.case}): {outcome}", self.from_log, *(f"WRONG: {fault}" for fault in self.faults)]
        return "\n    ".join(filter(None, lines))


class Failover:
    """Takes a new cluster to the state of a case."""

    def __init__(self, site: Site, case: cases.Case, seed: int) -> None:
        self.site, self.case, self.writer = site, case, writes.Writer(seed)
        self.old = self.await_primary(site.layout.options.members)
        self.standbys = [member for member in site.layout.options.members if member != self.old]

    def wait(self, what: str, condition: Callable[[], object]) -> None:
        if not self.site.until(condition, PATIENCE):
            raise RuntimeError(f"waited in vain for {what}")

    def holds(self, member: str, query: str) -> bool:
        with suppress(OSError, wire.ServerError):
            return self.site.sql(member, f"SELECT {query}") == [["t"]]
        return False

    def await_primary(self, members: list[str]) -> str:
        def primaries() -> list[str]:
            return [member for member in members if self.holds(member, "NOT pg_is_in_recovery()")]

        self.wait("a primary", primaries)
        return primaries()[0]

    def await_replay(self) -> None:
        (position,), = self.site.sql(self.old, "SELECT pg_current_wal_flush_lsn()")
        query = f"count(*) = {len(self.standbys)} FROM pg_stat_replication WHERE state = 'streaming' AND replay_lsn >= '{position}'"
        self.wait("the standbys", lambda: self.holds(self.old, query))

    def await_orders(self, member: str) -> None:
        (goal,), = self.site.sql(member, f"SELECT count(*) + {self.writer.dice.randint(8, 24)} FROM orders")
        self.wait("the client's writes", lambda: self.holds(member, f"count(*) >= {goal} FROM orders"))

    def session(self) -> wire.Connection:
        """It stays open, so that its transaction can outlast the server."""
        session = self.site.undoing.enter_context(closing(wire.connect_unix(self.site.server_socket(self.old), timeout=PATIENCE)))
        session.query("SET synchronous_commit = local")
        return session

    def stop_replication(self) -> None:
        self.await_replay()
        if self.case.state == "cut off":
            self.wait("a synchronous standby", lambda: "Synchronous standby status assigned" in self.log())
            self.site.cut(self.old, self.site.layout.options.services)
        else:
            senders = self.site.processes(self.old, "walsender")
            processes.send(senders, signal.SIGSTOP)
            self.wait("frozen WAL senders", lambda: all(map(processes.is_frozen, senders)))

    def write_by_client(self) -> None:
        self.site.control("start", self.site.layout.options.client)
        self.await_orders(self.old)
        if self.case.loses:
            self.stop_replication()
        self.writer.mix(self.session(), writes.HARMLESS)
        self.await_orders(self.old)

    def write_directly(self) -> None:
        usual, across_fork, unfinished = self.session(), self.session(), self.session()
        self.writer.run(across_fork, f"BEGIN; {writes.ORDER}")
        self.writer.mix(usual, writes.CHANGING + writes.HARMLESS)
        self.stop_replication()
        self.writer.run(unfinished, f"BEGIN; {writes.ITEMS}")
        across_fork.query("COMMIT" if self.case.loses else "ROLLBACK")
        self.writer.mix(usual, writes.HARMLESS + (writes.CHANGING if self.case.loses else []))

    def log(self) -> str:
        files = self.site.volume(self.old).glob("pg_log/*") if self.old in self.site.volumes else []
        return "".join([*self.site.logs().values(), *(path.read_text() for path in files)])

    def play(self) -> str:
        """Returns the new primary."""
        self.site.sql(self.old, writes.SCHEMA)
        self.await_replay()
        self.wait("Patroni on a standby", lambda: "a secondary, and following" in self.log())
        if self.case.has_client:
            self.write_by_client()
        else:
            self.write_directly()
        if self.case.state != "cut off":
            self.site.control("kill", self.old)
        new = self.await_primary(self.standbys)
        self.wait("Patroni on the new primary", lambda: f"({self.site.layout.names[new]}), the leader with the lock" in self.log())
        if self.case.has_client:
            self.await_orders(new)
        if self.case.state == "diverged":
            self.site.control("start", self.old)
            self.wait("the old primary to diverge", lambda: "forked off" in self.log())
        return new

    def repair(self, new: str) -> None:
        """Lets Patroni rewind the killed old primary, or rebuild it."""
        self.site.sql(new, "CHECKPOINT")
        if self.case.state == "cut off":
            self.site.mend_network(self.old)
        if self.case.state == "diverged":
            sites.remove_data(self.site, self.old)
        self.site.control("start", self.old)
        query = f"count(*) = {len(self.standbys)} FROM pg_stat_replication WHERE state = 'streaming'"
        self.wait("the old primary to stream", lambda: self.holds(new, query))


@dataclass(frozen=True)
class Operator:
    """Runs failscope, and keeps what it prints."""

    failscope: str
    site: Site
    folder: Path

    def run(self, file: str, arguments: list[str], log: str) -> str:
        run = subprocess.run([*self.site.enclosure, self.failscope, *arguments], cwd=self.site.home, env=self.site.environment,
                             input=log, capture_output=True, text=True, timeout=600)
        (self.folder / file).write_text(run.stdout)
        if run.stderr:
            (self.folder / f"{file}.stderr").write_text(run.stderr)
        if not run.stdout:
            raise RuntimeError(f"failscope {' '.join(arguments)} exited with {run.returncode}: {run.stderr.strip()[:300]}")
        return run.stdout

    def ask(self, name: str, arguments: list[str], log: str = "") -> tuple[str, dict]:
        """Returns the screen and the report."""
        return self.run(f"{name}.txt", arguments, log), json.loads(self.run(f"{name}.json", [*arguments, "--json"], log))


def check_arguments(site: Site, case: cases.Case) -> list[str]:
    if case.is_compose:
        return ["check", "--compose", *(["--read-stopped"] if case.state == "killed" else [])]
    # On loopback, the login is root's, and the machine may be too busy for the usual timeout.
    options = ["--sudo"] if case.place == "hosts" else ["--timeout", "30"]
    return ["check", *options, *(f"ssh://{host}" for host in site.containers)]


def check(operator: Operator, case: cases.Case, old: str, result: Result) -> tuple[str, dict]:
    site = operator.site
    if not case.is_compose or case.state != "killed":
        return operator.ask("check", check_arguments(site, case))
    before = sites.inventory(site, old)
    screen, report = operator.ask("check-without-option", ["check", "--compose"])
    result.faults += judging.of_unread_container(screen, report, case.loses)
    answer = operator.ask("check", check_arguments(site, case))
    after = sites.inventory(site, old)
    result.faults += [f"check changed the {name}: {set(before[name]) ^ set(after[name])}" for name in before if before[name] != after[name]]
    return answer


def judge_log(operator: Operator, survivor: difference.Contents, log: str, result: Result) -> None:
    confirmed = set(map(int, re.findall(r"insert ok id=(\d+)", log)))
    lost = len(confirmed - {batch for batch, _ in survivor.rows["orders"].values()})
    _, report = operator.ask("log", [], log)
    bounds = judging.lost_writes(report).get("of_logged_clients")
    told = f"{bounds['lower']} to {bounds.get('upper')}" if bounds else "no range"
    result.from_log = f"{lost} confirmed writes lost, the log alone gives {told}"
    if bounds and not judging.has_truth(bounds, lost):
        result.faults.append("the range from the log lacks the truth")


def compare(operator: Operator, case: cases.Case, result: Result) -> None:
    site = operator.site
    failover = Failover(site, case, result.seed)
    old, new = failover.old, failover.play()
    # The log is taken first, so that every write in it was made before the rows are read.
    log = site.docker("compose", "logs") if case.has_client else None
    survivor = difference.read(partial(site.sql, new))
    if log:
        judge_log(operator, survivor, log, result)
    screen, report = check(operator, case, old, result)
    queries = operator.run("lost.sql", [*check_arguments(site, case), "--format", "sql"], "") if case.loses else None
    if case.state != "killed":
        site.control("kill", old)
    copy = difference.read_copy(sites.copy_data(site, old), queries)
    truth = difference.between(copy, survivor)
    lost = judging.lost_writes(report)
    result.lost, result.counted = len(truth.batches), (lost.get("wal") or {}).get("commits")
    result.faults += judging.of_count(lost, site.layout.names[old], truth, is_synchronous=case.state == "cut off")
    result.faults += judging.of_plan(report.get("plan", []), has_loss=result.lost > 0)
    result.faults += judging.of_screen(screen, result.lost)
    if case.loses != (result.lost > 0):
        raise RuntimeError(f"{result.lost} commits were lost, which is not as planned")
    result.faults += judging.of_rows(copy.listed, truth)
    # The hosts on loopback cannot start a member again.
    if case.loses and case.place != "loopback":
        failover.repair(new)
        for arguments in [check_arguments(site, case)] + [["--compose"]] * case.is_compose:
            name = arguments[0].removeprefix("--")
            result.faults += judging.of_kept_count(name, operator.ask(f"{name}-repaired", arguments)[1], result.lost)


def play(failscope: str, on_loopback: bool, output: Path, seed: int) -> Result:
    case, folder = cases.choose(seed, on_loopback), output / str(seed)
    result = Result(seed, str(case))
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    with tempfile.TemporaryDirectory(prefix="failscope-losses-") as scratch:
        site = sites.make(seed, case, Path(scratch))
        try:
            site.up()
            compare(Operator(failscope, site, folder), case, result)
        except MISHAPS as error:
            result.error = str(error) or type(error).__name__
        finally:
            with suppress(*MISHAPS):
                save_logs(site, folder / "end")
            site.down()
    (folder / "result.json").write_text(json.dumps(asdict(result), indent=1) + "\n")
    return result


def play_all(failscope: str, seeds: list[int], on_loopback: bool, output: Path, jobs: int) -> int:
    results = []
    for result in side_by_side(partial(play, failscope, on_loopback, output), dict.fromkeys(seeds), jobs):
        print(result, flush=True)
        results.append(result)
    judged = [result for result in results if not result.error]
    print(f"Of {len(results)} failovers, {sum(result.counted == result.lost for result in judged)} have the true count, "
          f"and {sum(not result.faults for result in judged)} pass all checks. The screens are in {output}.")
    return 1 if any(result.faults for result in results) else 2 if len(judged) < len(results) else 0
