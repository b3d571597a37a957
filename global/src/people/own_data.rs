//! `/v1/me/data`: what this service stores about the caller. The gateway adds what the regions store.

use axum::extract::State;
use common::authz::Authorized;
use common::http::Json;
use jiff::Timestamp;
use serde::Serialize;
use serde_json::Value;

use super::Person;
use super::consents::{self, Consent};
use super::export::{self, AccountEvent, StoredInvitation, StoredSession};
use crate::accounts::{self, User, no_account};
use crate::guests::proof;
use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::platform_version;

#[derive(Serialize, utoipa::ToSchema)]
pub struct OwnData {
    created_at: Timestamp,
    account: User,
    /// The other guests with the address, if the caller has proved it. The lists below include their data.
    guests: Vec<User>,
    /// To teams, if the caller has proved the address.
    invitations: Vec<StoredInvitation>,
    /// Also ended ones, which are stored for a week.
    sessions: Vec<StoredSession>,
    consents: Vec<Consent>,
    /// What the audit log has of the caller's actions on the own account and its sessions.
    account_events: Vec<AccountEvent>,
    /// The items of `GET /v1/me/data/orders` in all regions: reservations with tickets, payments and gift cards.
    #[schema(value_type = Vec<Object>)]
    orders: Vec<Value>,
    /// The items of `GET /v1/waiting-list-entries`.
    #[schema(value_type = Vec<Object>)]
    waiting_list_entries: Vec<Value>,
    /// Only at the service's own port. The gateway reads the regions' lists with them, and removes the field.
    #[serde(skip_serializing_if = "Option::is_none")]
    grants: Option<Vec<String>>,
}

/// Download all data about the caller, from all regions.
///
/// The response is complete, or an error: while a region that owns shows does not respond, it is 503
/// `region-unavailable` with `incomplete_regions`.
#[utoipa::path(get, path = "/v1/me/data", tag = "accounts", operation_id = "download_own_data",
    responses(
        (status = 200, description = "The data", body = OwnData),
        (status = 409, description = "`wrong-state`: there is too much for one file")))]
pub async fn download(State(app): State<App>, authorized: Authorized) -> Result<Json<OwnData>> {
    let (claims, db) = (&authorized.actor()?.claims, app.db().await?);
    let account = accounts::store::find(&db, claims.sub).await?.filter(|account| !account.deleted);
    let account = account.ok_or_else(no_account)?.user;
    let (mut accounts, mut invitations, mut grants) = (vec![account.id], Vec::new(), None);
    if let Some(address) = proof::proven_address(&db, &account, claims.sid).await? {
        invitations = export::invitations(&db, &address).await?;
        let guests = Person::find(&app, &db, address).await?.readable_by(&account);
        accounts.extend(guests.into_iter().filter(|guest| *guest != account.id));
        if platform_version::is_reached(&db, since::DATA_GRANTS).await? {
            grants = Some(export::grants(&app, claims, &accounts)?);
        }
    }
    Ok(Json(OwnData {
        created_at: common::clock::now(),
        account,
        guests: export::guests(&db, &accounts[1..]).await?,
        invitations,
        sessions: export::sessions(&db, &accounts).await?,
        consents: consents::of(&db, &consents::givers(&app, &db, claims.sub).await?).await?,
        account_events: export::events(&db, &accounts).await?,
        orders: Vec::new(),
        waiting_list_entries: Vec::new(),
        grants,
    }))
}
