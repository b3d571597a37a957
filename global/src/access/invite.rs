//! `/v1/companies/{id}/invitations`: sends, lists and withdraws invitations.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Page, Path, Query, reject_invalid_fields};
use common::{CinemaId, CompanyId, InvitationId, Problem};
use deadpool_postgres::Transaction;
use http::StatusCode;
use serde::Deserialize;
use serde_json::json;

use super::invitations::store::Sending;
use super::invitations::{self, Invitation, mail, roles_of};
use super::ownership::{OwnerChange, Proof};
use super::{grants, team, team_roles};
use crate::accounts::address_claims;
use crate::companies::{self, cinemas};
use crate::legacy;
use crate::outbox::{self, Kind};
use crate::policy::rights::require_grantable;
use crate::policy::store::load;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::input::{self, OptionalJson, PageQuery};
use crate::runtime::message_limits::{self, Channel};
use crate::runtime::{account_rules, audit};

/// List the invitations of a company that nobody has accepted or withdrawn, newest first.
///
/// An expired one stays in the list for 30 days.
#[utoipa::path(get, path = "/v1/companies/{id}/invitations", tag = "accounts", operation_id = "list_invitations",
    params(("id" = CompanyId, Path, description = "The company"), PageQuery),
    responses((status = 200, description = "The invitations", body = Page<Invitation>)))]
pub async fn list(
    State(app): State<App>,
    Path(id): Path<CompanyId>,
    Query(query): Query<PageQuery>,
) -> Result<Json<Page<Invitation>>> {
    let (limit, before) = input::page(query.limit, query.cursor)?;
    let db = app.db().await?;
    companies::store::find(&db, id).await?.ok_or_else(|| Problem::not_found("company"))?;
    let mut invitations = invitations::store::list(&db, id, before, limit + 1).await?;
    let rules = load(&db).await?;
    let (policy, mut senders) = (rules.compile(0).await?, HashMap::new());
    for invitation in &mut invitations {
        let held = match senders.entry(invitation.invited_by) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(roles_of(&app, &db, invitation.invited_by).await?),
        };
        invitation.judge(&app, &rules, &policy, held);
    }
    Ok(Json(Page::of(invitations, limit, |invitation: &Invitation| invitation.id.to_string())))
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"email": "kim@example.org", "roles": [{"role": "employee"}]})))]
pub struct NewInvitation {
    #[schema(max_length = 254)]
    pub email: String,
    #[schema(min_items = 1, max_items = 10)]
    pub roles: Vec<team_roles::TeamRole>,
    /// The language tag (BCP 47) of the mail. Absent: the language that `Accept-Language` prefers.
    #[schema(example = "de", max_length = 35)]
    pub language: Option<String>,
    /// The caller's own. Required of a person to invite an owner, unless the session began within the last five minutes.
    pub current_password: Option<String>,
}

/// Invite somebody to a company's team by mail.
///
/// The link in the mail works once and for seven days. The response is the same whether or not the address has an account.
#[utoipa::path(post, path = "/v1/companies/{id}/invitations", tag = "accounts", operation_id = "create_invitation",
    params(("id" = CompanyId, Path, description = "The company")),
    request_body = NewInvitation,
    responses(
        (status = 201, description = "The invitation; its mail will be sent", body = Invitation),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`exceeds-own-rights`: a role allows what the caller may not do; \
            `password-required`: this invites an owner"),
        (status = 409, description = "`already-in-team`, `already-invited`, `too-many-invitations`, `team-full`, \
            `upgrade-not-finished`"),
        (status = 429, description = "`too-many-messages`")))]
pub async fn create(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(company): Path<CompanyId>,
    Json(new): Json<NewInvitation>,
) -> Result<(StatusCode, Json<Invitation>)> {
    let email = common::email::canonical(&new.email);
    let language = new.language.or_else(|| client.language.clone());
    let mut errors = Vec::from_iter(account_rules::email(&email));
    errors.extend(language.as_deref().and_then(account_rules::language));
    reject_invalid_fields(errors)?;
    team::require_some(&new.roles)?;
    let proof = Proof::of(&app, &authorized, &client, new.current_password).await?;
    let unknown =
        cinemas::wait_for(&app, new.roles.iter().filter_map(|role| role.cinema_id).collect()).await?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let found = invitations::store::obstacles(&tx, company, &email)
        .await?
        .ok_or_else(|| Problem::not_found("company"))?;
    if found.is_member && !address_claims::is_only_claimed(&tx, &email).await? {
        let problem = Problem::conflict("already-in-team", "a member of the team has this address");
        return Err(problem.field("email", "belongs to a member of the team").into());
    }
    if found.is_invited {
        let problem = Problem::conflict("already-invited", "this address has an invitation");
        return Err(problem.field("email", "has an invitation already").into());
    }
    if found.is_list_full {
        return Err(Problem::conflict("too-many-invitations", "withdraw some invitations first").into());
    }
    team::require_room(&tx, company).await?;
    let (id, by, language) = (InvitationId::new(), authorized.actor()?.user(), language.as_deref());
    let sending = Sending { id, company, email: &email, roles: &new.roles, language, by };
    check_roles(&app, &tx, &authorized, proof, &sending, &unknown).await?;
    let sent = send(&app, tx, &client, &sending, "invitation.create").await?;
    Ok((StatusCode::CREATED, Json(sent)))
}

/// Send an invitation again, also an expired one. It is valid for another seven days, and earlier links stop working.
#[utoipa::path(post, path = "/v1/companies/{id}/invitations/{invitation}/resend", tag = "accounts",
    operation_id = "resend_invitation",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("invitation" = InvitationId, Path, description = "The invitation")),
    request_body = Option<OwnerChange>,
    responses(
        (status = 200, description = "The invitation, now from the caller", body = Invitation),
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token"),
        (status = 403, description = "`exceeds-own-rights`: a role allows what the caller may not do; \
            `password-required`: this invites an owner"),
        (status = 429, description = "`too-many-messages`")))]
pub async fn resend(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path((company, id)): Path<(CompanyId, InvitationId)>,
    body: OptionalJson<OwnerChange>,
) -> Result<Json<Invitation>> {
    let proof = Proof::of(&app, &authorized, &client, legacy::ignore_invalid(body).current_password).await?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let old = invitations::store::lock(&tx, company, id).await?.ok_or_else(not_found)?;
    let by = authorized.actor()?.user();
    let sending = Sending { id, company, email: &old.email, roles: &old.roles, language: None, by };
    let named: Vec<_> = old.roles.iter().filter_map(|role| role.cinema_id).collect();
    check_roles(&app, &tx, &authorized, proof, &sending, &cinemas::unknown(&tx, &named).await?).await?;
    send(&app, tx, &client, &sending, "invitation.resend").await.map(Json)
}

/// Withdraw an invitation. Its link stops working at once.
#[utoipa::path(delete, path = "/v1/companies/{id}/invitations/{invitation}", tag = "accounts",
    operation_id = "withdraw_invitation",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("invitation" = InvitationId, Path, description = "The invitation")),
    responses((status = 204, description = "The invitation was withdrawn")))]
pub async fn withdraw(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path((company, id)): Path<(CompanyId, InvitationId)>,
) -> Result<StatusCode> {
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let invitation = invitations::store::lock(&tx, company, id).await?.ok_or_else(not_found)?;
    invitations::store::delete(&tx, company, &invitation.email).await?;
    let entry = client
        .audit_entry(authorized.user(), "invitation.withdraw", id)
        .before(json!({ "roles": invitation.roles }));
    audit::write_for(&tx, company, entry).await?;
    tx.commit().await?;
    Ok(StatusCode::NO_CONTENT)
}

fn not_found() -> Problem {
    Problem::not_found("invitation")
}

async fn check_roles(
    app: &App,
    tx: &Transaction<'_>,
    caller: &Authorized,
    proof: Proof,
    sending: &Sending<'_>,
    unknown: &[CinemaId],
) -> Result<()> {
    let rules = load(tx).await?;
    let mut wanted: Vec<_> = sending.roles.iter().map(|role| role.grant_in(sending.company)).collect();
    let errors = grants::complete(app, tx, &rules, &mut wanted, &[], unknown).await?;
    reject_invalid_fields(grants::in_field("roles", errors))?;
    require_grantable(caller, &app.config.regions, &rules, &wanted)?;
    proof.require_for(&rules, &[], &wanted)
}

/// Checks the limits on mails, and commits the invitation with its mail.
async fn send(
    app: &App,
    tx: Transaction<'_>,
    client: &Client,
    sending: &Sending<'_>,
    action: &'static str,
) -> Result<Invitation> {
    let &Sending { id, company, email, roles, by, .. } = sending;
    message_limits::require(app, &tx, Channel::InvitationMail, email, by, client).await?;
    let mail = outbox::enqueue(&tx, Kind::Invitation, None, email).await?;
    invitations::store::put(&tx, sending, mail, &mail::token(app, mail)).await?;
    let entry = client.audit_entry(Some(by), action, id).after(json!({ "roles": roles }));
    audit::write_for(&tx, company, entry).await?;
    let sent = invitations::store::lock(&tx, company, id).await?.ok_or_else(not_found)?;
    tx.commit().await?;
    app.mail_sender.wake();
    Ok(sent)
}
