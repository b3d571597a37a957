//! The interface to the means of payment. Each implements it in its own feature, and [`MeansOf`] selects it.
//!
//! A means moves the money and reports what happened. [`super::saga`] decides when it is called, so every call may be
//! repeated, also by another process.

use common::authz::Authorized;
use common::{PaymentId, Problem};
use engine::leaders::ShowHandle;
use show::refund_steps::Refunded;
use show::steps::{Call, Steps};
use show::{KeyUse, Method, Owned, Payment, Refund, Reservation};

use super::saga::{Progress, SettlementError};
use crate::app::App;
use crate::providers::{Payer, Prepared};

/// The means of a method. It is part of the [`App`]'s state, because most means stand in features that import this one.
pub type MeansOf = fn(Method) -> &'static dyn Means;

pub(super) fn of(app: &App, method: Method) -> &'static dyn Means {
    app.state::<MeansOf>()(method)
}

/// A caller's request to pay for a reservation to which the caller has access.
pub struct PaymentRequest<'a> {
    pub authorized: &'a Authorized,
    /// The caller's network address.
    pub address: Option<std::net::IpAddr>,
    pub handle: &'a ShowHandle,
    pub reservation: &'a Reservation,
    pub token: Option<&'a str>,
    pub key: KeyUse,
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

/// The methods stand in the order in which a payment reaches them.
#[tonic::async_trait]
pub trait Means: Send + Sync {
    /// Fails if clients cannot choose this means.
    fn check_choice(&self) -> Result<(), Problem> {
        Ok(())
    }

    /// Checks the form of a request's token.
    fn check_token(&self, _token: &str) -> Result<(), Problem> {
        Ok(())
    }

    /// Whether a payment with this token needs a `return_url`.
    fn may_redirect(&self, _app: &App, _token: &str) -> bool {
        false
    }

    /// Finds what the payment draws on, or refuses it. Nothing is journaled yet, so no money may move.
    async fn funds(&self, _app: &App, _request: PaymentRequest<'_>) -> Result<Funds, Problem> {
        Ok(Funds::default())
    }

    /// Follows the commit of a payment's start. A means whose payments the show starts by itself settles them here,
    /// because no request charges them.
    async fn after_start(&self, _app: &App, _handle: &ShowHandle, _payment: PaymentId) {}

    /// Creates the payment under a reference that must be committed before the charge, if the means needs one. No money
    /// may move. The error is the reason of the payment's failure.
    async fn prepare(
        &self,
        _app: &App,
        _handle: &ShowHandle,
        _payment: &Owned<Payment>,
        _return_url: Option<&str>,
        _payer: Payer,
    ) -> Result<Option<Prepared>, String> {
        Ok(None)
    }

    /// Brings a payment as near to its outcome as is possible now, and journals that. A means that can charge, find and
    /// cancel passes `steps` to [`super::saga::run_steps`].
    async fn settle(
        &self,
        app: &App,
        handle: &ShowHandle,
        payment: &Owned<Payment>,
        return_url: Option<&str>,
        steps: (Steps, Call),
    ) -> Result<Progress, SettlementError>;

    /// Fails if the payment's owed money must not be returned in another way than it came.
    async fn check_payout(
        &self,
        _app: &App,
        _handle: &ShowHandle,
        _payment: PaymentId,
    ) -> Result<(), Problem> {
        Ok(())
    }

    /// Returns the money of a pending refund, once for each refund. `is_repeated`: it may have been called before.
    async fn refund(
        &self,
        app: &App,
        handle: &ShowHandle,
        payment: &Owned<Payment>,
        refund: &Owned<Refund>,
        is_repeated: bool,
    ) -> Result<Refunded, SettlementError>;
}
