"""The cluster on which noise and troubles are made: its settings, its tables, and the ways in for clients."""
import re
import socket
import subprocess

from .. import programs, wire
from ..cluster import PASSWORDS
from ..lab import Lab
from ..options import Options

PRIMARY, STANDBY = Options().members
PASSWORD = PASSWORDS["LAB_SUPERUSER_PASSWORD"]
SLOT = "warehouse"
ARCHIVE = "/tmp/archive"
# The archive command removes this file and fails, so that it fails exactly once however busy the machine is.
HICCUP = "/tmp/hiccup"

SETTINGS = [
    "postgresql.parameters.archive_mode='on'",
    "postgresql.parameters.archive_timeout=60",
    f"postgresql.parameters.archive_command='mkdir -p {ARCHIVE} && ! rm {HICCUP} 2>/dev/null && gzip -1 < %p > {ARCHIVE}/%f.gz'",
    "postgresql.parameters.wal_level=logical",
    # On the standby, the limit would also invalidate the slot that Patroni keeps there for the primary.
    f"{PRIMARY}:local.postgresql.parameters.max_slot_wal_keep_size=128MB",
    "postgresql.parameters.max_standby_streaming_delay=1s",
    # Patroni drops the slots that it does not know.
    f"ignore_slots=[{{name: {SLOT}}}]",
    "local.postgresql.pg_hba=[local all all trust, host replication replicator all scram-sha-256, host all intern all reject,"
    " host all all all scram-sha-256]",
]
SCHEMA = f"""CREATE ROLE analyst LOGIN PASSWORD '{PASSWORD}' CONNECTION LIMIT 1;
             CREATE TABLE prices AS SELECT 1 AS cents"""


class Shop(Lab):
    def __init__(self, name: str) -> None:
        super().__init__(Options(name=name, settings=SETTINGS), echo=False)

    def open(self) -> None:
        self.up()
        # The observer's probes would be most of the load.
        self.view.stop()
        self.sql(PRIMARY, SCHEMA)
        self.until(lambda: self.has_logged("WRITE: ID=2"), "writes of the monitor")

    def dial(self, service: str, port: int) -> socket.socket:
        handle = self.cluster.network.socket("observer", kind=socket.SOCK_STREAM)
        handle.settimeout(10)
        handle.connect((self.options.address(service), port))
        return handle

    def session(self, service: str = PRIMARY, user: str = "postgres") -> wire.Connection:
        return wire.Connection(self.dial(service, self.port(service)), user, password=PASSWORD, timeout=30)

    def port(self, service: str) -> int:
        return 6432 if service == self.options.pooler else 5432

    def client(self, program: str, *words: str, at: str = PRIMARY, **login: str) -> list[str]:
        """The command line of one of PostgreSQL's clients, for the observer's namespace."""
        keys = dict(host=self.options.address(at), port=self.port(at), user="postgres", dbname="postgres", password=PASSWORD) | login
        return [f"{programs.postgres_directory(self.options.postgres)}/{program}",
                "--dbname", " ".join(f"{key}={value}" for key, value in keys.items()), *words]

    def run(self, command: list[str]) -> None:
        self.cluster.network.inside("observer", "timeout", "60", *command, check=False)

    def psql(self, *statements: str, at: str = PRIMARY, **login: str) -> None:
        self.run(self.client("psql", "--no-psqlrc", *(f"--command={text}" for text in statements), at=at, **login))

    def keep_running(self, command: list[str]) -> None:
        inside = ["setpriv", "--pdeathsig", "KILL", "nsenter", f"--net={self.cluster.network.path('observer')}"]
        self.helpers.append(subprocess.Popen([*inside, *command], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                                             stderr=subprocess.DEVNULL, start_new_session=True))

    def holds(self, query: str, member: str = PRIMARY) -> bool:
        return self.sql(member, query) == [["t"]]

    def switch_wal(self) -> None:
        # A segment in which nothing was written is not switched.
        self.sql(PRIMARY, "SELECT pg_logical_emit_message(false, 'lab', ''); SELECT pg_switch_wal()")

    def has_logged(self, pattern: str, since: float = 0) -> bool:
        return any(line.at >= since and re.search(pattern, line.text) for line in self.cluster.journal.snapshot())
