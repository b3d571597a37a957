//! Compares the journals that this region owns with the other regions' replicas, many at once and without
//! leading them. So missing entries are found however long a region was down, and whichever processes restarted
//! meanwhile. Journals with missing entries are then led in the background, which replicates them; the other region
//! learns how many entries it lacks from the comparison ([`crate::session::caught_up`]).
//!
//! Invariant: this module copies nothing. Only a leader's Append brings a journal up to date.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use common::tasks::Task;
use common::tls::{Tls, endpoint, names};
use common::{JournalId, RegionName};
use raft::client::{RegionState, RegistryView};
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout};
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::journal::{End, JournalStore};
use crate::leaders::Leaders;
use crate::replica_store::comparison::PAGE;
use crate::replica_store::proto;
use crate::replica_store::proto::replication_client::ReplicationClient;
use crate::replica_store::wire::Hello;
use crate::session::Session;

/// How often the list of targets is read.
const LOOK: Duration = Duration::from_millis(500);
/// The least pause before the next comparison with a region that lacked entries or is down. The pause is at least
/// [`REPEAT_FACTOR`] times as long as the last comparison took.
const REPEAT_AFTER: Duration = Duration::from_secs(1);
const REPEAT_FACTOR: u32 = 8;
/// The pause after a comparison that found nothing. A region discards its results when it goes down, and may be up again
/// before this task reads its state. Without another comparison it would never report that it has caught up.
const REFRESH_AFTER: Duration = Duration::from_mins(2);
const CONNECT: Duration = Duration::from_secs(2);
/// The longest wait until journals with missing entries are led. A journal that cannot be led must not delay the others.
const LONGEST: Duration = Duration::from_secs(5);
/// The timeout for each answer of the other region.
const SILENCE: Duration = Duration::from_secs(10);
/// A process to compare with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    pub region: RegionName,
    /// Identifies the process; its successor after a restart is compared anew.
    pub session: u64,
    pub url: String,
    /// Whether the registry counts the region as up. A region that is down waits for a comparison that finds nothing.
    pub is_up: bool,
}

pub type Targets = Arc<dyn Fn() -> Vec<Target> + Send + Sync>;

/// The dependencies of the comparison.
pub struct Deps {
    pub region: RegionName,
    pub session: Session,
    pub store: JournalStore,
    pub view: RegistryView,
    pub leaders: Leaders,
    pub targets: Targets,
    pub tls: Tls,
    pub stop: CancellationToken,
}

/// All other regions' processes in the registry; none unless this is the first process of its own region.
pub fn by_registry(own: RegionName, session: Session, view: RegistryView) -> Targets {
    Arc::new(move || {
        if !session.is_first(&view, &own) {
            return Vec::new();
        }
        let sessions = view.sessions();
        let up: Vec<RegionName> =
            view.regions().into_iter().filter(|r| r.state != RegionState::Down).map(|r| r.name).collect();
        let others = sessions.into_iter().filter(|s| s.region != own && !s.grpc_url.is_empty());
        let target = |s: raft::client::SessionRecord| {
            let is_up = up.contains(&s.region);
            Target { is_up, region: s.region, session: s.no, url: s.grpc_url }
        };
        others.map(target).collect()
    })
}

/// The result of the last comparison with a process. Pure.
#[derive(Clone, Copy, Debug, Default)]
struct ComparisonState {
    /// When the comparison ended, and how long it took. `None` before the first.
    ended: Option<(Instant, Duration)>,
    /// Entries were missing, or the comparison failed.
    is_open: bool,
    was_reachable: bool,
}

impl ComparisonState {
    fn is_due(&mut self, now: Instant, is_up: bool, is_reachable: bool) -> bool {
        let came_back = !std::mem::replace(&mut self.was_reachable, is_reachable) && is_reachable;
        let Some((ended, took)) = self.ended else { return true };
        let waited = now.duration_since(ended) >= REPEAT_AFTER.max(took * REPEAT_FACTOR);
        let is_stale = now.duration_since(ended) >= REFRESH_AFTER;
        came_back || waited && (self.is_open || !is_up || is_stale)
    }
}

/// Runs until `stop`.
pub async fn run(deps: Deps) {
    let stop = deps.stop.clone();
    let mut comparer = Comparer { deps, known: BTreeMap::new(), last: Instant::now() };
    let task = Task::every("journal_comparison", LOOK).delayed();
    task.run_on(&stop, &mut comparer, |comparer| Box::pin(comparer.pass())).await;
}

struct Comparer {
    deps: Deps,
    /// By the target's session.
    known: BTreeMap<u64, ComparisonState>,
    /// When a pass last did not wait for missing entries.
    last: Instant,
}

impl Comparer {
    async fn pass(&mut self) -> anyhow::Result<()> {
        let (deps, known) = (&self.deps, &mut self.known);
        let targets = (deps.targets)();
        known.retain(|session, _| targets.iter().any(|target| target.session == *session));
        let now = Instant::now();
        // Waits until the missing entries are replicated, but not for ever: some journals may wait for regions that are
        // down.
        if deps.leaders.is_catching_up() && now.duration_since(self.last) < LONGEST {
            return Ok(());
        }
        self.last = now;
        let due = targets.into_iter().filter(|target| {
            let is_reachable = deps.leaders.is_reachable(&target.region);
            known.entry(target.session).or_default().is_due(now, target.is_up, is_reachable)
        });
        let due: Vec<Target> = due.collect();
        let compared = futures::future::join_all(due.iter().map(|target| compare(deps, target))).await;
        for (target, compared) in due.iter().zip(compared) {
            if let Err(error) = &compared {
                tracing::debug!(to = %target.region, error = %format!("{error:#}"), "cannot compare yet");
            }
            let known = known.entry(target.session).or_default();
            known.ended = Some((Instant::now(), now.elapsed()));
            known.is_open = !matches!(compared, Ok(0));
        }
        Ok(())
    }
}

/// Compares the journals that both regions replicate. Returns how many journals lack entries there.
async fn compare(deps: &Deps, target: &Target) -> anyhow::Result<usize> {
    let connector = deps.tls.connector(&names::regional(&target.region));
    let channel = endpoint(&target.url)?.connect_timeout(CONNECT).connect_with_connector(connector).await?;
    let mut client = ReplicationClient::new(channel);
    let (heads, stream) = mpsc::channel(1);
    let session = deps.session.no().context("this process has no session")?;
    let hello = Hello { from: deps.region.clone(), to: target.region.clone(), session, known_position: None };
    heads.send(proto::Heads { hello: Some(hello.into()), heads: Vec::new() }).await?;
    let answers = timeout(SILENCE, client.compare(ReceiverStream::new(stream)));
    let mut answers = answers.await??.into_inner();
    let mut lacking = 0;
    for page in shared_with(deps, &target.region).chunks(PAGE) {
        heads.send(proto::Heads { hello: None, heads: held(deps, page).await? }).await?;
        let answer = timeout(SILENCE, answers.message()).await??.context("the stream ended early")?;
        let journals: Vec<JournalId> =
            answer.show_ids.iter().filter_map(|id| Some(JournalId(Uuid::from_slice(id).ok()?))).collect();
        lacking += journals.len();
        deps.leaders.record_lagging_journals(&target.region, journals);
    }
    drop(heads);
    // The end of the stream confirms that the other region has recorded the result.
    anyhow::ensure!(timeout(SILENCE, answers.message()).await??.is_none(), "an unexpected answer");
    if lacking > 0 {
        tracing::info!(region = %target.region, shows = lacking, "a region lacks entries");
    }
    Ok(lacking)
}

/// The journals that this region owns and the other region replicates.
fn shared_with(deps: &Deps, region: &RegionName) -> Vec<JournalId> {
    let owned = deps.view.owned_by(&deps.region).into_iter().map(|(journal, _)| journal);
    let is_kept =
        |journal: &JournalId| deps.view.journal(*journal).is_some_and(|r| r.replicas.contains(region));
    owned.filter(is_kept).collect()
}

async fn held(deps: &Deps, journals: &[JournalId]) -> anyhow::Result<Vec<proto::HeldHead>> {
    let ends = deps.store.ends(journals).await?.into_iter();
    Ok(ends.map(|end| End { led: deps.leaders.get_if_led(end.journal).is_some(), ..end }.into()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comparison_runs_at_start_after_a_disconnect_and_until_the_peer_is_complete_and_up() {
        let (mut known, now) = (ComparisonState::default(), Instant::now());
        assert!(known.is_due(now, true, true));
        known.ended = Some((now, Duration::ZERO));
        assert!(!known.is_due(now + 100 * REPEAT_AFTER, true, true), "no entries were missing");
        assert!(!known.is_due(now, false, true));
        assert!(known.is_due(now + REPEAT_AFTER, false, true), "a down region is compared again");
        known.is_open = true;
        assert!(known.is_due(now + REPEAT_AFTER, true, true));
        known.ended = Some((now, REPEAT_AFTER));
        assert!(!known.is_due(now + REPEAT_AFTER, true, true), "the last comparison took long");
        assert!(known.is_due(now + REPEAT_AFTER * REPEAT_FACTOR, true, true));
        known.is_open = false;
        assert!(!known.is_due(now, true, false) && known.is_due(now, true, true), "it is reachable again");
    }

    #[test]
    fn a_region_whose_outage_was_missed_is_compared_again() {
        let now = Instant::now();
        let mut known =
            ComparisonState { ended: Some((now, Duration::ZERO)), is_open: false, was_reachable: true };
        assert!(!known.is_due(now + REFRESH_AFTER / 2, true, true));
        assert!(known.is_due(now + REFRESH_AFTER, true, true));
        known.ended = Some((now, REFRESH_AFTER));
        assert!(!known.is_due(now + REFRESH_AFTER, true, true), "the last comparison took long");
    }
}
