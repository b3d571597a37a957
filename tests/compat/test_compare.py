from __future__ import annotations

import unittest
from typing import Any

from compare import Comparison

OLD, FRESH, OTHER = (f"rsv_{digit * 26}" for digit in "123")
THEN, LATER = "2026-01-01T10:00:00Z", "2026-01-01T10:00:07.5Z"


class Responses(unittest.TestCase):
    def setUp(self) -> None:
        self.comparison = Comparison(stored=f"{OLD} {THEN}")

    def paths(self, recorded: Any, present: Any, *, is_fresh: bool = False) -> list[str]:
        return [difference.path for difference in self.comparison.differences(recorded, present, is_fresh=is_fresh)]

    def test_only_new_fields_are_allowed(self) -> None:
        self.assertEqual(self.paths({"a": [{"b": 1}]}, {"a": [{"b": 1, "c": 2}], "d": 3}), [])
        self.assertEqual(self.paths({"a": [{"b": 1}]}, {"a": [{"b": 2}]}), ["a[0].b"])
        self.assertEqual(self.paths({"a": [1], "b": []}, {"a": [], "b": [1]}), ["a", "b"])
        self.assertEqual(self.paths({"a": None, "b": 1, "detail": "x"}, {"b": True}), ["a", "b", "detail"])

    def test_stored_ids_and_times_never_change(self) -> None:
        for is_fresh in (False, True):
            self.assertEqual(self.paths({"id": OLD, "at": THEN}, {"id": OTHER, "at": LATER}, is_fresh=is_fresh), ["id", "at"])
        self.assertEqual(self.paths({"id": FRESH, "at": LATER}, {"id": OTHER, "at": THEN}), ["id", "at"])

    def test_a_new_id_is_replaced_by_the_same_one_everywhere(self) -> None:
        self.assertEqual(self.paths({"id": FRESH, "at": LATER}, {"id": OTHER, "at": THEN}, is_fresh=True), [])
        self.assertEqual(self.comparison.rename(f"/v1/reservations/{FRESH}"), f"/v1/reservations/{OTHER}")
        self.assertEqual(self.paths({"id": FRESH}, {"id": OLD}, is_fresh=True), ["id"])

    def test_a_list_that_may_grow_must_keep_its_items(self) -> None:
        recorded = {"items": [{"a": 1}, {"a": 2}]}
        for items, expected in (([0, 1, 3, 2], []), ([0, 1], ["items"])):
            present = self.comparison.without_added_items(recorded, {"items": [{"a": item} for item in items]})
            self.assertEqual(self.paths(recorded, present), expected)

    def test_only_the_short_code_of_a_new_ticket_may_differ(self) -> None:
        old, new = ({"code": "TK" + letter * 180} for letter in "BC")
        self.assertEqual(self.paths(old, new), ["code"])
        self.assertEqual(self.paths(old, {"code": ""}, is_fresh=True), ["code"])
        self.assertEqual(self.paths(old, new, is_fresh=True), [])

    def test_a_cursor_may_change_but_not_vanish(self) -> None:
        for present, expected in (("b", []), ("", ["next_cursor"]), (None, ["next_cursor"])):
            self.assertEqual(self.paths({"next_cursor": "a"}, {"next_cursor": present}), expected)
