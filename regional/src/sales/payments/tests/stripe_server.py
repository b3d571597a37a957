"""localstripe on a loopback port, for stripe.rs. Prints the port, and exits when standard input closes.

Every call is checked against the typed parameters and the API version of Stripe's official client. What localstripe
lacks is added here, with only such fields as the official client declares. `/_config/` has the controls of the tests.
"""

import collections
import functools
import os
import re
import socket
import sys
import threading
import time
import typing

import stripe
from aiohttp import web
from localstripe import resources, server
from localstripe.errors import UserError
from localstripe.resources import Charge, Event, List, PaymentIntent, PaymentMethod, Refund, StripeObject, store
from stripe import params
from stripe.params import checkout
from typing_extensions import get_type_hints

# Signatures and the times of objects follow the clock of the region under test.
CLOCK_OFFSET_SECS = int(os.environ["CLOCK_OFFSET_SECS"])
system_time = time.time
time.time = lambda: system_time() + CLOCK_OFFSET_SECS
# The tests need no persistence, and parallel servers would share the file.
resources.Store.dump_to_disk = lambda self: None
calls, faults, violations, webhooks = [], [], [], []
refund_status = "succeeded"
# The key with which each object was created: an account does not see the objects of another.
owners = {}
# The parameters and the response of each idempotency key.
replays = {}
# The parameters of each Checkout Session, and the idempotency key of each POST.
sessions, keys = [], []
# The status with which a key is refused, by key and the start of the call's name.
refusals = {}
# Whether amounts with three decimals must end in 0.
wants_tens = False


class RateLimit:
    """Requests in each second. `second` is None if the machine's clock counts the seconds, otherwise the test does."""

    endpoint: float = float("inf")
    account: float = float("inf")
    second: int | None = None
    used: typing.ClassVar[collections.Counter[tuple[int, str, str]]] = collections.Counter()
    refused: typing.ClassVar[collections.Counter[str]] = collections.Counter()

    @classmethod
    def take(cls, key: str, name: str) -> None:
        second = int(time.monotonic()) if cls.second is None else cls.second
        if cls.used[second, key, name] >= cls.endpoint or cls.used[second, key, ""] >= cls.account:
            cls.refused[name] += 1
            raise UserError(429, "Too many requests", {"code": "rate_limit"})
        cls.used.update([(second, key, name), (second, key, "")])


@functools.cache
def fields_of(kind: type) -> dict[str, object]:
    # The client imports some names only for type checkers.
    names = {**vars(typing), "StripeContext": stripe.StripeContext, **vars(sys.modules[kind.__module__])}
    return get_type_hints(kind, names, names)


def conforms(value, kind):
    origin, options = typing.get_origin(kind), typing.get_args(kind)
    if hasattr(kind, "__required_keys__"):
        fields = fields_of(kind)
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


def check_decimals(amount: str, currency: str) -> None:
    if wants_tens and currency in ("bhd", "jod", "kwd", "omr", "tnd") and int(amount) % 10:
        raise UserError(400, "The amount must be divisible by 10")


def create_intent(allowed_payment_method_types, description, **data):
    check_decimals(data["amount"], data["currency"])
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


def create_session(**data):
    price, metadata = data["line_items"][0]["price_data"], data["metadata"]
    check_decimals(price["unit_amount"], price["currency"])
    if not 30 * 60 <= int(data["expires_at"]) - time.time() <= 24 * 3600:
        raise UserError(400, "A session lasts 30 minutes to 24 hours")
    if not data.get("customer_email", "").isascii():
        raise UserError(400, "The address is invalid", {"code": "email_invalid"})
    sessions.append(data)
    session, intent_metadata = Session(), data["payment_intent_data"]["metadata"]
    session._intent = {"amount": price["unit_amount"], "currency": price["currency"], "metadata": intent_metadata}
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
    check_decimals(data["amount"], PaymentIntent._api_retrieve(data["payment_intent"]).currency)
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
    idempotency_key = request.headers.get("Idempotency-Key")
    is_keyed = request.method == "GET" or idempotency_key
    if name == "POST refunds":
        is_keyed = idempotency_key == data["metadata"]["marquee_refund"]
    if not (conforms(data, official) and is_keyed and request.headers["Stripe-Version"] == stripe.api_version):
        violations.append(f"{name} {data}")
    calls.append(f"{name} {key}")
    if idempotency_key:
        keys.append(idempotency_key)
    for (refused_key, call), status in refusals.items():
        if refused_key == key and name.startswith(call):
            raise UserError(status, "The key is invalid or lacks the permission")
    RateLimit.take(key, name)
    if any(owners.get(id, key) != key for id in [*ids, data.get("payment_intent")]):
        raise UserError(404, "Not Found")
    fault = next((fault for fault in faults if fault["call"] == name), None)
    if fault:
        faults.remove(fault)
    if not fault or fault["has_effect"]:
        parameters, body = replays.get((key, idempotency_key), (None, None))
        if body is None:
            parameters, body = repr((path, data)), execute(name, key, handler, ids, data)
        if parameters != repr((path, data)):
            violations.append(f"{idempotency_key} returns with other parameters: {data}")
            raise UserError(400, "The key was used with other parameters", {"code": "idempotency_error"})
        if idempotency_key:
            replays[key, idempotency_key] = parameters, body
    if not fault:
        return server.json_response(body)
    if fault["status"] == 0:
        request.transport.close()
    response = UserError(fault["status"] or 500, "A fault of the test").to_response()
    if fault["should_retry"] is not None:
        response.headers["Stripe-Should-Retry"] = str(fault["should_retry"]).lower()
    return response


def execute(
    name: str, key: str, handler: typing.Callable[..., StripeObject], ids: list[str], data: dict[str, object]
) -> object:
    for charge in stored(Charge):
        charge.metadata = PaymentIntent._api_retrieve(charge.payment_intent).metadata
    data = dict(data)
    expand = data.pop("expand", None) if "checkout/sessions" in name else None
    result = handler(*ids, **data)
    if name.startswith("POST"):
        owners[result.id] = key
    if isinstance(result, List):
        result._list = [item for item in result._list if owners.get(intent_of(item), key) == key]
    return result._export(expand=expand)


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
        """The status 0 closes the connection."""
        faults.append(fault)

    def forget_keys() -> None:
        """As Stripe does after a day."""
        replays.clear()

    def limit(endpoint: int, account: int, second: int | None) -> None:
        RateLimit.endpoint, RateLimit.account, RateLimit.second = endpoint, account, second

    def refuse(key: str, call: str, status: int) -> None:
        refusals[key, call] = status

    def permit_all() -> None:
        refusals.clear()

    def want_tens() -> None:
        global wants_tens
        wants_tens = True

    def refunds(status):
        """Sets the status of all refunds, also of future ones."""
        global refund_status
        refund_status = status
        for refund in stored(Refund):
            refund.status = status
            if status == "failed":
                Event("refund.failed", assign(refund, stripe.Refund, failure_reason="lost_or_stolen_card"))

    def dispute(status, amount, moved=None):
        """Begins or changes the dispute of the last charge. `moved`: the amounts of its balance transactions."""
        charge = stored(Charge)[-1]
        known = list_disputes(charge.payment_intent)._list
        change = "created" if not known else "funds_reinstated" if known[0].status == status else "updated"
        of = {"charge": charge.id, "payment_intent": charge.payment_intent, "currency": charge.currency}
        if moved is None:
            moved = [] if status.startswith("warning_") else [-amount, amount] if status == "won" else [-amount]
        of["balance_transactions"] = [
            {"amount": part, "currency": charge.currency, "reporting_category": "dispute" if part < 0 else "dispute_reversal"}
            for part in moved
        ]
        dispute = assign(known[0] if known else Dispute(), stripe.Dispute, status=status, amount=amount, **of)
        Event(f"charge.dispute.{change}", dispute)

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
        seen = {"calls": calls, "keys": keys, "sessions": sessions, "limited": RateLimit.refused}
        return {"totals": [charged, refunded], "violations": violations, "webhooks": webhooks, **seen}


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
