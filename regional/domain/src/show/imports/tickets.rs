//! Tickets that another system sold. Each becomes an ordinary ticket without a price, which its old barcode also names.
//! Several tickets can share a barcode, as when a system prints one for a whole order.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{JournalBound, ReservationId, TicketId};

use crate::journal::snapshot::packed;
use crate::show::life_cycle::scheduled;
use crate::show::seating::DEFAULT_CATEGORY;
use crate::{
    Contact, Event, Folded, Obstacle, Purpose, Refusal, SeatLine, SeatStatus, Show, Ticket, Verdict,
    Visibility,
};

/// Keeps an entry below half a megabyte. The next command continues.
const TICKETS_AT_ONCE: usize = 300;

/// A barcode in the form in which it is compared. The door's pages have the same rule.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Barcode(Box<str>);

impl Barcode {
    pub const MAX_CHARS: usize = 255;

    /// Ignores case, spaces and hyphens, and the leading zeros of a number, which spreadsheets drop and some scanners
    /// add. `None` if nothing remains, or too much.
    pub fn new(text: &str) -> Option<Self> {
        let kept = text.chars().filter(|c| c.is_ascii_graphic() && *c != '-');
        let code: String = kept.map(|c| c.to_ascii_uppercase()).collect();
        let is_number = code.bytes().all(|byte| byte.is_ascii_digit());
        let code = if is_number { code.trim_start_matches('0') } else { &code };
        (1..=Self::MAX_CHARS).contains(&code.len()).then(|| Self(code.into()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// One order of the other system.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OldSale {
    pub id: ReservationId,
    pub reference: String,
    pub contact: Option<Contact>,
    pub details: Option<Contact>,
    pub tickets: Vec<OldTicket>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OldTicket {
    pub barcode: Barcode,
    pub seat: Option<String>,
    /// The code or the label of one of the show's categories.
    pub category: Option<String>,
}

/// A ticket as the journal stores it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedTicket {
    pub id: TicketId,
    pub barcode: Barcode,
}

/// What the state knows of an imported ticket, or of its successor.
#[derive(Clone, Debug)]
pub(crate) struct Source {
    pub(super) barcode: Barcode,
    /// The name of the seat at the import.
    pub(super) seat: Box<str>,
}

/// What the import of a ticket would do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Placement {
    New {
        seat: u32,
    },
    /// It was imported before, and may have been used, moved or canceled since.
    Known(TicketId),
    Refused(Unplaced),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Unplaced {
    ShowCanceled,
    ShowIsDraft,
    /// The show has numbered seats, and the ticket names none.
    NoSeat,
    UnknownSeat,
    SeatTaken,
    SeatBlocked,
    /// An earlier ticket of the same import has the seat.
    SeatTwice,
    SoldOut,
    /// The barcode was imported for this seat.
    OtherSeat(String),
}

/// The placement of every ticket of the sales, in their order.
pub fn place(show: &Show, sales: &[OldSale]) -> Vec<Placement> {
    place_after(show, sales, &[])
}

/// Like [`place`], as if the tickets `ending` were canceled.
pub fn place_after(show: &Show, sales: &[OldSale], ending: &[TicketId]) -> Vec<Placement> {
    let freed: BTreeSet<u32> = ending.iter().filter_map(|id| Some(show.sales.ticket(*id)?.1.seat)).collect();
    let status =
        |seat: u32| if freed.contains(&seat) { SeatStatus::Free } else { show.seats[seat as usize].status() };
    let tickets: Vec<&OldTicket> = sales.iter().flat_map(|sale| &sale.tickets).collect();
    let is_numbered = !show.plan.facts.rules.free_seating;
    let named = |ticket: &OldTicket| {
        ticket.seat.as_deref().filter(|_| is_numbered).map(|name| seat_named(show, name))
    };
    let mut before: BTreeMap<&Barcode, Vec<(TicketId, &str)>> = BTreeMap::new();
    for (own, source) in &show.imported {
        before.entry(&source.barcode).or_default().push((TicketId::within(show.id(), *own), &source.seat));
    }
    // First those that were imported for the same seat, so that the order of a file's rows does not matter.
    let same: Vec<Option<TicketId>> = tickets
        .iter()
        .map(|ticket| {
            let written = ticket.seat.as_deref()?;
            let name = named(ticket).flatten().map_or(written, |seat| show.plan.place(seat).name);
            let known = before.get_mut(&ticket.barcode)?;
            let at = known.iter().position(|(_, seat)| seat.eq_ignore_ascii_case(name))?;
            Some(known.swap_remove(at).0)
        })
        .collect();
    let mut taken = BTreeSet::new();
    let mut free = show
        .plan
        .present()
        .filter(|seat| show.plan.place(*seat).kind.is_general() && status(*seat) == SeatStatus::Free);
    let placement = |(ticket, same): (&OldTicket, Option<TicketId>)| {
        if let Some(known) = same {
            return Ok(Placement::Known(known));
        }
        if let Some((known, seat)) = before.get_mut(&ticket.barcode).and_then(Vec::pop) {
            let differs = named(ticket).is_some();
            return if differs { Err(Unplaced::OtherSeat(seat.into())) } else { Ok(Placement::Known(known)) };
        }
        scheduled(show).map_err(|_| Unplaced::ShowCanceled)?;
        if show.plan.facts.details.visibility == Visibility::Draft {
            return Err(Unplaced::ShowIsDraft);
        }
        let seat = match named(ticket) {
            Some(seat) => seat.ok_or(Unplaced::UnknownSeat)?,
            None if is_numbered => return Err(Unplaced::NoSeat),
            None => free.next().ok_or(Unplaced::SoldOut)?,
        };
        match status(seat) {
            SeatStatus::Free if taken.insert(seat) => Ok(Placement::New { seat }),
            SeatStatus::Free => Err(Unplaced::SeatTwice),
            SeatStatus::Blocked => Err(Unplaced::SeatBlocked),
            SeatStatus::Held | SeatStatus::Sold => Err(Unplaced::SeatTaken),
        }
    };
    tickets.iter().copied().zip(same).map(placement).map(|is| is.unwrap_or_else(Placement::Refused)).collect()
}

/// Other systems write `a 07`, `A-7` or `A/7` for `A7`.
pub(super) fn seat_named(show: &Show, name: &str) -> Option<u32> {
    let usual = || {
        let upper = name.to_uppercase();
        let row = upper.trim_end_matches(|c: char| c.is_ascii_digit());
        let number: u32 = upper[row.len()..].parse().ok()?;
        let row = row.trim_end_matches([' ', '-', '/', '.', ':', '_']);
        let row = row.parse::<u32>().map_or_else(|_| row.to_owned(), |row| row.to_string());
        // `A1-2` and `1-12` must not be read as `A12` and `11-2`.
        let joined = || row.ends_with(char::is_alphabetic).then(|| show.plan.seat(&format!("{row}{number}")));
        show.plan.seat(&format!("{row}-{number}")).or_else(|| joined().flatten())
    };
    show.plan.seat(name).or_else(usual)
}

/// Imports the new tickets of as many sales as fit into an entry.
pub(crate) fn import(show: &Show, sales: &[OldSale], chance: u32, now: Timestamp) -> Verdict {
    let mut placements = place(show, sales).into_iter();
    let (mut events, mut ids, mut count) = (Vec::new(), BTreeSet::new(), 0_u32);
    for sale in sales {
        let (mut seats, mut tickets) = (Vec::new(), Vec::new());
        for (ticket, placement) in sale.tickets.iter().zip(&mut placements) {
            let Placement::New { seat } = placement else { continue };
            let category = ticket.category.as_deref().and_then(|name| show.category_named(name));
            let category = category.unwrap_or(DEFAULT_CATEGORY).to_owned();
            seats.push(SeatLine { seat, category, amount: 0, discount: 0 });
            let id = TicketId::new(show.id(), now, chance.wrapping_add(count));
            tickets.push(ImportedTicket { id, barcode: ticket.barcode.clone() });
            count += 1;
        }
        // A seat can become free between two commands of one import; its ticket waits for the next import.
        if seats.is_empty() || show.sales.reservations.contains_key(&sale.id) {
            continue;
        }
        if sale.id.journal() != show.sales.id() || !ids.insert(sale.id) {
            return Err(Refusal::WrongState(Obstacle::ReservationExists));
        }
        events.push(Event::Reserved {
            reservation: sale.id,
            reference: sale.reference.clone(),
            customer: None,
            contact: sale.contact.clone(),
            details: sale.details.clone(),
            seats,
            expires_at: now,
            held_since: None,
            origin: None,
            waived: Vec::new(),
            may_be_sale: false,
        });
        events.push(Event::TicketsImported { reservation: sale.id, tickets });
        if count as usize >= TICKETS_AT_ONCE {
            break;
        }
    }
    Ok(events)
}

impl Show {
    /// The code of the category that has this code or label.
    pub fn category_named(&self, name: &str) -> Option<&str> {
        let name = name.to_lowercase();
        let terms = self.sales.terms().into_iter().flat_map(|terms| &terms.categories);
        let labels = terms.map(|category| (&category.label, &category.code));
        let codes = self.plan.facts.prices.iter().map(|price| (&price.category, &price.category));
        codes.chain(labels).find(|(known, _)| known.to_lowercase() == name).map(|(_, code)| code.as_str())
    }

    pub fn barcode_of(&self, ticket: &Ticket) -> Option<&Barcode> {
        self.imported.get(&ticket.own).map(|source| &source.barcode)
    }

    pub(crate) fn tickets_of_barcode(&self, barcode: &Barcode) -> impl Iterator<Item = TicketId> {
        let own = self.imported.iter().filter(move |(_, source)| source.barcode == *barcode);
        own.map(|(own, _)| TicketId::within(self.id(), *own))
    }

    pub(crate) fn tickets_imported(
        &mut self,
        reservation: ReservationId,
        tickets: &[ImportedTicket],
        at: Timestamp,
    ) -> Folded {
        let slot = self.sales.slot(reservation)?;
        let change = self.sales.sold(slot, &tickets.iter().map(|ticket| ticket.id).collect::<Vec<_>>());
        self.mark_seats(change, at)?;
        let sold = &mut self.sales.reservations[slot];
        (sold.purpose, sold.seller) = (Purpose::Imported, None);
        for (line, ticket) in sold.seats.iter().zip(tickets) {
            let source =
                Source { barcode: ticket.barcode.clone(), seat: self.plan.place(line.seat).name.into() };
            self.imported.insert(ticket.id.own(), source);
        }
        Ok(())
    }

    /// The holder of an imported ticket never gets its successor, so the old barcode names that from now on.
    pub(crate) fn ticket_replaced(&mut self, old: TicketId, new: TicketId) {
        if let Some(source) = self.imported.remove(&old.own()) {
            self.imported.insert(new.own(), source);
        }
    }
}

packed!(struct Source { barcode, seat });
packed!(struct Barcode(_));
