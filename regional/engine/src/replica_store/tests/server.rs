//! The replication server as other regions use it, and the recovery of a store through it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use common::tls::Tls;
use common::tls::authority::{Authority, Holder};
use migrations::Schema;
use migrations::testing::TestPostgres;
use replication::{Term, Unable};
use tokio_util::sync::{CancellationToken, DropGuard};
use tonic::Code;
use tonic::transport::server::TcpIncoming;

use super::*;
use crate::replica_store::link::{self, Receiving, Sending};
use crate::replica_store::recovery::{self, Records};
use crate::replica_store::server::{self, Deps};
use crate::replica_store::wire::{self, Hello, MESSAGE_BYTES_MAX, ReportedPosition};

const REGIONS: [&str; 3] = ["ap", "eu", "us"];

/// A region's replicas with their replication server.
struct Port {
    url: String,
    pool: Pool,
    store: ReplicaStore,
    standings: Arc<Fixed>,
    _stop: DropGuard,
}

impl Port {
    async fn open(name: &str, pool: Pool) -> Self {
        Self::open_as(name, pool, Tls::plain()).await
    }

    async fn open_as(name: &str, pool: Pool, tls: Tls) -> Self {
        let standing = Standing { epoch: 1_000, member: true, incarnation: 0, disowned: 0 };
        let standings = Arc::new(Fixed { standing: standing.into(), is_new: false });
        let guard = Guard::default();
        let store = store(&pool, standings.clone(), guard);
        let incoming = TcpIncoming::bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let url = format!("http://{}", incoming.local_addr().unwrap());
        let (stop, of) = (CancellationToken::new(), standings.clone());
        let deps = Deps {
            region: region(name),
            regions: Arc::new(|| REGIONS.into_iter().map(region).collect()),
            session: crate::session::Session::fixed(1),
            store: store.clone(),
            pool: pool.clone(),
            incarnation: Arc::new(move || of.standing.lock().unwrap().incarnation),
            tls,
            caught_up: Default::default(),
            stop: stop.clone(),
        };
        tokio::spawn(server::serve(incoming, deps, None));
        Self { url, pool, store, standings, _stop: stop.drop_guard() }
    }

    async fn with(&self, hello: Hello) -> anyhow::Result<(Sending, Receiving)> {
        link::open(&Tls::plain(), &self.url, hello).await
    }

    fn refused(&self, reason: &str) -> u64 {
        self.store.metrics().count_refused(reason)
    }
}

fn hello(from: &str, to: &str) -> Hello {
    Hello { from: region(from), to: region(to), session: 7, known_position: None }
}

fn some_journal() -> JournalId {
    common::JournalId::from(common::ShowId::new(&region("eu")))
}

fn code(error: &anyhow::Error) -> Code {
    error.downcast_ref::<tonic::Status>().unwrap_or_else(|| panic!("{error:#}")).code()
}

#[tokio::test(flavor = "multi_thread")]
async fn peers_with_a_wrong_region_name_or_without_a_certificate_are_rejected() {
    let database = crate::testing::Database::start().await;
    let authority = Authority::new().unwrap();
    let of = |name: &str| authority.tls(&Holder::Regional(region(name))).unwrap();
    let port = Port::open_as("eu", database.pool.clone(), of("eu")).await;
    link::open(&of("us"), &port.url, hello("us", "eu")).await.map(drop).unwrap();
    let error = link::open(&of("ap"), &port.url, hello("us", "eu")).await.map(drop).unwrap_err();
    assert_eq!((code(&error), port.refused("stranger")), (Code::InvalidArgument, 1));
    let gateway = authority.tls(&Holder::Gateway(region("us"))).unwrap();
    let error = link::open(&gateway, &port.url, hello("us", "eu")).await.map(drop).unwrap_err();
    assert_eq!((code(&error), port.refused("stranger")), (Code::InvalidArgument, 2));
    // The client rejects a server whose certificate is not that of the expected region.
    let error = link::open(&of("us"), &port.url, hello("us", "ap")).await.map(drop).unwrap_err();
    assert!(error.downcast_ref::<tonic::transport::Error>().is_some(), "{error:#}");
    let foreign = Authority::new().unwrap().tls(&Holder::Regional(region("us"))).unwrap();
    for stranger in [foreign, Tls::plain()] {
        assert!(link::open(&stranger, &port.url, hello("us", "eu")).await.is_err());
    }
    assert_eq!(port.refused("stranger"), 2, "the TLS handshake rejects strangers");
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_requests_are_rejected_and_counted_without_affecting_others() {
    let database = crate::testing::Database::start().await;
    let port = Port::open("eu", database.pool.clone()).await;
    for (from, to, reason) in [("us", "ap", "stranger"), ("eu", "eu", "stranger"), ("xx", "eu", "stranger")] {
        let before = port.refused(reason);
        let error = port.with(hello(from, to)).await.map(drop).unwrap_err();
        assert_eq!(
            (code(&error), port.refused(reason)),
            (Code::InvalidArgument, before + 1),
            "{from} to {to}"
        );
    }
    let error = link::open_raw(&port.url, proto::Hello { version: 99, ..hello("us", "eu").into() }).await;
    assert_eq!((code(&error.map(drop).unwrap_err()), port.refused("version")), (Code::InvalidArgument, 1));
    let error =
        link::open_raw(&port.url, proto::Hello { from: "?".into(), ..hello("us", "eu").into() }).await;
    assert_eq!((code(&error.map(drop).unwrap_err()), port.refused("malformed")), (Code::InvalidArgument, 1));

    // In one stream, an unreadable request is answered with an error for its journal, and the others normally.
    let (sending, mut receiving) = port.with(hello("us", "eu")).await.unwrap();
    let (good, bad) = (some_journal(), some_journal());
    let (message, _) = append(good, ballot(1, 1, 1), Mark::default(), &["one"], 0);
    let mut broken = wire::journal_request(
        bad,
        Request::Append(append(bad, ballot(1, 1, 1), Mark::default(), &["one"], 0).0),
    );
    if let Some(proto::request::Kind::Append(append)) = &mut broken.kind {
        append.entries[0].format = 9;
    }
    let unanswerable = proto::Request { show_id: bytes::Bytes::from_static(b"short"), ..broken.clone() };
    let requests = vec![broken, unanswerable, wire::journal_request(good, Request::Append(message))];
    sending.raw(proto::Requests { hello: None, requests }).await;
    let mut marked = BTreeMap::new();
    while marked.len() < 2 {
        marked.extend(
            receiving.next().await.unwrap().into_iter().map(|(journal, reply)| (journal, reply.answer)),
        );
    }
    assert_eq!(marked[&bad], Answer::Unable(Unable::Malformed));
    assert_eq!(marked[&good], Answer::Appended { upto: 1, sent: 7 });
    assert_eq!(port.refused("malformed"), 3);
    assert!(receiving.store.unwrap().mark.flushed > 0);

    // The rules reject an Append whose entries do not follow each other.
    let (mut torn, _) = append(bad, ballot(1, 1, 1), Mark::default(), &["one", "two"], 0);
    torn.entries.remove(0);
    sending.send(vec![(bad, Request::Append(torn))]).await.unwrap();
    assert_eq!(receiving.next().await.unwrap()[0].1.answer, Answer::Unable(Unable::Malformed));

    // A message that is too long ends the stream. The server accepts another one.
    let show_id = vec![0; MESSAGE_BYTES_MAX + 1].into();
    let requests = vec![proto::Request { show_id, ..proto::Request::default() }];
    sending.raw(proto::Requests { hello: None, requests }).await;
    assert!(receiving.next().await.is_err());
    let (sending, mut receiving) = port.with(hello("us", "eu")).await.unwrap();
    // A second hello ends the stream, too.
    sending.raw(proto::Requests { hello: Some(hello("us", "eu").into()), requests: vec![] }).await;
    assert_eq!(code(&receiving.next().await.unwrap_err()), Code::InvalidArgument);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_oversized_message_is_counted() {
    let database = crate::testing::Database::start().await;
    let port = Port::open("eu", database.pool.clone()).await;
    let (sending, mut receiving) = link::open_wide(&port.url, hello("us", "eu")).await.unwrap();
    let show_id = vec![0; MESSAGE_BYTES_MAX + 1].into();
    let requests = vec![proto::Request { show_id, ..proto::Request::default() }];
    sending.raw(proto::Requests { hello: None, requests }).await;
    assert!(receiving.next().await.is_err());
    crate::testing::wait_until("the count", async || port.refused("oversized") == 1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_higher_store_position_reported_by_a_peer_is_trusted() {
    let database = crate::testing::Database::start().await;
    let port = Port::open("eu", database.pool.clone()).await;
    let (sending, mut receiving) = port.with(hello("us", "eu")).await.unwrap();
    let journal = some_journal();
    sending.send(vec![(journal, Request::Prepare { ballot: ballot(1, 1, 1) })]).await.unwrap();
    receiving.next().await.unwrap();
    let known = receiving.store.unwrap();
    assert!(port.with(Hello { known_position: Some(known), ..hello("us", "eu") }).await.is_ok());
    // A higher position from another incarnation proves nothing.
    let mark = guard::StoreMark { flushed: known.mark.flushed + (1 << 30), ..known.mark };
    let other = Some(ReportedPosition { incarnation: 5, mark });
    assert!(port.with(Hello { known_position: other, ..hello("us", "eu") }).await.is_ok());
    assert_eq!(port.store.guard().lost(), None);
    let further = Some(ReportedPosition { incarnation: 0, mark });
    let error =
        port.with(Hello { known_position: further, ..hello("us", "eu") }).await.map(drop).unwrap_err();
    assert_eq!(code(&error), Code::Unavailable);
    assert!(port.store.guard().lost().is_some());
    assert_eq!(port.store.execute(journal, Request::Prepare { ballot: ballot(1, 2, 1) }).await, None);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_store_without_peers_to_recover_from_waits_for_an_operator() {
    let database = crate::testing::Database::start().await;
    let port = Port::open("ap", database.pool.clone()).await;
    let journal = some_journal();
    let (message, last) = append(journal, ballot(1, 1, 1), Mark::default(), &["one"], 0);
    port.store.execute(journal, Request::Append(message)).await.unwrap();
    let recover = |incarnation: u64| {
        *port.standings.standing.lock().unwrap() =
            Standing { epoch: 2, member: true, incarnation, disowned: 0 };
        let (stop, halts) = (CancellationToken::new(), halts());
        tokio::spawn(recovery::run(recovery::Deps {
            region: region("ap"),
            session: crate::session::Session::fixed(2),
            store: port.store.clone(),
            pool: port.pool.clone(),
            records: Arc::new(FixedRecords { ports: [(region("ap"), port.url.clone())].into(), incarnation }),
            tls: Tls::plain(),
            caught_up: crate::session::caught_up::CaughtUp::default(),
            halts: halts.clone(),
            stop: stop.clone(),
        }));
        (stop.drop_guard(), halts)
    };
    let prepare = async || {
        let marked = port.store.execute(journal, Request::Prepare { ballot: ballot(2, 1, 1) }).await;
        marked.unwrap().reply.answer
    };
    let first = recover(1);
    assert_eq!(prepare().await, Answer::Unable(Unable::Recovering));
    recovery::accept(&port.pool).await.unwrap();
    crate::testing::wait_until("the declaration takes effect", async || {
        matches!(prepare().await, Answer::Promise { head } if head.last == last && head.incarnation == 1)
    })
    .await;
    drop(first);
    // The declaration was valid only for the first loss.
    let (_second, halts) = recover(2);
    crate::testing::wait_until("it waits for an operator again", async || {
        halts.has(crate::halts::Halt::StoreNotAccepted) && port.store.metrics().recovering.get() == 1
    })
    .await;
    assert_eq!(prepare().await, Answer::Unable(Unable::Recovering));
    let client = port.pool.get().await.unwrap();
    let accepted = client.query_one("SELECT incarnation FROM store_accepted", &[]).await.unwrap();
    assert_eq!(accepted.get::<_, i64>(0), 1);
}

struct FixedRecords {
    ports: BTreeMap<RegionName, String>,
    incarnation: u64,
}

#[async_trait::async_trait]
impl Records for FixedRecords {
    async fn term(&self, _: JournalId) -> anyhow::Result<Option<Term<Regional>>> {
        let replicas: BTreeSet<RegionName> = self.ports.keys().cloned().collect();
        let incarnation = |name: &RegionName| if *name == region("ap") { self.incarnation } else { 0 };
        let incarnations = replicas.iter().map(|name| (name.clone(), incarnation(name))).collect();
        let (ballot, prior) = (ballot(2, 0, 0), BTreeSet::new());
        Ok(Some(Term { ballot, own: region("ap"), replicas, prior, incarnations }))
    }

    fn processes(&self, region: &RegionName) -> Vec<String> {
        // The first URL belongs to no process.
        vec!["http://127.0.0.1:1".into(), self.ports[region].clone()]
    }

    fn incarnation(&self) -> u64 {
        self.incarnation
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_store_that_lost_its_tail_recovers_from_peers_and_votes_again() {
    let server = TestPostgres::shared();
    let mut ports = BTreeMap::new();
    for name in REGIONS {
        let url = server.create_migrated(name, Schema::Regional).await;
        ports.insert(region(name), Port::open(name, migrations::pool(&url, 8).unwrap()).await);
    }
    let journals: Vec<JournalId> = (0..150).map(|_| some_journal()).collect();
    let b = ballot(1, 1, 1);
    let texts: Vec<String> = (0..5).map(|at| format!("{at}").repeat(1_000)).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    for (at, journal) in journals.iter().enumerate() {
        let (message, _) = append(*journal, b, Mark::default(), &texts, 0);
        for (name, port) in &ports {
            // ap has lost everything, some entries or nothing. eu has all entries, and us lacks every fourth journal:
            // before the loss, a majority had every entry.
            let held = if *name == region("ap") { at % 6 } else { 5 };
            if held == 0 || (*name == region("us") && at % 4 == 3) {
                continue;
            }
            let entries = message.entries[..held].to_vec();
            let request = Request::Append(Append { entries, ..message.clone() });
            port.store.execute(*journal, request).await.unwrap();
        }
    }
    let ap = &ports[&region("ap")];
    for port in ports.values() {
        let incarnation = if std::ptr::eq(port, ap) { 1 } else { 0 };
        *port.standings.standing.lock().unwrap() =
            Standing { epoch: 2, member: true, incarnation, disowned: 0 };
    }
    // The first request for a journal reveals that its head is missing.
    for journal in &journals {
        let marked = ap.store.execute(*journal, Request::Prepare { ballot: ballot(2, 1, 1) }).await.unwrap();
        assert_eq!(marked.reply.answer, Answer::Unable(Unable::Recovering));
    }
    let stop = CancellationToken::new();
    let urls = ports.iter().map(|(name, port)| (name.clone(), port.url.clone())).collect();
    let deps = recovery::Deps {
        region: region("ap"),
        session: crate::session::Session::fixed(2),
        store: ap.store.clone(),
        pool: ap.pool.clone(),
        records: Arc::new(FixedRecords { ports: urls, incarnation: 1 }),
        tls: Tls::plain(),
        caught_up: crate::session::caught_up::CaughtUp::default(),
        halts: halts(),
        stop: stop.clone(),
    };
    tokio::spawn(recovery::run(deps));
    let _stop = stop.drop_guard();
    let deadline = Instant::now() + PATIENCE;
    for journal in &journals {
        let answer = loop {
            let prepare = Request::Prepare { ballot: ballot(2, 1, 1) };
            match ap.store.execute(*journal, prepare).await.unwrap().reply.answer {
                Answer::Unable(Unable::Recovering) => {}
                answer => break answer,
            }
            assert!(Instant::now() < deadline, "{journal} does not recover");
            tokio::time::sleep(Duration::from_millis(10)).await;
        };
        let Answer::Promise { head } = answer else { panic!("{answer:?}") };
        assert_eq!((head.incarnation, head.last.seq), (1, 5));
        // The other regions have promised the new epoch, which fences the promises that ap may have lost.
        for name in ["eu", "us"] {
            let head = ports[&region(name)].store.head(*journal).await.unwrap().unwrap();
            assert!(head.promised >= ballot(2, 0, 0), "{name}");
        }
    }
}

fn halts() -> crate::halts::Halts {
    crate::halts::Halts::new(crate::metrics::Metrics::new(&prometheus::Registry::new()).unwrap().sales_halted)
}
