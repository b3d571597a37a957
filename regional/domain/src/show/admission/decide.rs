//! Decides scans at the door. A scan that is sent again under its nonce changes nothing.

use jiff::Timestamp;
use types::TicketId;

use crate::sales::orders::not_own_order;
use crate::{
    CheckIn, Context, Event, Exit, Obstacle, Refusal, ScanPurpose, Show, TicketStatus, UndoScan, Verdict,
};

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

fn passage(ticket: TicketId, nonce: &str, at: Timestamp, forced: bool, purpose: ScanPurpose) -> Event {
    Event::CheckedIn { ticket, nonce: nonce.into(), at, forced, purpose, reason: None }
}

pub(crate) fn check_in(show: &Show, command: &CheckIn, now: Timestamp) -> Verdict {
    let (_, ticket) = show.sales.ticket(command.ticket).ok_or(Refusal::UnknownTicket)?;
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
    let at = scanned_at(ticket.id, command.at, now);
    Ok(vec![passage(ticket.id, &command.nonce, at, command.force, ScanPurpose::Entry)])
}

pub(crate) fn exit(show: &Show, command: &Exit, now: Timestamp) -> Verdict {
    let (_, ticket) = show.sales.ticket(command.ticket).ok_or(Refusal::UnknownTicket)?;
    if is_repeated(show, ticket.id, &command.nonce, ScanPurpose::Exit)? {
        return Ok(Vec::new());
    }
    if !show.plan.facts.rules.re_entry {
        return Err(Refusal::WrongState(Obstacle::NoReEntry));
    }
    if !ticket.is_inside() {
        return Err(Refusal::WrongState(Obstacle::NotInside));
    }
    let at = scanned_at(ticket.id, command.at, now);
    Ok(vec![passage(ticket.id, &command.nonce, at, false, ScanPurpose::Exit)])
}

pub(crate) fn undo_scan(show: &Show, command: &UndoScan, cx: Context) -> Verdict {
    let (reservation, ticket) = show.sales.ticket(command.ticket).ok_or(Refusal::UnknownTicket)?;
    if is_repeated(show, ticket.id, &command.nonce, ScanPurpose::Undo)? {
        return Ok(Vec::new());
    }
    // Otherwise staff could see a film and cancel the ticket as unused.
    not_own_order(cx.by, reservation.buyer())?;
    if ticket.passages == 0 {
        return Err(Refusal::WrongState(Obstacle::NotScanned));
    }
    Ok(vec![Event::CheckedIn {
        ticket: ticket.id,
        nonce: command.nonce.clone(),
        at: cx.now,
        forced: false,
        purpose: ScanPurpose::Undo,
        reason: Some(command.reason.clone()),
    }])
}
