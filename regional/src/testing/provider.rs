//! A payment provider that keeps its charges in memory, and whose responses tests control.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard};

use common::{Money, PaymentId, RefundId, clock};
use domain::work::Refunded;
use domain::work::{Charge, ChargeStatus, ProviderError};
use jiff::Timestamp;

use crate::runtime::providers::payouts::{BalanceTransaction, Payout, TEST_ACCOUNT};
use crate::runtime::providers::{Changes, ChargeOptions, ListedCharge, Provider, Target};

/// The provider declines this token, and leaves charges with [`WAITING`] pending. It accepts every other.
pub const DECLINED: &str = "tok_declined";
pub const WAITING: &str = "tok_waiting";

#[derive(Clone, Default)]
pub struct FakeProvider(Arc<Mutex<Records>>);

#[derive(Default)]
struct Records {
    charges: BTreeMap<PaymentId, (ChargeStatus, Money)>,
    refunds: Vec<(RefundId, PaymentId, i64, Refunded)>,
    loses_responses: bool,
    payouts: Vec<(Payout, Vec<BalanceTransaction>)>,
    /// The result of new refunds.
    refund_result: Option<Refunded>,
}

impl FakeProvider {
    /// While this is set, calls take effect but time out.
    pub fn lose_responses(&self, lost: bool) {
        self.records().loses_responses = lost;
    }

    /// The result of all refunds from now on.
    pub fn refunds_end_as(&self, result: Refunded) {
        self.records().refund_result = Some(result);
    }

    /// Changes the state of all refunds that were made.
    pub fn change_refunds(&self, result: &Refunded) {
        self.records().refunds.iter_mut().for_each(|refund| refund.3 = result.clone());
    }

    /// Captures a charge that no region knows.
    pub fn capture(&self, id: PaymentId, amount: Money) {
        self.records().charges.insert(id, (ChargeStatus::Succeeded, amount));
    }

    pub fn pay_out(&self, arrived_at: Timestamp, amount: Money, lines: Vec<BalanceTransaction>) {
        let (id, account) = (format!("po_{}", arrived_at.as_second()), TEST_ACCOUNT.into());
        self.records()
            .payouts
            .push((Payout { id, account, arrived_at, amount, has_transactions: true }, lines));
    }

    /// The number of refunds that the provider has received.
    pub fn refunds(&self) -> usize {
        self.records().refunds.len()
    }

    /// The captured amounts and the refunded amounts, in minor units.
    pub fn totals(&self) -> (i64, i64) {
        let records = self.records();
        let captured = records.charges.values().filter(|(status, _)| *status == ChargeStatus::Succeeded);
        (captured.map(|(_, amount)| amount.amount).sum(), records.refunded(|_| true))
    }

    fn records(&self) -> MutexGuard<'_, Records> {
        self.0.lock().unwrap()
    }
}

impl Records {
    /// The first call with an id determines the charge.
    fn charge(
        &mut self,
        id: PaymentId,
        status: ChargeStatus,
        amount: Money,
    ) -> Result<Charge, ProviderError> {
        self.charges.entry(id).or_insert((status, amount));
        self.find(id).map(|found| found.expect("it was just added"))
    }

    fn find(&self, id: PaymentId) -> Result<Option<Charge>, ProviderError> {
        let charge = |(status, _): &(ChargeStatus, Money)| Charge {
            id: id.to_string(),
            status: *status,
            reason: None,
            action_url: (*status == ChargeStatus::Pending).then(|| format!("https://bank.example/{id}")),
        };
        self.respond(self.charges.get(&id).map(charge))
    }

    fn refunded(&self, of: impl Fn(PaymentId) -> bool) -> i64 {
        let counted =
            self.refunds.iter().filter(|(_, id, _, state)| of(*id) && !matches!(state, Refunded::Failed(_)));
        counted.map(|(_, _, amount, _)| amount).sum()
    }

    fn respond<T>(&self, response: T) -> Result<T, ProviderError> {
        if self.loses_responses { Err(ProviderError::Unknown("timeout".into())) } else { Ok(response) }
    }
}

#[tonic::async_trait]
impl Provider for FakeProvider {
    fn minimum(&self, _: common::Currency) -> i64 {
        50
    }

    async fn charge(
        &self,
        Target { id, .. }: Target<'_>,
        amount: Money,
        options: ChargeOptions<'_>,
    ) -> Result<Charge, ProviderError> {
        let status = match options.token {
            DECLINED => ChargeStatus::Declined,
            WAITING => ChargeStatus::Pending,
            _ => ChargeStatus::Succeeded,
        };
        self.records().charge(id, status, amount)
    }

    async fn find(&self, Target { id, .. }: Target<'_>) -> Result<Option<Charge>, ProviderError> {
        self.records().find(id)
    }

    async fn cancel(
        &self,
        Target { id, .. }: Target<'_>,
        amount: Money,
    ) -> Result<Option<Charge>, ProviderError> {
        let mut records = self.records();
        if let Some((status @ ChargeStatus::Pending, _)) = records.charges.get_mut(&id) {
            *status = ChargeStatus::Canceled;
        }
        records.charge(id, ChargeStatus::Canceled, amount).map(Some)
    }

    /// Refunds again whenever it is called, like a provider that has forgotten the refund's id.
    async fn refund(
        &self,
        id: RefundId,
        Target { id: payment, .. }: Target<'_>,
        amount: Money,
    ) -> Result<Refunded, ProviderError> {
        let mut records = self.records();
        let result = records.refund_result.clone().unwrap_or(Refunded::Done);
        records.refunds.push((id, payment, amount.amount, result.clone()));
        records.respond(result)
    }

    async fn find_refund(&self, id: RefundId, _: Target<'_>) -> Result<Option<Refunded>, ProviderError> {
        let records = self.records();
        let found = records.refunds.iter().rfind(|refund| refund.0 == id);
        records.respond(found.map(|refund| refund.3.clone()))
    }

    async fn payouts(&self, span: Range<Timestamp>) -> Result<Vec<Payout>, ProviderError> {
        let records = self.records();
        Ok(records
            .payouts
            .iter()
            .filter(|(made, _)| span.contains(&made.arrived_at))
            .map(|(made, _)| made.clone())
            .collect())
    }

    async fn payout_transactions(&self, payout: &Payout) -> Result<Vec<BalanceTransaction>, ProviderError> {
        Ok(self.records().payouts.iter().find(|(made, _)| made.id == payout.id).unwrap().1.clone())
    }

    async fn changed(&self, _: Timestamp, _: Option<String>) -> Result<Changes, ProviderError> {
        let records = self.records();
        let listed = |(id, (status, amount)): (&PaymentId, &(ChargeStatus, Money))| ListedCharge {
            id: id.to_string(),
            status: *status,
            amount: amount.amount,
            refunded: records.refunded(|payment| payment == *id),
            currency: amount.currency,
            reference: None,
            is_disputed: false,
            changed_at: clock::now(),
        };
        Ok(Changes { charges: records.charges.iter().map(listed).collect(), next: None, has_gap: false })
    }
}
