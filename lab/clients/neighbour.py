"""A service that never uses the database, although its log sounds like that of a client: regular writes, and runs of errors."""
import random
import sys
import time
from collections.abc import Iterator
from datetime import UTC, datetime

# A success and a failure, by the service's name.
WORDINGS = {
    "uploader": ("{now:%F %T} INFO wrote object media/{n}.jpg ({size} bytes)",
                 "{now:%F %T} ERROR write of media/{n}.jpg failed: connection to storage:9000 timed out"),
    "indexer": ('{{"time":"{now:%FT%T.%fZ}","level":"info","msg":"bulk insert ok","batch":{n},"documents":{size}}}',
                '{{"time":"{now:%FT%T.%fZ}","level":"error","msg":"bulk insert failed","batch":{n},"error":"429 Too Many Requests"}}'),
    "consumer": ('ts={now:%FT%T.%fZ} level=info msg="commit succeeded" topic=clicks offset={n}',
                 'ts={now:%FT%T.%fZ} level=error msg="commit failed" topic=clicks err="dial tcp broker:9092: connection refused"'),
}


def outcomes(dice: random.Random) -> Iterator[bool]:
    """Whether each attempt succeeds. Some runs of failures are long enough to be taken for an outage."""
    while True:
        yield from [True] * dice.randint(15, 60)
        yield from [False] * dice.choice([1, 1, 4, 10])


def main(name: str, seed: str) -> None:
    success, failure = WORDINGS[name]
    dice = random.Random(seed)
    for number, succeeds in enumerate(outcomes(dice), 1):
        wording = success if succeeds else failure
        print(wording.format(now=datetime.now(UTC), n=number, size=dice.randint(100, 9000)))
        time.sleep(dice.uniform(0.8, 1.6))


if __name__ == "__main__":
    main(*sys.argv[1:])
