"""Which commits count, and which tables they change."""
from contextlib import closing
from datetime import UTC, datetime

from servers import SWITCH, Failover, run

INSERT = "INSERT INTO orders DEFAULT VALUES"
LOCK = "SELECT id FROM orders FOR SHARE"


def now():
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


class Commits(Failover):
    segment_size = 16 << 20

    def test_lost_inserts_while_running_killed_and_in_a_read_only_copy(self):
        self.old.insert(5)
        self.fail_over()
        start = now()
        self.old.insert(39)
        answer = self.expect("complete", 39, timeline=1, was_primary=True, schema_commits=0, prepared=0)
        self.assertTrue(start < answer["first"] < answer["last"] < now())
        self.assertNotIn("secret", str(answer))
        self.assertEqual(self.tables(answer), [("postgres", "public.orders", 39, 0, 0)])
        self.assertEqual(self.examine(data=None, servers=[self.old.process.pid])["commits"], 39)
        self.old.stop()
        copy = self.partial_copy(self.old)
        run("chmod", "-R", "a-w", copy.data)
        self.addCleanup(run, "chmod", "-R", "u+w", copy.data)
        self.expect("complete", 39, copy)

    def test_the_transactions_are_the_xmin_of_exactly_the_lost_rows(self):
        self.old.insert(2)
        self.fail_over()
        self.old.sql("INSERT INTO orders (note) VALUES ('lost')", "UPDATE orders SET note = 'lost' WHERE id = 2",
                     "BEGIN", "SAVEPOINT a", INSERT, "ROLLBACK TO a", "COMMIT",
                     "BEGIN", *["SAVEPOINT a", "INSERT INTO orders (note) VALUES ('lost')"] * 100, "COMMIT", "VACUUM FREEZE")
        runs = self.expect("complete", 3)["transactions"]
        is_listed = " OR ".join(f"xmin::text::bigint BETWEEN {first} AND {last}" for first, last in runs)
        self.assertEqual(self.old.sql(f"SELECT count(*) FROM orders WHERE {is_listed}"), 102)
        self.assertEqual(self.old.sql(f"SELECT count(*) FROM orders WHERE note = 'lost' AND ({is_listed})"), 102)

    def test_the_settings_of_a_stopped_server(self):
        self.fail_over()
        self.expect("complete", 0, settings={"synchronous_commit": "on", "fsync": "off"})
        self.old.sql("ALTER SYSTEM SET synchronous_commit = false")
        self.old.stop()
        self.expect("complete", 0, settings={"synchronous_commit": "off", "fsync": "off"})
        self.expect("complete", 0, self.partial_copy(self.old), settings={})

    def test_upkeep_is_no_write(self):
        self.old.sql("CREATE DATABASE shop TEMPLATE postgres", "CREATE TABLE emptied AS SELECT generate_series(1, 2000)", "DELETE FROM emptied")
        self.old.sql("VACUUM FULL pg_statistic", "CHECKPOINT", database="shop")
        self.fail_over()
        self.old.sql("ANALYZE orders", database="shop")
        self.old.sql("ANALYZE", "VACUUM FREEZE", LOCK, f"BEGIN; {INSERT}; ROLLBACK", "SELECT txid_current()",
                     f"BEGIN; SAVEPOINT a; {INSERT}; ROLLBACK TO a; COMMIT", "BEGIN", INSERT, "CHECKPOINT")
        self.assertGreater(self.expect("complete", 0, first=None)["bytes"], 0)

    def test_kinds_of_writes(self):
        self.fail_over()
        self.old.sql(f"BEGIN; SAVEPOINT a; {INSERT}; SAVEPOINT b; {INSERT}; ROLLBACK TO b; COMMIT",
                     "BEGIN;" + f"SAVEPOINT a; {INSERT};" * 100 + "ANALYZE orders; COMMIT",
                     "COPY orders (id) FROM PROGRAM 'seq 1001 2000'",
                     "INSERT INTO orders VALUES (1), (5000) ON CONFLICT (id) DO UPDATE SET note = 'again'",
                     "UPDATE orders SET note = repeat('x', 50000) WHERE id = 1", "DELETE FROM orders WHERE id IN (1, 5000, 1001)",
                     "SELECT lo_from_bytea(0, 'x')", "TRUNCATE orders", "CREATE ROLE clerk")
        answer = self.expect("complete", 9, schema_commits=2)
        self.assertEqual(self.tables(answer), [("postgres", "public.orders", 1102, 2, 3), ("postgres", "pg_catalog.pg_largeobject", 1, 0, 0)])

    def test_prepared_transactions(self):
        self.old.sql("BEGIN", INSERT, "PREPARE TRANSACTION 'early'", "BEGIN", INSERT, "PREPARE TRANSACTION 'shared'")
        self.fail_over()
        self.old.sql("COMMIT PREPARED 'early'", "BEGIN", "SAVEPOINT a", INSERT, "PREPARE TRANSACTION 'a'", "COMMIT PREPARED 'a'",
                     "BEGIN", INSERT, "PREPARE TRANSACTION 'b'", "ROLLBACK PREPARED 'b'", "BEGIN", INSERT, "PREPARE TRANSACTION 'c'")
        early = self.new.sql("SELECT transaction::text::int FROM pg_prepared_xacts WHERE gid = 'early'")
        answer = self.expect("complete", 1, prepared=1, still_prepared=[early])
        self.assertEqual(self.tables(answer), [("postgres", "public.orders", 1, 0, 0)])
        self.assertFalse(any(first <= early <= last for first, last in answer["transactions"]))
        self.new.sql("ROLLBACK PREPARED 'early'")
        self.lineage = self.new.ask("lineage")
        self.expect("complete", 2, still_prepared=[])

    def test_new_tables_do_not_get_the_names_of_others(self):
        # After a clean stop, both sides give out the same numbers.
        self.old.stop("fast")
        self.fail_over()
        for server, name in ((self.old.start(), "lost"), (self.new, "other")):
            server.sql(f"CREATE TABLE {name} (id int)", f"INSERT INTO {name} VALUES (1), (2)", f"CREATE DATABASE {name} TEMPLATE postgres")
            server.sql(INSERT, database=name)
        self.assertEqual(self.old.sql("SELECT 'lost'::regclass::oid"), self.new.sql("SELECT 'other'::regclass::oid"))
        self.assertEqual(self.tables(self.expect("complete", 4, schema_commits=2)), [("postgres", None, 2, 0, 0), (None, None, 1, 0, 0)])

    def test_a_table_that_either_side_truncated_is_unidentified(self):
        self.old.sql("CREATE TABLE items (id int)")
        self.fail_over()
        self.old.sql("TRUNCATE items", "INSERT INTO items VALUES (1), (2)", INSERT)
        self.new.sql("TRUNCATE orders")
        self.assertEqual(self.tables(self.expect("complete", 3)), [("postgres", None, 2, 0, 0), ("postgres", None, 1, 0, 0)])

    def test_rows_from_before_the_lead_in_make_the_counts_lower_bounds(self):
        with closing(self.old.connect()) as link:
            link.cursor().execute(f"BEGIN; {INSERT}")
            self.old.sql(*[SWITCH, "CHECKPOINT"] * 4)
            self.fail_over()
            self.old.insert(1)
            self.expect("complete", 1, whole_transactions=True)
            link.cursor().execute(f"{INSERT}; COMMIT")
        answer = self.expect("complete", 2, whole_transactions=False)
        self.assertEqual(self.tables(answer), [("postgres", "public.orders", 2, 0, 0)])

    def test_the_busiest_tables_come_first(self):
        self.old.sql(*(f"CREATE TABLE t{number} (id int)" for number in range(1, 24)))
        self.fail_over()
        self.old.sql(*(f"INSERT INTO t{number} SELECT generate_series(1, {number})" for number in range(1, 24)))
        tables = self.new.ask("tables", changes=self.examine()["changes"])
        self.assertEqual([table["name"] for table in tables["list"]], [f"public.t{number}" for number in range(23, 0, -1)])
        self.assertEqual(tables["more"], 0)

    def test_a_name_that_looks_like_a_record(self):
        self.fail_over()
        forged = f"\nrmgr: Transaction len (rec/tot): 34/ 34, tx: 3, lsn: 0/{self.old.position():08X}, prev 0/01000028, desc: COMMIT \n"
        self.old.sql("BEGIN", INSERT, f"PREPARE TRANSACTION '{forged}'", INSERT)
        self.expect("complete", 1, prepared=1)
