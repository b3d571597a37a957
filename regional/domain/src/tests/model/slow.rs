//! The model. It uses names instead of indices and lists instead of indexes, and computes every number anew, so that
//! it is slow but obvious. It shares only the vocabulary with the core: commands, refusals and statuses.

mod cancel;
mod cash;
mod counter;
mod lines;
mod orders;
mod programme;
mod refunds;
mod taxes;
mod terms;
mod vouchers;
mod waiting;

use std::collections::{BTreeMap, BTreeSet};

use super::super::*;
use super::accounts::{Rows, Takings};
use crate::Obstacle;
use crate::versions::MONEY;
use cash::Given;
use lines::Lines;
use orders::Extras;
use terms::channel_of;
pub use vouchers::Standing;
use vouchers::Use;

/// Name, category, price, and the discount that is taken off it already.
pub type Line = (String, String, i64, i64);

pub struct SeatNow {
    pub status: SeatStatus,
    pub owner: Option<ReservationId>,
}

pub struct Booking {
    customer: Option<UserId>,
    contact: Option<Contact>,
    origin: Option<Origin>,
    pub seats: Vec<Line>,
    /// Seats that were given up and not taken again.
    pub lost: Vec<Line>,
    pub status: ReservationStatus,
    pub expires_at: Timestamp,
    /// For payment at the counter.
    is_kept: bool,
    since: Timestamp,
    pub waived: Vec<Rule>,
    pub tickets: Vec<Pass>,
    times_moved: usize,
    extras: Extras,
    /// `None` without tickets, and after a step of version 2, which belongs to no lines.
    lines: Option<Lines>,
    /// The latest start that a change of time has replaced since the reservation was made.
    former_start: Option<Timestamp>,
    /// The partner that made the reservation for its guest.
    partner: Option<UserId>,
}

/// A ticket.
pub struct Pass {
    id: TicketId,
    pub seat: String,
    pub status: TicketStatus,
    issued_at: Timestamp,
    /// When the visitor entered, when that was recorded, and by whom.
    admitted: Option<(Timestamp, Timestamp, Option<UserId>)>,
    /// The way through the door at each scan, `true` for an entry. A mistaken scan is removed.
    doors: Vec<bool>,
}

impl Pass {
    pub fn is_inside(&self) -> bool {
        self.doors.last() == Some(&true)
    }
}

/// A period in which a seat was held and not paid for.
struct Turn {
    origin: Option<Origin>,
    from: Timestamp,
    to: Option<Timestamp>,
}

#[derive(Clone, Copy, PartialEq)]
enum Money {
    Open,
    Failed,
    /// The payment paid for its reservation.
    Taken,
    /// The payment paid for nothing.
    Unclaimed,
}

pub struct Paying {
    of: ReservationId,
    pub amount: i64,
    money: Money,
    has_outcome: bool,
    dispute: Option<Dispute>,
    is_prepared: bool,
    is_declined: bool,
    started_at: Timestamp,
    settled_at: Option<Timestamp>,
    is_cash: bool,
    taken_by: Option<UserId>,
    /// The money that the provider refused to refund, and cash that nobody handed out.
    owed: i64,
    given: Vec<Given>,
}

pub struct Back {
    pub payment: PaymentId,
    pub amount: i64,
    pub status: RefundStatus,
}

pub struct Slow {
    pub facts: Created,
    pub version: u32,
    names: Vec<String>,
    kinds: Vec<SeatType>,
    pub seats: BTreeMap<String, SeatNow>,
    pub bookings: BTreeMap<ReservationId, Booking>,
    pub payments: BTreeMap<PaymentId, Paying>,
    pub refunds: BTreeMap<RefundId, Back>,
    /// The refunds of the present command.
    started: Vec<RefundId>,
    pub strays: BTreeSet<PaymentId>,
    pub uses: Vec<Use>,
    pub list: waiting::List,
    /// For each seat, the unpaid holds since it was last sold.
    turns: BTreeMap<String, Vec<Turn>>,
    nonces: BTreeMap<String, (TicketId, ScanPurpose)>,
    keys: BTreeMap<[u8; 16], ([u8; 16], u64, Timestamp)>,
    entries: u64,
    pub canceled: bool,
    /// The show was canceled at version 3, so ended orders get their fees back.
    returns_kept: bool,
    pub starts_at: Timestamp,
    delay: u16,
    pub on_sale_at: Option<Timestamp>,
}

/// The reasons against a command.
#[derive(Default)]
pub struct Reasons {
    refusals: Vec<Refusal>,
    /// Reasons that staff may waive.
    waivable: Vec<(Rule, Refusal)>,
    /// The state is already as requested.
    already: bool,
}

impl Slow {
    pub fn new(facts: &Created) -> Self {
        let rows = facts.rows.iter();
        let (names, kinds): (Vec<String>, _) = rows
            .flat_map(|row| row.seats.iter().map(|seat| (format!("{}{}", row.row, seat.number), seat.kind)))
            .unzip();
        let free = || SeatNow { status: SeatStatus::Free, owner: None };
        Self {
            seats: names.iter().map(|name| (name.clone(), free())).collect(),
            version: MONEY,
            names,
            kinds,
            bookings: BTreeMap::new(),
            payments: BTreeMap::new(),
            refunds: BTreeMap::new(),
            started: Vec::new(),
            strays: BTreeSet::new(),
            uses: Vec::new(),
            list: waiting::List::default(),
            turns: BTreeMap::new(),
            nonces: BTreeMap::new(),
            keys: BTreeMap::new(),
            entries: 1,
            canceled: false,
            returns_kept: false,
            starts_at: facts.starts_at,
            delay: 0,
            on_sale_at: facts.on_sale_at,
            facts: facts.clone(),
        }
    }

    fn kind(&self, name: &str) -> SeatType {
        self.kinds[self.names.iter().position(|known| known == name).unwrap()]
    }

    fn price(&self, name: &str, category: &str) -> Option<i64> {
        let kind = self.kind(name);
        let line = self.facts.prices.iter().find(|p| p.seat_type == kind && p.category == category);
        line.map(|line| line.amount)
    }

    /// The seat `step` places to the right of another, if it is directly beside it and not across the aisle in row C.
    fn beside(&self, name: &str, step: i32) -> Option<String> {
        let (row, number) = name.split_at(1);
        let number: i32 = number.parse().unwrap();
        let over_the_aisle = row == "C" && [(3, 1), (4, -1)].contains(&(number, step));
        let other = format!("{row}{}", number + step);
        (!over_the_aisle && self.seats.contains_key(&other)).then_some(other)
    }

    fn hold(&self) -> SignedDuration {
        SignedDuration::from_secs(self.facts.rules.hold_secs.into())
    }

    fn of_customer(&self, customer: Option<UserId>) -> Vec<&Booking> {
        let is_own =
            |b: &&Booking| b.customer.zip(customer).is_some_and(|(one, other)| self.are_one(one, other));
        self.bookings.values().filter(is_own).collect()
    }

    /// When a free seat may be held again from an address where it was held for two hold times or more, by any number
    /// of customers and with pauses of less than a hold time.
    fn barred(&self, name: &str, origin: Option<Origin>, now: Timestamp) -> Option<Timestamp> {
        let (hold, turns) = (self.hold(), self.turns.get(name)?);
        let free_since = turns.last()?.to?;
        let mut begin = now;
        for turn in turns.iter().rev() {
            if origin.is_none() || turn.origin != origin || begin >= turn.to? + hold {
                break;
            }
            begin = turn.from;
        }
        (now >= begin + hold * 2).then_some(free_since + hold)
    }

    /// Reasons for customers at one address who hold too much without paying.
    fn against_holding(
        &self,
        customer: Option<UserId>,
        origin: Option<Origin>,
        more: usize,
        now: Timestamp,
        reasons: &mut Reasons,
    ) {
        let is_held_there =
            |b: &&Booking| b.status == ReservationStatus::Reserved && origin.is_some() && b.origin == origin;
        let there: Vec<&Booking> = self.bookings.values().filter(is_held_there).collect();
        let has_others = there.iter().any(|b| customer.is_none() || b.customer != customer);
        if has_others && (there.iter().map(|b| b.seats.len()).sum::<usize>() + more) * 2 > self.names.len() {
            let refusal = Refusal::HoldLimit { until: now + self.hold(), seats: Vec::new() };
            reasons.waivable.push((Rule::HoldLimit, refusal));
        }
    }

    fn against_turns(&self, names: &[String], origin: Option<Origin>, now: Timestamp, reasons: &mut Reasons) {
        let barred = |name: &&String| self.barred(name, origin, now).is_some();
        let seats: Vec<String> = names.iter().filter(barred).cloned().collect();
        if let Some(until) = seats.iter().filter_map(|name| self.barred(name, origin, now)).max() {
            reasons.waivable.push((Rule::HoldLimit, Refusal::HoldLimit { until, seats }));
        }
    }

    fn payments_of(&self, id: ReservationId) -> Vec<(PaymentId, &Paying)> {
        self.payments.iter().filter(|(_, p)| p.of == id).map(|(id, p)| (*id, p)).collect()
    }

    fn open_payment(&self, id: ReservationId) -> Option<PaymentId> {
        self.payments_of(id).into_iter().find(|(_, p)| p.money == Money::Open).map(|(id, _)| id)
    }

    pub fn back(&self, payment: PaymentId) -> i64 {
        let of = self.refunds.values().filter(|r| r.payment == payment && r.status != RefundStatus::Failed);
        of.map(|refund| refund.amount).sum::<i64>() + self.payments[&payment].refunded_manually()
    }

    fn status(&self, id: PaymentId) -> PaymentStatus {
        let payment = &self.payments[&id];
        match (payment.money, self.back(id)) {
            (Money::Open, _) => PaymentStatus::Pending,
            (Money::Failed, _) => PaymentStatus::Failed,
            (_, 0) => PaymentStatus::Completed,
            (_, back) if back == payment.amount => PaymentStatus::Refunded,
            _ => PaymentStatus::PartiallyRefunded,
        }
    }

    pub fn statuses(&self) -> BTreeMap<PaymentId, (PaymentStatus, i64, i64, i64)> {
        let seen =
            |(id, p): (&PaymentId, &Paying)| (*id, (self.status(*id), p.amount, self.back(*id), p.owed));
        self.payments.iter().map(seen).collect()
    }

    /// The payments that paid for a reservation, with their remainders. Oldest first.
    fn paid_by(&self, id: ReservationId) -> Vec<(PaymentId, i64)> {
        let left = |(id, p): (PaymentId, &Paying)| (id, p.amount - self.back(id) - p.owed);
        let paid = |(id, p): &(PaymentId, &Paying)| {
            p.money == Money::Taken && self.status(*id) != PaymentStatus::Refunded
        };
        self.payments_of(id).into_iter().filter(paid).map(left).collect()
    }

    fn balance(&self, id: ReservationId) -> i64 {
        self.paid_by(id).iter().map(|(_, left)| left).sum()
    }

    /// Negative if partial payments exceed the price.
    fn missing(&self, id: ReservationId) -> i64 {
        self.bookings[&id].extras.total(&self.bookings[&id].seats) - self.balance(id)
    }

    fn amount_of(&self, start: &StartPayment) -> i64 {
        self.missing(start.reservation).max(0).min(start.limit.unwrap_or(i64::MAX))
    }

    /// Refunds an amount to the newest payments of a reservation. Only the ids come from the events.
    fn refunds_to(&mut self, id: ReservationId, mut amount: i64, events: &[Event]) -> Result<(), String> {
        for (payment, left) in self.paid_by(id).into_iter().rev() {
            let share = left.min(amount);
            if share > 0 {
                let refund = events.iter().find_map(|event| match event {
                    Event::Canceled(Cancellation { refund: Some(back), .. }) | Event::MoneyReturned(back)
                        if back.payment == payment =>
                    {
                        Some(back.refund)
                    }
                    _ => None,
                });
                self.gives_back(refund.ok_or_else(|| format!("no refund of {payment}"))?, payment, share);
                amount -= share;
            }
        }
        Ok(())
    }

    pub fn next_deadline(&self) -> Option<Timestamp> {
        let waits = |(id, b): &(&ReservationId, &Booking)| {
            b.status == ReservationStatus::Reserved && self.open_payment(**id).is_none()
        };
        self.bookings.iter().filter(waits).map(|(_, b)| b.expires_at).min()
    }

    /// All reasons against a command, in any order.
    pub fn reasons(&self, request: &CommandRequest, now: Timestamp) -> Reasons {
        let mut reasons = Reasons::default();
        if let Some(key) = request.key
            && let Some((body, _, at)) = self.keys.get(&key.id)
            && now < *at + SignedDuration::from_hours(24)
        {
            reasons.already = *body == key.body;
            if *body != key.body {
                reasons.refusals.push(Refusal::KeyReused);
            }
            return reasons;
        }
        self.against_channels(request, &mut reasons);
        match &request.command {
            Command::Show(ShowCommand::Reserve(reserve)) => {
                self.against_reserving(reserve, is_staff(request, self), now, &mut reasons)
            }
            Command::Show(ShowCommand::ChangeSeats(change)) => {
                self.against_changing(change, is_staff(request, self), now, &mut reasons)
            }
            Command::Sales(SalesCommand::StartPayment(start)) => {
                let booking = self.against_touching(start.reservation, now, &mut reasons);
                let is_cash = start.method == Method::Cash;
                if is_cash && booking.is_some_and(|b| is_own(request, b.customer)) {
                    reasons.refusals.push(Refusal::OwnOrder);
                }
                let total = booking.map_or(0, |_| self.amount_of(start));
                if booking.is_some() && total == 0 && self.missing(start.reservation) > 0 {
                    reasons.refusals.push(Refusal::WrongState(Obstacle::NoBalance));
                }
                if !is_cash && total > 0 && start.token.is_none() {
                    reasons.refusals.push(Refusal::NoToken);
                }
                let declines = self.payments.values().filter(|p| p.of == start.reservation && p.is_declined);
                if !is_cash && total > 0 && declines.count() >= 5 {
                    let retry_after_secs = self.facts.rules.hold_secs;
                    reasons.refusals.push(Refusal::TooManyDeclines { retry_after_secs });
                }
                let customer = booking.and_then(|b| b.customer);
                let of_account = self.payments.values().filter(|p| {
                    let is_recent = now < p.started_at + SignedDuration::from_hours(1);
                    p.is_declined
                        && is_recent
                        && customer.is_some()
                        && self.bookings[&p.of].customer == customer
                });
                if !is_cash && total > 0 && of_account.count() >= 10 {
                    reasons.refusals.push(Refusal::TooManyDeclines { retry_after_secs: 3_600 });
                }
            }
            Command::Sales(SalesCommand::SettlePayment { payment, outcome, .. }) => {
                match self.payments.get(payment) {
                    None => reasons.refusals.push(Refusal::UnknownPayment),
                    Some(p) => {
                        reasons.already = match outcome {
                            Outcome::Completed => !matches!(p.money, Money::Open | Money::Failed),
                            Outcome::Prepared { .. } | Outcome::NotPrepared { .. } => {
                                p.money != Money::Open || p.is_prepared
                            }
                            Outcome::Disputed(dispute) => {
                                matches!(p.money, Money::Open | Money::Failed) || p.dispute == Some(*dispute)
                            }
                            Outcome::Pending => p.money != Money::Open || p.has_outcome,
                            Outcome::Failed { .. } => p.money != Money::Open,
                        }
                    }
                }
            }
            Command::Show(ShowCommand::Cancel(cancel)) => {
                self.against_canceling(cancel, is_staff(request, self), now, &mut reasons);
            }
            Command::Sales(SalesCommand::Refund(refund)) => {
                self.against_refunding(refund, request, &mut reasons)
            }
            Command::Sales(SalesCommand::CancelItems(cancel)) => {
                self.against_canceling_items(cancel, request, &mut reasons)
            }
            Command::Sales(SalesCommand::SettleRefund { refund, failed }) => match self.refunds.get(refund) {
                None => reasons.refusals.push(Refusal::UnknownPayment),
                // Only a completed refund can still change: the customer's bank returns it.
                Some(back) => {
                    reasons.already = match back.status {
                        RefundStatus::Pending => false,
                        RefundStatus::Completed => failed.is_none(),
                        RefundStatus::Failed => true,
                    }
                }
            },
            Command::Sales(SalesCommand::RefundManually(refund)) => {
                self.against_refunding_manually(refund, request, &mut reasons)
            }
            Command::Sales(SalesCommand::ReverseHandout(reversal)) => {
                self.against_reversing(reversal, request, &mut reasons)
            }
            Command::Sales(SalesCommand::ReturnStray { payment, .. }) => {
                reasons.already = self.payments.contains_key(payment) || self.strays.contains(payment);
            }
            Command::Show(ShowCommand::CheckIn(scan)) => self.against_admitting(scan, now, &mut reasons),
            Command::Show(ShowCommand::Exit(scan)) => {
                if let Some(ticket) =
                    self.against_scanning(scan.ticket, &scan.nonce, ScanPurpose::Exit, &mut reasons)
                {
                    if !self.facts.rules.re_entry {
                        let why = Obstacle::NoReEntry;
                        reasons.refusals.push(Refusal::WrongState(why));
                    }
                    if !ticket.is_inside() {
                        reasons.refusals.push(Refusal::WrongState(Obstacle::NotInside));
                    }
                }
            }
            Command::Show(ShowCommand::UndoScan(scan)) => {
                if let Some(ticket) =
                    self.against_scanning(scan.ticket, &scan.nonce, ScanPurpose::Undo, &mut reasons)
                {
                    let mut bookings = self.bookings.values();
                    let booking = bookings.find(|b| b.tickets.iter().any(|t| t.id == scan.ticket));
                    if is_own(request, booking.unwrap().customer) {
                        reasons.refusals.push(Refusal::OwnOrder);
                    }
                    if ticket.doors.is_empty() {
                        reasons.refusals.push(Refusal::WrongState(Obstacle::NotScanned));
                    }
                }
            }
            Command::Show(ShowCommand::ChangeItems { reservation, items }) => {
                self.against_items(*reservation, items, now, &mut reasons)
            }
            Command::Show(ShowCommand::HandOutItems { reservation }) => {
                self.against_handing_out(*reservation, request, &mut reasons)
            }
            Command::Book(_) => unreachable!("`gift_codes.rs` has its model"),
            Command::Store(_) => unreachable!("no show gets it"),
            Command::Show(ShowCommand::ScanGroup(_)) => unreachable!("no story has groups"),
            Command::Day(_) | Command::Part(_) => unreachable!("no story has baskets"),
            Command::Show(ShowCommand::ImportTickets { .. }) => unreachable!("no story has imports"),
            Command::Show(ShowCommand::Reissue(_)) | Command::Show(ShowCommand::Release { .. }) => {
                unreachable!("no story changes an account")
            }
            Command::Show(ShowCommand::LinkAccounts { account, others }) => {
                self.against_linking(*account, others, &mut reasons)
            }
            Command::Show(ShowCommand::Waiting(command)) => self.against_waiting(command, now, &mut reasons),
            Command::Show(ShowCommand::Voucher(command)) => self.against_voucher(*command, now, &mut reasons),
            Command::Show(ShowCommand::KeepForCounter { reservation, .. }) => {
                self.against_keeping(*reservation, is_staff(request, self), now, &mut reasons)
            }
            Command::Show(ShowCommand::Delay { minutes }) => {
                self.against_delaying(*minutes, now, &mut reasons)
            }
            Command::Sales(SalesCommand::ExpireDue) => reasons.already = self.overdue(now).is_empty(),
            Command::Show(ShowCommand::Block { seats, .. }) => {
                if self.canceled {
                    reasons.refusals.push(Refusal::WrongState(Obstacle::ShowCanceled));
                }
                self.against_naming(seats, &mut reasons);
                let of = |statuses: &[SeatStatus]| {
                    self.names
                        .iter()
                        .filter(|name| seats.contains(name) && statuses.contains(&self.seats[*name].status))
                        .cloned()
                        .collect::<Vec<_>>()
                };
                let taken = of(&[SeatStatus::Held, SeatStatus::Sold]);
                reasons.already = of(&[SeatStatus::Free]).is_empty();
                if !taken.is_empty() {
                    reasons.refusals.push(Refusal::SeatsUnavailable(taken));
                }
            }
            Command::Show(ShowCommand::Unblock { seats }) => {
                self.against_naming(seats, &mut reasons);
                let blocked =
                    |name: &String| self.seats.get(name).is_some_and(|s| s.status == SeatStatus::Blocked);
                reasons.already = !seats.iter().any(blocked);
            }
            Command::Show(ShowCommand::ChangeShow(change)) => {
                if self.canceled {
                    reasons.refusals.push(Refusal::WrongState(Obstacle::ShowCanceled));
                }
                if now >= self.begins_at() {
                    reasons.refusals.push(Refusal::WrongState(Obstacle::ShowBegun));
                }
                let terms = self.terms_after(change);
                terms.iter().for_each(|terms| self.against_terms(terms, &mut reasons));
                reasons.already = self.against_the_programme(change, &mut reasons)
                    && change.starts_at.is_none_or(|at| at == self.starts_at)
                    && change.on_sale_at.is_none_or(|at| at == self.on_sale_at)
                    && terms == self.facts.terms
                    && change.prices.as_ref().is_none_or(|prices| *prices == self.facts.prices)
                    && change
                        .max_seats_per_customer
                        .is_none_or(|n| n == self.facts.rules.max_seats_per_customer);
            }
            Command::Show(ShowCommand::CorrectFacts(wanted)) => {
                let same = wanted.title.as_ref() == Some(&self.facts.title)
                    && (self.facts.has_own_runtime || wanted.runtime_min == Some(self.facts.runtime_min))
                    && wanted.time_zone.as_ref().is_none_or(|zone| *zone == self.facts.time_zone);
                reasons.already = same || self.canceled || now >= self.starts_at;
            }
            Command::Show(ShowCommand::ChangeHall(_)) => unreachable!("`halls.rs` has its random test"),
            Command::Show(ShowCommand::MoveSeats(moving)) => {
                self.against_moving(moving, now, &mut reasons);
                let booking = self.bookings.get(&moving.reservation);
                if moving.by_staff && booking.is_some_and(|b| is_own(request, b.customer)) {
                    reasons.refusals.push(Refusal::OwnOrder);
                }
            }
            Command::Show(ShowCommand::RequestConfirmation { reservation, contact }) => {
                self.against_confirming(*reservation, contact.is_some(), &mut reasons);
            }
            Command::Show(ShowCommand::Exchange(_)) => {
                unreachable!("exchanges involve two shows, and have their own random test")
            }
            Command::Show(ShowCommand::RaiseDue { reservation, minimum, .. }) => {
                if self.against_touching(*reservation, now, &mut reasons).is_some() {
                    let due = self.missing(*reservation);
                    reasons.already =
                        due <= 0 || due >= *minimum || due + self.balance(*reservation) < *minimum;
                }
            }
            Command::Show(ShowCommand::CancelShow { .. }) => reasons.already = self.canceled,
            Command::Show(ShowCommand::CancelRest { .. }) => {
                if !self.canceled {
                    reasons.refusals.push(Refusal::WrongState(Obstacle::ShowNotCanceled));
                }
                reasons.already = self.left().is_empty();
            }
        }
        reasons
    }

    fn against_naming(&self, names: &[String], reasons: &mut Reasons) {
        if names.is_empty() {
            reasons.refusals.push(Refusal::NoSeats);
        }
        let unknown: Vec<String> =
            names.iter().filter(|name| !self.seats.contains_key(*name)).cloned().collect();
        if !unknown.is_empty() {
            reasons.refusals.push(Refusal::UnknownSeats(unknown));
        }
    }

    /// Finds the reasons against reserving these seats; those held by `own` count as free. Returns the lines
    /// if all seats exist and have a price.
    fn against_seats(
        &self,
        wanted: &[(String, Option<String>)],
        own: Option<ReservationId>,
        reasons: &mut Reasons,
    ) -> Option<Vec<Line>> {
        let names: Vec<String> = wanted.iter().map(|(name, _)| name.clone()).collect();
        self.against_naming(&names, reasons);
        if names.iter().any(|name| !self.seats.contains_key(name)) {
            return None;
        }
        for (at, name) in names.iter().enumerate() {
            if names[..at].contains(name) {
                reasons.refusals.push(Refusal::DuplicateSeat(name.clone()));
            }
        }
        let taken: Vec<String> = names.iter().filter(|name| !self.can_have(name, own)).cloned().collect();
        if !taken.is_empty() {
            reasons.refusals.push(Refusal::SeatsUnavailable(taken));
        }
        let mut lines = Vec::new();
        for (name, category) in wanted {
            let category = category.clone().unwrap_or_else(|| "adult".into());
            // A seat that stays in its category keeps its price.
            let had = own.and_then(|own| {
                let mut lines = self.bookings[&own].seats.iter();
                lines.find(|line| line.0 == *name && line.1 == category).map(|line| (line.2, line.3))
            });
            match had.or_else(|| Some((self.price(name, &category)?, 0))) {
                Some((price, discount)) => lines.push((name.clone(), category, price, discount)),
                None => {
                    reasons.refusals.push(Refusal::UnknownCategory { seat: name.clone(), category });
                }
            }
        }
        self.against_categories(&lines, own, reasons);
        Some(lines).filter(|lines| lines.len() == wanted.len())
    }

    fn can_have(&self, name: &str, own: Option<ReservationId>) -> bool {
        let seat = &self.seats[name];
        seat.status == SeatStatus::Free
            || (seat.status != SeatStatus::Blocked && own.is_some() && seat.owner == own)
    }

    fn against_company(&self, names: &[String], reasons: &mut Reasons) {
        let accompanied = |name: &String| {
            [-1, 1].iter().any(|step| {
                self.beside(name, *step)
                    .is_some_and(|b| self.kind(&b) == SeatType::Accessible && names.contains(&b))
            })
        };
        let alone: Vec<String> = names
            .iter()
            .filter(|name| self.kind(name) == SeatType::Companion && !accompanied(name))
            .cloned()
            .collect();
        if !alone.is_empty() {
            reasons.refusals.push(Refusal::CompanionAlone(alone));
        }
    }

    /// Reads each row from left to right as it would be after the command. A gap is one free seat between two that are
    /// not free, of which at least one is newly taken. It is allowed if all others of its run were taken.
    fn against_gaps(&self, names: &[String], own: Option<ReservationId>, reasons: &mut Reasons) {
        if !self.facts.rules.single_gap_rule {
            return;
        }
        let after = |name: &String| self.can_have(name, own) && !names.contains(name);
        let mut gaps = Vec::new();
        for name in self.names.iter().filter(|name| after(name)) {
            let (Some(left), Some(right)) = (self.beside(name, -1), self.beside(name, 1)) else { continue };
            let newly = names.contains(&left) || names.contains(&right);
            if after(&left) || after(&right) || !newly {
                continue;
            }
            let mut run = vec![name.clone()];
            for step in [-1, 1] {
                let mut at = name.clone();
                while let Some(next) = self.beside(&at, step).filter(|next| self.can_have(next, own)) {
                    run.push(next.clone());
                    at = next;
                }
            }
            if run.iter().filter(|seat| names.contains(seat)).count() + 1 < run.len() {
                gaps.push(name.clone());
            }
        }
        if !gaps.is_empty() {
            reasons.waivable.push((Rule::SingleSeatGap, Refusal::SingleSeatGap(gaps)));
        }
    }

    fn against_the_count(
        &self,
        customer: Option<UserId>,
        origin: Option<Origin>,
        more: usize,
        reasons: &mut Reasons,
    ) {
        let Some(limit) = self.facts.rules.max_seats_per_customer else {
            let unpaid = self.of_customer(customer).into_iter().filter(|b| b.tickets.is_empty());
            // Half of the stories' hall.
            if customer.is_some() && unpaid.map(|b| b.seats.len()).sum::<usize>() + more > 10 {
                reasons.waivable.push((Rule::SeatLimit, Refusal::SeatLimit { limit: 10 }));
            }
            return;
        };
        let had: usize = self.of_customer(customer).iter().map(|b| b.seats.len()).sum();
        if had + more > limit as usize {
            reasons.waivable.push((Rule::SeatLimit, Refusal::SeatLimit { limit }));
        }
        let at_address = self.bookings.values().filter(|b| origin.is_some() && b.origin == origin);
        let there: usize = at_address.map(|b| b.seats.len()).sum();
        if customer.is_some() && origin.is_some() && there + more > 10 * limit as usize {
            reasons.waivable.push((Rule::AddressLimit, Refusal::AddressLimit { limit: 10 * limit }));
        }
    }

    fn held_since(&self, customer: Option<UserId>, now: Timestamp) -> Option<Timestamp> {
        let mut since = None;
        for (id, b) in &self.bookings {
            let same = customer.is_some() && b.customer == customer;
            let settled = self.payments_of(*id).into_iter().filter_map(|(_, p)| p.settled_at).max();
            let until = settled.map_or(b.expires_at, |at| at.max(b.expires_at));
            let is_hold = !b.is_kept && !self.list.offers.contains_key(id);
            if same && is_hold && b.tickets.is_empty() && now < until + self.hold() {
                since = Some(since.map_or(b.since, |at: Timestamp| at.min(b.since)));
            }
        }
        since
    }

    fn against_reserving(&self, reserve: &Reserve, by_staff: bool, now: Timestamp, reasons: &mut Reasons) {
        self.against_the_time(
            if by_staff { SalesChannel::Counter } else { channel_of(reserve) },
            now,
            reasons,
        );
        let count = match &reserve.selection {
            SeatSelection::Seats(wanted) => {
                if self.against_seats(wanted, None, reasons).is_some() {
                    let names: Vec<String> = wanted.iter().map(|(name, _)| name.clone()).collect();
                    self.against_company(&names, reasons);
                    self.against_gaps(&names, None, reasons);
                    self.against_turns(&names, reserve.origin, now, reasons);
                }
                wanted.len()
            }
            SeatSelection::Party { .. } => unreachable!("no story has a party"),
            SeatSelection::Best { count, kind, .. } => {
                let open = self.open(*kind);
                if *count == 0 {
                    reasons.refusals.push(Refusal::NoSeats);
                }
                if open.len() < *count {
                    reasons.refusals.push(Refusal::NotEnoughSeats { free: open.len() });
                } else if self.permitted(&open, reserve.origin, by_staff, now).len() < *count {
                    let until = self.names.iter().filter_map(|name| self.barred(name, reserve.origin, now));
                    let until = until.max().unwrap();
                    reasons.refusals.push(Refusal::HoldLimit { until, seats: Vec::new() });
                }
                *count
            }
        };
        self.against_the_count(reserve.customer, reserve.origin, count, reasons);
        self.against_holding(reserve.customer, reserve.origin, count, now, reasons);
        if let Some(since) = self.held_since(reserve.customer, now)
            && now >= since + self.hold() * 2
        {
            let refusal = Refusal::HoldLimit { until: now + self.hold(), seats: Vec::new() };
            reasons.waivable.push((Rule::HoldLimit, refusal));
        }
    }

    /// The seats of `open` that the search for the best seats may choose.
    fn permitted(
        &self,
        open: &[String],
        origin: Option<Origin>,
        by_staff: bool,
        now: Timestamp,
    ) -> Vec<String> {
        let permitted = |name: &&String| by_staff || self.barred(name, origin, now).is_none();
        open.iter().filter(permitted).cloned().collect()
    }

    /// The seats that a request for the best seats may get.
    fn open(&self, kind: Option<SeatType>) -> Vec<String> {
        let kind = kind.unwrap_or(SeatType::Standard);
        let open = |name: &&String| {
            self.can_have(name, None) && self.kind(name) == kind && self.price(name, "adult").is_some()
        };
        self.names.iter().filter(open).cloned().collect()
    }

    /// Finds the reasons against paying for a reservation or changing it. `None` if it does not exist or has ended.
    fn against_touching(&self, id: ReservationId, now: Timestamp, reasons: &mut Reasons) -> Option<&Booking> {
        let Some(booking) = self.bookings.get(&id) else {
            reasons.refusals.push(Refusal::UnknownReservation);
            return None;
        };
        let over = match booking.status {
            ReservationStatus::Reserved => None,
            ReservationStatus::Expired => Some(Refusal::ReservationExpired),
            ReservationStatus::Paid => Some(Refusal::WrongState(Obstacle::Paid)),
            ReservationStatus::Canceled => Some(Refusal::WrongState(Obstacle::Canceled)),
            ReservationStatus::Refunded => Some(Refusal::WrongState(Obstacle::Refunded)),
        };
        if let Some(over) = over {
            reasons.refusals.push(over);
            return None;
        }
        match self.open_payment(id) {
            Some(payment) => reasons.refusals.push(Refusal::PaymentUnderWay(payment)),
            None if now >= booking.expires_at => reasons.refusals.push(Refusal::ReservationExpired),
            None => {}
        }
        Some(booking)
    }

    fn against_changing(&self, change: &ChangeSeats, by_staff: bool, now: Timestamp, reasons: &mut Reasons) {
        let Some(booking) = self.against_touching(change.reservation, now, reasons) else { return };
        self.against_the_time(
            if by_staff { SalesChannel::Counter } else { booking.extras.channel },
            now,
            reasons,
        );
        let own = Some(change.reservation);
        let Some(lines) = self.against_seats(&change.seats, own, reasons) else { return };
        if lines == booking.seats {
            reasons.already = true;
            return;
        }
        let names: Vec<String> = change.seats.iter().map(|(name, _)| name.clone()).collect();
        self.against_company(&names, reasons);
        self.against_gaps(&names, own, reasons);
        self.against_turns(&names, booking.origin, now, reasons);
        if let Some(&offered) = self.list.offers.get(&change.reservation).filter(|n| lines.len() > **n) {
            reasons.refusals.push(Refusal::SeatLimit { limit: offered as u32 });
        }
        if lines.len() > booking.seats.len() {
            let more = lines.len() - booking.seats.len();
            if booking.is_kept {
                self.against_the_quota(booking, more, by_staff, reasons);
            }
            self.against_the_count(booking.customer, booking.origin, more, reasons);
            self.against_holding(booking.customer, booking.origin, more, now, reasons);
        }
    }

    fn against_confirming(&self, id: ReservationId, has_new_contact: bool, reasons: &mut Reasons) {
        let Some(booking) = self.bookings.get(&id) else {
            return reasons.refusals.push(Refusal::UnknownReservation);
        };
        match booking.status {
            ReservationStatus::Reserved if !has_new_contact => {
                let why = Obstacle::NoConfirmationYet;
                reasons.refusals.push(Refusal::WrongState(why));
            }
            ReservationStatus::Reserved | ReservationStatus::Paid => {}
            ended => reasons.refusals.push(over(ended)),
        }
        if booking.customer.is_none() && booking.contact.is_none() && !has_new_contact {
            reasons.refusals.push(Refusal::WrongState(Obstacle::NoAddress));
        }
    }

    fn against_moving(&self, moving: &MoveSeats, now: Timestamp, reasons: &mut Reasons) {
        if self.canceled {
            reasons.refusals.push(Refusal::WrongState(Obstacle::ShowCanceled));
        }
        let Some(booking) = self.bookings.get(&moving.reservation) else {
            return reasons.refusals.push(Refusal::UnknownReservation);
        };
        match booking.status {
            ReservationStatus::Paid => {}
            ReservationStatus::Reserved => {
                let why = Obstacle::NoTicketsToMove;
                return reasons.refusals.push(Refusal::WrongState(why));
            }
            ended => return reasons.refusals.push(over(ended)),
        }
        if !moving.by_staff {
            self.against_moving_as_customer(moving, now, reasons);
        }
        let (old, new): (Vec<String>, Vec<String>) = moving.moves.iter().cloned().unzip();
        if old.is_empty() {
            return reasons.refusals.push(Refusal::NoSeats);
        }
        for names in [&old, &new] {
            for (_, name) in names.iter().enumerate().filter(|(at, name)| names[..*at].contains(name)) {
                reasons.refusals.push(Refusal::DuplicateSeat(name.clone()));
            }
        }
        let holds = |name: &&String| booking.seats.iter().any(|line| line.0 == **name);
        let not_held: Vec<String> = old.iter().filter(|name| !holds(name)).cloned().collect();
        let unknown: Vec<String> =
            new.iter().filter(|name| !self.seats.contains_key(*name)).cloned().collect();
        let is_known = unknown.is_empty();
        for names in [not_held, unknown].into_iter().filter(|names| !names.is_empty()) {
            reasons.refusals.push(Refusal::UnknownSeats(names));
        }
        if !is_known {
            return;
        }
        let taken: Vec<String> = new.iter().filter(|name| !self.can_have(name, None)).cloned().collect();
        if !taken.is_empty() {
            reasons.refusals.push(Refusal::SeatsUnavailable(taken));
        }
        let kept = booking.seats.iter().map(|line| &line.0).filter(|name| !old.contains(name));
        let after: Vec<String> = kept.chain(&new).cloned().collect();
        self.against_company(&after, reasons);
        if !moving.by_staff {
            self.against_gaps(&after, Some(moving.reservation), reasons);
        }
    }

    fn against_moving_as_customer(&self, moving: &MoveSeats, now: Timestamp, reasons: &mut Reasons) {
        self.against_the_time(SalesChannel::Online, now, reasons);
        let booking = &self.bookings[&moving.reservation];
        let mut refuse = |why| reasons.refusals.push(Refusal::WrongState(why));
        if now + SignedDuration::from_mins(60) > self.starts_at {
            refuse(Obstacle::ShowBeginsSoon);
        }
        if booking.tickets.iter().any(|ticket| !ticket.doors.is_empty()) {
            refuse(Obstacle::TicketUsed);
        }
        for (_, paying) in self.payments_of(moving.reservation) {
            if paying.dispute.is_some_and(|dispute| dispute.status != DisputeStatus::Won) {
                refuse(Obstacle::Disputed);
            }
        }
        if booking.times_moved > 2 {
            refuse(Obstacle::ChangedTooOften);
        }
        for (from, to) in moving.moves.iter().filter(|(_, to)| self.seats.contains_key(to)) {
            let Some(line) = booking.seats.iter().find(|line| line.0 == *from) else { continue };
            let prices = self.price(from, &line.1).zip(self.price(to, &line.1));
            if prices.is_none_or(|(old, new)| old != new) {
                refuse(Obstacle::OtherPrice);
            }
        }
    }

    /// Gives a paid reservation its new seats and tickets.
    fn moves(&mut self, moving: &MoveSeats, events: &[Event], now: Timestamp) -> Result<(), String> {
        let [Event::SeatsMoved { moves, .. }, rest @ ..] = events else { return Err(format!("{events:?}")) };
        let blocks_old = moving.by_staff && moving.blocks_old;
        if rest.len() != usize::from(blocks_old) || moves.len() != moving.moves.len() {
            return Err(format!("{events:?} for {moving:?}"));
        }
        self.booking(moving.reservation).times_moved += 1;
        for ((from, to), moved) in moving.moves.iter().zip(moves) {
            let status = if blocks_old { SeatStatus::Blocked } else { SeatStatus::Free };
            self.seats.insert(from.clone(), SeatNow { status, owner: None });
            let owner = Some(moving.reservation);
            self.seats.insert(to.clone(), SeatNow { status: SeatStatus::Sold, owner });
            self.turns.remove(to);
            if self.ticket(moved.ticket).is_some() {
                return Err(format!("{} is issued twice", moved.ticket));
            }
            self.moves_voucher(from, to);
            let booking = self.booking(moving.reservation);
            let sold = booking.lines.iter_mut().flat_map(|lines| &mut lines.all);
            sold.filter(|line| line.seat.as_ref() == Some(from))
                .for_each(|line| line.seat = Some(to.clone()));
            booking.seats.iter_mut().filter(|line| line.0 == *from).for_each(|line| line.0.clone_from(to));
            let open = |t: &&mut Pass| {
                t.seat == *from && matches!(t.status, TicketStatus::Valid | TicketStatus::Admitted)
            };
            let old = booking.tickets.iter_mut().find(open).ok_or("no ticket for a sold seat")?;
            if old.id != moved.void {
                return Err(format!("{} is replaced instead of {}", moved.void, old.id));
            }
            let new = Pass {
                id: moved.ticket,
                seat: to.clone(),
                status: old.status,
                issued_at: now,
                admitted: old.admitted,
                doors: std::mem::take(&mut old.doors),
            };
            old.status = TicketStatus::Canceled;
            booking.tickets.push(new);
        }
        Ok(())
    }

    fn ticket(&self, id: TicketId) -> Option<&Pass> {
        self.bookings.values().flat_map(|b| &b.tickets).find(|ticket| ticket.id == id)
    }

    /// Finds the reasons against a scan of any purpose. Returns the ticket if it exists and the nonce is new.
    fn against_scanning(
        &self,
        id: TicketId,
        nonce: &str,
        purpose: ScanPurpose,
        reasons: &mut Reasons,
    ) -> Option<&Pass> {
        let Some(ticket) = self.ticket(id) else {
            reasons.refusals.push(Refusal::UnknownTicket);
            return None;
        };
        match self.nonces.get(nonce) {
            Some(of) if *of == (id, purpose) => reasons.already = true,
            Some(_) => reasons.refusals.push(Refusal::NonceReused),
            None => return Some(ticket),
        }
        None
    }

    fn against_admitting(&self, scan: &CheckIn, now: Timestamp, reasons: &mut Reasons) {
        let ticket = self.against_scanning(scan.ticket, &scan.nonce, ScanPurpose::Entry, reasons);
        let Some(ticket) = ticket.filter(|_| !scan.force) else { return };
        match ticket.status {
            TicketStatus::Valid => {}
            TicketStatus::Admitted if !ticket.is_inside() => {}
            TicketStatus::Admitted => {
                let (at, recorded_at, by) = ticket.admitted.unwrap_or((now, now, None));
                reasons.refusals.push(Refusal::AlreadyAdmitted { at, recorded_at, by });
            }
            TicketStatus::Canceled => reasons.refusals.push(Refusal::TicketCanceled),
            TicketStatus::Refunded => reasons.refusals.push(Refusal::TicketRefunded),
        }
    }

    fn overdue(&self, now: Timestamp) -> Vec<ReservationId> {
        let over = |(id, b): &(&ReservationId, &Booking)| {
            b.status == ReservationStatus::Reserved
                && self.open_payment(**id).is_none()
                && b.expires_at <= now
        };
        self.bookings.iter().filter(over).map(|(id, _)| *id).collect()
    }

    /// The reservations of a canceled show that can be canceled now.
    fn left(&self) -> Vec<ReservationId> {
        let left = |(id, b): &(&ReservationId, &Booking)| {
            let is_live = matches!(b.status, ReservationStatus::Reserved | ReservationStatus::Paid);
            (is_live || !self.fees_to_return(**id).is_empty()) && self.open_payment(**id).is_none()
        };
        self.bookings.iter().filter(left).map(|(id, _)| *id).collect()
    }

    /// Checks a decision, and applies its effects to the model.
    pub fn judge(
        &mut self,
        request: &CommandRequest,
        decision: &Decision,
        reasons: &Reasons,
        now: Timestamp,
    ) -> Result<(), String> {
        let waives = matches!(
            request.command,
            Command::Show(ShowCommand::Reserve(_)) | Command::Show(ShowCommand::ChangeSeats(_))
        );
        let by_staff = waives && is_staff(request, self);
        let mut against = reasons.refusals.clone();
        if !by_staff && !reasons.already {
            against.extend(reasons.waivable.iter().map(|(_, refusal)| refusal.clone()));
        }
        match decision {
            Decision::Refuse(refusal) if against.contains(refusal) => Ok(()),
            Decision::Refuse(Refusal::CompanionAlone(alone))
                if self.wants_best_companions(request, alone) =>
            {
                Ok(())
            }
            Decision::Refuse(refusal) => Err(format!("{refusal:?} is none of {against:?}")),
            _ if !against.is_empty() => Err(format!("{decision:?} in spite of {against:?}")),
            Decision::Repeat { seq, index } => {
                let used = request.key.and_then(|key| self.keys.get(&key.id));
                match used {
                    Some((_, at, _)) if reasons.already && (at, index) == (seq, &0) => Ok(()),
                    _ => Err(format!("{decision:?} of {used:?}")),
                }
            }
            Decision::Already if reasons.already => Ok(()),
            Decision::Already => Err("nothing, where something was to be done".into()),
            Decision::Do(_) if reasons.already => Err(format!("{decision:?}, though it is so already")),
            Decision::Do(events) => {
                let waived: Vec<Rule> = ORDER
                    .into_iter()
                    .filter(|rule| reasons.waivable.iter().any(|(waived, _)| waived == rule))
                    .collect();
                self.entries += 1;
                if let Some(key) = request.key {
                    self.keys.insert(key.id, (key.body, self.entries, now));
                }
                self.take_effect(request, events, waived, now)?;
                self.owes_cash(request);
                self.returns_vouchers(request);
                Ok(())
            }
        }
    }

    fn wants_best_companions(&self, request: &CommandRequest, alone: &[String]) -> bool {
        let open = self.open(Some(SeatType::Companion));
        matches!(&request.command, Command::Show(ShowCommand::Reserve(Reserve {
            selection: SeatSelection::Best { count, kind: Some(SeatType::Companion), .. }, ..
        })) if *count == alone.len())
            && alone.iter().all(|name| open.contains(name))
    }

    fn take_effect(
        &mut self,
        request: &CommandRequest,
        events: &[Event],
        waived: Vec<Rule>,
        now: Timestamp,
    ) -> Result<(), String> {
        match &request.command {
            Command::Show(ShowCommand::Reserve(reserve)) => {
                let lines = match &reserve.selection {
                    SeatSelection::Seats(wanted) => {
                        self.against_seats(wanted, None, &mut Reasons::default()).ok_or("no lines")?
                    }
                    SeatSelection::Party { .. } => unreachable!("no story has a party"),
                    SeatSelection::Best { count, kind, .. } => {
                        let open = self.open(*kind);
                        let open = self.permitted(&open, reserve.origin, is_staff(request, self), now);
                        self.given(events, *count, &open)?
                    }
                };
                let since = self.held_since(reserve.customer, now).unwrap_or(now);
                self.hold_seats(reserve.id, &lines, reserve.origin, now);
                let booking = Booking {
                    customer: reserve.customer,
                    contact: reserve.contact.clone(),
                    origin: reserve.origin,
                    seats: lines,
                    lost: Vec::new(),
                    status: ReservationStatus::Reserved,
                    expires_at: now + self.hold(),
                    is_kept: false,
                    since,
                    waived,
                    tickets: Vec::new(),
                    times_moved: 0,
                    extras: Extras::new(&self.facts, reserve),
                    lines: None,
                    former_start: None,
                    partner: request.by.filter(|_| channel_of(reserve) == SalesChannel::Partner),
                };
                self.bookings.insert(reserve.id, booking);
            }
            Command::Show(ShowCommand::ChangeSeats(change)) => {
                let own = Some(change.reservation);
                let lines = self.against_seats(&change.seats, own, &mut Reasons::default());
                let mut lines = lines.ok_or("no lines")?;
                self.reseats_vouchers(change.reservation, &mut lines);
                let (old, origin) = {
                    let booking = self.booking(change.reservation);
                    (booking.seats.clone(), booking.origin)
                };
                self.release_seats(&old, now);
                self.hold_seats(change.reservation, &lines, origin, now);
                let booking = self.booking(change.reservation);
                booking.seats = lines;
                booking.waived.extend(waived);
            }
            Command::Sales(SalesCommand::StartPayment(start)) => {
                let amount = self.amount_of(start);
                let at_once = start.method == Method::Cash || amount == 0;
                let of = start.reservation;
                let paying = Paying {
                    of,
                    amount,
                    money: Money::Open,
                    has_outcome: false,
                    dispute: None,
                    is_prepared: false,
                    is_declined: false,
                    started_at: now,
                    settled_at: None,
                    is_cash: start.method == Method::Cash,
                    taken_by: request.by,
                    owed: 0,
                    given: Vec::new(),
                };
                self.payments.insert(start.id, paying);
                if at_once {
                    self.paid(start.id, events, now)?;
                }
            }
            Command::Sales(SalesCommand::SettlePayment { payment, outcome, refund, .. }) => {
                self.settled(*payment, outcome, *refund, events, now)?;
            }
            Command::Show(ShowCommand::Cancel(cancel)) => {
                self.cancels(cancel, is_staff(request, self), events, now)?
            }
            Command::Sales(SalesCommand::CancelItems(cancel)) => self.cancels_items(cancel, events)?,
            Command::Sales(SalesCommand::Refund(refund)) => self.refunds(refund, events, now)?,
            Command::Sales(SalesCommand::SettleRefund { refund, failed: Some(_) }) => self.fails(*refund),
            Command::Sales(SalesCommand::SettleRefund { refund, failed: None }) => {
                self.refunds.get_mut(refund).ok_or("no refund")?.status = RefundStatus::Completed;
            }
            Command::Sales(SalesCommand::RefundManually(refund)) => self.refunds_manually(refund),
            Command::Sales(SalesCommand::ReverseHandout(reversal)) => self.reverses(reversal.payment),
            Command::Sales(SalesCommand::ReturnStray { payment, .. }) => {
                self.strays.insert(*payment);
            }
            Command::Show(ShowCommand::CheckIn(scan)) => {
                let ticket = self.scanned(scan.ticket, &scan.nonce, ScanPurpose::Entry);
                let possible = scan.at.filter(|at| *at >= ticket.issued_at && *at <= now);
                ticket.admitted.get_or_insert((possible.unwrap_or(now), now, request.by));
                if ticket.status == TicketStatus::Valid {
                    ticket.status = TicketStatus::Admitted;
                }
                if !ticket.is_inside() {
                    ticket.doors.push(true);
                }
            }
            Command::Show(ShowCommand::Exit(scan)) => {
                self.scanned(scan.ticket, &scan.nonce, ScanPurpose::Exit).doors.push(false);
            }
            Command::Show(ShowCommand::UndoScan(scan)) => {
                let ticket = self.scanned(scan.ticket, &scan.nonce, ScanPurpose::Undo);
                ticket.doors.pop();
                if ticket.doors.is_empty() {
                    ticket.admitted = None;
                    if ticket.status == TicketStatus::Admitted {
                        ticket.status = TicketStatus::Valid;
                    }
                }
            }
            Command::Show(ShowCommand::ChangeItems { reservation, items }) => {
                self.booking(*reservation).extras.items.clone_from(items)
            }
            Command::Show(ShowCommand::HandOutItems { reservation }) => {
                self.booking(*reservation).extras.is_handed_out = true
            }
            Command::Book(_) => unreachable!("`gift_codes.rs` has its model"),
            Command::Store(_) => unreachable!("no show gets it"),
            Command::Show(ShowCommand::ScanGroup(_)) => unreachable!("no story has groups"),
            Command::Day(_) | Command::Part(_) => unreachable!("no story has baskets"),
            Command::Show(ShowCommand::ImportTickets { .. }) => unreachable!("no story has imports"),
            Command::Show(ShowCommand::Reissue(_)) | Command::Show(ShowCommand::Release { .. }) => {
                unreachable!("no story changes an account")
            }
            Command::Show(ShowCommand::LinkAccounts { account, others }) => self.links(*account, others),
            Command::Show(ShowCommand::Waiting(command)) => self.waits(command),
            Command::Show(ShowCommand::Voucher(command)) => self.uses_voucher(*command, now),
            Command::Show(ShowCommand::KeepForCounter { reservation, .. }) => self.keeps(*reservation),
            Command::Show(ShowCommand::Delay { minutes }) => self.begins(self.starts_at, *minutes, now),
            Command::Sales(SalesCommand::ExpireDue) => {
                for id in self.overdue(now) {
                    self.refunds_to(id, self.balance(id), events)?;
                    let booking = self.booking(id);
                    booking.status = ReservationStatus::Expired;
                    let lines = std::mem::take(&mut booking.seats);
                    booking.lost.extend(lines.clone());
                    self.release_seats(&lines, now);
                }
            }
            Command::Show(ShowCommand::Block { seats, .. }) => {
                let free: BTreeSet<&String> =
                    seats.iter().filter(|name| self.seats[*name].status == SeatStatus::Free).collect();
                for name in free {
                    self.seats.insert(name.clone(), SeatNow { status: SeatStatus::Blocked, owner: None });
                }
            }
            Command::Show(ShowCommand::Unblock { seats }) => {
                let blocked = |name: &&String| self.seats[*name].status == SeatStatus::Blocked;
                let blocked: Vec<String> = seats.iter().filter(blocked).cloned().collect();
                for name in blocked {
                    self.seats.insert(name, SeatNow { status: SeatStatus::Free, owner: None });
                }
            }
            Command::Show(ShowCommand::ChangeShow(change)) => {
                if let Some(at) = change.starts_at.filter(|at| *at != self.starts_at) {
                    self.changes_the_time();
                    self.begins(at, 0, now);
                }
                self.on_sale_at = change.on_sale_at.unwrap_or(self.on_sale_at);
                self.facts = self.programme_after(change);
                self.facts.terms = self.terms_after(change);
                if let Some(prices) = &change.prices {
                    self.facts.prices.clone_from(prices);
                }
                let limit = &mut self.facts.rules.max_seats_per_customer;
                *limit = change.max_seats_per_customer.unwrap_or(*limit);
            }
            Command::Show(ShowCommand::CorrectFacts(wanted)) => {
                self.facts.title = wanted.title.clone().ok_or("no title")?;
                if !self.facts.has_own_runtime {
                    self.facts.runtime_min = wanted.runtime_min.ok_or("no runtime")?;
                }
                if let Some(zone) = wanted.time_zone.clone().filter(|zone| *zone != self.facts.time_zone) {
                    self.changes_the_time();
                    self.facts.time_zone = zone;
                }
            }
            Command::Show(ShowCommand::ChangeHall(_)) => unreachable!("`halls.rs` has its random test"),
            Command::Show(ShowCommand::MoveSeats(moving)) => self.moves(moving, events, now)?,
            Command::Show(ShowCommand::RequestConfirmation { reservation, contact }) => {
                if let Some(contact) = contact {
                    self.booking(*reservation).contact = Some(contact.clone());
                }
            }
            Command::Show(ShowCommand::Exchange(_)) => {
                unreachable!("exchanges involve two shows, and have their own random test")
            }
            Command::Show(ShowCommand::CancelShow { .. }) => {
                (self.canceled, self.returns_kept) = (true, self.version >= MONEY)
            }
            Command::Show(ShowCommand::RaiseDue { reservation, minimum, .. }) => {
                self.refunds_to(*reservation, minimum - self.missing(*reservation), events)?;
            }
            Command::Show(ShowCommand::CancelRest { limit, .. }) => {
                self.cancels_the_rest(*limit, events, now)?
            }
        }
        Ok(())
    }

    fn booking(&mut self, id: ReservationId) -> &mut Booking {
        self.bookings.get_mut(&id).unwrap()
    }

    fn hold_seats(&mut self, id: ReservationId, lines: &[Line], origin: Option<Origin>, now: Timestamp) {
        for (name, ..) in lines {
            self.seats.insert(name.clone(), SeatNow { status: SeatStatus::Held, owner: Some(id) });
            self.turns.entry(name.clone()).or_default().push(Turn { origin, from: now, to: None });
        }
    }

    fn release_seats(&mut self, lines: &[Line], now: Timestamp) {
        for (name, ..) in lines {
            self.seats.insert(name.clone(), SeatNow { status: SeatStatus::Free, owner: None });
            if let Some(turn) = self.turns.get_mut(name).and_then(|turns| turns.last_mut()) {
                turn.to = Some(now);
            }
        }
    }

    /// Remembers the nonce of a scan, and returns the ticket.
    fn scanned(&mut self, id: TicketId, nonce: &str, purpose: ScanPurpose) -> &mut Pass {
        self.nonces.insert(nonce.to_owned(), (id, purpose));
        self.bookings.values_mut().flat_map(|b| &mut b.tickets).find(|ticket| ticket.id == id).unwrap()
    }

    /// Checks the seats that the core chose: the requested number, all available, and side by side if a row
    /// has enough room.
    fn given(&self, events: &[Event], count: usize, open: &[String]) -> Result<Vec<Line>, String> {
        let [Event::Reserved { seats, .. }] = events else { return Err(format!("{events:?}")) };
        let names: Vec<String> = seats.iter().map(|line| self.names[line.seat as usize].clone()).collect();
        let distinct: BTreeSet<&String> = names.iter().collect();
        if distinct.len() != count || names.len() != count || !names.iter().all(|name| open.contains(name)) {
            return Err(format!("{names:?} are not {count} of {open:?}"));
        }
        let from = |first: &String| {
            let mut run = vec![first.clone()];
            while run.len() < count
                && let Some(next) = self.beside(run.last().unwrap(), 1).filter(|next| open.contains(next))
            {
                run.push(next);
            }
            run
        };
        let room = open.iter().any(|first| from(first).len() == count);
        if room && from(&names[0]) != names {
            return Err(format!("{names:?} are not side by side, though there is room in {open:?}"));
        }
        let line =
            |name: String| self.price(&name, "adult").map(|price| (name, "adult".to_owned(), price, 0));
        names.into_iter().map(line).collect::<Option<_>>().ok_or("a seat without a price".into())
    }

    fn paid(&mut self, id: PaymentId, events: &[Event], now: Timestamp) -> Result<(), String> {
        let paying = self.payments.get_mut(&id).unwrap();
        paying.money = Money::Taken;
        paying.settled_at = Some(now);
        let of = paying.of;
        if self.missing(of) > 0 {
            return Ok(());
        }
        self.refunds_to(of, -self.missing(of), events)?;
        let issued = events.iter().find_map(|event| match event {
            Event::PaymentCompleted { payment, tickets } if *payment == id => Some(tickets.clone()),
            _ => None,
        });
        let issued = issued.ok_or_else(|| format!("no tickets in {events:?}"))?;
        let distinct: BTreeSet<&TicketId> = issued.iter().collect();
        if distinct.len() != issued.len() || issued.iter().any(|id| self.ticket(*id).is_some()) {
            return Err(format!("a ticket's id is used twice: {issued:?}"));
        }
        let booking = self.booking(of);
        if issued.len() != booking.seats.len() {
            return Err(format!("{} tickets for {} seats", issued.len(), booking.seats.len()));
        }
        booking.status = ReservationStatus::Paid;
        let pass = |(id, line): (TicketId, &Line)| Pass {
            id,
            seat: line.0.clone(),
            status: TicketStatus::Valid,
            issued_at: now,
            admitted: None,
            doors: Vec::new(),
        };
        booking.tickets = issued.into_iter().zip(&booking.seats).map(pass).collect();
        let lines = booking.seats.clone();
        for (name, ..) in lines {
            self.turns.remove(&name);
            self.seats.insert(name, SeatNow { status: SeatStatus::Sold, owner: Some(of) });
        }
        self.booking(of).lines = Some(self.lines(of));
        Ok(())
    }

    fn settled(
        &mut self,
        id: PaymentId,
        outcome: &Outcome,
        refund: RefundId,
        events: &[Event],
        now: Timestamp,
    ) -> Result<(), String> {
        let (of, amount, before) = {
            let p = &self.payments[&id];
            (p.of, p.amount, p.money)
        };
        match outcome {
            Outcome::Disputed(dispute) => self.payments.get_mut(&id).unwrap().dispute = Some(*dispute),
            Outcome::Pending => self.payments.get_mut(&id).unwrap().has_outcome = true,
            Outcome::Prepared { .. } => self.payments.get_mut(&id).unwrap().is_prepared = true,
            Outcome::NotPrepared { .. } | Outcome::Failed { .. } => {
                let paying = self.payments.get_mut(&id).unwrap();
                paying.money = Money::Failed;
                paying.is_declined = matches!(outcome, Outcome::Failed { declined: true, .. });
                paying.has_outcome = true;
                paying.settled_at = Some(now);
            }
            Outcome::Completed => {
                self.payments.get_mut(&id).unwrap().has_outcome = true;
                let others = self.payments_of(of);
                let alone = others.iter().all(|(other, p)| *other == id || p.money != Money::Open);
                let booking = &self.bookings[&of];
                let free = |line: &Line| self.seats[&line.0].status == SeatStatus::Free;
                let to_come = !self.canceled && now < self.starts_at;
                if alone
                    && booking.status == ReservationStatus::Reserved
                    && (before == Money::Open || self.missing(of) == amount)
                {
                    self.paid(id, events, now)?;
                } else if alone
                    && before == Money::Failed
                    && booking.status == ReservationStatus::Expired
                    && booking.total() == amount
                    && to_come
                    && booking.lost.iter().all(|line| free(line) && line.3 == 0)
                {
                    let lines = std::mem::take(&mut self.booking(of).lost);
                    self.booking(of).seats = lines;
                    self.paid(id, events, now)?;
                } else {
                    let paying = self.payments.get_mut(&id).unwrap();
                    paying.money = Money::Unclaimed;
                    paying.settled_at = Some(now);
                    self.gives_back(refund, id, amount);
                }
            }
        }
        Ok(())
    }

    fn gives_back(&mut self, id: RefundId, payment: PaymentId, amount: i64) {
        if amount > 0 {
            if self.payments[&payment].is_cash {
                let given = Given { amount, coins: Some(self.coins_for(payment, amount)), refund: Some(id) };
                self.payments.get_mut(&payment).unwrap().given.push(given);
            }
            self.started.push(id);
            self.refunds.insert(id, Back { payment, amount, status: RefundStatus::Pending });
        }
    }
}

/// Whether the order belongs to the caller.
fn is_own(request: &CommandRequest, customer: Option<UserId>) -> bool {
    customer.is_some() && customer == request.by
}

/// Whether the caller has the rights of staff, and the order belongs to someone else.
fn is_staff(request: &CommandRequest, model: &Slow) -> bool {
    let customer = |id: &ReservationId| model.bookings.get(id).and_then(|b| b.customer);
    match &request.command {
        Command::Show(ShowCommand::Reserve(reserve)) => {
            reserve.by_staff && !is_own(request, reserve.customer)
        }
        Command::Show(ShowCommand::ChangeSeats(change)) => {
            change.by_staff && !is_own(request, customer(&change.reservation))
        }
        Command::Show(ShowCommand::KeepForCounter { reservation, by_staff, .. }) => {
            *by_staff && !is_own(request, customer(reservation))
        }
        Command::Show(ShowCommand::Cancel(cancel)) => {
            cancel.by_staff && !is_own(request, customer(&cancel.reservation))
        }
        _ => false,
    }
}

/// Why nothing can be changed in a reservation with this status.
fn over(status: ReservationStatus) -> Refusal {
    match status {
        ReservationStatus::Expired => Refusal::ReservationExpired,
        ReservationStatus::Refunded => Refusal::WrongState(Obstacle::Refunded),
        _ => Refusal::WrongState(Obstacle::Canceled),
    }
}

/// The order in which the core lists waived rules.
const ORDER: [Rule; 4] = [Rule::SeatLimit, Rule::AddressLimit, Rule::HoldLimit, Rule::SingleSeatGap];
