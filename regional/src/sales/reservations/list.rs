//! Lists of reservations, read from the read model.

use anyhow::Context;
use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Page, Paging, Path, Query};
use common::{CinemaId, JournalId, Problem, ReservationId, UserId};
use tokio_postgres::Row;

use super::view::{ReservationView, Stored};
use super::{barcodes, customers};
use crate::catalogue::rights::Reach;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::sales::access::is_in_scope;
use crate::sales::filter::SalesFilter;
use crate::sales::list::{ListPosition, named, position};

/// The statement for [`SalesFilter::rows`]. Staff see other customers' reservations only in a search, so that they have a
/// list of their own. Partners always see their sales.
fn select(is_search: bool) -> String {
    format!(
        "SELECT item.*, s.view AS show, s.currency, s.cinema_id FROM reservations item JOIN shows s ON s.id = item.show_id
          WHERE (item.customer = $1 OR ($10::uuid[] IS NOT NULL AND item.customer = ANY($10))
                 OR ($2::text[] IS NULL AND item.seller = $1)
                 OR ($2 IS NOT NULL AND {is_search} AND (s.home = ANY($2) OR s.cinema_id = ANY($9))))
            AND ($3::text IS NULL OR item.reference = $3)"
    )
}

/// List reservations
///
/// The caller's own, and those of guests with the caller's verified address, newest first. With a filter, staff get all reservations of their cinemas.
#[utoipa::path(
    get, path = "/v1/reservations", tag = "reservations", operation_id = "list_reservations",
    params(SalesFilter),
    responses((status = 200, description = "A page of reservations", body = Page<ReservationView>))
)]
pub(super) async fn own(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<SalesFilter>,
) -> Result<Json<Page<ReservationView>>, Problem> {
    let (limit, after) = query.page(&app)?;
    let after =
        position::<ReservationId>(after)?.map(|(at, id)| ListPosition::of(at, id.own(), id.journal()));
    let me = authorized.actor()?.user().0;
    let readable = Reach::of(&app, &authorized, "reservation", &["read"]).await?;
    let sellable = Reach::of(&app, &authorized, "reservation", &["sell", "cancel"]).await?;
    let cinema = |row: &Row| CinemaId(row.get("cinema_id"));
    // A partner loses access to its sales together with the right to sell.
    let is_visible = |row: &Row| {
        let show = JournalId(row.get("show_id"));
        let is_own = |customer| customer == me || authorized.guests().contains(&UserId(customer));
        (row.get::<_, Option<uuid::Uuid>>("customer").is_some_and(is_own)
            && !authorized.is_device()
            && is_in_scope(&authorized, show, row.get("own")))
            || sellable.contains(cinema(row))
            || readable.contains(cinema(row))
    };
    let found = query
        .rows(&app, &authorized, &readable, &select(query.is_search()), (limit, after), is_visible)
        .await?;
    let mut page = reservations(&found, limit).map_err(db_failed)?;
    let as_staff: Vec<JournalId> = found
        .iter()
        .filter(|row| readable.contains(cinema(row)))
        .map(|row| JournalId(row.get("show_id")))
        .collect();
    customers::reveal(&app, &authorized, &mut page.items, |show| as_staff.contains(&show)).await;
    barcodes::reveal_by_cinema(&app, &authorized, &mut page.items).await?;
    Ok(Json(page))
}

pub(super) fn id(row: &Row) -> anyhow::Result<ReservationId> {
    ReservationId::of(JournalId(row.get("show_id")), row.get("own")).context("an id has the wrong length")
}

#[derive(Clone, Debug, Default, serde::Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct ShowListing {
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the page before.
    cursor: Option<String>,
}

const OF_SHOW: &str = "
SELECT r.*, s.view AS show, s.currency FROM reservations r JOIN shows s ON s.id = r.show_id
 WHERE r.show_id = $1 AND ($2::timestamptz IS NULL OR (r.created_at, r.own) < ($2, $3::bytea))
 ORDER BY r.created_at DESC, r.own DESC LIMIT $4";

/// List a show's reservations
///
/// For staff. The newest reservations come first.
#[utoipa::path(
    get, path = "/v1/shows/{id}/reservations", tag = "reservations", operation_id = "list_show_reservations",
    params(("id" = JournalId, Path), ShowListing),
    responses((status = 200, description = "A page of reservations", body = Page<ReservationView>))
)]
pub(super) async fn of_show(
    State(app): State<App>,
    authorized: Authorized,
    Path(show): Path<JournalId>,
    Query(query): Query<ShowListing>,
) -> Result<Json<Page<ReservationView>>, Problem> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, after) = (paging.limit()?, paging.after()?);
    let after =
        position::<ReservationId>(after)?.map(|(at, id)| ListPosition::of(at, id.own(), id.journal()));
    let (created_at, own, _) = ListPosition::columns(after.as_ref());
    // Fails if the show does not exist or belongs to another region.
    app.engine.leaders.journal(show).await?;
    app.projection_queue.caught_up().await;
    let rows = app.query(OF_SHOW, &[&show.0, &created_at, &own, &(limit + 1)]).await?;
    let mut page = reservations(&rows, limit).map_err(db_failed)?;
    customers::reveal(&app, &authorized, &mut page.items, |_| authorized.by_role()).await;
    page.items.iter_mut().for_each(|view| barcodes::reveal(&authorized, view));
    Ok(Json(page))
}

pub(crate) fn reservations(rows: &[Row], limit: i64) -> anyhow::Result<Page<ReservationView>> {
    let items = rows.iter().map(reservation).collect::<anyhow::Result<Vec<_>>>()?;
    Ok(Page::of(items, limit, |view| format!("{} {}", view.created_at, view.id)))
}

pub(super) fn reservation(row: &Row) -> anyhow::Result<ReservationView> {
    let show: serde_json::Value = row.get("show");
    let stored = Stored {
        id: id(row)?,
        reference: row.get("reference"),
        status: named(row.get("status"))?,
        customer: row.get::<_, Option<uuid::Uuid>>("customer").map(UserId),
        contact: row.get::<_, Option<&str>>("contact").and_then(|text| text.parse().ok()),
        details: row.get::<_, Option<&str>>("details").and_then(|text| text.parse().ok()),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
        expires_at: row.get("expires_at"),
        rest: serde_json::from_str(row.get("rest"))?,
        time_zone: show["time_zone"].as_str().unwrap_or("UTC"),
        show: serde::Deserialize::deserialize(&show)?,
        currency: row.get::<_, &str>("currency").parse()?,
    };
    Ok(stored.into())
}
