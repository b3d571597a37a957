//! The adapter for Stripe. A payment with a token is a PaymentIntent; a payment on Stripe's page is a Checkout Session.
//!
//! Invariant: no money moves before the payment's reference, `account/Stripe's id`, is in the journal.
//! [`Stripe::prepare`] does not confirm the PaymentIntent, its caller reveals the URL of a session only after the
//! commit, and all other calls need the reference.

mod amounts;
mod budget;
mod changes;
mod client;
mod creation;
mod disputes;
mod key_check;
mod metrics;
mod objects;
mod payouts;
mod signature;

use std::collections::BTreeMap;
use std::ops::Range;

use common::config::Secret;
use common::{CinemaId, CompanyId, Money, RefundId};
use domain::Dispute;
use domain::work::{Charge, ProviderError, Refunded};
use http::HeaderMap;
use jiff::Timestamp;

use self::client::{Client, patiently};
use self::creation::Form;
use self::objects::{Created, Intent, Refund, Session, WITH_INTENT};
use super::payouts::{BalanceTransaction, Payout};
use super::{
    Changes, ChargeOptions, HOSTED_PAGE, KeyCheck, KeyOutcome, Prepared, Provider, ProviderName, Sale, Target,
};
use crate::runtime::config::stripe::StripeConfig;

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
            clients.insert(name.clone(), Client::new(config, name, account.secret_key.clone())?);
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
                session(client, id).await?.payment_intent.map(|intent| (client, intent.id))
            }
        })
    }
}

fn not_at_stripe() -> ProviderError {
    ProviderError::Refused("payment_not_at_stripe".into())
}

async fn session(client: &Client, id: &str) -> Result<Session, ProviderError> {
    client.get(&format!("checkout/sessions/{id}"), WITH_INTENT).await
}

async fn create(client: &Client, path: &str, key: &str, form: &Form) -> Result<Created, ProviderError> {
    let form: Vec<(&str, &str)> = form.iter().map(|(name, value)| (*name, value.as_str())).collect();
    patiently(|| client.post(path, Some(key), &form)).await
}

async fn create_session(client: &Client, key: &str, mut form: Form) -> Result<Created, ProviderError> {
    let email = form.iter().position(|(name, _)| *name == creation::EMAIL);
    match (create(client, "checkout/sessions", key, &form).await, email) {
        // Stripe accepts fewer addresses than mail servers do. Its page then asks for one.
        (Err(ProviderError::Refused(code)), Some(email)) if !code.starts_with("amount_") => {
            form.remove(email);
            create(client, "checkout/sessions", &format!("{key}-without-email"), &form).await
        }
        (created, _) => created,
    }
}

async fn refunds_of(client: &Client, intent: &str) -> Result<Vec<Refund>, ProviderError> {
    client.list::<Refund>("refunds", &[("payment_intent", intent)], |last| last.id.as_str()).await
}

#[tonic::async_trait]
impl Provider for Stripe {
    fn name(&self) -> ProviderName {
        ProviderName::Stripe
    }

    fn is_simulated(&self) -> bool {
        false
    }

    fn has_accounts(&self) -> bool {
        true
    }

    fn account_of(&self, cinema: CinemaId, company: CompanyId) -> Option<&str> {
        self.config.account_of(cinema, company)
    }

    fn is_live(&self, account: &str) -> bool {
        self.config.accounts.get(account).is_some_and(|account| !account.is_for_tests())
    }

    async fn check_key(&self, account: &str) -> KeyCheck {
        match self.clients.get(account) {
            Some(client) => key_check::run(client).await,
            None => KeyOutcome::NoAccount.into(),
        }
    }

    fn minimum(&self, currency: common::Currency) -> i64 {
        amounts::minimum(currency)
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
    ) -> Result<Option<Prepared>, ProviderError> {
        let account = self.config.account_of(sale.cinema, sale.company);
        let account = account.ok_or_else(|| ProviderError::Refused("cinema_has_no_account".into()))?;
        let (client, key) = (&self.clients[account], sale.payment.to_string());
        let created = if options.token == HOSTED_PAGE {
            create_session(client, &key, creation::session(sale, options)?).await
        } else {
            create(client, "payment_intents", &key, &creation::intent(sale, options)?).await
        };
        let Created { id, url } = created.map_err(|error| amounts::explain(error, sale.amount))?;
        Ok(Some(Prepared { reference: format!("{account}/{id}"), action_url: url }))
    }

    fn payment_in_event(&self) -> &'static str {
        "/data/object/metadata/marquee_payment"
    }

    fn is_dispute_event(&self, _event: &serde_json::Value) -> bool {
        false
    }

    /// The account does not matter, because a webhook only causes a query.
    fn has_signed(&self, _: &Secret, headers: &HeaderMap, body: &[u8], now_secs: i64) -> bool {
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
            (client, Object::Session(id)) => return Ok(session(client, id).await?.charge(payment.id)),
            (client, Object::Intent(id)) => (client, id),
        };
        // Stripe charges a PaymentIntent at most once. Under the payment's id as key, it would replay a failure of its own.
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
            Some((client, Object::Intent(id))) => {
                Ok(client.get::<Intent>(&format!("payment_intents/{id}"), &[]).await?.charge(payment.id))
            }
            Some((client, Object::Session(id))) => Ok(Some(session(client, id).await?.charge(payment.id))),
        }
    }

    async fn cancel(&self, payment: Target<'_>, _: Money) -> Result<Option<Charge>, ProviderError> {
        let Some((client, object)) = self.locate(payment)? else { return Ok(None) };
        let canceled = match object {
            Object::Intent(id) => {
                let path = format!("payment_intents/{id}/cancel");
                patiently(|| client.post::<Intent>(&path, None, &[]))
                    .await
                    .map(|intent| intent.charge(payment.id))
            }
            Object::Session(id) => {
                let path = format!("checkout/sessions/{id}/expire");
                let expired = patiently(|| client.post::<Session>(&path, None, WITH_INTENT)).await;
                expired.map(|session| Some(session.charge(payment.id)))
            }
        };
        let charge = match canceled {
            // Stripe refuses to cancel a payment that has an outcome.
            Err(ProviderError::Refused(_)) => self.find(payment).await?,
            canceled => canceled?,
        };
        charge.ok_or_else(|| ProviderError::Unknown("not canceled".into())).map(Some)
    }

    async fn refund(
        &self,
        id: RefundId,
        payment: Target<'_>,
        amount: Money,
    ) -> Result<Refunded, ProviderError> {
        let (client, intent) = self.intent_of(payment).await?.ok_or_else(not_at_stripe)?;
        let (id, payment, minor) =
            (id.to_string(), payment.id.to_string(), amounts::to_stripe(amount)?.to_string());
        let form = [
            ("payment_intent", &*intent),
            ("amount", &minor),
            ("metadata[marquee_payment]", &payment),
            ("metadata[marquee_refund]", &id),
        ];
        let refund = patiently(|| client.post::<Refund>("refunds", Some(&id), &form)).await;
        Ok(refund.map_err(|error| amounts::explain(error, amount))?.state())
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
        Ok(changes::page(self, since, after.as_deref()).await)
    }
}
