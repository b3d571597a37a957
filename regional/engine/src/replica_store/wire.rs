//! Converts between protobuf messages and the types of [`replication`].
//!
//! Invariant: a decoded message has only values that fit into the tables. An invalid message is rejected as a whole,
//! and never repaired.

use bytes::Bytes;
use common::version::{NEWEST, OLDEST};
use common::{JournalId, RegionName};
use jiff::Timestamp;
use replication::{Ballot, Unable};
use uuid::Uuid;

use super::{Answer, Append, Entry, Head, Mark, Payload, Reply, Request, proto};
use crate::journal::{End, Hash};
use crate::session::guard::StoreMark;

/// Receivers reject longer messages. Senders stay below [`MESSAGE_BYTES_AIM`] unless a single entry is longer.
pub const MESSAGE_BYTES_MAX: usize = 32 << 20;
pub const MESSAGE_BYTES_AIM: usize = 4 << 20;

/// The maximum number of requests or answers in one message.
pub const MESSAGE_PARTS_MAX: usize = 1_024;

/// A received message is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct BadMessage(&'static str);

/// A reported position of a region's store, with the store's incarnation in the registry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReportedPosition {
    pub incarnation: u64,
    pub mark: StoreMark,
}

/// The first message of a stream, in both directions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hello {
    pub from: RegionName,
    pub to: RegionName,
    pub session: u64,
    /// The highest position of the receiver's store that the sender knows.
    pub known_position: Option<ReportedPosition>,
}

/// A request for one journal. An unreadable request still has the journal and the ballot, which the answer needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JournalRequest {
    pub journal: JournalId,
    pub ballot: Ballot,
    pub request: Result<Request, BadMessage>,
}

type Read<T> = Result<T, BadMessage>;

/// Rejects numbers above `i64::MAX`, because Postgres has no unsigned integers. [`Ballot::ARCHIVED`] uses `i64::MAX`
/// itself.
fn number(number: u64) -> Read<u64> {
    i64::try_from(number).map(|_| number).map_err(|_| BadMessage("a number is out of range"))
}

fn present<T>(part: Option<T>) -> Read<T> {
    part.ok_or(BadMessage("a part is missing"))
}

fn journal_id(bytes: &[u8]) -> Read<JournalId> {
    let id = Uuid::from_slice(bytes).map_err(|_| BadMessage("a show's id has 16 bytes"))?;
    Ok(JournalId(id))
}

fn hash(bytes: &[u8]) -> Read<Hash> {
    Hash::from_slice(bytes).ok_or(BadMessage("a hash has 32 bytes"))
}

impl TryFrom<proto::Ballot> for Ballot {
    type Error = BadMessage;

    fn try_from(ballot: proto::Ballot) -> Read<Self> {
        let proto::Ballot { epoch, session, attempt } = ballot;
        Ok(Self { epoch: number(epoch)?, session: number(session)?, attempt: number(attempt)? })
    }
}

impl From<Ballot> for proto::Ballot {
    fn from(Ballot { epoch, session, attempt }: Ballot) -> Self {
        Self { epoch, session, attempt }
    }
}

impl From<proto::StoreMark> for ReportedPosition {
    fn from(proto::StoreMark { system, timeline, flushed, incarnation }: proto::StoreMark) -> Self {
        Self { incarnation, mark: StoreMark { system, timeline, flushed } }
    }
}

impl From<ReportedPosition> for proto::StoreMark {
    fn from(
        ReportedPosition { incarnation, mark: StoreMark { system, timeline, flushed } }: ReportedPosition,
    ) -> Self {
        Self { system, timeline, flushed, incarnation }
    }
}

/// Whether the sender and this program support a common version.
pub fn shares_version(hello: &proto::Hello) -> bool {
    hello.version <= NEWEST && hello.newest_version.max(hello.version) >= OLDEST
}

impl TryFrom<proto::Hello> for Hello {
    type Error = BadMessage;

    fn try_from(hello: proto::Hello) -> Read<Self> {
        if !shares_version(&hello) {
            return Err(BadMessage("the version of the messages is not supported"));
        }
        let region = |name: &str| name.parse().map_err(|_| BadMessage("a region's name is invalid"));
        Ok(Self {
            from: region(&hello.from)?,
            to: region(&hello.to)?,
            session: number(hello.session)?,
            known_position: hello.known_position.map(Into::into),
        })
    }
}

impl From<Hello> for proto::Hello {
    fn from(Hello { from, to, session, known_position }: Hello) -> Self {
        let [from, to] = [from, to].map(|region| region.to_string());
        Self {
            version: OLDEST,
            newest_version: NEWEST,
            from,
            to,
            session,
            known_position: known_position.map(Into::into),
        }
    }
}

impl TryFrom<proto::Mark> for Mark {
    type Error = BadMessage;

    fn try_from(mark: proto::Mark) -> Read<Self> {
        let (seq, digest) = (number(mark.seq)?, hash(&mark.hash)?);
        let ballot = mark.ballot.unwrap_or_default().try_into()?;
        if (seq == 0) != (digest == Hash::default()) || (seq == 0 && ballot != Ballot::default()) {
            return Err(BadMessage("a mark contradicts itself"));
        }
        Ok(Self { seq, ballot, digest })
    }
}

impl From<Mark> for proto::Mark {
    fn from(Mark { seq, ballot, digest }: Mark) -> Self {
        Self { seq, ballot: Some(ballot.into()), hash: Bytes::copy_from_slice(digest.as_slice()) }
    }
}

/// Decodes the entries after `before`. The replica checks by their hashes whether they really follow it.
fn entries(journal: JournalId, before: &Mark, entries: Vec<proto::Entry>) -> Read<Vec<Entry>> {
    let read = |(seq, entry): (u64, proto::Entry)| {
        let at = Timestamp::from_microsecond(entry.at_micros);
        let format = i16::try_from(entry.format).unwrap_or_default();
        // A replica must fall behind rather than store entries that it cannot read (R10).
        if !(1..=domain::FORMAT).contains(&format) {
            return Err(BadMessage("the format of an entry is not supported"));
        }
        Ok(Entry {
            seq: number(seq)?,
            ballot: present(entry.ballot)?.try_into()?,
            digest: hash(&entry.hash)?,
            payload: Payload {
                journal,
                at: at.map_err(|_| BadMessage("a time is out of range"))?,
                format,
                events: entry.events,
            },
        })
    };
    (before.seq + 1..).zip(entries).map(read).collect()
}

impl From<Entry> for proto::Entry {
    fn from(entry: Entry) -> Self {
        Self {
            ballot: Some(entry.ballot.into()),
            hash: Bytes::copy_from_slice(entry.digest.as_slice()),
            at_micros: entry.payload.at.as_microsecond(),
            format: u32::from(entry.payload.format.unsigned_abs()),
            events: entry.payload.events,
        }
    }
}

fn written(entries: Vec<Entry>) -> Vec<proto::Entry> {
    entries.into_iter().map(Into::into).collect()
}

impl TryFrom<proto::Head> for Head {
    type Error = BadMessage;

    fn try_from(head: proto::Head) -> Read<Self> {
        Ok(Self {
            incarnation: number(head.incarnation)?,
            promised: present(head.promised)?.try_into()?,
            last: present(head.last)?.try_into()?,
            committed: number(head.committed)?,
        })
    }
}

impl From<Head> for proto::Head {
    fn from(Head { incarnation, promised, last, committed }: Head) -> Self {
        Self { incarnation, promised: Some(promised.into()), last: Some(last.into()), committed }
    }
}

impl TryFrom<proto::Request> for JournalRequest {
    type Error = BadMessage;

    /// Fails only if the request cannot even be answered.
    fn try_from(message: proto::Request) -> Read<Self> {
        let journal = journal_id(&message.show_id)?;
        let ballot: Ballot = present(message.ballot)?.try_into()?;
        // This ballot marks archived journals, so no leader may use it.
        if ballot >= Ballot::ARCHIVED {
            return Err(BadMessage("the ballot is reserved"));
        }
        Ok(Self { journal, ballot, request: request(journal, ballot, message.kind) })
    }
}

fn request(journal: JournalId, ballot: Ballot, kind: Option<proto::request::Kind>) -> Read<Request> {
    use proto::request::Kind;
    Ok(match present(kind)? {
        Kind::Prepare(_) => Request::Prepare { ballot },
        Kind::Append(message) => Request::Append(append(journal, ballot, message)?),
        Kind::Extend(message) => Request::Extend(append(journal, ballot, message)?),
        Kind::Fetch(fetch) => Request::Fetch { ballot, after: number(fetch.after)? },
        Kind::Report(_) => Request::Report { ballot },
    })
}

fn append(journal: JournalId, ballot: Ballot, message: proto::Append) -> Read<Append> {
    let prev: Mark = present(message.prev)?.try_into()?;
    let entries = entries(journal, &prev, message.entries)?;
    let (committed, sent) = (number(message.committed)?, message.sent);
    Ok(Append { ballot, prev, entries, committed, sent })
}

/// Encodes a request.
pub fn journal_request(journal: JournalId, request: Request) -> proto::Request {
    use proto::request::Kind;
    let append = |append: Append| proto::Append {
        prev: Some(append.prev.into()),
        entries: written(append.entries),
        committed: append.committed,
        sent: append.sent,
    };
    let (ballot, kind) = match request {
        Request::Prepare { ballot } => (ballot, Kind::Prepare(proto::Prepare {})),
        Request::Append(message) => (message.ballot, Kind::Append(append(message))),
        Request::Extend(message) => (message.ballot, Kind::Extend(append(message))),
        Request::Fetch { ballot, after } => (ballot, Kind::Fetch(proto::Fetch { after })),
        Request::Report { ballot } => (ballot, Kind::Report(proto::Report {})),
    };
    proto::Request { show_id: id_bytes(journal), ballot: Some(ballot.into()), kind: Some(kind) }
}

/// Encodes an answer.
pub fn answered(journal: JournalId, reply: Reply) -> proto::Answer {
    use proto::answer::Kind;
    let kind = match reply.answer {
        Answer::Promise { head } => Kind::Promise(head.into()),
        Answer::Appended { upto, sent } => Kind::Appended(proto::Appended { upto, sent }),
        Answer::Mismatch { last, committed, sent } => {
            Kind::Mismatch(proto::Mismatch { last: Some(last.into()), committed, sent })
        }
        Answer::Refused { promised } => Kind::Refused(promised.into()),
        Answer::Entries { promised, before, entries } => Kind::Entries(proto::Entries {
            promised: Some(promised.into()),
            before: Some(before.into()),
            entries: written(entries),
        }),
        Answer::Reported { head } => Kind::Reported(head.into()),
        Answer::Unable(why) => Kind::Unable(proto::Unable::from(why).into()),
    };
    let (show_id, ballot) = (id_bytes(journal), Some(reply.ballot.into()));
    proto::Answer { show_id, ballot, incarnation: reply.incarnation, kind: Some(kind) }
}

/// Decodes an answer and the id of its journal.
pub fn reply(message: proto::Answer) -> Result<(JournalId, Reply), BadMessage> {
    use proto::answer::Kind;
    let journal = journal_id(&message.show_id)?;
    let answer = match present(message.kind)? {
        Kind::Promise(head) => Answer::Promise { head: head.try_into()? },
        Kind::Appended(appended) => Answer::Appended { upto: number(appended.upto)?, sent: appended.sent },
        Kind::Mismatch(mismatch) => Answer::Mismatch {
            last: present(mismatch.last)?.try_into()?,
            committed: number(mismatch.committed)?,
            sent: mismatch.sent,
        },
        Kind::Refused(promised) => Answer::Refused { promised: promised.try_into()? },
        Kind::Entries(found) => {
            let before: Mark = present(found.before)?.try_into()?;
            let entries = entries(journal, &before, found.entries)?;
            Answer::Entries { promised: present(found.promised)?.try_into()?, before, entries }
        }
        Kind::Reported(head) => Answer::Reported { head: head.try_into()? },
        Kind::Unable(why) => {
            let why = proto::Unable::try_from(why)
                .map_err(|_| BadMessage("the kind of answer is not supported"))?;
            Answer::Unable(why.try_into()?)
        }
    };
    let (incarnation, ballot) = (number(message.incarnation)?, present(message.ballot)?.try_into()?);
    Ok((journal, Reply { incarnation, ballot, answer }))
}

impl From<Unable> for proto::Unable {
    fn from(why: Unable) -> Self {
        match why {
            Unable::NotReplica => Self::NotReplica,
            Unable::Recovering => Self::Recovering,
            Unable::Malformed => Self::Malformed,
            Unable::Contradiction => Self::Contradiction,
            Unable::Unknown => Self::Unknown,
        }
    }
}

impl TryFrom<proto::Unable> for Unable {
    type Error = BadMessage;

    fn try_from(why: proto::Unable) -> Read<Self> {
        Ok(match why {
            proto::Unable::Unspecified => return Err(BadMessage("a part is missing")),
            proto::Unable::NotReplica => Self::NotReplica,
            proto::Unable::Recovering => Self::Recovering,
            proto::Unable::Malformed => Self::Malformed,
            proto::Unable::Contradiction => Self::Contradiction,
            proto::Unable::Unknown => Self::Unknown,
        })
    }
}

fn id_bytes(journal: JournalId) -> Bytes {
    Bytes::copy_from_slice(journal.0.as_bytes())
}

impl From<End> for proto::HeldHead {
    fn from(end: End) -> Self {
        let show_id = Bytes::copy_from_slice(end.journal.0.as_bytes());
        Self { show_id, seq: end.seq, hash: end.hash.into(), committed: end.committed, led: end.led }
    }
}

impl TryFrom<proto::HeldHead> for End {
    type Error = BadMessage;

    fn try_from(head: proto::HeldHead) -> Read<Self> {
        let journal = Uuid::from_slice(&head.show_id).map_err(|_| BadMessage("a show's id has 16 bytes"))?;
        Ok(Self {
            journal: JournalId(journal),
            seq: number(head.seq)?,
            hash: head.hash.to_vec(),
            committed: number(head.committed)?,
            led: head.led,
        })
    }
}
