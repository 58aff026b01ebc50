import unittest

from failscope_lab import history
from failscope_lab.grades import Mistake, falsehood, omission
from failscope_lab.tally import Screen, Tally, totals

FAULTS = history.faults({"steps": [[10, "freeze a all"], [20, "kill b"], [20.1, "kill c"], [30, "start b"], [30, "start c"],
                                   [35, "ctl b switchover"], [40, "thaw a"]]})


def tally(*cuts: tuple[float, list[Mistake]]) -> Tally:
    return Tally(FAULTS, [Screen(f"cut {at}", at, at == 99, "", {"check": mistakes}) for at, mistakes in cuts])


class History(unittest.TestCase):
    def test_the_latest_fault_that_is_not_repaired_is_in_force(self) -> None:
        self.assertEqual([history.in_force(FAULTS, at).name for at in (5, 15, 25, 32, 35, 50)],
                         ["before the first fault", "1. freeze a all", "2. kill b and 1 more", "1. freeze a all", "3. ctl b switchover",
                          "1. freeze a all"])

    def test_operations_stand_for_their_steps(self) -> None:
        faults = history.faults({"operations": [[10, "stop:stack"], [90, "stop:stack"]], "steps": []})
        self.assertEqual([history.in_force(faults, at).name for at in (80, 95)], ["1. stop:stack", "2. stop:stack"])


class Counting(unittest.TestCase):
    def test_two_missed_outages_are_two_however_many_cuts_repeat_them(self) -> None:
        first, second = omission("9 s are not told", 9.9), omission("9 s are not told", 19.9)
        found = tally((99, [first, second]), (15, [first]), (25, [first, second])).distinct
        self.assertEqual([(same[0].fault.at, same[0].screen.label, len(same)) for same in found], [(10, "cut 15", 3), (20, "cut 25", 2)])

    def test_a_wrong_state_counts_again_only_in_other_words(self) -> None:
        for later, count in (("degraded for 15 s", 1), ("outage", 2)):
            self.assertEqual(len(tally((15, [falsehood("degraded for 5 s")]), (25, [falsehood(later)])).distinct), count)

    def test_totals_are_of_recordings(self) -> None:
        tallies = [tally((15, [falsehood("a")]), (99, [])), tally((99, [omission("b")])), tally((99, []))]
        self.assertEqual(list(totals(tallies)),
                         ["false: check 1", "open: check 1", "3 recordings, 2 never false, 2 right afterwards, 0 with a false all-clear"])
