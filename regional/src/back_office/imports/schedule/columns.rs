//! The columns that name a show. A bare `Date` or `Time` may be that of a sale, so a name that speaks of the show wins.

use tables::Field;

#[rustfmt::skip]
pub const DATE: Field = Field::date("date", &[
    "show_date", "performance_date", "session_date", "screening_date", "event_date", "event_start_date",
    "vorstellungsdatum", "veranstaltungsdatum", "spieltag", "showtime", "show_start", "session_start", "event_start",
    "session_time", "performance_time", "vorstellung",
])
.or(&["date", "start_date", "datum"])
.or_vaguely(&[
    "starts_at", "date_time", "date_and_time", "termin", "start", "beginn", "day", "tag", "pre_show_start_time",
    "start_date_time", "start_time", "starts", "start_at", "startzeit", "startdatum", "first_day", "first_date",
    "date_from", "from_date", "from", "von", "start_utc", "starts_at_utc", "start_time_utc", "showtime_utc",
    "date_time_utc", "date_utc", "utc_start",
])
.fits(tables::is_day)
.decisive()
.required();

#[rustfmt::skip]
pub const TIME: Field = Field::text("time", &[
    "start_time", "show_time", "performance_time", "session_time", "screening_time", "event_time", "event_start_time",
])
.or(&["time", "uhrzeit"])
.or_vaguely(&[
    "zeit", "startzeit", "anfangszeit", "start", "beginn", "starts", "show_start", "session_start",
    "pre_show_start_time", "time_utc", "start_time_utc", "start_utc",
])
.decisive()
.verbatim();

pub const TIME_ZONE: Field = Field::text("time_zone", &["tz", "zeitzone"]);

#[rustfmt::skip]
pub const HALL: Field = Field::text("hall", &[
    "screen", "auditorium", "room", "hall_name", "screen_name", "screen_number", "saal", "kinosaal", "raum",
])
.verbatim();

#[rustfmt::skip]
pub const FILM: Field = Field::text("film", &[
    "movie", "title", "film_title", "movie_title", "titel", "filmtitel", "event", "feature", "film_name", "movie_name",
    "event_name",
])
.verbatim();

#[rustfmt::skip]
pub const CINEMA: Field = Field::text("cinema", &[
    "cinema_name", "theater_name", "theatre_name", "venue_name", "kinoname", "theater", "theatre", "kino", "venue",
    "filmtheater", "spielstatte",
])
.or_vaguely(&["site_name", "site", "location_name", "location", "standort", "spielort", "branch", "filiale"])
.suspect(&["cinema", "theater", "theatre", "kino", "cine", "multiplex", "complex", "haus"], |values| values.len() > 1);
