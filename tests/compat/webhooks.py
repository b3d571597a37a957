"""What a release's client does with events and webhooks.

A stored endpoint names a port that another program may have during a replay. So none can deliver until the client has given
it the address of the present receiver.
"""

from __future__ import annotations

from typing import Any

from client import Client
from receiver import Receiver

ENDPOINTS = "/v1/webhook-endpoints"


class Webhooks:
    def __init__(self, client: Client, company: str, receiver: Receiver) -> None:
        self.client, self.company, self.receiver = client, company, receiver
        self.events = f"/v1/events?company_id={company}"
        endpoint = self.add({"description": "Büro"})
        self.path = f"{ENDPOINTS}/{endpoint['id']}"
        self.secrets = [endpoint["secret"], client.write("owner", "POST", f"{self.path}/secret", {})["secret"]]
        # It can stay enabled, because this company never has a dispute.
        self.add({"event_types": ["payment.disputed"]})

    def add(self, fields: dict[str, Any]) -> Any:
        return self.client.post("owner", ENDPOINTS, {"company_id": self.company, "url": self.receiver.url} | fields)

    def interrupt(self, show: str) -> None:
        """Leaves successful deliveries and some that await their retry. Later events wait for the endpoint."""
        client, log = self.client, f"{self.path}/deliveries"
        client.get_when("owner", log, lambda seen: bool(seen["items"]))
        self.cursor = client.get("reader", self.events)["next_cursor"]
        self.receiver.status = 500
        client.write("manager", "PATCH", f"/v1/shows/{show}", {"note": "With an introduction"})
        client.get_when("owner", log, lambda seen: any(item["response_status"] == 500 for item in seen["items"]))
        client.write("owner", "PATCH", self.path, {"enabled": False})

    def read(self) -> None:
        self.client.get("owner", ENDPOINTS)
        self.client.get("owner", f"{self.path}/deliveries")
        self.client.get("reader", f"{self.events}&limit=2&cursor={self.cursor}")
        page = self.client.get("reader", f"{self.events}&limit=200")
        delivered = self.receiver.events(self.secrets)
        self.missed = [event["id"] for event in page["items"] if event["id"] not in delivered]
        if page["has_more"] or not self.missed:
            raise RuntimeError("the events must fit on one page, and some must be undelivered")

    def resume(self) -> None:
        client, self.receiver.status = self.client, 204
        client.write("owner", "PATCH", self.path, {"url": self.receiver.url, "enabled": True})
        other = f"{ENDPOINTS}/{self.add({'event_types': ['payment.disputed']})['id']}"
        client.write("owner", "POST", f"{other}/secret", {"keep_old_secs": 0})
        client.write("owner", "DELETE", other, None, 204)

    def facts(self) -> dict[str, Any]:
        return {"url": self.receiver.url, "secrets": self.secrets, "missed": self.missed}
