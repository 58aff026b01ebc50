"""A Docker engine for one stack, so that it shares no name, address or event with another."""
import http.client
import json
import os
import shlex
import socket
import subprocess
from contextlib import closing
from pathlib import Path

from .. import programs

SCRIPT = programs.TOP / "scripts/docker-engine"


def make_images(targets: tuple[str, ...]) -> None:
    if subprocess.run([SCRIPT, "images", *targets]).returncode:
        raise programs.Missing("the images could not be made")


class Engine:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.variables: dict[str, str] = {}

    def script(self, verb: str) -> str:
        run = subprocess.run([SCRIPT, verb], env=os.environ | {"ENGINE_FOLDER": str(self.folder)}, capture_output=True, text=True)
        if run.returncode:
            raise RuntimeError(run.stderr.strip()[-500:])
        return run.stdout

    def start(self) -> None:
        self.variables = dict(word.split("=", 1) for word in shlex.split(self.script("start"))[1:])

    def stop(self) -> None:
        self.script("stop")

    @property
    def network_namespace(self) -> str:
        return f"/proc/{int((self.folder / 'dockerd.pid').read_text())}/ns/net"

    def inspect(self, container: str) -> dict | None:
        """As `docker inspect`, which is too costly to start every second."""
        with closing(http.client.HTTPConnection("docker")) as connection:
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.settimeout(60)
            connection.sock.connect(str(self.folder / "docker.sock"))
            connection.request("GET", f"/containers/{container}/json")
            answer = connection.getresponse()
            return json.load(answer) if answer.status == 200 else None
