"""A primary, a hot standby and HAProxy, on addresses of the namespace's loopback interface."""
import shutil
import subprocess
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import Any

import psycopg2

from .. import programs
from .catalogue import ROOT

PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
HOSTS = {"haproxy": "192.0.2.7", "reports-db": "192.0.2.8", "pg1": "192.0.2.11", "pg2": "192.0.2.12"}
PORT = 5000
PASSWORD = "lab"
ORDINARY_SLOTS = 7
LOCAL_RULES = "local all all trust\nlocal replication all trust\n"
RULES = LOCAL_RULES + "host all app 192.0.2.0/24 scram-sha-256\n"
SETTINGS = f"""
max_connections = {ORDINARY_SLOTS + 3}
superuser_reserved_connections = 3
max_standby_streaming_delay = 0
autovacuum = off
fsync = off
"""
# The view is slow if `shop.delay` is set, which gives a standby's replay a statement to cancel.
SCHEMA = """
CREATE TABLE products (item text PRIMARY KEY, price numeric);
CREATE VIEW prices AS SELECT item, price FROM products, pg_sleep(coalesce(current_setting('shop.delay', true)::float, 0));
CREATE TABLE orders (id integer PRIMARY KEY, total numeric(6, 2));
INSERT INTO products VALUES ('book', 19.90);
GRANT SELECT, INSERT ON prices, orders TO app;
"""


def wait_until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 30
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited in vain until {what}")
        time.sleep(0.05)


class Postgres:
    def __init__(self, host: str) -> None:
        self.host = host
        self.folder = ROOT / host
        self.data, self.log = self.folder / "data", self.folder / "log"
        self.folder.mkdir()
        shutil.chown(self.folder, "postgres")

    def tool(self, name: str, *arguments: str | Path) -> None:
        subprocess.run([Path(programs.postgres_directory("*")) / name, "-D", self.data, *arguments], check=True, cwd=self.folder,
                       user="postgres", group="postgres", env={"PATH": PATH}, stdout=subprocess.DEVNULL)

    def create(self) -> None:
        self.tool("initdb", "--no-sync", "--auth=trust", "--encoding=UTF8")
        with (self.data / "postgresql.conf").open("a") as file:
            file.write(SETTINGS)
        (self.data / "pg_hba.conf").write_text(RULES)
        self.start()
        self.sql(f"CREATE ROLE app LOGIN PASSWORD '{PASSWORD}'", "postgres")
        self.sql("CREATE DATABASE shop", "postgres")
        self.sql(SCHEMA)

    def follow(self, primary: "Postgres") -> None:
        self.tool("pg_basebackup", "--host", primary.folder, "--write-recovery-conf", "--checkpoint=fast", "--no-sync")
        self.start()

    def start(self) -> None:
        self.tool("pg_ctl", "start", "--log", self.log, "-o", f"-h {self.host} -k {self.folder}")

    def stop(self) -> None:
        self.tool("pg_ctl", "stop", "--mode=fast")

    def restart(self) -> None:
        self.stop()
        self.start()

    def connect(self, database: str = "shop") -> Any:
        connection = psycopg2.connect(host=str(self.folder), port=5432, user="postgres", dbname=database)
        connection.autocommit = True
        return connection

    def sql(self, statement: str, database: str = "shop") -> Any:
        """The first value of the result, if there is one."""
        with closing(self.connect(database)) as connection:
            cursor = connection.cursor()
            cursor.execute(statement)
            return cursor.fetchone()[0] if cursor.description else None

    def sessions(self, condition: str = "true") -> int:
        return self.sql(f"SELECT count(*) FROM pg_stat_activity WHERE usename = 'app' AND {condition}", "postgres")

    def wait_for_session(self, condition: str) -> None:
        wait_until(f"a session has {condition}", lambda: self.sessions(condition))


class Proxy:
    def __init__(self) -> None:
        self.process: subprocess.Popen[bytes] | None = None

    def start(self, server: Postgres, options: str = "") -> None:
        self.kill()
        file = ROOT / "haproxy.cfg"
        file.write_text(f"""global
    maxconn 100
listen postgres
    bind haproxy:{PORT}
    mode tcp
    timeout connect 5s
    timeout client 30m
    timeout server 30m
    server {server.host} {server.host}:5432 source {HOSTS["haproxy"]} {options}
""")
        self.process = subprocess.Popen(["haproxy", "-q", "-db", "-f", file])
        wait_until("HAProxy listens", lambda: self.sockets("listening"))

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def sockets(self, state: str) -> list[str]:
        return subprocess.check_output(["ss", "-Htn", "state", state, f"sport = :{PORT}"], text=True).splitlines()

    def has_unread_data(self) -> bool:
        return any(int(line.split()[0]) for line in self.sockets("established"))


class Servers:
    def __init__(self) -> None:
        self.primary, self.standby, self.proxy = Postgres("pg1"), Postgres("pg2"), Proxy()
        self.primary.create()
        self.standby.follow(self.primary)

    def reset(self) -> None:
        """After this, an attempt succeeds."""
        self.proxy.start(self.primary)
        wait_until("the last client's sessions end", lambda: not self.primary.sessions() and not self.standby.sessions())
        self.primary.sql("ALTER ROLE app RESET ALL; DELETE FROM orders; UPDATE products SET price = 19.90")

    def use_standby(self) -> None:
        position = self.primary.sql("SELECT pg_current_wal_flush_lsn()")
        wait_until("the standby catches up", lambda: self.standby.sql(f"SELECT pg_last_wal_replay_lsn() >= '{position}'", "postgres"))
        self.proxy.start(self.standby)

    def log(self) -> str:
        return self.primary.log.read_text() + self.standby.log.read_text()
