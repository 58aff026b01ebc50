"""`failscope tail` on every line of a lab, and the receiver of its webhook."""
import json
import os
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from .. import drill
from ..lab import Lab
from .judging import Alert


@contextmanager
def receiving(alerts: list[Alert], path: Path) -> Iterator[str]:
    """Gives the URL of a receiver that appends to `alerts`, and writes the whole notices to `path`."""
    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            at, notice = time.time(), json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            print(json.dumps({"received": at} | notice), file=kept, flush=True)
            title = "; ".join(incident["title"] for incident in notice["report"]["incidents"])
            alerts.append(Alert(at, "withdrawn" if notice["withdrawn"] else notice["action"], notice["id"], title))
            self.send_response(204)
            self.end_headers()

        def log_message(self, format: str, *_: object) -> None:
            pass

    with open(path, "w") as kept, HTTPServer(("127.0.0.1", 0), Receiver) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


@contextmanager
def watching(failscope: str, lab: Lab, url: str, folder: Path) -> Iterator[subprocess.Popen]:
    ended = threading.Event()
    with open(folder / "tail.txt", "wb") as output, open(folder / "compose.log", "wb", buffering=0) as kept:
        tail = subprocess.Popen([failscope, "tail", "--format", "text", "--webhook", url], stdin=subprocess.PIPE, stdout=output,
                                env=os.environ | {"no_proxy": "127.0.0.1"}, start_new_session=True)
        feeder = threading.Thread(target=drill.feed, args=(lab, tail.stdin, kept, ended, 0), daemon=True)
        feeder.start()
        try:
            yield tail
        finally:
            ended.set()
            feeder.join(timeout=10)
            tail.kill()
            tail.wait()
