"""The drivers: how the client of each is built and started, and which version it uses."""
import json
import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from .. import programs

HINT = "scripts/setup drivers"
# Where the clients see themselves, so that no traceback names a folder of this machine.
ROOT = Path("/srv")
APP = ROOT / "app"
NODE_MODULES = programs.TOP / ".build/node-pg/usr/share/nodejs"


@dataclass(frozen=True)
class Driver:
    name: str
    # Debian's; without one, the driver is in NODE_MODULES.
    package: str | None
    command: list[str]

    def version(self) -> str:
        if self.package is None:
            return json.loads(Path(programs.existing(NODE_MODULES / "pg/package.json", HINT)).read_text())["version"]
        return package_version(self.package)


def python(name: str) -> Driver:
    return Driver(name, f"python3-{name}", [programs.SYSTEM_PYTHON, f"{APP}/orders_{name}.py"])


DRIVERS = [
    *map(python, ["psycopg2", "psycopg", "asyncpg", "sqlalchemy"]),
    Driver("jdbc", "libpostgresql-jdbc-java", ["java", "-cp", ":".join([str(APP), *programs.JARS]), "com.example.shop.Orders"]),
    Driver("node-postgres", None, ["node", f"{APP}/orders.js"]),
    Driver("lib-pq", "golang-github-lib-pq-dev", [f"{APP}/orders_pq"]),
    Driver("pgx", "golang-github-jackc-pgx-v4-dev", [f"{APP}/orders_pgx"]),
    Driver("ruby-pg", "ruby-pg", ["ruby", f"{APP}/orders.rb"]),
    Driver("php-pdo", "php-pgsql", ["php", f"{APP}/orders.php"]),
]


def package_version(package: str) -> str:
    """The authors' version, without Debian's epoch and revision."""
    answer = subprocess.run(["dpkg-query", "--show", "--showformat=${Version}", package], capture_output=True, text=True).stdout
    if not (match := re.match(r"(?:\d+:)?([\d.]+)", answer)):
        raise programs.Missing(f"{package} is not there: {HINT}")
    return match[1]


def build(app: Path) -> None:
    shutil.copytree(programs.TOP / "lab/drivers", app)
    shutil.copytree(NODE_MODULES, app / "node_modules", ignore_dangling_symlinks=True)
    subprocess.run(["javac", "-cp", ":".join(programs.JARS), "-d", app, app / "Orders.java"], check=True)
    # Without modules, Go takes Debian's sources and downloads nothing.
    environment = os.environ | {"GO111MODULE": "off", "GOPATH": "/usr/share/gocode", "CGO_ENABLED": "0"}
    for source in app.glob("*.go"):
        subprocess.run(["go", "build", source.name], cwd=app, env=environment, check=True)
