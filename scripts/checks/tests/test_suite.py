import asyncio
import contextlib
import io
import json
import tempfile
import unittest
from pathlib import Path

import features
import suite
from changes import Package
from jobs import ROOT, Job, Runner, Stop

WORKSPACE = [Package("raft", "raft/", frozenset()), Package("end-to-end", "tests/platform/", frozenset())]


def announce(package):
    message = {
        "reason": "compiler-artifact",
        "manifest_path": str(ROOT / package.folder / "Cargo.toml"),
        "target": {"kind": ["lib"]},
        "profile": {"test": True},
        "executable": "program",
    }
    return f"echo '{json.dumps(message, separators=(',', ':'))}'"


class Building(unittest.IsolatedAsyncioTestCase):
    async def run_with_compiler(self, script):
        with tempfile.TemporaryDirectory() as name, contextlib.redirect_stdout(io.StringIO()):
            folder = Path(name)
            self.runner = Runner(folder, skips_fail=False, limit_secs=120)
            jobs = [Job("wide", ["test", "-e", "built"], folder, cores=1000), Job("small", ["touch", "tested"], folder, cores=1)]
            tools = asyncio.ensure_future(asyncio.sleep(0))
            await suite.build_and_run(self.runner, Job("build", ["sh", "-c", script], folder), WORKSPACE, tools, lambda _: jobs)

    async def test_small_jobs_run_during_the_build_and_wide_ones_after_it(self):
        await self.run_with_compiler(f"{announce(WORKSPACE[0])}; until [ -e tested ]; do sleep 0.1; done; touch built")
        self.assertEqual({result.name: result.status for result in self.runner.results}, {"small": 0, "build": 0, "wide": 0})

    async def test_no_platform_starts_if_the_program_does_not_compile(self):
        with self.assertRaises(Stop):
            await self.run_with_compiler(f"{announce(WORKSPACE[1])}; false")
        self.assertEqual([result.name for result in self.runner.results], ["build"])


class Priorities(unittest.TestCase):
    def test_only_the_short_part_of_the_simulation_yields_to_other_jobs(self):
        program = suite.Program(Package("simulation", "regional/sim/", frozenset()), "it", "program", is_test=True)
        self.assertEqual([job.cores for job in suite.jobs(program, {})], [0, 1])


class Features(unittest.TestCase):
    def test_a_library_with_fewer_features_than_in_the_workspace_is_named(self):
        shared = features.builds("zip v9.1|aes,deflate\nsyn v2|full\nsyn v2|\nshow v1 (/src/show)|testing\n")
        own = features.builds("zip v9.1|aes (*)\nsyn v2|\n\nshow v1 (/src/show)|\n")
        self.assertEqual(features.differences(own, shared), ["zip v9.1 lacks deflate"])
