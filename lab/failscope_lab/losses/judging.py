"""Where failscope's answers differ from the truth."""
import json
import re
from collections.abc import Iterator

from .difference import Difference
from .writes import ROW_TEXT

SALVAGE = "salvage_diverged_writes"
# After a start or a repair of the network, Patroni may rewind the member.
OVERWRITING = {"restart_member", "restart_patroni", "fix_network", "rewind_member", "reinit_member"}
WARNING = re.compile(r"(?i)(?<!no )\b(writes|commits|transactions) (that|which) (never|only|exist|\S+ lacks)|may have writes|after the copy|copy \S+ data")


def lost_writes(report: dict) -> dict:
    """Those of the failover; empty unless the report has exactly one."""
    failovers = [incident for incident in report["incidents"] if incident["kind"] == "failover"]
    return (failovers[0]["impact"]["lost_writes"] or {}) if len(failovers) == 1 else {}


def of_count(lost: dict, member: str, truth: Difference, is_synchronous: bool = False) -> Iterator[str]:
    if not (wal := lost.get("wal")):
        yield "the report has no failover with a count from the WAL"
        return
    tables = {table["name"]: (table["inserts"], table["updates"], table["deletes"]) for table in wal["tables"]}
    told = lost | wal | {"tables": {name: rows for name, rows in tables.items() if any(rows)}}
    expected = {"member": member, "commits": len(truth.batches), "complete": True, "tables": truth.tables}
    # In synchronous mode, the WAL does not show whether a commit was ever confirmed to its client.
    verdict = "possible" if is_synchronous else "confirmed"
    expected |= {"verdict": verdict} if truth.batches else {"verdict": "none", "scope": "all_clients"}
    for key, value in expected.items():
        if told.get(key) != value:
            yield f"{key}: {told.get(key)}, but should be {value}"


def of_rows(listed: dict[str, list[tuple[str, int, str]]], truth: Difference) -> Iterator[str]:
    for table in sorted(listed.keys() | truth.written.keys()):
        if listed.get(table) != truth.written.get(table):
            yield f"the queries list {len(listed.get(table, []))} rows of {table}, not the {len(truth.written.get(table, []))} lost ones"


def of_kept_count(name: str, report: dict, commits: int) -> Iterator[str]:
    wal = lost_writes(report).get("wal") or {}
    if wal.get("commits") != commits or not wal.get("counted_at"):
        yield f"after the repair, {name} reports {wal.get('commits')} commits, counted at {wal.get('counted_at')}"


def of_plan(plan: list[dict], has_loss: bool) -> Iterator[str]:
    codes = [step["code"] for step in plan]
    if has_loss:
        if SALVAGE not in codes or OVERWRITING.intersection(codes[:codes.index(SALVAGE)]):
            yield f"the plan does not save the lost commits first: {codes}"
    elif SALVAGE in codes or OVERWRITING.isdisjoint(codes):
        yield f"the plan should have the cure, and no copy: {codes}"
    elif warning := WARNING.search(json.dumps(plan)):
        yield f"the plan warns of writes: {warning[0]!r}"


def of_screen(screen: str, commits: int) -> Iterator[str]:
    text = " ".join(screen.split())
    if ROW_TEXT in text:
        yield "the screen shows row data"
    if commits and not re.search(rf"\b{commits} commit", text):
        yield f"the screen does not say {commits} commits"
    if not commits and (warning := WARNING.search(text)):
        yield f"the screen warns of writes: {warning[0]!r}"


def of_unread_container(screen: str, report: dict, has_loss: bool) -> Iterator[str]:
    if "--read-stopped" not in screen:
        yield "the screen without --read-stopped does not name it"
    if not has_loss:
        return
    if lost_writes(report).get("verdict") == "none":
        yield "the report without --read-stopped denies the loss"
    for step in report.get("plan", []):
        if step["code"] == SALVAGE or "--read-stopped" in json.dumps(step):
            return
        if step["code"] in OVERWRITING:
            yield f"without --read-stopped, the plan has {step['code']} before it copies the data or names the option"


def has_truth(bounds: dict, truth: int) -> bool:
    return bounds["lower"] <= truth and (bounds.get("upper") is None or truth <= bounds["upper"])
