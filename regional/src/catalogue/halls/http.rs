//! The handlers of halls and their layouts.

use axum::extract::State;
use axum::response::Response;
use common::http::{Conditions, Json, Path, with_etag};
use common::{CinemaId, HallId, Problem};
use http::{HeaderMap, StatusCode};
use serde_json::{Value, json};

use super::layout::Layout;
use super::model::{Hall, NewHall, NewLayout};
use super::patch::HallPatch;
use super::record::{HallRecord, LayoutRecord};
use super::store;
use crate::catalogue::cinemas::created_at;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::journals;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{self, Change, NewId};

/// Add a hall to a cinema
///
/// Describe the layout seat by seat (`rows`) or as a rectangle (`grid`).
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/halls", tag = "halls", operation_id = "create_hall",
    params(("id" = CinemaId, Path, description = "the cinema")),
    request_body = NewHall,
    responses(
        (status = 201, description = "Created", body = Hall,
         headers(("ETag" = String), ("Location" = String, description = "its path"))),
        (status = 409, description = "`upgrade-not-finished`"),
        (status = 421, description = "`not-owner`: the cinema's home region did not respond"),
    )
)]
pub async fn create(
    State(app): State<App>,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    headers: HeaderMap,
    Json(new): Json<NewHall>,
) -> Result<Response, Problem> {
    let home = records::home_of(&app, cinema.home_tag(), "cinema")?;
    let (stated, layout) = new.checked()?;
    let content = format!("{cinema} {stated:?} {layout:?}");
    let new_id = NewId::of(caller.by, &headers, &content, HallId::new(&home).0);
    let id = HallId(new_id.fresh);
    let hall = Hall::new(id, cinema, stated, 1, layout.clone());
    if hall.settings.stored().is_some() {
        app.require_version(journals::VERSION)?;
    }
    let line = caller.line(&home, "hall.create", id);
    let line = line.after(json!({ "cinema_id": cinema, "name": hall.name, "layout": audited(1, &layout) }));
    let decide = || async {
        Ok(match new_id.earlier(&app, "halls").await? {
            Some(earlier) => (Change::default(), HallId(earlier)),
            None => (stored(&hall, layout.clone()).audit(line.clone()), id),
        })
    };
    let id = records::change(&app, cinema, decide).await?;
    Ok(created_at(format!("/v1/halls/{id}"), with_etag(StatusCode::CREATED, 1, &Hall { id, ..hall })))
}

/// Read a hall with its present layout
#[utoipa::path(
    get, path = "/v1/halls/{id}", tag = "halls", operation_id = "get_hall",
    params(
        ("id" = HallId, Path),
        ("If-None-Match" = Option<String>, Header, description = "an `ETag` seen before"),
    ),
    responses(
        (status = 200, description = "The hall", body = Hall, headers(("ETag" = String))),
        (status = 304, description = "As before"),
        (status = 421, description = "`not-owner`: its home region could not be asked"),
    )
)]
pub async fn read(
    State(app): State<App>,
    conditions: Conditions,
    Path(id): Path<HallId>,
) -> Result<Response, Problem> {
    let (hall, _) = find(&app, id).await?;
    Ok(conditions.answer(hall.version.into(), &hall))
}

/// Rename, set up or retire a hall
///
/// Coming shows take over another name within seconds. The other fields apply to shows that are created later.
///
/// Absent fields stay unchanged. Send the `revision` of your copy to reject the change if somebody else has changed the hall
/// since.
#[utoipa::path(
    patch, path = "/v1/halls/{id}", tag = "halls", operation_id = "update_hall",
    params(("id" = HallId, Path)),
    request_body = HallPatch,
    responses(
        (status = 200, description = "The changed hall", body = Hall, headers(("ETag" = String))),
        (status = 409, description = "`upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`: the hall has another `revision`"),
        (status = 421, description = "`not-owner`: its home region could not be asked"),
    )
)]
pub async fn change(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<HallId>,
    Json(mut patch): Json<HallPatch>,
) -> Result<Response, Problem> {
    let home = records::home_of(&app, id.home_tag(), "hall")?;
    let mut faults = Vec::new();
    patch.check(&mut faults);
    common::http::reject_invalid_fields(faults)?;
    let cinema =
        store::cinema_of(&app, id).await?.ok_or_else(|| records::elsewhere(&app, id.home_tag(), "hall"))?;
    app.require_version(journals::VERSION)?;
    let decide = || async {
        let (before, _) = find(&app, id).await?;
        let name = patch.name.clone().unwrap_or_else(|| before.name.clone());
        let settings = patch.apply_to(&before.settings);
        // Before the revision is compared, so that a repeated request succeeds.
        if name == before.name && settings == before.settings {
            return Ok((Change::default(), before));
        }
        patch.require_revision(&before.settings)?;
        let line = caller.line(&home, "hall.update", id);
        let line = line.before(audited_settings(&before));
        let mut after = Hall { name, settings, ..before };
        after.settings.revision += 1;
        Ok((Change::default().put(HallRecord::of(&after)).audit(line.after(audited_settings(&after))), after))
    };
    let hall = records::change(&app, cinema, decide).await?;
    Ok(with_etag(StatusCode::OK, hall.version.into(), &hall))
}

fn audited_settings(Hall { name, settings, .. }: &Hall) -> Value {
    json!({
        "name": name, "cleaning_min": settings.cleaning_min, "attributes": settings.attributes,
        "free_seating": settings.free_seating, "retired": settings.retired,
    })
}

/// Deletes the hall with all its layouts. The caller must have made sure that it has no shows.
pub async fn remove(app: &App, cinema: CinemaId, id: HallId, caller: &CallerContext) -> Result<(), Problem> {
    let home = records::home_of(app, id.home_tag(), "hall")?;
    let line = caller.line(&home, "hall.delete", id);
    let decide = || async {
        let (hall, _) = find(app, id).await?;
        if !usize::try_from(hall.version).is_ok_and(|layouts| layouts < domain::records::MAX_RECORDS) {
            return Err(Problem::invalid("id", "the hall has too many layouts to delete; retire it instead"));
        }
        let layouts = (1..=hall.version).map(|version| LayoutRecord::key_of(id, version));
        let change = layouts.fold(Change::default(), Change::delete::<LayoutRecord>);
        let line = line.clone().before(json!({ "cinema_id": cinema, "name": hall.name }));
        Ok((change.delete::<HallRecord>(id.to_string()).audit(line), ()))
    };
    records::change(app, cinema, decide).await
}

/// Replace a hall's layout
///
/// Creates a new version of the layout. Shows that are created later use it; existing shows keep their
/// version. A layout that equals the present one changes nothing.
#[utoipa::path(
    put, path = "/v1/halls/{id}/layout", tag = "halls", operation_id = "replace_hall_layout",
    params(
        ("id" = HallId, Path),
        ("If-Match" = Option<String>, Header, description = "the `ETag` that was read"),
    ),
    request_body = NewLayout,
    responses(
        (status = 200, description = "The changed hall", body = Hall, headers(("ETag" = String))),
        (status = 412, description = "`precondition-failed`: it has changed since it was read"),
        (status = 421, description = "`not-owner`: its home region could not be asked"),
    )
)]
pub async fn replace_layout(
    State(app): State<App>,
    caller: CallerContext,
    conditions: Conditions,
    Path(id): Path<HallId>,
    Json(new): Json<NewLayout>,
) -> Result<Response, Problem> {
    let home = records::home_of(&app, id.home_tag(), "hall")?;
    let wanted = new.checked()?;
    let cinema =
        store::cinema_of(&app, id).await?.ok_or_else(|| records::elsewhere(&app, id.home_tag(), "hall"))?;
    let decide = || async {
        let (before, present) = find(&app, id).await?;
        conditions.require_version(before.version.into())?;
        let layout = wanted.clone().named_as_in(&present);
        if layout == present {
            return Ok((Change::default(), before));
        }
        let after = Hall::new(id, cinema, (before.name, before.settings), before.version + 1, layout.clone());
        let line = caller.line(&home, "hall.layout", id);
        let line = line.before(audited(before.version, &present)).after(audited(after.version, &layout));
        Ok((stored(&after, layout).audit(line), after))
    };
    let hall = records::change(&app, cinema, decide).await?;
    Ok(with_etag(StatusCode::OK, hall.version.into(), &hall))
}

/// The fields of a layout that the audit log records. The layout itself stays available: every version is stored.
fn audited(version: i32, layout: &Layout) -> Value {
    json!({ "version": version, "rows": layout.rows.len(), "seats": layout.capacity() })
}

/// The records of a hall with a new version of its layout.
fn stored(hall: &Hall, layout: Layout) -> Change {
    Change::default().put(HallRecord::of(hall)).put(LayoutRecord {
        hall_id: hall.id,
        version: hall.version,
        layout,
    })
}

async fn find(app: &App, id: HallId) -> Result<(Hall, Layout), Problem> {
    records::home_of(app, id.home_tag(), "hall")?;
    let found = store::get(&app.db().await?, id).await.map_err(db_failed)?;
    found.ok_or_else(|| records::elsewhere(app, id.home_tag(), "hall"))
}
