//! The voters that a client knows: those of its configuration, then those that the registry names.
//!
//! The list only grows, so a position in it keeps its meaning. A removed voter costs one failed attempt when the
//! preferred one is lost.

use std::sync::{Arc, RwLock};
use std::time::Duration;

use common::RegionName;
use common::proto::registry as proto;
use common::proto::registry::ownership_client::OwnershipClient;
use common::proto::registry::registry_client::RegistryClient as GrpcClient;
use common::tls::{Tls, names};
use futures::future::join_all;
use tokio::time::{sleep, timeout};
use tonic::transport::Channel;

use super::ATTEMPT_TIMEOUT;
use crate::disk::voter_of;

/// No further voters are learned beyond this number.
const VOTERS_MAX: usize = 32;
/// The pauses between two surveys: usually, and while their results change or no voter answers.
const SURVEY_EVERY: Duration = Duration::from_secs(5);
const SURVEY_AGAIN: Duration = Duration::from_millis(200);

/// Cheap to clone; all clones share the list.
#[derive(Clone)]
pub(super) struct Voters {
    tls: Tls,
    known: Arc<RwLock<Vec<(String, Channel)>>>,
}

impl Voters {
    pub fn new(urls: &[String], tls: &Tls) -> anyhow::Result<Self> {
        anyhow::ensure!(!urls.is_empty(), "the registry needs at least one URL");
        let connect = |url: &String| anyhow::Ok((url.clone(), tls.channel(url, names::REGISTRY)?));
        let known = urls.iter().map(connect).collect::<Result<_, _>>()?;
        Ok(Self { tls: tls.clone(), known: Arc::new(RwLock::new(known)) })
    }

    /// Never empty.
    pub fn channels(&self) -> Vec<Channel> {
        let known = self.known.read().expect("no code panics while holding it");
        known.iter().map(|(_, channel)| channel.clone()).collect()
    }

    /// The status of each voter that responds.
    pub async fn statuses(&self) -> Vec<proto::StatusReply> {
        let ask = |channel| async move {
            let mut voter = GrpcClient::new(channel);
            Some(
                timeout(ATTEMPT_TIMEOUT, voter.status(proto::StatusRequest {}))
                    .await
                    .ok()?
                    .ok()?
                    .into_inner(),
            )
        };
        join_all(self.channels().into_iter().map(ask)).await.into_iter().flatten().collect()
    }

    /// Adds the voters that `answers` name, except those that have answered, which are known under some URL. Returns
    /// whether there were any.
    pub fn learn(&self, answers: &[proto::StatusReply]) -> bool {
        let mut known = self.known.write().expect("no code panics while holding it");
        let before = known.len();
        for member in answers.iter().flat_map(|status| &status.members) {
            let is_known = known.iter().any(|(url, _)| *url == member.url)
                || answers.iter().any(|status| voter_of(status.node_id) == member.voter);
            if !is_known
                && known.len() < VOTERS_MAX
                && let Ok(channel) = self.tls.channel(&member.url, names::REGISTRY)
            {
                tracing::info!(url = member.url, "learned a voter from the registry");
                known.push((member.url.clone(), channel));
            }
        }
        known.len() > before
    }

    /// Keeps learning voters. A process of a `region` also tells them which of them it reaches, for `ready-to-lose`.
    pub async fn survey(&self, region: Option<RegionName>) -> std::convert::Infallible {
        let id = rand::random();
        let mut reached_before = Vec::new();
        loop {
            let answers = self.statuses().await;
            if self.learn(&answers) {
                continue;
            }
            let mut reaches: Vec<String> =
                answers.into_iter().filter(|status| !status.new_disk).map(|status| status.node).collect();
            reaches.sort();
            reaches.dedup();
            if let Some(region) = &region {
                self.announce(proto::Follower { id, region: region.to_string(), reaches: reaches.clone() })
                    .await;
            }
            let is_steady = !reaches.is_empty() && reaches == reached_before;
            reached_before = reaches;
            sleep(if is_steady { common::solo::relaxed(SURVEY_EVERY) } else { SURVEY_AGAIN }).await;
        }
    }

    /// Failures are ignored: the next survey repeats it, and voters of older releases lack the call.
    async fn announce(&self, follower: proto::Follower) {
        let send = |channel| {
            let follower = follower.clone();
            async move {
                let mut voter = OwnershipClient::new(channel);
                let _ = timeout(ATTEMPT_TIMEOUT, voter.announce(follower)).await;
            }
        };
        join_all(self.channels().into_iter().map(send)).await;
    }
}
