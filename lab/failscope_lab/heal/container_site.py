"""The stack of docker-compose.yml."""
import json
import shutil
from pathlib import Path

from .. import configuration, printing, programs, stacks
from ..options import Options
from .layout import Layout
from .site import NETWORKS, Site


class ContainerSite(Site):
    # Its volumes are on this machine's disk.
    lacking_faults = ("full-disk",)

    def __init__(self, seed: int, settings: list[str], scratch: Path) -> None:
        options = Options(settings=settings)
        super().__init__(Layout(options, "stack", stacks.numbered("{service}", options.members),
                                stacks.numbered("{service}-1", options.services), ttl=30), scratch)
        self.log_options = ["--timestamps"] if printing.has_timestamps(stacks.choose(seed).order) else []
        self.description = " ".join(["docker-compose.yml", *self.log_options])

    def launch(self) -> None:
        """From a copy, whose configuration settings and advice may change."""
        shutil.copytree(programs.TOP / "lab/conf", self.home / "lab/conf")
        for name in ("docker-compose.yml", "lab/monitor.sh"):
            shutil.copy(programs.TOP / name, self.home / name)
        patroni = self.home / "lab/conf/patroni.yml"
        patroni.write_text(configuration.patroni(patroni.read_text(), configuration.Settings(self.layout.options.settings), None))
        self.write("docker-compose.override.yml", json.dumps({"networks": NETWORKS}))
        self.docker("compose", "up", "--detach", "--wait")
