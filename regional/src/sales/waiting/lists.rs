//! The waiting lists of several shows, from the read model.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{CinemaId, Problem, ShowId, clock};
use http::HeaderMap;
use serde::Serialize;
use tokio_postgres::Row;
use tokio_postgres::types::{Json as Stored, ToSql};
use utoipa::ToSchema;
use uuid::Uuid;

use super::http::accounts;
use super::view::WaitingCount;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::sales::reservations::view::ShowBrief;

/// The entries `w` of the shows `s` that are still to come at `$1`.
const COMING: &str =
    "waiting_entries w JOIN shows s ON s.id = w.show_id AND s.status = 'scheduled' AND s.starts_at > $1";
const MAX_ITEMS: usize = 200;

#[derive(Serialize, ToSchema)]
pub struct ListedWaitingEntry {
    show_id: ShowId,
    show: ShowBrief,
    place: i32,
    seats: i16,
    wheelchair: bool,
}

#[derive(Serialize, ToSchema)]
pub struct WaitingEntries {
    items: Vec<ListedWaitingEntry>,
    /// Later shows are left out.
    truncated: bool,
}

#[derive(Serialize, ToSchema)]
pub struct ListedWaitingList {
    show_id: ShowId,
    show: ShowBrief,
    waiting: WaitingCount,
}

#[derive(Serialize, ToSchema)]
pub struct WaitingLists {
    items: Vec<ListedWaitingList>,
    /// Later shows are left out.
    truncated: bool,
}

/// The items of the earliest shows, and whether there are more. `key` is `$2`.
async fn earliest<T>(
    app: &App,
    select: &str,
    key: &(dyn ToSql + Sync),
    item: fn(ShowId, ShowBrief, &Row) -> T,
) -> Result<(Vec<T>, bool), Problem> {
    app.projection_queue.caught_up().await;
    let sql = format!("{select} ORDER BY s.starts_at, s.id LIMIT {}", MAX_ITEMS + 1);
    let rows = app.query(&sql, &[&clock::now(), key]).await?;
    let items = rows.iter().take(MAX_ITEMS).map(|row| {
        let Stored(show) = row.try_get::<_, Stored<ShowBrief>>("view").map_err(db_failed)?;
        Ok(item(ShowId(row.get("id")), show, row))
    });
    Ok((items.collect::<Result<_, Problem>>()?, rows.len() > MAX_ITEMS))
}

/// List the shows that you wait for
///
/// The earliest 200 of the coming shows of which this region has a copy. Offers are in the list of reservations.
#[utoipa::path(
    get, path = "/v1/waiting-list-entries", tag = "reservations", operation_id = "list_waiting_entries",
    responses((status = 200, description = "The entries", body = WaitingEntries))
)]
pub(super) async fn own(
    State(app): State<App>,
    authorized: Authorized,
    headers: HeaderMap,
) -> Result<Json<WaitingEntries>, Problem> {
    let accounts = app.contacts.granted(&authorized, &headers)?.unwrap_or_else(|| accounts(&authorized));
    let accounts: Vec<Uuid> = accounts.iter().map(|account| account.0).collect();
    let select = format!(
        "SELECT s.id, s.view, w.place, w.seats, w.wheelchair FROM {COMING} WHERE w.customer = ANY($2)"
    );
    let (items, truncated) = earliest(&app, &select, &accounts, |show_id, show, row| ListedWaitingEntry {
        show_id,
        show,
        place: row.get("place"),
        seats: row.get("seats"),
        wheelchair: row.get("wheelchair"),
    })
    .await?;
    Ok(Json(WaitingEntries { items, truncated }))
}

/// List a cinema's waiting lists
///
/// The earliest 200 of the coming shows for which somebody waits.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/waiting-lists", tag = "shows", operation_id = "list_waiting_lists",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "The shows with their demand", body = WaitingLists))
)]
pub(super) async fn of_cinema(
    State(app): State<App>,
    _: Authorized,
    Path(cinema): Path<CinemaId>,
) -> Result<Json<WaitingLists>, Problem> {
    let select = format!(
        "SELECT s.id, s.view, count(*) AS entries, sum(w.seats) AS seats FROM {COMING} WHERE s.cinema_id = $2 GROUP BY s.id"
    );
    let (items, truncated) = earliest(&app, &select, &cinema.0, |show_id, show, row| ListedWaitingList {
        show_id,
        show,
        waiting: WaitingCount { entries: row.get("entries"), seats: row.get("seats") },
    })
    .await?;
    Ok(Json(WaitingLists { items, truncated }))
}
