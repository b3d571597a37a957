//! Reads the disputes of a payment. Stripe can have several, which the journal records as one.
//!
//! The status says whether a dispute has ended, and its balance transactions say who has the money: a `prevented`
//! dispute may have returned it to the customer, and a `lost` one only a part.

use domain::work::ProviderError;
use domain::{Dispute, DisputeStatus};
use serde::Deserialize;

use super::Stripe;
use super::amounts::from_stripe;
use crate::runtime::providers::Target;

#[derive(Deserialize)]
struct StripeDispute {
    id: String,
    status: String,
    amount: i64,
    currency: String,
    balance_transactions: Vec<Transaction>,
}

/// In the currency of the account's balance. `amount` does not contain the transaction's fee.
#[derive(Deserialize)]
struct Transaction {
    amount: i64,
    currency: String,
    reporting_category: String,
}

impl StripeDispute {
    /// What the account has lost and not got back, in the currency of the payment.
    fn withdrawn(&self) -> i64 {
        let moved = || self.balance_transactions.iter().filter(|moved| moved.reporting_category != "fee");
        let taken: i128 = moved().map(|moved| -i128::from(moved.amount.min(0))).sum();
        let returned: i128 = moved().map(|moved| i128::from(moved.amount.max(0))).sum();
        let lost = if returned >= taken {
            0
        } else if moved().all(|moved| moved.currency == self.currency) {
            taken - returned
        } else if self.status == "won" && returned > 0 {
            // The rate of exchange has changed between withdrawal and return.
            0
        } else {
            i128::from(self.amount) * (taken - returned) / taken
        };
        i64::try_from(lost).unwrap_or(i64::MAX).min(self.amount)
    }

    /// The status, and what the customer got back for good. `None` for an inquiry, which moves no money, and which a
    /// refund usually ends.
    fn outcome(&self) -> Option<(DisputeStatus, i64)> {
        let withdrawn = self.withdrawn();
        Some(match &*self.status {
            status if status.starts_with("warning_") && withdrawn == 0 => return None,
            // The customer has the money, even if Stripe has not taken it from the balance.
            "lost" if withdrawn == 0 => (DisputeStatus::Lost, self.amount),
            // The money has yet to return.
            "won" if withdrawn == self.amount => (DisputeStatus::Open, 0),
            "won" | "prevented" if withdrawn == 0 => (DisputeStatus::Won, 0),
            "won" | "prevented" | "lost" | "warning_closed" => (DisputeStatus::Lost, withdrawn),
            _ => (DisputeStatus::Open, 0),
        })
    }
}

impl Stripe {
    pub(super) async fn dispute_of(&self, payment: Target<'_>) -> Result<Option<Dispute>, ProviderError> {
        let Some((client, intent)) = self.intent_of(payment).await? else { return Ok(None) };
        let filter = [("payment_intent", &*intent)];
        let (mut statuses, mut charged_back) = (Vec::new(), 0);
        for dispute in client.list::<StripeDispute>("disputes", &filter, |last| last.id.as_str()).await? {
            let Some((status, amount)) = dispute.outcome() else { continue };
            let currency = dispute.currency.to_ascii_uppercase().parse();
            let currency = currency.map_err(|_| ProviderError::Unknown("an unknown currency".into()))?;
            charged_back += from_stripe(amount, currency);
            statuses.push(status);
        }
        let by_precedence = [DisputeStatus::Open, DisputeStatus::Lost, DisputeStatus::Won];
        let status = by_precedence.into_iter().find(|status| statuses.contains(status));
        Ok(status.map(|status| Dispute { status, charged_back }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_balance_transactions_say_who_has_the_money() {
        use DisputeStatus::{Lost, Open, Won};
        let transaction = |amount, currency: &str, category: &str| Transaction {
            amount,
            currency: currency.into(),
            reporting_category: category.into(),
        };
        for (status, currency, amounts, expected) in [
            ("prevented", "eur", &[-1000][..], Some((Lost, 1000))),
            ("prevented", "usd", &[-1100], Some((Lost, 1000))),
            ("prevented", "eur", &[], Some((Won, 0))),
            ("won", "eur", &[-1000, 1000], Some((Won, 0))),
            ("won", "usd", &[-1100, 1080], Some((Won, 0))),
            ("won", "eur", &[-1000], Some((Open, 0))),
            ("won", "eur", &[-1000, 700], Some((Lost, 300))),
            ("lost", "eur", &[-600], Some((Lost, 600))),
            ("lost", "usd", &[-1100, 550], Some((Lost, 500))),
            ("lost", "eur", &[], Some((Lost, 1000))),
            ("appeal_under_review", "eur", &[-1000], Some((Open, 0))),
            ("needs_response", "eur", &[], Some((Open, 0))),
            ("warning_closed", "eur", &[], None),
        ] {
            let mut balance_transactions: Vec<_> =
                amounts.iter().map(|amount| transaction(*amount, currency, "dispute")).collect();
            balance_transactions.push(transaction(-1500, currency, "fee"));
            let (id, currency) = (String::new(), "eur".into());
            let dispute =
                StripeDispute { id, status: status.into(), amount: 1000, currency, balance_transactions };
            assert_eq!(dispute.outcome(), expected, "{status} {amounts:?}");
        }
    }
}
