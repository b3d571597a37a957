"""Which tests `make test` leaves to `make test-all`, and which changes make CI run them.

A job that no group names is part of `make test`, so a new test cannot be forgotten.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Group:
    name: str
    # The beginnings of the paths whose change makes CI run the group.
    paths: tuple[str, ...]
    # Tests of `tests/platform`.
    platforms: tuple[str, ...] = ()
    # Packages that only this group builds and tests.
    packages: tuple[str, ...] = ()
    # Other jobs, by name.
    jobs: tuple[str, ...] = ()

    def has(self, job: str, package: str) -> bool:
        return package in self.packages or job in self.jobs or job.removeprefix("platform: ") in self.platforms


def within(folder: str, names: str) -> tuple[str, ...]:
    return tuple(folder + name for name in names.split())


def scenarios(names: str) -> tuple[str, ...]:
    """These files of the end-to-end tests, and those that all of them use."""
    return within("tests/platform/", f"{names} main.rs world.rs client.rs fixtures.rs")


REPLICATION = ("raft/", "regional/engine/", "regional/replication/", "common/proto/")

GROUPS = (
    Group(
        "selling",
        (
            *within("regional/", "src/ domain/ engine/ ledger/ tools/"),
            *("locales/", "gateway/templates/", "src/regions.rs"),
            *("common/", "global/src/", "global/policy/", "gateway/src/", "src/provider/", "tests/platform/", "tests/papers/"),
        ),
        platforms=("three_regions", "one_region_with_expiring_reservations", "one_region_without_secrets_in_logs"),
    ),
    Group(
        "pages",
        (
            *within("gateway/", "web/ src/pages/ templates/"),
            *("locales/en/pages.ftl", "src/seed/", "scripts/test-pages", "scripts/chromium", *scenarios("browser.rs")),
        ),
        platforms=("three_regions_in_a_browser", "one_region_on_its_first_day"),
    ),
    Group(
        "failures",
        (
            *REPLICATION,
            *("tests/bench/src/", "regional/tools/"),
            *within("regional/src/", "catalogue/global_feed/ catalogue/restores/ sales/guests/"),
            *within("regional/src/", "back_office/operators/ service/ runtime/stand_in.rs"),
            *within("global/src/", "feed/ runtime/feed.rs runtime/publisher.rs"),
            *("gateway/src/proxy/", "tests/chaos/", "tests/history/", "tests/failover/", "helm/marquee/"),
            *scenarios("given_up.rs global_away.rs counter_away.rs journals.rs restore.rs stranger.rs tunnel.rs"),
        ),
        platforms=(
            "three_regions_that_recover",
            "three_regions_without_their_registry",
            "three_regions_without_global",
            "global_under_patroni",
        ),
        packages=("chaos",),
    ),
    Group(
        "models",
        (*REPLICATION, *within("regional/", "model/ sim/ domain/ ledger/"), "tests/history/"),
        packages=("protocol-model",),
        jobs=("test: simulation/it, many seeds",),
    ),
    Group(
        "api",
        (
            *(
                "tests/snapshots/openapi.json",
                "src/contract.rs",
                "tests/clients/",
                "common/src/http/",
                "scripts/client-generators",
            ),
            *scenarios("schema.rs contract.rs limits.rs examples.rs clients.rs routes.rs"),
        ),
        platforms=("every_route", "one_region_for_integrators"),
    ),
    Group(
        "installation",
        (
            *within("src/", "launcher/ server/ commands cli.rs main.rs services.rs upgrade.rs"),
            *("migrations/", "gateway/build.rs", "packaging/", "scripts/package", "tests/server/", "common/types/src/version.rs"),
            *("gateway/web/tests/browser/package/", *within("docs/operating/", "one-server.md growing.md")),
            *scenarios("package.rs server.rs upgrade.rs one_region_upgrade.rs"),
        ),
        platforms=(
            "server::one_server_starts_and_grows",
            "one_server_from_its_package",
            "three_regions_that_change",
            "one_region_upgraded_by_its_operator",
            "one_region_upgraded_by_the_launcher",
        ),
    ),
    Group(
        "demo",
        (
            *(
                "src/seed/",
                "src/launcher/",
                "src/api.rs",
                "src/import.rs",
                "data/",
                "README.md",
                "docs/integrating/first-ticket.md",
            ),
            *scenarios("catalogue.rs demo.rs purchase.rs readme.rs"),
        ),
        platforms=("three_regions_with_the_demo",),
    ),
    Group("bench", ("tests/bench/",), packages=("bench",)),
)

# Other versions or builds of libraries and tools can change any result.
PATHS_OF_ALL_GROUPS = ("Cargo.lock", "Cargo.toml", ".cargo/", "scripts/test-tools")


def named(names: str) -> list[Group]:
    """The groups in a list such as `pages,api`."""
    wanted, known = names.replace(",", " ").split(), [group.name for group in GROUPS]
    if unknown := [name for name in wanted if name not in known]:
        raise SystemExit(f"there is no group of tests named {unknown[0]}; the groups are {', '.join(known)}")
    return [group for group in GROUPS if group.name in wanted]


def changed_by(files: Sequence[str]) -> list[Group]:
    return [group for group in GROUPS if any(file.startswith(group.paths + PATHS_OF_ALL_GROUPS) for file in files)]


def left_out(chosen: Sequence[Group]) -> list[Group]:
    return [group for group in GROUPS if group not in chosen]


def is_chosen(job: str, package: str, chosen: Sequence[Group]) -> bool:
    return not any(group.has(job, package) for group in left_out(chosen))


def describe(chosen: Sequence[Group]) -> str:
    run, others = (", ".join(group.name for group in groups) for groups in (chosen, left_out(chosen)))
    return f"further groups: {run or 'none'}; left out: " + (f"{others} (`make test-all` runs them)" if others else "none")
