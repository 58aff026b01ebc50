"""Real servers on Unix sockets, and rounds run as ProbeProgram runs them.

PG_BIN chooses PostgreSQL, and PROBE_PYTHON the rounds' Python, which needs psycopg.
"""
import atexit
import functools
import json
import os
import pwd
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import closing
from pathlib import Path

import psycopg2

SCRIPTS = Path(__file__).resolve().parents[2] / "Sources/Remote/Probing/Inside/Scripts"
BIN = Path(os.environ.get("PG_BIN") or max(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: float(path.parent.name)))
VERSION = int(subprocess.check_output([BIN / "postgres", "--version"], text=True).split()[2].split(".")[0])
WAL, LSN = ("wal", "lsn") if VERSION >= 10 else ("xlog", "location")
SWITCH = f"SELECT pg_switch_{WAL}()"
PAGE = 8192
SEGMENT = (1 if VERSION >= 11 else 16) << 20
NOBODY = pwd.getpwnam("nobody")
ACCOUNT = {"user": NOBODY.pw_uid, "group": NOBODY.pw_gid, "extra_groups": []} if os.getuid() == 0 else {}
SETTINGS = f"""
listen_addresses = ''
fsync = off
autovacuum = off
shared_buffers = 8MB
wal_level = hot_standby
wal_log_hints = on
hot_standby = on
max_wal_senders = 4
max_prepared_transactions = 4
{"wal_keep_size = 4GB" if VERSION >= 13 else "wal_keep_segments = 256"}
"""
PROGRAM = """import sys
sys.path[:] = [folder for folder in sys.path if folder.startswith("/")]
for name, source in {sources}:
    module = sys.modules[name] = type(sys)(name)
    exec(source, vars(module))
module.Round.main({request})
"""


def run(*command, text=""):
    variables = {"PATH": "/usr/bin:/bin", "TZ": "Asia/Tokyo"}
    done = subprocess.run(command, input=text, text=True, capture_output=True, cwd="/", env=variables, timeout=300, **ACCOUNT)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def ask(*modules, **more):
    request = {"patience": 30, "patroni": 0, "file": None, "servers": [], "options": "-c search_path=pg_catalog", **more}
    sources = [[name, (SCRIPTS / f"{name}.py").read_text()] for name in ("probe", *modules)]
    program = PROGRAM.format(sources=json.dumps(sources), request=json.dumps(json.dumps(request)))
    return json.loads(run(os.environ.get("PROBE_PYTHON", sys.executable), "-B", "-", text=program))[modules[-1]]


def wait_for(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline, "waited in vain"
        time.sleep(0.02)


def new_folder():
    folder = Path(tempfile.mkdtemp(prefix="failscope-wal-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    if ACCOUNT:
        os.chown(folder, NOBODY.pw_uid, NOBODY.pw_gid)
    return folder


class Server:
    def __init__(self):
        self.folder = new_folder()
        self.data = self.folder / "data"
        self.wal = self.data / f"pg_{WAL}"
        self.address = f"host={self.folder} port=5432 user=postgres"
        self.process = None

    def start(self, *options):
        self.process = subprocess.Popen([BIN / "postgres", "-D", self.data, "-k", self.folder, "-p", "5432", *options],
                                        stderr=subprocess.DEVNULL, cwd="/", **ACCOUNT)
        wait_for(self.answers)
        return self

    def answers(self):
        try:
            return self.sql("SELECT true")
        except psycopg2.OperationalError:
            return False

    def follow(self, primary=None):
        settings = "recovery_target_timeline = latest\n" + (f"primary_conninfo = '{primary.address}'\n" if primary else "")
        if VERSION >= 12:
            run("touch", self.data / "standby.signal")
            run("tee", self.data / "postgresql.auto.conf", text=settings)
        else:
            run("tee", self.data / "recovery.conf", text=settings + "standby_mode = on\n")
        return self.start("-c", "wal_retrieve_retry_interval=50")

    def promote(self):
        run(BIN / "pg_ctl", "-D", self.data, "-W", "promote")
        wait_for(lambda: not self.sql("SELECT pg_is_in_recovery()"))
        return self

    def stop(self, mode="immediate"):
        if self.process and self.process.poll() is None:
            run(BIN / "pg_ctl", "-D", self.data, "-W", "-m", mode, "stop")
            self.process.wait()

    def remove(self):
        self.stop()
        shutil.rmtree(self.folder)

    def connect(self, database="postgres"):
        link = psycopg2.connect(self.address, dbname=database)
        link.autocommit = True
        return link

    def sql(self, *statements, database="postgres"):
        with closing(self.connect(database)) as link:
            cursor = link.cursor()
            for statement in statements:
                cursor.execute(statement)
            return cursor.fetchone()[0] if cursor.description else None

    def insert(self, commits):
        self.sql(*["INSERT INTO orders (note) VALUES ('secret')"] * commits)

    def position(self):
        return int(self.sql(f"SELECT pg_current_{WAL}_insert_{LSN}() - '0/0'"))

    def segment(self, position):
        return self.wal / f"{1:08X}{0:08X}{position // SEGMENT:08X}"

    def overwrite(self, position, content):
        with self.segment(position).open("r+b") as file:
            file.seek(position % SEGMENT)
            file.write(content)

    def erase_from(self, position):
        self.overwrite(position, bytes(SEGMENT - position % SEGMENT))

    def ask(self, module, **more):
        return ask(module, servers=[self.process.pid], **more)


@functools.cache
def template(segment):
    server = Server()
    run(BIN / "initdb", "-N", "-U", "postgres", "-A", "trust", *([f"--wal-segsize={segment >> 20}"] if VERSION >= 11 else []), server.data)
    run("tee", "-a", server.data / "postgresql.conf", text=SETTINGS)
    run("tee", "-a", server.data / "pg_hba.conf", text="local replication all trust\n")
    try:
        # Without the templates there is a third as much to copy.
        server.start("-c", "wal_keep_size=0" if VERSION >= 13 else "wal_keep_segments=0").sql(
            "UPDATE pg_database SET datistemplate = false", "DROP DATABASE template0", "DROP DATABASE template1",
            "CREATE TABLE orders (id serial PRIMARY KEY, note text)", "ALTER TABLE orders ALTER note SET STORAGE EXTERNAL",
            "INSERT INTO orders DEFAULT VALUES", SWITCH, "CHECKPOINT")
        last = server.sql(f"SELECT pg_{WAL}file_name(pg_current_{WAL}_{LSN}())")
    finally:
        server.stop("fast")
    for file in server.wal.glob("0*"):
        if file.name != last:
            file.unlink()
    return server


class Failover(unittest.TestCase):
    """`old` is a running primary. `fail_over` promotes a copy of it, `new`, so that whatever `old` does later is lost."""
    segment_size = SEGMENT

    def setUp(self):
        self.old = self.copy(template(self.segment_size)).start()

    def empty_server(self):
        server = Server()
        self.addCleanup(server.remove)
        return server

    def copy(self, source):
        server = self.empty_server()
        run("cp", "-a", source.data, server.data)
        (server.data / "postmaster.pid").unlink(missing_ok=True)
        return server

    def partial_copy(self, source):
        server = self.empty_server()
        run("mkdir", "-p", server.data / "global")
        for name in ("PG_VERSION", "postmaster.opts", "global/pg_control", source.wal.name):
            run("cp", "-a", source.data / name, server.data / name)
        return server

    def fail_over(self, standby=None):
        self.new = (standby or self.copy(self.old)).follow().promote()
        self.lineage = self.new.ask("lineage")
        self.assertIsNone(self.lineage["failure"])

    def examine(self, server=None, **more):
        return ask("waldump", "wal", **{"lineage": self.lineage, "data": str((server or self.old).data), **more})

    def expect(self, outcome, commits, server=None, **more):
        answer = self.examine(server)
        expected = {"outcome": outcome, "commits": commits, **more}
        self.assertEqual({key: answer[key] for key in expected}, expected)
        return answer

    def tables(self, answer):
        tables = self.new.ask("tables", changes=answer["changes"])
        self.assertIsNone(tables["failure"])
        return [tuple(table[key] for key in ("database", "name", "inserts", "updates", "deletes")) for table in tables["list"]]
