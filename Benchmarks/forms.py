#!/usr/bin/env python3
"""forms.py [--size MB] [--runs N] [--binary PATH] [--work DIR] [--only WORD]: what a line costs in the forms that logs are kept in.

The first two are of a whole cluster with failovers, the others of one program, as its container, host or file has it. The times are CPU seconds of the whole process less those of a
log of one line; medians of runs in turn.
"""
import argparse
import datetime
import json
import pathlib
import re

from compare import ROOT, generated, measured
from workload import EPOCH, Numbers

STAMP = re.compile(r"(?:<\d+>)?(?:(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)|(\w{3} [ \d]\d) (\d\d:\d\d:\d\d))|\{.*?\"ts\":\"([\d-]+)T([\d:]+)")


def iso(at):
    return at.strftime("%Y-%m-%dT%H:%M:%S.") + f"{at.microsecond:06}"


def docker_json(at, name, text):
    line = json.dumps({"log": text + "\n", "stream": "stderr", "time": iso(at) + "123Z"}, separators=(",", ":"))
    return line.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")


# What stands around a program's line; docker's daemon writes angle brackets as escapes.
FRAMES = {
    "own file": lambda at, name, text: text,
    "docker json-file": docker_json,
    "docker logs -t": lambda at, name, text: f"{iso(at)}123Z {text}",
    "CRI": lambda at, name, text: f"{iso(at)}123Z stdout F {text}",
    "journalctl": lambda at, name, text: at.strftime("%b %d %H:%M:%S") + f" db1 {name}[812]: {text}",
    "journalctl -o short-iso": lambda at, name, text: f"{iso(at)}+00:00 db1 {name}[812]: {text}",
    "syslog, RFC 5424": lambda at, name, text: f"<134>1 {iso(at)}Z db1 {name} 812 - - {text}",
}
PROGRAMS = {"PgBouncer": ("pgbouncer", "pgbouncer"), "HAProxy": ("haproxy", "haproxy"), "Patroni and PostgreSQL": ("pg1", "patroni")}


def framed(log, container, name, frame, size):
    """The lines of a container of a compose log, in a frame."""
    at = EPOCH
    written = 0
    for line in log:
        if not line.startswith(container + " "):
            continue
        text = line.rstrip("\n").partition("| ")[2]
        found = STAMP.match(text)
        if found:
            day, clock = next((found[i], found[i + 1]) for i in (1, 3, 5) if found[i])
            if "-" not in day:
                day = datetime.datetime.strptime(f"{EPOCH.year} {day}", "%Y %b %d").strftime("%Y-%m-%d")
            at = datetime.datetime.fromisoformat(f"{day} {clock}")
        framed_line = frame(at, name, text) + "\n"
        yield framed_line
        written += len(framed_line)
        if written >= size:
            return


class Statement:
    """A statement that PostgreSQL logs because of `log_min_duration_statement`, and what its line says besides."""

    KINDS = ["SELECT * FROM orders WHERE id = $1", "UPDATE stock SET n = n - 1 WHERE sku = $1", "BEGIN", "COMMIT"]

    def __init__(self, number, at, numbers):
        self.number = number
        self.at = at
        self.pid = 1000 + numbers.below(60)
        self.text = self.KINDS[numbers.below(len(self.KINDS))]
        self.message = f"duration: {numbers.below(100000) / 1000:.3f} ms  execute <unnamed>: {self.text}"

    @property
    def precise(self):
        return self.at.strftime("%Y-%m-%d %H:%M:%S.") + f"{self.at.microsecond // 1000:03} UTC"

    @property
    def coarse(self):
        return self.at.strftime("%Y-%m-%d %H:%M:%S UTC")

    def csv(self):
        session = f"65a{self.pid:05x}.{self.pid:x}"
        return (
            f'{self.precise},"app","app",{self.pid},"10.0.0.8:4{self.pid}",{session},{self.number},"SELECT",{self.coarse},3/{self.number},0,'
            f'LOG,00000,"{self.message}",,,,,,,,,"psql","client backend",,0'
        )

    def json(self):
        values = {
            "timestamp": self.precise, "user": "app", "dbname": "app", "pid": self.pid, "remote_host": "10.0.0.8",
            "session_id": f"65a{self.pid:05x}.{self.pid:x}", "line_num": self.number, "ps": "SELECT", "session_start": self.coarse,
            "vxid": f"3/{self.number}", "txid": 0, "error_severity": "LOG", "message": self.message, "backend_type": "client backend",
        }
        return json.dumps(values, separators=(",", ":"))


# PostgreSQL's own prefixes and formats; the first is its default, the second Debian's, the third the one that pgbadger asks for.
STATEMENTS = {
    "%m [%p] ": lambda s: f"{s.precise} [{s.pid}] LOG:  {s.message}",
    "%m [%p] %q%u@%d ": lambda s: f"{s.precise} [{s.pid}] app@app LOG:  {s.message}",
    "%t [%p]: [%l-1] user=%u,db=%d,app=%a,client=%h ": lambda s: (
        f"{s.coarse} [{s.pid}]: [{s.number}-1] user=app,db=app,app=psql,client=10.0.0.8 LOG:  {s.message}"
    ),
    "%m [%p] , statements of five lines": lambda s: (
        f"{s.precise} [{s.pid}] LOG:  {s.message}\n\tSELECT o.id,\n\t       o.total\n\t  FROM orders o\n\t WHERE o.id = {s.number}"
    ),
    "csvlog": Statement.csv,
    "jsonlog": Statement.json,
    "%m [%p] in Patroni's journal": lambda s: f"{s.at:%b %d %H:%M:%S} db1 patroni[812]: {s.precise} [{s.pid}] LOG:  {s.message}",
    "%m [%p] in a CSV export": lambda s: f'{iso(s.at)}Z,pg{s.number % 2 + 1},"{s.precise} [{s.pid}] LOG:  {s.message}"',
}


def statements(write, size):
    numbers = Numbers(11)
    at = EPOCH
    written = number = 0
    while written < size:
        number += 1
        at += datetime.timedelta(milliseconds=3 + numbers.below(40))
        line = write(Statement(number, at, numbers)) + "\n"
        yield line
        written += len(line)


def written(path, lines):
    if not path.exists():
        with open(path, "w") as out:
            out.writelines(lines)
    return path


def folder(path, compose):
    """A compose log as a folder with a file for each container."""
    if not path.exists():
        path.mkdir()
        files = {}
        with open(compose) as log:
            for line in log:
                container, bar, text = line.partition("| ")
                if bar:
                    name = container.strip()
                    files.setdefault(name, open(path / f"{name}.log", "a")).write(text)
        for file in files.values():
            file.close()
    return path


def measure_of(path):
    """How many lines and bytes there are."""
    files = list(path.iterdir()) if path.is_dir() else [path]
    return sum(file.read_bytes().count(b"\n") for file in files), sum(file.stat().st_size for file in files)


def logs(work, size):
    """The logs by what they are."""
    cluster = generated(work, f"forms-{size}-cluster.log", size * 8)
    yield "Cluster: docker compose logs", cluster
    yield "Cluster: a folder with a file for each container", folder(work / f"forms-{size}-cluster", cluster)
    # Without failovers, which cost more than any form.
    compose = generated(work, f"forms-{size}.log", size * 8, "--quiet")
    for program, (container, name) in PROGRAMS.items():
        for form, frame in FRAMES.items():
            path = work / f"forms-{size}-{container}-{list(FRAMES).index(form)}.log"
            with open(compose) as log:
                yield f"{program}: {form}", written(path, framed(log, container, name, frame, size))
    for index, (form, write) in enumerate(STATEMENTS.items()):
        yield f"PostgreSQL: {form}", written(work / f"forms-{size}-statements-{index}.log", statements(write, size))


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--size", type=int, default=20, help="megabytes of each log, at most (default: 20)")
    parser.add_argument("--runs", type=int, default=5, help="runs of which the median counts (default: 5)")
    parser.add_argument("--binary", type=pathlib.Path, default=ROOT / ".build/release/failscope")
    parser.add_argument("--work", type=pathlib.Path, default=ROOT / ".build/bench", help="where the logs are kept")
    parser.add_argument("--only", default="", help="only forms whose name has this word")
    options = parser.parse_args()
    options.work.mkdir(parents=True, exist_ok=True)
    analyze = [options.binary, "analyze", "--threads", "1", "--format", "json"]
    one = written(options.work / "one-line.log", ["2026-03-01 00:00:00.123 UTC [1] LOG:  database system is ready to accept connections\n"])
    print("| log | lines | ns a line | MB/CPU s |\n| --- | --- | --- | --- |")
    for name, path in logs(options.work, options.size * 1_000_000):
        if options.only.lower() not in name.lower():
            continue
        found = measured({"log": [*analyze, path], "one": [*analyze, one]}, options.runs)
        seconds = max(found["log"].cpu - found["one"].cpu, 1e-6)
        lines, size = measure_of(path)
        print(f"| {name} | {lines} | {seconds / lines * 1e9:.0f} | {size / 1e6 / seconds:.0f} |", flush=True)


if __name__ == "__main__":
    main()
