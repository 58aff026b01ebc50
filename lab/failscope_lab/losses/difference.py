"""What the old primary has and the new one lacks, by SQL on both. It never reads WAL, as failscope does."""
import subprocess
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from .. import programs, wire
from .writes import TABLES

AS_POSTGRES = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"]


@dataclass(frozen=True)
class Contents:
    # Batch and note, by table and id.
    rows: dict[str, dict[str, tuple[int, str]]]
    # The batches that created a table.
    creations: set[int]


@dataclass(frozen=True)
class Difference:
    batches: set[int]
    # Inserts, updates and deletes.
    tables: dict[str, tuple[int, int, int]]


def read(query: Callable[[str], list[list[str]]]) -> Contents:
    return Contents({table: {key: (int(batch), note) for key, batch, note in query(f"TABLE {table}")} for table in TABLES},
                    {int(name.removeprefix("batch_")) for name, in query("SELECT tablename FROM pg_tables WHERE tablename ~ '^batch_'")})


def read_copy(data: Path) -> Contents:
    """Starts a copy of a data directory on its own, without a network."""
    for name in ("standby.signal", "postmaster.pid"):
        (data / name).unlink(missing_ok=True)
    (data / "postgresql.conf").write_text(f"listen_addresses = ''\nunix_socket_directories = '{data}'\nport = 5432\nfsync = off\n")
    subprocess.run(["chown", "-R", "postgres:", data], check=True)
    binaries = programs.postgres_directory((data / "PG_VERSION").read_text().strip())
    control = [*AS_POSTGRES, f"{binaries}/pg_ctl", "--silent", "--timeout=180", f"--pgdata={data}"]
    try:
        if subprocess.call([*control, "--log=copy.log", "start"], cwd=data):
            raise RuntimeError(f"the copy does not start: {(data / 'copy.log').read_text()[-500:]}")
        with closing(wire.connect_unix(data / ".s.PGSQL.5432", timeout=60)) as session:
            return read(session.query)
    finally:
        subprocess.call([*control, "--mode=immediate", "stop"], cwd=data)


def between(old: Contents, new: Contents) -> Difference:
    batches, tables = old.creations - new.creations, {}
    for table, ours in old.rows.items():
        theirs = new.rows[table]
        inserted = [row for key, row in ours.items() if key not in theirs]
        updated = [row for key, row in ours.items() if theirs.get(key, row) != row]
        # Only stock is deleted from. In other tables, the new primary's extra rows were written after the failover.
        deleted = [row for key, row in theirs.items() if key not in ours and table == "stock"]
        if changed := inserted + updated + deleted:
            batches |= {batch for batch, _ in changed}
            tables[f"public.{table}"] = (len(inserted), len(updated), len(deleted))
    return Difference(batches, tables)
