//! `/v1/companies/{id}/invitations`: sends, lists and withdraws invitations.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Page, Paging, Path, Query, reject_invalid_fields};
use common::problem::ProblemDetails;
use common::{CompanyId, InvitationId, Problem};
use deadpool_postgres::Transaction;
use http::StatusCode;
use serde::Deserialize;
use serde_json::json;

use super::store::{self, Sending};
use super::{Invitation, mail, roles_of};
use crate::accounts::{self, address_claims, grants};
use crate::app::App;
use crate::audit::{self, parse_cursor};
use crate::client::Client;
use crate::companies::handlers::PageQuery;
use crate::companies::ownership::{OwnerChange, Proof};
use crate::companies::{self, cinemas, team};
use crate::fault::Result;
use crate::mail::outbox::{self, Kind};
use crate::message_limits::{self, Channel};
use crate::policy::rights::require_grantable;
use crate::policy::store::load;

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
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, before) = (paging.limit()?, parse_cursor(&paging)?);
    let db = app.db().await?;
    companies::store::find(&db, id).await?.ok_or_else(|| Problem::not_found("company"))?;
    let mut invitations = store::list(&db, id, before, limit + 1).await?;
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
    pub roles: Vec<team::TeamRole>,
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
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`exceeds-own-rights`: a role allows what the caller may not do; \
            `password-required`: this invites an owner",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 409, description = "`already-in-team`, `already-invited`, `too-many-invitations`, `team-full`, \
            `upgrade-not-finished`", body = ProblemDetails, content_type = "application/problem+json"),
        (status = 429, description = "`too-many-messages`", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn create(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(company): Path<CompanyId>,
    Json(new): Json<NewInvitation>,
) -> Result<(StatusCode, Json<Invitation>)> {
    let email = common::email::canonical(&new.email);
    let language = new.language.or_else(|| client.language.clone());
    let mut errors = Vec::from_iter(accounts::rules::email(&email));
    errors.extend(language.as_deref().and_then(accounts::rules::language));
    reject_invalid_fields(errors)?;
    team::require_some(&new.roles)?;
    let proof = Proof::of(&app, &authorized, &client, new.current_password).await?;
    cinemas::wait_for(&app, new.roles.iter().filter_map(|role| role.cinema_id).collect()).await?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let found = store::obstacles(&tx, company, &email).await?.ok_or_else(|| Problem::not_found("company"))?;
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
    let sent = send(&app, tx, &authorized, proof, &client, &sending, "invitation.create").await?;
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
        (status = 401, description = "`invalid-credentials`: `current_password` is wrong; or no valid access token",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`exceeds-own-rights`: a role allows what the caller may not do; \
            `password-required`: this invites an owner",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 429, description = "`too-many-messages`", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn resend(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path((company, id)): Path<(CompanyId, InvitationId)>,
    body: OwnerChange,
) -> Result<Json<Invitation>> {
    let proof = Proof::of(&app, &authorized, &client, body.current_password).await?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let old = store::lock(&tx, company, id).await?.ok_or_else(not_found)?;
    let by = authorized.actor()?.user();
    let sending = Sending { id, company, email: &old.email, roles: &old.roles, language: None, by };
    send(&app, tx, &authorized, proof, &client, &sending, "invitation.resend").await.map(Json)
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
    let invitation = store::lock(&tx, company, id).await?.ok_or_else(not_found)?;
    store::delete(&tx, company, &invitation.email).await?;
    let entry = audit::Entry {
        actor: authorized.user(),
        action: "invitation.withdraw",
        target: id.to_string(),
        before: Some(json!({ "roles": invitation.roles })),
        after: None,
        address: &client.address,
    };
    audit::write_for(&tx, company, entry).await?;
    tx.commit().await?;
    Ok(StatusCode::NO_CONTENT)
}

fn not_found() -> Problem {
    Problem::not_found("invitation")
}

/// Checks the roles and the limits on mails, and commits the invitation with its mail.
async fn send(
    app: &App,
    tx: Transaction<'_>,
    caller: &Authorized,
    proof: Proof,
    client: &Client,
    sending: &Sending<'_>,
    action: &'static str,
) -> Result<Invitation> {
    let &Sending { id, company, email, roles, by, .. } = sending;
    let rules = load(&tx).await?;
    let mut wanted: Vec<_> = roles.iter().map(|role| role.grant_in(company)).collect();
    let errors = grants::complete(app, &tx, &rules, &mut wanted, &[]).await?;
    reject_invalid_fields(grants::in_field("roles", errors))?;
    for grant in &wanted {
        require_grantable(caller, &app.config.regions, &rules, grant)?;
    }
    proof.require_for(&rules, &[], &wanted)?;
    message_limits::require(app, &tx, Channel::InvitationMail, email, by, client).await?;
    let mail = outbox::enqueue_for_address(&tx, Kind::Invitation, email).await?;
    store::put(&tx, sending, mail, &mail::token(app, mail)).await?;
    let entry = audit::Entry {
        actor: Some(by),
        action,
        target: id.to_string(),
        before: None,
        after: Some(json!({ "roles": roles })),
        address: &client.address,
    };
    audit::write_for(&tx, company, entry).await?;
    let sent = store::lock(&tx, company, id).await?.ok_or_else(not_found)?;
    tx.commit().await?;
    app.mail_sender.wake();
    Ok(sent)
}
