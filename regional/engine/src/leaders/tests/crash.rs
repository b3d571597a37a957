//! Kills Postgres, one of its backends, or the process that leads shows, under load. Acknowledged commands
//! must be in the journal, refused ones must not, and those of unknown outcome must settle under their keys.
//!
//! A short form runs with the other tests; `make test-long` kills a hundred times each (`CRASHES`).
//! `CRASH_SEED` repeats the moments of the kills, as far as a machine allows.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Stdio};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use domain::testing::facts;
use domain::{PlanRow, PlanSeat};
use jiff::SignedDuration;
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use rustix::process::{Pid, Signal, kill_process};

use super::load::{CommandLog, LogLine, ROWS, customers, ledgers};
use super::*;

/// Marks the lines of the book in the output of a test's process.
const MARK: char = '\u{1}';

pub(super) fn setting(name: &str) -> Option<u64> {
    std::env::var(name).ok().and_then(|text| text.parse().ok())
}

fn seed() -> u64 {
    let seed = setting("CRASH_SEED").unwrap_or(1);
    eprintln!("CRASH_SEED={seed}");
    seed
}

/// Some shows of a hundred seats on sale, led by `engine`.
pub(super) async fn shows(engine: &Engine, count: usize) -> Vec<ShowId> {
    let mut shows = Vec::new();
    for _ in 0..count {
        let (id, group) = large_show();
        owned_by(engine, id, "eu", 1);
        engine.leaders.create(id, group).await.unwrap();
        shows.push(id);
    }
    shows
}

pub(super) fn large_show() -> (ShowId, CommandRecord) {
    let now = common::clock::now();
    let mut facts = facts();
    facts.starts_at = now + SignedDuration::from_hours(24);
    facts.on_sale_at = None;
    facts.rules.max_seats_per_customer = None;
    let seat = |number| PlanSeat::new(number, SeatType::Standard);
    let row = |row| PlanRow::new(char::from(b'A' + row), (1..=10).map(seat).collect());
    facts.rows = (0..u8::try_from(ROWS).unwrap()).map(row).collect();
    let id = facts.show;
    let events = vec![Event::Created(Box::new(facts))];
    (id, CommandRecord::new(now, events))
}

/// Waits until `more` further commands are acknowledged.
pub(super) async fn more_done(book: &Mutex<CommandLog>, more: u64) {
    let enough = book.lock().unwrap().done() + more;
    let deadline = Instant::now() + Duration::from_secs(60);
    while book.lock().unwrap().done() < enough {
        assert!(Instant::now() < deadline, "nothing is done any more");
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
}

/// Kills a backend that serves the region, if there is one. The server then restarts all of its backends.
async fn kill_a_backend(url: &str, rng: &mut StdRng) {
    let Ok((client, connection)) = tokio_postgres::connect(url, tokio_postgres::NoTls).await else { return };
    let connection = tokio::spawn(connection);
    let select = "SELECT pid FROM pg_stat_activity
                   WHERE datname = current_database() AND pid <> pg_backend_pid() AND state <> 'idle'";
    let pids: Vec<i32> =
        client.query(select, &[]).await.map_or(Vec::new(), |rows| rows.iter().map(|r| r.get(0)).collect());
    if !pids.is_empty() {
        let pid = Pid::from_raw(pids[rng.random_range(0..pids.len())]).unwrap();
        let _ = kill_process(pid, Signal::KILL);
    }
    drop(client);
    let _ = connection.await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_killed_postgres_loses_nothing_and_invents_nothing() {
    let (seed, crashes) = (seed(), setting("CRASHES").unwrap_or(6));
    let mut rng = StdRng::seed_from_u64(seed);
    let (mut server, url) = database(true).await;
    let engine = start_engine(&url, 1);
    let shows = shows(&engine, 3).await;
    let book = Arc::new(Mutex::new(CommandLog::default()));
    let noted = book.clone();
    let log_line: LogLine = Arc::new(move |line| noted.lock().unwrap().line(line));
    let stop = Arc::new(AtomicBool::new(false));
    let at_work = customers(&engine, &shows, 8, seed, &log_line, &stop);
    let mut before = None;
    for crash in 0..crashes {
        more_done(&book, 20).await;
        tokio::time::sleep(Duration::from_micros(rng.random_range(0..20_000))).await;
        if crash % 2 == 0 {
            server = tokio::task::spawn_blocking(move || {
                server.crash_and_restart();
                server
            })
            .await
            .unwrap();
        } else {
            kill_a_backend(&url, &mut rng).await;
        }
        // Commands succeed again, and the entries from before are unchanged.
        more_done(&book, 1).await;
        match ledgers(&url, &shows, before.as_ref()).await {
            Ok(read) => before = Some(read),
            // The server may be restarting.
            Err(why) => assert!(!why.contains(" at ") && !why.contains("had"), "CRASH_SEED={seed}: {why}"),
        }
    }
    stop.store(true, Ordering::Relaxed);
    futures::future::join_all(at_work).await;
    let book = std::mem::take(&mut *book.lock().unwrap());
    finish(book, &engine, &url, &shows, before.as_ref(), seed).await;
    drop(server);
}

/// Compares the book with the journals, settles the unknown outcomes through a process, and compares again.
async fn finish(
    mut book: CommandLog,
    engine: &Engine,
    url: &str,
    shows: &[ShowId],
    before: Option<&std::collections::BTreeMap<ShowId, super::ledger::Ledger>>,
    seed: u64,
) {
    let read = ledgers(url, shows, before).await.unwrap_or_else(|why| panic!("CRASH_SEED={seed}: {why}"));
    book.compare(&read).unwrap_or_else(|why| panic!("CRASH_SEED={seed}: {why}"));
    let unknown = book.unknown();
    book.settle(engine).await;
    let read =
        ledgers(url, shows, Some(&read)).await.unwrap_or_else(|why| panic!("CRASH_SEED={seed}: {why}"));
    book.compare(&read).unwrap_or_else(|why| panic!("CRASH_SEED={seed}: {why}"));
    let entries: usize = read.values().map(|ledger| ledger.hashes.len()).sum();
    eprintln!("{} done, {unknown} were unknown and settled, {entries} entries", book.done());
    // The engine's own reader accepts these journals too.
    let journal = JournalStore::new(engine.pool.clone());
    for (show, ledger) in &read {
        let committed = journal.committed((*show).into()).await.unwrap().unwrap();
        assert!(committed as usize >= ledger.hashes.len());
        journal.fold((*show).into(), committed).await.unwrap().unwrap();
    }
}

/// The environment variable with the child's arguments: the store, its session, its seed, and the shows.
const CHILD: &str = "MARQUEE_TEST_CHILD";

/// Not a test, but the process that is killed. Until then it sells tickets, and writes the book to its
/// output.
#[tokio::test(flavor = "multi_thread")]
async fn child() {
    let Ok(arguments) = std::env::var(CHILD) else { return };
    let mut arguments = arguments.split(' ');
    let (url, session, seed) =
        (arguments.next().unwrap(), arguments.next().unwrap(), arguments.next().unwrap());
    let engine = start_engine(url, session.parse().unwrap());
    let shows: Vec<ShowId> = arguments.map(|show| show.parse().unwrap()).collect();
    for show in &shows {
        owned_by(&engine, *show, "eu", 1);
    }
    let log_line: LogLine = Arc::new(|line| {
        let mut out = std::io::stdout().lock();
        // The line and its end are written together, so that a line is complete or missing.
        out.write_all(format!("{MARK}{line}\n").as_bytes()).unwrap();
        out.flush().unwrap();
    });
    let never = Arc::new(AtomicBool::new(false));
    futures::future::join_all(customers(&engine, &shows, 8, seed.parse().unwrap(), &log_line, &never)).await;
}

fn start_child(url: &str, session: u64, seed: u64, shows: &[ShowId]) -> Child {
    let shows: Vec<String> = shows.iter().map(ToString::to_string).collect();
    std::process::Command::new(std::env::current_exe().unwrap())
        .args(["--exact", "leaders::tests::crash::child", "--nocapture", "--test-threads=1"])
        .env(CHILD, format!("{url} {session} {seed} {}", shows.join(" ")))
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_killed_process_loses_nothing_and_invents_nothing() {
    let (seed, crashes) = (seed(), setting("CRASHES").unwrap_or(8));
    let mut rng = StdRng::seed_from_u64(seed);
    let (_server, url) = database(true).await;
    let first = start_engine(&url, 1);
    let shows = shows(&first, 3).await;
    let book = Arc::new(Mutex::new(CommandLog::default()));
    let mut before = None;
    for life in 0..crashes {
        let mut child = start_child(&url, 2 + life, rng.random::<u64>() >> 1, &shows);
        let output = child.stdout.take().unwrap();
        let noted = book.clone();
        let reader = std::thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(Result::ok) {
                if let Some((_, line)) = line.split_once(MARK) {
                    noted.lock().unwrap().line(line);
                }
            }
        });
        more_done(&book, 5).await;
        tokio::time::sleep(Duration::from_micros(rng.random_range(0..100_000))).await;
        child.kill().unwrap();
        child.wait().unwrap();
        // The pipe delivers what was written before the kill. A partial last line cannot be taken for a
        // complete one.
        reader.join().unwrap();
        let read = ledgers(&url, &shows, before.as_ref()).await;
        before = Some(read.unwrap_or_else(|why| panic!("CRASH_SEED={seed} life {life}: {why}")));
        let whole = book.lock().unwrap().compare(before.as_ref().unwrap());
        whole.unwrap_or_else(|why| panic!("CRASH_SEED={seed} life {life}: {why}"));
    }
    let last = start_engine(&url, 2 + crashes);
    for show in &shows {
        owned_by(&last, *show, "eu", 1);
    }
    let book = std::mem::take(&mut *book.lock().unwrap());
    finish(book, &last, &url, &shows, before.as_ref(), seed).await;
}
