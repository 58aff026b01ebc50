import os
import tempfile
import time
import unittest
from functools import partial
from pathlib import Path
from unittest.mock import Mock, patch

from failscope_lab.heal import conditions, driver, screen
from failscope_lab.heal.site import Site

from .test_heal_sites import LAYOUT

CHECK = "failscope check --compose"
MORE = "\nEvidence: --full. Now: failscope\ncheck --compose.\n"


def entry(text: str, *command: str) -> dict:
    return {"code": "reinit_member", "member": "node1", "brief": {"text": text, "command": list(command)}}


def page(*scripts: str, first: str = "Do it.") -> str:
    return "Next\n" + "".join(f"  {number}. {first if number == 1 else 'Go on.'}\n" + "".join(f"       {line}\n" for line in script.splitlines())
                              for number, script in enumerate(scripts, 1)) + MORE


class ScreenTest(unittest.TestCase):
    def test_the_indent_tells_sentences_from_commands(self) -> None:
        text = "Next\n  1. Start\n     etcd. HOST is its host.\n       # on HOST\n       a &&\n       b\n" + MORE
        [shown], differences = screen.steps(text, [entry("Start the DCS.", "# on HOST", "a &&", "b")])
        self.assertEqual((shown.text, shown.script, shown.member, differences), ("Start etcd. HOST is its host.", "a &&\nb", "node1", []))

    def test_entries_and_commands_may_stand_once(self) -> None:
        shown, differences = screen.steps(page("a", ""), [entry("Do it.", "a"), entry("Do it.", "a"), entry("Go on.", "a") | {"code": "last"}])
        self.assertEqual(([(one.code, one.script) for one in shown], differences), ([("reinit_member", "a"), ("last", "")], []))

    def test_the_same_step_for_another_member_has_the_same_conditions(self) -> None:
        text = "Next\n  1. Start node1 when a leads.\n       b\n  2. Do the same for node2, with the same conditions and risk.\n       c\n" + MORE
        shown, differences = screen.steps(text, [entry("Start node1 when a leads.", "b"), entry("Start node2 when a leads.", "c") | {"member": "node2"}])
        self.assertEqual((shown[1].member, shown[1].text, differences), ("node2", "Start node2 when a leads.", []))

    def test_only_what_the_screen_shows_counts(self) -> None:
        for text in (page(""), page("# a"), "All is well."):
            shown, differences = screen.steps(text, [entry("Do it.", "a")])
            self.assertEqual(("".join(one.script for one in shown), len(differences)), ("", 1))

    def test_a_step_may_have_several_conditions(self) -> None:
        self.assertEqual(conditions.find("Rebuild a, but only after the copy, and if another member leads, and if it rains."),
                         ["after the copy", "if another member leads", "if it rains"])

    def test_a_risk_is_no_condition(self) -> None:
        self.assertEqual(conditions.find("Rebuild a, if b is still the running leader. If it runs, copy it if writes matter."),
                         ["if b is still the running leader"])

    def test_not_every_word_in_capitals_is_a_placeholder(self) -> None:
        step = screen.Step("", None, "", None, ["ETCDCTL_API=3 PG_BIN/psql -c RESUME $PG_DATA a/PG_VERSION CLUSTER  # on HOST"])
        self.assertEqual(step.placeholders, {"PG_BIN", "CLUSTER"})

    def test_a_cut_is_mended_before_the_check_that_closes_its_step(self) -> None:
        [kept], question = screen.until_check([screen.Step("fix_network", "a", "Mend it.", None, [CHECK])] * 2)
        self.assertEqual((kept.code, kept.script, question), ("fix_network", "", ["check", "--compose"]))


class DriverTest(unittest.TestCase):
    def setUp(self) -> None:
        self.enterContext(patch.object(driver, "PATIENCE", 2))
        self.witness = Mock(roles={"pg-1": "down", "pg-2": "primary"}, primaries=lambda: ["pg-2"])

    def typed(self, *screens: str, pastes: int = 1, only: str | None = None) -> list[str]:
        scratch = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("bin", "check"):
            (scratch / name).mkdir()
        site = self.witness.site = Mock(layout=LAYOUT, scratch=scratch, home=scratch, first_question=None, terminal=[],
                                        environment={"PATH": os.defpath}, status=lambda _: "running", idle=lambda _: time.sleep(0.01))
        site.until = partial(Site.until, site)
        self.driver = driver.Driver(self.witness, "failscope", pastes, only)
        self.driver.read = Mock(side_effect=[(text, screen.steps(text, [])[0], []) for text in screens])
        attempts, self.problems = self.driver.obey(scratch)
        return [attempt.step.script for attempt in attempts if attempt.is_taken]

    def test_the_screen_of_check_replaces_the_remaining_steps(self) -> None:
        for script, typed, referral in ((f": b &&\n{CHECK}", [": b"], "step"), ("false", ["false"], "failure"), (": CLUSTER", [], "placeholder")):
            self.assertEqual(self.typed(page(": a", script, ": c"), page(": d")), [": a", *typed, ": d"])
            self.assertEqual((self.driver.referral, self.driver.question), (referral, ["check", "--compose"]))

    def test_the_hint_of_an_all_clear_is_followed_and_counted_apart(self) -> None:
        for words in ("--compose", "--compose stack", "ssh://db1 ssh://db2 --sudo"):
            self.assertEqual(self.typed(f"Fine. failscope\n  check {words} asks.", page(": d")), [": d"])
            self.assertEqual((self.driver.referral, self.driver.question), ("hint", ["check", *words.split()]))

    def test_steps_that_work_need_no_check(self) -> None:
        self.assertEqual(self.typed(page("mkdir a", ": b"), pastes=2), ["mkdir a", ": b"])
        self.assertEqual((self.driver.question, self.problems), (None, ["unplanned exits with 1 when pasted again"]))

    def test_a_case_may_allow_only_one_source_of_steps(self) -> None:
        for only, question in (("pipe", None), ("check", ["check", "--compose"])):
            self.assertEqual(self.typed(page(": a", CHECK, ": b"), only=only), [": a", ": b"])
            self.assertEqual((self.driver.question, self.driver.referral), (question, None))

    def test_a_failure_that_is_foretold_leads_to_the_next_step(self) -> None:
        self.assertEqual(self.typed(page("false", ": b", first="If it is paused, the command fails.")), ["false", ": b"])

    def test_check_does_not_lead_to_itself(self) -> None:
        self.assertEqual(self.typed(page(CHECK), page(CHECK, ": a", ": CLUSTER", ": b")), [": a"])
        self.assertEqual(self.problems, ["no check fills the placeholders of unplanned"])

    def test_each_question_of_patronictl_is_answered(self) -> None:
        self.typed(page('patronictl() { printf "Sure? [$1]: "; read a; [ "$a" = "$2" ]; }\npatronictl y/N y && patronictl now && patronictl y/N y'))
        self.assertEqual(self.problems, [])

    def test_a_step_needs_its_condition(self) -> None:
        for condition, typed in (("if node2 accepts writes", [": a"]), ("if node1 accepts writes", []), ("when node1 leads again", []),
                                 ("after the copy", []), ("if the moon is full", [])):
            self.assertEqual(self.typed(page(": a", ": b", first=f"Do it only {condition}.")), [*typed, ": b"])
            self.assertEqual(len(self.problems), 1 - len(typed))

    def test_when_is_waited_for(self) -> None:
        answers = iter([[]] * 5)
        self.witness.primaries = lambda: next(answers, ["pg-1"])
        self.assertEqual(self.typed(page(": a", first="When node1 leads again, resume.")), [": a"])
