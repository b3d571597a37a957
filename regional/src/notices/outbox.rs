//! The outbox for notices in the region's Postgres.

use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use super::{MAX_AGE, Notice, Recipient};

const PUT: &str = "
INSERT INTO notice_outbox (id, at, customer, contact, kind, reservation, reference, title, starts_at, was_starts_at,
                           cinema, seats, was_seats, free_order_by, total, trace)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16) ON CONFLICT (id) DO NOTHING";

/// Writes the notices that are not too old, in the caller's transaction.
pub async fn put(client: &impl GenericClient, notices: &[Notice]) -> Result<(), tokio_postgres::Error> {
    let now = Timestamp::now();
    let recent: Vec<&Notice> =
        notices.iter().filter(|notice| now.duration_since(notice.at) < MAX_AGE).collect();
    if recent.is_empty() {
        return Ok(());
    }
    let statement = client.prepare_cached(PUT).await?;
    let rows = recent.into_iter().map(async |notice| {
        let (customer, contact) = match &notice.recipient {
            Recipient::Customer(customer) => (Some(customer.0), None),
            Recipient::Guest(contact) => (None, Some(contact.to_string())),
        };
        let reservation = notice.reservation.to_string();
        let free_order_by = notice.free_order_by.map(|account| account.0);
        let params: [&(dyn ToSql + Sync); 16] = [
            &notice.id,
            &notice.at,
            &customer,
            &contact,
            &notice.kind,
            &reservation,
            &notice.reference,
            &notice.title,
            &notice.starts_at,
            &notice.was_starts_at,
            &notice.cinema,
            &notice.seats,
            &notice.was_seats,
            &free_order_by,
            &notice.total,
            &notice.trace,
        ];
        client.execute(&statement, &params).await
    });
    // The inserts are pipelined: all of them take one round trip.
    futures::future::try_join_all(rows).await?;
    Ok(())
}

pub(super) async fn waiting(
    client: &impl GenericClient,
    most: i64,
) -> Result<Vec<tokio_postgres::Row>, tokio_postgres::Error> {
    let select =
        "SELECT id, at, customer, contact, kind, reservation, reference, title, starts_at, was_starts_at, cinema, seats,
                was_seats, free_order_by, total, trace
           FROM notice_outbox ORDER BY at LIMIT $1";
    client.query(&client.prepare_cached(select).await?, &[&most]).await
}

pub(super) async fn delete(client: &impl GenericClient, ids: &[Uuid]) -> Result<(), tokio_postgres::Error> {
    let delete = "DELETE FROM notice_outbox WHERE id = ANY($1)";
    client.execute(&client.prepare_cached(delete).await?, &[&ids]).await?;
    Ok(())
}

/// Deletes notices that became too old while `global` was unavailable.
pub(super) async fn delete_old(client: &impl GenericClient) -> Result<(), tokio_postgres::Error> {
    let before = Timestamp::now() - MAX_AGE;
    client.execute("DELETE FROM notice_outbox WHERE at < $1", &[&before]).await?;
    Ok(())
}
