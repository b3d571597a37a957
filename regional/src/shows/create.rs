//! Creates a show: validates the request, books the hall, registers the show's owner and begins its journal.

use std::collections::BTreeSet;

use common::catalogue::Movie;
use common::{Amount, Currency, FieldError, HallId, MovieId, Problem, ShowId, UserId};
use engine::leaders::ShowHandle;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use show::{
    CommandRecord, Created, Event, PlanRow, PlanSeat, PriceLine, RefundTier, SeatType, ShowFormat, Terms,
    select_prices,
};
use utoipa::ToSchema;

use super::booking;
use super::view::screening;
use crate::app::{App, db_failed};
use crate::commands::RequestOrigin;
use crate::halls::{self, HallForShow};
use crate::movies;
use crate::price_cards::{self, PriceCard};

/// The runtime assumed for films of unknown length.
const USUAL_RUNTIME_MIN: i32 = 120;
/// What customers get back when they cancel: the whole price until two hours before the start.
const REFUND_TIERS: [RefundTier; 1] = [RefundTier { until_secs_before_start: 2 * 3600, percent: 100 }];
const MAX_PRICES: usize = 100;
pub(super) const FURTHEST: SignedDuration = SignedDuration::from_hours(24 * 730);

/// A start in the next year, so that the example in the API document stays valid.
fn example_start() -> String {
    format!("{}-12-18T19:30:00Z", Timestamp::now().to_zoned(jiff::tz::TimeZone::UTC).year() + 1)
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "hall_id": "hal_06ct9sl7o1ujt2ov06ct9sid08", "movie_id": "mov_06ct9sl7o1ujt2ov06ct9sid08", "starts_at": example_start(),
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
    /// The default is `2d`.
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
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPrice {
    pub seat_type: SeatType,
    /// Such as `adult` or `child`.
    #[schema(pattern = "^[a-z][a-z0-9_]{0,31}$", example = "adult")]
    pub category: String,
    /// In minor units, at most 100,000,000. The limit is a thousand times higher in currencies with very small units.
    pub amount: Amount,
    /// The currency, if `amount` is a plain number. Must be the cinema's currency.
    pub currency: Option<Currency>,
}

/// Creates the show and leads it in this process. The caller must have checked the hall's region and the permissions.
pub async fn create(
    app: &App,
    by: UserId,
    origin: RequestOrigin,
    new: NewShow,
) -> Result<ShowHandle, Problem> {
    let hall = halls::current(app, new.hall_id).await?;
    let hall = hall.ok_or_else(|| Problem::invalid("hall_id", "there is no such hall"))?;
    let movie = movies::find(app, new.movie_id).await?;
    let movie = movie.ok_or_else(|| Problem::invalid("movie_id", "there is no such movie"))?;
    let now = Timestamp::now();
    let card = price_cards::get(&app.db().await?, hall.cinema_id).await.map_err(db_failed)?;
    // After a change of the cinema's currency, the card's amounts are wrong until a manager replaces it.
    let card = card.filter(|card| card.currency == hall.currency);
    let prices = check(&new, &hall, card.as_ref(), now)?;
    let id = ShowId::new(app.region());
    let terms = card.and_then(|card| card.terms.stored());
    let facts = facts(app, id, &new, hall, movie, prices, terms);
    app.require_version(facts.version())?;

    booking::book(app, id, facts.hall, facts.starts_at, facts.ends_at(facts.starts_at)).await?;
    let registered = app.registry.create_show(id, app.region()).await;
    let created = match registered {
        Ok(record) => {
            app.view.note(record);
            let events = vec![Event::Created(Box::new(facts))];
            let from = origin.address.map(|address| address.to_string());
            let group = CommandRecord { at: now, by: Some(by), key: None, trace: origin.trace, from, events };
            app.engine.leaders.create(id, group).await.map_err(Problem::from)
        }
        Err(error) => {
            tracing::warn!(%error, "cannot register a show");
            Err(Problem::unavailable("registry-unavailable", "shows cannot be created at the moment", 2))
        }
    };
    if created.is_err() {
        // If this process crashes before, the reconciler frees the hall.
        booking::free(app, id).await;
    }
    created
}

/// The prices in the cinema's currency, or every invalid field.
fn check(
    new: &NewShow,
    hall: &HallForShow,
    card: Option<&PriceCard>,
    now: Timestamp,
) -> Result<Vec<PriceLine>, Problem> {
    let mut faults = Vec::new();
    let mut fault = |field: String, message: String| faults.push(FieldError { field, message });
    if new.starts_at <= now {
        fault("starts_at".into(), "must be in the future".into());
    } else if new.starts_at.duration_since(now) > FURTHEST {
        fault("starts_at".into(), "must be within two years".into());
    }
    check_on_sale_at(new.on_sale_at, new.starts_at, &mut fault);
    check_seat_limit(new.max_seats_per_customer, &mut fault);
    let in_hall: BTreeSet<SeatType> =
        hall.layout.rows.iter().flat_map(|row| row.seats.iter().map(|seat| seat.kind)).collect();
    let screening = screening(new.starts_at, &hall.time_zone, new.format.unwrap_or_default());
    let lines = match &new.prices {
        Some(prices) => check_prices(prices, hall.currency, &in_hall, &mut fault),
        None => card.and_then(|card| select_prices(&card.rules, screening, &in_hall)).unwrap_or_else(|| {
            fault("prices".into(), "no rule of the cinema's price card matches this show".into());
            Vec::new()
        }),
    };
    common::http::reject_invalid_fields(faults)?;
    Ok(lines)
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

/// The price list of a show that sells in `currency`, for a hall with these types of seats. Reports invalid fields.
pub(crate) fn check_prices(
    prices: &[NewPrice],
    currency: Currency,
    in_hall: &BTreeSet<SeatType>,
    fault: &mut impl FnMut(String, String),
) -> Vec<PriceLine> {
    if prices.len() > MAX_PRICES {
        fault("prices".into(), format!("at most {MAX_PRICES}"));
    }
    let (mut lines, mut seen) = (Vec::new(), BTreeSet::new());
    for (at, price) in prices.iter().enumerate().take(MAX_PRICES) {
        let amount = price.amount.minor(currency);
        if amount.is_none() || price.currency.is_some_and(|c| c != currency) {
            fault(format!("prices[{at}].currency"), format!("the show is sold in {currency}"));
        }
        let (amount, highest) = (amount.unwrap_or(0), currency.highest_price());
        if !(0..=highest).contains(&amount) {
            fault(format!("prices[{at}].amount"), format!("must be between 0 and {highest} minor units"));
        }
        if !is_category(&price.category) {
            fault(format!("prices[{at}].category"), "must be 1 to 32 of a-z, 0-9 and _".into());
        }
        if !seen.insert((price.seat_type, price.category.as_str())) {
            fault(format!("prices[{at}]"), "this seat type and category has a price already".into());
        }
        lines.push(PriceLine { seat_type: price.seat_type, category: price.category.clone(), amount });
    }
    for kind in in_hall.iter().filter(|kind| !lines.iter().any(|line| line.seat_type == **kind)) {
        fault("prices".into(), format!("the hall has {} seats, which have no price", kind.as_str()));
    }
    lines
}

fn is_category(text: &str) -> bool {
    (1..=32).contains(&text.len())
        && text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_')
}

fn facts(
    app: &App,
    id: ShowId,
    new: &NewShow,
    hall: HallForShow,
    movie: Movie,
    prices: Vec<PriceLine>,
    terms: Option<Box<Terms>>,
) -> Created {
    let row = |row: &halls::layout::LayoutRow| {
        let y = row.seats.first().map(|seat| seat.spot().y);
        let seat = |seat: &halls::layout::LayoutSeat| PlanSeat {
            number: seat.number.clone(),
            kind: seat.kind,
            x: Some(seat.spot().x),
            y: Some(seat.spot().y).filter(|own| Some(*own) != y),
        };
        let seats = row.seats.iter().map(seat).collect();
        PlanRow { row: row.row.clone(), separator: row.separator.clone(), y, seats }
    };
    Created {
        show: id,
        home: app.region().clone(),
        cinema: hall.cinema_id,
        cinema_name: hall.cinema_name,
        address: hall.cinema_address,
        hall: hall.hall_id,
        hall_name: hall.hall_name,
        layout_version: hall.layout_version,
        movie: movie.id,
        title: movie.title,
        runtime_min: movie.runtime_min.unwrap_or(USUAL_RUNTIME_MIN),
        time_zone: hall.time_zone,
        currency: hall.currency,
        starts_at: new.starts_at,
        on_sale_at: new.on_sale_at,
        format: new.format.unwrap_or_default(),
        prices_from_card: new.prices.is_none(),
        rows: hall.layout.rows.iter().map(row).collect(),
        prices,
        max_seats_per_customer: new.max_seats_per_customer,
        single_gap_rule: new.single_gap_rule.unwrap_or(false),
        re_entry: new.re_entry.unwrap_or(false),
        refund_tiers: REFUND_TIERS.to_vec(),
        hold_secs: app.config.hold_secs,
        terms,
    }
}
