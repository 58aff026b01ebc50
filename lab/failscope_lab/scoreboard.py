"""Scores all recordings in a folder, prints their mistakes and the totals, and compares them with the list of known mistakes."""
import json
import subprocess
from collections import defaultdict
from pathlib import Path

from . import archives, grades, history, programs, scoring
from .grades import Grade
from .tally import Screen, Tally, totals

KNOWN = "known.tsv"
KNOWN_HEADER = "recording\tfault\tcheck\tgrade"
# Not a temporary folder, because the printed commands must still work after the run.
UNPACKED = programs.TOP / ".build/chaos-unpacked"
# The check that fails when failscope gives no report at all.
ANSWER = "answer"
# The worst grade by fault and check, so that a known mistake cannot hide one of another check or at another fault.
Worst = dict[tuple[str, str], Grade]


def recordings(folder: Path) -> list[Path]:
    plain = [path.parent for pattern in ("observed.json", "*/observed.json") for path in folder.glob(pattern)]
    return sorted([*plain, *folder.glob(f"*{archives.SUFFIX}"), *folder.glob(f"*/*{archives.SUFFIX}")])


def is_packed(recording: Path) -> bool:
    return recording.name.endswith(archives.SUFFIX)


def worst(tally: Tally) -> Worst:
    found: Worst = {}
    for seen in tally.sightings:
        key = seen.fault.name, seen.check
        found[key] = max(seen.mistake.grade, found.get(key, Grade.RIGHT))
    return found


def read_known(recording: Path) -> Worst:
    path = recording.parent / KNOWN
    if not is_packed(recording) or not path.exists():
        return {}
    by_word = {grade.word: grade for grade in Grade}
    rows = [line.split("\t") for line in path.read_text().splitlines()[1:]]
    return {(fault, check): by_word[word] for name, fault, check, word in rows if name == recording.name}


def write_known(tallies: dict[Path, Tally]) -> None:
    """Only packed recordings can have known mistakes; all others must stay right."""
    lists: dict[Path, list[str]] = defaultdict(lambda: [KNOWN_HEADER])
    for recording, tally in tallies.items():
        if is_packed(recording):
            lists[recording.parent / KNOWN] += ["\t".join([recording.name, *key, grade.word]) for key, grade in sorted(worst(tally).items())]
    for path, rows in lists.items():
        path.write_text("\n".join(rows) + "\n")


def score(failscope: str, recording: Path, all_orders: bool, only_final: bool) -> Tally:
    """Also prints the recording's mistakes."""
    folder = archives.unpack(recording, UNPACKED) if is_packed(recording) else recording
    observed = json.loads((folder / "observed.json").read_text())
    print(f"{recording.name}: {'; '.join(name for _, name in observed.get('operations') or observed['steps'])}")
    if "summary" in observed:
        print(f"  {observed['summary']}")
    tally = Tally(history.faults(observed), is_site="site" in observed)
    for label, view, seen in scoring.cases(folder, observed, all_orders and not is_packed(recording)):
        is_afterwards = label.startswith("whole")
        if only_final and not is_afterwards:
            continue
        try:
            mistakes = scoring.judge(failscope, view, seen)
        except (subprocess.SubprocessError, json.JSONDecodeError) as error:
            mistakes = {ANSWER: [grades.falsehood(str(error))]}
        at = observed["steps"][0][0] - 1 if view.kind == "start" else seen["to"]
        tally.screens.append(Screen(label, at, is_afterwards, view.command(failscope) if view.pipe else "", mistakes))
    print("\n".join(tally.lines()), flush=True)
    return tally


def compare(failscope: str, folder: Path, all_orders: bool = False, accepts: bool = False, only_final: bool = False) -> bool:
    """True if there are recordings, and none is worse than known. `accepts` first rewrites the lists of known mistakes."""
    tallies = {recording: score(failscope, recording, all_orders, only_final) for recording in recordings(folder)}
    if not tallies:
        print(f"no recording in {folder}")
        return False
    if accepts and any(seen.check == ANSWER for tally in tallies.values() for seen in tally.sightings):
        print(f"{KNOWN} is not rewritten, because failscope did not always answer")
    elif accepts:
        write_known(tallies)
    worse = [(recording, key, grade) for recording, tally in tallies.items() for key, grade in worst(tally).items()
             if grade > read_known(recording).get(key, Grade.RIGHT)]
    print()
    for recording, (fault, check), grade in worse:
        if recording.with_name(KNOWN).exists():
            print(f"WORSE than in {KNOWN}: {recording.name}, {fault}: {grade.word}, {check}")
    print("\n".join(totals(list(tallies.values()))))
    return not worse
