//! The stored endpoints, and who may use them.

use common::authz::{Authorized, Place};
use common::{CinemaId, CompanyId, Problem, UserId, WebhookId, clock};
use deadpool_postgres::{GenericClient, Transaction};
use jiff::Timestamp;
use reqwest::Url;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio_postgres::Row;
use uuid::Uuid;

use super::variant_in;
use crate::accounts::creators;
use crate::events;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, db};

/// `manual`: by a request. `gone`: it responded with 410. `failing`: it was down for three days.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WebhookDisabledReason)]
pub enum DisabledReason {
    Manual,
    Gone,
    Failing,
}

/// A URL to which events are posted.
#[derive(Serialize, utoipa::ToSchema)]
#[schema(as = WebhookEndpoint)]
pub struct Endpoint {
    pub id: WebhookId,
    pub company_id: CompanyId,
    /// `null`: all cinemas of the company.
    pub cinema_id: Option<CinemaId>,
    pub url: String,
    pub description: String,
    /// Empty: all types, also those of later releases.
    pub event_types: Vec<String>,
    pub enabled: bool,
    pub disabled_reason: Option<DisabledReason>,
    /// Every attempt since then has failed.
    pub failing_since: Option<Timestamp>,
    pub last_success_at: Option<Timestamp>,
    /// Until then, deliveries are also signed with an earlier secret.
    pub old_secrets_expire_at: Option<Timestamp>,
    pub created_at: Timestamp,
    /// The account or the API key that has added it. The endpoint does not depend on their rights.
    pub created_by: Option<UserId>,
    /// `null` once that account is deleted.
    pub created_by_name: Option<String>,
    /// Who has last given it another URL.
    pub redirected_by: Option<UserId>,
}

const SELECT: &str = "
SELECT id, company_id, cinema_id, url, description, event_types, disabled_reason, failing_since, last_success_at,
       old_secrets_expire_at, created_at, redirected_by
  FROM webhook_endpoints";

fn place_in(row: &Row) -> (CompanyId, Option<CinemaId>) {
    (CompanyId(row.get("company_id")), row.get::<_, Option<Uuid>>("cinema_id").map(CinemaId))
}

impl Endpoint {
    /// Without its creator, which [`with_creators`] adds.
    fn of(row: &Row) -> Self {
        let ((company_id, cinema_id), disabled_reason) = (place_in(row), variant_in(row, "disabled_reason"));
        let old_secrets_expire_at: Option<Timestamp> = row.get("old_secrets_expire_at");
        Self {
            id: WebhookId(row.get("id")),
            company_id,
            cinema_id,
            url: row.get("url"),
            description: row.get("description"),
            event_types: row.get("event_types"),
            enabled: disabled_reason.is_none(),
            disabled_reason,
            failing_since: row.get("failing_since"),
            last_success_at: row.get("last_success_at"),
            old_secrets_expire_at: old_secrets_expire_at.filter(|end| *end > clock::now()),
            created_at: row.get("created_at"),
            created_by: None,
            created_by_name: None,
            redirected_by: row.get::<_, Option<Uuid>>("redirected_by").map(UserId),
        }
    }

    pub fn place(&self) -> (CompanyId, Option<CinemaId>) {
        (self.company_id, self.cinema_id)
    }

    /// An endpoint and its log show events, so they must not be a way around the right to read them.
    pub fn require_events(&self, app: &App, caller: &Authorized) -> Result<()> {
        let may_read = events::may_read(caller, &app.config.regions, self.company_id, self.cinema_id);
        if may_read { Ok(()) } else { Err(Problem::forbidden().into()) }
    }

    /// Has only the URL's host, since its path may contain a token.
    pub fn for_audit(&self) -> Value {
        let url = Url::parse(&self.url).ok();
        let host = url.as_ref().and_then(Url::host_str);
        json!({"host": host, "event_types": self.event_types, "enabled": self.enabled})
    }

    /// Writes an audit line with this state as `after`. Without a caller, the system has acted.
    pub async fn audit(
        &self,
        db: &impl GenericClient,
        by: Option<(&Authorized, &Client)>,
        action: &'static str,
        before: Option<Value>,
    ) -> Result<()> {
        let (actor, address) =
            by.map_or((None, ""), |(caller, client)| (caller.user(), client.address.as_str()));
        let (target, after) = (self.id.to_string(), Some(self.for_audit()));
        let entry = audit::Entry { actor, action, target, before, after, address };
        audit::write_at(db, self.company_id, self.cinema_id, entry).await
    }
}

/// Whether the caller has a right at the cinema. For a whole company it is needed in every region.
pub fn may(
    app: &App,
    caller: &Authorized,
    (company, cinema): (CompanyId, Option<CinemaId>),
    resource: &str,
    action: &str,
) -> bool {
    let regions = &app.config.regions;
    let may_in = |region| {
        caller.may_at(&Place { cinema, ..Place::of_company(Some(region), company) }, resource, action)
    };
    match cinema.and_then(|cinema| regions.iter().find(|region| cinema.is_home(region))) {
        Some(home) => may_in(home),
        None => regions.iter().all(may_in),
    }
}

fn not_found() -> Problem {
    Problem::not_found("webhook endpoint")
}

async fn with_creators(db: &impl GenericClient, rows: &[Row]) -> Result<Vec<Endpoint>> {
    let ids = rows.iter().map(|row| (WebhookId(row.get("id")).to_string(), None)).collect();
    let creators = creators::of(db, ids).await?;
    let endpoint =
        |(row, (created_by, created_by_name))| Endpoint { created_by, created_by_name, ..Endpoint::of(row) };
    Ok(rows.iter().zip(creators).map(endpoint).collect())
}

pub async fn find(db: &impl GenericClient, id: WebhookId) -> Result<Endpoint> {
    let row = db::row(db, &format!("{SELECT} WHERE id = $1"), &[&id.0]).await?;
    Ok(with_creators(db, row.as_slice()).await?.pop().ok_or_else(not_found)?)
}

pub async fn readable(
    app: &App,
    db: &impl GenericClient,
    caller: &Authorized,
    id: WebhookId,
) -> Result<Endpoint> {
    let endpoint = find(db, id).await?;
    if may(app, caller, endpoint.place(), "webhook", "read") { Ok(endpoint) } else { Err(not_found().into()) }
}

/// Locks an endpoint that the caller may change.
pub async fn lock(app: &App, tx: &Transaction<'_>, caller: &Authorized, id: WebhookId) -> Result<Endpoint> {
    let row = db::row(tx, &format!("{SELECT} WHERE id = $1 FOR UPDATE"), &[&id.0]).await?;
    let endpoint = row.as_ref().map(Endpoint::of);
    Ok(endpoint.filter(|found| may(app, caller, found.place(), "webhook", "write")).ok_or_else(not_found)?)
}

/// Those that the caller may read, newest first.
pub async fn list(
    app: &App,
    caller: &Authorized,
    (company, cinema): (Option<CompanyId>, Option<CinemaId>),
    before: Option<WebhookId>,
    limit: i64,
) -> Result<Vec<Endpoint>> {
    let regions = &app.config.regions;
    let is_scoped = !regions.iter().any(|region| caller.may(Some(region), "webhook", "read"));
    let own: Option<Vec<Uuid>> = is_scoped.then(|| caller.companies().iter().map(|id| id.0).collect());
    let sql = "SELECT id, company_id, cinema_id FROM webhook_endpoints
                WHERE ($1::uuid[] IS NULL OR company_id = ANY ($1)) AND ($2::uuid IS NULL OR company_id = $2)
                  AND ($3::uuid IS NULL OR cinema_id = $3) AND ($4::uuid IS NULL OR id < $4)
                ORDER BY id DESC";
    let (company, cinema, before) = (company.map(|id| id.0), cinema.map(|id| id.0), before.map(|id| id.0));
    let db = app.db().await?;
    let places = db::rows(&db, sql, &[&own, &company, &cinema, &before]).await?;
    let ids: Vec<Uuid> = (places.iter())
        .filter(|row| may(app, caller, place_in(row), "webhook", "read"))
        .take(usize::try_from(limit).unwrap_or_default())
        .map(|row| row.get("id"))
        .collect();
    let rows = db::rows(&db, &format!("{SELECT} WHERE id = ANY ($1) ORDER BY id DESC"), &[&ids]).await?;
    with_creators(&db, &rows).await
}
