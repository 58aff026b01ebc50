"""The person at the terminal, who asks failscope, does what a step says as it is printed, and nothing else."""
import json
import os
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import TextIO

from . import screen
from .screen import Step
from .site import Site

PATIENCE = 90.0
# From here on, a status of failscope means that it was called wrongly or broke down.
USAGE = 64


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


def save_logs(site: Site, folder: Path) -> list[Path]:
    logs = site.logs()
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in logs.items():
        (folder / name).write_text(text)
    return [folder / name for name in logs]


class Driver:
    def __init__(self, site: Site, failscope: str, pastes: int) -> None:
        self.site, self.failscope, self.pastes = site, failscope, pastes
        self.question = site.first_question
        # What led to `failscope check`: a "step" or a "hint".
        self.referral: str | None = None
        (site.scratch / "bin/failscope").symlink_to(failscope)

    def ask(self, logs: list[Path], output: Path, *options: str) -> str:
        site, (stream, *beside) = self.site, logs
        words = self.question or ["analyze", "-", *(path.name for path in beside)]
        # Linux shares the CPU by session, and the observer must not wait for an analysis.
        run = subprocess.run([*site.enclosure, self.failscope, words[0], *options, *words[1:]], env=site.environment,
                             input="" if self.question else stream.read_bytes().decode(), cwd=site.home if self.question else stream.parent,
                             capture_output=True, text=True, timeout=300, start_new_session=True)
        output.write_text(run.stdout)
        if run.stderr:
            output.with_suffix(".errors").write_text(run.stderr)
        if run.returncode and not (self.question and run.stdout and 0 < run.returncode < USAGE):
            raise RuntimeError(f"failscope {' '.join(words)} ended with {run.returncode}: {run.stderr.strip()[-500:]}")
        return run.stdout

    def read(self, folder: Path) -> tuple[str, list[Step], list[str]]:
        """The present screen, its steps, and what it lacks of the plan."""
        logs = save_logs(self.site, folder)
        for _ in range(3 if self.question else 1):
            with ThreadPoolExecutor() as pool:
                text = pool.submit(self.ask, logs, folder / "screen.txt")
                report = pool.submit(self.ask, logs, folder / "report.json", "--format", "json")
                # Meanwhile the site has to notice services that end.
                while not (text.done() and report.done()):
                    self.site.idle(0.2)
            plan = json.loads(report.result()).get("plan") or []
            steps, problems = screen.steps(text.result(), plan)
            if screen.agree(steps, plan):
                break
        return text.result(), steps, problems

    def obey(self, folder: Path) -> tuple[list[Attempt], list[str]]:
        """Follows a screen, and that of the `failscope check` to which it leads. Also returns what went wrong."""
        text, steps, problems = self.read(folder)
        if self.referral:
            # The next screen is that of `failscope check` anyway.
            steps, question = [part for step in steps for part in screen.until_check([step])[0]], None
        else:
            steps, question = screen.until_check(steps)
            hinted = screen.hint(text, self.site.layout.project)
            self.referral, question = "step" if question else "hint" if hinted else None, question or hinted
        attempts = [self.follow(step, folder / "commands.txt") for step in steps]
        problems += [failure for attempt in attempts for failure in attempt.failures]
        if not question:
            return attempts, problems
        self.question = question
        further = self.obey(folder / "check")
        return attempts + further[0], problems + further[1]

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
        shell = subprocess.Popen([*self.site.terminal, "bash", "-c", script], cwd=self.site.home, env=self.site.environment,
                                 stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
        try:
            self.site.until(lambda: shell.poll() is not None, PATIENCE)
            return shell.returncode
        finally:
            if shell.poll() is None:
                os.killpg(shell.pid, signal.SIGKILL)
                shell.wait()
