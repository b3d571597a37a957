//! Invitations in Postgres. Accepting or withdrawing one deletes its row, and so its address.

use common::{CompanyId, InvitationId, UserId};
use deadpool_postgres::GenericClient;
use serde_json::json;
use tokio_postgres::Row;
use tokio_postgres::types::Json;
use uuid::Uuid;

use super::{Delivery, Invitation, Status};
use crate::access::team_roles::TeamRole;
use crate::outbox::tokens;
use crate::runtime::account_rules::login_key;
use crate::runtime::db;
use crate::runtime::fault::Result;

/// The texts of the mail state it too.
const LIFETIME_DAYS: i32 = 7;
/// All of a company's invitations fit on one page of the list.
const MAX_PER_COMPANY: i64 = 200;

const SELECT: &str = "
SELECT i.id, i.company_id, i.email, i.roles, i.invited_by, i.sent_at, i.expires_at, i.expires_at <= now() AS has_expired,
       coalesce(nullif(u.name, ''), k.name) AS invited_by_name,
       m.id IS NOT NULL AND m.done_at IS NULL AS is_waiting, coalesce(m.outcome <> 'sent', false) AS has_failed
  FROM invitations i
  LEFT JOIN users u ON u.id = i.invited_by
  LEFT JOIN api_keys k ON k.id = i.invited_by
  LEFT JOIN mail_outbox m ON m.id = i.mail_id";

/// Its status is never `Void`: only [`Invitation::judge`] can tell.
fn from_row(row: &Row) -> Invitation {
    Invitation {
        id: InvitationId(row.get("id")),
        company_id: CompanyId(row.get("company_id")),
        email: row.get("email"),
        roles: row.get::<_, Json<_>>("roles").0,
        status: if row.get("has_expired") { Status::Expired } else { Status::Open },
        delivery: match (row.get("is_waiting"), row.get("has_failed")) {
            (true, _) => Delivery::Waiting,
            (false, true) => Delivery::Failed,
            (false, false) => Delivery::Sent,
        },
        invited_by: UserId(row.get("invited_by")),
        invited_by_name: row.get("invited_by_name"),
        sent_at: row.get("sent_at"),
        expires_at: row.get("expires_at"),
    }
}

/// Newest first.
pub async fn list(
    db: &impl GenericClient,
    company: CompanyId,
    before: Option<InvitationId>,
    limit: i64,
) -> Result<Vec<Invitation>> {
    let sql = format!(
        "{SELECT} WHERE i.company_id = $1 AND ($2::uuid IS NULL OR i.id < $2) ORDER BY i.id DESC LIMIT $3"
    );
    Ok(db::rows(db, &sql, &[&company.0, &before.map(|id| id.0), &limit])
        .await?
        .iter()
        .map(from_row)
        .collect())
}

/// Locks it until the transaction ends.
pub async fn lock(
    db: &impl GenericClient,
    company: CompanyId,
    id: InvitationId,
) -> Result<Option<Invitation>> {
    let sql = format!("{SELECT} WHERE i.company_id = $1 AND i.id = $2 FOR UPDATE OF i");
    Ok(db::row(db, &sql, &[&company.0, &id.0]).await?.as_ref().map(from_row))
}

/// As [`lock`], by the token of its latest mail.
pub async fn lock_by_token(db: &impl GenericClient, token: &str) -> Result<Option<Invitation>> {
    let sql = format!("{SELECT} WHERE i.token_hash = $1 FOR UPDATE OF i");
    Ok(db::row(db, &sql, &[&tokens::hash(token)]).await?.as_ref().map(from_row))
}

/// The company's name and the language for a mail whose link still works.
pub async fn for_mail(db: &impl GenericClient, mail: Uuid) -> Result<Option<(String, Option<String>)>> {
    let sql = "SELECT c.name, i.language FROM invitations i JOIN companies c ON c.id = i.company_id
               WHERE i.mail_id = $1 AND i.expires_at > now()";
    Ok(db::row(db, sql, &[&mail]).await?.map(|row| (row.get(0), row.get(1))))
}

/// What stands against a new invitation to an address.
pub struct Obstacles {
    pub is_member: bool,
    pub is_invited: bool,
    pub is_list_full: bool,
}

/// Holds back other new invitations of the company until the transaction ends. `None`: there is no such company.
pub async fn obstacles(
    db: &impl GenericClient,
    company: CompanyId,
    email: &str,
) -> Result<Option<Obstacles>> {
    if db::row(db, "SELECT FROM companies WHERE id = $1 FOR NO KEY UPDATE", &[&company.0]).await?.is_none() {
        return Ok(None);
    }
    let sql = "SELECT EXISTS (SELECT FROM company_roles r JOIN users u ON u.id = r.user_id
                              WHERE r.company_id = $1 AND u.email_key = $2),
                      EXISTS (SELECT FROM invitations WHERE company_id = $1 AND email_key = $2),
                      (SELECT count(*) >= $3 FROM invitations WHERE company_id = $1)";
    let row = db::one(db, sql, &[&company.0, &login_key(email), &MAX_PER_COMPANY]).await?;
    Ok(Some(Obstacles { is_member: row.get(0), is_invited: row.get(1), is_list_full: row.get(2) }))
}

/// An invitation as it is sent, for the first time or again.
pub struct Sending<'a> {
    pub id: InvitationId,
    pub company: CompanyId,
    pub email: &'a str,
    pub roles: &'a [TeamRole],
    /// Only the first mail chooses it.
    pub language: Option<&'a str>,
    pub by: UserId,
}

/// Creates or renews it. The tokens of earlier mails stop working.
pub async fn put(db: &impl GenericClient, new: &Sending<'_>, mail: Uuid, token: &str) -> Result<()> {
    let sql = "INSERT INTO invitations (id, company_id, email, email_key, roles, language, invited_by, mail_id, token_hash,
                                        sent_at, expires_at)
               VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, now(), now() + make_interval(days => $10))
               ON CONFLICT (id) DO UPDATE SET invited_by = $7, mail_id = $8, token_hash = $9,
                                              sent_at = excluded.sent_at, expires_at = excluded.expires_at";
    let Sending { id, company, email, roles, language, by } = new;
    let (key, roles, hash) = (login_key(email), json!(roles), tokens::hash(token));
    let params: &db::Params<'_> =
        &[&id.0, &company.0, email, &key, &roles, language, &by.0, &mail, &hash, &LIFETIME_DAYS];
    db::execute(db, sql, params).await
}

pub async fn delete(db: &impl GenericClient, company: CompanyId, email: &str) -> Result<()> {
    let sql = "DELETE FROM invitations WHERE company_id = $1 AND email_key = $2";
    db::execute(db, sql, &[&company.0, &login_key(email)]).await
}

/// An expired invitation stays for a while, so that it can be sent again.
pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    db::run(db, "DELETE FROM invitations WHERE expires_at < now() - interval '30 days'", &[]).await
}
