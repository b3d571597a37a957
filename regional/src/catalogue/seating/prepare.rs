//! Turns the request for a move into its command. Nothing here has an effect.

use common::{FieldError, HallId, Problem, ReservationId};
use domain::{ChangeHall, PlanRow, PriceLine, Show, ShowCommand, ShowHall, seat_types, select_prices};
use jiff::SignedDuration;

use crate::catalogue::halls::{self, HallForShow};
use crate::catalogue::price_cards;
use crate::catalogue::shows::view::screening;
use crate::catalogue::shows::{self, Occupancy, ShowPatch};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

pub struct HallRequest {
    pub hall_id: HallId,
    pub free_seating: Option<bool>,
    /// The reservations that may be canceled if they do not fit.
    pub cancel: Vec<ReservationId>,
}

impl HallRequest {
    pub fn to(hall_id: HallId) -> Self {
        Self { hall_id, free_seating: None, cancel: Vec::new() }
    }
}

pub struct PreparedMove {
    pub command: ShowCommand,
    pub before: Occupancy,
    pub after: Occupancy,
}

/// One command for the move and the patch. Checks everything but whether the hall is free, including what the show would
/// refuse in this state.
pub async fn prepare_move(
    app: &App,
    show: &Show,
    hall: &HallRequest,
    patch: &ShowPatch,
) -> Result<PreparedMove, Problem> {
    let prepared = validate(app, show, hall, patch).await?;
    shows::rehearse(app, show, prepared.command.clone())?;
    Ok(prepared)
}

/// As [`prepare_move`], but leaves the refusals of the move to the show's leader.
pub(super) async fn validate(
    app: &App,
    show: &Show,
    request: &HallRequest,
    patch: &ShowPatch,
) -> Result<PreparedMove, Problem> {
    app.require_version(domain::versions::PROGRAMME)?;
    let facts = &show.plan.facts;
    let hall = halls::current(app, request.hall_id).await?.filter(|hall| hall.cinema.id == facts.cinema);
    let hall = hall.ok_or_else(|| Problem::invalid("hall_id", "the show's cinema has no such hall"))?;
    let mut free_seating = facts.rules.free_seating;
    // Prices are checked below, against the new seats.
    let without_prices = ShowPatch { prices: None, ..patch.clone() };
    let shows::PreparedChange { command: mut also, before, mut after } =
        shows::prepare_change(app, show, &without_prices).await?;
    if hall.hall_id != facts.hall {
        hall.require_open()?;
        // What the show has from its old hall, it gets from the new one. What was chosen for the show stays.
        let old = halls::current(app, facts.hall).await?.map(|hall| hall.settings).unwrap_or_default();
        free_seating = hall.settings.free_seating || (free_seating && !old.free_seating);
        if patch.cleaning_min.is_none() && facts.details.cleaning_min == old.cleaning_min {
            also.details.cleaning_min = Some(hall.settings.cleaning_min);
            after.until += SignedDuration::from_mins(
                i64::from(hall.settings.cleaning_min) - i64::from(old.cleaning_min),
            );
        }
        after.hall = hall.hall_id;
    }
    let free_seating = request.free_seating.unwrap_or(free_seating);
    let rows = hall.layout.plan(free_seating);
    if let Some(prices) = &patch.prices {
        let mut faults = Vec::new();
        let mut fault = |field: String, message: String| faults.push(FieldError { field, message });
        if patch.prices_from_card == Some(true) {
            fault("prices_from_card".into(), "cannot be combined with `prices`".into());
        }
        also.prices =
            Some(shows::own_prices(prices, facts.currency, &seat_types(&rows), free_seating, &mut fault));
        common::http::reject_invalid_fields(faults)?;
    }
    let mut changed = facts.clone();
    (changed.format, changed.details) = also.details.applied_to(facts);
    changed.starts_at = after.from;
    also.card_prices = card_prices(app, &changed, &rows).await?;
    // The booking is for this start and length.
    also.if_revision.get_or_insert(show.revision);
    let HallForShow { hall_id: id, hall_name: name, layout_version, .. } = hall;
    let hall = ShowHall { id, name, layout_version, free_seating };
    let change = ChangeHall { hall, rows, cancel: request.cancel.clone(), also, chance: rand::random() };
    Ok(PreparedMove { command: ShowCommand::ChangeHall(Box::new(change)), before, after })
}

/// The card's prices for the new hall, so that no seat is sold at another type's price until the updater comes.
async fn card_prices(
    app: &App,
    facts: &domain::Created,
    rows: &[PlanRow],
) -> Result<Option<Vec<PriceLine>>, Problem> {
    let card = price_cards::of_cinema(app, facts.cinema).await.map_err(db_failed)?;
    let screening = screening(facts.starts_at, &facts.time_zone, facts.format, &facts.details.attributes);
    let card = card.filter(|card| card.currency == facts.currency);
    Ok(card.and_then(|card| select_prices(&card.rules, screening, &seat_types(rows))))
}
