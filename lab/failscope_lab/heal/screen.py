"""The steps of failscope's first screen."""
import re
import shlex
from dataclasses import dataclass, replace

INDENT = 5
# Steps whose sentence the driver carries out, with or without a command.
BY_HAND = ("fix_network", "free_disk_space")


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


def until_check(shown: list[Step]) -> tuple[list[Step], list[str] | None]:
    """What is to be done before the first `failscope check`, and the arguments of that command."""
    for number, one in enumerate(shown):
        if found := re.search(r"^failscope (check\b.*?)(?: &&)?$", one.script.replace("\\\n", ""), re.M):
            before = found.string[:found.start()].rstrip().removesuffix(" &&")
            rest = [replace(one, commands=before.splitlines())] if before or one.code in BY_HAND else []
            return shown[:number] + rest, shlex.split(found[1], comments=True)
    return shown, None


def hint(screen: str, project: str) -> list[str] | None:
    """The arguments of the `failscope check` that a screen without urgent steps names in a sentence."""
    found = re.search(rf"failscope\s+(check(?:\s+(?:--compose(?:\s+{project}\b)?|--sudo|ssh://[\w@.-]*\w))+)", screen)
    return found[1].split() if found and not re.search("^Next$", screen, re.M) else None


def agree(shown: list[Step], plan: list[dict]) -> bool:
    """Screen and plan come from two runs, between which a live cluster may change."""
    return ["".join(one.text.split())[:30] for one in shown] == ["".join(entry["summary"].split())[:30] for entry in plan]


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
