//! Replicas whose Postgres crashes, goes back in time, or contains invalid rows.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use migrations::Schema;
use migrations::testing::TestPostgres;
use replication::{Restore, Unable};

use super::*;

/// A region's store with a guard, as in production.
struct Region {
    server: TestPostgres,
    pool: Pool,
    guard: Guard,
    standings: Arc<Fixed>,
    store: ReplicaStore,
}

impl Region {
    async fn start() -> Self {
        let server = tokio::task::spawn_blocking(TestPostgres::start).await.unwrap();
        let url = server.create_migrated("region", Schema::Regional).await;
        let (guard, standings) = (Guard::default(), Fixed::member());
        let pool = migrations::pool_with(&url, 8, Some(guard.hook())).unwrap();
        let store = store(&pool, standings.clone(), guard.clone());
        Self { server, pool, guard, standings, store }
    }

    /// Changes the server on a blocking thread, so that other tasks continue.
    async fn on_blocking_thread(self, change: impl FnOnce(&mut TestPostgres) + Send + 'static) -> Self {
        let Self { mut server, pool, guard, standings, store } = self;
        let server = tokio::task::spawn_blocking(move || {
            change(&mut server);
            server
        });
        Self { server: server.await.unwrap(), pool, guard, standings, store }
    }

    async fn answer(&self, journal: JournalId, request: Request) -> Option<Answer> {
        self.store.execute(journal, request).await.map(|marked| marked.reply.answer)
    }
}

fn some_journal() -> JournalId {
    common::JournalId::from(common::ShowId::new(&region("eu")))
}

#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_writes_survive_a_crash_of_postgres() {
    let region = Region::start().await;
    let (b, stop) = (ballot(1, 1, 1), Arc::new(AtomicBool::new(false)));
    // Appends to four journals as fast as possible, and repeats unanswered requests as leaders do. Each journal gets more than
    // ten entries, however slow the machine is.
    let writers: Vec<_> = (0..4)
        .map(|_| {
            let (store, stop) = (region.store.clone(), stop.clone());
            tokio::spawn(async move {
                let journal = some_journal();
                let (mut answered, mut last) = (Vec::new(), Mark::default());
                while !stop.load(Ordering::Relaxed) || answered.len() <= 10 {
                    let (message, next) = append(journal, b, last.clone(), &["entry"], last.seq);
                    let marked = store.execute(journal, Request::Append(message)).await;
                    let Some(marked) = marked else { continue };
                    assert_eq!(marked.reply.answer, Answer::Appended { upto: next.seq, sent: 7 });
                    answered.push(next.clone());
                    last = next;
                }
                (journal, answered)
            })
        })
        .collect();
    let (mut region, started) = (region, Instant::now());
    for _ in 0..2 {
        tokio::time::sleep(Duration::from_millis(300)).await;
        region = region.on_blocking_thread(TestPostgres::crash_and_restart).await;
    }
    // Waits until the store commits writes again.
    let (message, _) = append(some_journal(), b, Mark::default(), &["after"], 0);
    let journal = message.entries[0].payload.journal;
    while region.answer(journal, Request::Append(message.clone())).await.is_none() {
        assert!(started.elapsed() < PATIENCE, "the store does not recover");
    }
    stop.store(true, Ordering::Relaxed);
    for writer in writers {
        let (journal, answered) = tokio::time::timeout(PATIENCE, writer).await.expect("ten entries").unwrap();
        let head = region.store.head(journal).await.unwrap().unwrap();
        assert_eq!(Some(&head.last), answered.last());
    }
    assert_eq!(region.guard.lost(), None, "a crash loses no writes");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_rolled_back_store_does_not_respond_until_it_has_recovered() {
    let region = Region::start().await;
    let (journal, later_journal, b) = (some_journal(), some_journal(), ballot(1, 1, 1));
    let (message, first) = append(journal, b, Mark::default(), &["kept"], 0);
    assert!(region.answer(journal, Request::Append(message)).await.is_some());

    let (keep, kept) = std::sync::mpsc::channel();
    let region = region.on_blocking_thread(move |server| keep.send(server.snapshot()).unwrap()).await;
    let snapshot = kept.recv().unwrap();
    // The restart lost nothing, so the guard ignores it.
    let (message, second) = append(journal, b, first.clone(), &["lost"], 1);
    let marked = until_answered(&region.store, journal, Request::Append(message)).await;
    assert_eq!(marked.reply.answer, Answer::Appended { upto: 2, sent: 7 });
    let prepare = Request::Prepare { ballot: ballot(1, 9, 1) };
    assert!(region.answer(later_journal, prepare.clone()).await.is_some());
    let last_mark =
        until_answered(&region.store, journal, Request::Prepare { ballot: ballot(1, 5, 1) }).await.mark;
    assert_eq!(region.guard.lost(), None);

    let region = region.on_blocking_thread(move |server| server.restore(&snapshot)).await;
    // This ballot is below the lost promise. Without R5 the store would promise it.
    let below = Request::Prepare { ballot: ballot(1, 2, 1) };
    assert_eq!(region.answer(journal, below.clone()).await, None);
    let lost = tokio::time::timeout(PATIENCE, region.guard.until_lost()).await.unwrap();
    assert!(lost.now.flushed < lost.before.flushed && lost.before.system == lost.now.system);
    assert_eq!(region.answer(later_journal, below.clone()).await, None);
    assert!(region.pool.get().await.is_err(), "the pool hands out no connection");

    // A new process knows no position yet, and detects the loss by the position that another process reports.
    let fresh = Guard::default();
    let pool = migrations::pool_with(&region.server.url("region"), 8, Some(fresh.hook())).unwrap();
    assert!(fresh.check(&pool, Some(last_mark)).await.is_err());
    assert!(fresh.lost().is_some());

    // The registry has begun a new incarnation of the store.
    fresh.begin_anew();
    *region.standings.standing.lock().unwrap() =
        Standing { epoch: 2, member: true, incarnation: 1, disowned: 0 };
    let standings =
        Arc::new(Fixed { standing: (*region.standings.standing.lock().unwrap()).into(), is_new: false });
    let store = store(&pool, standings, fresh);
    let recovering = Some(Answer::Unable(Unable::Recovering));
    let answer =
        async |journal, request| store.execute(journal, request).await.map(|marked| marked.reply.answer);
    for request in [below.clone(), Request::Prepare { ballot: ballot(2, 1, 1) }] {
        assert_eq!(answer(journal, request.clone()).await, recovering);
        assert_eq!(answer(later_journal, request).await, recovering, "its head is missing");
    }
    let report = Request::Report { ballot: ballot(2, 0, 0) };
    assert_eq!(answer(journal, report).await, recovering);
    assert_eq!(answer(journal, Request::Fetch { ballot: ballot(2, 1, 1), after: 0 }).await, recovering);
    assert_eq!(store.head(later_journal).await.unwrap(), None, "the requests create no head");

    // Restores the log that the other regions reported.
    let (mut message, _) = append(journal, b, first, &["lost"], 0);
    message.ballot = ballot(2, 0, 0);
    let marked = store.restore(journal, Restore { append: message, incarnation: 1 }).await.unwrap();
    assert_eq!(marked.reply.answer, Answer::Appended { upto: 2, sent: 7 });
    let restore = Append::nothing(ballot(2, 0, 0), Mark::default());
    store.restore(later_journal, Restore { append: restore, incarnation: 1 }).await.unwrap();
    let head = store.head(journal).await.unwrap().unwrap();
    assert_eq!((head.last, head.incarnation), (second, 1));
    for journal in [journal, later_journal] {
        let below = answer(journal, below.clone()).await;
        assert_eq!(below, Some(Answer::Refused { promised: ballot(2, 0, 0) }));
        let promise = answer(journal, Request::Prepare { ballot: ballot(2, 1, 1) }).await;
        assert!(matches!(promise, Some(Answer::Promise { .. })), "{promise:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_disowned_store_discards_its_commits_and_is_projected_again() {
    let database = crate::testing::Database::start().await;
    let (standings, b) = (Fixed::member(), ballot(1, 1, 1));
    let store = store(&database.pool, standings.clone(), Guard::default());
    let client = database.pool.get().await.unwrap();
    let (journal, other) = (some_journal(), some_journal());
    for journal in [journal, other] {
        let (message, _) = append(journal, b, Mark::default(), &["kept", "gone", "gone too"], 3);
        store.execute(journal, Request::Append(message)).await.unwrap();
        let project =
            "INSERT INTO projected (show_id, seq, free, held, sold, blocked) VALUES ($1, 3, 1, 1, 1, 0)";
        client.execute(project, &[&journal.0]).await.unwrap();
    }
    // The remaining regions have continued without this store.
    *standings.standing.lock().unwrap() = Standing { epoch: 5, member: true, incarnation: 1, disowned: 1 };
    let (mut whole, first) = append(journal, b, Mark::default(), &["kept"], 0);
    let (rest, last) = append(journal, ballot(4, 1, 2), first, &["went on"], 0);
    whole.entries.extend(rest.entries);
    whole.ballot = ballot(5, 0, 0);
    // The entries are dropped only together with the projected position.
    let reject =
        "CREATE FUNCTION reject() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'rejected'; END $$;
                  CREATE TRIGGER reject BEFORE DELETE ON projected FOR EACH ROW EXECUTE FUNCTION reject()";
    client.batch_execute(reject).await.unwrap();
    assert_eq!(store.restore(journal, Restore { append: whole.clone(), incarnation: 1 }).await, None);
    assert_eq!(store.head(journal).await.unwrap().unwrap().last.seq, 3);
    client.batch_execute("DROP TRIGGER reject ON projected").await.unwrap();
    let marked = store.restore(journal, Restore { append: whole, incarnation: 1 }).await.unwrap();
    assert_eq!(marked.reply.answer, Answer::Appended { upto: 2, sent: 7 });
    let head = store.head(journal).await.unwrap().unwrap();
    assert_eq!((head.last, head.committed, head.incarnation), (last, 1, 1));
    let (kept, _) = append(other, b, Mark::default(), &["kept", "gone", "gone too"], 0);
    store.restore(other, Restore { append: kept, incarnation: 1 }).await.unwrap();
    let head = store.head(other).await.unwrap().unwrap();
    assert_eq!((head.last.seq, head.committed), (3, 3), "the other regions had all entries");
    let rows = client.query("SELECT show_id FROM projected", &[]).await.unwrap();
    assert_eq!(rows.iter().map(|row| JournalId(row.get(0))).collect::<Vec<_>>(), [other]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_journal_that_is_newer_than_the_loss_needs_no_recovery() {
    let database = crate::testing::Database::start().await;
    let standing = Standing { epoch: 1, member: true, incarnation: 3, disowned: 0 };
    let standings = Arc::new(Fixed { standing: standing.into(), is_new: true });
    let (store, journal) = (store(&database.pool, standings, Guard::default()), some_journal());
    let prepare = Request::Prepare { ballot: ballot(1, 1, 1) };
    let deadline = Instant::now() + PATIENCE;
    loop {
        match store.execute(journal, prepare.clone()).await.unwrap().reply {
            Reply { answer: Answer::Unable(Unable::Recovering), .. } => assert!(Instant::now() < deadline),
            Reply { answer: Answer::Promise { .. }, incarnation: 3, .. } => break,
            other => panic!("{other:?}"),
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_journal_with_broken_rows_fails_alone() {
    let database = crate::testing::Database::start().await;
    let store = store(&database.pool, Fixed::member(), Guard::default());
    let journals: Vec<JournalId> = (0..6).map(|_| some_journal()).collect();
    let b = ballot(1, 1, 1);
    let first = |journal: JournalId| append(journal, b, Mark::default(), &["one"], 0).0;
    for journal in &journals {
        store.execute(*journal, Request::Append(first(*journal))).await.unwrap();
    }
    let client = database.pool.get().await.unwrap();
    // The first journal has an entry beyond its head, where the next one belongs; the second has an invalid hash.
    let stray =
        "INSERT INTO show_journal SELECT show_id, 2, epoch, session, attempt, at, format, hash, events
                   FROM show_journal WHERE show_id = $1";
    client.execute(stray, &[&journals[0].0]).await.unwrap();
    client
        .execute("UPDATE show_head SET hash = '\\x00' WHERE show_id = $1", &[&journals[1].0])
        .await
        .unwrap();
    let mut marked = Vec::new();
    for journal in &journals {
        let prev = first(*journal).entries[0].mark();
        let (next, _) = append(*journal, b, prev, &["two"], 1);
        marked.push(store.execute_later(*journal, Request::Append(next)).await.unwrap());
    }
    for (at, marked) in marked.into_iter().enumerate() {
        let answered = marked.await.is_ok();
        assert_eq!(answered, at > 1, "show {at}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_archived_journal_is_refused_permanently() {
    let database = crate::testing::Database::start().await;
    let (store, journal) = (store(&database.pool, Fixed::member(), Guard::default()), some_journal());
    let (message, _) = append(journal, ballot(1, 1, 1), Mark::default(), &["one"], 0);
    store.execute(journal, Request::Append(message.clone())).await.unwrap();
    let seal = "UPDATE show_head SET promised_epoch = $2, promised_session = $2, promised_attempt = $2
                 WHERE show_id = $1";
    database.pool.get().await.unwrap().execute(seal, &[&journal.0, &i64::MAX]).await.unwrap();
    let refused = Answer::Refused { promised: Ballot::ARCHIVED };
    for request in [Request::Prepare { ballot: ballot(900, 1, 1) }, Request::Append(message)] {
        assert_eq!(store.execute(journal, request).await.unwrap().reply.answer, refused);
    }
}

/// On a single thread, so that no read begins before all requests are queued.
#[tokio::test]
async fn repeated_fetches_of_a_page_share_one_read() {
    let database = crate::testing::Database::start().await;
    let (store, journal) = (store(&database.pool, Fixed::member(), Guard::default()), some_journal());
    let (message, _) = append(journal, ballot(1, 1, 1), Mark::default(), &["one"], 0);
    store.execute(journal, Request::Append(message)).await.unwrap();
    let mut answers = Vec::new();
    for attempt in 1..=50 {
        let ballot = ballot(1, attempt, 1);
        answers
            .push((ballot, store.execute_later(journal, Request::Fetch { ballot, after: 0 }).await.unwrap()));
    }
    answers.remove(0).1.await.unwrap();
    for (ballot, mut answer) in answers {
        let reply = answer.try_recv().expect("the first read has answered it").reply;
        assert_eq!(reply.ballot, ballot);
        assert!(matches!(reply.answer, Answer::Entries { entries, .. } if entries.len() == 1));
    }
}

async fn until_answered(store: &ReplicaStore, journal: JournalId, request: Request) -> MarkedReply {
    let deadline = Instant::now() + PATIENCE;
    loop {
        if let Some(marked) = store.execute(journal, request.clone()).await {
            return marked;
        }
        assert!(Instant::now() < deadline, "no answer to {request:?}");
    }
}
