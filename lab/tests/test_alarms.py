import unittest

from failscope_lab.alarms import judging
from failscope_lab.alarms.judging import Alert, Episode

EPISODES = [Episode("archive", made=100, repaired=200, left=300)]
OPENED, CLOSED = Alert(130, "opened", "a", "Archiving fails"), Alert(260, "closed", "a")


class JudgingTests(unittest.TestCase):
    def test_one_alert_and_its_end_hold(self):
        self.assertTrue(judging.holds(EPISODES, [OPENED, CLOSED]))
        self.assertIn("| archive | 30 s | 60 s | 0 | Archiving fails |", judging.table(EPISODES, [OPENED, CLOSED]))

    def test_noise_alone_must_be_silent(self):
        self.assertTrue(judging.holds([], []))
        self.assertFalse(judging.holds([], [OPENED]))
        self.assertIn("EXTRA in noise: opened a", judging.table([], [OPENED]))

    def test_anything_else_fails(self):
        cases = {
            "silence": [],
            "no end": [OPENED],
            "alert before the trouble": [Alert(90, "opened", "a"), CLOSED],
            "alert after the repair": [Alert(210, "opened", "a"), CLOSED],
            "end before the repair": [OPENED, Alert(190, "closed", "a")],
            "late end": [OPENED, Alert(310, "closed", "a")],
            "end of another incident": [OPENED, Alert(260, "closed", "b")],
            "withdrawal": [OPENED, Alert(260, "withdrawn", "a")],
            "revision": [OPENED, Alert(150, "revised", "a"), CLOSED],
            "second alert": [OPENED, Alert(150, "opened", "b"), CLOSED],
        }
        for name, alerts in cases.items():
            with self.subTest(name):
                self.assertFalse(judging.holds(EPISODES, alerts))
