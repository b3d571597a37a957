//! Creates a show: validates the request, books the hall, registers the show's owner and begins its journal.

use std::collections::BTreeSet;

use common::{Currency, FieldError, HallId, MovieId, Problem, ShowId};
use domain::{
    CommandRecord, CommandRequest, Created, DetailsPatch, Event, PriceLine, Rules, SaleEnds, SeatType, Show,
    ShowDetails, ShowFilm, ShowFormat, TaxRate, Visibility, select_prices,
};
use engine::leaders::Handle;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::booking::{self, Occupancy};
use super::view::screening;
use super::{booking_recovery, film};
use crate::catalogue::cinemas::ShowDefaults;
use crate::catalogue::halls::{self, HallForShow};
use crate::catalogue::price_cards::{self, NewPrice, PriceCard, check_prices};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::outage::db_failed;

pub(super) const FURTHEST: SignedDuration = SignedDuration::from_hours(24 * 730);

/// A day of next December, so that the example stays valid.
pub fn example_start(day: u8) -> String {
    format!("{}-12-{day}T19:30:00Z", common::clock::now().to_zoned(jiff::tz::TimeZone::UTC).year() + 1)
}

/// Where a field is absent, the defaults of the hall and of the cinema (`show_defaults`) come before those stated here.
#[derive(Clone, Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "hall_id": "hal_06ct9sl7o1ujt2ov06ct9sid08", "movie_id": "mov_06ct9sl7o1ujt2ov06ct9sid08", "starts_at": example_start(18),
    "prices": [
        {"seat_type": "standard", "category": "adult", "amount": 1250},
        {"seat_type": "premium", "category": "adult", "amount": 1550}
    ]
})))]
pub struct NewShow {
    pub hall_id: HallId,
    pub movie_id: MovieId,
    /// In the future, at most two years ahead.
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Timestamp,
    /// The default is an immediate start of the sale.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub on_sale_at: Option<Timestamp>,
    /// The default is `2d`, or the format among `attributes`.
    pub format: Option<ShowFormat>,
    /// Needs at least one price for each seat type of the hall. Without it, the prices follow the cinema's price card.
    #[schema(min_items = 1, max_items = 100)]
    pub prices: Option<Vec<NewPrice>>,
    #[schema(minimum = 1, maximum = 1000)]
    pub max_seats_per_customer: Option<u32>,
    /// Whether customers are prevented from leaving a single free seat between taken ones.
    pub single_gap_rule: Option<bool>,
    /// Whether visitors may leave and enter again with the same ticket. The default is `false`.
    pub re_entry: Option<bool>,
    /// The tax rate of this show's tickets, instead of that of the price card.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket_tax: Option<TaxRate>,
    /// The length of the film in this show. The default is that of the catalogue, or 120 if it has none.
    #[schema(minimum = 1, maximum = 1440, example = 112)]
    pub runtime_min: Option<i32>,
    /// Between the start and the film. The default is 0.
    #[schema(maximum = 120, example = 15)]
    pub advertising_min: Option<u16>,
    /// A break within the film. The default is 0.
    #[schema(maximum = 120, example = 0)]
    pub interval_min: Option<u16>,
    /// How long the hall stays occupied after the film.
    #[schema(maximum = 240, example = 20)]
    pub cleaning_min: Option<u16>,
    pub sale_ends_min: Option<SaleEnds>,
    /// How many seats can wait for payment at the counter. The default is the share of the price card.
    #[schema(maximum = 5000, example = 20)]
    pub counter_quota: Option<u16>,
    /// A language tag. An empty text means none, whatever the cinema's default.
    #[schema(max_length = 35, example = "en")]
    pub audio_language: Option<String>,
    /// As `audio_language`.
    #[schema(max_length = 35, example = "de")]
    pub subtitle_language: Option<String>,
    /// `3d`, `4d`, `imax`, `70mm`, `35mm`, `dolby_atmos`, `audio_description`, `captions`, `sign_language`, `relaxed`,
    /// `parent_baby`, `premiere`, or the cinema's own words. Customers see them, and price rules can match them.
    #[schema(max_items = 12, max_length = 40, example = json!(["relaxed"]))]
    pub attributes: Option<Vec<String>>,
    /// For customers, also on tickets and in mails.
    #[schema(max_length = 300, example = "With a talk by the director")]
    pub note: Option<String>,
    /// The default is `public`.
    pub visibility: Option<Visibility>,
    /// Whether customers buy a number of places instead of named seats.
    pub free_seating: Option<bool>,
}

impl NewShow {
    fn rules(&self, defaults: &ShowDefaults, free_seating: bool, hold_secs: u32) -> Rules {
        Rules {
            max_seats_per_customer: self.max_seats_per_customer.or(defaults.max_seats_per_customer),
            single_gap_rule: !free_seating
                && self.single_gap_rule.or(defaults.single_gap_rule).unwrap_or(false),
            re_entry: self.re_entry.or(defaults.re_entry).unwrap_or(false),
            free_seating,
            hold_secs,
            ..Rules::default()
        }
    }

    fn details(&self, defaults: &ShowDefaults, hall: &HallForShow) -> DetailsPatch {
        let (online, counter) = (defaults.online_sale_ends_min, defaults.counter_sale_ends_min);
        DetailsPatch {
            advertising_min: self.advertising_min.or(defaults.advertising_min),
            interval_min: self.interval_min,
            cleaning_min: self.cleaning_min.or(Some(hall.settings.cleaning_min)),
            sale_ends_min: self.sale_ends_min.or(Some(SaleEnds { online, counter, partner: None })),
            counter_quota: Some(self.counter_quota),
            audio_language: Some(self.audio_language.as_ref().or(defaults.audio_language.as_ref()).cloned()),
            subtitle_language: Some(
                self.subtitle_language.as_ref().or(defaults.subtitle_language.as_ref()).cloned(),
            ),
            format: self.format,
            attributes: self.attributes.clone(),
            note: Some(self.note.clone()),
            visibility: self.visibility,
        }
    }
}

/// Creates the show and leads it in this process. The caller must have checked the hall's region and the permissions.
pub async fn create(app: &App, caller: &CallerContext, new: NewShow) -> Result<Handle<Show>, Problem> {
    let id = ShowId::new(app.region());
    let facts = prepare(app, id, &new).await?;
    booking::book(app, id, Occupancy::of_new(&facts)).await?;
    let created = begin(app, caller, facts).await;
    if created.is_err() {
        // If this process crashes before, the reconciler frees the hall.
        booking::free(app, id).await;
    }
    created
}

/// The show that the request would create. Checks everything but whether the hall is free, and has no effect.
pub async fn prepare(app: &App, id: ShowId, new: &NewShow) -> Result<Created, Problem> {
    // Before the hall is read, because a region that recovers may not have it yet.
    booking_recovery::require_complete(app).await?;
    let hall = halls::current(app, new.hall_id).await?;
    let hall = hall.ok_or_else(|| Problem::invalid("hall_id", "there is no such hall"))?;
    hall.require_open()?;
    let movie = film::find(app, hall.cinema.id, new.movie_id).await?;
    let card = price_cards::get(&app.db().await?, hall.cinema.id).await.map_err(db_failed)?;
    // After a change of the cinema's currency, the card's amounts are wrong until a manager replaces it.
    let card = card.filter(|card| card.currency == hall.cinema.currency);

    let mut faults = Vec::new();
    let mut fault = |field: String, message: String| faults.push(FieldError { field, message });
    check(new, common::clock::now(), &mut fault);
    let defaults = hall.cinema.profile.show_defaults.clone().unwrap_or_default();
    let details = new.details(&defaults, &hall).checked(&mut fault);
    let film = film::for_show(app, &movie, hall.cinema.profile.country.as_deref(), new.runtime_min);
    let mut facts = facts(app, id, new, &defaults, hall, film);
    (facts.format, facts.details) = details.applied_to(&facts);
    set_prices(&mut facts, new, card.as_ref(), &mut fault);
    common::http::reject_invalid_fields(faults)?;
    app.require_version(facts.version())?;
    Ok(facts)
}

/// Registers the show and begins its journal. The caller has booked the hall.
pub async fn begin(app: &App, caller: &CallerContext, facts: Created) -> Result<Handle<Show>, Problem> {
    let id = facts.show;
    #[cfg(any(test, feature = "testing"))]
    crate::runtime::journals::WithoutRegistry::note(app, id.into());
    if app.view.journal(id.into()).is_none() {
        let record = app.registry.create_journal(id.into(), app.region()).await.map_err(|error| {
            tracing::warn!(%error, "cannot register a show");
            Problem::unavailable("registry-unavailable", "shows cannot be created at the moment", 2)
        })?;
        app.view.note(record);
    }
    let events = vec![Event::Created(Box::new(facts))];
    let CommandRequest { by, key, trace, from, .. } = caller.unkeyed(());
    let group = CommandRecord { at: common::clock::now(), by, key, trace, from, events };
    Ok(app.engine.leaders.create(id, group).await?)
}

fn check(new: &NewShow, now: Timestamp, fault: &mut impl FnMut(String, String)) {
    if new.starts_at <= now {
        fault("starts_at".into(), "must be in the future".into());
    } else if new.starts_at.duration_since(now) > FURTHEST {
        fault("starts_at".into(), "must be within two years".into());
    }
    check_on_sale_at(new.on_sale_at, new.starts_at, fault);
    check_seat_limit(new.max_seats_per_customer, fault);
    film::check_runtime(new.runtime_min, fault);
}

/// Sets the prices in the cinema's currency, and the terms. Reports invalid fields.
fn set_prices(
    facts: &mut Created,
    new: &NewShow,
    card: Option<&PriceCard>,
    fault: &mut impl FnMut(String, String),
) {
    let in_hall = domain::seat_types(&facts.rows);
    let screening = screening(new.starts_at, &facts.time_zone, facts.format, &facts.details.attributes);
    let prices = match &new.prices {
        Some(prices) => own_prices(prices, facts.currency, &in_hall, facts.rules.free_seating, fault),
        None => card.and_then(|card| select_prices(&card.rules, screening, &in_hall)).unwrap_or_else(|| {
            fault("prices".into(), "no rule of the cinema's price card matches this show".into());
            Vec::new()
        }),
    };
    let own_rate = new.ticket_tax.as_ref().map(|rate| check_ticket_tax(rate, fault));
    let terms = card.map(|card| card.terms_on(screening.business_day)).unwrap_or_default();
    (facts.prices, facts.terms) = (prices, terms.with_own_ticket_rate(own_rate).stored());
}

/// Prices that were set by hand. With free seating, only standard places need one.
pub fn own_prices(
    prices: &[NewPrice],
    currency: Currency,
    in_hall: &BTreeSet<SeatType>,
    free_seating: bool,
    fault: &mut impl FnMut(String, String),
) -> Vec<PriceLine> {
    if free_seating {
        domain::prices_for(&check_prices(prices, currency, &[SeatType::Standard].into(), fault), in_hall)
    } else {
        check_prices(prices, currency, in_hall, fault)
    }
}

/// The rate in its normal form. Reports invalid fields.
pub(super) fn check_ticket_tax(rate: &TaxRate, fault: &mut impl FnMut(String, String)) -> TaxRate {
    rate.clone().validated("ticket_tax.").unwrap_or_else(|errors| {
        errors.into_iter().for_each(|error| fault(error.field, error.message));
        TaxRate::default()
    })
}

pub(super) fn check_on_sale_at(
    at: Option<Timestamp>,
    starts_at: Timestamp,
    fault: &mut impl FnMut(String, String),
) {
    if at.is_some_and(|at| at >= starts_at) {
        fault("on_sale_at".into(), "must be before the start".into());
    } else if at.is_some_and(|at| at < Timestamp::UNIX_EPOCH) {
        // A time that Postgres cannot store would stop the show's read models and audit lines.
        fault("on_sale_at".into(), "must not be before 1970".into());
    }
}

pub(super) fn check_seat_limit(limit: Option<u32>, fault: &mut impl FnMut(String, String)) {
    if limit.is_some_and(|limit| !(1..=1_000).contains(&limit)) {
        fault("max_seats_per_customer".into(), "must be between 1 and 1000".into());
    }
}

/// The show without its details and prices.
fn facts(
    app: &App,
    id: ShowId,
    new: &NewShow,
    defaults: &ShowDefaults,
    hall: HallForShow,
    film: ShowFilm,
) -> Created {
    let free_seating = new.free_seating.unwrap_or(hall.settings.free_seating);
    Created {
        show: id,
        home: app.region().clone(),
        cinema: hall.cinema.id,
        cinema_name: hall.cinema.name,
        address: hall.cinema.address,
        country: hall.cinema.profile.country,
        hall: hall.hall_id,
        hall_name: hall.hall_name,
        layout_version: hall.layout_version,
        movie: film.movie,
        title: film.title,
        runtime_min: film.runtime_min,
        has_own_runtime: film.has_own_runtime,
        age_rating: film.age_rating,
        time_zone: hall.cinema.time_zone,
        currency: hall.cinema.currency,
        starts_at: new.starts_at,
        on_sale_at: new.on_sale_at,
        prices_from_card: new.prices.is_none(),
        rows: hall.layout.plan(free_seating),
        rules: new.rules(defaults, free_seating, app.config.hold_secs),
        format: ShowFormat::TwoD,
        details: ShowDetails::default(),
        prices: Vec::new(),
        terms: None,
    }
}

#[cfg(test)]
mod tests {
    use domain::testing::{Stage, facts, facts_with};
    use serde_json::{Value, json};

    use super::NewShow;
    use crate::catalogue::shows::view::ShowView;

    /// The show as the API returns it, if it was created with this field.
    fn created_with(field: &str, value: &Value) -> Value {
        let facts = facts();
        let body = json!({"hall_id": facts.hall, "movie_id": facts.movie, "starts_at": facts.starts_at, field: value});
        let new: NewShow = serde_json::from_value(body).unwrap();
        json!(ShowView::of(
            &Stage::of(facts_with(|rules| *rules = new.rules(&Default::default(), false, 600))).state
        ))
    }

    #[test]
    fn a_show_has_the_rules_that_were_requested_and_otherwise_the_defaults() {
        for (field, requested, default) in [
            ("max_seats_per_customer", json!(4), Value::Null),
            ("single_gap_rule", json!(true), json!(false)),
            ("re_entry", json!(true), json!(false)),
        ] {
            assert_eq!(created_with(field, &requested)[field], requested, "{field}");
            assert_eq!(created_with(field, &Value::Null)[field], default, "{field}");
        }
    }
}
