//! The interface to the means of payment. Each implements it in its own feature, and [`MeansOf`] selects it.
//!
//! A means moves the money and reports what happened. [`super::saga`] decides when it is called, so every call may be
//! repeated, also by another process.

use common::authz::Authorized;
use common::{PaymentId, Problem};
use domain::refund_steps::Refunded;
use domain::steps::{Call, Steps};
use domain::{KeyUse, Method, Owned, Payment, Refund, Reservation};
use engine::leaders::ShowHandle;
use futures::future::BoxFuture;

use super::saga::{Progress, SettlementError};
use crate::runtime::app::App;
use crate::runtime::providers::{Payer, Prepared};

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
    fn funds<'a>(
        &'a self,
        _app: &'a App,
        _request: PaymentRequest<'a>,
    ) -> BoxFuture<'a, Result<Funds, Problem>> {
        Box::pin(async move { Ok(Funds::default()) })
    }

    /// Follows the commit of a payment's start. A means whose payments the show starts by itself settles them here,
    /// because no request charges them.
    fn after_start<'a>(
        &'a self,
        _app: &'a App,
        _handle: &'a ShowHandle,
        _payment: PaymentId,
    ) -> BoxFuture<'a, ()> {
        Box::pin(async move {})
    }

    /// Creates the payment under a reference that must be committed before the charge, if the means needs one. No money
    /// may move. The error is the reason of the payment's failure.
    fn prepare<'a>(
        &'a self,
        _app: &'a App,
        _handle: &'a ShowHandle,
        _payment: &'a Owned<Payment>,
        _return_url: Option<&'a str>,
        _payer: Payer,
    ) -> BoxFuture<'a, Result<Option<Prepared>, String>> {
        Box::pin(async move { Ok(None) })
    }

    /// Brings a payment as near to its outcome as is possible now, and journals that. A means that can charge, find and
    /// cancel passes `steps` to [`super::saga::run_steps`].
    fn settle<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        return_url: Option<&'a str>,
        steps: (Steps, Call),
    ) -> BoxFuture<'a, Result<Progress, SettlementError>>;

    /// Fails if the payment's owed money must not be returned in another way than it came.
    fn check_payout<'a>(
        &'a self,
        _app: &'a App,
        _handle: &'a ShowHandle,
        _payment: PaymentId,
    ) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(async move { Ok(()) })
    }

    /// Returns the money of a pending refund, once for each refund. `is_repeated`: it may have been called before.
    fn refund<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        refund: &'a Owned<Refund>,
        is_repeated: bool,
    ) -> BoxFuture<'a, Result<Refunded, SettlementError>>;
}
