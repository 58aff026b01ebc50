"""The first round of questions: a member's Patroni and PostgreSQL, the DCS, and the ports of the other members."""
import http.client
import json
import os
import re
import shutil
import socket
import ssl
import struct
import threading
import time
from contextlib import closing
from typing import Any, List, Optional, Tuple

from probe import IDENTITY, LARGEST_ANSWER, Json, Place, Probe, address, contents, listening, tls, tls_error

SECOND_LOOK = 1.5
HAS_MD5_SECRET = "SELECT EXISTS (SELECT 1 FROM pg_catalog.pg_authid WHERE rolname = session_user AND rolpassword LIKE 'md5%')"
STORE_PORTS = {"etcd3": 2379, "etcd": 2379, "consul": 8500, "zookeeper": 2181}
# pg_control begins with the system identifier, two versions and the state.
CONTROL_HEAD, IN_PRODUCTION = struct.Struct("=QIII"), 6
RECOVERY_FILES = ("standby.signal", "recovery.signal", "recovery.conf")
# The titles of the processes that outlast the sessions and the WAL writer in a shutdown, after an optional cluster_name.
LAST_PROCESSES = r"postgres: (?:.*?: )?(checkpointer|walsender|archiver|logger|stats collector|io worker)\b"


class Round(Probe):
    def __init__(self, request: Json) -> None:
        super().__init__(request)
        self.answers.update(rest={}, server={}, stores={}, peers={})
        self.once = threading.Lock()

    def fetch(self, place: Place, path: str, context: Any, body: Optional[str] = None) -> Tuple[int, str]:
        """Whatever the status, since 503 has a body, too; follows no redirection and uses no proxy."""
        link = http.client.HTTPSConnection(*place, context=context) if context else http.client.HTTPConnection(*place)
        try:
            link.request("POST" if body else "GET", path, body)
            response = link.getresponse()
            return response.status, response.read(LARGEST_ANSWER).decode()
        except (ConnectionResetError, BrokenPipeError, ssl.SSLEOFError) as error:
            # Under TLS 1.3, a server refuses a client's certificate after the handshake, and its alert may get lost.
            if context:
                raise tls_error("the server closed the connection, as it does for a client certificate that it refuses") from error
            raise
        finally:
            link.close()

    def get(self, place: Place, path: str, context: Any, body: Optional[str] = None) -> Any:
        try:
            return json.loads(self.fetch(place, path, context, body)[1])
        except json.JSONDecodeError:
            return None

    def knock(self, answer: Json, place: Place) -> None:
        """The kernel accepts a connection however busy the server is, so this needs less patience."""
        with socket.create_connection(place, self.patience * 0.4):
            answer["connects"] = True

    def describe(self) -> None:
        group = (self.config.get("citus") or {}).get("group")
        program = contents(f"{self.data}/postmaster.opts").split(" ")[0]
        self.answers.update(
            name=self.config.get("name"), scope=self.config.get("scope"), group=group, superuser=self.user,
            address=self.postgres.get("connect_address"),
            postmaster=self.postmaster,
            paths={"PATRONI_YML": self.file, "DATA_DIRECTORY": self.data, "CLUSTER": self.config.get("scope"),
                   "PG_BIN": self.postgres.get("bin_dir") or os.path.dirname(program) or None})
        accounts = [line.split(":") for line in contents("/etc/passwd").splitlines()]
        self.answers["user"] = next((row[0] for row in accounts if row[2:3] == [str(os.getuid())]), str(os.getuid()))

    def describe_login(self) -> None:
        """What psql needs beyond its defaults, which could lead to another cluster's server."""
        port, folder = self.lock_file[3:5]
        self.answers["paths"].update(
            PGHOST=os.path.join(self.data, folder) if folder and not folder.rstrip("/").endswith("/run/postgresql") else None,
            PGPORT=port if port != "5432" else None,
            PGDATABASE=self.postgres.get("database", "postgres") if self.user != "postgres" else None)

    def lineage(self, answer: Json) -> None:
        """From the files, since a stopped server cannot be asked."""
        with open(f"{self.data}/global/pg_control", "rb") as file:
            answer["system"] = str(CONTROL_HEAD.unpack(file.read(CONTROL_HEAD.size))[0])
        segments = [name for name in os.listdir(f"{self.data}/pg_wal") if re.fullmatch("[0-9A-F]{24}", name)]
        answer["timeline"] = int(max(segments)[:8], 16)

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
        if path == "liveness":
            answer["status"], _ = self.fetch(answer["place"], "/liveness", context)
            return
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
        self.answers["paths"].update(ETCD_CACERT=section.get("cacert"), ETCD_CERT=section.get("cert"), ETCD_KEY=section.get("key"),
                                     ETCDCTL=shutil.which("etcdctl"))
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

    def etcd(self, answer: Json, place: Place, secure: Any) -> None:
        answer.update(scheme="https" if secure else "http", address=socket.getaddrinfo(*place)[0][4][0])
        try:
            context = secure and tls(secure.get("cacert"), secure.get("cert"), secure.get("key"))
            health = self.get(place, "/health", context)
        except ssl.SSLError:
            self.ask_patroni_about_store()
            raise
        answer["connects"] = True
        if not isinstance(health, dict) or "health" not in health:
            self.ask_patroni_about_store()
        elif health["health"] in ("true", True):
            answer["health"] = "healthy"
            self.ask_patroni_about_store()
        else:
            answer["health"] = "leaderless"
            # Before 3.5, etcd gives no reason.
            reason = str(health.get("reason") or self.get(place, "/v3/maintenance/status", context, "{}"))
            if "CORRUPT" in reason:
                answer["health"] = "corrupt"
            elif "NOSPACE" in reason:
                answer["health"] = "full"
                # Unlike its status, these need no login.
                revisions = re.findall(r"^etcd_debugging_mvcc_(\w+_revision) (\S+)$", self.fetch(place, "/metrics", context)[1], re.M)
                answer.update((name, int(float(number))) for name, number in revisions)

    # PostgreSQL

    def server(self, answer: Json) -> Optional[str]:
        # Whoever listens on its port meanwhile must not be sent the password.
        if not self.postmaster:
            return "refused" if self.is_data_visible() else "configuration"
        answer["place"] = self.server_place()
        self.describe_login()
        status = self.lock_file[7].strip()
        answer["may_commit"] = self.may_commit(status)
        # The server would log the attempt as FATAL.
        if status in ("starting", "stopping", "standby"):
            return "busy"
        with closing(self.connect()) as link:
            self.look(answer, link.cursor())
        return None

    def may_commit(self, status: str) -> Optional[bool]:
        """For a server that refuses new sessions. In a smart shutdown, the old ones go on committing."""
        # Until recovery begins, pg_control still has the state of the last run.
        if status == "starting":
            return not any(os.path.exists(f"{self.data}/{name}") for name in RECOVERY_FILES)
        try:
            with open(f"{self.data}/global/pg_control", "rb") as file:
                *_, state = CONTROL_HEAD.unpack(file.read(CONTROL_HEAD.size))
        except (OSError, struct.error):
            return None
        # A primary leaves this state with its shutdown checkpoint, which waits for the WAL senders after the last session.
        return state == IN_PRODUCTION and not self.have_sessions_ended()

    def have_sessions_ended(self) -> bool:
        """False, too, if the server's processes cannot be seen."""
        parent = f"\nPPid:\t{self.postmaster}\n"
        children = [pid for pid in os.listdir("/proc") if pid.isdigit() and parent in contents(f"/proc/{pid}/status")]
        titles = [contents(f"/proc/{pid}/cmdline") for pid in children]
        return bool(titles) and all(re.match(LAST_PROCESSES, title) for title in titles)

    def ask_sender(self, receiver: Json) -> None:
        """A receiver goes on saying "streaming" until wal_receiver_timeout, although no packet arrives."""
        host = receiver.get("sender_host")
        if host and not host.startswith(("/", "@")):
            self.answers["sender"] = self.start({}, self.knock, (host, receiver["sender_port"]))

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

        answer["identity"] = ask(IDENTITY)
        first = last = answer["facts"] = facts()
        self.ask_sender(first["receiver"] or {})
        answer["control"] = ask(self.request["control"])
        if ask("SHOW is_superuser") == "on":
            answer["has_md5_secret"] = ask(HAS_MD5_SECRET)
        end = time.monotonic() + SECOND_LOOK
        self.deadline = max(self.deadline, end + 0.5)
        while stands_still(first, last) and time.monotonic() < end:
            time.sleep(0.1)
            last = facts()
        answer["later"] = last

    def ask(self) -> None:
        self.load_driver()
        self.describe()
        if self.request["servers"]:
            self.start(self.answers["server"], self.server)
        self.answers["disk"] = self.start({}, self.disk)
        self.answers["lineage"] = self.start({}, self.lineage)
        self.ask_patroni("patroni", "liveness")
        for peer in self.request["peers"]:
            if peer["scope"] == self.config.get("scope"):
                self.ask_peer(peer["name"], *address(peer["address"], 5432))
        self.ask_stores()


def without_secrets(settings: Any, known: List[str]) -> Optional[Json]:
    """The cluster's settings may hold commands and logins, so only switches and known names leave."""
    if not isinstance(settings, dict):
        return None
    return {key: without_secrets(value, known) if isinstance(value, dict) else value for key, value in settings.items()
            if isinstance(value, (dict, bool)) or key in known}
