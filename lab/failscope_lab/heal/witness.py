"""The observer of a healing: it writes where the clients do, asks every server for its role, and reads no log."""
import base64
import http.client
import itertools
import json
import threading
import time
from contextlib import closing, suppress
from pathlib import Path

from .. import processes, wire
from . import rows
from .site import Site

PERIOD, TIMEOUT, STEADY = 0.5, 3.0, 5.0
STARTUP = r"^postgres: (\S+ )?startup"
ROLE = "SELECT CASE WHEN pg_is_in_recovery() THEN coalesce((SELECT status FROM pg_stat_wal_receiver), 'standby') ELSE 'primary' END"


class Witness:
    def __init__(self, site: Site) -> None:
        self.site, self.options = site, site.layout.options
        self.roles = dict.fromkeys(self.options.members, "down")
        self.answered = dict.fromkeys(self.options.members, 0.0)
        self.writes: dict[int, float] = {}
        self.two_primaries: list[float] = []
        self.ended = threading.Event()

    def start(self) -> None:
        for member in self.options.members:
            threading.Thread(target=self.watch, args=(member,), daemon=True).start()
        primary = self.await_primary()
        self.site.prepare_database(primary)
        self.site.sql(primary, rows.TABLE)
        threading.Thread(target=self.write, daemon=True).start()
        if not self.site.until(lambda: self.writes, 120):
            raise RuntimeError("the observer cannot write")

    def stop(self) -> None:
        self.ended.set()

    def watch(self, member: str) -> None:
        while not self.ended.wait(PERIOD):
            with suppress(OSError, wire.ServerError):
                # Attempts at a server that is not ready would show in its log.
                if self.site.may_serve(member) and "ready" in (self.site.volume(member) / "data/postmaster.pid").read_text():
                    self.follow(member)
            self.roles[member] = "down"

    def follow(self, member: str) -> None:
        with closing(wire.connect_unix(self.site.server_socket(member), timeout=TIMEOUT)) as connection:
            connection.query("SET log_min_messages = panic")
            while not self.ended.is_set():
                self.roles[member], self.answered[member] = connection.query(ROLE)[0][0], time.time()
                if sum(self.answered[primary] > time.time() - 2 * PERIOD for primary in self.primaries()) > 1:
                    self.two_primaries.append(time.time())
                self.ended.wait(PERIOD)

    def write(self) -> None:
        numbers = itertools.count(1)
        user, password = self.site.login
        while not self.ended.wait(PERIOD):
            with suppress(OSError, wire.ServerError), self.site.connect(*self.site.entrance, TIMEOUT) as handle:
                connection = wire.Connection(handle, user, password=password, timeout=TIMEOUT)
                for number in numbers:
                    connection.query(rows.insertion(number))
                    self.writes[number] = time.time()
                    if self.ended.wait(PERIOD):
                        return

    def primaries(self) -> list[str]:
        return [member for member, role in self.roles.items() if role == "primary"]

    def await_primary(self, besides: str | None = None) -> str:
        if not self.site.until(lambda: set(self.primaries()) - {besides}, 150):
            raise RuntimeError("no member became the primary")
        return min(set(self.primaries()) - {besides})

    def write_times(self) -> list[float]:
        return list(self.writes.values())

    def missing_rows(self, copies: Path) -> set[int]:
        """The acknowledged rows that are on no member's disk and in no copy."""
        missing, asked = set(self.writes), set()
        for member, role in self.roles.items():
            if role in ("primary", "streaming"):
                with suppress(OSError, wire.ServerError):
                    missing -= {int(row[0]) for row in self.site.sql(member, rows.QUERY)}
                    asked.add(member)
        for member in self.roles:
            if missing:
                # Old WAL in a working server is about to be recycled, so only its tables count.
                missing -= rows.in_files(self.site.volume(member), ("filler", "data") if member in asked else ("filler",))
        return missing and missing - rows.in_files(copies)

    def await_whole(self, patience: float) -> list[str]:
        """What is still broken after that time; nothing as soon as the cluster has been whole for a while."""
        deadline, since = time.monotonic() + patience, time.monotonic()
        while True:
            if defects := self.defects():
                since = time.monotonic()
                if since > deadline:
                    return defects
            elif time.monotonic() - since > STEADY:
                return []
            self.site.idle(1)

    def defects(self) -> list[str]:
        site, primaries = self.site, self.primaries()
        found = [f"{service} is {site.status(service)}" for service in self.options.services if site.status(service) != "running"]
        found += site.network_defects()
        for member, role in self.roles.items():
            if site.filler(member).exists():
                found.append(f"the disk of {member} is full")
            if site.status(member) == "running" and not self.patroni_runs(member):
                found.append(f"Patroni of {member} does not run")
            if site.status(member) == "running" and role not in ("primary", "streaming"):
                found.append(f"{member} does not stream")
            if any(map(processes.is_frozen, site.processes(member, STARTUP))):
                found.append(f"{member} does not replay")
        if len(primaries) != 1:
            found.append(f"{len(primaries)} primaries")
        if max(self.write_times(), default=0) < time.time() - TIMEOUT:
            found.append("writes fail")
        # Without a quorum, etcd would log the questions.
        return found or self.store_defects(primaries[0])

    def patroni_runs(self, member: str) -> bool:
        pid = self.site.patroni(member)
        return pid is not None and not processes.is_frozen(pid)

    def store_defects(self, primary: str) -> list[str]:
        for service in self.options.dcs:
            try:
                keys = self.keys(service)
            except (OSError, ValueError, KeyError, http.client.HTTPException):
                return [f"{service} does not serve the cluster's keys"]
            if json.loads(keys.get("config", "{}")).get("pause"):
                return ["the cluster is paused"]
            if keys.get("leader") != self.site.layout.names[primary]:
                return [f"{primary} lacks the leader lock"]
        return []

    def keys(self, service: str) -> dict[str, str]:
        return self.consul_keys(service) if self.site.dcs == "consul" else self.etcd_keys(service)

    def consul_keys(self, service: str) -> dict[str, str]:
        folder = f"service/{self.options.scope}/"
        with closing(http.client.HTTPConnection(service, 8500)) as connection:
            connection.sock = self.site.connect(service, 8500, TIMEOUT)
            connection.request("GET", f"/v1/kv/{folder}?recurse")
            pairs = json.load(connection.getresponse())
        return {pair["Key"].removeprefix(folder): base64.b64decode(pair["Value"] or "").decode() for pair in pairs}

    def etcd_keys(self, service: str) -> dict[str, str]:
        folder = f"/service/{self.options.scope}"
        request = {name: base64.b64encode((folder + end).encode()).decode() for name, end in (("key", "/"), ("range_end", "0"))}
        with closing(http.client.HTTPConnection(service, 2379)) as connection:
            connection.sock = self.site.connect(service, 2379, TIMEOUT)
            connection.request("POST", "/v3/kv/range", json.dumps(request))
            pairs = json.load(connection.getresponse())["kvs"]
        return {base64.b64decode(pair["key"]).decode().removeprefix(folder + "/"): base64.b64decode(pair.get("value", "")).decode()
                for pair in pairs}
