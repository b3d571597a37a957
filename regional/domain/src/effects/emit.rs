//! Which events have which effects.

use std::collections::BTreeSet;

use jiff::Timestamp;
use types::{Money, PaymentId, RefundId, ReservationId};

use super::{CancelCause, CodeEffect, Effect, Effects, Listener, OrderEffect, PaymentEffect, SettingsEffect};
use crate::baskets::BasketEvent;
use crate::gift_book::BookEvent;
use crate::waiting::WaitingEvent;
use crate::{CommandRecord, Event, GiftBook, JournalState, Refund, Sales, WithId};

/// The order that a refund of the record could end. Afterwards the state no longer tells, because an order that has ended can
/// get further refunds.
pub(super) fn live_order_with_refund(state: &JournalState, record: &CommandRecord) -> Option<ReservationId> {
    record.events.iter().find_map(|event| {
        let Event::RefundStarted { payment, .. } = event else { return None };
        let sales = state.sales()?;
        let order = sales.reservation_of(sales.payments.get(payment)?.value());
        order.is_live().then_some(order.id)
    })
}

/// `state` ends with the record. `live_before`: see [`live_order_with_refund`].
pub(super) fn emit(
    state: &JournalState,
    index: usize,
    record: &CommandRecord,
    live_before: Option<ReservationId>,
    listener: Listener<'_>,
) {
    let (show, sales, book) = match state {
        JournalState::Show(show) => (Some(&**show), Some(&show.sales), None),
        JournalState::Day(day) => (None, Some(&day.sales), None),
        JournalState::Book(book) => (None, None, Some(&**book)),
        JournalState::Records(_) => return,
    };
    let out = Effects { state, show, seq: state.seq(), index, record, list: Vec::new(), is_transfer: false };
    let was_start = record.events.iter().find_map(|event| match event {
        Event::Rescheduled { was, .. } => *was,
        _ => None,
    });
    let mut emitter = Emitter { out, sales, book, position: 0, was_start, live_before, exchange: None };
    for event in &record.events {
        emitter.event(event);
        if let Some(refund) = event.started_refund() {
            emitter.refund(refund, PaymentEffect::RefundStarted);
        }
        emitter.position += 1;
    }
    if !emitter.out.list.is_empty() {
        listener(&emitter.out);
    }
}

/// Its methods return `None` if there is nothing more to emit.
struct Emitter<'a> {
    out: Effects<'a>,
    sales: Option<&'a Sales>,
    book: Option<&'a GiftBook>,
    position: usize,
    /// The start before the record, if that reschedules the show.
    was_start: Option<Timestamp>,
    live_before: Option<ReservationId>,
    /// The cause of the cancellation that follows an exchange.
    exchange: Option<CancelCause>,
}

impl<'a> Emitter<'a> {
    fn event(&mut self, event: &'a Event) -> Option<()> {
        use {OrderEffect as Order, PaymentEffect as Payment, SettingsEffect as Settings};
        match *event {
            Event::Created(ref facts) => self.settings(Settings::Created(facts)),
            Event::ShowCanceled { ref reason, .. } => self.settings(Settings::Canceled { reason }),
            Event::Rescheduled { starts_at, was } => {
                self.settings(Settings::Start(was, starts_at));
                self.ticket_holders(Order::Rescheduled(was))
            }
            Event::FactsCorrected(ref correction) => {
                self.settings(Settings::FactsCorrected);
                self.ticket_holders(Order::TimeZoneCorrected(correction.was.time_zone.as_ref()?))
            }
            Event::Delayed { minutes, was } => self.settings(Settings::Delay(was, minutes)),
            Event::OnSaleChanged { on_sale_at, was } => self.settings(Settings::OnSale(was, on_sale_at)),
            Event::SeatLimitChanged { limit, was } => self.settings(Settings::SeatLimit(was, limit)),
            Event::PricesChanged { ref prices, ref was, from_card } => {
                self.settings(Settings::Prices { was, prices, from_card })
            }
            Event::TermsChanged { ref terms, ref was } => {
                self.settings(Settings::Terms(was.as_deref(), terms.as_deref()))
            }
            Event::DetailsChanged(ref change) => self.settings(Settings::Details(change)),
            Event::FilmChanged(ref change) => self.settings(Settings::Film(change)),
            Event::HallChanged(ref change) => self.settings(Settings::Hall(change)),
            Event::Blocked { ref seats, ref reason } => self.settings(Settings::Blocked { seats, reason }),
            Event::Unblocked { ref seats } => self.settings(Settings::Unblocked(seats)),
            Event::Waiting(ref event) => {
                let WaitingEvent::Paused { paused } = **event else { return None };
                self.settings(Settings::WaitingListPaused(paused))
            }
            Event::Basket(ref event) => {
                let BasketEvent::ItemMarked { ref code, sold_out } = **event else { return None };
                self.settings(Settings::ItemMarked { code, sold_out })
            }
            Event::Book(ref event) => self.gift_code(event),

            Event::SeatsChanged { reservation, ref waived, was: Some(ref was), .. } => {
                self.order(reservation, Order::SeatsChangedByStaff { was, waived })
            }
            Event::Reserved { reservation, ref waived, .. }
            | Event::SeatsChanged { reservation, ref waived, .. }
                if !waived.is_empty() =>
            {
                self.order(reservation, Order::RulesWaived(waived))
            }
            Event::Reserved { reservation, .. } => {
                self.out.show?.waiting.offered(reservation)?;
                self.order(reservation, Order::Offered)
            }
            Event::KeptForCounter { reservation, expires_at } => {
                self.order(reservation, Order::KeptForCounter(expires_at))
            }
            Event::Extended { reservation, .. } => {
                self.order(reservation, Order::DeadlineMoved(self.was_start?))
            }
            Event::Lapsed { reservation } => self.order(reservation, Order::Expired),
            Event::TicketsImported { reservation, .. } => self.order(reservation, Order::Imported),
            Event::ConfirmationRequested { reservation, ref contact } => {
                self.order(reservation, Order::ConfirmationRequested { is_corrected: contact.is_some() })
            }
            Event::TicketsReissued { reservation, .. } => self.order(reservation, Order::TicketsReissued),
            Event::SeatsMoved { reservation, ref moves, ref reason } => {
                self.order(reservation, Order::SeatsMoved { moves, reason })
            }
            Event::Reseated { reservation, ref moves, is_unnoticed: false } => {
                self.order(reservation, Order::Reseated { moves, was_start: self.was_start })
            }
            Event::Exchanged { successor, .. } => {
                (self.out.is_transfer, self.exchange) = (true, Some(CancelCause::ExchangedFor(successor)));
                None
            }
            Event::TransferReturned { .. } => {
                self.out.is_transfer = true;
                None
            }
            Event::Canceled(ref cancellation) => {
                let with_show = self.sales?.heading.is_canceled.then_some(CancelCause::ShowCanceled);
                let cause = self.exchange.take().or(with_show).unwrap_or(CancelCause::Request);
                self.order(cancellation.reservation, Order::Canceled(cancellation, cause))
            }
            Event::ItemsCanceled { reservation, ref items } => {
                self.order(reservation, Order::ItemsCanceled(items))
            }
            Event::ItemsHandedOut { reservation } => self.order(reservation, Order::ItemsHandedOut),
            Event::CheckedIn { ticket, at, forced, purpose, ref reason, .. } => {
                let scan = Order::Scanned { ticket, at, purpose, forced, reason: reason.as_deref() };
                self.order(self.sales?.ticket(ticket)?.0.id, scan)
            }

            Event::PaymentStarted { payment, method, .. } if method.facts().needs_staff => {
                self.payment(payment, Payment::TakenByStaff)
            }
            Event::PaymentCompleted { payment, .. } => {
                let (sales, payment) = (self.sales?, self.sales?.payments.get(&payment)?);
                self.push(Effect::Payment(sales, payment, Payment::Captured));
                self.push(Effect::Order(sales, sales.reservation_of(&payment), Order::Confirmed(payment)))
            }
            Event::PartPaid { payment } | Event::PaymentUnclaimed { payment, .. } => {
                self.payment(payment, Payment::Captured)
            }
            Event::PaymentFailed { payment, .. } => self.payment(payment, Payment::Failed),
            Event::PaymentDisputed { payment, .. } => self.payment(payment, Payment::Disputed),
            Event::RefundStarted { refund, release: frees_seats, was, keeps_seats: names_lines, .. } => {
                self.refund(refund, |refund| Payment::RefundRequested {
                    refund,
                    refunded_before: was,
                    frees_seats,
                    names_lines,
                });
                let ended =
                    self.sales?.reservations.get(&self.live_before?).filter(|order| !order.is_live())?;
                self.order(ended.id, Order::Refunded)
            }
            Event::RefundCompleted { refund } => self.refund(refund, Payment::RefundCompleted),
            Event::RefundFailed { refund, .. } => self.refund(refund, Payment::RefundFailed),
            Event::CashOwed { refund } => self.refund(refund, Payment::CashOwed),
            Event::RefundedManually { payment, amount, cash, ref reason } => {
                self.payment(payment, Payment::RefundedManually { amount, cash, reason })
            }
            Event::HandoutReversed { payment, handout } => {
                self.payment(payment, Payment::HandoutReversed(handout))
            }

            // Its only effect is the refund that it starts.
            Event::MoneyReturned(_) => None,
            // Steps on the way to an order.
            Event::SeatsChanged { .. } | Event::ItemsChanged { .. } | Event::Voucher(_) => None,
            Event::ExchangeStarted { .. } | Event::ExchangeDeclined { .. } | Event::Retaken { .. } => None,
            Event::PaymentStarted { .. } | Event::PaymentPrepared { .. } | Event::PaymentPending { .. } => {
                None
            }
            // Bookkeeping.
            Event::Reseated { .. } | Event::Credited { .. } | Event::StrayReturned { .. } => None,
            Event::Led { .. } | Event::AccountsLinked { .. } => None,
            // A store carries its own audit lines.
            Event::RecordsOpened { .. } | Event::Stored(_) => None,
        }
    }

    fn gift_code(&mut self, event: &'a BookEvent) -> Option<()> {
        let (id, effect) = match *event {
            BookEvent::Issued(ref issue) => (issue.id, CodeEffect::Issued(issue)),
            BookEvent::CodeAdded { id, .. } => (id, CodeEffect::IssueRepeated),
            BookEvent::Imported(card) => {
                (card.id, CodeEffect::Imported { balance: Money::new(card.balance, card.currency) })
            }
            BookEvent::Blocked { id } => (id, CodeEffect::Blocked),
            BookEvent::SaleReversed { id, amount, paid_with } => {
                (id, CodeEffect::SaleReversed { amount, paid_with })
            }
            BookEvent::Opened { .. } => return None,
            // The use of a code has its effects in the order's journal.
            BookEvent::Taken { .. } | BookEvent::Voided { .. } | BookEvent::PutBack { .. } => return None,
            BookEvent::Redeemed { .. } | BookEvent::Released { .. } | BookEvent::Restored { .. } => {
                return None;
            }
        };
        self.push(Effect::GiftCode(self.book?, id, effect))
    }

    /// Skips the orders whose seats the record changes: they have an effect of their own.
    fn ticket_holders(&mut self, effect: OrderEffect<'a>) -> Option<()> {
        let changed = self.out.record.events.iter().filter_map(|event| match event {
            Event::Reseated { reservation, is_unnoticed: false, .. } => Some(*reservation),
            Event::Canceled(cancellation) => Some(cancellation.reservation),
            _ => None,
        });
        let (sales, changed) = (self.sales?, BTreeSet::from_iter(changed));
        let holders = sales.reservations.values().filter(|order| order.has_tickets() && order.is_live());
        holders
            .filter(|order| !changed.contains(&order.id))
            .try_for_each(|order| self.order(order.id, effect))
    }

    fn settings(&mut self, effect: SettingsEffect<'a>) -> Option<()> {
        self.push(Effect::Settings(self.sales?, effect))
    }

    fn order(&mut self, id: ReservationId, effect: OrderEffect<'a>) -> Option<()> {
        self.push(Effect::Order(self.sales?, self.sales?.reservations.get(&id)?, effect))
    }

    fn payment(&mut self, id: PaymentId, effect: PaymentEffect<'a>) -> Option<()> {
        self.push(Effect::Payment(self.sales?, self.sales?.payments.get(&id)?, effect))
    }

    fn refund(
        &mut self,
        id: RefundId,
        effect: impl Fn(WithId<'a, Refund>) -> PaymentEffect<'a>,
    ) -> Option<()> {
        let (sales, refund) = (self.sales?, self.sales?.refunds.get(&id)?);
        self.push(Effect::Payment(sales, sales.payment_of(&refund), effect(refund)))
    }

    fn push(&mut self, effect: Effect<'a>) -> Option<()> {
        self.out.list.push((self.position, effect));
        Some(())
    }
}
