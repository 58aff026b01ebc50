"""Scores all recordings in a folder, prints the totals, and compares each screen with the list of known mistakes."""
import json
import subprocess
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from . import archives, grades, programs, scoring
from .grades import Grade, Mistakes

KNOWN = "known.tsv"
KNOWN_HEADER = "recording\tscreen\tcheck\tgrade"
# Not a temporary folder, because the printed commands must still work after the run.
UNPACKED = programs.TOP / ".build/chaos-unpacked"
# The check that fails when failscope gives no report at all.
ANSWER = "answer"
# The worst accepted grade, by screen and check.
Known = dict[tuple[str, str], Grade]


@dataclass(frozen=True)
class Screen:
    recording: Path
    label: str
    view: str
    mistakes: Mistakes

    @property
    def grade(self) -> Grade:
        return grades.of_screen(self.mistakes)

    @property
    def checks(self) -> dict[str, Grade]:
        return {check: grades.of_check(mistakes) for check, mistakes in self.mistakes.items()}

    def is_worse_than(self, known: Known) -> bool:
        """Check by check, so that a known mistake cannot hide a new one on the same screen."""
        return any(grade > known.get((self.label, check), Grade.RIGHT) for check, grade in self.checks.items())


def recordings(folder: Path) -> list[Path]:
    plain = [path.parent for pattern in ("observed.json", "*/observed.json") for path in folder.glob(pattern)]
    return sorted([*plain, *folder.glob(f"*{archives.SUFFIX}"), *folder.glob(f"*/*{archives.SUFFIX}")])


def is_packed(recording: Path) -> bool:
    return recording.name.endswith(archives.SUFFIX)


def read_known(recording: Path) -> Known:
    path = recording.parent / KNOWN
    if not is_packed(recording) or not path.exists():
        return {}
    by_word = {grade.word: grade for grade in Grade}
    rows = [line.split("\t") for line in path.read_text().splitlines()[1:]]
    return {(label, check): by_word[word] for name, label, check, word in rows if name == recording.name}


def write_known(screens: list[Screen]) -> None:
    """Only packed recordings can have known mistakes; all others must stay right."""
    lists: dict[Path, list[str]] = defaultdict(lambda: [KNOWN_HEADER])
    for screen in screens:
        if is_packed(screen.recording):
            lists[screen.recording.parent / KNOWN] += ["\t".join([screen.recording.name, screen.label, check, grade.word])
                                                       for check, grade in screen.checks.items() if grade != Grade.RIGHT]
    for path, rows in lists.items():
        path.write_text("\n".join(rows) + "\n")


def score(failscope: str, recording: Path, all_orders: bool) -> Iterator[Screen]:
    """Prints each screen's grade as soon as it is known."""
    folder = archives.unpack(recording, UNPACKED) if is_packed(recording) else recording
    observed = json.loads((folder / "observed.json").read_text())
    print(f"{recording.name}: {'; '.join(step for _, step in observed['steps'])}")
    if "summary" in observed:
        print(f"  {observed['summary']}")
    for label, view, seen in scoring.cases(folder, observed, all_orders and not is_packed(recording)):
        try:
            mistakes = scoring.judge(failscope, view, seen)
        except (subprocess.SubprocessError, json.JSONDecodeError) as error:
            mistakes = {ANSWER: [grades.falsehood(str(error))]}
        screen = Screen(recording, label, view.name, mistakes)
        print(f"  {min(screen.grade, Grade.FALSE).word:<5} {label}")
        for check, found in mistakes.items():
            for mistake in found:
                print(f"        {check}, {mistake.grade.word}: {mistake.text}")
        if screen.grade != Grade.RIGHT and view.pipe:
            print(f"        $ {view.command(failscope)}")
        yield screen


def breakdown(title: str, screens: list[Screen]) -> Iterator[str]:
    if screens:
        yield f"\n{title}:"
    for view in sorted({screen.view for screen in screens}):
        yield f"  view {view}: {grades.totals(screen.grade for screen in screens if screen.view == view)}"
    for check in sorted({check for screen in screens for check in screen.mistakes}):
        yield f"  check {check}: {grades.totals(screen.checks[check] for screen in screens if check in screen.mistakes)}"


def summary(screens: list[Screen]) -> Iterator[str]:
    """Cuts without the client are counted apart: they repeat other screens with less evidence."""
    usual = [screen for screen in screens if screen.view != scoring.CUT_WITHOUT_CLIENT]
    apart = [screen for screen in screens if screen.view == scoring.CUT_WITHOUT_CLIENT]
    yield from breakdown("Screens", usual)
    yield from breakdown("Cuts without the client", apart)
    yield (f"\n{len(usual)} screens: {grades.totals(screen.grade for screen in usual)}; "
           f"{len(apart)} cuts without the client: {grades.totals(screen.grade for screen in apart)}")


def compare(failscope: str, folder: Path, all_orders: bool = False, accepts: bool = False) -> bool:
    """True if there are recordings, and no screen is worse than known. `accepts` first rewrites the lists of known mistakes."""
    screens = [screen for recording in recordings(folder) for screen in score(failscope, recording, all_orders)]
    if not screens:
        print(f"no recording in {folder}")
        return False
    if accepts and any(ANSWER in screen.mistakes for screen in screens):
        print(f"{KNOWN} is not rewritten, because failscope did not always answer")
    elif accepts:
        write_known(screens)
    worse = [screen for screen in screens if screen.is_worse_than(read_known(screen.recording))]
    for screen in worse:
        if is_packed(screen.recording):
            print(f"WORSE than in {KNOWN}: {screen.recording.name}, {screen.label}")
    print("\n".join(summary(screens)))
    return not worse
