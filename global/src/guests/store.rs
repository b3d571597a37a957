//! Guests in Postgres, and their limits.

use common::guests::{MAX_FROM_NETWORK, MAX_WITH_CONTACT};
use common::seal::SealingKey;
use common::{ReservationId, UserId};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;

use crate::accounts::{DEFAULT_ROLE, login_keys};
use crate::runtime::account_rules::login_key;
use crate::runtime::client::network;
use crate::runtime::db;
use crate::runtime::fault::Result;

/// Guests whose links are in one mail.
const MAX_LINKS: i64 = 10;

/// What limits count, as keyed digests.
pub struct Origin {
    network: [u8; 32],
    contact: [u8; 32],
}

impl Origin {
    pub fn new(key: &SealingKey, client_address: &str, email: &str) -> Self {
        Self {
            network: digest(key, "a guest's network", &network(client_address)),
            contact: contact(key, email),
        }
    }
}

fn digest(key: &SealingKey, context: &str, text: &str) -> [u8; 32] {
    key.derive(context, text.to_lowercase().as_bytes())
}

/// The value of `guests.contact`.
pub fn contact(key: &SealingKey, email: &str) -> [u8; 32] {
    digest(key, "a guest's contact", email)
}

/// Whether this origin has opened too many guest sessions within the last hour. An email address counts only once it is verified.
/// Concurrent requests may exceed the limit by their number.
pub async fn is_limited(db: &impl GenericClient, origin: &Origin) -> Result<bool> {
    let sql = "SELECT (SELECT count(*) FROM guests g JOIN users u ON u.id = g.user_id
                       WHERE g.network = $1 AND g.opened_at > now() - interval '1 hour' AND NOT u.email_verified),
                      (SELECT count(*) FROM guests g JOIN users u ON u.id = g.user_id
                       WHERE g.contact = $2 AND g.opened_at > now() - interval '1 hour' AND u.email_verified)";
    let row = db::one(db, sql, &[&origin.network.as_slice(), &origin.contact.as_slice()]).await?;
    Ok(row.get::<_, i64>(0) >= MAX_FROM_NETWORK || row.get::<_, i64>(1) >= MAX_WITH_CONTACT)
}

pub struct Guest<'a> {
    pub id: UserId,
    pub email: &'a str,
    pub username: &'a str,
    pub name: &'a str,
    pub language: Option<&'a str>,
}

/// The next round of maintenance computes the key by which the account is searched.
pub async fn insert(
    db: &impl GenericClient,
    guest: &Guest<'_>,
    origin: &Origin,
    check_in_secs: u32,
) -> Result<()> {
    let id = guest.id;
    let sql =
        "INSERT INTO users (id, email, username, name, language, guest) VALUES ($1, $2, $3, $4, $5, true)";
    db::run(db, sql, &[&id.0, &guest.email, &guest.username, &guest.name, &guest.language]).await?;
    db::run(db, "INSERT INTO user_roles (user_id, role) VALUES ($1, $2)", &[&id.0, &DEFAULT_ROLE]).await?;
    let sql = "INSERT INTO guests (user_id, network, contact, check_at)
               VALUES ($1, $2, $3, now() + make_interval(secs => $4))";
    let (network, contact) = (origin.network.as_slice(), origin.contact.as_slice());
    db::execute(db, sql, &[&id.0, &network, &contact, &f64::from(check_in_secs)]).await
}

/// Lets [`with_tickets`] find a guest by a corrected address. Does nothing for other accounts.
pub async fn change_contact(
    db: &impl GenericClient,
    key: &SealingKey,
    id: UserId,
    email: &str,
) -> Result<()> {
    let sql = "UPDATE guests SET contact = $2 WHERE user_id = $1";
    db::execute(db, sql, &[&id.0, &contact(key, email).as_slice()]).await
}

/// Records that a region opened the guest's session.
pub async fn record_region(
    db: &impl GenericClient,
    id: UserId,
    at: Timestamp,
    access_hash: &[u8],
) -> Result<()> {
    let sql = "UPDATE guests SET opened_at = least($2, now()), access_hash = $3 WHERE user_id = $1";
    db::execute(db, sql, &[&id.0, &at, &access_hash]).await
}

/// Whether a region issued the access token with this hash, the user is still a guest, and the session has not ended.
pub async fn has_region_session(db: &impl GenericClient, id: UserId, access_hash: &[u8]) -> Result<bool> {
    let sql = "SELECT FROM guests g JOIN sessions s USING (user_id)
               WHERE user_id = $1 AND g.access_hash = $2 AND s.id = $3 AND s.ended_at IS NULL";
    let session = common::authz::region_token::session(id);
    Ok(db::row(db, sql, &[&id.0, &access_hash, &session.0]).await?.is_some())
}

pub struct GuestWithTickets {
    pub id: UserId,
    pub language: Option<String>,
    pub opened_at: Timestamp,
    /// Set if the guest has a corrected order, and so needs a link for each order.
    pub order: Option<ReservationId>,
}

/// The guests with this address whose mails about orders contain links that still work, newest first.
pub async fn with_tickets(
    db: &impl GenericClient,
    key: &SealingKey,
    email: &str,
) -> Result<Vec<GuestWithTickets>> {
    let sql = "SELECT u.id, u.email, u.language, g.opened_at, NULL AS reservation_id
               FROM guests g JOIN users u ON u.id = g.user_id
               WHERE g.contact = $1 AND u.guest AND NOT u.disabled AND u.deleted_at IS NULL
                 AND EXISTS (SELECT FROM mail_tokens t
                             WHERE t.user_id = u.id AND t.purpose = 'tickets' AND t.expires_at > now())
                 AND NOT EXISTS (SELECT FROM corrected_orders WHERE user_id = u.id)
               UNION ALL
               SELECT u.id, coalesce(c.address, u.email), u.language, min(t.created_at), t.reservation_id
               FROM users u JOIN mail_tokens t ON t.user_id = u.id
                    LEFT JOIN corrected_orders c ON c.reservation_id = t.reservation_id
               WHERE u.id IN (SELECT user_id FROM corrected_orders WHERE address_key = $3
                              UNION SELECT user_id FROM guests JOIN corrected_orders USING (user_id) WHERE contact = $1)
                 AND u.guest AND NOT u.disabled AND u.deleted_at IS NULL AND coalesce(c.address_key, $3) = $3
                 AND t.reservation_id IS NOT NULL AND t.expires_at > now()
               GROUP BY u.id, c.address, t.reservation_id
               ORDER BY opened_at DESC, id LIMIT $2";
    let wanted = login_key(email);
    let rows = db::rows(db, sql, &[&contact(key, email).as_slice(), &MAX_LINKS, &wanted]).await?;
    let guest = |row: &tokio_postgres::Row| GuestWithTickets {
        id: UserId(row.get("id")),
        language: row.get("language"),
        opened_at: row.get("opened_at"),
        order: row.get::<_, Option<&str>>("reservation_id").and_then(|id| id.parse().ok()),
    };
    Ok(rows.iter().filter(|row| login_key(row.get("email")) == wanted).map(guest).collect())
}

/// Locks a guest against changes, and returns whether the email address is verified. `None` if the account is not an
/// active guest.
pub async fn lock_active(db: &impl GenericClient, id: UserId) -> Result<Option<bool>> {
    let sql = "SELECT email_verified FROM users
               WHERE id = $1 AND guest AND NOT disabled AND deleted_at IS NULL FOR UPDATE";
    Ok(db::row(db, sql, &[&id.0]).await?.map(|row| row.get(0)))
}

/// Returns false if the account is not a guest. Violates a unique index when another account has the address or the
/// username.
///
/// The address becomes unverified: its owner may have opened the tickets of a stranger who gave the address.
pub async fn turn_into_account(
    db: &impl GenericClient,
    id: UserId,
    username: Option<&str>,
    password_hash: &str,
) -> Result<bool> {
    let sql = "UPDATE users SET guest = false, password_hash = $2, username = coalesce($3, username),
                                email_verified = false, search_key = NULL, version = version + 1
               WHERE id = $1 AND guest AND deleted_at IS NULL";
    if db::run(db, sql, &[&id.0, &password_hash, &username]).await? == 0 {
        return Ok(false);
    }
    login_keys::claim(db, id).await?;
    db::run(db, "DELETE FROM guests WHERE user_id = $1", &[&id.0]).await?;
    Ok(true)
}
