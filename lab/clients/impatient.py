"""Gives up on a write after three seconds, and reports in one of several wordings, mostly without the driver's message."""
import itertools
import select
import sys
import time
from datetime import datetime

import psycopg2
from psycopg2.extensions import POLL_OK, POLL_READ, connection

PATIENCE = 3.0
# A success, a timeout, and any other failure.
WORDINGS = {
    "terse": ("{now:%F %T} insert ok", "{now:%F %T} insert failed: timeout expired", "{now:%F %T} insert failed: {error}"),
    "prose": ("[{now:%F %T}] saved reading {n}", "[{now:%F %T}] gave up on reading {n}, no answer in 3s",
              "[{now:%F %T}] could not save reading {n}"),
    "logfmt": ("ts={now:%FT%T.%f%z} op=write seq={n} result=success", "ts={now:%FT%T.%f%z} op=write seq={n} result=deadline_exceeded",
               "ts={now:%FT%T.%f%z} op=write seq={n} result=unavailable"),
    "rows": ("{now:%F %T} wrote row ({n}, '{note}')", "{now:%F %T} write {n} timed out", "{now:%F %T} write {n} error: {error}"),
}
# Words of failure in a row's data are no failure of the client.
NOTES = ["paid", "shipped", "payment failed", "new", "session timeout"]


def finish(session: connection, deadline: float) -> None:
    while (state := session.poll()) != POLL_OK:
        readers, writers = ([session], []) if state == POLL_READ else ([], [session])
        if not any(select.select(readers, writers, [], max(0.0, deadline - time.monotonic()))):
            raise TimeoutError("timeout")


def main(success: str, timeout: str, failure: str) -> None:
    session = None
    for number, note in enumerate(itertools.cycle(NOTES), 1):
        deadline, wording, reason = time.monotonic() + PATIENCE, success, ""
        try:
            if session is None or session.closed:
                session = psycopg2.connect("", async_=True)
                finish(session, deadline)
            cursor = session.cursor()
            cursor.execute("INSERT INTO readings (note) VALUES (%s)", [note])
            finish(session, deadline)
        except (TimeoutError, psycopg2.Error) as error:
            wording, reason = timeout if isinstance(error, TimeoutError) else failure, str(error).partition("\n")[0]
            if session:
                session.close()
        print(wording.format(now=datetime.now().astimezone(), n=number, note=note, error=reason))
        time.sleep(1)


main(*WORDINGS[sys.argv[1]])
