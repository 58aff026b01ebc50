"""Transactions that can be counted from their rows: each has a number, and touches only the rows of that `batch`, once each."""
import itertools
import random

from .. import wire

TABLES = ("orders", "items", "stock")
# No report may show it.
ROW_TEXT = "private-row-text"
SCHEMA = "".join(f"CREATE TABLE {table} (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), batch int, note text DEFAULT '{ROW_TEXT}');"
                 for table in TABLES) + "INSERT INTO stock (batch) SELECT n / 2 FROM generate_series(2, 600) n"

ORDER = "INSERT INTO orders (batch) VALUES ({batch})"
ITEMS = "INSERT INTO items (batch) SELECT {batch} FROM generate_series(1, {rows})"
UPDATE = "UPDATE stock SET note = 'sold' WHERE batch = {batch}"
DELETE = "DELETE FROM stock WHERE batch = {batch}"
CHANGING = [
    ORDER,
    DELETE,
    f"BEGIN; {ORDER}; {ITEMS}; {UPDATE}; COMMIT",
    f"BEGIN; {ORDER}; SAVEPOINT a; {ITEMS}; ROLLBACK TO a; {DELETE}; COMMIT",
    f"BEGIN; SAVEPOINT a; {ITEMS}; SAVEPOINT b; {UPDATE}; RELEASE a; COMMIT",
    f"BEGIN; {ITEMS}; ANALYZE items; COMMIT",
    "CREATE TABLE batch_{batch} (n int)",
]
# These leave WAL, and some of them a commit record, but no change that anybody could miss.
HARMLESS = [
    "ANALYZE orders, items, stock",
    "VACUUM ANALYZE stock",
    "CHECKPOINT",
    f"BEGIN; {ORDER}; {UPDATE}; ROLLBACK",
    f"BEGIN; SAVEPOINT a; {ITEMS}; RELEASE a; ROLLBACK",
    f"BEGIN; SAVEPOINT a; {ORDER}; ROLLBACK TO a; COMMIT",
]


class Writer:
    def __init__(self, seed: int) -> None:
        self.dice = random.Random(f"losses {seed}")
        self.batches = itertools.count(1)

    def run(self, session: wire.Connection, transaction: str) -> None:
        session.query(transaction.format(batch=next(self.batches), rows=self.dice.randint(1, 9)))

    def mix(self, session: wire.Connection, transactions: list[str]) -> None:
        """Runs each at least once."""
        chosen = transactions + self.dice.choices(transactions, k=self.dice.randint(0, 3 * len(transactions)))
        self.dice.shuffle(chosen)
        for transaction in chosen:
            self.run(session, transaction)
