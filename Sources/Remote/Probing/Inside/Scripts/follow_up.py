"""The second round of questions, which depend on the first answers of all members.

The request has only routes that RouteMap.swift has found to stay within this member's cluster.
"""
import ipaddress
import os
import re
import socket
import ssl
import time
from contextlib import closing
from typing import Any, Optional

import wire
from probe import IDENTITY, Json, Probe, address, contents, tls, tls_error

RECEIVED = "SELECT (GREATEST(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0')::bigint"
# Seconds in which a replica that works receives WAL that was written before the round began.
CATCH_UP = 1.5


def may_admit(rules: str, user: str, source: Any) -> bool:
    """False only if this text of pg_hba.conf is sure to refuse the user from that address."""
    for words in (line.partition("#")[0].replace('"', "").split() for line in rules.splitlines()):
        if not words or words[0] == "local" or words[1:2] == ["replication"]:
            continue
        if len(words) < 5:
            return True
        is_named = {"all", user} & set(words[2].split(","))
        try:
            is_near = ipaddress.ip_address(source) in ipaddress.ip_network(words[3], strict=False) or "/" not in words[3]
        except ValueError:
            is_near = True
        if is_near and words[4] != "reject" and (is_named or re.search("[+@/]", words[2])):
            return True
        if is_near and is_named and words[:2] == ["host", "all"]:
            return False
    return not rules


class Round(Probe):
    def ask(self) -> None:
        if self.request.get("awaited") and self.postmaster:
            self.load_driver()
            self.answers["watch"] = self.start({}, self.await_position)
        self.answers["ways"] = {entrance["id"]: self.start({"port": {}}, self.way, entrance) for entrance in self.request["entrances"]}

    def await_position(self, answer: Json) -> None:
        with closing(self.connect()) as link:
            cursor, end = link.cursor(), time.monotonic() + CATCH_UP
            self.deadline = max(self.deadline, end + 0.5)
            while True:
                cursor.execute(RECEIVED)
                position = cursor.fetchone()[0]
                if position >= self.request["awaited"] or time.monotonic() > end:
                    answer["position"] = position
                    return
                time.sleep(0.1)

    def may_log_in(self, entrance: Json) -> bool:
        """A login that is sure to fail is not tried, as the next report would take its lines for a client's trouble."""
        if not self.login or entrance["logins"] is not None and self.user not in entrance["logins"]:
            return False
        # Only libpq could meet these demands.
        if "require" in (self.setting("channel_binding"), self.setting("gssencmode")):
            return False
        host = entrance["host"]
        if host == "127.0.0.1":
            host, _ = address(str(self.postgres.get("connect_address", host)), 5432)
        folder = self.postgres.get("config_dir") or self.data
        rules = contents((self.postgres.get("parameters") or {}).get("hba_file") or f"{folder}/pg_hba.conf")
        return may_admit(rules, self.user, socket.getaddrinfo(host, None)[0][4][0])

    def setting(self, name: str) -> Optional[str]:
        """A parameter of Patroni's login, or libpq's variable for it."""
        value = self.login.get(name)
        return os.environ.get("PG" + name.replace("_", "").upper()) if value is None else str(value)

    def tls_file(self, name: str, default: str) -> Optional[str]:
        path = self.setting(name) or os.path.expanduser(f"~/.postgresql/{default}")
        return path if os.path.exists(path) else None

    def tls_context(self, mode: str) -> ssl.SSLContext:
        authority = self.tls_file("sslrootcert", "root.crt")
        verifies = mode.startswith("verify") or mode == "require" and authority is not None
        certificate, key = self.tls_file("sslcert", "postgresql.crt"), self.tls_file("sslkey", "postgresql.key")
        context = tls(authority, certificate, key, self.setting("sslpassword"), verifies)
        context.check_hostname = mode == "verify-full"
        return context

    def way(self, answer: Json, entrance: Json) -> Optional[str]:
        if not self.may_log_in(entrance):
            return "login"
        with socket.create_connection((entrance["host"], entrance["port"])) as link:
            answer["port"]["connects"] = True
            try:
                self.find_server(answer, wire.Session(link, on_reply=lambda: answer.update(admitted=True)), entrance)
            except wire.ClearTextRefused:
                return "clear text"
            except wire.LoginImpossible:
                return "login"
        return None

    def find_server(self, answer: Json, session: wire.Session, entrance: Json) -> None:
        mode = self.setting("sslmode") or "prefer"
        if mode != "disable" and session.offers_tls():
            session.start_tls(self.tls_context(mode), entrance["host"])
        elif mode not in ("disable", "allow", "prefer"):
            raise tls_error("the server offers no TLS")
        database = entrance["database"] or self.postgres.get("database", "postgres")
        session.log_in({"user": self.user, "database": database, "application_name": "failscope"}, self.setting("password"))
        identity, in_recovery = session.first_row(IDENTITY)
        answer.update(identity=identity, in_recovery=in_recovery == "t")
        session.log_out()
