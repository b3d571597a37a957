//! What a caller learns when the region's Postgres fails. For `database-unavailable`, a gateway takes a read to a stand-in.

use std::any::Any;
use std::fmt::Display;

use common::Problem;
use deadpool_postgres::PoolError;
use engine::journal::JournalError;

/// For a request that has not changed anything.
pub fn unreachable(error: impl Display) -> Problem {
    tracing::warn!(%error, "no database connection");
    Problem::unavailable("database-unavailable", "this region's database cannot be reached", 2)
}

/// A database error inside a handler. Unless the request caused it, it is logged, and the response does not contain it.
pub fn db_failed(error: impl Display + 'static) -> Problem {
    let postgres = cause::<tokio_postgres::Error>(&error);
    if let Some(message) = postgres.and_then(migrations::unrepresentable_value) {
        return Problem::invalid("request", message);
    }
    let is_outage = postgres.is_some_and(migrations::is_outage)
        || cause::<PoolError>(&error).is_some()
        || matches!(cause(&error), Some(JournalError::Store(_)));
    let error = postgres.map_or_else(|| error.to_string(), |postgres| migrations::describe(postgres));
    if !is_outage {
        return Problem::internal(error);
    }
    tracing::warn!(error, "the database failed during a statement");
    Problem::unavailable("database-unavailable", "this region's database failed during the request", 2)
        .interrupted()
}

fn cause<E: std::error::Error + 'static>(error: &dyn Any) -> Option<&E> {
    match error.downcast_ref::<anyhow::Error>() {
        Some(wrapped) => wrapped.chain().find_map(|cause| cause.downcast_ref()),
        None => error.downcast_ref(),
    }
}

#[cfg(test)]
mod tests {
    use engine::testing::wait_until;
    use serde_json::json;

    use super::db_failed;
    use crate::testing::{Answer, TestRegion};

    /// Ends the request's connection while its statement waits for `table`.
    async fn interrupt(test: &TestRegion, table: &str, request: impl Future<Output = Answer>) -> Answer {
        let mut db = test.app.db().await.unwrap();
        let lock = db.transaction().await.unwrap();
        lock.batch_execute(&format!("LOCK TABLE {table}")).await.unwrap();
        let end = "SELECT pg_terminate_backend(pid) FROM pg_locks
                    WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
        let ended = wait_until("a statement waits", || async { lock.execute(end, &[]).await.unwrap() > 0 });
        tokio::join!(request, ended).0
    }

    #[tokio::test]
    async fn an_interrupted_read_is_unavailable_and_a_write_has_an_unknown_outcome() {
        for table in ["shows", "cinemas", "movies"] {
            // A pool may hand out the ended connection once more.
            let test = TestRegion::start(None).await.behind_edge();
            let path = format!("/v1/{table}");
            let read = interrupt(&test, table, test.get(&path)).await;
            assert_eq!((read.status.as_u16(), read.code()), (503, "database-unavailable"), "{path}");
        }
        let test = TestRegion::start(None).await.behind_edge();
        test.deliver_month_keys();
        let guest = json!({"email": "ann@example.org", "name": "Ann Example"});
        let write =
            interrupt(&test, "guest_outbox", test.send("POST", "/v1/auth/guest", &[], Some(guest))).await;
        assert_eq!((write.status.as_u16(), write.code()), (503, "outcome-unknown"));
    }

    #[tokio::test]
    async fn a_fault_of_the_program_is_no_outage() {
        let test = TestRegion::start(None).await;
        let db = test.app.db().await.unwrap();
        for (statement, code) in [
            ("SELECT no_such_column", "internal"),
            ("SELECT WHERE false", "internal"),
            ("SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(30)", "database-unavailable"),
            ("SELECT 'on the closed connection'", "database-unavailable"),
        ] {
            let error = anyhow::Error::from(db.query_one(statement, &[]).await.unwrap_err());
            assert_eq!(db_failed(error.context("cannot read")).code, code, "{statement}");
        }
    }
}
