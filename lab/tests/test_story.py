import unittest

from failscope_lab import scoring, story

STACK = {"options": {"pooler": "pgbouncer", "proxy": "lb"}, "names": {"pg1": "a"}, "prefixes": {"pg1": "demo-pg1"},
         "proxy": {"log": "raw", "resolves": False, "servers": {"pg1": "srv1"}}}
CALM = {"to": 100, "stack": STACK, "steps": [], "servers": {"a": [[0, "primary"]]}, "receivers": {}, "unmended": False,
        "outages": [], "client_gaps": [], "client_tail": []}


def report(status: str = "healthy", **parts: list[dict]) -> dict:
    return {"verdict": {"status": status}, "incidents": [], "plan": [], **parts}


class Story(unittest.TestCase):
    def test_no_all_clear_once_the_client_has_logged_a_failure(self) -> None:
        for status, printed_at, is_wrong in [("healthy", 99, True), ("recovered", 99, True), ("outage", 99, False), ("healthy", 95.1, False)]:
            observed = CALM | {"outages": [[95, 100]], "client_gaps": [[95, 100]], "client_tail": [[printed_at, "a line"]]}
            self.assertEqual(any(story.false_all_clear(report(status), observed)), is_wrong)

    def test_no_all_clear_once_a_dead_member_has_missed_a_round(self) -> None:
        runs = [CALM | {"servers": {"a": [[0, "standby"], [at, "down"]]}} for at in (80, 95)]
        self.assertEqual([any(story.false_all_clear(report(), run)) for run in runs], [True, False])

    def test_the_pooler_is_blamed_only_when_it_was_stopped(self) -> None:
        incident = {"kind": "pooler_outage", "title": "T", "started_at": "1970-01-01T00:00:50Z"}
        histories = [[[50, "kill pgbouncer"]], [[50, "kill lb"]], [[5, "stop pgbouncer"], [9, "start pgbouncer"]]]
        for told in (report(incidents=[incident]), report(plan=[{"code": "start_pooler"}])):
            self.assertEqual([any(story.false_pooler_blame(told, CALM | {"steps": steps})) for steps in histories], [False, True, True])

    def test_a_harmless_line_is_no_cause_and_no_first_step_of_an_outage(self) -> None:
        screens = [f"OUTAGE\n\n{label}  HAProxy cannot reach a log\n       target" for label in ("Cause", "Also")]
        self.assertEqual([any(story.harmless_blame(screen, report())) for screen in screens], [True, False])
        plan = [{"summary": "Make the syslog daemon listen"}]
        self.assertEqual([any(story.harmless_blame("", report(status, plan=plan))) for status in ("outage", "healthy")], [True, False])

    def test_the_proxy_misses_only_a_member_that_was_gone_at_its_start(self) -> None:
        runs = [CALM | {"steps": [[10, "kill pg1"], [at, "start lb"], [30, "start pg1"]]} for at in (20, 40)]
        self.assertEqual([any(story.false_unseen("has not seen\n  a come back", report(), run)) for run in runs], [False, True])

    def test_a_failover_must_be_told_once_the_proxy_had_time_to_see_it(self) -> None:
        runs = [CALM | {"servers": {"a": [[0, "primary"]], "b": [[0, "standby"], [at, "primary"]]}} for at in (80, 95)]
        self.assertEqual([any(story.missed_failovers(report(), run)) for run in runs], [True, False])

    def test_an_outage_is_excused_only_if_no_line_can_show_it(self) -> None:
        for step, began, order, has_client, is_excused in [
                ("kill pgbouncer", 50, "mixed", False, True), ("kill pgbouncer", 50, "mixed", True, False),
                ("kill pgbouncer", 50, "follow", False, False), ("kill pgbouncer", 30, "mixed", False, False),
                ("stop pgbouncer", 50, "mixed", False, False), ("kill lb", 50, "mixed", False, False)]:
            run = CALM | {"stack": STACK | {"client": "pgbench"}, "steps": [[50, step]], "outages": [[began, 100]]}
            self.assertEqual(story.without_unlogged_outages(run, order, has_client)["outages"], [] if is_excused else run["outages"])

    def test_a_proxy_without_a_log_stops_as_silently_as_it_is_killed(self) -> None:
        for log, outages in (("none", []), ("raw", [[50, 100]])):
            run = CALM | {"stack": STACK | {"client": "", "proxy": {"log": log}}, "steps": [[50, "stop lb"]], "outages": [[50, 100]]}
            self.assertEqual(story.without_unlogged_outages(run, "mixed", False)["outages"], outages)

    def test_a_killed_proxy_does_not_excuse_the_time_without_a_primary(self) -> None:
        for changes, end in [([[0, "standby"], [70, "primary"], [90, "primary"]], 70), ([[0, "primary"], [60, "down"]], 100)]:
            self.assertEqual(story.logged_part([50, 100], [(50, 100)], CALM | {"servers": {"a": changes}}), [50, end])

    def test_without_patroni_a_member_may_have_another_name(self) -> None:
        self.assertEqual(scoring.with_patroni_names({"names": ["srv1", "demo-pg1", "app"]}, STACK), {"names": ["a", "a", "app"]})
