//! Tickets and scans as the door sees them.

use common::{ReservationId, ShowId, TicketId};
use domain::{GroupScan, Reservation, ScanPurpose, Show, Ticket, TicketStatus, WithId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::sales::reservations::view::ShowBrief;
use crate::sales::tickets::category;

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DoorTicket {
    id: TicketId,
    reservation_id: ReservationId,
    /// The short code of the reservation.
    #[schema(example = "K7QM2XPD")]
    reference: String,
    #[schema(example = "A1")]
    seat: String,
    #[schema(example = "adult")]
    category: String,
    /// The cinema's name for the category, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    category_label: Option<String>,
    /// What the visitor must show at the door for this category.
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<String>,
    status: TicketStatus,
    /// Whether the visitor left and may enter again.
    outside: bool,
    /// The first admission.
    #[serde(skip_serializing_if = "Option::is_none")]
    admitted_at: Option<Timestamp>,
    /// The code of the system that sold it, as a reservation lists it.
    #[serde(skip_serializing_if = "Option::is_none")]
    barcode: Option<String>,
    /// Present if the code of its group was replaced. Codes of an earlier edition do not admit.
    #[serde(skip_serializing_if = "Option::is_none")]
    edition: Option<u8>,
}

impl DoorTicket {
    fn of(show: &Show, reservation: WithId<'_, Reservation>, ticket: WithId<'_, Ticket>) -> Self {
        let terms = show.sales.category_terms(&reservation, ticket.seat);
        Self {
            id: ticket.id,
            reservation_id: reservation.id,
            reference: reservation.reference.to_string(),
            seat: show.plan.place(ticket.seat).name.to_owned(),
            category: category(show, &reservation, &ticket),
            category_label: terms.map(|terms| terms.label.clone()),
            proof: terms.and_then(|terms| terms.proof.clone()),
            status: ticket.status,
            outside: ticket.is_outside(),
            admitted_at: show.admission(&ticket).map(|admission| admission.at.time()),
            edition: Some(show.edition(reservation.id)).filter(|edition| *edition > 0),
            barcode: show.barcode_of(&ticket).map(|barcode| barcode.as_str().to_owned()),
        }
    }

    pub fn id(&self) -> TicketId {
        self.id
    }

    /// At most `count` tickets that follow `after`, in the order of their reservations.
    pub fn list(show: &Show, after: Option<TicketId>, count: usize) -> Vec<Self> {
        let mut all =
            show.sales.reservations.values().flat_map(|of| of.tickets().map(move |ticket| (of, ticket)));
        if after.is_some_and(|after| !all.any(|(_, ticket)| ticket.id == after)) {
            return Vec::new();
        }
        all.take(count).map(|(reservation, ticket)| Self::of(show, reservation, ticket)).collect()
    }
}

/// The fields about a single ticket describe the first of `tickets`.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct Scanned {
    /// `admitted`, `left` or `undone`.
    #[schema(example = "admitted")]
    result: String,
    ticket_id: TicketId,
    reservation_id: ReservationId,
    seat: String,
    category: String,
    /// The cinema's name for the category, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    category_label: Option<String>,
    /// What the visitor must show at the door for this category.
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<String>,
    /// The first admission, by the scanner's clock if it was offline.
    admitted_at: Option<Timestamp>,
    /// When the server recorded that admission.
    recorded_at: Option<Timestamp>,
    show_id: ShowId,
    show: ShowBrief,
    /// All tickets for which this scan is recorded.
    tickets: Vec<DoorTicket>,
    /// The other tickets of the group, in any state.
    others: Vec<DoorTicket>,
}

impl Scanned {
    /// `None` if the show has not recorded the scan.
    pub fn of(show: &Show, scan: &GroupScan) -> Option<Self> {
        let view =
            |id| show.sales.ticket(id).map(|(reservation, ticket)| DoorTicket::of(show, reservation, ticket));
        let passed = show.scanned_with(&scan.nonce);
        let others = show.tickets_of(&scan.party).into_iter().filter(|ticket| !passed.contains(&ticket.id));
        let first = view(*passed.first()?)?;
        let result = match scan.purpose {
            ScanPurpose::Entry => "admitted",
            ScanPurpose::Exit => "left",
            ScanPurpose::Undo => "undone",
        };
        Some(Self {
            result: result.into(),
            ticket_id: first.id,
            reservation_id: first.reservation_id,
            seat: first.seat,
            category: first.category,
            category_label: first.category_label,
            proof: first.proof,
            admitted_at: first.admitted_at,
            recorded_at: show.admission(&show.sales.ticket(first.id)?.1).map(|scan| scan.recorded_at.time()),
            show_id: show.id(),
            show: ShowBrief::of(show),
            tickets: passed.iter().copied().filter_map(view).collect(),
            others: others.filter_map(|ticket| view(ticket.id)).collect(),
        })
    }
}
