"""What the old primary has and the new one lacks, by SQL on both. It never reads WAL, as failscope does."""
import csv
import subprocess
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass, field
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
    # What failscope's queries have written: id, batch and note, by table.
    listed: dict[str, list[tuple[str, int, str]]] = field(default_factory=dict)


@dataclass(frozen=True)
class Difference:
    batches: set[int]
    # Inserts, updates and deletes.
    tables: dict[str, tuple[int, int, int]]
    # The inserted and updated rows, in order.
    written: dict[str, list[tuple[str, int, str]]]


def read(query: Callable[[str], list[list[str]]]) -> Contents:
    return Contents({table: {key: (int(batch), note) for key, batch, note in query(f"TABLE {table}")} for table in TABLES},
                    {int(name.removeprefix("batch_")) for name, in query("SELECT tablename FROM pg_tables WHERE tablename ~ '^batch_'")})


def listed_rows(queries: str, psql: str, data: Path) -> dict[str, list[tuple[str, int, str]]]:
    """Runs failscope's script as the manual says, and reads its files."""
    folder = data / "lost"
    folder.mkdir()
    run = subprocess.run([psql, "-X", "-v", "ON_ERROR_STOP=1", "-h", str(data), "-p", "5432", "-U", "postgres", "-f", "-"],
                         input=queries, cwd=folder, capture_output=True, text=True)
    if run.returncode:
        return {f"psql failed: {run.stderr[:300]}": []}
    return {".".join(path.stem.split(".")[-2:]): sorted((row["id"], int(row["batch"]), row["note"])
                                                       for row in csv.DictReader(path.read_text().splitlines()))
            for path in folder.glob("*.csv")}


def read_copy(data: Path, queries: str | None = None) -> Contents:
    """Starts a copy of a data directory on its own, without a network."""
    for name in ("standby.signal", "postmaster.pid"):
        (data / name).unlink(missing_ok=True)
    (data / "postgresql.conf").write_text(f"listen_addresses = ''\nunix_socket_directories = '{data}'\nport = 5432\nfsync = off\n")
    (data / "pg_hba.conf").write_text("local all all trust\n")
    subprocess.run(["chown", "-R", "postgres:", data], check=True)
    binaries = programs.postgres_directory((data / "PG_VERSION").read_text().strip())
    control = [*AS_POSTGRES, f"{binaries}/pg_ctl", "--silent", "--timeout=180", f"--pgdata={data}"]
    try:
        if subprocess.call([*control, "--log=copy.log", "start"], cwd=data):
            raise RuntimeError(f"the copy does not start: {(data / 'copy.log').read_text()[-500:]}")
        with closing(wire.connect_unix(data / ".s.PGSQL.5432", timeout=60)) as session:
            contents = read(session.query)
        return Contents(contents.rows, contents.creations, listed_rows(queries, f"{binaries}/psql", data) if queries else {})
    finally:
        subprocess.call([*control, "--mode=immediate", "stop"], cwd=data)


def between(old: Contents, new: Contents) -> Difference:
    batches, tables, written = old.creations - new.creations, {}, {}
    for table, ours in old.rows.items():
        theirs = new.rows[table]
        inserted = [row for key, row in ours.items() if key not in theirs]
        updated = [row for key, row in ours.items() if theirs.get(key, row) != row]
        # Only stock is deleted from. In other tables, the new primary's extra rows were written after the failover.
        deleted = [row for key, row in theirs.items() if key not in ours and table == "stock"]
        if changed := inserted + updated + deleted:
            batches |= {batch for batch, _ in changed}
            tables[f"public.{table}"] = (len(inserted), len(updated), len(deleted))
        if inserted or updated:
            written[f"public.{table}"] = sorted((key, *row) for key, row in ours.items() if theirs.get(key) != row)
    return Difference(batches, tables, written)
