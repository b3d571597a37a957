//! Writes whole journals without the engine's writer and its checks, so that tests can damage or truncate
//! them.

use common::{JournalId, UserId};
use deadpool_postgres::Pool;
use domain::testing::Stage;
use domain::{CheckIn, CommandRecord, Event, FORMAT, Method, Outcome, ShowCommand, encode};
use jiff::Timestamp;
use replication::Ballot;

use crate::journal::chain;

/// An entry without its hash.
#[derive(Clone)]
pub struct Draft {
    pub ballot: (i64, i64, i64),
    pub at: Timestamp,
    pub format: i16,
    pub groups: Vec<CommandRecord>,
}

impl Draft {
    /// The entry's first event, for tests that falsify it.
    pub fn event(&mut self) -> &mut Event {
        &mut self.groups[0].events[0]
    }
}

/// A show with purchases, cancellations, refunds, an expired reservation, a blocked seat and an admission,
/// all settled.
pub fn settled_journal() -> Vec<Draft> {
    let mut stage = Stage::new();
    let customer = UserId::new();
    let (first, payment) = stage.buy(customer, &["A1", "A2"]);
    let (second, _) = stage.buy(customer, &["B1"]);
    stage.cancel(second, None, false).unwrap();
    let ticket = stage.ticket(first);
    stage.execute(ShowCommand::Block { seats: vec!["B4".into()], reason: "broken".into() });
    stage.reserve(customer, &["A3"]).unwrap();
    stage.pass(700);
    let scan = CheckIn { ticket, nonce: "1".into(), at: None, force: false };
    stage.execute(ShowCommand::CheckIn(scan));
    let declined = stage.reserve(UserId::new(), &["B2"]).unwrap();
    let failed = stage.start_payment(declined, Method::Card).unwrap();
    stage.settle(failed, Outcome::Failed { reason: "no".into(), declined: true });
    assert!(stage.state.sales.payments.contains_key(&payment));
    let drafts = stage.journal.iter().map(|groups| Draft {
        ballot: (1, 1, 1),
        at: groups[0].at,
        format: FORMAT,
        groups: groups.clone(),
    });
    drafts.collect()
}

/// Appends entries that change nothing, until the journal has `length`.
pub fn lengthened(mut drafts: Vec<Draft>, length: u64) -> Vec<Draft> {
    let last = drafts.last().unwrap().clone();
    let events = vec![Event::Led { epoch: 1, session: 1, attempt: 1 }];
    let group = CommandRecord::new(last.at, events);
    drafts.resize(usize::try_from(length).unwrap(), Draft { groups: vec![group], ..last });
    drafts
}

pub fn journal_of(drafts: &[Draft]) -> JournalId {
    let events = drafts.iter().flat_map(|d| &d.groups).flat_map(|group| &group.events);
    let mut facts = events.filter_map(|e| match e {
        Event::Created(facts) => Some(facts.show.into()),
        Event::RecordsOpened { journal } => Some((*journal).into()),
        Event::Book(event) => match **event {
            domain::gift_book::BookEvent::Opened { cinema, .. } => Some(cinema.book().into()),
            _ => None,
        },
        _ => None,
    });
    facts.next_back().unwrap()
}

/// Writes the journal with matching hashes and a matching head.
pub async fn write(pool: &Pool, drafts: &[Draft]) -> JournalId {
    let journal = journal_of(drafts);
    let client = pool.get().await.unwrap();
    let (mut hash, mut ballot) = (Vec::new(), (0, 0, 0));
    for (seq, draft) in (1_i64..).zip(drafts) {
        let events = encode(&draft.groups);
        ballot = draft.ballot;
        let part = |n: i64| u64::try_from(n).unwrap();
        let own = Ballot { epoch: part(ballot.0), session: part(ballot.1), attempt: part(ballot.2) };
        hash = chain(&hash, journal, part(seq), own, draft.format, &events);
        let insert = "INSERT INTO show_journal VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)";
        client
            .execute(
                &client.prepare_cached(insert).await.unwrap(),
                &[
                    &journal.0,
                    &seq,
                    &ballot.0,
                    &ballot.1,
                    &ballot.2,
                    &draft.at,
                    &draft.format,
                    &hash,
                    &events,
                ],
            )
            .await
            .unwrap();
    }
    let insert = "INSERT INTO show_head VALUES ($1, $2, $3, $4, $2, $3, $4, $5, $5, $6)";
    let seq = i64::try_from(drafts.len()).unwrap();
    client.execute(insert, &[&journal.0, &ballot.0, &ballot.1, &ballot.2, &seq, &hash]).await.unwrap();
    journal
}
