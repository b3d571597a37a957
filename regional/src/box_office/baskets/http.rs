//! The API that quotes, sells, reads and abandons a basket.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{BasketId, CinemaId, Problem, clock};

use super::order::BasketOrder;
use super::quote::{BasketQuote, Cashier};
use super::sale;
use super::view::BasketView;
use crate::runtime::app::App;
use crate::runtime::commands::RequestOrigin;
use crate::runtime::sagas::baskets::Selection;
use crate::sales::business_day::BusinessDay;

/// Quote a basket
///
/// Returns the seats, the total and what each means would pay, and an id for the sale. It holds nothing.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/baskets/quote", tag = "baskets", operation_id = "quote_basket",
    params(("id" = CinemaId, Path)),
    request_body = BasketOrder,
    responses(
        (status = 200, description = "The quote", body = BasketQuote),
        (status = 404, description = "`not-found`, `gift-code-unusable`"),
        (status = 409, description = "`basket-changed`, `item-sold-out`, `payment-mismatch`, `upgrade-not-finished`, or the refusal of a reservation with its `show_id`, such as `seats-unavailable`, `not-on-sale`, `reservation-expired` or `wrong-state`"),
    )
)]
pub(super) async fn quote(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(cinema): Path<CinemaId>,
    Json(order): Json<BasketOrder>,
) -> Result<Json<BasketQuote>, Problem> {
    let (cashier, day) = (Cashier::of(authorized, origin)?, BusinessDay::today(&app, cinema).await?);
    let id = BasketId::new(day.id(), clock::now(), rand::random());
    let sold_out = day.read(&app, Selection::None).await?.sold_out;
    Ok(Json(super::quote::quote(&app, &cashier, &day, id, &order, &sold_out).await?.into()))
}

/// Sell a basket
///
/// Sells everything or nothing. The id comes from a quote and takes the place of an idempotency key: the same request
/// by the same account gets the same outcome, in any region and at any later time.
///
/// After a 429, a 5xx such as `basket-pending`, or no response, repeat the request. After a 404, 409 or 422 nothing is
/// sold, and the next attempt needs a new id. Only `idempotency-key-reused` says nothing about the sale: read the basket.
#[utoipa::path(
    put, path = "/v1/cinemas/{id}/baskets/{basket}", tag = "baskets", operation_id = "sell_basket",
    params(("id" = CinemaId, Path), ("basket" = BasketId, Path)),
    request_body = BasketOrder,
    responses(
        (status = 200, description = "The sold basket", body = BasketView),
        (status = 404, description = "`not-found`, `gift-code-unusable`"),
        (status = 409, description = "`basket-changed`, `basket-not-sold`, `cash-not-accepted`, `item-sold-out`, `no-open-shift`, `payment-mismatch`, `upgrade-not-finished`, or the refusal of a reservation with its `show_id`, such as `seats-unavailable`, `not-on-sale`, `reservation-expired` or `wrong-state`"),
    )
)]
pub(super) async fn sell(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path((cinema, id)): Path<(CinemaId, BasketId)>,
    Json(order): Json<BasketOrder>,
) -> Result<Json<BasketView>, Problem> {
    let (cashier, day) = (Cashier::of(authorized, origin)?, BusinessDay::of(&app, cinema, id).await?);
    // In a task of its own, so that no seat waits for the reconciler if the client disconnects.
    let task = tokio::spawn(async move {
        let (basket, codes) = sale::sell(&app, &cashier, &day, id, &order).await?;
        BasketView::of(&app, &day, &basket, &codes).await
    });
    task.await.map_err(Problem::internal)?.map(Json)
}

/// Read a basket
///
/// A 404 means that no sale has arrived under this id so far. To make that final, abandon the basket.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/baskets/{basket}", tag = "baskets", operation_id = "get_basket",
    params(("id" = CinemaId, Path), ("basket" = BasketId, Path)),
    responses((status = 200, description = "The basket", body = BasketView))
)]
pub(super) async fn read(
    State(app): State<App>,
    Path((cinema, id)): Path<(CinemaId, BasketId)>,
) -> Result<Json<BasketView>, Problem> {
    let day = BusinessDay::of(&app, cinema, id).await?;
    Ok(Json(BasketView::of(&app, &day, &day.basket(&app, id).await?, &[]).await?))
}

/// Abandon a basket
///
/// Returns the final outcome of a sale whose response is missing. A basket that is sold stays `sold`. Any other becomes
/// `not_sold`, also if its request arrives later.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/baskets/{basket}/abandon", tag = "baskets", operation_id = "abandon_basket",
    params(("id" = CinemaId, Path), ("basket" = BasketId, Path)),
    responses((status = 200, description = "The basket", body = BasketView))
)]
pub(super) async fn abandon(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path((cinema, id)): Path<(CinemaId, BasketId)>,
) -> Result<Json<BasketView>, Problem> {
    let (cashier, day) = (Cashier::of(authorized, origin)?, BusinessDay::of(&app, cinema, id).await?);
    let basket = sale::abandon(&app, &cashier, &day, id).await?;
    Ok(Json(BasketView::of(&app, &day, &basket, &[]).await?))
}
