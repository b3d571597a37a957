//! Messages survive a round trip through protobuf, and invalid messages are rejected.

use prost::Message;
use replication::Unable;

use super::*;
use crate::replica_store::wire::{self, Hello, JournalRequest, ReportedPosition};

fn journal() -> JournalId {
    common::JournalId::from(common::ShowId::new(&region("eu")))
}

fn some_requests(journal: JournalId) -> Vec<Request> {
    let (first, mark) = append(journal, ballot(1, 2, 3), Mark::default(), &["a", ""], 0);
    let (next, _) = append(journal, ballot(2, 1, 9), mark, &["b"], 2);
    vec![
        Request::Prepare { ballot: ballot(4, 5, 6) },
        Request::Append(first.clone()),
        Request::Extend(next.clone()),
        Request::Append(Append { entries: Vec::new(), ..next }),
        Request::Fetch { ballot: ballot(4, 5, 6), after: 17 },
        Request::Report { ballot: ballot(4, 0, 0) },
    ]
}

fn read(message: &proto::Request) -> Result<JournalRequest, wire::BadMessage> {
    proto::Request::decode(message.encode_to_vec().as_slice()).unwrap().try_into()
}

#[test]
fn requests_round_trip() {
    let journal = journal();
    for request in some_requests(journal) {
        let decoded = read(&wire::journal_request(journal, request.clone())).unwrap();
        assert_eq!((decoded.journal, decoded.request), (journal, Ok(request)));
    }
}

#[test]
fn responses_round_trip() {
    let journal = journal();
    let (message, last) = append(journal, ballot(1, 2, 3), Mark::default(), &["a", "b"], 0);
    let head = Head { incarnation: 3, promised: ballot(2, 2, 2), last: last.clone(), committed: 1 };
    let entries = message.entries;
    let mut answers = vec![
        Answer::Promise { head: head.clone() },
        Answer::Promise { head: Head::empty(0) },
        Answer::Appended { upto: 2, sent: u64::MAX },
        Answer::Mismatch { last: last.clone(), committed: 1, sent: 9 },
        Answer::Refused { promised: Ballot::ARCHIVED },
        Answer::Entries { promised: ballot(2, 2, 2), before: Mark::default(), entries },
        Answer::Entries { promised: ballot(2, 2, 2), before: last, entries: vec![] },
        Answer::Reported { head },
    ];
    use Unable::{Contradiction, Malformed, NotReplica, Recovering, Unknown};
    answers.extend([NotReplica, Recovering, Malformed, Contradiction, Unknown].map(Answer::Unable));
    for answer in answers {
        let reply = Reply { incarnation: 5, ballot: ballot(7, 8, 9), answer };
        assert_eq!(wire::reply(wire::answered(journal, reply.clone())), Ok((journal, reply)));
    }
}

#[test]
fn malformed_messages_are_rejected() {
    let journal = journal();
    let whole = |change: fn(&mut proto::Request)| {
        let mut message = wire::journal_request(journal, some_requests(journal).remove(2));
        change(&mut message);
        read(&message)
    };
    // Without the journal or a valid ballot no answer is possible.
    assert!(whole(|m| m.show_id.truncate(15)).is_err());
    assert!(whole(|m| m.ballot = None).is_err());
    assert!(whole(|m| m.ballot.as_mut().unwrap().epoch = u64::MAX).is_err());
    assert!(whole(|m| m.ballot = Some(Ballot::ARCHIVED.into())).is_err());
    // Other invalid requests are answered with an error for their journal.
    let alone = |change: fn(&mut proto::Request)| whole(change).unwrap().request.is_err();
    assert!(!alone(|_| ()));
    assert!(alone(|m| m.kind = None));
    fn inner(m: &mut proto::Request) -> &mut proto::Append {
        let Some(proto::request::Kind::Extend(append)) = &mut m.kind else { panic!("expected an Extend") };
        append
    }
    assert!(alone(|m| inner(m).prev = None));
    assert!(alone(|m| inner(m).prev.as_mut().unwrap().hash.truncate(31)));
    assert!(alone(|m| inner(m).prev.as_mut().unwrap().hash.clear()));
    assert!(alone(|m| inner(m).prev.as_mut().unwrap().seq = 0));
    assert!(alone(|m| inner(m).prev.as_mut().unwrap().seq = i64::MAX.cast_unsigned()));
    assert!(alone(|m| inner(m).committed = u64::MAX));
    assert!(alone(|m| inner(m).entries[0].format = 2));
    assert!(alone(|m| inner(m).entries[0].format = 65_537));
    assert!(alone(|m| inner(m).entries[0].at_micros = i64::MAX));
    assert!(alone(|m| inner(m).entries[0].ballot = None));
}

#[test]
fn a_hello_of_another_version_is_refused() {
    let mark = guard::StoreMark { system: 1, timeline: 2, flushed: 3 };
    let known_position = Some(ReportedPosition { incarnation: 4, mark });
    let hello = Hello { from: region("eu"), to: region("us"), session: 5, known_position };
    let message = proto::Hello::from(hello.clone());
    assert_eq!(Hello::try_from(message.clone()), Ok(hello));
    assert_eq!(message.version, 1, "the previous release accepts no other value");
    let newest = common::version::NEWEST;
    for (version, newest_version, is_accepted) in
        [(1, 0, true), (newest, newest + 1, true), (newest + 1, newest + 2, false), (0, 0, false)]
    {
        let read = Hello::try_from(proto::Hello { version, newest_version, ..message.clone() });
        assert_eq!(read.is_ok(), is_accepted, "{version} to {newest_version}");
    }
    assert!(Hello::try_from(proto::Hello { from: "E U".into(), ..message }).is_err());
}

#[test]
fn an_entry_has_the_same_hash_as_in_the_journal() {
    let journal = journal();
    let entry = Mark::default().next(ballot(1, 2, 3), payload(journal, "[]"));
    let hash = crate::journal::chain(&[], journal, 1, ballot(1, 2, 3), 1, b"[]");
    assert_eq!(entry.digest.as_slice(), hash);
    let other = Mark::default()
        .next(ballot(1, 2, 3), payload(common::JournalId::from(common::ShowId::new(&region("eu"))), "[]"));
    assert_ne!(entry.digest, other.digest, "the hash covers the show");
}
