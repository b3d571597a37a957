//! The registry's watch stream: a snapshot, then every change.
//!
//! The subscription and the first part of the snapshot are taken under the same lock. The journals follow in
//! pages, so that a million of them are never copied at once. A page may already contain a change that is
//! sent again later; this is harmless, because records carry epochs. A watcher that cannot keep up gets a new
//! snapshot.

use std::sync::Arc;
use std::time::Duration;

use common::proto::registry as proto;
use common::proto::registry::watch_event::Event;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::mpsc;
use tokio::time::{MissedTickBehavior, interval};
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;
use tonic::Status;

use crate::node::Node;
use crate::state::{Change, JournalRecord};
use crate::store::{Published, WatchStart};

const HEARTBEAT: Duration = Duration::from_secs(1);
/// How long a restarted voter waits for a leader to send the entries that it missed. Then it serves its
/// present state: without a quorum, old data is better than none.
const CATCH_UP_DEADLINE: Duration = Duration::from_secs(3);
const PAGE_JOURNALS: usize = 512;
/// The most journals in one event. The loss of a region changes tens of thousands of journals at once.
const EVENT_JOURNALS: usize = 128;
/// The buffer of one connection. When it is full, events accumulate in the store's backlog.
const BUFFER_EVENTS: usize = 256;

type Sender = mpsc::Sender<Result<proto::WatchEvent, Status>>;
pub type Stream = ReceiverStream<Result<proto::WatchEvent, Status>>;

/// The watcher has disconnected.
struct Disconnected;

/// `many`: the watcher supports events with several journals.
pub fn start(node: Arc<Node>, many: bool, stop: CancellationToken) -> Stream {
    let (events, stream) = mpsc::channel(BUFFER_EVENTS);
    let watcher = Watcher { events, many };
    tokio::spawn(async move {
        tokio::select! {
            () = stop.cancelled() => {}
            () = watcher.events.closed() => {}
            () = serve(&node, &watcher) => {}
        }
    });
    ReceiverStream::new(stream)
}

/// Sends snapshots and changes until the watcher disconnects.
async fn serve(node: &Node, watcher: &Watcher) {
    node.wait_until_caught_up(CATCH_UP_DEADLINE).await;
    loop {
        let start = node.registry().watch();
        if snapshot(node, watcher, &start).await.is_err() || changes(node, watcher, start).await.is_err() {
            return;
        }
    }
}

struct Watcher {
    events: Sender,
    many: bool,
}

impl Watcher {
    async fn send(&self, index: u64, event: Event) -> Result<(), Disconnected> {
        let event = proto::WatchEvent { index, event: Some(event) };
        self.events.send(Ok(event)).await.map_err(|_| Disconnected)
    }

    async fn journals(
        &self,
        index: u64,
        mut journals: impl Iterator<Item = JournalRecord> + Send,
    ) -> Result<(), Disconnected> {
        let most = if self.many { EVENT_JOURNALS } else { 1 };
        loop {
            let mut some: Vec<proto::Show> = journals.by_ref().take(most).map(Into::into).collect();
            let event = match some.len() {
                0 => return Ok(()),
                1 => Event::Show(some.remove(0)),
                _ => Event::Shows(proto::Shows { shows: some }),
            };
            self.send(index, event).await?;
        }
    }

    /// Sends changes in order. Consecutive changes of journals share events.
    async fn changes(&self, index: u64, changes: &[Change]) -> Result<(), Disconnected> {
        let journal = |change: &Change| {
            if let Change::Journal(journal) = change { Some(journal.clone()) } else { None }
        };
        let is_journal = |change: &Change| matches!(change, Change::Journal(_));
        for group in changes.chunk_by(|one, next| is_journal(one) && is_journal(next)) {
            match group {
                [other] if !is_journal(other) => self.send(index, other.clone().into()).await?,
                journals => self.journals(index, journals.iter().filter_map(journal)).await?,
            }
        }
        Ok(())
    }
}

async fn snapshot(node: &Node, watcher: &Watcher, start: &WatchStart) -> Result<(), Disconnected> {
    let index = start.index;
    watcher.send(index, Event::SnapshotBegin(proto::SnapshotBegin {})).await?;
    watcher.send(index, Event::Platform(start.platform.clone().into())).await?;
    for region in &start.regions {
        watcher.send(index, Event::Region(region.clone().into())).await?;
    }
    for session in &start.sessions {
        watcher.send(index, Event::Session(session.clone().into())).await?;
    }
    let mut after = None;
    loop {
        let page = node.registry().read().registry.journals_after(after, PAGE_JOURNALS);
        let Some(last) = page.last() else { break };
        after = Some(last.id);
        watcher.journals(index, page.into_iter()).await?;
    }
    watcher.send(index, Event::SnapshotEnd(proto::SnapshotEnd {})).await
}

/// Returns `Ok` when the watcher needs a new snapshot.
async fn changes(node: &Node, watcher: &Watcher, start: WatchStart) -> Result<(), Disconnected> {
    let WatchStart { mut index, mut published, .. } = start;
    let mut beat = interval(HEARTBEAT);
    beat.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            _ = beat.tick() => {
                let has_leader = node.leader().is_some();
                watcher.send(index, Event::Heartbeat(proto::Heartbeat { has_leader })).await?;
            }
            received = published.recv() => match received {
                Ok(Published::Changes { index: at, changes }) => {
                    index = at;
                    watcher.changes(index, &changes).await?;
                }
                Ok(Published::Replaced) => return Ok(()),
                Err(RecvError::Lagged(entries)) => {
                    tracing::warn!(entries, "a watcher fell behind and gets a new snapshot");
                    return Ok(());
                }
                Err(RecvError::Closed) => return Err(Disconnected),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use common::{JournalId, RegionName};
    use tokio_stream::StreamExt;

    use super::*;
    use crate::config::{Config, Peer};
    use crate::metrics::Metrics;
    use crate::state::Command;

    async fn single_voter(dir: &std::path::Path) -> Arc<Node> {
        let region: RegionName = "eu".parse().unwrap();
        let config = Config {
            node_id: 1,
            region: "eu".into(),
            data_dir: dir.to_owned(),
            peers: vec![Peer { id: 1, region, url: "http://127.0.0.1:1".into() }],
            ..Config::default()
        };
        let node = Arc::new(
            Node::start(config, common::tls::Tls::plain(), Metrics::new(&Default::default()).unwrap())
                .await
                .unwrap(),
        );
        node.found().await;
        assert!(node.wait_until_caught_up(Duration::from_secs(30)).await);
        node
    }

    async fn create(node: &Node, count: usize) {
        let home: RegionName = "eu".parse().unwrap();
        for _ in 0..count {
            let (id, replicas) = (JournalId::from(common::ShowId::new(&home)), vec![home.clone()]);
            node.propose(Command::CreateJournal { id, home: home.clone(), replicas }).await.unwrap();
        }
    }

    /// Counts the journals up to the event that matches `end`.
    async fn journals_until(stream: &mut Stream, end: fn(&Event) -> bool) -> usize {
        let mut journals = 0;
        loop {
            let event = stream.next().await.unwrap().unwrap().event.unwrap();
            journals += usize::from(matches!(event, Event::Show(_)));
            if end(&event) {
                return journals;
            }
        }
    }

    /// The number of journals in each event, up to the event that matches `end`.
    async fn journals_per_event_until(
        stream: &mut Stream,
        end: impl Fn(&Event, usize) -> bool,
    ) -> Vec<usize> {
        let mut changed = Vec::new();
        loop {
            let event = stream.next().await.unwrap().unwrap().event.unwrap();
            match &event {
                Event::Show(_) => changed.push(1),
                Event::Shows(many) => changed.push(many.shows.len()),
                _ => {}
            }
            if end(&event, changed.iter().sum()) {
                return changed;
            }
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn journals_that_change_together_share_events_if_the_watcher_supports_it() {
        let dir = tempfile::tempdir().unwrap();
        let node = single_voter(dir.path()).await;
        let stop = CancellationToken::new();
        let mut streams = [true, false].map(|many| start(Arc::clone(&node), many, stop.clone()));
        for stream in &mut streams {
            assert!(
                journals_per_event_until(stream, |event, _| matches!(event, Event::SnapshotEnd(_)))
                    .await
                    .is_empty()
            );
        }
        let home: RegionName = "eu".parse().unwrap();
        let create = |_| Command::CreateJournal {
            id: JournalId::from(common::ShowId::new(&home)),
            home: home.clone(),
            replicas: vec![home.clone()],
        };
        let all = 2 * EVENT_JOURNALS + 1;
        node.propose(Command::Batch((0..all).map(create).collect())).await.unwrap();
        let [many, single] = &mut streams;
        let is_all = |_: &Event, changed| changed == all;
        assert_eq!(journals_per_event_until(many, is_all).await, [EVENT_JOURNALS, EVENT_JOURNALS, 1]);
        assert_eq!(journals_per_event_until(single, is_all).await, vec![1; all]);
        // A snapshot groups its journals too.
        let mut late = start(Arc::clone(&node), true, stop.clone());
        let changed =
            journals_per_event_until(&mut late, |event, _| matches!(event, Event::SnapshotEnd(_))).await;
        assert_eq!(changed, [EVENT_JOURNALS, EVENT_JOURNALS, 1]);
        stop.cancel();
        node.shutdown().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_watcher_that_falls_behind_gets_a_complete_new_snapshot() {
        let dir = tempfile::tempdir().unwrap();
        let node = single_voter(dir.path()).await;
        create(&node, 3).await;
        let stop = CancellationToken::new();
        let mut stream = start(Arc::clone(&node), false, stop.clone());
        assert_eq!(journals_until(&mut stream, |e| matches!(e, Event::SnapshotEnd(_))).await, 3);

        // The stream is not read: its buffer fills, then the backlog overflows.
        create(&node, BUFFER_EVENTS + 100).await;
        let changed = journals_until(&mut stream, |e| matches!(e, Event::SnapshotBegin(_))).await;
        assert!(changed < BUFFER_EVENTS + 100, "{changed} changes were sent before the new snapshot");
        let all = journals_until(&mut stream, |e| matches!(e, Event::SnapshotEnd(_))).await;
        assert_eq!(all, 3 + BUFFER_EVENTS + 100);

        stop.cancel();
        while stream.next().await.is_some() {}
        node.shutdown().await;
    }
}
