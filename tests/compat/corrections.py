"""Results of a release that were wrong. Every other difference from a recorded response fails the test."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any

from client import Call
from compare import Difference


@dataclass(frozen=True)
class Correction:
    version: int
    # Regular expressions for the method with the path, and for the field.
    request: str
    field: str
    # Values, or compiled patterns for texts.
    recorded: Any
    present: Any
    reason: str
    # It applies only to what is created after the upgrade.
    only_new: bool = False

    def explains(self, call: Call, difference: Difference) -> bool:
        is_request = re.fullmatch(self.request, f"{call.request.method} {call.request.path}")
        is_here = is_request and re.fullmatch(self.field, difference.path) and (call.is_fresh or not self.only_new)
        return bool(is_here) and fits(self.recorded, difference.recorded) and fits(self.present, difference.present)


def fits(expected: Any, value: Any) -> bool:
    if isinstance(expected, re.Pattern):
        return isinstance(value, str) and expected.fullmatch(value) is not None
    return bool(expected == value)


def policy_etag(version: int) -> re.Pattern[str]:
    return re.compile(rf'"{version}-\w+"')


CANCELED = "A canceled show sells nothing, but its seats were shown as free."
AMBIGUOUS = "Without the hyphen, `111` named two seats. Stored halls keep their names, and requests may use the old spelling."
ASCII_DOMAIN = "Mail servers need the ASCII form of a domain. Stored addresses keep their spelling."
NEW_RIGHTS = "The upgrade adds the new default rights, which is one change of the policy."
OWN_ADDRESS = "An order of one's own uses the account's verified address, so that nobody can send mails to strangers."
COUNTER_SALE = "An employee's order above the seat limit is for a guest, and does not belong to the employee."
BY_CHANNEL = "Card payments on the web were counted as those at the counter."
MANUAL_REFUND = "The takings lacked manual refunds, which the other reports had."
TAKINGS = r"GET /v1/cinemas/\w+/takings\?.*"
POLICIES = r"GET /v1/policies\?.*"
SHOWS = r"GET /v1/shows[^ ]*|POST /v1/shows/\w+/cancel"
RESERVE = r"POST /v1/shows/\w+/reservations"
MANAGER = {"role": "manager", "includes": "employee"}
OWNER = {"role": "owner", "includes": "manager"}


def after_restore(version: int) -> Correction:
    """The one way in which a restored backup must differ from the folder of which it was taken."""
    reason = "Receipts may have been lost, so later ones get a new series."
    return Correction(version, ".*", r".*\.series", re.compile(".+"), re.compile(r".+-R\d{12}"), reason, True)


CORRECTIONS = [
    *(Correction(1, SHOWS, r".*\.availability\.free", seats, 0, CANCELED) for seats in (5, 6)),
    *(Correction(1, SHOWS, r".*\.availability\.blocked", 0, seats, CANCELED) for seats in (5, 6)),
    Correction(1, SHOWS, r"body\.statuses", "ffffff", "bbbbbb", CANCELED),
    *(
        Correction(1, rf"POST /v1/cinemas/\w+/halls|{RESERVE}", r".*\.seat", f"{row}{number}", f"{row}-{number}", AMBIGUOUS, True)
        for row in (1, 2)
        for number in (1, 2, 3)
    ),
    Correction(1, RESERVE, r"body\.contact_email", "Kim@Bücher.example", "Kim@xn--bcher-kva.example", ASCII_DOMAIN, True),
    Correction(1, RESERVE, r"body\.contact_email", "other@example.org", None, OWN_ADDRESS, True),
    Correction(1, RESERVE, r"body\.customer_id", "usr_06hb9vgloppv18tlo32ftmhong", None, COUNTER_SALE, True),
    *(
        Correction(version, request, field, recorded, present, NEW_RIGHTS)
        for version in (1, 2)
        for request, field, recorded, present in (
            (POLICIES, r"body\.version", 4, 5),
            (POLICIES, r"body\.items", [], [{"role": "employee", "region": "*", "resource": "show", "action": "delay"}]),
            (POLICIES, r"body\.includes", [MANAGER], [MANAGER, OWNER]),
            (POLICIES, r"headers\.etag", policy_etag(4), policy_etag(5)),
            ("POST /v1/policies", r"headers\.etag", policy_etag(5), policy_etag(6)),
        )
    ),
    *(Correction(2, TAKINGS, r".*\.card\.amount", paid, 0, BY_CHANNEL) for paid in (1250, 4050, 11050)),
    *(Correction(2, TAKINGS, r".*\.online\.amount", 0, paid, BY_CHANNEL) for paid in (1250, 4050, 11050)),
    Correction(2, TAKINGS, r".*\.refunded\.amount", 2500, 2700, MANUAL_REFUND),
    Correction(2, TAKINGS, r".*\.total\.amount", 11050, 10850, MANUAL_REFUND),
]
