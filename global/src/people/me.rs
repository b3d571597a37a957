//! `/v1/me`: the caller's own profile.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Conditions, Json, reject_invalid_fields, with_etag};
use common::{FieldError, Problem, RegionName, text};
use http::StatusCode;
use serde::Deserialize;
use serde_json::json;

use super::erasure;
use crate::accounts::{self, User, attempts, confirm, login_keys, no_account, phone_codes};
use crate::guests::{self, correction, orders};
use crate::outbox::{self, Kind};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::input::{OptionalJson, present};
use crate::runtime::message_limits::{self, Channel};
use crate::runtime::{account_rules, audit, feed};

/// The caller's own account.
#[utoipa::path(get, path = "/v1/me", tag = "accounts", operation_id = "get_me",
    params(("If-None-Match" = Option<String>, Header, description = "The `ETag` of the caller's copy")),
    responses(
        (status = 200, description = "The account", body = User,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 304, description = "The caller's copy is current")))]
pub async fn get(State(app): State<App>, authorized: Authorized, conditions: Conditions) -> Result<Response> {
    let db = app.db().await?;
    let account = accounts::store::find(&db, authorized.actor()?.user()).await?;
    let mut account = account.filter(|a| !a.deleted).ok_or_else(no_account)?;
    // Whoever reads the mails about one order need not be the owner of the account.
    if let Some(order) = authorized.only_order() {
        let email = orders::corrected_address(&db, order).await?;
        account.user =
            User { email, email_verified: false, phone: None, phone_verified: false, ..account.user };
    }
    Ok(conditions.answer(account.user.version, &account.user))
}

/// Absent fields stay unchanged.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"phone": "+4930123456", "sms": true, "current_password": "a seat in row F"})))]
pub struct ChangeMe {
    #[schema(max_length = 254)]
    pub email: Option<String>,
    #[schema(min_length = 3, max_length = 32)]
    pub username: Option<String>,
    #[schema(min_length = 1, max_length = 100)]
    pub name: Option<String>,
    /// The preferred region, effective from the next access token on; `null`: the nearest region.
    #[serde(default, deserialize_with = "present")]
    #[schema(value_type = Option<String>, example = "eu")]
    pub region: Option<Option<String>>,
    /// In E.164 format. A new number receives a code for `POST /v1/me/phone/verify`. `null` removes the number
    /// and turns text messages off.
    #[serde(default, deserialize_with = "present")]
    #[schema(value_type = Option<String>, pattern = r"^\+[1-9][0-9]{6,14}$", example = "+4930123456")]
    pub phone: Option<Option<String>>,
    /// Whether to send notices about bookings to `phone` as text messages once it is verified: when an order is
    /// paid, and when a show is canceled or gets another time. Mails about these events always go to `email`.
    pub sms: Option<bool>,
    /// The language tag (BCP 47) for mails and text messages; `null`: the platform's default language.
    #[serde(default, deserialize_with = "present")]
    #[schema(value_type = Option<String>, max_length = 35, example = "de")]
    pub language: Option<Option<String>>,
    /// Required for a new `email` or `phone`, unless the caller signed in within the last five minutes.
    pub current_password: Option<String>,
}

/// The field error for a region that the platform does not have.
fn unknown_region(app: &App, name: &str) -> Option<FieldError> {
    let known = app.config.regions.iter().any(|region| region.as_str() == name.trim());
    let message = "there is no region of that name; see /v1/regions";
    (!known).then(|| FieldError { field: "region".into(), message: message.into() })
}

/// Change the caller's own account. A new email address is unverified until its owner uses the link that is
/// mailed to it; the old address is notified of the change. A new phone number is unverified until its owner
/// enters the code that is sent to it.
#[utoipa::path(patch, path = "/v1/me", tag = "accounts", operation_id = "update_me", request_body = ChangeMe,
    params(("If-Match" = Option<String>, Header, description = "Only if the account is still at this `ETag`")),
    responses(
        (status = 200, description = "The account as it is now", body = User,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access \
            token"),
        (status = 403, description = "`password-required`: a new `email` or `phone` needs `current_password`, or a \
            recent sign-in"),
        (status = 409, description = "`email-taken`, `username-taken`, `account-changed`"),
        (status = 412, description = "`precondition-failed`"),
        (status = 429, description = "`too-many-attempts`, `too-many-messages`: too many changes")))]
pub async fn update(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Json(change): Json<ChangeMe>,
) -> Result<Response> {
    let id = authorized.actor()?.user();
    let email = change.email.as_deref().map(common::email::canonical);
    let username = change.username.as_deref().map(|name| text::trim(name).to_owned());
    let name = change.name.as_deref().map(text::clean);
    let faults = [
        email.as_deref().and_then(account_rules::email),
        username.as_deref().and_then(account_rules::username),
        name.as_deref().and_then(account_rules::name),
        change.phone.as_ref().and_then(Option::as_deref).and_then(account_rules::phone),
        change.language.as_ref().and_then(Option::as_deref).and_then(account_rules::language),
        change.region.as_ref().and_then(Option::as_deref).and_then(|name| unknown_region(&app, name)),
    ];
    reject_invalid_fields(faults.into_iter().flatten().collect())?;
    let region: Option<Option<RegionName>> = change.region.map(|name| name?.trim().parse().ok());

    let account =
        accounts::store::find(&app.db().await?, id).await?.filter(|a| !a.deleted).ok_or_else(no_account)?;
    let names_contact = email.is_some() || change.phone.is_some();
    let new_email = email.is_some() && email != account.user.email;
    let new_phone = change.phone.as_ref().is_some_and(|phone| *phone != account.user.phone);
    if new_email || new_phone {
        conditions.require_version(account.user.version)?;
        let claims = &authorized.actor()?.claims;
        confirm::require_owner(&app, &client, claims, &account, change.current_password).await?;
    }

    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let is_correction = new_email && account.user.guest;
    if is_correction {
        feed::lock(&tx).await?;
    }
    let before =
        accounts::store::find_for_update(&tx, id).await?.filter(|a| !a.deleted).ok_or_else(no_account)?.user;
    conditions.require_version(before.version)?;
    if names_contact && (&before.email, &before.phone) != (&account.user.email, &account.user.phone) {
        // What was confirmed above was another change.
        return Err(
            Problem::conflict("account-changed", "the account was changed just now; try again").into()
        );
    }
    // The audit log outlives the account, so it records which fields changed, not their values.
    let mut changed = Vec::new();
    let mut pick = |field: &'static str, new: Option<String>, old: Option<String>| {
        let new = new.or_else(|| old.clone());
        if new != old {
            changed.push(field);
        }
        new.unwrap_or_default()
    };
    let email = pick("email", email, before.email.clone());
    let username = pick("username", username, before.username.clone());
    let name = pick("name", name, Some(before.name.clone()));
    let region = region.unwrap_or_else(|| before.region.clone());
    if region != before.region {
        changed.push("region");
    }
    let language = change.language.unwrap_or_else(|| before.language.clone());
    if language != before.language {
        changed.push("language");
    }
    let phone = change.phone.unwrap_or_else(|| before.phone.clone());
    // Removing the number also turns text messages off.
    let sms = change.sms.unwrap_or(before.sms && phone.is_some());
    if sms && phone.is_none() {
        return Err(Problem::invalid("sms", "there is no `phone` to send messages to").into());
    }
    if phone != before.phone {
        changed.push("phone");
        phone_codes::delete(&tx, id).await?;
        if let Some(number) = phone.as_ref().filter(|_| app.config.sms.is_on()) {
            attempts::count_attempt(&app, &tx, &phone_codes::throttle_name(id), &client).await?;
            message_limits::require(&app, &tx, Channel::Sms, number, id, &client).await?;
            outbox::enqueue_phone_code(&tx, id).await?;
        }
    }
    if sms != before.sms {
        changed.push("sms");
    }
    if changed.is_empty() {
        return Ok(with_etag(StatusCode::OK, before.version, &before));
    }
    let profile = accounts::store::Profile {
        email: &email,
        username: &username,
        name: &name,
        region: region.as_ref(),
        language: language.as_deref(),
        phone: phone.as_deref(),
        sms,
    };
    accounts::store::update_profile(&tx, id, &profile)
        .await
        .map_err(|fault| login_keys::taken(&fault).map_or(fault, Into::into))?;
    let entry = client.audit_entry(Some(id), "user.update", id).after(json!({ "changed": changed }));
    audit::write(&tx, entry).await?;
    let after = accounts::store::find(&tx, id).await?.ok_or_else(no_account)?.user;
    if before.email.as_deref() != Some(&email) {
        message_limits::require(&app, &tx, Channel::VerifyMail, &email, id, &client).await?;
        guests::store::change_contact(&tx, &app.sealing, id, &email).await?;
        outbox::enqueue(&tx, Kind::Verify, Some(id), &email).await?;
        // The old address is notified, so that an account cannot be taken over unnoticed. One that was never
        // verified may belong to a stranger.
        if let Some(old) = before.email.as_ref().filter(|_| before.email_verified) {
            outbox::enqueue(&tx, Kind::AddressChanged, Some(id), old).await?;
        }
    }
    let position = if is_correction {
        Some(correction::record(&app, &tx, id, authorized.actor()?.claims.sid).await?)
    } else {
        None
    };
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    app.mail_sender.wake();
    app.sms_sender.wake();
    Ok(with_etag(StatusCode::OK, after.version, &after))
}

/// The body of a request to delete the account; without one, the caller must have signed in within the last five
/// minutes.
#[derive(Default, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"current_password": "a seat in row F"})))]
pub struct DeleteMe {
    pub current_password: Option<String>,
}

/// Delete the caller's own account: erases personal data, keeps accounting records, and ends all sessions.
///
/// If the account has verified its address, or a link in a mail opened the guest's session, all guests with that address
/// are erased too.
#[utoipa::path(delete, path = "/v1/me", tag = "accounts", operation_id = "delete_me",
    request_body = Option<DeleteMe>,
    responses(
        (status = 204, description = "The account was deleted"),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access \
            token"),
        (status = 403, description = "`password-required`: send `current_password`, or sign in again"),
        (status = 409, description = "`last-admin`: the platform would have no admin left")))]
pub async fn delete(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    OptionalJson(body): OptionalJson<DeleteMe>,
) -> Result<StatusCode> {
    let body = body?;
    let claims = &authorized.actor()?.claims;
    let id = claims.sub;
    let account =
        accounts::store::find(&app.db().await?, id).await?.filter(|a| !a.deleted).ok_or_else(no_account)?;
    // A guest has no password.
    if !account.user.guest {
        confirm::require_owner(&app, &client, claims, &account, body.current_password).await?;
    }

    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let account =
        accounts::store::find_for_update(&tx, id).await?.filter(|a| !a.deleted).ok_or_else(no_account)?;
    let position = erasure::erase_own(&app, &tx, &account.user, claims.sid, &client).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
