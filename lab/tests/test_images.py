import re
import subprocess
import unittest
from pathlib import Path

from failscope_lab.options import Options

TOP = Path(__file__).resolve().parents[2]


class Images(unittest.TestCase):
    def test_a_fresh_clone_has_what_the_image_copies(self):
        lines = [line.split() for line in (TOP / "Dockerfile").read_text().splitlines()]
        paths = [path for words in lines if words[:1] == ["COPY"] and not words[1].startswith("--from") for path in words[1:-1]]
        self.assertIn("Package.swift", paths)
        self.assertEqual([path for path in paths if not subprocess.check_output(["git", "ls-files", path], cwd=TOP)], [])

    def test_every_file_names_the_default_version_of_patroni(self):
        for name in ("Makefile", "docker-compose.yml", "lab/Dockerfile", "Tests/Integration/shop/compose.yaml"):
            named = re.findall(r"(?:PATRONI(?:_VERSION)?(?:=|: |\),)|/member:)([\d.]+)", (TOP / name).read_text())
            self.assertEqual(set(named), {Options.patroni}, name)

    def test_the_image_is_built_with_the_toolchain_of_the_workflows(self):
        files = ["Dockerfile", ".github/workflows/ci.yml", ".github/workflows/release.yml"]
        images = [re.search(r"swift:\S+", (TOP / name).read_text())[0] for name in files]
        self.assertEqual(len(set(images)), 1, images)
