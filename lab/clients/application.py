"""What the application and the reader of a site share: a session with a deadline, a ledger, and the forms of a log line."""
import json
import select
import time
from datetime import UTC, datetime

import psycopg2
from psycopg2.extensions import POLL_OK, POLL_READ, connection, set_wait_callback

PATIENCE = 3.0


def wait(session: connection) -> None:
    """A frozen server or a waiting pooler would otherwise block the client without a line."""
    deadline = time.monotonic() + PATIENCE
    while (state := session.poll()) != POLL_OK:
        readers, writers = ([session], []) if state == POLL_READ else ([], [session])
        if not any(select.select(readers, writers, [], max(0.0, deadline - time.monotonic()))):
            raise psycopg2.OperationalError("timeout expired")


class Database:
    """Keeps its connection until a statement fails."""

    def __init__(self) -> None:
        set_wait_callback(wait)
        self.session: connection | None = None

    def execute(self, statement: str) -> None:
        try:
            self.session = self.session or psycopg2.connect("")
            self.session.autocommit = True
            self.session.cursor().execute(statement)
        except psycopg2.Error:
            if self.session:
                self.session.close()
            self.session = None
            raise
        # The lab reads this in place of the log.
        with open("/tmp/successes", "a") as ledger:
            ledger.write(f"{time.time():.3f}\n")


def log(wording: str, level: str, message: str, error: Exception | None = None) -> None:
    now = datetime.now(UTC)
    reason = {"error": f"{type(error).__name__}: {str(error).strip()}"} if error else {}
    if wording == "json":
        print(json.dumps({"time": f"{now:%FT%T.%fZ}", "level": level, "msg": message} | reason))
    elif wording == "logfmt":
        print(f"ts={now:%FT%T.%fZ} level={level}", *(f"{key}={json.dumps(text)}" for key, text in ({"msg": message} | reason).items()))
    else:
        print(f"{now:%F %T},{now.microsecond // 1000:03} {level.upper()}", ": ".join([message, *reason.values()]))
