//! The calls that a device makes with its secret.
//!
//! Invariant: every attempt at a PIN, right or wrong, is stored before it is answered. So the limit also holds for attempts
//! that arrive at once, or in several regions.

use axum::extract::State;
use common::authz::authority::AUDIENCE;
use common::authz::device::{DeviceClaims, Job, LIFETIME_SECS};
use common::http::{Json, Page, Path};
use common::{CinemaId, Problem, SessionId, UserId, clock};
use http::StatusCode;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use super::device::{self, DeviceRecord, DeviceStatus, Session};
use super::pins::{self, PinStatus};
use super::{access, company_of, pin};
use crate::box_office::cashiers;
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::commands::CallerContext;
use crate::runtime::records::{self, Change, audit_line};
use crate::sales::tickets::TicketKeys;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct DeviceSecret {
    #[schema(max_length = 64)]
    secret: String,
}

#[derive(Serialize, ToSchema)]
pub(super) struct TillCashier {
    id: UserId,
    name: String,
}

/// A till sends `cashier` and `pin`, and a scanner neither.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct DeviceSignIn {
    #[schema(max_length = 64)]
    secret: String,
    cashier: Option<UserId>,
    #[schema(max_length = 8, example = "739184")]
    pin: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub(super) struct DeviceSession {
    /// A bearer token for the calls of the device's job in its cinema.
    access_token: String,
    /// Seconds.
    expires_in: u32,
    session_id: SessionId,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct DeviceSignOut {
    #[schema(max_length = 64)]
    secret: String,
    session_id: SessionId,
}

fn unknown_device() -> Problem {
    Problem::new(StatusCode::UNAUTHORIZED, "unknown-device", "this device is not enrolled in the cinema")
}

async fn enrolled(app: &App, cinema: CinemaId, secret: &str) -> Result<DeviceRecord, Problem> {
    let company = company_of(app, cinema).await?;
    match records::find(app, cinema, || device::with_secret(app, secret)).await? {
        Some((of, found))
            if of == cinema && found.status(company, clock::now()) == DeviceStatus::Enrolled =>
        {
            Ok(found)
        }
        _ => Err(unknown_device()),
    }
}

/// List the cashiers of a till
///
/// Those who have a PIN and may take cash in the cinema. A scanner has none.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/device/cashiers", tag = "devices", operation_id = "list_device_cashiers",
    params(("id" = CinemaId, Path)),
    request_body = DeviceSecret,
    responses(
        (status = 200, description = "All of them, by name", body = Page<TillCashier>),
        (status = 401, description = "`unknown-device`"),
    )
)]
pub(super) async fn list_cashiers(
    State(app): State<App>,
    Path(cinema): Path<CinemaId>,
    Json(body): Json<DeviceSecret>,
) -> Result<Json<Page<TillCashier>>, Problem> {
    let holders = match enrolled(&app, cinema, &body.secret).await?.job {
        Job::Till => pins::holders(&app, cinema, None).await?,
        Job::Door => Vec::new(),
    };
    let able = holders.into_iter().filter(|holder| holder.status != PinStatus::Void);
    let items =
        able.filter_map(|holder| Some(TillCashier { id: holder.user_id, name: holder.name? })).collect();
    Ok(Json(Page { items, next_cursor: None }))
}

/// Sign in at a device
///
/// Ends the till's earlier session. The fifth wrong PIN in a row pauses that PIN for a minute, and each further one for twice as
/// long, up to an hour. The call does not need the global service.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/device/sign-in", tag = "devices", operation_id = "sign_in_at_device",
    params(("id" = CinemaId, Path)),
    request_body = DeviceSignIn,
    responses(
        (status = 200, description = "The session", body = DeviceSession),
        (status = 401, description = "`unknown-device`"),
        (status = 403, description = "`wrong-pin`. `forbidden`: the account has no valid PIN here, or may not take cash"),
        (status = 429, description = "`too-many-attempts`"),
    )
)]
pub(super) async fn sign_in(
    State(app): State<App>,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    Json(body): Json<DeviceSignIn>,
) -> Result<Json<DeviceSession>, Problem> {
    let (device, id) = (enrolled(&app, cinema, &body.secret).await?, SessionId::new());
    let sub = match (device.job, body.cashier, body.pin) {
        (Job::Door, None, None) => device.as_user(),
        (Job::Door, ..) => {
            return Err(Problem::invalid("pin", "a scanner sends neither `cashier` nor `pin`"));
        }
        (Job::Till, Some(cashier), Some(pin)) => {
            open_session(&app, &caller, (cinema, &device), Session { id, cashier }, &pin).await?;
            cashier
        }
        (Job::Till, ..) => return Err(Problem::invalid("pin", "a till must send `cashier` and `pin`")),
    };
    let access_token = app.state::<TicketKeys>().device_token(&DeviceClaims {
        iss: app.authority.issuer().to_owned(),
        aud: AUDIENCE.to_owned(),
        sub,
        sid: id,
        exp: clock::now().as_second() + i64::from(LIFETIME_SECS),
        device: device.id,
        cinema,
        region: app.region().clone(),
    });
    Ok(Json(DeviceSession { access_token, expires_in: LIFETIME_SECS, session_id: id }))
}

async fn open_session(
    app: &App,
    caller: &CallerContext,
    (cinema, till): (CinemaId, &DeviceRecord),
    session: Session,
    entered: &str,
) -> Result<(), Problem> {
    let user = session.cashier;
    pin::check_form(entered)?;
    // A till must not make the region ask `global` about any account.
    records::find(app, cinema, || pin::get(app, cinema, user)).await?.ok_or_else(Problem::forbidden)?;
    let account = cashiers::get(app, user).await?;
    access::roles_in(app, (till.company, cinema), &account).ok_or_else(Problem::forbidden)?;
    let key = account.pin_key(app)?;
    let signed_in = Line { actor: Some(user), ..audit_line(app, cinema, caller, "device.sign_in", till.id)? };
    let paused = Line { actor: None, ..audit_line(app, cinema, caller, "pin.pause", user)? };
    let decide = || async {
        let till = device::get(app, cinema, till.id).await?.ok_or_else(unknown_device)?;
        let before = pin::get(app, cinema, user).await?.ok_or_else(Problem::forbidden)?;
        if before.has_ended(account.pins_ended_at_ms) {
            return Err(Problem {
                detail: "this PIN has ended; choose a new one".into(),
                ..Problem::forbidden()
            });
        }
        let (now, about) = (clock::now(), json!({ "device": till.name }));
        before.check_pause(now)?;
        let (after, response) = before.attempt(&key, entered, now);
        let mut change = Change::default();
        if response.is_ok() {
            change = change
                .put(DeviceRecord { session: Some(session), ..till })
                .audit(signed_in.clone().after(about));
        } else if after.check_pause(now).is_err() {
            change = change.audit(paused.clone().after(about));
        }
        Ok((change.put(after), response))
    };
    records::change(app, cinema, decide).await?
}

/// Sign out at a till
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/device/sign-out", tag = "devices", operation_id = "sign_out_at_device",
    params(("id" = CinemaId, Path)),
    request_body = DeviceSignOut,
    responses(
        (status = 204, description = "The till no longer has this session"),
        (status = 401, description = "`unknown-device`"),
    )
)]
pub(super) async fn sign_out(
    State(app): State<App>,
    Path(cinema): Path<CinemaId>,
    Json(body): Json<DeviceSignOut>,
) -> Result<StatusCode, Problem> {
    let id = enrolled(&app, cinema, &body.secret).await?.id;
    let decide = || async {
        let till = device::get(&app, cinema, id).await?;
        let till = till.filter(|till| till.session.is_some_and(|session| session.id == body.session_id));
        Ok((
            till.map(|till| Change::default().put(DeviceRecord { session: None, ..till }))
                .unwrap_or_default(),
            (),
        ))
    };
    records::change(&app, cinema, decide).await?;
    Ok(StatusCode::NO_CONTENT)
}
