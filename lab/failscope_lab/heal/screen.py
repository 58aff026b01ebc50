"""The steps of failscope's first screen."""
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Step:
    code: str
    member: str | None
    text: str
    risk: str | None
    commands: list[str]

    def __str__(self) -> str:
        return f"{self.code} {self.member}" if self.member else self.code

    @property
    def script(self) -> str:
        return "\n".join(line for line in self.commands if not line.lstrip().startswith("#"))

    @property
    def placeholders(self) -> set[str]:
        return set(re.findall(r"\$\{([A-Z][A-Z_0-9]*):\?", self.script))


def analyze(failscope: str, logs: list[Path], output: Path, *options: str) -> str:
    stream, *beside = logs
    # Linux shares the CPU by session, and the observer must not wait for an analysis.
    run = subprocess.run([failscope, "analyze", *options, "-", *(path.name for path in beside)], input=stream.read_text(),
                         cwd=stream.parent, capture_output=True, text=True, timeout=300, start_new_session=True)
    if run.returncode:
        raise RuntimeError(f"failscope ended with {run.returncode}: {run.stderr.strip()[-500:]}")
    output.write_text(run.stdout)
    return run.stdout


def unwrapped(text: str) -> str:
    return "".join(text.split())


def steps(screen: str, summary: dict) -> tuple[list[Step], list[str]]:
    """As much of the summary's steps as stands on the screen, and where the two differ."""
    prose, lines = unwrapped(screen), {line.strip() for line in screen.splitlines()}
    shown, differences = [], []
    for entry in summary["next_steps"]:
        step = Step(entry["code"], entry["member"], entry["text"], entry["risk"], entry["commands"])
        if unwrapped(step.text.removesuffix("…")) not in prose:
            differences.append(f"{step} is not on the screen")
            continue
        has_commands = all(line.strip() in lines for line in step.script.splitlines())
        if not has_commands or not entry.get("is_whole", True):
            differences.append(f"the {'summary' if has_commands else 'screen'} lacks the commands of {step}")
        risk = step.risk if unwrapped(step.risk or "") in prose else None
        shown.append(Step(step.code, step.member, step.text, risk, step.commands if has_commands else []))
    if summary.get("omitted_steps"):
        differences.append(f"the summary omits {summary['omitted_steps']} of the steps")
    return shown, differences
