//! Calls to `global`, which may be away.

use std::time::Duration;

use common::Problem;
use tonic::{Response, Status};

pub async fn within<T>(
    limit: Duration,
    call: impl Future<Output = Result<Response<T>, Status>>,
) -> Result<T, Status> {
    let reply = tokio::time::timeout(limit, call).await;
    Ok(reply.map_err(|_| Status::deadline_exceeded("no response in time"))??.into_inner())
}

pub fn unavailable(detail: &str) -> Problem {
    Problem::unavailable("global-unavailable", detail, 2)
}
