//! Converts a journal's state into the rows of the read models.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use common::JournalId;
use domain::waiting::Entry;
use domain::{
    Aggregate, JournalState, Moment, Named, Payment, Refund, Reservation, Sales, Show, Slab, WithId, legacy,
};
use jiff::Timestamp;
use serde_json::Value;

use super::movements;
use super::table::{Rows, Table, name};
use crate::catalogue::shows::view::ShowView;
use crate::runtime::projection_queue::{Span, Touched};
use crate::sales::reservations::receipts;
use crate::sales::reservations::view::StoredDetails;

type Order<'a> = WithId<'a, Reservation>;

const RESERVATIONS: Table = (
    "reservations",
    "show_id, own, customer, seller, contact, details, reference, status, created_at, updated_at, \
     expires_at, rest, receipts",
);
const PAYMENTS: Table = (
    "payments",
    "show_id, own, reservation, customer, method, status, amount, rounding, refunded, owed, dispute, \
     reason, created_at, updated_at, settled_at",
);
const REFUNDS: Table = ("refunds", "show_id, own, payment, status, amount, created_at");
const TICKETS: Table = ("tickets", "show_id, own, reservation, seat, status");
const USED_CANCELLATIONS: Table = (
    "used_cancellations",
    "show_id, own, number, cinema_id, at, cashier, reference, tickets, seats, refunded, currency",
);
pub(super) const WAITING: Table =
    ("waiting_entries", "show_id, place, customer, seats, wheelchair, joined_at");

pub(super) const TABLES: [Table; 7] =
    [RESERVATIONS, PAYMENTS, REFUNDS, TICKETS, movements::TABLE, USED_CANCELLATIONS, WAITING];

/// What takes the read models of one journal from entry `before` to the end of `span`.
pub(super) struct Update {
    pub journal: JournalId,
    pub before: u64,
    pub span: Span,
    /// When the oldest change was queued.
    pub since: Instant,
    /// All rows of the journal are replaced, so they have the present revision.
    pub is_whole: bool,
    /// The number of free, held, sold and blocked seats.
    pub counts: [i32; 4],
    /// The time from which the reconciler must look at the journal if no process leads it.
    pub attend_at: Option<Timestamp>,
    pub show: Option<ShowRow>,
    /// One for each of [`TABLES`].
    pub rows: [Rows; TABLES.len()],
}

pub(super) struct ShowRow {
    pub view: ShowView,
    pub ends_at: Timestamp,
    pub currency: String,
    /// The view without the values that every reservation changes.
    pub json: Value,
}

impl Update {
    /// `state` ends with `span`, which has at least the entries after `before`.
    pub fn new(state: &JournalState, before: u64, mut span: Span, since: Instant, is_rewrite: bool) -> Self {
        let (journal, is_whole) = (state.id(), is_rewrite || before == 0);
        if span.after < before {
            span.touched.assume_rows_exist();
        }
        let touched = Some(&span.touched).filter(|_| !is_whole);
        let mut rows = TABLES.map(|table| Rows::new(table, journal));
        let [orders, payments, refunds, tickets, moved, used, waiting] = &mut rows;
        movements::add(moved, state, if is_whole { 0 } else { before });
        let has_new_facts = is_whole || span.touched.facts;
        let (show, row) = match state {
            JournalState::Show(show) => (Some(&**show), has_new_facts.then(|| show_row(show))),
            JournalState::Day(day) => (None, has_new_facts.then(|| show_row(&legacy::day_as_show(day)))),
            // Without a row in `shows`, a journal is in no list and is never archived.
            JournalState::Book(_) | JournalState::Records(_) => (None, None),
        };
        if let Some(sales) = state.sales() {
            let changed = touched.map_or_else(|| Changed::all(sales), |touched| Changed::of(sales, touched));
            for (order, is_new) in changed.orders {
                add_order(orders, sales, show, order, is_new);
                if let Some(show) = show {
                    add_tickets(tickets, show, order, is_new);
                    add_used_cancellations(used, show, order);
                }
            }
            changed.payments.into_iter().for_each(|(one, is_new)| add_payment(payments, sales, one, is_new));
            changed.refunds.into_iter().for_each(|one| add_refund(refunds, sales, one, is_whole));
        }
        if let Some(show) = show.filter(|_| is_whole || span.touched.waiting_list) {
            add_waiting_list(waiting, show);
        }
        let counts = show.map(Show::counts).unwrap_or_default();
        let counts = counts.map(|count| i32::try_from(count).expect("a hall's seats"));
        let attend_at = state.pending().map(|(at, _)| at).min();
        Self { journal, before, span, since, is_whole, counts, attend_at, show: row, rows }
    }

    /// The number of rows, with that of the position.
    pub fn len(&self) -> usize {
        1 + self.rows.iter().map(|rows| rows.count).sum::<usize>()
    }
}

/// The objects whose rows are written. The flag says that the table has no row of it yet.
struct Changed<'a> {
    orders: Vec<(Order<'a>, bool)>,
    payments: Vec<(WithId<'a, Payment>, bool)>,
    refunds: Vec<WithId<'a, Refund>>,
}

impl<'a> Changed<'a> {
    fn all(sales: &'a Sales) -> Self {
        Self {
            orders: sales.reservations.values().map(|order| (order, true)).collect(),
            payments: sales.payments.values().map(|payment| (payment, true)).collect(),
            refunds: sales.refunds.values().collect(),
        }
    }

    /// A change of a refund is also one of its payment, and a change of a payment or a ticket is also one of its order.
    fn of(sales: &'a Sales, touched: &Touched) -> Self {
        let refunds = Vec::from_iter(touched.refunds.iter().filter_map(|id| sales.refunds.get(id)));
        let refunded = refunds.iter().map(|refund| sales.payment_of(refund).id);
        let payments = select(&sales.payments, &touched.payments, refunded);
        let paid = payments.iter().map(|(payment, _)| sales.reservation_of(payment).id);
        let scanned = touched.tickets.iter().filter_map(|ticket| Some(sales.ticket(*ticket)?.0.id));
        let orders = select(&sales.reservations, &touched.reservations, paid.chain(scanned));
        Self { orders, payments, refunds }
    }
}

fn select<'a, V: Named<Id: Ord>>(
    all: &'a Slab<V>,
    touched: &BTreeMap<V::Id, bool>,
    more: impl Iterator<Item = V::Id>,
) -> Vec<(WithId<'a, V>, bool)> {
    let ids = BTreeSet::from_iter(touched.keys().copied().chain(more));
    ids.iter().filter_map(|id| Some((all.get(id)?, touched.get(id) == Some(&true)))).collect()
}

fn add_order(rows: &mut Rows, sales: &Sales, show: Option<&Show>, order: Order<'_>, is_new: bool) {
    let row = rows.row(order.id.own(), is_new);
    row.optional(order.customer.map(|id| id.0)).optional(order.seller().map(|id| id.0));
    for encrypted in [&order.contact, &order.details] {
        row.optional(encrypted.as_ref().map(ToString::to_string));
    }
    row.bytes(&*order.reference).bytes(name(order.status));
    row.time(order.created_at.time()).time(order.updated_at.time()).time(order.expires_at.time());
    row.bytes(StoredDetails::of(sales, show, order).to_json()).optional(receipts::stored(sales, &order));
}

fn add_payment(rows: &mut Rows, sales: &Sales, payment: WithId<'_, Payment>, is_new: bool) {
    let (order, cash) = (sales.reservation_of(&payment), payment.rounded());
    let row = rows.row(payment.id.own(), is_new).bytes(order.id.own());
    row.optional(order.customer.or(order.seller()).map(|id| id.0));
    row.bytes(name(payment.method)).bytes(name(payment.status));
    row.bigint(cash.amount).bigint(cash.rounding).bigint(cash.refunded).bigint(cash.owed);
    row.optional(payment.dispute_status().map(name)).optional(payment.failure());
    row.time(payment.started_at.time()).time(payment.updated_at.time());
    row.time(payment.settled_at.map(Moment::time));
}

fn add_refund(rows: &mut Rows, sales: &Sales, refund: WithId<'_, Refund>, is_new: bool) {
    let row = rows.row(refund.id.own(), is_new).bytes(sales.payment_of(&refund).id.own());
    row.bytes(name(refund.status)).bigint(refund.amount).time(refund.at.time());
}

fn add_tickets(rows: &mut Rows, show: &Show, order: Order<'_>, is_new: bool) {
    for ticket in order.tickets() {
        let row = rows.row(ticket.id.own(), is_new).bytes(order.id.own());
        row.bytes(show.plan.place(ticket.seat).name).bytes(name(ticket.status));
    }
}

fn add_used_cancellations(rows: &mut Rows, show: &Show, order: Order<'_>) {
    for (number, used) in (0..).zip(show.used_cancellations(&order)) {
        let seats = Vec::from_iter(used.seats.iter().map(|seat| show.plan.place(*seat).name));
        let row = rows.row(order.id.own(), false).bigint(number).bytes(show.plan.facts.cinema.0);
        row.time(used.at).bytes(used.by.0).bytes(&*order.reference);
        row.bytes((seats.len() as u64).to_be_bytes()).bytes(seats.join(", "));
        row.bigint(used.refunded).bytes(show.plan.facts.currency.as_str());
    }
}

/// A changed list is written anew, because most changes move all places.
fn add_waiting_list(rows: &mut Rows, show: &Show) {
    for (place, Entry { application, joined_at, .. }) in (1_i32..).zip(show.waiting.queue()) {
        let row = rows.new_row().bytes(place.to_be_bytes()).bytes(application.customer.0);
        row.bytes(i16::from(application.wish.seats).to_be_bytes());
        row.bytes([u8::from(application.wish.wheelchair)]).time(*joined_at);
    }
}

fn show_row(show: &Show) -> ShowRow {
    let view = ShowView::of(show);
    let mut json = serde_json::to_value(&view).expect("views are plain data");
    if let Some(fields) = json.as_object_mut() {
        fields.remove("availability");
    }
    let facts = &show.plan.facts;
    // Without a delay, because the bookings of halls follow this column.
    let ends_at = facts.ends_at(show.starts_at);
    ShowRow { view, ends_at, currency: facts.currency.to_string(), json }
}
