import json
import random
import tempfile
import unittest
from dataclasses import asdict, replace
from itertools import islice
from pathlib import Path

from clients import neighbour
from failscope_lab import chaos, printing, scoring, stacks
from failscope_lab.cluster import LAB
from failscope_lab.journal import LIFECYCLE, Line
from failscope_lab.options import Options
from failscope_lab.scenario import Scenario
from failscope_lab.stack_lab import without_observer

STACKS = [stacks.choose(seed) for seed in range(1000)]
VARIED = [stacks.choose_varied(stacks.FIRST_VARIED_SEED + offset) for offset in range(1000)]


class Stacks(unittest.TestCase):
    def test_a_seed_decides_the_stack(self) -> None:
        self.assertEqual(stacks.choose(7), STACKS[7])

    def test_shares_are_those_of_public_stacks(self) -> None:
        for share, has in [(20 / 24, lambda stack: stack.pooler == "none"), (8 / 24, lambda stack: stack.server_log == "files"),
                           (13 / 21, lambda stack: stack.proxy.read_backend), (8 / 24, lambda stack: not stack.client)]:
            self.assertAlmostEqual(len(list(filter(has, STACKS))) / len(STACKS), share, delta=0.05)

    def test_every_client_is_chosen_and_has_its_program(self) -> None:
        self.assertEqual({stack.client for stack in VARIED}, {"", *stacks.CLIENTS})
        files = {path.name for path in (LAB / "clients").iterdir()}
        for client in stacks.CLIENTS.values():
            self.assertTrue(files & set(client.command.split()), client)

    def test_every_service_has_a_prefix_of_its_own(self) -> None:
        for stack in STACKS + VARIED:
            self.assertEqual(len(set(stack.prefixes.values())), len(stack.options.services))

    def test_the_proxy_leads_to_each_member_or_its_pooler(self) -> None:
        for stack in STACKS:
            servers = stacks.haproxy_configuration(stack).count(":6432 check" if stack.pooler == "members" else ":5432 check")
            self.assertEqual(servers, len(stack.names) * (2 if stack.proxy.read_backend else 1))


class Variations(unittest.TestCase):
    def test_recorded_seeds_keep_their_stacks_and_faults(self) -> None:
        recordings = [json.loads(path.read_text()) for path in LAB.parent.glob("Tests/Chaos/*/observed.json")]
        recorded = {observed["seed"]: observed["stack"] for observed in recordings if "stack" in observed}
        self.assertTrue(recorded)
        for seed, then in recorded.items():
            stack = stacks.choose_varied(seed)
            self.assertEqual((stack.prefixes, stack.client, stack.server_log, stack.proxy),
                             (then["prefixes"], then["client"], then["server_log"], stacks.Proxy(**then["proxy"])))
        self.assertEqual([stacks.choose_varied(seed) for seed in range(1000)], STACKS)
        self.assertEqual(chaos.repertoire(7, STACKS[7]), chaos.FAULTS)

    def test_each_trait_is_common(self) -> None:
        for trait in ("supervisord", "Patroni log files", "server log data", "tcp-check", "resolvers", "missing-socket", "impatient",
                      "neighbour", "consul"):
            self.assertTrue(250 < sum(trait in str(stack) for stack in VARIED) < 600, trait)

    def test_totals_neighbour_and_consul_leave_the_other_draws_alone(self) -> None:
        for seed, stack in enumerate(VARIED, stacks.FIRST_VARIED_SEED):
            plain = stacks.vary_setup(stacks.choose(seed), random.Random(f"traits {seed}"))
            self.assertIn(stack.client, [plain.client, *stacks.TOTALS_CLIENTS])
            self.assertEqual(len(stack.options.dcs), len(plain.options.dcs))
            with_etcd = stacks.with_services(stack, replace(stack.options, dcs=plain.options.dcs, neighbour=""))
            self.assertEqual(replace(with_etcd, client=plain.client, dcs="etcd", consul_log_level="INFO"), plain)

    def test_patroni_is_drawn_among_the_major_versions_and_changes_nothing_else(self) -> None:
        drawn = [stacks.with_patroni(stack, seed, None) for seed, stack in enumerate(VARIED, stacks.FIRST_VARIED_SEED)]
        for major in "345":
            self.assertAlmostEqual(sum(f"Patroni {major}." in str(stack) for stack in drawn) / len(drawn), 1 / 3, delta=0.05)
        self.assertEqual([stacks.with_patroni(stack, 0, Options.patroni) for stack in drawn], VARIED)

    def test_a_named_version_replaces_that_of_a_scenario(self) -> None:
        own, named = Scenario.load("sync-failover"), Scenario.load("sync-failover", "4.0.11")
        self.assertEqual(own.options.patroni, "3.3.6")
        self.assertEqual(named, replace(own, options=replace(own.options, patroni="4.0.11")))

    def test_every_neighbour_is_chosen_and_sometimes_fails(self) -> None:
        self.assertEqual({stack.options.neighbour for stack in VARIED}, {"", *neighbour.WORDINGS})
        self.assertTrue(30 < list(islice(neighbour.outcomes(random.Random(1)), 1000)).count(False) < 200)

    def test_consul_servers_join_each_other_and_share_the_members(self) -> None:
        stack = next(stack for stack in VARIED if stack.dcs == "consul" and len(stack.options.dcs) == len(stack.names) == 3)
        first, *others = stack.options.dcs
        settings = json.loads(stacks.consul_configuration(stack, first))
        self.assertEqual((settings["bootstrap_expect"], settings["retry_join"]), (3, others))
        self.assertEqual([stacks.consul_of(stack.options, member) for member in stack.names], stack.options.dcs)

    def test_the_proxy_checks_in_one_way(self) -> None:
        for stack in VARIED:
            options = [check for check in ("httpchk", "tcp-check") if f"option {check}" in stacks.haproxy_configuration(stack)]
            self.assertEqual(options, [stack.proxy.check])

    def test_supervisorctl_needs_supervisord(self) -> None:
        for seed, stack in enumerate(VARIED, stacks.FIRST_VARIED_SEED):
            self.assertEqual(any("supervisorctl" in step for step, _, _ in chaos.repertoire(seed, stack)), stack.is_supervised)

    def test_every_tenth_varied_seed_has_ten_faults(self) -> None:
        self.assertEqual([chaos.is_series(seed) for seed in (10, 10_010, 10_011)], [False, True, False])
        self.assertEqual(len(chaos.plan_series(10_010, 30, chaos.FAULTS)), 10)

    def test_only_a_long_fault_gets_an_early_look(self) -> None:
        faults = [chaos.Fault(0, 30, *chaos.FAULTS[0]), chaos.Fault(5, 6, *chaos.FAULTS[0])]
        self.assertEqual(chaos.agenda(faults), [(0, 0, "break"), (5, 1, "break"), (8, 0, "look"), (11, 1, "mend"), (30, 0, "mend")])

    def test_log_files_are_scored_both_left_out_and_given(self) -> None:
        stack = next(stack for stack in VARIED if stack.patroni_log == "files")
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            chaos.save_logs([], stack, 1, folder)
            (folder / "files").mkdir()
            self.assertEqual([(view.kind, view.logs.files) for view in scoring.screens(folder, {"stack": asdict(stack)}, stack.order, "cut")],
                             [("indirect", None), ("whole", folder / "files")])


class Printing(unittest.TestCase):
    def printed(self, order: str) -> list[str]:
        lines = [Line(at, service, "stdout", str(at)) for at in range(50) for service in ("a", "bb")]
        lines.append(Line(50, "a", LIFECYCLE, "a exited with code 137"))
        return printing.compose_log(lines, {"a": "a-1", "bb": "bb-1"}, order, 1).splitlines()

    def test_every_order_keeps_that_of_a_service(self) -> None:
        for order in printing.ORDERS:
            self.assertEqual([int(line.split()[-1]) for line in self.printed(order) if line.startswith("bb-1  | ")], list(range(50)))

    def test_only_grouped_lines_come_service_by_service(self) -> None:
        self.assertEqual([len({line[0] for line in self.printed(order)[:50]}) for order in ("grouped", "mixed")], [1, 2])

    def test_an_exit_is_told_only_while_following(self) -> None:
        self.assertEqual(["a-1 exited with code 137" in self.printed(order) for order in ("follow", "mixed")], [True, False])

    def test_a_timestamp_follows_the_prefix(self) -> None:
        self.assertEqual(self.printed("follow-timestamps")[0], "a-1   | 1970-01-01T00:00:00.000000000Z 0")


class Recording(unittest.TestCase):
    def test_only_the_lines_of_the_observer_go(self) -> None:
        for text in ("[7] <<probe@10.0.0.9>>ERROR:  x", "[7] <<postgres@[local]>>FATAL:  x", "Connect from 10.0.0.1:4711", "db/probe@host"):
            self.assertIsNone(without_observer(text, "10.0.0.1"))
        self.assertEqual(without_observer("[7] <<postgres@10.0.0.9>>ERROR:  x", "10.0.0.1"), "[7] ERROR:  x")
        self.assertIsNotNone(without_observer("Connect from 10.0.0.12:4711", "10.0.0.1"))

    def test_a_client_in_a_file_is_in_no_stream(self) -> None:
        stack = next(stack for stack in STACKS if stack.client_file)
        lines = [Line(0, stack.options.client, "stdout", "wrote"), Line(0, stack.options.proxy, "stdout", "UP")]
        with tempfile.TemporaryDirectory() as folder:
            chaos.save_logs(lines, stack, 1, Path(folder))
            for order in printing.ORDERS:
                logs = scoring.load(Path(folder), asdict(stack), order)
                self.assertEqual((logs.stream.count(b"\n"), logs.beside.read_text()), (1, "wrote\n"))

    def test_only_dated_successes_of_writes_time_an_outage(self) -> None:
        for client, file, order, expected in [
                ("psql-ticks", "f", "mixed", True), ("pgbench", None, "mixed", False), ("pgbench", None, "mixed-timestamps", True),
                ("pgbench", "f", "mixed-timestamps", False), ("pgbench-reads", None, "mixed-timestamps", False),
                ("jdbc-plain", None, "follow", False), ("", None, "follow", False)]:
            self.assertEqual(scoring.is_timed(asdict(replace(STACKS[0], client=client, client_file=file)), order), expected, client)
