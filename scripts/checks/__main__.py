"""What `make test`, `make test-long`, `make lint` and `make check` run, and in which order."""

from __future__ import annotations

import argparse
import asyncio
import os
import sys
from collections.abc import Awaitable, Sequence

import changes
import linters
import suite
from jobs import TARGET, Job, Runner, Stop

# Only ends a job that hangs.
LIMIT_SECS = 40 * 60

TOOLS = Job("install: tools of the tests", ["scripts/test-tools"])
LONG_TOOLS = Job(TOOLS.name, TOOLS.command, variables={"TEST_LONG": "1"})


async def prepare(runner: Runner) -> None:
    await together(
        # The gateway embeds the pages, so the compiler has to wait for them.
        runner.require(Job("build: pages", ["scripts/pages"])),
        runner.require(Job("install: crates", ["cargo", "fetch", "--locked"])),
    )


async def test(runner: Runner, *, lint: bool, long: bool) -> None:
    """The platforms start as early as possible. They often wait for a timeout, and all other work fills those gaps."""
    workspace, new_files = changes.packages(), changes.new() if lint else []
    await prepare(runner)
    installing = asyncio.ensure_future(runner.require(LONG_TOOLS if long else TOOLS))
    building = asyncio.ensure_future(suite.build(runner, "build: program", suite.PLATFORM_TARGETS, workspace, lint=lint))
    await together(installing, building)
    variables, first = suite.variables(installing.result(), long=long), building.result()
    may_build, built = asyncio.Event(), asyncio.Event()

    async def all_other_work() -> None:
        await may_build.wait()
        try:
            programs = await suite.build(runner, "build: other tests", suite.ALL_TARGETS, workspace, lint=lint, low_priority=True)
        finally:
            built.set()
        jobs = suite.jobs([program for program in programs if program not in first], variables)
        lints = [linter.job for linter in linters.linters(new_files)] if lint else []
        await together(runner.run_all([*jobs, suite.PAGES, suite.SCRIPTS]), run_linters(runner, lints))

    # Without a core of its own, the build would end after the platforms, with one crate on one core.
    await together(runner.run_beside(suite.jobs(first, variables), may_build, built), all_other_work())


async def test_with_cargo(runner: Runner, arguments: Sequence[str]) -> None:
    await prepare(runner)
    variables = suite.variables(await runner.require(TOOLS), long=False)
    # Without it, a test that needs the program builds it.
    if "E2E_PROGRAM" not in os.environ:
        del variables["E2E_PROGRAM"]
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

    async def build_and_test() -> None:
        tools = await runner.require(TOOLS)
        packages = changes.affected(files, workspace)
        built = await suite.build(
            runner, "build: tests", suite.affected_targets(workspace, packages, files), workspace, lint=False
        )
        programs = [program for program in built if suite.is_affected(program.package, program.source, packages, files)]
        clippy = [linters.CLIPPY] if packages or touches("clippy.toml") else []
        await runner.run_all([*clippy, *suite.jobs(programs, suite.variables(tools, long=False))])

    jobs = [linter.job for linter in linters.linters(new_files) if touches(*linter.inputs)]
    jobs += [job for job, folder in [(suite.PAGES, linters.WEB), (suite.SCRIPTS, "scripts/checks/")] if touches(folder)]
    await together(build_and_test(), runner.run_all(jobs))


async def run_linters(runner: Runner, jobs: Sequence[Job]) -> None:
    if jobs:
        await runner.require(linters.INSTALL, low_priority=True)
        await runner.run_all(jobs)


async def together(*parts: Awaitable[object]) -> None:
    """Lets every part end before it raises the first failure, so that no process is left behind."""
    for outcome in await asyncio.gather(*parts, return_exceptions=True):
        if isinstance(outcome, BaseException):
            raise outcome


async def main() -> bool:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("task", choices=["test", "test-and-lint", "test-long", "lint", "check"])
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
        else:
            await test(runner, lint=options.task == "test-and-lint", long=long)
    except Stop as stop:
        print(f"stopped, because this failed: {stop}")
    return runner.report()


if __name__ == "__main__":
    try:
        sys.exit(0 if asyncio.run(main()) else 1)
    except KeyboardInterrupt:
        sys.exit(130)
