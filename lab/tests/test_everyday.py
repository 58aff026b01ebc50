import gzip
import tempfile
import unittest
from dataclasses import asdict, replace
from pathlib import Path
from unittest.mock import Mock

from failscope_lab import chaos, claims, everyday, excerpts, retention, scoring, stacks, story
from failscope_lab.journal import Line

STACK = replace(next(stack for stack in map(stacks.choose, range(999)) if stack.client and stack.options.pooler and len(stack.names) == 2),
                client_file=None, order="mixed")
OPTIONS = STACK.options
FIRST, SECOND = OPTIONS.members
A, B = STACK.names.values()
# The primary is stopped and fails over, and later the proxy is stopped.
RUN = {"seed": 1, "stack": asdict(STACK), "from": 0, "to": 300, "lost_rows": [19.0], "client_gaps": [[20, 40], [100, 130]],
       "steps": [[20, f"stop {FIRST}"], [50, f"start {FIRST}"], [100, f"stop {OPTIONS.proxy}"], [128, f"start {OPTIONS.proxy}"]],
       "servers": {A: [[0, "primary"], [21, "down"], [52, "standby"]], B: [[0, "standby"], [38, "primary"]]},
       "outages": [[20, 40], [100, 130]]}
SILENCE: dict = {"incidents": []}


def instant(second: int) -> str:
    return f"1970-01-01T00:{second // 60:02}:{second % 60:02}Z"


def told(first: int, last: int, old: str | None = A, new: str = B) -> dict:
    window = {"from": instant(first), "to": instant(last), "min_s": last - first, "max_s": last - first}
    return {"incidents": [{"started_at": window["from"], "ended_at": window["to"], "old_primary": old, "new_primary": new,
                           "impact": {"write_outage": window, "other_write_outages": []}}]}


class Operations(unittest.TestCase):
    def performed(self, name: str, stack: stacks.Stack = STACK, has_dependencies: bool = False) -> tuple[Mock, int]:
        lab = Mock(stack=stack, options=stack.options, operations=[], primaries=lambda: [FIRST], replicas=lambda: [SECOND])
        operator = everyday.Operator(lab, 1, chaos.FIRST_LOOK)
        operator.has_dependencies = has_dependencies
        return lab, len(list(operator.perform(everyday.Operation(*name.split(":"), 30))))

    def test_a_seed_draws_three_operations_and_all_occur(self) -> None:
        plans = [list(map(str, everyday.plan(seed, []))) for seed in range(100)]
        self.assertEqual(({len(set(plan)) for plan in plans}, set(sum(plans, []))), ({3}, set(everyday.NAMES)))
        self.assertEqual(everyday.plan(7, []), everyday.plan(7, []))

    def test_what_is_stopped_is_started_again(self) -> None:
        for name in everyday.NAMES:
            lab, cuts = self.performed(name)
            stopped = [f"start {service}" for call in lab.halt_together.call_args_list for service in call.args[0]]
            self.assertTrue(stopped, name)
            self.assertCountEqual(stopped, [call.args[0] for call in lab.perform.call_args_list], name)
            self.assertEqual(cuts, 2 * name.startswith(("stop", "kill")), name)
            self.assertEqual(lab.remove.called, name.startswith(("recreate", "down")), name)

    def test_only_down_ends_the_client_and_only_as_a_service(self) -> None:
        for name, file, ends in (("stop:stack", None, False), ("down:stack", None, True), ("down:stack", "run.log", False)):
            lab, _ = self.performed(name, replace(STACK, client_file=file))
            self.assertEqual(OPTIONS.client in lab.halt_together.call_args.args[0], ends)

    def test_with_dependencies_the_dcs_stops_last(self) -> None:
        lab, _ = self.performed("stop:stack", has_dependencies=True)
        self.assertEqual([call.args[0] for call in lab.halt_together.call_args_list if call.args[0]],
                         [[OPTIONS.pooler], [OPTIONS.proxy], OPTIONS.members, OPTIONS.dcs])


class LostLines(unittest.TestCase):
    def test_following_keeps_the_lines_of_a_recreated_container_but_not_those_before_down(self) -> None:
        observed = {"removals": [[5, "a", "down"], [9, "a", "recreate"], [9, "b", "recreate"]]}
        self.assertEqual([retention.removed(observed, order) for order in ("mixed", "follow")], [{"a": 9, "b": 9}, {"a": 5}])

    def test_log_files_go_only_with_the_volumes(self) -> None:
        observed = RUN | {"removals": [[5, FIRST, "down-volumes"], [9, FIRST, "down"], [9, "lb", "down"]]}
        self.assertEqual(retention.with_patroni_files(observed, retention.removed(observed, "mixed")), {FIRST: 5, "lb": 9})

    def test_an_outage_is_demanded_while_the_lines_about_it_are_held(self) -> None:
        for lost, is_timed, demanded in (({}, False, [20, 100]), ({OPTIONS.proxy: 200}, False, [20]), ({FIRST: 200}, False, [100]),
                                         ({OPTIONS.dcs[0]: 200}, False, [20, 100]), ({OPTIONS.proxy: 200}, True, [20, 100]),
                                         ({OPTIONS.proxy: 200, OPTIONS.client: 200}, True, [20]),
                                         (dict.fromkeys(OPTIONS.services, 60), False, [100])):
            missed = claims.missed_outages(SILENCE, retention.applied(RUN, lost, is_timed), is_timed)
            self.assertEqual([mistake.at for mistake in missed], demanded, lost)

    def test_an_outage_that_goes_on_is_always_demanded(self) -> None:
        self.assertFalse(retention.is_erased([100, 300], RUN, dict.fromkeys(OPTIONS.services, 200)))

    def test_the_rest_of_an_outage_may_be_told_but_no_more_than_there_was(self) -> None:
        observed = retention.applied(RUN, dict.fromkeys(OPTIONS.services, 120), False)
        self.assertEqual([any(claims.wrong_outages(told(*span), run, False))
                          for span, run in (((122, 130), RUN), ((122, 130), observed), ((122, 190), observed), ((200, 220), observed))],
                         [True, False, True, True])

    def test_a_failover_is_demanded_while_the_new_primary_has_its_lines(self) -> None:
        for lost, is_demanded in (({FIRST: 200}, True), ({SECOND: 200}, False), ({SECOND: 30}, False), ({SECOND: 5}, True)):
            self.assertEqual(any(claims.wrong_changes(SILENCE, retention.applied(RUN, lost, False))), is_demanded, lost)

    def test_lost_lines_excuse_no_wrong_primary(self) -> None:
        observed = retention.applied(RUN, {SECOND: 200}, False)
        self.assertEqual([any(claims.wrong_changes(told(20, 40, *pair), observed)) for pair in ((A, B), (None, B), (B, A))], [False, False, True])

    def test_only_a_client_that_went_on_shows_the_rows_of_a_deleted_cluster(self) -> None:
        observed = RUN | {"removals": [[200, FIRST, "down-volumes"]]}
        self.assertEqual([retention.applied(observed, lost, True)["lost_rows"] for lost in ({FIRST: 200}, {FIRST: 200, OPTIONS.client: 200})],
                         [[19], None])

    def test_nobody_logs_the_kill_of_everything(self) -> None:
        killed = RUN | {"steps": [[9, f"kill {service}"] for service in OPTIONS.services if service != OPTIONS.client]}
        self.assertEqual([story.ends_unlogged(*case) for case in ((killed, "mixed", False), (killed, "follow", False), (killed, "mixed", True),
                                                                  (RUN | {"steps": killed["steps"][:-1]}, "mixed", False))],
                         [True, False, False, False])


class Excerpts(unittest.TestCase):
    LINES = [Line(at, service, "stdout", str(at)) for at in range(300) for service in (FIRST, OPTIONS.client)]

    def test_tail_counts_for_each_container(self) -> None:
        lines = [Line(0, "quiet", "stdout", ""), *self.LINES]
        self.assertEqual([line.at for line in retention.held(lines, excerpts.beyond_tail(lines, 2))], [0, 298, 298, 299, 299])

    def test_each_is_a_view_and_spares_the_clients_file(self) -> None:
        folder, stack = Path(self.enterContext(tempfile.TemporaryDirectory())), replace(STACK, client_file="run.log", order="follow")
        observed = RUN | {"stack": asdict(stack)}
        observed["excerpts"] = chaos.save_excerpts(self.LINES, stack, observed, folder)
        tail, since = scoring.excerpts(folder, observed)
        self.assertEqual((tail.name, tail.order), (f"--tail {len(tail.logs.stream.splitlines())}", "mixed"))
        self.assertIn(b"| 100\n", since.logs.stream)
        self.assertEqual((len((folder / "since/run.log").read_text().splitlines()), OPTIONS.client in since.lost), (300, False))

    def test_a_saved_log_lacks_the_lines_of_a_removed_container(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        chaos.save_logs(self.LINES, STACK, 1, folder, {"removals": [[99, FIRST, "recreate"]]})
        self.assertEqual([len(gzip.decompress((folder / name).read_bytes()).splitlines()) for name in ("compose.log.gz", "orders/follow.log.gz")],
                         [500, 600])
