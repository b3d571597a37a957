//! Compares replicas in Postgres with replicas in memory: the same requests, lost, duplicated, delayed and reordered,
//! must lead to the same answers and journals. Real leaders send the requests, several of one journal at once.
//!
//! `REPLICA_SEEDS` sets the number of random schedules; `REPLICA_SEED` runs a single one.

use std::collections::{BTreeMap, BTreeSet};

use migrations::Schema;
use migrations::testing::TestPostgres;
use prost::Message;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom;
use rand::{Rng, SeedableRng};
use replication::memory::Store;
use replication::{Effect, Leader, Limits, Strict, Term};

use super::*;
use crate::replica_store::wire::{self, JournalRequest};

const REGIONS: [&str; 3] = ["ap", "eu", "us"];
const STEPS: usize = 150;

/// The replicas of one region, in memory and in Postgres.
struct Twin {
    memory: BTreeMap<JournalId, Store<Regional>>,
    postgres: ReplicaStore,
}

struct World {
    random: SmallRng,
    journals: Vec<JournalId>,
    twins: BTreeMap<RegionName, Twin>,
    /// The newest leader is the last.
    leaders: Vec<(JournalId, Leader<Regional>)>,
    requests: Vec<(RegionName, JournalId, Request)>,
    answers: Vec<(RegionName, JournalId, Reply)>,
    epoch: u64,
    now: u64,
    committed: usize,
    seen: BTreeMap<&'static str, usize>,
}

impl World {
    async fn new(server: &TestPostgres, seed: u64) -> Self {
        let mut twins = BTreeMap::new();
        for name in REGIONS {
            let url = server.create_migrated(&format!("{name}_{seed}"), Schema::Regional).await;
            let pool = migrations::pool(&url, 8).unwrap();
            let postgres = store(&pool, Fixed::member(), Guard::default());
            twins.insert(region(name), Twin { memory: BTreeMap::new(), postgres });
        }
        Self {
            random: SmallRng::seed_from_u64(seed),
            journals: (0..3).map(|_| common::JournalId::from(common::ShowId::new(&region("eu")))).collect(),
            twins,
            leaders: Vec::new(),
            requests: Vec::new(),
            answers: Vec::new(),
            epoch: 0,
            now: 0,
            committed: 0,
            seen: BTreeMap::new(),
        }
    }

    fn replicas() -> BTreeSet<RegionName> {
        REGIONS.into_iter().map(region).collect()
    }

    fn lead(&mut self) {
        let journal = *self.journals.choose(&mut self.random).unwrap();
        self.epoch += self.random.random_range(0..2);
        let attempt = self.random.random_range(1..1_000_000);
        let replicas = Self::replicas();
        let term = Term {
            ballot: Ballot { epoch: self.epoch.max(1), session: 1 + self.random.random_range(0..3), attempt },
            own: region(REGIONS.choose(&mut self.random).unwrap()),
            incarnations: replicas.iter().map(|region| (region.clone(), 0)).collect(),
            replicas,
            prior: BTreeSet::new(),
        };
        // Low limits, so that leaders read entries back from their own store and split them over several messages.
        let limits = Limits { message: 300, kept: 400, under_way: 8 };
        let (leader, effects) = Leader::start(Strict, limits, term);
        self.leaders.push((journal, leader));
        if self.leaders.len() > 6 {
            self.leaders.remove(0);
        }
        self.take(journal, effects);
    }

    fn take(&mut self, journal: JournalId, effects: Vec<Effect<Regional>>) {
        for effect in effects {
            match effect {
                Effect::Send { to, request } => self.requests.push((to, journal, request)),
                Effect::Committed { .. } => self.committed += 1,
                Effect::Chosen { .. } | Effect::Settled { .. } | Effect::Stopped(_) => {}
            }
        }
    }

    /// Lets some time pass, then triggers one event that does not depend on a message: a new leader, a proposal, a
    /// timer or an unknown outcome.
    fn inject_event(&mut self) {
        self.now += self.random.random_range(0..400);
        let Some(at) = (!self.leaders.is_empty()).then(|| self.random.random_range(0..self.leaders.len()))
        else {
            return self.lead();
        };
        let (journal, now) = (self.leaders[at].0, self.now);
        let text = format!("{:x}", self.random.random::<u128>()).repeat(self.random.random_range(0..4));
        let leader = &mut self.leaders[at].1;
        let effects = match self.random.random_range(0..12) {
            _ if leader.is_chosen() => leader.begin(payload(journal, "led"), now),
            0 => return self.lead(),
            1..=2 => leader.resend_all(),
            3..=4 => leader.tick(now),
            5 => leader.own_unknown(),
            _ => leader.propose(payload(journal, &text)).map(|(_, effects)| effects).unwrap_or_default(),
        };
        self.take(journal, effects);
    }

    /// Delivers some of the requests for one region, in random order; duplicates some and loses others.
    async fn deliver(&mut self) {
        let Some((to, ..)) = self.requests.choose(&mut self.random).cloned() else { return };
        let mut batch = Vec::new();
        for _ in 0..self.random.random_range(1..12) {
            let of_region: Vec<usize> =
                (0..self.requests.len()).filter(|at| self.requests[*at].0 == to).collect();
            let Some(at) = of_region.choose(&mut self.random) else { break };
            let (_, journal, request) = match self.random.random_range(0..10) {
                0 => self.requests[*at].clone(),
                _ => self.requests.swap_remove(*at),
            };
            if !self.random.random_ratio(1, 10) {
                batch.push((journal, request));
            }
        }
        let twin = self.twins.get_mut(&to).unwrap();
        let mut marked: Vec<(Pending, Reply)> = Vec::new();
        for (journal, request) in &batch {
            // Encodes and decodes the request, as the real stream does.
            let message = wire::journal_request(*journal, request.clone()).encode_to_vec();
            let decoded: JournalRequest =
                proto::Request::decode(message.as_slice()).unwrap().try_into().unwrap();
            // A Fetch bypasses the queue of the writing requests, so these must finish first.
            let is_fetch = matches!(request, Request::Fetch { .. });
            if is_fetch {
                for (marked, ..) in &mut marked {
                    settle(marked).await;
                }
            }
            let later = twin.postgres.execute_later(decoded.journal, decoded.request.unwrap()).await.unwrap();
            let mut pending = Pending::Later(later);
            if is_fetch {
                settle(&mut pending).await;
            }
            let memory = twin.memory.entry(*journal).or_insert_with(|| Store::empty(0));
            marked
                .push((pending, memory.handle(Strict, Fixed::member().standing(*journal), request.clone())));
        }
        for ((mut pending, expected), (journal, request)) in marked.into_iter().zip(batch) {
            let reply = settle(&mut pending).await;
            let (reply, expected) = (wire::answered(journal, reply), wire::answered(journal, expected));
            let (journal, reply) = wire::reply(reply).unwrap();
            assert_eq!((journal, reply.clone()), wire::reply(expected).unwrap(), "to {request:?} at {to}");
            *self.seen.entry(name(&reply.answer)).or_default() += 1;
            if !self.random.random_ratio(1, 10) {
                self.answers.push((to.clone(), journal, reply));
            }
        }
    }

    fn answer(&mut self) {
        for _ in 0..self.random.random_range(0..8) {
            if self.answers.is_empty() {
                return;
            }
            let at = self.random.random_range(0..self.answers.len());
            let (from, journal, reply) = self.answers.swap_remove(at);
            let mut effects = Vec::new();
            for (_, leader) in self.leaders.iter_mut().filter(|(of, _)| *of == journal) {
                effects.extend(leader.answered(&from, reply.clone()));
            }
            self.take(journal, effects);
        }
    }

    async fn same_journals(&self) {
        for (region, twin) in &self.twins {
            for (journal, memory) in &twin.memory {
                let head = twin.postgres.head(*journal).await.unwrap().unwrap_or_else(|| Head::empty(0));
                assert_eq!(head, memory.head, "{region}");
                let fetch = Request::Fetch { ballot: ballot(1, 1, 1), after: 0 };
                let marked = twin.postgres.execute(*journal, fetch).await.unwrap();
                let Answer::Entries { entries, .. } = marked.reply.answer else { panic!("expected entries") };
                assert_eq!(entries, memory.entries, "{region}");
            }
        }
    }
}

enum Pending {
    Later(tokio::sync::oneshot::Receiver<MarkedReply>),
    Here(Reply),
}

async fn settle(pending: &mut Pending) -> Reply {
    if let Pending::Later(receiver) = pending {
        *pending = Pending::Here(receiver.await.expect("no request fails").reply);
    }
    let Pending::Here(reply) = pending else { unreachable!("the answer was just received") };
    reply.clone()
}

fn name(answer: &Answer) -> &'static str {
    match answer {
        Answer::Promise { .. } => "promise",
        Answer::Appended { .. } => "appended",
        Answer::Mismatch { .. } => "mismatch",
        Answer::Refused { .. } => "refused",
        Answer::Entries { .. } => "entries",
        Answer::Reported { .. } => "reported",
        Answer::Unable(_) => "unable",
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_postgres_replica_responds_like_the_memory_replica() {
    let number = |name: &str| std::env::var(name).ok().and_then(|text| text.parse::<u64>().ok());
    let seeds: Vec<u64> = match number("REPLICA_SEED") {
        Some(seed) => vec![seed],
        None => {
            let first = number("REPLICA_FIRST_SEED").unwrap_or(1);
            (0..number("REPLICA_SEEDS").unwrap_or(4)).map(|nth| first.wrapping_add(nth)).collect()
        }
    };
    let server = TestPostgres::shared();
    let (mut committed, mut seen) = (0, BTreeMap::new());
    for seed in seeds {
        eprintln!("REPLICA_SEED={seed}");
        let mut world = World::new(&server, seed).await;
        for _ in 0..STEPS {
            for _ in 0..world.random.random_range(1..5) {
                world.inject_event();
            }
            world.deliver().await;
            world.answer();
        }
        world.same_journals().await;
        committed += world.committed;
        for (name, count) in world.seen {
            *seen.entry(name).or_insert(0) += count;
        }
    }
    eprintln!("{committed} commits, {seen:?}");
    assert!(committed > 0);
    for kind in ["promise", "appended", "mismatch", "refused", "entries"] {
        assert!(seen.contains_key(kind), "no {kind} in {seen:?}");
    }
}
