"""Starts a program on the sample of a release, at the sample's time: `python3 tests/compat/replay.py VERSION PROGRAM [PART...]`.

Nothing is done by hand in between. The release's client must get the responses that it got from its own release.
The parts are `up`, and since release 3 `serve` and `restore`. With `TEST_LONG=1` there is also `demo`, a start that adds the
demo as `make up` does.
"""

from __future__ import annotations

import json
import os
import sys
import time
from collections.abc import Callable
from dataclasses import asdict
from pathlib import Path
from typing import Any

import stored
from client import Call
from company import OWNER_GRANT, one_time_code
from compare import ABSENT, Comparison, short
from corrections import CORRECTIONS, Correction, after_restore
from one_server import FIRST_RELEASE, SETTINGS, Installation
from receiver import Receiver, receiving
from running import WAIT_SECS, Platform, Request, Response, up


class Replay:
    def __init__(self, sample: Path, platform: Platform, corrections: list[Correction]) -> None:
        self.platform, self.facts = platform, stored.facts(sample)
        lines = [json.loads(line) for line in (sample / "client.jsonl").read_text(encoding="utf-8").splitlines()]
        self.calls = [
            Call(**line | {"request": Request(**line["request"]), "response": Response(**line["response"])}) for line in lines
        ]
        self.comparison = Comparison(json.dumps([line for line in lines if not line["is_fresh"]]))
        self.corrections, self.unused = corrections, list(corrections)
        self.faults: list[str] = []

    def check_stored(self) -> None:
        for call in self.calls:
            if not call.is_fresh:
                self.check(call)

    def check_further_work(self, receiver: Receiver) -> None:
        if "webhooks" in self.facts:
            self.comparison.renamed[self.facts["webhooks"]["url"]] = receiver.url
        for call in self.calls:
            if call.is_fresh:
                self.check(call)
        if "webhooks" in self.facts:
            self.check_eventually(lambda: self.webhook_faults(receiver))
        if "otp_secret" in self.facts:
            self.faults += self.second_factor_faults()
        self.check_eventually(self.verify_faults)

    def check(self, call: Call) -> None:
        if call.request.method == "GET":
            self.check_eventually(lambda: self.call_faults(call))
        else:
            self.faults += self.call_faults(call)

    def check_eventually(self, look: Callable[[], list[str]]) -> None:
        """Read models and refunds follow with a delay. Once the test has failed, further waits are short."""
        deadline = time.monotonic() + (1 if self.faults else WAIT_SECS)
        while (faults := look()) and time.monotonic() < deadline:
            time.sleep(0.1)
        self.faults += faults

    def send(self, request: Request) -> Response:
        request = Request(**json.loads(self.comparison.rename(json.dumps(asdict(request)))))
        return self.platform.send(request, self.facts["tokens"].get(request.caller, request.caller))

    def call_faults(self, call: Call) -> list[str]:
        recorded, present = call.response, self.send(call.request)
        name = f"{call.request.method} {call.request.path}"
        if present.status != recorded.status:
            return [f"{name} {short(call.request.body)}: was {recorded.status}, is {present.status} {short(present.body)}"]
        if call.may_grow:
            present.body = self.comparison.without_added_items(recorded.body, present.body)
        # The body comes first, because it introduces the id in `Location`.
        old, new = ({"body": response.body, "headers": response.headers} for response in (recorded, present))
        faults = []
        for difference in self.comparison.differences(old, new, is_fresh=call.is_fresh):
            correction = next((each for each in self.corrections if each.explains(call, difference)), None)
            if correction is None:
                faults.append(f"{name}: {difference.path} was {short(difference.recorded)}, is {short(difference.present)}")
            elif correction in self.unused:
                self.unused.remove(correction)
        return faults

    def upgrade_faults(self) -> list[str]:
        progress = self.send(Request("GET", "/v1/cluster/upgrade", "operator")).body
        return [] if progress.get("complete") else [f"the upgrade is not complete: {short(progress)}"]

    def report_faults(self) -> list[str]:
        """The reports contain the recorded orders, also where the release had no reports and no right to read them."""
        orders = self.recorded("/v1/reservations/")
        if "shows" in self.facts:
            # The sample has a second cinema.
            orders = [order for order in orders if order.get("show_id") in self.facts["shows"]]
        tickets = sum(ticket["status"] in ("valid", "admitted") for order in orders for ticket in order.get("tickets", []))
        faults = []
        for report, count in (("reports/sales", "tickets"), ("reports/distributor", "admissions"), ("takings", "tickets")):
            response = self.send(Request("GET", f"/v1/cinemas/{self.facts['cinema']}/{report}?{self.facts['period']}", "manager"))
            rows = response.body.get("items", [])
            if not tickets or sum(row[count] for row in rows) != tickets:
                faults.append(f"{report} does not show a manager {tickets} tickets: {response.status} {short(response.body)}")
        return faults

    def webhook_faults(self, receiver: Receiver) -> list[str]:
        """The events that the release had not delivered arrive, signed with both of the endpoint's secrets."""
        events = {event["id"]: event for page in self.recorded("/v1/events") for event in page["items"]}
        received = receiver.events(self.facts["webhooks"]["secrets"])
        return [
            f"the webhook of {name}: {difference.path} was {short(difference.recorded)}, is {short(difference.present)}"
            for name in self.facts["webhooks"]["missed"]
            for difference in self.comparison.differences(events[name], received.get(name, ABSENT), is_fresh=False, path="body")
        ]

    def second_factor_faults(self) -> list[str]:
        """The code depends on the time, so this request cannot be a recorded one."""
        grant = OWNER_GRANT | {"otp": one_time_code(self.facts["otp_secret"], self.platform.now())}
        response = self.send(Request("POST", "/v1/auth/token", body=grant))
        return [] if response.status == 200 else [f"the stored second factor is refused: {short(response.body)}"]

    def recorded(self, prefix: str) -> list[Any]:
        reads = [call for call in self.calls if not call.is_fresh and call.request.method == "GET"]
        return [call.response.body for call in reads if call.request.path.startswith(prefix)]

    def verify_faults(self) -> list[str]:
        file = self.platform.data / "verify.json"
        done = self.platform.command("verify", "--json", str(file))
        read = json.loads(file.read_text())["regions"][stored.REGION] if done.returncode == 0 else None
        # `verify` does not compare read models that are behind.
        return [] if read and read["shows"] and not read["behind"] else [f"verify:\n{done.stdout}{done.stderr}"]


def replay_platform(sample: Path, program: Path, corrections: list[Correction], *, with_demo: bool) -> Replay:
    with stored.temporary_folder() as data, receiving() as receiver:
        stored.unpack(sample, data)
        flags = [] if with_demo else ["--empty"]
        with up(program, data, *flags, clock_offset_secs=stored.clock_offset_secs(sample)) as platform:
            run = Replay(sample, platform, corrections)
            run.faults += run.upgrade_faults()
            # The demo adds to the lists, so the recorded ones would differ.
            if not with_demo:
                run.check_stored()
            run.check_eventually(run.report_faults)
            run.check_eventually(run.verify_faults)
            if not with_demo:
                run.check_further_work(receiver)
    return run


def replay_server(sample: Path, program: Path, corrections: list[Correction], *, from_backup: bool) -> Replay:
    with stored.temporary_folder() as folder, receiving() as receiver:
        installation = Installation(program, folder)
        if from_backup:
            installation.restore(sample)
        else:
            installation.unpack(sample)
        lost = set((sample / SETTINGS).read_text().splitlines()) - set(installation.portable_settings().splitlines())
        with installation.serve() as platform:
            run = Replay(sample, platform, corrections)
            run.faults += [f"the settings lack `{line}`" for line in sorted(lost)]
            if installation.marquee("backup", "--print-key") != (sample / "backup.key").read_text():
                run.faults.append("the key of the backups has changed")
            # Unlike `up`, `serve` is ready before its read models are rebuilt.
            run.check_eventually(run.upgrade_faults)
            run.check_stored()
            run.check_eventually(run.verify_faults)
            run.check_further_work(receiver)
    return run


def replay(version: int, program: Path, chosen: list[str]) -> list[str]:
    sample, new_series = stored.RELEASES / str(version), after_restore(version)
    corrections = [correction for correction in CORRECTIONS if correction.version == version]
    parts: dict[str, Callable[[], Replay]] = {"up": lambda: replay_platform(sample, program, corrections, with_demo=False)}
    if version >= FIRST_RELEASE:
        parts["serve"] = lambda: replay_server(sample / "server", program, corrections, from_backup=False)
        parts["restore"] = lambda: replay_server(sample / "server", program, [*corrections, new_series], from_backup=True)
    if "TEST_LONG" in os.environ:
        parts["demo"] = lambda: replay_platform(sample, program, corrections, with_demo=True)
    if not set(chosen) <= set(parts):
        return [f"the parts of release {version} are: {', '.join(parts)}"]

    # A correction may be for a part that was not chosen.
    faults, unused = [], [] if chosen else corrections
    for name in chosen or parts:
        try:
            run = parts[name]()
        except (RuntimeError, TimeoutError) as error:
            faults.append(f"{name}: {error}")
            continue
        faults += [f"{name}: {fault}" for fault in run.faults]
        if new_series in run.unused:
            faults.append(f"{name}: no receipt has a new series")
        unused = [correction for correction in unused if correction in run.unused]
    return faults + [f"this correction explains no difference: {correction}" for correction in unused]


if __name__ == "__main__":
    sys.exit("\n".join(replay(int(sys.argv[1]), Path(sys.argv[2]).resolve(), sys.argv[3:])) or None)
