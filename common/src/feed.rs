//! Client of `global`'s feed: a stream that is resumed from the last applied position for as long as the
//! process lives. What an update does is up to the service ([`Follower::apply`]).

use std::time::Duration;

use futures::StreamExt;
use tokio_util::sync::CancellationToken;
use tonic::transport::Channel;

use crate::authz::jwt::JwkSet;
use crate::authz::{Authority, Inheritance, Policy, Rule};
use crate::backoff::Backoff;
use crate::proto::feed::feed_client::FeedClient;
use crate::proto::feed::update::Update as Kind;
use crate::proto::feed::{FollowRequest, Revocation, Update, revocation};

/// Most updates passed to one [`Follower::apply`].
const MAX_CHUNK: usize = 512;
/// 200 to 500 ms. It does not grow, because revocations wait for the feed.
const RECONNECT: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_millis(500)).jitter(0.6);

/// The service's side of the feed.
#[tonic::async_trait]
pub trait Follower: Send + Sync + 'static {
    /// The position to resume from. Called on every connection.
    async fn position(&self) -> anyhow::Result<i64>;
    /// Applies updates in order, and durably where the service stores them. A call gets all updates that have
    /// arrived, so that a whole catalogue does not delay a revocation. On an error the stream is closed, and
    /// `global` sends the updates again.
    async fn apply(&self, updates: Vec<Update>) -> anyhow::Result<()>;
    /// Reports that the stream is up (`None`) or down (the reason), for readiness and for the age of the
    /// local copy.
    fn connection(&self, fault: Option<String>);
}

/// Which updates a service subscribes to besides policy, signing keys and revocations.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wanted {
    pub movies: bool,
    pub companies: bool,
    /// The keys that encrypt personal data: secret, only for services that store such data.
    pub month_keys: bool,
}

/// Follows the feed until `stop`, reconnecting after every interruption.
pub async fn follow(
    channel: Channel,
    name: String,
    wanted: Wanted,
    follower: impl Follower,
    stop: CancellationToken,
) {
    loop {
        let outcome = tokio::select! {
            () = stop.cancelled() => return,
            outcome = stream(channel.clone(), &name, wanted, &follower) => outcome,
        };
        let reason = outcome.err().map_or_else(|| "the stream ended".to_owned(), |e| format!("{e:#}"));
        tracing::warn!(reason, "feed interrupted, reconnecting");
        follower.connection(Some(reason));
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(RECONNECT.pause(1)) => {}
        }
    }
}

async fn stream(
    channel: Channel,
    name: &str,
    wanted: Wanted,
    follower: &impl Follower,
) -> anyhow::Result<()> {
    let after = follower.position().await?;
    let Wanted { movies, companies, month_keys } = wanted;
    let request = FollowRequest { follower: name.to_owned(), after, movies, month_keys, companies };
    let updates = FeedClient::new(channel).follow(request).await?.into_inner();
    let mut chunks = updates.ready_chunks(MAX_CHUNK);
    // `global` sends a heartbeat every second, so a silent connection is dead.
    while let Some(chunk) = tokio::time::timeout(Duration::from_secs(5), chunks.next()).await? {
        let (mut received, mut fault) = (Vec::with_capacity(chunk.len()), None);
        for update in chunk {
            match update {
                Ok(update) => received.push(update),
                Err(status) => fault = Some(status),
            }
        }
        if !received.is_empty() {
            follower.apply(received).await?;
            follower.connection(None);
        }
        if let Some(status) = fault {
            return Err(status.into());
        }
    }
    Ok(())
}

/// Applies policy, signing keys and revocations to `authority`; ignores other updates.
pub async fn apply_to_authority(authority: &Authority, update: &Update) -> anyhow::Result<()> {
    match &update.update {
        Some(Kind::Policy(policy)) => authority.set_policy(to_policy(policy).await?),
        Some(Kind::Keys(keys)) => authority.set_keys(&serde_json::from_str::<JwkSet>(&keys.jwks)?),
        Some(Kind::Revocation(revocation)) => apply_revocation(authority, revocation)?,
        Some(
            Kind::Movie(_) | Kind::Companies(_) | Kind::Shop(_) | Kind::MonthKeys(_) | Kind::Heartbeat(_),
        )
        | None => {}
    }
    Ok(())
}

async fn to_policy(policy: &crate::proto::feed::Policy) -> anyhow::Result<Policy> {
    let rules: Vec<Rule> = policy
        .rules
        .iter()
        .map(|r| Rule {
            role: r.role.clone(),
            region: r.region.clone(),
            resource: r.resource.clone(),
            action: r.action.clone(),
        })
        .collect();
    let roles: Vec<Inheritance> = policy
        .roles
        .iter()
        .map(|r| Inheritance { role: r.role.clone(), includes: r.includes.clone() })
        .collect();
    Policy::new(policy.version, &rules, &roles).await
}

fn apply_revocation(authority: &Authority, revocation: &Revocation) -> anyhow::Result<()> {
    match &revocation.who {
        Some(revocation::Who::SessionId(id)) => authority.revoke_session(id.parse()?, revocation.expires_at),
        Some(revocation::Who::User(user)) => {
            authority.revoke_user_below(user.user_id.parse()?, user.min_version, revocation.expires_at);
        }
        None => {}
    }
    Ok(())
}
