"""Results of a release that were wrong. Every other difference from a recorded response fails the test.

Version 4 also refuses these requests, which worked before. No recorded client sends them, so they have no entry below.

- Exchanging an order without tickets: it could never complete, and locked its seats.
- Holding seats, reserving or joining a waiting list beyond the limits of a person or a network, and buying beyond the
  seat limit as one's own guest: one visitor could keep halls off sale.
- Refreshing a guest's session after another has proved the mailbox, changed the address or set the password: it would gain
  what it never proved.
- Making or removing an owner without the password or a recent sign-in: a stolen token could take the company.
- Signing in with a PIN from before all sessions were ended: an intruder may have chosen it.
- Scanning a code that was mailed before the address was corrected: a stranger has it.
- A role, invitation, key or webhook endpoint for a cinema that does not exist: it had no effect.
- A gift card above the cinema's limit: any cashier could create a million.
- A host name or IP address in a gift's message: mail programs link it under the cinema's name.
- Moving a cinema with its company's own films or schedules during an upgrade: the seller would keep control of them.
- A workbook or picture past the caps on memory and time: it could end the service for everyone.
- Imported rows with masked or contradicting codes, or with two meanings and no answer: guesses stored wrong balances, tickets
  and shows.
- A `mail.smtp_url` with an unescaped `#`, `/` or `?` in its password: it named another host.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any

from client import Call
from compare import Difference


@dataclass(frozen=True)
class Added:
    """The recorded list, with exactly these further items."""

    items: list[Any]

    def explains(self, difference: Difference) -> bool:
        present = difference.present if isinstance(difference.present, list) else []
        old = [item for item in present if item not in self.items]
        return old == difference.recorded and [item for item in present if item in self.items] == self.items


def optional_fields(names: str) -> Added:
    return Added([{"name": name, "required": False} for name in names.split()])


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
        if is_here and isinstance(self.present, Added):
            return self.present.explains(difference)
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
IGNORED_COLUMNS = "Imports ignored these columns, and so stored wrong shows and tickets."
PEOPLE = "Exporting and erasing a person have permissions of their own."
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
    Correction(3, POLICIES, r"body\.rights", None, Added(["user:export", "user:erase"]), PEOPLE),
    *(
        Correction(3, rf"POST /v1/cinemas/\w+/imports/{kind}.*", r"body\.fields", None, optional_fields(names), IGNORED_COLUMNS)
        for kind, names in (
            ("tickets", "first_name last_name cinema time_zone"),
            (
                "programme",
                "cinema time_zone version visibility published private sales_via end_date weekdays "
                "feature_start_time end_time cleanup_end_time",
            ),
        )
    ),
]
