"""Starts a copy of a data directory as `failscope explain salvage_diverged_writes` says."""
import os

from hosts import VERSION

PG_BIN = os.environ.get("PG_BIN", f"/usr/lib/postgresql/{VERSION}/bin")


def start_commands(case, folder):
    printed = case.failscope("explain", "salvage_diverged_writes").stdout
    commands = [line for line in printed.splitlines() if line.startswith("    ")]
    case.assertTrue(commands, printed)
    return "\n".join(commands).replace("FOLDER", str(folder)).replace("PG_BIN", PG_BIN)
