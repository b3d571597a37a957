"""Runs commands side by side, keeps the output of each in a file, and reports their times."""

from __future__ import annotations

import asyncio
import os
import re
import subprocess
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TARGET = ROOT / os.environ.get("CARGO_TARGET_DIR", "target")
TOOLS = ROOT / os.environ.get("TOOLS_DIR", ".tools")

# The summary lines of libtest, node and unittest.
PASSED = re.compile(r"^(?:test result: \w+\. (\d+) passed|\s*ℹ pass (\d+)$|Ran (\d+) tests? in)", re.MULTILINE)
SKIPPED = re.compile(r"SKIPPED:.*|^test \S+ \.\.\. ignored.*|ℹ (?:skipped|todo) [1-9]\d*$", re.MULTILINE)


@dataclass(frozen=True)
class Job:
    name: str
    command: Sequence[str]
    folder: Path = ROOT
    variables: Mapping[str, str] = field(default_factory=dict)
    # The cores that the job needs to meet its deadlines. A job without deadlines needs none, and runs at the lowest priority.
    cores: int = 0


@dataclass(frozen=True)
class Result:
    name: str
    status: int
    output: str
    started_secs: float
    secs: float

    @property
    def skips(self) -> list[str]:
        return SKIPPED.findall(self.output)

    @property
    def tests_passed(self) -> int:
        return sum(int("".join(groups)) for groups in PASSED.findall(self.output))


class Stop(Exception):
    """A job failed on which the remaining ones depend."""


class Cores:
    """Gives out cores in the order of the requests, so that small jobs cannot keep a large one waiting."""

    def __init__(self, count: int) -> None:
        self._count = count
        self._free = asyncio.Semaphore(count)
        self._turn = asyncio.Lock()

    async def take(self, wanted: int) -> int:
        taken = min(wanted, self._count)
        async with self._turn:
            for _ in range(taken):
                await self._free.acquire()
        return taken

    def give_back(self, taken: int) -> None:
        for _ in range(taken):
            self._free.release()


class Runner:
    def __init__(self, logs: Path, *, skips_fail: bool, limit_secs: float | None) -> None:
        self.results: list[Result] = []
        self._logs = logs
        self._skips_fail = skips_fail
        self._limit_secs = limit_secs
        self._began = time.monotonic()
        cores = max(2, os.cpu_count() or 2)
        self._with_deadlines = Cores(cores)
        self._background = Cores(cores)
        logs.mkdir(parents=True, exist_ok=True)

    async def run_all(self, jobs: Sequence[Job]) -> None:
        """Starts each job, in this order, as soon as there is room for it."""
        await asyncio.gather(*(self._run_in_turn(job) for job in jobs))

    async def run_beside(self, jobs: Sequence[Job], may_begin: asyncio.Event, has_ended: asyncio.Event) -> None:
        """As `run_all`, but after the jobs with several cores, one core stays free for other work until that has ended."""

        async def spare() -> None:
            taken = await self._with_deadlines.take(1)
            may_begin.set()
            await has_ended.wait()
            self._with_deadlines.give_back(taken)

        wide = [self._run_in_turn(job) for job in jobs if job.cores > 1]
        await asyncio.gather(*wide, spare(), *(self._run_in_turn(job) for job in jobs if job.cores <= 1))

    async def require(self, job: Job, *, low_priority: bool = False) -> str:
        """Runs a job at once and returns its output. Raises `Stop` if it fails."""
        result = await self._run(job, low_priority=low_priority)
        if result.status != 0:
            raise Stop(job.name)
        return result.output

    def has_failed(self, result: Result) -> bool:
        return result.status != 0 or (self._skips_fail and bool(result.skips))

    def report(self) -> bool:
        """Prints when each job ran, and returns whether all passed."""
        print(f"\n{'phase':<64}{'start':>7}{'time':>7}")
        for result in sorted(self.results, key=lambda result: result.started_secs):
            mark = "  FAILED" if self.has_failed(result) else "  skipped tests" if result.skips else ""
            print(f"{result.name:<64}{minutes(result.started_secs):>7}{minutes(result.secs):>7}{mark}")
        print(f"{'all':<64}{'':>7}{minutes(time.monotonic() - self._began):>7}\nThe output of each phase is in {self._logs}")
        failed = sum(map(self.has_failed, self.results))
        passed = sum(result.tests_passed for result in self.results)
        if passed or failed:
            print(f"{passed} passed, {failed} failed")
        return not failed

    async def _run_in_turn(self, job: Job) -> None:
        cores = self._with_deadlines if job.cores else self._background
        taken = await cores.take(job.cores or 1)
        try:
            await self._run(job, low_priority=not job.cores)
        finally:
            cores.give_back(taken)

    async def _run(self, job: Job, *, low_priority: bool) -> Result:
        log = self._logs / (re.sub(r"\W+", "-", job.name) + ".log")
        started = time.monotonic()
        with log.open("wb") as output:
            process = await asyncio.create_subprocess_exec(
                *("nice", "-n", "19" if low_priority else "0", *job.command),
                cwd=job.folder,
                env={**os.environ, **job.variables},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
            try:
                await asyncio.wait([asyncio.ensure_future(process.wait())], timeout=self._limit_secs)
            finally:
                if process.returncode is None:
                    process.kill()
                    output.write(b"\nstopped before its end\n")
                status = await process.wait()
        text = log.read_text(errors="replace")
        result = Result(job.name, status, text, started - self._began, time.monotonic() - started)
        self.results.append(result)
        self._print(result)
        return result

    def _print(self, result: Result) -> None:
        verdict = "FAILED" if self.has_failed(result) else "ok"
        tests = f", {result.tests_passed} tests" if result.tests_passed else ""
        lines = [f"{minutes(result.started_secs + result.secs):>6} {verdict:<6} {result.name} ({minutes(result.secs)}{tests})"]
        # Without cargo's messages for programs; it prints those for people too.
        shown = [line for line in result.output.splitlines() if not line.startswith('{"reason":')]
        print("\n".join(lines + (shown if result.status != 0 else result.skips)), flush=True)


def minutes(secs: float) -> str:
    return "{}:{:02}".format(*divmod(round(secs), 60))
