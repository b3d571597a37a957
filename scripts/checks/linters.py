"""The linters and formatters, and the files that each one reads."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from changes import git_files, is_test, present
from jobs import ROOT, Job

WEB = "gateway/web/"
SERVICES = ("global", "regional", "gateway", "raft")
SCRIPT_ENDINGS = (".ts", ".tsx", ".js", ".mjs")

CLIPPY = Job("lint: clippy", ["cargo", "clippy", "--workspace", "--all-targets", "--locked", "--", "-D", "warnings"])
# Installs what `scripts/linter` runs, so that no two linters do that at once.
INSTALL = Job("install: linters", ["scripts/linter", "ruff", "--version"])


@dataclass(frozen=True)
class Linter:
    job: Job
    # The beginnings of the paths that it depends on.
    inputs: tuple[str, ...]


def linters(new_files: Sequence[str]) -> list[Linter]:
    """All but clippy. Those that name files get only new ones."""
    python = [file for file in new_files if file.endswith(".py")]
    typed = [file for file in python if not is_test(file)]
    scripts = [file for file in new_files if file.endswith(SCRIPT_ENDINGS)]
    shell = [file for file in new_files if is_shell(file)]
    crates = ("Cargo.", "deny.toml")
    # The chart's checks compare it with the services' settings and with the manual.
    chart = ("helm/", "docs/", *(f"{name}/src/config" for name in SERVICES))
    manifests = tuple(git_files("ls-files", "*Cargo.*"))
    site = ("scripts/docs", "scripts/site/", "docs/", *git_files("ls-files", "*.md"))

    def on(files: Sequence[str], name: str, command: Sequence[str], configuration: str) -> list[Linter]:
        return [Linter(Job(f"lint: {name}", ["scripts/linter", *command, *files]), (*files, configuration))] if files else []

    return [
        Linter(Job("lint: API document", ["scripts/lint-openapi"]), ("tests/snapshots/openapi.json",)),
        # Its calls of promtool and helm have time limits.
        Linter(Job("lint: Helm chart and alerts", ["scripts/lint-helm"], cores=1), chart),
        Linter(
            Job("lint: types and format of the pages", ["scripts/pages", "--npm", "--prefix", WEB, "run", "check"]),
            (WEB, "tests/snapshots/openapi.json"),
        ),
        Linter(Job("lint: rustfmt", ["cargo", "fmt", "--all", "--check"]), ("rustfmt.toml",)),
        Linter(
            Job("lint: crates", ["sh", "-c", "scripts/cargo-deny check licenses bans sources && scripts/lint-advisories"]), crates
        ),
        Linter(Job("lint: features of libraries", ["python3", "scripts/checks/features.py"]), manifests),
        Linter(Job("lint: workflows", ["scripts/lint-workflows"]), (".github/", "scripts/lint-workflows")),
        Linter(Job("lint: site and links of the manual", ["scripts/docs"]), site),
        *on(scripts, "ESLint", ["eslint", "--config", WEB + "eslint.config.js", "--max-warnings=0"], WEB + "eslint.config.js"),
        *on(python, "ruff", ["ruff", "check"], "ruff.toml"),
        *on(python, "ruff format", ["ruff", "format", "--check"], "ruff.toml"),
        *on(typed, "mypy", ["mypy", "--strict"], "scripts/linter"),
        *on(shell, "shellcheck", ["shellcheck"], "scripts/linter"),
    ]


def formatters(changed: Sequence[str], new_files: Sequence[str]) -> list[Job]:
    files = present(changed)
    pages = [file.removeprefix(WEB) for file in files if file.startswith(WEB)]
    python = [file for file in files if file.endswith(".py") and file in new_files]
    jobs = []
    if any(file.endswith(".rs") for file in files):
        jobs.append(Job("format: Rust", ["cargo", "fmt", "--all"]))
    if pages:
        command = [str(ROOT / "scripts/linter"), "prettier", "--write", "--ignore-unknown", *pages]
        jobs.append(Job("format: pages", command, ROOT / WEB))
    if python:
        jobs.append(Job("format: Python", ["scripts/linter", "ruff", "format", *python]))
    return jobs


def is_shell(file: str) -> bool:
    with (ROOT / file).open("rb") as content:
        return file.endswith(".sh") or re.match(rb"#!.*\b(ba|da)?sh\b", content.readline(100)) is not None
