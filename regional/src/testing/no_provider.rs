//! The provider of tests that move no money.

use common::{Money, RefundId};
use domain::work::Refunded;
use domain::work::{Charge, ProviderError};
use jiff::Timestamp;

use crate::runtime::providers::{Changes, ChargeOptions, Provider, Target};

/// A payment provider that is unavailable.
pub struct NoProvider;

#[tonic::async_trait]
impl Provider for NoProvider {
    async fn changed(&self, _: Timestamp, _: Option<String>) -> Result<Changes, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn charge(&self, _: Target<'_>, _: Money, _: ChargeOptions<'_>) -> Result<Charge, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn find(&self, _: Target<'_>) -> Result<Option<Charge>, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn cancel(&self, _: Target<'_>, _: Money) -> Result<Option<Charge>, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn refund(&self, _: RefundId, _: Target<'_>, _: Money) -> Result<Refunded, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn find_refund(&self, _: RefundId, _: Target<'_>) -> Result<Option<Refunded>, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }
}
