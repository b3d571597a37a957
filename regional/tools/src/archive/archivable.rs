//! Decides whether a show can be archived: it is over, all its entries are committed and valid, and no
//! reservation, payment or refund is open.

use anyhow::Context;
use common::ShowId;
use data_encoding::HEXLOWER;
use domain::{RefundStatus, ReservationStatus, Show, ShowStatus};
use engine::journal::Journal;
use jiff::Timestamp;
use replication::Ballot;

use super::file::{Archived, Line};
use crate::verify::{self, Store};

/// Returns the show for a file, or why it is not archived. Holds the journal in memory, as the show's leader
/// would.
pub(super) async fn read_if_archivable(
    store: &Store,
    show: ShowId,
    before: Timestamp,
) -> anyhow::Result<Result<(Archived, Vec<Line>), String>> {
    // Makes all checks of `marquee verify`, so that no defective show is archived.
    let (breaches, behind) = match verify::one_show(store, show).await? {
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
    read(store, show, before).await
}

async fn read(
    store: &Store,
    show: ShowId,
    before: Timestamp,
) -> anyhow::Result<Result<(Archived, Vec<Line>), String>> {
    let journal = Journal::new(store.pool.clone());
    let Some(head) = journal.head(show).await? else { return Ok(Err("it is gone".into())) };
    if head.promised == Ballot::ARCHIVED {
        return Ok(Err("it is archived already".into()));
    }
    if head.committed != head.last.seq {
        return Ok(Err(format!("only {} of {} entries are committed", head.committed, head.last.seq)));
    }
    let lines = lines(store, show, head.last.seq).await?;
    let mut state = None;
    for line in &lines {
        let groups = domain::decode(line.format, line.events.as_bytes()).map_err(anyhow::Error::msg)?;
        state = Show::fold(state, line.seq, &groups).map_err(anyhow::Error::msg)?;
    }
    let Some(state) = state else { return Ok(Err("it was never created".into())) };
    if let Some(why) = blocker(&state, before) {
        return Ok(Err(why));
    }
    let hash = HEXLOWER.encode(head.last.digest.as_slice());
    if lines.last().map(|line| &line.hash) != Some(&hash) {
        return Ok(Err("it changed meanwhile; the next run tries again".into()));
    }
    let (promised, accepted, seq) = (head.promised, head.last.ballot, head.last.seq);
    let (title, starts_at) = (state.plan.facts.title.clone(), state.starts_at);
    Ok(Ok((Archived { show, title, starts_at, promised, accepted, seq, hash }, lines)))
}

async fn lines(store: &Store, show: ShowId, upto: u64) -> anyhow::Result<Vec<Line>> {
    let select = "SELECT seq, epoch, session, attempt, at, format, hash, events FROM show_journal
                   WHERE show_id = $1 AND seq <= $2 ORDER BY seq";
    let rows = store.pool.get().await?.query(select, &[&show.0, &i64::try_from(upto)?]).await?;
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

/// Why the show cannot be archived yet: it has not ended, or something is open. None if it can be archived.
fn blocker(show: &Show, before: Timestamp) -> Option<String> {
    let ends = show.plan.facts.ends_at(show.starts_at);
    if ends >= before {
        return Some(format!("it ends at {ends}"));
    }
    // A business day has up to 25 hours, and its journal takes baskets for two more.
    if show.id().is_day() && before.duration_since(show.starts_at).as_hours() < 27 {
        return Some("its business day has not ended".into());
    }
    if let Some((order, _)) = show.gift_work().next() {
        return Some(format!("unsettled: the gift card of {order} is under way"));
    }
    if let Some(basket) = show.baskets().unfinished().next() {
        return Some(format!("unsettled: {} is under way", basket.id));
    }
    if let Some(payment) = show.payments.values().find(|payment| payment.is_open()) {
        return Some(format!("unsettled: {} is under way", payment.id));
    }
    if let Some(refund) = show.refunds.values().find(|refund| refund.status == RefundStatus::Pending) {
        return Some(format!("unsettled: {} is under way", refund.id));
    }
    if let Some((id, _)) = show.redemptions.iter().find(|(_, redemption)| redemption.due_at().is_some()) {
        return Some(format!("unsettled: {id} is under way"));
    }
    if let Some(held) = show.reservations.values().find(|r| r.status == ReservationStatus::Reserved) {
        return Some(format!("unsettled: {} is held", held.id));
    }
    if let Some(payment) = show.payments.values().find(|payment| payment.outstanding() > 0) {
        return Some(format!(
            "unsettled: {} of {} is owed to the customer",
            payment.outstanding(),
            payment.id
        ));
    }
    if let Some(payment) =
        show.payments.values().find(|p| p.dispute_status() == Some(domain::DisputeStatus::Open))
    {
        return Some(format!("unsettled: {} is disputed", payment.id));
    }
    if show.status == ShowStatus::Canceled
        && let Some(left) = show.reservations.values().find(|r| r.status == ReservationStatus::Paid)
    {
        return Some(format!("unsettled: the show is canceled, and {} is not", left.id));
    }
    None
}
