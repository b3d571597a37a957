//! The adapter for Stripe. A payment with a token is a PaymentIntent; a payment on Stripe's page is a Checkout Session.
//!
//! Invariant: no money moves before the payment's reference, `account/Stripe's id`, is in the journal.
//! [`Stripe::prepare`] neither confirms the PaymentIntent nor returns the URL of the session, and all other calls need
//! the reference.

mod amounts;
mod changes;
mod client;
mod config;
mod disputes;
mod objects;
mod payouts;
mod signature;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use common::{CinemaId, Money, PaymentId, RefundId};
use http::HeaderMap;
use jiff::Timestamp;
use show::Dispute;
use show::refund_steps::Refunded;
use show::steps::{Charge, ChargeStatus, ProviderError};

use self::client::Client;
pub use self::config::{Account, StripeConfig};
use self::objects::{Created, Intent, List, Refund, Session};
use super::payouts::{BalanceTransaction, Payout};
use super::{Changes, ChargeOptions, HOSTED_PAGE, Provider, ProviderName, Sale, Target};

/// The JSON pointer to the payment's id in a webhook.
pub const PAYMENT_IN_EVENT: &str = "/data/object/metadata/marquee_payment";

/// Methods that have an outcome within minutes. A direct debit takes days and cannot be canceled, so it would hold the
/// seats until after the show.
const IMMEDIATE_METHODS: &[&str] =
    &["card", "alipay", "bancontact", "blik", "eps", "ideal", "mobilepay", "p24", "paypal", "twint"];

/// How often `prepare` repeats its call while Stripe is busy, and the longest pause. The customer is waiting.
const BUSY_TRIES: u32 = 4;
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

pub struct Stripe {
    config: StripeConfig,
    /// By the name of the account.
    clients: BTreeMap<String, Client>,
}

/// What a reference names.
#[derive(Clone, Copy)]
enum Object<'a> {
    Intent(&'a str),
    Session(&'a str),
}

impl Stripe {
    pub fn new(config: &StripeConfig) -> anyhow::Result<Self> {
        let mut clients = BTreeMap::new();
        for (name, account) in &config.accounts {
            clients.insert(name.clone(), Client::new(config, account.secret_key.clone())?);
        }
        Ok(Self { config: config.clone(), clients })
    }

    /// `None` if the payment has no reference.
    fn locate<'a>(&self, payment: Target<'a>) -> Result<Option<(&Client, Object<'a>)>, ProviderError> {
        let Some(reference) = payment.reference else { return Ok(None) };
        let (account, id) = reference.split_once('/').unwrap_or_default();
        let missing = || ProviderError::Denied(format!("the account `{account}` is not configured"));
        let object = if id.starts_with("cs_") { Object::Session(id) } else { Object::Intent(id) };
        Ok(Some((self.clients.get(account).ok_or_else(missing)?, object)))
    }

    /// The id of the PaymentIntent that has the payment's money.
    async fn intent_of(&self, payment: Target<'_>) -> Result<Option<(&Client, String)>, ProviderError> {
        Ok(match self.locate(payment)? {
            None => None,
            Some((client, Object::Intent(id))) => Some((client, id.to_owned())),
            Some((client, Object::Session(id))) => {
                session(client, id).await?.payment_intent.map(|id| (client, id))
            }
        })
    }
}

fn not_at_stripe() -> ProviderError {
    ProviderError::Refused("payment_not_at_stripe".into())
}

async fn session(client: &Client, id: &str) -> Result<Session, ProviderError> {
    client.get(&format!("checkout/sessions/{id}"), &[]).await
}

async fn find_intent(client: &Client, id: &str, payment: PaymentId) -> Result<Option<Charge>, ProviderError> {
    Ok(client.get::<Intent>(&format!("payment_intents/{id}"), &[]).await?.charge(payment))
}

async fn find_session(client: &Client, id: &str, payment: PaymentId) -> Result<Charge, ProviderError> {
    let session = session(client, id).await?;
    let attempt = match &session.payment_intent {
        Some(intent) => find_intent(client, intent, payment).await?,
        None => None,
    };
    let status = match (session.status.as_deref(), attempt) {
        (_, Some(attempt)) if attempt.status == ChargeStatus::Succeeded => return Ok(attempt),
        (Some("complete"), Some(attempt)) => return Ok(attempt),
        (Some("expired"), _) => ChargeStatus::Canceled,
        // A declined card does not end a session: the customer can enter another.
        _ => ChargeStatus::Pending,
    };
    Ok(Charge { id: payment.to_string(), status, reason: None, action_url: session.url })
}

async fn refunds_of(client: &Client, intent: &str) -> Result<Vec<Refund>, ProviderError> {
    let mut refunds: Vec<Refund> = Vec::new();
    loop {
        let mut query = vec![("payment_intent", intent), ("limit", "100")];
        query.extend(refunds.last().map(|last| ("starting_after", &*last.id)));
        let page: List<Refund> = client.get("refunds", &query).await?;
        refunds.extend(page.data);
        if !page.has_more {
            return Ok(refunds);
        }
    }
}

#[tonic::async_trait]
impl Provider for Stripe {
    fn name(&self) -> ProviderName {
        ProviderName::Stripe
    }

    fn account_of(&self, cinema: CinemaId) -> Option<&str> {
        self.config.account_of(cinema)
    }

    fn may_redirect(&self, _: &str) -> bool {
        true
    }

    /// Compares the text, because Stripe and browsers may parse an unusual URL differently.
    fn may_return_to(&self, url: &str) -> bool {
        let origins = &self.config.return_origins;
        let mut rests = origins.iter().filter_map(|origin| url.strip_prefix(origin.as_str()));
        origins.is_empty() || rests.any(|rest| rest.is_empty() || rest.starts_with(['/', '?', '#']))
    }

    async fn prepare(
        &self,
        sale: &Sale,
        options: ChargeOptions<'_>,
    ) -> Result<Option<String>, ProviderError> {
        let account = self.config.account_of(sale.cinema);
        let account = account.ok_or_else(|| ProviderError::Refused("cinema_has_no_account".into()))?;
        let (id, amount) = (sale.payment.to_string(), amounts::to_stripe(sale.amount)?.to_string());
        let currency = sale.amount.currency.as_str().to_ascii_lowercase();
        let mut form = vec![("metadata[marquee_payment]", &*id)];
        let path = if options.token == HOSTED_PAGE {
            let return_url = options.return_url.unwrap_or_default();
            form.extend([
                ("mode", "payment"),
                ("line_items[0][quantity]", "1"),
                ("line_items[0][price_data][unit_amount]", &amount),
                ("line_items[0][price_data][currency]", &currency),
                ("line_items[0][price_data][product_data][name]", &sale.title),
                ("payment_intent_data[metadata][marquee_payment]", &id),
                // The customer pays the amount that the reservation shows.
                ("adaptive_pricing[enabled]", "false"),
                ("success_url", return_url),
                ("cancel_url", return_url),
            ]);
            form.extend(IMMEDIATE_METHODS.iter().map(|method| ("allowed_payment_method_types[]", *method)));
            "checkout/sessions"
        } else {
            form.extend([
                ("amount", &*amount),
                ("currency", &currency),
                ("payment_method", options.token),
                ("allowed_payment_method_types[]", "card"),
            ]);
            "payment_intents"
        };
        let mut busy = 0;
        loop {
            match self.clients[account].post::<Created>(path, Some(&id), &form).await {
                Err(ProviderError::Busy(pause)) if busy < BUSY_TRIES => {
                    busy += 1;
                    tokio::time::sleep(pause.min(LONGEST_PAUSE)).await;
                }
                created => return Ok(Some(format!("{account}/{}", created?.id))),
            }
        }
    }

    fn is_dispute_event(&self, _event: &serde_json::Value) -> bool {
        false
    }

    /// The account does not matter, because a webhook only causes a query.
    fn has_signed(&self, headers: &HeaderMap, body: &[u8], now_secs: i64) -> bool {
        let header =
            headers.get("stripe-signature").and_then(|value| value.to_str().ok()).unwrap_or_default();
        let mut secrets =
            self.config.accounts.values().flat_map(|account| account.webhook_secret.reveal_all());
        secrets.any(|secret| signature::verify(&secret, header, body, now_secs))
    }

    async fn find_dispute(&self, payment: Target<'_>) -> Result<Option<Dispute>, ProviderError> {
        self.dispute_of(payment).await
    }

    async fn charge(
        &self,
        payment: Target<'_>,
        _: Money,
        options: ChargeOptions<'_>,
    ) -> Result<Charge, ProviderError> {
        let (client, intent) = match self.locate(payment)?.ok_or_else(not_at_stripe)? {
            (client, Object::Session(id)) => return find_session(client, id, payment.id).await,
            (client, Object::Intent(id)) => (client, id),
        };
        // Stripe charges a PaymentIntent at most once. With an idempotency key, it would replay a failure of its own.
        let form = [("return_url", options.return_url.unwrap_or_default())];
        match client.post::<Intent>(&format!("payment_intents/{intent}/confirm"), None, &form).await {
            Ok(intent) => {
                intent.charge(payment.id).ok_or_else(|| ProviderError::Unknown("not confirmed".into()))
            }
            // The card was declined, or an earlier call has taken effect.
            Err(refused @ ProviderError::Refused(_)) => self.find(payment).await?.ok_or(refused),
            Err(error) => Err(error),
        }
    }

    async fn find(&self, payment: Target<'_>) -> Result<Option<Charge>, ProviderError> {
        match self.locate(payment)? {
            None => Ok(None),
            Some((client, Object::Intent(id))) => find_intent(client, id, payment.id).await,
            Some((client, Object::Session(id))) => find_session(client, id, payment.id).await.map(Some),
        }
    }

    async fn cancel(&self, payment: Target<'_>, _: Money) -> Result<Option<Charge>, ProviderError> {
        let Some((client, object)) = self.locate(payment)? else { return Ok(None) };
        let path = match object {
            Object::Intent(id) => format!("payment_intents/{id}/cancel"),
            Object::Session(id) => format!("checkout/sessions/{id}/expire"),
        };
        match client.post::<Created>(&path, None, &[]).await {
            // Stripe refuses to cancel a payment that has an outcome.
            Ok(_) | Err(ProviderError::Refused(_)) => {}
            Err(error) => return Err(error),
        }
        self.find(payment).await?.ok_or_else(|| ProviderError::Unknown("not canceled".into())).map(Some)
    }

    async fn refund(
        &self,
        id: RefundId,
        payment: Target<'_>,
        amount: Money,
    ) -> Result<Refunded, ProviderError> {
        let (client, intent) = self.intent_of(payment).await?.ok_or_else(not_at_stripe)?;
        let (id, payment, amount) =
            (id.to_string(), payment.id.to_string(), amounts::to_stripe(amount)?.to_string());
        let form = [
            ("payment_intent", &*intent),
            ("amount", &amount),
            ("metadata[marquee_payment]", &payment),
            ("metadata[marquee_refund]", &id),
        ];
        Ok(client.post::<Refund>("refunds", Some(&id), &form).await?.state())
    }

    async fn find_refund(
        &self,
        id: RefundId,
        payment: Target<'_>,
    ) -> Result<Option<Refunded>, ProviderError> {
        let Some((client, intent)) = self.intent_of(payment).await? else { return Ok(None) };
        let id = Some(id.to_string());
        let is_it = |refund: &&Refund| refund.metadata.as_ref().is_some_and(|data| data.marquee_refund == id);
        Ok(refunds_of(client, &intent).await?.iter().find(is_it).map(Refund::state))
    }

    async fn payouts(&self, span: Range<Timestamp>) -> Result<Vec<Payout>, ProviderError> {
        payouts::list(self, span).await
    }

    async fn payout_transactions(&self, payout: &Payout) -> Result<Vec<BalanceTransaction>, ProviderError> {
        payouts::transactions(self, payout).await
    }

    async fn changed(&self, since: Timestamp, after: Option<String>) -> Result<Changes, ProviderError> {
        changes::page(self, since, after.as_deref()).await
    }
}
