//! Reads payouts and their balance transactions.

use std::ops::Range;

use common::Money;
use domain::work::ProviderError;
use jiff::Timestamp;
use serde::Deserialize;

use super::Stripe;
use super::amounts::from_stripe;
use super::objects::{Metadata, StripeCharge};
use crate::runtime::providers::payouts::{BalanceTransaction, Payout, TransactionKind};

#[derive(Deserialize)]
struct StripePayout {
    id: String,
    amount: i64,
    currency: String,
    arrival_date: i64,
    reconciliation_status: String,
}

#[derive(Deserialize)]
struct StripeTransaction {
    id: String,
    amount: i64,
    fee: i64,
    reporting_category: String,
    source: Option<Source>,
}

/// The charge, refund, dispute or other object that caused a transaction.
#[derive(Default, Deserialize)]
struct Source {
    amount: Option<i64>,
    currency: Option<String>,
    charge: Option<String>,
    metadata: Option<Metadata>,
}

fn money(amount: i64, currency: &str) -> Option<Money> {
    let currency = currency.to_ascii_uppercase().parse().ok()?;
    Some(Money::new(from_stripe(amount, currency), currency))
}

pub async fn list(stripe: &Stripe, span: Range<Timestamp>) -> Result<Vec<Payout>, ProviderError> {
    let (from, until) = (span.start.as_second().to_string(), span.end.as_second().to_string());
    let filter = [("status", "paid"), ("arrival_date[gte]", &*from), ("arrival_date[lt]", &*until)];
    let unreadable = || ProviderError::Unknown("a payout has an invalid currency or date".into());
    let mut payouts = Vec::new();
    for (account, client) in &stripe.clients {
        for payout in client.list::<StripePayout>("payouts", &filter, |last| last.id.as_str()).await? {
            payouts.push(Payout {
                id: payout.id,
                account: account.clone(),
                arrived_at: Timestamp::from_second(payout.arrival_date).map_err(|_| unreadable())?,
                amount: money(payout.amount, &payout.currency).ok_or_else(unreadable)?,
                // Stripe assigns no transactions to manual payouts.
                has_transactions: payout.reconciliation_status == "completed",
            });
        }
    }
    Ok(payouts)
}

pub async fn transactions(
    stripe: &Stripe,
    payout: &Payout,
) -> Result<Vec<BalanceTransaction>, ProviderError> {
    let client = stripe.clients.get(&payout.account);
    let client = client.ok_or_else(|| ProviderError::Denied("the account is not configured".into()))?;
    let filter = [("payout", &*payout.id), ("expand[]", "data.source")];
    let mut found = Vec::new();
    for listed in
        client.list::<StripeTransaction>("balance_transactions", &filter, |last| last.id.as_str()).await?
    {
        let kind = match &*listed.reporting_category {
            // The list contains the payout itself.
            "payout" => continue,
            "charge" => TransactionKind::Payment,
            "refund" | "refund_failure" => TransactionKind::Refund,
            "dispute" | "dispute_reversal" => TransactionKind::Dispute,
            _ => TransactionKind::Other,
        };
        let source = listed.source.unwrap_or_default();
        let payment = match (source.metadata.and_then(|metadata| metadata.marquee_payment), source.charge) {
            // Disputes, and refunds that were made in Stripe's dashboard, lack the metadata of their charge.
            (None, Some(charge)) if kind != TransactionKind::Other => {
                client.get::<StripeCharge>(&format!("charges/{charge}"), &[]).await?.metadata.marquee_payment
            }
            (payment, _) => payment,
        };
        found.push(BalanceTransaction {
            id: listed.id,
            kind,
            payment,
            amount: from_stripe(listed.amount, payout.amount.currency),
            fee: from_stripe(listed.fee, payout.amount.currency),
            original: source
                .amount
                .zip(source.currency)
                .and_then(|(amount, currency)| money(amount, &currency)),
        });
    }
    Ok(found)
}
