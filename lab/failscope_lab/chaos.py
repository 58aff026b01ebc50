"""`lab/lab chaos`: plays a seed's faults on its stack, and keeps the log with what the observer saw."""
import gzip
import json
import random
import sys
import time
from dataclasses import asdict, dataclass, replace
from functools import partial
from pathlib import Path

from . import printing, stacks, truth, wire
from .journal import Line
from .stack_lab import StackLab, without_observer
from .workers import side_by_side

# How something breaks and is mended, and where; `heal` mends the whole network at once.
FAULTS = [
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
CALM_START, CALM_END = 20.0, 45.0
# The slowest clients pause for a second between two writes.
CLIENT_GAP = 2.0


@dataclass(frozen=True)
class Fault:
    at: float
    seconds: float
    step: str
    cure: str | None
    place: str


def plan(seed: int, ttl: int, one_fault: bool) -> list[Fault]:
    dice = random.Random(seed)
    faults, at = [], CALM_START
    for _ in range(dice.randint(2, 4)):
        faults.append(Fault(at, dice.uniform(5, 2 * ttl), *dice.choice(FAULTS)))
        at += dice.uniform(3, 1.5 * ttl)
    if not one_fault:
        return faults
    if not faults[0].cure:
        return [replace(faults[0], seconds=0)]
    # Some faults stay, or the right verdict would nearly always be "recovered".
    return [replace(faults[0], seconds=ttl, cure=None) if dice.random() < 0.25 else faults[0]]


def candidates(lab: StackLab, place: str) -> list[str]:
    options = lab.options
    services = {"primary": lab.primaries(), "standby": lab.replicas(), "dcs": options.dcs,
                "entrance": [service for service in (options.proxy, options.pooler) if service]}[place]
    return [service for service in services if lab.cluster.boxes[service].running]


def play(lab: StackLab, faults: list[Fault], dice: random.Random) -> None:
    """A fault hits whoever has its role at that moment and is not broken yet; without one it is left out."""
    agenda = sorted([(fault.at, index, False) for index, fault in enumerate(faults)]
                    + [(fault.at + fault.seconds, index, True) for index, fault in enumerate(faults)])
    broken: dict[int, str] = {}
    start = time.monotonic()
    for at, index, is_cure in agenda:
        lab.idle(start + at - time.monotonic())
        fault = faults[index]
        if is_cure:
            service = broken.pop(index, None)
            if service and fault.cure:
                lab.perform(fault.cure.format(service))
        elif whole := [service for service in candidates(lab, fault.place) if service not in broken.values()]:
            broken[index] = dice.choice(whole)
            lab.perform(fault.step.format(broken[index]))
    lab.idle(CALM_END)


def record_all(seeds: list[int], folder: Path, one_fault: bool, jobs: int) -> bool:
    """Whether every seed was recorded."""
    recorded = list(side_by_side(partial(record, folder=folder, one_fault=one_fault), dict.fromkeys(seeds), jobs))
    return all(recorded)


def record(seed: int, folder: Path, one_fault: bool) -> bool:
    stack = stacks.choose(seed)
    lab = StackLab(stack)
    try:
        lab.up()
        play(lab, plan(seed, stack.ttl, one_fault), random.Random(seed))
        save(lab, observe(lab, seed), folder / str(seed))
    except (OSError, RuntimeError, wire.ServerError) as error:
        log = folder / f"{seed}-failed.log"
        write(log, printing.compose_log(lab.cluster.journal.snapshot(), stack.prefixes, "follow-timestamps", seed))
        print(f"lab: seed {seed} was not recorded: {error}; see {log}", file=sys.stderr)
        return False
    finally:
        lab.down()
    print(f"recorded {seed}: {stack}", file=sys.stderr)
    return True


def observe(lab: StackLab, seed: int) -> dict:
    stack, ended, rows = lab.stack, time.time(), lab.seen_rows()
    steps = sorted([entry["t"], entry["step"]] for entries in lab.performed.values() for entry in entries)
    outages = [[gap["last_ok_before"], gap["first_ok_after"] or ended]
               for gap in truth.client_summary(lab.view.select("write"), ended)["outages"]]
    if not steps or any(min(last, steps[0][0]) - first > CLIENT_GAP for first, last in outages):
        raise RuntimeError("the cluster was not well before the first fault")
    if lab.client and not lab.cluster.boxes[lab.options.client].running:
        raise RuntimeError("the client ended")
    looks = {name: lab.view.select("member", service) for service, name in stack.names.items()}
    return {
        "seed": seed, "summary": str(stack), "steps": steps, "up": lab.started, "from": lab.ready, "to": ended,
        "client": stack.prefixes.get(lab.options.client), "stack": asdict(stack),
        "servers": {name: [[event["t"], state(event["value"])] for event in events] for name, events in looks.items()},
        "receivers": {name: [[event["t"], event["value"].get("receiver")] for event in events] for name, events in looks.items()},
        "unmended": bool(lab.frozen or lab.cluster.network.filters or not all(box.running for box in lab.cluster.boxes.values())),
        "outages": outages,
        "client_gaps": [[before, after] for before, after in zip(rows, [*rows[1:], ended]) if after - before > CLIENT_GAP],
        "two_primaries": [[span["from"], span["to"] or ended] for span in truth.dual_primary(lab)],
        "lost_rows": lost_rows(lab),
    }


def lost_rows(lab: StackLab) -> list[float] | None:
    """The client's rows that the primary lacks, or the observer's if no client writes; None if neither answer would be false."""
    primaries = lab.primaries()
    if len(primaries) != 1:
        return None

    def missing(rows: list[float], query: str) -> list[float]:
        return sorted(set(rows) - {float(row[0]) for row in lab.sql(primaries[0], query)})

    own = missing([event["value"]["n"] for event in lab.view.select("write", "ok")], "SELECT n FROM probe_writes")
    if not lab.rows_query:
        return own
    return missing(lab.seen_rows(), lab.rows_query) or (None if own else [])


def save(lab: StackLab, observed: dict, folder: Path) -> None:
    address = lab.options.address("observer")
    lines = [line._replace(text=text) for line in lab.cluster.journal.snapshot()
             if line.at <= observed["to"] and (text := without_observer(line.text, address)) is not None]
    save_logs(lines, lab.stack, observed["seed"], folder)
    save_logs([line for line in lines if line.at < observed["steps"][0][0]], lab.stack, observed["seed"], folder / "start")
    for service, name in lab.stack.names.items():
        if paths := lab.server_logs(service):
            texts = [without_observer(text, address) for path in paths for text in path.read_text().splitlines(keepends=True)]
            write(folder / "postgresql" / f"{name}.log", "".join(filter(None, texts)))
    write(folder / "haproxy.cfg", stacks.haproxy_configuration(lab.stack))
    write(folder / "observed.json", json.dumps(observed) + "\n")


def save_logs(lines: list[Line], stack: stacks.Stack, seed: int, folder: Path) -> None:
    if stack.client_file:
        write(folder / stack.client_file, "".join(line.text + "\n" for line in lines if line.service == stack.options.client))
        lines = [line for line in lines if line.service != stack.options.client]
    for order in printing.ORDERS:
        name = "compose" if order == stack.order else f"orders/{order}"
        write(folder / f"{name}.log.gz", printing.compose_log(lines, stack.prefixes, order, seed))


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(gzip.compress(text.encode(), mtime=0) if path.suffix == ".gz" else text.encode())


def state(seen: dict) -> str:
    """In the words of the timeline."""
    if seen["state"] != "up":
        return seen["state"]
    return "standby" if seen["in_recovery"] else "primary"
