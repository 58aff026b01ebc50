"""The person at the terminal, who asks failscope, takes one step at a time as it is printed, and does nothing else."""
import json
import os
import re
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import TextIO

from . import conditions, misfires, screen
from .screen import Step
from .site import Container, Site
from .witness import Witness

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
    # Why its condition kept the driver from taking it.
    obstacle: str | None = None
    has_waited_in_vain: bool = False
    did_nothing: bool = False

    @property
    def is_taken(self) -> bool:
        return bool(self.statuses or self.mended)

    @property
    def dead_end(self) -> str | None:
        """Why the steps after it are not taken."""
        if self.step.placeholders and not self.obstacle:
            return "placeholder"
        return "failure" if self.has_failed else None

    @property
    def has_failed(self) -> bool:
        """A failure that the step foretells is part of the plan; a command that hangs never is."""
        status = self.statuses[0] if self.statuses else 0
        return status is None or status != 0 and not misfires.is_announced(self.step.text, "fails")

    @property
    def misfire(self) -> str | None:
        """What went wrong at the first paste, unless the step says that it may."""
        if self.has_failed:
            return self.failures[0]
        return f"{self.step} does nothing" if self.did_nothing and not misfires.is_announced(self.step.text, "does nothing") else None

    @property
    def failures(self) -> list[str]:
        if self.obstacle:
            return [f"{self.step} is left out: {self.obstacle}"]
        return [f"{self.step} {'hangs' if status is None else f'exits with {status}'}{' when pasted again' if number else ''}"
                for number, status in enumerate(self.statuses) if status != 0]


def mend(site: Site, step: Step) -> list[str]:
    """Does what no command can; returns the members at which there was something to do."""
    if step.code == "fix_network":
        return [member for member in sorted(site.layout.members_in(f"{step.member or ''} {step.text}")) if site.mend_network(member)]
    if step.code == "free_disk_space":
        return [member for member in site.layout.members_in(step.member or "") if site.free_disk(member)]
    return []


def answer(printed: str) -> bytes:
    """What is typed if the output ends in a question of patronictl: yes, or Enter for its default."""
    return b"y\n" if printed.endswith("[y/N]: ") else b"\n" if re.search(r"\[\w*\]: \Z", printed) else b""


def attend(shell: subprocess.Popen[bytes], printed: TextIO) -> bool:
    """Answers a new question; true once the command has ended."""
    if shell.stdin:
        with suppress(BrokenPipeError):
            shell.stdin.write(answer(printed.read()))
    return shell.poll() is not None


def save_logs(site: Site, folder: Path) -> list[Path]:
    logs = site.logs()
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in logs.items():
        (folder / name).write_text(text)
    return [folder / name for name in logs]


class Driver:
    def __init__(self, witness: Witness, failscope: str, pastes: int, only: str | None = None) -> None:
        """With `only`, all steps come from the "pipe", or all from "check"."""
        self.witness, site = witness, witness.site
        self.site, self.failscope, self.pastes = site, failscope, pastes
        self.only, self.question = only, ["check", "--compose"] if only == "check" else site.first_question
        # What led to `failscope check`: a "step", a "placeholder", a "failure" or a "hint".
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
            # Screen and plan come from two runs, between which a live cluster may change.
            if not problems:
                break
        return text.result(), steps, problems

    def obey(self, folder: Path) -> tuple[list[Attempt], list[str]]:
        """Follows a screen, and that of the `failscope check` to which it leads. Also returns what went wrong."""
        text, steps, problems = self.read(folder)
        if self.referral or self.only:
            # The source of the next screen is settled.
            steps, question = [part for step in steps for part in screen.until_check([step])[0]], None
        else:
            steps, question = screen.until_check(steps)
        attempts, dead_end = [], None
        for step in steps:
            attempts.append(attempt := self.follow(step, folder / "commands.txt"))
            problems += attempt.failures
            if dead_end := attempt.dead_end:
                break
        referral = dead_end or ("step" if question else "hint")
        if dead_end or not (screen.is_urgent(text) and any(attempt.is_taken for attempt in attempts)):
            question = question or screen.named_check(text, self.site.layout.project)
        if self.referral or self.only or not question:
            if dead_end == "placeholder":
                problems.append(f"no check fills the placeholders of {attempts[-1].step}")
            return attempts, problems
        self.referral, self.question = referral, question
        further = self.obey(folder / "check")
        return attempts + further[0], problems + further[1]

    def follow(self, step: Step, transcript: Path) -> Attempt:
        view = conditions.View(self.witness, step.member or "")
        obstacle, is_awaited = next(((found, conditions.is_awaited(condition)) for condition in conditions.find(step.text)
                                     if (found := conditions.obstacle(condition, view, PATIENCE))), (None, False))
        attempt = Attempt(step, time.time(), obstacle=obstacle, has_waited_in_vain=is_awaited)
        with open(transcript, "a", buffering=1) as output:
            print(f"== {time.strftime('%T', time.gmtime())} {step}: {step.text}", file=output)
            for _ in range(self.pastes if step.script and not (obstacle or step.placeholders) else 0):
                print(f"$ {step.script}", file=output)
                before = self.containers()
                attempt.statuses.append(self.paste(misfires.with_any_failure(step.script), output))
                if attempt.statuses == [0]:
                    attempt.did_nothing = misfires.does_nothing(step.script, self.site.layout, before, self.containers())
                if attempt.statuses[0] != 0:
                    break
            attempt.mended = [] if obstacle else mend(self.site, step)
            notes = attempt.failures + [f"mended at {member}" for member in attempt.mended] + ["it did nothing"] * attempt.did_nothing
            output.writelines(f"-- {text}\n" for text in notes)
        return attempt

    def containers(self) -> dict[str, Container]:
        self.site.refresh()
        return self.site.containers

    def paste(self, script: str, output: TextIO) -> int | None:
        with open(output.name, errors="replace") as printed:
            printed.seek(0, os.SEEK_END)
            with subprocess.Popen([*self.site.terminal, "bash", "-c", script], cwd=self.site.home, env=self.site.environment, bufsize=0,
                                  stdin=subprocess.PIPE if "patronictl" in script else subprocess.DEVNULL,
                                  stdout=output, stderr=output, start_new_session=True) as shell:
                try:
                    self.site.until(lambda: attend(shell, printed), PATIENCE)
                    return shell.returncode
                finally:
                    if shell.poll() is None:
                        os.killpg(shell.pid, signal.SIGKILL)
