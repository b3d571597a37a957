//! Cash and the separate card terminal as means of payment. Staff move the money, so payments and refunds need no call.
//! A refund that nobody hands out never gets here, because the show records it as owed when it begins.

use common::Problem;
use domain::refund_steps::Refunded;
use domain::steps::{Call, Steps};
use domain::{Owned, Payment, Refund};
use engine::leaders::ShowHandle;
use futures::future::BoxFuture;

use crate::runtime::app::App;
use crate::sales::payments::Means;
use crate::sales::payments::saga::{Progress, SettlementError};

pub struct Cash;

impl Means for Cash {
    fn check_token(&self, _: &str) -> Result<(), Problem> {
        Err(Problem::invalid("token", "must be absent if `method` is `cash` or `terminal`"))
    }

    /// The journal entry that starts the payment also completes it.
    fn settle<'a>(
        &'a self,
        _: &'a App,
        handle: &'a ShowHandle,
        _: &'a Owned<Payment>,
        _: Option<&'a str>,
        _: (Steps, Call),
    ) -> BoxFuture<'a, Result<Progress, SettlementError>> {
        Box::pin(async move { Ok(Progress { handle: handle.clone(), action_url: None }) })
    }

    fn refund<'a>(
        &'a self,
        _: &'a App,
        _: &'a ShowHandle,
        _: &'a Owned<Payment>,
        _: &'a Owned<Refund>,
        _: bool,
    ) -> BoxFuture<'a, Result<Refunded, SettlementError>> {
        Box::pin(async move { Ok(Refunded::Done) })
    }
}
