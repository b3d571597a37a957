//! The provider's transfers to a company's bank account, and what they contain.

use common::Money;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The name of the test provider's only account.
pub const TEST_ACCOUNT: &str = "test";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Payout {
    pub id: String,
    pub account: String,
    pub arrived_at: Timestamp,
    pub amount: Money,
    /// Whether the provider can list what the payout contains.
    pub has_transactions: bool,
}

/// A change of the balance at the provider. The cache stores this form.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct BalanceTransaction {
    pub id: String,
    pub kind: TransactionKind,
    /// The payment's id as the provider has it.
    pub payment: Option<String>,
    /// In minor units of the payout's currency, like `fee`. Negative if it reduces the payout.
    pub amount: i64,
    pub fee: i64,
    /// The positive amount in the customer's currency.
    pub original: Option<Money>,
}

/// `refund` and `dispute` include their reversals. `other` belongs to no payment, such as a monthly fee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TransactionKind {
    Payment,
    Refund,
    Dispute,
    Other,
}
