//! The handlers of a cinema's schedules.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Conditions, Json, OptionalIdempotencyKey, Page, Path, with_etag};
use common::{CinemaId, Problem, ReturnScheduleId, UserId, clock};
use http::{HeaderMap, StatusCode};
use jiff::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

use super::mail;
use super::schedule::{self, ReturnDays, ReturnFormat, ReturnSettings, ScheduleRecord};
use crate::back_office::reports::distributor::keep_films_of;
use crate::back_office::reports::period;
use crate::back_office::reports::scope::ReportedCinema;
use crate::catalogue::cinemas;
use crate::catalogue::shows::view::business_date;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, RequestOrigin};
use crate::runtime::creators::{self, Creator};
use crate::runtime::journals;
use crate::runtime::records::{self, Change, NewId, audit_line};

const MAX_SCHEDULES: usize = 50;
/// Of a return that staff ask for.
const MAX_DAYS: usize = 31;

/// When a distributor gets the cinema's return.
#[derive(Serialize, ToSchema)]
pub struct ReturnSchedule {
    id: ReturnScheduleId,
    distributor: String,
    recipients: Vec<String>,
    /// From 1 for Monday to 7.
    weekdays: Vec<u8>,
    language: Option<String>,
    format: ReturnFormat,
    /// The days of the next return. It is sent if the cinema shows a film of the distributor then, or corrects a show.
    next: ReturnDays,
    /// When it is due. A time in the past means that it cannot be sent at present; it follows.
    next_at: Timestamp,
    /// The days of the last return that the schedule has sent.
    last_sent: Option<ReturnDays>,
    /// The cinema has moved to another company. No return is due until the schedule is replaced.
    paused: bool,
    /// Increases with every change of the settings. The `ETag` begins with it.
    version: i64,
    #[serde(flatten)]
    creator: Creator,
    /// Who has last changed the recipients.
    redirected_by: Option<UserId>,
}

impl ReturnSchedule {
    fn of(record: ScheduleRecord, creator: Creator, zone: &str) -> Result<Self, Problem> {
        let next = record.next();
        let ScheduleRecord { id, settings, version, last_sent, is_paused, redirected_by, .. } = record;
        let ReturnSettings { distributor, recipients, weekdays, language, format } = settings;
        let next_at = next.due_at(zone)?;
        Ok(Self {
            id,
            distributor,
            recipients,
            weekdays,
            language,
            format,
            next,
            next_at,
            last_sent,
            paused: is_paused,
            version,
            creator,
            redirected_by,
        })
    }
}

/// The cinema for a caller who may decide who gets its figures, and so must be allowed to read them.
async fn cinema_for(app: &App, authorized: &Authorized, id: CinemaId) -> Result<ReportedCinema, Problem> {
    if !authorized.may_here("report", "read") {
        return Err(Problem::forbidden());
    }
    let cinema = cinemas::find(app, id).await?;
    Ok(ReportedCinema { id, name: cinema.name, zone: cinema.time_zone })
}

async fn find(app: &App, cinema: CinemaId, id: ReturnScheduleId) -> Result<ScheduleRecord, Problem> {
    schedule::find(app, cinema, id).await?.ok_or_else(|| Problem::not_found("schedule"))
}

/// List the schedules of the distributor's return
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/return-schedules", tag = "reports", operation_id = "list_return_schedules",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "All schedules, the oldest first", body = Page<ReturnSchedule>))
)]
pub async fn list(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
) -> Result<Json<Page<ReturnSchedule>>, Problem> {
    let zone = cinemas::find(&app, id).await?.time_zone;
    let records = schedule::of_cinema(&app, id).await?;
    let stored = records.iter().map(|record| (record.id.to_string(), record.created_by)).collect();
    let creators = creators::of(&app, stored).await;
    let view = |(record, creator)| ReturnSchedule::of(record, creator, &zone);
    let items = records.into_iter().zip(creators).map(view).collect::<Result<_, _>>()?;
    Ok(Json(Page { items, next_cursor: None }))
}

/// Schedule the distributor's return
///
/// On each of the weekdays at seven in the morning, the recipients get a mail with the distributor's films of the days
/// since the last one. The caller must also be allowed to read the cinema's reports.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/return-schedules", tag = "reports", operation_id = "create_return_schedule",
    params(("id" = CinemaId, Path)),
    request_body = ReturnSettings,
    responses(
        (status = 201, description = "Created", body = ReturnSchedule, headers(("ETag" = String))),
        (status = 409, description = "`too-many-schedules`, `upgrade-not-finished`"),
    )
)]
pub async fn create(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    headers: HeaderMap,
    Json(settings): Json<ReturnSettings>,
) -> Result<Response, Problem> {
    let zone = cinema_for(&app, &authorized, cinema).await?.zone;
    let settings = settings.checked()?;
    app.require_version(journals::VERSION)?;
    let content = format!("{cinema} {settings:?}");
    let new_id = NewId::of(caller.by, &headers, &content, ReturnScheduleId::new().0);
    let id = ReturnScheduleId(new_id.fresh);
    let today = today(&zone)?;
    let line = audit_line(&app, cinema, &caller, "return_schedule.create", id)?;
    let line = line.after(settings.for_audit(cinema));
    let new = ScheduleRecord {
        id,
        next_from: settings.first_day(today),
        settings,
        version: 1,
        last_sent: None,
        created_by: creators::to_store(&app, &authorized),
        redirected_by: None,
        changed_on: None,
        is_paused: false,
    };
    let decide = || async {
        let all = schedule::of_cinema(&app, cinema).await?;
        let earlier = new_id.earlier(&app, "return_schedules").await?;
        if let Some(created) = all.iter().find(|schedule| Some(schedule.id.0) == earlier) {
            return Ok((Change::default(), created.clone()));
        }
        if all.len() >= MAX_SCHEDULES {
            return Err(Problem::conflict("too-many-schedules", "the cinema has room for no more"));
        }
        Ok((Change::default().put(new.clone()).audit(line.clone()), new.clone()))
    };
    let created = records::change(&app, cinema, decide).await?;
    let creator = creators::of_one(&app, created.id.to_string(), created.created_by).await;
    Ok(with_etag(StatusCode::CREATED, created.version, &ReturnSchedule::of(created, creator, &zone)?))
}

fn today(zone: &str) -> Result<jiff::civil::Date, Problem> {
    business_date(clock::now(), zone).parse().map_err(Problem::internal)
}

/// Replace a schedule of the distributor's return
///
/// The next return begins on the same day as before. A paused schedule resumes, with at most the last 31 days.
#[utoipa::path(
    put, path = "/v1/cinemas/{id}/return-schedules/{schedule}", tag = "reports", operation_id = "replace_return_schedule",
    params(
        ("id" = CinemaId, Path), ("schedule" = ReturnScheduleId, Path),
        ("If-Match" = Option<String>, Header, description = "the `version` that was read, in quotes"),
    ),
    request_body = ReturnSettings,
    responses(
        (status = 200, description = "The changed schedule", body = ReturnSchedule, headers(("ETag" = String))),
        (status = 412, description = "`precondition-failed`: it has changed since it was read"),
    )
)]
pub async fn replace(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    conditions: Conditions,
    Path((cinema, id)): Path<(CinemaId, ReturnScheduleId)>,
    Json(settings): Json<ReturnSettings>,
) -> Result<Response, Problem> {
    let zone = cinema_for(&app, &authorized, cinema).await?.zone;
    let settings = settings.checked()?;
    let decide = || async {
        let mut before = find(&app, cinema, id).await?;
        conditions.require_version(before.version)?;
        if before.settings == settings && !before.is_paused {
            return Ok((Change::default(), before));
        }
        let line = audit_line(&app, cinema, &caller, "return_schedule.update", id)?;
        let line = line.before(before.settings.for_audit(cinema)).after(settings.for_audit(cinema));
        if before.settings.recipients != settings.recipients {
            before.redirected_by = creators::to_store(&app, &authorized);
        }
        let changed_on = if before.settings.weekdays == settings.weekdays {
            before.changed_on
        } else {
            Some(today(&zone)?)
        };
        let after =
            ScheduleRecord { settings: settings.clone(), version: before.version + 1, changed_on, ..before };
        let after = after.resumed(today(&zone)?);
        Ok((Change::default().put(after.clone()).audit(line), after))
    };
    let changed = records::change(&app, cinema, decide).await?;
    let creator = creators::of_one(&app, changed.id.to_string(), changed.created_by).await;
    Ok(with_etag(StatusCode::OK, changed.version, &ReturnSchedule::of(changed, creator, &zone)?))
}

/// Delete a schedule of the distributor's return
///
/// The days since its last return are not sent.
#[utoipa::path(
    delete, path = "/v1/cinemas/{id}/return-schedules/{schedule}", tag = "reports", operation_id = "delete_return_schedule",
    params(("id" = CinemaId, Path), ("schedule" = ReturnScheduleId, Path)),
    responses((status = 204, description = "Deleted"))
)]
pub async fn delete(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path((cinema, id)): Path<(CinemaId, ReturnScheduleId)>,
) -> Result<StatusCode, Problem> {
    cinema_for(&app, &authorized, cinema).await?;
    let decide = || async {
        let before = find(&app, cinema, id).await?;
        let line = audit_line(&app, cinema, &caller, "return_schedule.delete", id)?;
        let change = Change::default().delete::<ScheduleRecord>(id.to_string());
        Ok((change.audit(line.before(before.settings.for_audit(cinema))), StatusCode::NO_CONTENT))
    };
    records::change(&app, cinema, decide).await
}

#[derive(Serialize, ToSchema)]
pub struct SentReturn {
    /// The number of films in the return. With none, no mail is sent.
    films: usize,
}

/// Send the distributor's return now
///
/// Mails the return of up to 31 business days to the schedule's recipients. The scheduled returns stay as they are.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/return-schedules/{schedule}/send", tag = "reports", operation_id = "send_return",
    params(
        ("id" = CinemaId, Path), ("schedule" = ReturnScheduleId, Path),
        ("Idempotency-Key" = Option<String>, Header, description = "a repetition with the same key sends no second mail"),
    ),
    request_body = ReturnDays,
    responses(
        (status = 200, description = "The mails are on their way", body = SentReturn),
        (status = 409, description = "`wrong-state`: the platform sends no mail"),
        (status = 429, description = "`too-many-messages`"),
        (status = 503, description = "`global-unavailable`, `report-rebuilding`"),
    )
)]
pub async fn send(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    OptionalIdempotencyKey(key): OptionalIdempotencyKey,
    Path((cinema, id)): Path<(CinemaId, ReturnScheduleId)>,
    Json(days): Json<ReturnDays>,
) -> Result<Json<SentReturn>, Problem> {
    let cinema = cinema_for(&app, &authorized, cinema).await?;
    if period::days(days.from, days.to)?.len() > MAX_DAYS + 1 {
        return Err(Problem::invalid("to", format!("a return covers at most {MAX_DAYS} days")));
    }
    // Another region may just have removed a recipient.
    records::catch_up(&app, cinema.id).await?;
    let schedule = find(&app, cinema.id, id).await?;
    let mut lines = mail::lines(&app, &cinema, days).await?;
    keep_films_of(&schedule.settings.distributor, &mut lines);
    if lines.is_empty() {
        return Ok(Json(SentReturn { films: 0 }));
    }
    let staff = authorized.actor()?.user().to_string();
    let occasion = format!("{staff} {}", key.unwrap_or_else(|| clock::uuid_v7().to_string()));
    let mut request = mail::request(&app, (&cinema, &schedule), days, &lines, &occasion)?;
    (request.staff_id, request.staff_address) = (staff, origin.address_text());
    let films = request.films.len();
    if !mail::send(&app, request).await? {
        return Err(Problem::wrong_state("no-mail", "this platform sends no mails"));
    }
    Ok(Json(SentReturn { films }))
}
