//! Corrections of a show that is on sale: the data that it copied from its cinema and its film, its prices and its
//! seat limit, the seats of a paid customer, and a customer's address.

use common::{ReservationId, TicketId, UserId};
use jiff::{SignedDuration, Timestamp};

use super::command::{ChangeShow, MoveSeats, Refusal};
use super::contact::Contact;
use super::decide::{chosen, is_same, no_companion_alone, no_single_gaps, on_sale};
use super::event::{CorrectableFacts, Created, Event, FactsCorrection, SeatMove};
use super::state::{Line, Reservation, ReservationStatus, Show, ShowStatus, TicketStatus};

impl CorrectableFacts {
    /// The fields that differ from the show's, with the show's values. `None` if there are none.
    fn correction_of(&self, show: &Show) -> Option<FactsCorrection> {
        fn field<T: Clone + PartialEq>(wanted: &Option<T>, present: &T) -> [Option<T>; 2] {
            match wanted {
                Some(wanted) if wanted != present => [Some(wanted.clone()), Some(present.clone())],
                _ => [None, None],
            }
        }
        let facts = &show.plan.facts;
        let [cinema_name, old_cinema_name] = field(&self.cinema_name, &facts.cinema_name);
        let [time_zone, old_time_zone] = field(&self.time_zone, &facts.time_zone);
        let [title, old_title] = field(&self.title, &facts.title);
        let [runtime_min, old_runtime_min] = field(&self.runtime_min, &facts.runtime_min);
        let now = Self { cinema_name, time_zone, title, runtime_min };
        let was = Self {
            cinema_name: old_cinema_name,
            time_zone: old_time_zone,
            title: old_title,
            runtime_min: old_runtime_min,
        };
        (now != Self::default()).then_some(FactsCorrection { now, was, starts_at: show.starts_at })
    }

    /// Writes the present fields to the facts of a show.
    pub(super) fn apply_to(&self, facts: &mut Created) {
        fn set<T: Clone>(field: &mut T, value: &Option<T>) {
            if let Some(value) = value {
                field.clone_from(value);
            }
        }
        set(&mut facts.cinema_name, &self.cinema_name);
        set(&mut facts.time_zone, &self.time_zone);
        set(&mut facts.title, &self.title);
        set(&mut facts.runtime_min, &self.runtime_min);
    }
}

/// Corrects a show that has not begun. Past and canceled shows keep the data that they had.
pub(super) fn correct_facts(show: &Show, wanted: &CorrectableFacts, now: Timestamp) -> Vec<Event> {
    if show.status == ShowStatus::Canceled || now >= show.starts_at {
        return Vec::new();
    }
    let correction = wanted.correction_of(show);
    correction.into_iter().map(|correction| Event::FactsCorrected(Box::new(correction))).collect()
}

/// The changes of prices, terms and seat limit. The caller has checked that the show can be changed.
pub(super) fn change_terms(show: &Show, command: &ChangeShow) -> Vec<Event> {
    let facts = &show.plan.facts;
    let mut events = Vec::new();
    let from_card = command.prices.is_none() && command.prices_from_card.unwrap_or(facts.prices_from_card);
    let wanted = if from_card { &command.card_prices } else { &command.prices };
    let prices = wanted.as_ref().unwrap_or(&facts.prices);
    if *prices != facts.prices || from_card != facts.prices_from_card {
        events.push(Event::PricesChanged { prices: prices.clone(), was: facts.prices.clone(), from_card });
    }
    if let Some(terms) = command.terms.as_ref().filter(|terms| terms.as_deref() != show.terms()) {
        events.push(Event::TermsChanged { terms: terms.clone(), was: show.terms().cloned().map(Box::new) });
    }
    if let Some(limit) = command.max_seats_per_customer.filter(|limit| *limit != facts.max_seats_per_customer)
    {
        events.push(Event::SeatLimitChanged { limit, was: facts.max_seats_per_customer });
    }
    events
}

/// Price and discount of a seat that a reservation keeps in the same category. Later price lists do not change them.
pub(super) fn kept_price(
    show: &Show,
    own: Option<ReservationId>,
    seat: u32,
    category: &str,
) -> Option<(i64, i64)> {
    let reservation = show.reservations.get(&own?)?;
    let line = reservation.value().seats.iter().find(|line| line.seat == seat)?;
    (show.category(line.category) == category).then_some((line.amount, line.discount))
}

/// Replaces seats of a paid reservation by free ones. No money is charged or refunded, so customers can choose only seats
/// of the same price. In orders other than their own, staff can choose any seat, also after admission.
pub(super) fn move_seats(
    show: &Show,
    command: &MoveSeats,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    if show.status == ShowStatus::Canceled {
        return Err(Refusal::WrongState("the show is canceled"));
    }
    let reservation = show.reservations.get(&command.reservation).ok_or(Refusal::UnknownReservation)?;
    match reservation.status {
        ReservationStatus::Paid => {}
        ReservationStatus::Reserved => {
            return Err(Refusal::WrongState("the reservation is not paid; change its seats instead"));
        }
        _ => return Err(ended(&reservation)),
    }
    if !command.by_staff {
        customer_may_move(show, &reservation, now)?;
    } else if is_same(by, reservation.customer) {
        return Err(Refusal::OwnOrder);
    }
    let (old, new): (Vec<String>, Vec<String>) = command.moves.iter().cloned().unzip();
    let lines = chosen(show, &reservation, Some(old.as_slice()))?;
    let new = free_seats(show, &new)?;
    let mut moves = Vec::with_capacity(lines.len());
    for (n, (line, to)) in (0..).zip(lines.into_iter().zip(new)) {
        if !command.by_staff {
            same_price(show, line, to)?;
        }
        let is_valid = |status| matches!(status, TicketStatus::Valid | TicketStatus::Admitted);
        let void = reservation.tickets().find(|ticket| ticket.seat == line.seat && is_valid(ticket.status));
        let void = void.ok_or(Refusal::WrongState("a seat has no valid ticket"))?.id;
        let ticket = TicketId::new(show.id(), now, command.chance.wrapping_add(n));
        moves.push(SeatMove { from: line.seat, to, void, ticket });
    }
    let from: Vec<u32> = moves.iter().map(|moved| moved.from).collect();
    let kept = reservation.value().seats.iter().map(|line| line.seat).filter(|seat| !from.contains(seat));
    let after: Vec<u32> = kept.chain(moves.iter().map(|moved| moved.to)).collect();
    no_companion_alone(show, &after)?;
    if !command.by_staff {
        no_single_gaps(show, after, Some(reservation.id))?;
        return Ok(vec![Event::SeatsMoved { reservation: reservation.id, moves, reason: String::new() }]);
    }
    let reason = command.reason.clone();
    let mut events = vec![Event::SeatsMoved { reservation: reservation.id, moves, reason: reason.clone() }];
    if command.blocks_old {
        events.push(Event::Blocked { seats: from, reason });
    }
    Ok(events)
}

/// Each move sends a mail, issues tickets and extends the journal.
const MAX_MOVES: u8 = 3;
/// A scanner without a network accepts both the old and the new ticket if it loaded its list before the move. So
/// customers cannot move during this time before the start, in which cinemas admit visitors.
const ADMISSION_PERIOD: SignedDuration = SignedDuration::from_hours(1);

fn customer_may_move(show: &Show, reservation: &Reservation, now: Timestamp) -> Result<(), Refusal> {
    on_sale(show, now)?;
    if show.starts_at.duration_since(now) < ADMISSION_PERIOD {
        return Err(Refusal::WrongState("the show begins soon; only staff can change seats now"));
    }
    // Replaced tickets count too: a scanner that was offline may have admitted one.
    if reservation.tickets.iter().any(|ticket| ticket.passages > 0) {
        return Err(Refusal::WrongState("a ticket of it was used"));
    }
    if show.payments_of(reservation).any(|payment| payment.is_disputed()) {
        return Err(Refusal::WrongState("the payment is disputed"));
    }
    if reservation.moves >= MAX_MOVES {
        return Err(Refusal::WrongState("the seats were changed too often; ask the cinema"));
    }
    Ok(())
}

/// Compares both seats in the present price list. With the amount paid, new prices would rule out even the next seat.
fn same_price(show: &Show, line: &Line, to: u32) -> Result<(), Refusal> {
    let price = |seat: u32| show.plan.price(seat, show.category(line.category));
    if price(to).is_none() || price(to) != price(line.seat) {
        return Err(Refusal::WrongState("a new seat has another price; exchange the ticket instead"));
    }
    Ok(())
}

/// The indices of seats that are all free and named once.
fn free_seats(show: &Show, names: &[String]) -> Result<Vec<u32>, Refusal> {
    let unknown: Vec<String> = names.iter().filter(|name| show.plan.seat(name).is_none()).cloned().collect();
    if !unknown.is_empty() {
        return Err(Refusal::UnknownSeats(unknown));
    }
    let mut seats = Vec::with_capacity(names.len());
    for name in names {
        let Some(seat) = show.plan.seat(name) else { continue };
        if seats.contains(&seat) {
            return Err(Refusal::DuplicateSeat(name.clone()));
        }
        seats.push(seat);
    }
    let is_taken = |seat: &&u32| !show.seats[**seat as usize].is_free();
    let name = |seat: &u32| show.plan.place(*seat).name.to_owned();
    let taken: Vec<String> = seats.iter().filter(is_taken).map(name).collect();
    if taken.is_empty() { Ok(seats) } else { Err(Refusal::SeatsUnavailable(taken)) }
}

/// Refuses a confirmation that nobody could use. An unpaid reservation has none yet, but its contact can be corrected.
pub fn check_confirmation(reservation: &Reservation, has_new_contact: bool) -> Result<(), Refusal> {
    match reservation.status {
        ReservationStatus::Paid => {}
        ReservationStatus::Reserved if has_new_contact => {}
        ReservationStatus::Reserved => {
            return Err(Refusal::WrongState("the reservation is not paid; there is no confirmation yet"));
        }
        _ => return Err(ended(reservation)),
    }
    if reservation.customer.is_none() && reservation.contact.is_none() && !has_new_contact {
        return Err(Refusal::WrongState("the reservation has no address"));
    }
    Ok(())
}

pub(super) fn request_confirmation(
    show: &Show,
    id: ReservationId,
    contact: Option<&Contact>,
) -> Result<Vec<Event>, Refusal> {
    let reservation = show.reservations.get(&id).ok_or(Refusal::UnknownReservation)?;
    check_confirmation(&reservation, contact.is_some())?;
    Ok(vec![Event::ConfirmationRequested { reservation: id, contact: contact.cloned() }])
}

/// Why nothing more can be done with a reservation that has ended.
fn ended(reservation: &Reservation) -> Refusal {
    match reservation.status {
        ReservationStatus::Expired => Refusal::ReservationExpired,
        ReservationStatus::Refunded => Refusal::WrongState("the reservation is refunded"),
        _ => Refusal::WrongState("the reservation is canceled"),
    }
}
