//! Obtains the leadership of a journal: takes a ballot that was never used, collects the promises of a majority,
//! chooses the log among those that they report, and folds it. Then it appends the `Led` entry. When that
//! entry is committed, so are all entries before it.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use common::backoff::Backoff;
use common::{JournalId, RegionName};
use domain::{Aggregate, CommandRecord, Event, JournalState};
use raft::client::{JournalRecord, RegistryError};
use replication::{Ballot, Term, Why};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::leadership::{End, Leadership, LeadershipEvent};
use super::pending_state::PendingState;
use super::refusal_cache::RefusalCache;
use super::{Committed, LeaderError, Leaders, Link, MAILBOX, task};
use crate::halts::Halt;
use crate::journal::JournalError;
use crate::metrics::LeadReason;
use crate::replica_store::{Mark, Payload, Regional};

/// The shortest and the longest time limit for obtaining the leadership. It grows after attempts that timed out: a slow
/// platform may need longer for the messages of one attempt, and the next attempt would repeat them all.
pub(super) const PATIENCE: Duration = Duration::from_secs(4);
pub(super) const PATIENCE_MAX: Duration = Duration::from_secs(12);
/// The pauses before unanswered requests are repeated. At a constant rate, the attempts of many journals would keep a busy
/// region busy with requests that it is about to answer.
const REPEATS: Backoff = Backoff::new(Duration::from_millis(250), Duration::from_secs(1));
/// The pauses after refused attempts. They are random, so that two processes do not interrupt each other's attempts
/// repeatedly.
const ATTEMPTS: Backoff = Backoff::new(Duration::from_millis(10), Duration::from_millis(160)).jitter(1.0);
/// The timeout for reading the registry's record after a store has reported a later epoch.
const REGISTRY_TIMEOUT: Duration = Duration::from_secs(1);
/// The entries of a busy show that the projector of a replica may be behind. Each attempt may have to fold so many again.
const PROJECTOR_LAG_MAX: u64 = 20_000;

/// Why an attempt to lead failed.
enum AttemptError {
    /// A further attempt may succeed: a later ballot was promised, or the log had changed.
    Try(Why),
    /// Not enough regions responded before the deadline.
    TimedOut(&'static str),
    For(LeaderError),
}

impl From<LeaderError> for AttemptError {
    fn from(error: LeaderError) -> Self {
        Self::For(error)
    }
}

impl From<End> for AttemptError {
    fn from(end: End) -> Self {
        match end {
            End::Stopped(why) => Self::Try(why),
            // Another process took the leadership between the promise and the first entry.
            End::HeadMoved => Self::Try(Why::OwnStore),
            End::Failed(why) | End::NoStore(why) => Self::For(LeaderError::Unavailable(why)),
        }
    }
}

/// Obtains the leadership of `journal`. `first` is the group that creates the journal, if it is new.
pub(super) async fn lead(
    leaders: &Leaders,
    journal: JournalId,
    first: Option<CommandRecord>,
) -> Result<Ready, LeaderError> {
    let (begun, limit) = (Instant::now(), leaders.0.patience.current());
    let deadline = begun + limit;
    let mut pauses = ATTEMPTS.pauses();
    loop {
        let record = owner(leaders, journal).await?;
        let deps = &leaders.0.deps;
        if record.owner != deps.region {
            return Err(LeaderError::NotOwner { owner: record.owner, epoch: record.epoch });
        }
        let Some(session) = deps.session.no() else {
            return Err(LeaderError::Unavailable("the registry knows no session of this process".into()));
        };
        let ballot = Ballot { epoch: record.epoch, session, attempt: deps.attempts.next() };
        let epoch = record.epoch;
        match try_once(leaders, record, ballot, first.clone(), deadline, limit / 2).await {
            Ok(ready) => {
                leaders.0.patience.record_response(begun.elapsed());
                return Ok(ready);
            }
            Err(AttemptError::TimedOut(why)) => {
                leaders.0.patience.record_timeout(limit);
                return Err(LeaderError::Unavailable(why.into()));
            }
            Err(AttemptError::For(error)) => return Err(error),
            Err(AttemptError::Try(why)) => prepare_next_attempt(leaders, journal, epoch, &why).await?,
        }
        if Instant::now() >= deadline {
            return Err(LeaderError::Unavailable("the show's leader is changing".into()));
        }
        sleep(pauses.next_pause()).await;
    }
}

/// Obtains the information that the next attempt needs. Err: further attempts are useless.
async fn prepare_next_attempt(
    leaders: &Leaders,
    journal: JournalId,
    epoch: u64,
    why: &Why,
) -> Result<(), LeaderError> {
    let deps = &leaders.0.deps;
    match why {
        Why::Refused { promised: Ballot::ARCHIVED } => Err(LeaderError::Archived),
        Why::Refused { promised } if promised.epoch > epoch => {
            // The registry knows the later epoch; its update may not have arrived yet.
            if let Ok(Ok(Some(record))) = timeout(REGISTRY_TIMEOUT, deps.registry.get_journal(journal)).await
            {
                deps.view.note(record);
            }
            Ok(())
        }
        Why::Refused { promised } => {
            // Another process of this region may lead, or may have led before it died. The next attempt must
            // have a higher number.
            deps.attempts.raise_to(promised.attempt);
            Ok(())
        }
        Why::Contradiction => {
            Err(LeaderError::Broken(format!("{journal}: replicas' journals contradict each other")))
        }
        Why::OwnStore | Why::LogMoved | Why::Registry => Ok(()),
    }
}

async fn try_once(
    leaders: &Leaders,
    record: JournalRecord,
    ballot: Ballot,
    first: Option<CommandRecord>,
    deadline: Instant,
    time_to_commit: Duration,
) -> Result<Ready, AttemptError> {
    let (journal, deps) = (record.id, &leaders.0.deps);
    let term = term(leaders, record, ballot);
    let sole = term.replicas.len() == 1 && term.prior.is_empty();
    if sole && first.is_none() {
        // No other region could hold the journal, and a request for a promise would create an empty journal.
        let head = deps.store.head(journal).await.map_err(journal_error)?.ok_or(LeaderError::NoJournal)?;
        let must_recover = head.incarnation < deps.replicas.standing(journal).incarnation;
        if must_recover && head.promised != Ballot::ARCHIVED && deps.halts.has(Halt::StoreNotAccepted) {
            return Err(LeaderError::from(Halt::StoreNotAccepted).into());
        }
    }
    let mut leadership = Leadership::start(leaders, journal, term);
    let last = chosen(&mut leadership, deadline).await?;
    let before = replay(leaders, journal, &last).await.map_err(journal_error)?;
    // A long replay must not use up the time for the first entry.
    let deadline = deadline.max(Instant::now() + time_to_commit);
    let led = led_by(ballot, &last, first.is_some() && before.is_none());
    let now = task::now();
    let at = before.as_ref().map_or(now, |state| state.last_at().max(now));
    let events = vec![Event::Led { epoch: ballot.epoch, session: ballot.session, attempt: ballot.attempt }];
    let mut groups = vec![CommandRecord::new(at, events)];
    if before.is_none() {
        // A journal without its first event was created and never written, so only its creation may
        // continue it. The creation was requested before this leadership began, but a journal's times never
        // decrease.
        let first = first.ok_or(LeaderError::NoJournal)?;
        groups.push(CommandRecord { at: first.at.max(at), ..first });
    }
    let state = JournalState::fold(before, last.seq + 1, &groups).map_err(LeaderError::Broken)?;
    let state = state.ok_or_else(|| LeaderError::Broken(format!("{journal}: nothing to lead")))?;
    let events = leadership.begin(Payload::new(journal, at, &groups));
    committed(&mut leadership, events, state.seq(), deadline).await?;
    deps.metrics.record_led(led);
    Ok(Ready::new(leaders, leadership, state, groups))
}

/// The state after the chosen log.
async fn replay(
    leaders: &Leaders,
    journal: JournalId,
    last: &Mark,
) -> Result<Option<JournalState>, JournalError> {
    let cache = &leaders.0.replay_cache;
    let known = cache.take(journal);
    // The projector needs such a state for the effects of the former leader's last entries.
    let behind = known
        .as_ref()
        .filter(|(_, state)| (1..PROJECTOR_LAG_MAX).contains(&last.seq.saturating_sub(state.seq())));
    let is_kept = behind.is_some();
    if let Some((ballot, state)) = behind {
        cache.keep(journal, *ballot, state.clone());
    }
    let state = leaders.0.deps.store.state_at(journal, known, last.seq).await?;
    if !is_kept && let Some(state) = &state {
        cache.keep_if_long(journal, last.ballot, state);
    }
    Ok(state)
}

/// The term of an attempt: the registry's record, and the incarnations of the stores that count.
fn term(leaders: &Leaders, record: JournalRecord, ballot: Ballot) -> Term<Regional> {
    let deps = &leaders.0.deps;
    let regions = deps.view.regions();
    let replicas: BTreeSet<RegionName> = record.replicas.into_iter().collect();
    let prior: BTreeSet<RegionName> = record.prior.into_iter().collect();
    let incarnation = |name: &RegionName| {
        // A region whose record has not arrived yet is taken to have its first store.
        let known = regions.iter().find(|region| region.name == *name);
        (name.clone(), known.map_or(0, |region| region.incarnation))
    };
    let incarnations: BTreeMap<RegionName, u64> = replicas.union(&prior).map(incarnation).collect();
    Term { ballot, own: deps.region.clone(), replicas, prior, incarnations }
}

/// Waits until the local store holds the log that this attempt continues.
async fn chosen(leadership: &mut Leadership, deadline: Instant) -> Result<Mark, AttemptError> {
    let mut pauses = REPEATS.pauses();
    let mut repeat = (Instant::now() + pauses.next_pause()).min(deadline);
    loop {
        let Ok(events) = timeout_at(repeat, leadership.next()).await else {
            if Instant::now() >= deadline {
                return Err(AttemptError::TimedOut("no majority of the show's regions answers"));
            }
            leadership.repeat_requests();
            repeat = (Instant::now() + pauses.next_pause()).min(deadline);
            continue;
        };
        for event in events {
            match event {
                LeadershipEvent::Chosen(last) => return Ok(last),
                LeadershipEvent::Over(end) => return Err(end.into()),
                LeadershipEvent::Committed(_) => {}
            }
        }
    }
}

/// Waits until a majority holds entry `seq`.
async fn committed(
    leadership: &mut Leadership,
    events: Vec<LeadershipEvent>,
    seq: u64,
    deadline: Instant,
) -> Result<(), AttemptError> {
    let mut events = events;
    loop {
        for event in events {
            match event {
                LeadershipEvent::Committed(upto) if upto >= seq => return Ok(()),
                LeadershipEvent::Over(end) => return Err(end.into()),
                _ => {}
            }
        }
        events = match timeout_at(deadline, leadership.next()).await {
            Ok(events) => events,
            Err(_) => return Err(AttemptError::TimedOut("no majority stored the first entry")),
        };
    }
}

/// Why this process leads the journal, for the metrics.
fn led_by(ballot: Ballot, last: &Mark, is_new: bool) -> LeadReason {
    match last.ballot {
        _ if is_new => LeadReason::Created,
        before if before.epoch < ballot.epoch => LeadReason::Moved,
        before if before.session != ballot.session => LeadReason::Process,
        _ => LeadReason::Again,
    }
}

/// A leadership whose first entry is committed, and whose task does not run yet.
pub(super) struct Ready {
    pub link: Arc<Link>,
    task: task::Task,
    /// The groups of the first entry.
    groups: Vec<Arc<CommandRecord>>,
}

impl Ready {
    fn new(
        leaders: &Leaders,
        leadership: Leadership,
        state: JournalState,
        groups: Vec<CommandRecord>,
    ) -> Self {
        let deps = &leaders.0.deps;
        let ballot = leadership.term().ballot;
        let journal = state.id();
        let (sender, mailbox) = mpsc::channel(MAILBOX);
        let lease = leadership.lease();
        let committed = Committed::new(state, ballot.epoch, lease.clone(), deps);
        let own = sender.downgrade();
        let is_requested = Arc::default();
        let link = Arc::new(Link {
            journal,
            committed: committed.clone(),
            ballot,
            mailbox: sender,
            is_requested,
            lease,
        });
        let task = task::Task {
            leaders: leaders.clone(),
            journal,
            leadership,
            pending: PendingState::new(committed.clone()),
            in_flight: VecDeque::new(),
            committed,
            is_requested: link.is_requested.clone(),
            mailbox,
            own,
            refusals: RefusalCache::default(),
        };
        Self { link, task, groups: groups.into_iter().map(Arc::new).collect() }
    }

    /// Starts the journal's task.
    pub fn start(self) {
        let Self { link, task, groups } = self;
        let deps = &task.leaders.0.deps;
        deps.metrics.journals_active.inc();
        link.committed.announce(&groups, deps);
        tokio::spawn(task.run());
    }
}

/// The registry's record of a journal: from the local copy, otherwise requested from the registry.
async fn owner(leaders: &Leaders, journal: JournalId) -> Result<JournalRecord, LeaderError> {
    let deps = &leaders.0.deps;
    if let Some(record) = deps.view.journal(journal) {
        return Ok(record);
    }
    let unavailable = |error: RegistryError| LeaderError::Unavailable(error.to_string());
    if let Some(record) = deps.registry.get_journal(journal).await.map_err(unavailable)? {
        deps.view.note(record.clone());
        return Ok(record);
    }
    // A journal is registered before its first entry, so the registry has lost it.
    if deps.store.last(journal).await.map_err(journal_error)? > 0 {
        return Err(Halt::RegistryBehind.into());
    }
    // The journal may be in other regions.
    Err(if deps.halts.has(Halt::RegistryBehind) {
        Halt::RegistryBehind.into()
    } else {
        LeaderError::NoJournal
    })
}

pub(super) fn journal_error(error: JournalError) -> LeaderError {
    match error {
        JournalError::Unknown => LeaderError::NoJournal,
        JournalError::Archived => LeaderError::Archived,
        JournalError::Store(_) => LeaderError::Unavailable(error.to_string()),
        JournalError::Corrupt { .. } => LeaderError::Broken(error.to_string()),
    }
}
