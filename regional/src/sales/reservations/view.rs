//! Reservations as the API represents them.

use std::collections::BTreeMap;

use common::catalogue::AgeRating;
use common::proto::notices::ShowFacts;
use common::{CinemaId, Currency, Money, PaymentId, ReservationId, ShowId, TicketId, UserId, clock};
use domain::{
    Breakdown, CommandRecord, Contact, Event, Line, RefundTier, Reservation, ReservationStatus, SeatType,
    Show, TicketStatus, Waiver, WithId,
};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::breakdown::BreakdownView;
use crate::catalogue::shows::view::local_text;
use crate::runtime::contacts::{Details, HasContact, Sealed};

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ReservationView {
    pub id: ReservationId,
    /// A short code for people.
    #[schema(example = "K7QM2XPD")]
    pub reference: String,
    pub show_id: ShowId,
    pub status: ReservationStatus,
    pub seats: Vec<ReservedSeat>,
    /// With fees, food and drink, discounts and tax.
    pub total: Money,
    /// The lines of the total. Absent if the reservation has neither terms nor a discount.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub breakdown: Option<BreakdownView>,
    /// The terms for cancellations under which it was made. Absent if they are the default: the whole price until two
    /// hours before the start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refund_tiers: Option<Vec<RefundTier>>,
    /// If the show's time or hall has changed since: until when a cancellation refunds everything, whatever the tiers. Absent in
    /// lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "2026-11-21T20:15:00+01:00")]
    pub full_refund_until_local: Option<String>,
    /// When staff handed out the food and drink.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub items_handed_out_at: Option<Timestamp>,
    /// What the customer must still pay to get the tickets. Zero unless the status is `reserved`.
    pub due: Money,
    pub created_at: Timestamp,
    /// The last change of the reservation, its payments or its tickets. Changes of the show do not count.
    pub updated_at: Timestamp,
    pub expires_at: Timestamp,
    /// The number of seconds left to pay, by the server's clock. 0 after the deadline.
    pub expires_in_seconds: i64,
    /// `true` if it was kept for payment at the counter, also after its payment or end. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pay_at_counter: bool,
    /// With `pay_at_counter`: `expires_at` in the cinema's time zone.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "2026-11-21T19:45:00+01:00")]
    pub pay_by_local: Option<String>,
    pub customer_id: Option<UserId>,
    /// The account of `customer_id` as it is now. Only for staff who read, list or search other people's reservations.
    /// Absent after the account was erased, and while the service that has the accounts is not available.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer: Option<CustomerView>,
    /// Absent after its key was deleted. For staff, also absent while the service that has the keys is not
    /// available.
    pub contact_email: Option<String>,
    /// What `contact_email` is opened from ([`crate::runtime::contacts`]).
    #[serde(skip)]
    pub sealed: Option<Contact>,
    /// Absent in the same cases as `contact_email`.
    #[schema(example = "Ann Example")]
    pub contact_name: Option<String>,
    /// Absent in the same cases as `contact_email`.
    #[schema(example = "+49 30 123456")]
    pub contact_phone: Option<String>,
    /// Empty in the cases in which `contact_email` is absent.
    #[schema(example = json!({"order": "A-1042"}))]
    pub metadata: BTreeMap<String, String>,
    /// The encrypted name, phone number and metadata.
    #[serde(skip)]
    pub sealed_details: Option<Contact>,
    /// The reservation whose tickets this one replaces once it is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exchanged_from: Option<ReservationId>,
    /// The reservation for which tickets of this one were exchanged last.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exchanged_to: Option<ReservationId>,
    /// Present if another system sold the tickets. They have no price, payment or receipt here, and cause no mail.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub imported: Option<bool>,
    /// Present if it is the order of a gift card. It has no seats, and its `show` is the cinema's business day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub gift_card: Option<bool>,
    pub payments: Vec<PaymentId>,
    pub tickets: Vec<TicketBrief>,
    /// The rules that staff overrode for this reservation.
    pub waivers: Vec<Waiver>,
    pub show: ShowBrief,
}

/// A customer with an account, or a guest who booked online.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct CustomerView {
    #[schema(example = "Ann Example")]
    pub name: String,
    #[schema(example = "ann@example.org")]
    pub email: String,
    #[schema(example = "+4930123456")]
    pub phone: Option<String>,
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ReservedSeat {
    #[schema(example = "A1")]
    pub seat: String,
    #[serde(rename = "type")]
    pub kind: SeatType,
    #[schema(example = "adult")]
    pub category: String,
    pub price: Money,
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct TicketBrief {
    pub id: TicketId,
    #[schema(example = "A1")]
    pub seat: String,
    pub status: TicketStatus,
    /// Whether the visitor left and may enter again.
    pub outside: bool,
    /// The code of the system that sold it, as it is compared: in upper case, and without spaces, hyphens and the leading
    /// zeros of a number. Several tickets can share one. Needs the permission `ticket:read`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "4006381333931")]
    barcode: Option<String>,
    /// It admits whoever has it, so only [`super::barcodes`] puts it into a response.
    #[serde(skip)]
    hidden_barcode: Option<String>,
}

impl TicketBrief {
    pub(super) fn reveal_barcode(&mut self) {
        self.barcode.clone_from(&self.hidden_barcode);
    }
}

/// The facts of the show that lists need.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ShowBrief {
    pub title: String,
    pub cinema_id: CinemaId,
    pub cinema_name: String,
    pub hall_name: String,
    pub starts_at: Timestamp,
    pub starts_at_local: String,
    /// Of the cinema, as in ISO 3166-1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "DE")]
    pub country: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<AgeRating>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(example = json!(["imax", "3d"]))]
    pub attributes: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "en")]
    pub audio_language: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "de")]
    pub subtitle_language: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// `true` if the places have no names. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub free_seating: bool,
}

impl ShowBrief {
    /// What printed tickets and mails say about the show besides its film, time and place.
    pub fn facts(&self) -> ShowFacts {
        ShowFacts {
            age_rating: self.age_rating.as_ref().map(|rating| rating.label.clone()).unwrap_or_default(),
            attributes: self.attributes.clone(),
            audio_language: self.audio_language.clone().unwrap_or_default(),
            subtitle_language: self.subtitle_language.clone().unwrap_or_default(),
            note: self.note.clone().unwrap_or_default(),
        }
    }

    pub fn of(show: &Show) -> Self {
        let facts = &show.plan.facts;
        Self {
            title: facts.title.clone(),
            cinema_id: facts.cinema,
            cinema_name: facts.cinema_name.clone(),
            hall_name: facts.hall_name.clone(),
            starts_at: show.starts_at,
            starts_at_local: local_text(show.starts_at, &facts.time_zone),
            country: facts.country.clone(),
            age_rating: facts.age_rating.clone(),
            attributes: facts.attributes(),
            audio_language: facts.details.audio_language.clone(),
            subtitle_language: facts.details.subtitle_language.clone(),
            note: facts.details.note.clone(),
            free_seating: facts.rules.free_seating,
        }
    }
}

impl ReservationView {
    pub fn of(show: &Show, reservation: WithId<'_, Reservation>) -> Self {
        let plan = &show.plan;
        let lines = if reservation.seats.is_empty() { &reservation.given_up } else { &reservation.seats };
        Self {
            id: reservation.id,
            reference: reservation.reference.to_string(),
            show_id: plan.facts.show,
            status: reservation.status,
            seats: lines.iter().map(|line| reserved_seat(show, line)).collect(),
            total: plan.money(reservation.total_minor()),
            breakdown: breakdown(show, &reservation)
                .map(|lines| BreakdownView::of(lines, plan.facts.currency)),
            refund_tiers: reservation.terms().and_then(|terms| terms.refund_tiers.clone()),
            full_refund_until_local: show
                .full_refund_until(&reservation)
                .map(|until| local_text(until, &plan.facts.time_zone)),
            items_handed_out_at: reservation.order.as_ref().and_then(|order| order.handed_out_at),
            due: plan.money(show.due_minor(&reservation)),
            created_at: reservation.created_at.time(),
            updated_at: reservation.updated_at.time(),
            expires_at: reservation.expires_at.time(),
            expires_in_seconds: seconds_left(reservation.status, reservation.expires_at.time()),
            pay_at_counter: reservation.pays_at_counter,
            pay_by_local: pay_by_local(show, &reservation),
            customer_id: reservation.customer,
            customer: None,
            contact_email: None,
            sealed: reservation.contact.clone(),
            contact_name: None,
            contact_phone: None,
            metadata: BTreeMap::new(),
            sealed_details: reservation.details.clone(),
            exchanged_from: show.trade_in(&reservation).map(|old| old.reservation),
            exchanged_to: show.successor(&reservation),
            gift_card: show.gift_order(&reservation).map(|_| true),
            imported: reservation.is_imported().then_some(true),
            payments: show.payments_of(&reservation).map(|payment| payment.id).collect(),
            tickets: reservation
                .tickets()
                .map(|t| TicketBrief {
                    id: t.id,
                    seat: plan.place(t.seat).name.to_owned(),
                    status: t.status,
                    outside: t.is_outside(),
                    barcode: None,
                    hidden_barcode: show.barcode_of(&t).map(|barcode| barcode.as_str().to_owned()),
                })
                .collect(),
            waivers: reservation.waivers.to_vec(),
            show: ShowBrief { title: show.title_of(&reservation).to_owned(), ..ShowBrief::of(show) },
        }
    }

    /// The reservation as this group created it, for the first response, whatever happened later.
    pub fn first(show: &Show, group: &CommandRecord) -> Option<Self> {
        group.events.iter().find_map(|event| match event {
            Event::Reserved { reservation, seats, .. } => {
                // The group is part of the state, so the show knows all its seats and categories.
                let lines = seats.iter().filter_map(|line| show.line(line)).collect();
                let mut begun = Reservation::begun(event, group, lines)?;
                begun.order = show.first_order(*reservation, group);
                Some(Self::of(show, WithId::within(show.id(), &begun)))
            }
            _ => None,
        })
    }
}

impl HasContact for ReservationView {
    fn sealed(&self) -> Sealed<'_> {
        Sealed {
            reservation: self.id,
            customer: self.customer_id,
            address: self.sealed.as_ref(),
            details: self.sealed_details.as_ref(),
        }
    }

    fn set_contact(&mut self, address: Option<String>, Details { name, phone, metadata }: Details) {
        (self.contact_email, self.contact_name, self.contact_phone) = (address, name, phone);
        self.metadata = metadata;
    }
}

/// `None` if it would only repeat the seats.
fn breakdown(show: &Show, reservation: &Reservation) -> Option<Breakdown> {
    let has_discount = reservation.seats.iter().chain(&reservation.given_up).any(|line| line.discount != 0);
    (reservation.order.is_some() || has_discount).then(|| show.breakdown(reservation))
}

fn pay_by_local(show: &Show, reservation: &Reservation) -> Option<String> {
    reservation.pays_at_counter.then(|| local_text(reservation.expires_at.time(), &show.plan.facts.time_zone))
}

fn reserved_seat(show: &Show, line: &Line) -> ReservedSeat {
    let place = show.plan.place(line.seat);
    ReservedSeat {
        seat: place.name.to_owned(),
        kind: place.kind,
        category: show.category(line.category).to_owned(),
        price: show.plan.money(line.amount),
    }
}

/// The part of a reservation that the read model stores as JSON beside the columns. The names are short, because
/// every row contains them.
#[derive(Debug, Serialize, Deserialize)]
pub struct StoredDetails {
    /// The seats: name, type, category, price in minor units.
    s: Vec<(String, SeatType, String, i64)>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    p: Vec<PaymentId>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    t: Vec<(TicketId, String, TicketStatus)>,
    /// Rules that staff set aside.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    w: Vec<Waiver>,
    /// The tickets of visitors who left and may enter again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    o: Vec<TicketId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    b: Option<Breakdown>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    tiers: Option<Vec<RefundTier>>,
    /// When food and drink were handed out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    h: Option<Timestamp>,
    /// The amount due of a held reservation, if it is not the total.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    due: Option<i64>,
    /// Whether it was kept for payment at the counter.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    kept: bool,
    /// The reservations before and after an exchange.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    from: Option<ReservationId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    to: Option<ReservationId>,
    /// Present if another system sold the tickets: their barcodes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    i: Option<Vec<(TicketId, String)>>,
}

impl StoredDetails {
    pub fn of(show: &Show, reservation: WithId<'_, Reservation>) -> Self {
        let name = |seat: u32| show.plan.place(seat).name.to_owned();
        let seat = |line: &Line| {
            let category = show.category(line.category).to_owned();
            (name(line.seat), show.plan.place(line.seat).kind, category, line.amount)
        };
        let lines = if reservation.seats.is_empty() { &reservation.given_up } else { &reservation.seats };
        Self {
            s: lines.iter().map(seat).collect(),
            p: show.payments_of(&reservation).map(|payment| payment.id).collect(),
            t: reservation.tickets().map(|t| (t.id, name(t.seat), t.status)).collect(),
            w: reservation.waivers.to_vec(),
            kept: reservation.pays_at_counter,
            from: show.trade_in(&reservation).map(|old| old.reservation),
            to: show.successor(&reservation),
            b: breakdown(show, &reservation),
            tiers: reservation.terms().and_then(|terms| terms.refund_tiers.clone()),
            h: reservation.order.as_ref().and_then(|order| order.handed_out_at),
            due: Some(show.due_minor(&reservation)).filter(|due| {
                reservation.status == ReservationStatus::Reserved && *due != reservation.total_minor()
            }),
            i: reservation.is_imported().then(|| {
                let barcodes = reservation.tickets().filter_map(|t| Some((t.id, show.barcode_of(&t)?)));
                barcodes.map(|(id, barcode)| (id, barcode.as_str().to_owned())).collect()
            }),
            o: reservation.tickets().filter(|t| t.is_outside()).map(|t| t.id).collect(),
        }
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("plain data")
    }
}

/// A reservation's row, joined with its show.
pub struct Stored {
    pub id: ReservationId,
    pub reference: String,
    pub status: ReservationStatus,
    pub customer: Option<UserId>,
    pub contact: Option<Contact>,
    pub details: Option<Contact>,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    pub expires_at: Timestamp,
    pub rest: StoredDetails,
    pub show: ShowBrief,
    pub time_zone: String,
    pub currency: Currency,
}

impl From<Stored> for ReservationView {
    fn from(mut stored: Stored) -> Self {
        // The other orders of a day are sales at the counter.
        let is_gift = stored.id.show().is_day() && stored.customer.is_some();
        if is_gift {
            stored.show.title = domain::gift_orders::TITLE.into();
        }
        let money = |amount: i64| Money::new(amount, stored.currency);
        let total: i64 = match &stored.rest.b {
            Some(breakdown) => breakdown.total(),
            None => stored.rest.s.iter().map(|(_, _, _, amount)| amount).sum(),
        };
        let is_held = stored.status == ReservationStatus::Reserved;
        Self {
            id: stored.id,
            reference: stored.reference,
            show_id: stored.id.show(),
            status: stored.status,
            total: money(total),
            breakdown: stored.rest.b.map(|lines| BreakdownView::of(lines, stored.currency)),
            refund_tiers: stored.rest.tiers,
            full_refund_until_local: None,
            items_handed_out_at: stored.rest.h,
            due: money(if is_held { stored.rest.due.unwrap_or(total) } else { 0 }),
            seats: stored
                .rest
                .s
                .into_iter()
                .map(|(seat, kind, category, amount)| ReservedSeat {
                    seat,
                    kind,
                    category,
                    price: money(amount),
                })
                .collect(),
            created_at: stored.created_at,
            updated_at: stored.updated_at,
            expires_at: stored.expires_at,
            expires_in_seconds: seconds_left(stored.status, stored.expires_at),
            pay_at_counter: stored.rest.kept,
            pay_by_local: stored.rest.kept.then(|| local_text(stored.expires_at, &stored.time_zone)),
            customer_id: stored.customer,
            customer: None,
            contact_email: None,
            sealed: stored.contact,
            contact_name: None,
            contact_phone: None,
            metadata: BTreeMap::new(),
            sealed_details: stored.details,
            exchanged_from: stored.rest.from,
            exchanged_to: stored.rest.to,
            gift_card: is_gift.then_some(true),
            imported: stored.rest.i.is_some().then_some(true),
            payments: stored.rest.p,
            tickets: stored
                .rest
                .t
                .into_iter()
                .map(|(id, seat, status)| TicketBrief {
                    id,
                    seat,
                    status,
                    outside: stored.rest.o.contains(&id),
                    barcode: None,
                    hidden_barcode: stored
                        .rest
                        .i
                        .iter()
                        .flatten()
                        .find(|of| of.0 == id)
                        .map(|of| of.1.clone()),
                })
                .collect(),
            waivers: stored.rest.w,
            show: stored.show,
        }
    }
}

/// By this process's clock; 0 once the reservation has expired or is paid.
fn seconds_left(status: ReservationStatus, expires_at: Timestamp) -> i64 {
    match status {
        ReservationStatus::Reserved => expires_at.duration_since(clock::now()).as_secs().max(0),
        _ => 0,
    }
}
