#!/usr/bin/env python3
"""services.py [--size MB] [--runs N] [--only FORM]: Compose logs in which one service writes nearly all lines, beside rg.

Each log ends with a recorded failover. The figures are ripgrep's CPU time divided by that of each way to run failscope.
"""
import argparse
import datetime
import pathlib
import random
import shlex
import string
import subprocess
import sys
from collections.abc import Callable

import loops
from compare import HERE, ROOT, measured

RECORDING = ROOT / "samples/seed-failover/compose.log"
END = datetime.datetime(2025, 8, 10, 21, 57, 20)
HOURS = 2
CRASH_LOOP = "crash loop"
CRASH_LOOP_LINE_LENGTH = 105

# The lines of one record, from its time, its number and a source of chance.
Form = Callable[[str, int, random.Random], list[str]]


def requests(at: str, number: int, draw: random.Random) -> list[str]:
    return [f"{at} INFO  http: GET /products/{draw.randrange(5000)} 200 in {draw.randrange(400)} ms"]


def writes(at: str, number: int, draw: random.Random) -> list[str]:
    return [f"{at} INFO  inserted order {number} in {draw.randrange(40)} ms"]


def errors(at: str, number: int, draw: random.Random) -> list[str]:
    reason = draw.choice(["the basket is empty", "unknown postcode", "the voucher was used before"])
    return [f"{at} ERROR checkout {draw.randrange(10**5)}: {reason}"]


def words(at: str, number: int, draw: random.Random) -> list[str]:
    slug = "-".join("".join(draw.choices(string.ascii_lowercase, k=draw.randrange(3, 9))) for _ in range(4))
    return [f"{at} INFO  http: GET /articles/{slug} 200"]


def tracebacks(at: str, number: int, draw: random.Random) -> list[str]:
    return [f"{at} ERROR Unhandled exception in /basket/{draw.randrange(5000)}",
            "Traceback (most recent call last):",
            '  File "/usr/lib/python3/dist-packages/flask/app.py", line 1820, in full_dispatch_request',
            "    rv = self.dispatch_request()",
            f'  File "/srv/shop/basket.py", line {draw.randrange(20, 90)}, in total',
            "    return sum(prices[item] for item in basket)",
            f"KeyError: 'item-{draw.randrange(5000)}'"]


FORMS: dict[str, Form] = {"requests": requests, "each write": writes, "ERROR lines": errors, "random words": words, "tracebacks": tracebacks}


def record(form: Form, number: int, count: int, draw: random.Random) -> str:
    at = END - datetime.timedelta(hours=HOURS * (1 - number / count))
    return "".join(f"shop-1     | {line}\n" for line in form(at.isoformat(" ", "milliseconds"), number, draw))


def write(path: pathlib.Path, name: str, size: int) -> None:
    if name == CRASH_LOOP:
        loops.write(path, "standby-does-not-start", size // CRASH_LOOP_LINE_LENGTH)
        return
    form, draw = FORMS[name], random.Random(20260301)
    count = size // len(record(form, 10**5, 10**6, draw))
    with open(path, "w") as log:
        log.writelines(record(form, number, count, draw) for number in range(count))
        log.write(RECORDING.read_text())


def commands(binary: pathlib.Path, log: pathlib.Path) -> dict[str, str]:
    program, path, work = (shlex.quote(str(each)) for each in (binary, log, log.parent))
    return {
        "rg": f"rg -j1 -c -f {work}/patterns.txt {path}",
        "analyze": f"{program} analyze --threads 1 {path}",
        "pipe": f"cat {path} | {program}",
        "tail": f"cat {path} | {program} tail",
        "bundle": f"rm -f {work}/case.tar.zst; {program} bundle {path} -o {work}/case.tar.zst",
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--size", type=int, default=50)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--only", choices=[*FORMS, CRASH_LOOP])
    parser.add_argument("--binary", type=pathlib.Path, default=ROOT / ".build/release/failscope")
    parser.add_argument("--work", type=pathlib.Path, default=ROOT / ".build/bench", help="where the logs are kept")
    options = parser.parse_args()
    options.work.mkdir(parents=True, exist_ok=True)
    subprocess.run([sys.executable, HERE / "patterns.py", "300", options.work / "patterns.txt"], check=True)
    print("| log | `analyze` | pipe | `tail` | `bundle` | MiB of `analyze` |\n| --- | --- | --- | --- | --- | --- |")
    for name in [options.only] if options.only else [*FORMS, CRASH_LOOP]:
        log = options.work / f"{name.replace(' ', '-')}-{options.size}.log"
        if not log.exists():
            write(log, name, options.size * 10**6)
        runs = measured(commands(options.binary, log), options.runs, shell=True)
        grep = runs.pop("rg")
        ratios = " | ".join(f"{grep.cpu / run.cpu:.2f}" for run in runs.values())
        print(f"| {name} | {ratios} | {runs['analyze'].mebibytes:.0f} |", flush=True)


if __name__ == "__main__":
    main()
