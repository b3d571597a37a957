//! A lane: a task that executes the waiting requests of many shows in one transaction.

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use common::ShowId;
use replication::Unable;
use replication::replica::Standing;
use tokio::sync::{OwnedSemaphorePermit, mpsc, oneshot};

use super::batch;
use super::{Deps, MarkedReply, Work};
use crate::journal::statements::{Change, Connection};
use crate::journal::{Journal, surely_rolled_back};
use crate::replica_store::{Answer, Reply};

/// The limits of one transaction: the number of requests, and the bytes of their entries.
const MAX_BATCH: usize = 512;
const MAX_BYTES: usize = 8 << 20;

/// The timeout of a transaction, after which its outcome is unknown.
const DEADLINE: Duration = Duration::from_secs(5);

/// A queued request.
pub struct PendingRequest {
    pub show: ShowId,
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
    /// The show has no head, and the store may have lost it. Contains the incarnation in which a new head would count
    /// as recovered, and the answer to send if the show is not new.
    Doubtful(u64, MarkedReply),
    /// The show's rows are unreadable.
    Unreadable,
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
            while queue.len() < MAX_BATCH
                && let Ok(waiting) = receiver.try_recv()
            {
                queue.push_back(waiting);
            }
            let batch = next_batch(&mut queue);
            self.execute_all(batch).await;
        }
    }

    async fn execute_all(&mut self, batch: Vec<PendingRequest>) {
        let Err(failed) = self.transact(batch).await else { return };
        let Some(batch) = failed else { return };
        // Postgres rejected the transaction, most likely because of one show's rows. Retries each show alone, so that
        // the others succeed.
        let mut shows: Vec<(ShowId, Vec<PendingRequest>)> = Vec::new();
        for waiting in batch {
            match shows.iter_mut().find(|(show, _)| *show == waiting.show) {
                Some((_, of_show)) => of_show.push(waiting),
                None => shows.push((waiting.show, vec![waiting])),
            }
        }
        if shows.len() > 1 {
            for (_, of_show) in shows {
                let _ = self.transact(of_show).await;
            }
        }
    }

    /// Executes and answers a batch. The error contains the batch if the transaction certainly did not commit.
    async fn transact(&mut self, batch: Vec<PendingRequest>) -> Result<(), Option<Vec<PendingRequest>>> {
        let timer = self.deps.metrics.transaction_seconds.start_timer();
        let done = tokio::time::timeout(DEADLINE, self.attempt(&batch)).await;
        timer.observe_duration();
        let done = done.unwrap_or_else(|_| Err(Failure::Unknown("no answer in time".into())));
        match done {
            Ok(marked) => {
                self.deps.metrics.transactions("done");
                self.deps.metrics.transaction_requests.observe(batch.len() as f64);
                for (waiting, outcome) in batch.into_iter().zip(marked) {
                    match outcome {
                        Outcome::Reply(marked) => send_reply(&self.deps, waiting, marked),
                        Outcome::Doubtful(incarnation, marked) => {
                            let (deps, own) = (self.deps.clone(), self.own.clone());
                            tokio::spawn(retry_if_new(deps, own, waiting, incarnation, marked));
                        }
                        Outcome::Unreadable => {}
                    }
                }
                Ok(())
            }
            Err(failure) => {
                tracing::warn!(%failure, requests = batch.len(), "replicas cannot answer requests");
                // The transaction may still be open, so the connection is not used again.
                self.connection = None;
                if matches!(failure, Failure::NotDone(_)) {
                    self.deps.metrics.transactions("failed");
                    return Err(Some(batch));
                }
                self.deps.metrics.transactions("unknown");
                Err(None)
            }
        }
    }

    /// Executes one transaction. Returns the outcomes in the order of the requests.
    async fn attempt(&mut self, batch: &[PendingRequest]) -> Result<Vec<Outcome>, Failure> {
        let not_done = |error: anyhow::Error| Failure::NotDone(format!("{error:#}"));
        let connection = self.connect().await.map_err(not_done)?;
        let ranges = batch::ranges(batch.iter().map(|waiting| (waiting.show, &waiting.work)));
        // Read before the rows. If the replica is restored in between, its head has a newer incarnation than the
        // standing, and the request is answered with `Unable::Recovering`.
        let standings: HashMap<ShowId, Standing> =
            ranges.iter().map(|(show, ..)| (*show, self.deps.standings.standing(*show))).collect();
        let mut found = connection.begin(&ranges).await?;
        let missing = ranges.iter().map(|(show, ..)| *show).filter(|show| !found.heads.contains_key(show));
        let missing: Vec<ShowId> = missing.collect();
        let (creatable, doubtful) = creatable(&missing, &standings, batch);
        if !creatable.is_empty() {
            found = connection.create(&creatable, &ranges).await?;
        }
        let mut shows = batch::working(found, &standings);
        let mut replies = Vec::with_capacity(batch.len());
        for waiting in batch {
            replies.push(shows.get_mut(&waiting.show).map(|show| show.handle(waiting.work.clone())));
        }
        let changes: Vec<Change<'_>> = shows.iter().filter_map(|(show, of)| of.change(*show)).collect();
        let mark = connection.finish(&changes).await?;
        self.deps.guard.record_position(mark);
        self.deps.commits.notify(changes.iter().map(|change| change.show));
        if self.deps.guard.lost().is_some() {
            return Err(Failure::Unknown("the store went back in time".into()));
        }
        let outcome =
            |(reply, waiting): (Option<Reply>, &PendingRequest)| match (reply, doubtful.get(&waiting.show)) {
                (Some(reply), Some(incarnation)) => {
                    Outcome::Doubtful(*incarnation, MarkedReply { reply, mark })
                }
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
/// A store that has lost entries may have lost a head too, unless the show is newer than the loss.
fn creatable(
    missing: &[ShowId],
    standings: &HashMap<ShowId, Standing>,
    batch: &[PendingRequest],
) -> (Vec<(ShowId, u64)>, HashMap<ShowId, u64>) {
    let (mut creatable, mut doubtful) = (Vec::new(), HashMap::new());
    for show in missing {
        let Some(standing) = standings.get(show).filter(|standing| standing.member) else { continue };
        let mut of_show = batch.iter().filter(|waiting| waiting.show == *show);
        let restores = of_show.any(|waiting| matches!(waiting.work, Work::Restore(_)));
        if restores || standing.incarnation == 0 {
            // Incarnation 0 is right for a head that is about to be restored, too: it has not recovered yet.
            creatable.push((*show, 0));
        } else {
            doubtful.insert(*show, standing.incarnation);
        }
    }
    (creatable, doubtful)
}

fn send_reply(deps: &Deps, waiting: PendingRequest, marked: MarkedReply) {
    deps.metrics.answered(&marked.reply.answer);
    if marked.reply.answer == Answer::Unable(Unable::Recovering) {
        deps.wanted.add(waiting.show);
    }
    // The sender of the request may have stopped waiting.
    let _ = waiting.answer.send(marked);
}

/// Handles a request for a show without a head. If the show is newer than the store's loss, creates the head and queues
/// the request again; otherwise answers with `marked`.
async fn retry_if_new(
    deps: Deps,
    own: mpsc::WeakSender<PendingRequest>,
    waiting: PendingRequest,
    incarnation: u64,
    marked: MarkedReply,
) {
    let show = waiting.show;
    let made = async {
        let is_new = deps.standings.is_new(show).await?;
        if is_new {
            Journal::new(deps.pool.clone()).create(show, incarnation).await?;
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
            tracing::warn!(%show, error = %format!("{error:#}"), "cannot determine whether the show is new");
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
