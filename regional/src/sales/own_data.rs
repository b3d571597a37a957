//! A region's part of the download of a customer's data, which the gateway puts together.
//!
//! Invariant: a page is complete, or an error. It also has the region's copies of other regions' shows, so a show that
//! moves during a download is not missed.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::{Authorized, Permission};
use common::http::{Json, Page, Paging, Query};
use common::{Problem, ReservationId};
use http::{HeaderMap, header};
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};
use crate::runtime::outage::db_failed;
use crate::sales::gift_orders::{self, GiftOrderView};
use crate::sales::list::{ListPosition, position};
use crate::sales::payments::view::PaymentView;
use crate::sales::reservations::{self, view::ReservationView};

pub const FEATURE: Feature = Feature {
    routes: router![[orders]],
    permissions: &[("GET", "/v1/me/data/orders", Permission::SignedIn)],
    ..Feature::NONE
};

const RESERVATIONS: &str = "
SELECT r.*, s.view AS show, s.currency FROM reservations r JOIN shows s ON s.id = r.show_id
 WHERE r.customer = ANY($1)
   AND ($2::timestamptz IS NULL OR (r.created_at, r.own, r.show_id) < ($2, $3::bytea, $4::uuid))
 ORDER BY r.created_at DESC, r.own DESC, r.show_id DESC LIMIT $5";

const PAYMENTS: &str = "
SELECT p.*, s.currency FROM payments p JOIN shows s ON s.id = p.show_id
 WHERE p.customer = ANY($1) AND p.show_id = ANY($2) ORDER BY p.created_at";

#[derive(Serialize, ToSchema)]
struct OwnOrder {
    /// With its tickets.
    reservation: ReservationView,
    payments: Vec<PaymentView>,
    /// Of the order of a gift card, until its business day is archived.
    gift_card: Option<GiftOrderView>,
}

/// List one's orders that a region stores
///
/// `GET /v1/me/data` has these items of all regions. Newest first; staff get only their own too.
#[utoipa::path(
    get, path = "/v1/me/data/orders", tag = "accounts", operation_id = "list_own_orders",
    params(Paging),
    responses((status = 200, description = "A page of orders", body = Page<OwnOrder>))
)]
async fn orders(
    State(app): State<App>,
    authorized: Authorized,
    headers: HeaderMap,
    Query(paging): Query<Paging>,
) -> Result<Response, Problem> {
    if authorized.is_device() || authorized.only_order().is_some() {
        return Err(Problem::forbidden());
    }
    let caller = authorized.actor()?;
    let own = || authorized.guests().iter().copied().chain([caller.user()]).collect();
    let accounts = app.contacts.granted(&authorized, &headers)?.unwrap_or_else(own);
    let people: Vec<Uuid> = accounts.iter().map(|account| account.0).collect();
    let (Page { items: mut found, next_cursor }, payments) = stored(&app, &people, &paging).await?;
    // Without a key, the contacts would be left out.
    let customers = found.iter().filter_map(|order| order.customer_id).collect();
    app.contacts.require_keys(caller, customers).await?;
    app.contacts.decrypt_all(&authorized, &mut found).await;
    let mut items = Vec::new();
    for reservation in found {
        let mut gift_card = None;
        if reservation.gift_card.is_some() {
            gift_card =
                gift_orders::view_as(&app, &authorized, reservation.customer_id, reservation.id).await?;
        }
        if let Some(card) = &mut gift_card {
            card.qr_svg = None;
            // A code is money, so only its buyer's own session gets it.
            if !authorized.is(reservation.customer_id) {
                card.code = None;
            }
        }
        let payments =
            payments.iter().filter(|paid| reservation.payments.contains(&paid.id)).cloned().collect();
        items.push(OwnOrder { reservation, payments, gift_card });
    }
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(Page { items, next_cursor })).into_response())
}

/// A page of reservations, and the payments of these people in its shows.
async fn stored(
    app: &App,
    people: &[Uuid],
    paging: &Paging,
) -> Result<(Page<ReservationView>, Vec<PaymentView>), Problem> {
    let (limit, after) = (paging.limit()?, position::<ReservationId>(paging.after()?)?);
    let after = after.map(|(at, id)| ListPosition::of(at, id.own(), id.journal()));
    let (at, own, show) = ListPosition::columns(after.as_ref());
    app.projection_queue.caught_up().await;
    let db = app.db().await?;
    let rows = db.query(RESERVATIONS, &[&people, &at, &own, &show, &(limit + 1)]).await.map_err(db_failed)?;
    let page = reservations::page_of_rows(&rows, limit).map_err(db_failed)?;
    let shows: Vec<Uuid> = page.items.iter().map(|order| order.show_id.0).collect();
    let rows = db.query(PAYMENTS, &[&people, &shows]).await.map_err(db_failed)?;
    Ok((page, rows.iter().map(PaymentView::stored).collect::<Result<_, _>>().map_err(db_failed)?))
}
