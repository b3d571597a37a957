//! Decides whether S1 to S7 hold: the history checker compares the customers' responses with the journals and the
//! provider's charges, and `marquee verify` checks the databases, including the read models.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Context;
use common::JournalId;
use domain::{CommandRecord, Event};
use history::{Entry, History, Journal, Operation, Response, hex};
use marquee::launcher::Run;
use regional_tools::verify::{self, Store};

use crate::journals;
use crate::progress::print_progress;
use crate::record::{Attempt, Kind, Outcome};

/// The result. All seven invariants hold if `wrong` is empty.
pub struct CheckResult {
    pub history: History,
    pub wrong: Vec<String>,
    pub entries: usize,
    pub compared: u64,
}

pub async fn judge(run: &Run, stores: &[Store], attempts: &[Attempt]) -> anyhow::Result<CheckResult> {
    let mut journals = Vec::new();
    for store in stores {
        print_progress(&format!("reading the journals of {}", store.region));
        let read = journals::read(store).await;
        journals.extend(read.with_context(|| format!("cannot read the journals of {}", store.region))?);
    }
    print_progress("comparing the journals with the responses and the provider's charges");
    let (books, mut wrong) = journals::books(run, &journals).await.context("cannot read the charges")?;
    wrong.iter_mut().for_each(|why| why.insert_str(0, "S5: "));
    let (operations, misplaced) = operations(attempts, &journals);
    wrong.extend(misplaced);
    let history = History { operations, journals, books: Some(books), models: Vec::new() };
    let verdict = history::check(&history);
    wrong.extend(verdict.wrong.iter().map(|found| {
        let show = found.show.map_or_else(String::new, |show| format!(" {show}:"));
        format!("{}:{show} {}", found.invariant, found.why)
    }));
    print_progress("running `marquee verify`");
    let report = verify::verify(stores, |_| {}).await.context("marquee verify failed")?;
    wrong.extend(report.breaches.iter().map(|breach| {
        let invariant = breach.rule.invariant().unwrap_or("--");
        format!(
            "{invariant}: {} in {}, entry {:?}: {}: {}",
            breach.journal, breach.region, breach.seq, breach.rule, breach.detail
        )
    }));
    for (region, summary) in report.regions.iter().filter(|(_, summary)| summary.behind > 0) {
        wrong.push(format!("S6: the read models of {} shows in {region} are behind", summary.behind));
    }
    Ok(CheckResult { history, wrong, entries: verdict.entries, compared: report.compared })
}

/// The position of each idempotency key, by show.
type Places<'a> = BTreeMap<JournalId, BTreeMap<String, (&'a Entry, u32, &'a CommandRecord)>>;

/// Converts attempts into the checker's operations. The API's responses contain the epoch but not the position in the
/// journal. So the position of an acknowledged command is looked up by its key, and the entry there must contain what
/// the response named.
fn operations(attempts: &[Attempt], journals: &[Journal]) -> (Vec<Operation>, Vec<String>) {
    let mut longest: BTreeMap<JournalId, &Journal> = BTreeMap::new();
    for journal in journals {
        let known = longest.entry(journal.show).or_insert(journal);
        if journal.committed > known.committed {
            *known = journal;
        }
    }
    let mut places = Places::new();
    let (mut operations, mut wrong) = (Vec::new(), Vec::new());
    let mut outcomes: BTreeSet<(JournalId, String)> = BTreeSet::new();
    for (show, journal) in longest {
        let keys = places.entry(show).or_default();
        for entry in journal.entries.iter().take_while(|entry| entry.seq <= journal.committed) {
            for (group, index) in entry.groups.iter().zip(0..) {
                let Some(key) = &group.key else { continue };
                keys.insert(hex(&key.id), (entry, index, group));
                if group.events.iter().any(|event| matches!(event, Event::Created(_))) {
                    operations.push(staged(show, hex(&key.id)));
                }
            }
            let events = entry.groups.iter().flat_map(|group| &group.events);
            outcomes.extend(events.filter_map(|event| match event {
                Event::PaymentCompleted { payment, .. } | Event::PartPaid { payment } => {
                    Some((show, payment.to_string()))
                }
                _ => None,
            }));
        }
    }
    for attempt in attempts.iter().filter(|attempt| attempt.kind != Kind::ReadSeats) {
        let place = attempt.key.as_ref().and_then(|key| places.get(&attempt.show)?.get(key));
        let outcome = match &attempt.outcome {
            Outcome::Refused { code } => Response::Refused { code: code.clone() },
            Outcome::Unknown { .. } => Response::Unknown,
            Outcome::Ok { epoch, id, status, replayed } => {
                let (seq, index) = place.map_or((u64::MAX, 0), |(entry, index, _)| (entry.seq, *index));
                let names = |group: &CommandRecord| {
                    serde_json::to_string(&group.events).is_ok_and(|text| text.contains(id.as_str()))
                };
                if place.is_some_and(|(.., group)| !names(group)) {
                    wrong.push(format!(
                        "S2: {}: {id} was acknowledged, but entry {seq} does not contain it",
                        attempt.show
                    ));
                }
                let paid = attempt.kind == Kind::Pay && status == "completed";
                if paid && !outcomes.contains(&(attempt.show, id.clone())) {
                    wrong.push(format!("S2: {}: {id} was reported as completed, but is not", attempt.show));
                }
                // The response to a payment follows the payment's second entry, which a later leader may have
                // written.
                let repeated = *replayed || attempt.kind == Kind::Pay;
                Response::Ok { epoch: *epoch, seq, index, repeated }
            }
        };
        operations.push(Operation {
            client: attempt.client,
            show: attempt.show,
            key: attempt.key.clone(),
            what: format!("{:?}", attempt.kind).to_lowercase(),
            start: u64::try_from(attempt.start.as_millis()).unwrap_or(u64::MAX),
            end: u64::try_from(attempt.end.as_millis()).unwrap_or(u64::MAX),
            outcome,
        });
    }
    (operations, wrong)
}

/// Tests the checker: removes the key of an acknowledged command from the history, and returns whether the checker
/// rejects the result. A checker that accepts everything would not.
pub fn rejects_damaged_history(mut history: History) -> bool {
    let done = history.operations.iter().find_map(|operation| match operation.outcome {
        Response::Ok { seq, index, .. } => Some((operation.show, seq, index)),
        _ => None,
    });
    let Some((show, seq, index)) = done else { return false };
    for journal in history.journals.iter_mut().filter(|journal| journal.show == show) {
        for entry in journal.entries.iter_mut().filter(|entry| entry.seq == seq) {
            if let Some(group) = entry.groups.get_mut(index as usize) {
                group.key = None;
            }
        }
    }
    history::check(&history).names().contains("S2")
}

/// The shows were created before the load began, without a record. This adds the missing operation.
fn staged(show: JournalId, key: String) -> Operation {
    let what = "create".to_owned();
    Operation { client: u32::MAX, show, key: Some(key), what, start: 0, end: 0, outcome: Response::Unknown }
}
