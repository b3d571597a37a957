"""A company and its cinema, with all that can be stored since release 3. `marquee up` and `marquee serve` both get it."""

from __future__ import annotations

from typing import Any, Protocol

from accounts import Accounts
from cinema import Cinema
from company import Company
from gift_orders import GiftOrders
from imports import Imports
from programme import Programme
from receiver import Receiver
from till import Till
from waiting_list import WaitingList
from webhooks import Webhooks

TITLE = "Harbour Lights"


class Feature(Protocol):
    """Its constructor stores data, and leaves some work unfinished. The methods run on the unpacked sample."""

    def read(self) -> None:
        """Reads those data."""

    def resume(self) -> None:
        """Finishes that work."""


class Business:
    def __init__(self, accounts: Accounts, receiver: Receiver, *, takes_cards: bool) -> None:
        self.accounts, self.client, self.takes_cards = accounts, accounts.client, takes_cards
        self.add_verified_customer("patient")
        self.company = Company(accounts)
        self.webhooks = Webhooks(self.client, self.company.id, receiver)
        self.movie = self.add_film()
        self.cinema = self.add_cinema("Roxy")
        self.company.leave_invitation_open(self.cinema.id)
        self.lengthen_journal()
        programme = Programme(self.cinema)
        self.webhooks.interrupt(self.cinema.show)
        self.features: list[Feature] = [self.webhooks, self.company, programme, *self.trade(self.cinema, "ROXY")]

    def add_verified_customer(self, name: str) -> None:
        self.accounts.sign_up(name)
        self.client.write("", "POST", "/v1/auth/email/verify", {"token": self.client.mailed_token(f"{name}@", "verify")}, 204)
        self.client.tokens[name] = self.accounts.sign_in(name)["access_token"]

    def add_film(self) -> str:
        film = {
            "title": TITLE,
            "company_id": self.company.id,
            "runtime_min": 95,
            "distributor": "Nordlicht",
            "external_ids": {"imdb": "tt0000000"},
            "localized": [{"country": "DE", "title": "Hafenlichter", "age_rating": {"label": "FSK 12", "min_age": 12}}],
        }
        movie: str = self.client.post("owner", "/v1/movies", film)["id"]
        self.client.get_when("owner", f"/v1/movies/{movie}", bool)
        return movie

    def add_cinema(self, name: str) -> Cinema:
        return Cinema(self.client, self.accounts.version, name, self.movie, founder="owner")

    def lengthen_journal(self) -> None:
        """With its other changes, the cinema passes 32 entries and gets a snapshot, which a later program must not misread."""
        for mode in ("shifts", "on") * 8:
            self.client.write("owner", "PUT", f"{self.cinema.path}/till", {"cash": mode})

    def trade(self, cinema: Cinema, code_prefix: str) -> list[Feature]:
        online: list[Feature] = [GiftOrders(cinema)] if self.takes_cards else []
        return [Imports(cinema, TITLE, code_prefix), WaitingList(cinema), *online, Till(cinema, self.accounts.ids["cashier"])]

    def read(self) -> None:
        for feature in self.features:
            feature.read()
        for order in self.cinema.orders.values():
            self.client.get("cashier", order)

    def resume(self) -> None:
        for feature in self.features:
            feature.resume()

    def open_another_cinema(self) -> None:
        """So that the requests that filled the sample are replayed too."""
        cinema = self.add_cinema("Capitol")
        Programme(cinema)
        self.trade(cinema, "CAPITOL")

    def facts(self) -> dict[str, Any]:
        return {"webhooks": self.webhooks.facts(), "otp_secret": self.company.otp_secret}
