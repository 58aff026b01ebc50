import unittest
from collections import Counter
from dataclasses import asdict

from failscope_lab import claims, grades, scoring, stacks, story
from failscope_lab.grades import Grade, Mistake
from failscope_lab.sites import checks, layout, naming, programme, recording, settings
from failscope_lab.tally import Screen, Tally, totals

SITES = {seed: layout.choose(seed) for seed in range(70001, 70401)}


class Layout(unittest.TestCase):
    def test_a_seed_decides_site_and_faults(self) -> None:
        self.assertEqual(layout.choose(70001), SITES[70001])
        self.assertEqual(programme.plan(SITES[70001], 70001), programme.plan(layout.choose(70001), 70001))

    def test_a_stack_without_a_site_has_no_further_service(self) -> None:
        self.assertEqual([stacks.choose_varied(seed).options.others for seed in SITES], [[]] * len(SITES))

    def test_names_are_distinct_and_routes_lead_somewhere(self) -> None:
        for site in SITES.values():
            hosts = [*site.stack.options.services, site.virtual_host]
            self.assertEqual(len(set(hosts)), len(hosts), site)
            self.assertEqual(len(set(site.stack.prefixes.values())), len(hosts) - 1, site)
            self.assertLessEqual({host for route in site.routes.values() for host in route.hosts}, set(hosts))

    def test_every_role_has_neutral_and_realistic_names(self) -> None:
        seen = {(role, service.startswith(tuple(naming.NEUTRAL))) for site in SITES.values() for service, role in site.roles.items()}
        roles = [*layout.FOREIGN_ROLES, "proxy", "pooler", "client", "application", "reader"]
        self.assertEqual(seen, {(role, is_neutral) for role in roles for is_neutral in (False, True)})

    def test_a_pooler_has_a_writer_and_a_reader_has_a_backend(self) -> None:
        for site in SITES.values():
            for pooler in site.named("pooler"):
                self.assertIn(layout.Route((pooler,), stacks.POOLER_PORT), site.write_routes)
            if site.named("reader"):
                self.assertIn(f"bind *:{stacks.READ_PORT}", settings.own_proxy(site))

    def test_without_a_writer_any_proxy_will_do(self) -> None:
        site = next(site for site in SITES.values() if not site.writers and len(site.proxies) == 2 and not site.virtual_host)
        self.assertEqual(site.write_routes, [layout.Route(tuple(site.proxies), stacks.WRITE_PORT)])

    def test_each_backend_is_in_one_proxy_and_a_foreign_proxy_knows_no_member(self) -> None:
        for site in SITES.values():
            own, foreign = settings.own_proxy(site), settings.foreign_proxy(site)
            self.assertNotIn("8008", foreign)
            for backend in site.backends:
                self.assertEqual([f"listen {backend.name}\n" in text for text in (own, foreign)],
                                 [backend.is_in_own_proxy, not backend.is_in_own_proxy])


class Programme(unittest.TestCase):
    def test_about_half_of_the_faults_hit_the_cluster(self) -> None:
        hits = [fault.place in ("primary", "standby", "dcs", "pooler") or fault.place == "proxy" and count == len(site.proxies)
                for seed, site in SITES.items() for fault, count in Counter(programme.plan(site, seed)).items()]
        self.assertAlmostEqual(sum(hits) / len(hits), 0.5, delta=0.05)

    def test_heal_never_ends_another_fault(self) -> None:
        for seed, site in SITES.items():
            faults = [fault for fault in programme.plan(site, seed) if fault.step.startswith(("partition", "freeze"))]
            for first, second in zip(faults, faults[1:]):
                self.assertTrue(first.cure and first.at + first.seconds < second.at, seed)


class Observations(unittest.TestCase):
    def test_the_outages_of_routes_are_united(self) -> None:
        self.assertEqual(recording.united([[5, 9], [1, 6], [2, 3], [12, 13]]), [[1, 9], [12, 13]])

    def test_a_probe_that_waits_longer_than_the_writers_adds_no_outage(self) -> None:
        probes = {"a:5000": [[20, 35], [70, 80]], "b:5000": [[50, 60]]}
        self.assertEqual(recording.write_outages(probes, [("a:5000", [[49, 61], [69, 75]]), ("b:5000", [[50, 62]])]), [[50, 60], [70, 75]])
        self.assertEqual(recording.write_outages({"a,b:5000": [[20, 35]]}, []), [[20, 35]])

    def test_a_ledger_has_gaps_up_to_the_cut(self) -> None:
        self.assertEqual(recording.gaps([1, 2, 7, 8, 30], 20, 2), [[2, 7], [8, 20]])


def at(second: int) -> str:
    return f"1970-01-01T00:{second // 60:02d}:{second % 60:02d}.000Z"


def observed(*steps: tuple[int, str], outages: list | None = None) -> dict:
    """Of a whole cluster with the proxies lb1 and lb2, the reader `bi`, and the foreign service `postgres`."""
    stack = asdict(stacks.choose(1))
    stack["options"] |= {"members": ["a", "b"], "proxy": "lb1", "pooler": ""}
    stack["prefixes"] |= {"postgres": "postgres-1"}
    stack["proxy"]["log"] = "raw"
    own = [list(step) for step in steps if not step[1].startswith("start") and "postgres" not in step[1]]
    run = {"to": 100, "steps": list(map(list, steps)), "stack": stack, "outages": outages or [], "client_gaps": [], "unmended": bool(own),
           "servers": {"a": [[0, "primary"]], "b": [[0, "standby"]]}, "receivers": {"a": [[0, None]], "b": [[0, "streaming"]]},
           "writer_gaps": [outages or []], "site": {"foreign": ["postgres"], "proxies": ["lb1", "lb2"], "own_faults": own}}
    return run | {"lost_proxies": [[*span, proxy] for proxy in ("lb1", "lb2") for span in story.stops(run, proxy)]}


def report(first: int, last: int, severity: str = "critical", has_outage: bool = True) -> dict:
    window = {"from": at(first), "to": at(last), "min_s": 0, "max_s": last - first}
    return {"incidents": [{"title": "T", "started_at": at(first), "ended_at": at(last), "severity": severity,
                           "impact": {"write_outage": window if has_outage else None, "other_write_outages": []}}]}


def right_verdicts(run: dict, order: str = "mixed", lost: dict | None = None) -> list[str]:
    logged = checks.without_unlogged_losses(run, order, lost or {})
    return [status for status in ("healthy", "degraded", "outage")
            if not any(claims.wrong_verdict({"verdict": {"status": status, "headline": ""}}, run, logged))]


class Checks(unittest.TestCase):
    def test_the_fault_of_a_neighbour_leaves_the_cluster_healthy(self) -> None:
        self.assertEqual(right_verdicts(observed((20, "kill postgres"))), ["healthy"])

    def test_one_lost_proxy_is_a_warning_unless_a_writer_fails(self) -> None:
        self.assertEqual(right_verdicts(observed((20, "stop lb2"))), ["degraded"])
        self.assertEqual(right_verdicts(observed((20, "stop lb2"), outages=[[20, 100]])), ["outage"])
        self.assertIn("healthy", right_verdicts(observed((20, "stop lb2"), (50, "start lb2"))))

    def test_a_loss_without_a_line_need_not_be_told(self) -> None:
        self.assertEqual(right_verdicts(observed((20, "kill lb2"))), ["healthy", "degraded"])
        self.assertEqual(right_verdicts(observed((20, "kill lb2")), "follow"), ["degraded"])
        self.assertEqual(right_verdicts(observed((20, "stop lb2")), lost={"lb2": 30}), ["healthy", "degraded"])

    def test_an_incident_needs_a_fault_of_the_cluster(self) -> None:
        run = observed((20, "kill postgres"), (60, "kill b"))
        self.assertEqual([any(checks.foreign_incidents(report(first, 70), run)) for first in (20, 60)], [True, False])

    def test_no_step_is_for_a_neighbour(self) -> None:
        for command, is_false in [("docker start postgres-1", True), ("docker compose up -d a postgres", True),
                                  ("docker start a && docker exec a psql -U postgres", False)]:
            plan = [{"code": "start", "member": None, "commands": [command]}]
            self.assertEqual(any(checks.foreign_steps({"plan": plan}, observed())), is_false, command)

    def test_a_spare_proxy_or_a_reader_causes_no_outage(self) -> None:
        for step in ("stop lb2", "partition bi lb1 lb2"):
            reports = [report(20, 50), report(20, 50, has_outage=False), report(20, 50, "warning", has_outage=False), report(20, 21)]
            self.assertEqual([any(checks.false_alarms(told, observed((20, step)))) for told in reports], [True, True, False, False])
        self.assertFalse(any(checks.false_alarms(report(20, 50), observed((20, "stop lb2"), outages=[[20, 50]]))))

    def test_a_moving_address_is_an_outage_only_while_writes_fail(self) -> None:
        run = observed((20, "kill lb1"), (60, "start lb1"), outages=[[20, 24]]) | {"client_gaps": [[20, 24]]}
        self.assertEqual([any(claims.wrong_outages(report(20, last), run, True)) for last in (24, 60)], [False, True])

    def test_a_client_does_not_time_the_outage_of_another_route(self) -> None:
        run = observed((20, "kill lb2"), outages=[[20, 50]])
        self.assertFalse(any(claims.wrong_outages(report(15, 55), run, True)))

    def test_a_stream_of_neighbours_alone_is_not_scored(self) -> None:
        run = observed()
        run["stack"]["prefixes"] |= {"lb1": "lb1", "lb2": "lb2"}
        views = [scoring.View("whole", "indirect", scoring.Logs(stream)) for stream in (b"postgres-1 | ready\n", b"lb2 | UP\n")]
        self.assertEqual([scoring.shows_cluster(view, run) for view in views], [False, True])

    def test_the_last_line_counts_only_final_reports(self) -> None:
        def site(is_afterwards: bool, mistake: Mistake) -> Tally:
            return Tally([], [Screen("", 0, is_afterwards, "", {"verdict": [mistake]})], is_site=True)

        clear = Mistake(Grade.FALSE_ALL_CLEAR, "text")
        *_, last = totals([site(False, clear), site(True, clear), site(True, grades.omission("text"))])
        self.assertEqual(last, "final reports of 3 sites: 1 correct, 1 with a broken cluster called healthy")
