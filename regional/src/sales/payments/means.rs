//! What a request to pay needs for each means of payment. Nothing is journaled yet, so no money moves.

use std::net::IpAddr;

use common::Problem;
use common::authz::Authorized;
use domain::gift_book::share_of_card;
use domain::{Method, Reservation, Sales, Settler};
use engine::leaders::Handle;

use super::account::company_of;
use crate::runtime::app::App;
use crate::sales::gift_codes::lookup;

/// Whether a token is needed depends on the total, which the journal knows.
pub fn check_token(app: &App, method: Method, token: &str, can_return: bool) -> Result<(), Problem> {
    match method.facts().settler {
        Settler::Provider
            if !(1..=255).contains(&token.len()) || !token.bytes().all(|b| b.is_ascii_graphic()) =>
        {
            Err(Problem::invalid("token", "must be 1 to 255 visible ASCII characters"))
        }
        Settler::Provider if !can_return && app.provider.may_redirect(token) => {
            Err(Problem::invalid("return_url", "is required, because the provider may redirect the customer"))
        }
        Settler::Counter => {
            Err(Problem::invalid("token", "must be absent if `method` is `cash` or `terminal`"))
        }
        Settler::Provider | Settler::Book | Settler::OldShow => Ok(()),
    }
}

/// A caller's request to pay for a reservation to which the caller has access.
pub struct PaymentRequest<'a> {
    pub authorized: &'a Authorized,
    /// The caller's network address.
    pub address: Option<IpAddr>,
    pub handle: &'a Handle<Sales>,
    pub reservation: &'a Reservation,
    pub token: Option<&'a str>,
    pub key: domain::Key,
}

/// What a new payment draws on.
#[derive(Default)]
pub struct Funds {
    /// The journal stores it.
    pub token: Option<String>,
    /// The most that it can pay, in minor units.
    pub limit: Option<i64>,
    /// The least that it can pay, in minor units.
    pub minimum: i64,
}

impl PaymentRequest<'_> {
    pub fn is_repeated(&self) -> bool {
        lookup::has_executed(self.handle, self.key)
    }

    fn due(&self) -> i64 {
        self.handle.read(|sales| sales.due_minor(self.reservation))
    }

    pub async fn funds(&self, app: &App, method: Method) -> Result<Funds, Problem> {
        match (method.facts().settler, self.token) {
            (Settler::Provider, _) => self.at_provider(app).await,
            (Settler::Book, Some(code)) => Box::pin(self.on_gift_card(app, code)).await,
            (Settler::Book | Settler::Counter | Settler::OldShow, _) => Ok(Funds::default()),
        }
    }

    async fn at_provider(&self, app: &App) -> Result<Funds, Problem> {
        let (cinema, currency) = self.handle.read(|sales| (sales.heading.cinema, sales.heading.currency));
        if self.due() > 0 && app.provider.account_of(cinema, company_of(app, cinema).await?).is_none() {
            let detail = "this region has no account at the payment provider for the cinema";
            return Err(Problem::unavailable("payment-unavailable", detail, 60));
        }
        Ok(Funds {
            token: self.token.map(str::to_owned),
            limit: None,
            minimum: app.provider.minimum(currency),
        })
    }

    /// The journal gets the card's id, never its code.
    async fn on_gift_card(&self, app: &App, code: &str) -> Result<Funds, Problem> {
        let &Self { authorized, address, handle, reservation, key, .. } = self;
        let card = match lookup::for_order(app, (authorized, address), handle, code, key).await {
            Ok(found) if found.is_card() => found,
            // A retry gets its payment, even if the card's cinema has left the company since.
            _ if self.is_repeated() => return Ok(Funds::default()),
            other => return Err(other.err().unwrap_or_else(lookup::unusable)),
        };
        // At the counter, cash can pay any rest.
        let is_at_counter = authorized.by_role() && !authorized.is(reservation.stated_buyer());
        let minimum = if is_at_counter { 0 } else { app.provider.minimum(card.currency) };
        let limit = share_of_card(card.left, self.due(), minimum);
        if limit == 0 && !self.is_repeated() {
            let detail = "the gift card would leave a rest below the provider's minimum";
            return Err(Problem::unprocessable("amount-too-small", detail));
        }
        Ok(Funds { token: Some(card.id.to_string()), limit: Some(limit), minimum: 0 })
    }
}
