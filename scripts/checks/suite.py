"""Builds the test programs, and turns each into jobs."""

from __future__ import annotations

import json
import os
import random
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timezone
from pathlib import Path

from changes import Package, output, relative
from jobs import ROOT, TARGET, Job, Runner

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
PURE = {"types", "show", "ledger", "replication", "protocol-model", "simulation", "history"}
# Programs that start whole platforms, by the folder of their source.
PLATFORMS = "tests/platform/"
WHOLE = (PLATFORMS, "tests/bench/", "tests/chaos/")
# Jobs that keep two cores busy, and would miss their deadlines beside another. They start first.
TWO_CORES = {"test: chaos/chaos", "platform: three_regions_in_a_browser"}
# Tests with a time limit that the other tests of their program would use up. They run by themselves.
ALONE = {"test: global/it": ("repeated_imports_of_the_real_file", "concurrent_logouts")}
# These follow the jobs with two cores in this order, so that no long job remains for the end.
LONGEST = (
    "platform: three_regions",
    "platform: three_regions_with_the_demo",
    "platform: every_route",
    "platform: server::one_server_starts_and_grows",
    "test: engine",
    "test: bench/parts",
    "test: regional",
    "test: regional-tools",
    "test: raft/it",
    "test: global/it",
)

PAGES = Job("test: pages", ["scripts/test-pages", "--unit"])
SCRIPTS = Job("test: scripts", ["python3", "-m", "unittest", "discover", "-t", ".", "-s", "tests"], ROOT / "scripts/checks")

# Arguments of cargo.
PLATFORM_TARGETS = ("build", "--workspace", "--bin", "marquee", "--test", "platform")
ALL_TARGETS = ("build", "--workspace", "--lib", "--bins", "--tests", "--examples")


@dataclass(frozen=True)
class Program:
    package: Package
    # Empty for the tests inside a library.
    target: str
    # Relative to the repository.
    source: str
    file: str


async def build(
    runner: Runner, name: str, targets: Sequence[str], workspace: Sequence[Package], *, lint: bool, low_priority: bool = False
) -> list[Program]:
    """With `lint`, clippy compiles the workspace's crates, which spares `cargo clippy` its own pass over all dependencies."""
    command = ["cargo", *targets, "--locked", "--message-format=json-render-diagnostics"]
    clippy = {"RUSTC_WORKSPACE_WRAPPER": "clippy-driver", "CLIPPY_ARGS": "-Dwarnings"} if lint else {}
    log = await runner.require(Job(name, command, variables=clippy), low_priority=low_priority)
    by_manifest = {ROOT / package.folder / "Cargo.toml": package for package in workspace}
    messages = [json.loads(line) for line in log.splitlines() if line.startswith('{"reason":"compiler-artifact"')]
    return [
        Program(
            by_manifest[Path(message["manifest_path"]).resolve()],
            "" if "lib" in message["target"]["kind"] else message["target"]["name"],
            relative(message["target"]["src_path"]),
            message["executable"],
        )
        for message in messages
        if message["profile"]["test"] and message["executable"]
    ]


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


def jobs(programs: Sequence[Program], environment: Mapping[str, str]) -> list[Job]:
    def job(name: str, program: Program, *arguments: str) -> Job:
        # Long forms put more load on the machine, so each has it for itself.
        cores = 0 if program.package.name in PURE else 2 if name in TWO_CORES or "TEST_LONG" in environment else 1
        return Job(name, [program.file, *arguments], ROOT / program.package.folder, environment, cores)

    found = []
    for program in programs:
        if program.source.startswith(PLATFORMS):
            # A process runs one platform at a time.
            tests = [line.removesuffix(": test") for line in output(program.file, "--list", "--format=terse").splitlines()]
            found += [job(f"platform: {test}", program, "--exact", test) for test in tests]
        else:
            name = "test: " + "/".join(filter(None, [program.package.name, program.target]))
            alone = ALONE.get(name, ())
            found.append(job(name, program, *(f"--skip={test}" for test in alone)))
            if alone:
                found.append(replace(job(f"{name}, alone", program, "--test-threads=1", *alone), cores=2))
    places = {name: place for place, name in enumerate(LONGEST)}
    return sorted(found, key=lambda job: (-job.cores, places.get(job.name, len(places)), job.name))


def is_affected(package: Package, source: str, packages: set[str], files: Sequence[str]) -> bool:
    """Whether `make check` runs a test program. Whole platforms take minutes, so they run only if their own tests changed."""
    for folder in WHOLE:
        if source.startswith(folder):
            return any(file.startswith(folder) for file in files)
    # The tests of the manual and of the API read all sources.
    return package.name in packages or source.startswith(("tests/manual/", "tests/api/"))


def affected_targets(workspace: Sequence[Package], packages: set[str], files: Sequence[str]) -> list[str]:
    """The arguments with which cargo builds little more than the affected test programs."""
    # With the package `features`, every selection uses the dependencies that the whole workspace has built.
    arguments = ["test", "--no-run", "--lib", "--bins", "--package=features"]
    for package in workspace:
        tests = [f"--test={name}" for name, source in package.tests if is_affected(package, source, packages, files)]
        if tests or is_affected(package, package.folder, packages, files):
            arguments += [f"--package={package.name}", *tests]
    return arguments
