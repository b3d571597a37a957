"""Builds the test programs, and turns each into jobs."""

from __future__ import annotations

import asyncio
import json
import os
import random
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

from changes import Package, output
from jobs import ROOT, TARGET, Job, Runner, together

# The services' clock reads this when the tests begin, so that no test depends on the day or the hour.
START = datetime(2026, 11, 18, 10, tzinfo=timezone.utc)

# Tests use fixed seeds unless these are set; the long forms get a new one in each run.
SEEDS = (
    "E2E_SEED",
    "PROPTEST_RNG_SEED",
    "MODEL_SEED",
    "FUZZ_SEED",
    "CRASH_SEED",
    "REGIONS_SEED",
    "TWO_SEED",
    "REPLICA_FIRST_SEED",
    "CHAOS_SEED",
)

# Packages without servers, whose tests therefore have no deadlines.
PURE = {"types", "domain", "ledger", "replication", "protocol-model", "simulation", "history"}
# They compute for minutes. At the lowest priority they would wait for all platforms, and reach the runner's timeout.
OWN_CORE = {"test: simulation/it, many seeds"}
# The package of `tests/platform`.
PLATFORMS = "end-to-end"
# Packages whose tests start whole platforms.
WHOLE = {PLATFORMS, "bench", "chaos"}
# Jobs that keep two cores busy, and would miss their deadlines beside another.
TWO_CORES = {"test: chaos/chaos", "platform: three_regions_in_a_browser", "test: global/it, alone"}
# Tests that are a job of their own: the ending of its name, and their filters.
SEPARATE = {
    # They have a time limit that the other tests of their program would use up.
    "test: global/it": ("alone", ("repeated_imports_of_the_real_file", "concurrent_logouts")),
    "test: simulation/it": ("many seeds", ("mutants::", "year::", "baskets::", "waiting::", "holds::no_seed")),
}
# These start before the other platforms, in this order, so that no long job remains for the end.
LONGEST = (
    "platform: three_regions",
    "platform: one_region_in_a_browser",
    "platform: three_regions_lose_one",
    "platform: one_region_of_each_release",
    "platform: three_regions_with_the_demo",
    "platform: every_route",
    "platform: server::one_server_starts_and_grows",
)

PAGES = Job("test: pages", ["scripts/test-pages", "--unit"])
SCRIPTS = Job("test: scripts", ["python3", "-m", "unittest", "discover", "-t", ".", "-s", "tests"], ROOT / "scripts/checks")
PROGRAM = Job("build: program", ["scripts/build-program"])


@dataclass(frozen=True)
class Program:
    package: Package
    # Empty for the tests inside a library.
    target: str
    file: str
    is_test: bool


def build(selection: Sequence[str], *, lint: bool) -> Job:
    """With `lint`, clippy compiles the workspace's crates, which spares `cargo clippy` its own pass over all dependencies."""
    command = ["cargo", "build", *selection, "--tests", "--keep-going", "--locked", "--message-format=json-render-diagnostics"]
    clippy = {"RUSTC_WORKSPACE_WRAPPER": "clippy-driver", "CLIPPY_ARGS": "-Dwarnings"} if lint else {}
    # It yields to the tests, so on a slow machine it lasts almost as long as all of them together.
    return Job("build: tests", command, variables=clippy, can_hang=False)


def built_program(line: str, workspace: Sequence[Package]) -> Program | None:
    """The program that this line of cargo's output announces."""
    if not line.startswith('{"reason":"compiler-artifact"') or not (message := json.loads(line))["executable"]:
        return None
    folder = Path(message["manifest_path"]).resolve().parent
    package = next(package for package in workspace if ROOT / package.folder == folder)
    target = "" if "lib" in message["target"]["kind"] else message["target"]["name"]
    return Program(package, target, message["executable"], message["profile"]["test"])


async def build_and_run(
    runner: Runner,
    building: Job,
    workspace: Sequence[Package],
    tools: asyncio.Future[str],
    jobs_of: Callable[[Program], list[Job]],
) -> None:
    """Runs each test program as soon as it is built: tests often wait for a timeout, and the compiler fills those gaps."""
    running: list[asyncio.Future[None]] = []
    has_marquee = asyncio.Event()

    async def compile_all() -> None:
        # Without a core of its own, the build would end after the tests, with one crate on one core.
        async with runner.spare_core():
            await runner.require(building, low_priority=True, on_line=on_line)

    def on_line(line: str) -> None:
        program = built_program(line, workspace)
        if program and program.is_test:
            running.append(asyncio.ensure_future(run(program)))
        elif program and program.target == "marquee":
            has_marquee.set()

    async def run(program: Program) -> None:
        await tools
        # These tests start other programs, which cargo may finish later.
        if program.package.name in (PLATFORMS, "marquee"):
            await asyncio.wait([compiling, asyncio.ensure_future(has_marquee.wait())], return_when=asyncio.FIRST_COMPLETED)
        if program.package.name in WHOLE - {PLATFORMS} or compiling.done():
            await compiling
        found = jobs_of(program)
        await together(runner.run_all([job for job in found if job.cores < 2]), after_build([j for j in found if j.cores >= 2]))

    async def after_build(wide: Sequence[Job]) -> None:
        # While they waited for the build's core, no other job could start.
        await compiling
        await runner.run_all(wide)

    compiling = asyncio.ensure_future(compile_all())
    await asyncio.wait([compiling])
    await together(compiling, tools, *running)


def variables(tools: str, *, long: bool) -> dict[str, str]:
    """The tests' environment. `tools` is the output of `scripts/test-tools`."""
    found = dict(line.removeprefix("export ").split("=", 1) for line in tools.splitlines() if line.startswith("export "))
    defaults = {
        "E2E_PROGRAM": str(TARGET / "debug/marquee"),
        "MARQUEE_CLOCK_OFFSET_SECS": str(round(START.timestamp() - time.time())),
        "PROPTEST_RNG_SEED": "1",
    }
    if long:
        seed = str(random.randrange(2**31))
        print(f"the seed of the long forms is {seed}")
        defaults |= {"TEST_LONG": "1", **dict.fromkeys(SEEDS, seed)}
    return {name: os.environ.get(name, value) for name, value in defaults.items()} | found


def jobs(program: Program, environment: Mapping[str, str], filters: Sequence[str] = ()) -> list[Job]:
    is_long = "TEST_LONG" in environment

    def job(name: str, *arguments: str) -> Job:
        # Long forms put more load on the machine, so each has it for itself.
        cores = 0 if program.package.name in PURE and name not in OWN_CORE else 2 if name in TWO_CORES or is_long else 1
        command = [program.file, *arguments, *(["--include-ignored"] if is_long else [])]
        return Job(name, command, ROOT / program.package.folder, environment, cores)

    def listed(*arguments: str) -> list[str]:
        return [line.removesuffix(": test") for line in output(program.file, "--list", "--format=terse", *arguments).splitlines()]

    if program.package.name == PLATFORMS:
        ignored = [] if is_long else listed("--ignored")
        # A process runs one platform at a time.
        found = [job(f"platform: {test}", "--exact", test) for test in listed() if test not in ignored]
        return sorted(found, key=lambda job: (*LONGEST, job.name).index(job.name))
    name = "test: " + "/".join(filter(None, [program.package.name, program.target]))
    if name not in SEPARATE:
        return [job(name, *filters)]
    ending, tests = SEPARATE[name]
    return [job(name, *(f"--skip={test}" for test in tests)), job(f"{name}, {ending}", "--test-threads=1", *tests)]
