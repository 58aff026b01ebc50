"""Process 1 of the namespaces: `python3 -m failscope_lab.drivers.inside SCRATCH` writes the recording into SCRATCH/recording."""
import re
import subprocess
import sys
from contextlib import closing
from pathlib import Path

from . import catalogue
from .attempt import FAILURE, Attempt
from .catalogue import DRIVERS, ROOT, Driver
from .servers import HOSTS, Servers
from .situations import SITUATIONS, Situation


class NotAsPlanned(Exception):
    """An attempt says nothing about its situation."""


def furnish(scratch: Path) -> None:
    (scratch / "hosts").write_text("127.0.0.1 localhost\n" + "".join(f"{address} {host}\n" for host, address in HOSTS.items()))
    commands = [["mount", "--bind", f"{scratch}/hosts", "/etc/hosts"], ["mount", "--bind", str(scratch), str(ROOT)],
                # PostgreSQL is killed with the namespaces, and cannot remove its shared memory.
                ["mount", "-t", "tmpfs", "none", "/dev/shm"], ["ip", "link", "set", "lo", "up"],
                *(["ip", "address", "add", f"{address}/32", "dev", "lo"] for address in HOSTS.values())]
    for command in commands:
        subprocess.run(command, check=True)


def require_success(servers: Servers, driver: Driver) -> None:
    """A client that always fails would otherwise be recorded in every situation."""
    servers.reset()
    with closing(Attempt(driver)) as attempt:
        attempt.run()
    if attempt.output or not servers.primary.sql("SELECT count(*) FROM orders"):
        sys.exit(f"lab: {driver.name} cannot save an order on a healthy cluster:\n{attempt.output}")


def failure(servers: Servers, driver: Driver, situation: Situation) -> str:
    servers.reset()
    earlier = len(re.findall(situation.proof, servers.log()))
    with closing(Attempt(driver)) as attempt:
        situation.play(servers, attempt)
    if attempt.output.count(FAILURE) != 1:
        raise NotAsPlanned(f"the client did not log one failure:\n{attempt.output}")
    if situation.proof and len(re.findall(situation.proof, servers.log())) == earlier:
        raise NotAsPlanned(f"PostgreSQL did not log '{situation.proof}':\n{attempt.output}")
    return attempt.output


def main(scratch: Path) -> int:
    versions = {driver.name: driver.version() for driver in DRIVERS}
    furnish(scratch)
    servers = Servers()
    stack = f"PostgreSQL {servers.primary.sql('SHOW server_version').split()[0]}, HAProxy {catalogue.package_version('haproxy')}"
    status = 0
    for driver in DRIVERS:
        require_success(servers, driver)
        sections = []
        for situation in SITUATIONS:
            try:
                sections.append(f"=== {situation.name}\n{failure(servers, driver, situation)}")
            except (NotAsPlanned, TimeoutError, subprocess.TimeoutExpired) as error:
                print(f"lab: {driver.name} is left without {situation.name}: {error}", file=sys.stderr)
                status = 2
        (ROOT / "recording" / f"{driver.name}.log").write_text(f"# {driver.name} {versions[driver.name]}, {stack}\n" + "".join(sections))
        print(f"{driver.name}: {len(sections)} of {len(SITUATIONS)} situations", flush=True)
    return status


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
