//! What the state of every kind of journal can do: decide commands, fold events, and list its pending work.

use std::borrow::Borrow;

use jiff::Timestamp;
use types::JournalId;

use super::keys::{Keys, UsedKey};
use crate::journal::snapshot::packed;
use crate::work::Job;
use crate::{CommandRecord, CommandRequest, Context, Decision, Event, Key, Refusal, Verdict};

/// The fold does not check the rules again. Only an impossible journal is an error: one that does not begin with its
/// opening, or that refers to ids which it never created.
pub type Folded<T = ()> = Result<T, String>;

/// The part of a state that every journal has.
#[derive(Clone, Debug, PartialEq)]
pub struct Head {
    /// The number of the last entry folded.
    pub seq: u64,
    /// The time of the last entry. Later entries never have an earlier time.
    pub last_at: Timestamp,
    pub(crate) keys: Keys,
}

impl Head {
    pub fn new(at: Timestamp) -> Self {
        Self { seq: 0, last_at: at, keys: Keys::default() }
    }

    /// Whether the same request was executed under this idempotency key.
    pub fn has_executed(&self, key: Key) -> bool {
        self.keys.get(&key.id).is_some_and(|used| used.key == key)
    }

    /// Whether this is the event from which [`Aggregate::open`] has just made the state.
    pub fn is_opening(&self, event: &Event, record: &CommandRecord) -> bool {
        self.seq == 0 && std::ptr::eq(event, &record.events[0])
    }

    /// Decides by `rule`, unless the request repeats an earlier one. Refuses events that `version` does not allow.
    pub fn decide<C>(
        &self,
        request: &CommandRequest<C>,
        now: Timestamp,
        version: u32,
        rule: impl FnOnce(&C, Context) -> Verdict,
    ) -> Decision {
        if let Some(key) = &request.key
            && let Some(used) = self.keys.get(&key.id)
            && used.until() > now
        {
            return if used.key.body == key.body {
                Decision::Repeat { seq: used.seq.into(), index: used.index }
            } else {
                Decision::Refuse(Refusal::KeyReused)
            };
        }
        match rule(&request.command, Context { by: request.by, now, version }) {
            Ok(events) if events.is_empty() => Decision::Already,
            Ok(events) => Decision::Do(events).within_version(version),
            Err(refusal) => Decision::Refuse(refusal),
        }
    }
}

/// The state of a kind of journal.
pub trait Aggregate: Sized {
    type Id: Copy + Into<JournalId>;
    type Command;

    /// The empty state, if this event opens such a journal. Its whole record is applied afterwards.
    fn open(first: &Event, at: Timestamp) -> Option<Self>;
    fn id(&self) -> Self::Id;
    fn head(&self) -> &Head;
    fn head_mut(&mut self) -> &mut Head;
    fn decide(&self, command: &Self::Command, cx: Context) -> Verdict;
    /// Folds a record of entry `seq` into everything but the head.
    fn apply_events(&mut self, seq: u32, record: &CommandRecord) -> Folded;
    /// All open work, each job with the time from which the reconciler runs it.
    fn pending(&self) -> impl Iterator<Item = (Timestamp, Job)>;

    fn decide_request(
        &self,
        request: &CommandRequest<Self::Command>,
        now: Timestamp,
        version: u32,
    ) -> Decision {
        self.head().decide(request, now, version, |command, cx| self.decide(command, cx))
    }

    /// Folds one entry. `None` is the state before the opening, which only the entries of leaders precede.
    fn fold(mut state: Option<Self>, seq: u64, records: &[CommandRecord]) -> Folded<Option<Self>> {
        for (index, record) in records.iter().enumerate() {
            state = state.or_else(|| Self::open(record.events.first()?, record.at));
            match (&mut state, record.events.as_slice()) {
                (Some(state), _) => state.apply_record(seq, index, record)?,
                (None, [Event::Led { .. }]) => {}
                (None, _) => return Err(format!("entry {seq}: an event before the journal's opening")),
            }
        }
        Ok(state)
    }

    /// Folds one entry into an existing state.
    fn apply<R: Borrow<CommandRecord>>(&mut self, seq: u64, records: &[R]) -> Folded {
        (0..).zip(records).try_for_each(|(index, record)| self.apply_record(seq, index, record.borrow()))
    }

    /// Folds the record with this index within entry `seq`.
    fn apply_record(&mut self, seq: u64, index: usize, record: &CommandRecord) -> Folded {
        let entry = u32::try_from(seq).map_err(|_| "a journal has too many entries")?;
        let index = u32::try_from(index).map_err(|_| "an entry has too many records")?;
        self.apply_events(entry, record).map_err(|why| format!("entry {seq}: {why}"))?;
        let head = self.head_mut();
        if let Some(key) = record.key {
            head.keys.remember(UsedKey::new(key, entry, index, record.at));
        }
        head.keys.forget(record.at);
        (head.seq, head.last_at) = (seq, head.last_at.max(record.at));
        Ok(())
    }
}

packed!(struct Head { seq, last_at, keys });
