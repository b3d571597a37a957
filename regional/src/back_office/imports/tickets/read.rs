//! Reads tickets from rows, and finds their shows.

use std::collections::{BTreeMap, HashMap, HashSet};

use common::text::{fold, shortened};
use common::{ShowId, clock};
use domain::imports::{Barcode, OldTicket};
use jiff::{SignedDuration, Timestamp};
use tables::{Outcome, Question, Refusal, Report, Row, RowReport, Statuses, Tier};

use super::columns::{DOUBTED, WORDS};
use super::{Sold, seats};
use crate::back_office::imports::cells::{Codes, cell, quoted};
use crate::back_office::imports::schedule::{DATE, FILM, Planned, Schedule};
use crate::back_office::imports::status::{self, LeftOut};

const MAX_OFFERED_SHOWS: usize = 200;
/// Of a file without dates.
const MAX_EVENTS: usize = 50;

type ShowAt = (ShowId, Timestamp);

#[derive(Default)]
pub(super) struct OfShow<'a> {
    pub sold: Vec<Sold<'a>>,
    /// Their results say why they are skipped.
    pub void: Vec<Sold<'a>>,
}

struct Reader<'a> {
    schedule: Schedule,
    barcodes: Codes,
    /// The barcodes of each booking.
    bookings: HashMap<&'a str, HashSet<&'a str>>,
    /// In a file without dates, the show that was chosen for each event.
    events: HashMap<&'a str, Result<ShowAt, Refusal>>,
}

/// The results of the rows without a show, and the other rows.
pub(super) fn all<'a>(
    rows: &'a [Row],
    schedule: Schedule,
    report: &mut Report,
) -> (Vec<RowReport>, BTreeMap<ShowAt, OfShow<'a>>) {
    let statuses = Statuses::of(rows, &WORDS, report).doubting(DOUBTED);
    let barcodes = Codes::of(rows, "barcode");
    let mut reader = Reader { schedule, barcodes, bookings: HashMap::new(), events: HashMap::new() };
    for row in rows.iter().filter(|row| !cell(row, "booking").is_empty()) {
        reader.bookings.entry(cell(row, "booking")).or_default().insert(cell(row, "barcode"));
    }
    let (mut results, mut by_show) = (Vec::new(), BTreeMap::<ShowAt, OfShow<'a>>::new());
    let (mut void, mut sales) = (Vec::new(), HashMap::new());
    for row in rows {
        let title = Some(shortened(cell(row, "barcode"), 80)).filter(|barcode| !barcode.is_empty());
        let mut result = RowReport::new(row.line, Outcome::Created, title);
        let valid = if seats::is_refund(row) {
            Err(LeftOut::skipped("not-valid", "it is a refund"))
        } else {
            status::require_valid(&statuses, row, report)
        };
        if let Err(why @ LeftOut::Skipped(_)) = valid {
            void.push((row, result, why));
            continue;
        }
        match valid.and_then(|()| reader.read(row, row, report, &mut result)) {
            Ok((show, tickets)) => {
                sales.insert(cell(row, "barcode"), row);
                by_show.entry(show).or_default().sold.push(Sold { row, result, tickets });
            }
            Err(left_out) => {
                left_out.mark(&mut result);
                results.push(result);
            }
        }
    }
    let mut aside = report.aside();
    for (row, mut result, why) in void {
        // The row of a refund may leave the show to that of the sale.
        let sale = sales.get(cell(row, "barcode")).filter(|_| cell(row, DATE.name).is_empty());
        let read = reader.read(row, sale.copied().unwrap_or(row), &mut aside, &mut result);
        why.mark(&mut result);
        match read {
            Ok((show, tickets)) => by_show.entry(show).or_default().void.push(Sold { row, result, tickets }),
            Err(left_out) => {
                if let LeftOut::Refused(fault) = left_out {
                    result
                        .warnings
                        .push(format!("if it was imported before, it is still valid: {}", fault.reason));
                }
                results.push(result);
            }
        }
    }
    (results, by_show)
}

impl<'a> Reader<'a> {
    /// `place` is the row that names the show.
    fn read(
        &mut self,
        row: &Row,
        place: &'a Row,
        report: &mut Report,
        result: &mut RowReport,
    ) -> Result<(ShowAt, Vec<OldTicket>), LeftOut> {
        self.schedule.require_here(place, report)?;
        let written = self.barcodes.read(row)?;
        let barcode = Barcode::new(written).filter(|_| written.is_ascii()).ok_or_else(|| {
            let reason = format!(
                "a barcode must have 1 to {} ASCII characters, and not only zeros",
                Barcode::MAX_CHARS
            );
            LeftOut::refused("invalid-value", reason)
        })?;
        let (id, starts_at) = if place.column_name(DATE.name).is_empty() && cell(place, DATE.name).is_empty()
        {
            if self.events.len() >= MAX_EVENTS && !self.events.contains_key(cell(place, FILM.name)) {
                return Err(LeftOut::refused("missing-value", "the date is missing"));
            }
            let event = self.events.entry(cell(place, FILM.name));
            event.or_insert_with(|| chosen_show(place, &self.schedule, report)).clone()?
        } else {
            dated_show(place, &mut self.schedule, report)?
        };
        let show = self.schedule.shows_at(starts_at).iter().find(|show| show.id == id).ok_or_else(no_show)?;
        let mut seats = seats::of(row, show.view["free_seating"] == true)?;
        if seats[0].is_none() && self.is_quantity_of_booking(row, seats.len(), report)? {
            seats.truncate(1);
        }
        if seats == [None] && !row.column_name("quantity").is_empty() && cell(row, "quantity").is_empty() {
            result.warnings.push("the quantity is missing, so it counts as one ticket".into());
        }
        let title = show.view["title"].as_str().unwrap_or_default();
        if !cell(row, FILM.name).is_empty() && !is_named(show, row) {
            result.warnings.push(format!("the film of this show is {}", quoted(title)));
        }
        let named: Vec<&str> = seats.iter().flatten().map(String::as_str).collect();
        let what =
            if named.is_empty() { format!("{} ×", seats.len()) } else { format!("{},", named.join(" ")) };
        let when = self.schedule.describe(starts_at, show.hall);
        result.title = Some(format!("{}: {what} {when}, {title}", shortened(written, 80)));
        let category = Some(shortened(cell(row, "category"), 100)).filter(|name| !name.is_empty());
        let ticket = |seat| OldTicket { barcode: barcode.clone(), seat, category: category.clone() };
        Ok(((id, starts_at), seats.into_iter().map(ticket).collect()))
    }

    /// Some exports repeat an order's number of tickets in the row of each.
    fn is_quantity_of_booking(
        &self,
        row: &Row,
        quantity: usize,
        report: &mut Report,
    ) -> Result<bool, Refusal> {
        let booking = cell(row, "booking");
        let barcodes = self.bookings.get(booking).map_or(0, HashSet::len);
        if quantity == 1 || barcodes != quantity || row.tier("quantity") != Some(Tier::General) {
            return Ok(false);
        }
        let text = format!(
            "The booking {} has several rows. What does their number of tickets count?",
            quoted(booking)
        );
        let question = Question::new("whose-quantity", "all", row.line, booking, text)
            .choice("of-booking", "the whole booking: each row is one ticket")
            .choice("of-row", "each row");
        Ok(report.ask(question)? == "of-booking")
    }
}

fn no_show() -> Refusal {
    Refusal::new("unknown-show", "there is no such show; import the programme first")
}

fn chosen_show(row: &Row, schedule: &Schedule, report: &mut Report) -> Result<ShowAt, Refusal> {
    let now = clock::now();
    let mut shows: Vec<_> =
        schedule.all().filter(|(_, show)| !show.is_canceled && now < show.ends_at).collect();
    if shows.is_empty() {
        return Err(no_show());
    }
    shows.sort_by_cached_key(|(_, show)| !is_named(show, row));
    let event = row.known(FILM.name).unwrap_or("tickets");
    let text = format!("The file has no dates. Which show is meant by {}?", quoted(event));
    let mut question = Question::about("which-show", event, row.line, text);
    for (at, show) in shows.iter().take(MAX_OFFERED_SHOWS) {
        let title = show.view["title"].as_str().unwrap_or_default();
        question =
            question.choice(show.id.to_string(), format!("{}, {title}", schedule.describe(*at, show.hall)));
    }
    let chosen = report.ask(question)?;
    shows.iter().map(|(at, show)| (show.id, *at)).find(|(id, _)| id.to_string() == chosen).ok_or_else(no_show)
}

fn dated_show(row: &Row, schedule: &mut Schedule, report: &mut Report) -> Result<ShowAt, LeftOut> {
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
    Ok((show.id, starts_at))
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
