"""What a release's client imports from another system: a show, gift cards and sold tickets."""

from __future__ import annotations

from cinema import Cinema, in_hours, seats
from running import Request


class Imports:
    def __init__(self, cinema: Cinema, title: str, prefix: str) -> None:
        self.cinema, self.prefix = cinema, prefix
        start = f"{in_hours(96)[:10]},20:15,Saal"
        self.files = {
            "programme": f"date,time,hall,film\n{start},{title}\n",
            "gift-cards": f"code,pin,balance\n{prefix}-0042,7315,30.00\n",
            "tickets": f"barcode,date,time,hall,seat,name\n{prefix}-900001,{start},B1,Jörg Alt\n",
        }
        self.upload("programme", "created")
        path = f"{cinema.path}/shows?from={in_hours(72)}&to={in_hours(120)}"
        self.show = cinema.client.get_when("owner", path, lambda seen: len(seen["items"]) == 1)["items"][0]["id"]
        self.upload("gift-cards", "created")
        self.upload("tickets", "created")

    def read(self) -> None:
        client = self.cinema.client
        client.get("cashier", f"/v1/shows/{self.show}/door-list")
        client.write("cashier", "POST", "/v1/reservations/search", {"q": "Jörg", "cinema_id": self.cinema.id})

    def resume(self) -> None:
        cinema = self.cinema
        for kind in self.files:
            self.upload(kind, "unchanged")
        scan = {"ticket": f"{self.prefix}-900001", "nonce": "door-1-imported"}
        cinema.client.write("usher", "POST", f"/v1/shows/{self.show}/check-ins", scan)
        cinema.reserve("imported card", "ann", seats("B2"), self.show)
        cinema.pay("imported card", "ann", {"method": "gift_card", "token": f"{self.prefix}-0042 7315"})

    def upload(self, kind: str, outcome: str) -> None:
        request = Request("POST", f"{self.cinema.path}/imports/{kind}", "owner", {"content-type": "text/csv"}, self.files[kind])
        report = self.cinema.client.send(request, 200)
        if report[outcome] != 1:
            raise RuntimeError(f"the row of {kind} is not {outcome}: {report}")
