"""Lasting troubles. Each is a generator that makes the trouble, yields what the log must say of it, and then repairs it."""
from collections.abc import Callable, Iterator

from .shop import ARCHIVE, PRIMARY, SLOT, STANDBY, Shop

PAGE = 8192


def archive(shop: Shop) -> Iterator[str]:
    shop.perform(f"exec-in {PRIMARY} chmod a-w {ARCHIVE}")
    shop.switch_wal()
    yield "failed too many times"
    shop.perform(f"exec-in {PRIMARY} chmod u+w {ARCHIVE}")
    shop.switch_wal()
    shop.until(lambda: shop.holds("SELECT last_archived_time > last_failed_time FROM pg_stat_archiver"), "archived segment")


def replay(shop: Shop) -> Iterator[str]:
    # Outside its maintenance mode, Patroni resumes the replay in its next loop.
    shop.perform(f"pause {PRIMARY}")
    shop.sql(STANDBY, "SELECT pg_wal_replay_pause()")
    yield "recovery has paused"
    if not shop.holds("SELECT pg_is_wal_replay_paused()", STANDBY):
        raise RuntimeError("the replay went on before its repair")
    shop.sql(STANDBY, "SELECT pg_wal_replay_resume()")
    shop.perform(f"resume {PRIMARY}")
    await_standby(shop)


def etcd(shop: Shop) -> Iterator[str]:
    shop.perform("kill etcd3")
    yield "lost TCP streaming connection"
    shop.perform("start etcd3")
    health = f"http://{shop.options.address('etcd3')}:2379/health"
    probe = ["curl", "--fail", "--noproxy", "*", "--max-time", "5", health]
    shop.until(lambda: shop.cluster.network.inside("observer", *probe, check=False).returncode == 0, "healthy etcd3")


def hba(shop: Shop) -> Iterator[str]:
    path = shop.cluster.data_folder(PRIMARY) / "data/pg_hba.conf"
    rules = path.read_text()
    path.write_text(rules + "host all analyst samenet scram-sha256\n")
    shop.sql(PRIMARY, "SELECT pg_reload_conf()")
    yield "pg_hba.conf was not reloaded"
    path.write_text(rules + "host all analyst samenet scram-sha-256\n")
    shop.sql(PRIMARY, "SELECT pg_reload_conf()")
    shop.until(lambda: shop.holds("SELECT count(error) = 0 FROM pg_hba_file_rules"), "valid pg_hba.conf")


def slot(shop: Shop) -> Iterator[str]:
    create = f"SELECT pg_create_logical_replication_slot('{SLOT}', 'test_decoding')"
    row = f"FROM pg_replication_slots WHERE slot_name = '{SLOT}'"
    shop.sql(PRIMARY, create)
    while shop.holds(f"SELECT safe_wal_size > 0 {row}"):
        shop.switch_wal()
        # The standby's slot has the same limit.
        await_standby(shop)
    shop.switch_wal()
    shop.sql(PRIMARY, "CHECKPOINT")
    shop.keep_running(shop.client("pg_recvlogical", "--slot", SLOT, "--start", "--file=-"))
    yield f'invalidating .*slot "{SLOT}"'
    # Unlike the SQL function, this waits while the consumer holds the slot for another attempt.
    shop.psql(f"DROP_REPLICATION_SLOT {SLOT} WAIT", replication="database")
    shop.sql(PRIMARY, create)
    shop.until(lambda: shop.holds(f"SELECT active {row}"), "consumer of the new slot")


def page(shop: Shop) -> Iterator[str]:
    rows = "SELECT n, md5(n::text) FROM generate_series(1, 1000) n"
    shop.sql(PRIMARY, f"CREATE TABLE invoices WITH (autovacuum_enabled = off) AS {rows}")
    # The rewritten table is not in the shared buffers, so its next reader meets the file.
    shop.sql(PRIMARY, "VACUUM FULL invoices")
    [[path]] = shop.sql(PRIMARY, "SELECT pg_relation_filepath('invoices')")
    with open(shop.cluster.data_folder(PRIMARY) / "data" / path, "r+b") as table:
        table.seek(3 * PAGE + PAGE // 2)
        table.write(b"\xff" * 512)
    read = shop.client("psql", "--no-psqlrc", "--command=SELECT count(*) FROM invoices", at=shop.options.pooler)
    shop.keep_running(["bash", "-c", 'while true; do "$@"; sleep 5; done', "reader", *read])
    yield "invalid page in block 3"
    shop.psql("SET zero_damaged_pages = on", "VACUUM FULL invoices", f"INSERT INTO invoices {rows} EXCEPT TABLE invoices")
    shop.until(lambda: shop.holds("SELECT count(*) = 1000 FROM invoices"), "restored table")


def await_standby(shop: Shop) -> None:
    [[position]] = shop.sql(PRIMARY, "SELECT pg_current_wal_lsn()")
    shop.until(lambda: shop.holds(f"SELECT pg_last_wal_replay_lsn() >= '{position}'", STANDBY), "standby that has caught up")


TROUBLES: dict[str, Callable[[Shop], Iterator[str]]] = {trouble.__name__: trouble for trouble in (archive, replay, etcd, hba, slot, page)}
