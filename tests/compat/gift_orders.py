"""What a release's client does with gift cards that are sold online. One order is stored paid, and one unpaid."""

from __future__ import annotations

from typing import Any

from cinema import Cinema, seats

GREETING = {"recipient_email": "ben@example.org", "sender_name": "Änn", "message": "Viel Spaß!"}


class GiftOrders:
    def __init__(self, cinema: Cinema) -> None:
        self.cinema = cinema
        for name in ("gift", "unpaid gift"):
            order = cinema.client.post("ann", f"{cinema.path}/gift-card-orders", {"amount": 2500} | GREETING)
            cinema.orders[name] = f"/v1/reservations/{order['reservation_id']}"
        self.card = self.pay("gift")

    def read(self) -> None:
        self.cinema.client.get("", f"{self.cinema.path}/gift-card-offer")
        for name in ("gift", "unpaid gift"):
            self.cinema.client.get("ann", f"{self.cinema.orders[name]}/gift-card")

    def resume(self) -> None:
        cinema = self.cinema
        cinema.reserve("by gift", "bob", seats("B7"))
        cinema.pay("by gift", "bob", {"method": "gift_card", "token": self.card["code"]})
        cinema.client.write("owner", "POST", f"/v1/gift-codes/{self.pay('unpaid gift')['gift_code_id']}/reverse")
        cinema.wait_for_refund("unpaid gift", 2500)

    def pay(self, name: str) -> Any:
        self.cinema.pay(name, "ann")
        return self.cinema.client.get_when("ann", f"{self.cinema.orders[name]}/gift-card", lambda seen: seen["mailed"])
