import re
import unittest

import changes
import tiers
from jobs import ROOT


def names(groups):
    return [group.name for group in groups]


def platform_tests():
    for file in sorted((ROOT / "tests/platform").glob("*.rs")):
        for name in re.findall(r"^#\[tokio::test.*\n(?:#.*\n)*async fn (\w+)", file.read_text(), re.MULTILINE):
            yield name if file.stem == "main" else f"{file.stem}::{name}"


class Budget(unittest.TestCase):
    """Keeps `make test` short without looking at a clock. A new platform or browser test belongs in a group."""

    def test_make_test_starts_only_these_platforms(self):
        essential = {test for test in platform_tests() if tiers.is_chosen(f"platform: {test}", "end-to-end", [])}
        self.assertEqual(
            essential,
            {"three_regions_lose_one", "one_region_of_each_release", "one_region_from_its_backup", "one_region_in_a_browser"},
        )

    def test_make_test_has_about_a_dozen_browser_tests(self):
        files = re.search(r"--essential\) worker (.*) ;;", (ROOT / "scripts/test-pages").read_text())[1].split()
        sources = "".join((ROOT / "gateway/web" / file).read_text() for file in files)
        self.assertIn(len(re.findall(r"^\s*test\(", sources, re.MULTILINE)), range(12, 15))


class Groups(unittest.TestCase):
    def test_all_that_a_group_names_exists(self):
        files, tests = changes.git_files("ls-files"), list(platform_tests())
        for group in tiers.GROUPS:
            self.assertEqual([path for path in group.paths if not any(file.startswith(path) for file in files)], [])
            self.assertEqual([test for test in group.platforms if test not in tests], [])

    def test_a_change_chooses_the_groups_that_it_can_break(self):
        for file, expected in [
            ("docs/start.md", []),
            ("README.md", ["demo"]),
            ("regional/src/sales/waiting/mod.rs", ["selling"]),
            ("gateway/web/src/ui/money.ts", ["pages"]),
            ("regional/engine/src/lib.rs", ["selling", "failures", "models"]),
            ("migrations/regional/V99__new.sql", ["installation"]),
            ("tests/snapshots/openapi.json", ["api"]),
            ("Cargo.lock", names(tiers.GROUPS)),
        ]:
            self.assertEqual(names(tiers.changed_by([file])), expected, file)

    def test_a_job_runs_with_its_group_or_always(self):
        self.assertTrue(tiers.is_chosen("test: new", "new", []))
        for job, package, group in [("test: bench/parts", "bench", "bench"), ("platform: every_route", "end-to-end", "api")]:
            self.assertFalse(tiers.is_chosen(job, package, tiers.named("pages")))
            self.assertTrue(tiers.is_chosen(job, package, tiers.named(f"pages,{group}")))

    def test_left_out_and_unknown_groups_are_named(self):
        self.assertIn("left out: selling (", tiers.describe(tiers.GROUPS[1:]))
        with self.assertRaisesRegex(SystemExit, "named page; the groups are selling, pages"):
            tiers.named("page")
