//! Converts a show's state into the rows of the read models.

use std::collections::BTreeSet;

use common::{PaymentId, RefundId, ReservationId, ShowId, TicketId, UserId};
use domain::{
    Method, Moment, Payment, PaymentStatus, Refund, RefundStatus, Reservation, ReservationStatus, Show,
    TicketStatus, WithId,
};
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::movements::MovementRows;
use super::waiting::WaitingRows;
use crate::catalogue::shows::view::ShowView;
use crate::outputs::notices::{self, Notice};
use crate::runtime::audit::{self, Line};
use crate::runtime::projection_queue::{PositionedRecord, Touched};
use crate::sales::reservations::receipts;
use crate::sales::reservations::view::StoredDetails;

/// Younger payments and refunds are still being processed by the request that started them.
const MONEY_IS_LATE: SignedDuration = SignedDuration::from_secs(10);
/// The leader of a show ends expired holds itself within this time.
const HOLD_IS_LATE: SignedDuration = SignedDuration::from_secs(1);

/// What one transaction writes. Rows that may exist already are deleted first.
#[derive(Default)]
pub(super) struct Rows {
    pub positions: Vec<Position>,
    /// Shows whose rows are all rewritten.
    pub whole: Vec<ShowId>,
    pub shows: Vec<ShowRow>,
    pub reservations: Vec<ReservationRow>,
    pub payments: Vec<PaymentRow>,
    pub refunds: Vec<RefundRow>,
    pub tickets: Vec<TicketRow>,
    pub used_cancellations: Vec<UsedCancellationRow>,
    pub movements: Vec<MovementRows>,
    pub waiting_lists: Vec<WaitingRows>,
    /// Lines for the audit log.
    pub audit_lines: Vec<(ShowId, Line)>,
    /// Notices to customers.
    pub notices: Vec<(ShowId, Notice)>,
    /// Events for other systems.
    pub events: Vec<(ShowId, common::proto::events::Event)>,
}

/// A show's projected position, and the values that every reservation changes.
pub(super) struct Position {
    pub show: ShowId,
    pub before: u64,
    pub upto: u64,
    /// All rows of the show are written, so they have the present revision.
    pub is_whole: bool,
    /// The number of free, held, sold and blocked seats.
    pub counts: [i32; 4],
    pub attend_at: Option<Timestamp>,
}

pub(super) struct ShowRow {
    pub view: ShowView,
    pub ends_at: Timestamp,
    pub currency: String,
    /// The view without the values that every reservation changes.
    pub json: Value,
}

pub(super) struct ReservationRow {
    pub id: ReservationId,
    /// Whether the tables contain neither this reservation nor its tickets yet.
    pub is_new: bool,
    pub customer: Option<UserId>,
    pub seller: Option<UserId>,
    /// Encrypted.
    pub contact: Option<String>,
    /// Encrypted.
    pub details: Option<String>,
    pub reference: String,
    pub status: ReservationStatus,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    pub expires_at: Timestamp,
    pub rest: String,
    pub receipts: Option<String>,
}

pub(super) struct PaymentRow {
    pub id: PaymentId,
    pub is_new: bool,
    pub reservation: ReservationId,
    /// The customer or, for a guest without an account, the seller.
    pub customer: Option<UserId>,
    pub method: Method,
    pub status: PaymentStatus,
    pub amount: i64,
    pub rounding: i64,
    pub refunded: i64,
    pub owed: i64,
    pub dispute: Option<domain::DisputeStatus>,
    pub reason: Option<String>,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    pub settled_at: Option<Timestamp>,
}

pub(super) struct RefundRow {
    pub id: RefundId,
    pub payment: PaymentId,
    pub status: RefundStatus,
    pub amount: i64,
    pub created_at: Timestamp,
}

pub(super) struct UsedCancellationRow {
    pub reservation: ReservationId,
    /// Counts the rows of the reservation.
    pub number: i64,
    pub cinema: common::CinemaId,
    pub at: Timestamp,
    pub cashier: UserId,
    pub reference: String,
    pub seats: Vec<String>,
    pub refunded: common::Money,
}

pub(super) struct TicketRow {
    pub id: TicketId,
    pub is_new: bool,
    pub reservation: ReservationId,
    pub seat: String,
    pub status: TicketStatus,
}

impl Rows {
    pub fn len(&self) -> usize {
        self.positions.len()
            + self.reservations.len()
            + self.payments.len()
            + self.refunds.len()
            + self.tickets.len()
            + self.movements.iter().map(MovementRows::len).sum::<usize>()
    }

    /// Adds the audit lines, notices and events of some entries. `show` is the state after the last of them.
    pub fn add_messages<'a>(&mut self, show: &Show, audited: impl IntoIterator<Item = &'a PositionedRecord>) {
        let id = show.plan.facts.show;
        let records: Vec<&PositionedRecord> = audited.into_iter().collect();
        for audited in &records {
            self.audit_lines.extend(audit::lines(show, audited).into_iter().map(|line| (id, line)));
        }
        self.notices.extend(notices::notices(show, &records).into_iter().map(|notice| (id, notice)));
        self.events
            .extend(crate::outputs::events::events(show, &records).into_iter().map(|event| (id, event)));
    }

    /// Adds the rows of the objects in `touched`, or of the whole show. `exact`: `touched` covers exactly the entries
    /// after `before`.
    pub fn add(&mut self, show: &Show, before: u64, touched: Option<&Touched>, exact: bool) {
        let id = show.plan.facts.show;
        let counts = show.counts().map(|count| i32::try_from(count).expect("a hall's seats"));
        let attend_at = attend_at(show);
        self.positions.push(Position {
            show: id,
            before,
            upto: show.seq,
            is_whole: touched.is_none(),
            counts,
            attend_at,
        });
        self.whole.extend(touched.is_none().then_some(id));
        self.movements.push(MovementRows::of(show, touched.map_or(0, |_| before)));
        // Without a row in `shows`, a book is in no list and is never archived.
        if show.book.is_some() {
            return;
        }
        if touched.is_none_or(|touched| touched.waiting_list) {
            self.waiting_lists.push(WaitingRows::of(show));
        }
        let Some(touched) = touched else {
            self.shows.push(show_row(show));
            show.reservations.values().for_each(|held| self.reservation(show, held, true));
            self.payments.extend(show.payments.values().map(|payment| payment_row(show, payment, true)));
            self.refunds.extend(show.refunds.values().map(|refund| refund_row(show, refund)));
            return;
        };
        if touched.facts {
            self.shows.push(show_row(show));
        }
        let refunds: Vec<WithId<'_, Refund>> =
            touched.refunds.iter().filter_map(|id| show.refunds.get(id)).collect();
        let paid: BTreeSet<PaymentId> = touched
            .payments
            .keys()
            .copied()
            .chain(refunds.iter().map(|refund| show.payment_of(refund).id))
            .collect();
        let payments: Vec<WithId<'_, Payment>> = paid.iter().filter_map(|id| show.payments.get(id)).collect();
        let owners: BTreeSet<ReservationId> = payments
            .iter()
            .map(|payment| show.reservation_of(payment).id)
            .chain(touched.tickets.iter().filter_map(|ticket| show.ticket(*ticket).map(|(r, _)| r.id)))
            .chain(touched.reservations.keys().copied())
            .collect();
        for held in owners.iter().filter_map(|id| show.reservations.get(id)) {
            self.reservation(show, held, exact && touched.reservations.get(&held.id) == Some(&true));
        }
        self.payments.extend(payments.into_iter().map(|payment| {
            let is_new = exact && touched.payments.get(&payment.id) == Some(&true);
            payment_row(show, payment, is_new)
        }));
        self.refunds.extend(refunds.into_iter().map(|refund| refund_row(show, refund)));
    }

    fn reservation(&mut self, show: &Show, held: WithId<'_, Reservation>, is_new: bool) {
        self.reservations.push(ReservationRow {
            id: held.id,
            is_new,
            customer: held.customer,
            seller: held.seller(),
            contact: held.contact.as_ref().map(ToString::to_string),
            details: held.details.as_ref().map(ToString::to_string),
            reference: held.reference.to_string(),
            status: held.status,
            created_at: held.created_at.time(),
            updated_at: held.updated_at.time(),
            expires_at: held.expires_at.time(),
            rest: StoredDetails::of(show, held).to_json(),
            receipts: receipts::stored(show, &held),
        });
        let used = (0..).zip(show.used_cancellations(&held));
        self.used_cancellations.extend(used.map(|(number, used)| UsedCancellationRow {
            reservation: held.id,
            number,
            cinema: show.plan.facts.cinema,
            at: used.at,
            cashier: used.by,
            reference: held.reference.to_string(),
            seats: used.seats.iter().map(|seat| show.plan.place(*seat).name.to_owned()).collect(),
            refunded: show.plan.money(used.refunded),
        }));
        self.tickets.extend(held.tickets().map(|ticket| TicketRow {
            id: ticket.id,
            is_new,
            reservation: held.id,
            seat: show.plan.place(ticket.seat).name.to_owned(),
            status: ticket.status,
        }));
    }

    /// Removes a show that was added.
    pub fn remove(&mut self, show: ShowId) {
        self.positions.retain(|position| position.show != show);
        self.retain(|other| other != show);
    }

    /// Keeps only the rows of these shows.
    pub fn retain(&mut self, keep: impl Fn(ShowId) -> bool) {
        self.whole.retain(|show| keep(*show));
        self.shows.retain(|row| keep(row.view.id));
        self.reservations.retain(|row| keep(row.id.show()));
        self.payments.retain(|row| keep(row.id.show()));
        self.refunds.retain(|row| keep(row.id.show()));
        self.tickets.retain(|row| keep(row.id.show()));
        self.movements.retain(|rows| keep(rows.show));
        self.waiting_lists.retain(|rows| keep(rows.show));
        self.used_cancellations.retain(|row| keep(row.reservation.show()));
        self.audit_lines.retain(|(show, _)| keep(*show));
        self.notices.retain(|(show, _)| keep(*show));
        self.events.retain(|(show, _)| keep(*show));
    }
}

/// The time from which the reconciler must look at the show if no process leads it.
fn attend_at(show: &Show) -> Option<Timestamp> {
    let holds = show.next_deadline().map(|at| at + HOLD_IS_LATE);
    let payments =
        show.payments.values().filter(|p| p.is_open()).map(|p| p.started_at.time() + MONEY_IS_LATE);
    let refunds = show.refunds.values().filter(|r| r.is_open()).map(|r| r.at.time() + MONEY_IS_LATE);
    let called_off = show.is_being_canceled().then_some(show.last_at);
    let vouchers = show.redemptions.values().filter_map(|redemption| redemption.due_at());
    let baskets = show.baskets().unfinished().map(|basket| basket.due_at());
    let baskets = baskets.chain(show.gift_work().next().map(|_| show.last_at));
    holds.into_iter().chain(vouchers).chain(baskets).chain(payments).chain(refunds).chain(called_off).min()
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

fn payment_row(show: &Show, payment: WithId<'_, Payment>, is_new: bool) -> PaymentRow {
    let (reservation, rounded) = (show.reservation_of(&payment), payment.rounded());
    PaymentRow {
        id: payment.id,
        is_new,
        reservation: reservation.id,
        customer: reservation.customer.or(reservation.seller()),
        method: payment.method,
        status: payment.status,
        amount: rounded.amount,
        rounding: rounded.rounding,
        refunded: rounded.refunded,
        owed: rounded.owed,
        dispute: payment.dispute_status(),
        reason: payment.failure().map(str::to_owned),
        created_at: payment.started_at.time(),
        updated_at: payment.updated_at.time(),
        settled_at: payment.settled_at.map(Moment::time),
    }
}

fn refund_row(show: &Show, refund: WithId<'_, Refund>) -> RefundRow {
    RefundRow {
        id: refund.id,
        payment: show.payment_of(&refund).id,
        status: refund.status,
        amount: refund.amount,
        created_at: refund.at.time(),
    }
}
