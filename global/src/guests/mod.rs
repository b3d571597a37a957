//! Guests: customers who buy with a name and an email address, and without a password.
//!
//! Invariant: each guest session opens an account of its own, whose address is not verified. So a guest reads only
//! what the same guest has bought, and the answer does not reveal whether there is another account with the address.
//! Mails about the guest's orders contain a link that opens the session again on any device. An account that has
//! verified the address has access to these orders too (`accounts::linked_guests`).

pub mod adoption;
pub mod correction;
pub mod links;
pub mod orders;
pub mod proof;
pub mod region_sessions;
pub mod store;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::guests::NewGuest;
use common::http::{Json, reject_invalid_fields};
use common::{Problem, ReservationId, SessionId, UserId, text};
use deadpool_postgres::Transaction;
use http::{HeaderValue, header};
use serde::Deserialize;

use crate::accounts::access_tokens::{self, TokenResponse};
use crate::accounts::sessions::{self, RefreshToken};
use crate::accounts::{self, GUEST_PREFIX, User, address_claims, login_keys};
use crate::outbox::tokens::bad_token;
use crate::outbox::{self, Kind};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};
use crate::runtime::metrics::METRICS;
use crate::runtime::{account_rules, audit, feed};

/// Open a session without a password, to buy tickets.
///
/// The session may reserve, pay, and read its own bookings. It belongs to a new account, also if another account has
/// the same email address. The call also works while the global service is away; then a region issues the tokens, and
/// `/.well-known/jwks.json` does not have the key of this first access token.
#[utoipa::path(post, path = "/v1/auth/guest", tag = "auth", operation_id = "open_guest_session",
    request_body = NewGuest,
    responses(
        (status = 200, description = "The tokens", body = TokenResponse),
        (status = 429, description = "`too-many-attempts`: too many guests from this network or with this address")))]
pub async fn open(State(app): State<App>, client: Client, Json(body): Json<NewGuest>) -> Result<Response> {
    let person = body.checked()?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    if store::is_limited(&tx, &store::Origin::new(&app.sealing, &client.address, &person.email)).await? {
        METRICS.signups.with_label_values(&["refused"]).inc();
        return Err(common::guests::too_many().into());
    }
    let id = UserId::new();
    create(&app, &tx, id, &person, &client).await?;
    let answer = open_session(&app, tx, id, SessionId::new(), Entrance::Checkout, &client).await?;
    METRICS.signups.with_label_values(&["guest"]).inc();
    Ok(answer)
}

/// Writes the account of a new guest, and its audit line.
async fn create(
    app: &App,
    tx: &Transaction<'_>,
    id: UserId,
    person: &NewGuest,
    client: &Client,
) -> Result<()> {
    let NewGuest { email, name } = person;
    let username = accounts::random_username(GUEST_PREFIX);
    let guest = store::Guest { id, email, username: &username, name, language: client.language.as_deref() };
    let origin = store::Origin::new(&app.sealing, &client.address, email);
    store::insert(tx, &guest, &origin, app.config.refresh_token_secs).await?;
    audit::write(tx, client.audit_entry(Some(id), "user.guest", id)).await
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"token": "from-the-mail"})))]
pub struct MailToken {
    /// From the link in the mail.
    pub token: String,
}

/// Open a guest's session again with the token from a mail about the guest's order. This also confirms the email
/// address, and ends the session of the checkout, which has not proved it: continue with the new tokens.
///
/// The token stays valid, because people open such a mail more than once and on several devices. If staff have
/// corrected the address of one of the guest's orders, the session opens only the order that the mail was about.
#[utoipa::path(post, path = "/v1/auth/guest/open", tag = "auth", operation_id = "open_guest_session_by_mail",
    request_body = MailToken,
    responses(
        (status = 200, description = "The tokens", body = TokenResponse),
        (status = 422, description = "`invalid-mail-token`: wrong or expired, or the guest has set a password since")))]
pub async fn open_by_mail(
    State(app): State<App>,
    client: Client,
    Json(body): Json<MailToken>,
) -> Result<Response> {
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let user = orders::opened_by(&tx, &body.token).await?.ok_or_else(bad_token)?.user;
    let Some(was_verified) = store::lock_active(&tx, user).await? else { return Err(bad_token().into()) };
    // Again under the lock, which a correction takes too.
    let only_order = orders::opened_by(&tx, &body.token).await?.ok_or_else(bad_token)?.only_order;
    if !was_verified && only_order.is_none() {
        accounts::store::set_verified(&tx, user).await?;
        audit::write(&tx, client.audit_entry(Some(user), "user.verify_email", user)).await?;
    }
    let (session, entrance) = (SessionId::new(), only_order.map_or(Entrance::Link, Entrance::LinkToOneOrder));
    let response = open_session(&app, tx, user, session, entrance, &client).await?;
    drop(db);
    if only_order.is_none() {
        proof::end_weaker(&app, user, session, &client).await?;
    }
    Ok(response)
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GuestPassword {
    #[schema(example = "a seat in row F", min_length = 10, max_length = 256)]
    pub password: String,
    /// Absent: the user signs in with the email address.
    #[schema(example = "ann", min_length = 3, max_length = 32)]
    pub username: Option<String>,
}

/// Set a password, which turns the guest who calls into an account that can sign in. Bookings stay; other sessions end.
///
/// A mail with a link goes to the email address, as after a sign-up. Links in earlier mails about orders no longer
/// open a session.
#[utoipa::path(post, path = "/v1/auth/guest/password", tag = "auth", operation_id = "set_guest_password",
    request_body = GuestPassword,
    responses(
        (status = 200, description = "The account", body = User),
        (status = 409, description = "`not-a-guest`, `email-taken`, `username-taken`"),
        (status = 429, description = "`too-many-messages`: too many mails to this address")))]
pub async fn set_password(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<GuestPassword>,
) -> Result<Json<User>> {
    let (id, session) = (authorized.actor()?.user(), authorized.actor()?.claims.sid);
    let not_a_guest = || Problem::conflict("not-a-guest", "this account has a password already");
    let db = app.db().await?;
    let account = accounts::store::find(&db, id).await?.filter(|a| !a.deleted && a.user.guest);
    drop(db);
    let user = account.ok_or_else(not_a_guest)?.user;
    let email = user.email.unwrap_or_default();
    let username = body.username.as_deref().map(text::trim);
    let own = [username.unwrap_or_default(), email.as_str(), user.name.as_str()];
    let errors = [
        username.and_then(account_rules::username),
        account_rules::password("password", &body.password, &own),
    ];
    reject_invalid_fields(errors.into_iter().flatten().collect())?;
    let hash = app.passwords.hash(body.password).await?;

    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let before = accounts::store::find_for_update(&tx, id).await?.ok_or_else(not_a_guest)?;
    if let Some(address) = proof::proven_address(&tx, &before.user, session).await? {
        address_claims::release(&tx, &client, &address).await?;
        // The session of the checkout may have added it.
        if before.user.phone.is_some() && !before.phone_verified_by_owner {
            accounts::store::remove_phone(&tx, id).await?;
        }
    }
    let changed = store::turn_into_account(&tx, id, username, &hash).await;
    if !changed.map_err(|fault| login_keys::taken(&fault).map_or(fault, Into::into))? {
        return Err(not_a_guest().into());
    }
    region_sessions::revoke(&app, &tx, id).await?;
    // The other sessions do not know the password, and would get every role that the account is given.
    let ended = sessions::end_all(&tx, id, Some(session)).await?;
    // A trigger has let all sessions expire.
    sessions::extend(&tx, session, sessions::session_end(&app)).await?;
    let position = feed::revoke_sessions(&tx, &ended, app.tokens_expired_at()).await?;
    audit::write(&tx, client.audit_entry(Some(id), "user.guest_password", id)).await?;
    message_limits::require(&app, &tx, Channel::VerifyMail, &email, id, &client).await?;
    outbox::enqueue(&tx, Kind::Verify, Some(id), &email).await?;
    let account = accounts::store::find(&tx, id).await?;
    let account =
        account.ok_or_else(|| Problem::internal("cannot read the account that was just changed"))?;
    tx.commit().await?;
    app.mail_sender.wake();
    app.feed.release_and_publish(db, position).await;
    Ok(Json(account.user))
}

#[derive(Clone, Copy)]
enum Entrance {
    Checkout,
    Link,
    LinkToOneOrder(ReservationId),
}

/// Commits the transaction with a new session of this user.
async fn open_session(
    app: &App,
    tx: Transaction<'_>,
    user: UserId,
    session: SessionId,
    entrance: Entrance,
    client: &Client,
) -> Result<Response> {
    // The caller has created or locked the account.
    let account = accounts::store::find(&tx, user).await?;
    let account = account.ok_or_else(|| Problem::internal("cannot read the account of a new session"))?;
    let refresh = RefreshToken::generate();
    sessions::insert(&tx, session, user, &refresh.hash(), client, sessions::session_end(app)).await?;
    let mut only_order = None;
    match entrance {
        Entrance::Checkout => {}
        Entrance::Link => proof::record(&tx, session, &account.user).await?,
        Entrance::LinkToOneOrder(order) => {
            sessions::restrict(&tx, session, order).await?;
            only_order = Some(order);
        }
    }
    tx.commit().await?;
    let tokens = access_tokens::issue(app, &account, session, only_order, refresh)?;
    Ok(([(header::CACHE_CONTROL, HeaderValue::from_static("no-store"))], Json(tokens)).into_response())
}
