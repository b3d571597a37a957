//! The error type of all handlers: a problem to report to the caller, or a database error.

use axum::response::{IntoResponse, Response};
use common::Problem;
use deadpool_postgres::PoolError;

/// Converted from problems and database errors by `?`.
#[derive(Debug)]
pub enum Fault {
    Problem(Problem),
    Database(tokio_postgres::Error),
    Pool(PoolError),
}

pub type Result<T, E = Fault> = std::result::Result<T, E>;

impl From<Problem> for Fault {
    fn from(problem: Problem) -> Self {
        Self::Problem(problem)
    }
}

impl From<tokio_postgres::Error> for Fault {
    fn from(error: tokio_postgres::Error) -> Self {
        Self::Database(error)
    }
}

impl From<PoolError> for Fault {
    fn from(error: PoolError) -> Self {
        Self::Pool(error)
    }
}

/// For work that answers no request.
impl From<Fault> for anyhow::Error {
    fn from(fault: Fault) -> Self {
        Self::msg(fault.into_problem().detail)
    }
}

impl Fault {
    /// The name of the violated unique index, if this is a unique violation.
    pub fn unique_index(&self) -> Option<&str> {
        let Self::Database(error) = self else { return None };
        let error = error.as_db_error()?;
        (error.code() == &tokio_postgres::error::SqlState::UNIQUE_VIOLATION).then(|| error.constraint())?
    }

    pub fn into_problem(self) -> Problem {
        match self {
            Self::Problem(problem) => problem,
            Self::Pool(error) => unreachable_database(&error),
            // Without a server error the connection broke; a retry gets another connection.
            Self::Database(error) if error.as_db_error().is_none() || migrations::is_outage(&error) => {
                unreachable_database(&error).interrupted()
            }
            Self::Database(error) => match migrations::unrepresentable_value(&error) {
                Some(message) => Problem::invalid("request", message),
                None => Problem::internal(DbErrorText(&error)),
            },
        }
    }
}

fn unreachable_database(error: &(dyn std::error::Error + 'static)) -> Problem {
    tracing::warn!(error = migrations::describe(error), "the database is unavailable");
    Problem::unavailable("database-unavailable", "the accounts database is unavailable", 1)
}

/// `Display` of a tokio-postgres error is only "db error"; this shows the server's code and message.
struct DbErrorText<'a>(&'a tokio_postgres::Error);

impl std::fmt::Display for DbErrorText<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.0.as_db_error() {
            Some(error) => write!(f, "{} {}", error.code().code(), error.message()),
            None => write!(f, "{}", self.0),
        }
    }
}

impl IntoResponse for Fault {
    fn into_response(self) -> Response {
        self.into_problem().into_response()
    }
}

/// Regions repeat such a call.
impl From<Fault> for tonic::Status {
    fn from(fault: Fault) -> Self {
        Self::unavailable(fault.into_problem().detail)
    }
}
