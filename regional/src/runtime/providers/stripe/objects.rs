//! The fields of Stripe's objects that the adapter reads. A status that it does not know counts as pending.

use common::PaymentId;
use domain::work::{Charge, ChargeStatus, Refunded};
use serde::Deserialize;

#[derive(Deserialize)]
pub struct Created {
    pub id: String,
    /// The page of a Checkout Session.
    pub url: Option<String>,
}

#[derive(Deserialize)]
pub struct List<T> {
    pub data: Vec<T>,
    pub has_more: bool,
}

#[derive(Deserialize)]
pub struct Metadata {
    pub marquee_payment: Option<String>,
    pub marquee_refund: Option<String>,
}

#[derive(Deserialize)]
pub struct Intent {
    pub id: String,
    status: String,
    last_payment_error: Option<PaymentError>,
    next_action: Option<NextAction>,
}

#[derive(Deserialize)]
struct PaymentError {
    code: Option<String>,
    decline_code: Option<String>,
}

/// Customers read the reason of a decline. These codes would tell a thief what is known about a card.
const CONCEALED: &[&str] = &["fraudulent", "lost_card", "merchant_blacklist", "pickup_card", "stolen_card"];

impl PaymentError {
    fn reason(self) -> Option<String> {
        let code = self.decline_code.or(self.code)?;
        Some(if CONCEALED.contains(&code.as_str()) { "generic_decline".into() } else { code })
    }
}

#[derive(Deserialize)]
struct NextAction {
    redirect_to_url: Option<Redirect>,
}

#[derive(Deserialize)]
struct Redirect {
    url: Option<String>,
}

impl Intent {
    /// `None` if the PaymentIntent has not been confirmed.
    pub fn charge(self, id: PaymentId) -> Option<Charge> {
        let (status, reason) = match (&*self.status, self.last_payment_error) {
            ("requires_confirmation", _) | ("requires_payment_method", None) => return None,
            ("requires_payment_method", Some(error)) => (ChargeStatus::Declined, error.reason()),
            ("succeeded", _) => (ChargeStatus::Succeeded, None),
            ("canceled", _) => (ChargeStatus::Canceled, None),
            _ => (ChargeStatus::Pending, None),
        };
        let action_url = self.next_action.and_then(|action| action.redirect_to_url?.url);
        Some(Charge { id: id.to_string(), status, reason, action_url })
    }
}

/// Must be requested with [`WITH_INTENT`].
#[derive(Deserialize)]
pub struct Session {
    status: Option<String>,
    url: Option<String>,
    pub payment_intent: Option<Intent>,
}

/// Saves a second request for the PaymentIntent of a session.
pub const WITH_INTENT: &[(&str, &str)] = &[("expand[]", "payment_intent")];

impl Session {
    pub fn charge(self, id: PaymentId) -> Charge {
        let attempt = self.payment_intent.and_then(|intent| intent.charge(id));
        let status = match (self.status.as_deref(), attempt) {
            (_, Some(attempt)) if attempt.status == ChargeStatus::Succeeded => return attempt,
            (Some("complete"), Some(attempt)) => return attempt,
            (Some("expired"), _) => ChargeStatus::Canceled,
            // A declined card does not end a session: the customer can enter another.
            _ => ChargeStatus::Pending,
        };
        Charge { id: id.to_string(), status, reason: None, action_url: self.url }
    }
}

#[derive(Deserialize)]
pub struct Refund {
    pub id: String,
    pub amount: i64,
    pub metadata: Option<Metadata>,
    status: Option<String>,
    failure_reason: Option<String>,
}

impl Refund {
    pub fn state(&self) -> Refunded {
        match self.status.as_deref() {
            Some("succeeded") => Refunded::Done,
            Some(status @ ("failed" | "canceled")) => {
                Refunded::Failed(self.failure_reason.as_deref().unwrap_or(status).into())
            }
            _ => Refunded::Pending,
        }
    }
}

/// Stripe copies the metadata of a PaymentIntent to its charges.
#[derive(Deserialize)]
pub struct StripeCharge {
    pub id: String,
    pub status: String,
    pub amount: i64,
    pub amount_refunded: i64,
    pub currency: String,
    pub created: i64,
    pub payment_intent: Option<String>,
    pub metadata: Metadata,
}

#[derive(Deserialize)]
pub struct Event {
    pub id: String,
    #[serde(rename = "type")]
    pub kind: String,
    pub created: i64,
    pub data: EventData,
}

#[derive(Deserialize)]
pub struct EventData {
    pub object: EventObject,
}

#[derive(Deserialize)]
pub struct EventObject {
    pub charge: Option<String>,
    pub metadata: Option<Metadata>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decline_does_not_reveal_that_a_card_is_reported_as_stolen() {
        for (code, shown) in [("stolen_card", "generic_decline"), ("expired_card", "expired_card")] {
            let error = PaymentError { code: Some("card_declined".into()), decline_code: Some(code.into()) };
            assert_eq!(error.reason().as_deref(), Some(shown));
        }
    }
}
