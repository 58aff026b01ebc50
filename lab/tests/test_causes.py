import unittest

from failscope_lab import causes, scoring

OPTIONS = {"members": ["pg1", "pg2"], "dcs": ["etcd"], "proxy": "lb", "pooler": None}


def is_wrong(code: str, *steps: str) -> bool:
    incident = {"title": "T", "started_at": "1970-01-01T00:01:40Z", "root_cause": {"code": code}}
    observed = {"stack": {"options": OPTIONS}, "steps": [[100 + number, step] for number, step in enumerate(steps)]}
    return any(causes.wrong_causes({"incidents": [incident]}, observed))


class Causes(unittest.TestCase):
    def test_the_cause_must_fit_the_fault(self) -> None:
        self.assertTrue(is_wrong("proxy_restart", "kill pg1", "start pg1"))
        self.assertTrue(is_wrong("host_lost", "ctl pg1 switchover --force"))
        self.assertFalse(is_wrong("proxy_restart", "kill lb", "start lb"))

    def test_an_unknown_cause_is_never_wrong(self) -> None:
        self.assertFalse(is_wrong("unknown", "kill etcd"))

    def test_several_faults_are_not_judged(self) -> None:
        self.assertFalse(is_wrong("proxy_restart", "kill pg1", "kill lb"))

    def test_an_incident_without_a_time_is_left_out_of_the_checks_of_times(self) -> None:
        dated, undated = {"started_at": "1970-01-01T00:01:40Z"}, {"started_at": None}
        self.assertEqual(scoring.with_dated_incidents({"incidents": [undated, dated]})["incidents"], [dated])
