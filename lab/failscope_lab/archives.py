"""A recording of `lab/lab chaos` in one small file, for the repository.

Each cut repeats the lines of the cut before it. xz stores them only once, provided that they are not compressed already.
"""
import gzip
import io
import shutil
import tarfile
from pathlib import Path

SUFFIX = ".tar.xz"
STREAM = "compose.log"


def pack(recording: Path, folder: Path) -> Path:
    """Keeps the log only in the seed's own order."""
    folder.mkdir(parents=True, exist_ok=True)
    target = folder / (recording.resolve().name + SUFFIX)
    with tarfile.open(target, "w:xz") as archive:
        for path in sorted(recording.rglob("*")):
            if not path.is_file() or path.parent.name == "orders":
                continue
            name, content = path.relative_to(recording), path.read_bytes()
            if path.name == f"{STREAM}.gz":
                name, content = name.with_name(STREAM), gzip.decompress(content)
            entry = tarfile.TarInfo(str(name))
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return target


def unpack(source: Path, folder: Path) -> Path:
    recording = folder.resolve() / source.name
    shutil.rmtree(recording, ignore_errors=True)
    with tarfile.open(source) as archive:
        for entry in archive:
            path, file = (recording / entry.name).resolve(), archive.extractfile(entry)
            if not file or not path.is_relative_to(recording):
                raise ValueError(f"{source}: {entry.name} is not a file of a recording")
            path.parent.mkdir(parents=True, exist_ok=True)
            if path.name == STREAM:
                path.with_name(f"{STREAM}.gz").write_bytes(gzip.compress(file.read(), mtime=0))
            else:
                path.write_bytes(file.read())
    return recording
