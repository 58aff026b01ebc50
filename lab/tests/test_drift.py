import sys
import textwrap
import types
import unittest
from pathlib import Path

# The script has no suffix, so it cannot be imported.
SCRIPT = Path(__file__).resolve().parents[2] / "scripts/drift"
drift = sys.modules["drift"] = types.ModuleType("drift")
drift.__file__ = str(SCRIPT)
exec(compile(SCRIPT.read_text(encoding="utf-8"), SCRIPT, "exec"), vars(drift))


def messages(code, path="patroni/ha.py"):
    return drift.Source({path: textwrap.dedent(code)}).messages()


def logged(code):
    return sorted(f"{message.level}: {message.shape()}" for message in messages(code) if message.level != drift.UNLOGGED)


class Extraction(unittest.TestCase):
    def test_each_method_of_a_logger_has_its_level(self):
        code = "logger.warning('a'); _log.exception('b'); self.logger.fatal('c'); logging.info('d'); parser.error('e')"
        self.assertEqual(logged(code), ["CRITICAL: c", "ERROR: b", "INFO: d", "WARNING: a"])

    def test_a_record_that_is_made_by_hand_counts(self):
        self.assertEqual(logged("logger.makeRecord(name, logging.WARNING, file, 0, '%d lost', (count,), None)"), ["WARNING: {count} lost"])

    def test_each_way_to_format_gives_the_same_text(self):
        for arguments in ["'%s is at 5%%', name", "'%s is at 5%%' % (name,)", "'{0} is at 5%'.format(name)", "'{} is at 5%'.format(name)",
                          "'{who} is at 5%'.format(who=name)", "f'{name!s} is at 5%'", "name + ' is at 5%'"]:
            self.assertEqual(logged(f"logger.error({arguments})"), ["ERROR: {name} is at 5%"], arguments)

    def test_values_are_plausible_and_only_the_first_line_counts(self):
        [message] = messages(r"logger.warning('%s has %d at %s\nmore', member, count, flush_lsn)")
        self.assertEqual(message.lines()[0], "2025-08-10 21:57:43,740 WARNING: pg2 has 2 at 0/3000060")

    def test_a_variable_gives_each_of_its_words(self):
        self.assertEqual(logged("""
            def check(remote):
                where = ''
                if remote:
                    where = 'remote '
                logger.warning('no %sstandby', where)
            """), ["WARNING: no remote standby", "WARNING: no standby"])

    def test_a_value_that_cannot_reach_the_call_is_left_out(self):
        self.assertEqual(logged("""
            def check(early):
                text = 'replaced'
                text = 'first'
                if early:
                    text = 'returned'
                    return text
                text += ' and second'
                logger.error(text)
                text = 'later'
            """), ["ERROR: first and second"])

    def test_a_method_in_a_variable_or_a_parameter_logs_at_its_highest_level(self):
        self.assertEqual(logged("""
            def check(required, complain):
                say = logger.warning if required else logger.debug
                say('chosen')
                complain('passed')
                logger.log(logging.ERROR if required else logging.INFO, 'by number')
            check(True, logger.error)
            """), ["ERROR: by number", "ERROR: passed", "WARNING: chosen"])

    def test_an_exception_has_the_text_with_which_it_is_raised(self):
        self.assertIn("WARNING: too few: {count}", logged("""
            def check():
                try:
                    raise Shortage(f'too few: {count}')
                except Shortage as e:
                    logger.warning('%s', e)
            """))

    def test_an_empty_message_is_tried_and_one_without_fixed_words_is_not(self):
        found = messages("""
            def fail(name=''):
                logger.exception(name)
            fail()
            """)
        self.assertEqual({message.shape(): drift.is_checkable(message.text) for message in found}, {"{name}": False, "": True})

    def test_the_results_of_a_cycle_are_followed_through_calls_and_tasks(self):
        self.assertEqual(logged("""
            class Ha:
                def lead(self, message) -> str:
                    return message + ', late' if self.late else message

                def run_cycle(self) -> str:
                    if self.busy:
                        return self.executor.scheduled_action + ' goes on'
                    self.executor.try_run_async('promote', self.promote)
                    return self.again() or self.lead('leading')

                def again(self) -> Optional[str]:
                    return self.again() if self.twice else None
            logger.info(ha.run_cycle())
            """), ["result: leading", "result: leading, late", "result: promote goes on"])


class Patterns(unittest.TestCase):
    def is_stale(self, code, example, versions="all", origin="patroni/ha.py"):
        return drift.is_stale({"origin": origin, "versions": versions, "examples": [{"line": example}]}, "5.0.0", messages(code))

    def test_a_reworded_message_leaves_its_pattern_stale(self):
        example = "2025-08-10 21:57:43,740 INFO: asked by pg1 at noon"
        self.assertFalse(self.is_stale("logger.info('asked by %s at %s', name, time)", example))
        self.assertTrue(self.is_stale("logger.info('asked by %s in %s at %s', name, site, time)", example))

    def test_a_part_of_an_example_keeps_no_pattern_alive(self):
        self.assertTrue(self.is_stale("def name(): return 'failover'\nlogger.error('%s', e)", "INFO: failover is over"))

    def test_the_last_line_of_a_traceback_is_found(self):
        self.assertFalse(self.is_stale("raise Fatal('cannot go on')", "patroni.exceptions.Fatal: 'cannot go on'"))

    def test_other_versions_and_programs_are_not_judged(self):
        self.assertFalse(self.is_stale("", "INFO: gone", versions="<=4.1"))
        self.assertFalse(self.is_stale("", "INFO: gone", origin="pg_ctl.c"))

    def test_versions(self):
        for versions, inside, outside in [("all (>=1.6); WARNING up to 4.0.10", "5.0.0", "1.5.6"), ("<=4.1", "4.1.6", "5.0.0"),
                                          ("3.3.7-3.3.11, >=4.0.6", "3.3.10", "4.0.5"), ("4.0.10, >=4.1.4", "4.0.10", "4.0.11"),
                                          (">=1.0.0", "1.0", "0.90")]:
            self.assertTrue(drift.applies(versions, inside), versions)
            self.assertFalse(drift.applies(versions, outside), versions)


class Scenarios(unittest.TestCase):
    def test_unknown_lines_are_grouped_by_shape(self):
        unknown = "unrecognised message of patroni (plain)"
        answers = {"09:01 once": "unrecognised", "09:02 pg1 at 0/3A0": unknown, "09:13 pg2 at 0/4F000": unknown, "09:14 known": "patroni.known",
                   "  a frame of a traceback": "unrecognised"}
        self.assertEqual(drift.unrecognised(list(answers), answers), [(2, "09:02 pg1 at 0/3A0"), (1, "09:01 once")])
