//! Reads the disputes of a payment. Stripe can have several, which the journal records as one.

use serde::Deserialize;
use show::steps::ProviderError;
use show::{Dispute, DisputeStatus};

use super::Stripe;
use super::amounts::from_stripe;
use super::objects::List;
use crate::payments::Target;

#[derive(Deserialize)]
struct StripeDispute {
    status: String,
    amount: i64,
    currency: String,
}

impl Stripe {
    pub(super) async fn dispute_of(&self, payment: Target<'_>) -> Result<Option<Dispute>, ProviderError> {
        let Some((client, intent)) = self.intent_of(payment).await? else { return Ok(None) };
        let list: List<StripeDispute> =
            client.get("disputes", &[("payment_intent", &intent), ("limit", "100")]).await?;
        let (mut statuses, mut charged_back) = (Vec::new(), 0);
        for dispute in list.data {
            match &*dispute.status {
                // An inquiry moves no money, and a refund is the usual way to end it.
                status if status.starts_with("warning_") => {}
                "won" | "prevented" => statuses.push(DisputeStatus::Won),
                "lost" => {
                    let currency = dispute.currency.to_ascii_uppercase().parse();
                    let currency =
                        currency.map_err(|_| ProviderError::Unknown("an unknown currency".into()))?;
                    charged_back += from_stripe(dispute.amount, currency);
                    statuses.push(DisputeStatus::Lost);
                }
                _ => statuses.push(DisputeStatus::Open),
            }
        }
        let by_precedence = [DisputeStatus::Open, DisputeStatus::Lost, DisputeStatus::Won];
        let status = by_precedence.into_iter().find(|status| statuses.contains(status));
        Ok(status.map(|status| Dispute { status, charged_back }))
    }
}
