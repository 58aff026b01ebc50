"""Gives the recordings of `lab/lab chaos` to failscope, and counts the checks that its answers pass."""
import gzip
import json
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from . import claims, printing, stacks

Mistakes = dict[str, list[str]]


@dataclass(frozen=True)
class Logs:
    stream: bytes
    beside: Path | None = None

    def ask(self, failscope: str, command: str) -> dict:
        words = [failscope, command, "--format", "json", "-", *([str(self.beside)] if self.beside else [])]
        return json.loads(subprocess.run(words, input=self.stream, capture_output=True, check=True, timeout=300).stdout)


@dataclass(frozen=True)
class View:
    """`kind` is `whole`, `start`, or `part` for one that lacks services and may therefore miss facts."""

    name: str
    kind: str
    logs: Logs
    is_timed: bool = False


def load(folder: Path, stack: dict, order: str | None) -> Logs:
    name = "compose" if order == stack.get("order") else f"orders/{order}"
    beside = stack.get("client_file")
    return Logs(gzip.decompress((folder / f"{name}.log.gz").read_bytes()), folder / beside if beside else None)


def is_timed(stack: dict, order: str) -> bool:
    """Whether a client logs its successful writes with a time."""
    client = stacks.CLIENTS.get(stack["client"])
    if not client or not client.table or not client.logs_successes:
        return False
    return client.is_dated or printing.has_timestamps(order) and not stack["client_file"]


def views(folder: Path, observed: dict, all_orders: bool) -> Iterator[View]:
    stack = observed.get("stack", {})
    logs = load(folder, stack, stack.get("order"))
    if stack:
        for order in printing.ORDERS if all_orders else [stack["order"]]:
            for view in (View("whole", "whole", load(folder, stack, order), is_timed(stack, order)),
                         View("start", "start", load(folder / "start", stack, order))):
                yield replace(view, name=f"{view.name}, {order}") if all_orders else view
    else:
        # Recordings of the stack of docker-compose.yml lack the start and the standbys' streams.
        yield View("whole", "part", logs)
    members = [stack["prefixes"][service] for service in stack["names"]] if stack else observed["servers"]
    lines = [(line.split(b"|")[0].strip().decode(), line) for line in logs.stream.splitlines(keepends=True)]
    if observed["client"]:
        yield View("no client", "part", Logs(b"".join(line for prefix, line in lines if prefix != observed["client"])))
    yield View("members", "part", Logs(b"".join(line for prefix, line in lines if prefix in members)))


def judge(failscope: str, view: View, observed: dict) -> Mistakes:
    report = view.logs.ask(failscope, "analyze")
    checks = {"members": claims.false_members(report, observed), "clocks": claims.false_clocks(report)}
    if view.kind == "start":
        checks["healthy start"] = claims.problems_of_start(report)
    else:
        checks["claims"] = claims.false_claims(report, observed)
        checks["tracks"] = claims.false_tracks(view.logs.ask(failscope, "timeline"), observed)
    if view.kind == "whole":
        checks |= {"primaries": claims.wrong_changes(report, observed), "incidents": claims.invented_incidents(report, observed),
                   "outage found": claims.missed_outages(report, observed, view.is_timed),
                   "outage timed" if view.is_timed else "outage bounded": claims.wrong_outages(report, observed, view.is_timed),
                   "verdict": claims.wrong_verdict(report, observed)}
    return {check: list(mistakes) for check, mistakes in checks.items()}


def compare(failscope: str, folder: Path, all_orders: bool = False) -> bool:
    """Prints the mistakes on one recording, or on a folder of them; true if there are recordings and no mistakes."""
    results: dict[str, list[Mistakes]] = {}
    for path in sorted([*folder.glob("observed.json"), *folder.glob("*/observed.json")]):
        observed = json.loads(path.read_text())
        print(f"{path.parent.name}: {'; '.join(step for _, step in observed['steps'])}")
        if "summary" in observed:
            print(f"  {observed['summary']}")
        for view in views(path.parent, observed, all_orders):
            try:
                mistakes = judge(failscope, view, observed)
            except (subprocess.SubprocessError, json.JSONDecodeError) as error:
                mistakes = {"answer": [str(error)]}
            results.setdefault(view.name, []).append(mistakes)
            print(f"  {'WRONG' if any(mistakes.values()) else 'ok   '} {view.name}"
                  + "".join(f"\n        {check}: {text}" for check, texts in mistakes.items() for text in texts))
    print("\n" + ("\n".join(f"{name}: {totals(runs)}" for name, runs in results.items()) or f"no recording in {folder}"))
    return bool(results) and not any(any(mistakes.values()) for runs in results.values() for mistakes in runs)


def totals(runs: list[Mistakes]) -> str:
    counts = [f"{check} {sum(run.get(check) == [] for run in runs)}/{sum(check in run for run in runs)}"
              for check in sorted({check for run in runs for check in run})]
    return f"{sum(not any(run.values()) for run in runs)}/{len(runs)} right ({', '.join(counts)})"
