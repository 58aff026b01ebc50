"""The observer's rows, which can be found in the files of a stopped server and in copies of them."""
import gzip
import os
import re
import zlib
from contextlib import suppress
from pathlib import Path

TABLE = "CREATE TABLE marked_rows (n int, mark text); GRANT INSERT ON marked_rows TO PUBLIC"
QUERY = "SELECT n FROM marked_rows"
MARK = re.compile(rb"~row (\d+)~")


def insertion(number: int) -> str:
    # The header of a WAL page may split one of the two marks.
    return f"INSERT INTO marked_rows VALUES ({number}, repeat('~row ' || {number} || '~', 2))"


def in_files(top: Path, without: tuple[str, ...] = ()) -> set[int]:
    found: set[int] = set()
    for folder, folders, files in os.walk(top):
        if Path(folder) == top:
            folders[:], files[:] = set(folders) - set(without), set(files) - set(without)
        for path in (Path(folder, name) for name in files):
            # A server removes files meanwhile, and a broken archive holds nothing.
            with suppress(OSError, EOFError, zlib.error):
                content = gzip.decompress(path.read_bytes()) if path.suffix in (".gz", ".tgz") else path.read_bytes()
                found.update(map(int, MARK.findall(content)))
    return found
