import asyncio
import contextlib
import io
import re
import sys
import tempfile
import unittest
from pathlib import Path

from jobs import Cores, Job, Runner, Stop


def run(script, *, skips_fail=True, limit_secs=None):
    """Whether a run of this shell script passes, and what it prints."""

    async def main(logs):
        runner = Runner(logs, skips_fail=skips_fail, limit_secs=limit_secs)
        await runner.run_all([Job("job", ["sh", "-c", script])])
        return runner.report()

    with tempfile.TemporaryDirectory() as logs, contextlib.redirect_stdout(io.StringIO()) as printed:
        return asyncio.run(main(Path(logs))), printed.getvalue()


class Verdicts(unittest.TestCase):
    def test_the_tests_of_all_runners_are_counted(self):
        passed, printed = run("echo 'test result: ok. 3 passed; 0 failed; 0 ignored'; echo 'ℹ pass 4'; echo 'ℹ skipped 0'")
        self.assertTrue(passed)
        self.assertTrue(printed.endswith("7 passed, 0 failed\n"), printed)

    def test_a_failure_shows_its_output(self):
        passed, printed = run("echo the reason >&2; exit 3")
        self.assertFalse(passed)
        self.assertIn("the reason", printed)

    def test_a_skip_fails_only_in_ci(self):
        for line in ["  · SKIPPED" + ": no browser", "test slow ... ignored", "ℹ skipped 2"]:
            self.assertFalse(run(f"echo '{line}'")[0], line)
            passed, printed = run(f"echo '{line}'", skips_fail=False)
            self.assertTrue(passed, line)
            self.assertIn("skipped tests", printed)

    def test_a_test_that_did_not_run_is_not_counted_as_passed(self):
        _, printed = run("echo 'SKIPPED" + ": no browser'; echo 'test result: ok. 3 passed'", skips_fail=False)
        self.assertTrue(printed.endswith("2 passed, 0 failed, 1 skipped\n"), printed)
        passed, printed = run("echo 'test slow ... ignored, long form'; echo 'test result: ok. 3 passed; 0 failed; 1 ignored'")
        self.assertTrue(passed)
        self.assertTrue(printed.endswith("3 passed, 0 failed\n"), printed)

    @unittest.skipUnless(sys.platform == "linux", "only Linux hands over orphans")
    def test_the_cpu_time_includes_processes_that_nobody_waits_for(self):
        _, printed = run(f"({sys.executable} -c 'import time\nwhile time.process_time() < 1: pass' &) | cat")
        self.assertRegex(printed, r"\njob +\S+ +\S+ +0:01\n")

    def test_a_job_that_hangs_fails(self):
        passed, printed = run("exec sleep 600", limit_secs=0.1)
        self.assertFalse(passed)
        self.assertIn("stopped before its end", printed)

    @unittest.skipUnless(sys.platform == "linux", "only Linux hands over orphans")
    def test_a_killed_job_leaves_no_process(self):
        _, printed = run("sleep 600 & echo server $!; kill -KILL $$")
        self.assertFalse(Path("/proc", re.search(r"server (\d+)", printed)[1]).exists())


class Order(unittest.IsolatedAsyncioTestCase):
    async def test_a_required_job_stops_the_run(self):
        with tempfile.TemporaryDirectory() as logs, contextlib.redirect_stdout(io.StringIO()):
            runner = Runner(Path(logs), skips_fail=False, limit_secs=None)
            with self.assertRaises(Stop):
                await runner.require(Job("build", ["false"]))
            self.assertFalse(runner.report())

    async def test_a_missing_program_is_named(self):
        with tempfile.TemporaryDirectory() as logs, contextlib.redirect_stdout(io.StringIO()):
            runner = Runner(Path(logs), skips_fail=False, limit_secs=None)
            await runner.run_all([Job("job", ["./absent"])])
            self.assertEqual(runner.results[0].output, "cannot run ./absent: No such file or directory\n")

    async def test_a_small_job_does_not_overtake_a_large_one(self):
        cores, order = Cores(2), []

        async def use(name, wanted):
            taken = await cores.take(wanted)
            order.append(f"{name} starts")
            await asyncio.sleep(0)
            order.append(f"{name} ends")
            cores.give_back(taken)

        await asyncio.gather(use("first", 1), use("large", 8), use("small", 1))
        self.assertEqual(order, [f"{name} {step}" for name in ["first", "large", "small"] for step in ["starts", "ends"]])
