//! Decides commands against the present state: events, or a refusal with its reason.

use std::collections::BTreeSet;

use common::{PaymentId, RefundId, ReservationId, TicketId, UserId};
use jiff::{SignedDuration, Timestamp};

use super::balance::{lapse, refund_ids, spread, with_refunds};
use super::best::{best_seats_except, free_of};
use super::command::{
    Cancel, ChangeSeats, CheckIn, Command, CommandRequest, Decision, Exit, ManualRefund, NewRefund, Outcome,
    Refusal, Reserve, SeatSelection, StartPayment, UndoScan,
};
use super::corrections::{self, kept_price};
use super::event::{Before, Cancellation, Event, Origin, Rule, ScanPurpose, SeatLine};
use super::exchange;
use super::manage;
use super::moment::Moment;
use super::money::{Quote, quote};
use super::order::{self, order_items, within_category_limits};
use super::payment::{DisputeStatus, Method, Payment, PaymentStatus, RefundStatus};
use super::slab::{Slot, WithId};
use super::state::{Line, Reservation, ReservationStatus, SeatState, Show, ShowStatus, TicketStatus};
use crate::SeatType;

use Decision::{Already, Do, Refuse};

/// The category in which a seat is sold if the buyer names none.
const DEFAULT_CATEGORY: &str = "adult";

/// Decides one command. `now` is the leader's clock, and never earlier than the last entry. The leader appends
/// the events of [`due`] first, so that no seat stays held beyond its deadline.
pub fn decide(show: &Show, request: &CommandRequest, now: Timestamp) -> Decision {
    if let Some(key) = &request.key
        && let Some(used) = show.keys.get(&key.id)
        && used.until() > now
    {
        return if used.key.body == key.body {
            Decision::Repeat { seq: used.seq.into(), index: used.index }
        } else {
            Refuse(Refusal::KeyReused)
        };
    }
    let by = request.by;
    let decided = match &request.command {
        Command::Book(command) => {
            let event = show.book.as_ref().and_then(|book| book.decide(**command, now));
            Ok(event.into_iter().map(|event| Event::Book(Box::new(event))).collect())
        }
        _ if show.book.is_some() => Err(Refusal::WrongState("this id does not belong to a show")),
        Command::Voucher(command) => super::vouchers::decide(show, *command, now),
        Command::Reserve(command) => reserve(show, command, 0, by, now),
        Command::ChangeSeats(command) => change_seats(show, command, by, now),
        Command::ChangeItems { reservation, items } => order::change_items(show, *reservation, items, now),
        Command::HandOutItems { reservation } => order::hand_out(show, *reservation, by),
        Command::StartPayment(command) => start_payment(show, command, by, now),
        Command::SettlePayment { payment, outcome, chance, refund } => {
            settle_payment(show, *payment, outcome, *chance, *refund, now)
        }
        Command::ReturnStray { payment, refund, amount } => {
            Ok(return_stray(show, *payment, *refund, *amount))
        }
        Command::Cancel(command) => cancel(show, command, by, now),
        Command::Refund(command) => refund(show, command, by, now),
        Command::SettleRefund { refund, failed } => settle_refund(show, *refund, failed.as_deref()),
        Command::RefundManually(command) => refund_manually(show, command, by),
        Command::CheckIn(command) => check_in(show, command, now),
        Command::Exit(command) => exit(show, command, now),
        Command::UndoScan(command) => undo_scan(show, command, by, now),
        Command::ExpireDue => Ok(due(show, now)),
        Command::Block { seats, reason } => manage::block(show, seats, reason),
        Command::Unblock { seats } => manage::unblock(show, seats),
        Command::ChangeShow(command) => manage::change(show, command, now),
        Command::CorrectFacts(wanted) => Ok(corrections::correct_facts(show, wanted, now)),
        Command::Exchange(command) => exchange::decide(show, command, by, now),
        Command::MoveSeats(command) => corrections::move_seats(show, command, by, now),
        Command::RequestConfirmation { reservation, contact } => {
            corrections::request_confirmation(show, *reservation, contact.as_ref())
        }
        Command::CancelShow { reason } => manage::cancel_show(show, reason),
        Command::CancelRest { limit, chance } => manage::cancel_rest(show, *limit, *chance, now),
    };
    match decided {
        Ok(events) if events.is_empty() => Already,
        Ok(events) => Do(events),
        Err(refusal) => Refuse(refusal),
    }
}

/// Whether a caller with the rights of staff acts as staff. Staff are ordinary customers in their own orders: they
/// have the same limits, and cannot take money, refund or excuse themselves.
pub fn acts_as_staff(has_rights: bool, caller: Option<UserId>, customer: Option<UserId>) -> bool {
    has_rights && !is_same(caller, customer)
}

pub(super) fn is_same(one: Option<UserId>, other: Option<UserId>) -> bool {
    one.is_some() && one == other
}

/// The extra time for a reservation that expired while no process led the show, counted from the start of the
/// new leader: its customer could not pay in the meantime. (R12)
const GRACE: SignedDuration = SignedDuration::from_secs(60);

/// The events for reservations whose deadline has passed. A reservation with a pending payment has no deadline.
pub fn due(show: &Show, now: Timestamp) -> Vec<Event> {
    let longer = show.led_at.time() + GRACE;
    let ends = |(deadline, slot): &(Moment, Slot)| {
        let reservation = show.reservations.at(*slot);
        // A leader ends expired reservations immediately. Those that expired before it began to lead get extra time.
        if *deadline <= show.led_at && now < longer {
            vec![Event::Extended { reservation: reservation.id, expires_at: longer }]
        } else {
            lapse(show, reservation)
        }
    };
    show.deadlines.iter().take_while(|(deadline, _)| deadline.time() <= now).flat_map(ends).collect()
}

/// `given_back`: the number of seats in this show that the customer exchanges for the new ones.
pub(super) fn reserve(
    show: &Show,
    command: &Reserve,
    given_back: usize,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    if show.reservations.contains_key(&command.id) {
        // Callers draw ids at random. Two callers must never share one reservation.
        return Err(Refusal::WrongState("there is such a reservation already"));
    }
    on_sale(show, now)?;
    let (customer, origin) = (command.customer, command.origin);
    let by_staff = acts_as_staff(command.by_staff, by, customer);
    let seats = match &command.selection {
        SeatSelection::Seats(seats) => price_seats(show, seats, None)?,
        SeatSelection::Best { count, kind, category } => {
            let barred = |seat: u32| barred_until(show, seat, origin.filter(|_| !by_staff), now);
            best(show, *count, *kind, category.as_deref(), &barred)?
        }
    };
    no_companion_alone(show, &indices(&seats))?;
    within_category_limits(show.terms(), &seats)?;
    let items = order_items(show.terms(), command.id, &[], &command.items)?;
    let had = had(show, customer, now);
    let held_since = had.held_since;
    let checks: Checks<'_> = &[
        (Rule::SeatLimit, &|| within_limit(show, had.seats.saturating_sub(given_back) + seats.len())),
        (Rule::AddressLimit, &|| {
            within_address_limit(show, customer, origin, seats.len().saturating_sub(given_back))
        }),
        (Rule::HoldLimit, &|| {
            within_hold_limit(show, held_since, now)?;
            within_share_of_hall(show, customer, origin, now)?;
            match command.selection {
                SeatSelection::Seats(_) => no_barred_seats(show, &seats, origin, now),
                // The search has excluded them.
                SeatSelection::Best { .. } => Ok(()),
            }
        }),
        (Rule::SingleSeatGap, &|| match command.selection {
            SeatSelection::Seats(_) => no_single_gaps(show, seats.iter().map(|line| line.seat), None),
            // The search leaves a single free seat only if it has no alternative.
            SeatSelection::Best { .. } => Ok(()),
        }),
    ];
    let waived = held_to(checks, by_staff)?;
    let mut events = vec![Event::Reserved {
        reservation: command.id,
        reference: command.reference.clone(),
        customer: command.customer,
        contact: command.contact.clone(),
        details: command.details.clone(),
        seats,
        expires_at: now + show.plan.hold(),
        held_since,
        origin: command.origin,
        waived,
    }];
    events.extend(items);
    Ok(events)
}

/// The rules that apply to customers, each with its check.
type Checks<'a> = &'a [(Rule, &'a dyn Fn() -> Result<(), Refusal>)];

/// Refuses a customer at the first broken rule. For staff, returns all broken rules, which count as waived.
fn held_to(checks: Checks<'_>, by_staff: bool) -> Result<Vec<Rule>, Refusal> {
    let mut waived = Vec::new();
    for (rule, check) in checks {
        match check() {
            Ok(()) => {}
            Err(_) if by_staff => waived.push(*rule),
            Err(refusal) => return Err(refusal),
        }
    }
    Ok(waived)
}

/// The seats of a buyer, and the buyer's recent holds.
struct Had {
    seats: usize,
    /// Since when the buyer has held seats without paying, in holds that followed each other closely. `None`
    /// if there was no recent hold.
    held_since: Option<Timestamp>,
}

fn had(show: &Show, customer: Option<UserId>, now: Timestamp) -> Had {
    let mut had = Had { seats: 0, held_since: None };
    for reservation in show.of_customer(customer) {
        had.seats += reservation.seats.len();
        if !reservation.has_tickets() && now < held_until(show, &reservation) + show.plan.hold() {
            let since = reservation.held_since.time();
            had.held_since = Some(had.held_since.map_or(since, |earlier| earlier.min(since)));
        }
    }
    had
}

/// The latest time at which a reservation without tickets can have held its seats.
fn held_until(show: &Show, reservation: &Reservation) -> Timestamp {
    let settled = show.payments_of(reservation).filter_map(|payment| payment.settled_at);
    settled.fold(reservation.expires_at, Moment::max).time()
}

/// A buyer who repeatedly holds seats without paying may start new holds during this many hold periods. The same
/// applies to a seat that customers at one network address hold by turns.
const HOLDS_ON_END: i32 = 2;

fn within_hold_limit(show: &Show, held_since: Option<Timestamp>, now: Timestamp) -> Result<(), Refusal> {
    match held_since {
        Some(since) if now >= since + show.plan.hold() * HOLDS_ON_END => Err(hold_limit(show, now)),
        _ => Ok(()),
    }
}

fn hold_limit(show: &Show, now: Timestamp) -> Refusal {
    Refusal::HoldLimit { until: now + show.plan.hold(), seats: Vec::new() }
}

/// While others behind the same address hold half of the hall without paying, nobody there can start another hold.
/// The other half stays available to everyone else, however many accounts one person has.
fn within_share_of_hall(
    show: &Show,
    customer: Option<UserId>,
    origin: Option<Origin>,
    now: Timestamp,
) -> Result<(), Refusal> {
    let unpaid = |r: &WithId<'_, Reservation>| r.status == ReservationStatus::Reserved;
    let others = show.of_origin(origin).filter(unpaid).filter(|r| !is_same(r.customer, customer));
    let held: usize = others.map(|r| r.seats.len()).sum();
    if held * 2 >= show.seats.len() { Err(hold_limit(show, now)) } else { Ok(()) }
}

/// When customers at `origin` may hold this free seat again, if they have held it repeatedly without paying.
fn barred_until(show: &Show, seat: u32, origin: Option<Origin>, now: Timestamp) -> Option<Timestamp> {
    let hold = show.plan.hold();
    show.seat_holds.barred_until(seat, origin?, now, hold, hold * HOLDS_ON_END)
}

fn no_barred_seats(
    show: &Show,
    lines: &[SeatLine],
    origin: Option<Origin>,
    now: Timestamp,
) -> Result<(), Refusal> {
    let barred = |line: &SeatLine| Some((line.seat, barred_until(show, line.seat, origin, now)?));
    let barred: Vec<(u32, Timestamp)> = lines.iter().filter_map(barred).collect();
    let Some(until) = barred.iter().map(|(_, until)| *until).max() else { return Ok(()) };
    let seats = barred.iter().map(|(seat, _)| show.plan.place(*seat).name.to_owned()).collect();
    Err(Refusal::HoldLimit { until, seats })
}

/// Households, offices, schools and some customers of mobile networks share an address. If one address has
/// more seats than this many customers may have, they are treated as those of one hoarder.
const CUSTOMERS_AT_AN_ADDRESS: u32 = 10;

fn within_address_limit(
    show: &Show,
    customer: Option<UserId>,
    origin: Option<Origin>,
    more: usize,
) -> Result<(), Refusal> {
    // All guests of a partner have the partner's origin, and may buy the whole hall.
    let Some(limit) = show.plan.facts.max_seats_per_customer.filter(|_| customer.is_some()) else {
        return Ok(());
    };
    if origin.is_none() {
        return Ok(());
    }
    let limit = limit.saturating_mul(CUSTOMERS_AT_AN_ADDRESS);
    let seats = show.seats_from(origin) + more;
    if seats > limit as usize { Err(Refusal::AddressLimit { limit }) } else { Ok(()) }
}

fn change_seats(
    show: &Show,
    command: &ChangeSeats,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    let reservation = unpaid(show, command.reservation, now)?;
    on_sale(show, now)?;
    let seats = price_seats(show, &command.seats, Some(reservation.id))?;
    if same_seats(show, &seats, &reservation) {
        return Ok(Vec::new());
    }
    no_companion_alone(show, &indices(&seats))?;
    within_category_limits(reservation.terms(), &seats)?;
    let (customer, origin) = (reservation.customer, reservation.origin());
    // A change to the same number of seats or fewer is allowed even if the buyer is over a limit, because
    // staff waived it or another reservation used it up.
    let more = seats.len().saturating_sub(reservation.seats.len());
    let limited = |check: &dyn Fn() -> Result<(), Refusal>| if more == 0 { Ok(()) } else { check() };
    let checks: Checks<'_> = &[
        (Rule::SeatLimit, &|| limited(&|| within_limit(show, show.seats_of(customer) + more))),
        (Rule::AddressLimit, &|| limited(&|| within_address_limit(show, customer, origin, more))),
        (Rule::HoldLimit, &|| {
            limited(&|| within_share_of_hall(show, customer, origin, now))?;
            no_barred_seats(show, &seats, origin, now)
        }),
        (Rule::SingleSeatGap, &|| no_single_gaps(show, indices(&seats), Some(reservation.id))),
    ];
    let waived = held_to(checks, acts_as_staff(command.by_staff, by, customer))?;
    let was = by.filter(|_| !is_same(by, customer)).map(|_| numbers(&reservation.seats));
    Ok(vec![Event::SeatsChanged { reservation: reservation.id, seats, waived, was }])
}

/// Whether these are the reservation's present seats, at the same prices and in the same order.
fn same_seats(show: &Show, seats: &[SeatLine], reservation: &Reservation) -> bool {
    seats.len() == reservation.seats.len()
        && seats.iter().zip(&reservation.seats).all(|(new, had)| show.line(new) == Some(*had))
}

fn indices(lines: &[SeatLine]) -> Vec<u32> {
    lines.iter().map(|line| line.seat).collect()
}

fn numbers(lines: &[Line]) -> Vec<u32> {
    lines.iter().map(|line| line.seat).collect()
}

fn within_limit(show: &Show, seats: usize) -> Result<(), Refusal> {
    match show.plan.facts.max_seats_per_customer {
        Some(limit) if seats > limit as usize => Err(Refusal::SeatLimit { limit }),
        _ => Ok(()),
    }
}

fn best(
    show: &Show,
    count: usize,
    kind: Option<SeatType>,
    category: Option<&str>,
    barred_until: &dyn Fn(u32) -> Option<Timestamp>,
) -> Result<Vec<SeatLine>, Refusal> {
    if count == 0 {
        return Err(Refusal::NoSeats);
    }
    let category = category.unwrap_or(DEFAULT_CATEGORY);
    let found = best_seats_except(show, count, kind, category, |seat| barred_until(seat).is_some());
    let Some(seats) = found else {
        let free = free_of(show, kind, category);
        let until = (0..show.plan.seats()).filter_map(barred_until).max();
        return Err(match until.filter(|_| free >= count) {
            Some(until) => Refusal::HoldLimit { until, seats: Vec::new() },
            None => Refusal::NotEnoughSeats { free },
        });
    };
    let line = |seat: u32| {
        let amount = show.plan.price(seat, category)?;
        Some(SeatLine { seat, category: category.to_owned(), amount, discount: 0 })
    };
    Ok(seats.into_iter().filter_map(line).collect())
}

/// If the show has the rule against single gaps, refuses seats that would leave one free seat between taken
/// ones. The present seats of the reservation `own` count as free.
pub(super) fn no_single_gaps(
    show: &Show,
    seats: impl IntoIterator<Item = u32>,
    own: Option<ReservationId>,
) -> Result<(), Refusal> {
    if !show.plan.facts.single_gap_rule {
        return Ok(());
    }
    let taken: BTreeSet<u32> = seats.into_iter().collect();
    let name = |seat: u32| show.plan.place(seat).name.to_owned();
    let gaps: Vec<String> = new_single_gaps(show, &taken, own).into_iter().map(name).collect();
    if gaps.is_empty() { Ok(()) } else { Err(Refusal::SingleSeatGap(gaps)) }
}

/// Refuses a companion seat without the accessible seat beside it.
pub(super) fn no_companion_alone(show: &Show, seats: &[u32]) -> Result<(), Refusal> {
    let kind = |seat: u32| show.plan.place(seat).kind;
    let accompanied = |seat: u32| {
        let mut beside = show.plan.beside(seat).into_iter().flatten();
        beside.any(|b| kind(b) == SeatType::Accessible && seats.contains(&b))
    };
    let alone: Vec<String> = seats
        .iter()
        .filter(|seat| kind(**seat) == SeatType::Companion && !accompanied(**seat))
        .map(|seat| show.plan.place(*seat).name.to_owned())
        .collect();
    if alone.is_empty() { Ok(()) } else { Err(Refusal::CompanionAlone(alone)) }
}

/// The free seats that taking `taken` would leave single between taken ones, except the unavoidable: taking
/// all but one seat of a run always leaves one.
fn new_single_gaps(show: &Show, taken: &BTreeSet<u32>, own: Option<ReservationId>) -> Vec<u32> {
    let free = |seat: u32| match show.seat_state(seat) {
        SeatState::Free => true,
        SeatState::Held(by) | SeatState::Sold(by) => Some(by) == own,
        SeatState::Blocked => false,
    };
    let gap = |seat: u32| {
        free(seat)
            && !taken.contains(&seat)
            && show.plan.beside(seat).iter().all(|b| b.is_some_and(|b| !free(b) || taken.contains(&b)))
    };
    let unavoidable = |seat: u32| {
        let run = free_run(show, seat, &free);
        run.iter().filter(|s| taken.contains(s)).count() + 1 == run.len()
    };
    let beside = taken.iter().flat_map(|seat| show.plan.beside(*seat)).flatten();
    let found: BTreeSet<u32> = beside.filter(|seat| gap(*seat) && !unavoidable(*seat)).collect();
    found.into_iter().collect()
}

/// The adjacent free seats around this one and itself, before the new seats are taken.
fn free_run(show: &Show, seat: u32, free: &impl Fn(u32) -> bool) -> Vec<u32> {
    let step = |from: u32, side: usize| show.plan.beside(from)[side].filter(|next| free(*next));
    let towards = |side: usize| std::iter::successors(step(seat, side), move |from| step(*from, side));
    towards(0).chain([seat]).chain(towards(1)).collect()
}

pub(super) fn on_sale(show: &Show, now: Timestamp) -> Result<(), Refusal> {
    if show.status == ShowStatus::Canceled {
        return Err(Refusal::NotOnSale("the show is canceled"));
    }
    if show.on_sale_at.is_some_and(|at| now < at) {
        return Err(Refusal::NotOnSale("the sale has not begun"));
    }
    if now >= show.starts_at {
        return Err(Refusal::NotOnSale("the show has begun"));
    }
    Ok(())
}

/// Prices the requested seats. Each must be free (or held by `own`), be named once and have a price. Seats that `own`
/// keeps in the same category keep their price. A refusal lists all seats that are unknown or taken.
fn price_seats(
    show: &Show,
    wanted: &[(String, Option<String>)],
    own: Option<ReservationId>,
) -> Result<Vec<SeatLine>, Refusal> {
    if wanted.is_empty() {
        return Err(Refusal::NoSeats);
    }
    let unknown: Vec<String> = wanted
        .iter()
        .filter(|(name, _)| show.plan.seat(name).is_none())
        .map(|(name, _)| name.clone())
        .collect();
    if !unknown.is_empty() {
        return Err(Refusal::UnknownSeats(unknown));
    }
    let (mut lines, mut taken, mut seen) = (Vec::with_capacity(wanted.len()), Vec::new(), BTreeSet::new());
    for (name, category) in wanted {
        let Some(seat) = show.plan.seat(name) else { continue };
        if !seen.insert(seat) {
            return Err(Refusal::DuplicateSeat(name.clone()));
        }
        let free = match show.seat_state(seat) {
            SeatState::Free => true,
            SeatState::Held(by) => Some(by) == own,
            SeatState::Sold(_) | SeatState::Blocked => false,
        };
        if !free {
            taken.push(name.clone());
            continue;
        }
        let category = category.as_deref().unwrap_or(DEFAULT_CATEGORY);
        let price =
            kept_price(show, own, seat, category).or_else(|| Some((show.plan.price(seat, category)?, 0)));
        let Some((amount, discount)) = price else {
            return Err(Refusal::UnknownCategory { seat: name.clone(), category: category.to_owned() });
        };
        lines.push(SeatLine { seat, category: category.to_owned(), amount, discount });
    }
    if taken.is_empty() { Ok(lines) } else { Err(Refusal::SeatsUnavailable(taken)) }
}

/// The reservation, if it is held and not paid.
fn reserved(show: &Show, id: ReservationId) -> Result<WithId<'_, Reservation>, Refusal> {
    let reservation = show.reservations.get(&id).ok_or(Refusal::UnknownReservation)?;
    match reservation.status {
        ReservationStatus::Reserved => Ok(reservation),
        ReservationStatus::Expired => Err(Refusal::ReservationExpired),
        ReservationStatus::Paid => Err(Refusal::WrongState("the reservation is paid")),
        ReservationStatus::Canceled => Err(Refusal::WrongState("the reservation is canceled")),
        ReservationStatus::Refunded => Err(Refusal::WrongState("the reservation is refunded")),
    }
}

fn no_payment_under_way(show: &Show, reservation: &Reservation) -> Result<(), Refusal> {
    let open = show.payments_of(reservation).find(|payment| payment.is_open());
    open.map_or(Ok(()), |payment| Err(Refusal::PaymentUnderWay(payment.id)))
}

/// The reservation, if it is held, its deadline has not passed and no payment is pending. The leader ends
/// expired reservations before it decides, but a reservation may also expire within a batch.
pub(super) fn unpaid(
    show: &Show,
    id: ReservationId,
    now: Timestamp,
) -> Result<WithId<'_, Reservation>, Refusal> {
    let reservation = reserved(show, id)?;
    no_payment_under_way(show, &reservation)?;
    if now >= reservation.expires_at.time() { Err(Refusal::ReservationExpired) } else { Ok(reservation) }
}

/// Limits how many stolen card numbers can be tested with one reservation.
const MAX_DECLINES: usize = 5;

fn start_payment(
    show: &Show,
    command: &StartPayment,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    if show.payments.contains_key(&command.id) {
        return Err(Refusal::WrongState("there is such a payment already"));
    }
    let reservation = unpaid(show, command.reservation, now)?;
    let due = show.due_minor(&reservation);
    let amount = command.limit.map_or(due, |limit| limit.clamp(0, due));
    if amount == 0 && due > 0 {
        return Err(Refusal::WrongState("the means of payment has no balance"));
    }
    let is_cash = command.method == Method::Cash;
    if is_cash && is_same(by, reservation.customer) {
        return Err(Refusal::OwnOrder);
    }
    if !is_cash && amount > 0 && command.token.is_none() {
        return Err(Refusal::NoToken);
    }
    let started = Event::PaymentStarted {
        payment: command.id,
        reservation: reservation.id,
        method: command.method,
        amount,
        token: command.token.clone(),
    };
    // Cash is already in the drawer, and an amount of zero needs no charge: neither involves the provider.
    if is_cash || amount == 0 {
        let mut events = vec![started];
        events.extend(capture(show, reservation, command.id, amount, command.chance, now));
        return Ok(events);
    }
    if show.payments_of(&reservation).filter(|payment| payment.is_declined()).count() >= MAX_DECLINES {
        return Err(Refusal::TooManyDeclines { hold_secs: show.plan.facts.hold_secs });
    }
    Ok(vec![started])
}

/// The events for a captured payment of a held reservation. If nothing remains due, they issue the tickets.
fn capture(
    show: &Show,
    reservation: WithId<'_, Reservation>,
    payment: PaymentId,
    amount: i64,
    chance: u32,
    now: Timestamp,
) -> Vec<Event> {
    if amount < show.due_minor(&reservation) {
        return vec![Event::PartPaid { payment }];
    }
    if show.trade_in(&reservation).is_some() && payment != exchange::payment_id(reservation.id) {
        let rest = (reservation.total_minor() - show.paid_minor(&reservation) - amount).max(0);
        return vec![Event::PartPaid { payment }, exchange::start_payment(reservation.id, rest)];
    }
    // The order may have become cheaper than its partial payments.
    let excess = (show.paid_minor(&reservation) - reservation.total_minor()).max(0);
    let refunds = spread(show, &reservation, excess, refund_ids(RefundId::new(show.id(), now, chance)));
    let tickets = new_tickets(show, &reservation.seats, chance, now);
    refunds
        .into_iter()
        .map(Event::MoneyReturned)
        .chain([Event::PaymentCompleted { payment, tickets }])
        .collect()
}

/// Whether a late payment can restore an expired reservation: the amount matches, all its seats are free, and
/// the show has not begun.
fn can_retake(show: &Show, reservation: &Reservation, payment: WithId<'_, Payment>, now: Timestamp) -> bool {
    reservation.status == ReservationStatus::Expired
&& show.trade_in(reservation).is_none()
        // The uses of its vouchers were returned.
        && reservation.given_up.iter().all(|line| line.discount == 0)
        && reservation.total_minor() == payment.amount
        && no_payment_under_way(show, reservation).is_ok()
        && show.status == ShowStatus::Scheduled
        && now < show.starts_at
        && reservation.given_up.iter().all(|line| show.seats[line.seat as usize].is_free())
}

fn new_tickets(show: &Show, seats: &[Line], chance: u32, now: Timestamp) -> Vec<TicketId> {
    let id = show.plan.facts.show;
    (0..).zip(seats).map(|(n, _)| TicketId::new(id, now, chance.wrapping_add(n))).collect()
}

fn settle_payment(
    show: &Show,
    id: PaymentId,
    outcome: &Outcome,
    chance: u32,
    refund: RefundId,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    let payment = show.payments.get(&id).ok_or(Refusal::UnknownPayment)?;
    let reservation = show.reservation_of(&payment);
    // A payment that succeeds after it was reported as failed counts only if it is exactly what is missing.
    let is_due =
        || show.due_minor(&reservation) == payment.amount && no_payment_under_way(show, &reservation).is_ok();
    // The difference of an exchange must not take valid tickets in return for those of a canceled show.
    let is_pointless = show.status == ShowStatus::Canceled
        && payment.method != Method::Exchange
        && show.trade_in(&reservation).is_some();
    let is_payable = reservation.status == ReservationStatus::Reserved && !is_pointless;
    match (outcome, payment.status) {
        (Outcome::Completed, PaymentStatus::Pending | PaymentStatus::Failed)
            if is_payable && (payment.is_open() || is_due()) =>
        {
            Ok(capture(show, reservation, id, payment.amount, chance, now))
        }
        // The payment arrived late, but all its seats are still free, so the customer gets them.
        (Outcome::Completed, PaymentStatus::Failed) if can_retake(show, &reservation, payment, now) => {
            let tickets = new_tickets(show, &reservation.given_up, chance, now);
            let retaken = Event::Retaken { reservation: reservation.id };
            Ok(vec![retaken, Event::PaymentCompleted { payment: id, tickets }])
        }
        // Money that no reservation can take is refunded.
        (Outcome::Completed, PaymentStatus::Pending | PaymentStatus::Failed) => {
            Ok(vec![Event::PaymentUnclaimed { payment: id, refund }])
        }
        (Outcome::Prepared { reference }, PaymentStatus::Pending) if payment.reference().is_none() => {
            Ok(vec![Event::PaymentPrepared { payment: id, reference: reference.clone() }])
        }
        (Outcome::NotPrepared { reason }, PaymentStatus::Pending) if payment.reference().is_none() => {
            Ok(vec![Event::PaymentFailed { payment: id, reason: reason.clone(), declined: false }])
        }
        (Outcome::Disputed(_), PaymentStatus::Pending | PaymentStatus::Failed) => Ok(Vec::new()),
        (Outcome::Disputed(dispute), _) if payment.dispute() != Some(*dispute) => {
            Ok(vec![Event::PaymentDisputed { payment: id, dispute: *dispute }])
        }
        (Outcome::Pending, PaymentStatus::Pending) if payment.first.is_none() => {
            Ok(vec![Event::PaymentPending { payment: id }])
        }
        (Outcome::Failed { reason, declined }, PaymentStatus::Pending) => {
            let mut events =
                vec![Event::PaymentFailed { payment: id, reason: reason.clone(), declined: *declined }];
            if payment.method == Method::Exchange {
                events.extend(exchange::roll_back(show, reservation, refund));
            }
            Ok(events)
        }
        _ => Ok(Vec::new()),
    }
}

/// Refunds a stray payment once. Does nothing if the journal contains the payment after all.
fn return_stray(show: &Show, payment: PaymentId, refund: RefundId, amount: i64) -> Vec<Event> {
    let is_known = show.payments.get(&payment).is_some() || show.strays.contains(&payment);
    if is_known { Vec::new() } else { vec![Event::StrayReturned { payment, refund, amount }] }
}

fn cancel(show: &Show, command: &Cancel, by: Option<UserId>, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    let reservation = show.reservations.get(&command.reservation).ok_or(Refusal::UnknownReservation)?;
    match reservation.status {
        ReservationStatus::Reserved | ReservationStatus::Paid => {}
        ReservationStatus::Canceled => return Ok(Vec::new()),
        ReservationStatus::Expired => return Err(Refusal::ReservationExpired),
        ReservationStatus::Refunded => return Err(Refusal::WrongState("the reservation is refunded")),
    }
    no_payment_under_way(show, &reservation)?;
    let by_staff = acts_as_staff(command.by_staff, by, reservation.customer);
    // The bank may return the money too. Staff can still cancel, to void the tickets of a fraudulent purchase.
    if !by_staff
        && show.claimed_payments(&reservation).any(|p| p.dispute_status() == Some(DisputeStatus::Open))
    {
        return Err(Refusal::WrongState("the payment is disputed"));
    }
    let (canceled, quote) = cancellation(show, reservation, command.seats.as_deref(), by_staff, by, now)?;
    Ok(with_refunds(canceled, spread(show, &reservation, quote.refund, refund_ids(command.refund))))
}

/// Checks the cancellation of seats of a live reservation. Returns it without its refund, and the amount to refund.
pub(super) fn cancellation(
    show: &Show,
    reservation: WithId<'_, Reservation>,
    names: Option<&[String]>,
    by_staff: bool,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<(Cancellation, Quote), Refusal> {
    let lines = chosen(show, &reservation, names)?;
    let admitted =
        |seat: u32| reservation.tickets().any(|t| t.seat == seat && t.status == TicketStatus::Admitted);
    if !by_staff && lines.iter().any(|line| admitted(line.seat)) {
        return Err(Refusal::WrongState("a ticket of it was used"));
    }
    let quote = quote(show, &reservation, &lines, by_staff, now)?;
    let kept = reservation.seats.iter().filter(|line| !lines.contains(line));
    let kept: Vec<u32> = kept.map(|line| line.seat).collect();
    no_companion_alone(show, &kept)?;
    let seats = lines.iter().map(|line| line.seat).collect();
    let keeps_fees = !by_staff && reservation.has_tickets() && reservation.order.is_some();
    let by_other = by_staff || (by.is_some() && !is_same(by, reservation.customer));
    let was = by_other.then(|| Before { status: reservation.status, seats: numbers(&reservation.seats) });
    Ok((Cancellation { reservation: reservation.id, seats, refund: None, was, keeps_fees }, quote))
}

/// The lines of a reservation with these seat names; without names, all of them.
pub fn chosen<'a>(
    show: &Show,
    reservation: &'a Reservation,
    names: Option<&[String]>,
) -> Result<Vec<&'a Line>, Refusal> {
    let Some(names) = names else { return Ok(reservation.seats.iter().collect()) };
    if names.is_empty() {
        return Err(Refusal::NoSeats);
    }
    let (mut lines, mut unknown) = (Vec::new(), Vec::new());
    for name in names {
        let line = show.plan.seat(name).and_then(|seat| reservation.seats.iter().find(|l| l.seat == seat));
        match line {
            Some(line) if lines.contains(&line) => return Err(Refusal::DuplicateSeat(name.clone())),
            Some(line) => lines.push(line),
            None => unknown.push(name.clone()),
        }
    }
    if unknown.is_empty() { Ok(lines) } else { Err(Refusal::UnknownSeats(unknown)) }
}

fn refund(
    show: &Show,
    command: &NewRefund,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    let payment = show.payments.get(&command.payment).ok_or(Refusal::UnknownPayment)?;
    if is_same(by, show.reservation_of(&payment).customer) {
        return Err(Refusal::OwnOrder);
    }
    match payment.status {
        PaymentStatus::Completed | PaymentStatus::PartiallyRefunded => {}
        PaymentStatus::Pending => return Err(Refusal::PaymentUnderWay(payment.id)),
        PaymentStatus::Failed => return Err(Refusal::WrongState("the payment failed; nothing was charged")),
        PaymentStatus::Refunded => return Err(Refusal::RefundTooLarge { remainder: 0 }),
    }
    if payment.is_disputed() {
        return Err(Refusal::WrongState("the payment is disputed"));
    }
    let remainder = payment.refundable();
    let amount = command.amount.unwrap_or(remainder);
    if amount <= 0 || amount > remainder {
        return Err(Refusal::RefundTooLarge { remainder });
    }
    let reservation = show.reservation_of(&payment);
    if !payment.unclaimed {
        // The amount of a pending payment depends on this one.
        no_payment_under_way(show, &reservation)?;
    }
    let is_last = payment.unclaimed
        || (reservation.has_tickets()
            && show.claimed_payments(&reservation).all(|p| p.id == payment.id || p.refundable() == 0));
    // The refund that completes all payments ends the reservation, but owed money never paid for the free tickets
    // that remain. Journals are replayed, so the event must keep that meaning.
    let is_whole = is_last && !payment.unclaimed && amount == remainder;
    let has_free_tickets = reservation.status == ReservationStatus::Paid && reservation.total_minor() == 0;
    if is_whole && has_free_tickets && payment.remainder() == 0 {
        return Err(Refusal::WrongState("the refund would void free tickets; refund manually"));
    }
    // After the start, a refund does not release the seats: they could not be sold again, and the books keep them.
    let release = is_last && amount == remainder && now < show.starts_at;
    Ok(vec![Event::RefundStarted {
        refund: command.id,
        payment: payment.id,
        amount,
        reason: command.reason.clone(),
        release,
        was: Some(payment.refunded),
    }])
}

fn settle_refund(show: &Show, id: RefundId, failed: Option<&str>) -> Result<Vec<Event>, Refusal> {
    let refund = show.refunds.get(&id).ok_or(Refusal::UnknownPayment)?;
    Ok(match (refund.status, failed) {
        (RefundStatus::Pending, None) => vec![Event::RefundCompleted { refund: id }],
        (RefundStatus::Pending | RefundStatus::Completed, Some(reason)) => {
            vec![Event::RefundFailed { refund: id, reason: reason.to_owned() }]
        }
        _ => Vec::new(),
    })
}

fn refund_manually(show: &Show, command: &ManualRefund, by: Option<UserId>) -> Result<Vec<Event>, Refusal> {
    let payment = show.payments.get(&command.payment).ok_or(Refusal::UnknownPayment)?;
    if is_same(by, show.reservation_of(&payment).customer) {
        return Err(Refusal::OwnOrder);
    }
    if payment.dispute_status() == Some(DisputeStatus::Open) {
        return Err(Refusal::WrongState("the payment is disputed"));
    }
    let owed = payment.outstanding();
    if owed == 0 {
        return Err(Refusal::WrongState("no money is owed for this payment"));
    }
    let amount = command.amount.unwrap_or(owed);
    if amount <= 0 || amount > owed {
        return Err(Refusal::RefundTooLarge { remainder: owed });
    }
    Ok(vec![Event::RefundedManually { payment: payment.id, amount, reason: command.reason.clone() }])
}

/// Whether the same scan was recorded before under this nonce.
fn is_repeated(show: &Show, ticket: TicketId, nonce: &str, purpose: ScanPurpose) -> Result<bool, Refusal> {
    match show.scanned_by(nonce) {
        None => Ok(false),
        Some(scan) if scan == (ticket, purpose) => Ok(true),
        Some(_) => Err(Refusal::NonceReused),
    }
}

/// The time of a scan. The scanner's clock may be wrong: if it reports a time before the ticket was issued or in the
/// future, the time of the server counts.
fn scanned_at(ticket: TicketId, reported: Option<Timestamp>, now: Timestamp) -> Timestamp {
    reported.filter(|at| (ticket.created_at()..=now).contains(at)).unwrap_or(now)
}

fn check_in(show: &Show, command: &CheckIn, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    let (_, ticket) = show.ticket(command.ticket).ok_or(Refusal::UnknownTicket)?;
    if is_repeated(show, ticket.id, &command.nonce, ScanPurpose::Entry)? {
        return Ok(Vec::new());
    }
    if !command.force {
        match ticket.status {
            TicketStatus::Valid => {}
            TicketStatus::Admitted if ticket.is_outside() => {}
            TicketStatus::Admitted => {
                let first = show.admission(&ticket).map(|a| (a.at.time(), a.recorded_at.time(), a.by));
                let (at, recorded_at, by) = first.unwrap_or((now, now, None));
                return Err(Refusal::AlreadyAdmitted { at, recorded_at, by });
            }
            TicketStatus::Canceled => return Err(Refusal::TicketCanceled),
            TicketStatus::Refunded => return Err(Refusal::TicketRefunded),
        }
    }
    Ok(vec![Event::CheckedIn {
        ticket: ticket.id,
        nonce: command.nonce.clone(),
        at: scanned_at(ticket.id, command.at, now),
        forced: command.force,
        purpose: ScanPurpose::Entry,
        reason: None,
    }])
}

fn exit(show: &Show, command: &Exit, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    let (_, ticket) = show.ticket(command.ticket).ok_or(Refusal::UnknownTicket)?;
    if is_repeated(show, ticket.id, &command.nonce, ScanPurpose::Exit)? {
        return Ok(Vec::new());
    }
    if !show.plan.facts.re_entry {
        return Err(Refusal::WrongState("the show does not allow visitors to enter again"));
    }
    if !ticket.is_inside() {
        return Err(Refusal::WrongState("the visitor is not inside"));
    }
    Ok(vec![Event::CheckedIn {
        ticket: ticket.id,
        nonce: command.nonce.clone(),
        at: scanned_at(ticket.id, command.at, now),
        forced: false,
        purpose: ScanPurpose::Exit,
        reason: None,
    }])
}

fn undo_scan(
    show: &Show,
    command: &UndoScan,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    let (reservation, ticket) = show.ticket(command.ticket).ok_or(Refusal::UnknownTicket)?;
    if is_repeated(show, ticket.id, &command.nonce, ScanPurpose::Undo)? {
        return Ok(Vec::new());
    }
    // Otherwise staff could see a film and cancel the ticket as unused.
    if is_same(by, reservation.customer) {
        return Err(Refusal::OwnOrder);
    }
    if ticket.passages == 0 {
        return Err(Refusal::WrongState("the ticket was not scanned"));
    }
    Ok(vec![Event::CheckedIn {
        ticket: ticket.id,
        nonce: command.nonce.clone(),
        at: now,
        forced: false,
        purpose: ScanPurpose::Undo,
        reason: Some(command.reason.clone()),
    }])
}
