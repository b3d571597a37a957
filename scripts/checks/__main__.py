"""What `make test`, `make test-all`, `make test-long`, `make lint`, `make check` and CI run, and in which order."""

from __future__ import annotations

import argparse
import asyncio
import functools
import os
import sys
from collections.abc import Sequence

import changes
import linters
import suite
import tiers
from jobs import TARGET, Job, Runner, Stop, together

# Only ends a job that hangs.
LIMIT_SECS = 40 * 60


def tools(groups: Sequence[tiers.Group], *, long: bool = False) -> Job:
    command = ["scripts/test-tools", *(group.name for group in groups)]
    return Job("install: tools of the tests", command, variables={"TEST_LONG": "1"} if long else {})


async def prepare(runner: Runner) -> None:
    await together(
        # The gateway embeds the pages, so the compiler has to wait for them.
        runner.require(Job("build: pages", ["scripts/pages"])),
        runner.require(Job("install: crates", ["cargo", "fetch", "--locked"])),
    )


async def test(runner: Runner, groups: Sequence[tiers.Group], *, lint: bool, long: bool = False) -> None:
    """Runs the tests of `make test`, and those of these groups."""
    print(tiers.describe(groups), flush=True)
    workspace = changes.packages()
    lints = [linter.job for linter in linters.linters(changes.new())] if lint else []
    await prepare(runner)
    installing = asyncio.ensure_future(runner.require(tools(groups, long=long)))
    variables = functools.cache(lambda: suite.variables(installing.result(), long=long))

    def jobs_of(program: suite.Program) -> list[Job]:
        return [job for job in suite.jobs(program, variables()) if tiers.is_chosen(job.name, program.package.name, groups)]

    async def without_rust() -> None:
        await runner.run_all([suite.PAGES, suite.SCRIPTS])
        # Only one job at a time can install the system's packages.
        await installing
        await run_linters(runner, lints)

    # Clippy must see every crate.
    unused = [f"--exclude={package}" for group in tiers.left_out(groups) for package in group.packages]
    building = suite.build(["--workspace", *(["--lib", "--bins", "--examples"] if lint else unused)], lint=lint)
    print("building; each test program runs as soon as it is ready", flush=True)
    await together(suite.build_and_run(runner, building, workspace, installing, jobs_of), without_rust())
    print(tiers.describe(groups))


def groups_of_ci() -> list[tiers.Group]:
    """`.ci/run` sets `BASE` to its last green commit, if it knows one."""
    base = os.environ.get("BASE")
    print(f"choosing groups by the changes since {base}" if base else "no green commit is known to compare with")
    return tiers.changed_by(changes.since(base)) if base else []


async def test_with_cargo(runner: Runner, arguments: Sequence[str]) -> None:
    await prepare(runner)
    variables = suite.variables(await runner.require(tools(tiers.GROUPS)), long=False)
    if "E2E_PROGRAM" not in os.environ:
        await runner.require(suite.PROGRAM)
    sys.stdout.flush()
    os.execvpe("cargo", ["cargo", "test", "--workspace", "--no-fail-fast", *arguments], {**os.environ, **variables})


async def lint(runner: Runner) -> None:
    new_files = changes.new()
    await prepare(runner)
    await run_linters(runner, [linters.CLIPPY, *(linter.job for linter in linters.linters(new_files))])


async def check(runner: Runner) -> None:
    files, new_files, workspace = changes.changed(), changes.new(), changes.packages()
    if not files:
        return
    await runner.require(linters.INSTALL)
    await runner.run_all(linters.formatters(files, new_files))
    await prepare(runner)

    def touches(*beginnings: str) -> bool:
        return any(file.startswith(beginnings) for file in files)

    packages = changes.edited(files, workspace) | ({"marquee"} if os.environ.get("UPDATE_SNAPSHOTS") else set())

    async def check_rust() -> None:
        # Whole platforms take minutes; like the dependents of the edited packages, they only get clippy.
        tested = sorted(packages - suite.WHOLE)
        # With the package `features`, every selection uses the libraries that the whole workspace has built.
        building = suite.build([f"--package={name}" for name in ["features", *tested]], lint=False)
        jobs = [linters.CLIPPY] if packages or touches("clippy.toml") else []
        if tested:
            variables = suite.variables(await runner.require(tools([])), long=False)
            filters = {"regional": changes.regional_filters(files, workspace)}
            for line in (await runner.require(building)).splitlines():
                if (program := suite.built_program(line, workspace)) and program.is_test:
                    jobs += suite.jobs(program, variables, filters.get(program.package.name, ()))
        await runner.run_all(jobs)

    jobs = [linter.job for linter in linters.linters(new_files) if touches(*linter.inputs)]
    jobs += [job for job, folder in [(suite.PAGES, linters.WEB), (suite.SCRIPTS, "scripts/checks/")] if touches(folder)]
    await together(check_rust(), runner.run_all(jobs))


async def run_linters(runner: Runner, jobs: Sequence[Job]) -> None:
    if jobs:
        await runner.require(linters.INSTALL, low_priority=True)
        await runner.run_all(jobs)


async def main() -> bool:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("task", choices=["test", "test-all", "test-long", "ci", "lint", "check"])
    parser.add_argument("arguments", nargs=argparse.REMAINDER, help="makes `test` run `cargo test` with these")
    options = parser.parse_args()
    long = options.task == "test-long"
    runner = Runner(TARGET / "logs", skips_fail=bool(os.environ.get("CI")), limit_secs=None if long else LIMIT_SECS)
    try:
        if options.arguments:
            await test_with_cargo(runner, options.arguments)
        elif options.task == "lint":
            await lint(runner)
        elif options.task == "check":
            await check(runner)
        elif options.task == "ci":
            await test(runner, groups_of_ci(), lint=True)
        else:
            groups = tiers.named(os.environ.get("WITH", "")) if options.task == "test" else tiers.GROUPS
            await test(runner, groups, lint=bool(os.environ.get("LINTERS")), long=long)
    except Stop as stop:
        print(f"stopped, because this failed: {stop}")
    return runner.report()


if __name__ == "__main__":
    try:
        sys.exit(0 if asyncio.run(main()) else 1)
    except KeyboardInterrupt:
        sys.exit(130)
