//! The endpoint that lists events.

use std::collections::BTreeMap;

use axum::extract::State;
use common::authz::Authorized;
use common::events::EventType;
use common::http::{Json, Paging, Query};
use common::{CinemaId, CompanyId, Problem};
use http::StatusCode;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use tokio_postgres::IsolationLevel;

use super::cursor::Cursor;
use super::reach;
use super::store::{self, ListedEvent};
use crate::runtime::app::App;
use crate::runtime::fault::Result;

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct EventQuery {
    /// Only events of this company.
    pub company_id: Option<CompanyId>,
    /// Only events of this cinema.
    pub cinema_id: Option<CinemaId>,
    /// Only these types, which commas separate.
    #[serde(rename = "type")]
    #[param(max_length = 1024, example = "order.confirmed,order.canceled")]
    pub kinds: Option<String>,
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before, or `now` for the end of the list. Without it, the list begins with its oldest event.
    #[param(max_length = 64)]
    pub cursor: Option<String>,
}

#[derive(Serialize, utoipa::ToSchema)]
pub struct EventPage {
    #[schema(value_type = Vec<ListedEvent>)]
    pub items: Vec<Box<RawValue>>,
    /// Where to continue, also at the end of the list.
    pub next_cursor: String,
    /// Whether to continue at once. It can be true for a page that is not full.
    pub has_more: bool,
}

/// List events
///
/// The events of the last 30 days, in the order of their arrival. A role for a region, a company or a cinema gives those of its
/// cinemas. A reader that continues with `next_cursor` gets each event once.
#[utoipa::path(get, path = "/v1/events", tag = "events", operation_id = "list_events", params(EventQuery),
    responses(
        (status = 200, description = "A page of events", body = EventPage),
        (status = 410, description = "`cursor-expired`: the list cannot continue at this cursor"),
    ))]
pub async fn list(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<EventQuery>,
) -> Result<Json<EventPage>> {
    let limit = Paging { limit: query.limit, cursor: None }.limit()?;
    let kinds = query.kinds.as_deref();
    if kinds.is_some_and(|kinds| kinds.split(',').any(|kind| EventType::parse(kind).is_none())) {
        let known: Vec<&str> = EventType::ALL.iter().map(|kind| kind.as_str()).collect();
        return Err(Problem::invalid("type", format!("must be some of {}", known.join(","))).into());
    }
    let reaches = reach::of(&authorized, &app.config.regions, query.company_id, query.cinema_id);
    if reaches.is_empty() {
        return Err(Problem::forbidden().into());
    }
    let mut client = app.db().await?;
    // One snapshot, or events could be deleted between the check of the cursor and their page.
    let db = client.build_transaction().isolation_level(IsolationLevel::RepeatableRead).start().await?;
    let (head, _) = store::last(&db, i64::MAX).await?;
    let after = match query.cursor.as_deref() {
        None => 0,
        Some("now") => head,
        Some(text) => {
            let cursor = Cursor::parse(text)
                .ok_or_else(|| Problem::invalid("cursor", "is not a cursor of this list"))?;
            store::position_of(&db, cursor).await?.ok_or_else(expired)?
        }
    };
    let (mut upto, mut found) = (head, BTreeMap::new());
    for reach in &reaches {
        upto = store::horizon(&db, reach, after, upto).await?;
        found.extend(store::read(&db, reach, kinds, (after, upto), limit + 1).await?);
    }
    if let Some(first_of_next) = found.keys().nth(usize::try_from(limit).unwrap_or(usize::MAX)) {
        upto = upto.min(first_of_next - 1);
    }
    let (_, next) = store::last(&db, upto).await?;
    db.commit().await?;
    found.retain(|position, _| *position <= upto);
    let items: serde_json::Result<_> = found.into_values().map(RawValue::from_string).collect();
    Ok(Json(EventPage {
        items: items.map_err(Problem::internal)?,
        next_cursor: next.to_string(),
        has_more: upto < head,
    }))
}

fn expired() -> Problem {
    let detail =
        "the cursor is too old, or from before the restore of a backup; read the list without a cursor";
    Problem::new(StatusCode::GONE, "cursor-expired", detail)
}
