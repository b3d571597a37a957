//! Answers Fetch requests, which only read and therefore bypass the lanes.
//!
//! Leaders and recoveries repeat unanswered requests. If each repetition caused a read, a slow store would fall further
//! behind with every one, until all answers came too late. So waiting requests for the same page share one read.
//!
//! Invariant: a request is answered from a read that began after the request arrived.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use common::JournalId;
use replication::replica::Replica;
use replication::{Ballot, Strict};
use tokio::sync::{Semaphore, oneshot};

use super::{Deps, MarkedReply};
use crate::journal::{Head, JournalStore, Mark, Page};

const DEADLINE: Duration = Duration::from_secs(5);
/// The number of concurrent reads.
const READS: usize = 4;

type Requests = Vec<(Ballot, oneshot::Sender<MarkedReply>)>;

pub struct Fetches {
    deps: Deps,
    reads: Semaphore,
    /// Requests whose read has not begun, by journal and by the entry before the page.
    waiting: Mutex<HashMap<(JournalId, u64), Requests>>,
}

impl Fetches {
    pub fn new(deps: Deps) -> Arc<Self> {
        Arc::new(Self { deps, reads: Semaphore::new(READS), waiting: Mutex::default() })
    }

    /// Queues a Fetch. The receiver gets no answer if the store cannot be read.
    pub fn enqueue(
        self: &Arc<Self>,
        journal: JournalId,
        ballot: Ballot,
        after: u64,
    ) -> oneshot::Receiver<MarkedReply> {
        let (sender, answer) = oneshot::channel();
        let mut waiting = self.waiting();
        let requests = waiting.entry((journal, after)).or_default();
        if requests.is_empty() {
            tokio::spawn(self.clone().serve(journal, after));
        }
        requests.push((ballot, sender));
        answer
    }

    async fn serve(self: Arc<Self>, journal: JournalId, after: u64) {
        let _turn = self.reads.acquire().await;
        let mut requests = self.waiting().remove(&(journal, after)).unwrap_or_default();
        requests.retain(|(_, sender)| !sender.is_closed());
        if !requests.is_empty()
            && let Ok(Err(error)) =
                tokio::time::timeout(DEADLINE, self.answer(journal, after, requests)).await
        {
            tracing::warn!(show = %journal, error = %format!("{error:#}"), "cannot answer a Fetch");
        }
    }

    async fn answer(&self, journal: JournalId, after: u64, requests: Requests) -> anyhow::Result<()> {
        let deps = &self.deps;
        let standing = deps.standings.standing(journal);
        let Page { head, before, entries, store } =
            JournalStore::new(deps.pool.clone()).page(journal, after).await?;
        let head = head.unwrap_or_else(|| Head::empty(0));
        let held: BTreeMap<u64, Mark> = BTreeMap::new();
        let replica = Replica { rules: Strict, standing, head: &head, held: &held };
        anyhow::ensure!(deps.guard.lost().is_none(), "the store went back in time");
        for (ballot, sender) in requests {
            let reply = replica.fetched(ballot, before.clone(), entries.clone());
            deps.metrics.answered(&reply.answer);
            // The sender of the request may have stopped waiting.
            let _ = sender.send(MarkedReply { reply, mark: store });
        }
        Ok(())
    }

    fn waiting(&self) -> MutexGuard<'_, HashMap<(JournalId, u64), Requests>> {
        self.waiting.lock().expect("no code panics while holding it")
    }
}
