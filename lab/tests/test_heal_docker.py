import time
import unittest
from functools import partial
from unittest.mock import Mock

from failscope_lab.heal import driver
from failscope_lab.heal.docker_commands import Answer, Command
from failscope_lab.heal.docker_words import Unsupported, parse
from failscope_lab.heal.layout import Layout
from failscope_lab.heal.screen import Step
from failscope_lab.heal.site import Site
from failscope_lab.journal import LIFECYCLE, Line
from failscope_lab.options import Options

LAYOUT = Layout(Options(members=["pg-1", "pg-2", "pg-3"], dcs=["etcd"], pooler="", client=""), "stack",
                {"pg-1": "node1", "pg-2": "node2", "pg-3": "node3"},
                {"pg-1": "pg-1", "pg-2": "pg-2-1", "pg-3": "shop-db", "etcd": "etcd", "haproxy": "haproxy"}, 30)


class StandInTest(unittest.TestCase):
    def docker(self, line: str) -> Answer:
        self.engine = Mock(layout=LAYOUT, status=lambda _: "exited", lines=lambda: [Line(0, "pg-1", LIFECYCLE, "pg-1 exited with code 137")])
        return Command(self.engine, parse(line.split())).answer()

    def test_only_real_names_exist(self) -> None:
        for line in ("stop pg-1", "stop stack-pg-2-1", "stop shop-db", "compose stop pg-3", f"stop {LAYOUT.container_id('etcd')}"):
            self.assertFalse(self.docker(line).errors, line)
        for line in ("stop node1", "stop pg-2", "stop pg-2-1", "stop pg-3", "compose stop pg", "compose stop shop-db", "stop"):
            self.assertTrue(self.docker(line).errors, line)
            self.engine.stop.assert_not_called()

    def test_up_recreates_dependencies_unless_told_otherwise(self) -> None:
        self.docker("compose up -d pg-1")
        self.engine.remove.assert_any_call("etcd")
        self.docker("compose up -d --no-deps pg-1")
        self.engine.remove.assert_not_called()

    def test_options_after_the_container_belong_to_the_program(self) -> None:
        call = parse("compose exec -T -u root pg-1 ls -u".split())
        self.assertEqual((call.value("user"), call.operands), ("root", ["pg-1", "ls", "-u"]))

    def test_inspect_tells_how_a_container_ended(self) -> None:
        self.assertEqual(self.docker("inspect -f {{.State.Status}},{{.State.ExitCode}} pg-1").output, ["exited,137"])

    def test_logs_can_be_limited_to_the_last_seconds(self) -> None:
        engine = Mock(layout=LAYOUT, lines=lambda: [Line(time.time() - age, "pg-1", "stderr", str(age)) for age in (50, 10)])
        self.assertEqual(Command(engine, parse("logs --since 30s pg-1".split())).answer().output, ["10"])
        self.assertEqual(Command(engine, parse("compose logs --since 5s pg-1".split())).answer().output, [])

    def test_the_unknown_fails(self) -> None:
        for line in ("rm pg-1", "exec -T pg-1 ls", "compose start --no-deps pg-1", "inspect -f {{.Mounts}} pg-1"):
            self.assertRaises(Unsupported, self.docker, line)


class MendingTest(unittest.TestCase):
    def left(self, code: str, member: str | None, text: str) -> list[str]:
        site = Mock(layout=LAYOUT, cuts={"pg-1": ["etcd"], "pg-2": ["pg-1", "pg-3"]})
        site.mend_network = partial(Site.mend_network, site)
        driver.mend(site, Step(code, member, text, None, []))
        return list(site.cuts)

    def test_only_the_named_members_cut_is_mended(self) -> None:
        self.assertEqual(self.left("fix_network", "node1", "Mend it."), ["pg-2"])
        self.assertEqual(self.left("fix_network", None, "Mend pg-2's network."), ["pg-1"])

    def test_other_steps_and_names_mend_nothing(self) -> None:
        self.assertEqual(self.left("restart_member", "node1", ""), ["pg-1", "pg-2"])
        self.assertEqual(self.left("fix_network", "node3", "Mend node10 and etcd."), ["pg-1", "pg-2"])
