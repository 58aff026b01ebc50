"""One seed from a new stack to its last screen, and many of them side by side."""
import json
import multiprocessing
import shutil
import signal
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from .. import cluster, wire
from . import harm, screen, seeds
from .breakage import Breakage
from .container_site import ContainerSite
from .driver import Driver
from .namespace_site import NamespaceSite
from .results import Result, Round, total
from .site import Site
from .witness import Witness

SCREENS = 4
CALM_START = 6.0
# After the lock has expired, Patroni needs a loop, and the proxy its checks.
BEYOND_TTL = 25.0
# One loop of Patroni gives the next screen new lines.
WITHOUT_STEPS = 10.0


def play_all(numbers: list[int], failscope: str, folder: Path, in_containers: bool, jobs: int) -> int:
    results = []
    # Ctrl-C reaches a worker only as the pool's SIGTERM, since a second signal would interrupt its clearing up.
    with multiprocessing.get_context("fork").Pool(jobs, signal.signal, (signal.SIGINT, lambda *_: None), maxtasksperchild=1) as pool:
        for result in pool.imap_unordered(partial(play, failscope, folder, in_containers), dict.fromkeys(numbers)):
            print(result, flush=True)
            results.append(result)
    print(total(results))
    return 1 if any(result.harm for result in results) else 2 if any(result.error for result in results) else 0


def play(failscope: str, top: Path, in_containers: bool, seed: int) -> Result:
    folder, began = top / str(seed), time.monotonic()
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    faults = seeds.faults(seed, can_fill_disks=not in_containers)
    with tempfile.TemporaryDirectory(prefix="failscope-heal-") as scratch:
        site = (ContainerSite if in_containers else NamespaceSite)(seed, seeds.settings(faults), Path(scratch))
        result = Result(seed, site.description, seeds.pastes(seed))
        witness, driver = Witness(site), Driver(site, Path(scratch), result.pastes)
        try:
            try:
                site.up()
                witness.start()
                break_cluster(site, witness, faults, result)
                while result.still_broken and len(result.rounds) < SCREENS:
                    result.rounds.append(follow_screen(failscope, driver, witness, folder / str(len(result.rounds) + 1)))
            finally:
                save_logs(site, folder / "end")
        except (OSError, RuntimeError, ValueError, subprocess.SubprocessError, wire.ServerError, cluster.Busy) as error:
            result.error = str(error) or type(error).__name__
        finally:
            witness.stop()
            site.down()
    result.seconds = round(time.monotonic() - began)
    (folder / "result.json").write_text(json.dumps(result.document(), indent=1) + "\n")
    return result


def break_cluster(site: Site, witness: Witness, faults: list[seeds.Fault], result: Result) -> None:
    site.idle(CALM_START)
    if defects := witness.await_whole(60):
        raise RuntimeError(f"before the first fault, {', '.join(defects)}")
    breakage = Breakage(site, witness, result.seed)
    for fault in faults:
        if services := breakage.inflict(fault):
            result.faults.append({"kind": fault.kind, "place": fault.place, "services": services, "done": time.time()})
    site.idle(site.layout.ttl + BEYOND_TTL)
    result.broken = witness.await_whole(0)


def save_logs(site: Site, folder: Path) -> list[Path]:
    logs = site.logs()
    folder.mkdir()
    for name, text in logs.items():
        (folder / name).write_text(text)
    return [folder / name for name in logs]


def read_screen(failscope: str, site: Site, folder: Path) -> tuple[list[screen.Step], list[str]]:
    logs = save_logs(site, folder)
    with ThreadPoolExecutor() as pool:
        text = pool.submit(screen.analyze, failscope, logs, folder / "screen.txt")
        report = pool.submit(screen.analyze, failscope, logs, folder / "report.json", "--format", "json")
        # Meanwhile the site has to notice services that end.
        site.until(lambda: text.done() and report.done(), float("inf"))
    return screen.steps(text.result(), json.loads(report.result())["plan"])


def follow_screen(failscope: str, driver: Driver, witness: Witness, folder: Path) -> Round:
    site = driver.site
    steps, problems = read_screen(failscope, site, folder)
    missing_before = witness.missing_rows(driver.home)
    attempts = [driver.follow(step, folder / "commands.txt") for step in steps]
    taken = [(attempt.began, attempt.step) for attempt in attempts if attempt.statuses or attempt.mended]
    still_broken = witness.await_whole(site.layout.ttl + BEYOND_TTL if taken else WITHOUT_STEPS)
    lost = witness.missing_rows(driver.home) - missing_before
    damage = harm.judge(taken, time.time(), witness.write_times(), witness.two_primaries, len(lost))
    problems += [failure for attempt in attempts for failure in attempt.failures] + site.unsupported
    site.unsupported.clear()
    return Round(attempts, damage, problems, still_broken)
