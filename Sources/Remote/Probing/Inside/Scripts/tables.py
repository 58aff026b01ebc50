"""Asks the primary for the names of the tables that another member's WAL knows only by the numbers of their files."""
from contextlib import closing
from typing import Dict, List, NamedTuple, Optional, Tuple

from probe import Json, Probe, rows

COUNTS = ("inserts", "updates", "deletes")
RELATIONS = """SELECT space, node, quote_ident(nspname) || '.' || quote_ident(relname),
                      (c.oid >= 16384 OR c.oid = 'pg_largeobject'::regclass) AND relkind IN ('r', 'm'),
                      nspname::text, relname::text
               FROM unnest(%s::bigint[], %s::bigint[]) AS files (space, node)
               JOIN pg_class c ON c.oid = pg_filenode_relation(space::oid, node::oid)
               JOIN pg_namespace n ON n.oid = relnamespace"""


class Relation(NamedTuple):
    name: Optional[str]
    is_user_table: bool
    # Unquoted, for the queries that list the lost rows.
    schema: Optional[str]
    table: Optional[str]


UNIDENTIFIED = Relation(None, True, None, None)


class Round(Probe):
    def relations(self, database: Optional[str], changes: List[Json]) -> Dict[Tuple[int, int], Relation]:
        # Since the fork, the primary may have given the number of a new file to another table.
        shared = [change for change in changes if not change["is_new"]]
        if not database or not shared:
            return {}
        with closing(self.connect(database)) as link:
            found = rows(link, RELATIONS, [change["space"] for change in shared], [change["node"] for change in shared])
        return {(space, node): Relation(*rest) for space, node, *rest in found}

    def tables_in(self, database: Optional[str], changes: List[Json]) -> List[Json]:
        relations = self.relations(database, changes)
        tables = []
        for change in changes:
            relation = relations.get((change["space"], change["node"]), UNIDENTIFIED)
            if relation.is_user_table:
                tables.append({"database": database, "name": relation.name, "schema": relation.schema, "table": relation.table,
                               **{key: change[key] for key in ("space", "node", *COUNTS)}})
        return tables

    def tables(self, answer: Json) -> Optional[str]:
        # Whoever listens on its port meanwhile must not be sent the password.
        if not self.postmaster:
            return "refused"
        with closing(self.connect()) as link:
            databases = dict(rows(link, "SELECT oid::bigint, datname FROM pg_database"))
        changes = self.request["changes"]["files"]
        tables = []
        for database in {change["database"] for change in changes}:
            tables += self.tables_in(databases.get(database), [change for change in changes if change["database"] == database])
        tables.sort(key=lambda table: (-sum(table[count] for count in COUNTS), table["database"] or "", table["name"] or ""))
        answer.update(list=tables, more=self.request["changes"]["more"])
        return None

    def ask(self) -> None:
        self.load_driver()
        self.answers["tables"] = self.start({"list": [], "more": 0}, self.tables)
