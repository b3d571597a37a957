//! What the journal stores about refunds and disputes.

use serde::{Deserialize, Serialize};
use types::{PaymentId, RefundId};

use crate::journal::snapshot::packed;

/// A refund that a cancellation starts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GivenBack {
    pub refund: RefundId,
    pub payment: PaymentId,
    pub amount: i64,
}

/// Money that a person gave to the customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handout {
    /// The value, in minor units.
    pub amount: i64,
    /// What left the drawer, after rounding. Absent if the customer got the money in another way.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash: Option<i64>,
    /// Absent for a manual refund.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund: Option<RefundId>,
}

/// The state of a customer's request to the bank to reverse a payment. `won` and `lost` are from the cinema's view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DisputeStatus {
    Open,
    Won,
    Lost,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dispute {
    pub status: DisputeStatus,
    /// What the bank has returned to the customer for good, in minor units.
    pub charged_back: i64,
}

packed!(struct Dispute { status, charged_back });
packed!(struct Handout { amount, cash, refund });
packed!(enum DisputeStatus);
