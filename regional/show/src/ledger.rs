//! A second, independent reading of a journal, as plain bookkeeping: which reservation has which seat, which
//! money was charged and refunded, and which keys were used.
//!
//! Invariant: it shares no code with [`Show::apply`], so that a defect there cannot hide itself. At the end
//! both results are compared.

mod orders;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use common::{PaymentId, RefundId, ReservationId, TicketId};
use jiff::{SignedDuration, Timestamp};

use crate::book_ledger::BookLedger;
use crate::vouchers::{RedemptionStatus, VoucherEvent};
use crate::{
    CommandRecord, Event, PaymentStatus, ReservationStatus, ScanPurpose, SeatLine, SeatMove, SeatState, Show,
};

/// After this time a key may be used for another request (`docs/protocol.md`, S7).
const KEY_KEPT: SignedDuration = SignedDuration::from_hours(24);

/// The kinds of errors in a journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The events contradict each other, or the fold differs from this reading.
    Fold,
    /// A seat has two holders, or a wrong one.
    SeatTwice,
    /// Money was charged twice, charged without a purpose, or neither refunded nor listed as owed.
    Payment,
    /// An idempotency key took effect twice.
    KeyTwice,
    /// A ticket was never sold, or admitted twice.
    Ticket,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Holder {
    Reservation(ReservationId),
    Block,
}

#[derive(Default)]
struct Booking {
    /// Seats with their prices.
    seats: BTreeMap<u32, i64>,
    ended_with: BTreeMap<u32, i64>,
    had_tickets: bool,
    over: bool,
    /// The captured payments that paid for it or for a part of it.
    payments: Vec<PaymentId>,
    /// The payment that issued the tickets.
    paid_by: Option<PaymentId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Money {
    Open,
    /// No money was charged.
    Failed,
    Taken,
}

struct Charge {
    reservation: ReservationId,
    amount: i64,
    money: Money,
    is_prepared: bool,
    /// The payment paid for nothing. All of it must be refunded or owed.
    unclaimed: bool,
    /// The sum of the refunds that were started and have not failed, and of the manual refunds.
    back: i64,
    /// The sum of the failed refunds, as far as later ones have not settled it.
    owed: i64,
    /// What pays for other reservations since exchanges.
    transferred: i64,
}

impl Charge {
    /// The part that was not transferred.
    fn own(&self) -> i64 {
        self.amount.saturating_sub(self.transferred)
    }

    fn is_spent(&self) -> bool {
        self.back == self.own()
    }
}

struct Back {
    payment: PaymentId,
    amount: i64,
    state: BackState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum BackState {
    Open,
    Done,
    Failed,
}

/// Reads a journal entry by entry, and compares its result with the fold at the end.
#[derive(Default)]
pub struct Ledger {
    seats_of_hall: u32,
    canceled: bool,
    orders: orders::Orders,
    holders: BTreeMap<u32, Holder>,
    bookings: BTreeMap<ReservationId, Booking>,
    charges: BTreeMap<PaymentId, Charge>,
    backs: BTreeMap<RefundId, Back>,
    /// What remains transferred to each payment of an exchange.
    transfers: BTreeMap<PaymentId, i64>,
    returned_transfers: BTreeSet<RefundId>,
    /// Whether each ticket was admitted.
    tickets: BTreeMap<TicketId, bool>,
    gift_codes: BookLedger,
    keys: HashMap<[u8; 16], Timestamp>,
    found: Vec<(Fault, String)>,
}

impl Ledger {
    /// Reads one entry, and returns its errors.
    pub fn entry(&mut self, groups: &[CommandRecord]) -> Vec<(Fault, String)> {
        for group in groups {
            if let Some(key) = &group.key {
                let before = self.keys.insert(key.id, group.at);
                // Saturates, because a damaged journal may contain any time; the same holds for the amounts below.
                let until = |at: Timestamp| at.saturating_add(KEY_KEPT).unwrap_or(Timestamp::MAX);
                if before.is_some_and(|before| until(before) > group.at) {
                    self.wrong(Fault::KeyTwice, "an idempotency key takes effect a second time");
                }
            }
            for event in &group.events {
                self.order_event(event);
                self.event(event);
            }
        }
        std::mem::take(&mut self.found)
    }

    /// Returns the errors at the end of the journal: unclaimed money that was not refunded, and all
    /// differences from the fold.
    pub fn finish(mut self, show: &Show) -> Vec<(Fault, String)> {
        for (id, charge) in &self.charges {
            let accounted = charge.back.saturating_add(charge.owed).saturating_add(charge.transferred);
            if charge.money == Money::Taken && charge.unclaimed && accounted != charge.amount {
                let amount = charge.amount;
                let why = format!("{id} paid for nothing, but {accounted} of {amount} is refunded or owed");
                self.found.push((Fault::Payment, why));
            }
            if show.payments.get(id).is_some_and(|payment| payment.transferred() != charge.transferred) {
                self.found.push((Fault::Fold, format!("{id} folds to another transferred amount")));
            }
            let status = show.payments.get(id).map(|payment| payment.status);
            let taken = matches!(
                status,
                Some(PaymentStatus::Completed | PaymentStatus::Refunded | PaymentStatus::PartiallyRefunded)
            );
            let returned = show.payments.get(id).map(|payment| (payment.refunded, payment.owed()));
            // An unclaimed payment counts as refunded from the start.
            if taken != (charge.money == Money::Taken) || returned != Some((charge.back, charge.owed)) {
                let why = format!("{id} folds to {status:?} with {returned:?} refunded and owed");
                self.found.push((Fault::Fold, why));
            }
        }
        for (id, booking) in self.bookings.iter().filter(|(_, booking)| booking.over && !booking.had_tickets)
        {
            let kept = self.kept(booking);
            if kept != 0 {
                self.found.push((
                    Fault::Payment,
                    format!("{id} ended without tickets, but {kept} is not refunded"),
                ));
            }
        }
        let of_orders = self.check_orders(show);
        self.found.extend(of_orders);
        for (seat, state) in (0..).zip(show.seat_states()) {
            let holder = match state {
                SeatState::Free => None,
                SeatState::Held(by) | SeatState::Sold(by) => Some(Holder::Reservation(by)),
                SeatState::Blocked => Some(Holder::Block),
            };
            let own = self.holders.get(&seat).copied();
            if holder != own {
                self.found.push((Fault::Fold, format!("seat {seat} folds to {state:?}, but {own:?} has it")));
            }
        }
        for reservation in show.reservations.values() {
            let id = reservation.id;
            let live = matches!(reservation.status, ReservationStatus::Reserved | ReservationStatus::Paid);
            if self.bookings.get(&id).is_none_or(|booking| booking.over == live) {
                let status = reservation.status;
                self.found.push((Fault::Fold, format!("{id} folds to {status:?}, contrary to its events")));
            }
        }
        if show.book.as_ref().is_some_and(|book| !self.gift_codes.agrees_with(book)) {
            self.wrong(Fault::Fold, "the fold has other balances than the events");
        }
        let lines = show.reservations.values().flat_map(|held| held.value().seats.iter());
        let applied =
            show.redemptions.values().filter(|r| matches!(r.status, RedemptionStatus::Applied { .. }));
        if lines.filter(|line| line.discount > 0).count() != applied.count() {
            self.wrong(Fault::Payment, "the discounted seats do not match the uses of vouchers");
        }
        if show.reservations.len() != self.bookings.len() || show.payments.len() != self.charges.len() {
            self.found.push((Fault::Fold, "the fold has lost a reservation or a payment".into()));
        }
        self.found
    }

    fn wrong(&mut self, rule: Fault, detail: impl Into<String>) {
        self.found.push((rule, detail.into()));
    }

    fn event(&mut self, event: &Event) {
        match event {
            Event::Led { .. }
            | Event::Rescheduled { .. }
            | Event::OnSaleChanged { .. }
            | Event::FactsCorrected(_)
            | Event::PricesChanged { .. }
            | Event::TermsChanged { .. }
            | Event::SeatLimitChanged { .. } => {}
            Event::ConfirmationRequested { reservation, .. } => self.live(*reservation, "is confirmed"),
            Event::SeatsMoved { reservation, moves, .. } => {
                self.live(*reservation, "is moved");
                for SeatMove { from, to, void, ticket } in moves {
                    let price = self.booking(*reservation).seats.get(from).copied().unwrap_or(0);
                    self.free(*reservation, &[*from]);
                    self.take(*reservation, &BTreeMap::from([(*to, price)]));
                    // A replaced ticket counts as used, so that its admission is an error.
                    let Some(used) = self.tickets.insert(*void, true) else {
                        self.wrong(Fault::Ticket, format!("{void} is replaced, but was never sold"));
                        continue;
                    };
                    if self.tickets.insert(*ticket, used).is_some() {
                        self.wrong(Fault::Ticket, format!("{ticket} is sold twice"));
                    }
                }
            }
            Event::Created(facts) => {
                let seats: usize = facts.rows.iter().map(|row| row.seats.len()).sum();
                self.seats_of_hall = u32::try_from(seats).unwrap_or(u32::MAX);
            }
            Event::Book(event) => {
                if !self.gift_codes.book_event(event) {
                    self.wrong(Fault::Payment, format!("repeated, or not covered: {event:?}"));
                }
            }
            Event::Voucher(event) => self.voucher(event),
            Event::ShowCanceled { .. } => self.canceled = true,
            Event::Reserved { reservation, seats, .. } => {
                if self.canceled {
                    self.wrong(Fault::SeatTwice, format!("{reservation} reserves seats of a canceled show"));
                }
                if self.bookings.insert(*reservation, Booking::default()).is_some() {
                    self.wrong(Fault::Fold, format!("{reservation} is reserved twice"));
                }
                self.take(*reservation, &prices(seats));
            }
            Event::SeatsChanged { reservation, seats, .. } => {
                self.live(*reservation, "changed");
                let old: Vec<u32> = self.booking(*reservation).seats.keys().copied().collect();
                self.free(*reservation, &old);
                self.take(*reservation, &prices(seats));
            }
            Event::Lapsed { reservation } => {
                self.live(*reservation, "lapses");
                let open = |c: &Charge| c.reservation == *reservation && c.money == Money::Open;
                if self.charges.values().any(open) {
                    self.wrong(Fault::Payment, format!("{reservation} lapses while a payment is under way"));
                }
                self.end(*reservation, true);
            }
            Event::Extended { reservation, .. } => self.live(*reservation, "is extended"),
            Event::Retaken { reservation } => {
                if !self.booking(*reservation).over {
                    self.wrong(Fault::SeatTwice, format!("{reservation} is retaken while it is held"));
                }
                let booking = self.booking(*reservation);
                booking.over = false;
                let seats = std::mem::take(&mut booking.ended_with);
                self.take(*reservation, &seats);
            }
            Event::Canceled(cancellation) => {
                let id = cancellation.reservation;
                self.live(id, "is canceled");
                if let Some(back) = &cancellation.refund {
                    self.give_back(back.refund, back.payment, back.amount);
                }
                if self.free(id, &cancellation.seats) == 0 {
                    self.end(id, true);
                }
            }
            Event::Blocked { seats, .. } => {
                for seat in seats {
                    if let Some(holder) = self.holders.insert(*seat, Holder::Block) {
                        self.wrong(
                            Fault::SeatTwice,
                            format!("seat {seat} is blocked while {holder:?} holds it"),
                        );
                    }
                }
            }
            Event::Unblocked { seats } => {
                for seat in seats {
                    if self.holders.remove(seat) != Some(Holder::Block) {
                        self.wrong(
                            Fault::SeatTwice,
                            format!("seat {seat} is unblocked, but was not blocked"),
                        );
                    }
                }
            }
            _ => self.money(event),
        }
    }

    fn voucher(&mut self, event: &VoucherEvent) {
        if !self.gift_codes.voucher_event(event) {
            self.wrong(Fault::Payment, format!("repeated, or out of order: {event:?}"));
        }
        if let VoucherEvent::Applied { reservation, seat, amount, .. } = *event {
            match self.booking(reservation).seats.get_mut(&seat) {
                Some(price) if (1..=*price).contains(&amount) => *price -= amount,
                _ => self.wrong(Fault::Payment, format!("no seat has the price for {event:?}")),
            }
        }
    }

    fn money(&mut self, event: &Event) {
        match event {
            Event::PaymentStarted { payment, reservation, amount, .. } => {
                self.live(*reservation, "is paid for");
                let open = |c: &Charge| c.reservation == *reservation && c.money == Money::Open;
                if self.charges.values().any(open) {
                    self.wrong(Fault::Payment, format!("{reservation} has two payments under way"));
                }
                let charge = Charge {
                    reservation: *reservation,
                    amount: *amount,
                    money: Money::Open,
                    is_prepared: false,
                    unclaimed: false,
                    back: 0,
                    owed: 0,
                    transferred: 0,
                };
                if self.charges.insert(*payment, charge).is_some() {
                    self.wrong(Fault::Payment, format!("{payment} is started twice"));
                }
            }
            Event::PaymentCompleted { payment, tickets } => self.paid(*payment, tickets),
            Event::PartPaid { payment } => {
                if let Some((id, _)) = self.taken(*payment) {
                    self.live(id, "is paid in part");
                    self.booking(id).payments.push(*payment);
                    if self.booking(id).had_tickets {
                        self.wrong(Fault::Payment, format!("{payment} pays a part of {id}, which is paid"));
                    }
                }
            }
            Event::ExchangeDeclined { payment } => self.open_transfer(*payment),
            Event::Exchanged { reservation, payment, shares, .. } => {
                self.live(*reservation, "is exchanged");
                self.open_transfer(*payment);
                for share in shares {
                    self.transfer(share.payment, *payment, share.amount);
                }
            }
            Event::TransferReturned { payment, refund, shares } => {
                if !self.returned_transfers.insert(*refund) {
                    self.wrong(Fault::Payment, format!("{refund} returns a transfer twice"));
                }
                for share in shares {
                    self.transfer(share.payment, *payment, share.amount.saturating_neg());
                }
            }
            Event::MoneyReturned(back) => self.give_back(back.refund, back.payment, back.amount),
            Event::PaymentPrepared { payment, .. } => match self.charges.get_mut(payment) {
                Some(charge) if charge.money == Money::Open && !charge.is_prepared => {
                    charge.is_prepared = true
                }
                _ => self.wrong(Fault::Payment, format!("{payment} is prepared twice, or was not pending")),
            },
            Event::PaymentDisputed { payment, .. } => match self.charges.get(payment) {
                Some(charge) if charge.money == Money::Taken => {}
                _ => self.wrong(Fault::Payment, format!("{payment} is disputed, but was not captured")),
            },
            Event::PaymentFailed { payment, .. } => match self.charges.get_mut(payment) {
                Some(charge) if charge.money == Money::Open => charge.money = Money::Failed,
                _ => self.wrong(Fault::Payment, format!("{payment} fails, but was not pending")),
            },
            Event::PaymentUnclaimed { payment, refund } => {
                if let Some((_, amount)) = self.taken(*payment) {
                    if let Some(charge) = self.charges.get_mut(payment) {
                        charge.unclaimed = true;
                    }
                    self.give_back(*refund, *payment, amount);
                }
            }
            Event::RefundStarted { refund, payment, amount, release, .. } => {
                self.pay_debt(*payment, *amount);
                self.give_back(*refund, *payment, *amount);
                let charge = self.charges.get(payment);
                // Refunding a payment that paid for nothing releases no seats.
                let whole = charge.filter(|charge| charge.is_spent() && !charge.unclaimed);
                let whole = whole.map(|charge| charge.reservation);
                let is_refunded = |booking: &Booking| {
                    booking.paid_by.is_some() && self.charges_of(booking).all(Charge::is_spent)
                };
                if let Some(id) = whole.filter(|id| self.bookings.get(id).is_some_and(is_refunded)) {
                    self.end(id, *release);
                    // From now on the payment pays for nothing: if the refund fails, the money is still owed.
                    if let Some(charge) = self.charges.get_mut(payment) {
                        charge.unclaimed = true;
                    }
                }
            }
            Event::RefundCompleted { refund } => self.settled(*refund, BackState::Done),
            Event::RefundFailed { refund, .. } => self.settled(*refund, BackState::Failed),
            Event::RefundedManually { payment, amount, .. } => {
                let owed = self.charges.get(payment).map_or(0, |charge| charge.owed);
                if *amount <= 0 || *amount > owed {
                    let why = format!("{amount} of {payment} is refunded manually, but {owed} is owed");
                    self.wrong(Fault::Payment, why);
                }
                self.pay_debt(*payment, *amount);
                if let Some(charge) = self.charges.get_mut(payment) {
                    charge.back = charge.back.saturating_add(*amount);
                }
            }
            Event::CheckedIn { ticket, forced, purpose, .. } => match self.tickets.get_mut(ticket) {
                None => self.wrong(Fault::Ticket, format!("{ticket} is admitted, but was never sold")),
                Some(is_inside) => {
                    let was_inside = *is_inside;
                    *is_inside = match purpose {
                        ScanPurpose::Entry => true,
                        ScanPurpose::Exit => false,
                        ScanPurpose::Undo => !was_inside,
                    };
                    if *purpose == ScanPurpose::Entry && was_inside && !forced {
                        self.wrong(Fault::Ticket, format!("{ticket} is admitted a second time"));
                    }
                }
            },
            _ => {}
        }
    }

    /// Records that the provider charged the payment. Returns its reservation and amount.
    fn taken(&mut self, payment: PaymentId) -> Option<(ReservationId, i64)> {
        match self.charges.get_mut(&payment) {
            Some(charge) if charge.money != Money::Taken => {
                charge.money = Money::Taken;
                Some((charge.reservation, charge.amount))
            }
            Some(_) => {
                self.wrong(Fault::Payment, format!("{payment} is captured twice"));
                None
            }
            None => {
                self.wrong(Fault::Payment, format!("{payment} is captured, but was never started"));
                None
            }
        }
    }

    fn open_transfer(&mut self, to: PaymentId) {
        if self.transfers.insert(to, 0).is_some() {
            self.wrong(Fault::Payment, format!("the exchange for {to} is decided twice"));
        }
    }

    /// A negative amount returns transferred money.
    fn transfer(&mut self, from: PaymentId, to: PaymentId, amount: i64) {
        let (Some(charge), Some(sum)) = (self.charges.get_mut(&from), self.transfers.get_mut(&to)) else {
            return self.wrong(Fault::Payment, format!("there is no transfer from {from} to {to}"));
        };
        charge.transferred = charge.transferred.saturating_add(amount);
        *sum = sum.saturating_add(amount);
        let is_covered =
            charge.money == Money::Taken && charge.back.saturating_add(charge.owed) <= charge.own();
        if !is_covered || charge.transferred < 0 || *sum < 0 {
            self.wrong(Fault::Payment, format!("{amount} cannot be transferred from {from} to {to}"));
        }
    }

    fn charges_of<'a>(&'a self, booking: &'a Booking) -> impl Iterator<Item = &'a Charge> {
        booking.payments.iter().filter_map(|id| self.charges.get(id))
    }

    /// The money of a reservation that is neither refunded nor owed.
    fn kept(&self, booking: &Booking) -> i64 {
        let kept = |charge: &Charge| charge.own().saturating_sub(charge.back).saturating_sub(charge.owed);
        self.charges_of(booking).map(kept).fold(0, i64::saturating_add)
    }

    fn paid(&mut self, payment: PaymentId, tickets: &[TicketId]) {
        let Some((id, _)) = self.taken(payment) else { return };
        self.live(id, "is paid");
        self.booking(id).payments.push(payment);
        self.booking(id).had_tickets = true;
        let amount = self.kept(&self.bookings[&id]);
        let price = self.total(id);
        let booking = self.booking(id);
        let seats = booking.seats.len();
        if let Some(before) = booking.paid_by.replace(payment) {
            self.wrong(Fault::Payment, format!("{id} is paid by {before} and by {payment}"));
        }
        if price != amount {
            self.wrong(Fault::Payment, format!("{payment} charged {amount} for an order that costs {price}"));
        }
        if tickets.len() != seats {
            self.wrong(Fault::Ticket, format!("{payment}: {} tickets for {seats} seats", tickets.len()));
        }
        for ticket in tickets {
            if self.tickets.insert(*ticket, false).is_some() {
                self.wrong(Fault::Ticket, format!("{ticket} is sold twice"));
            }
        }
    }

    fn give_back(&mut self, refund: RefundId, payment: PaymentId, amount: i64) {
        if self.backs.insert(refund, Back { payment, amount, state: BackState::Open }).is_some() {
            self.wrong(Fault::Payment, format!("{refund} is started twice"));
        }
        let Some(charge) = self.charges.get_mut(&payment) else {
            return self.wrong(Fault::Payment, format!("{refund} refunds {payment}, which does not exist"));
        };
        charge.back = charge.back.saturating_add(amount);
        let (back, whole, taken) = (charge.back, charge.own(), charge.money == Money::Taken);
        // Before money was owed, a cancellation could refund again what the provider had refused.
        charge.owed = charge.owed.min(whole.saturating_sub(back)).max(0);
        if !taken || amount <= 0 || back > whole {
            self.wrong(Fault::Payment, format!("{payment}: {back} of {whole} refunded (charged: {taken})"));
        }
    }

    /// A refund that was done may still fail later, but none ends twice in the same way.
    fn settled(&mut self, refund: RefundId, state: BackState) {
        let back = match self.backs.get_mut(&refund) {
            Some(back) if back.state == BackState::Open => back,
            Some(back) if (back.state, state) == (BackState::Done, BackState::Failed) => back,
            _ => return self.wrong(Fault::Payment, format!("{refund} ends, but was not pending")),
        };
        back.state = state;
        let (payment, amount) = (back.payment, back.amount);
        if state == BackState::Failed
            && let Some(charge) = self.charges.get_mut(&payment)
        {
            charge.back = charge.back.saturating_sub(amount);
            charge.owed = charge.owed.saturating_add(amount);
        }
    }

    /// What staff refund goes to the debts of the payment first.
    fn pay_debt(&mut self, payment: PaymentId, amount: i64) {
        if let Some(charge) = self.charges.get_mut(&payment) {
            charge.owed = charge.owed.saturating_sub(amount).max(0);
        }
    }

    fn booking(&mut self, id: ReservationId) -> &mut Booking {
        self.bookings.entry(id).or_default()
    }

    fn live(&mut self, id: ReservationId, what: &str) {
        if self.bookings.get(&id).is_none_or(|booking| booking.over) {
            self.wrong(Fault::Fold, format!("{id} {what}, but has ended or was never reserved"));
        }
    }

    fn take(&mut self, id: ReservationId, seats: &BTreeMap<u32, i64>) {
        for (seat, price) in seats {
            if *seat >= self.seats_of_hall {
                self.wrong(Fault::Fold, format!("{id}: there is no seat {seat}"));
            }
            if let Some(holder) = self.holders.insert(*seat, Holder::Reservation(id)) {
                self.wrong(Fault::SeatTwice, format!("seat {seat} is given to {id} while {holder:?} has it"));
            }
            self.booking(id).seats.insert(*seat, *price);
        }
    }

    /// Frees seats of a reservation, and returns how many it keeps.
    fn free(&mut self, id: ReservationId, seats: &[u32]) -> usize {
        for seat in seats {
            if self.booking(id).seats.remove(seat).is_none() {
                self.wrong(Fault::SeatTwice, format!("{id} gives up seat {seat}, which it does not hold"));
                continue;
            }
            self.holders.remove(seat);
        }
        self.booking(id).seats.len()
    }

    /// Ends a reservation. `release`: its seats can be sold again.
    fn end(&mut self, id: ReservationId, release: bool) {
        let booking = self.booking(id);
        booking.over = true;
        booking.paid_by = None;
        let seats = std::mem::take(&mut booking.seats);
        if release {
            for seat in seats.keys() {
                self.holders.remove(seat);
            }
        }
        self.booking(id).ended_with = seats;
    }
}

fn prices(lines: &[SeatLine]) -> BTreeMap<u32, i64> {
    lines.iter().map(|line| (line.seat, line.amount)).collect()
}
