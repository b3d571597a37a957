//! Tests of shows that are led by a quorum of three regions, while links between the regions are cut.
//!
//! `REGIONS_SECONDS` makes the load longer, `REGIONS_SEED` replays its cuts.

use std::sync::atomic::AtomicBool;
use std::time::Instant;

use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};

use super::load::{CommandLog, LogLine, count_leaderships, customers, ledgers};
use super::platform::{NAMES, Platform, strand};
use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_commit_is_announced_again_when_the_local_store_has_it() {
    let platform = Platform::start().await;
    let show = platform.show().await;
    platform.booked("eu", show, "A1").await;
    let client = platform.engines["eu"].pool.get().await.unwrap();
    let repeated = &platform.engines["eu"].metrics.commands.repeated;
    // A leader whose own store does not respond for some seconds decides nothing more. A machine may be too slow for
    // both commands within that time; then the next seat is tried.
    for (key, seat) in (1..).zip(&SEATS[1..]) {
        let (key, before) = (Some([key; 16]), repeated.get());
        // Writes to the journal of `eu` block for now; two of three regions are enough.
        client.batch_execute("BEGIN; LOCK TABLE show_journal IN EXCLUSIVE MODE").await.unwrap();
        let first = platform.book("eu", show, seat, key).await.unwrap();
        let again = platform.book("eu", show, seat, key);
        let recognized = async {
            while repeated.get() == before {
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        };
        let recognized = tokio::time::timeout(Duration::from_secs(5), recognized).await.is_ok();
        let is_answered = again.is_finished();
        client.batch_execute("ROLLBACK").await.unwrap();
        let again = again.await.unwrap();
        if recognized && first.is_ok() {
            assert!(!is_answered, "the own store did not have the entry yet");
            assert!(matches!(first, Ok(CommandResult::Done { repeated: false, .. })), "{first:?}");
            assert!(matches!(again, Ok(CommandResult::Done { repeated: true, .. })), "{again:?}");
            platform.agree(show).await;
            return;
        }
        eprintln!("{seat}: too slow, {first:?}, then {again:?}");
    }
    panic!("the leader never recognized a repeated key while its own store was blocked");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_command_that_waits_for_a_slow_local_store_needs_no_later_one() {
    let platform = Platform::start().await;
    let eu = &platform.engines["eu"];
    let client = eu.pool.get().await.unwrap();
    for _ in 0..5 {
        let show = platform.show().await;
        platform.agree(show).await;
        client.batch_execute("BEGIN; LOCK TABLE show_journal IN EXCLUSIVE MODE").await.unwrap();
        let locked = Instant::now();
        // The other regions commit as many entries as the local store may be writing.
        for seat in &SEATS[..3] {
            let _ = platform.book("eu", show, seat, None).await.unwrap();
        }
        let mut waiting = std::pin::pin!(eu.leaders.execute(show, reserve_seat(show, SEATS[3], None)));
        let is_sent = futures::poll!(&mut waiting).is_pending();
        wait_until("the leader has the command", async || eu.leaders.fullest_mailbox() == 0).await;
        client.batch_execute("ROLLBACK").await.unwrap();
        // After some seconds the writes time out, which is another case. A slow machine then tries again.
        if is_sent && locked.elapsed() < Duration::from_secs(3) {
            let result = waiting.await.map(|(_, result)| result);
            assert!(matches!(result, Ok(CommandResult::Done { .. })), "{result:?}");
            return;
        }
    }
    panic!("three bookings never took less than three seconds");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_booking_needs_two_of_three_regions() {
    let platform = Platform::start().await;
    let show = platform.show().await;
    platform.booked("eu", show, "A1").await;
    // Only the link from `eu` to `us` is cut: the third region is enough.
    platform.cut("eu", "us", true);
    platform.booked("eu", show, "A2").await;
    platform.cut("eu", "ap", true);
    let booking = platform.book("eu", show, "A3", None);
    // Only the leader's own store has the entry.
    wait_until("the local store", async || platform.journal("eu", show).await.1.len() == 4).await;
    let handle = platform.engines["eu"].leaders.get(show).await.unwrap();
    assert_eq!(handle.read(Show::counts), [6, 2, 0, 0]);
    let (committed, _) = platform.journal("eu", show).await;
    assert!(committed <= 3 && !booking.is_finished());
    platform.cut("eu", "us", false);
    assert!(matches!(booking.await.unwrap(), Ok(CommandResult::Done { .. })));
    assert_eq!(handle.read(Show::counts), [5, 3, 0, 0]);
    platform.heal();
    assert_eq!(platform.agree(show).await.len(), 4);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_returning_region_also_catches_up_on_idle_shows() {
    let platform = Platform::start().await;
    let show = platform.show().await;
    platform.agree(show).await;
    platform.set_partitioned("ap", true);
    for seat in &SEATS[..5] {
        platform.booked("eu", show, seat).await;
    }
    // The show leaves memory, and no request needs it any more.
    wait_until("us knows all entries to be committed", async || platform.journal("us", show).await.0 == 6)
        .await;
    platform.engines["eu"].leaders.stop_leading();
    wait_until("the show has left memory", async || {
        platform.engines["eu"].metrics.journals_active.get() == 0
    })
    .await;
    assert_eq!(platform.journal("ap", show).await.1.len(), 1);
    platform.set_partitioned("ap", false);
    // The first entry of the next leadership, and all entries before it.
    assert_eq!(platform.agree(show).await.len(), 7);
}

#[tokio::test(flavor = "multi_thread")]
async fn comparison_finds_missing_entries_that_no_process_tracks() {
    let mut platform = Platform::start().await;
    let mut shows = Vec::new();
    for _ in 0..20 {
        shows.push(platform.show().await);
    }
    for show in &shows {
        platform.agree(*show).await;
    }
    platform.set_partitioned("ap", true);
    for show in &shows[..15] {
        platform.booked("eu", *show, "A1").await;
        wait_until("us has it", async || platform.journal("us", *show).await.0 == 2).await;
    }
    // `ap` has not received this show at all, and all processes that know what `ap` lacks are restarted.
    shows.push(platform.show().await);
    platform.restart("us", &shows).await;
    platform.restart("eu", &shows).await;
    assert_eq!(platform.engines["eu"].metrics.journals_active.get(), 0);
    platform.set_partitioned("ap", false);
    for show in &shows {
        platform.agree(*show).await;
    }
    // Shows of which no region lacks entries are not led unnecessarily, now or later.
    for show in &shows[15..20] {
        assert_eq!(platform.journal("eu", *show).await.1.len(), 1);
    }
    let ap = &platform.engines["ap"].metrics.replicas;
    wait_until("ap learns that it lacks nothing", async || ap.count_behind("eu") == Some(0)).await;
    let led: Vec<usize> = platform.lengths("eu", &shows).await;
    assert_eq!(led[..15], [3; 15], "created, booked, led once");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_next_leader_resolves_open_commands_by_their_keys() {
    let platform = Platform::start().await;
    let show = platform.show().await;
    platform.booked("eu", show, "A1").await;
    // The first command reaches one other region, whose answer is lost; the next leader finds its entry. The
    // second command reaches no other region.
    let [carried, stranded] = [[1; 16], [2; 16]];
    platform.set_partitioned("ap", true);
    let first = strand(&platform, "us", show, "A2", carried).await;
    let second = platform.book("eu", show, "A3", Some(stranded));
    wait_until("us holds it", async || platform.journal("us", show).await.1.len() == 3).await;
    wait_until("eu holds both", async || platform.journal("eu", show).await.1.len() == 4).await;
    platform.set_partitioned("ap", false);
    platform.set_partitioned("eu", true);
    for name in ["us", "ap"] {
        Platform::set_owner(&platform.engines[name], show, "us", 2);
    }
    // The first command took effect, so its result is returned again. The second did not, so another customer
    // may get its seat.
    let again = platform.book("us", show, "A2", Some(carried)).await.unwrap();
    assert!(matches!(again, Ok(CommandResult::Done { repeated: true, .. })), "{again:?}");
    platform.booked("us", show, "A3").await;
    let other = platform.book("us", show, "A3", Some(stranded)).await.unwrap();
    assert!(matches!(other, Ok(CommandResult::Refused { .. })), "{other:?}");
    // The old leader shows what it knew to be committed, and learns the rest once it is connected.
    assert!(!first.is_finished() && !second.is_finished());
    let old = platform.engines["eu"].leaders.get(show).await.unwrap();
    assert_eq!(old.read(Show::counts), [7, 1, 0, 0]);
    platform.heal();
    Platform::set_owner(&platform.engines["eu"], show, "us", 2);
    for open in [first, second] {
        let result = open.await.unwrap();
        assert!(matches!(result, Err(LeaderError::OutcomeUnknown)), "{result:?}");
    }
    let refused = platform.engines["eu"].leaders.get(show).await.err().unwrap();
    assert!(matches!(refused, LeaderError::NotOwner { epoch: 2, .. }), "{refused}");
    platform.booked("us", show, "B1").await;
    // The last entries of `eu` were replaced.
    let hashes = platform.agree(show).await;
    assert_eq!(hashes.len(), 6, "created, A1, A2, led, A3, B1");
    for url in platform.urls.values() {
        let ledger = ledger::Ledger::read(url, show.0).await.unwrap();
        assert_eq!(ledger.by_key.values().map(Vec::len).max(), Some(1), "a key has one effect");
    }
}

/// A region's first attempt to lead a show writes its entry to the local store, and ends before a majority has the entry.
/// No customer requests the show. Its next process must not take that entry for a leadership.
#[tokio::test(flavor = "multi_thread")]
async fn a_takeover_that_ended_half_way_is_repeated() {
    let mut platform = Platform::start().await;
    let show = platform.show().await;
    platform.booked("eu", show, "A1").await;
    let before = platform.agree(show).await.len();
    let mut locks = Vec::new();
    for name in ["eu", "ap"] {
        // These regions can promise a ballot, but store no entry.
        let client = platform.engines[name].pool.get().await.unwrap();
        client.batch_execute("BEGIN; LOCK TABLE show_journal IN EXCLUSIVE MODE").await.unwrap();
        locks.push(client);
    }
    platform.owned(show, "us", 2);
    wait_until("us has written its first entry", async || {
        platform.journal("us", show).await.1.len() == before + 1
    })
    .await;
    platform.restart("us", &[show]).await;
    for client in locks {
        client.batch_execute("ROLLBACK").await.unwrap();
    }
    // Only a leader can notify the regions that the entries are committed.
    assert!(platform.agree(show).await.len() > before);
}

#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_commands_survive_leader_changes_and_broken_links() {
    let env = |name: &str| std::env::var(name).ok().and_then(|text| text.parse::<u64>().ok());
    let seed = env("REGIONS_SEED").unwrap_or(1);
    let seconds = env("REGIONS_SECONDS").unwrap_or(5);
    eprintln!("REGIONS_SEED={seed}");
    let mut chance = StdRng::seed_from_u64(seed);
    let platform = Platform::start().await;
    let (show, group) = crash::large_show();
    platform.owned(show, "eu", 1);
    platform.engines["eu"].leaders.create(show, group).await.unwrap();

    let stop = Arc::new(AtomicBool::new(false));
    let book = Arc::new(Mutex::new(CommandLog::default()));
    let page = book.clone();
    let log_line: LogLine = Arc::new(move |line| page.lock().unwrap().line(line));
    let mut at_work = Vec::new();
    for engine in platform.engines.values() {
        at_work.extend(customers(engine, &[show], 4, chance.random::<u64>() >> 1, &log_line, &stop));
    }
    let (began, least, mut epoch) = (Instant::now(), Duration::from_secs(seconds), 1);
    let served = || book.lock().unwrap().done();
    // Until the leadership has moved and customers were served, which takes longer on a busy machine.
    while began.elapsed() < least
        || served() <= 20
        || count_leaderships(&platform.engines["eu"], show).await.0 <= 2
    {
        assert!(began.elapsed() < least + PATIENCE, "REGIONS_SEED={seed}: the leadership hardly moves");
        tokio::time::sleep(Duration::from_millis(chance.random_range(50..400))).await;
        platform.heal();
        match chance.random_range(0..4) {
            0 => platform.set_partitioned(NAMES[chance.random_range(0..3)], true),
            1 => {
                let from = NAMES[chance.random_range(0..3)];
                let to = NAMES.into_iter().filter(|to| *to != from).nth(chance.random_range(0..2)).unwrap();
                platform.cut(from, to, true);
            }
            _ => {}
        }
        if chance.random_bool(0.6) {
            epoch += 1;
            let owner = NAMES[chance.random_range(0..3)];
            for (name, engine) in &platform.engines {
                // Some regions learn of this change only with the next one.
                if *name == owner || chance.random_bool(0.7) {
                    Platform::set_owner(engine, show, owner, epoch);
                }
            }
        }
    }
    stop.store(true, Ordering::Relaxed);
    platform.heal();
    platform.owned(show, "us", epoch + 1);
    futures::future::join_all(at_work).await;
    drop(log_line);

    let mut book = Arc::try_unwrap(book).ok().unwrap().into_inner().unwrap();
    let unknown = book.unknown();
    book.settle(&platform.engines["us"]).await;
    platform.agree(show).await;
    for url in platform.urls.values() {
        let read = ledgers(url, &[show], None).await.unwrap();
        book.compare(&read).unwrap();
        let ledger = &read[&show];
        eprintln!("{} entries, {} leaderships", ledger.hashes.len(), ledger.led.len());
        assert!(ledger.led.len() > 2, "the leadership hardly moved");
    }
    eprintln!("{} done, {unknown} unknown at first", book.done());
    assert!(book.done() > 20);
}
