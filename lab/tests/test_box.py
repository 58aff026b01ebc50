import os
import signal
import subprocess
import time
import unittest
from pathlib import Path

from failscope_lab import box


class Launcher(unittest.TestCase):
    def test_it_sleeps_while_its_service_is_frozen_and_passes_the_exit_code_on(self):
        with subprocess.Popen(["bash", "-c", box.LAUNCH, "box", "-c", "echo $$; kill -STOP $$"], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, start_new_session=True) as launcher:
            service = int(launcher.stdout.readline())
            for _ in range(100):
                time.sleep(0.1)
                states = [Path(f"/proc/{pid}/stat").read_text().split()[2] for pid in (service, launcher.pid)]
                if states == ["T", "S"]:
                    break
            os.kill(service, signal.SIGKILL)
        self.assertEqual((states, launcher.returncode), (["T", "S"], 137))
