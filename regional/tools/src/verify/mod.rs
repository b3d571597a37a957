//! `marquee verify`: reads every region's journals, and reports everything that breaks an invariant of
//! `docs/internals/protocol.md`. It writes nothing, and reads one journal at a time, so that its memory does not grow with
//! the store. A platform may go on selling meanwhile.
//!
//! Invariant: every defect becomes a [`Breach`] with its journal and entry; only a store that cannot be read is
//! an error.

mod baskets;
mod books;
mod breach;
mod drawers;
mod exchanges;
#[cfg(test)]
mod following;
mod journal;
mod models;
mod records;
mod registry;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::Context;
use common::{JournalId, clock};
use deadpool_postgres::Pool;
use engine::journal::JournalStore;
use futures::{StreamExt, TryStreamExt};
use serde::Serialize;

pub use breach::{Breach, Rule};
use journal::Checked;

/// The number of journals that one statement selects.
const PAGE: i64 = 500;
/// The number of journals that are checked at the same time.
const AT_ONCE: usize = 4;
/// The pause before read models that lag behind a journal are checked again, and the maximum number of pauses
/// in a run: where no service runs, read models never catch up.
const PAUSE: Duration = Duration::from_millis(200);
const PAUSES: u32 = 50;

/// A region's database.
pub struct Store {
    pub region: String,
    pub pool: Pool,
}

/// The result for one region.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Summary {
    #[serde(rename = "shows")]
    pub journals: u64,
    /// How many of these are archived.
    pub archived: u64,
    pub entries: u64,
    /// Journals that were not compared, because their read models had not caught up.
    pub behind: u64,
    pub breaches: u64,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Report {
    pub regions: BTreeMap<String, Summary>,
    /// Journals whose committed entries were compared between regions.
    pub compared: u64,
    pub breaches: Vec<Breach>,
}

/// The number of journals to read, as the stores count them.
pub async fn size(stores: &[Store]) -> anyhow::Result<u64> {
    let mut journals = 0;
    for store in stores {
        let client = store.client().await?;
        let row = client.query_one("SELECT count(*) FROM show_head", &[]).await.context("no schema")?;
        journals += u64::try_from(row.get::<_, i64>(0)).unwrap_or(0);
    }
    Ok(journals)
}

/// Checks everything. Calls `read` with the breaches of each journal in each store.
pub async fn verify(stores: &[Store], read: impl Fn(&[Breach])) -> anyhow::Result<Report> {
    let mut report = Report::default();
    for store in stores {
        report.regions.insert(store.region.clone(), Summary::default());
    }
    let mut transfers = std::collections::BTreeSet::<domain::exchange::TransferClaim>::new();
    let mut books = books::Books::new(clock::now());
    let mut days = baskets::Days::default();
    let (pauses, mut after) = (AtomicU32::new(PAUSES), None);
    loop {
        let (page, more) = next_page(stores, after).await?;
        let mut checked = futures::stream::iter(page.iter().map(|journal| one(stores, *journal, &pauses)))
            .buffer_unordered(AT_ONCE)
            .boxed_local();
        while let Some(of_journal) = checked.try_next().await? {
            of_journal.checked.iter().for_each(|(_, checked)| books.add(checked));
            of_journal.checked.iter().for_each(|(_, checked)| days.add(checked));
            transfers
                .extend(of_journal.checked.iter().flat_map(|(_, checked)| checked.transfers.iter().copied()));
            report.add(of_journal, &read);
        }
        drop(checked);
        match page.last() {
            Some(last) if more => after = Some(*last),
            _ => break,
        }
    }
    for store in stores {
        let breaches = orphans(store).await?;
        read(&breaches);
        report.add_breaches(breaches);
    }
    report.add_breaches(exchanges::compare(transfers, stores).await?);
    let (breaches, debits) = days.compare(stores).await?;
    report.add_breaches(breaches);
    report.add_breaches(books.compare(stores, &debits).await?);
    report.breaches.sort_by(|a, b| (&a.region, a.journal, a.seq).cmp(&(&b.region, b.journal, b.seq)));
    Ok(report)
}

/// Checks one journal in one store. Returns its breaches, and whether its read models lag behind and were not
/// compared.
pub async fn one_journal(store: &Store, journal: JournalId) -> anyhow::Result<Option<(Vec<Breach>, bool)>> {
    let mut client = store.client().await?;
    let checked = journal::check(&mut client, &store.region, journal, None).await?;
    Ok(checked.map(|checked| (checked.breaches, checked.behind)))
}

/// One journal in all stores that have it.
#[derive(Default)]
struct JournalReport {
    checked: Vec<(String, Checked)>,
    compared: bool,
    differing: Vec<Breach>,
}

impl Report {
    fn add(&mut self, of_journal: JournalReport, read: &impl Fn(&[Breach])) {
        for (region, checked) in of_journal.checked {
            read(&checked.breaches);
            let summary = self.regions.entry(region).or_default();
            summary.journals += 1;
            summary.archived += u64::from(checked.archived);
            summary.entries += checked.entries;
            summary.behind += u64::from(checked.behind);
            self.add_breaches(checked.breaches);
        }
        self.compared += u64::from(of_journal.compared);
        self.add_breaches(of_journal.differing);
    }

    fn add_breaches(&mut self, breaches: Vec<Breach>) {
        for breach in &breaches {
            self.regions.entry(breach.region.clone()).or_default().breaches += 1;
        }
        self.breaches.extend(breaches);
    }
}

impl Store {
    pub(crate) fn journals(&self) -> JournalStore {
        JournalStore::new(self.pool.clone())
    }

    /// A defect of no single entry.
    fn breach(&self, journal: JournalId, rule: Rule, detail: String) -> Breach {
        Breach { region: self.region.clone(), journal, seq: None, rule, detail }
    }

    async fn client(&self) -> anyhow::Result<deadpool_postgres::Object> {
        self.pool.get().await.with_context(|| format!("{}'s database cannot be reached", self.region))
    }
}

/// The next journals of all stores together, in the order of their ids, and whether there are more.
async fn next_page(stores: &[Store], after: Option<JournalId>) -> anyhow::Result<(Vec<JournalId>, bool)> {
    let select = "SELECT show_id FROM show_head WHERE $1::uuid IS NULL OR show_id > $1
                   ORDER BY show_id LIMIT $2";
    let (mut all, mut upto) = (BTreeSet::new(), None::<JournalId>);
    for store in stores {
        let rows = store.client().await?.query(select, &[&after.map(|journal| journal.0), &PAGE]).await?;
        let journals: Vec<JournalId> = rows.iter().map(|row| JournalId(row.get(0))).collect();
        // After a full page this store may have more journals, so later ones of other stores wait for the next
        // page.
        if journals.len() as i64 == PAGE
            && let Some(last) = journals.last()
        {
            upto = Some(upto.map_or(*last, |upto| upto.min(*last)));
        }
        all.extend(journals);
    }
    let page = all.into_iter().filter(|journal| upto.is_none_or(|upto| *journal <= upto)).collect();
    Ok((page, upto.is_some()))
}

async fn one(stores: &[Store], journal: JournalId, pauses: &AtomicU32) -> anyhow::Result<JournalReport> {
    let mut of_journal = JournalReport::default();
    // The last entry that all stores of the journal have committed. Archived journals are not compared.
    let mut mark: Option<i64> = None;
    let mut holding = 0;
    for store in stores {
        if let Some(head) = journal::head(&store.client().await?, journal).await?
            && !head.is_archived()
        {
            holding += 1;
            let committed = head.committed.min(head.seq);
            mark = Some(mark.map_or(committed, |mark| mark.min(committed)));
        }
    }
    let mark = mark.filter(|mark| *mark > 0 && holding > 1);
    for store in stores {
        if let Some(checked) = check_with_retries(store, journal, mark, pauses).await? {
            of_journal.checked.push((store.region.clone(), checked));
        }
    }
    if let Some(mark) = mark {
        of_journal.compared = true;
        of_journal.differing = compare_regions(stores, journal, mark, &of_journal.checked).await?;
    }
    of_journal.differing.extend(check_read_models_ahead(stores, journal, &of_journal.checked).await?);
    Ok(of_journal)
}

/// S6: finds read models that are ahead of what their store knows to be committed. The leader may have known
/// more, and been lost with the store before it recorded that. Then a majority of the journal's stores holds the
/// entry.
async fn check_read_models_ahead(
    stores: &[Store],
    journal: JournalId,
    checked: &[(String, Checked)],
) -> anyhow::Result<Vec<Breach>> {
    let mut breaches = Vec::new();
    for (region, ahead) in checked {
        let Some((seq, hash)) = &ahead.ahead else { continue };
        let (mut holders, mut others) = (0, 0);
        for store in stores {
            let select = "SELECT j.hash FROM show_head h LEFT JOIN show_journal j ON j.show_id = h.show_id AND j.seq = $2
                           WHERE h.show_id = $1";
            match store.client().await?.query_opt(select, &[&journal.0, seq]).await? {
                Some(row) if row.get::<_, Option<&[u8]>>(0) == Some(hash) => holders += 1,
                Some(_) => others += 1,
                None => {}
            }
        }
        if holders <= others {
            let detail =
                format!("the read models stand at {seq}, which {holders} of {} hold", holders + others);
            breaches.push(Breach {
                region: region.clone(),
                journal,
                seq: Some(*seq),
                rule: Rule::ReadModel,
                detail,
            });
        }
    }
    Ok(breaches)
}

/// Checks a journal again while its read models are about to catch up.
async fn check_with_retries(
    store: &Store,
    journal: JournalId,
    mark: Option<i64>,
    pauses: &AtomicU32,
) -> anyhow::Result<Option<Checked>> {
    loop {
        let mut client = store.client().await?;
        let checked = journal::check(&mut client, &store.region, journal, mark).await?;
        drop(client);
        let behind = checked.as_ref().is_some_and(|checked| checked.behind && checked.breaches.is_empty());
        let pause = || pauses.fetch_update(Ordering::Relaxed, Ordering::Relaxed, |left| left.checked_sub(1));
        if !behind || pause().is_err() {
            return Ok(checked);
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// S4: finds the first difference between the committed entries of two regions. Hashes are chained, so one
/// equal hash shows that all entries before it are equal.
async fn compare_regions(
    stores: &[Store],
    journal: JournalId,
    mark: i64,
    checked: &[(String, Checked)],
) -> anyhow::Result<Vec<Breach>> {
    let mut hashes = checked.iter().filter_map(|(region, c)| Some((region, c.hash_at.as_ref()?)));
    let Some((first, hash)) = hashes.next() else { return Ok(Vec::new()) };
    let others: Vec<&String> = hashes.filter(|(_, other)| *other != hash).map(|(region, _)| region).collect();
    let mut breaches = Vec::new();
    for other in others {
        let find = |region: &String| stores.iter().find(|store| store.region == *region);
        let (Some(a), Some(b)) = (find(first), find(other)) else { continue };
        let (a, b) = (hashes_of(a, journal, mark).await?, hashes_of(b, journal, mark).await?);
        let seq = a.iter().find(|(seq, hash)| b.get(*seq) != Some(*hash)).map_or(mark, |(seq, _)| *seq);
        let detail = format!("its entry is not that of {first}");
        breaches.push(Breach { region: other.clone(), journal, seq: Some(seq), rule: Rule::Prefix, detail });
    }
    Ok(breaches)
}

async fn hashes_of(store: &Store, journal: JournalId, upto: i64) -> anyhow::Result<BTreeMap<i64, Vec<u8>>> {
    let select = "SELECT seq, hash FROM show_journal WHERE show_id = $1 AND seq <= $2";
    let rows = store.client().await?.query(select, &[&journal.0, &upto]).await?;
    Ok(rows.iter().map(|row| (row.get(0), row.get(1))).collect())
}

/// Entries and read models of journals that have no head.
async fn orphans(store: &Store) -> anyhow::Result<Vec<Breach>> {
    let client = store.client().await?;
    // The whole table is read once, by its index, which may take longer than requests are allowed to.
    client.batch_execute("SET statement_timeout = 0").await?;
    let mut breaches = Vec::new();
    for (table, column) in [
        ("show_journal", "show_id"),
        ("shows", "id"),
        ("reservations", "show_id"),
        ("payments", "show_id"),
        ("refunds", "show_id"),
        ("tickets", "show_id"),
        ("movements", "show_id"),
        ("used_cancellations", "show_id"),
        ("waiting_entries", "show_id"),
    ] {
        let select = format!(
            "SELECT DISTINCT t.{column} FROM {table} t
              WHERE NOT EXISTS (SELECT FROM show_head h WHERE h.show_id = t.{column}) LIMIT 1000"
        );
        for row in client.query(&select, &[]).await? {
            let detail = format!("{table} has rows of a show without a head");
            breaches.push(store.breach(JournalId(row.get(0)), Rule::Orphan, detail));
        }
    }
    client.batch_execute("RESET statement_timeout").await?;
    Ok(breaches)
}
