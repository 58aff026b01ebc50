"""The observer: a process of its own that looks at the cluster ten times a second, reads no log, and prints what it saw as JSON lines.

    python3 -m failscope_lab.observer PLAN.json

PLAN names the sockets and addresses to look at. Every line is {"t": epoch seconds, "what": …, "key": …, "value": …}, printed when
a value changes; writes and reads of the probe client are printed one by one. It ends when its standard input does.
"""
import base64
import http.client
import itertools
import json
import os
import socket
import sys
import threading
import time

from . import network, wire

PERIOD = 0.1
# TCP repeats an unanswered SYN ever more rarely, so one long attempt would notice a restarted proxy up to half a minute late.
CONNECT_TIMEOUT = 1.0
# The probes of all routes share one table.
NUMBERS_PER_ROUTE = 10_000_000
# One line, with a mark by which the recorder knows it where a server quotes it.
MEMBER_QUERY = " ".join("""SELECT /* observer */ pg_is_in_recovery(),
 CASE WHEN pg_is_in_recovery() THEN (SELECT received_tli FROM pg_stat_wal_receiver)
      ELSE ('x' || lpad(left(pg_walfile_name(pg_current_wal_lsn()), 8), 8, '0'))::bit(32)::int END,
 (SELECT timeline_id FROM pg_control_checkpoint()),
 CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn() ELSE pg_current_wal_lsn() END,
 pg_last_wal_replay_lsn(),
 (SELECT status FROM pg_stat_wal_receiver), (SELECT sender_host FROM pg_stat_wal_receiver),
 (SELECT string_agg(application_name || '=' || sync_state, ',' ORDER BY application_name) FROM pg_stat_replication
   WHERE state = 'streaming')""".split())


class Output:
    """Prints changes only, each with the instant at which it was seen."""

    def __init__(self):
        self.lock = threading.Lock()
        self.last = {}

    def event(self, what, key, value, at=None):
        with self.lock:
            print(json.dumps({"t": round(at or time.time(), 3), "what": what, "key": key, "value": value}), flush=True)

    def change(self, what, key, value, detail=None):
        """`value` decides whether something changed; `detail` comes along."""
        with self.lock:
            if self.last.get((what, key)) == value:
                return
            self.last[what, key] = value
        self.event(what, key, value | (detail or {}))


class Watcher(threading.Thread):
    """Calls `look` each `period`, however long a look took."""

    period = PERIOD

    def __init__(self, output):
        super().__init__(daemon=True)
        self.output = output

    def run(self):
        while True:
            due = time.monotonic() + self.period
            self.look()
            time.sleep(max(0.0, due - time.monotonic()))


class MemberWatcher(Watcher):
    """One member's PostgreSQL over its Unix socket."""

    def __init__(self, output, member, path):
        super().__init__(output)
        self.member, self.path = member, path
        self.connection = None

    def look(self):
        try:
            self.connection = self.connection or wire.connect_unix(self.path)
            row = self.connection.query(MEMBER_QUERY)[0]
        except TimeoutError:
            self.report({"state": "unresponsive"})
        except wire.ServerError as error:
            self.report({"state": self.state_of(error)})
        except OSError:
            self.report({"state": "down"})
        else:
            self.report_row(row)

    @staticmethod
    def state_of(error):
        """57P03 is cannot_connect_now; its text says why. Others: the server is there and refuses."""
        text = str(error)
        if error.code == "57P03":
            return "stopping" if "shutting down" in text else "starting"
        return "stopping" if error.code.startswith("57") else f"refusing ({error.code})"

    def report(self, value):
        if self.connection:
            self.connection.close()
            self.connection = None
        self.output.change("member", self.member, value)

    def report_row(self, row):
        recovery = row[0] == "t"
        value = {"state": "up", "in_recovery": recovery, "tli": int(row[1]) if row[1] else None,
                 "checkpoint_tli": int(row[2]), "receiver": row[5], "upstream": row[6]}
        self.output.change("member", self.member, value, {"lsn": row[3], "replay_lsn": row[4]})
        self.output.change("replication", self.member, {"streaming": row[7]})


class RowWatcher(Watcher):
    """The times of a client's new rows on one member, because a rewind may remove them before the run ends."""

    period = 0.5

    def __init__(self, output: Output, member: str, path: str, query: str) -> None:
        super().__init__(output)
        self.member, self.path, self.query = member, path, query
        self.connection: wire.Connection | None = None
        self.latest = "0"

    def look(self) -> None:
        try:
            self.connection = self.connection or wire.connect_unix(self.path)
            rows = self.connection.query(f"SELECT at FROM ({self.query}) AS times WHERE at > {self.latest} ORDER BY at")
        except (OSError, wire.ServerError):
            self.connection = None
            return
        if rows:
            self.latest = rows[-1][0]
            self.output.event("rows", self.member, [row[0] for row in rows])


class DcsWatcher(Watcher):
    """One etcd member's own copy of the leader key (a serializable read) and whether it knows a raft leader."""

    def __init__(self, output, name, address, key):
        super().__init__(output)
        self.name = name
        self.connection = http.client.HTTPConnection(address, 2379, timeout=1)
        self.body = json.dumps({"key": base64.b64encode(key.encode()).decode(), "serializable": True})

    def look(self):
        try:
            kvs = self.ask("/v3/kv/range", self.body).get("kvs") or []
            status = self.ask("/v3/maintenance/status", "{}")
            value = {"reachable": True, "holder": base64.b64decode(kvs[0]["value"]).decode() if kvs else None,
                     "quorum": status.get("leader", "0") != "0"}
        except (OSError, ValueError, http.client.HTTPException):
            self.connection.close()
            value = {"reachable": False}
        self.output.change("dcs", self.name, value)

    def ask(self, path, body):
        self.connection.request("POST", path, body, {"Content-Type": "application/json"})
        return json.loads(self.connection.getresponse().read())


class ProxyWatcher(Watcher):
    """HAProxy's own view, over its admin socket."""

    def __init__(self, output, path):
        super().__init__(output)
        self.path = path

    def look(self):
        try:
            with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as handle:
                handle.settimeout(1)
                handle.connect(self.path)
                handle.sendall(b"show stat\n")
                text = b"".join(iter(lambda: handle.recv(65536), b"")).decode()
        except OSError:
            self.output.change("proxy", "servers", {"haproxy": "not answering"})
            return
        header, *rows = [line.split(",") for line in text.splitlines() if line]
        at = {name.lstrip("# "): i for i, name in enumerate(header)}
        servers = {row[at["svname"]]: f"{row[at['status']]} {row[at['check_status']].lstrip('* ')}"
                   for row in rows if row[0] == "postgres_primary" and row[1] != "BACKEND"}
        self.output.change("proxy", "servers", {"servers": servers})


class AddressWatcher(Watcher):
    """Which hosts hold a virtual address: only there can a socket be bound to it."""

    period = 0.25

    def __init__(self, output: Output, address: str, namespaces: dict[str, str]) -> None:
        super().__init__(output)
        self.address, self.namespaces = address, namespaces

    def look(self) -> None:
        self.output.change("address", "holders", {"holders": [host for host, path in self.namespaces.items() if self.is_held(path)]})

    def is_held(self, namespace: str) -> bool:
        with network.socket_in(namespace) as handle:
            try:
                handle.bind((self.address, 0))
            except OSError:
                return False
        return True


class ProbeClient(Watcher):
    """Writes or reads where the clients do; a stall is a gap between its lines."""

    def __init__(self, output, what, address, password):
        super().__init__(output)
        self.what, self.address, self.password = what, address, password
        self.connection = None
        self.number = 0

    def look(self):
        self.number += 1
        try:
            if self.connection is None:
                self.connection = wire.Connection(self.connect(), "probe", password=self.password, timeout=60)
            rows = self.connection.query(self.statement())
        except (OSError, wire.ServerError) as error:
            self.report("failed", {"error": str(error)})
            if not isinstance(error, wire.ServerError) or error.code[:2] in ("57", "08", "53", "28"):
                self.connection = None
        else:
            self.report("ok", {"by": rows[0][0]})

    def connect(self) -> socket.socket:
        return socket.create_connection(self.address, timeout=CONNECT_TIMEOUT)

    def report(self, outcome: str, detail: dict) -> None:
        self.output.event(self.what, outcome, {"n": self.number} | detail)

    def statement(self):
        if self.what == "write":
            return f"INSERT INTO probe_writes VALUES ({self.number}) RETURNING inet_server_addr()"
        return "SELECT inet_server_addr(), count(*) FROM (SELECT 1 FROM probe_writes LIMIT 1) AS one"


class RouteProbe(ProbeClient):
    """Writes on one of several routes, through any of its hosts."""

    def __init__(self, output: Output, index: int, route: str, addresses: list[list], password: str) -> None:
        super().__init__(output, "write", None, password)
        self.route, self.addresses = route, itertools.cycle(addresses)
        self.number = index * NUMBERS_PER_ROUTE

    def connect(self) -> socket.socket:
        # A client skips a stopped host at once, since its name is gone. Trying that address first would invent an outage.
        self.address = tuple(next(self.addresses))
        return super().connect()

    def report(self, outcome: str, detail: dict) -> None:
        super().report(outcome, detail | {"route": self.route})


def main():
    with open(sys.argv[1]) as handle:
        plan = json.load(handle)
    output = Output()
    watchers = [MemberWatcher(output, name, path) for name, path in plan["members"].items()]
    watchers += [DcsWatcher(output, name, address, plan["leader_key"]) for name, address in plan["dcs"].items()]
    if plan["proxy_socket"]:
        watchers.append(ProxyWatcher(output, plan["proxy_socket"]))
    if plan["rows"]:
        watchers += [RowWatcher(output, name, path, plan["rows"]) for name, path in plan["members"].items()]
    if plan["virtual_address"]:
        watchers.append(AddressWatcher(output, **plan["virtual_address"]))
    for watcher in watchers:
        watcher.start()
    for command in sys.stdin:
        if command.strip() == "clients":
            for what in plan["probes"]:
                ProbeClient(output, what, tuple(plan["entrance"]), plan["password"]).start()
            for index, (route, addresses) in enumerate(plan["routes"].items()):
                RouteProbe(output, index, route, addresses, plan["password"]).start()
    os._exit(0)


if __name__ == "__main__":
    main()
