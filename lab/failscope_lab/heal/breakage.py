"""Carries out a seed's faults."""
import errno
import os
import random
import signal
from contextlib import suppress

from .. import wire
from .seeds import Fault
from .site import Site
from .witness import Witness


class Breakage:
    def __init__(self, site: Site, witness: Witness, seed: int) -> None:
        self.site, self.witness, self.options = site, witness, site.layout.options
        self.dice = random.Random(seed)
        self.broken: list[str] = []

    def inflict(self, fault: Fault) -> list[str]:
        """The services that were hit; none if all with that role are broken already."""
        self.site.idle(fault.delay)
        primaries = self.witness.primaries()
        services = {"primary": primaries, "standby": [member for member in self.options.members if member not in primaries],
                    "dcs": self.options.dcs, "entrance": [self.options.proxy, self.options.pooler]}[fault.place]
        intact = [service for service in services if service and service not in self.broken]
        targets = self.dice.sample(intact, len(intact) // 2 + 1 if fault.kind == "stop-majority" else min(1, len(intact)))
        for service in targets:
            self.hit(fault.kind, service)
        self.broken += targets
        return targets

    def hit(self, kind: str, service: str) -> None:
        options = self.options
        verbs = {"kill": "kill", "stop": "stop", "stop-majority": "stop", "freeze": "pause"}
        cuts = {"cut-dcs": options.dcs, "cut-members": options.members, "cut-proxy": [options.proxy], "cut-all": options.services}
        others = {"freeze-patroni": self.freeze_patroni, "full-disk": self.fill_disk, "permissions": self.open_folder,
                  "pause-and-kill": self.pause_and_kill, "diverge": self.diverge, "lose-wal": self.lose_wal}
        if kind in verbs:
            self.site.control(verbs[kind], service)
        elif kind in cuts:
            self.site.cut(service, cuts[kind])
        else:
            others[kind](service)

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
