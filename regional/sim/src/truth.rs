//! Everything that was acknowledged, as seen by an observer of all regions at once. S1 to S4 and S7 are
//! checked against it after each step that could break them.

use std::collections::BTreeMap;
use std::rc::Rc;

use domain::{JournalState, Payment, Sales, Show};
use replication::{Ballot, Entry, Mark};
use types::{JournalId, PaymentId};

use crate::event::{Ms, ProcessPlace};
use crate::fold::fold_in;
use crate::kind::Sim;
use crate::world::World;

/// The acknowledged part of one show.
#[derive(Default)]
pub struct Truth {
    /// Every entry that a leader ever reported as committed, with the first ballot under which this happened.
    pub entries: Vec<(Ballot, Entry<Sim>)>,
    /// When each entry was committed.
    times: Vec<Ms>,
    /// The fold of these entries.
    pub state: Option<Rc<JournalState>>,
    /// The entry in which each key took effect.
    keys: BTreeMap<[u8; 16], u64>,
    /// The log that each ballot's leader chose.
    chosen: BTreeMap<Ballot, Vec<u64>>,
}

impl Truth {
    pub fn show(&self) -> Option<&Show> {
        self.state.as_ref()?.as_show()
    }

    pub fn sales(&self) -> Option<&Sales> {
        self.state.as_ref()?.sales()
    }

    /// Folds a log. Continues from the acknowledged state if the log contains all acknowledged entries.
    pub fn fold(&self, log: &[Entry<Sim>]) -> Result<Option<Rc<JournalState>>, String> {
        let known = self.entries.last().map(|(_, entry)| entry);
        let is_known = |known: &Entry<Sim>| at(log, known.seq).is_some_and(|e| e.digest == known.digest);
        let (mut show, from) = match known {
            Some(known) if is_known(known) => (self.state.clone(), known.seq),
            _ => (None, 0),
        };
        for entry in log.iter().filter(|entry| entry.seq > from) {
            fold_in(&mut show, entry)?;
        }
        Ok(show)
    }

    /// When the first entry after number `known` was committed.
    pub fn missing_since(&self, known: u64) -> Option<Ms> {
        at(&self.times, known + 1).copied()
    }

    fn digest(&self, seq: u64) -> Option<u64> {
        at(&self.entries, seq).map(|(_, entry)| entry.digest)
    }
}

fn at<T>(list: &[T], seq: u64) -> Option<&T> {
    usize::try_from(seq).ok()?.checked_sub(1).and_then(|at| list.get(at))
}

impl World {
    /// The acknowledged state of a journal.
    pub fn acknowledged(&self, id: JournalId) -> Option<&JournalState> {
        self.truths[usize::from(self.names.journal(id)?)].state.as_deref()
    }

    /// A payment as its journal has acknowledged it.
    pub fn acknowledged_payment(&self, id: PaymentId) -> Option<&Payment> {
        Some(self.acknowledged(id.journal())?.sales()?.payments.get(&id)?.value())
    }

    /// A leader chose this log. It must contain everything that was committed under lower ballots (S2), and
    /// no ballot may lead twice (S3).
    pub fn chose(&mut self, show: u8, ballot: Ballot, log: &[Entry<Sim>]) {
        let truth = &mut self.truths[usize::from(show)];
        let lost = truth
            .entries
            .iter()
            .rev()
            .find(|(by, _)| *by < ballot)
            .filter(|(_, entry)| at(log, entry.seq).is_none_or(|held| held.digest != entry.digest));
        let lost = lost.map(|(by, entry)| (*by, entry.seq));
        let twice = truth.chosen.insert(ballot, log.iter().map(|entry| entry.digest).collect()).is_some();
        if let Some((by, seq)) = lost {
            let why = format!(
                "show {show}: entry {seq}, acknowledged under {by:?}, is not in the log of {ballot:?}"
            );
            self.fail("S2", why);
        }
        if twice {
            self.fail("S3", format!("show {show}: {ballot:?} leads twice"));
        }
    }

    /// A leader reports that all entries up to `upto` are committed.
    pub fn acknowledge(&mut self, at_process: ProcessPlace, show: u8, upto: u64) {
        let Some(led_show) = self.processes[&at_process].led_shows.get(&show) else { return };
        let ballot = led_show.leader.ballot();
        let truth = &mut self.truths[usize::from(show)];
        let log = &led_show.log[..usize::try_from(upto).unwrap_or(0).min(led_show.log.len())];
        let Some(last) = log.last() else { return };
        self.trace.mix(last.digest);
        let mut wrong: Option<(&'static str, String)> = None;
        let known = truth.entries.len().min(log.len());
        if known > 0 && truth.digest(known as u64) != log.get(known - 1).map(|entry| entry.digest) {
            wrong = Some(("S2", "two entries were acknowledged at one place".into()));
        }
        for entry in log.iter().skip(truth.entries.len()) {
            for group in entry.payload.groups() {
                if let Err(why) = group.events.iter().try_for_each(|event| self.gift_orders.observe(event)) {
                    wrong.get_or_insert(("S5", why));
                }
                if let Some(key) = group.key
                    && let Some(before) = truth.keys.insert(key.id, entry.seq)
                {
                    wrong.get_or_insert(("S7", format!("a key took effect at {before} and {}", entry.seq)));
                }
            }
            if let Err(why) = fold_in(&mut truth.state, entry) {
                wrong.get_or_insert(("S1", why));
            }
            truth.entries.push((ballot, entry.clone()));
            truth.times.push(self.now);
        }
        let later = truth.chosen.range(ballot..).filter(|(by, _)| **by > ballot);
        for (by, digests) in later {
            if at(digests, last.seq) != Some(&last.digest) {
                wrong.get_or_insert(("S3", format!("{} commits, which {by:?} does not hold", last.seq)));
            }
        }
        if let Some((invariant, why)) = wrong {
            self.fail(invariant, format!("show {show}, under {ballot:?}: {why}"));
        }
    }

    /// Checks that a store's committed part equals what was committed, hash for hash (S4).
    pub fn check_store(&mut self, region: u8, show: u8) {
        let store = self.databases[usize::from(region)].replica(show);
        let committed = store.head.committed;
        if committed == 0 {
            return;
        }
        let held: Option<Mark<Sim>> = store.mark(committed);
        let truth = self.truths[usize::from(show)].digest(committed);
        if truth.is_none() || held.map(|mark| mark.digest) != truth {
            let why = format!("show {show}: region {region} calls {committed} committed, which it is not");
            self.fail("S4", why);
        }
    }
}
