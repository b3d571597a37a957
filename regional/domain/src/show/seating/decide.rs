//! Decides the commands that take seats off sale, and that give a paid customer other seats.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};
use types::TicketId;

use super::choice::{find_seats, no_companion_alone, no_single_gaps};
use crate::sales::orders::{ended, is_same};
use crate::show::life_cycle::{on_sale, scheduled};
use crate::{
    Context, Event, Line, MoveSeats, Obstacle, Refusal, Reservation, ReservationStatus, SeatMove, SeatStatus,
    Show, Verdict, chosen,
};

/// Takes free seats off sale. Seats that are already blocked stay blocked.
pub(crate) fn block(show: &Show, names: &[String], reason: &str) -> Verdict {
    scheduled(show)?;
    let seats = named(show, names)?;
    let state = |seat: &u32| show.seats[*seat as usize].status();
    let taken = |seat: &&u32| matches!(state(seat), SeatStatus::Held | SeatStatus::Sold);
    let unavailable: Vec<String> =
        seats.iter().filter(taken).map(|seat| show.plan.place(*seat).name.to_owned()).collect();
    if !unavailable.is_empty() {
        return Err(Refusal::SeatsUnavailable(unavailable));
    }
    let seats: Vec<u32> = seats.into_iter().filter(|seat| state(seat) == SeatStatus::Free).collect();
    Ok(if seats.is_empty() { Vec::new() } else { vec![Event::Blocked { seats, reason: reason.to_owned() }] })
}

/// Puts blocked seats on sale again. Other seats are unchanged.
pub(crate) fn unblock(show: &Show, names: &[String]) -> Verdict {
    let seats = named(show, names)?;
    let seats: Vec<u32> =
        seats.into_iter().filter(|s| show.seats[*s as usize].status() == SeatStatus::Blocked).collect();
    Ok(if seats.is_empty() { Vec::new() } else { vec![Event::Unblocked { seats }] })
}

fn named(show: &Show, names: &[String]) -> Result<BTreeSet<u32>, Refusal> {
    if names.is_empty() {
        return Err(Refusal::NoSeats);
    }
    Ok(find_seats(show, names)?.into_iter().collect())
}

/// Replaces seats of a paid reservation by free ones. No money is charged or refunded, so customers can choose only seats
/// of the same price. In orders other than their own, staff can choose any seat, also after admission.
pub(crate) fn move_seats(show: &Show, command: &MoveSeats, cx: Context) -> Verdict {
    scheduled(show)?;
    let reservation = show.sales.order(command.reservation)?;
    match reservation.status {
        ReservationStatus::Paid => {}
        ReservationStatus::Reserved => {
            return Err(Refusal::WrongState(Obstacle::NoTicketsToMove));
        }
        _ => return Err(ended(&reservation)),
    }
    if !command.by_staff {
        customer_may_move(show, &reservation, cx.now)?;
    } else if is_same(cx.by, reservation.buyer()) {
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
        let void = reservation.tickets().find(|ticket| ticket.seat == line.seat && !ticket.is_void());
        let void = void.ok_or(Refusal::WrongState(Obstacle::NoValidTicket))?.id;
        let ticket = TicketId::new(show.id(), cx.now, command.chance.wrapping_add(n));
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
    on_sale(show, crate::SalesChannel::Online, now)?;
    if show.plan.facts.rules.free_seating {
        return Err(Refusal::WrongState(Obstacle::FreeSeating));
    }
    if show.starts_at.duration_since(now) < ADMISSION_PERIOD {
        return Err(Refusal::WrongState(Obstacle::ShowBeginsSoon));
    }
    // Replaced tickets count too: a scanner that was offline may have admitted one.
    if reservation.tickets.iter().any(|ticket| ticket.passages > 0) {
        return Err(Refusal::WrongState(Obstacle::TicketUsed));
    }
    if show.sales.payments_of(reservation).any(|payment| payment.is_disputed()) {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    if reservation.moves >= MAX_MOVES {
        return Err(Refusal::WrongState(Obstacle::ChangedTooOften));
    }
    Ok(())
}

/// Compares both seats in the present price list. With the amount paid, new prices would rule out even the next seat.
fn same_price(show: &Show, line: &Line, to: u32) -> Result<(), Refusal> {
    let price = |seat: u32| show.plan.price(seat, show.sales.category(line.category));
    if price(to).is_none() || price(to) != price(line.seat) {
        return Err(Refusal::WrongState(Obstacle::OtherPrice));
    }
    Ok(())
}

/// The indices of seats that are all free and named once.
fn free_seats(show: &Show, names: &[String]) -> Result<Vec<u32>, Refusal> {
    let seats = find_seats(show, names)?;
    if let Some(at) = (0..seats.len()).find(|at| seats[..*at].contains(&seats[*at])) {
        return Err(Refusal::DuplicateSeat(names[at].clone()));
    }
    let is_taken = |seat: &&u32| !show.seats[**seat as usize].is_free();
    let name = |seat: &u32| show.plan.place(*seat).name.to_owned();
    let taken: Vec<String> = seats.iter().filter(is_taken).map(name).collect();
    if taken.is_empty() { Ok(seats) } else { Err(Refusal::SeatsUnavailable(taken)) }
}
