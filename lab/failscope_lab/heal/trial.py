"""One seed from a new stack to its last screen, and many of them side by side."""
import json
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from .. import stacks, wire
from ..workers import side_by_side
from . import harm, seeds
from .breakage import Breakage
from .container_site import ContainerSite
from .detection import detect
from .driver import Driver, save_logs
from .host_site import HostSite
from .results import Result, Round, Screen, total
from .site import Site
from .stack_site import StackSite
from .witness import Witness

Kind = type[StackSite] | type[ContainerSite] | type[HostSite]
MISHAPS = (OSError, RuntimeError, ValueError, subprocess.SubprocessError, wire.ServerError)
SCREENS = 4
CALM_START = 6.0
# After the lock has expired, Patroni needs a loop, and the proxy its checks.
BEYOND_TTL = 25.0
# One loop of Patroni gives the next screen new lines.
WITHOUT_STEPS = 10.0
# Nothing changes in a stopped stack, however long one waits.
AFTER_STOP_OF_ALL = 5.0


@dataclass(frozen=True)
class Setup:
    failscope: str
    folder: Path
    kind: Kind
    rounds: int
    # The faults of the first rounds, in place of the seed's.
    named: list[list[seeds.Fault]]
    has_consul: bool = False
    # The one source of steps, "pipe" or "check".
    only: str | None = None
    screens: int = SCREENS

    def site(self, seed: int, settings: list[str], scratch: Path) -> Site:
        if self.has_consul:
            return StackSite(seed, settings, scratch, stacks.with_consul(stacks.choose(seed)))
        return self.kind(seed, settings, scratch)


@contextmanager
def whole_stack(kind: Callable[[int, list[str], Path], Site], seed: int, settings: list[str], folder: Path) -> Iterator[Witness]:
    """A new stack with its observer. The folder is emptied, and keeps the last logs."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    with tempfile.TemporaryDirectory(prefix="failscope-heal-") as scratch:
        site = kind(seed, settings, Path(scratch))
        witness = Witness(site)
        try:
            site.up()
            witness.start()
            site.begin_work()
            await_calm(witness)
            yield witness
        finally:
            witness.stop()
            try:
                with suppress(*MISHAPS):
                    save_logs(site, folder / "end")
            finally:
                site.down()


def await_calm(witness: Witness) -> None:
    witness.site.idle(CALM_START)
    if defects := witness.await_whole(60):
        raise RuntimeError(f"before a fault, {', '.join(defects)}")


def play_all(numbers: list[int], setup: Setup, jobs: int) -> int:
    results = []
    for result in side_by_side(partial(play, setup), dict.fromkeys(numbers), jobs):
        print(result, flush=True)
        results.append(result)
    print(total(results))
    has_failed = any(result.harm or result.misfires or result.has_missed_fault for result in results)
    return 1 if has_failed else 2 if any(result.error for result in results) else 0


def play(setup: Setup, seed: int) -> Result:
    folder, began, result = setup.folder / str(seed), time.monotonic(), Result(seed, pastes=seeds.pastes(seed))
    first = setup.named or [seeds.faults(seed, can_fill_disks="full-disk" not in setup.kind.lacking_faults)]
    try:
        with whole_stack(setup.site, seed, seeds.settings(sum(first, [])), folder) as witness:
            site = witness.site
            result.stack, lacking = site.description, [*site.lacking_faults, *([] if site.layout.options.pooler else ["pooler"])]
            later = [seeds.later_faults(seed, number + 1, lacking) for number in range(len(first), setup.rounds)]
            play_rounds(first + later, Driver(witness, setup.failscope, result.pastes, setup.only), setup.screens, result, folder)
    except MISHAPS as error:
        result.error = str(error) or type(error).__name__
    result.seconds = round(time.monotonic() - began)
    (folder / "result.json").write_text(json.dumps(result.document(), indent=1) + "\n")
    return result


def play_rounds(rounds: list[list[seeds.Fault]], driver: Driver, screens: int, result: Result, folder: Path) -> None:
    witness = driver.witness
    breakage = Breakage(witness.site, witness, result.seed)
    for number, faults in enumerate(rounds, 1):
        if number > 1:
            await_calm(witness)
        result.rounds.append(played := break_cluster(breakage, faults, driver.failscope, folder / f"{number}.detection.txt"))
        while played.still_broken and len(played.screens) < screens:
            played.screens.append(follow_screen(driver, witness, folder / f"{number}.{len(played.screens) + 1}"))
            result.referral = driver.referral
        if played.still_broken:
            return


def break_cluster(breakage: Breakage, faults: list[seeds.Fault], failscope: str, screen: Path) -> Round:
    breakage.broken.clear()
    done, detection = [], None
    for fault in faults:
        if services := breakage.inflict(fault):
            done.append({"kind": fault.kind, "place": fault.place, "services": services, "done": time.time()})
            if fault.kind == "block-replication":
                detection = detect(breakage.site, failscope, breakage.blocked_at, screen)
    if not done:
        raise RuntimeError(f"this stack has no {faults[0].place} as a service")
    breakage.site.idle(AFTER_STOP_OF_ALL if faults[-1].place == "stack" else breakage.site.layout.ttl + BEYOND_TTL)
    return Round(done, breakage.witness.await_whole(0), detection=detection)


def follow_screen(driver: Driver, witness: Witness, folder: Path) -> Screen:
    site = driver.site
    missing_before = witness.missing_rows(site.home)
    attempts, problems = driver.obey(folder)
    taken = [(attempt.began, attempt.step) for attempt in attempts if attempt.is_taken]
    still_broken = witness.await_whole(site.layout.ttl + BEYOND_TTL if taken else WITHOUT_STEPS)
    lost = witness.missing_rows(site.home) - missing_before
    damage = harm.judge(taken, time.time(), witness.write_times(), witness.two_primaries, len(lost))
    if still_broken and not attempts:
        problems.append(f"{'check has ' if driver.referral else ''}no step although {still_broken[0]}")
    return Screen(attempts, damage, problems, still_broken)
