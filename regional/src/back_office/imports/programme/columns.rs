//! The columns of a programme.

use tables::{Field, Layout};

use super::{versions, visibility};
use crate::back_office::imports::schedule::{CINEMA, DATE, FILM, HALL, TIME, TIME_ZONE};
use crate::back_office::imports::status;

#[rustfmt::skip]
pub const FIELDS: &[Field] = &[
    DATE,
    TIME,
    HALL.suspect(&["screen", "hall", "auditorium", "saal"], are_hall_numbers),
    FILM.required(),
    Field::text("year", &["release_year", "jahr", "produktionsjahr"]),
    Field::text("format", &["dimension", "bildformat"]),
    Field::text("attributes", &["features", "tags", "merkmale", "eigenschaften", "fassung"]),
    Field::text("audio_language", &["language", "audio", "sprache", "ton"]),
    Field::text("subtitle_language", &["subtitles", "subtitle", "subs", "untertitel"]),
    // Not `notes` or `comment`: those are often internal, and customers see this one.
    Field::text("note", &["public_note", "hinweis"]).verbatim(),
    Field::text("runtime_min", &["runtime", "runtime_mins", "running_time", "length", "laufzeit", "lange"]),
    Field::text("advertising_min", &["advertising", "ads", "adverts", "trailers", "werbung", "vorprogramm"]),
    Field::text("interval_min", &["interval", "intermission", "pause"]),
    status::FIELD,
    CINEMA,
    TIME_ZONE,
    Field::text("version", &[
        "film_format", "movie_format", "show_format", "session_format", "screen_format", "projection", "experience",
        "technology", "2d_3d", "3d", "is_3d", "imax",
    ])
    .suspect(&["format", "version", "type", "technik"], |values| values.iter().any(|value| versions::has_format(value))),
    Field::text("visibility", &[
        "sichtbarkeit", "show_type", "session_type", "screening_type", "event_type", "performance_type",
        "vorstellungsart",
    ])
    .or_vaguely(&["access", "audience", "type", "typ", "art", "category", "kategorie"])
    .fits(visibility::restricts)
    .suspect(&["type", "kind", "booking", "privacy"], |values| values.iter().any(|value| visibility::restricts(value))),
    Field::text("published", &[
        "is_published", "publish", "veroffentlicht", "freigegeben", "visible", "is_visible", "sichtbar", "on_sale",
        "bookable", "buchbar", "draft", "is_draft", "entwurf", "hidden", "is_hidden", "unpublished",
    ])
    .suspect(&["publish", "online", "web", "website", "visible"], visibility::has_yes_and_no),
    Field::text("private", &[
        "is_private", "privat", "private_hire", "private_event", "private_screening", "geschlossene_vorstellung",
        "public", "is_public", "offentlich",
    ])
    .suspect(&["privat", "hire", "rental", "membersonly", "notes", "comment", "remark"], visibility::may_be_private),
    Field::text("sales_via", &[]),
    Field::date("end_date", &["last_day", "last_date", "date_to", "to_date", "run_end", "enddatum", "letzter_spieltag"])
        .or_vaguely(&["until", "to", "through", "bis"])
        .fits(tables::is_day)
        .suspect(&["end", "ends", "ende", "until"], are_days),
    Field::text("weekdays", &["days", "days_of_week", "wochentage", "spieltage"]),
    Field::text("feature_start_time", &[]),
    Field::text("end_time", &["endzeit"]),
    Field::text("cleanup_end_time", &[]),
];

#[rustfmt::skip]
pub const LAYOUTS: &[Layout] = &[Layout {
    name: "Veezi",
    marks: &["pre_show_start_time", "screen_id", "title"],
    columns: &[
        ("pre_show_start_time", "date"), ("screen_name", "hall"), ("screen_id", "hall"), ("title", "film"),
        ("film_format", "version"), ("audio_language", "audio_language"), ("status", "status"),
        ("show_type", "visibility"), ("sales_via", "sales_via"), ("feature_start_time", "feature_start_time"),
        ("feature_end_time", "end_time"), ("cleanup_end_time", "cleanup_end_time"),
        // Veezi lists the ids of attributes, which would mean nothing to customers.
        ("attributes", ""),
        ("id", ""), ("film_id", ""), ("film_package_id", ""), ("url", ""), ("seating", ""), ("price_card_name", ""),
        ("are_complimentaries_allowed", ""), ("sales_cut_off_time", ""), ("tickets_sold_out", ""),
        ("few_tickets_left", ""), ("seats_available", ""), ("seats_held", ""), ("seats_house", ""), ("seats_sold", ""),
    ],
}];

fn are_days(values: &[&str]) -> bool {
    values.iter().all(|value| tables::is_day(value) && !value.contains(':'))
}

fn are_hall_numbers(values: &[&str]) -> bool {
    values.len() > 1 && values.iter().all(|value| value.parse::<u8>().is_ok())
}
