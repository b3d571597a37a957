"""Records the sample of a release: `python3 tests/compat/record.py VERSION PROGRAM SOURCES`.

The release's program first fills a platform of one region, whose data are packed. It then starts on the unpacked sample, and
serves a client that reads everything, repeats earlier requests and continues to work. `replay.py` sends the same requests.
Since release 3, the same is done with an installation of `marquee serve`, which is also backed up.
"""

from __future__ import annotations

import json
import shutil
import sys
import time
from dataclasses import asdict
from pathlib import Path
from typing import Any

import stored
import surface
from accounts import ADMIN_PASSWORD, Accounts
from business import Business
from cinema import PERIOD, Cinema, seats
from client import Call, Client
from one_server import FIRST_RELEASE, Installation
from receiver import Receiver, receiving
from running import up

# Work in the background is done after this time: read models, audit lines, and shows that follow their price card.
SETTLE_SECS = 30
# So that nobody takes the sample's secrets for real ones.
SECRETS = ("account-admin", "master-key", "provider-api-key", "provider-webhook-secret", "redis-eu", *stored.DATABASES)


def record_platform(version: int, program: Path, sample: Path, receiver: Receiver) -> None:
    with stored.temporary_folder() as data:
        (data / "secrets.json").write_text(json.dumps({name: f"only-for-this-sample-{name}" for name in SECRETS}, indent=2))
        with up(program, data, "--empty", "--hold-secs", "1") as platform:
            client = Client(platform)
            accounts = Accounts(client, version)
            accounts.create()
            cinema = Cinema(client, version, "Lichtburg", accounts.add_film("The Last Reel"))
            cinema.let_hold_expire()
        with up(program, data, "--empty", "--hold-secs", "3600") as client.platform:
            cinema.trade()
            cinema.buy("of a deleted account", "gone", seats("C3"))
            cinema.print_tickets("refunded")
            if version >= 2:
                cinema.leave_money_open()
            business = Business(accounts, receiver, takes_cards=True) if version >= 3 else None
            accounts.finish()
            time.sleep(SETTLE_SECS)
        facts = {"databases": stored.pack(data, sample), "packed_at": int(time.time())}
    facts |= {"cinema": cinema.id, "shows": cinema.shows, "period": PERIOD, "tokens": client.tokens}
    write_facts(sample, facts)

    earlier, client.calls = client.calls, []
    with stored.temporary_folder() as data:
        stored.unpack(sample, data)
        with up(program, data, "--empty") as client.platform:
            time.sleep(SETTLE_SECS)
            read_audit_log(client, sample)
            accounts.read()
            cinema.read()
            if business:
                business.read()
            repeat(client, earlier)
            first_fresh = len(client.calls)
            accounts.use_old_secrets()
            cinema.continue_old_orders()
            accounts.change()
            Cinema(client, version, "Odeon", accounts.add_film("The Night Train")).trade()
            if business:
                business.resume()
                business.open_another_cinema()
                write_facts(sample, facts | business.facts())
    write_calls(sample, client.calls, first_fresh)


def record_server(version: int, program: Path, sample: Path, receiver: Receiver) -> None:
    with stored.temporary_folder() as folder:
        installation = Installation(program, folder)
        installation.init()
        (installation.data / "keys/master").write_text("only-for-this-sample-master-key-of-one-server")
        with installation.serve() as platform:
            client = Client(platform)
            admin = {"username": "admin", "name": "Admin", "email": "admin@example.org", "password": ADMIN_PASSWORD}
            client.write("", "POST", "/v1/auth/first-admin", admin | {"token": (platform.data / "keys/setup").read_text()}, 201)
            accounts = Accounts(client, version)
            accounts.create()
            # `marquee serve` refuses the test provider.
            business = Business(accounts, receiver, takes_cards=False)
            business.cinema.reserve("guest", "guest", seats("C1"))
            business.cinema.pay("guest", "cashier", {"method": "terminal"})
            accounts.finish()
            time.sleep(SETTLE_SECS)
            # Nothing changes after the backup, so one client fits both it and the folder.
            installation.back_up(sample)
        facts = installation.pack(sample) | {"packed_at": int(time.time()), "tokens": client.tokens}
    write_facts(sample, facts)

    earlier, client.calls = client.calls, []
    with stored.temporary_folder() as folder:
        installation = Installation(program, folder)
        installation.unpack(sample)
        with installation.serve() as client.platform:
            time.sleep(SETTLE_SECS)
            read_audit_log(client, sample)
            accounts.read()
            business.read()
            repeat(client, earlier)
            first_fresh = len(client.calls)
            accounts.use_old_secrets()
            business.resume()
    write_facts(sample, facts | business.facts())
    write_calls(sample, client.calls, first_fresh)


def write_facts(sample: Path, facts: dict[str, Any]) -> None:
    (sample / "sample.json").write_text(json.dumps(facts, indent=2) + "\n")


def write_calls(sample: Path, calls: list[Call], first_fresh: int) -> None:
    for call in calls[first_fresh:]:
        call.is_fresh = True
    lines = [json.dumps(asdict(call), ensure_ascii=False, separators=(",", ":")) + "\n" for call in calls]
    (sample / "client.jsonl").write_text("".join(lines), encoding="utf-8")


def read_audit_log(client: Client, sample: Path) -> None:
    """Only up to the sample's time, because the lines of an upgrade would shift the pages."""
    path = time.strftime("/v1/audit?limit=200&to=%Y-%m-%dT%H:%M:%SZ", time.gmtime(stored.facts(sample)["packed_at"]))
    page = client.get("admin", path, may_grow=True)
    while page["next_cursor"]:
        page = client.get("admin", f"{path}&cursor={page['next_cursor']}", may_grow=True)


def repeat(client: Client, calls: list[Call]) -> None:
    """Repeats successful commands of shows under their idempotency keys: each kind once, and all with a contact."""
    seen = set()
    for call in calls:
        request, parts = call.request, call.request.path.split("/")
        is_command = "idempotency-key" in request.headers and parts[2] in ("shows", "reservations", "payments") and len(parts) > 4
        kind = (parts[2], parts[-1], tuple(request.body or ()), request.caller == "cashier")
        if is_command and call.response.status < 300 and request.caller != "gone" and kind not in seen:
            seen.add(kind)
            client.send(request, call.response.status)


if __name__ == "__main__":
    release, executable = int(sys.argv[1]), Path(sys.argv[2]).resolve()
    target = stored.RELEASES / str(release)
    shutil.rmtree(target, ignore_errors=True)
    with receiving() as hooks:
        record_platform(release, executable, target, hooks)
        if release >= FIRST_RELEASE:
            record_server(release, executable, target / "server", hooks)
    (target / "surface.txt").write_text(surface.to_text(surface.of(executable, Path(sys.argv[3]))))
