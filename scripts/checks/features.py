"""Fails if a build of one package gives a library other features than a build of the workspace does.

Cargo would then compile that library, and all that depends on it, a second time. The remedy is a line in
`common/features/Cargo.toml`, or for the dependencies of macros in `common/types/Cargo.toml`.
"""

from __future__ import annotations

import sys

from changes import output, packages

# A library with its version, and the features of one of its builds.
Build = tuple[str, frozenset[str]]


def builds(tree: str) -> set[Build]:
    rows = (line.removesuffix(" (*)").split("|") for line in tree.splitlines() if line)
    # Our own crates, which have a path, differ by `testing` on purpose.
    return {(library, frozenset(filter(None, features.split(",")))) for library, features in rows if " (/" not in library}


def differences(own: set[Build], shared: set[Build]) -> list[str]:
    found = []
    for library, features in own - shared:
        missing = min((others - features for name, others in shared if name == library and others > features), key=len)
        found.append(f"{library} lacks {', '.join(sorted(missing))}")
    return sorted(found)


def builds_of(*selection: str) -> set[Build]:
    return builds(output("cargo", "tree", "--locked", "--prefix=none", "--format={p}|{f}", *selection))


def main() -> bool:
    shared, faults = builds_of("--workspace"), []
    for package in packages():
        # The pure packages have few and small dependencies, and must not get those of the services.
        if package.dependencies & {"common", "features"}:
            faults += [f"{package.name}: {fault}" for fault in differences(builds_of("--package", package.name), shared)]
    if faults:
        print(*faults, "", __doc__, sep="\n")
    return not faults


if __name__ == "__main__":
    sys.exit(0 if main() else 1)
