//! Lists and edits the casbin policy, one rule at a time: `/v1/policies`.

use axum::extract::{FromRequest, Request, State};
use axum::response::Response;
use casbin::Adapter;
use common::authz::{Authorized, Inheritance, Rule};
use common::http::{Conditions, Json, Paging, Query, reject_invalid_fields, with_etag};
use common::{FieldError, Problem, RegionName};
use data_encoding::BASE64URL_NOPAD;
use http::StatusCode;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::accounts::key_rights;
use crate::policy::adapter::PgAdapter;
use crate::policy::rights;
use crate::policy::store::{Rules, casbin_error, has_admin, last_admin, load};
use crate::runtime::app::App;
use crate::runtime::audit;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::feed::{self, FullState};

/// A page of rules from one version of the policy.
#[derive(Serialize, utoipa::ToSchema)]
pub struct Policies {
    pub items: Vec<Rule>,
    pub next_cursor: Option<String>,
    /// Increases with every change.
    pub version: i64,
    /// Roles that include all permissions of another role.
    pub includes: Vec<Includes>,
    /// All rights that a rule can name, each as `resource:action`.
    pub rights: Vec<String>,
}

/// `role` has all permissions of the role `includes`.
#[derive(Serialize, utoipa::ToSchema)]
pub struct Includes {
    #[schema(example = "manager")]
    pub role: String,
    #[schema(example = "employee")]
    pub includes: String,
}

impl From<Inheritance> for Includes {
    fn from(i: Inheritance) -> Self {
        Self { role: i.role, includes: i.includes }
    }
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct PoliciesQuery {
    pub role: Option<String>,
    /// A region, `global`, or `*`.
    pub region: Option<String>,
    pub resource: Option<String>,
    pub action: Option<String>,
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before.
    pub cursor: Option<String>,
}

/// List the rules of the policy: which role may perform which action in which region.
#[utoipa::path(get, path = "/v1/policies", tag = "policy", operation_id = "list_policies", params(PoliciesQuery),
    responses(
        (status = 200, description = "The rules", body = Policies),
        (status = 304, description = "The caller's copy is current")))]
pub async fn list(
    State(app): State<App>,
    conditions: Conditions,
    Query(query): Query<PoliciesQuery>,
) -> Result<Response> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let limit = usize::try_from(paging.limit()?).unwrap_or(usize::MAX);
    let after = match paging.after()? {
        Some(text) => Some(from_cursor(&text)?),
        None => None,
    };
    let (version, all) = {
        let mut db = app.db().await?;
        let builder = db.build_transaction().read_only(true);
        let tx = builder.isolation_level(tokio_postgres::IsolationLevel::RepeatableRead).start().await?;
        (feed::version(&tx, FullState::Policy).await?.unwrap_or_default(), load(&tx).await?)
    };
    let fits = |wanted: &Option<String>, found: &str| wanted.as_deref().is_none_or(|w| w == found);
    let mut items: Vec<Rule> = all
        .rules
        .into_iter()
        .filter(|r| fits(&query.role, &r.role) && fits(&query.region, &r.region))
        .filter(|r| fits(&query.resource, &r.resource) && fits(&query.action, &r.action))
        .filter(|r| after.as_ref().is_none_or(|a| r > a))
        .collect();
    let more = items.len() > limit;
    items.truncate(limit);
    let next_cursor = items.last().filter(|_| more).map(to_cursor);
    let includes = all.roles.into_iter().map(Into::into).collect();
    let rights = rights::PERMISSIONS
        .iter()
        .flat_map(|(resource, actions)| actions.iter().map(move |action| format!("{resource}:{action}")))
        .collect();
    Ok(conditions.answer(version, &Policies { items, next_cursor, version, includes, rights }))
}

fn to_cursor(rule: &Rule) -> String {
    BASE64URL_NOPAD.encode(serde_json::to_string(rule).expect("a rule is plain data").as_bytes())
}

fn from_cursor(text: &str) -> Result<Rule, Problem> {
    serde_json::from_str(text).map_err(|_| Problem::invalid("cursor", "is not a cursor of this list"))
}

/// Add a rule. Adding an existing rule changes nothing.
#[utoipa::path(post, path = "/v1/policies", tag = "policy", operation_id = "add_policy", request_body = Rule,
    responses(
        (status = 201, description = "The rule was added; `ETag` is the policy's new version", body = Rule),
        (status = 200, description = "The rule existed already", body = Rule),
        (status = 403, description = "`exceeds-own-rights`: the rule allows what the caller may not do"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn add(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Json(rule): Json<Rule>,
) -> Result<Response> {
    reject_invalid_fields(rule_errors(&rule, &app.config.regions))?;
    reject_invalid_fields(rights::unknown_names(&rule))?;
    rights::require_addable(&authorized, &app.config.regions, &rule)?;
    let (added, version) = edit(&app, &authorized, &conditions, &client, Edit::Add, &rule).await?;
    let status = if added { StatusCode::CREATED } else { StatusCode::OK };
    Ok(with_etag(status, version, &rule))
}

/// The rule of a `DELETE`: in the body, or in query parameters, since not every client sends a body with
/// `DELETE`.
pub struct NamedRule(Rule);

impl<S: Send + Sync> FromRequest<S> for NamedRule {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        if request.uri().query().is_some_and(|q| !q.is_empty()) {
            let (mut parts, _) = request.into_parts();
            use axum::extract::FromRequestParts;
            return Query::from_request_parts(&mut parts, state).await.map(|Query(rule)| Self(rule));
        }
        Json::from_request(request, state).await.map(|Json(rule)| Self(rule))
    }
}

/// Remove a rule, given in the body or in query parameters.
#[utoipa::path(delete, path = "/v1/policies", tag = "policy", operation_id = "remove_policy",
    request_body = Option<Rule>,
    params(
        ("role" = Option<String>, Query, description = "Together with the other three parameters, instead of a body"),
        ("region" = Option<String>, Query), ("resource" = Option<String>, Query),
        ("action" = Option<String>, Query)),
    responses(
        (status = 204, description = "The rule was removed"),
        (status = 404, description = "`not-found`: there is no such rule"),
        (status = 409, description = "`last-admin`: the platform would have no admin left"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn remove(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    NamedRule(rule): NamedRule,
) -> Result<StatusCode> {
    // Postgres text cannot contain NUL, so there is no such rule.
    let (removed, _) =
        if [&rule.role, &rule.region, &rule.resource, &rule.action].iter().any(|p| p.contains('\0')) {
            (false, 0)
        } else {
            edit(&app, &authorized, &conditions, &client, Edit::Remove, &rule).await?
        };
    if removed { Ok(StatusCode::NO_CONTENT) } else { Err(Problem::not_found("rule").into()) }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Edit {
    Add,
    Remove,
}

/// Edits the policy, validates the result, and commits it with its new version and its audit line. Returns
/// whether the policy changed, and its version.
async fn edit(
    app: &App,
    authorized: &Authorized,
    conditions: &Conditions,
    client: &Client,
    edit: Edit,
    rule: &Rule,
) -> Result<(bool, i64)> {
    let actor = authorized.actor()?.user();
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let present = feed::version(&tx, FullState::Policy).await?.unwrap_or_default();
    conditions.require_version(present)?;
    let had_admin = has_admin(&tx, &load(&tx).await?.compile(present).await?).await?;

    let parts = vec![rule.role.clone(), rule.region.clone(), rule.resource.clone(), rule.action.clone()];
    let mut adapter = PgAdapter::new(&tx);
    let changed = match edit {
        Edit::Add => adapter.add_policy("p", "p", parts).await,
        Edit::Remove => adapter.remove_policy("p", "p", parts).await,
    };
    if !changed.map_err(casbin_error)? {
        return Ok((false, present));
    }
    let rules: Rules = load(&tx).await?;
    let policy = rules.compile(present + 1).await?;
    if had_admin && !has_admin(&tx, &policy).await? {
        return Err(last_admin().into());
    }
    key_rights::revoke_excess(app, &tx, &policy, None).await?;
    let (version, position) = feed::bump_version(&tx, FullState::Policy).await?;
    let (before, after) = match edit {
        Edit::Add => (None, Some(json!(rule))),
        Edit::Remove => (Some(json!(rule)), None),
    };
    let entry = client
        .audit_entry(
            Some(actor),
            if edit == Edit::Add { "policy.add" } else { "policy.remove" },
            format!("policy/{version}"),
        )
        .before(before)
        .after(after);
    audit::write(&tx, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok((true, version))
}

fn rule_errors(rule: &Rule, regions: &[RegionName]) -> Vec<FieldError> {
    let word = |text: &str| {
        (1..=64).contains(&text.len())
            && text.starts_with(|c: char| c.is_ascii_lowercase())
            && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_' || b == b'-')
    };
    let mut errors = Vec::new();
    let mut check = |field: &str, ok: bool, message: &str| {
        if !ok {
            errors.push(FieldError { field: field.into(), message: message.into() });
        }
    };
    let words = "must be 1 to 64 characters of a-z, 0-9, `_` and `-`, starting with a letter";
    check("role", word(&rule.role), words);
    let known =
        rule.region == "*" || rule.region == "global" || regions.iter().any(|r| r.as_str() == rule.region);
    check("region", known, "must be a region's name, `global` or `*`");
    check("resource", rule.resource == "*" || word(&rule.resource), "must be a resource's name or `*`");
    check("action", rule.action == "*" || word(&rule.action), "must be an action's name or `*`");
    errors
}
