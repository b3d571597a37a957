//! Keeps a [`RegistryView`] up to date from one voter at a time.
//!
//! It switches to another voter when the stream breaks or is silent, and when the voter has had no leader for
//! a while but another voter has one: then the first voter is cut off, and its data is old.

use std::time::Duration;

use common::proto::registry as proto;
use common::proto::registry::registry_client::RegistryClient as GrpcClient;
use common::proto::registry::watch_event::Event;
use tokio::time::{Instant, sleep, timeout};
use tonic::Streaming;

use super::view::RegistryView;
use super::voters::Voters;
use crate::state::{Change, JournalRecord, RegionRecord, SessionRecord};
use crate::wire::BadMessage;

/// Above the interval of one second in which a voter sends heartbeats.
const EVENT_TIMEOUT: Duration = Duration::from_secs(5);
const CONNECT_DEADLINE: Duration = Duration::from_secs(3);
/// Longer than an election.
const LEADERLESS_MAX: Duration = Duration::from_secs(4);

#[derive(Debug, thiserror::Error)]
enum WatchError {
    #[error("{}: {}", .0.code(), .0.message())]
    Status(#[from] tonic::Status),
    #[error("no event within {} s", EVENT_TIMEOUT.as_secs())]
    Silent,
    #[error("the voter ended the stream")]
    Ended,
    #[error("the voter is cut off from the leader")]
    CutOff,
    #[error("an invalid event: {0}")]
    Invalid(#[from] BadMessage),
}

pub(super) async fn follow(voters: &Voters, view: &RegistryView) {
    let mut at = 0;
    loop {
        let outcome = follow_voter(voters, at, view).await;
        let Err(why) = outcome;
        tracing::warn!(%why, "the registry's watch was interrupted; trying the next voter");
        // Continues with the next voter at once; pauses only after each round.
        at = (at + 1) % voters.channels().len();
        if at == 0 {
            sleep(Duration::from_millis(200 + rand::random_range(0..300))).await;
        }
    }
}

/// Follows one voter until the stream fails.
async fn follow_voter(
    voters: &Voters,
    at: usize,
    view: &RegistryView,
) -> Result<std::convert::Infallible, WatchError> {
    let mut voter = GrpcClient::new(voters.channels().swap_remove(at));
    let request = proto::WatchRequest { many: true, version: common::version::NEWEST };
    let opening = timeout(EVENT_TIMEOUT, voter.watch(request));
    let mut stream = opening.await.map_err(|_| WatchError::Silent)??.into_inner();
    let mut snapshot = Snapshot::default();
    let mut leaderless_since: Option<Instant> = None;
    loop {
        let event = next(&mut stream).await?;
        view.record_contact();
        match event {
            Event::Heartbeat(proto::Heartbeat { has_leader: true }) => leaderless_since = None,
            Event::Heartbeat(_) => {
                let since = *leaderless_since.get_or_insert_with(Instant::now);
                if since.elapsed() > LEADERLESS_MAX && another_has_a_leader(voters, at).await {
                    return Err(WatchError::CutOff);
                }
            }
            Event::SnapshotBegin(_) => snapshot = Snapshot { open: true, ..Snapshot::default() },
            Event::SnapshotEnd(_) => {
                let Snapshot { regions, sessions, .. } = std::mem::take(&mut snapshot);
                view.replace(regions, sessions);
            }
            Event::Platform(platform) => view.apply(Change::Platform(platform.try_into()?)),
            Event::Region(region) if snapshot.open => snapshot.regions.push(region.try_into()?),
            Event::Session(session) if snapshot.open => snapshot.sessions.push(session.try_into()?),
            Event::Show(journal) if snapshot.open => view.add_snapshot_journals(&[journal.try_into()?]),
            Event::Shows(journals) if snapshot.open => view.add_snapshot_journals(&records(journals)?),
            Event::Region(region) => view.apply(Change::Region(region.try_into()?)),
            Event::Session(session) => view.apply(Change::Session(session.try_into()?)),
            Event::Show(journal) => view.apply(Change::Journal(journal.try_into()?)),
            Event::Shows(journals) => view.apply_journals(&records(journals)?),
            Event::SessionClosed(closed) => view.apply(Change::SessionClosed(closed.no)),
        }
    }
}

fn records(journals: proto::Shows) -> Result<Vec<JournalRecord>, BadMessage> {
    journals.shows.into_iter().map(TryInto::try_into).collect()
}

/// The snapshot received so far. Its journals go to the view at once.
#[derive(Default)]
struct Snapshot {
    open: bool,
    regions: Vec<RegionRecord>,
    sessions: Vec<SessionRecord>,
}

async fn next(stream: &mut Streaming<proto::WatchEvent>) -> Result<Event, WatchError> {
    loop {
        let message = timeout(EVENT_TIMEOUT, stream.message()).await.map_err(|_| WatchError::Silent)??;
        // Events of an unknown kind are skipped: newer voters may send more kinds.
        if let Some(event) = message.ok_or(WatchError::Ended)?.event {
            return Ok(event);
        }
    }
}

async fn another_has_a_leader(voters: &Voters, except: usize) -> bool {
    for (i, channel) in voters.channels().into_iter().enumerate() {
        let mut voter = GrpcClient::new(channel);
        if i != except
            && let Ok(Ok(status)) = timeout(CONNECT_DEADLINE, voter.status(proto::StatusRequest {})).await
            && !status.into_inner().leader.is_empty()
        {
            return true;
        }
    }
    false
}
