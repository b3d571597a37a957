//! The raft service, from start to graceful shutdown: operations port, gRPC server, and monitoring of raft.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use common::config::Config as _;
use common::ops::{Dependency, Health};
use common::proto::registry::ownership_server::OwnershipServer;
use common::proto::registry::raft_peer_server::RaftPeerServer;
use common::proto::registry::registry_server::RegistryServer;
use common::tls::Connection;
use futures::Stream;
use futures::future::BoxFuture;
use tokio::time::{MissedTickBehavior, interval, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;
use tonic::transport::Server;
use tonic::transport::server::TcpIncoming;

use crate::access::AccessControl;
use crate::config::Config;
use crate::elections;
use crate::metrics::{self, Metrics};
use crate::network::MESSAGE_BYTES_MAX;
use crate::node::Node;
use crate::peer::PeerService;
use crate::probes;
use crate::service::RegistryService;
use crate::supervisor;

const MONITOR_INTERVAL: Duration = Duration::from_millis(250);
/// How long calls in progress may take after the stop.
const DRAIN_DEADLINE: Duration = Duration::from_secs(3);

/// Runs a voter until `stop`.
///
/// # Errors
/// If the configuration is invalid, the voter cannot start, or raft or a server fails. The process should
/// then be restarted.
pub fn run(config: Config, stop: CancellationToken) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        let problems = config.problems();
        if !problems.is_empty() {
            return Err(common::config::ConfigErrors(problems).into());
        }
        let health = Health::default();
        let store = health.needs("store");
        let leader = health.needs("leader");
        let vote = health.needs("vote");
        let ops = common::ops::serve(config.ops_listen.parse()?, "raft", health, stop.clone());
        let ops = AbortOnDropHandle::new(tokio::spawn(ops));

        let metrics = Metrics::new(prometheus::default_registry())?;
        metrics::export_disk_space(prometheus::default_registry(), &config.data_dir)?;
        let (bootstrap, moves) = (config.bootstrap, config.moves.clone());
        let election_timeout = Duration::from_millis(config.election_slice_ms().1);
        let longest_lease = Duration::from_millis(config.election_max_ms);
        let replace_after = Duration::from_millis(config.replace_disk_after_ms);
        let listen = config.listen.parse().context("`listen`")?;
        let incoming = TcpIncoming::bind(listen)
            .map_err(|e| anyhow::anyhow!("cannot listen on {listen}: {e}"))?
            .with_nodelay(Some(true));
        let tls = config.peer_tls.load().context("`peer_tls`")?;
        let incoming = tls.incoming(incoming);
        let access = Arc::new(AccessControl::new(tls.clone(), metrics.callers_refused.clone()));
        let node = Arc::new(Node::start(config, tls, metrics.clone()).await.context("cannot start raft")?);
        store.up();

        let bootstrapping = AbortOnDropHandle::new(tokio::spawn({
            let node = Arc::clone(&node);
            async move {
                if bootstrap {
                    node.found().await;
                }
            }
        }));

        let connections = AbortOnDropHandle::new(tokio::spawn({
            let node = Arc::clone(&node);
            async move { node.network().keep_connected(node.id()).await }
        }));

        let replacing = Arc::clone(&node).replace_lost_disks(replace_after, stop.clone());
        let replacing = AbortOnDropHandle::new(tokio::spawn(replacing));

        // Stops the server and its streams, when the process is stopped or the voter fails.
        let server_stop = stop.child_token();
        let mut server = AbortOnDropHandle::new(tokio::spawn(serve(
            Arc::clone(&node),
            access,
            metrics.clone(),
            incoming,
            server_stop.clone(),
        )));
        let has_others = !common::solo::is_on();
        let ended = tokio::select! {
            // Polled in order, with the stop first: it ends the server too, which must not be reported as a
            // failure.
            biased;
            () = stop.cancelled() => Ok(()),
            ended = &mut server => Err(failure_of("the gRPC server", ended)),
            ended = ops => Err(failure_of("the operations port", ended)),
            error = monitor(&node, &metrics, &leader, &vote) => Err(error),
            never = supervisor::run(Arc::clone(&node), moves, metrics.clone()) => match never {},
            never = elections::run(Arc::clone(&node), election_timeout) => match never {},
            never = elections::replace_exited_leaders(Arc::clone(&node), longest_lease), if has_others => match never {},
            never = probes::run(Arc::clone(&node)), if has_others => match never {},
        };
        drop((bootstrapping, connections, replacing));
        server_stop.cancel();
        if !server.is_finished() && timeout(DRAIN_DEADLINE, server).await.is_err() {
            tracing::warn!("some calls did not complete in time");
        }
        node.shutdown().await;
        ended
    })
}

fn failure_of(what: &str, ended: Result<anyhow::Result<()>, tokio::task::JoinError>) -> anyhow::Error {
    match ended {
        Ok(Ok(())) => anyhow::anyhow!("{what} stopped unexpectedly"),
        Ok(Err(error)) => error.context(format!("{what} failed")),
        Err(error) => anyhow::Error::new(error).context(format!("{what} panicked")),
    }
}

async fn serve(
    node: Arc<Node>,
    access: Arc<AccessControl>,
    metrics: Metrics,
    incoming: impl Stream<Item = std::io::Result<Connection>> + Send + 'static,
    server_stop: CancellationToken,
) -> anyhow::Result<()> {
    let peers = RaftPeerServer::new(PeerService { node: Arc::clone(&node), access: Arc::clone(&access) })
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    let service = RegistryService {
        node,
        access,
        metrics,
        drains: Arc::default(),
        followers: Arc::default(),
        stop: server_stop.clone(),
    };
    Server::builder()
        .http2_keepalive_interval(Some(common::solo::relaxed(Duration::from_secs(2))))
        .http2_keepalive_timeout(Some(common::solo::relaxed(Duration::from_secs(3))))
        .add_service(peers)
        .add_service(OwnershipServer::new(service.clone()))
        .add_service(RegistryServer::new(service))
        .serve_with_incoming_shutdown(incoming, async move { server_stop.cancelled().await })
        .await?;
    Ok(())
}

/// Updates readiness and metrics. Returns when raft has stopped by itself.
async fn monitor(node: &Node, metrics: &Metrics, leader: &Dependency, vote: &Dependency) -> anyhow::Error {
    let mut tick = interval(common::solo::relaxed(MONITOR_INTERVAL));
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut last_leader = None;
    loop {
        tick.tick().await;
        let raft = node.metrics();
        if let Err(fatal) = &raft.running_state {
            leader.down("raft has stopped");
            return anyhow::Error::new(fatal.clone()).context("raft has stopped");
        }
        // After a panic raft cannot report that it has stopped.
        if node.raft().metrics().has_changed().is_err() {
            leader.down("raft has stopped");
            return anyhow::anyhow!("raft has stopped unexpectedly");
        }
        match (node.is_voter(), node.has_group()) {
            (true, _) => vote.up(),
            (false, false) => {
                vote.down("new disk: this voter does not vote until the registry has admitted it")
            }
            (false, true) => vote.down("this disk is not among the registry's voters"),
        }
        let known = node.leader();
        if known.is_some() && known != last_leader {
            if last_leader.is_some() {
                metrics.leader_changes_total.inc();
            }
            last_leader = known;
            tracing::info!(leader = known, term = raft.current_term, "the registry has a leader");
        }
        match known {
            Some(_) => leader.up(),
            None => leader.down("no recent contact"),
        }
        let (voters, losses_tolerated) = node.redundancy();
        metrics.voters.set(i64::try_from(voters).unwrap_or(i64::MAX));
        metrics.losses_tolerated.set(i64::try_from(losses_tolerated).unwrap_or(i64::MAX));
        let applied = node.registry().read();
        metrics.set(&raft, known.is_some(), applied.registry.journal_count());
        metrics.set_regions(&applied.registry);
        metrics
            .upgrade_unfinished
            .set(i64::from(applied.registry.platform().version < common::version::NEWEST));
    }
}
