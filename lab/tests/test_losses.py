"""The comparison of `lab losses` finds wrong answers."""
import unittest

from failscope_lab.losses import cases, judging
from failscope_lab.losses.difference import Contents, Difference, between


class LossesTest(unittest.TestCase):
    def test_odd_seeds_lose_commits(self) -> None:
        self.assertEqual([seed for seed in range(1, 25) if cases.choose(seed, on_loopback=False).loses], list(range(1, 25, 2)))

    def test_the_difference_has_each_transaction_once_and_none_of_the_new_primary(self) -> None:
        old = Contents({"orders": {"a": (1, ""), "b": (2, "")}, "stock": {"c": (2, "sold")}}, {4, 5})
        new = Contents({"orders": {"a": (1, ""), "later": (9, "")}, "stock": {"c": (2, ""), "d": (3, "")}}, {4})
        written = {"public.orders": [("b", 2, "")], "public.stock": [("c", 2, "sold")]}
        self.assertEqual(between(old, new), Difference({2, 3, 5}, {"public.orders": (1, 0, 0), "public.stock": (0, 1, 1)}, written))

    def test_a_count_must_be_exact_and_complete(self) -> None:
        wal = {"member": "pg1", "commits": 0, "complete": True, "tables": []}
        for change in ({}, {"commits": 1}, {"commits": None}, {"complete": False}, {"member": "pg2"}):
            lost = {"verdict": "none", "scope": "all_clients", "wal": wal | change}
            self.assertEqual(len(list(judging.of_count(lost, "pg1", Difference(set(), {}, {})))), len(change))

    def test_the_copy_comes_first_and_only_after_a_loss(self) -> None:
        copy, start = {"code": judging.SALVAGE}, {"code": "restart_member"}
        warning = start | {"risk": "Writes that only db1 has are discarded when it rejoins."}
        plans = [[copy, start], [start, copy], [start], [warning], []]
        self.assertEqual([plan for plan in plans if not any(judging.of_plan(plan, has_loss=True))], [[copy, start]])
        self.assertEqual([plan for plan in plans if not any(judging.of_plan(plan, has_loss=False))], [[start]])
