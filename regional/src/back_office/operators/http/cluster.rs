//! The state of the whole platform, for operators.

use axum::extract::State;
use common::http::Json;
use common::proto::registry::StatusReply;
use common::{Problem, RegionName};
use serde::Serialize;
use utoipa::ToSchema;

use super::{RegionView, refused};
use crate::runtime::app::App;

/// The registry's voters and the platform's regions.
#[derive(Debug, Serialize, ToSchema)]
pub struct Cluster {
    registry: RegistryView,
    regions: Vec<RegionHealth>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct RegistryView {
    /// The version in force. It rises when an operator finishes an upgrade.
    platform_version: u32,
    /// The region of the leader. `null` if there is no leader.
    leader: Option<String>,
    /// Increases with every election.
    term: u64,
    last_log_index: u64,
    shows: u64,
    members: Vec<Member>,
}

#[derive(Debug, Serialize, ToSchema)]
struct Member {
    /// The voter's id in the configuration of the voters.
    id: u64,
    region: String,
    url: String,
    /// The number of log entries that the voter lacks. `null` if the leader did not respond.
    lag: Option<u64>,
    state: VoterState,
}

/// A voter's part in the registry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum VoterState {
    Voter,
    /// Its disk receives the log, and has no vote yet.
    Joining,
    /// It runs with a disk that has no vote: a new one, or that of a removed voter.
    NotAdmitted,
    Unreachable,
}

impl From<&str> for VoterState {
    fn from(state: &str) -> Self {
        match state {
            "joining" => Self::Joining,
            "not_admitted" => Self::NotAdmitted,
            "unreachable" => Self::Unreachable,
            // Also from voters of earlier versions, which send no state.
            _ => Self::Voter,
        }
    }
}

/// The registry as one voter sees it.
pub fn registry_view(status: &StatusReply) -> RegistryView {
    let lag = |matched: u64| leads(status).then(|| status.last_log_index.saturating_sub(matched));
    let members = status.members.iter().map(|member| Member {
        id: member.voter,
        region: member.node.clone(),
        url: member.url.clone(),
        lag: lag(member.matched_index),
        state: member.state.as_str().into(),
    });
    RegistryView {
        platform_version: common::version::announced(status.platform_version),
        leader: Some(status.leader.clone()).filter(|leader| !leader.is_empty()),
        term: status.term,
        last_log_index: status.last_log_index,
        shows: status.shows,
        members: members.collect(),
    }
}

fn processes_dependent(status: &StatusReply, region: &str) -> usize {
    let elsewhere = status.followers.iter().filter(|follower| follower.region != region);
    elsewhere.filter(|follower| follower.reaches.iter().all(|voter| voter == region)).count()
}

fn leads(status: &StatusReply) -> bool {
    !status.leader.is_empty() && status.leader == status.node
}

#[derive(Debug, Serialize, ToSchema)]
struct RegionHealth {
    #[serde(flatten)]
    region: RegionView,
    /// Whether the region reports to the leader of the registry that its Postgres accepts writes. `null` if
    /// the leader did not respond.
    well: Option<bool>,
    /// For how many milliseconds the region has been healthy without interruption and its journals complete.
    /// `null` if it is not.
    well_for_ms: Option<u64>,
    /// The number of shows whose journals the region replicates.
    shows_replicated: usize,
    /// The number of shows that have no majority of replicas without this region.
    shows_dependent: usize,
    /// The number of gateways and regional processes of other regions that reach no voter outside this region.
    processes_dependent: usize,
    processes: Vec<Process>,
}

/// One run of a regional process.
#[derive(Debug, Serialize, ToSchema)]
struct Process {
    session: u64,
    /// The address for gateways.
    url: String,
    /// The address for replication by other regions. Empty if the process does not replicate.
    replication_url: String,
}

/// The registry's voters, and every region's state
///
/// `shows` and `processes` are the last values that this region received.
#[utoipa::path(
    get, path = "/v1/cluster", tag = "operators", operation_id = "get_cluster",
    responses((status = 200, description = "The state that the leader of the registry reports, if it responds", body = Cluster))
)]
pub async fn cluster(State(app): State<App>) -> Result<Json<Cluster>, Problem> {
    let status = app.registry.leader_status().await.map_err(refused)?;
    let (leads, registry) = (leads(&status), registry_view(&status));
    let sessions = app.view.sessions();
    let processes = |name: &RegionName| {
        let of_region = sessions.iter().filter(|session| session.region == *name);
        let process = of_region.map(|session| Process {
            session: session.no,
            url: session.http_url.clone(),
            replication_url: session.grpc_url.clone(),
        });
        process.collect()
    };
    let known = app.view.regions();
    let regions = known.iter().filter(|region| !app.view.is_removed(&region.name)).map(|region| {
        let region_health =
            status.region_health.iter().find(|region_health| region_health.region == region.name.as_str());
        let counts = app.view.replica_counts(&region.name);
        RegionHealth {
            shows_replicated: counts.replicated,
            shows_dependent: counts.dependent,
            processes_dependent: processes_dependent(&status, region.name.as_str()),
            well: region_health.map(|region_health| region_health.well).filter(|_| leads),
            well_for_ms: region_health.and_then(|region_health| region_health.well_for_ms).filter(|_| leads),
            processes: processes(&region.name),
            region: RegionView::of(&app, region),
        }
    });
    Ok(Json(Cluster { registry, regions: regions.collect() }))
}

#[cfg(test)]
mod tests {
    use common::proto::registry::Follower;

    use super::*;

    #[test]
    fn a_process_depends_on_another_region_if_it_reaches_only_the_voter_there() {
        let follower = |(region, reaches): (&str, &[&str])| Follower {
            id: 0,
            region: region.into(),
            reaches: reaches.iter().map(ToString::to_string).collect(),
        };
        let followers = [("eu", &["eu"][..]), ("us", &["eu"]), ("ap", &["eu", "us"])].map(follower).into();
        let status = StatusReply { followers, ..StatusReply::default() };
        assert_eq!(["eu", "us", "ap"].map(|region| processes_dependent(&status, region)), [1, 0, 0]);
    }
}
