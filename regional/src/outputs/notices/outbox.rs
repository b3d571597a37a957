//! The outbox for notices in the region's Postgres.

use std::borrow::Borrow;

use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use prost::Message;
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use super::{DETAILED_KINDS, MAX_AGE, Notice, Recipient};

/// Postgres has no arrays of arrays with different lengths, so each list of seats is sent as text.
const PUT: &str = "
INSERT INTO notice_outbox (id, at, customer, contact, kind, reservation, reference, title, starts_at, was_starts_at,
                           cinema, seats, was_seats, free_order_by, total, trace, details)
SELECT id, at, customer, contact, kind, reservation, reference, title, starts_at, was_starts_at, cinema,
       seats::text[], was_seats::text[], free_order_by, total, trace, CASE WHEN at >= since THEN details END
  FROM unnest($1::uuid[], $2::timestamptz[], $3::uuid[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[],
              $9::text[], $10::text[], $11::text[], $12::text[], $13::text[], $14::uuid[], $15::text[], $16::text[],
              $17::bytea[])
    AS b (id, at, customer, contact, kind, reservation, reference, title, starts_at, was_starts_at, cinema, seats,
          was_seats, free_order_by, total, trace, details)
  LEFT JOIN detailed_notices ON true
 WHERE at >= since OR kind <> ALL ($18::text[])
    ON CONFLICT (id) DO NOTHING";

/// Writes the notices that are not too old, in the caller's transaction. Events from before [`begin_details`] cause only
/// what the previous release sent.
pub async fn put(
    client: &impl GenericClient,
    notices: &[impl Borrow<Notice>],
) -> Result<(), tokio_postgres::Error> {
    let now = common::clock::now();
    let recent: Vec<&Notice> = notices
        .iter()
        .map(Borrow::borrow)
        .filter(|notice: &&Notice| now.duration_since(notice.at) < MAX_AGE)
        .collect();
    if recent.is_empty() {
        return Ok(());
    }
    let customer = |notice: &Notice| match &notice.recipient {
        Recipient::Customer(customer) => Some(customer.0),
        Recipient::Guest(_) => None,
    };
    let contact = |notice: &Notice| match &notice.recipient {
        Recipient::Customer(_) => None,
        Recipient::Guest(contact) => Some(contact.to_string()),
    };
    let params: [&(dyn ToSql + Sync); 18] = [
        &column(&recent, |notice| notice.id),
        &column(&recent, |notice| notice.at),
        &column(&recent, customer),
        &column(&recent, contact),
        &column(&recent, |notice| notice.kind),
        &column(&recent, |notice| notice.reservation.to_string()),
        &column(&recent, |notice| &notice.reference),
        &column(&recent, |notice| &notice.title),
        &column(&recent, |notice| &notice.starts_at),
        &column(&recent, |notice| &notice.was_starts_at),
        &column(&recent, |notice| &notice.cinema),
        &column(&recent, |notice| array_literal(&notice.seats)),
        &column(&recent, |notice| array_literal(&notice.was_seats)),
        &column(&recent, |notice| notice.free_order_by.map(|account| account.0)),
        &column(&recent, |notice| &notice.total),
        &column(&recent, |notice| &notice.trace),
        &column(&recent, |notice| notice.details.encode_to_vec()),
        &DETAILED_KINDS.as_slice(),
    ];
    client.execute(&client.prepare_cached(PUT).await?, &params).await?;
    Ok(())
}

/// Records that every process knows the details and their kinds from now on. Only the region's first call counts.
pub(super) async fn begin_details(
    client: &impl GenericClient,
    now: Timestamp,
) -> Result<(), tokio_postgres::Error> {
    client
        .execute("INSERT INTO detailed_notices (since) VALUES ($1) ON CONFLICT DO NOTHING", &[&now])
        .await?;
    Ok(())
}

fn column<'a, T>(notices: &[&'a Notice], value: impl Fn(&'a Notice) -> T) -> Vec<T> {
    notices.iter().copied().map(value).collect()
}

/// <https://www.postgresql.org/docs/15/arrays.html#ARRAYS-IO>
fn array_literal(items: &[String]) -> String {
    let quoted = |item: &String| format!("\"{}\"", item.replace('\\', "\\\\").replace('"', "\\\""));
    format!("{{{}}}", items.iter().map(quoted).collect::<Vec<_>>().join(","))
}

pub(super) async fn waiting(
    client: &impl GenericClient,
    most: i64,
) -> Result<Vec<tokio_postgres::Row>, tokio_postgres::Error> {
    let select =
        "SELECT id, at, customer, contact, kind, reservation, reference, title, starts_at, was_starts_at, cinema, seats,
                was_seats, free_order_by, total, trace, details
           FROM notice_outbox WHERE deferred_until IS NULL OR deferred_until <= now() ORDER BY at LIMIT $1";
    client.query(&client.prepare_cached(select).await?, &[&most]).await
}

pub(super) async fn delete(client: &impl GenericClient, ids: &[Uuid]) -> Result<(), tokio_postgres::Error> {
    let delete = "DELETE FROM notice_outbox WHERE id = ANY($1)";
    client.execute(&client.prepare_cached(delete).await?, &[&ids]).await?;
    Ok(())
}

/// Lets other notices pass these. The pause is a tenth of the notice's age, from two seconds to a minute.
pub(super) async fn defer(client: &impl GenericClient, ids: &[Uuid]) -> Result<(), tokio_postgres::Error> {
    let update = "UPDATE notice_outbox
                     SET deferred_until = now() + least(greatest((now() - at) / 10, interval '2 s'), interval '1 min')
                   WHERE id = ANY($1)";
    client.execute(update, &[&ids]).await?;
    Ok(())
}

/// Deletes notices that became too old while `global` was unavailable.
pub(super) async fn delete_old(client: &impl GenericClient) -> Result<(), tokio_postgres::Error> {
    let before = common::clock::now() - MAX_AGE;
    client.execute("DELETE FROM notice_outbox WHERE at < $1", &[&before]).await?;
    Ok(())
}
