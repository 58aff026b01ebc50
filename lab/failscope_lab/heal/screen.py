"""The steps of failscope's first screen."""
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

INDENT = 5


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


def steps(screen: str, plan: list[dict]) -> tuple[list[Step], list[str]]:
    """The steps as they are printed, with their codes from the report's plan, and what the screen lacks of that plan."""
    section = re.search(r"^(?:Next|Soon)\n((?: .*\n)+)", screen, re.M)
    texts = re.split(r"^ +\d+\. ", section[1], flags=re.M)[1:] if section else []
    shown = [step(text, entry) for text, entry in zip(texts, plan)]
    lacking = [f"the screen lacks the commands of {one}" for one, entry in zip(shown, plan) if entry["commands"] and not one.commands]
    return shown, lacking + [f"{entry['code']} is not on the screen" for entry in plan[len(shown):]]


def step(text: str, entry: dict) -> Step:
    openings = ("# ", ': "', "{ ", *(command.split()[0] + " " for command in entry["commands"][:1]))
    lines = [line for line in text.splitlines() if not re.match(r"  and \d+ more", line)]
    first = next((number for number, line in enumerate(lines) if number and line[INDENT:].startswith(openings)), len(lines))
    prose, _, risk = " ".join(" ".join(lines[:first]).split()).partition(" Risk: ")
    return Step(entry["code"], entry["member"], prose.partition(" First: ")[0], risk or None, [line.strip() for line in lines[first:]])
