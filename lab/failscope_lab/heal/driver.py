"""The person at the terminal, who knows the stack, does what a step says, and nothing else."""
import os
import signal
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import TextIO

from .screen import Step
from .site import Site

PATIENCE = 90.0
# These would act on the machine that runs the lab.
FOREIGN_PROGRAMS = ("sudo", "systemctl", "kubectl", "ssh")


@dataclass
class Attempt:
    """One exit status for each paste; None if it hung."""

    step: Step
    began: float
    statuses: list[int | None] = field(default_factory=list)
    mended: list[str] = field(default_factory=list)

    @property
    def failures(self) -> list[str]:
        return [f"{self.step} {'hangs' if status is None else f'exits with {status}'}{' when pasted again' if number else ''}"
                for number, status in enumerate(self.statuses) if status != 0]


def mend(site: Site, step: Step) -> list[str]:
    """Does what no command can; returns the members at which there was something to do."""
    if step.code == "fix_network":
        return [member for member in sorted(site.layout.members_in(f"{step.member or ''} {step.text}")) if site.mend_network(member)]
    if step.code == "free_disk_space":
        return [member for member in site.layout.members_in(step.member or "") if site.free_disk(member)]
    return []


class Driver:
    def __init__(self, site: Site, scratch: Path, pastes: int) -> None:
        self.site, self.pastes = site, pastes
        self.home, refusals = scratch / "home", scratch / "refusals"
        self.home.mkdir()
        refusals.mkdir()
        for name in FOREIGN_PROGRAMS:
            (refusals / name).write_text(f"#!/bin/sh\necho 'lab: {name} does not reach a stack of Compose' >&2\nexit 127\n")
            (refusals / name).chmod(0o755)
        self.environment = site.layout.placeholders() | site.environment | {
            "HOME": str(self.home), "PATH": f"{refusals}:{site.environment['PATH']}"}

    def follow(self, step: Step, transcript: Path) -> Attempt:
        attempt = Attempt(step, time.time())
        with open(transcript, "a", buffering=1) as output:
            print(f"== {time.strftime('%T', time.gmtime())} {step}: {step.text}", file=output)
            for _ in range(self.pastes if step.script else 0):
                print(f"$ {step.script}", file=output)
                attempt.statuses.append(self.paste(step.script, output))
            attempt.mended = mend(self.site, step)
            output.writelines(f"-- {text}\n" for text in attempt.failures + [f"mended at {member}" for member in attempt.mended])
        return attempt

    def paste(self, script: str, output: TextIO) -> int | None:
        # Without a network, a name from the log cannot lead to a host outside the lab.
        shell = subprocess.Popen(["unshare", "--net", "bash", "-c", script], cwd=self.home, env=self.environment,
                                 stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
        try:
            self.site.until(lambda: shell.poll() is not None, PATIENCE)
            return shell.returncode
        finally:
            if shell.poll() is None:
                os.killpg(shell.pid, signal.SIGKILL)
                shell.wait()
