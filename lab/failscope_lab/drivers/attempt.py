"""One run of a client of lab/drivers.

Every client connects, pauses, reads a price, pauses again in a transaction, inserts order 1001 and commits.
A pause lasts until a line or the end of standard input, so that the lab can break something at a known point.
"""
import subprocess
import tempfile

from .catalogue import APP, Driver
from .servers import PASSWORD, PATH, PORT

FAILURE = "Z ERROR could not save the order: "


class Attempt:
    def __init__(self, driver: Driver) -> None:
        self.driver = driver
        self.output = ""
        self.process: subprocess.Popen[bytes] | None = None
        # A file, because a full pipe would block a client while the lab waits for it.
        self.file = tempfile.TemporaryFile("w+", encoding="utf-8", newline="")

    def start(self, host: str = "haproxy", port: int = PORT, password: str = PASSWORD) -> None:
        environment = {"PATH": PATH, "HOME": str(APP), "TZ": "UTC", "LANG": "C.UTF-8", "PGHOST": host, "PGPORT": str(port),
                       "PGDATABASE": "shop", "PGUSER": "app", "PGPASSWORD": password}
        self.process = subprocess.Popen(self.driver.command, cwd=APP, env=environment, bufsize=0,
                                        stdin=subprocess.PIPE, stdout=self.file, stderr=subprocess.STDOUT)

    def end_pause(self) -> None:
        assert self.process and self.process.stdin
        self.process.stdin.write(b"\n")

    def finish(self) -> None:
        """Lets the client run to its end without further pauses."""
        assert self.process
        self.process.communicate(timeout=60)
        self.file.seek(0)
        self.output = self.file.read()

    def run(self, host: str = "haproxy", port: int = PORT, password: str = PASSWORD) -> None:
        self.start(host, port, password)
        self.finish()

    def close(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
        self.file.close()
