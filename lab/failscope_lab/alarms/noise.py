"""What clients and operators do to a healthy cluster every day."""
import itertools
import os
import signal
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass
from pathlib import Path

from .. import programs, wire
from ..cluster import PASSWORDS
from .shop import HICCUP, PRIMARY, STANDBY, Shop

PAUSE = 4.0
RARE_EVERY_ROUNDS = 6
RESTORED = "restored"


@dataclass(frozen=True)
class Kind:
    name: str
    make: Callable[[Shop], object]
    # Empty where the program logs nothing.
    logs: str
    is_rare: bool = False
    # It would repair a trouble, or fail because of one.
    needs_calm: bool = False


def scan(shop: Shop, service: str, port: int) -> None:
    for greeting in (b"", b"GET /robots.txt HTTP/1.0\r\n\r\n", b"SSH-2.0-inventory\r\n\r\n"):
        with shop.dial(service, port) as handle, suppress(ConnectionError, TimeoutError):
            if greeting:
                handle.settimeout(1)
                handle.sendall(greeting)
                handle.recv(100)


def lock_timeout(shop: Shop) -> None:
    with closing(shop.session()) as holder:
        holder.query("BEGIN; UPDATE prices SET cents = 2")
        shop.psql("SET lock_timeout = 200", "UPDATE prices SET cents = 3")
        holder.query("COMMIT")


def terminate_session(shop: Shop) -> None:
    with closing(shop.session()) as session:
        shop.psql(f"SELECT pg_terminate_backend({session.query('SELECT pg_backend_pid()')[0][0]}, 5000)")


def connection_limit(shop: Shop) -> None:
    with closing(shop.session(user="analyst")):
        shop.psql("SELECT 1", user="analyst")


def vanish(shop: Shop, service: str) -> None:
    with closing(shop.session(service)) as session:
        session.query("BEGIN; SELECT * FROM prices")


def recovery_conflict(shop: Shop) -> None:
    with closing(shop.session(STANDBY)) as report, suppress(wire.ServerError):
        report.query("BEGIN; SELECT * FROM prices")
        report.send(b"Q", b"SELECT pg_sleep(5); COMMIT\0")
        shop.psql("VACUUM FULL prices")
        report.until_ready()


def archive_retry(shop: Shop) -> None:
    shop.perform(f"exec-in {PRIMARY} touch {HICCUP}")
    shop.switch_wal()


def reload_patroni(shop: Shop) -> None:
    shop.perform(f"hang-up {PRIMARY}")
    # Patroni reloads only in its next loop.
    time.sleep(10)


def base_backup(shop: Shop) -> None:
    shop.run(shop.client("pg_basebackup", "--target=blackhole", "--wal-method=fetch", "--checkpoint=fast",
                         user="replicator", password=PASSWORDS["LAB_REPLICATION_PASSWORD"]))


def drop_connection(shop: Shop) -> None:
    """Ends the session of one write of the monitor, which waits for a lock so that it cannot be missed."""
    waiting = "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted AND relation = 'test_data'::regclass"
    with closing(shop.session()) as holder:
        holder.query("BEGIN; LOCK test_data")
        shop.until(lambda: holder.query(waiting), "write of the monitor", 5)


def restart_standby(shop: Shop) -> None:
    shop.perform(f"restart {STANDBY}")
    shop.until(lambda: shop.holds("SELECT count(*) > 0 FROM pg_stat_replication WHERE state = 'streaming'"), "stream")


def restore_test(shop: Shop) -> None:
    """Starts a base backup as another service, until it has left recovery."""
    program = f"{programs.postgres_directory(shop.options.postgres)}/postgres"
    with tempfile.TemporaryDirectory() as data:
        shop.run(shop.client("pg_basebackup", f"--pgdata={data}", "--checkpoint=fast", "--no-sync",
                             user="replicator", password=PASSWORDS["LAB_REPLICATION_PASSWORD"]))
        Path(data, "recovery.signal").touch()
        Path(data, "postgresql.conf").write_text(f"restore_command = false\nlisten_addresses = ''\nunix_socket_directories = '{data}'\n"
                                                 "wal_level = logical\nlog_timezone = UTC\nfsync = off\n")
        subprocess.run(["chown", "-R", "postgres", data], check=True)
        began = time.time()
        reader, writer = os.pipe()
        shop.cluster.journal.attach(RESTORED, "stderr", reader)
        with subprocess.Popen([program, "-D", data], user="postgres", cwd=data, stderr=writer) as server:
            os.close(writer)
            try:
                shop.until(lambda: shop.has_logged("ready to accept connections", began), "end of the restore", 60)
                time.sleep(PAUSE)
            finally:
                server.send_signal(signal.SIGINT)


KINDS = [
    Kind("dropped connection of the monitor", drop_connection, "due to administrator command", needs_calm=True),
    Kind("restore test", restore_test, "archive recovery complete", is_rare=True, needs_calm=True),
    Kind("restart of the standby", restart_standby, "was shut down in recovery", is_rare=True, needs_calm=True),
    Kind("password at the server", lambda shop: shop.psql("SELECT 1", user="analyst", password="typo"), 'failed for user "analyst"'),
    Kind("statement timeout", lambda shop: shop.psql("SET statement_timeout = 200", "SELECT pg_sleep(2)"), "due to statement timeout"),
    Kind("scan of PostgreSQL", lambda shop: scan(shop, PRIMARY, 5432), "invalid length of startup packet"),
    Kind("archive retry", archive_retry, "archive command failed with exit code 1", is_rare=True),
    Kind("password at the pooler", lambda shop: shop.psql("SELECT 1", at="pgbouncer", password="typo"), "SASL authentication failed"),
    Kind("lock timeout", lock_timeout, "due to lock timeout"),
    Kind("terminated session", terminate_session, "due to administrator command", is_rare=True),
    Kind("unknown role", lambda shop: shop.psql("SELECT 1", user="bob"), 'Role "bob" does not exist'),
    Kind("scan of PgBouncer", lambda shop: scan(shop, "pgbouncer", 6432), "partial pkt in startup phase"),
    Kind("reload of Patroni", reload_patroni, "No local configuration items changed", is_rare=True),
    Kind("idle transaction", lambda shop: shop.psql("SET idle_in_transaction_session_timeout = 200", "BEGIN", r"\! sleep 1"),
         "due to idle-in-transaction timeout"),
    Kind("unknown database", lambda shop: shop.psql("SELECT 1", dbname="staging"), 'database "staging" does not exist'),
    Kind("connection limit", connection_limit, "too many connections for role", is_rare=True),
    Kind("scan of etcd", lambda shop: scan(shop, "etcd1", 2379), ""),
    Kind("deadlock", lambda shop: shop.perform("application deadlock"), "deadlock detected"),
    Kind("write to the standby", lambda shop: shop.psql("INSERT INTO prices VALUES (4)", at=STANDBY), "in a read-only transaction", is_rare=True),
    Kind("refusal by pg_hba", lambda shop: shop.psql("SELECT 1", user="intern"), "pg_hba.conf rejects connection"),
    Kind("recovery conflict", recovery_conflict, "due to conflict with recovery"),
    Kind("base backup", base_backup, "checkpoint starting: immediate force wait", is_rare=True),
    Kind("scan of Patroni", lambda shop: scan(shop, STANDBY, 8008), ""),
    Kind("idle session", lambda shop: shop.psql("SET idle_session_timeout = 200", r"\! sleep 1"), "due to idle-session timeout"),
    Kind("snapshot of etcd", lambda shop: shop.perform(f"etcdctl snapshot save {shop.cluster.state}/etcd.db"), "database snapshot", is_rare=True),
    Kind("defrag of etcd", lambda shop: shop.perform("etcdctl defrag"), "defragment", is_rare=True),
    Kind("duplicate key", lambda shop: shop.perform("application duplicate-key"), "duplicate key value"),
    Kind("client leaves the server", lambda shop: vanish(shop, PRIMARY), "unexpected EOF on client connection"),
    Kind("reload of PgBouncer", lambda shop: shop.perform("hang-up pgbouncer"), "got SIGHUP", is_rare=True),
    Kind("unknown database at the pooler", lambda shop: shop.psql("SELECT 1", at="pgbouncer", dbname="staging"), "no such database"),
    Kind("reload of PostgreSQL", lambda shop: shop.psql("SELECT pg_reload_conf()", at=STANDBY), "received SIGHUP", is_rare=True),
    Kind("client leaves the pooler", lambda shop: vanish(shop, "pgbouncer"), "client unexpected eof"),
    Kind("reload of HAProxy", lambda shop: shop.perform("hang-up haproxy USR2"), "Reloading HAProxy", is_rare=True),
]


class Noise(threading.Thread):
    """Makes one kind after another, round after round, for as long as its context lasts."""

    def __init__(self, shop: Shop) -> None:
        super().__init__(daemon=True)
        self.shop = shop
        self.ended = threading.Event()
        self.is_calm = True
        self.turn = threading.Lock()
        self.made: list[tuple[float, Kind]] = []
        self.failures: list[str] = []

    def __enter__(self) -> None:
        self.start()

    def __exit__(self, *_: object) -> None:
        self.ended.set()
        self.join()

    def run(self) -> None:
        for kind in (kind for number in itertools.count() for kind in KINDS if not kind.is_rare or number % RARE_EVERY_ROUNDS == 0):
            with self.turn:
                if kind.needs_calm and not self.is_calm:
                    continue
                self.make(kind)
            time.sleep(PAUSE)
            if self.ended.is_set():
                return

    def make(self, kind: Kind) -> None:
        self.made.append((time.time(), kind))
        try:
            kind.make(self.shop)
        except (OSError, RuntimeError, subprocess.SubprocessError, wire.ServerError) as error:
            self.failures.append(f"{kind.name}: {error}")

    def end_calm(self) -> None:
        """Waits for the kind that is being made."""
        with self.turn:
            self.is_calm = False

    def problems(self) -> list[str]:
        first = {kind: at for at, kind in reversed(self.made)}
        return self.failures + [f"{kind.name} is not in the log" for kind, at in first.items() if not self.shop.has_logged(kind.logs, at)]
