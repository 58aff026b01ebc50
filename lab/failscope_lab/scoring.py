"""Gives the recordings of `lab/lab chaos` to failscope, and counts the checks that its answers pass."""
import gzip
import json
import shlex
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from . import claims, printing, stacks, story

Mistakes = dict[str, list[str]]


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
    path: Path | None = None


def stream_path(folder: Path, stack: dict, order: str | None) -> Path:
    return folder / ("compose.log.gz" if order == stack.get("order") else f"orders/{order}.log.gz")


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


def screens(folder: Path, stack: dict, order: str, name: str) -> Iterator[View]:
    """What a user gives failscope: first the pipe, and then the members' log files too."""
    view = View(name, "whole", load(folder, stack, order), is_timed(stack, order), stream_path(folder, stack, order))
    yield replace(view, name=f"{name} without Patroni", kind="indirect") if has_patroni_files(stack) else view
    if (folder / "files").is_dir():
        yield replace(view, name=f"{name} with files", logs=replace(view.logs, files=folder / "files"))


def views(folder: Path, observed: dict, all_orders: bool) -> Iterator[View]:
    stack = observed.get("stack", {})
    logs = load(folder, stack, stack.get("order"))
    if stack:
        for order in printing.ORDERS if all_orders else [stack["order"]]:
            start = View("start", "start", load(folder / "start", stack, order), path=stream_path(folder / "start", stack, order))
            for view in (*screens(folder, stack, order, "whole"), start):
                yield replace(view, name=f"{view.name}, {order}") if all_orders else view
    else:
        # Recordings of the stack of docker-compose.yml lack the start and the standbys' streams.
        yield View("whole", "part", logs)
    members = [stack["prefixes"][service] for service in stack["names"]] if stack else observed["servers"]
    lines = [(line.split(b"|")[0].strip().decode(), line) for line in logs.stream.splitlines(keepends=True)]
    files = folder / "files" if has_patroni_files(stack) else None
    if observed["client"]:
        yield View("no client", "part", Logs(b"".join(line for prefix, line in lines if prefix != observed["client"]), files=files))
    yield View("members", "part", Logs(b"".join(line for prefix, line in lines if prefix in members), files=files))


def cases(folder: Path, observed: dict, all_orders: bool) -> Iterator[tuple[str, View, dict]]:
    """Each view of a recording and of its cuts, between its label and what the observer had seen by then."""
    yield from ((view.name, view, observed) for view in views(folder, observed, all_orders))
    for path in sorted(folder.glob("cuts/*/observed.json")):
        seen = json.loads(path.read_text())
        at, step = seen["steps"][-1]
        for view in screens(path.parent, seen["stack"], seen["stack"]["order"], "cut"):
            yield f"{view.name} ({path.parent.name}, {seen['to'] - at:.0f} s after {step})", view, seen


def judge(failscope: str, view: View, observed: dict) -> Mistakes:
    report, stack = view.logs.ask(failscope, "analyze"), observed.get("stack", {})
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
        checks |= {"primaries": claims.wrong_changes(report, observed), "incidents": claims.invented_incidents(report, observed),
                   "outage found": claims.missed_outages(report, observed, view.is_timed),
                   "outage timed" if view.is_timed else "outage bounded": claims.wrong_outages(report, observed, view.is_timed),
                   "verdict": claims.wrong_verdict(report, observed)}
    if view.kind == "indirect":
        checks |= indirect_checks(report, view, observed)
    # Older recordings lack what these checks need.
    if view.kind in ("whole", "indirect") and "client_tail" in observed:
        screen = view.logs.run(failscope, "analyze")
        checks |= {"all-clear": story.false_all_clear(report, observed), "pooler": story.false_pooler_blame(report, observed),
                   "harmless line": story.harmless_blame(screen, report), "come back": story.false_unseen(screen, report, observed)}
    return {check: list(mistakes) for check, mistakes in checks.items()}


def indirect_checks(report: dict, view: View, observed: dict) -> dict[str, Iterator[str]]:
    """Without Patroni's log, a report must tell what the other logs show, and may leave the verdict open."""
    stack = observed["stack"]
    checks = {"incidents": claims.invented_incidents(report, observed)}
    if stack["proxy"]["log"] != "none" or stack["server_log"] == "stdout":
        checks["primaries"] = story.missed_failovers(report, observed)
    if view.is_timed:
        checks |= {"outage found": claims.missed_outages(report, observed, True), "outage timed": claims.wrong_outages(report, observed, True)}
    if report["verdict"]["status"] != "unknown":
        checks["verdict"] = claims.wrong_verdict(report, observed)
    return checks


def with_patroni_names(report: dict, stack: dict) -> dict:
    """The report with the observer's name wherever a member has that of its service, its container or its server in HAProxy."""
    text = json.dumps(report)
    for service, name in stack["names"].items():
        for alias in (service, stack["prefixes"][service], stack["proxy"]["servers"][service]):
            text = text.replace(json.dumps(alias), json.dumps(name))
    return json.loads(text)


def compare(failscope: str, folder: Path, all_orders: bool = False) -> bool:
    """Prints the mistakes on one recording, or on a folder of them; true if there are recordings and no mistakes."""
    results: dict[str, list[Mistakes]] = {}
    paths, wrong = sorted([*folder.glob("observed.json"), *folder.glob("*/observed.json")]), set()
    for path in paths:
        observed = json.loads(path.read_text())
        print(f"{path.parent.name}: {'; '.join(step for _, step in observed['steps'])}")
        if "summary" in observed:
            print(f"  {observed['summary']}")
        for label, view, seen in cases(path.parent, observed, all_orders):
            try:
                mistakes = judge(failscope, view, seen)
            except (subprocess.SubprocessError, json.JSONDecodeError) as error:
                mistakes = {"answer": [str(error)]}
            results.setdefault(view.name, []).append(mistakes)
            print(f"  {'WRONG' if any(mistakes.values()) else 'ok   '} {label}"
                  + "".join(f"\n        {check}: {text}" for check, texts in mistakes.items() for text in texts))
            if any(mistakes.values()):
                wrong.add(path)
                if view.path:
                    print(f"        $ zcat {shlex.quote(str(view.path))} | {shlex.join([failscope, 'analyze', *view.logs.inputs])}")
    print("\n" + "".join(f"{name}: {totals(runs)}\n" for name, runs in results.items())
          + (f"{len(paths) - len(wrong)}/{len(paths)} recordings without a mistake" if paths else f"no recording in {folder}"))
    return bool(paths) and not wrong


def totals(runs: list[Mistakes]) -> str:
    counts = [f"{check} {sum(run.get(check) == [] for run in runs)}/{sum(check in run for run in runs)}"
              for check in sorted({check for run in runs for check in run})]
    return f"{sum(not any(run.values()) for run in runs)}/{len(runs)} right ({', '.join(counts)})"
