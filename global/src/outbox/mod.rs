//! Mails and text messages that wait in Postgres. A change writes them in its own transaction, and `delivery` sends them.
//! A process claims a row for a limited time while it sends it; if the process dies,
//! another can claim the row after that.
//!
//! Invariant: statements that wait for several rows lock them in the order of their ids, so that they cannot deadlock.

pub mod letter;
pub mod notice;
pub mod renderer;
mod rush;
pub mod texts;
pub mod tickets;
pub mod tokens;

use common::{ReservationId, UserId};
use deadpool_postgres::GenericClient;
use jiff::{SignedDuration, Timestamp};
use tokio_postgres::Row;
use uuid::Uuid;

use self::tokens::Purpose;
use crate::runtime::account_rules::login_key;
use crate::runtime::db;
use crate::runtime::fault::Result;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Verify,
    Reset,
    PasswordChanged,
    AddressChanged,
    SecondFactorChanged,
    /// New links to the tickets of guests.
    GuestLinks,
    /// An invitation to a company's team.
    Invitation,
    /// A text message with the code that verifies its number.
    PhoneCode,
    /// A cinema's return to a distributor.
    DistributorReturn,
    /// See [`letter`].
    Letter,
    /// A notice about an order.
    Notice(notice::Kind),
}

impl Kind {
    const WITHOUT_NOTICES: [Self; 10] = [
        Self::Letter,
        Self::Verify,
        Self::Reset,
        Self::PasswordChanged,
        Self::AddressChanged,
        Self::SecondFactorChanged,
        Self::GuestLinks,
        Self::Invitation,
        Self::PhoneCode,
        Self::DistributorReturn,
    ];

    fn all() -> impl Iterator<Item = Self> {
        Self::WITHOUT_NOTICES.into_iter().chain(notice::Kind::ALL.map(Self::Notice))
    }

    pub fn as_str(self) -> &'static str {
        match self {
            Self::Verify => "verify",
            Self::Reset => "reset",
            Self::PasswordChanged => "password_changed",
            Self::AddressChanged => "address_changed",
            Self::SecondFactorChanged => "second_factor_changed",
            Self::GuestLinks => "guest_links",
            Self::Invitation => "invitation",
            Self::PhoneCode => "phone_code",
            Self::DistributorReturn => "distributor_return",
            Self::Letter => "letter",
            Self::Notice(kind) => kind.as_str(),
        }
    }

    pub fn purpose(self) -> Option<Purpose> {
        match self {
            Self::Verify => Some(Purpose::Verify),
            Self::Reset => Some(Purpose::Reset),
            Self::PasswordChanged
            | Self::AddressChanged
            | Self::SecondFactorChanged
            | Self::GuestLinks
            | Self::Invitation
            | Self::PhoneCode
            | Self::DistributorReturn
            | Self::Letter
            | Self::Notice(_) => None,
        }
    }
}

/// Duration of a claim; longer than an attempt can take.
pub const CLAIM_SECS: f64 = 60.0;

/// How a row is sent. Each channel has its own worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channel {
    Mail,
    /// Mail about orders, of which thousands may wait at once.
    Order,
    Sms,
}

impl Channel {
    fn as_str(self) -> &'static str {
        match self {
            Self::Mail => "mail",
            Self::Order => "order",
            Self::Sms => "sms",
        }
    }
}

/// A mail or text message that this process has claimed.
pub struct Claimed {
    pub id: Uuid,
    /// The text of a notice about an order; other texts are composed when they are sent.
    pub text: Option<String>,
    /// The order that a notice is about.
    pub reservation: Option<ReservationId>,
    /// `None`: written by a newer release, which must send it.
    pub kind: Option<Kind>,
    pub user: Option<UserId>,
    pub address: String,
    /// The language of `text`.
    pub language: Option<String>,
    /// As in [`NoticeRow::free_order_by`].
    pub free_order_by: Option<UserId>,
    /// As in [`NoticeRow::tickets`].
    pub tickets: Option<String>,
    pub created_at: Timestamp,
    pub attempts: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Sent,
    /// There is no recipient any more.
    Dropped,
    /// The server permanently refused it.
    Refused,
    /// It could not be sent within the maximum time.
    GivenUp,
}

impl Outcome {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::Dropped => "dropped",
            Self::Refused => "refused",
            Self::GivenUp => "given_up",
        }
    }
}

/// Adds a mail, and returns its id. Call it in the transaction of the event, and wake the sender after the commit.
pub async fn enqueue(
    db: &impl GenericClient,
    kind: Kind,
    user: Option<UserId>,
    address: &str,
) -> Result<Uuid> {
    let id = common::clock::uuid_v7();
    let sql = "INSERT INTO mail_outbox (id, kind, user_id, address) VALUES ($1, $2, $3, $4)";
    db::run(db, sql, &[&id, &kind.as_str(), &user.map(|u| u.0), &address]).await?;
    Ok(id)
}

/// Claims up to `limit` due rows, and returns them oldest first.
pub async fn claim(db: &impl GenericClient, channel: Channel, limit: usize) -> Result<Vec<Claimed>> {
    let sql = "UPDATE mail_outbox SET attempts = attempts + 1, due_at = now() + make_interval(secs => $1)
               WHERE id = ANY (ARRAY(SELECT id FROM mail_outbox WHERE done_at IS NULL AND due_at <= now() AND channel = $2
                                     ORDER BY due_at LIMIT $3 FOR UPDATE SKIP LOCKED))
               RETURNING id, kind, user_id, address, language, text, free_order_by, created_at, attempts,
                         reservation_id, tickets";
    let limit = i64::try_from(limit).unwrap_or(i64::MAX);
    let rows = db::rows(db, sql, &[&CLAIM_SECS, &channel.as_str(), &limit]).await?;
    let mut claimed: Vec<Claimed> = rows.iter().map(claimed).collect();
    claimed.sort_by_key(|claimed| claimed.created_at);
    Ok(claimed)
}

fn claimed(row: &Row) -> Claimed {
    Claimed {
        id: row.get("id"),
        text: row.get("text"),
        reservation: row.get::<_, Option<&str>>("reservation_id").and_then(|id| id.parse().ok()),
        kind: Kind::all().find(|kind| kind.as_str() == row.get::<_, &str>("kind")),
        user: row.get::<_, Option<_>>("user_id").map(UserId),
        address: row.get("address"),
        language: row.get("language"),
        free_order_by: row.get::<_, Option<_>>("free_order_by").map(UserId),
        tickets: row.get("tickets"),
        created_at: row.get("created_at"),
        attempts: u32::try_from(row.get::<_, i32>("attempts")).unwrap_or(1),
    }
}

/// Adds a text message with a code for the account's number; call it as [`enqueue`].
pub async fn enqueue_phone_code(db: &impl GenericClient, user: UserId) -> Result<()> {
    let sql = "INSERT INTO mail_outbox (id, kind, user_id, address, channel) VALUES ($1, $2, $3, '', 'sms')";
    db::execute(db, sql, &[&common::clock::uuid_v7(), &Kind::PhoneCode.as_str(), &user.0]).await
}

/// A mail or text message for a notice from a region.
pub struct NoticeRow<'a> {
    pub id: Uuid,
    pub channel: Channel,
    pub kind: notice::Kind,
    pub user: Option<UserId>,
    /// Empty: the sender looks the account's address up.
    pub address: &'a str,
    pub language: Option<&'a str>,
    pub text: String,
    pub reservation: Option<ReservationId>,
    /// The account that placed an order without a price, until the limits have counted the mail.
    pub free_order_by: Option<UserId>,
    /// The JSON of a [`tickets::Enclosure`], which [`tickets::seal`] has encrypted.
    pub tickets: Option<String>,
}

/// Adds notices. Their ids are derived from the event's id, so repeats are ignored. Returns how many were new.
pub async fn enqueue_notices(db: &impl GenericClient, rows: &[NoticeRow<'_>]) -> Result<u64> {
    let sql = "INSERT INTO mail_outbox (id, channel, kind, user_id, address, language, text, free_order_by,
                                        reservation_id, tickets)
               SELECT * FROM unnest($1::uuid[], $2::text[], $3::text[], $4::uuid[], $5::text[], $6::text[],
                                    $7::text[], $8::uuid[], $9::text[], $10::text[])
               ON CONFLICT (id) DO NOTHING";
    if rows.is_empty() {
        return Ok(0);
    }
    let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
    let channels: Vec<_> = rows.iter().map(|row| row.channel.as_str()).collect();
    let kinds: Vec<_> = rows.iter().map(|row| row.kind.as_str()).collect();
    let users: Vec<_> = rows.iter().map(|row| row.user.map(|user| user.0)).collect();
    let addresses: Vec<_> = rows.iter().map(|row| row.address).collect();
    let languages: Vec<_> = rows.iter().map(|row| row.language).collect();
    let texts: Vec<_> = rows.iter().map(|row| row.text.as_str()).collect();
    let orderers: Vec<_> = rows.iter().map(|row| row.free_order_by.map(|account| account.0)).collect();
    let orders: Vec<_> = rows.iter().map(|row| row.reservation.map(|id| id.to_string())).collect();
    let tickets: Vec<_> = rows.iter().map(|row| row.tickets.as_deref()).collect();
    db::run(
        db,
        sql,
        &[&ids, &channels, &kinds, &users, &addresses, &languages, &texts, &orderers, &orders, &tickets],
    )
    .await
}

/// Ends the claims for good, and deletes addresses, texts and tickets.
pub async fn finish(db: &impl GenericClient, finished: &[(Uuid, Outcome)]) -> Result<()> {
    let sql = "UPDATE mail_outbox SET done_at = now(), outcome = ($2::text[])[array_position($1::uuid[], id)], address = NULL, text = NULL,
                                    reservation_id = NULL, tickets = NULL
               WHERE id = ANY (ARRAY(SELECT id FROM mail_outbox WHERE id = ANY ($1::uuid[]) ORDER BY id FOR UPDATE))
                 AND outcome IS NULL";
    let (ids, outcomes): (Vec<Uuid>, Vec<&str>) =
        finished.iter().map(|(id, outcome)| (*id, outcome.as_str())).unzip();
    if !ids.is_empty() {
        db::run(db, sql, &[&ids, &outcomes]).await?;
    }
    Ok(())
}

/// Ends the claims of rows that were not attempted.
pub async fn release(db: &impl GenericClient, ids: &[Uuid]) -> Result<()> {
    let sql = "UPDATE mail_outbox SET attempts = attempts - 1, due_at = created_at
               WHERE id = ANY (ARRAY(SELECT id FROM mail_outbox WHERE id = ANY ($1::uuid[]) ORDER BY id FOR UPDATE))
                 AND outcome IS NULL";
    if !ids.is_empty() {
        db::run(db, sql, &[&ids]).await?;
    }
    Ok(())
}

/// Records that the limits on mails about free orders have counted this one, so that a retry is not counted again.
pub async fn mark_counted(db: &impl GenericClient, id: Uuid) -> Result<()> {
    db::execute(db, "UPDATE mail_outbox SET free_order_by = NULL WHERE id = $1", &[&id]).await
}

pub async fn retry_in(db: &impl GenericClient, id: Uuid, secs: f64) -> Result<()> {
    let sql = "UPDATE mail_outbox SET due_at = now() + make_interval(secs => $2)
               WHERE id = $1 AND done_at IS NULL";
    db::execute(db, sql, &[&id, &secs]).await
}

/// The number of unsent rows, and the age of the oldest in seconds.
pub async fn backlog(db: &impl GenericClient, channels: &[Channel]) -> Result<(i64, f64)> {
    let sql = "SELECT count(*), coalesce(extract(epoch FROM now() - min(created_at)), 0)::float8
               FROM mail_outbox WHERE done_at IS NULL AND channel = ANY($1)";
    let channels: Vec<_> = channels.iter().map(|channel| channel.as_str()).collect();
    let row = db::one(db, sql, &[&channels]).await?;
    Ok((row.get(0), row.get(1)))
}

/// Deletes the mails of accounts that are being erased.
pub async fn delete_of_users(db: &impl GenericClient, users: &[UserId]) -> Result<()> {
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let sql = "DELETE FROM mail_outbox WHERE id = ANY (ARRAY(
                   SELECT id FROM mail_outbox WHERE user_id = ANY ($1) ORDER BY id FOR UPDATE))";
    db::execute(db, sql, &[&ids]).await
}

/// Deletes the mails that wait for an address: those of one kind, or all.
pub async fn delete_to(db: &impl GenericClient, address: &str, kind: Option<Kind>) -> Result<()> {
    let waiting = "SELECT DISTINCT address FROM mail_outbox WHERE done_at IS NULL AND address IS NOT NULL";
    let (waiting, key) = (db::rows(db, waiting, &[]).await?, login_key(address));
    let spellings: Vec<&str> =
        waiting.iter().map(|row| row.get(0)).filter(|other: &&str| login_key(other) == key).collect();
    let sql = "DELETE FROM mail_outbox WHERE id = ANY (ARRAY(
                   SELECT id FROM mail_outbox WHERE done_at IS NULL AND address = ANY ($1) AND kind = coalesce($2, kind)
                   ORDER BY id FOR UPDATE))";
    db::execute(db, sql, &[&spellings, &kind.map(Kind::as_str)]).await
}

pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    db::run(db, "DELETE FROM mail_posters WHERE used_at < now() - interval '30 days'", &[]).await?;
    db::run(db, "DELETE FROM mail_outbox WHERE done_at < now() - interval '7 days'", &[]).await
}

pub fn age(claimed: &Claimed) -> SignedDuration {
    common::clock::now().duration_since(claimed.created_at)
}
