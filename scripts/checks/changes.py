"""Which files have changed or are new, and which packages they belong to."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from jobs import ROOT

# ESLint, ruff, mypy and shellcheck apply to the files that this commit does not have.
BEFORE_LINTERS = "50308bd"

# What every package is built with.
SHARED_INPUTS = ("Cargo.toml", "Cargo.lock", ".cargo/")
# Files that a package reads outside its own folder.
OTHER_INPUTS = {
    "docs/reference/selling.md": ("domain", "marquee"),
    "docs/operating/services.md": ("marquee",),
    "docs/integrating/api.md": ("gateway",),
    "regional/pure.rs": ("domain", "replication"),
    "tests/compat/journals/": ("regional",),
    **{f"docs/reference/{page}.md": ("marquee",) for page in ("errors", "metrics", "reasons", "rights", "settings")},
}
# The root package's folder is the whole repository; these are its own parts.
ROOT_PACKAGE_INPUTS = ("src/", "data/", "tests/")


@dataclass(frozen=True)
class Package:
    name: str
    # Relative to the repository, with a final slash; empty for the root package.
    folder: str
    dependencies: frozenset[str]


def packages() -> list[Package]:
    metadata = json.loads(output("cargo", "metadata", "--no-deps", "--format-version=1"))
    return [
        Package(
            package["name"],
            relative(package["manifest_path"]).removesuffix("Cargo.toml"),
            frozenset(dependency["name"] for dependency in package["dependencies"] if "path" in dependency),
        )
        for package in metadata["packages"]
    ]


def relative(path: str) -> str:
    return Path(path).resolve().relative_to(ROOT).as_posix()


def edited(files: Sequence[str], workspace: Sequence[Package]) -> set[str]:
    """The packages that contain or read these files. The pages and the manual have checks that need no Rust build."""
    if any(file.startswith(SHARED_INPUTS) for file in files):
        return {package.name for package in workspace}
    names = {name for file in files for path, readers in OTHER_INPUTS.items() if file.startswith(path) for name in readers}
    for file in files:
        owner = max((p for p in workspace if file.startswith(p.folder)), key=lambda package: len(package.folder))
        is_rust_input = not file.endswith(".md") and not file.startswith("gateway/web/")
        if is_rust_input and (owner.folder or file.startswith(ROOT_PACKAGE_INPUTS)):
            names.add(owner.name)
    return names


def regional_filters(files: Sequence[str], workspace: Sequence[Package]) -> list[str]:
    """Selects the tests of the edited features of `regional`. Empty, for all tests, if a shared part was edited."""
    features = set()
    for file in files:
        if "regional" in edited([file], workspace):
            module = "/".join(file.removeprefix("regional/src/").split("/")[:2])
            if module.startswith("runtime/") or not is_tested_feature(ROOT / "regional/src" / module):
                return []
            features.add(module.removesuffix(".rs").replace("/", "::"))
    # These two check all features: the order of their imports, and their permissions.
    return [f"{module}::" for module in sorted(features | {"layers", "catalogue::rights"})]


def is_tested_feature(module: Path) -> bool:
    sources = "".join(file.read_text() for file in [module, *module.rglob("*.rs")] if file.is_file())
    return "const FEATURE:" in sources and "#[cfg(test)]" in sources


def is_test(file: str) -> bool:
    path = PurePosixPath(file)
    return "tests" in path.parts or path.stem == "tests" or path.stem.endswith("_tests")


def changed() -> list[str]:
    """Uncommitted and unpushed changes, deleted files included. `BASE` names another commit to compare with."""
    base = os.environ.get("BASE") or next(filter(exists, ["@{upstream}", "origin/HEAD", "origin/main"]), "HEAD")
    if not exists(base):
        raise SystemExit(f"check: BASE={base} is not a commit")
    files = since(output("git", "merge-base", base, "HEAD").strip())
    print(f"{len(files)} files differ from {base}")
    return files


def since(commit: str) -> list[str]:
    return git_files("diff", "--name-only", "--no-renames", commit) + untracked()


def new() -> list[str]:
    """The files that were created after the linters. A file that was only moved is not new."""
    if not exists(BEFORE_LINTERS):
        raise SystemExit(f"lint: needs the commit {BEFORE_LINTERS} to tell which files are new; run git fetch --unshallow")
    return present(git_files("diff", "--name-only", "--diff-filter=A", "--find-renames", "-l0", BEFORE_LINTERS) + untracked())


def present(files: Iterable[str]) -> list[str]:
    return [file for file in files if (ROOT / file).is_file()]


def untracked() -> list[str]:
    return git_files("ls-files", "--others", "--exclude-standard")


def exists(commit: str) -> bool:
    command = ["git", "rev-parse", "--verify", "--quiet", commit + "^{commit}"]
    return subprocess.run(command, cwd=ROOT, capture_output=True, check=False).returncode == 0


def git_files(command: str, *arguments: str) -> list[str]:
    return [file for file in output("git", command, "-z", *arguments).split("\0") if file]


def output(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout
