//! Imports tickets that another system sold. A ticket is recognised by its show and its barcode.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use common::text::{self, fold, shortened};
use common::{Problem, ReservationId, ShowId, clock};
use engine::leaders::{CommandResult, LeaderError};
use futures::StreamExt;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use show::imports::{Barcode, OldSale, OldTicket, Placement, Unplaced, place};
use show::{Command, Show};
use tables::{Field, Outcome, Question, Report, Row, RowReport};

use super::cells::{Codes, cell, quoted};
use super::http::Import;
use super::schedule::{DATE, FILM, HALL, Planned, Schedule, TIME};
use super::status::{self, LeftOut};
use crate::app::App;
use crate::commands::CallerContext;
use crate::contacts::Details;
use crate::forward::{self, Call};
use crate::reservations::{self, requests};

pub(super) const MAX_ROWS: usize = 20_000;

pub(super) const FIELDS: &[Field] = &[
    Field::text(
        "barcode",
        &[
            "ticket_barcode",
            "bar_code",
            "qr_code",
            "strichcode",
            "ticket_code",
            "ticketcode",
            "code",
            "secret",
            "ticket_number",
            "ticket_no",
            "ticketnummer",
            "ticket_nr",
            "ticket_id",
            "ticket",
        ],
    )
    .required(),
    DATE,
    TIME,
    HALL,
    FILM,
    Field::text("row", &["seat_row", "reihe"]),
    Field::text(
        "seat",
        &["seats", "seat_number", "seat_no", "platz", "sitz", "sitzplatz", "platze", "platznummer"],
    ),
    Field::text("quantity", &["qty", "tickets", "admissions", "anzahl", "menge"]),
    Field::text("category", &["ticket_type", "type", "price_type", "kategorie", "ticketart", "tarif"]),
    Field::text(
        "booking",
        &[
            "booking_number",
            "booking_id",
            "booking_reference",
            "order",
            "order_number",
            "order_id",
            "order_code",
            "reference",
            "buchung",
            "buchungsnummer",
            "bestellung",
            "bestellnummer",
        ],
    ),
    Field::text("name", &["customer", "customer_name", "attendee_name", "kunde", "kundenname"]),
    Field::text("email", &["e_mail", "email_address", "customer_email", "e_mail_adresse", "mail"]),
    Field::text("phone", &["telephone", "phone_number", "mobile", "telefon", "telefonnummer"]),
    status::FIELD,
];

/// Of one row, and of one booking.
const MAX_TICKETS: usize = 50;
/// The seats of the largest hall.
const MAX_TICKETS_OF_SHOW: usize = 5_000;
const SHOWS_AT_ONCE: usize = 4;

/// Compares sales with a show. With a caller, it imports them first. Only at platform version 3.
#[derive(Serialize, Deserialize)]
pub(super) struct TicketsCall {
    sales: Vec<OldSale>,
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
    type Reply = Vec<Placed>;

    async fn run(&self, app: &App, show: ShowId) -> Result<Vec<Placed>, LeaderError> {
        let leaders = &app.engine.leaders;
        let Some(caller) = &self.caller else {
            let handle = leaders.get(show).await?;
            handle.prove_current().await?;
            return Ok(handle.read(|show| self.placed(show)));
        };
        let sales: Arc<[OldSale]> = self.sales.as_slice().into();
        loop {
            let command = Command::ImportTickets { sales: sales.clone(), chance: rand::random() };
            let request = caller
                .request(command, None, "", &())
                .map_err(|problem| LeaderError::Broken(problem.detail))?;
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
                Placement::Known(id) => show.ticket(id).map(|(reservation, _)| reservation.id),
                _ => None,
            },
            placement,
            has_unknown_category: ticket
                .category
                .as_deref()
                .is_some_and(|name| show.category_named(name).is_none()),
        };
        self.sales.iter().flat_map(|sale| &sale.tickets).zip(place(show, &self.sales)).map(placed).collect()
    }
}

/// A row with its tickets.
struct Sold<'a> {
    row: &'a Row,
    result: RowReport,
    tickets: Vec<OldTicket>,
}

pub(super) async fn import(app: &App, import: &mut Import, rows: &[Row]) -> Result<Vec<RowReport>, Problem> {
    let mut schedule = Schedule::of(app, &import.cinema, rows).await?;
    let barcodes = Codes::of(rows, "barcode");
    let (mut results, mut by_show) = (Vec::new(), BTreeMap::<(ShowId, Timestamp), Vec<Sold<'_>>>::new());
    for row in rows {
        let title = Some(shortened(cell(row, "barcode"), 80)).filter(|barcode| !barcode.is_empty());
        let mut result = RowReport::new(row.line, Outcome::Created, title);
        match read(row, &barcodes, &mut schedule, &mut import.report, &mut result) {
            Ok((show, tickets)) => by_show.entry(show).or_default().push(Sold { row, result, tickets }),
            Err(left_out) => {
                left_out.mark(&mut result);
                results.push(result);
            }
        }
    }
    let caller = import.caller.as_ref();
    let shows: Vec<_> =
        by_show.into_iter().map(|(show, sold)| import_into(app, show, sold, caller)).collect();
    let mut shows = futures::stream::iter(shows).buffered(SHOWS_AT_ONCE);
    while let Some(of_show) = shows.next().await {
        results.extend(of_show?);
    }
    Ok(results)
}

fn read(
    row: &Row,
    barcodes: &Codes,
    schedule: &mut Schedule,
    report: &mut Report,
    result: &mut RowReport,
) -> Result<((ShowId, Timestamp), Vec<OldTicket>), LeftOut> {
    status::require_valid(row)?;
    let written = barcodes.read(row)?;
    let barcode = Barcode::new(written).filter(|_| written.is_ascii()).ok_or_else(|| {
        let reason =
            format!("a barcode must have 1 to {} ASCII characters, and not only zeros", Barcode::MAX_CHARS);
        LeftOut::refused("invalid-value", reason)
    })?;
    let seats = seats(row)?;
    let (starts_at, hall) = (schedule.starts_at(row, report), schedule.hall(row, report));
    let (starts_at, hall) = (starts_at?, hall?);
    let (there, elsewhere): (Vec<_>, Vec<_>) =
        schedule.shows_at(starts_at).iter().partition(|show| hall.is_none_or(|hall| show.hall == hall));
    // After a move, the row's hall has no show, or that of another film.
    let moved = elsewhere.iter().find(|show| !show.is_canceled && is_named(show, row));
    if let Some(moved) = moved.filter(|_| !there.iter().any(|show| is_named(show, row))) {
        let reason =
            format!("this film is shown at {}; correct the hall", schedule.describe(starts_at, moved.hall));
        return Err(LeftOut::refused("unknown-show", reason));
    }
    let show = match the_show(there, row) {
        Err(_) if starts_at < clock::now() - SignedDuration::from_hours(4) => None,
        Err(None) => {
            let place =
                hall.map_or_else(|| schedule.local(starts_at), |hall| schedule.describe(starts_at, hall));
            return Err(LeftOut::refused(
                "unknown-show",
                format!("there is no show at {place}; import the programme first"),
            ));
        }
        Err(Some(left_out)) => return Err(left_out),
        Ok(show) => Some(show).filter(|show| clock::now() < show.ends_at),
    };
    let show = show.ok_or_else(|| LeftOut::skipped("past-show", "the show is over"))?;
    // Shows that begin together may have swapped halls since the file was written, and then only the film tells them apart.
    let is_told_by_film = is_named(show, row) && !elsewhere.iter().any(|other| is_named(other, row));
    let has_moved = |show: &&Planned| show.view["has_moved"] == true;
    if !is_told_by_film && !elsewhere.is_empty() && (has_moved(&show) || elsewhere.iter().any(has_moved)) {
        require_present_halls(starts_at, &schedule.local(starts_at), row, report)?;
    }
    let title = show.view["title"].as_str().unwrap_or_default();
    if !cell(row, FILM.name).is_empty() && !is_named(show, row) {
        result.warnings.push(format!("the film of this show is {}", quoted(title)));
    }
    let named: Vec<&str> = seats.iter().flatten().map(String::as_str).collect();
    let what = if named.is_empty() { format!("{} ×", seats.len()) } else { format!("{},", named.join(" ")) };
    result.title = Some(format!(
        "{}: {what} {}, {title}",
        shortened(written, 80),
        schedule.describe(starts_at, show.hall)
    ));
    let category = Some(shortened(cell(row, "category"), 100)).filter(|name| !name.is_empty());
    let ticket = |seat| OldTicket { barcode: barcode.clone(), seat, category: category.clone() };
    Ok(((show.id, starts_at), seats.into_iter().map(ticket).collect()))
}

fn require_present_halls(at: Timestamp, local: &str, row: &Row, report: &mut Report) -> Result<(), LeftOut> {
    let text = format!("A show at {local} has changed its hall. Which halls does the file name?");
    let question = Question::new("moved-show", at.as_second(), row.line, local, text)
        .choice("present-halls", "the present ones")
        .choice("earlier-halls", "the earlier ones: leave these rows out");
    if report.ask(question)? == "present-halls" {
        return Ok(());
    }
    Err(LeftOut::refused("moved-show", "a show at this time has changed its hall; correct the hall"))
}

/// Other systems add versions to titles, as in `Paper Moons (3D)`.
fn is_named(show: &Planned, row: &Row) -> bool {
    fold(cell(row, FILM.name)).contains(&fold(show.view["title"].as_str().unwrap_or_default()))
}

/// The one of the shows at a row's time and place that the row means. `Err(None)` if there is none.
fn the_show<'a>(mut shows: Vec<&'a Planned>, row: &Row) -> Result<&'a Planned, Option<LeftOut>> {
    if shows.iter().any(|show| is_named(show, row)) {
        shows.retain(|show| is_named(show, row));
    }
    if shows.iter().any(|show| !show.is_canceled) {
        shows.retain(|show| !show.is_canceled);
    }
    match shows[..] {
        [] => Err(None),
        [show] => Ok(show),
        [show, ..] if show.is_canceled => Ok(show),
        _ => Err(Some(LeftOut::refused("missing-value", "several shows begin at this time; name the hall"))),
    }
}

/// For each ticket of the row its seat, if it names any.
fn seats(row: &Row) -> Result<Vec<Option<String>>, LeftOut> {
    let letters = cell(row, "row");
    let with_row = |seat: String| {
        let is_bare = !letters.is_empty() && seat.bytes().all(|byte| byte.is_ascii_digit());
        Some(shortened(&if is_bare { format!("{letters}-{seat}") } else { seat }, 40))
    };
    let seats: Vec<Option<String>> = row.list("seat").into_iter().map(with_row).collect();
    let count = match row.integer("quantity")? {
        Some(quantity) => usize::try_from(quantity).unwrap_or(0),
        None => seats.len().max(1),
    };
    if !(1..=MAX_TICKETS).contains(&count) {
        return Err(LeftOut::refused("invalid-value", format!("a row must have 1 to {MAX_TICKETS} tickets")));
    }
    match seats.len() {
        0 => Ok(vec![None; count]),
        named if named == count => Ok(seats),
        named => Err(LeftOut::refused(
            "invalid-value",
            format!("the quantity is {count}, but the row names {named} seats"),
        )),
    }
}

/// A row is imported whole or not at all, so the tickets are placed first, and refused rows left out.
async fn import_into(
    app: &App,
    (show, starts_at): (ShowId, Timestamp),
    mut rows: Vec<Sold<'_>>,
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
        let call = TicketsCall { sales, caller: caller.cloned() };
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
    let details = Details {
        name: line("name", 100),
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
        return LeftOut::refused("show-unavailable", "the show did not confirm it; import the file again")
            .mark(result);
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
