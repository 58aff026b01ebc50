import tempfile
import unittest
from functools import partial
from pathlib import Path
from unittest.mock import Mock

from failscope_lab.heal import driver
from failscope_lab.heal.container_site import ContainerSite
from failscope_lab.heal.host_site import HostSite
from failscope_lab.heal.layout import Layout
from failscope_lab.heal.screen import Step
from failscope_lab.heal.site import Container, Site
from failscope_lab.heal.stack_site import StackSite, grouped
from failscope_lab.options import Options

LAYOUT = Layout(Options(members=["pg-1", "pg-2", "pg-3"], dcs=["etcd"], pooler="", client=""), "stack",
                {"pg-1": "node1", "pg-2": "node2", "pg-3": "node3"},
                {"pg-1": "pg-1", "pg-2": "pg-2-1", "pg-3": "shop-db", "etcd": "etcd", "haproxy": "haproxy"}, 30)


class SitesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.scratch = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_a_container_has_the_name_that_the_seed_chose(self) -> None:
        for seed in range(30):
            site = StackSite(seed, [], self.scratch)
            for name in site.layout.options.services:
                self.assertEqual(site.service(name).get("container_name", f"stack-{name}-1"), site.layout.container(name))

    def test_the_shell_has_no_variable_for_a_command(self) -> None:
        for kind in (StackSite, ContainerSite, HostSite):
            self.assertEqual(set(kind(1, [], self.scratch).environment), {"HOME", "PATH"})

    def test_without_its_engine_a_site_uses_no_other(self) -> None:
        self.assertRaises(RuntimeError, ContainerSite(1, [], self.scratch).logs)

    def test_a_member_needs_network_alias_and_a_proxy_that_knows_its_address(self) -> None:
        site = ContainerSite(1, [], self.scratch)
        site.proxy_addresses = {"old"}
        for address, name, defects in (("old", "pg1", []), (None, "pg1", ["pg1 is not in its network"]), ("old", "x", ["pg1 lacks its alias"]),
                                       ("new", "pg1", ["the proxy lacks the address of pg1"])):
            site.containers = {"pg1": Container("running", 1, address, (name,))}
            self.assertEqual(site.network_defects(), defects)

    def test_a_cut_awaits_a_stopped_container_at_its_last_address(self) -> None:
        site = ContainerSite(1, [], self.scratch)
        site.cuts, site.cut_ports, site.last_addresses = {"pg1": ["haproxy"]}, {"pg1": None}, {"haproxy": "last"}
        for address_of_pg2, rules in (("other", ["ip saddr last"]), ("last", [])):
            site.containers = {"haproxy": Container("exited"), "pg2": Container("running", 1, address_of_pg2)}
            self.assertEqual(site.dropped_at("pg1"), rules)

    def test_grouping_keeps_each_containers_order(self) -> None:
        self.assertIn(grouped(["a | 2", "b | 1", "a | 1"], 0), (["a | 2", "a | 1", "b | 1"], ["b | 1", "a | 2", "a | 1"]))


class CutTest(unittest.TestCase):
    def test_a_cut_of_one_port_spares_all_else(self) -> None:
        site = Mock(cuts={}, cut_ports={}, address_to_cut=str.upper)
        Site.cut(site, "b", ["a"], port=5432)
        self.assertEqual([Site.dropped_at(site, name) for name in "abc"], [["ip saddr B tcp dport 5432"], ["ip saddr A tcp sport 5432"], []])
        Site.cut(site, "b", ["a"])
        self.assertEqual([Site.dropped_at(site, name) for name in "abc"], [["ip saddr B"], ["ip saddr A"], []])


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
