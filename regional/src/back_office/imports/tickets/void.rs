//! Compares the rows of canceled tickets with the file's other rows, and with what earlier imports have stored.

use std::collections::BTreeMap;

use common::{RefundId, ReservationId, ShowId, TicketId, clock};
use domain::imports::{Barcode, OldTicket, StillValid, VoidTicket, still_valid};
use domain::{Cancel, ShowCommand, versions};
use engine::leaders::LeaderError;
use serde::{Deserialize, Serialize};
use tables::{Change, Outcome, Question, Report};

use super::{MAX_TICKETS_OF_SHOW, Sold, seats};
use crate::back_office::imports::cells::cell;
use crate::back_office::imports::http::Import;
use crate::back_office::imports::status::{self, LeftOut};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::forward::{self, Call};

/// Finds the void tickets that still admit. With a caller, it cancels them first. Only at platform version 4.
#[derive(Serialize, Deserialize)]
pub struct VoidCall {
    kept: Vec<OldTicket>,
    void: Vec<VoidTicket>,
    caller: Option<CallerContext>,
}

impl Call for VoidCall {
    const NAME: &'static str = "import-void-tickets";
    type Id = ShowId;
    type Reply = Vec<Vec<StillValid>>;

    async fn run(&self, app: &App, show: ShowId) -> Result<Self::Reply, LeaderError> {
        let leaders = &app.engine.leaders;
        let mut handle = forward::current(app, show).await?;
        let found = handle.read(|show| still_valid(show, &self.kept, &self.void));
        let Some(caller) = &self.caller else { return Ok(found) };
        let mut orders = BTreeMap::<ReservationId, Vec<String>>::new();
        for ticket in found.into_iter().flatten() {
            orders.entry(ticket.reservation).or_default().push(ticket.seat);
        }
        for (reservation, seats) in orders {
            let refund = RefundId::new(show, clock::now(), rand::random());
            let command =
                ShowCommand::Cancel(Cancel { reservation, seats: Some(seats), by_staff: true, refund });
            let request = caller.unkeyed(command);
            // After a refusal, the reply has the tickets.
            handle = leaders.execute(show, request).await?.0;
        }
        Ok(handle.read(|show| still_valid(show, &self.kept, &self.void)))
    }
}

/// Takes from the sales what other rows refund.
pub(super) fn subtract(sold: &mut [Sold<'_>], void: &[Sold<'_>], report: &mut Report) {
    let mut rows = BTreeMap::<Barcode, Vec<usize>>::new();
    for (at, sale) in sold.iter().enumerate().take(MAX_TICKETS_OF_SHOW) {
        rows.entry(sale.tickets[0].barcode.clone()).or_default().push(at);
    }
    let has_groups = rows.values().any(|rows| rows.len() > 1);
    let refunds = void.iter().flat_map(|row| row.tickets.iter().map(move |ticket| (row, ticket)));
    for (refund, ticket) in refunds.take(MAX_TICKETS_OF_SHOW) {
        let is_certain = seats::is_refund(refund.row);
        // Where a group has a row for each ticket, a void row is one more of them.
        if !is_certain && has_groups && ticket.seat.is_none() {
            continue;
        }
        let is_same = |own: &OldTicket| ticket.seat.is_none() || own.seat == ticket.seat;
        let mut sales = rows.get(&ticket.barcode).into_iter().flatten();
        let Some((at, place)) =
            sales.find_map(|at| Some((*at, sold[*at].tickets.iter().rposition(is_same)?)))
        else {
            continue;
        };
        let (sale, line) = (&mut sold[at], refund.row.line);
        if !is_certain {
            let barcode = ticket.barcode.as_str();
            let text = format!("The ticket {barcode} is listed as valid and as canceled. Is it valid?");
            match report.ask(Question::about("listed-twice", barcode, line, text).valid_or_void()) {
                Ok(answer) if answer == "void" => {}
                Ok(_) => continue,
                Err(open) => {
                    LeftOut::from(open).mark(&mut sale.result);
                    continue;
                }
            }
        }
        sale.tickets.remove(place);
        if sale.tickets.is_empty() {
            LeftOut::skipped("not-valid", format!("line {line} refunds it")).mark(&mut sale.result);
        } else {
            sale.result.warnings.push(format!("line {line} refunds one of its tickets"));
        }
    }
}

/// Offers to cancel the void tickets that still admit. Returns those that a dry run would cancel.
pub(super) async fn end(
    app: &App,
    import: &mut Import,
    show: ShowId,
    sold: &[Sold<'_>],
    void: &mut [Sold<'_>],
) -> Vec<TicketId> {
    if void.is_empty() {
        return Vec::new();
    }
    if app.view.version() < versions::VOID_IMPORTS {
        import
            .report
            .warn("until the upgrade is finished, canceled tickets of an earlier import stay valid here");
        return Vec::new();
    }
    let listed = void.iter().flat_map(|Sold { row, tickets, .. }| {
        let is_whole_group = cell(row, "seat").is_empty() && cell(row, "quantity").is_empty();
        tickets.iter().map(move |ticket| VoidTicket { ticket: ticket.clone(), is_whole_group })
    });
    let kept = sold.iter().flat_map(|sale| &sale.tickets).take(MAX_TICKETS_OF_SHOW).cloned().collect();
    let mut call = VoidCall { kept, void: listed.take(MAX_TICKETS_OF_SHOW).collect(), caller: None };
    let mut ending = Vec::new();
    let found = by_row(forward::call(app, show, &call).await.unwrap_or_default(), void);
    for (Sold { result, .. }, found) in void.iter_mut().zip(found) {
        let Some(found) = found else {
            super::unconfirmed().mark(result);
            continue;
        };
        let Some(first) = found.first() else { continue };
        let text = "Tickets that the file lists as canceled are still valid here, from an earlier import. Cancel them?";
        if !import.may_end {
            not_canceled().mark(result);
        } else if status::is_to_end("void-tickets", text, result, &mut import.report) {
            (result.outcome, result.code, result.reason) = (Outcome::Updated, None, None);
            result.changes.push(Change { field: "status".into(), from: None, to: Some("canceled".into()) });
            ending.extend(found.iter().map(|ticket| ticket.id));
        }
        result.id = Some(first.reservation.to_string());
    }
    if ending.is_empty() || import.caller.is_none() {
        return ending;
    }
    call.caller.clone_from(&import.caller);
    let left = by_row(forward::call(app, show, &call).await.unwrap_or_default(), void);
    for (Sold { result, .. }, left) in void.iter_mut().zip(left) {
        match left {
            None => super::unconfirmed().mark(result),
            Some(left) if left.is_empty() => {}
            Some(_) => not_canceled().mark(result),
        }
    }
    Vec::new()
}

fn not_canceled() -> LeftOut {
    LeftOut::refused("still-valid", "it is void in the file, but still valid here; cancel it under Bookings")
}

/// `None` for a row about which the show has not answered.
fn by_row(reply: Vec<Vec<StillValid>>, rows: &[Sold<'_>]) -> Vec<Option<Vec<StillValid>>> {
    let mut reply = reply.into_iter();
    let of_row = |row: &Sold<'_>| {
        let own: Vec<Vec<StillValid>> = reply.by_ref().take(row.tickets.len()).collect();
        (own.len() == row.tickets.len()).then(|| own.concat())
    };
    rows.iter().map(of_row).collect()
}
