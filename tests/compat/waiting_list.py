"""What a release's client does with a sold-out show. Its list is stored paused, with an open offer and a waiting customer."""

from __future__ import annotations

from cinema import Cinema


class WaitingList:
    def __init__(self, cinema: Cinema) -> None:
        self.cinema, client = cinema, cinema.client
        show = f"/v1/shows/{cinema.add_show(48, {}, hall=1)}"
        self.path, self.blocks = f"{show}/waiting-list", f"{show}/blocks"
        all_seats = [f"{row}-{number}" for row in (1, 2) for number in (1, 2, 3)]
        client.post("manager", self.blocks, {"seats": all_seats, "reason": "press"}, 200)
        client.write("ann", "PUT", f"{self.path}/me", {"seats": 2})
        client.write("patient", "PUT", f"{self.path}/me", {"seats": 1})
        client.write("manager", "DELETE", self.blocks, {"seats": ["1-1", "1-2"]})
        self.note_offer("ann")
        client.write("manager", "PATCH", self.path, {"paused": True})

    def read(self) -> None:
        client = self.cinema.client
        client.get("ann", f"{self.path}/me")
        client.get("patient", "/v1/waiting-list-entries")
        client.get("cashier", self.path)
        client.get("cashier", f"{self.cinema.path}/waiting-lists")

    def resume(self) -> None:
        cinema, client = self.cinema, self.cinema.client
        cinema.pay("offer to ann", "cashier", {"method": "terminal"})
        client.write("manager", "PATCH", self.path, {"paused": False})
        client.write("manager", "DELETE", self.blocks, {"seats": ["1-3"]})
        self.note_offer("patient")
        client.get("cashier", self.path)

    def note_offer(self, name: str) -> None:
        entry = self.cinema.client.get_when(name, f"{self.path}/me", lambda seen: bool(seen.get("reservation_id")))
        self.cinema.orders[f"offer to {name}"] = f"/v1/reservations/{entry['reservation_id']}"
