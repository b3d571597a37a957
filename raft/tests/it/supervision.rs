//! Real voters, and simulated regional processes that send heartbeats or stop sending them: regions go down
//! in time and come up again; journals are moved, drained and returned home; and only the leader decides.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use common::proto::registry::ownership_client::OwnershipClient;
use common::proto::registry::{MoveRequest, RegionRequest};
use common::{JournalId, RegionName};
use raft::client::{
    HeartbeatError, HeartbeatReport, RegionState, RegistryClient, RegistryError, RegistryView, StorePosition,
};
use tokio_util::sync::{CancellationToken, DropGuard};
use tonic::Code;

use crate::support::{Group, REGIONS, create_journals, new_journal, region, until};

const HEALTHY: HeartbeatReport = HeartbeatReport { healthy: true, caught_up: true };

/// A regional process as the registry sees it: it opens sessions and sends heartbeats until it is dropped.
struct Process {
    session: Arc<Mutex<u64>>,
    beat: Arc<Mutex<HeartbeatReport>>,
    accepted: Arc<AtomicUsize>,
    _stop: DropGuard,
}

impl Process {
    async fn start(client: &RegistryClient, name: &str, url: &str) -> Self {
        let (client, name, url) = (client.clone(), region(name), url.to_owned());
        let open = async |client: &RegistryClient| {
            client.open_session(&name, &url, "http://replication", vec![]).await.unwrap()
        };
        let session = Arc::new(Mutex::new(open(&client).await));
        let (beat, stop) = (Arc::new(Mutex::new(HEALTHY)), CancellationToken::new());
        let count = Arc::new(AtomicUsize::new(0));
        let (session_no, current_beat, stopped, counter) =
            (session.clone(), beat.clone(), stop.clone(), count.clone());
        tokio::spawn(async move {
            while !stopped.is_cancelled() {
                let (session, report) = (*session_no.lock().unwrap(), *current_beat.lock().unwrap());
                let accepted =
                    client.send_heartbeat(session, &name, report, None, Duration::from_secs(1)).await;
                counter.fetch_add(usize::from(accepted.is_ok()), Ordering::Relaxed);
                if accepted == Err(HeartbeatError::Ended) {
                    let next = client.open_session(&name, &url, "http://replication", vec![]).await;
                    if let Ok(next) = next {
                        *session_no.lock().unwrap() = next;
                    }
                }
                tokio::time::sleep(Duration::from_millis(200)).await;
            }
        });
        Self { session, beat, accepted: count, _stop: stop.drop_guard() }
    }

    fn session(&self) -> u64 {
        *self.session.lock().unwrap()
    }

    /// Waits until the registry has accepted `times` further heartbeats.
    async fn wait_for_heartbeats(&self, times: usize) {
        let target = self.accepted.load(Ordering::Relaxed) + times;
        until("accepted heartbeats", async || {
            (self.accepted.load(Ordering::Relaxed) >= target).then_some(())
        })
        .await;
    }

    fn set_beat(&self, beat: HeartbeatReport) {
        *self.beat.lock().unwrap() = beat;
    }
}

fn code<T: std::fmt::Debug>(answer: Result<T, RegistryError>) -> String {
    match answer {
        Err(RegistryError::Refused(refused)) => refused.code,
        other => panic!("{other:?}"),
    }
}

struct Platform {
    group: Group,
    client: RegistryClient,
    view: RegistryView,
    processes: BTreeMap<&'static str, Process>,
    _stop: DropGuard,
}

impl Platform {
    async fn start() -> Self {
        let group = Group::started(3, |config| {
            config.liveness.session_timeout_ms = 1000;
            config.liveness.region_timeout_ms = 1500;
            config.liveness.boot_patience_ms = 20_000;
            config.liveness.steady_ms = 1000;
            config.moves.home_after_ms = 1000;
            config.moves.home_per_sec = 100;
        });
        let client = group.client();
        let stop = CancellationToken::new();
        let view = client.watch(stop.clone());
        let mut processes = BTreeMap::new();
        for name in REGIONS {
            processes.insert(name, Process::start(&client, name, &format!("http://{name}-0")).await);
        }
        Self { group, client, view, processes, _stop: stop.drop_guard() }
    }

    fn state(&self, name: &str) -> Option<RegionState> {
        self.view.regions().into_iter().find(|r| r.name == region(name)).map(|r| r.state)
    }

    async fn wait_for_state(&self, name: &str, state: RegionState) {
        until("a region's state", async || (self.state(name) == Some(state)).then_some(())).await;
    }

    fn owned_by(&self, journals: &[JournalId], name: &str) -> usize {
        let owner = |id: &JournalId| self.view.journal(*id).map(|journal| journal.owner);
        journals.iter().filter(|id| owner(id) == Some(region(name))).count()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_lost_regions_journals_move_to_other_regions_and_back_home() {
    let mut platform = Platform::start().await;
    let journals = create_journals(&platform.client, 90).await;
    until("the view", async || (platform.view.len() == 90).then_some(())).await;
    let endpoints = platform.view.sessions();
    assert!(endpoints.iter().all(|session| session.grpc_url == "http://replication"));
    let placed = journals.iter().copied().find(|id| id.is_home(&region("eu"))).unwrap();
    platform.client.move_journal(placed, &region("ap"), 1).await.unwrap();

    let lost = Instant::now();
    drop(platform.processes.remove("us"));
    platform.wait_for_state("us", RegionState::Down).await;
    let took = lost.elapsed();
    println!("the loss was decided after {took:?}");
    assert!(took > Duration::from_secs(1), "not before the timeout");
    until("its shows in other regions", async || (platform.owned_by(&journals, "us") == 0).then_some(()))
        .await;
    until("its session's end", async || {
        let of_us = |session: &raft::client::SessionRecord| session.region == region("us");
        (!platform.view.sessions().iter().any(of_us)).then_some(())
    })
    .await;
    let epochs = |name: &str| {
        let of_home = journals.iter().filter(|id| id.is_home(&region(name)) && **id != placed);
        of_home.map(|id| platform.view.journal(*id).unwrap().epoch).collect::<Vec<_>>()
    };
    assert!(epochs("us").iter().all(|epoch| *epoch == 2) && epochs("eu").iter().all(|epoch| *epoch == 1));

    // The region is back, but not caught up, so it stays down.
    let back = Process::start(&platform.client, "us", "http://us-1").await;
    back.set_beat(HeartbeatReport { healthy: true, caught_up: false });
    back.wait_for_heartbeats(12).await;
    assert_eq!(platform.state("us"), Some(RegionState::Down));
    back.set_beat(HEALTHY);
    platform.wait_for_state("us", RegionState::Up).await;
    until("its shows in their home region", async || {
        (platform.owned_by(&journals, "us") == 30).then_some(())
    })
    .await;
    assert_eq!(platform.view.journal(placed).unwrap().owner, region("ap"), "an operator moved it there");
    platform.processes.insert("us", back);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_leader_restarts_the_timers_and_continues_the_supervision() {
    let mut platform = Platform::start().await;
    let journals = create_journals(&platform.client, 30).await;
    let sessions: Vec<u64> = platform.processes.values().map(Process::session).collect();
    for _ in 0..2 {
        let leader = platform.group.leader().await;
        platform.group.voters[leader].stop().await;
        platform.group.leader().await;
        platform.group.voters[leader].start();
        platform.group.status_when(leader, |s| !s.leader.is_empty()).await;
    }
    for process in platform.processes.values() {
        process.wait_for_heartbeats(10).await;
    }
    let after: Vec<u64> = platform.processes.values().map(Process::session).collect();
    assert_eq!(sessions, after, "no session was ended");

    // The leader and its region fail together.
    let leader = platform.group.leader().await;
    let name = REGIONS[leader];
    let started = Instant::now();
    drop(platform.processes.remove(name));
    platform.group.voters[leader].stop().await;
    platform.wait_for_state(name, RegionState::Down).await;
    println!("the loss of a region with the registry's leader was decided after {:?}", started.elapsed());
    until("its shows in other regions", async || (platform.owned_by(&journals, name) == 0).then_some(()))
        .await;
    let others = platform.view.regions().into_iter().filter(|r| r.name != region(name));
    assert!(others.into_iter().all(|r| r.state == RegionState::Up));
    platform.group.voters[leader].start();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_region_whose_port_closes_is_down_without_a_timeout() {
    let group = Group::started(1, |config| {
        config.liveness.region_timeout_ms = 3_600_000;
        config.liveness.boot_patience_ms = 3_600_000;
    });
    let (client, stop) = (group.client(), CancellationToken::new());
    let view = client.watch(stop.clone());
    let _stop = stop.drop_guard();
    let is_down = || view.regions().iter().any(|r| r.name == region("us") && r.state == RegionState::Down);
    let survivor = Process::start(&client, "eu", "http://eu-0").await;
    let address = common::loopback::unused_address().unwrap();
    let port = tokio::net::TcpListener::bind(address).await.unwrap();
    client.open_session(&region("us"), "http://us-0", &format!("http://{address}"), vec![]).await.unwrap();
    // The voter has recorded the first probe when it begins the second.
    for _ in 0..2 {
        drop(tokio::time::timeout(Duration::from_secs(60), port.accept()).await.unwrap().unwrap());
    }
    survivor.wait_for_heartbeats(5).await;
    assert!(!is_down(), "a silent process with an open port may be paused");
    drop(port);
    until("the region to be down", async || is_down().then_some(())).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dead_processs_session_ends_within_two_seconds_if_others_are_running() {
    let platform = Platform::start().await;
    let second = Process::start(&platform.client, "eu", "http://eu-1").await;
    let has = |session_no: u64| platform.view.sessions().iter().any(|session| session.no == session_no);
    let session_no = second.session();
    until("its session", async || has(session_no).then_some(())).await;
    second.wait_for_heartbeats(10).await;
    assert!(has(session_no), "the session of a running process stays open");
    drop(second);
    let started = Instant::now();
    until("its end", async || (!has(session_no)).then_some(())).await;
    println!("a dead process's session ended after {:?}", started.elapsed());
    assert_eq!(platform.state("eu"), Some(RegionState::Up));

    // The process was only silent, and sends a late heartbeat.
    let late = platform
        .client
        .send_heartbeat(session_no, &region("eu"), HEALTHY, None, Duration::from_secs(2))
        .await;
    assert_eq!(late, Err(HeartbeatError::Ended));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_drained_region_loses_its_journals_and_refusals_carry_codes() {
    let platform = Platform::start().await;
    let journals = create_journals(&platform.client, 60).await;
    let client = &platform.client;
    let [eu, us] = ["eu", "us"].map(region);
    assert_eq!(client.drain(&eu).await.unwrap().state, RegionState::Draining);
    assert_eq!(client.drain(&eu).await.unwrap().state, RegionState::Draining, "a repeat");
    until("the region to own no shows", async || (platform.owned_by(&journals, "eu") == 0).then_some(()))
        .await;

    let journal = journals.iter().copied().find(|id| id.is_home(&us)).unwrap();
    let at = async |to: &RegionName, epoch| client.move_journal(journal, to, epoch).await;
    assert_eq!(code(at(&eu, 1).await), "region-not-up");
    assert_eq!(code(at(&region("mars"), 1).await), "not-a-replica");
    assert_eq!(code(at(&region("ap"), 9).await), "epoch-passed");
    assert_eq!(at(&region("ap"), 1).await.unwrap().epoch, 2);
    assert_eq!(at(&region("ap"), 1).await.unwrap().epoch, 2, "a repeat");
    assert_eq!(code(at(&us, 1).await), "epoch-passed", "of two moves with the same epoch one succeeds");
    assert_eq!(code(client.move_journal(new_journal("eu"), &us, 1).await), "unknown-show");
    let to_two = client.change_replicas(journal, &[us.clone(), region("ap")], 2).await.unwrap();
    assert_eq!((to_two.epoch, to_two.prior.len()), (3, 3));
    assert_eq!(code(client.change_replicas(journal, &[region("ap")], 3).await), "change-under-way");
    assert_eq!(code(client.settle_replicas(journal, 2).await), "epoch-passed");
    assert!(client.settle_replicas(journal, 3).await.unwrap().prior.is_empty());
    assert_eq!(code(client.drain(&us).await), "another-region-drains");
    assert_eq!(code(client.drain(&region("mars")).await), "unknown-region");
    for name in [&eu, &us] {
        assert_eq!(client.undrain(name).await.unwrap().state, RegionState::Up);
    }
    until("all shows in their home region", async || {
        (platform.owned_by(&journals, "eu") == 20 && platform.owned_by(&journals, "us") >= 19).then_some(())
    })
    .await;

    // A voter that forwards a call returns the refusal's code too. A malformed request is not a refusal.
    let other = (platform.group.leader().await + 1) % 3;
    let mut raw = OwnershipClient::connect(platform.group.voters[other].url()).await.unwrap();
    let request = MoveRequest { show_id: journal.to_string(), to: "mars".into(), if_epoch: 3 };
    let status = raw.r#move(request).await.unwrap_err();
    assert_eq!(status.metadata().get("marquee-refusal").unwrap(), "not-a-replica");
    let bad = raw.drain(RegionRequest { region: "not a name".into() }).await.unwrap_err();
    assert_eq!(bad.code(), Code::InvalidArgument);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_lost_store_ends_its_regions_sessions() {
    let platform = Platform::start().await;
    let journals = create_journals(&platform.client, 3).await;
    let client = &platform.client;
    let eu = region("eu");
    let session = platform.processes["eu"].session();
    let mark = |flushed| Some(StorePosition { system: 1, timeline: 1, flushed });
    let within = Duration::from_secs(2);
    let first = client.send_heartbeat(session, &eu, HEALTHY, mark(500), within).await.unwrap();
    assert_eq!((first.highest, first.incarnation, first.state), (mark(500), 0, RegionState::Up));
    let second = client.send_heartbeat(session, &eu, HEALTHY, mark(400), within).await.unwrap();
    assert_eq!(second.highest, mark(500), "later reads must not be lower");
    assert_eq!(client.report_lost_store(&eu, 0).await.unwrap().incarnation, 1);
    assert_eq!(
        client.report_lost_store(&eu, 0).await.unwrap().incarnation,
        1,
        "a second report has no effect"
    );
    until("another session", async || (platform.processes["eu"].session() > session).then_some(())).await;
    for journal in journals {
        assert_eq!(client.get_journal(journal).await.unwrap().unwrap().epoch, 2);
    }
    let current_session = platform.processes["eu"].session();
    let reply = client.send_heartbeat(current_session, &eu, HEALTHY, mark(10), within).await.unwrap();
    assert_eq!((reply.highest, reply.incarnation), (mark(10), 1));
}
