//! The links in mails about a guest's orders, and the addresses that staff have corrected.
//!
//! Invariant: staff have rights over an order, not over its guest, who may have orders in other regions. So a corrected
//! address belongs to one order. From the first correction on, the guest's orders have different recipients, and each
//! link opens only the order that its mail was about.

use common::{ReservationId, UserId};
use deadpool_postgres::{GenericClient, Transaction};
use serde_json::json;
use uuid::Uuid;

use crate::accounts::{self, User, linked_guests, sessions};
use crate::outbox::texts::tickets_link;
use crate::outbox::tokens::{self, Purpose};
use crate::runtime::account_rules::login_key;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, db, feed};

pub async fn corrected_address(db: &impl GenericClient, order: ReservationId) -> Result<Option<String>> {
    let sql = "SELECT address FROM corrected_orders WHERE reservation_id = $1";
    Ok(db::row(db, sql, &[&order.to_string()]).await?.map(|row| row.get(0)))
}

/// Replaces the address of one order, for a member of staff. The order's links in mails to the old address stop working.
/// A stranger may have opened one, so the sessions that they can have opened end. Returns the feed position to publish
/// after the commit.
pub async fn correct_address(
    app: &App,
    tx: &Transaction<'_>,
    guest: &User,
    (order, address): (ReservationId, &str),
    staff: UserId,
    client: &Client,
) -> Result<i64> {
    let sql =
        "INSERT INTO corrected_orders (reservation_id, user_id, address, address_key) VALUES ($1, $2, $3, $4)
               ON CONFLICT (reservation_id) DO UPDATE SET address = $3, address_key = $4";
    db::run(tx, sql, &[&order.to_string(), &guest.id.0, &address, &login_key(address)]).await?;
    let entry = client
        .audit_entry(Some(staff), "user.correct_email", guest.id)
        .after(json!({ "reservation_id": order }));
    audit::write(tx, entry).await?;
    linked_guests::revoke(app, tx, guest).await?;
    let ended = sessions::end_of_order(tx, guest.id, order, guest.email_verified).await?;
    feed::revoke_sessions(tx, &ended, app.tokens_expired_at()).await
}

/// What a link opens.
pub struct Opened {
    pub user: UserId,
    /// `None`: the whole account.
    pub only_order: Option<ReservationId>,
}

/// `None` unless the token is valid and was sent to the present address of its order.
pub async fn opened_by(db: &impl GenericClient, token: &str) -> Result<Option<Opened>> {
    let sql =
        "SELECT t.user_id, t.reservation_id, EXISTS (SELECT FROM corrected_orders WHERE user_id = t.user_id),
                      t.address, coalesce(c.address, u.email)
               FROM mail_tokens t JOIN users u ON u.id = t.user_id
                    LEFT JOIN corrected_orders c ON c.reservation_id = t.reservation_id
               WHERE t.hash = $1 AND t.purpose = 'tickets' AND t.used_at IS NULL AND t.expires_at > now()
                 AND u.deleted_at IS NULL";
    let row = db::row(db, sql, &[&tokens::hash(token)]).await?;
    let Some(row) = row.filter(|row| login_key(row.get(3)) == login_key(row.get(4))) else {
        return Ok(None);
    };
    let (user, has_corrections) = (UserId(row.get(0)), row.get::<_, bool>(2));
    if !has_corrections {
        return Ok(Some(Opened { user, only_order: None }));
    }
    let order = row.get::<_, Option<&str>>(1).and_then(|id| id.parse().ok());
    Ok(order.map(|order| Opened { user, only_order: Some(order) }))
}

/// Records which order the token's mail is about.
pub async fn bind(db: &impl GenericClient, token: &str, order: ReservationId) -> Result<()> {
    let sql = "UPDATE mail_tokens SET reservation_id = $2 WHERE hash = $1";
    db::execute(db, sql, &[&tokens::hash(token), &order.to_string()]).await
}

/// Adds a token to the link in a mail about a guest's order: without a password, the guest can open the link only with it.
///
/// The mail also has names that staff chose, which may look like links. So only a whole line that equals the link, as the
/// platform composes it from its own address and the order, gets the token.
pub async fn add_token(
    app: &App,
    mail: Uuid,
    (user, order): (UserId, ReservationId),
    address: &str,
    body: &mut String,
) -> Result<()> {
    let link = tickets_link(&app.config.mail.link_url, order);
    let Some(start) = body.rfind(&format!("\n{link}\n")) else { return Ok(()) };
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    // The token's row contains the address, so it must not be written after the account's deletion.
    let account = accounts::store::find_for_token(&tx, user).await?;
    if !account.is_some_and(|account| account.user.guest && !account.deleted) {
        return Ok(());
    }
    let token = tokens::derive(&app.sealing, Purpose::Tickets, mail);
    tokens::activate(&tx, &token, Purpose::Tickets, user, address).await?;
    bind(&tx, &token, order).await?;
    tx.commit().await?;
    body.insert_str(start + 1 + link.len(), &format!("&token={token}"));
    Ok(())
}
