#!/usr/bin/env python3
"""application.py LINES FILE: a deterministic docker compose log of three services that are no part of the cluster."""
import datetime
import pathlib
import random
import sys

EPOCH = datetime.datetime(2026, 3, 1)


def line(number: int, draw: random.Random) -> str:
    at = EPOCH + datetime.timedelta(milliseconds=5 * number)
    path = draw.choice(["/", "/basket", f"/products/{draw.randrange(5000)}", f"/accounts/{draw.randrange(5000)}/invoices"])
    if number % 3 == 0:
        return f'web    | 192.0.2.{draw.randrange(250)} - - [{at:%d/%b/%Y:%H:%M:%S} +0000] "GET {path} HTTP/2.0" 200 {draw.randrange(9000)}'
    if number % 3 == 1:
        return f'api    | {{"time":"{at.isoformat()}Z","severity":"info","route":"{path}","request":"{draw.getrandbits(96):x}"}}'
    return f"worker | rendered {path} in {draw.randrange(400)} ms"


def main() -> None:
    draw = random.Random(20260301)
    pathlib.Path(sys.argv[2]).write_text("".join(line(number, draw) + "\n" for number in range(int(sys.argv[1]))))


if __name__ == "__main__":
    main()
