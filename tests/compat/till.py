"""What a release's client does on a business day: devices, PINs, a shift, baskets and owed cash."""

from __future__ import annotations

from typing import Any

from cinema import PERIOD, REPORTS, Cinema, seats

PIN = "480716"
POPCORN = {"items": [{"code": "popcorn", "quantity": 1}]}


class Till:
    def __init__(self, cinema: Cinema, cashier: str) -> None:
        self.cinema, self.client, self.cashier = cinema, cinema.client, cashier
        # The path and the order of each basket, by what happened to it.
        self.baskets: dict[str, tuple[str, dict[str, Any]]] = {}
        self.enrol_devices()
        self.open_shift()
        self.sell_baskets()
        self.leave_cash_open()
        self.refund_used_ticket()

    def enrol_devices(self) -> None:
        client, path = self.client, self.cinema.path
        jobs = {"till": "till", "door": "door", "lost": "door", "new": "till"}
        self.devices = {name: client.post("owner", f"{path}/devices", {"name": name, "job": job}) for name, job in jobs.items()}
        self.secrets = {name: self.enrol(name)["secret"] for name in ("till", "door", "lost")}
        client.write("owner", "DELETE", f"{path}/devices/{self.devices['lost']['id']}", None, 204)
        client.write("cashier", "PUT", f"{path}/pin", {"pin": PIN}, 204)
        self.session = self.sign_in("till", PIN)
        self.token = self.session["access_token"]

    def open_shift(self) -> None:
        client, path = self.client, self.cinema.path
        self.shift = f"/v1/shifts/{client.write(self.token, 'POST', f'{path}/shifts', {'opening_float': 500}, 201)['id']}"
        client.write("owner", "PATCH", self.shift, {"opening_float": 5000})
        client.post(self.token, f"{self.shift}/cash-movements", {"kind": "put_in", "amount": 2000, "note": "Münzen"})
        client.write(self.token, "PUT", f"{path}/menu/cola", {"sold_out": True})

    def sell_baskets(self) -> None:
        cinema = self.cinema
        tickets = [{"show_id": cinema.show} | seats("B1", "B2"), {"show_id": cinema.studio, "seats": [{"category": "adult"}]}]
        goods = {"tickets": tickets, "items": [{"code": "popcorn", "quantity": 2}], "gift_cards": [{"amount": 2500}]}
        self.quote("sold", goods | {"payment": {"terminal": 2000, "cash": 6000}})
        self.sold = self.sell("sold")
        cinema.orders["basket"] = f"/v1/reservations/{self.sold['tickets'][0]['reservation_id']}"
        self.group_code = self.client.get("cashier", f"{cinema.orders['basket']}/group-code")["code"]
        self.refund(POPCORN)
        self.quote("quoted", POPCORN | {"payment": {"gift_cards": [self.sold["gift_cards"][0]["code"]]}})
        self.quote("abandoned", POPCORN | {"payment": {"cash": 550}})
        self.client.write(self.token, "POST", f"{self.baskets['abandoned'][0]}/abandon")

    def leave_cash_open(self) -> None:
        cinema, client = self.cinema, self.client
        client.post("ann", f"{cinema.reserve('for the counter', 'ann', seats('B3'))}/pay-at-counter", None, 200)
        order = cinema.reserve("cash owed", "ann", seats("B4"))
        self.owed = cinema.pay("cash owed", self.token, {"method": "cash"})
        client.post("ann", f"{order}/cancel", {}, 200)
        self.owed_cents = client.get_when("cashier", self.owed, lambda seen: seen["owed"]["amount"] > 0)["owed"]["amount"]
        self.pay_out()
        client.post("owner", f"{self.owed}/handout-reversals")

    def refund_used_ticket(self) -> None:
        payment = self.cinema.sell("used", seats("B5") | self.cinema.for_guest())
        self.cinema.scan("used", 0, "used")
        self.client.post("cashier", f"{payment}/refunds", {"seats": ["B5"], "reason": "the sound failed"})
        self.cinema.wait_for_refund("used", 1250)

    def read(self) -> None:
        client, path = self.client, self.cinema.path
        for part in ("devices", "pins", "menu", "baskets", "gift-codes", f"takings?{PERIOD}"):
            client.get("owner", f"{path}/{part}")
        for report in (*REPORTS, "bookings", "used-cancellations"):
            client.get("reader", f"{path}/reports/{report}?{PERIOD}")
        for name in ("sold", "abandoned"):
            client.get(self.token, self.baskets[name][0])
        for other in (self.shift, self.owed, f"{self.cinema.orders['cash owed']}/receipts"):
            client.get("owner", other)
        client.write("", "POST", f"{path}/device/cashiers", {"secret": self.secrets["till"]})

    def resume(self) -> None:
        cinema, client = self.cinema, self.client
        self.sell("sold")
        self.sell("abandoned", 409)
        self.sell("quoted")
        session = {"secret": self.secrets["till"], "session_id": self.session["session_id"]}
        client.write("", "POST", f"{cinema.path}/device/sign-out", session, 204)
        self.enrol("till", 404)
        self.secrets["new"] = self.enrol("new")["secret"]
        self.token = self.sign_in("new", PIN)["access_token"]
        self.sign_in("lost", status=401)
        scan = {"ticket": self.group_code, "all": True, "nonce": "door-2-group"}
        client.write(self.sign_in("door")["access_token"], "POST", f"/v1/shows/{cinema.show}/check-ins", scan)

        reserved = cinema.orders["for the counter"].rpartition("/")[2]
        self.quote("collected", {"tickets": [{"reservation_id": reserved}], "payment": {"cash": 2000}})
        self.sell("collected")
        self.refund(POPCORN)
        self.pay_out()
        client.post(self.token, f"{self.shift}/cash-movements", {"kind": "taken_out", "amount": 1000})
        client.write(self.token, "POST", f"{self.shift}/close", {"counted": 11800, "terminal_counted": 2000})

    def enrol(self, name: str, status: int = 200) -> Any:
        return self.client.write("", "POST", "/v1/devices/enrol", {"code": self.devices[name]["code"]}, status)

    def sign_in(self, name: str, pin: str = "", status: int = 200) -> Any:
        body = {"secret": self.secrets[name]} | ({"cashier": self.cashier, "pin": pin} if pin else {})
        return self.client.write("", "POST", f"{self.cinema.path}/device/sign-in", body, status)

    def quote(self, name: str, order: dict[str, Any]) -> None:
        quote = self.client.write(self.token, "POST", f"{self.cinema.path}/baskets/quote", order)
        self.baskets[name] = f"{self.cinema.path}/baskets/{quote['basket_id']}", order | {"total": quote["total"]}

    def sell(self, name: str, status: int = 200) -> Any:
        return self.client.write(self.token, "PUT", *self.baskets[name], status)

    def refund(self, lines: dict[str, Any]) -> None:
        self.client.post(self.token, f"{self.baskets['sold'][0]}/refunds", lines, 200)

    def pay_out(self) -> None:
        self.client.post("cashier", f"{self.owed}/manual-refunds", {"amount": self.owed_cents, "reason": "collected"})
