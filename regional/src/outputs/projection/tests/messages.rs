//! Every projector gives the messages of one that follows each entry.

use common::{JournalId, UserId};
use domain::testing::{Stage, Wanted};
use domain::{
    Aggregate, ChangeShow, CommandRecord, CommandRequest, Contact, CorrectableFacts, JournalState, Method,
    ShowCommand, effects,
};
use engine::journal::snapshots::MIN_ENTRIES;
use engine::testing::journals::{Draft, lengthened, write};
use engine::testing::{database, owned_by};
use futures::TryStreamExt;
use jiff::SignedDuration;

use super::super::listener::format_into;
use super::super::{Memory, Projector};
use crate::runtime::app::App;
use crate::runtime::messages::Messages;
use crate::runtime::projection_queue::ProjectionQueue;
use crate::testing::process;

/// The messages of each entry.
pub(crate) fn messages_of(journal: &[Vec<CommandRecord>], sends_notices: bool) -> Vec<Messages> {
    messages_after(journal, 0, sends_notices)
}

/// The same for the entries after a snapshot of the first `skipped` ones.
pub(crate) fn messages_after(
    journal: &[Vec<CommandRecord>],
    skipped: usize,
    sends_notices: bool,
) -> Vec<Messages> {
    let snapshot = state_of(&journal[..skipped]).map(|state| state.to_snapshot());
    let mut state = snapshot.map(|bytes| JournalState::from_snapshot(&bytes).unwrap());
    let (queue, mut all) = (ProjectionQueue::new(sends_notices), Vec::new());
    for (seq, records) in (1..).zip(journal).skip(skipped) {
        let mut messages = Messages::default();
        state = effects::fold(state, seq, records, &mut format_into(&mut messages, &queue)).unwrap();
        all.push(messages);
    }
    all
}

fn state_of(journal: &[Vec<CommandRecord>]) -> Option<JournalState> {
    (1..).zip(journal).fold(None, |state, (seq, records)| JournalState::fold(state, seq, records).unwrap())
}

/// Each step changes something that the messages of earlier ones contain.
fn story() -> Vec<Draft> {
    let mut stage = Stage::new();
    let contact = Some(Contact::new([7; 6], b"old"));
    let reservation = stage.reserve_with(Wanted { contact, ..Wanted::seats(&["B3", "B4"]) }).unwrap();
    stage.start_payment(reservation, Method::Cash).unwrap();
    stage.buy(UserId::new(), &["A3"]);
    stage.cancel(reservation, Some(&["B4"]), true).unwrap();
    let starts_at = Some(stage.state.starts_at + SignedDuration::from_hours(1));
    for command in [
        ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }),
        ShowCommand::RequestConfirmation { reservation, contact: Some(Contact::new([8; 6], b"new")) },
        rename("Oz"),
    ] {
        stage.submit(by_staff(command).map(Into::into));
    }
    stage.cancel(reservation, None, true).unwrap();
    let draft = |groups: Vec<CommandRecord>| Draft {
        ballot: (1, 1, 1),
        at: groups[0].at,
        format: domain::FORMAT,
        groups,
    };
    stage.journal.into_iter().map(draft).collect()
}

fn rename(title: &str) -> ShowCommand {
    ShowCommand::CorrectFacts(CorrectableFacts { title: Some(title.into()), ..CorrectableFacts::default() })
}

fn by_staff(command: ShowCommand) -> CommandRequest<ShowCommand> {
    CommandRequest { by: Some(UserId::new()), ..CommandRequest::new(command) }
}

/// Compares the messages of a pass that finds the tables at entry `before`, and returns the number of their notices.
async fn check_pass(app: &App, id: JournalId, before: u64) -> usize {
    let store = &app.engine.store;
    let entries = store.entries(id, 0, store.last(id).await.unwrap()).await.unwrap();
    let journal: Vec<_> = entries.map_ok(|entry| entry.groups).try_collect().await.unwrap();
    let mut expected = Vec::from_iter((1..).zip(messages_of(&journal, true)));
    expected.retain(|(seq, messages)| *seq > before && *messages != Messages::default());

    app.projection_queue.add(id);
    let mut memory = Memory { positions: [(id, before)].into(), ..Memory::default() };
    let update = Projector::of(app).collect(&mut memory, id).await.unwrap().unwrap();
    assert_eq!(update.span.messages, expected, "after entry {before}");
    expected.iter().map(|(_, messages)| messages.notices.len()).sum()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_gives_the_same_messages_from_any_position_and_any_cached_state() {
    let (_server, url) = database(false).await;
    let (app, drafts) = (process(&url, 2), story());
    let (id, last) = (write(&app.pool, &drafts).await, drafts.len() as u64);
    assert_eq!(check_pass(&app, id, 0).await, 7);
    for cached in 1..=last {
        let ballot = app.engine.store.entry(id, cached).await.unwrap().ballot;
        let state = app.engine.store.state_at(id, None, cached).await.unwrap().unwrap();
        for before in 0..last {
            app.engine.leaders.replay_cache().keep(id, ballot, state.clone());
            check_pass(&app, id, before).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn neither_a_snapshot_nor_a_takeover_changes_the_messages() {
    let (_server, url) = database(false).await;
    let (leader, replica) = (process(&url, 2), process(&url, 3));
    let id = write(&leader.pool, &lengthened(story(), MIN_ENTRIES)).await;
    leader.engine.store.take_snapshot(id).await.unwrap();
    assert!(leader.engine.store.snapshot(id, MIN_ENTRIES).await.unwrap().is_some());
    owned_by(&leader.engine, id, "eu", 2);
    let starts_at = Some(domain::testing::facts().starts_at);
    for command in
        [ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }), rename("Wicked")]
    {
        leader.engine.leaders.dispatch(id, by_staff(command).map(Into::into)).await.unwrap();
    }
    // The leader's first pass has all messages in its queue.
    for app in [&leader, &replica] {
        for (before, notices) in [(MIN_ENTRIES, 1), (1, 8)] {
            app.engine.leaders.replay_cache().take(id);
            assert_eq!(check_pass(app, id, before).await, notices);
        }
    }
}
