//! Compares the provider's charges with the journals every minute. It finds money that was captured without a journal
//! entry: the webhook was lost for good, a replaced leader made a late call, or a majority of the regions lost the
//! entry. Such money is journaled, and the payment is completed or refunded. Differences that cannot be explained are
//! reported to operators (R9).
//!
//! Invariant: an event results only from the provider's response about that one payment ([`hints::follow`]).
//! The provider's list of changes is only a reason to query it.

use std::collections::HashSet;
use std::time::Duration;

use common::tasks::Task;
use common::{JournalId, Money, PaymentId, RefundId, clock};
use domain::work::{ChargeStatus, Refunded, Runner};
use domain::{Payment, PaymentStatus, RefundStatus, Sales, WithId};
use engine::leaders::{Handle, LeaderError};
use jiff::{SignedDuration, Timestamp};
use tokio_postgres::Row;

use super::{hints, stray};
use crate::runtime::app::App;
use crate::runtime::providers::{ListedCharge, Priority, Target};
use crate::runtime::sagas::{Driver, SagaError};

const PERIOD: Duration = Duration::from_secs(60);
/// How far back the first comparison goes. After a longer outage an operator must compare older charges.
const FIRST: SignedDuration = SignedDuration::from_hours(24);
/// Each comparison overlaps the previous one, because owners change and clocks differ.
const OVERLAP: SignedDuration = SignedDuration::from_mins(10);
/// Younger charges are still being processed by the request that started them.
const YOUNG: SignedDuration = SignedDuration::from_secs(15);

/// What the read models contain about the payments of one page. It is only a hint, which saves leading shows that are
/// over.
const KNOWN: &str = "
SELECT p.show_id, p.own, p.status, p.amount, p.refunded
  FROM unnest($1::uuid[], $2::bytea[]) AS w (show_id, own)
  JOIN payments p ON p.show_id = w.show_id AND p.own = w.own";

/// The result of comparing one charge with the journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Equal,
    /// The provider captured money, but the journal does not say so.
    NotJournaled,
    /// The journal does not contain the payment at all.
    Stray,
    /// Journal and provider both have the payment, with different amounts.
    Differs,
}

/// Pure. `payment` is the payment in the journal. `giving_back`: a refund of it is under way.
pub(super) fn verdict(payment: Option<&Payment>, giving_back: bool, listed: &ListedCharge) -> Verdict {
    if listed.status != ChargeStatus::Succeeded {
        return Verdict::Equal;
    }
    let Some(payment) = payment else {
        return if listed.refunded < listed.amount { Verdict::Stray } else { Verdict::Equal };
    };
    if matches!(payment.status, PaymentStatus::Pending | PaymentStatus::Failed) {
        return Verdict::NotJournaled;
    }
    let refunded = payment.refunded_by_provider();
    let same = payment.amount == listed.amount
        && (refunded == listed.refunded || giving_back && listed.refunded < refunded);
    if same { Verdict::Equal } else { Verdict::Differs }
}

/// The differences that one comparison found.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Differences {
    pub not_journaled: usize,
    pub stray: usize,
    pub differing: usize,
}

pub struct ProviderComparison {
    app: App,
    /// All charges that changed before this time have been compared.
    since: Timestamp,
    /// The last pass could not read all of the provider's lists.
    has_gap: bool,
}

impl ProviderComparison {
    pub fn new(app: App) -> Self {
        Self { app, since: clock::now() - FIRST, has_gap: false }
    }

    /// Runs until the process stops.
    pub async fn run(mut self) {
        let stop = self.app.stop.clone();
        let task = Task::every("provider_comparison", PERIOD);
        task.run_on(&stop, &mut self, |this| Box::pin(this.measure())).await;
    }

    async fn measure(&mut self) -> anyhow::Result<()> {
        if self.app.engine.is_first_process() {
            let Differences { not_journaled, stray, differing } =
                super::routine(&self.app).scope(self.pass(clock::now() - YOUNG)).await?;
            self.app.metrics.provider_differences(not_journaled, stray, differing);
            anyhow::ensure!(!self.has_gap, "some changes at the provider cannot be read");
        }
        Ok(())
    }

    /// Compares the charges that changed until `until`.
    pub async fn pass(&mut self, until: Timestamp) -> anyhow::Result<Differences> {
        let (mut found, mut after, mut is_complete) = (Differences::default(), None, true);
        self.has_gap = false;
        loop {
            let page = self.app.provider.changed(self.since, after.take()).await?;
            self.has_gap |= page.has_gap;
            let own = page.charges.iter().filter(|listed| listed.changed_at <= until);
            let own = own.filter_map(|listed| Some((listed.id.parse::<PaymentId>().ok()?, listed)));
            let own: Vec<_> = own.filter(|(id, _)| self.app.engine.owns(id.journal())).collect();
            for (id, listed) in self.differing_from_read_models(own).await? {
                match Priority::Due.scope(self.compare(id, listed, &mut found)).await {
                    Ok(()) | Err(SagaError::Leader(LeaderError::NotOwner { .. } | LeaderError::Archived)) => {
                    }
                    Err(why) => {
                        is_complete = false;
                        tracing::warn!(payment = %id, %why, "cannot compare a payment now, will retry");
                    }
                }
            }
            after = page.next;
            if after.is_none() {
                break;
            }
        }
        if is_complete && !self.has_gap {
            self.since = self.since.max(until - OVERLAP);
        }
        Ok(found)
    }

    /// The charges that differ from the read models.
    async fn differing_from_read_models<'a>(
        &self,
        all: Vec<(PaymentId, &'a ListedCharge)>,
    ) -> anyhow::Result<Vec<(PaymentId, &'a ListedCharge)>> {
        let moved: Vec<_> =
            all.into_iter().filter(|(_, listed)| listed.status == ChargeStatus::Succeeded).collect();
        let shows: Vec<uuid::Uuid> = moved.iter().map(|(id, _)| id.journal().0).collect();
        let own: Vec<Vec<u8>> = moved.iter().map(|(id, _)| id.own().to_vec()).collect();
        let client = self.app.pool.get().await?;
        let rows = client.query(&client.prepare_cached(KNOWN).await?, &[&shows, &own]).await?;
        let is_settled =
            |row: &&Row| matches!(row.get("status"), "completed" | "refunded" | "partially_refunded");
        let settled: HashSet<(JournalId, &[u8], i64, i64)> = rows
            .iter()
            .filter(is_settled)
            .map(|row| {
                (JournalId(row.get("show_id")), row.get("own"), row.get("amount"), row.get("refunded"))
            })
            .collect();
        let in_order = |(id, listed): &(PaymentId, &ListedCharge)| {
            settled.contains(&(id.journal(), &id.own()[..], listed.amount, listed.refunded))
        };
        Ok(moved.into_iter().filter(|charge| charge.1.is_disputed || !in_order(charge)).collect())
    }

    async fn compare(
        &self,
        id: PaymentId,
        listed: &ListedCharge,
        found: &mut Differences,
    ) -> Result<(), SagaError> {
        let handle = match self.app.engine.leaders.get(id.journal()).await {
            Err(LeaderError::NoJournal) => {
                let amount = listed.amount.saturating_sub(listed.refunded);
                if amount > 0 {
                    found.stray += 1;
                    tracing::error!(payment = %id, amount, "the provider has a payment for a show without a journal");
                }
                let reason = "the payment's show has no journal";
                let listing = stray::add_stray(&self.app, id, Money::new(amount, listed.currency), reason);
                return listing.await.map_err(SagaError::Database);
            }
            handle => handle?,
        };
        let look = |sales: &Sales| {
            let payment = sales.payments.get(&id);
            let giving_back = payment.as_ref().is_some_and(|_| {
                sales.refunds.values().any(|r| r.is_open() && sales.payment_of(&r).id == id)
            });
            (verdict(payment.as_deref(), giving_back, listed), payment.map(WithId::to_owned))
        };
        let (verdict, payment) = handle.read(look);
        if let Some(payment) = payment.as_ref().filter(|_| listed.is_disputed) {
            hints::record_dispute(&self.app, &handle, payment).await?;
        }
        match (verdict, payment) {
            (Verdict::NotJournaled, Some(payment)) => {
                found.not_journaled += 1;
                tracing::warn!(payment = %id, status = ?payment.status, "the journal lacks a capture of the provider");
                hints::follow(&self.app, &handle, id).await.map(drop)
            }
            (Verdict::Stray, _) => {
                // Another process may lead the show now and know the payment.
                handle.prove_current().await?;
                found.stray += 1;
                let amount = listed.amount.saturating_sub(listed.refunded);
                // Staff may return listed money at any time, so another refund could pay the customer twice.
                if stray::update_stray(&self.app, id, amount).await.map_err(SagaError::Database)? {
                    return Ok(());
                }
                // One server loses sales only by a restore, and then of many hours: the customer may have seen the film.
                if common::solo::is_on() {
                    let owed = Money::new(amount, listed.currency);
                    let listing = stray::add_stray(&self.app, id, owed, stray::AFTER_BACKUP);
                    return listing.await.map_err(SagaError::Database);
                }
                tracing::error!(payment = %id, amount, "the provider has a payment that no journal contains; refunding it");
                stray::refund(&self.app, &handle, id, listed.reference.clone(), amount).await
            }
            // The provider has refunded the whole charge, so staff must not return it again.
            (Verdict::Equal, None) => {
                let nothing = Money::new(0, listed.currency);
                stray::add_stray(&self.app, id, nothing, "").await.map_err(SagaError::Database)
            }
            (Verdict::Differs, Some(payment)) => {
                handle.prove_current().await?;
                // A bank can return refunded money days later.
                if recheck_refunds(&self.app, &handle, (&payment).into()).await? {
                    return Ok(());
                }
                found.differing += 1;
                let (amount, refunded) = (payment.amount, payment.refunded);
                tracing::error!(payment = %id, amount, refunded, ?listed, "a payment differs at the provider; check it by hand");
                Ok(())
            }
            _ => Ok(()),
        }
    }
}

/// Looks the completed refunds of a payment up again. Returns whether one of them has failed.
async fn recheck_refunds(app: &App, handle: &Handle<Sales>, payment: Target<'_>) -> Result<bool, SagaError> {
    let completed: Vec<RefundId> = handle.read(|sales| {
        let of = sales.refunds.values().filter(|refund| sales.payment_of(refund).id == payment.id);
        of.filter(|refund| refund.status == RefundStatus::Completed).map(|refund| refund.id).collect()
    });
    let mut has_failed = false;
    for refund in completed {
        if let Some(Refunded::Failed(why)) = app.provider.find_refund(refund, payment).await? {
            Driver::new(app, handle).run(Runner::bounced(refund, why)).await?;
            has_failed = true;
        }
    }
    Ok(has_failed)
}
