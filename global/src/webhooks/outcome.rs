//! How an attempt to deliver an event has ended.

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// Why an attempt failed. `status`: the response's status was not 2xx.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WebhookFailure)]
pub enum Failure {
    Status,
    Timeout,
    Connection,
    Tls,
    NameNotFound,
    AddressNotAllowed,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Outcome {
    pub failure: Option<Failure>,
    pub status: Option<u16>,
    pub retry_after: Option<Duration>,
}

impl From<Failure> for Outcome {
    fn from(failure: Failure) -> Self {
        Self { failure: Some(failure), ..Self::default() }
    }
}
