//! The API for price cards.

use axum::extract::State;
use axum::response::Response;
use common::http::{Conditions, Json, Path, from_json, with_etag};
use common::{CinemaId, Problem};
use http::StatusCode;
use serde_json::{Value, json};

use super::model::{NewPriceCard, PriceCard};
use super::store::get;
use super::unstated::keep_unstated;
use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{self, Change};

/// Read a cinema's price card
///
/// A new cinema has an empty card with version 0.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/price-card", tag = "cinemas", operation_id = "get_price_card",
    params(
        ("id" = CinemaId, Path),
        ("If-None-Match" = Option<String>, Header, description = "The `ETag` of the caller's copy"),
    ),
    responses(
        (status = 200, description = "The price card", body = PriceCard, headers(("ETag" = String))),
        (status = 304, description = "The caller's copy is current"),
        (status = 421, description = "`not-owner`: the cinema's home region did not respond"),
    )
)]
pub(super) async fn read(
    State(app): State<App>,
    conditions: Conditions,
    Path(id): Path<CinemaId>,
) -> Result<Response, Problem> {
    let card = find(&app, id).await?;
    Ok(conditions.answer(card.version, &card))
}

/// Replace a cinema's price card
///
/// Coming shows get the new terms within seconds, and the new prices unless theirs were set by hand. Existing
/// reservations keep their total.
///
/// These fields keep their value if the request omits them: `tax_changes`, `refund_tiers`, `cash_rounding`, `pay_at_counter`, the
/// `attributes` of a rule with the same name, the `channels` of a category, and `ticket_taxes` and `taxes` while their sum stays. Remove `refund_tiers`,
/// `cash_rounding` and `pay_at_counter` with `null`, and the others with `[]`.
///
/// Send `If-Match` with the `ETag` of your copy to reject the change if somebody else has changed the card since.
#[utoipa::path(
    put, path = "/v1/cinemas/{id}/price-card", tag = "cinemas", operation_id = "replace_price_card",
    params(
        ("id" = CinemaId, Path),
        ("If-Match" = Option<String>, Header, description = "The `ETag` of the caller's copy"),
    ),
    request_body = NewPriceCard,
    responses(
        (status = 200, description = "The price card", body = PriceCard, headers(("ETag" = String))),
        (status = 409, description = "`upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`: the card has changed since the copy with this `ETag`"),
        (status = 421, description = "`not-owner`: the cinema's home region did not respond"),
    )
)]
pub(super) async fn replace(
    State(app): State<App>,
    caller: CallerContext,
    conditions: Conditions,
    Path(id): Path<CinemaId>,
    Json(body): Json<Value>,
) -> Result<Response, Problem> {
    app.require_version(domain::versions::ORDERS)?;
    let decide = || async {
        let (cinema, before) = (cinemas::find(&app, id).await?, find(&app, id).await?);
        let mut body = body.clone();
        keep_unstated(&mut body, &before);
        let new: NewPriceCard = from_json(body.to_string().as_bytes())?;
        let mut card = new.checked(cinema.currency, &before)?;
        app.require_version(card.platform_version())?;
        // An equal card needs no precondition, so that a request can be repeated after a lost response.
        if card == before {
            return Ok((Change::default(), with_etag(StatusCode::OK, card.version, &card)));
        }
        conditions.require_version(before.version)?;
        card.version += 1;
        let line = caller.line(&cinema.region, "price_card.update", id);
        let line = line.before(json!(before)).after(json!(card));
        let response = with_etag(StatusCode::OK, card.version, &card);
        Ok((Change::default().put(card).audit(line), response))
    };
    records::change(&app, id, decide).await
}

async fn find(app: &App, id: CinemaId) -> Result<PriceCard, Problem> {
    records::read(app, id, "cinema", || async { get(&app.db().await?, id).await.map_err(db_failed) }).await
}
