//! Two processes that lead the same shows in turn, under load from both sides: no booking is lost or doubled,
//! both make progress, and the journal has no gap.
//!
//! The load lasts until the leader of each show has changed often enough, and for at least `TWO_SECONDS`
//! (`make test-long`).

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use futures::StreamExt;
use http_body_util::BodyExt;
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};

use super::crash::{more_done, setting, shows};
use super::load::{CommandLog, LogLine, count_leaderships, customers, ledgers};
use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn two_processes_that_sell_the_same_shows_both_make_progress() {
    let (seed, seconds) = (setting("TWO_SEED").unwrap_or(1), setting("TWO_SECONDS").unwrap_or(3));
    eprintln!("TWO_SEED={seed}");
    let mut rng = StdRng::seed_from_u64(seed);
    let least = Duration::from_secs(seconds);
    let (_server, url) = database(true).await;
    let engines = [start_engine(&url, 1), start_engine(&url, 2)];
    let shows = shows(&engines[0], 2).await;
    let stop = Arc::new(AtomicBool::new(false));
    // One book for both, since a key is valid at every process; and one for each, for counting.
    let book = Arc::new(Mutex::new(CommandLog::default()));
    let each = [0, 1].map(|_| Arc::new(Mutex::new(CommandLog::default())));
    let mut at_work = Vec::new();
    for (engine, own) in engines.iter().zip(&each) {
        for show in &shows {
            owned_by(engine, *show, "eu", 1);
        }
        let (all, own) = (book.clone(), own.clone());
        let log_line: LogLine = Arc::new(move |line| {
            all.lock().unwrap().line(line);
            own.lock().unwrap().line(line);
        });
        at_work.extend(customers(engine, &shows, 6, rng.random::<u64>() >> 1, &log_line, &stop));
    }
    let began = Instant::now();
    // Both make progress from beginning to end: neither waits for the other to stop.
    loop {
        for own in &each {
            more_done(own, 10).await;
        }
        let mut changes = Vec::new();
        for show in &shows {
            changes.push(count_leaderships(&engines[0], *show).await);
        }
        if began.elapsed() >= least && changes.iter().all(|(led, processes)| *led > 10 && *processes == 2) {
            break;
        }
        assert!(began.elapsed() < least + PATIENCE, "leaderships and processes of each show: {changes:?}");
    }
    stop.store(true, Ordering::Relaxed);
    futures::future::join_all(at_work).await;
    let book = Arc::try_unwrap(book).ok();
    drop(each);
    let Some(book) = book else { panic!("a customer still writes") };
    let mut book = book.into_inner().unwrap();
    let read = ledgers(&url, &shows, None).await.unwrap();
    book.compare(&read).unwrap();
    book.settle(&engines[1]).await;
    let read = ledgers(&url, &shows, Some(&read)).await.unwrap();
    book.compare(&read).unwrap();
    for ledger in read.values() {
        let sessions: BTreeSet<i64> = ledger.led.iter().copied().collect();
        assert_eq!(sessions, BTreeSet::from([1, 2]));
        assert!(ledger.led.len() > 10, "the leader changed {} times only", ledger.led.len());
        eprintln!("{} entries, the leader changed {} times", ledger.hashes.len(), ledger.led.len());
    }
}

/// Gateways send all requests for a show to one process of its region. When they change to another process,
/// the previous one still has the watchers, but receives no commands by which it would detect the new leader.
#[tokio::test(flavor = "multi_thread")]
async fn watchers_are_disconnected_when_another_process_leads() {
    let (_server, url) = database(false).await;
    let [before, after] = [1, 2].map(|session| start_engine(&url, session));
    let id = show(&before).await;
    owned_by(&after, id, "eu", 1);
    let watch = before.seat_map(id).await.unwrap().watch(None, false).unwrap();
    let mut events = watch.stream(before.metrics.clone()).into_data_stream();
    assert!(events.next().await.is_some(), "the whole map");
    let (_, answer) = after.leaders.execute(id, reserve_seat(id, "A1", None)).await.unwrap();
    assert!(matches!(answer, CommandResult::Done { .. }), "{answer:?}");
    let ended = async { while events.next().await.is_some() {} };
    let ended = tokio::time::timeout(PATIENCE, ended).await;
    ended.expect("the stream ends, and its gateway connects to the next process");
    assert!(before.leaders.get_if_led(id).is_none());
    // A watcher that reconnects there receives what was sold meanwhile.
    assert_eq!(after.seat_map(id).await.unwrap().statuses()[0], SeatStatus::Held);
    assert_eq!(
        after.leaders.get_if_led(id).map(|handle| handle.read(|show| show.head.seq)),
        Some(3),
        "no third leader"
    );
}
