//! Formats effects as notices. Pure.
//!
//! Invariant: a command results in at most one notice for each order. An exchange and its later refunds take steps in two
//! journals; only that of the new order tells of them.

use std::collections::{BTreeMap, BTreeSet};

use common::proto::notices::{Details, Shop, ShowFacts, Ticket};
use common::{PaymentId, ReservationId};
use domain::effects::{CancelCause, Effect, Effects, OrderEffect, PaymentEffect};
use domain::{Cancellation, Line, LineId, Receipt, Reservation, Show, TicketStatus, WithId};
use jiff::Timestamp;
use uuid::Uuid;

use super::money::{self, Refunds, Way};
use super::{Notice, ORDER_CANCELED, ORDER_REFUNDED, REFUND_OWED, Recipient, SEATS_KEPT, SEATS_RELEASED};
use crate::catalogue::shows::view::local_text;
use crate::runtime::audit::event_id;
use crate::sales::reservations::view::ShowBrief;
use crate::sales::tickets::content;

const PURPOSE: &str = "marquee notice of a show's event";

/// The refunds of a record that no notice contains yet.
type Untold = BTreeMap<ReservationId, Refunds>;

pub fn notices(effects: &Effects<'_>) -> Vec<Notice> {
    // The only customers of a day buy gift cards, which have their own mails.
    let Some(show) = effects.show.filter(|_| !effects.is_transfer) else { return Vec::new() };
    let mut untold = Refunds::started_by(effects);
    let writer = |order, position| Writer { effects, show, order, position };
    let mut notices = Vec::from_iter(effects.list.iter().filter_map(|&(n, effect)| match effect {
        Effect::Order(_, order, effect) => writer(order, n).of_order(effect, &mut untold),
        Effect::Payment(sales, paid, effect) => writer(sales.reservation_of(&paid), n).of_payment(effect),
        Effect::Settings(..) | Effect::GiftCode(..) => None,
    }));
    notices.extend(untold.into_iter().filter_map(|(order, refunds)| {
        let writer = writer(show.sales.reservations.get(&order)?, 0);
        Some(Notice { id: writer.id_for_order(), ..writer.refunded(refunds)? })
    }));
    notices
}

/// Writes a notice about one order.
struct Writer<'a> {
    effects: &'a Effects<'a>,
    show: &'a Show,
    order: WithId<'a, Reservation>,
    /// Of the event in its record.
    position: usize,
}

impl Writer<'_> {
    fn of_order(&self, effect: OrderEffect<'_>, untold: &mut Untold) -> Option<Notice> {
        use OrderEffect::*;
        let Self { show, order, .. } = *self;
        let mut refunds = || untold.remove(&order.id).unwrap_or_default();
        match effect {
            Confirmed(payment) => self.confirmed(payment.id, refunds()),
            ConfirmationRequested { .. } if order.waits_for_counter() => self.kept(None),
            ConfirmationRequested { .. } => self.with_tickets("order_confirmed"),
            KeptForCounter(_) => self.kept(None),
            Offered => self.offered(None),
            DeadlineMoved(was_start) if order.pays_at_counter => self.kept(Some(was_start)),
            DeadlineMoved(was_start) => self.offered(Some(was_start)),
            SeatsMoved { moves, .. } => {
                let was_seats = self.names(moves.iter().map(|moved| moved.from));
                Some(Notice { was_seats, ..self.with_tickets("seats_moved")? })
            }
            Reseated { moves, was_start } if order.has_tickets() => {
                let notice = self.show_changed("hall_changed", was_start.map(|was| self.local(was)))?;
                Some(Notice { was_seats: self.names(moves.iter().map(|(from, _)| *from)), ..notice })
            }
            // With a new time, the notice of its new deadline has the seats.
            Reseated { was_start: None, .. } if order.pays_at_counter => self.kept(None),
            Rescheduled(was) => self.rescheduled(was.map(|was| self.local(was))),
            TimeZoneCorrected(zone) => {
                let was = local_text(show.starts_at, zone);
                (clock(&was) != clock(&self.local(show.starts_at))).then(|| self.rescheduled(Some(was)))?
            }
            Canceled(what, cause) if order.has_tickets() => self.canceled(what, cause, refunds()),
            Canceled(what, _) if self.would_come_in_vain() => {
                let mut notice = self.notice(SEATS_RELEASED, self.names(what.seats.iter().copied()), &[])?;
                notice.details.refunds = refunds().told(show);
                Some(notice)
            }
            ItemsCanceled(_) => self.refunded(refunds()),
            // The customer sees an ordinary hold on its page, and gets a notice only if money goes back.
            RulesWaived(_) | SeatsChangedByStaff { .. } | Reseated { .. } | Canceled(..) | Expired => None,
            // The confirmation or the refund in the same record has the notice.
            TicketsReissued | Refunded => None,
            Imported | ItemsHandedOut | Scanned { .. } => None,
        }
    }

    fn of_payment(&self, effect: PaymentEffect<'_>) -> Option<Notice> {
        use PaymentEffect::*;
        let (kind, way, amount) = match effect {
            RefundedManually { cash: Some(cash), .. } => (ORDER_REFUNDED, Way::Cash, cash),
            RefundedManually { amount, .. } => (ORDER_REFUNDED, Way::Manual, amount),
            HandoutReversed(domain::Handout { cash: Some(cash), .. }) => (REFUND_OWED, Way::CashOwed, cash),
            HandoutReversed(handout) => (REFUND_OWED, Way::Owed, handout.amount),
            RefundFailed(refund) => (REFUND_OWED, Way::Owed, refund.amount),
            // All refunds that a record starts for an order share one notice.
            RefundStarted(_) | RefundRequested { .. } | CashOwed(_) => return None,
            TakenByStaff | Captured | Failed | Disputed | RefundCompleted(_) => return None,
        };
        self.of_money(kind, Refunds::of(way, amount))
    }

    /// In an exchange, `payment` is the one with the old tickets.
    fn confirmed(&self, payment: PaymentId, mut refunds: Refunds) -> Option<Notice> {
        let (show, mut notice) = (self.show, self.with_tickets("order_confirmed")?);
        let details = &mut notice.details;
        if let Some(old) = show.sales.trade_in(&self.order) {
            (notice.kind, notice.was_seats) = ("tickets_exchanged", old.seats.clone());
            let (credit, difference): (Vec<_>, Vec<_>) =
                show.sales.claimed_payments(&self.order).partition(|p| p.id == payment);
            details.paid = money::text_if_any(show, difference.iter().map(|p| p.rounded().amount).sum());
            details.fee = money::text_if_any(show, old.fee);
            if let Some(was) = &old.order {
                let used: i64 = credit.iter().map(|p| p.amount).sum();
                refunds.add_sources(was.surplus(old.credit.amount - used));
                notice.was_starts_at = Some(local_text(was.starts_at, &was.time_zone));
                details.was_title.clone_from(&was.title);
                details.items = was.items.iter().map(|(label, count)| item_text(label, *count)).collect();
            }
        }
        details.refunds = refunds.told(show);
        Some(notice)
    }

    fn rescheduled(&self, was_starts_at: Option<String>) -> Option<Notice> {
        Some(Notice { id: self.id_for_order(), ..self.show_changed("show_rescheduled", was_starts_at)? })
    }

    fn show_changed(&self, kind: &'static str, was_starts_at: Option<String>) -> Option<Notice> {
        let mut notice = Notice { was_starts_at, ..self.with_tickets(kind)? };
        let until = self.show.full_refund_until(&self.order);
        notice.details.full_refund_until_local = until.map(|until| self.local(until)).unwrap_or_default();
        Some(notice)
    }

    /// The seats wait for payment at the counter.
    fn kept(&self, was_start: Option<Timestamp>) -> Option<Notice> {
        let mut notice = self.notice(SEATS_KEPT, self.last_seats(), &[])?;
        notice.was_starts_at = was_start.map(|was| self.local(was));
        notice.details.pay_by_local = self.local(self.order.expires_at.time());
        notice.details.facts = if_any(ShowBrief::of(self.show).facts());
        Some(notice)
    }

    /// The addresses of a waiting list are confirmed, so these mails need no limit.
    fn offered(&self, was_start: Option<Timestamp>) -> Option<Notice> {
        Some(Notice { kind: super::SEATS_OFFERED, free_order_by: None, ..self.kept(was_start)? })
    }

    /// Whether the customer was promised unpaid seats, and somebody else canceled them.
    fn would_come_in_vain(&self) -> bool {
        let (order, by) = (self.order, self.effects.record.by);
        let was_promised = order.pays_at_counter || self.show.waiting.offered(order.id).is_some();
        was_promised && (by.is_none() || by != order.customer)
    }

    fn canceled(&self, cancellation: &Cancellation, cause: CancelCause, refunds: Refunds) -> Option<Notice> {
        let Self { effects, show, order, .. } = *self;
        let lost = order.tickets().map(|ticket| ticket.seat).filter(|s| cancellation.seats.contains(s));
        let with_show = cause == CancelCause::ShowCanceled && effects.record.by.is_none();
        let kind = if with_show { "show_canceled" } else { ORDER_CANCELED };
        let mut notice = self.notice(kind, self.names(lost), &show.sales.receipts_of(&order))?;
        let fees = effects.credits(order.id).filter(|credit| credit.line == LineId::CancellationFee);
        let fee = money::kept_fees(&show.sales, &order, cancellation)
            - fees.map(|credit| credit.gross).sum::<i64>();
        let mut lines = order.given_up.iter().filter(|line| cancellation.seats.contains(&line.seat));
        notice.details.refunds = refunds.told(show);
        notice.details.fee = money::text_if_any(show, fee);
        notice.details.items = self.items();
        notice.details.valid_seats = self.valid_seats();
        notice.details.returns_voucher = with_show && lines.any(|line| line.discount > 0);
        Some(notice)
    }

    /// Money goes back without a cancellation of seats. A refund of everything voids the tickets.
    fn refunded(&self, refunds: Refunds) -> Option<Notice> {
        let mut notice = self.of_money(ORDER_REFUNDED, refunds)?;
        let meant = self.names(self.effects.credits(self.order.id).filter_map(|credit| {
            let LineId::Ticket { seat } = credit.line else { return None };
            Some(seat)
        }));
        if !meant.is_empty() {
            notice.seats = meant;
        }
        let void = self.order.tickets().filter(|ticket| ticket.status == TicketStatus::Refunded);
        notice.details.items = self.items();
        notice.details.valid_seats = self.valid_seats();
        notice.details.void_seats = self.names(void.map(|ticket| ticket.seat));
        Some(notice)
    }

    /// A notice about money of an order, which may have ended or never had tickets.
    fn of_money(&self, kind: &'static str, refunds: Refunds) -> Option<Notice> {
        let mut notice = self.notice(kind, self.last_seats(), &self.show.sales.receipts_of(&self.order))?;
        notice.details.refunds = refunds.told(self.show);
        Some(notice)
    }

    /// A notice with the content of the ticket, which `global` draws.
    fn with_tickets(&self, kind: &'static str) -> Option<Notice> {
        let Self { show, order, .. } = *self;
        let receipts = show.sales.receipts_of(&order);
        let mut notice = self.notice(kind, self.valid_seats(), &receipts)?;
        let seats = self.lines().into_iter().map(|line| (line.seat, Some(line.category)));
        let mut content = content::order(show, order, seats, &receipts);
        content.changed_at = self.effects.record.at;
        notice.details.ticket = Some(Ticket {
            order: serde_json::to_string(&content).expect("plain data"),
            movie_id: show.plan.facts.movie.to_string(),
            home: show.plan.facts.home.to_string(),
            edition: show.edition(order.id).into(),
            ..Ticket::default()
        });
        (notice.details.hall, notice.details.facts) = (content.hall, if_any(content.facts));
        Some(notice)
    }

    /// `None` without seats, if another system sold them, or if the reservation has neither an account nor a contact.
    fn notice(&self, kind: &'static str, seats: Vec<String>, receipts: &[Receipt<'_>]) -> Option<Notice> {
        let (show, facts, order) = (self.show, &self.show.plan.facts, self.order);
        if seats.is_empty() || order.is_imported() {
            return None;
        }
        let guest = || order.contact.clone().map(Recipient::Guest);
        let is_free = show.sales.payments_of(&order).all(|payment| payment.amount == 0);
        let (cinema_id, country) = (facts.cinema.to_string(), content::country(show).to_owned());
        Some(Notice {
            recipient: order.customer.map(Recipient::Customer).or_else(guest)?,
            id: self.id(PURPOSE),
            at: self.effects.record.at,
            free_order_by: order.customer.or(order.seller()).filter(|_| is_free),
            kind,
            reservation: order.id,
            reference: order.reference.to_string(),
            title: facts.title.clone(),
            starts_at: self.local(show.starts_at),
            was_starts_at: None,
            cinema: facts.cinema_name.clone(),
            seats,
            was_seats: Vec::new(),
            trace: self.effects.record.trace.clone(),
            total: money::text(show, money::total(&order, receipts)),
            details: Details {
                shop: Some(Shop { cinema_id, country, ..Shop::default() }),
                ..Details::default()
            },
        })
    }

    /// The food and drink that the record takes back, or that its refund names. Goodwill names nothing.
    fn items(&self) -> Vec<String> {
        let is_named = self.effects.iter().any(|effect| {
            matches!(effect, Effect::Payment(.., PaymentEffect::RefundRequested { names_lines: true, .. }))
        });
        let items = self.effects.credits(self.order.id).filter_map(|credit| {
            let LineId::Item { code } = &credit.line else { return None };
            let label = &self.order.terms()?.item(code)?.label;
            match (credit.quantity, credit.portions) {
                (0, None) => is_named.then(|| label.clone()),
                (0, Some(count)) | (count, _) => Some(item_text(label, count)),
            }
        });
        items.collect()
    }

    /// The seats that the order holds, in the order of their tickets.
    fn lines(&self) -> Vec<Line> {
        let mut lines = self.order.seats.to_vec();
        lines.sort_by_key(|line| self.order.tickets().position(|ticket| ticket.seat == line.seat));
        lines
    }

    fn valid_seats(&self) -> Vec<String> {
        self.names(self.lines().iter().filter(|_| self.order.has_tickets()).map(|line| line.seat))
    }

    /// The seats that the order holds, or those that it had before its end.
    fn last_seats(&self) -> Vec<String> {
        let lines = if self.order.seats.is_empty() { self.order.given_up.to_vec() } else { self.lines() };
        self.names(lines.iter().map(|line| line.seat))
    }

    /// Each name once: a customer who moved back to an earlier seat has two tickets for it.
    fn names(&self, seats: impl Iterator<Item = u32>) -> Vec<String> {
        let mut seen = BTreeSet::new();
        seats.filter(|seat| seen.insert(*seat)).map(|seat| self.effects.seat_name(seat).to_owned()).collect()
    }

    fn local(&self, at: Timestamp) -> String {
        local_text(at, &self.show.plan.facts.time_zone)
    }

    fn id(&self, purpose: &str) -> Uuid {
        let Effects { seq, index, record, .. } = *self.effects;
        event_id(purpose, self.show.sales.id(), seq, index, self.position, record.at)
    }

    /// For an event that causes notices to several orders.
    fn id_for_order(&self) -> Uuid {
        self.id(&format!("{PURPOSE}, for {}", self.order.id))
    }
}

fn if_any(facts: ShowFacts) -> Option<ShowFacts> {
    Some(facts).filter(|facts| *facts != ShowFacts::default())
}

fn item_text(label: &str, quantity: u32) -> String {
    format!("{quantity} x {label}")
}

/// The date and the time of a local time, without its offset.
fn clock(local: &str) -> &str {
    local.get(..16).unwrap_or(local)
}
