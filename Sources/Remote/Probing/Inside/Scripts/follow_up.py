"""The second round of questions, which depend on the first answers of all members.

The request has only routes that RouteMap.swift has found to stay within this member's cluster.
"""
import ipaddress
import re
import socket
import time
from contextlib import closing, suppress
from fnmatch import fnmatchcase
from typing import Any, Optional

import wire
from libpq_settings import Settings
from probe import IDENTITY, Json, Probe, address, contents, failure, tls_error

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


def may_be_for(certificate: Json, host: str) -> bool:
    """False only if no name in the certificate fits. The connection that logs in is verified by OpenSSL."""
    names = [name for _, name in certificate.get("subjectAltName", ())]
    names += [name for part in certificate.get("subject", ()) for key, name in part if key == "commonName"]
    # An IPv6 address has several spellings.
    return ":" in host or any(fnmatchcase(host.lower(), str(name).lower()) for name in names)


class Round(Probe):
    def __init__(self, request: Json) -> None:
        super().__init__(request)
        self.settings = Settings(self.login, self.variables)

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
        host = entrance["host"]
        if host == "127.0.0.1":
            host, _ = address(str(self.postgres.get("connect_address", host)), 5432)
        folder = self.postgres.get("config_dir") or self.data
        rules = contents((self.postgres.get("parameters") or {}).get("hba_file") or f"{folder}/pg_hba.conf")
        return may_admit(rules, self.user, socket.getaddrinfo(host, None)[0][4][0])

    def way(self, answer: Json, entrance: Json) -> Optional[str]:
        if not self.may_log_in(entrance):
            return "login"
        unsupported = self.settings.unsupported()
        if unsupported:
            answer["reason"] = unsupported
            return "setting"
        try:
            self.try_transports(answer, entrance)
        except wire.ClearTextRefused:
            return "clear text"
        except wire.MD5Refused:
            return "md5"
        except wire.LoginImpossible:
            return "login"
        return None

    def try_transports(self, answer: Json, entrance: Json) -> None:
        """With and without TLS, in libpq's order. Unlike libpq, it does not try a refused password again."""
        if self.settings.mode == "verify-full":
            self.check_name(answer, entrance)
        attempts = self.settings.tls_attempts()
        for asks_for_tls in attempts:
            with socket.create_connection((entrance["host"], entrance["port"])) as link:
                answer["port"]["connects"] = True
                session = wire.Session(link, on_reply=lambda: answer.update(admitted=True))
                uses_tls = asks_for_tls and session.offers_tls()
                if all(attempts) and not uses_tls:
                    raise tls_error("the server offers no TLS")
                try:
                    if uses_tls:
                        session.start_tls(self.settings.tls_context(), entrance["host"])
                    return self.find_server(answer, session, entrance)
                except (OSError, wire.ServerError) as error:
                    has_another_transport = attempts[-1] not in (asks_for_tls, uses_tls)
                    if not has_another_transport or session.was_challenged or failure(error) in ("full", "busy"):
                        raise
                finally:
                    session.link.close()

    def check_name(self, answer: Json, entrance: Json) -> None:
        """Python aborts the handshake at a wrong name, which the server logs. Like libpq, this completes it and leaves."""
        context = self.settings.tls_context()
        context.check_hostname = False
        with socket.create_connection((entrance["host"], entrance["port"])) as link:
            answer["port"]["connects"] = True
            if not wire.Session(link, on_reply=lambda: answer.update(admitted=True)).offers_tls():
                return
            with context.wrap_socket(link, server_hostname=entrance["host"]) as secure:
                certificate = secure.getpeercert()
                with suppress(OSError):
                    secure.unwrap()
        if not may_be_for(certificate or {}, entrance["host"]):
            raise tls_error(f"hostname mismatch, certificate is not valid for {entrance['host']}")

    def find_server(self, answer: Json, session: wire.Session, entrance: Json) -> None:
        database = entrance["database"] or self.postgres.get("database", "postgres")
        parameters = {"user": self.user, "database": database, "application_name": "failscope"}
        session.log_in(parameters, self.settings.get("password"), self.request["allows_md5"])
        identity, in_recovery = session.first_row(IDENTITY)
        answer.update(identity=identity, in_recovery=in_recovery == "t")
        session.log_out()
