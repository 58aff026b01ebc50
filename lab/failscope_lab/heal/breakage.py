"""Carries out a seed's faults."""
import errno
import itertools
import os
import random
import signal
import time
from contextlib import suppress

from .. import processes, wire
from .seeds import Fault
from .site import Site
from .witness import STARTUP, Witness

SERVER = r"^\S*/postgres -D |^postgres: "
# More than the buffers of a connection hold, from which a standby would still read it.
ONLY_HERE = "DROP TABLE IF EXISTS only_here; CREATE TABLE only_here AS SELECT md5(n::text) FROM generate_series(1, 600000) AS n"


class Breakage:
    def __init__(self, site: Site, witness: Witness, seed: int) -> None:
        self.site, self.witness, self.options = site, witness, site.layout.options
        self.dice = random.Random(seed)
        self.free_addresses = itertools.count(100)
        self.broken: list[str] = []
        self.blocked_at = 0.0

    def inflict(self, fault: Fault) -> list[str]:
        """The services that were hit; none if all with that role are broken already."""
        self.site.idle(fault.delay)
        if fault.place == "stack":
            return self.stop_stack()
        primaries = self.witness.primaries()
        services = {"primary": primaries, "standby": [member for member in self.options.members if member not in primaries],
                    "dcs": self.options.dcs, "entrance": [self.options.proxy, self.options.pooler],
                    "proxy": [self.options.proxy], "pooler": [self.options.pooler]}[fault.place]
        intact = [service for service in services if service and service not in self.broken]
        targets = self.dice.sample(intact, len(intact) // 2 + 1 if fault.kind == "stop-majority" else min(1, len(intact)))
        for service in targets:
            self.hit(fault.kind, service)
        self.broken += targets
        return targets

    def stop_stack(self) -> list[str]:
        """The client goes on, since no step is expected to start an application."""
        services = [service for service in self.options.services if service != self.options.client]
        self.site.docker("compose", "stop", *services)
        self.site.refresh()
        self.broken += services
        return services

    def hit(self, kind: str, service: str) -> None:
        options = self.options
        verbs = {"kill": "kill", "stop": "stop", "stop-majority": "stop", "freeze": "pause"}
        cuts = {"cut-dcs": options.dcs, "cut-members": options.members, "cut-proxy": [options.proxy], "cut-all": options.services}
        others = {"freeze-patroni": self.freeze_patroni, "full-disk": self.fill_disk, "permissions": self.open_folder,
                  "pause-and-kill": self.pause_and_kill, "diverge": self.diverge, "lose-wal": self.lose_wal,
                  "disconnect": self.disconnect, "new-address": self.move, "kill-ahead": self.kill_ahead, "promote": self.promote,
                  "take-connections": self.take_connections, "foreign-identifier": self.mistake_cluster, "delete-data": self.delete_data,
                  "delete-control-file": self.delete_control_file, "too-much-memory": self.take_too_much_memory,
                  "block-replication": self.block_replication}
        signals = {"freeze-startup": (STARTUP, signal.SIGSTOP), "freeze-server": (SERVER, signal.SIGSTOP),
                   "crash-process": ("^postgres: .*checkpointer", signal.SIGSEGV)}
        if kind in verbs:
            self.site.control(verbs[kind], service)
        elif kind in cuts:
            self.site.cut(service, cuts[kind])
        elif kind in signals:
            if not (pids := self.site.processes(service, signals[kind][0])):
                raise RuntimeError(f"no process for {kind} in {service}")
            processes.send(pids, signals[kind][1])
        else:
            others[kind](service)

    def block_replication(self, standby: str) -> None:
        """Both servers call it streaming until their timeouts of a minute have passed."""
        primary = self.witness.await_primary()
        self.blocked_at = time.monotonic()
        self.site.cut(standby, [primary], port=5432)

    def disconnect(self, service: str) -> None:
        self.site.docker("network", "disconnect", self.site.network, self.site.layout.container(service))

    def move(self, member: str) -> None:
        """It is back before its lock expires, at an address that nobody has had."""
        self.site.control("kill", member)
        self.disconnect(member)
        self.site.docker("network", "connect", "--alias", member, "--ip", f"{self.options.subnet}.{next(self.free_addresses)}",
                         self.site.network, self.site.layout.container(member))
        self.site.control("start", member)

    def freeze_patroni(self, member: str) -> None:
        if not (pid := self.site.patroni(member)):
            raise RuntimeError(f"no Patroni in {member}")
        os.kill(pid, signal.SIGSTOP)

    def fill_disk(self, member: str) -> None:
        primary = self.witness.await_primary()
        with open(self.site.filler(member), "wb", buffering=0) as handle:
            try:
                while True:
                    handle.write(bytes(1 << 20))
            except OSError as error:
                if error.errno != errno.ENOSPC:
                    raise
        # A server notices only when it needs a new file, and a primary then crashes.
        with suppress(OSError, wire.ServerError):
            self.use_wal(primary, 3)

    def open_folder(self, member: str) -> None:
        self.site.control("stop", member)
        (self.site.volume(member) / "data").chmod(0o777)
        self.site.control("start", member)

    def pause_and_kill(self, member: str) -> None:
        self.site.patronictl(member, "pause", "--wait")
        self.site.control("kill", member)

    def diverge(self, member: str) -> None:
        self.site.cut(member, self.options.members)
        self.site.idle(4)
        self.site.control("kill", member)
        self.witness.await_primary(besides=member)
        self.site.mend_network(member)
        self.site.control("start", member)

    def lose_wal(self, member: str) -> None:
        primary = self.witness.await_primary()
        self.site.control("stop", member)
        self.use_wal(primary, 6)
        self.site.sql(primary, "CHECKPOINT")
        self.site.control("start", member)

    def use_wal(self, primary: str, segments: int) -> None:
        for _ in range(segments):
            self.site.sql(primary, "SELECT txid_current(), pg_switch_wal()")
            self.site.idle(0.5)

    def kill_ahead(self, primary: str) -> None:
        standbys = [member for member in self.options.members if member != primary]
        for member in standbys:
            self.site.control("pause", member)
        self.site.sql(primary, ONLY_HERE, timeout=180)
        self.site.idle(13)  # Until the leader has told the DCS its position.
        self.site.control("kill", primary)
        for member in standbys:
            self.site.control("unpause", member)

    def promote(self, standby: str) -> None:
        """In a paused cluster, where Patroni lets it be."""
        self.site.patronictl(standby, "pause", "--wait")
        self.site.sql(standby, "SELECT pg_promote()")

    def take_connections(self, member: str) -> None:
        sessions = "for n in $(seq 110); do psql -h /var/run/postgresql -U postgres -c 'SELECT pg_sleep(25)' & done; wait"
        self.site.docker("exec", "--detach", self.site.layout.container(member), "bash", "-c", sessions)
        self.site.idle(15)

    def mistake_cluster(self, primary: str) -> None:
        """The DCS has the identifier of another cluster, as after a restore of the wrong backup."""
        for member in sorted(self.options.members, key=lambda member: member == primary):
            self.site.control("stop", member)
        self.site.execute(self.options.dcs[0], "etcdctl", "put", f"/service/{self.options.scope}/initialize", "7000000000000000001")
        for member in self.options.members:
            self.site.control("start", member)

    def delete_data(self, member: str) -> None:
        self.site.execute(member, "sh", "-c", "rm -rf /var/lib/postgresql/data/*")

    def delete_control_file(self, member: str) -> None:
        self.site.control("kill", member)
        (self.site.volume(member) / "data/global/pg_control").unlink()
        self.site.control("start", member)

    def take_too_much_memory(self, member: str) -> None:
        self.set_shared_buffers("900GB")
        self.site.patronictl(member, "restart", self.options.scope, self.site.layout.names[member], "--force")

    def set_shared_buffers(self, size: str) -> None:
        self.site.patronictl(self.witness.await_primary(), "edit-config", "--force", "--quiet", "-p", f"shared_buffers={size}")
