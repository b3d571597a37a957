//! Applies the rules of [`replication`] to the requests of one transaction in their order, each to the state that the
//! requests before it leave.

use std::collections::{BTreeMap, HashMap};

use common::JournalId;
use replication::Strict;
use replication::replica::{Replica, Standing, Write};

use super::Work;
use crate::journal::statements::{Change, Extension, Found, Range};
use crate::replica_store::{Answer, Append, Entry, Head, Mark, Reply, Request};

/// The state of one journal within the transaction.
pub struct JournalTransaction {
    standing: Standing,
    head: Head,
    held: BTreeMap<u64, Mark>,
    cut_after: Option<u64>,
    add: BTreeMap<u64, Entry>,
    is_changed: bool,
}

/// The marks that each journal's requests may need.
pub fn ranges<'a>(works: impl Iterator<Item = (JournalId, &'a Work)>) -> Vec<Range> {
    let mut ranges: BTreeMap<JournalId, (u64, u64)> = BTreeMap::new();
    for (journal, work) in works {
        let (first, last) = ranges.entry(journal).or_insert((u64::MAX >> 1, 0));
        let append = match work {
            Work::Request(Request::Append(append) | Request::Extend(append)) => append,
            Work::Restore(restore) => &restore.append,
            Work::Request(_) => continue,
        };
        *first = (*first).min(append.prev.seq.max(1));
        *last = (*last).max(append.upto());
    }
    ranges.into_iter().map(|(journal, (first, last))| (journal, first, last)).collect()
}

/// The initial state of each journal, without those whose rows are unreadable. A missing head counts as an empty journal
/// of incarnation 0, so the replica must recover if the store ever lost entries.
pub fn working(
    found: Found,
    standings: &HashMap<JournalId, Standing>,
) -> HashMap<JournalId, JournalTransaction> {
    let Found { mut heads, mut marks } = found;
    let mut journals = HashMap::with_capacity(standings.len());
    for (journal, standing) in standings {
        let head = match heads.remove(journal) {
            Some(Ok(head)) => head,
            Some(Err(bad)) => {
                tracing::error!(%bad, "a replica cannot answer requests");
                continue;
            }
            None => Head::empty(0),
        };
        let held = marks.remove(journal).unwrap_or_default();
        let (cut_after, add) = (None, BTreeMap::new());
        let standing = *standing;
        journals
            .insert(*journal, JournalTransaction { standing, head, held, cut_after, add, is_changed: false });
    }
    journals
}

/// The requests of one journal, executed on the head that they expect instead of the stored one: a head that ends where the
/// first request begins, and has promised its ballot. That holds whenever a replica keeps up with its leader.
pub struct Assumed {
    prev: Mark,
    transaction: JournalTransaction,
}

/// Executes the requests of the journals that have only appends of one ballot, each directly after the one before. Returns
/// these journals and a reply for each request; it is valid if the journal's [`Assumed::extension`] is.
pub fn assume<'a>(
    works: impl Iterator<Item = (JournalId, &'a Work)>,
    standing: impl Fn(JournalId) -> Standing,
) -> (BTreeMap<JournalId, Assumed>, Vec<Option<Reply>>) {
    let (mut journals, mut others) = (BTreeMap::new(), Vec::new());
    let replies = works.map(|(journal, work)| {
        let reply = match work {
            Work::Request(Request::Append(append)) => journals
                .entry(journal)
                .or_insert_with(|| Assumed::before(append, standing(journal)))
                .handle(append),
            _ => None,
        };
        if reply.is_none() {
            others.push(journal);
        }
        reply
    });
    let replies = replies.collect();
    for journal in others {
        journals.remove(&journal);
    }
    (journals, replies)
}

impl Assumed {
    fn before(append: &Append, standing: Standing) -> Self {
        let (prev, incarnation) = (append.prev.clone(), standing.incarnation);
        // The rules need the stored committed mark only to drop entries, and the statement never lowers it.
        let head = Head { incarnation, promised: append.ballot, last: prev.clone(), committed: 0 };
        let (held, add) = (BTreeMap::from([(prev.seq, prev.clone())]), BTreeMap::new());
        Self {
            prev,
            transaction: JournalTransaction { standing, head, held, cut_after: None, add, is_changed: false },
        }
    }

    fn handle(&mut self, append: &Append) -> Option<Reply> {
        let head = &self.transaction.head;
        if append.ballot != head.promised || append.prev != head.last {
            return None;
        }
        let reply = self.transaction.handle(Work::Request(Request::Append(append.clone())));
        matches!(reply.answer, Answer::Appended { .. }).then_some(reply)
    }

    /// Also for requests that change nothing, because only the statement verifies the assumption.
    pub fn extension(&self, journal: JournalId) -> Extension<'_> {
        let JournalTransaction { add, head, .. } = &self.transaction;
        Extension {
            prev: &self.prev,
            change: Change { journal, cut_after: None, add: add.values().collect(), head },
        }
    }
}

impl JournalTransaction {
    pub fn handle(&mut self, work: Work) -> Reply {
        let (standing, head, held) = (self.standing, &self.head, &self.held);
        let replica = Replica { rules: Strict, standing, head, held };
        let step = match work {
            Work::Request(request) => replica.handle(request),
            // Another process of the region has restored the replica already, and its journal may have grown since.
            Work::Restore(restore) if head.incarnation >= restore.incarnation => {
                let (ballot, sent) = (restore.append.ballot, restore.append.sent);
                let answer = Answer::Appended { upto: head.last.seq, sent };
                return Reply { incarnation: head.incarnation, ballot, answer };
            }
            Work::Restore(restore) => replica.restore(restore),
        };
        if let Some(write) = step.write {
            self.write(write);
        }
        step.reply
    }

    fn write(&mut self, write: Write<crate::replica_store::Regional>) {
        if let Some(upto) = write.cut_after {
            self.cut_after = Some(self.cut_after.map_or(upto, |before| before.min(upto)));
            self.held.split_off(&(upto + 1));
            self.add.split_off(&(upto + 1));
        }
        for entry in write.add {
            self.held.insert(entry.seq, entry.mark());
            self.add.insert(entry.seq, entry);
        }
        self.head = write.head;
        self.is_changed = true;
    }

    pub fn change(&self, journal: JournalId) -> Option<Change<'_>> {
        let (cut_after, add) = (self.cut_after, self.add.values().collect());
        self.is_changed.then_some(Change { journal, cut_after, add, head: &self.head })
    }
}
