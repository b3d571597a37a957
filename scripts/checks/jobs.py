"""Runs commands side by side, keeps the output of each in a file, and reports their times."""

from __future__ import annotations

import asyncio
import contextlib
import os
import re
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TARGET = ROOT / os.environ.get("CARGO_TARGET_DIR", "target")
TOOLS = ROOT / os.environ.get("TOOLS_DIR", ".tools")
MEASURE = Path(__file__).with_name("measure.py")

# The summary lines of libtest, node and unittest.
PASSED = re.compile(r"^(?:test result: \w+\. (\d+) passed|\s*ℹ pass (\d+)$|Ran (\d+) tests? in)", re.MULTILINE)
# `#[ignore = "long form"]` marks a test that only `make test-long` runs.
SKIPPED = re.compile(r"SKIPPED:.*|^test \S+ \.\.\. ignored(?!, long form$).*|ℹ (?:skipped|todo) [1-9]\d*$", re.MULTILINE)


@dataclass(frozen=True)
class Job:
    name: str
    command: Sequence[str]
    folder: Path = ROOT
    variables: Mapping[str, str] = field(default_factory=dict)
    # The cores that the job needs to meet its deadlines. A job without deadlines needs none, and runs at the lowest priority.
    cores: int = 0
    # Whether the runner's timeout applies.
    can_hang: bool = True


@dataclass(frozen=True)
class Result:
    name: str
    status: int
    output: str
    started_secs: float
    secs: float
    cpu_secs: float

    @property
    def skips(self) -> list[str]:
        return SKIPPED.findall(self.output)

    @property
    def tests_passed(self) -> int:
        reported = sum(int("".join(groups)) for groups in PASSED.findall(self.output))
        # libtest reports a test as passed that returned early for lack of a tool, and unittest counts all that it found.
        not_run = self.output.count("SKIPPED:") + sum(map(int, re.findall(r"^OK \(skipped=(\d+)", self.output, re.MULTILINE)))
        return max(0, reported - not_run)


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

    @contextlib.asynccontextmanager
    async def spare_core(self) -> AsyncIterator[None]:
        """Keeps one core free of jobs with deadlines."""
        taken = await self._with_deadlines.take(1)
        try:
            yield
        finally:
            self._with_deadlines.give_back(taken)

    async def require(self, job: Job, *, low_priority: bool = False, on_line: Callable[[str], None] | None = None) -> str:
        """Runs a job at once and returns its output, which `on_line` gets as it appears. Raises `Stop` if the job fails."""
        result = await self._run(job, low_priority=low_priority, on_line=on_line)
        if result.status != 0:
            raise Stop(job.name)
        return result.output

    def has_failed(self, result: Result) -> bool:
        return result.status != 0 or (self._skips_fail and bool(result.skips))

    def report(self) -> bool:
        """Prints when each job ran and what it cost, and returns whether all passed."""
        row = "{:<58}{:>7}{:>7}{:>7}{}".format
        print("\n" + row("job", "start", "time", "CPU", ""))
        for result in sorted(self.results, key=lambda result: result.started_secs):
            mark = "  FAILED" if self.has_failed(result) else "  skipped tests" if result.skips else ""
            print(row(result.name, *map(minutes, [result.started_secs, result.secs, result.cpu_secs]), mark))
        cpu_secs = sum(result.cpu_secs for result in self.results)
        print(row("all", "", minutes(time.monotonic() - self._began), minutes(cpu_secs), ""))
        print(f"The output of each job is in {self._logs}")
        failed = sum(map(self.has_failed, self.results))
        passed = sum(result.tests_passed for result in self.results)
        skipped = sum(len(result.skips) for result in self.results)
        if passed or failed or skipped:
            print(f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else ""))
        return not failed

    async def _run_in_turn(self, job: Job) -> None:
        cores = self._with_deadlines if job.cores else self._background
        taken = await cores.take(job.cores or 1)
        try:
            await self._run(job, low_priority=not job.cores)
        finally:
            cores.give_back(taken)

    async def _run(self, job: Job, *, low_priority: bool, on_line: Callable[[str], None] | None = None) -> Result:
        log = self._logs / (re.sub(r"\W+", "-", job.name) + ".log")
        cpu_file, started = log.with_suffix(".cpu"), time.monotonic()
        with log.open("wb") as output:
            process = await asyncio.create_subprocess_exec(
                *(sys.executable, "-S", MEASURE, cpu_file, "19" if low_priority else "0", *job.command),
                cwd=job.folder,
                env={**os.environ, **job.variables},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
            try:
                timeout_secs = self._limit_secs if job.can_hang else None
                with contextlib.suppress(asyncio.TimeoutError):
                    await asyncio.wait_for(follow(process, log, on_line) if on_line else process.wait(), timeout_secs)
            finally:
                if process.returncode is None:
                    process.terminate()
                    output.write(b"\nstopped before its end\n")
                status = await process.wait()
        text = log.read_text(errors="replace")
        cpu_secs = float(cpu_file.read_text()) if cpu_file.exists() else 0
        cpu_file.unlink(missing_ok=True)
        result = Result(job.name, status, text, started - self._began, time.monotonic() - started, cpu_secs)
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


async def follow(process: asyncio.subprocess.Process, log: Path, on_line: Callable[[str], None]) -> int:
    """Passes on each complete line of the log until the process has ended, and returns its status."""
    unfinished = b""
    with log.open("rb") as file:
        while True:
            status = process.returncode
            *lines, unfinished = (unfinished + file.read()).split(b"\n")
            for line in lines:
                on_line(line.decode(errors="replace"))
            if status is not None:
                return status
            await asyncio.sleep(0.2)


async def together(*parts: Awaitable[object]) -> None:
    """Lets every part end before it raises the first failure, so that no process is left behind."""
    for outcome in await asyncio.gather(*parts, return_exceptions=True):
        if isinstance(outcome, BaseException):
            raise outcome


def minutes(secs: float) -> str:
    return "{}:{:02}".format(*divmod(round(secs), 60))
