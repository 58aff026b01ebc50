import unittest

from failscope_lab import chaos, claims, grades

OBSERVED = {"to": 100, "servers": {"a": [[0, "primary"], [20, "down"]], "b": [[0, "standby"], [30, "primary"]]},
            "outages": [[20, 30]], "two_primaries": [], "lost_rows": [7]}


def at(second):
    return f"1970-01-01T00:00:{second:02d}.000Z"


class ChaosTest(unittest.TestCase):
    def test_a_seed_decides_the_plan(self):
        self.assertEqual(chaos.plan(1, 30, False), chaos.plan(1, 30, False))
        self.assertNotEqual(chaos.plan(1, 30, False), chaos.plan(2, 30, False))

    def test_a_plan_can_have_exactly_one_fault(self) -> None:
        self.assertEqual({len(chaos.plan(seed, 30, one_fault=True)) for seed in range(100)}, {1})

    def test_an_outage_at_a_cut_counts_from_its_first_failure(self) -> None:
        writes = [{"t": 1, "key": "ok", "value": {"by": "a"}}, {"t": 1.1, "key": "failed", "value": {"error": "closed"}}]
        self.assertEqual([chaos.probe_outages(writes, end) for end in (1.2, 9)], [[[1, 1.2]], [[1, 9]]])
        self.assertEqual(chaos.probe_outages(writes[:1], 1.2), [])

    def test_a_span_that_outlasts_its_server_is_false(self):
        track = {"subject": "server", "member": "a", "spans": [{"from": at(0), "to": at(30), "value": "primary"}]}
        self.assertEqual(list(claims.judged_seconds({"clusters": [{"tracks": [track]}]}, OBSERVED)).count(False), 8)

    def test_each_false_claim_is_named(self):
        outage = {"from": at(0), "to": at(30), "min_s": 30, "observed_by": "server"}
        incident = {"title": "T", "started_at": at(20), "ended_at": None, "new_primary": "b",
                    "remediation": [{"code": "reinit_member", "member": "b"}],
                    "impact": {"lost_writes": {"verdict": "none"}, "dual_primary": "proven", "write_outage": outage}}
        report = {"verdict": {"status": "outage"}, "cluster": {"primary_at_end": "a"}, "incidents": [incident]}
        self.assertEqual([mistake.text for mistake in claims.false_claims(report, OBSERVED)], [
            "an outage at the end, while writes worked", "a is not the primary at the end", "no loss, but 1 rows are missing",
            "T: two primaries are proven, but there was one", "T: at least 30 s without writes, but it were 10 s",
            "reinit_member for the only primary"])


class Checks(unittest.TestCase):
    RUN = OBSERVED | {"steps": [[20, "kill a"]], "client": "app", "client_gaps": [[20, 36]], "unmended": True,
                      "receivers": {"a": [[0, None]], "b": [[0, "streaming"], [20, None]]}}

    def report(self, first: int = 20, last: int | None = 30, least: int = 9, most: int | None = None, new: str | None = "b") -> dict:
        window = {"from": at(first), "to": last and at(last), "min_s": least, "max_s": most}
        return {"incidents": [{"title": "T", "started_at": window["from"], "ended_at": window["to"], "old_primary": "a", "new_primary": new,
                               "impact": {"write_outage": window, "other_write_outages": []}}]}

    def test_a_timed_outage_has_the_ends_of_probe_or_client(self) -> None:
        self.assertEqual([any(claims.wrong_outages(self.report(last=last), self.RUN, True)) for last in (30, 36, 33, None)],
                         [False, False, True, True])

    def test_other_outages_need_bounds_that_hold(self) -> None:
        self.assertFalse(any(claims.wrong_outages(self.report(10, 40, least=2, most=30), self.RUN, False)))
        for report in (self.report(least=20), self.report(least=1, most=5), self.report(last=None), self.report(45, 55)):
            self.assertTrue(any(claims.wrong_outages(report, self.RUN, False)), report)

    def test_an_outage_must_be_told(self) -> None:
        self.assertEqual([any(claims.missed_outages(report, self.RUN, False)) for report in (self.report(), self.report(45, 55))], [False, True])

    def test_a_change_of_primary_must_be_told(self) -> None:
        self.assertEqual([any(claims.wrong_changes(self.report(new=new), self.RUN)) for new in ("b", "c", None)], [False, True, True])

    def test_an_interruption_does_not_stand_for_later_failovers(self) -> None:
        servers = {"a": [[0, "primary"], [20, "standby"], [50, "primary"]], "b": [[0, "standby"], [30, "primary"], [45, "down"]]}
        (interruption,), (there,), (back,) = (self.report(first, first + 10, new=new)["incidents"] for first, new in [(5, "a"), (20, "b"), (45, "a")])
        stories = [[interruption, there, back | {"old_primary": "b"}], [interruption]]
        self.assertEqual([any(claims.wrong_changes({"incidents": told}, self.RUN | {"servers": servers})) for told in stories], [False, True])

    def test_a_primary_that_wakes_is_not_promoted(self) -> None:
        servers = {"a": [[0, "primary"], [20, "unresponsive"], [40, "primary"]], "b": [[0, "standby"], [30, "primary"]]}
        self.assertEqual(claims.leaders({"servers": servers}), ["a", "b"])

    def test_an_incident_before_the_fault_or_told_twice_is_invented(self) -> None:
        reports = [self.report(), self.report(2, 8), {"incidents": self.report()["incidents"] * 2}]
        self.assertEqual([any(claims.invented_incidents(report, self.RUN)) for report in reports], [False, True, True])

    def test_two_outages_in_quick_succession_may_be_two_incidents(self) -> None:
        report = {"incidents": self.report()["incidents"] + self.report(32, 40)["incidents"]}
        runs = [self.RUN | {"steps": [[20, "kill a"], [32, "kill lb"]], "outages": gaps} for gaps in ([[20, 30], [32, 40]], [[20, 40]])]
        self.assertEqual([any(claims.invented_incidents(report, run)) for run in runs], [False, True])

    def test_a_cluster_without_its_standby_is_degraded(self) -> None:
        for status in ("healthy", "recovered", "degraded", "outage", "unknown"):
            self.assertEqual(any(claims.wrong_verdict({"verdict": {"status": status, "headline": ""}}, self.RUN)), status != "degraded")

    def test_a_verdict_is_open_only_if_it_says_less(self) -> None:
        failing = self.RUN | {"outages": [[20, 100]]}
        for status, run, word in [("outage", failing, "right"), ("unknown", failing, "open"), ("degraded", failing, "open"),
                                  ("recovered", failing, "false all-clear"), ("outage", self.RUN, "false")]:
            mistakes = list(claims.wrong_verdict({"verdict": {"status": status, "headline": ""}}, run))
            self.assertEqual(grades.of_check(mistakes).word, word, status)
        report = {"verdict": {"status": "degraded", "headline": "Writes work, but a is down."}}
        self.assertEqual(grades.of_check(list(claims.wrong_verdict(report, failing))).word, "false")

    def test_an_unnamed_primary_is_open_and_a_wrong_one_is_false(self) -> None:
        for old, new, word in [("a", None, "open"), (None, "b", "open"), (None, "c", "false"), ("b", "a", "false")]:
            (incident,) = self.report(new=new)["incidents"]
            mistakes = list(claims.wrong_changes({"incidents": [incident | {"old_primary": old}]}, self.RUN))
            self.assertEqual(grades.of_check(mistakes).word, word, (old, new))

    def test_a_client_is_no_member_and_no_clock_is_off(self) -> None:
        report = {"cluster": {"members": [{"name": name} for name in ("a", "b", "app")]},
                  "input": {"sources": [{"name": "app", "member": "app", "clock": {"offset_s": 7}}]}}
        self.assertEqual([mistake.text for mistake in (*claims.false_members(report, self.RUN), *claims.false_clocks(report))],
                         ["app is no member's name", "the client is taken for the member app", "the clock of app is corrected by 7 s"])

    def test_a_start_is_healthy_and_has_no_incident(self) -> None:
        calm = {"verdict": {"status": "healthy"}, "incidents": [], "findings": [], "remediation": []}
        reports = [calm, calm | self.report(), calm | {"verdict": {"status": "unknown", "headline": ""}}]
        self.assertEqual([any(claims.problems_of_start(report)) for report in reports], [False, True, True])
