"""The Compose project in shop/, on the engine of `scripts/docker-engine with`."""
import os
import subprocess

from support import TOP, Case


class Project(Case):
    def setUp(self):
        super().setUp()
        self.name = f"shop{os.getpid()}"
        self.environment |= {"COMPOSE_FILE": str(TOP / "Tests/Integration/shop/compose.yaml"), "COMPOSE_PROJECT_NAME": self.name,
                             **{name: os.environ[name] for name in ("DOCKER_HOST", "DOCKER_CONFIG", "PATH")}}
        self.addCleanup(self.shell, "docker compose down --volumes --timeout 0")

    def printed(self, line):
        return subprocess.run(line, shell=True, cwd=self.folder, env=self.environment, capture_output=True, text=True).stdout

    def logged(self, text):
        self.until(lambda: text in self.printed("docker compose logs"))
