import unittest

import linters
from changes import Package, edited, regional_filters

WORKSPACE = [
    Package("marquee", "", frozenset({"regional", "gateway"})),
    Package("domain", "regional/domain/", frozenset()),
    Package("regional", "regional/", frozenset({"domain"})),
    Package("gateway", "gateway/", frozenset()),
    Package("bench", "tests/bench/", frozenset({"marquee"})),
]


class Edited(unittest.TestCase):
    def test_a_source_or_a_test_belongs_to_the_innermost_package(self):
        for file, package in [
            ("regional/domain/src/tests/rules.rs", "domain"),
            ("regional/src/catalogue/halls/layout_tests.rs", "regional"),
            ("regional/domain/src/lib.rs", "domain"),
            ("regional/src/lib.rs", "regional"),
            ("tests/api/main.rs", "marquee"),
            ("data/cinemas.json", "marquee"),
        ]:
            self.assertEqual(edited([file], WORKSPACE), {package}, file)

    def test_a_text_affects_only_the_packages_that_read_it(self):
        self.assertEqual(edited(["README.md", "docs/start.md", "scripts/setup"], WORKSPACE), set())
        self.assertEqual(edited(["docs/reference/selling.md"], WORKSPACE), {"domain", "marquee"})

    def test_the_lock_file_affects_everything(self):
        self.assertEqual(len(edited(["Cargo.lock"], WORKSPACE)), len(WORKSPACE))

    def test_a_page_needs_no_rust_build(self):
        self.assertEqual(edited(["gateway/web/src/ui/money.ts"], WORKSPACE), set())

    def test_an_edited_feature_of_regional_runs_its_own_tests_and_a_shared_part_all(self):
        files = ["regional/src/sales/waiting/mod.rs", "regional/domain/src/lib.rs", "docs/start.md"]
        self.assertEqual(regional_filters(files, WORKSPACE), ["catalogue::rights::", "layers::", "sales::waiting::"])
        sources = ["runtime/app.rs", "runtime/records/mod.rs", "sales/mod.rs", "sales/access.rs", "deleted.rs"]
        for shared in [*(f"regional/src/{source}" for source in sources), "regional/Cargo.toml", "Cargo.lock"]:
            self.assertEqual(regional_filters([*files, shared], WORKSPACE), [], shared)


class Linters(unittest.TestCase):
    def test_each_linter_gets_the_new_files_of_its_language_and_mypy_no_tests(self):
        source, test, script, page = (
            "scripts/checks/jobs.py",
            "scripts/checks/tests/test_jobs.py",
            "scripts/linter",
            "gateway/web/vite.config.ts",
        )
        new = [source, test, script, page, "README.md"]
        files = {linter.job.name: [word for word in linter.job.command[1:] if word in new] for linter in linters.linters(new)}
        self.assertEqual(files["lint: ruff"], [source, test])
        self.assertEqual(files["lint: mypy"], [source])
        self.assertEqual(files["lint: shellcheck"], [script])
        self.assertEqual(files["lint: ESLint"], [page])
