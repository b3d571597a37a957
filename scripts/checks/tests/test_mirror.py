import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from jobs import ROOT


def shell(script, folder):
    identity = 'git() { command git -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false "$@"; }\n'
    return subprocess.run(["sh", "-ec", identity + script], cwd=folder, check=True, capture_output=True, text=True).stdout


class Mirror(unittest.TestCase):
    def test_only_files_with_another_content_get_a_new_time(self):
        with tempfile.TemporaryDirectory() as name:
            folder, copy = Path(name), Path(name, "copy")
            shell("git init first; cd first; touch same edited gone; echo built >.gitignore; git add .; git commit -m 1", folder)
            shell(f"'{ROOT}/.ci/mirror' first copy; touch copy/built copy/stray", folder)
            for file in ["same", "edited"]:
                os.utime(copy / file, (1, 1))

            shell("git clone first second; cd second; echo 2 >edited; touch -t 200001010000 edited new; rm gone", folder)
            status = shell("git status --short", folder / "second")
            shell(f"'{ROOT}/.ci/mirror' second copy", folder)

            self.assertEqual({file.name for file in copy.glob("[a-z]*")}, {"same", "edited", "new", "built"})
            self.assertEqual((copy / "same").stat().st_mtime, 1)
            self.assertEqual((copy / "edited").read_text(), "2\n")
            self.assertGreaterEqual((copy / "edited").stat().st_mtime, (copy / "built").stat().st_mtime)
            self.assertEqual(shell("git status --short", folder / "second"), status)
