"""`lab/lab chaos`: plays a seed's faults on its stack, and keeps the log with what the observer saw."""
import gzip
import json
import random
import shutil
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from pathlib import Path

from . import everyday, excerpts, printing, processes, retention, stacks, truth, wire
from .journal import Line
from .stack_lab import StackLab, without_observer
from .workers import side_by_side

# How something breaks and is mended, and where; `heal` mends the whole network at once.
Kind = tuple[str, str | None, str]
FAULTS: list[Kind] = [
    ("kill {}", "start {}", "primary"),
    ("stop {}", "start {}", "primary"),
    ("freeze {} patroni", "thaw {}", "primary"),
    ("freeze {} all", "thaw {}", "primary"),
    ("kill-process {} postmaster", None, "primary"),
    ("kill-process {} backend", None, "primary"),
    ("partition {} dcs", "heal", "primary"),
    ("partition {} dcs members", "heal", "primary"),
    ("ctl {} switchover --force", None, "primary"),
    ("kill {}", "start {}", "standby"),
    ("partition {} members", "heal", "standby"),
    ("kill {}", "start {}", "dcs"),
    ("stop {}", "start {}", "entrance"),
]
SUPERVISED_FAULTS = [
    ("supervisorctl {} stop", "supervisorctl {} start", "primary"),
    ("supervisorctl {} stop", "supervisorctl {} start", "standby"),
    ("supervisorctl {} restart", None, "primary"),
    ("kill-process {} patroni", None, "primary"),
]
# These leave no line of their own, so a neighbour is easily blamed.
SILENT_FAULTS = [("kill {}", "start {}", "entrance"), ("freeze {} all", "thaw {}", "standby")]
CALM_START, CALM_END = 20.0, 45.0
SERIES_LENGTH, SERIES_PAUSE = 10, 20.0
# By then a client has timed out, but no lock has expired.
FIRST_LOOK = 8.0
# The slowest clients pause for a second between two writes.
CLIENT_GAP = 2.0
CLIENT_TAIL = 10


@dataclass(frozen=True)
class Fault:
    at: float
    seconds: float
    step: str
    cure: str | None
    place: str


@dataclass(frozen=True)
class Programme:
    """With `operations`, a run has everyday operations in place of faults: these, or if there are none, those of the seed."""

    one_fault: bool = False
    operations: list[str] | None = None


@dataclass(frozen=True)
class Moment:
    """What the observer had seen by then, and the members' log files by their path in the recording."""

    observed: dict
    files: dict[str, str]


def repertoire(seed: int, stack: stacks.Stack) -> list[Kind]:
    if seed < stacks.FIRST_VARIED_SEED:
        return FAULTS
    # Twice, so that most runs under supervisord have one.
    return [*FAULTS, *SILENT_FAULTS, *(2 * SUPERVISED_FAULTS if stack.is_supervised else [])]


def is_series(seed: int) -> bool:
    return seed >= stacks.FIRST_VARIED_SEED and seed % 10 == 0


def plan_series(seed: int, ttl: int, kinds: list[Kind]) -> list[Fault]:
    """Each fault is played by itself, and most outlast the leader lock."""
    dice = random.Random(seed)
    return [Fault(0, dice.uniform(ttl - 5, ttl + 20) if cure else FIRST_LOOK, step, cure, place)
            for step, cure, place in dice.sample(kinds, SERIES_LENGTH)]


def plan(seed: int, ttl: int, one_fault: bool, kinds: list[Kind] = FAULTS) -> list[Fault]:
    dice = random.Random(seed)
    faults, at = [], CALM_START
    for _ in range(dice.randint(2, 4)):
        faults.append(Fault(at, dice.uniform(5, 2 * ttl), *dice.choice(kinds)))
        at += dice.uniform(3, 1.5 * ttl)
    if not one_fault:
        return faults
    if not faults[0].cure:
        return [replace(faults[0], seconds=0)]
    # Some faults stay, or the right verdict would nearly always be "recovered".
    return [replace(faults[0], seconds=ttl, cure=None) if dice.random() < 0.25 else faults[0]]


def candidates(lab: StackLab, place: str) -> list[str]:
    return [service for service in lab.services_at(place) if lab.cluster.boxes[service].running]


def agenda(faults: list[Fault]) -> list[tuple[float, int, str]]:
    entries = []
    for index, fault in enumerate(faults):
        entries += [(fault.at, index, "break"), (fault.at + fault.seconds, index, "mend")]
        if fault.seconds > 2 * FIRST_LOOK:
            entries.append((fault.at + FIRST_LOOK, index, "look"))
    return sorted(entries)


def play(lab: StackLab, faults: list[Fault], dice: random.Random) -> Iterator[None]:
    """Yields when a user would look at the logs: soon after a fault, and before its cure.

    A fault hits whoever has its role at that moment and is not broken yet; without one it is left out.
    """
    broken: dict[int, str] = {}
    start = time.monotonic()
    for at, index, task in agenda(faults):
        lab.idle(start + at - time.monotonic())
        fault = faults[index]
        if task == "break":
            if whole := [service for service in candidates(lab, fault.place) if service not in broken.values()]:
                broken[index] = dice.choice(whole)
                lab.perform(fault.step.format(broken[index]))
        elif index in broken:
            yield
            if task == "mend":
                service = broken.pop(index)
                if fault.cure:
                    lab.perform(fault.cure.format(service))


def play_series(lab: StackLab, faults: list[Fault], dice: random.Random) -> Iterator[None]:
    """Yields as `play` does, and after each recovery."""
    lab.idle(CALM_START)
    for fault in faults:
        yield from play(lab, [fault], dice)
        await_recovery(lab, CALM_END)
        yield


def await_recovery(lab: StackLab, patience: float) -> None:
    # A cluster that does not recover by itself is a case too.
    with suppress(TimeoutError):
        lab.until(lambda: lab.is_whole() and lab.view.last_write_ok() > time.time() - 1, "recovery", patience)
    lab.idle(SERIES_PAUSE)


def play_everyday(lab: StackLab, seed: int, named: list[str]) -> Iterator[None]:
    """Yields as `play_series` does, except after the last recovery, which is the end of the run."""
    operator = everyday.Operator(lab, seed, FIRST_LOOK)
    lab.idle(CALM_START)
    for number, operation in enumerate(everyday.plan(seed, named)):
        if number:
            yield
        yield from operator.perform(operation)
        # Until then, the observer's last write may be from before a restart.
        lab.idle(2)
        await_recovery(lab, everyday.RETURN_PATIENCE)


def play_seed(lab: StackLab, seed: int, programme: Programme) -> Iterator[None]:
    if programme.operations is not None:
        yield from play_everyday(lab, seed, programme.operations)
        return
    kinds, dice = repertoire(seed, lab.stack), random.Random(seed)
    if is_series(seed) and not programme.one_fault:
        yield from play_series(lab, plan_series(seed, lab.stack.ttl, kinds), dice)
    else:
        yield from play(lab, plan(seed, lab.stack.ttl, programme.one_fault, kinds), dice)
    lab.idle(CALM_END)


def record_all(record_seed: Callable[[int], bool], seeds: list[int], jobs: int) -> bool:
    """Whether every seed was recorded."""
    recorded = list(side_by_side(record_seed, dict.fromkeys(seeds), jobs))
    return all(recorded)


def record(seed: int, folder: Path, programme: Programme, patroni: str | None) -> bool:
    lab = StackLab(stacks.with_patroni(stacks.choose_varied(seed), seed, patroni))
    return record_run(lab, seed, moments(lab, seed, programme), folder)


def moments(lab: StackLab, seed: int, programme: Programme) -> Iterator[Moment]:
    has_cuts = seed >= stacks.FIRST_VARIED_SEED or programme.operations is not None
    # The cuts cannot be made afterwards, because pg_rewind replaces log files and discards rows.
    yield from (take(lab, seed) for _ in play_seed(lab, seed, programme) if has_cuts)
    yield take(lab, seed)


def record_run(lab: StackLab, seed: int, run: Iterator[Moment], folder: Path) -> bool:
    """`run` plays the faults once the lab is up. It yields each cut, and then the end."""
    stack = lab.stack
    try:
        lab.up()
        *cuts, end = run
        save(lab, end, cuts, folder / str(seed))
    except (OSError, RuntimeError, wire.ServerError) as error:
        log = folder / f"{seed}-failed.log"
        write(log, printing.compose_log(lab.cluster.journal.snapshot(), stack.prefixes, "follow-timestamps", seed))
        print(f"lab: seed {seed} was not recorded: {error}; see {log}", file=sys.stderr)
        return False
    finally:
        lab.down()
    print(f"recorded {seed}: {end.observed['summary']}", file=sys.stderr)
    return True


def take(lab: StackLab, seed: int) -> Moment:
    files = {f"files/{name}/{file}": text for service, name in lab.stack.names.items() for file, text in lab.log_files(service).items()}
    return Moment(observe(lab, seed), files)


def probe_outages(writes: list[dict], ended: float) -> list[list[float]]:
    outages = [[gap["last_ok_before"], gap["first_ok_after"] or ended] for gap in truth.client_summary(writes, ended)["outages"]]
    since_last_success = [max(write["t"] for write in writes if write["key"] == "ok"), ended]
    # A cut may fall into the first moment of an outage, which is still too short to count as a gap.
    if writes[-1]["key"] == "failed" and since_last_success not in outages:
        outages.append(since_last_success)
    return outages


def observe(lab: StackLab, seed: int) -> dict:
    stack, ended, rows = lab.stack, time.time(), lab.seen_rows()
    steps = sorted([entry["t"], entry["step"]] for entries in lab.performed.values() for entry in entries)
    outages = probe_outages(lab.view.select("write"), ended)
    if not steps or any(min(last, steps[0][0]) - first > CLIENT_GAP for first, last in outages):
        raise RuntimeError("the cluster was not well before the first fault")
    if lab.client and not lab.cluster.boxes[lab.options.client].running:
        raise RuntimeError("the client ended")
    looks = {name: lab.view.select("member", service) for service, name in stack.names.items()}
    stopped = lab.stopped()
    client_lines = [line for line in lab.cluster.journal.snapshot() if line.service == lab.options.client and line.at <= ended]
    return {
        "seed": seed, "summary": str(stack), "steps": steps, "up": lab.started, "from": lab.ready, "to": ended,
        "client": stack.prefixes.get(lab.options.client), "stack": asdict(stack),
        "servers": {name: [[event["t"], state(event["value"])] for event in events] for name, events in looks.items()},
        "receivers": {name: [[event["t"], event["value"].get("receiver")] for event in events] for name, events in looks.items()},
        "unmended": bool(lab.frozen or lab.cluster.network.filters or stopped),
        "stopped": stopped,
        "client_tail": [[line.at, line.text] for line in client_lines[-CLIENT_TAIL:]],
        "outages": outages,
        "client_gaps": [[before, after] for before, after in zip(rows, [*rows[1:], ended]) if after - before > CLIENT_GAP],
        "two_primaries": [[span["from"], span["to"] or ended] for span in truth.dual_primary(lab)],
        "lost_rows": lost_rows(lab),
        "operations": list(lab.operations), "removals": list(lab.removals),
    }


def lost_rows(lab: StackLab) -> list[float] | None:
    """The times of the client's rows that the primary lacks, or of the observer's if no client writes; None if no answer would be false."""
    primaries = lab.primaries()
    if len(primaries) != 1 or any(pid == processes.postmaster(lab.cluster.boxes[primaries[0]]) for _, pid in lab.frozen):
        return None

    def missing(rows: list[float], query: str) -> list[float]:
        return sorted(set(rows) - {float(row[0]) for row in lab.sql(primaries[0], query)})

    try:
        written = {event["value"]["n"]: event["t"] for event in lab.view.select("write", "ok")}
        own = [written[number] for number in missing(list(written), "SELECT n FROM probe_writes")]
        if not lab.rows_query:
            return own
        return missing(lab.seen_rows(), lab.rows_query) or (None if own else [])
    except (OSError, wire.ServerError):
        # In the middle of a fault, the primary may have gone since the observer's last look.
        return None


def save(lab: StackLab, end: Moment, cuts: list[Moment], folder: Path) -> None:
    address, seed = lab.options.address("observer"), end.observed["seed"]
    lines = [line._replace(text=text) for line in lab.cluster.journal.snapshot()
             if (text := without_observer(line.text, address)) is not None]
    # An earlier recording of the seed has log files of other names.
    shutil.rmtree(folder, ignore_errors=True)
    first_fault = end.observed["steps"][0][0]
    save_logs([line for line in lines if line.at < first_fault], lab.stack, seed, folder / "start",
              {"removals": [removal for removal in end.observed["removals"] if removal[0] < first_fault]})
    write(folder / "haproxy.cfg", lab.cluster.proxy_configuration())
    end.observed["excerpts"] = save_excerpts([line for line in lines if line.at <= end.observed["to"]], lab.stack, end.observed, folder)
    places = {folder / f"cuts/{number:02}": cut for number, cut in enumerate(cuts, 1)} | {folder: end}
    for place, moment in places.items():
        save_logs([line for line in lines if line.at <= moment.observed["to"]], lab.stack, seed, place, moment.observed)
        for path, content in moment.files.items():
            write(place / path, "".join(without_observer(row, address) or "" for row in content.splitlines(keepends=True)))
        write(place / "observed.json", json.dumps(moment.observed) + "\n")


def save_client_file(lines: list[Line], stack: stacks.Stack, folder: Path) -> list[Line]:
    """Returns the lines that Compose has."""
    if not stack.client_file:
        return lines
    write(folder / stack.client_file, "".join(line.text + "\n" for line in lines if line.service == stack.options.client))
    return [line for line in lines if line.service != stack.options.client]


def save_logs(lines: list[Line], stack: stacks.Stack, seed: int, folder: Path, observed: dict | None = None) -> None:
    """`observed` tells which containers were removed."""
    lines = save_client_file(lines, stack, folder)
    for order in printing.ORDERS:
        name = "compose" if order == stack.order else f"orders/{order}"
        held = retention.held(lines, retention.removed(observed or {}, order))
        write(folder / f"{name}.log.gz", printing.compose_log(held, stack.prefixes, order, seed))


def save_excerpts(lines: list[Line], stack: stacks.Stack, observed: dict, folder: Path) -> dict[str, dict]:
    chosen = excerpts.choose(lines, observed)
    for name, excerpt in chosen.items():
        held = retention.held(save_client_file(lines, stack, folder / name), excerpt.lost)
        write(folder / name / "compose.log.gz", printing.compose_log(held, stack.prefixes, excerpt.order, observed["seed"]))
    return {name: asdict(excerpt) for name, excerpt in chosen.items()}


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(gzip.compress(text.encode(), mtime=0) if path.suffix == ".gz" else text.encode())


def state(seen: dict) -> str:
    """In the words of the timeline."""
    if seen["state"] != "up":
        return seen["state"]
    return "standby" if seen["in_recovery"] else "primary"
