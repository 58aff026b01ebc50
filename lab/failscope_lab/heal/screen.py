"""The steps of failscope's first screen."""
import re
import shlex
from dataclasses import dataclass, replace

COMMAND_INDENT = " " * 7
# Other words in capitals are SQL, signals, variables or files.
PLACEHOLDER = re.compile(r"(?<![\w$])(?!PG_VERSION)(?<!\$\{)(?:[A-Z]+(?:_[A-Z]+)+|CANDIDATE|CLUSTER|CONTAINER|CONTEXT|DATABASE|HOST\d?|MEMBER|NAMESPACE|POD"
                         r"|PROJECT|SERVICE|SINCE|UNIT|UNTIL)(?![\w=])")
PROGRAMS = {"the dcs": "etcd", "consul": "etcd", "the proxy": "haproxy", "the pooler": "pgbouncer"}
SAME = re.compile(r"Do the same for (\S+?)(?:, with the same conditions and risk)?\.(?= |$)")
# Steps whose sentence the driver carries out, with or without a command.
BY_HAND = ("fix_network", "free_disk_space")


@dataclass(frozen=True)
class Step:
    """Text and commands are the screen's; code, member and risk are the plan's."""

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
        return set(PLACEHOLDER.findall(re.sub(r"  # .*", "", self.script)))


def until_check(shown: list[Step]) -> tuple[list[Step], list[str] | None]:
    """What is to be done before the first `failscope check`, and the arguments of that command."""
    for number, one in enumerate(shown):
        if found := re.search(r"^failscope (check\b.*?)(?: &&)?$", one.script.replace("\\\n", ""), re.M):
            before = found.string[:found.start()].rstrip().removesuffix(" &&")
            rest = [replace(one, commands=before.splitlines())] if before or one.code in BY_HAND else []
            return shown[:number] + rest, shlex.split(found[1], comments=True)
    return shown, None


def named_check(screen: str, project: str) -> list[str] | None:
    """The arguments of the `failscope check` that a screen names in a sentence."""
    found = re.search(rf"failscope\s+(check(?:\s+(?:--compose(?:\s+{project}\b)?|--sudo|ssh://[\w@.-]*\w))+)", screen)
    return found[1].split() if found else None


def is_urgent(screen: str) -> bool:
    return "Next" in screen.splitlines()


def steps(screen: str, plan: list[dict]) -> tuple[list[Step], list[str]]:
    """The steps as they are printed, and where they differ from the report's plan."""
    section = re.search(r"^(?:Next|Follow-up)\n((?: .*\n)+)", screen, re.M)
    shown: list[Step] = []
    for text in re.split(r"^ {1,2}\d+\. ", section[1], flags=re.M)[1:] if section else []:
        shown.append(step(text, plan, shown[-1] if shown else None))
    differences = [f'"{one.text}" is not in the plan' for one in shown if not any(tells(one.text, entry) for entry in plan)]
    printed = {bare(line) for one in shown for line in one.commands}
    for entry in plan:
        if not any(tells(one.text, entry) for one in shown):
            differences.append(f"{entry['code']} is not on the screen")
        elif any(bare(line) not in printed for line in entry["brief"]["command"] if not line.startswith("failscope check")):
            differences.append(f"the screen lacks the commands of {entry['code']}")
    return shown, differences


def step(printed: str, plan: list[dict], previous: Step | None) -> Step:
    lines = [line for line in printed.splitlines() if not re.match(r"  \S", line)]
    commands = [line.strip() for line in lines if line.startswith(COMMAND_INDENT)]
    text = " ".join(line.strip() for line in lines if not line.startswith(COMMAND_INDENT))
    # The conditions and warnings of the step before apply to this one too.
    if (same := SAME.match(text)) and previous and previous.member:
        text = previous.text.replace(previous.member, same[1]) + text[same.end():]
    entries = [entry for entry in plan if tells(text, entry)]
    if not entries:
        return Step("unplanned", None, text, None, commands)
    entry = max(entries, key=lambda entry: (entry["brief"]["command"] == commands, len(entry["brief"]["text"])))
    return Step(entry["code"], entry["member"], text, entry.get("risk"), commands)


def bare(command: str) -> str:
    return command.partition("  # ")[0].removesuffix(" &&").strip()


def tells(text: str, entry: dict) -> bool:
    return bool(entry.get("brief")) and wording(text).startswith(wording(entry["brief"]["text"]))


def wording(text: str) -> str:
    """Without what may differ between screen and plan: line breaks, the names of programs, and figures that grow."""
    named = re.sub("|".join(PROGRAMS), lambda role: PROGRAMS[role[0]], text.lower())
    return re.sub(r" \d[\d.,]*| ", "", named)
