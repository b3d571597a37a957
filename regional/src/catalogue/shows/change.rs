//! Turns a request to change a show into its command, and finds how the show occupies its hall afterwards.

use common::{FieldError, MovieId, Problem};
use domain::{
    Aggregate, ChangeShow, CommandRequest, Decision, DetailsPatch, Event, SaleEnds, Show, ShowCommand,
    ShowFilm, ShowFormat, TaxRate, Terms, Visibility,
};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::booking::Occupancy;
use super::create::{FURTHEST, check_on_sale_at, check_seat_limit, check_ticket_tax, own_prices};
use super::film;
use super::view::screening;
use crate::catalogue::cinemas::model::present;
use crate::catalogue::price_cards::{self, NewPrice};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

#[derive(Clone, Debug, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"max_seats_per_customer": 8})))]
pub struct ShowPatch {
    /// In the future, at most two years ahead. Every ticket holder receives a notice.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub starts_at: Option<Timestamp>,
    /// `null` starts the sale immediately.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub on_sale_at: Option<Option<Timestamp>>,
    /// The whole price list, in the currency of the show, for reservations from now on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 100)]
    pub prices: Option<Vec<NewPrice>>,
    /// With `true`, the show gets the prices of the cinema's price card within seconds. `prices` implies `false`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub prices_from_card: Option<bool>,
    /// For reservations from now on. `null` removes the limit.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, minimum = 1, maximum = 1000)]
    pub max_seats_per_customer: Option<Option<u32>>,
    /// The tax rate of this show's tickets, for reservations from now on. `null` returns to that of the price card.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<TaxRate>)]
    pub ticket_tax: Option<Option<TaxRate>>,
    /// Another film, while nobody holds seats or has ever had a ticket or begun to pay. A film without a length needs
    /// `runtime_min`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub movie_id: Option<MovieId>,
    /// The length of the film in this show. `null` returns to that of the catalogue, as another film does.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<i32>, minimum = 1, maximum = 1440, example = 112)]
    pub runtime_min: Option<Option<i32>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 120, example = 15)]
    pub advertising_min: Option<u16>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 120, example = 0)]
    pub interval_min: Option<u16>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 240, example = 20)]
    pub cleaning_min: Option<u16>,
    /// Replaces the ends of all channels.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sale_ends_min: Option<SaleEnds>,
    /// How many seats can wait for payment at the counter. `null` returns to the share of the price card.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u16>, maximum = 5000, example = 20)]
    pub counter_quota: Option<Option<u16>>,
    /// A language tag. `null` removes it.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, max_length = 35, example = "en")]
    pub audio_language: Option<Option<String>>,
    /// As `audio_language`.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, max_length = 35, example = "de")]
    pub subtitle_language: Option<Option<String>>,
    /// Without `attributes`, it replaces the formats among the show's attributes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub format: Option<ShowFormat>,
    /// Replaces all attributes, including the format.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 12, max_length = 40, example = json!(["relaxed"]))]
    pub attributes: Option<Vec<String>>,
    /// `null` removes it.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, max_length = 300, example = "With a talk by the director")]
    pub note: Option<Option<String>>,
    /// A show with sales cannot become a draft.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub visibility: Option<Visibility>,
    /// The `revision` that the caller has seen. Unlike the `ETag`, it does not change with sales.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = Int64, maximum = 4_294_967_295_u32)]
    pub if_revision: Option<u32>,
}

pub struct PreparedChange {
    pub command: ChangeShow,
    pub before: Occupancy,
    pub after: Occupancy,
}

/// Checks everything but whether the hall is free, including what the show would refuse in this state. Has no effect.
pub async fn prepare_change(app: &App, show: &Show, patch: &ShowPatch) -> Result<PreparedChange, Problem> {
    let prepared = validate(app, show, patch).await?;
    rehearse(app, show, ShowCommand::ChangeShow(prepared.command.clone()))?;
    Ok(prepared)
}

/// The events that the command would cause now.
pub fn rehearse(app: &App, show: &Show, command: ShowCommand) -> Result<Vec<Event>, Problem> {
    let now = common::clock::now().max(show.head.last_at);
    match show.decide_request(&CommandRequest::new(command), now, app.view.version()) {
        Decision::Do(events) => Ok(events),
        Decision::Refuse(refusal) => Err(refusal.into()),
        Decision::Already | Decision::Repeat { .. } => Ok(Vec::new()),
    }
}

/// As [`prepare_change`], but leaves refusals to the show's leader.
pub(super) async fn validate(app: &App, show: &Show, patch: &ShowPatch) -> Result<PreparedChange, Problem> {
    let mut command = check(show, patch)?;
    let starts_at = patch.starts_at.unwrap_or(show.starts_at);
    if command.ticket_tax == Some(None) {
        command.terms = terms_of_card(app, show, starts_at).await?.map(Terms::stored);
    }
    command.film = film_of_catalogue(app, show, patch).await?.map(Box::new);

    let mut facts = show.plan.facts.clone();
    (facts.format, facts.details) = command.details.applied_to(&facts);
    let runtime_min = command.own_runtime_min.or(command.film.as_ref().map(|film| film.runtime_min));
    (facts.starts_at, facts.runtime_min) = (starts_at, runtime_min.unwrap_or(facts.runtime_min));
    let (before, after) = (Occupancy::of(show), Occupancy::of_new(&facts));
    if after != before {
        // Together with another change of hall, start or length, the show would take a place that nobody has booked.
        command.if_revision.get_or_insert(show.revision);
    }
    Ok(PreparedChange { command, before, after })
}

/// The requested change, or every invalid field.
fn check(show: &Show, patch: &ShowPatch) -> Result<ChangeShow, Problem> {
    let (now, facts) = (common::clock::now(), &show.plan.facts);
    if patch.starts_at.is_some_and(|at| at <= now || at.duration_since(now) > FURTHEST) {
        return Err(Problem::invalid("starts_at", "must be in the future, within two years"));
    }
    let mut faults = Vec::new();
    let mut fault = |field: String, message: String| faults.push(FieldError { field, message });
    let starts_at = patch.starts_at.unwrap_or(show.starts_at);
    check_on_sale_at(patch.on_sale_at.unwrap_or(show.on_sale_at), starts_at, &mut fault);
    check_seat_limit(patch.max_seats_per_customer.flatten(), &mut fault);
    film::check_runtime(patch.runtime_min.flatten(), &mut fault);
    if patch.prices.is_some() && patch.prices_from_card == Some(true) {
        fault("prices_from_card".into(), "cannot be combined with `prices`".into());
    }
    let prices = patch.prices.as_ref().map(|prices| {
        let in_hall = show.plan.places().map(|place| place.kind).collect();
        own_prices(prices, facts.currency, &in_hall, facts.rules.free_seating, &mut fault)
    });
    let ticket_tax =
        patch.ticket_tax.as_ref().map(|own| own.as_ref().map(|rate| check_ticket_tax(rate, &mut fault)));
    let details = DetailsPatch {
        advertising_min: patch.advertising_min,
        interval_min: patch.interval_min,
        cleaning_min: patch.cleaning_min,
        sale_ends_min: patch.sale_ends_min,
        counter_quota: patch.counter_quota,
        audio_language: patch.audio_language.clone(),
        subtitle_language: patch.subtitle_language.clone(),
        format: patch.format,
        attributes: patch.attributes.clone(),
        note: patch.note.clone(),
        visibility: patch.visibility,
    };
    let details = Box::new(details.checked(&mut fault));
    common::http::reject_invalid_fields(faults)?;
    Ok(ChangeShow {
        starts_at: patch.starts_at,
        on_sale_at: patch.on_sale_at,
        prices,
        prices_from_card: patch.prices_from_card,
        max_seats_per_customer: patch.max_seats_per_customer,
        ticket_tax,
        details,
        own_runtime_min: patch.runtime_min.flatten(),
        if_revision: patch.if_revision,
        ..ChangeShow::default()
    })
}

/// The film, if the patch names another one or gives up the show's own length.
async fn film_of_catalogue(app: &App, show: &Show, patch: &ShowPatch) -> Result<Option<ShowFilm>, Problem> {
    let facts = &show.plan.facts;
    let id = patch.movie_id.unwrap_or(facts.movie);
    let ends_own_runtime = facts.has_own_runtime && patch.runtime_min == Some(None);
    if id == facts.movie && !ends_own_runtime {
        return Ok(None);
    }
    let movie = film::find(app, facts.cinema, id).await?;
    if movie.runtime_min.or(patch.runtime_min.flatten()).is_none() {
        return Err(Problem::invalid("runtime_min", "is required, because the film has no length"));
    }
    Ok(Some(film::for_show(app, &movie, facts.country.as_deref(), None)))
}

/// The card's terms for the show. `None` if the card has another currency, or cannot be read; the updater applies it
/// later then.
async fn terms_of_card(app: &App, show: &Show, starts_at: Timestamp) -> Result<Option<Terms>, Problem> {
    let facts = &show.plan.facts;
    let day = screening(starts_at, &facts.time_zone, facts.format, &[]).business_day;
    let card = price_cards::of_cinema(app, facts.cinema).await.map_err(db_failed)?;
    Ok(card.filter(|card| card.currency == facts.currency).map(|card| card.terms_on(day)))
}
