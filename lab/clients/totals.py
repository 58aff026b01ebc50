"""Logs each failed write but no successful one, and a periodic line of totals, which also appears while all writes fail."""
import itertools
import logging
import sys
import time
from contextlib import closing

import psycopg2

ATTEMPTS_PER_REPORT = 15
# A failure, and the totals.
WORDINGS = {
    "counters": ("write {attempts} failed: {error}", "stats attempts={attempts} ok={written} errors={failed}"),
    "prose": ("could not store sample {attempts}: {error}", "{written} of {attempts} samples written so far"),
}


def write() -> None:
    with closing(psycopg2.connect(connect_timeout=3, tcp_user_timeout=3000)) as session:
        with session, session.cursor() as cursor:
            cursor.execute("INSERT INTO samples (note) VALUES ('sample')")


def main(failure: str, totals: str) -> None:
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
    failed = 0
    for attempts in itertools.count(1):
        try:
            write()
        except psycopg2.Error as error:
            failed += 1
            logging.error(failure.format(attempts=attempts, error=str(error).partition("\n")[0]))
        if attempts % ATTEMPTS_PER_REPORT == 0:
            logging.info(totals.format(attempts=attempts, written=attempts - failed, failed=failed))
        time.sleep(0.5)


if __name__ == "__main__":
    main(*WORDINGS[sys.argv[1]])
