//! Reads every region's journals from Postgres, and the charges from the provider, in the form that the history
//! checker needs. It uses SQL statements of its own and as little code under test as possible.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Context;
use common::{JournalId, PaymentId, RefundId};
use domain::Event;
use futures::{StreamExt, TryFutureExt, TryStreamExt, stream};
use history::{Ballot, Charge, Entry, Journal, ProviderRecords, ProviderRefund, hex};
use marquee::launcher::Run;
use regional_tools::verify::Store;
use serde::Deserialize;

use crate::places::REGIONS;

/// The regions' databases, in the order of [`REGIONS`].
pub fn stores(run: &Run) -> anyhow::Result<Vec<Store>> {
    let store = |region: &&str| {
        let url = run.postgres.get(*region).context("run.json names no database")?;
        Ok(Store { region: (*region).to_owned(), pool: migrations::pool(url, 4)? })
    };
    REGIONS.iter().map(store).collect()
}

/// Reads the complete journals of all shows.
pub async fn read(store: &Store) -> anyhow::Result<Vec<Journal>> {
    let snapshot = store.pool.get().await?;
    snapshot.batch_execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY").await?;
    // The pool's limit suits requests, not the journal of a long run.
    snapshot.batch_execute("SET LOCAL statement_timeout = 0").await?;
    let number = |number: i64| u64::try_from(number).context("a negative number in a journal");
    let mut journals = BTreeMap::new();
    for row in snapshot.query("SELECT show_id, committed FROM show_head", &[]).await? {
        let show = JournalId(row.get(0));
        let committed = number(row.get(1))?;
        journals.insert(show, Journal { region: store.region.clone(), show, committed, entries: Vec::new() });
    }
    // Reads one show at a time through the index. Sorting all entries at once may need temporary disk space, and the
    // disk may be full.
    let select = "SELECT seq, epoch, session, attempt, format, hash, events FROM show_journal
                   WHERE show_id = $1 ORDER BY seq";
    for (show, journal) in &mut journals {
        for row in snapshot.query(select, &[&show.0]).await? {
            let groups = domain::decode(row.get(4), row.get(6)).map_err(anyhow::Error::msg)?;
            let ballot = Ballot {
                epoch: number(row.get(1))?,
                session: number(row.get(2))?,
                attempt: number(row.get(3))?,
            };
            journal.entries.push(Entry { seq: number(row.get(0))?, ballot, hash: hex(row.get(5)), groups });
        }
    }
    let headless = "SELECT count(*) FROM show_journal j
                     WHERE NOT EXISTS (SELECT 1 FROM show_head h WHERE h.show_id = j.show_id)";
    let headless: i64 = snapshot.query_one(headless, &[]).await?.get(0);
    anyhow::ensure!(headless == 0, "{headless} entries without a head");
    snapshot.batch_execute("COMMIT").await?;
    Ok(journals.into_values().collect())
}

#[derive(Deserialize)]
struct Charges {
    charges: Vec<ChargeRow>,
}

#[derive(Clone, Deserialize)]
struct ChargeRow {
    id: String,
    status: String,
    amount: i64,
    refunded: i64,
}

#[derive(Deserialize)]
struct RefundRow {
    amount: i64,
    status: String,
}

/// Reads the provider's charges, and its refunds by the ids in the journals. Refunds at the provider beyond those are
/// returned as errors.
pub async fn books(run: &Run, journals: &[Journal]) -> anyhow::Result<(ProviderRecords, Vec<String>)> {
    let http = common::https::client().timeout(Duration::from_secs(10)).build()?;
    let get =
        |path: String| http.get(format!("{}{path}", run.provider.url)).bearer_auth(&run.provider.api_key);
    let (mut books, mut wrong) = (ProviderRecords::default(), Vec::new());
    let mut given_back: BTreeMap<PaymentId, i64> = BTreeMap::new();
    let mut after = String::new();
    loop {
        let listed = get(format!("/v1/charges?limit=1000{after}")).send().await?.error_for_status()?;
        let Charges { charges } = listed.json().await?;
        let Some(last) = charges.last() else { break };
        after = format!("&after={}", last.id);
        for charge in charges {
            let Ok(id) = charge.id.parse::<PaymentId>() else {
                wrong.push(format!("the provider has a charge {} that is not a payment", charge.id));
                continue;
            };
            given_back.insert(id, charge.refunded);
            let captured = charge.status == "succeeded";
            books.charges.push(Charge { id, amount: charge.amount, captured });
        }
    }
    let request =
        |(id, payment)| get(format!("/v1/refunds/{id}")).send().map_ok(move |answer| (id, payment, answer));
    let mut answers = stream::iter(refunds(journals)).map(request).buffered(32);
    while let Some((id, payment, answer)) = answers.try_next().await? {
        if !answer.status().is_success() {
            continue;
        }
        let refund: RefundRow = answer.json().await?;
        if refund.status == "succeeded" {
            books.refunds.push(ProviderRefund { id, charge: payment, amount: refund.amount });
            *given_back.entry(payment).or_default() -= refund.amount;
        }
    }
    for (payment, rest) in given_back.into_iter().filter(|(_, rest)| *rest != 0) {
        wrong.push(format!("of {payment} the provider refunded {rest} without a journal entry"));
    }
    Ok((books, wrong))
}

/// All refunds in the journals, with their payments.
fn refunds(journals: &[Journal]) -> BTreeMap<RefundId, PaymentId> {
    let groups = journals.iter().flat_map(|journal| &journal.entries).flat_map(|entry| &entry.groups);
    let of = |event: &Event| match event {
        Event::RefundStarted { refund, payment, .. }
        | Event::PaymentUnclaimed { refund, payment }
        | Event::StrayReturned { refund, payment, .. } => Some((*refund, *payment)),
        Event::MoneyReturned(back) => Some((back.refund, back.payment)),
        Event::Canceled(cancellation) => {
            cancellation.refund.as_ref().map(|refund| (refund.refund, refund.payment))
        }
        _ => None,
    };
    groups.flat_map(|group| &group.events).filter_map(of).collect()
}
