"""Buys a ticket with a client from openapi-python-client, saves its PDF and prints the reservation's id."""

import sys
from pathlib import Path
from uuid import uuid4

from marquee_client import AuthenticatedClient, Client, models
from marquee_client.api.auth import create_token
from marquee_client.api.payments import create_payment
from marquee_client.api.reservations import create_reservation, get_reservation
from marquee_client.api.tickets import get_ticket_pdf


def ok(result):
    if isinstance(result, models.ProblemDetails):
        sys.exit(f"{result.code}: {result.detail}")
    return result


url, username, password, show = sys.argv[1:]
form = models.TokenRequest.from_dict({"grant_type": "password", "username": username, "password": password})
client = AuthenticatedClient(url, token=ok(create_token.sync(client=Client(url), body=form)).access_token)

seats = models.BestSeatsReservation(best=models.BestSeats(count=1))
held = ok(create_reservation.sync(show, client=client, body=seats, idempotency_key=str(uuid4())))
card = models.NewPayment(method=models.Method.CARD, token="tok_ok")
ok(create_payment.sync(held.id, client=client, body=card, idempotency_key=str(uuid4())))

for ticket in ok(get_reservation.sync(held.id, client=client)).tickets:
    Path(f"{ticket.id}.pdf").write_bytes(ok(get_ticket_pdf.sync(ticket.id, client=client)).payload.read())
print(held.id)
