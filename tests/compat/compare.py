"""Compares a recorded response with the present one. Objects may have gained fields; all else must be equal."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

ABSENT = "(absent)"
ID = re.compile(r"[a-z]{3}_[0-9a-v]{26,}")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)")
# A platform chooses other ports if its own are taken.
PORT = re.compile(r"(?<=//127\.0\.0\.1):\d+")
# Random, or derived from a new id.
RANDOM_FIELDS = ("reference", "token", "access_token", "refresh_token", "key", "secret", "session_id")
GIFT_CODE = re.compile(r"[0-9A-Z]{4}(-[0-9A-Z]{4}){3}")
SHORT_CODE = re.compile(r"(TK|GR)[A-Z]{100,}")
# Only their types are compared: they follow the clock, or are wording that the API does not promise.
CHANGING_FIELDS = ("expires_in_seconds", "next_attempt_at", "instance", "detail", "message")
# The API does not promise their content. Recorded cursors are sent back, and a QR code's text stands beside it.
OPAQUE_FIELDS = ("next_cursor", "qr_svg")


@dataclass(frozen=True)
class Difference:
    # Such as `items[0].total`.
    path: str
    recorded: Any
    present: Any


@dataclass
class Comparison:
    # The text of everything that existed when the sample was packed. What occurs in it must be returned exactly.
    stored: str
    # The ids and secrets that requests created during the recording, with those that they have created this time.
    renamed: dict[str, str] = field(default_factory=dict)

    def rename(self, text: str) -> str:
        for recorded, present in self.renamed.items():
            text = text.replace(recorded, present)
        return text

    def differences(self, recorded: Any, present: Any, *, is_fresh: bool, path: str = "") -> Iterator[Difference]:
        name = path.rpartition(".")[2]
        if isinstance(recorded, dict) and isinstance(present, dict):
            is_problem = "instance" in recorded
            for key, value in recorded.items():
                if not (is_problem and key == "title"):
                    yield from self.differences(value, present.get(key, ABSENT), is_fresh=is_fresh, path=f"{path}.{key}")
        elif isinstance(recorded, list) and isinstance(present, list) and len(recorded) == len(present):
            for index, (old, new) in enumerate(zip(recorded, present)):
                yield from self.differences(old, new, is_fresh=is_fresh, path=f"{path}[{index}]")
        elif type(recorded) is not type(present) or present == ABSENT or not self.is_same(name, recorded, present, is_fresh):
            yield Difference(path.lstrip("."), recorded, present)

    def is_same(self, name: str, recorded: Any, present: Any, is_fresh: bool) -> bool:
        if name in CHANGING_FIELDS or recorded == present:
            return True
        if not isinstance(recorded, str):
            return False
        if name in OPAQUE_FIELDS:
            return bool(present)
        if name == "etag" and recorded.startswith("W/"):
            # A digest of a feed, whose links contain the port.
            return bool(present)
        if name == "etag":
            # A version, and a digest of the body, which new fields change.
            return bool(recorded.split("-")[0] == present.split("-")[0])
        if is_fresh and recorded not in self.stored and recorded not in self.renamed:
            if TIME.fullmatch(recorded):
                return TIME.fullmatch(present) is not None
            is_id = ID.fullmatch(recorded) and ID.fullmatch(present) and recorded[:4] == present[:4]
            is_code = SHORT_CODE.fullmatch(recorded) and SHORT_CODE.fullmatch(present)
            if is_id or is_code or name in RANDOM_FIELDS or GIFT_CODE.fullmatch(recorded):
                self.renamed[recorded] = present
        return PORT.sub("", self.rename(recorded)) == PORT.sub("", present)

    def without_added_items(self, recorded: Any, present: Any) -> Any:
        """The present response of a list, reduced to the items that match recorded ones."""
        if not isinstance(present, dict) or not isinstance(present.get("items"), list):
            return present
        kept = [
            new
            for new in present["items"]
            if any(not any(self.differences(old, new, is_fresh=False)) for old in recorded["items"])
        ]
        return present | {"items": kept}


def short(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) <= 600 else f"{text[:600]}…"
