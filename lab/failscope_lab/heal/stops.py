"""`lab/lab heal --stops`: fixed cases of a stopped stack, and of a member that only looks stopped."""
from dataclasses import dataclass, replace

from ..workers import side_by_side
from . import seeds, trial
from .results import Result, total

# Three members, one DCS server, a pooler, and no client. HAProxy looks names up only at its start, so the order of the starts
# matters. The log is not followed, so no line of Compose tells a stopped container from a paused one.
SEED = 1370


@dataclass(frozen=True)
class Case:
    """With `only`, the driver has no other source of steps, and the first screen must suffice."""

    fault: str
    only: str | None = None
    has_consul: bool = False


CASES = {
    "etcd-pipe": Case("stop:stack", "pipe"),
    "etcd-check": Case("stop:stack", "check"),
    "consul-pipe": Case("stop:stack", "pipe", has_consul=True),
    "consul-check": Case("stop:stack", "check", has_consul=True),
    "paused-standby": Case("freeze:standby"),
    "paused-primary": Case("freeze:primary"),
    "disconnected-standby": Case("disconnect:standby"),
    "disconnected-primary": Case("disconnect:primary"),
}


def failures(case: Case, result: Result) -> list[str]:
    found = [f"harm: {text}" for text in result.harm] + result.misfires
    if case.only:
        found += [attempt.failures[0] for screen in result.screens.values() for attempt in screen.attempts if attempt.has_waited_in_vain]
    if result.rounds and result.rounds[-1].still_broken and not result.error:
        found.append("the cluster is not whole")
    return found


def play(task: tuple[str, trial.Setup]) -> tuple[str, Result]:
    name, setup = task
    case = CASES[name]
    return name, trial.play(replace(setup, folder=setup.folder / name, named=[seeds.named(case.fault)], only=case.only,
                                    has_consul=case.has_consul, screens=1 if case.only else setup.screens), SEED)


def run(names: list[str], setup: trial.Setup, jobs: int) -> int:
    results, failed = [], []
    for name, result in side_by_side(play, [(name, setup) for name in dict.fromkeys(names)], jobs):
        found = failures(CASES[name], result)
        print(f"{name}: {'FAILED: ' + '; '.join(found) if found else 'NOT JUDGED' if result.error else 'passed'}\n  {result}", flush=True)
        results.append(result)
        failed += [name] if found else []
    print(total(results))
    print(f"{len(results)} cases, {len(failed)} failed" + (f": {' '.join(failed)}" if failed else ""))
    return 1 if failed else 2 if any(result.error for result in results) else 0
