"""Asks a member's Patroni and PostgreSQL, and all that it should reach, with Patroni's own modules and configuration.

Prints one JSON object. Errors are told in fixed words, since their texts may quote a password. Runs on Python 3.6.
"""
import http.client
import ipaddress
import json
import logging
import os
import re
import signal
import socket
import ssl
import sys
import threading
import time
from contextlib import suppress
from typing import Any, Callable, Dict, List, Optional, Tuple
from urllib.parse import urlsplit

Json = Dict[str, Any]
Place = Tuple[Any, int]

LARGEST_ANSWER = 1 << 20
# No two servers start in the same microsecond.
IDENTITY = "SELECT pg_catalog.date_part('epoch', pg_catalog.pg_postmaster_start_time()), pg_catalog.pg_is_in_recovery()"
SECOND_LOOK = 1.5
STORE_PORTS = {"etcd3": 2379, "etcd": 2379, "consul": 8500, "zookeeper": 2181}
FAILURES = [
    ("full", "too many clients|slots are reserved|no more connections"),
    ("login", "password|authentication|pg_hba|no such (user|database)|does not exist|not permitted|not allowed|certificate"
              "|SSL (was )?required|login rejected|bouncer config error"),
    ("busy", "the database system is"),
    ("refused", "Connection refused|No such file"),
    ("timeout", "timeout|timed out"),
]


def failure(error: BaseException) -> str:
    if isinstance(error, ImportError):
        return "driver"
    if isinstance(error, ssl.SSLError) and "timed out" not in str(error):
        return "tls"
    return next((word for word, pattern in FAILURES if re.search(pattern, str(error))), "dropped")


def contents(path: str) -> str:
    try:
        with open(path, errors="surrogateescape") as file:
            return file.read(LARGEST_ANSWER)
    except OSError:
        return ""


def address(text: str, port: int) -> Place:
    parts = urlsplit(text if "//" in text else "//" + text)
    return parts.hostname, parts.port or port


def listening(text: str, port: int) -> Place:
    """Where a program is reached that listens on `a,b:port`."""
    hosts, _, number = text.rpartition(":") if re.search(r":\d+$", text) else (text, "", port)
    host = hosts.split(",")[0].strip("[] ")
    return {"": "127.0.0.1", "*": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}.get(host, host), int(number)


def tls(authority: Optional[str], certificate: Optional[str], key: Optional[str], password: Optional[str] = None, verifies: bool = True) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=authority)
    if not verifies:
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if certificate:
        context.load_cert_chain(certificate, key, password or "")
    return context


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


def adopt(pid: int) -> str:
    """Takes the variables, folder and modules of Patroni's process, and returns its file; empty if it has none."""
    words = contents(f"/proc/{pid}/cmdline").split("\0")
    start = next(index for index, word in enumerate(words) if re.search(r"(^|/)patroni(\.py)?$", word))
    if os.stat(f"/proc/{pid}").st_uid == os.getuid():
        os.environ.update(pair.partition("=")[::2] for pair in contents(f"/proc/{pid}/environ").split("\0") if "=" in pair[1:])
        if os.access(f"/proc/{pid}/cwd", os.X_OK):
            os.chdir(f"/proc/{pid}/cwd")
        sys.path.insert(0, os.path.dirname(os.path.realpath(words[start])))
    return next((os.path.abspath(word) for word in words[start + 1:] if word and word[0] != "-"), "")


def configuration(path: str) -> Json:
    try:
        from patroni.config import Config
        return Config(path or "", validator=None).copy()
    except Exception:
        return {}


def driver() -> Callable[..., Any]:
    try:
        from psycopg2 import connect
    except ImportError:
        from psycopg import connect
    return connect


class Probe:
    def __init__(self, request: Json) -> None:
        self.request, self.patience = request, request["patience"]
        self.file = adopt(request["patroni"]) if request["patroni"] else request["file"]
        self.config = configuration(self.file)
        self.postgres = self.config.get("postgresql") or {}
        self.login = (self.postgres.get("authentication") or {}).get("superuser") or self.postgres.get("superuser") or {}
        self.user = self.login.get("username", "postgres")
        self.data = self.data_directory()
        self.lock_file = (contents(f"{self.data}/postmaster.pid").split("\n") + [""] * 8)[:8]
        self.answers: Json = {"rest": {}, "server": {}, "stores": {}, "peers": {}, "ways": {}}
        self.threads: List[threading.Thread] = []
        self.deadline = 0.0
        self.once = threading.Lock()
        # The variables of a client in the same container would lead elsewhere.
        for name in ("PGHOSTADDR", "PGSERVICE", "PGOPTIONS", "PGTARGETSESSIONATTRS"):
            os.environ.pop(name, None)

    def data_directory(self) -> Any:
        named, servers = self.postgres.get("data_dir"), self.request["servers"]
        if named and (self.request["patroni"] or os.path.isabs(named)):
            return os.path.abspath(named)
        folder = f"/proc/{servers[0]}/cwd" if len(servers) == 1 else ""
        return os.readlink(folder) if os.access(folder, os.X_OK) else None

    def start(self, answer: Json, question: Callable[..., Any], *arguments: Any) -> Json:
        """An answer counts as timed out until its question ends."""
        def run() -> None:
            try:
                answer["failure"] = question(answer, *arguments)
            except Exception as error:
                answer["failure"] = failure(error)

        answer["failure"] = "timeout"
        thread = threading.Thread(target=run, daemon=True)
        thread.start()
        self.threads.append(thread)
        return answer

    def fetch(self, place: Place, path: str, context: Any, body: Optional[str] = None) -> str:
        """Whatever the status, since 503 has a body, too; follows no redirection and uses no proxy."""
        link = http.client.HTTPSConnection(*place, context=context) if context else http.client.HTTPConnection(*place)
        try:
            link.request("POST" if body else "GET", path, body)
            return link.getresponse().read(LARGEST_ANSWER).decode()
        finally:
            link.close()

    def get(self, place: Place, path: str, context: Any, body: Optional[str] = None) -> Any:
        try:
            return json.loads(self.fetch(place, path, context, body))
        except json.JSONDecodeError:
            return None

    def knock(self, answer: Json, place: Place) -> None:
        with socket.create_connection(place):
            answer["connects"] = True

    def describe(self) -> None:
        group = (self.config.get("citus") or {}).get("group")
        program = contents(f"{self.data}/postmaster.opts").split(" ")[0]
        self.answers.update(
            name=self.config.get("name"), scope=self.config.get("scope"), group=group, superuser=self.user,
            address=self.postgres.get("connect_address"),
            postmaster=abs(int(self.lock_file[0])) if self.lock_file[0].lstrip("-").isdigit() else None,
            paths={"PATRONI_YML": self.file, "DATA_DIRECTORY": self.data, "CLUSTER": self.config.get("scope"),
                   "PG_BIN": self.postgres.get("bin_dir") or os.path.dirname(program) or None})
        accounts = [line.split(":") for line in contents("/etc/passwd").splitlines()]
        self.answers["user"] = next((row[0] for row in accounts if row[2:3] == [str(os.getuid())]), str(os.getuid()))

    def disk(self, answer: Json) -> None:
        disks = [os.statvfs(path) for path in (self.data, f"{self.data}/pg_wal") if os.path.isdir(path)]
        answer["free"] = min(disk.f_bavail * disk.f_frsize for disk in disks if disk.f_blocks)

    # Patroni

    def ask_patroni(self, *paths: str) -> None:
        if self.request["asks_patroni"] and (self.config.get("restapi") or {}).get("listen"):
            for path in paths:
                self.answers["rest"][path] = self.start({}, self.rest, path)

    def ask_patroni_about_store(self) -> None:
        """Only once the DCS is known to work, as Patroni would else log errors about these requests."""
        if self.once.acquire(blocking=False):
            self.ask_patroni("cluster", "history", "config")

    def rest(self, answer: Json, path: str) -> None:
        api, control = self.config["restapi"], self.config.get("ctl") or {}
        answer["place"] = listening(str(api["listen"]), 8008)
        own = control if control.get("certfile") else api if api.get("verify_client") == "required" else {}
        # The port is this machine's own, its certificate is for another name, and no secret is sent.
        context = api.get("certfile") and tls(None, own.get("certfile"), own.get("keyfile"), own.get("keyfile_password"), False)
        body = self.get(answer["place"], "/" + path, context)
        answer["body"] = without_secrets(body, self.request["settings"]) if path == "config" else body
        if path == "cluster" and body:
            for member in body["members"][:64]:
                if member.get("host"):
                    self.ask_peer(member["name"], member["host"], member.get("port", 5432))

    def ask_peer(self, name: str, host: str, port: int) -> None:
        if name != self.config.get("name") and self.answers["peers"].get(name, {}).get("place") != (host, port):
            self.answers["peers"][name] = self.start({"place": (host, port)}, self.knock, (host, port))

    # The DCS

    def ask_stores(self) -> None:
        kind = next((kind for kind in STORE_PORTS if self.config.get(kind)), "")
        section = self.config.get(kind) or {}
        named = section.get("proxy") or section.get("url") or section.get("hosts") or section.get("host") or []
        texts = [str(text).strip(" '\"") for text in (named.split(",") if isinstance(named, str) else named)][:16]
        self.answers["paths"]["CERTIFICATE_FILE"] = section.get("cert") or section.get("cacert")
        is_etcd = self.answers["is_etcd"] = kind.startswith("etcd")
        places = [address(text, int(section.get("port", STORE_PORTS[kind]))) for text in texts]
        if not (is_etcd and places):
            self.ask_patroni_about_store()
        is_secure = section.get("protocol") == "https" or any(text.startswith("https:") for text in texts)
        # Patroni may name one member, and learn of the others from it.
        others = [(store["host"], places[0][1]) for store in self.request["stores"]
                  if is_etcd and places and not any(host in store["names"] for host, _ in places)]
        for place in places + others:
            question = (self.etcd, place, section if is_secure else None) if is_etcd else (self.knock, place)
            self.answers["stores"][str(place)] = self.start({"place": place, "is_named": place in places}, *question)

    def etcd(self, answer: Json, place: Place, secure: Any) -> Optional[str]:
        answer.update(scheme="https" if secure else "http", address=socket.getaddrinfo(*place)[0][4][0])
        try:
            context = secure and tls(secure.get("cacert"), secure.get("cert"), secure.get("key"))
            health = self.get(place, "/health", context)
        except (ssl.SSLError, PermissionError):
            self.ask_patroni_about_store()
            return "tls"
        answer["connects"] = True
        if not isinstance(health, dict) or "health" not in health:
            self.ask_patroni_about_store()
        elif health["health"] in ("true", True):
            answer["health"] = "healthy"
            self.ask_patroni_about_store()
        else:
            answer["health"] = "leaderless"
            # Before 3.5, etcd gives no reason.
            if "NOSPACE" in str(health.get("reason") or self.get(place, "/v3/maintenance/status", context, "{}")):
                answer["health"] = "full"
                # Unlike its status, these need no login.
                revisions = re.findall(r"^etcd_debugging_mvcc_(\w+_revision) (\S+)$", self.fetch(place, "/metrics", context), re.M)
                answer.update((name, int(float(number))) for name, number in revisions)
        return None

    # PostgreSQL

    def connect(self, place: Place, database: Optional[str] = None, **more: Any) -> Any:
        connect = driver()
        login = {key: str(value) for key, value in self.login.items() if key != "username" and value is not None}
        link = connect(host=place[0], port=place[1], user=self.user, application_name="failscope",
                       dbname=database or self.postgres.get("database", "postgres"), **login, **more)
        link.autocommit = True
        return link

    def server_place(self) -> Place:
        """The way that Patroni takes itself, which pg_hba.conf must allow."""
        _, _, _, port, folder, host, _, _ = self.lock_file
        if folder and (self.postgres.get("use_unix_socket") or not self.login or not host):
            return os.path.join(self.data, folder), int(port)
        return listening(str(self.postgres.get("listen") or f"{host}:{port}"), 5432)

    def server(self, answer: Json) -> Optional[str]:
        if not self.lock_file[3] and not self.postgres.get("listen"):
            return "configuration"
        answer["place"] = self.server_place()
        # The server would log the attempt as FATAL.
        if self.lock_file[7].strip() in ("starting", "stopping", "standby"):
            return "busy"
        link = self.connect(answer["place"], options=self.request["options"])
        try:
            self.look(answer, link.cursor())
        finally:
            link.close()
        return None

    def look(self, answer: Json, cursor: Any) -> None:
        def ask(statement: str) -> Any:
            cursor.execute("BEGIN READ ONLY")
            cursor.execute(statement)
            value = cursor.fetchone()[0]
            cursor.execute("ROLLBACK")
            return value

        def facts() -> Json:
            found = ask(self.request["facts"])
            if found["receiver"]:
                found["receiver"]["conninfo"] = " ".join(re.findall(r"\bapplication_name=\S+", found["receiver"]["conninfo"] or ""))
            return found

        def stands_still(first: Json, last: Json) -> Any:
            return (first["in_recovery"] and first["position"] != first["replayed"] == last["replayed"]
                    or set(first["waiting_commits"] or []) & set(last["waiting_commits"] or []))

        answer["identity"] = f"{ask(IDENTITY):.5f}"
        first = last = answer["facts"] = facts()
        answer["control"] = ask(self.request["control"])
        end = time.monotonic() + SECOND_LOOK
        self.deadline = max(self.deadline, end + 0.5)
        while stands_still(first, last) and time.monotonic() < end:
            time.sleep(0.1)
            last = facts()
        answer["later"] = last

    def may_log_in(self, entrance: Json) -> bool:
        """A login that is sure to fail is not tried, as the next report would take its lines for a client's trouble."""
        if not self.login or entrance["logins"] is not None and self.user not in entrance["logins"]:
            return False
        own, end = self.answers["server"], time.monotonic() + self.patience / 6
        while own.get("failure") == "timeout" and "identity" not in own and time.monotonic() < end:
            time.sleep(0.02)
        host = entrance["host"]
        if host == "127.0.0.1":
            host, _ = address(str(self.postgres.get("connect_address", host)), 5432)
        folder = self.postgres.get("config_dir") or self.data
        rules = contents((self.postgres.get("parameters") or {}).get("hba_file") or f"{folder}/pg_hba.conf")
        return own.get("failure") != "login" and may_admit(rules, self.user, socket.getaddrinfo(host, None)[0][4][0])

    def way(self, answer: Json, entrance: Json) -> Optional[str]:
        if not self.may_log_in(entrance):
            return "login"
        place = entrance["host"], entrance["port"]
        # libpq does not tell a port that is silent from a session that waits.
        timer = threading.Timer(self.patience / 2, self.start, (answer["port"], self.knock, place))
        timer.start()
        try:
            link = self.connect(place, entrance["database"])
            try:
                cursor = link.cursor()
                cursor.execute(IDENTITY)
                started, answer["in_recovery"] = cursor.fetchone()
                answer["identity"] = f"{started:.5f}"
            finally:
                link.close()
        except Exception as error:
            answer["port"]["connects"] = not re.search("Connection refused|translate host|resolve host|No route|unreachable|Errno -", str(error))
            raise
        finally:
            timer.cancel()
        return None

    def run(self) -> Json:
        # On a busy machine, loading it takes seconds that are no server's fault.
        with suppress(ImportError):
            driver()
        self.deadline = time.monotonic() + self.patience
        self.describe()
        if self.request["servers"]:
            self.start(self.answers["server"], self.server)
        self.answers["disk"] = self.start({}, self.disk)
        self.ask_patroni("patroni")
        for peer in self.request["peers"]:
            if peer["scope"] == self.config.get("scope"):
                self.ask_peer(peer["name"], *address(peer["address"], 5432))
        self.ask_stores()
        for entrance in self.request["entrances"]:
            self.answers["ways"][entrance["id"]] = self.start({"port": {}}, self.way, entrance)
        while any(thread.is_alive() for thread in self.threads) and time.monotonic() < self.deadline:
            time.sleep(0.02)
        return self.answers


def without_secrets(settings: Any, known: List[str]) -> Optional[Json]:
    """The cluster's settings may hold commands and logins, so only switches and known names leave."""
    if not isinstance(settings, dict):
        return None
    return {key: without_secrets(value, known) if isinstance(value, dict) else value for key, value in settings.items()
            if isinstance(value, (dict, bool)) or key in known}


def main(text: str) -> None:
    request = json.loads(text)
    # Ends this process even if its disk hangs, or whoever asked is gone.
    signal.alarm(request["patience"] + 15)
    logging.disable(logging.CRITICAL)
    sys.excepthook = lambda kind, *_: print(f"the probe failed with {kind.__name__}", file=sys.stderr)
    print(json.dumps(Probe(request).run(), default=str), flush=True)
    # Threads that still wait must not delay the end.
    os._exit(0)
