//! Three regions, each a process with a database of its own, and links between them that can be cut. There is
//! no registry: the tests set the owner of each show.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;
use std::time::Instant;

use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio_util::sync::DropGuard;
use tonic::transport::server::TcpIncoming;

use super::*;
use crate::compare::Target;

pub(super) const NAMES: [&str; 3] = ["eu", "us", "ap"];

/// One direction between two regions, which can be cut.
struct Link {
    url: String,
    cut: Arc<AtomicBool>,
    /// Cancelled to close the open connections.
    connections: Arc<Mutex<CancellationToken>>,
}

impl Link {
    async fn to(target: std::net::SocketAddr) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (cut, connections) =
            (Arc::new(AtomicBool::new(false)), Arc::<Mutex<CancellationToken>>::default());
        let (is_cut, present) = (cut.clone(), connections.clone());
        tokio::spawn(async move {
            while let Ok((mut near, _)) = listener.accept().await {
                if is_cut.load(Ordering::SeqCst) {
                    continue;
                }
                let ended = present.lock().unwrap().clone();
                tokio::spawn(async move {
                    let Ok(mut far) = TcpStream::connect(target).await else { return };
                    tokio::select! {
                        () = ended.cancelled() => {}
                        _ = tokio::io::copy_bidirectional(&mut near, &mut far) => {}
                    }
                });
            }
        });
        Self { url, cut, connections }
    }

    fn cut(&self, cut: bool) {
        self.cut.store(cut, Ordering::SeqCst);
        if cut {
            std::mem::take(&mut *self.connections.lock().unwrap()).cancel();
        }
    }
}

pub(super) struct Platform {
    _server: TestPostgres,
    pub engines: BTreeMap<&'static str, Engine>,
    pub urls: BTreeMap<&'static str, String>,
    links: BTreeMap<(&'static str, &'static str), Arc<Link>>,
    /// The address at which each region receives the others' journals.
    ports: BTreeMap<&'static str, std::net::SocketAddr>,
    lives: u64,
    stop: CancellationToken,
    _guard: DropGuard,
}

impl Platform {
    pub async fn start() -> Self {
        let server = TestPostgres::shared();
        let stop = CancellationToken::new();
        let (mut urls, mut incoming, mut links) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let mut ports = BTreeMap::new();
        for name in NAMES {
            urls.insert(name, server.create_migrated(name, Schema::Regional).await);
            let port = crate::run::bind("127.0.0.1:0").unwrap();
            let address = port.local_addr().unwrap();
            for from in NAMES.into_iter().filter(|from| *from != name) {
                links.insert((from, name), Arc::new(Link::to(address).await));
            }
            ports.insert(name, address);
            incoming.insert(name, port);
        }
        let (engines, guard) = (BTreeMap::new(), stop.clone().drop_guard());
        let mut platform =
            Self { _server: server, engines, urls, links, ports, lives: 0, stop, _guard: guard };
        for (name, port) in incoming {
            platform.begin(name, port);
        }
        platform
    }

    /// Starts a process of the region.
    fn begin(&mut self, name: &'static str, port: TcpIncoming) {
        self.lives += 1;
        let ways: BTreeMap<RegionName, String> = NAMES
            .into_iter()
            .filter(|to| *to != name)
            .map(|to| (region(to), self.links[&(name, to)].url.clone()))
            .collect();
        let there = ways.clone();
        let endpoints: Endpoints = Arc::new(move |to| there.get(to).cloned().into_iter().collect());
        let engine = Engine::start(Deps {
            region: region(name),
            regions: NAMES.map(region).to_vec(),
            endpoints,
            stop: self.stop.child_token(),
            ..deps(&self.urls[name], self.lives)
        });
        let targets =
            (1..).zip(ways).map(|(session, (region, url))| Target { region, session, url, is_up: true });
        let targets: Vec<Target> = targets.collect();
        engine.join(port, Arc::new(move || targets.clone()), None);
        self.engines.insert(name, engine);
    }

    /// Ends the region's process, with everything that it had in memory, and starts another one with the same
    /// records of ownership.
    pub async fn restart(&mut self, name: &'static str, shows: &[ShowId]) {
        let before = self.engines.remove(name).unwrap();
        before.stop.cancel();
        before.leaders.stop_leading();
        let address = self.ports[name].to_string();
        let mut port = None;
        wait_until("its port is free", || {
            port = crate::run::bind(&address).ok();
            std::future::ready(port.is_some())
        })
        .await;
        self.begin(name, port.unwrap());
        for record in shows.iter().filter_map(|show| before.view.journal((*show).into())) {
            self.engines[name].view.note(record);
        }
    }

    /// Informs all regions that `owner` owns the show.
    pub fn owned(&self, show: impl Into<JournalId> + Copy, owner: &str, epoch: u64) {
        for engine in self.engines.values() {
            Self::set_owner(engine, show, owner, epoch);
        }
    }

    pub fn set_owner(engine: &Engine, show: impl Into<JournalId>, owner: &str, epoch: u64) {
        let (home, owner, replicas) = (region("eu"), region(owner), NAMES.map(region).to_vec());
        engine.view.note(JournalRecord { id: show.into(), home, owner, epoch, replicas, prior: Vec::new() });
    }

    /// A show that eu leads.
    pub async fn show(&self) -> ShowId {
        let (id, group) = new_show();
        self.owned(id, "eu", 1);
        self.engines["eu"].leaders.create(id, group).await.unwrap();
        id
    }

    pub fn cut(&self, from: &'static str, to: &'static str, cut: bool) {
        self.links[&(from, to)].cut(cut);
    }

    /// Cuts all links from and to a region, or restores them.
    pub fn set_partitioned(&self, name: &'static str, cut: bool) {
        for ((from, to), link) in &self.links {
            if *from == name || *to == name {
                link.cut(cut);
            }
        }
    }

    pub fn heal(&self) {
        self.links.values().for_each(|link| link.cut(false));
    }

    pub fn book(
        &self,
        at: &str,
        show: ShowId,
        seat: &str,
        key: Option<[u8; 16]>,
    ) -> JoinHandle<BookingResult> {
        let (engine, booking) = (self.engines[at].clone(), reserve_seat(show, seat, key));
        tokio::spawn(async move { engine.leaders.execute(show, booking).await.map(|(_, answer)| answer) })
    }

    pub async fn booked(&self, at: &str, show: ShowId, seat: &str) {
        let answer = self.book(at, show, seat, None).await.unwrap();
        assert!(matches!(answer, Ok(CommandResult::Done { .. })), "{seat}: {answer:?}");
    }

    /// The number up to which a region knows entries to be committed, and the hash of every entry that it
    /// holds.
    pub async fn journal(&self, at: &str, show: impl Into<JournalId>) -> (i64, Vec<Vec<u8>>) {
        let show: JournalId = show.into();
        let client = self.engines[at].pool.get().await.unwrap();
        let head = "SELECT committed FROM show_head WHERE show_id = $1";
        let committed = client.query_opt(head, &[&show.0]).await.unwrap().map_or(0, |row| row.get(0));
        let select = "SELECT hash FROM show_journal WHERE show_id = $1 ORDER BY seq";
        let rows = client.query(select, &[&show.0]).await.unwrap();
        (committed, rows.iter().map(|row| row.get(0)).collect())
    }

    pub async fn lengths(&self, at: &str, shows: &[ShowId]) -> Vec<usize> {
        let journals = shows.iter().map(async |show| self.journal(at, *show).await.1.len());
        futures::future::join_all(journals).await
    }

    /// Waits until all regions hold the same journal, all of it committed. Returns the hashes.
    pub async fn agree(&self, show: impl Into<JournalId> + Copy) -> Vec<Vec<u8>> {
        let deadline = Instant::now() + PATIENCE;
        loop {
            let mut journals = Vec::new();
            for name in NAMES {
                journals.push(self.journal(name, show).await);
            }
            let (committed, hashes) = &journals[0];
            if journals.iter().all(|other| other == &journals[0]) && *committed == hashes.len() as i64 {
                return hashes.clone();
            }
            let positions: Vec<_> = journals.iter().map(|(c, h)| (*c, h.len())).collect();
            assert!(Instant::now() < deadline, "the journals still differ: {positions:?}");
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }
}

pub(super) type BookingResult = Result<CommandResult, LeaderError>;

/// Books a seat at `eu` such that the entry reaches `at`, but the answer does not come back. A lock on the
/// show's head delays the write in `at` until the link is cut.
pub(super) async fn strand(
    platform: &Platform,
    at: &'static str,
    show: ShowId,
    seat: &str,
    key: [u8; 16],
) -> JoinHandle<BookingResult> {
    wait_until("its journal has caught up", async || {
        platform.journal(at, show).await.1 == platform.journal("eu", show).await.1
    })
    .await;
    let mut client = platform.engines[at].pool.get().await.unwrap();
    let lock = client.transaction().await.unwrap();
    lock.execute("SELECT 1 FROM show_head WHERE show_id = $1 FOR UPDATE", &[&show.0]).await.unwrap();
    let booking = platform.book("eu", show, seat, Some(key));
    let waits = "SELECT count(*) FROM pg_stat_activity
                  WHERE wait_event_type = 'Lock' AND datname = current_database()";
    let watcher = platform.engines[at].pool.get().await.unwrap();
    wait_until("its write", async || watcher.query_one(waits, &[]).await.unwrap().get::<_, i64>(0) > 0).await;
    platform.set_partitioned("eu", true);
    lock.rollback().await.unwrap();
    booking
}
