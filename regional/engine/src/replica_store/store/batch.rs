//! Applies the rules of [`replication`] to the requests of one transaction in their order, each to the state that the
//! requests before it leave.

use std::collections::{BTreeMap, HashMap};

use common::ShowId;
use replication::Strict;
use replication::replica::{Replica, Standing, Write};

use super::Work;
use crate::journal::statements::{Change, Found, Range};
use crate::replica_store::{Answer, Entry, Head, Mark, Reply, Request};

/// The state of one show within the transaction.
pub struct ShowTransaction {
    standing: Standing,
    head: Head,
    held: BTreeMap<u64, Mark>,
    cut_after: Option<u64>,
    add: BTreeMap<u64, Entry>,
    is_changed: bool,
}

/// The marks that each show's requests may need.
pub fn ranges<'a>(works: impl Iterator<Item = (ShowId, &'a Work)>) -> Vec<Range> {
    let mut ranges: BTreeMap<ShowId, (u64, u64)> = BTreeMap::new();
    for (show, work) in works {
        let (first, last) = ranges.entry(show).or_insert((u64::MAX >> 1, 0));
        let append = match work {
            Work::Request(Request::Append(append) | Request::Extend(append)) => append,
            Work::Restore(restore) => &restore.append,
            Work::Request(_) => continue,
        };
        *first = (*first).min(append.prev.seq.max(1));
        *last = (*last).max(append.upto());
    }
    ranges.into_iter().map(|(show, (first, last))| (show, first, last)).collect()
}

/// The initial state of each show, without those whose rows are unreadable. A missing head counts as an empty journal
/// of incarnation 0, so the replica must recover if the store ever lost entries.
pub fn working(found: Found, standings: &HashMap<ShowId, Standing>) -> HashMap<ShowId, ShowTransaction> {
    let Found { mut heads, mut marks } = found;
    let mut shows = HashMap::with_capacity(standings.len());
    for (show, standing) in standings {
        let head = match heads.remove(show) {
            Some(Ok(head)) => head,
            Some(Err(bad)) => {
                tracing::error!(%bad, "a replica cannot answer requests");
                continue;
            }
            None => Head::empty(0),
        };
        let held = marks.remove(show).unwrap_or_default();
        let (cut_after, add) = (None, BTreeMap::new());
        let standing = *standing;
        shows.insert(*show, ShowTransaction { standing, head, held, cut_after, add, is_changed: false });
    }
    shows
}

impl ShowTransaction {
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

    pub fn change(&self, show: ShowId) -> Option<Change<'_>> {
        let (cut_after, add) = (self.cut_after, self.add.values().collect());
        self.is_changed.then_some(Change { show, cut_after, add, head: &self.head })
    }
}
