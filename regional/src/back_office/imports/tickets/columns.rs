//! The columns of a file of tickets.

use tables::{Field, Layout, Vocabulary};

use super::MAX_TICKETS;
use crate::back_office::imports::schedule::{CINEMA, DATE, FILM, HALL, TIME, TIME_ZONE};
use crate::back_office::imports::status;

#[rustfmt::skip]
pub const FIELDS: &[Field] = &[
    Field::text("barcode", &[
            "ticket_barcode", "bar_code_number", "barcode_no", "barcode_nr", "barcodenummer", "qr_code", "strichcode",
            "ticket_secret",
        ])
        .or(&["ticket_code", "code", "secret"])
        .or_vaguely(&["ticket_number", "ticket_no", "ticketnummer", "ticket_nr", "ticket_id", "ticket"])
        .suspect(&["barcode", "qr", "ean", "scancode", "secret"], |_| true)
        .decisive()
        .required(),
    DATE,
    TIME,
    HALL,
    FILM,
    Field::text("row", &["seat_row", "reihe"]).verbatim(),
    Field::text("seat", &["seat_number", "seat_no", "platz", "sitz", "sitzplatz", "platznummer", "seat_numbers"])
        .or(&["seats", "platze", "sitze", "sitzplatze", "seat_name", "seat_label"]),
    Field::text("quantity", &["qty", "tickets", "admissions", "anzahl", "menge"])
        .or(&[
            "ticket_quantity", "ticket_qty", "ticket_count", "number_of_tickets", "no_of_tickets", "num_tickets",
            "number_of_seats", "no_of_seats", "seat_count", "anzahl_tickets", "anzahl_karten", "ticketanzahl",
            "count",
        ])
        .suspect(&[
            "quantity", "qty", "tickets", "seats", "places", "admissions", "admits", "persons", "people", "guests",
            "visitors", "attendees", "adults", "pax", "party", "groupsize", "headcount", "units", "anzahl", "anz",
            "personen", "besucher", "karten", "platze", "stuck", "stk", "pers", "children", "kinder", "erwachsene",
        ], are_counts)
        .implied_by("seat")
        .decisive()
        .verbatim(),
    Field::text("category", &["ticket_type", "price_type", "kategorie", "ticketart", "tarif"]).or_vaguely(&["type"]),
    Field::text("booking", &[
        "booking_number", "booking_id", "booking_reference", "order", "order_number", "order_id", "order_code",
        "reference", "buchung", "buchungsnummer", "bestellung", "bestellnummer",
    ]),
    Field::text("name", &["customer", "customer_name", "attendee_name", "kunde", "kundenname", "full_name"]).verbatim(),
    Field::text("email", &["email_address", "customer_email", "e_mail_adresse", "mail", "attendee_email"]),
    Field::text("phone", &["telephone", "phone_number", "mobile", "telefon", "telefonnummer", "cell_phone"]),
    status::FIELD,
    Field::text("first_name", &["attendee_first_name", "customer_first_name", "given_name", "vorname", "buyer_first_name"])
        .verbatim(),
    Field::text("last_name", &[
            "attendee_last_name", "attendee_surname", "customer_last_name", "surname", "family_name", "nachname",
            "buyer_last_name",
        ])
        .verbatim(),
    CINEMA,
    TIME_ZONE,
];

/// An add-on in pretix, such as popcorn, has a barcode too.
pub const WORDS: Vocabulary = Vocabulary {
    valid: "live printed scanned admitted attended pendingconfirmed",
    void: "canceledpaidfee returned",
    flags: "addontoposition transferred exchanged",
};

/// Such a column may be about the visitor, or about the means of payment.
pub const DOUBTED: &str = "disabled voucher gutschein gift";

/// Both systems leave out the date of an event that takes place once.
const EVENTBRITE: &[(&str, &str)] = &[
    ("event_start_date", "date"),
    ("event_date", "date"),
    ("date_attending", "date"),
    ("", "date"),
    ("event_start_time", "time"),
    ("event_name", "film"),
    ("seating_location_2", "row"),
    ("seating_location_3", "seat"),
    ("attendee_status", "status"),
    ("total_paid", ""),
];

/// Its `Date` is the name of one date of a series.
const PRETIX: &[(&str, &str)] = &[
    ("ticket_secret", "barcode"),
    ("secret", "barcode"),
    ("start_date", "date"),
    ("", "date"),
    ("date", "film"),
    ("event_name", "film"),
    ("product", "category"),
    ("attendee_name", "name"),
    ("invoice_address_name", "name"),
    ("state", ""),
];

pub const LAYOUTS: &[Layout] = &[
    Layout {
        name: "Eventbrite",
        marks: &["order_id", "ticket_quantity", "barcode_number"],
        columns: EVENTBRITE,
    },
    Layout { name: "Eventbrite", marks: &["order", "ticket_type", "attendee_status"], columns: EVENTBRITE },
    Layout { name: "pretix", marks: &["order_code", "position_id", "ticket_secret"], columns: PRETIX },
    Layout { name: "pretix", marks: &["order_code", "automatically_checked_in", "secret"], columns: PRETIX },
];

fn are_counts(values: &[&str]) -> bool {
    let counts = || values.iter().filter_map(|value| value.parse::<f64>().ok());
    counts().any(|count| count.fract() == 0.0 && !(0.0..=1.0).contains(&count) && count <= MAX_TICKETS as f64)
}
