"""The failover that a seed chooses."""
from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True)
class Case:
    # Under Compose, the data is in a volume or in the container's own layer. The others are reached over ssh.
    place: Literal["volume", "layer", "hosts", "loopback"]
    # Of the old primary, at the check.
    state: Literal["killed", "diverged", "cut off"]
    loses: bool
    # A client that logs its writes is the only writer.
    has_client: bool = False

    @property
    def is_compose(self) -> bool:
        return self.place in ("volume", "layer")

    @property
    def settings(self) -> list[str]:
        further = {"killed": [], "diverged": ["postgresql.use_pg_rewind=false"], "cut off": ["synchronous_mode=true"]}
        # A standby must neither replace its frozen WAL sender nor be too far behind to take over.
        return ["ttl=20", "loop_wait=2", "retry_timeout=9", "postgresql.parameters.wal_receiver_timeout=10min",
                "maximum_lag_on_failover=1000000000", *further[self.state]]

    def __str__(self) -> str:
        return f"{self.place}, {self.state}{', logging client' if self.has_client else ''}"


CASES = [
    Case("volume", "killed", loses=True),
    Case("volume", "killed", loses=False, has_client=True),
    Case("layer", "killed", loses=True, has_client=True),
    Case("layer", "killed", loses=False),
    Case("hosts", "killed", loses=True),
    Case("hosts", "killed", loses=False),
    Case("volume", "diverged", loses=True, has_client=True),
    Case("volume", "diverged", loses=False),
    Case("hosts", "diverged", loses=True),
    Case("hosts", "diverged", loses=False),
    Case("volume", "cut off", loses=True),
    Case("volume", "killed", loses=False),
]


def choose(seed: int, on_loopback: bool) -> Case:
    case = CASES[(seed - 1) % len(CASES)]
    return Case("loopback", "killed", case.loses) if on_loopback else case
