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


class Runs(unittest.TestCase):
    """`.ci/run` in a repository whose checks only print their base, and fail if there is a file named `fault`."""

    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.source, self.cache = Path(temporary.name, "source"), Path(temporary.name, "cache")
        self.source.mkdir()
        (self.source / "Makefile").write_text("ci:\n\t@test ! -e fault\n\t@echo $$BASE\n")
        self.shell(f"git init; cp -R '{ROOT}/.ci' .")
        self.first = self.commit("first")

    def shell(self, script):
        return shell(f"unset BASE MAKEFLAGS MAKELEVEL; export CI_CACHE='{self.cache}'; {script}", self.source).strip()

    def commit(self, file):
        return self.shell(f"touch {file}; git add .; git commit -qm {file}; git rev-parse HEAD")

    def test_only_a_whole_green_run_becomes_the_next_base(self):
        self.assertEqual(self.shell(".ci/run"), "")
        second = self.commit("second")
        self.assertEqual(self.shell("BASE=HEAD .ci/run"), second)
        self.assertEqual(self.shell("touch fault; .ci/run || echo red; rm fault"), "red")
        self.assertEqual(self.shell(".ci/run"), self.first)
        self.assertEqual(self.shell(".ci/run"), second)
        third = self.commit("third")
        self.assertEqual(self.shell("BASE=HEAD~2 .ci/run; .ci/run").split(), [self.first, third])

    def test_as_a_hook_it_leaves_the_repository_alone(self):
        before = self.shell("touch new; git status --short --branch")
        self.shell("GIT_DIR=$PWD/.git GIT_INDEX_FILE=$PWD/.git/index .ci/run")
        self.assertEqual(self.shell("git status --short --branch"), before)

    def test_a_shallow_clone_does_not_cut_the_history_of_later_runs(self):
        self.commit("second")
        self.shell('git clone --depth 1 "file://$PWD" ../shallow; ../shallow/.ci/run; .ci/run')
        self.assertEqual(shell("git rev-list --count HEAD", self.cache / "sources"), "2\n")

    def test_it_checks_the_files_that_git_would_commit(self):
        self.shell("touch private.x forced.x; echo '*.x' >.git/info/exclude; git add --force forced.x; .ci/run")
        self.assertEqual([file.name for file in (self.cache / "sources").glob("*.x")], ["forced.x"])
