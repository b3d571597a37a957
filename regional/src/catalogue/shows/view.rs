//! Shows and their seats as the API represents them.

use common::catalogue::AgeRating;
use common::{CinemaId, HallId, Money, MovieId, RegionName, ShowId};
use domain::{SaleEnds, Screening, SeatType, Show, ShowFormat, ShowStatus, Terms, Visibility};
use engine::seat_map::wire::PriceView;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, Zoned};
use serde::Serialize;
use utoipa::ToSchema;

/// A show that starts before this local hour belongs to the previous business day.
pub(super) const BUSINESS_DAY_BEGINS_HOUR: i8 = 6;

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ShowView {
    pub id: ShowId,
    /// The home region of the cinema. The show can have another owner at present.
    pub region: RegionName,
    pub cinema_id: CinemaId,
    pub cinema_name: String,
    /// Of the cinema, as in ISO 3166-1.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "DE")]
    pub country: Option<String>,
    pub hall_id: HallId,
    pub hall_name: String,
    pub layout_version: i32,
    pub movie_id: MovieId,
    /// The film's title in the cinema's country.
    pub title: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<AgeRating>,
    pub runtime_min: i32,
    /// `true` if `runtime_min` was set for this show. Absent if it follows the film.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_own_runtime: bool,
    /// `true` if the show had another hall or layout before. Otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_moved: bool,
    /// Between the start and the film.
    pub advertising_min: u16,
    pub interval_min: u16,
    /// How long the hall stays occupied after `ends_at`.
    pub cleaning_min: u16,
    pub starts_at: Timestamp,
    /// In the cinema's time zone, with its offset.
    #[schema(example = "2026-11-21T20:15:00+01:00")]
    pub starts_at_local: String,
    /// The start with which the show was created. Absent unless it has been rescheduled; lists may omit it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub original_starts_at: Option<Timestamp>,
    /// How much later than `starts_at` the show begins. Absent if it is on time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 10)]
    pub delay_min: Option<u16>,
    /// `starts_at_local` plus `delay_min`. Absent if the show is on time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "2026-11-21T20:25:00+01:00")]
    pub expected_start_local: Option<String>,
    /// The end of the film, after a delay, advertising and the interval.
    pub ends_at: Timestamp,
    /// The business day for accounting. A show at 01:00 belongs to the previous day.
    #[schema(example = "2026-11-21")]
    pub business_date: String,
    #[schema(example = "Europe/Berlin")]
    pub time_zone: String,
    pub on_sale_at: Option<Timestamp>,
    /// Absent if all channels have their default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sale_ends_min: Option<SaleEnds>,
    /// How many seats can wait for payment at the counter. Absent if `terms.pay_at_counter` decides.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counter_quota: Option<u16>,
    /// The main format. `attributes` has all.
    pub format: ShowFormat,
    #[schema(example = json!(["imax", "3d"]))]
    pub attributes: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "en")]
    pub audio_language: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "de")]
    pub subtitle_language: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    pub visibility: Visibility,
    /// How often people have changed the show itself. Sales and automatic corrections do not count.
    pub revision: u32,
    /// Whether `prices` follow the cinema's price card. Otherwise they were set by hand.
    pub prices_from_card: bool,
    pub status: ShowStatus,
    pub prices: Vec<PriceView>,
    /// Tax, categories, fees, food and drink, and the rules for cancellations and cash. Absent if the show has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terms: Option<Terms>,
    pub max_seats_per_customer: Option<u32>,
    pub single_gap_rule: bool,
    /// Whether visitors may leave and enter again with the same ticket.
    pub re_entry: bool,
    /// `true` if customers buy a number of places instead of named seats. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub free_seating: bool,
    pub availability: Availability,
}

#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
pub struct Availability {
    pub total: usize,
    pub free: usize,
    pub held: usize,
    pub sold: usize,
    pub blocked: usize,
}

fn local(at: Timestamp, zone: &str) -> Zoned {
    // The zone was validated when the cinema was created. A server that does not know it shows UTC instead of an
    // error.
    at.to_zoned(TimeZone::get(zone).unwrap_or(TimeZone::UTC))
}

/// Formats a time as RFC 3339 with the zone's offset, to the second.
pub fn local_text(at: Timestamp, zone: &str) -> String {
    local(at, zone).strftime("%Y-%m-%dT%H:%M:%S%:z").to_string()
}

/// Uses the cinema's local clock: on days when the clocks change, six o'clock is not six hours after midnight.
pub fn business_date(at: Timestamp, zone: &str) -> String {
    business_day(&local(at, zone)).to_string()
}

fn business_day(local: &Zoned) -> Date {
    let date = local.date();
    let evening_before = local.hour() < BUSINESS_DAY_BEGINS_HOUR;
    if evening_before { date.yesterday().unwrap_or(date) } else { date }
}

/// What the rules of a price card select a show by.
pub fn screening<'a>(
    starts_at: Timestamp,
    zone: &str,
    format: ShowFormat,
    attributes: &'a [String],
) -> Screening<'a> {
    let local = local(starts_at, zone);
    Screening { business_day: business_day(&local), time: local.time(), format, attributes }
}

/// The first instant of a business day.
pub fn business_day_begins(day: Date, zone: &str) -> Result<Timestamp, jiff::Error> {
    let begins = day.at(BUSINESS_DAY_BEGINS_HOUR, 0, 0, 0);
    Ok(begins.to_zoned(TimeZone::get(zone).unwrap_or(TimeZone::UTC))?.timestamp())
}

impl ShowView {
    pub fn of(show: &Show) -> Self {
        let (facts, details) = (&show.plan.facts, &show.plan.facts.details);
        let [free, held, sold, blocked] = show.counts();
        let delay_min = Some(show.delay_min).filter(|minutes| *minutes > 0);
        Self {
            id: facts.show,
            region: facts.home.clone(),
            cinema_id: facts.cinema,
            cinema_name: facts.cinema_name.clone(),
            country: facts.country.clone(),
            hall_id: facts.hall,
            hall_name: facts.hall_name.clone(),
            layout_version: facts.layout_version,
            movie_id: facts.movie,
            title: facts.title.clone(),
            age_rating: facts.age_rating.clone(),
            runtime_min: facts.runtime_min,
            has_own_runtime: facts.has_own_runtime,
            has_moved: show.plan.halls() > 1,
            advertising_min: details.advertising_min,
            interval_min: details.interval_min,
            cleaning_min: details.cleaning_min,
            starts_at: show.starts_at,
            original_starts_at: (facts.starts_at != show.starts_at).then_some(facts.starts_at),
            starts_at_local: local_text(show.starts_at, &facts.time_zone),
            delay_min,
            expected_start_local: delay_min.map(|_| local_text(show.begins_at(), &facts.time_zone)),
            ends_at: show.ends_at(),
            business_date: business_date(show.starts_at, &facts.time_zone),
            time_zone: facts.time_zone.clone(),
            on_sale_at: show.on_sale_at,
            sale_ends_min: Some(details.sale_ends_min).filter(|ends| !ends.is_default()),
            counter_quota: details.counter_quota,
            format: facts.format,
            attributes: facts.attributes(),
            audio_language: details.audio_language.clone(),
            subtitle_language: details.subtitle_language.clone(),
            note: details.note.clone(),
            visibility: details.visibility,
            revision: show.revision,
            prices_from_card: facts.prices_from_card,
            status: show.status,
            prices: facts
                .prices
                .iter()
                .map(|p| PriceView {
                    seat_type: p.seat_type,
                    category: p.category.clone(),
                    amount: show.plan.money(p.amount),
                })
                .collect(),
            terms: show.sales.terms().cloned(),
            max_seats_per_customer: facts.rules.max_seats_per_customer,
            single_gap_rule: facts.rules.single_gap_rule,
            re_entry: facts.rules.re_entry,
            free_seating: facts.rules.free_seating,
            availability: Availability { total: show.plan.seats() as usize, free, held, sold, blocked },
        }
    }
}

/// Suggested seats.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct Suggestion {
    pub seats: Vec<SuggestedSeat>,
    pub total: Money,
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct SuggestedSeat {
    #[schema(example = "A1")]
    pub seat: String,
    #[serde(rename = "type")]
    pub kind: SeatType,
    #[schema(example = "adult")]
    pub category: String,
    pub price: Money,
}

impl Suggestion {
    /// `None` if a seat has no price in the category.
    pub fn of(show: &Show, seats: &[u32], category: &str) -> Option<Self> {
        let plan = &show.plan;
        let seat = |seat: &u32| {
            let place = plan.place(*seat);
            let price = plan.money(plan.price(*seat, category)?);
            let category = category.to_owned();
            Some(SuggestedSeat { seat: place.name.to_owned(), kind: place.kind, category, price })
        };
        let seats: Vec<SuggestedSeat> = seats.iter().map(seat).collect::<Option<_>>()?;
        let total = plan.money(seats.iter().map(|seat| seat.price.amount).sum());
        Some(Self { seats, total })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 05:59 belongs to the previous day and 06:00 to its own day, also after a night that was an hour shorter or
    /// longer.
    #[test]
    fn a_business_day_begins_at_six_by_the_cinemas_clock() {
        for (utc, text, date) in [
            ("2027-03-01T19:15:00Z", "2027-03-01T20:15:00+01:00", "2027-03-01"),
            ("2027-03-02T00:30:00Z", "2027-03-02T01:30:00+01:00", "2027-03-01"),
            ("2027-03-28T03:59:00Z", "2027-03-28T05:59:00+02:00", "2027-03-27"),
            ("2027-03-28T04:00:00Z", "2027-03-28T06:00:00+02:00", "2027-03-28"),
            ("2027-03-28T04:30:00Z", "2027-03-28T06:30:00+02:00", "2027-03-28"),
            ("2027-10-31T00:30:00Z", "2027-10-31T02:30:00+02:00", "2027-10-30"),
            ("2027-10-31T01:30:00Z", "2027-10-31T02:30:00+01:00", "2027-10-30"),
            ("2027-10-31T04:59:00Z", "2027-10-31T05:59:00+01:00", "2027-10-30"),
            ("2027-10-31T05:00:00Z", "2027-10-31T06:00:00+01:00", "2027-10-31"),
        ] {
            let at: Timestamp = utc.parse().unwrap();
            assert_eq!(local_text(at, "Europe/Berlin"), text);
            assert_eq!(business_date(at, "Europe/Berlin"), date, "{text}");
        }
    }
}
