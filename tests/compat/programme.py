"""What a release's client does to plan: terms, details of shows, drafts, a change of hall, and distributors' returns."""

from __future__ import annotations

from cinema import PERIOD, PRICES, Cinema, euros, in_hours, seats

TAXES = [{"label": "State", "tax_ppm": 50_000}, {"label": "City", "tax_ppm": 20_000}]
PRICE_CARD = {
    "currency": "EUR",
    "rules": [{"name": "Live", "attributes": ["live"], "prices": PRICES[:1]}, {"name": "Regular", "prices": PRICES}],
    "tax_changes": [{"first_day": in_hours(120)[:10], "tickets": True, "tax_ppm": 100_000}],
    "terms": {
        "cash_rounding": 5,
        "categories": [{"code": "child", "label": "Child", "channels": ["counter"]}],
        "items": [
            {"code": "popcorn", "label": "Popcorn", "price": euros(549), "tax_ppm": 70_000},
            {"code": "cola", "label": "Cola", "price": euros(300), "tax_ppm": 190_000},
        ],
        "pay_at_counter": {"online": True, "quota_percent": 50, "release_min": 30},
        "refund_tiers": [{"until_secs_before_start": 3600, "percent": 80, "fee_per_ticket": euros(50)}],
        "ticket_tax_ppm": 70_000,
        "ticket_taxes": TAXES,
    },
}


class Programme:
    def __init__(self, cinema: Cinema) -> None:
        self.cinema, client = cinema, cinema.client
        address = {"street": "Straße 1", "postal_code": "10115", "city": "Berlin"}
        profile = {"country": "DE", "postal_address": address, "week_starts_on": 4, "show_defaults": {"advertising_min": 15}}
        client.write("owner", "PATCH", cinema.path, profile)
        client.write("owner", "PATCH", f"/v1/halls/{cinema.halls[0]}", {"attributes": ["atmos"], "cleaning_min": 20})
        client.write("owner", "PUT", f"{cinema.path}/price-card", PRICE_CARD)
        client.write("owner", "PUT", f"{cinema.path}/till", {"cash": "on"})
        details = {"interval_min": 10, "audio_language": "en", "subtitle_language": "de", "sale_ends_min": {"counter": 30}}
        cinema.show = cinema.add_show(3, details)
        cinema.studio = cinema.add_show(3, {"free_seating": True, "attributes": ["live"]}, hall=1)
        client.write("cashier", "PUT", f"/v1/shows/{cinema.studio}/delay", {"minutes": 10})
        self.draft = cinema.add_show(144, {"visibility": "draft"})

        moved = cinema.add_show(24, {"visibility": "private"}, hall=1)
        cinema.sell("other hall", seats("1-1") | cinema.for_guest(), moved)
        client.post("owner", f"/v1/shows/{moved}/change-hall", {"hall_id": cinema.halls[0], "starts_at": in_hours(25)}, 200)
        self.schedule = {"distributor": "Nordlicht", "recipients": ["returns@example.org"], "weekdays": [1]}
        self.schedule_id = client.post("owner", f"{cinema.path}/return-schedules", self.schedule)["id"]

    def read(self) -> None:
        cinema = self.cinema
        for path in ("", "/price-card", "/shows", "/feed.json", "/return-schedules", f"/reports/occupancy?{PERIOD}"):
            cinema.client.get("owner", cinema.path + path)
        for path in (f"/v1/halls/{cinema.halls[0]}", f"/v1/movies/{cinema.movie}"):
            cinema.client.get("owner", path)

    def resume(self) -> None:
        cinema, client = self.cinema, self.cinema.client
        show = {"hall_id": cinema.halls[0], "movie_id": cinema.movie}
        # The moved show still occupies its hall.
        client.post("owner", "/v1/shows", show | {"starts_at": in_hours(25)}, 409)
        week = {"change": [{"id": self.draft, "set": {"visibility": "public"}}], "create": [show | {"starts_at": in_hours(150)}]}
        client.post("owner", f"{cinema.path}/programme", week, 200)
        cinema.sell("later tax", seats("B1") | cinema.for_guest(), self.draft)
        client.write("owner", "PUT", f"{cinema.path}/return-schedules/{self.schedule_id}", self.schedule | {"language": "de"})
