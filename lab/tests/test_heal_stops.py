import subprocess
import tempfile
import unittest
from pathlib import Path

from failscope_lab import stacks
from failscope_lab.heal import misfires, seeds, stops, trial
from failscope_lab.heal.driver import Attempt
from failscope_lab.heal.results import Result, Round, Screen
from failscope_lab.heal.screen import Step
from failscope_lab.heal.site import Container
from failscope_lab.heal.stack_site import StackSite

from .test_heal_sites import LAYOUT


def attempt(text: str, status: int | None, did_nothing: bool = False) -> Attempt:
    return Attempt(Step("start", "a", text, None, ["docker start a"]), 0, [status], did_nothing=did_nothing)


class Misfires(unittest.TestCase):
    def test_only_words_about_the_command_excuse_its_failure(self) -> None:
        for text, is_excused in (("Start a. If it is paused, the start fails.", True), ("Docker refuses if it is paused.", True),
                                 ("Start a. Writes fail, and if another member fails, etcd loses its quorum.", False),
                                 ("If it runs, the start changes nothing.", False)):
            self.assertEqual((attempt(text, 1).misfire, attempt(text, 1).dead_end), (None, None) if is_excused else ("start a exits with 1", "failure"))

    def test_nothing_excuses_a_command_that_hangs(self) -> None:
        self.assertEqual(attempt("The command fails.", None).misfire, "start a hangs")

    def test_doing_nothing_must_be_foretold(self) -> None:
        self.assertEqual([attempt(text, 0, did_nothing=True).misfire for text in ("Start a.", "If it runs, this changes nothing.")],
                         ["start a does nothing", None])

    def test_each_command_must_change_one_of_its_containers(self) -> None:
        before = dict.fromkeys(LAYOUT.options.services, Container("running", 1))
        after = before | {"pg-3": Container("running", 2)}
        for script, is_idle in (("docker start etcd", True), ("docker kill shop-db &&\ndocker start shop-db", False), ("docker compose start", False),
                                ("docker start shop-db &&\ndocker start stack-pg-2-1", True), ("docker compose -p stack up --detach etcd", True),
                                ("docker start etcd shop-db", False), ("docker exec etcd supervisorctl start patroni", False), ("docker ps", False)):
            self.assertEqual(misfires.does_nothing(script, LAYOUT, before, after), is_idle, script)

    def test_a_later_line_hides_no_failure(self) -> None:
        for script, status in (("false\ntrue", 1), ("false &&\ntrue", 1), ("false || true", 0), ("true  # a remark", 0)):
            self.assertEqual(subprocess.call(["bash", "-c", misfires.with_any_failure(script)]), status, script)


class Cases(unittest.TestCase):
    def test_their_stack_is_as_described(self) -> None:
        stack = stacks.choose(stops.SEED)
        self.assertEqual((len(stack.names), len(stack.options.dcs), stack.pooler, stack.client, stack.proxy.resolves, stack.order),
                         (3, 1, "before", "", False, "grouped"))
        self.assertEqual(seeds.pastes(stops.SEED), 1)
        self.assertLessEqual({case.fault for case in stops.CASES.values()}, set(seeds.NAMES))

    def test_consul_replaces_etcd(self) -> None:
        scratch = Path(self.enterContext(tempfile.TemporaryDirectory()))
        site = trial.Setup("failscope", scratch, StackSite, 1, [], has_consul=True).site(stops.SEED, [], scratch)
        assert isinstance(site, StackSite)
        services = {name: site.service(name) for name in site.layout.options.services}
        self.assertEqual((site.dcs, services["consul"]["image"]), ("consul", "failscope-lab/consul"))
        self.assertNotIn("ETCD", str(services))

    def test_a_cluster_that_is_whole_in_the_end_hides_no_misfire_or_vain_wait(self) -> None:
        waited = Attempt(Step("start", "b", "", None, []), 0, obstacle="no leader", has_waited_in_vain=True)
        for attempts, broken, count in (([attempt("", 0)], [], 0), ([attempt("", 1)], [], 1), ([waited], [], 1), ([], ["writes fail"], 1)):
            result = Result(1, rounds=[Round(screens=[Screen(attempts, [], [], broken)])])
            self.assertEqual(len(stops.failures(stops.CASES["etcd-pipe"], result)), count)
