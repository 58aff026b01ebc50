"""Builds the clients, and has them recorded in namespaces that end with the run."""
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from .. import programs
from . import catalogue


def record(folder: Path) -> int:
    # These raise if something is not installed.
    catalogue.package_version("haproxy")
    for driver in catalogue.DRIVERS:
        driver.version()
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="failscope-drivers-") as name:
        scratch = Path(name)
        scratch.chmod(0o755)
        (scratch / "recording").mkdir()
        catalogue.build(scratch / catalogue.APP.name)
        enclosure = ["setpriv", "--pdeathsig", "KILL", "unshare", "--net", "--mount", "--ipc", "--pid", "--kill-child", "--mount-proc"]
        status = subprocess.run([*enclosure, programs.SYSTEM_PYTHON, "-B", "-m", f"{__package__}.inside", name],
                                cwd=programs.TOP / "lab", env={"PATH": os.environ["PATH"]}).returncode
        for file in (scratch / "recording").iterdir():
            shutil.copyfile(file, folder / file.name)
    return status
