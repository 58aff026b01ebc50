"""What the tests with real servers share. They run in a network namespace that has only the loopback interface."""
import datetime
import json
import os
import pathlib
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request

TOP = pathlib.Path(__file__).resolve().parents[2]
BINARY = os.environ.get("FAILSCOPE", str(TOP / ".build/release/failscope"))
TOOLS = TOP / ".build/integration"
# A command that starts, restarts or reloads something.
STARTS = r"\b(systemctl|docker|compose|(patroni|supervisor)ctl( -c \S+)?) (start|up|restart|reload|reinit)\b|kill -USR2|-c RECONNECT"
sys.path.append(str(TOP / "Tests/LogStoresTests/Servers"))


def stamp(nanoseconds):
    moment = datetime.datetime.fromtimestamp(nanoseconds // 10**9, datetime.UTC)
    return f"{moment:%FT%T}.{nanoseconds % 10**9:09}Z"


def numbered(number, nanoseconds):
    return f"{stamp(nanoseconds)[:23].replace('T', ' ').replace('.', ',')} INFO: postmaster pid={number}"


def request(url, body=None, headers=None, method=None):
    data = body if body is None else (body if isinstance(body, str) else json.dumps(body)).encode()
    asked = urllib.request.Request(url, data, {"Content-Type": "application/json", **(headers or {})}, method=method)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=ssl._create_unverified_context()))
    with opener.open(asked, timeout=120) as answer:
        return answer.read().decode()


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        self.folder.chmod(0o755)
        self.environment = {"PATH": f"{self.folder}/bin:{TOOLS}/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME": str(self.folder)}

    def write(self, name, text, mode=0o644):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(mode)
        return path

    def shell(self, line):
        subprocess.run(line, shell=True, cwd=self.folder, env=self.environment, check=True, capture_output=True)

    def start(self, name, line):
        """Its output goes to NAME.out."""
        with open(self.folder / f"{name}.out", "w") as output:
            process = subprocess.Popen(f"exec {line}", shell=True, cwd=self.folder, env=self.environment,
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def output(self, name):
        return (self.folder / f"{name}.out").read_text()

    def until(self, condition, seconds=180):
        for _ in range(seconds * 2):
            try:
                if found := condition():
                    return found
            except OSError:
                pass
            time.sleep(0.5)
        self.fail("\n".join(f"{path.name}: {path.read_text()[-800:]}" for path in self.folder.glob("*.out")))

    def failscope(self, *arguments, status=0):
        run = subprocess.run([BINARY, *arguments], env=self.environment, capture_output=True, text=True)
        self.assertEqual(run.returncode, status, run.stderr)
        return run

    def report(self, *arguments, status=0):
        return json.loads(self.failscope(*arguments, "--format", "json", status=status).stdout)

    def check(self, *arguments, status):
        """The screen of `failscope check` as one line, since it may wrap anywhere. A tuple allows several statuses."""
        run = subprocess.run([BINARY, "check", *arguments], env=self.environment, capture_output=True, text=True)
        self.assertIn(run.returncode, status if isinstance(status, tuple) else (status,), f"\n{run.stdout}{run.stderr}")
        return " ".join(run.stdout.split())

    def numbers(self, name):
        """Those of the numbered lines that `tail --format ndjson` has printed."""
        lines = [line for line in self.output(name).splitlines() if '"type":"event"' in line and '"revision":0' in line]
        return sorted(int(line.split("postmaster pid=")[1].split('"')[0]) for line in lines if "postmaster pid=" in line)
