//! `/v1/auth/invitations`: what the recipient of an invitation does with its token.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, reject_invalid_fields};
use common::{CompanyId, Problem, UserId, text};
use deadpool_postgres::{GenericClient, Transaction};
use http::StatusCode;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::invitations::{self, Invitation, Status, roles_of};
use super::membership::Membership;
use super::team;
use super::team_roles::TeamRole;
use crate::accounts::login_keys::taken;
use crate::accounts::store::NewAccount;
use crate::accounts::{self, DEFAULT_ROLE, User};
use crate::companies;
use crate::outbox::tokens::bad_token;
use crate::policy::store::{Rules, load};
use crate::runtime::account_rules::{self, login_key};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::metrics::METRICS;
use crate::runtime::{audit, feed};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"token": "from-the-mail"})))]
pub struct InvitationToken {
    /// The token from the mail.
    pub token: String,
}

/// An invitation as its recipient sees it.
#[derive(Serialize, utoipa::ToSchema)]
pub struct InvitationOffer {
    pub company_id: CompanyId,
    #[schema(example = "Northern Lights")]
    pub company_name: String,
    /// If so, the roles apply only once the account has a second factor.
    pub requires_second_factor: bool,
    /// The address of the account that can accept it.
    pub email: String,
    pub roles: Vec<TeamRole>,
    pub invited_by_name: Option<String>,
    pub expires_at: Timestamp,
}

/// The open invitation with this token, locked, and the rules by which it was judged.
async fn open(app: &App, db: &impl GenericClient, token: &str) -> Result<(Invitation, Rules)> {
    let mut invitation = invitations::store::lock_by_token(db, token).await?.ok_or_else(bad_token)?;
    let (rules, held) = (load(db).await?, roles_of(app, db, invitation.invited_by).await?);
    let policy = rules.compile(0).await?;
    invitation.judge(app, &rules, &policy, &held);
    if invitation.status == Status::Open { Ok((invitation, rules)) } else { Err(bad_token().into()) }
}

/// Read an invitation with the token from its mail. This does not use the token up.
#[utoipa::path(post, path = "/v1/auth/invitations/read", tag = "auth", operation_id = "read_invitation",
    request_body = InvitationToken,
    responses(
        (status = 200, description = "What the invitation offers", body = InvitationOffer),
        (status = 422, description = "`invalid-mail-token`: wrong, used, withdrawn, replaced by a later mail or expired")))]
pub async fn read(
    State(app): State<App>,
    Json(body): Json<InvitationToken>,
) -> Result<Json<InvitationOffer>> {
    let db = app.db().await?;
    let Invitation { company_id, email, roles, invited_by_name, expires_at, .. } =
        open(&app, &db, &body.token).await?.0;
    let company = companies::store::find(&db, company_id).await?.ok_or_else(bad_token)?.facts;
    Ok(Json(InvitationOffer {
        company_id,
        company_name: company.name,
        requires_second_factor: company.requires_second_factor,
        email,
        roles,
        invited_by_name,
        expires_at,
    }))
}

/// Accept an invitation with the account that has its address.
///
/// This also verifies the address. The account's access tokens become invalid; refreshed ones carry the new roles.
#[utoipa::path(post, path = "/v1/auth/invitations/accept", tag = "auth", operation_id = "accept_invitation",
    request_body = InvitationToken,
    responses(
        (status = 200, description = "The account has joined the team", body = Membership),
        (status = 409, description = "`invitation-for-another-address`, `team-full`"),
        (status = 422, description = "`invalid-mail-token`: wrong, used, withdrawn, replaced by a later mail or expired")))]
pub async fn accept(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(body): Json<InvitationToken>,
) -> Result<Json<Membership>> {
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let (invitation, rules) = open(&app, &tx, &body.token).await?;
    let account = accounts::store::find_for_update(&tx, authorized.actor()?.user()).await?;
    // Anyone can open a guest with any address, and its session needs no password.
    let is_invited = |user: &User| {
        let address = user.email.as_deref().map(login_key);
        !user.guest && !user.disabled && address == Some(login_key(&invitation.email))
    };
    let Some(user) = account.map(|account| account.user).filter(is_invited) else {
        let detail = "sign in with the account that has the invitation's address, or create it";
        return Err(Problem::conflict("invitation-for-another-address", detail).into());
    };
    let (user, position) = join(&app, tx, &client, &rules, &invitation, &user).await?;
    let joined = Membership::of(&db, &user, invitation.company_id).await;
    app.feed.release_and_publish(db, position).await;
    joined.map(Json)
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "token": "from-the-mail", "username": "kim", "name": "Kim Example", "password": "a seat in row F"})))]
pub struct InvitedSignUp {
    /// The token from the mail.
    pub token: String,
    /// Letters, digits, `.`, `_` and `-`; case-insensitive.
    #[schema(min_length = 3, max_length = 32)]
    pub username: String,
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    #[schema(min_length = 10, max_length = 256)]
    pub password: String,
}

/// Accept an invitation with a new account, which gets its address as a verified one.
///
/// A refused request does not use the token up.
#[utoipa::path(post, path = "/v1/auth/invitations/sign-up", tag = "auth", operation_id = "sign_up_by_invitation",
    request_body = InvitedSignUp,
    responses(
        (status = 201, description = "The account, with the role `customer` and those of the invitation", body = User),
        (status = 409, description = "`email-taken`: sign in and accept the invitation; `username-taken`, `team-full`"),
        (status = 422, description = "`invalid-mail-token`: wrong, used, withdrawn, replaced by a later mail or expired")))]
pub async fn sign_up(
    State(app): State<App>,
    client: Client,
    Json(body): Json<InvitedSignUp>,
) -> Result<(StatusCode, Json<User>)> {
    // Before the password is hashed, which a stranger must not be able to cause.
    let email = open(&app, &app.db().await?, &body.token).await?.0.email;
    let (username, name) = (text::trim(&body.username), text::clean(&body.name));
    reject_invalid_fields(account_rules::new_account(&email, username, &name, &body.password))?;
    let password_hash = app.passwords.hash(body.password).await?;
    let (id, language) = (UserId::new(), client.language.as_deref());
    let new =
        NewAccount { id, email: &email, username, name: &name, language, password_hash: &password_hash };

    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let (invitation, rules) = open(&app, &tx, &body.token).await?;
    accounts::address_claims::release(&tx, &client, &email).await?;
    let inserted = accounts::store::insert(&tx, &new, DEFAULT_ROLE).await;
    inserted.map_err(|fault| taken(&fault).map_or(fault, Into::into))?;
    audit::write(&tx, client.audit_entry(Some(id), "user.signup", id)).await?;
    let account = accounts::store::find(&tx, id).await?.ok_or_else(|| Problem::not_found("user"))?;
    let (user, position) = join(&app, tx, &client, &rules, &invitation, &account.user).await?;
    app.feed.release_and_publish(db, position).await;
    METRICS.signups.with_label_values(&["ok"]).inc();
    Ok((StatusCode::CREATED, Json(user)))
}

/// Uses the invitation up, and commits the account's new roles. Returns the account and the feed's position.
async fn join(
    app: &App,
    tx: Transaction<'_>,
    client: &Client,
    rules: &Rules,
    invitation: &Invitation,
    user: &User,
) -> Result<(User, i64)> {
    let company = invitation.company_id;
    if !user.is_member_of(company) {
        team::require_room(&tx, company).await?;
    }
    invitations::store::delete(&tx, company, &invitation.email).await?;
    // The token was mailed to this address.
    accounts::store::set_verified(&tx, user.id).await?;
    let entry = client
        .audit_entry(Some(user.id), "invitation.accept", invitation.id)
        .after(json!({ "roles": invitation.roles, "invited_by": invitation.invited_by }));
    audit::write(&tx, entry).await?;
    let mut roles = user.roles.clone();
    roles.extend(invitation.grants().into_iter().filter(|grant| !user.roles.contains(grant)));
    team::commit(app, tx, user.id, client, rules, user, &roles).await
}
