//! A lane: a task that executes the waiting requests of many journals together. Appends that continue their journals take
//! one statement; all other requests take a transaction that reads the heads first.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::time::Duration;

use common::JournalId;
use replication::Unable;
use replication::replica::Standing;
use tokio::sync::{OwnedSemaphorePermit, mpsc, oneshot};

use super::batch::{self, Assumed};
use super::{Deps, MarkedReply, Work};
use crate::journal::statements::{Change, Connection, Extension};
use crate::journal::{JournalStore, surely_rolled_back};
use crate::replica_store::{Answer, Reply};
use crate::session::guard::StoreMark;

/// The limits of one transaction: the number of requests, and the bytes of their entries.
const MAX_BATCH: usize = 512;
const MAX_BYTES: usize = 8 << 20;

/// The timeout of a transaction, after which its outcome is unknown.
const DEADLINE: Duration = Duration::from_secs(5);

/// A queued request.
pub struct PendingRequest {
    pub journal: JournalId,
    pub work: Work,
    pub answer: oneshot::Sender<MarkedReply>,
    /// The request's share of the queue's memory, released when the request is dropped.
    pub _room: OwnedSemaphorePermit,
}

pub struct Lane {
    deps: Deps,
    /// The lane's own queue, for requests that must be executed again.
    own: mpsc::WeakSender<PendingRequest>,
    connection: Option<Connection>,
}

/// The outcome of a request in a committed transaction.
enum Outcome {
    Reply(MarkedReply),
    /// The journal has no head, and the store may have lost it. Contains the incarnation in which a new head would count
    /// as recovered, and the answer to send if the journal is not new.
    Doubtful(u64, MarkedReply),
    /// The journal's rows are unreadable.
    Unreadable,
    /// The request was not executed, because the head is not the assumed one.
    Deferred,
}

/// How a batch is executed.
enum Plan {
    /// With one statement, on assumed heads; contains the reply to each request.
    Extend(BTreeMap<JournalId, Assumed>, Vec<Option<Reply>>),
    ReadHeads,
}

#[derive(Debug, thiserror::Error)]
enum Failure {
    #[error("not done: {0}")]
    NotDone(String),
    #[error("outcome unknown: {0}")]
    Unknown(String),
}

impl From<tokio_postgres::Error> for Failure {
    fn from(error: tokio_postgres::Error) -> Self {
        let why = crate::journal::describe(&error);
        if surely_rolled_back(&error) { Self::NotDone(why) } else { Self::Unknown(why) }
    }
}

impl Lane {
    pub fn new(deps: Deps, own: mpsc::WeakSender<PendingRequest>) -> Self {
        Self { deps, own, connection: None }
    }

    pub async fn run(mut self, mut receiver: mpsc::Receiver<PendingRequest>) {
        let (mut arrived, mut queue) = (Vec::with_capacity(MAX_BATCH), VecDeque::new());
        loop {
            if queue.is_empty() && receiver.recv_many(&mut arrived, MAX_BATCH).await == 0 {
                return;
            }
            queue.extend(arrived.drain(..));
            // Lets the tasks that can run add their requests.
            tokio::task::yield_now().await;
            while queue.len() < MAX_BATCH
                && let Ok(waiting) = receiver.try_recv()
            {
                queue.push_back(waiting);
            }
            let batch = next_batch(&mut queue);
            self.execute_all(batch).await;
        }
    }

    async fn execute_all(&mut self, mut batch: Vec<PendingRequest>) {
        let works = batch.iter().map(|waiting| (waiting.journal, &waiting.work));
        let (assumed, replies) = batch::assume(works, |journal| self.deps.standings.standing(journal));
        if !assumed.is_empty() {
            batch = self.transact(batch, Plan::Extend(assumed, replies)).await;
        }
        if !batch.is_empty() {
            batch = self.transact(batch, Plan::ReadHeads).await;
        }
        // If requests are left, Postgres rejected the transaction, most likely because of one journal's rows. Retries each
        // journal alone, so that the others succeed.
        let mut journals: Vec<(JournalId, Vec<PendingRequest>)> = Vec::new();
        for waiting in batch {
            match journals.iter_mut().find(|(journal, _)| *journal == waiting.journal) {
                Some((_, of_journal)) => of_journal.push(waiting),
                None => journals.push((waiting.journal, vec![waiting])),
            }
        }
        if journals.len() > 1 {
            for (_, of_journal) in journals {
                self.transact(of_journal, Plan::ReadHeads).await;
            }
        }
    }

    /// Executes and answers a batch. Returns the requests that were certainly not executed.
    async fn transact(&mut self, batch: Vec<PendingRequest>, plan: Plan) -> Vec<PendingRequest> {
        let timer = self.deps.metrics.transaction_seconds.start_timer();
        let attempt = async {
            let connection = self.connect().await.map_err(|error| Failure::NotDone(format!("{error:#}")))?;
            match plan {
                Plan::Extend(assumed, replies) => self.extend(&connection, &batch, &assumed, replies).await,
                Plan::ReadHeads => self.read_and_write(&connection, &batch).await,
            }
        };
        let done = tokio::time::timeout(DEADLINE, attempt).await;
        timer.observe_duration();
        let done = done.unwrap_or_else(|_| Err(Failure::Unknown("no answer in time".into())));
        match done {
            Ok(marked) => {
                let (requests, mut deferred) = (batch.len(), Vec::new());
                for (waiting, outcome) in batch.into_iter().zip(marked) {
                    match outcome {
                        Outcome::Reply(marked) => send_reply(&self.deps, waiting, marked),
                        Outcome::Doubtful(incarnation, marked) => {
                            let (deps, own) = (self.deps.clone(), self.own.clone());
                            tokio::spawn(retry_if_new(deps, own, waiting, incarnation, marked));
                        }
                        Outcome::Unreadable => {}
                        Outcome::Deferred => deferred.push(waiting),
                    }
                }
                self.deps.metrics.transactions("done");
                self.deps.metrics.transaction_requests.observe((requests - deferred.len()) as f64);
                deferred
            }
            Err(failure) => {
                tracing::warn!(%failure, requests = batch.len(), "replicas cannot answer requests");
                // The transaction may still be open, so the connection is not used again.
                self.connection = None;
                if matches!(failure, Failure::NotDone(_)) {
                    self.deps.metrics.transactions("failed");
                    return batch;
                }
                self.deps.metrics.transactions("unknown");
                Vec::new()
            }
        }
    }

    /// Returns the outcomes in the order of the requests.
    async fn extend(
        &self,
        connection: &Connection,
        batch: &[PendingRequest],
        assumed: &BTreeMap<JournalId, Assumed>,
        replies: Vec<Option<Reply>>,
    ) -> Result<Vec<Outcome>, Failure> {
        let extensions: Vec<Extension<'_>> =
            assumed.iter().map(|(journal, of)| of.extension(*journal)).collect();
        let (won, mark) = connection.extend(&extensions).await?;
        self.committed(mark, won.iter().copied())?;
        let outcome = |(reply, waiting): (Option<Reply>, &PendingRequest)| match reply {
            Some(reply) if won.contains(&waiting.journal) => Outcome::Reply(MarkedReply { reply, mark }),
            _ => Outcome::Deferred,
        };
        Ok(replies.into_iter().zip(batch).map(outcome).collect())
    }

    /// Records a commit. Fails if its answers must not be sent.
    fn committed(&self, mark: StoreMark, changed: impl Iterator<Item = JournalId>) -> Result<(), Failure> {
        self.deps.guard.record_position(mark);
        self.deps.commits.notify(changed);
        match self.deps.guard.lost() {
            Some(_) => Err(Failure::Unknown("the store went back in time".into())),
            None => Ok(()),
        }
    }

    /// Executes one transaction. Returns the outcomes in the order of the requests.
    async fn read_and_write(
        &self,
        connection: &Connection,
        batch: &[PendingRequest],
    ) -> Result<Vec<Outcome>, Failure> {
        let ranges = batch::ranges(batch.iter().map(|waiting| (waiting.journal, &waiting.work)));
        // Read before the rows. If the replica is restored in between, its head has a newer incarnation than the
        // standing, and the request is answered with `Unable::Recovering`.
        let standings: HashMap<JournalId, Standing> =
            ranges.iter().map(|(journal, ..)| (*journal, self.deps.standings.standing(*journal))).collect();
        let mut found = connection.begin(&ranges).await?;
        let missing =
            ranges.iter().map(|(journal, ..)| *journal).filter(|journal| !found.heads.contains_key(journal));
        let missing: Vec<JournalId> = missing.collect();
        let (creatable, doubtful) = creatable(&missing, &standings, batch);
        if !creatable.is_empty() {
            found = connection.create(&creatable, &ranges).await?;
        }
        let mut journals = batch::working(found, &standings);
        let mut replies = Vec::with_capacity(batch.len());
        for waiting in batch {
            replies
                .push(journals.get_mut(&waiting.journal).map(|journal| journal.handle(waiting.work.clone())));
        }
        let changes: Vec<Change<'_>> =
            journals.iter().filter_map(|(journal, of)| of.change(*journal)).collect();
        let mark = connection.finish(&changes).await?;
        self.committed(mark, changes.iter().map(|change| change.journal))?;
        let outcome = |(reply, waiting): (Option<Reply>, &PendingRequest)| match (
            reply,
            doubtful.get(&waiting.journal),
        ) {
            (Some(reply), Some(incarnation)) => Outcome::Doubtful(*incarnation, MarkedReply { reply, mark }),
            (Some(reply), None) => Outcome::Reply(MarkedReply { reply, mark }),
            (None, _) => Outcome::Unreadable,
        };
        Ok(replies.into_iter().zip(batch).map(outcome).collect())
    }

    async fn connect(&mut self) -> anyhow::Result<Connection> {
        if let Some(connection) = self.connection.as_ref().filter(|c| !c.is_closed()) {
            return Ok(connection.clone());
        }
        let connection = Connection::open(&self.deps.pool).await?;
        self.connection = Some(connection.clone());
        Ok(connection)
    }
}

/// Divides the missing heads into those to create, and those that the store may have lost, each with its incarnation.
/// A store that has lost entries may have lost a head too, unless the journal is newer than the loss.
fn creatable(
    missing: &[JournalId],
    standings: &HashMap<JournalId, Standing>,
    batch: &[PendingRequest],
) -> (Vec<(JournalId, u64)>, HashMap<JournalId, u64>) {
    let (mut creatable, mut doubtful) = (Vec::new(), HashMap::new());
    for journal in missing {
        let Some(standing) = standings.get(journal).filter(|standing| standing.member) else { continue };
        let mut of_journal = batch.iter().filter(|waiting| waiting.journal == *journal);
        let restores = of_journal.any(|waiting| matches!(waiting.work, Work::Restore(_)));
        if restores || standing.incarnation == 0 {
            // Incarnation 0 is right for a head that is about to be restored, too: it has not recovered yet.
            creatable.push((*journal, 0));
        } else {
            doubtful.insert(*journal, standing.incarnation);
        }
    }
    (creatable, doubtful)
}

fn send_reply(deps: &Deps, waiting: PendingRequest, marked: MarkedReply) {
    deps.metrics.answered(&marked.reply.answer);
    if marked.reply.answer == Answer::Unable(Unable::Recovering) {
        deps.wanted.add(waiting.journal);
    }
    // The sender of the request may have stopped waiting.
    let _ = waiting.answer.send(marked);
}

/// Handles a request for a journal without a head. If the journal is newer than the store's loss, creates the head and queues
/// the request again; otherwise answers with `marked`.
async fn retry_if_new(
    deps: Deps,
    own: mpsc::WeakSender<PendingRequest>,
    waiting: PendingRequest,
    incarnation: u64,
    marked: MarkedReply,
) {
    let journal = waiting.journal;
    let made = async {
        let is_new = deps.standings.is_new(journal).await?;
        if is_new {
            JournalStore::new(deps.pool.clone()).create(journal, incarnation).await?;
        }
        anyhow::Ok(is_new)
    };
    match (made.await, own.upgrade()) {
        (Ok(true), Some(lane)) => {
            let _ = lane.send(waiting).await;
        }
        (Ok(false), _) => send_reply(&deps, waiting, marked),
        (Ok(true), None) => {}
        (Err(error), _) => {
            tracing::warn!(show = %journal, error = %format!("{error:#}"), "cannot determine whether the show is new");
        }
    }
}

/// Takes requests from the front of the queue, up to the limits of one transaction.
fn next_batch(queue: &mut VecDeque<PendingRequest>) -> Vec<PendingRequest> {
    let (mut batch, mut bytes) = (Vec::new(), 0);
    while batch.len() < MAX_BATCH
        && let Some(next) = queue.front()
    {
        bytes += next.work.weight();
        if bytes > MAX_BYTES && !batch.is_empty() {
            break;
        }
        batch.extend(queue.pop_front());
    }
    batch
}
