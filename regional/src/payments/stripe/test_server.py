"""localstripe on a loopback port, for tests.rs. Prints the port, and exits when standard input closes.

Every call is checked against the typed parameters and the API version of Stripe's official client. What localstripe
lacks is added here, with only such fields as the official client declares. `/_config/` has the controls of the tests.
"""

import os
import re
import socket
import sys
import threading
import typing

import stripe
from aiohttp import web
from localstripe import resources, server
from localstripe.errors import UserError
from localstripe.resources import Charge, Event, List, PaymentIntent, PaymentMethod, Refund, StripeObject, store
from stripe import params
from stripe.params import checkout
from typing_extensions import get_type_hints

# The tests need no persistence, and parallel servers would share the file.
resources.Store.dump_to_disk = lambda self: None
calls, faults, violations, webhooks = [], [], [], []
refund_status = "succeeded"
# The key with which each object was created: an account does not see the objects of another.
owners = {}


def conforms(value, kind):
    origin, options = typing.get_origin(kind), typing.get_args(kind)
    if hasattr(kind, "__required_keys__"):
        # The client imports some names only for type checkers.
        names = {**vars(typing), "StripeContext": stripe.StripeContext, **vars(sys.modules[kind.__module__])}
        fields = get_type_hints(kind, names, names)
        return (
            isinstance(value, dict)
            and kind.__required_keys__ <= value.keys() <= fields.keys()
            and all(conforms(item, fields[name]) for name, item in value.items())
        )
    if origin is list:
        return isinstance(value, list) and all(conforms(item, options[0]) for item in value)
    if origin is dict:
        return isinstance(value, dict)
    if is_literal(kind):
        return value in options
    if options:
        # The client allows any string beside the known values of an enumeration. These tests do not.
        is_enumeration = any(is_literal(option) and typing.get_args(option) != ("",) for option in options)
        return any(conforms(value, option) for option in options if not (is_enumeration and option is str))
    pattern = {int: r"\d+", bool: "true|false", str: ".+"}.get(kind)
    return bool(pattern and isinstance(value, str) and re.fullmatch(pattern, value))


def is_literal(kind):
    return str(typing.get_origin(kind)).endswith("Literal")


def assign(target, official, **fields):
    assert fields.keys() <= official.__annotations__.keys(), fields
    vars(target).update(fields)
    return target


def stored(kind):
    return [item for item in store.values() if isinstance(item, kind)]


def listing(items, created=None, limit=None, starting_after=None):
    # One item on each page, so that the adapter must follow the cursor.
    page = List("", limit=1, starting_after=starting_after)
    page._list = [item for item in reversed(items) if not created or item.created > int(created["gt"])]
    return page


class Session(StripeObject):
    object = "checkout.session"
    _id_prefix = "cs_"


class Dispute(StripeObject):
    object = "dispute"
    _id_prefix = "du_"


def list_disputes(payment_intent, **page):
    return listing([dispute for dispute in stored(Dispute) if dispute.payment_intent == payment_intent], **page)


def create_intent(allowed_payment_method_types, **data):
    if int(data["amount"]) < 50:
        raise UserError(400, "The amount is below the minimum", {"code": "amount_too_small"})
    return PaymentIntent._api_create(**data)


def confirm(id, return_url):
    intent = PaymentIntent._api_confirm(id)
    if intent.next_action:
        redirect = {"url": f"https://bank.example/{id}", "return_url": return_url}
        assert redirect.keys() == stripe.PaymentIntent.NextAction.RedirectToUrl.__annotations__.keys()
        intent.next_action = {"type": "redirect_to_url", "redirect_to_url": redirect}
    return intent


def create_session(line_items, metadata, payment_intent_data, **_):
    session, price = Session(), line_items[0]["price_data"]
    session._intent = {"amount": price["unit_amount"], "currency": price["currency"], **payment_intent_data}
    url = f"https://checkout.example/{session.id}"
    return assign(session, stripe.checkout.Session, status="open", url=url, payment_intent=None, metadata=metadata)


def open_session(id):
    session = Session._api_retrieve(id)
    if session.status != "open":
        raise UserError(400, "The session is not open")
    return session


def expire(id):
    return assign(open_session(id), stripe.checkout.Session, status="expired", url=None)


def create_refund(**data):
    if any(dispute.status in ("needs_response", "lost") for dispute in list_disputes(data["payment_intent"])._list):
        raise UserError(400, "The charge is disputed", {"code": "charge_disputed"})
    refund = assign(Refund._api_create(**data), stripe.Refund, status=refund_status)
    Event("refund.created", refund)
    return refund


def list_refunds(payment_intent, **page):
    return listing(Refund._api_list_all("", payment_intent=payment_intent)._list, **page)


def list_events(types, **page):
    return listing([event for event in stored(Event) if event.type in types], **page)


class Payout(StripeObject):
    object = "payout"
    _id_prefix = "po_"


class Transaction(StripeObject):
    object = "balance_transaction"
    _id_prefix = "txn_"


def list_payouts(status, arrival_date, **page):
    span = range(int(arrival_date["gte"]), int(arrival_date["lt"]))
    return listing([payout for payout in stored(Payout) if payout.arrival_date in span], **page)


def list_transactions(payout, expand, **page):
    assert expand == ["data.source"]
    return listing([item for item in stored(Transaction) if item._payout == payout], **page)


ROUTES = {
    "POST payment_intents": (params.PaymentIntentCreateParams, create_intent),
    "GET payment_intents/ID": (params.PaymentIntentRetrieveParams, PaymentIntent._api_retrieve),
    "POST payment_intents/ID/confirm": (params.PaymentIntentConfirmParams, confirm),
    "POST payment_intents/ID/cancel": (params.PaymentIntentCancelParams, PaymentIntent._api_cancel),
    "POST checkout/sessions": (checkout.SessionCreateParams, create_session),
    "GET checkout/sessions/ID": (checkout.SessionRetrieveParams, Session._api_retrieve),
    "POST checkout/sessions/ID/expire": (checkout.SessionExpireParams, expire),
    "POST refunds": (params.RefundCreateParams, create_refund),
    "GET refunds": (params.RefundListParams, list_refunds),
    "GET charges": (params.ChargeListParams, lambda **page: listing(stored(Charge), **page)),
    "GET charges/ID": (params.ChargeRetrieveParams, Charge._api_retrieve),
    "GET disputes": (params.DisputeListParams, list_disputes),
    "GET events": (params.EventListParams, list_events),
    "GET payouts": (params.PayoutListParams, list_payouts),
    "GET balance_transactions": (params.BalanceTransactionListParams, list_transactions),
}
ID = r"\b(?:pi|cs|ch)_\w+"


async def api(request):
    path, key = request.match_info["path"], server.get_api_key(request)
    name, ids = f"{request.method} {re.sub(ID, 'ID', path)}", re.findall(ID, path)
    data = server.unflatten_data(await request.post() or request.query)
    official, handler = ROUTES[name]
    is_keyed = name != "POST refunds" or request.headers.get("Idempotency-Key") == data["metadata"]["marquee_refund"]
    if not (conforms(data, official) and is_keyed and request.headers["Stripe-Version"] == stripe.api_version):
        violations.append(f"{name} {data}")
    calls.append(f"{name} {key}")
    if any(owners.get(id, key) != key for id in [*ids, data.get("payment_intent")]):
        raise UserError(404, "Not Found")
    for charge in stored(Charge):
        charge.metadata = PaymentIntent._api_retrieve(charge.payment_intent).metadata
    fault = next((fault for fault in faults if fault["call"] == name), None)
    if fault:
        faults.remove(fault)
    if not fault or fault["has_effect"]:
        result = handler(*ids, **data)
        if request.method == "POST":
            owners[result.id] = key
    if fault:
        raise UserError(fault["status"], "A fault of the test")
    if isinstance(result, List):
        result._list = [item for item in result._list if owners.get(intent_of(item), key) == key]
    return server.json_response(result._export())


def intent_of(item):
    if isinstance(item, (Payout, Transaction)):
        return item.id
    return item.data["object"]["payment_intent"] if isinstance(item, Event) else item.payment_intent


class Controls:
    """What customers, banks and Stripe itself do."""

    def card(number):
        return PaymentMethod(type="card", card={"number": number, "exp_month": 1, "exp_year": 2099, "cvc": "123"}).id

    def authenticate(url, success):
        intent = PaymentIntent._api_retrieve(url.rsplit("/", 1)[1])
        PaymentIntent._api_authenticate(intent.id, intent.client_secret, success)

    def check_out(url, card):
        session = open_session(url.rsplit("/", 1)[1])
        intent = PaymentIntent(payment_method=card, **session._intent)
        session.payment_intent, owners[intent.id] = intent.id, owners[session.id]
        PaymentIntent._api_confirm(intent.id)
        session.status, session.url = "complete", None

    def fault(**fault):
        faults.append(fault)

    def refunds(status):
        """Sets the status of all refunds, also of future ones."""
        global refund_status
        refund_status = status
        for refund in stored(Refund):
            refund.status = status
            if status == "failed":
                Event("refund.failed", assign(refund, stripe.Refund, failure_reason="lost_or_stolen_card"))

    def dispute(status, amount):
        """Begins or changes the dispute of the last charge."""
        charge = stored(Charge)[-1]
        known = list_disputes(charge.payment_intent)._list
        of = {"charge": charge.id, "payment_intent": charge.payment_intent, "currency": charge.currency}
        dispute = assign(known[0] if known else Dispute(), stripe.Dispute, status=status, amount=amount, **of)
        Event("charge.dispute.updated" if known else "charge.dispute.created", dispute)

    def pay_out(arrival_date):
        """Pays out all charges, refunds and disputes, each with a fee of 10."""
        payout, net = Payout(), 0
        owners[payout.id] = "sk_test_main"

        def add(source, amount, fee):
            fields = {"source": source._export(), "reporting_category": source.object, "amount": amount, "fee": fee}
            assign(Transaction(), stripe.BalanceTransaction, **fields)._payout = payout.id
            return amount - fee

        for kind, sign in [(Charge, 1), (Refund, -1), (Dispute, -1)]:
            net += sum(add(source, sign * source.amount, 10) for source in stored(kind))
        fields = {"amount": net, "currency": "eur", "arrival_date": arrival_date, "reconciliation_status": "completed"}
        add(assign(payout, stripe.Payout, **fields), -net, 0)

    def foreign_charge(payment):
        metadata = {"marquee_payment": payment} if payment else {}
        intent = PaymentIntent(amount=700, currency="eur", payment_method="pm_card_visa", metadata=metadata)
        owners[intent.id] = "sk_test_main"
        PaymentIntent._api_confirm(intent.id)

    def sign(body, time, secret):
        return f"t={time},v1={stripe.WebhookSignature._compute_signature(f'{time}.{body}', secret)}"

    def state():
        charged = sum(charge.amount for charge in stored(Charge) if charge.paid)
        refunded = sum(refund.amount for refund in stored(Refund) if refund.status != "failed")
        return {"totals": [charged, refunded], "calls": calls, "violations": violations, "webhooks": webhooks}


async def control(request):
    return web.json_response(getattr(Controls, request.match_info["name"])(**await request.json()))


async def record_webhook(request):
    body, signature = await request.text(), request.headers["Stripe-Signature"]
    stripe.WebhookSignature.verify_header(body, signature, "whsec_main")
    webhooks.append({"body": body, "signature": signature})
    return web.Response()


def exit_with_parent():
    sys.stdin.read()
    os._exit(0)


assert not conforms({"amount": "1", "currency": "eur", "unknown": "1"}, params.PaymentIntentCreateParams)
assert not conforms({"mode": "unknown"}, checkout.SessionCreateParams)
app = web.Application(middlewares=[server.error_middleware])
app.add_routes([web.route("*", "/v1/{path:.*}", api), web.post("/_config/{name}", control), web.post("/webhook", record_webhook)])
listener = socket.create_server(("127.0.0.1", 0))
port = listener.getsockname()[1]
server.register_webhook("test", f"http://127.0.0.1:{port}/webhook", "whsec_main", None)
threading.Thread(target=exit_with_parent, daemon=True).start()
print(port, flush=True)
web.run_app(app, sock=listener, print=None)
