//! Sends a regional process's heartbeats.

use std::time::Duration;

use common::RegionName;
use common::proto::registry as proto;
use common::proto::registry::ownership_client::OwnershipClient;
use common::timeouts::AdaptiveTimeout;
use tonic::Code;
use tonic::transport::Channel;

use super::{CallError, HeartbeatReport, RegionState, RegistryClient, StorePosition};
use crate::wire;

/// The shortest and the longest limit for one voter, including the forwarding to the leader. Then the next voter is tried.
const ATTEMPT_TIMEOUT: Duration = Duration::from_millis(700);
const ATTEMPT_TIMEOUT_MAX: Duration = Duration::from_secs(4);

pub(super) fn timeout() -> AdaptiveTimeout {
    AdaptiveTimeout::new(ATTEMPT_TIMEOUT, ATTEMPT_TIMEOUT_MAX)
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HeartbeatError {
    /// No voter accepted the heartbeat. The next one may succeed.
    #[error("no voter accepted the heartbeat: {0}")]
    NotDelivered(String),
    /// The registry has ended the session. The process must stop leading journals at once, and open a new
    /// session.
    #[error("the session has ended")]
    Ended,
}

/// The registry's reply to a heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeartbeatReply {
    pub state: RegionState,
    pub incarnation: u64,
    /// The highest position that any process has reported for this region's store. A position read after this
    /// reply must not be lower.
    pub highest: Option<StorePosition>,
}

impl RegistryClient {
    /// Sends a heartbeat to one voter after the other, until one responds or `within` has passed.
    pub async fn send_heartbeat(
        &self,
        session: u64,
        region: &RegionName,
        beat: HeartbeatReport,
        store: Option<StorePosition>,
        within: Duration,
    ) -> Result<HeartbeatReply, HeartbeatError> {
        let HeartbeatReport { healthy, caught_up } = beat;
        let store = store.map(Into::into);
        let (region, version) = (region.to_string(), common::version::NEWEST);
        let request = proto::BeatRequest { session, region, healthy, caught_up, store, version };
        let send = |mut voter: OwnershipClient<Channel>| {
            let request = request.clone();
            async move { voter.beat(request).await }
        };
        match self.call_within(within, &self.0.heartbeat_timeout, OwnershipClient::new, send).await {
            Ok(reply) => to_reply(reply),
            Err(CallError::Status(status)) if status.code() == Code::NotFound => Err(HeartbeatError::Ended),
            Err(CallError::Status(status)) => Err(HeartbeatError::NotDelivered(status.message().to_owned())),
            Err(CallError::Unavailable(why)) => Err(HeartbeatError::NotDelivered(why)),
        }
    }
}

fn to_reply(reply: proto::BeatReply) -> Result<HeartbeatReply, HeartbeatError> {
    let state =
        wire::region_state(&reply.state).map_err(|error| HeartbeatError::NotDelivered(error.to_string()))?;
    Ok(HeartbeatReply { state, incarnation: reply.incarnation, highest: reply.highest.map(Into::into) })
}
