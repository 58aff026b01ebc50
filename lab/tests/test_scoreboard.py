import io
import json
import subprocess
import tarfile
import tempfile
import unittest
from contextlib import redirect_stdout
from dataclasses import asdict, replace
from pathlib import Path
from unittest.mock import patch

from failscope_lab import archives, chaos, scoreboard, scoring, stacks
from failscope_lab.grades import Grade, Mistake
from failscope_lab.journal import Line

STACK = next(stack for stack in map(stacks.choose, range(100)) if stack.client and not stack.client_file)


def record(folder: Path, stack: stacks.Stack = STACK) -> dict:
    """Writes a recording with one cut, and returns its observations."""
    lines = [Line(0, stack.options.client, "stdout", "wrote"), Line(0, stack.options.proxy, "stdout", "UP")]
    observed = {"stack": asdict(stack), "client": stack.prefixes[stack.options.client], "client_tail": [[0, "wrote"]],
                "steps": [[1, "kill a"]], "to": 9}
    chaos.save_logs(lines, stack, 1, folder / "start")
    for place in (folder, folder / "cuts/01"):
        chaos.save_logs(lines, stack, 1, place)
        chaos.write(place / "observed.json", json.dumps(observed))
    return observed


class Scoreboard(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(patch.object(scoreboard, "UNPACKED", self.folder / "unpacked"))
        self.output = self.enterContext(redirect_stdout(io.StringIO()))
        self.plain, self.packed = self.folder / "plain/1", self.folder / "packed"
        record(self.plain)
        self.archive = archives.pack(self.plain, self.packed / "varied")

    def passes(self, folder: Path, accepts: bool = False, **checks: Grade) -> bool:
        with patch.object(scoring, "judge", return_value={check: [Mistake(grade, "text")] for check, grade in checks.items()}):
            return scoreboard.compare("failscope", folder, accepts=accepts)

    def test_the_last_line_counts_recordings(self) -> None:
        self.passes(self.plain, primaries=Grade.OPEN, verdict=Grade.FALSE_ALL_CLEAR)
        self.assertEqual(self.output.getvalue().splitlines()[-3:], [
            "false all-clear: verdict 1", "open: primaries 1", "1 recording, 0 never false, 0 right afterwards, 1 with a false all-clear"])

    def test_a_known_mistake_excuses_none_at_another_fault(self) -> None:
        for at, accepts, passes in ((5, True, True), (6, False, True), (-5, False, False)):
            with patch.object(scoring, "judge", return_value={"tracks": [Mistake(Grade.FALSE, "text", at)]}):
                self.assertEqual(scoreboard.compare("failscope", self.packed, accepts=accepts), passes)

    def test_a_packed_recording_may_improve_but_not_get_worse(self) -> None:
        self.assertFalse(self.passes(self.packed, verdict=Grade.OPEN))
        for known in Grade:
            self.assertTrue(self.passes(self.packed, accepts=True, verdict=known))
            self.assertEqual([self.passes(self.packed, verdict=grade) for grade in Grade], [grade <= known for grade in Grade])

    def test_a_known_mistake_excuses_no_other_check(self) -> None:
        self.passes(self.packed, accepts=True, verdict=Grade.FALSE)
        self.assertFalse(self.passes(self.packed, primaries=Grade.OPEN))

    def test_other_recordings_must_be_right(self) -> None:
        self.assertTrue(self.passes(self.plain))
        self.assertFalse(self.passes(self.plain, accepts=True, verdict=Grade.OPEN))

    def test_a_crash_is_never_accepted(self) -> None:
        self.assertFalse(scoreboard.compare("false", self.packed, accepts=True))
        self.assertFalse(self.archive.with_name(scoreboard.KNOWN).exists())

    def test_a_folder_without_recordings_fails(self) -> None:
        self.assertFalse(self.passes(self.folder / "missing"))

    def test_packing_loses_only_the_other_orders(self) -> None:
        before, after = ({path.relative_to(folder): path.read_bytes() for path in folder.rglob("*.*")}
                         for folder in (self.plain, archives.unpack(self.archive, self.folder)))
        self.assertEqual(after, {path: content for path, content in before.items() if "orders" not in path.parts})

    def test_an_archive_writes_only_into_its_folder(self) -> None:
        with tarfile.open(self.archive, "w:xz") as archive:
            archive.addfile(tarfile.TarInfo("../outside"))
        self.assertRaises(ValueError, archives.unpack, self.archive, self.folder)

    def test_each_cut_has_a_view_without_the_client_that_its_command_reproduces(self) -> None:
        for stack in (STACK, replace(STACK, client_file="run.log")):
            *_, (_, view, seen) = scoring.cases(self.plain, record(self.plain, stack), False)
            self.assertEqual((view.name, view.logs.inputs, view.is_timed, seen["client_tail"]), (scoring.CUT_WITHOUT_CLIENT, ["-"], False, []))
            self.assertEqual([line.split()[-1] for line in view.logs.stream.splitlines()], [b"UP"])
            self.assertEqual(subprocess.check_output(view.pipe, shell=True), view.logs.stream)
