//! Imports tickets that another system sold. A ticket is recognised by its show and its barcode.

mod columns;
mod read;
mod seats;
mod void;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use common::{Problem, ReservationId, ShowId, TicketId, clock, text};
use domain::imports::{Barcode, OldSale, OldTicket, Placement, Unplaced, place_after};
use domain::{Show, ShowCommand};
use engine::leaders::{CommandResult, LeaderError};
use futures::StreamExt;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tables::{Outcome, Row, RowReport};

pub(super) use self::columns::{FIELDS, LAYOUTS};
pub(super) use self::void::VoidCall;
use super::cells::{cell, quoted};
use super::http::Import;
use super::schedule::Schedule;
use super::status::LeftOut;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::contacts::Details;
use crate::runtime::forward::{self, Call};
use crate::sales::reservations::{self, requests};

pub(super) const MAX_ROWS: usize = 20_000;

/// Of one row, and of one booking.
const MAX_TICKETS: usize = 50;
/// The seats of the largest hall.
const MAX_TICKETS_OF_SHOW: usize = 5_000;
const SHOWS_AT_ONCE: usize = 4;

/// Compares sales with a show. With a caller, it imports them first. Only at platform version 3.
#[derive(Serialize, Deserialize)]
pub(super) struct TicketsCall {
    sales: Vec<OldSale>,
    /// The tickets that a dry run takes as canceled.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    ending: Vec<TicketId>,
    caller: Option<CallerContext>,
}

/// The state of one ticket after the call.
#[derive(Serialize, Deserialize)]
pub(super) struct Placed {
    placement: Placement,
    reservation: Option<ReservationId>,
    has_unknown_category: bool,
}

impl Call for TicketsCall {
    const NAME: &'static str = "import-tickets";
    type Id = ShowId;
    type Reply = Vec<Placed>;

    async fn run(&self, app: &App, show: ShowId) -> Result<Vec<Placed>, LeaderError> {
        let leaders = &app.engine.leaders;
        let Some(caller) = &self.caller else {
            return Ok(forward::current(app, show).await?.read(|show| self.placed(show)));
        };
        let sales: Arc<[OldSale]> = self.sales.as_slice().into();
        loop {
            let command = ShowCommand::ImportTickets { sales: sales.clone(), chance: rand::random() };
            let request = caller.unkeyed(command);
            match leaders.execute(show, request).await? {
                (_, CommandResult::Done { .. }) => {}
                (handle, CommandResult::Already) => return Ok(handle.read(|show| self.placed(show))),
                (_, CommandResult::Refused { refusal, .. }) => {
                    return Err(LeaderError::Unavailable(format!("{refusal:?}")));
                }
            }
        }
    }
}

impl TicketsCall {
    fn placed(&self, show: &Show) -> Vec<Placed> {
        let placed = |(ticket, placement): (&OldTicket, Placement)| Placed {
            reservation: match placement {
                Placement::Known(id) => show.sales.ticket(id).map(|(reservation, _)| reservation.id),
                _ => None,
            },
            placement,
            has_unknown_category: ticket
                .category
                .as_deref()
                .is_some_and(|name| show.category_named(name).is_none()),
        };
        self.sales
            .iter()
            .flat_map(|sale| &sale.tickets)
            .zip(place_after(show, &self.sales, &self.ending))
            .map(placed)
            .collect()
    }
}

/// A row with its tickets.
struct Sold<'a> {
    row: &'a Row,
    result: RowReport,
    tickets: Vec<OldTicket>,
}

pub(super) async fn import(app: &App, import: &mut Import, rows: &[Row]) -> Result<Vec<RowReport>, Problem> {
    let schedule = Schedule::of(app, &import.cinema, rows).await?;
    let (mut results, by_show) = read::all(rows, schedule, &mut import.report);
    let (caller, mut shows) = (import.caller.clone(), Vec::new());
    for (show, read::OfShow { mut sold, mut void }) in by_show {
        void::subtract(&mut sold, &void, &mut import.report);
        let ending = void::end(app, import, show.0, &sold, &mut void).await;
        let (sold, left_out): (Vec<_>, Vec<_>) =
            sold.into_iter().partition(|sale| sale.result.outcome == Outcome::Created);
        results.extend(void.into_iter().chain(left_out).map(|row| row.result));
        shows.push(import_into(app, show, sold, ending, caller.as_ref()));
    }
    let mut shows = futures::stream::iter(shows).buffered(SHOWS_AT_ONCE);
    while let Some(of_show) = shows.next().await {
        results.extend(of_show?);
    }
    Ok(results)
}

/// A row is imported whole or not at all, so the tickets are placed first, and refused rows left out.
async fn import_into(
    app: &App,
    (show, starts_at): (ShowId, Timestamp),
    mut rows: Vec<Sold<'_>>,
    ending: Vec<TicketId>,
    caller: Option<&CallerContext>,
) -> Result<Vec<RowReport>, Problem> {
    mark_repeated(&mut rows);
    for caller in std::iter::once(None).chain(caller.map(Some)) {
        // The second call gets the unchanged rows too: their tickets must not be mistaken for those of new rows.
        let is_open = |sold: &Sold<'_>| matches!(sold.result.outcome, Outcome::Created | Outcome::Unchanged);
        if !rows.iter().any(|sold| sold.result.outcome == Outcome::Created) {
            break;
        }
        let mut sales = Vec::new();
        let bookings = bookings(&rows, is_open);
        for booking in &bookings {
            let id = ReservationId::new(show, clock::now(), rand::random());
            let (address, details) = customer(rows[booking[0]].row);
            let (contact, details) = match caller {
                Some(_) => {
                    app.contacts.encrypt(address.as_deref(), details.as_ref(), id, starts_at, None).await?
                }
                None => (None, None),
            };
            let tickets = booking.iter().flat_map(|at| rows[*at].tickets.clone()).collect();
            sales.push(OldSale { id, reference: reservations::reference(), contact, details, tickets });
        }
        let call = TicketsCall { sales, ending: ending.clone(), caller: caller.cloned() };
        let mut placed = forward::call(app, show, &call).await.unwrap_or_default().into_iter();
        for at in bookings.into_iter().flatten() {
            let own: Vec<Placed> = placed.by_ref().take(rows[at].tickets.len()).collect();
            if rows[at].result.outcome == Outcome::Created {
                tell(&mut rows[at], &own, caller.is_some());
            }
        }
    }
    Ok(rows.into_iter().map(|sold| sold.result).collect())
}

fn mark_repeated(rows: &mut [Sold<'_>]) {
    let (mut first, mut count) = (BTreeMap::<(Barcode, Option<String>), u64>::new(), 0);
    for Sold { result, tickets, .. } in rows {
        let line = *first.entry((tickets[0].barcode.clone(), tickets[0].seat.clone())).or_insert(result.line);
        count += tickets.len();
        if count > MAX_TICKETS_OF_SHOW {
            LeftOut::refused("sold-out", "the file has more tickets for this show than any hall has seats")
                .mark(result);
        } else if line != result.line && tickets.len() == 1 && tickets[0].seat.is_some() {
            LeftOut::skipped("repeated-row", format!("line {line} has the same ticket")).mark(result);
        } else if line != result.line {
            result
                .warnings
                .push(format!("line {line} has the same barcode, which admits the visitors of both rows"));
        }
    }
}

/// The indices of the rows of each booking: those with one booking number, or else with one barcode.
fn bookings(rows: &[Sold<'_>], is_open: impl Fn(&Sold<'_>) -> bool) -> Vec<Vec<usize>> {
    let (mut bookings, mut latest) = (Vec::<Vec<usize>>::new(), HashMap::<(bool, &str), usize>::new());
    for (at, sold) in rows.iter().enumerate().filter(|(_, sold)| is_open(sold)) {
        let number = cell(sold.row, "booking");
        let key = if number.is_empty() { (false, sold.tickets[0].barcode.as_str()) } else { (true, number) };
        let has_room = |booking: &usize| {
            bookings[*booking].iter().map(|at| rows[*at].tickets.len()).sum::<usize>() + sold.tickets.len()
                <= MAX_TICKETS
        };
        if let Some(booking) = latest.get(&key).copied().filter(has_room) {
            bookings[booking].push(at);
        } else {
            latest.insert(key, bookings.len());
            bookings.push(vec![at]);
        }
    }
    bookings
}

/// Staff can find and call the customer. An address that is not valid is left out, because no mail is sent to it anyway.
fn customer(row: &Row) -> (Option<String>, Option<Details>) {
    let line = |field: &str, most: usize| {
        let line: String = text::clean(cell(row, field))
            .chars()
            .map(|c| if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') { ' ' } else { c })
            .filter(|c| !text::is_disruptive(*c))
            .take(most)
            .collect();
        (!line.is_empty()).then_some(line)
    };
    // Beside `Vorname`, the column `Name` has the last name.
    let name = match (line("first_name", 49), line("last_name", 50), line("name", 100)) {
        (Some(first), None, Some(name)) if !name.contains(&first) => {
            line("name", 50).map(|last| format!("{first} {last}"))
        }
        (Some(first), Some(last), None) => Some(format!("{first} {last}")),
        (first, last, name) => name.or(last).or(first),
    };
    let details = Details {
        name,
        phone: line("phone", 32),
        metadata: line("booking", 100).map(|number| ("booking".to_owned(), number)).into_iter().collect(),
    };
    let address = requests::contact(line("email", 254).as_deref()).ok().flatten();
    (address, (details != Details::default()).then_some(details))
}

/// `placed` is empty if the show did not answer. `is_done`: the call has imported what it could.
fn tell(sold: &mut Sold<'_>, placed: &[Placed], is_done: bool) {
    let refused = sold.tickets.iter().zip(placed).find_map(|(ticket, placed)| match &placed.placement {
        Placement::Refused(why) => Some(refusal(why, ticket.seat.as_deref().unwrap_or_default())),
        Placement::New { .. } | Placement::Known(_) => None,
    });
    let has_new = placed.iter().any(|placed| matches!(placed.placement, Placement::New { .. }));
    let result = &mut sold.result;
    if let Some(refused) = refused {
        return refused.mark(result);
    }
    if placed.is_empty() || (is_done && has_new) {
        return unconfirmed().mark(result);
    }
    result.id = placed.iter().find_map(|placed| placed.reservation).map(|id| id.to_string());
    if !is_done && !has_new {
        result.outcome = Outcome::Unchanged;
    } else if !is_done && placed[0].has_unknown_category {
        result.warnings.push(format!(
            "the show has no category {}, so it counts as adult",
            quoted(cell(sold.row, "category"))
        ));
    }
}

fn unconfirmed() -> LeftOut {
    LeftOut::refused("show-unavailable", "the show did not confirm it; import the file again")
}

fn refusal(why: &Unplaced, seat: &str) -> LeftOut {
    let seat = quoted(seat);
    match why {
        Unplaced::ShowCanceled => LeftOut::refused("show-canceled", "the show is canceled"),
        Unplaced::ShowIsDraft => LeftOut::refused("show-is-draft", "the show is a draft; publish it first"),
        Unplaced::NoSeat => {
            LeftOut::refused("missing-value", "the seat is missing, and the show has no free seating")
        }
        Unplaced::UnknownSeat => LeftOut::refused("unknown-seat", format!("the hall has no seat {seat}")),
        Unplaced::SeatTaken => {
            LeftOut::refused("seat-taken", format!("the seat {seat} is held or sold here"))
        }
        Unplaced::SeatBlocked => {
            LeftOut::refused("seat-blocked", format!("the seat {seat} is blocked; put it on sale first"))
        }
        Unplaced::SeatTwice => {
            LeftOut::refused("seat-taken", format!("another row of the file has the seat {seat}"))
        }
        Unplaced::SoldOut => LeftOut::refused("sold-out", "the show has no free place left"),
        Unplaced::OtherSeat(was) => LeftOut::refused(
            "other-seat",
            format!("this barcode was imported for the seat {}; change seats under Bookings", quoted(was)),
        ),
    }
}
