//! The limits on how many seats a customer or a network address may have, and for how long without paying.

use jiff::Timestamp;
use types::UserId;

use crate::sales::orders::is_same;
use crate::{Moment, Origin, Refusal, Reservation, ReservationStatus, Rule, SeatLine, Show, WithId};

/// The rules that apply to customers, each with its check.
pub(super) type Checks<'a> = &'a [(Rule, &'a dyn Fn() -> Result<(), Refusal>)];

/// Refuses a customer at the first broken rule. For staff, returns all broken rules, which count as waived.
pub(super) fn held_to(checks: Checks<'_>, by_staff: bool) -> Result<Vec<Rule>, Refusal> {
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

pub(crate) fn within_limit(show: &Show, seats: usize) -> Result<(), Refusal> {
    match show.plan.facts.rules.max_seats_per_customer {
        Some(limit) if seats > limit as usize => Err(Refusal::SeatLimit { limit }),
        _ => Ok(()),
    }
}

/// Where the cinema has set no limit, a customer may hold half of the hall without paying, but at least a family's seats
/// and at most those of a school class.
const UNPAID_SEATS: (usize, usize) = (10, 40);

pub(super) fn within_unpaid_limit(show: &Show, customer: Option<UserId>, more: usize) -> Result<(), Refusal> {
    if customer.is_none() || show.plan.facts.rules.max_seats_per_customer.is_some() {
        return Ok(());
    }
    let limit = (show.plan.seats() as usize / 2).clamp(UNPAID_SEATS.0, UNPAID_SEATS.1);
    let held: usize = show.sales.of_customer(customer).filter(is_unpaid).map(|r| r.seats.len()).sum();
    if held + more > limit { Err(Refusal::SeatLimit { limit: limit as u32 }) } else { Ok(()) }
}

pub(crate) fn is_unpaid(reservation: &WithId<'_, Reservation>) -> bool {
    reservation.status == ReservationStatus::Reserved
}

/// Every change stays in the journal for years. This many are enough for a voucher on each seat of the largest order.
const MAX_CHANGES: u8 = 100;

/// For other seats, other food and drink, and vouchers.
pub(crate) fn within_change_limit(show: &Show, reservation: &Reservation) -> Result<(), Refusal> {
    if reservation.changes < MAX_CHANGES {
        return Ok(());
    }
    Err(Refusal::TooManyChanges { retry_after_secs: show.plan.facts.rules.hold_secs })
}

/// The seats of a buyer, and the buyer's recent holds.
pub(super) struct Had {
    pub seats: usize,
    /// Since when the buyer has held seats without paying, in holds that followed each other closely. `None`
    /// if there was no recent hold.
    pub held_since: Option<Timestamp>,
}

pub(super) fn had(show: &Show, customer: Option<UserId>, now: Timestamp) -> Had {
    let mut had = Had { seats: 0, held_since: None };
    for reservation in show.sales.of_customer(customer) {
        had.seats += reservation.seats.len();
        // Reservations for the counter and offers are meant to last, so their seats are limited instead of their time.
        let is_hold = !reservation.has_tickets()
            && !reservation.pays_at_counter
            && show.waiting.offered(reservation.id).is_none();
        if is_hold && now < held_until(show, &reservation) + show.plan.hold() {
            let since = reservation.held_since.time();
            had.held_since = Some(had.held_since.map_or(since, |earlier| earlier.min(since)));
        }
    }
    had
}

/// The latest time at which a reservation without tickets can have held its seats.
fn held_until(show: &Show, reservation: &Reservation) -> Timestamp {
    let settled = show.sales.payments_of(reservation).filter_map(|payment| payment.settled_at);
    settled.fold(reservation.expires_at, Moment::max).time()
}

/// A buyer who repeatedly holds seats without paying may start new holds during this many hold periods. The same
/// applies to a seat that customers at one network address hold by turns.
const HOLDS_ON_END: i32 = 2;

pub(super) fn within_hold_limit(
    show: &Show,
    held_since: Option<Timestamp>,
    now: Timestamp,
) -> Result<(), Refusal> {
    match held_since {
        Some(since) if now >= since + show.plan.hold() * HOLDS_ON_END => Err(hold_limit(show, now)),
        _ => Ok(()),
    }
}

fn hold_limit(show: &Show, now: Timestamp) -> Refusal {
    Refusal::HoldLimit { until: now + show.plan.hold(), seats: Vec::new() }
}

/// Customers behind one address together hold at most half of the hall without paying, the `more` new seats included.
/// The other half stays available to everyone else, however many accounts one person has. A customer who is alone there
/// has only the limits of a customer, so that a family fits into a small hall.
pub(crate) fn within_share_of_hall(
    show: &Show,
    customer: Option<UserId>,
    origin: Option<Origin>,
    more: usize,
    now: Timestamp,
) -> Result<(), Refusal> {
    let (mut held, mut is_alone) = (more, true);
    for reservation in show.sales.of_origin(origin).filter(is_unpaid) {
        held += reservation.seats.len();
        is_alone &= is_same(reservation.customer, customer);
    }
    if is_alone || held * 2 <= show.plan.seats() as usize { Ok(()) } else { Err(hold_limit(show, now)) }
}

/// When customers at `origin` may hold this free seat again, if they have held it repeatedly without paying.
pub(super) fn barred_until(
    show: &Show,
    seat: u32,
    origin: Option<Origin>,
    now: Timestamp,
) -> Option<Timestamp> {
    let hold = show.plan.hold();
    show.seat_holds.barred_until(seat, origin?, now, hold, hold * HOLDS_ON_END)
}

pub(super) fn no_barred_seats(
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

pub(crate) fn within_address_limit(
    show: &Show,
    customer: Option<UserId>,
    origin: Option<Origin>,
    more: usize,
) -> Result<(), Refusal> {
    // All guests of a partner have the partner's origin, and may buy the whole hall.
    let limit = show.plan.facts.rules.max_seats_per_customer;
    let (Some(limit), Some(_), Some(_)) = (limit, customer, origin) else { return Ok(()) };
    let limit = limit.saturating_mul(CUSTOMERS_AT_AN_ADDRESS);
    let seats = show.sales.seats_from(origin) + more;
    if seats > limit as usize { Err(Refusal::AddressLimit { limit }) } else { Ok(()) }
}

impl Show {
    /// Whether the account has ever had seats here, or waited for some.
    pub fn knows(&self, account: UserId) -> bool {
        self.sales.of_customer(Some(account)).next().is_some() || self.waiting.of(account).is_some()
    }
}
