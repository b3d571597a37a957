"""What a release's client does with one cinema: a bit of everything that can be stored."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone
from typing import Any

from client import Client
from running import Request

NOW = datetime.now(timezone.utc).replace(minute=0, second=0, microsecond=0)
PERIOD = f"from={NOW - timedelta(days=2):%Y-%m-%d}&to={NOW + timedelta(days=7):%Y-%m-%d}"
PRICES = [
    {"seat_type": seat_type, "category": category, "amount": amount}
    for seat_type, category, amount in (
        ("standard", "adult", 1250),
        ("standard", "child", 800),
        ("premium", "adult", 1550),
        ("accessible", "adult", 900),
        ("companion", "adult", 0),
    )
]
REPORTS = ("sales", "distributor", "methods", "movements", "shifts", "unassigned-cash")


def in_hours(hours: int) -> str:
    return f"{NOW + timedelta(hours=hours):%Y-%m-%dT%H:%M:%SZ}"


def seats(*names: str) -> dict[str, Any]:
    return {"seats": [{"seat": name, "category": "adult"} for name in names]}


def euros(cents: int) -> dict[str, Any]:
    return {"amount": cents, "currency": "EUR"}


class Cinema:
    def __init__(self, client: Client, version: int, name: str, movie: str, founder: str = "manager") -> None:
        self.client, self.version, self.movie = client, version, movie
        self.shows: list[str] = []
        # By what happened to them.
        self.orders: dict[str, str] = {}
        self.codes: dict[str, Any] = {}
        self.tickets: dict[str, list[str]] = {}
        place = {"address": "Straße 1, Berlin", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin"}
        self.id: str = client.post(founder, "/v1/cinemas", {"name": "Draft", "currency": "EUR"} | place)["id"]
        self.path = f"/v1/cinemas/{self.id}"
        client.write("manager", "PATCH", self.path, {"name": name})
        grid = {"rows": 3, "seats": 8, "premium_rows": ["C"], "accessible": ["A1"], "companion": ["A2"]}
        numbered = [{"row": row, "seats": [{"number": number} for number in (1, 2, 3)]} for row in ("1", "2")]
        self.halls: list[str] = [
            client.post("manager", f"{self.path}/halls", hall)["id"]
            for hall in ({"name": "Saal", "grid": grid}, {"name": "Studio", "rows": numbered})
        ]

    def let_hold_expire(self) -> None:
        """A show keeps the hold time with which it was created, so this needs its own."""
        order = self.reserve("expired", "bob", seats("B8"), self.add_show(24, {"prices": PRICES}))
        self.client.get_when("bob", order, lambda seen: seen["status"] == "expired")

    def trade(self) -> None:
        self.show = self.add_show(48, {"prices": PRICES, "max_seats_per_customer": 8})
        self.studio = self.add_show(48, {"prices": PRICES[:1], "max_seats_per_customer": 2, "single_gap_rule": True}, hall=1)
        client, show = self.client, f"/v1/shows/{self.show}"
        client.post("manager", f"{show}/blocks", {"seats": ["C7", "C8"], "reason": "broken armrest"}, 200)
        client.write("manager", "DELETE", f"{show}/blocks", {"seats": ["C7"]})
        client.post("cashier", f"{show}/blocks", {"seats": ["C6"], "reason": "an admin took this right"}, 403)

        family = {"seats": [{"seat": "B1", "category": "adult"}, {"seat": "B2", "category": "child"}]}
        self.buy("paid", "ann", family)
        client.post("bob", f"{show}/reservations", seats("B1"), 409)
        self.scan("paid", 0, "first")
        self.buy("accessible", "bob", seats("A1", "A2"))
        self.reserve("held", "bob", {"best": {"count": 1, "type": "premium", "category": "adult"}})
        client.write("bob", "PATCH", self.orders["held"], seats("C1"))
        self.pay("held", "bob", {"method": "card", "token": "tok_declined"}, 402)
        client.post("ann", f"{self.reserve('given up', 'ann', seats('B3'))}/cancel", {}, 200)
        self.buy("partly canceled", "bob", seats("B3", "B4"))
        client.post("bob", f"{self.orders['partly canceled']}/cancel", {"seats": ["B4"]}, 200)
        self.wait_for_refund("partly canceled", 1250)
        self.refund("refunded", self.buy("refunded", "ann", seats("B5")), 1250)
        # Not ASCII: releases spell such a domain differently, and the digest of the request depends on that.
        self.sell("cash", seats("B6") | {"contact_email": "Kim@Bücher.example"} | self.for_guest())

        self.buy("numbered row", "ann", seats("11" if self.version == 1 else "1-1"), self.studio)
        if self.version == 1:
            self.buy("with contact", "bob", seats("A3") | {"contact_email": "other@example.org"})
            self.sell("over the limit", seats("21", "22", "23"), self.studio)
            self.refund("cash refunded", self.sell("cash refunded", seats("A4")), 1250)
        self.sell("counter", seats("A5") | self.for_guest())

        canceled = self.add_show(72, {"prices": PRICES[:1], "on_sale_at": in_hours(-1)}, hall=1)
        self.buy("show canceled", "bob", {"best": {"count": 1, "category": "adult"}}, canceled)
        client.write("manager", "PATCH", f"/v1/shows/{canceled}", {"starts_at": in_hours(76)})
        client.post("manager", f"/v1/shows/{canceled}/cancel", {"reason": "the projector failed"}, 200)
        self.wait_for_refund("show canceled", 1250)
        client.write("manager", "PUT", f"/v1/halls/{self.halls[0]}/layout", {"grid": {"rows": 2, "seats": 6, "vip_rows": ["B"]}})
        if self.version >= 2:
            self.trade_by_price_card()

    def trade_by_price_card(self) -> None:
        client = self.client
        fee = {"code": "booking", "label": "Booking", "amount": euros(100), "per": "order", "channels": ["online"]}
        terms = {
            "categories": [{"code": "child", "label": "Child", "proof": "under 12", "max_per_order": 3}],
            "fees": [fee | {"refundable": False, "tax_ppm": 190_000}],
            "items": [{"code": "popcorn", "label": "Popcorn", "price": euros(550), "tax_ppm": 70_000}],
            "seller": {"name": "Kino GmbH", "address": "Straße 1, Berlin", "tax_id": "DE123456789"},
            "ticket_tax_ppm": 70_000,
        }
        gala = {"formats": ["imax"], "weekdays": [5, 6], "times": {"from": "17:00", "until": "06:00"}}
        rules = [{"name": "Gala", "prices": PRICES[:1]} | gala, {"name": "Regular", "prices": PRICES[:2]}]
        client.write("manager", "PUT", f"{self.path}/price-card", {"currency": "EUR", "rules": rules, "terms": terms})
        show = self.add_show(96, {"format": "3d", "re_entry": True})
        client.write("manager", "PUT", f"{self.path}/till", {"cash": "shifts"})
        shift = client.write("cashier", "POST", f"{self.path}/shifts", {"opening_float": 5000}, 201)["id"]
        self.codes["card"] = client.post("manager", f"{self.path}/gift-cards", {"amount": 5000, "paid_with": "invoice"})
        for name in ("voucher", "blocked"):
            voucher = {"discount": {"type": "percent", "value": 20}, "uses": 2, "valid_until": in_hours(200)}
            self.codes[name] = client.post("manager", f"{self.path}/vouchers", voucher)
        client.write("manager", "POST", f"/v1/gift-codes/{self.codes['blocked']['id']}/block")

        order = self.reserve("gifts", "ann", seats("A1"), show)
        client.write("ann", "PUT", f"{order}/items", {"items": [{"code": "popcorn", "quantity": 2}]})
        client.post("ann", f"{order}/vouchers", {"code": self.codes["voucher"]["code"]}, 200)
        self.pay("gifts", "ann", {"method": "gift_card", "token": self.codes["card"]["code"]})
        client.post("cashier", f"{order}/handout", None, 200)
        self.scan("gifts", 0, "in", show=show)
        self.scan("gifts", 0, "out", {"purpose": "exit"}, show)
        self.buy("exchanged", "bob", seats("A2"), show)
        exchange = client.post("bob", f"{self.orders['exchanged']}/exchange", seats("B1"), 200)
        self.orders["successor"] = f"/v1/reservations/{exchange['reservation_id']}"
        self.pay("successor", "bob")
        self.buy("guest", "guest", seats("A3"), show)
        contact = {"contact_name": "Pat", "contact_phone": "+4930111222", "metadata": {"order": "A-1042"}}
        self.buy("partner", "kiosk", seats("A4") | contact | self.for_guest(), show)
        self.sell("moved", seats("A5") | self.for_guest(), show)
        client.post("cashier", f"{self.orders['moved']}/moves", {"moves": [{"from": "A5", "to": "A6"}], "reason": "wet"}, 200)
        client.post("cashier", f"{self.orders['moved']}/confirmation", {"contact_email": "ada@example.org"}, 200)
        client.get_when("manager", f"{self.path}/reports/shifts?{PERIOD}", lambda seen: len(seen["items"]) == 1)
        client.write("cashier", "POST", f"/v1/shifts/{shift}/close", {"counted": 6200})
        client.write("manager", "PUT", f"{self.path}/till", {"cash": "on"})

    def leave_money_open(self) -> None:
        """A dispute and a failed refund. Their moments differ from run to run, so they are only stored."""
        client = self.client
        self.reserve("disputed", "bob", seats("A6"))
        disputed = self.pay("disputed", "bob", {"method": "card", "token": "tok_disputed"})
        self.reserve("owed", "ann", seats("A7"))
        owed = self.pay("owed", "ann", {"method": "card", "token": "tok_refund_refused"})
        client.post("cashier", f"{owed}/refunds", {"amount": 500, "reason": "late start"})
        client.get_when("cashier", owed, lambda payment: payment["owed"]["amount"] == 500)
        client.post("cashier", f"{owed}/manual-refunds", {"amount": 200, "reason": "in cash"})
        client.get_when("cashier", disputed, lambda payment: payment.get("dispute") == "open")

    def read(self) -> None:
        client = self.client
        film = client.get("", f"/v1/movies/{self.movie}")
        for path in ("/v1/movies", "/v1/movies?q=reel&year=2026", "/v1/movies?genre=%D0%94%D1%80%D0%B0%D0%BC%D0%B0"):
            client.get("", path)
        for path in ("/v1/cinemas?near=52,13", f"/v1/shows?cinema_id={self.id}", self.path):
            client.get("", path)
        self.etag = client.calls[-1].response.headers["etag"]
        for hall in self.halls:
            client.get("", f"/v1/halls/{hall}")
        for show in self.shows:
            client.get("", f"/v1/shows/{show}")
            client.get("", f"/v1/shows/{show}/seats?format=compact")
        for form in ("full", "layout"):
            client.get("", f"/v1/shows/{self.studio}/seats?format={form}")
        client.get("cashier", f"/v1/shows/{self.studio}/reservations")
        for name, path in self.orders.items():
            order = client.get("cashier", path)
            client.get("cashier", f"{path}/payments")
            if name in ("paid", "refunded", "gifts", "moved"):
                client.get("cashier", f"/v1/tickets/{order['tickets'][0]['id']}")
            if self.version >= 2 and name in ("partly canceled", "gifts", "exchanged"):
                client.get("cashier", f"{path}/receipts")
            if name == "cash":
                client.get("cashier", f"/v1/reservations?region=eu&reference={order['reference']}")
        if self.version >= 2:
            client.get("", film["poster_url"])
            for path in ("price-card", "till", "gift-codes", f"takings?{PERIOD}", f"reports/sales?{PERIOD}&format=csv"):
                client.get("manager", f"{self.path}/{path}")
            for report in REPORTS:
                client.get("manager", f"{self.path}/reports/{report}?{PERIOD}")
            client.get("manager", "/v1/owed-money?region=eu")

    def continue_old_orders(self) -> None:
        client = self.client
        client.get("operator", f"/v1/shows/{self.show}/ownership")
        client.send(Request("PATCH", self.path, "manager", {"if-match": self.etag}, {"address": "Straße 2, Berlin"}), 200)
        self.scan("paid", 0, "first")
        self.scan("paid", 0, "again", status=409)
        self.scan("paid", 1, "second")
        self.scan("refunded", 0, "refunded", status=409)
        self.pay("held", "bob")
        self.pay("expired", "bob", status=409)
        client.post("bob", f"{self.orders['partly canceled']}/cancel", {}, 200)
        self.wait_for_refund("partly canceled", 2500)
        payment = client.get("cashier", f"{self.orders['counter']}/payments")["items"][0]
        self.refund("counter", f"/v1/payments/{payment['id']}", 1250)
        self.buy("old numbered row", "bob", seats("12" if self.version == 1 else "1-2"), self.studio)
        if self.version >= 2:
            order = self.reserve("old gifts", "ann", seats("B2"), self.shows[-1])
            client.write("ann", "POST", "/v1/gift-codes/lookup", {"cinema_id": self.id, "code": self.codes["card"]["code"]})
            client.post("ann", f"{order}/vouchers", {"code": self.codes["blocked"]["code"]}, 404)
            client.post("ann", f"{order}/vouchers", {"code": self.codes["voucher"]["code"]}, 200)
            self.pay("old gifts", "ann", {"method": "gift_card", "token": self.codes["card"]["code"]})

    def add_show(self, hours: int, fields: dict[str, Any], hall: int = 0) -> str:
        show = {"hall_id": self.halls[hall], "movie_id": self.movie, "starts_at": in_hours(hours)}
        self.shows.append(self.client.post("manager", "/v1/shows", show | fields)["id"])
        return self.shows[-1]

    def reserve(self, name: str, caller: str, body: dict[str, Any], show: str = "") -> str:
        reservation = self.client.post(caller, f"/v1/shows/{show or self.show}/reservations", body)
        self.orders[name] = f"/v1/reservations/{reservation['id']}"
        return self.orders[name]

    def pay(self, name: str, caller: str, body: dict[str, str] | None = None, status: int = 201) -> str:
        payment = self.client.post(caller, f"{self.orders[name]}/payments", body or {"method": "card", "token": "tok_ok"}, status)
        return f"/v1/payments/{payment.get('id')}"

    def buy(self, name: str, caller: str, body: dict[str, Any], show: str = "") -> str:
        self.reserve(name, caller, body, show)
        return self.pay(name, caller)

    def sell(self, name: str, body: dict[str, Any], show: str = "") -> str:
        self.reserve(name, "cashier", body, show)
        return self.pay(name, "cashier", {"method": "cash"})

    def for_guest(self) -> dict[str, Any]:
        return {"guest": True} if self.version >= 2 else {}

    def refund(self, name: str, payment: str, cents: int) -> None:
        self.client.post("cashier", f"{payment}/refunds", {"reason": "the sound failed"})
        self.wait_for_refund(name, cents)

    def wait_for_refund(self, name: str, cents: int) -> None:
        path = f"{self.orders[name]}/payments"
        self.client.get_when("cashier", path, lambda seen: seen["items"][0]["refunded"]["amount"] == cents)

    def scan(
        self, name: str, ticket: int, nonce: str, fields: dict[str, str] | None = None, show: str = "", status: int = 200
    ) -> None:
        """A ticket is fetched only once, so that later scans show the token that was printed then."""
        if name not in self.tickets:
            self.print_tickets(name)
        body = {"ticket": self.tickets[name][ticket], "nonce": f"door-1-{nonce}"} | (fields or {})
        self.client.write("usher", "POST", f"/v1/shows/{show or self.show}/check-ins", body, status)

    def print_tickets(self, name: str) -> None:
        tickets = self.client.get("cashier", self.orders[name])["tickets"]
        self.tickets[name] = [self.client.get("cashier", f"/v1/tickets/{ticket['id']}")["token"] for ticket in tickets]
