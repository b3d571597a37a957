//! Sets, lists and removes PINs. Only its holder chooses a PIN, so nobody else can sell in that name.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Page, Path};
use common::{CinemaId, Problem, UserId, clock, text};
use http::StatusCode;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::device::{self, DeviceRecord};
use super::pin::{self, PinRecord};
use super::{access, company_of};
use crate::box_office::cashiers;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::journals;
use crate::runtime::records::{self, Change, audit_line};

const MAX_PINS: usize = 500;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewPin {
    /// 4 to 8 digits, and no series such as 1111 or 1234.
    #[schema(max_length = 8, example = "739184")]
    pin: String,
}

/// `paused`: after wrong attempts. `void`: it has `ended`, the account may not take cash in the cinema, or the region cannot tell.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum PinStatus {
    Active,
    Paused,
    Void,
}

/// An account that has a PIN in a cinema.
#[derive(Serialize, ToSchema)]
pub(super) struct PinHolder {
    pub user_id: UserId,
    /// Null for a deleted account.
    pub name: Option<String>,
    pub status: PinStatus,
    /// Whether it has ended with all sessions of the account, as by a new password. Its holder chooses a new one.
    ended: bool,
    set_at: Timestamp,
}

/// Sorted by name.
pub(super) async fn holders(
    app: &App,
    cinema: CinemaId,
    only: Option<UserId>,
) -> Result<Vec<PinHolder>, Problem> {
    let company = company_of(app, cinema).await?;
    let pins = pin::of_cinema(app, cinema, only).await?;
    let users: Vec<UserId> = pins.iter().map(|pin| pin.user).collect();
    let accounts = cashiers::known(app, &users).await?;
    let holder = |pin: &PinRecord| {
        let account = accounts.get(&pin.user);
        let ended = account.is_some_and(|account| pin.has_ended(account.pins_ended_at_ms));
        let status = match account.and_then(|account| access::roles_in(app, (company, cinema), account)) {
            None => PinStatus::Void,
            Some(_) if ended => PinStatus::Void,
            Some(_) if pin.check_pause(clock::now()).is_err() => PinStatus::Paused,
            Some(_) => PinStatus::Active,
        };
        let name = account.and_then(|account| account.name.clone());
        PinHolder { user_id: pin.user, name, status, ended, set_at: pin.set_at }
    };
    let mut holders: Vec<PinHolder> = pins.iter().map(holder).collect();
    holders.sort_by_cached_key(|holder| holder.name.as_deref().map(text::fold));
    Ok(holders)
}

/// Whoever finds a till unattended must not be able to change its cashier's PIN.
fn in_person(authorized: &Authorized) -> Result<UserId, Problem> {
    authorized.user().filter(|_| !authorized.is_device()).ok_or_else(Problem::forbidden)
}

async fn end_sessions(app: &App, cinema: CinemaId, user: UserId) -> Result<Change, Problem> {
    let mut tills = device::of_cinema(app, cinema).await?;
    tills.retain(|till| till.session.is_some_and(|session| session.cashier == user));
    Ok(tills
        .into_iter()
        .fold(Change::default(), |change, till| change.put(DeviceRecord { session: None, ..till })))
}

/// Choose one's PIN
///
/// It applies at the enrolled tills of this cinema. A new PIN ends a pause, and the caller's sessions at these tills.
/// The PIN ends whenever all sessions of the account do. Devices and API keys cannot call this.
#[utoipa::path(
    put, path = "/v1/cinemas/{id}/pin", tag = "devices", operation_id = "set_pin",
    params(("id" = CinemaId, Path)),
    request_body = NewPin,
    responses(
        (status = 204, description = "The PIN is in force"),
        (status = 409, description = "`upgrade-not-finished`. `wrong-state`: the cinema has 500 PINs"),
    )
)]
pub(super) async fn set(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    Json(body): Json<NewPin>,
) -> Result<StatusCode, Problem> {
    app.require_version(journals::VERSION)?;
    let user = in_person(&authorized)?;
    pin::check_new(&body.pin)?;
    company_of(&app, cinema).await?;
    let account = cashiers::get(&app, user).await?;
    // The end that this copy knows may be the one that has ended the caller's session meanwhile.
    if app.authority.is_revoked(&authorized.actor()?.claims) {
        return Err(Problem::unauthorized("the session has ended"));
    }
    let mut new = PinRecord::new(user, &account.pin_key(&app)?, &body.pin, clock::now());
    new.known_end_ms = (app.view.version() >= pin::KNOWN_ENDS).then_some(account.pins_ended_at_ms);
    let line = audit_line(&app, cinema, &caller, "pin.set", user)?;
    let decide = || async {
        if pin::of_cinema(&app, cinema, None).await?.iter().filter(|pin| pin.user != user).count() >= MAX_PINS
        {
            return Err(Problem::wrong_state(
                "limit-reached",
                format!("a cinema has at most {MAX_PINS} PINs"),
            ));
        }
        Ok((end_sessions(&app, cinema, user).await?.put(new.clone()).audit(line.clone()), ()))
    };
    records::change(&app, cinema, decide).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// List who has a PIN
///
/// Managers see everyone, and cashiers themselves.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/pins", tag = "devices", operation_id = "list_pins",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "All of them, by name", body = Page<PinHolder>))
)]
pub(super) async fn list(
    State(app): State<App>,
    authorized: Authorized,
    Path(cinema): Path<CinemaId>,
) -> Result<Json<Page<PinHolder>>, Problem> {
    let user = in_person(&authorized)?;
    let only = (!authorized.may_here("cinema", "write")).then_some(user);
    Ok(Json(Page { items: holders(&app, cinema, only).await?, next_cursor: None }))
}

/// Remove a PIN
///
/// Also ends its sessions. Cashiers remove their own PIN, and managers any.
#[utoipa::path(
    delete, path = "/v1/cinemas/{id}/pins/{user}", tag = "devices", operation_id = "remove_pin",
    params(("id" = CinemaId, Path), ("user" = UserId, Path)),
    responses((status = 204, description = "The account has no PIN in this cinema any more"))
)]
pub(super) async fn remove(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path((cinema, user)): Path<(CinemaId, UserId)>,
) -> Result<StatusCode, Problem> {
    if in_person(&authorized)? != user && !authorized.may_here("cinema", "write") {
        return Err(Problem::forbidden());
    }
    company_of(&app, cinema).await?;
    let line = audit_line(&app, cinema, &caller, "pin.remove", user)?;
    let decide = || async {
        if pin::get(&app, cinema, user).await?.is_none() {
            return Ok((Change::default(), ()));
        }
        Ok((
            end_sessions(&app, cinema, user).await?.delete::<PinRecord>(user.to_string()).audit(line.clone()),
            (),
        ))
    };
    records::change(&app, cinema, decide).await?;
    Ok(StatusCode::NO_CONTENT)
}
