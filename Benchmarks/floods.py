#!/usr/bin/env python3
"""floods.py [--lines N] [--trials N] [--seed N] [--binary PATH] [--work DIR]: whether a log's cost grows faster than the log, whatever it says.

Each trial takes a few messages of each component from the examples in parsers/ and repeats them, in any order and about a second apart, in a
file each: N lines, then four times as many. The loops of loops.py come first. What costs more than six times as much is marked, and its logs
are kept to be looked into.
"""
import argparse
import datetime
import pathlib
import re
import shutil

import loops
from compare import ROOT, measured
from workload import EPOCH, Numbers

EXAMPLE = re.compile(r"line: '((?:[^']|'')+)'")
# How a line may print its time, and how that is written anew.
TIMES = [
    (re.compile(r"(.*?)\d{4}-\d\d-\d\d([ T])\d\d:\d\d:\d\d(.*)"), "%Y-%m-%d{}%H:%M:%S"),
    (re.compile(r"(.*?)[A-Z][a-z]{2} [ \d]\d( )\d\d:\d\d:\d\d(.*)"), "%b %d{}%H:%M:%S"),
    (re.compile(r"(\[)\d\d:\d\d:\d\d()(\].*)"), "%H:%M:%S{}"),
]
FILES = {
    "pg1": "patroni", "pg1-server": "postgresql", "pg2": "patroni", "pg2-server": "postgresql",
    "pgbouncer": "pgbouncer", "etcd1": "etcd", "haproxy": "haproxy", "monitor": "monitor",
}


def messages(component):
    """The examples of a component that print a time: what stands before it, how it is written, and what follows."""
    found = []
    for text in EXAMPLE.findall((ROOT / "parsers" / f"{component}.yaml").read_text()):
        for pattern, form in TIMES:
            match = pattern.fullmatch(text.replace("''", "'"))
            if match:
                found.append((match[1], form.format(match[2]), match[3]))
                break
    return found


def flood(path, chosen, lines, numbers):
    at = EPOCH
    with open(path, "w") as out:
        for _ in range(lines):
            at += datetime.timedelta(milliseconds=100 + numbers.below(1800))
            before, form, after = chosen[numbers.below(len(chosen))]
            out.write(f"{before}{at.strftime(form)}{after}\n")


def folder(path, examples, seed, lines):
    """A folder of logs; which messages it has depends on the seed alone."""
    shutil.rmtree(path, ignore_errors=True)
    path.mkdir(parents=True)
    numbers = Numbers(seed)
    chosen = {}
    for name, component in FILES.items():
        known = examples[component]
        chosen[name] = [known[numbers.below(len(known))] for _ in range(1 + seed % 4)]
    for name, messages_of_file in chosen.items():
        flood(path / f"{name}.log", messages_of_file, lines, numbers)
    return path


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--lines", type=int, default=8000, help="lines of each of the eight files (default: 8000)")
    parser.add_argument("--trials", type=int, default=40, help="(default: 40)")
    parser.add_argument("--seed", type=int, default=1, help="the first trial's number (default: 1)")
    parser.add_argument("--binary", type=pathlib.Path, default=ROOT / ".build/release/failscope")
    parser.add_argument("--work", type=pathlib.Path, default=ROOT / ".build/bench", help="where the logs are kept")
    options = parser.parse_args()
    examples = {component: messages(component) for component in set(FILES.values())}
    analyze = [options.binary, "analyze", "--threads", "1", "--format", "json"]
    print("| trial | CPU s | CPU s for four times as much | growth |\n| --- | --- | --- | --- |")
    for trial in [*loops.LOOPS, *range(options.seed, options.seed + options.trials)]:
        short, long = (options.work / f"flood-{trial}-{times}" for times in (1, 4))
        for path, lines in (short, options.lines), (long, 4 * options.lines):
            if isinstance(trial, int):
                folder(path, examples, trial, lines)
            else:
                loops.write(path / "compose.log", str(trial), len(FILES) * lines)
        found = measured({"short": [*analyze, short], "long": [*analyze, long]}, 1)
        growth = found["long"].cpu / found["short"].cpu
        mark = f" **see {long.name}**" if growth > 6 else ""
        print(f"| {trial} | {found['short'].cpu:.2f} | {found['long'].cpu:.2f} | {growth:.1f}{mark} |", flush=True)
        for path in [short, *([] if mark else [long])]:
            shutil.rmtree(path)


if __name__ == "__main__":
    main()
