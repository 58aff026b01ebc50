import gzip
import tempfile
import unittest
from pathlib import Path

from failscope_lab.heal import cures, harm, rows, seeds
from failscope_lab.heal.detection import Detection
from failscope_lab.heal.results import Result, Round
from failscope_lab.heal.screen import Step


def step(risk: str | None = None) -> Step:
    return Step("restart_member", "a", f"Start a. {risk or ''}", risk, ["docker start a"])


def seconds(first: int, last: int) -> list[float]:
    return list(range(first, last + 1))


class SeedsTest(unittest.TestCase):
    def test_a_seed_decides_one_to_three_faults(self) -> None:
        self.assertEqual(seeds.faults(7), seeds.faults(7))
        self.assertEqual({len(seeds.faults(seed)) for seed in range(100)}, {1, 2, 3})

    def test_every_fault_occurs_and_rare_ones_only_first(self) -> None:
        plans = [[(fault.kind, fault.place) for fault in seeds.faults(seed)] for seed in range(1000)]
        self.assertEqual({plan[0] for plan in plans}, set(seeds.USUAL | seeds.RARE))
        self.assertEqual({fault for plan in plans for fault in plan[1:]}, set(seeds.USUAL))

    def test_a_noted_seed_keeps_its_faults(self) -> None:
        self.assertEqual([(fault.kind, fault.place) for seed in (91365, 91366) for fault in seeds.faults(seed)],
                         [("permissions", "standby"), ("cut-proxy", "primary"), ("full-disk", "standby"), ("stop", "entrance")])

    def test_later_rounds_have_every_fault_that_the_stack_allows(self) -> None:
        drawn = {(fault.kind, fault.place) for number in range(2000) for fault in seeds.later_faults(1, number, ["pooler"])}
        self.assertEqual(drawn, set(seeds.USUAL | seeds.LATER) - {("kill", "pooler")})

    def test_faults_can_be_named(self) -> None:
        self.assertEqual([fault.place for fault in seeds.named("kill:proxy+freeze-startup:standby")], ["proxy", "standby"])
        self.assertRaises(ValueError, seeds.named, "freeze-startup:proxy")
        for case in cures.CASES:
            self.assertIn(case.fault, seeds.NAMES)

    def test_a_shared_disk_is_never_filled(self) -> None:
        self.assertNotIn("full-disk", {fault.kind for seed in range(500) for fault in seeds.faults(seed, can_fill_disks=False)})


class DetectionTest(unittest.TestCase):
    def test_only_an_alarm_reports_a_fault(self) -> None:
        results = {status: Result(1, rounds=[Round(), Round(detection=Detection(status, 4.2))]) for status in (0, 2, 3, 5, None)}
        self.assertEqual([status for status, result in results.items() if result.has_missed_fault], [0, 5, None])
        self.assertIn("after 4.2 s", str(results[2]))


class HarmTest(unittest.TestCase):
    def test_an_outage_after_a_step_is_harm_even_without_an_end(self) -> None:
        for writes in (seconds(0, 20), seconds(0, 20) + seconds(40, 60)):
            [damage] = harm.judge([(20.4, step())], 60, writes, [], 0)
            self.assertEqual((damage.kind, damage.announced_by), ("outage", None))

    def test_what_began_before_the_step_is_not_its_fault(self) -> None:
        self.assertEqual(harm.judge([(20, step())], 60, seconds(0, 10) + seconds(40, 60), seconds(15, 30), 0), [])

    def test_a_moment_is_no_damage(self) -> None:
        self.assertEqual(harm.judge([(20, step())], 60, seconds(0, 30) + seconds(33, 60), [25, 25.5], 0), [])

    def test_a_later_step_announces_nothing(self) -> None:
        [damage] = harm.judge([(10, step()), (30, step("Writes stop."))], 60, seconds(0, 20), [], 0)
        self.assertIsNone(damage.announced_by)

    def test_a_risk_announces_only_its_kind(self) -> None:
        found = harm.judge([(10, step("Destroys a's data directory."))], 60, seconds(0, 20), seconds(30, 35), 4)
        self.assertEqual({damage.kind: damage.announced_by for damage in found},
                         {"outage": None, "two primaries": None, "lost rows": "restart_member a"})

    def test_a_warning_needs_both_screen_and_plan(self) -> None:
        for text, risk, warns in (("This deletes a's data.", "Destroys a's data.", True), ("Rebuild a.", "Destroys a's data.", False),
                                  ("Start a, which is lost.", None, False)):
            self.assertEqual(harm.warns(Step("", "a", text, risk, []), "lost rows"), warns)

    def test_a_denial_announces_nothing(self) -> None:
        for risk in ("That loses nothing.", "No writes are lost.", "It restarts. Never overwrite the copy."):
            self.assertFalse(harm.announces(risk, "lost rows"), risk)

    def test_rows_are_found_in_files_and_archives(self) -> None:
        with tempfile.TemporaryDirectory() as name:
            top = Path(name)
            (top / "data").mkdir()
            (top / "data/wal").write_bytes(b"~ro\0\0w 1~~row 1~")
            (top / "copy.tar.gz").write_bytes(gzip.compress(b"~row 2~"))
            self.assertEqual(rows.in_files(top), {1, 2})
            self.assertEqual(rows.in_files(top, without=("data",)), {2})
