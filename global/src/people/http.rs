//! `/v1/people`: an admin exports or erases a person who has asked for it, for example by letter.
//!
//! Invariant: the address is in the body, and so in no log. The audit log has only the ids of the accounts.

use axum::extract::State;
use common::authz::{Authorized, Claims};
use common::http::{Json, reject_invalid_fields};
use common::{Problem, UserId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::consents::{self, Consent};
use super::export::{self as stored, AccountEvent, StoredInvitation, StoredSession};
use super::{Person, erasure};
use crate::accounts::{self, User, confirm};
use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{account_rules, audit, feed, platform_version};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"email": "former.customer@example.org"})))]
pub struct PersonRequest {
    /// Its case does not matter.
    #[schema(max_length = 254)]
    email: String,
    /// The caller's own. Required unless the caller signed in within the last five minutes, or is an API key.
    current_password: Option<String>,
}

impl PersonRequest {
    /// The address, once it is valid and the caller has shown more than an access token.
    async fn checked(self, app: &App, client: &Client, claims: &Claims) -> Result<String> {
        let address = common::email::canonical(&self.email);
        reject_invalid_fields(account_rules::email(&address).into_iter().collect())?;
        let caller = accounts::store::find(&app.db().await?, claims.sub).await?;
        if let Some(caller) = caller {
            confirm::require_owner(app, client, claims, &caller, self.current_password).await?;
        }
        Ok(address)
    }
}

fn audit_entry<'a>(
    action: &'static str,
    actor: UserId,
    client: &'a Client,
    accounts: &[UserId],
) -> audit::Entry<'a> {
    let target = accounts.first().map(UserId::to_string).unwrap_or_default();
    client.audit_entry(Some(actor), action, target).after(json!({ "accounts": accounts.len() }))
}

/// The lists are those of `GET /v1/me/data`.
#[derive(Serialize, utoipa::ToSchema)]
pub struct PersonData {
    created_at: Timestamp,
    /// The account with a password, if there is one. Unless `email_verified`, it may be somebody else's.
    account: Option<User>,
    /// One for each checkout without a password.
    guests: Vec<User>,
    invitations: Vec<StoredInvitation>,
    sessions: Vec<StoredSession>,
    consents: Vec<Consent>,
    account_events: Vec<AccountEvent>,
    /// Without the codes of gift cards.
    #[schema(value_type = Vec<Object>)]
    orders: Vec<Value>,
    #[schema(value_type = Vec<Object>)]
    waiting_list_entries: Vec<Value>,
    /// Only at the service's own port. The gateway reads the regions' lists with them, and removes the field.
    #[serde(skip_serializing_if = "Option::is_none")]
    grants: Option<Vec<String>>,
}

/// Export all data about the person with an email address, from all regions.
///
/// The lists are empty if the address is unknown. While a region that owns shows does not respond, the call is 503
/// `region-unavailable`.
#[utoipa::path(post, path = "/v1/people/export", tag = "accounts", operation_id = "export_person",
    request_body = PersonRequest,
    responses(
        (status = 200, description = "The data", body = PersonData),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`forbidden`; `password-required`: send `current_password`, or sign in again"),
        (status = 409, description = "`wrong-state`: there is too much for one file; `upgrade-not-finished`"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn export(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<PersonRequest>,
) -> Result<Json<PersonData>> {
    let claims = &authorized.actor()?.claims;
    let address = body.checked(&app, &client, claims).await?;
    let db = app.db().await?;
    platform_version::require(&db, since::DATA_GRANTS).await?;
    let person = Person::find(&app, &db, address).await?;
    let accounts = person.all();
    audit::write(&db, audit_entry("user.export", claims.sub, &client, &accounts)).await?;
    Ok(Json(PersonData {
        created_at: common::clock::now(),
        guests: stored::guests(&db, &person.guests()).await?,
        invitations: stored::invitations(&db, &person.address).await?,
        account: person.account,
        sessions: stored::sessions(&db, &accounts).await?,
        consents: consents::of(&db, &accounts).await?,
        account_events: stored::events(&db, &accounts).await?,
        orders: Vec::new(),
        waiting_list_entries: Vec::new(),
        grants: Some(stored::grants(&app, claims, &accounts)?),
    }))
}

/// How many of each were erased.
#[derive(Serialize, utoipa::ToSchema)]
pub struct ErasedPerson {
    /// With a password: 0 or 1.
    accounts: usize,
    guests: usize,
    invitations: usize,
}

/// Erase the person with an email address: the account, all guests, their consents, and invitations.
///
/// Orders stay for accounting, without personal data, and paid tickets stay valid. A repetition finds nothing and succeeds.
#[utoipa::path(post, path = "/v1/people/erase", tag = "accounts", operation_id = "erase_person",
    request_body = PersonRequest,
    responses(
        (status = 200, description = "What was erased", body = ErasedPerson),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`forbidden`; `password-required`: send `current_password`, or sign in again"),
        (status = 409, description = "`person-is-staff`: remove the account's roles first"),
        (status = 429, description = "`too-many-attempts`")))]
pub async fn erase(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<PersonRequest>,
) -> Result<Json<ErasedPerson>> {
    let claims = &authorized.actor()?.claims;
    let address = body.checked(&app, &client, claims).await?;
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let person = Person::find(&app, &tx, address).await?;
    // Taking roles away has guards of its own, such as that of the last admin.
    if person.account.as_ref().is_some_and(User::is_staff) {
        return Err(Problem::conflict("person-is-staff", "remove the roles of this account first").into());
    }
    let erased = ErasedPerson {
        accounts: person.account.is_some().into(),
        guests: person.guests.len(),
        invitations: stored::invitations(&tx, &person.address).await?.len(),
    };
    erasure::erase_accounts(&app, &tx, &person.all(), Some(claims.sub), &client).await?;
    let position = erasure::erase_address(&app, &tx, &person).await?;
    audit::write(&tx, audit_entry("user.erase", claims.sub, &client, &person.all())).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(Json(erased))
}
