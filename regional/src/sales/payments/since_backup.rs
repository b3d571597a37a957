//! Finds what the provider has and a restored backup lacks. It needs no running service, and moves no money.

use std::collections::BTreeMap;

use common::{JournalId, Money, PaymentId, RegionName};
use deadpool_postgres::Pool;
use domain::{JournalState, Sales};
use engine::journal::JournalStore;
use jiff::{SignedDuration, Timestamp};

use super::provider_comparison::{Verdict, verdict};
use super::stray;
use crate::catalogue::shows::view::local_text;
use crate::runtime::providers::{ListedCharge, Provider};

/// For the difference between our clock and the provider's.
const OVERLAP: SignedDuration = SignedDuration::from_mins(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// The booking is lost, and its money is listed as owed.
    Sale,
    /// The backup has the payment without its result, which the service will fetch.
    Outcome,
    /// The backup lacks a refund, so canceled tickets can be valid again.
    Refund,
}

#[derive(Debug)]
pub struct Lost {
    pub loss: Loss,
    pub payment: PaymentId,
    /// The provider's name for the payment.
    pub reference: Option<String>,
    pub amount: Money,
    /// The film and its local start. `None`: the backup lacks the show too.
    pub show: Option<(String, String)>,
}

pub struct Comparison {
    /// In the order in which the payments began.
    pub lost: Vec<Lost>,
    /// Whether all of the provider's lists could be read.
    pub is_complete: bool,
}

/// It reads journals, because a backup's read models can lack the last sales. It can be repeated.
pub async fn compare(
    pool: &Pool,
    provider: &dyn Provider,
    region: &RegionName,
    taken_at: Timestamp,
) -> anyhow::Result<Comparison> {
    let mut charges = BTreeMap::<JournalId, BTreeMap<PaymentId, ListedCharge>>::new();
    let (mut after, mut is_complete) = (None, true);
    loop {
        let page = provider.changed(taken_at - OVERLAP, after).await?;
        is_complete &= !page.has_gap;
        for listed in page.charges {
            if let Some(id) = listed.id.parse::<PaymentId>().ok().filter(|id| id.journal().is_home(region)) {
                charges.entry(id.journal()).or_default().insert(id, listed);
            }
        }
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    let (journal, mut lost) = (JournalStore::new(pool.clone()), Vec::new());
    for (id, charges) in charges {
        let state = match journal.last(id).await? {
            0 => None,
            last => journal.state_at(id, None, last).await?,
        };
        let sales = state.as_ref().and_then(JournalState::sales);
        lost.extend(charges.into_iter().filter_map(|(id, listed)| lost_of(sales, id, listed)));
    }
    for sale in lost.iter().filter(|lost| lost.loss == Loss::Sale) {
        stray::insert(pool, region, sale.payment, sale.amount, stray::AFTER_BACKUP).await?;
    }
    lost.sort_by_key(|lost| lost.payment.created_at());
    Ok(Comparison { lost, is_complete })
}

fn lost_of(sales: Option<&Sales>, id: PaymentId, listed: ListedCharge) -> Option<Lost> {
    let payment = sales.and_then(|sales| sales.payments.get(&id));
    let (loss, amount) = match verdict(payment.as_deref(), true, &listed) {
        Verdict::Equal => return None,
        Verdict::Stray => (Loss::Sale, listed.amount - listed.refunded),
        Verdict::NotJournaled => (Loss::Outcome, listed.amount),
        Verdict::Differs => (Loss::Refund, listed.refunded - payment?.refunded_by_provider()),
    };
    let named = |sales: &Sales| {
        (sales.heading.title.clone(), local_text(sales.heading.starts_at, &sales.heading.time_zone))
    };
    let amount = Money::new(amount, listed.currency);
    Some(Lost { loss, payment: id, reference: listed.reference, amount, show: sales.map(named) })
}
