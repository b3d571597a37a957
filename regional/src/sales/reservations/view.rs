//! Reservations as the API represents them.

use std::collections::BTreeMap;

use common::catalogue::AgeRating;
use common::proto::notices::ShowFacts;
use common::{CinemaId, Currency, JournalId, Money, PaymentId, ReservationId, TicketId, UserId, clock};
use domain::{
    Breakdown, CommandRecord, Contact, Goods, Heading, Line, RefundTier, Reservation, ReservationStatus,
    Sales, SeatType, Show, TicketStatus, Waiver, WithId,
};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::breakdown::BreakdownView;
use crate::catalogue::shows::view::local_text;
use crate::legacy::days::implied_goods;
use crate::runtime::contacts::{Details, HasContact, Sealed};

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ReservationView {
    pub id: ReservationId,
    /// A short code for people.
    #[schema(example = "K7QM2XPD")]
    pub reference: String,
    pub show_id: JournalId,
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
            hall_name: facts.hall_name.clone(),
            age_rating: facts.age_rating.clone(),
            attributes: facts.attributes(),
            audio_language: facts.details.audio_language.clone(),
            subtitle_language: facts.details.subtitle_language.clone(),
            note: facts.details.note.clone(),
            free_seating: facts.rules.free_seating,
            ..Self::of_heading(&show.sales.heading)
        }
    }

    fn of_heading(heading: &Heading) -> Self {
        Self {
            title: heading.title.clone(),
            cinema_id: heading.cinema,
            cinema_name: heading.cinema_name.clone(),
            hall_name: String::new(),
            starts_at: heading.starts_at,
            starts_at_local: local_text(heading.starts_at, &heading.time_zone),
            country: heading.country.clone(),
            age_rating: None,
            attributes: Vec::new(),
            audio_language: None,
            subtitle_language: None,
            note: None,
            free_seating: false,
        }
    }
}

impl ReservationView {
    pub fn of(sales: &Sales, show: Option<&Show>, reservation: WithId<'_, Reservation>) -> Self {
        let time_zone = &sales.heading.time_zone;
        let row = Stored {
            id: reservation.id,
            reference: reservation.reference.to_string(),
            status: reservation.status,
            customer: reservation.customer,
            contact: reservation.contact.clone(),
            details: reservation.details.clone(),
            created_at: reservation.created_at.time(),
            updated_at: reservation.updated_at.time(),
            expires_at: reservation.expires_at.time(),
            rest: StoredDetails::of(sales, show, reservation),
            show: show.map_or_else(|| ShowBrief::of_heading(&sales.heading), ShowBrief::of),
            time_zone,
            currency: sales.heading.currency,
        };
        let full_refund_until = show.and_then(|show| show.full_refund_until(&reservation));
        Self {
            total: sales.money(reservation.total_minor()),
            due: sales.money(sales.due_minor(&reservation)),
            full_refund_until_local: full_refund_until.map(|until| local_text(until, time_zone)),
            ..row.into()
        }
    }

    /// The reservation as this group created it, for the first response, whatever happened later.
    pub fn first(show: &Show, group: &CommandRecord) -> Option<Self> {
        let placed = show.sales.as_placed(group)?;
        Some(Self::of(&show.sales, Some(show), WithId::within(show.sales.id(), &placed)))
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
fn breakdown(sales: &Sales, reservation: &Reservation) -> Option<Breakdown> {
    let has_discount = reservation.seats.iter().chain(&reservation.given_up).any(|line| line.discount != 0);
    (reservation.order.is_some() || has_discount).then(|| sales.breakdown(reservation))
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
    /// Left out where [`implied_goods`] is right.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    goods: Option<Goods>,
}

impl StoredDetails {
    pub fn of(sales: &Sales, show: Option<&Show>, reservation: WithId<'_, Reservation>) -> Self {
        let place = |seat: u32| Some(show?.plan.place(seat));
        let seat = |line: &Line| {
            let place = place(line.seat)?;
            Some((place.name.to_owned(), place.kind, sales.category(line.category).to_owned(), line.amount))
        };
        let implied = implied_goods(sales.id(), reservation.customer);
        let lines = if reservation.seats.is_empty() { &reservation.given_up } else { &reservation.seats };
        Self {
            goods: Some(reservation.goods()).filter(|goods| *goods != implied),
            s: lines.iter().filter_map(seat).collect(),
            p: sales.payments_of(&reservation).map(|payment| payment.id).collect(),
            t: reservation
                .tickets()
                .filter_map(|t| Some((t.id, place(t.seat)?.name.to_owned(), t.status)))
                .collect(),
            w: reservation.waivers.to_vec(),
            kept: reservation.pays_at_counter,
            from: sales.trade_in(&reservation).map(|old| old.reservation),
            to: sales.successor(&reservation),
            b: breakdown(sales, &reservation),
            tiers: reservation.terms().and_then(|terms| terms.refund_tiers.clone()),
            h: reservation.order.as_ref().and_then(|order| order.handed_out_at),
            due: Some(sales.due_minor(&reservation)).filter(|due| {
                reservation.status == ReservationStatus::Reserved && *due != reservation.total_minor()
            }),
            i: reservation.is_imported().then(|| {
                let barcodes = reservation.tickets().filter_map(|t| Some((t.id, show?.barcode_of(&t)?)));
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
pub struct Stored<'a> {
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
    pub time_zone: &'a str,
    pub currency: Currency,
}

impl From<Stored<'_>> for ReservationView {
    fn from(mut stored: Stored<'_>) -> Self {
        let goods = stored.rest.goods.unwrap_or_else(|| implied_goods(stored.id.journal(), stored.customer));
        if let Some(title) = goods.title() {
            stored.show.title = title.into();
        }
        let money = |amount: i64| Money::new(amount, stored.currency);
        let total: i64 = match &stored.rest.b {
            Some(breakdown) => breakdown.total(),
            None => stored.rest.s.iter().map(|(_, _, _, amount)| amount).sum(),
        };
        let seat =
            |(seat, kind, category, amount)| ReservedSeat { seat, kind, category, price: money(amount) };
        let ticket = |(id, seat, status)| {
            let hidden_barcode = stored.rest.i.iter().flatten().find(|of| of.0 == id).map(|of| of.1.clone());
            TicketBrief {
                id,
                seat,
                status,
                outside: stored.rest.o.contains(&id),
                barcode: None,
                hidden_barcode,
            }
        };
        let is_held = stored.status == ReservationStatus::Reserved;
        Self {
            id: stored.id,
            reference: stored.reference,
            show_id: stored.id.journal(),
            status: stored.status,
            total: money(total),
            breakdown: stored.rest.b.map(|lines| BreakdownView::of(lines, stored.currency)),
            refund_tiers: stored.rest.tiers,
            full_refund_until_local: None,
            items_handed_out_at: stored.rest.h,
            due: money(if is_held { stored.rest.due.unwrap_or(total) } else { 0 }),
            seats: stored.rest.s.into_iter().map(seat).collect(),
            created_at: stored.created_at,
            updated_at: stored.updated_at,
            expires_at: stored.expires_at,
            expires_in_seconds: seconds_left(stored.status, stored.expires_at),
            pay_at_counter: stored.rest.kept,
            pay_by_local: stored.rest.kept.then(|| local_text(stored.expires_at, stored.time_zone)),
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
            gift_card: (goods == Goods::GiftCard).then_some(true),
            imported: stored.rest.i.is_some().then_some(true),
            payments: stored.rest.p,
            tickets: stored.rest.t.into_iter().map(ticket).collect(),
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
