//! Decides whether a journal can be archived: it is over, all its entries are committed and valid, and no
//! reservation, payment or refund is open.

use anyhow::Context;
use common::JournalId;
use data_encoding::HEXLOWER;
use domain::{Aggregate, Day, DisputeStatus, JournalState, RefundStatus, ReservationStatus, Sales, Show};
use jiff::Timestamp;
use replication::Ballot;

use super::file::{Archived, Line};
use crate::verify::{self, Store};

/// Returns the journal for a file, or why it is not archived. Holds the journal in memory, as its leader
/// would.
pub(super) async fn read_if_archivable(
    store: &Store,
    journal: JournalId,
    before: Timestamp,
) -> anyhow::Result<Result<(Archived, Vec<Line>), String>> {
    // Makes all checks of `marquee verify`, so that no defective journal is archived.
    let (breaches, behind) = match verify::one_journal(store, journal).await? {
        Some(checked) => checked,
        None => return Ok(Err("it is gone".into())),
    };
    if let Some(breach) = breaches.first() {
        let seq = breach.seq.map_or_else(String::new, |seq| format!(" at {seq}"));
        return Ok(Err(format!("corrupt ({}{seq}): {}", breach.rule, breach.detail)));
    }
    if behind {
        return Ok(Err("its read models have not followed its journal yet".into()));
    }
    read(store, journal, before).await
}

async fn read(
    store: &Store,
    journal: JournalId,
    before: Timestamp,
) -> anyhow::Result<Result<(Archived, Vec<Line>), String>> {
    let Some(head) = store.journals().head(journal).await? else { return Ok(Err("it is gone".into())) };
    if head.promised == Ballot::ARCHIVED {
        return Ok(Err("it is archived already".into()));
    }
    if head.committed != head.last.seq {
        return Ok(Err(format!("only {} of {} entries are committed", head.committed, head.last.seq)));
    }
    let lines = lines(store, journal, head.last.seq).await?;
    let mut state = None;
    for line in &lines {
        let groups = domain::decode(line.format, line.events.as_bytes()).map_err(anyhow::Error::msg)?;
        state = JournalState::fold(state, line.seq, &groups).map_err(anyhow::Error::msg)?;
    }
    // The head in a file describes a business day as a blank show.
    let (blocker, listed) = match state {
        Some(JournalState::Show(show)) => (open_in_show(&show), *show),
        Some(JournalState::Day(day)) => (open_in_day(&day, before), domain::legacy::day_as_show(&day)),
        Some(JournalState::Book(_) | JournalState::Records(_)) => return Ok(Err("it never ends".into())),
        None => return Ok(Err("it was never created".into())),
    };
    let ends = listed.plan.facts.ends_at(listed.starts_at);
    if ends >= before {
        return Ok(Err(format!("it ends at {ends}")));
    }
    if let Some(why) = blocker {
        return Ok(Err(why));
    }
    let hash = HEXLOWER.encode(head.last.digest.as_slice());
    if lines.last().map(|line| &line.hash) != Some(&hash) {
        return Ok(Err("it changed meanwhile; the next run tries again".into()));
    }
    let (promised, accepted, seq) = (head.promised, head.last.ballot, head.last.seq);
    let (title, starts_at) = (listed.plan.facts.title.clone(), listed.starts_at);
    Ok(Ok((Archived { journal, title, starts_at, promised, accepted, seq, hash }, lines)))
}

async fn lines(store: &Store, journal: JournalId, upto: u64) -> anyhow::Result<Vec<Line>> {
    let select = "SELECT seq, epoch, session, attempt, at, format, hash, events FROM show_journal
                   WHERE show_id = $1 AND seq <= $2 ORDER BY seq";
    let rows = store.pool.get().await?.query(select, &[&journal.0, &i64::try_from(upto)?]).await?;
    rows.iter()
        .map(|row| {
            let number = |column: &str| u64::try_from(row.get::<_, i64>(column));
            let (hash, events): (&[u8], &[u8]) = (row.get("hash"), row.get("events"));
            Ok(Line {
                seq: number("seq")?,
                ballot: Ballot {
                    epoch: number("epoch")?,
                    session: number("session")?,
                    attempt: number("attempt")?,
                },
                at: row.get("at"),
                format: row.get("format"),
                hash: HEXLOWER.encode(hash),
                events: String::from_utf8(events.to_vec()).context("an entry is not text")?,
            })
        })
        .collect()
}

fn open_in_show(show: &Show) -> Option<String> {
    let voucher = show.redemptions.iter().find(|(_, redemption)| redemption.due_at().is_some());
    voucher.map(|(id, _)| format!("unsettled: {id} is under way")).or_else(|| open_in_sales(&show.sales))
}

fn open_in_day(day: &Day, before: Timestamp) -> Option<String> {
    // A business day has up to 25 hours, and its journal takes baskets for two more.
    if before.duration_since(day.sales.heading.starts_at).as_hours() < 27 {
        return Some("its business day has not ended".into());
    }
    if let Some((order, _)) = day.gift_work().next() {
        return Some(format!("unsettled: the gift card of {order} is under way"));
    }
    if let Some(basket) = day.baskets.unfinished().next() {
        return Some(format!("unsettled: {} is under way", basket.id));
    }
    open_in_sales(&day.sales)
}

fn open_in_sales(sales: &Sales) -> Option<String> {
    if let Some(payment) = sales.payments.values().find(|payment| payment.is_open()) {
        return Some(format!("unsettled: {} is under way", payment.id));
    }
    if let Some(refund) = sales.refunds.values().find(|refund| refund.status == RefundStatus::Pending) {
        return Some(format!("unsettled: {} is under way", refund.id));
    }
    let order_with = |status| sales.reservations.values().find(|order| order.status == status);
    if let Some(held) = order_with(ReservationStatus::Reserved) {
        return Some(format!("unsettled: {} is held", held.id));
    }
    if let Some(owing) = sales.payments.values().find(|payment| payment.outstanding() > 0) {
        return Some(format!("unsettled: {} of {} is owed to the customer", owing.outstanding(), owing.id));
    }
    if let Some(payment) = sales.payments.values().find(|p| p.dispute_status() == Some(DisputeStatus::Open)) {
        return Some(format!("unsettled: {} is disputed", payment.id));
    }
    let left = order_with(ReservationStatus::Paid).filter(|_| sales.heading.is_canceled)?;
    Some(format!("unsettled: the show is canceled, and {} is not", left.id))
}
