"""Gives the recordings of `lab/lab chaos` to failscope, in several views, and checks each answer."""
import gzip
import json
import shlex
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from . import causes, claims, printing, retention, stacks, story
from .grades import Mistake, Mistakes
from .sites import checks as site_checks

CUT_WITHOUT_CLIENT = "cut without the client"


@dataclass(frozen=True)
class Logs:
    stream: bytes
    beside: Path | None = None
    files: Path | None = None

    @property
    def inputs(self) -> list[str]:
        return ["-", *(str(path) for path in (self.beside, self.files) if path)]

    def run(self, *words: str) -> str:
        return subprocess.run([*words, *self.inputs], input=self.stream, capture_output=True, check=True, timeout=300).stdout.decode()

    def ask(self, failscope: str, command: str) -> dict:
        return json.loads(self.run(failscope, command, "--format", "json"))


@dataclass(frozen=True)
class View:
    """`kind` is `whole` or `start`, or for one that may miss facts, `part` (it lacks services) or `indirect` (it lacks Patroni's log)."""

    name: str
    kind: str
    logs: Logs
    is_timed: bool = False
    # A shell command that prints the stream.
    pipe: str = ""
    order: str = ""
    has_client: bool = False
    lost: retention.Lost = field(default_factory=dict)

    def command(self, failscope: str) -> str:
        return f"{self.pipe} | {shlex.join([failscope, 'analyze', *self.logs.inputs])}"


def stream_path(folder: Path, stack: dict, order: str | None) -> Path:
    return folder / ("compose.log.gz" if order == stack.get("order") else f"orders/{order}.log.gz")


def pipe(folder: Path, stack: dict, order: str) -> str:
    return shlex.join(["zcat", str(stream_path(folder, stack, order))])


def load(folder: Path, stack: dict, order: str | None) -> Logs:
    beside = stack.get("client_file")
    return Logs(gzip.decompress(stream_path(folder, stack, order).read_bytes()), folder / beside if beside else None)


def is_timed(stack: dict, order: str) -> bool:
    """Whether a client logs its successful writes with a time."""
    client = stacks.CLIENTS.get(stack["client"])
    if not client or not client.table or not client.logs_successes:
        return False
    return client.is_dated or printing.has_timestamps(order) and not stack["client_file"]


def has_patroni_files(stack: dict) -> bool:
    return stack.get("patroni_log") == "files"


def piped(folder: Path, stack: dict, order: str, name: str, lost: retention.Lost) -> View:
    view = View(name, "whole", load(folder, stack, order), is_timed(stack, order), pipe(folder, stack, order), order, bool(stack["client"]), lost)
    return replace(view, name=f"{name} without Patroni", kind="indirect") if has_patroni_files(stack) else view


def lost_lines(observed: dict, order: str, has_files: bool) -> retention.Lost:
    lost = retention.removed(observed, order)
    return retention.with_patroni_files(observed, lost) if has_files and has_patroni_files(observed["stack"]) else lost


def screens(folder: Path, observed: dict, order: str, name: str) -> Iterator[View]:
    """What a user gives failscope: first the pipe, and then the members' log files too."""
    yield (view := piped(folder, observed["stack"], order, name, lost_lines(observed, order, False)))
    if (folder / "files").is_dir():
        yield replace(view, name=f"{name} with files", kind="whole", logs=replace(view.logs, files=folder / "files"),
                      lost=lost_lines(observed, order, True))


def excerpts(folder: Path, observed: dict) -> Iterator[View]:
    """Older recordings have none."""
    for name, excerpt in observed.get("excerpts", {}).items():
        yield piped(folder / name, observed["stack"] | {"order": excerpt["order"]}, excerpt["order"], excerpt["option"], excerpt["lost"])


def prefixed_lines(logs: Logs) -> list[tuple[str, bytes]]:
    return [(line.split(b"|")[0].strip().decode(), line) for line in logs.stream.splitlines(keepends=True)]


def cut_without_client(folder: Path, observed: dict) -> View:
    """The cluster's own lines, always with Patroni's, so that the whole story can be required."""
    stack, client = observed["stack"], observed["client"]
    order = stack["order"]
    stream = b"".join(line for prefix, line in prefixed_lines(load(folder, stack, order)) if prefix != client)
    logs = Logs(stream, files=folder / "files" if has_patroni_files(stack) else None)
    return View(CUT_WITHOUT_CLIENT, "whole", logs, pipe=f"{pipe(folder, stack, order)} | grep -v '^{client} *|'", order=order,
                lost=lost_lines(observed, order, True))


def views(folder: Path, observed: dict, all_orders: bool) -> Iterator[View]:
    stack = observed.get("stack", {})
    logs = load(folder, stack, stack.get("order"))
    if stack:
        for order in printing.ORDERS if all_orders else [stack["order"]]:
            start = View("start", "start", load(folder / "start", stack, order), pipe=pipe(folder / "start", stack, order))
            for view in (*screens(folder, observed, order, "whole"), start):
                yield replace(view, name=f"{view.name}, {order}") if all_orders else view
        yield from excerpts(folder, observed)
    else:
        # Recordings of the stack of docker-compose.yml lack the start and the standbys' streams.
        yield View("whole", "part", logs)
    members = [stack["prefixes"][service] for service in stack["names"]] if stack else observed["servers"]
    lines = prefixed_lines(logs)
    files = folder / "files" if has_patroni_files(stack) else None
    lost = lost_lines(observed, stack["order"], True) if stack else {}
    if observed["client"]:
        yield View("no client", "part", Logs(b"".join(line for prefix, line in lines if prefix != observed["client"]), files=files), lost=lost)
    yield View("members", "part", Logs(b"".join(line for prefix, line in lines if prefix in members), files=files), lost=lost)


def shows_cluster(view: View, observed: dict) -> bool:
    """If the members log into files, a site's stream may hold only neighbours and clients. No report on it could be right."""
    if "site" not in observed or view.logs.files:
        return True
    stack = observed["stack"]
    own = {stack["prefixes"][service] for service in (*stack["names"], *observed["site"]["proxies"])}
    return any(prefix in own for prefix, _ in prefixed_lines(view.logs))


def cases(folder: Path, observed: dict, all_orders: bool) -> Iterator[tuple[str, View, dict]]:
    """Each view of a recording and of its cuts, between its label and what the observer had seen by then."""
    yield from ((view.name, view, observed) for view in views(folder, observed, all_orders) if shows_cluster(view, observed))
    for path in sorted(folder.glob("cuts/*/observed.json")):
        seen = json.loads(path.read_text())
        at, step = seen["steps"][-1]
        moment = f"({path.parent.name}, {seen['to'] - at:.0f} s after {step})"
        shown = [(view, seen) for view in screens(path.parent, seen, seen["stack"]["order"], "cut")]
        # A site's outage may lie on the client's route alone, where no other line need show it.
        if seen["client"] and "site" not in seen:
            # The client's last lines cannot be held against a screen that was not given them.
            shown.append((cut_without_client(path.parent, seen), seen | {"client_tail": []}))
        yield from ((f"{view.name} {moment}", view, truth) for view, truth in shown
                    if shows_cluster(view, seen) and not story.ends_unlogged(seen, view.order, view.has_client))


def with_dated_incidents(report: dict) -> dict:
    """An incident without a time cannot be compared with what the observer saw when."""
    return report | {"incidents": [incident for incident in report["incidents"] if incident["started_at"]]}


def logged_part(view: View, observed: dict) -> dict:
    """What the view can show of the observations."""
    if "site" not in observed:
        return story.without_unlogged_outages(observed, view.order, view.has_client)
    logged = story.without_unlogged_outages(observed, view.order, bool(observed["site"]["writers"]))
    return site_checks.without_unlogged_losses(logged, view.order, view.lost)


def judge(failscope: str, view: View, observed: dict) -> Mistakes:
    report, stack = with_dated_incidents(view.logs.ask(failscope, "analyze")), observed.get("stack", {})
    observed = retention.applied(observed, view.lost, view.is_timed)
    has_patroni = bool(view.logs.files) or not has_patroni_files(stack)
    checks = {"clocks": claims.false_clocks(report)}
    if has_patroni:
        # Only Patroni knows the members' names.
        checks["members"] = claims.false_members(report, observed)
    else:
        report = with_patroni_names(report, stack)
    if view.kind == "start":
        checks["healthy start"] = claims.problems_of_start(report, may_be_unknown=not has_patroni)
    else:
        checks["claims"] = claims.false_claims(report, observed)
    if view.kind in ("whole", "part"):
        checks["tracks"] = claims.false_tracks(view.logs.ask(failscope, "timeline"), observed)
    if view.kind == "whole":
        logged = logged_part(view, observed)
        checks |= {"primaries": claims.wrong_changes(report, observed), "incidents": claims.invented_incidents(report, observed),
                   "outage found": claims.missed_outages(report, logged, view.is_timed),
                   "outage timed" if view.is_timed else "outage bounded": claims.wrong_outages(report, observed, view.is_timed),
                   "verdict": claims.wrong_verdict(report, observed, logged)}
    if view.kind == "indirect":
        checks |= indirect_checks(report, view, observed)
    if view.kind in ("whole", "indirect") and "options" in stack:
        checks["cause"] = causes.wrong_causes(report, observed)
    if view.kind in ("whole", "indirect") and "site" in observed:
        checks |= site_checks.all_checks(report, observed)
    # Older recordings lack what these checks need.
    if view.kind in ("whole", "indirect") and "client_tail" in observed:
        screen = view.logs.run(failscope, "analyze")
        checks |= {"all-clear": story.false_all_clear(report, observed), "pooler": story.false_pooler_blame(report, observed),
                   "harmless line": story.harmless_blame(screen, report), "come back": story.false_unseen(screen, report, observed)}
    return {check: list(mistakes) for check, mistakes in checks.items()}


def indirect_checks(report: dict, view: View, observed: dict) -> dict[str, Iterator[Mistake]]:
    """Without Patroni's log, a report must tell what the other logs show, and may leave the verdict open."""
    stack = observed["stack"]
    checks = {"incidents": claims.invented_incidents(report, observed)}
    if stack["proxy"]["log"] != "none" or stack["server_log"] == "stdout":
        checks["primaries"] = story.missed_failovers(report, observed)
    if view.is_timed:
        checks |= {"outage found": claims.missed_outages(report, observed, True), "outage timed": claims.wrong_outages(report, observed, True)}
    if report["verdict"]["status"] != "unknown":
        checks["verdict"] = claims.wrong_verdict(report, observed, logged_part(view, observed))
    return checks


def with_patroni_names(report: dict, stack: dict) -> dict:
    """The report with the observer's name wherever a member has that of its service, its container or its server in HAProxy."""
    text = json.dumps(report)
    for service, name in stack["names"].items():
        for alias in (service, stack["prefixes"][service], stack["proxy"]["servers"][service]):
            text = text.replace(json.dumps(alias), json.dumps(name))
    return json.loads(text)
