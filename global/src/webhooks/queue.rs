//! The SQL of a turn, in which one process leases an endpoint, attempts a batch of deliveries and records the results.

use common::{EventId, WebhookId};
use deadpool_postgres::{GenericClient, Object};
use jiff::Timestamp;
use tokio_postgres::Row;
use uuid::Uuid;

use super::outcome::Outcome;
use super::schedule::Condition;
use super::{endpoints, name_of};
use crate::runtime::db;
use crate::runtime::fault::Result;

/// The position of the company's next event for the endpoint `w`. In this form only the index by company can answer
/// it; by position, a company without events would cost a scan of all.
pub const NEXT_EVENT: &str = "
(SELECT CASE WHEN e.company_id = w.company_id THEN e.position END FROM events e
  WHERE (e.company_id, e.position) > (w.company_id, w.position) ORDER BY e.company_id, e.position LIMIT 1)";

pub struct Turn {
    pub endpoint: WebhookId,
    pub url: String,
    pub sealed: Vec<u8>,
    pub condition: Condition,
    /// Where the endpoint stands once all loaded events have had an attempt.
    pub until: i64,
    /// Whether more is due than was loaded.
    pub has_more: bool,
    after: i64,
    company: Uuid,
    cinema: Option<Uuid>,
    types: Vec<String>,
    lease: Timestamp,
}

/// A delivery that is due.
pub struct Due {
    pub position: i64,
    pub event: EventId,
    pub body: String,
    /// Not in the log yet.
    pub is_new: bool,
    pub is_test: bool,
    pub attempts: i32,
    pub first_attempt_at: Option<Timestamp>,
}

impl Due {
    fn new(row: &Row) -> Self {
        let (position, event, body) = (row.get(0), EventId(row.get(1)), row.get(2));
        Self { position, event, body, is_new: true, is_test: false, attempts: 0, first_attempt_at: None }
    }

    fn logged(row: &Row) -> Self {
        Self {
            is_new: false,
            is_test: row.get(3),
            attempts: row.get(4),
            first_attempt_at: row.get(5),
            ..Self::new(row)
        }
    }
}

pub struct Attempt {
    pub due: Due,
    pub outcome: Outcome,
    pub at: Timestamp,
    pub duration_ms: i32,
    pub next_at: Option<Timestamp>,
}

/// Leases endpoints that have work, first those whose last turn is longest ago. The lease outlasts the longest turn.
pub async fn lease(db: &impl GenericClient, most: usize) -> Result<Vec<Turn>> {
    // A turn reads a bounded range of positions, because an endpoint's filters may match few of them.
    let sql = format!(
        "UPDATE webhook_endpoints w SET leased_until = now() + interval '30 seconds'
          WHERE id = ANY (ARRAY(
                SELECT id FROM webhook_endpoints w,
                       LATERAL (SELECT min(next_attempt_at) AS due FROM webhook_deliveries WHERE endpoint_id = w.id) d
                 WHERE disabled_reason IS NULL AND leased_until <= now()
                   AND (due = 'epoch'
                        OR coalesce(paused_until <= now(), true) AND (due <= now() OR {NEXT_EVENT} IS NOT NULL))
                 ORDER BY leased_until LIMIT $1 FOR UPDATE OF w SKIP LOCKED))
         RETURNING id, url, sealed, failures, failing_since, last_success_at, position, company_id, cinema_id, event_types,
                   leased_until,
                   greatest(position, least({NEXT_EVENT} + 20000, (SELECT max(position) FROM events))) AS until"
    );
    let turn = |row: &Row| Turn {
        endpoint: WebhookId(row.get("id")),
        url: row.get("url"),
        sealed: row.get("sealed"),
        condition: Condition {
            failures: row.get("failures"),
            failing_since: row.get("failing_since"),
            last_success_at: row.get("last_success_at"),
            ..Condition::default()
        },
        until: row.get("until"),
        has_more: false,
        after: row.get("position"),
        company: row.get("company_id"),
        cinema: row.get("cinema_id"),
        types: row.get("event_types"),
        lease: row.get("leased_until"),
    };
    Ok(db::rows(db, &sql, &[&(most as i64)]).await?.iter().map(turn).collect())
}

/// Up to `most` new events and as many retries. What somebody has asked for comes first. The rest alternates, so that
/// neither kind holds up the other.
pub async fn load(db: &impl GenericClient, turn: &mut Turn, most: usize) -> Result<Vec<Due>> {
    let limit = most as i64;
    let sql = "SELECT position, id, body FROM events
                WHERE company_id = $1 AND position > $2 AND position <= $3 AND ($4::uuid IS NULL OR cinema_id = $4)
                  AND ($5::text[] = '{}' OR type = ANY ($5))
                ORDER BY position LIMIT $6";
    let new =
        db::rows(db, sql, &[&turn.company, &turn.after, &turn.until, &turn.cinema, &turn.types, &limit])
            .await?;
    let sql = "SELECT d.position, event_id, coalesce(test_body, e.body), test_body IS NOT NULL, attempts, first_attempt_at
                 FROM webhook_deliveries d LEFT JOIN LATERAL (SELECT body FROM events WHERE id = event_id LIMIT 1) e ON true
                WHERE endpoint_id = $1 AND next_attempt_at <= now() AND coalesce(test_body, e.body) IS NOT NULL
                ORDER BY next_attempt_at LIMIT $2";
    let logged = db::rows(db, sql, &[&turn.endpoint.0, &limit]).await?;
    turn.has_more = new.len().max(logged.len()) == most;
    if let Some(last) = new.get(most - 1) {
        turn.until = last.get(0);
    }
    let mut all: Vec<_> =
        new.iter().map(Due::new).enumerate().chain(logged.iter().map(Due::logged).enumerate()).collect();
    all.sort_by_key(|(index, due)| (due.is_new || due.first_attempt_at.is_some(), *index));
    Ok(all.into_iter().map(|(_, due)| due).collect())
}

/// Ends the turn. If the lease or the URL has changed meanwhile, its attempts do not count.
pub async fn record(db: &mut Object, turn: &Turn, attempts: &[Attempt]) -> Result<()> {
    let Condition { failures, failing_since, last_success_at, paused_until, disabled } = &turn.condition;
    let (id, reason) = (turn.endpoint.0, name_of(disabled));
    let tx = db.transaction().await?;
    let sql = "UPDATE webhook_endpoints
                  SET leased_until = now(), position = $4, failures = $5, failing_since = $6, last_success_at = $7,
                      paused_until = $8, disabled_reason = coalesce(disabled_reason, $9)
                WHERE id = $1 AND leased_until = $2 AND url = $3";
    let params: &db::Params<'_> = &[
        &id,
        &turn.lease,
        &turn.url,
        &turn.until,
        failures,
        failing_since,
        last_success_at,
        paused_until,
        &reason,
    ];
    if db::run(&tx, sql, params).await? == 0 {
        let sql = "UPDATE webhook_endpoints SET leased_until = now() WHERE id = $1 AND leased_until = $2";
        db::run(&tx, sql, &[&id, &turn.lease]).await?;
    } else if !attempts.is_empty() {
        log(&tx, id, attempts).await?;
        if disabled.is_some() {
            let endpoint = endpoints::find(&tx, turn.endpoint).await?;
            let mut before = endpoint.for_audit();
            before["enabled"] = true.into();
            endpoint.audit(&tx, None, "webhook.update", Some(before)).await?;
        }
    }
    Ok(tx.commit().await?)
}

async fn log(db: &impl GenericClient, endpoint: Uuid, attempts: &[Attempt]) -> Result<()> {
    fn column<T>(attempts: &[Attempt], value: fn(&Attempt) -> T) -> Vec<T> {
        attempts.iter().map(value).collect()
    }
    let sql = "
        INSERT INTO webhook_deliveries AS d (endpoint_id, position, event_id, first_attempt_at, last_attempt_at,
                                             next_attempt_at, attempts, duration_ms, response_status, error)
        SELECT $1, position, event, at, at, next_at, 1, duration, status, error
          FROM unnest($2::bigint[], $3::uuid[], $4::timestamptz[], $5::timestamptz[], $6::int[], $7::int[], $8::text[])
               AS a (position, event, at, next_at, duration, status, error)
            ON CONFLICT (endpoint_id, position, event_id) DO UPDATE
           SET first_attempt_at = coalesce(d.first_attempt_at, excluded.first_attempt_at), attempts = d.attempts + 1,
               last_attempt_at = excluded.last_attempt_at, next_attempt_at = excluded.next_attempt_at,
               duration_ms = excluded.duration_ms, response_status = excluded.response_status, error = excluded.error";
    let params: &db::Params<'_> = &[
        &endpoint,
        &column(attempts, |a| a.due.position),
        &column(attempts, |a| a.due.event.0),
        &column(attempts, |a| a.at),
        &column(attempts, |a| a.next_at),
        &column(attempts, |a| a.duration_ms),
        &column(attempts, |a| a.outcome.status.map(i32::from)),
        &column(attempts, |a| name_of(a.outcome.failure)),
    ];
    db::execute(db, sql, params).await
}
