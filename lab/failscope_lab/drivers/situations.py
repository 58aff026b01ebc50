"""The situations in which an attempt fails. Each undoes what `Servers.reset` does not."""
import signal
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass

from .attempt import Attempt
from .servers import LOCAL_RULES, ORDINARY_SLOTS, PORT, RULES, Servers, wait_until

Play = Callable[[Servers, Attempt], None]


@dataclass(frozen=True)
class Situation:
    name: str
    play: Play
    # A pattern that PostgreSQL must log, as proof that the attempt failed for the planned reason.
    proof: str = ""


@contextmanager
def locked_orders(servers: Servers) -> Iterator[None]:
    with closing(servers.primary.connect()) as connection:
        connection.cursor().execute("BEGIN; LOCK orders")
        yield


def refused(servers: Servers, attempt: Attempt) -> None:
    servers.proxy.kill()
    attempt.run()


def reset(servers: Servers, attempt: Attempt) -> None:
    attempt.start()
    attempt.end_pause()
    servers.primary.wait_for_session("state = 'idle in transaction' AND state_change < now() - interval '0.5 s'")
    # The kernel resets a connection, and does not just close it, if its owner dies with unread data.
    assert servers.proxy.process
    servers.proxy.process.send_signal(signal.SIGSTOP)
    attempt.end_pause()
    wait_until("the client writes", servers.proxy.has_unread_data)
    servers.proxy.kill()
    attempt.finish()


def no_server(servers: Servers, attempt: Attempt) -> None:
    servers.proxy.start(servers.primary, "disabled")
    attempt.run()


def timed_out(servers: Servers, attempt: Attempt) -> None:
    rules = f"table ip silence {{\n chain input {{\n type filter hook input priority 0\n tcp dport {PORT} drop\n }}\n}}\n"
    subprocess.run(["nft", "-f", "-"], input=rules, text=True, check=True)
    try:
        attempt.run()
    finally:
        subprocess.run(["nft", "delete", "table", "ip", "silence"], check=True)


def shutdown(servers: Servers, attempt: Attempt) -> None:
    # A slow read, and no wait for a lock: the shutdown could end the holder first, and let the insert through.
    servers.primary.sql("ALTER ROLE app SET shop.delay = 30")
    attempt.start()
    attempt.end_pause()
    servers.primary.wait_for_session("wait_event = 'PgSleep'")
    servers.primary.stop()
    try:
        attempt.finish()
    finally:
        servers.primary.start()


def read_only(servers: Servers, attempt: Attempt) -> None:
    servers.use_standby()
    attempt.run()


def no_slot(servers: Servers, attempt: Attempt) -> None:
    with ExitStack() as held:
        for _ in range(ORDINARY_SLOTS):
            held.enter_context(closing(servers.primary.connect()))
        attempt.run()


def pg_hba(servers: Servers, attempt: Attempt) -> None:
    # A restart, because nothing tells when a reload has taken effect.
    file = servers.primary.data / "pg_hba.conf"
    file.write_text(LOCAL_RULES)
    servers.primary.restart()
    try:
        attempt.run()
    finally:
        file.write_text(RULES)
        servers.primary.restart()


def recovery_conflict(servers: Servers, attempt: Attempt) -> None:
    servers.primary.sql("ALTER ROLE app SET shop.delay = 30")
    servers.use_standby()
    attempt.start()
    attempt.end_pause()
    servers.standby.wait_for_session("wait_event = 'PgSleep'")
    servers.primary.sql("UPDATE products SET price = price + 1")
    servers.primary.sql("VACUUM products")
    attempt.finish()


def after(statement: str) -> Play:
    def play(servers: Servers, attempt: Attempt) -> None:
        servers.primary.sql(statement)
        attempt.run()
    return play


def between(change: str, undo: str) -> Play:
    def play(servers: Servers, attempt: Attempt) -> None:
        servers.primary.sql(change, "postgres")
        try:
            attempt.run()
        finally:
            servers.primary.sql(undo, "postgres")
    return play


def blocked(timeout: str) -> Play:
    def play(servers: Servers, attempt: Attempt) -> None:
        servers.primary.sql(f"ALTER ROLE app SET {timeout} = '1s'")
        with locked_orders(servers):
            attempt.run()
    return play


def idle(timeout: str, in_transaction: bool) -> Play:
    def play(servers: Servers, attempt: Attempt) -> None:
        servers.primary.sql(f"ALTER ROLE app SET {timeout} = '2s'")
        attempt.start()
        if in_transaction:
            attempt.end_pause()
        servers.primary.wait_for_session("state LIKE 'idle%'")
        wait_until("the session ends", lambda: not servers.primary.sessions())
        attempt.finish()
    return play


SITUATIONS = [
    Situation("refused", refused),
    Situation("reset", reset),
    Situation("no-server", no_server),
    Situation("timed-out", timed_out),
    Situation("shutdown", shutdown, "terminating connection due to administrator command"),
    Situation("read-only", read_only, "in a read-only transaction|read-write mode during recovery"),
    Situation("no-slot", no_slot, "remaining connection slots are reserved"),
    Situation("wrong-password", lambda _, attempt: attempt.run(password="wrong"), "password authentication failed"),
    Situation("missing-database", between("ALTER DATABASE shop RENAME TO gone", "ALTER DATABASE gone RENAME TO shop"), "does not exist"),
    Situation("pg-hba", pg_hba, "no pg_hba.conf entry"),
    Situation("no-connect-privilege", between("REVOKE CONNECT ON DATABASE shop FROM PUBLIC", "GRANT CONNECT ON DATABASE shop TO PUBLIC"),
              "permission denied for database"),
    Situation("recovery-conflict", recovery_conflict, "due to conflict with recovery"),
    Situation("statement-timeout", blocked("statement_timeout"), "due to statement timeout"),
    Situation("lock-timeout", blocked("lock_timeout"), "due to lock timeout"),
    Situation("idle-in-transaction-timeout", idle("idle_in_transaction_session_timeout", True), "due to idle-in-transaction timeout"),
    Situation("idle-session-timeout", idle("idle_session_timeout", False), "due to idle-session timeout"),
    Situation("constraint", after("INSERT INTO orders VALUES (1001, 5)"), "violates unique constraint"),
    Situation("overflow", after("UPDATE products SET price = 123456"), "numeric field overflow"),
    Situation("other-port", lambda _, attempt: attempt.run(port=6543)),
    Situation("other-host", lambda _, attempt: attempt.run(host="reports-db", port=5432)),
]
