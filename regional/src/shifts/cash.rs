//! Cash and the separate card terminal as means of payment. Staff move the money, so payments and refunds need no call.
//! A refund that nobody hands out never gets here, because the show records it as owed when it begins.

use common::Problem;
use engine::leaders::ShowHandle;
use show::refund_steps::Refunded;
use show::steps::{Call, Steps};
use show::{Owned, Payment, Refund};

use crate::app::App;
use crate::payments::Means;
use crate::payments::saga::{Progress, SettlementError};

pub struct Cash;

#[tonic::async_trait]
impl Means for Cash {
    fn check_token(&self, _: &str) -> Result<(), Problem> {
        Err(Problem::invalid("token", "must be absent if `method` is `cash` or `terminal`"))
    }

    /// The journal entry that starts the payment also completes it.
    async fn settle(
        &self,
        _: &App,
        handle: &ShowHandle,
        _: &Owned<Payment>,
        _: Option<&str>,
        _: (Steps, Call),
    ) -> Result<Progress, SettlementError> {
        Ok(Progress { handle: handle.clone(), action_url: None })
    }

    async fn refund(
        &self,
        _: &App,
        _: &ShowHandle,
        _: &Owned<Payment>,
        _: &Owned<Refund>,
        _: bool,
    ) -> Result<Refunded, SettlementError> {
        Ok(Refunded::Done)
    }
}
