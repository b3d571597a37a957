//! Sessions in Postgres, and the endpoints with which users list and end them.
//!
//! A session has one valid refresh token at a time; only its hash is stored. One conditional statement
//! exchanges the token. The new token is derived from the old one, so a client that repeats an exchange whose answer it
//! lost gets the same new token; any later use of the old one counts as a reuse.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Page, Path, Query};
use common::seal::SealingKey;
use common::{Problem, ReservationId, SessionId, UserId};
use deadpool_postgres::{GenericClient, Transaction};
use http::StatusCode;
use jiff::{SignedDuration, Timestamp};
use serde::Serialize;
use sha2::{Digest, Sha256};

use super::{key_rights, pins};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::input::{self, PageQuery};
use crate::runtime::{audit, db, feed};

/// How long an exchange may be repeated. Two tabs of a browser may also use the same token at once.
const REPEAT_SECS: f64 = 10.0;

/// A refresh token in plain text, as the client holds it.
pub struct RefreshToken(pub String);

impl RefreshToken {
    pub fn generate() -> Self {
        let secret: [u8; 32] = rand::random();
        Self(format!("mrt_{}", data_encoding::BASE64URL_NOPAD.encode(&secret)))
    }

    /// The token for which this one is exchanged. It cannot be computed without the key.
    pub fn successor(&self, key: &SealingKey) -> Self {
        let secret = key.derive("refresh token", self.0.as_bytes());
        Self(format!("mrt_{}", data_encoding::BASE64URL_NOPAD.encode(&secret)))
    }

    /// A plain SHA-256 suffices: 256 random bits need neither a salt nor a slow hash.
    pub fn hash(&self) -> Vec<u8> {
        Sha256::digest(self.0.as_bytes()).to_vec()
    }
}

pub async fn insert(
    db: &impl GenericClient,
    id: SessionId,
    user: UserId,
    refresh_hash: &[u8],
    client: &Client,
    expires_at: Timestamp,
) -> Result<()> {
    let sql = "INSERT INTO sessions (id, user_id, refresh_hash, device, address, expires_at)
               VALUES ($1, $2, $3, $4, $5, $6)";
    let params: &db::Params<'_> =
        &[&id.0, &user.0, &refresh_hash, &client.device, &client.address, &expires_at];
    db::execute(db, sql, params).await
}

/// Exchanges the valid refresh token of an active session for `new`; `None` for any other token.
pub async fn rotate(
    db: &impl GenericClient,
    old: &RefreshToken,
    new: &RefreshToken,
    client: &Client,
    expires_at: Timestamp,
) -> Result<Option<(SessionId, UserId)>> {
    let sql = "UPDATE sessions SET refresh_hash = $2, device = $3, address = $4, expires_at = $5,
                                   last_seen_at = now()
               WHERE refresh_hash = $1 AND ended_at IS NULL AND expires_at > now() RETURNING id, user_id";
    let params: &db::Params<'_> = &[&old.hash(), &new.hash(), &client.device, &client.address, &expires_at];
    let Some(row) = db::row(db, sql, params).await? else { return Ok(None) };
    let session = SessionId(row.get(0));
    let sql = "INSERT INTO spent_refresh_tokens (hash, session_id) VALUES ($1, $2)";
    db::run(db, sql, &[&old.hash(), &session.0]).await?;
    Ok(Some((session, UserId(row.get(1)))))
}

/// The active session whose last exchange, a moment ago, issued `new`: the client has not used it yet, so the exchange is
/// repeated.
pub async fn find_just_refreshed(
    db: &impl GenericClient,
    new: &RefreshToken,
) -> Result<Option<(SessionId, UserId)>> {
    let sql =
        "SELECT id, user_id FROM sessions WHERE refresh_hash = $1 AND ended_at IS NULL AND expires_at > now()
               AND last_seen_at > now() - make_interval(secs => $2)";
    let row = db::row(db, sql, &[&new.hash(), &REPEAT_SECS]).await?;
    Ok(row.map(|row| (SessionId(row.get(0)), UserId(row.get(1)))))
}

/// The active session to which this spent refresh token belonged.
pub async fn find_by_spent_token(
    db: &impl GenericClient,
    old: &RefreshToken,
) -> Result<Option<(SessionId, UserId)>> {
    let sql = "SELECT s.id, s.user_id FROM spent_refresh_tokens t JOIN sessions s ON s.id = t.session_id
               WHERE t.hash = $1 AND s.ended_at IS NULL";
    let row = db::row(db, sql, &[&old.hash()]).await?;
    Ok(row.map(|row| (SessionId(row.get(0)), UserId(row.get(1)))))
}

/// Ends a session of this user; false if there is no such active session.
pub async fn end(db: &impl GenericClient, user: UserId, session: SessionId) -> Result<bool> {
    let sql = "UPDATE sessions SET ended_at = now() WHERE id = $1 AND user_id = $2 AND ended_at IS NULL";
    Ok(db::run(db, sql, &[&session.0, &user.0]).await? > 0)
}

/// Ends all sessions of this user except one, and its PINs; returns the ended sessions. Needs the feed's lock.
pub async fn end_all(
    db: &impl GenericClient,
    user: UserId,
    except: Option<SessionId>,
) -> Result<Vec<SessionId>> {
    pins::end_pins(db, user).await?;
    let sql = "UPDATE sessions SET ended_at = now()
               WHERE user_id = $1 AND ended_at IS NULL AND ($2::uuid IS NULL OR id <> $2) RETURNING id";
    let rows = db::rows(db, sql, &[&user.0, &except.map(|s| s.0)]).await?;
    Ok(rows.iter().map(|row| SessionId(row.get(0))).collect())
}

/// As [`end_all`], and revokes their access tokens. Returns the feed's position.
pub async fn revoke_all(
    app: &App,
    tx: &Transaction<'_>,
    user: UserId,
    except: Option<SessionId>,
) -> Result<i64> {
    feed::revoke_sessions(tx, &end_all(tx, user, except).await?, app.tokens_expired_at()).await
}

pub async fn extend(db: &impl GenericClient, session: SessionId, expires_at: Timestamp) -> Result<()> {
    db::execute(db, "UPDATE sessions SET expires_at = $2 WHERE id = $1", &[&session.0, &expires_at]).await
}

/// Makes a new session open this order only.
pub async fn restrict(db: &impl GenericClient, session: SessionId, order: ReservationId) -> Result<()> {
    db::execute(
        db,
        "UPDATE sessions SET reservation_id = $2 WHERE id = $1",
        &[&session.0, &order.to_string()],
    )
    .await
}

/// `None` if the session opens the whole account.
pub async fn only_order(db: &impl GenericClient, session: SessionId) -> Result<Option<ReservationId>> {
    let row = db::one(db, "SELECT reservation_id FROM sessions WHERE id = $1", &[&session.0]).await?;
    Ok(row.get::<_, Option<&str>>(0).map(str::parse).transpose().map_err(Problem::internal)?)
}

/// Ends the sessions for this order alone and, if `also_whole`, those for the whole account. Returns them.
pub async fn end_of_order(
    db: &impl GenericClient,
    user: UserId,
    order: ReservationId,
    also_whole: bool,
) -> Result<Vec<SessionId>> {
    let sql = "UPDATE sessions SET ended_at = now()
               WHERE user_id = $1 AND ended_at IS NULL AND (reservation_id = $2 OR (reservation_id IS NULL AND $3))
               RETURNING id";
    let rows = db::rows(db, sql, &[&user.0, &order.to_string(), &also_whole]).await?;
    Ok(rows.iter().map(|row| SessionId(row.get(0))).collect())
}

/// Deletes sessions a week after they ended or expired, together with their spent tokens.
pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    let sql = "DELETE FROM sessions WHERE expires_at < now() - interval '7 days'
               OR ended_at < now() - interval '7 days'";
    db::run(db, sql, &[]).await
}

/// One sign-in of one device.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Session {
    pub id: SessionId,
    /// The user agent of the device.
    pub device: String,
    pub address: String,
    pub created_at: Timestamp,
    /// When the tokens were last refreshed.
    pub last_seen_at: Timestamp,
    pub expires_at: Timestamp,
    /// Whether this is the caller's own session.
    pub current: bool,
}

/// The caller's own sessions, newest first.
#[utoipa::path(get, path = "/v1/auth/sessions", tag = "auth", operation_id = "list_sessions",
    params(PageQuery),
    responses((status = 200, description = "The caller's active sessions", body = Page<Session>)))]
pub async fn list(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<PageQuery>,
) -> Result<Json<Page<Session>>> {
    let claims = &authorized.actor()?.claims;
    let (limit, before) = input::page::<SessionId>(query.limit, query.cursor)?;
    let before = before.map(|s| s.0);
    let sql = "SELECT id, device, address, created_at, last_seen_at, expires_at FROM sessions
               WHERE user_id = $1 AND ended_at IS NULL AND expires_at > now()
                 AND ($2::uuid IS NULL OR id < $2) ORDER BY id DESC LIMIT $3";
    let db = app.db().await?;
    let rows = db::rows(&db, sql, &[&claims.sub.0, &before, &(limit + 1)]).await?;
    let sessions = rows
        .iter()
        .map(|row| {
            let id = SessionId(row.get("id"));
            Session {
                id,
                device: row.get("device"),
                address: row.get("address"),
                created_at: row.get("created_at"),
                last_seen_at: row.get("last_seen_at"),
                expires_at: row.get("expires_at"),
                current: id == claims.sid,
            }
        })
        .collect();
    Ok(Json(Page::of(sessions, limit, |s| s.id.to_string())))
}

/// End the session of the access token.
#[utoipa::path(post, path = "/v1/auth/logout", tag = "auth", operation_id = "logout",
    responses((status = 204, description = "The session has ended; its tokens are invalid")))]
pub async fn logout(State(app): State<App>, authorized: Authorized, client: Client) -> Result<StatusCode> {
    let claims = &authorized.actor()?.claims;
    if !end_and_publish(&app, claims.sub, claims.sid, "session.end", Some(claims.sub), &client).await? {
        // The token is valid although its session is not active: a restored backup lacks the sessions that began later.
        let mut db = app.db().await?;
        let tx = feed::begin(&mut db).await?;
        // All tokens of an API key have one session, so ending it would void its future tokens too.
        let is_key = db::row(&tx, "SELECT FROM api_keys WHERE id = $1", &[&claims.sub.0]).await?.is_some();
        let position = if is_key {
            let min_version = key_rights::token_version(&tx).await? + 1;
            feed::revoke_user(&tx, claims.sub, min_version, app.tokens_expired_at()).await?
        } else {
            feed::revoke_sessions(&tx, &[claims.sid], app.tokens_expired_at()).await?
        };
        tx.commit().await?;
        app.feed.release_and_publish(db, position).await;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// End one of the caller's own sessions.
#[utoipa::path(delete, path = "/v1/auth/sessions/{id}", tag = "auth", operation_id = "end_session",
    params(("id" = SessionId, Path, description = "The session")),
    responses((status = 204, description = "The session has ended; its tokens are invalid")))]
pub async fn delete(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(id): Path<SessionId>,
) -> Result<StatusCode> {
    let user = authorized.actor()?.user();
    if end_and_publish(&app, user, id, "session.end", Some(user), &client).await? {
        Ok(StatusCode::NO_CONTENT)
    } else {
        Err(Problem::not_found("session").into())
    }
}

/// End all of the caller's own sessions, including the current one.
///
/// This also ends the caller's PINs, and so the sessions at tills.
#[utoipa::path(delete, path = "/v1/auth/sessions", tag = "auth", operation_id = "end_all_sessions",
    responses((status = 204, description = "All sessions have ended; their tokens are invalid")))]
pub async fn delete_all(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
) -> Result<StatusCode> {
    let user = authorized.actor()?.user();
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let ended = end_all(&tx, user, None).await?;
    let position = feed::revoke_sessions(&tx, &ended, app.tokens_expired_at()).await?;
    let entry = client
        .audit_entry(Some(user), "session.end_all", user)
        .before(serde_json::json!({ "sessions": ended }));
    audit::write(&tx, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends a session, revokes its access tokens in all services and writes an audit line. Returns false if there
/// was no active session.
pub async fn end_and_publish(
    app: &App,
    user: UserId,
    session: SessionId,
    action: &'static str,
    actor: Option<UserId>,
    client: &Client,
) -> Result<bool> {
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    if !end(&tx, user, session).await? {
        return Ok(false);
    }
    let position = feed::revoke_sessions(&tx, &[session], app.tokens_expired_at()).await?;
    audit::write(&tx, client.audit_entry(actor, action, session)).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(true)
}

pub fn session_end(app: &App) -> Timestamp {
    common::clock::now() + SignedDuration::from_secs(app.config.refresh_token_secs.into())
}
