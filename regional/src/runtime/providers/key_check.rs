//! The result of trying an account's key.

use std::time::Duration;

use serde::Serialize;
use utoipa::ToSchema;

use super::Provider;

/// Within the gateway's deadline for a response.
const PATIENCE: Duration = Duration::from_secs(8);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum KeyOutcome {
    Works,
    NoAccount,
    KeyRefused,
    /// The key is a restricted one, and may not read some of what the platform needs.
    LacksAccess,
    Unreachable,
}

#[derive(Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct KeyCheck {
    pub outcome: KeyOutcome,
    /// With `lacks_access`: the provider's names of what the key may not read.
    pub forbidden: Vec<String>,
}

impl From<KeyOutcome> for KeyCheck {
    fn from(outcome: KeyOutcome) -> Self {
        Self { outcome, forbidden: Vec::new() }
    }
}

impl KeyCheck {
    pub async fn run(provider: &dyn Provider, account: Option<&str>) -> Self {
        let Some(account) = account else { return KeyOutcome::NoAccount.into() };
        let checked = tokio::time::timeout(PATIENCE, provider.check_key(account)).await;
        checked.unwrap_or_else(|_| KeyOutcome::Unreachable.into())
    }
}
