//! Customers that reserve, pay and cancel under idempotency keys, and a book of their requests and answers.
//! The book consists of lines of text, so that the book of a killed process is readable up to its last
//! complete line.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use common::{PaymentId, RefundId, ReservationId, ShowId, UserId};
use data_encoding::HEXLOWER;
use domain::{
    Cancel, Command, CommandRequest, Event, Key, Method, Reserve, SalesCommand, SeatSelection, ShowCommand,
    StartPayment,
};
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{Rng, SeedableRng};
use serde_json::Value;

use super::ledger::Ledger;
use crate::Engine;
use crate::leaders::{CommandResult, LeaderError};

/// Receives the lines that customers add to the book.
pub type LogLine = Arc<dyn Fn(&str) + Send + Sync>;

/// The halls of the shows that are sold here have ten rows of ten seats.
pub const ROWS: usize = 10;
const SEATS: usize = 10;

pub fn seat_name(at: usize) -> String {
    format!("{}{}", char::from(b'A' + u8::try_from(at / SEATS).unwrap()), at % SEATS + 1)
}

/// The command that a line of the book describes.
fn command(show: ShowId, what: &str) -> Command {
    let now = common::clock::now();
    let (kind, rest) = what.split_once(' ').unwrap();
    match kind {
        "reserve" => ShowCommand::Reserve(Reserve {
            id: ReservationId::new(show, now, rand::random()),
            reference: "R".into(),
            customer: Some(UserId::new()),
            contact: None,
            details: None,
            selection: SeatSelection::Seats(rest.split(',').map(|seat| (seat.to_owned(), None)).collect()),
            origin: None,
            by_staff: false,
            items: Vec::new(),
            or_for_guest: None,
        })
        .into(),
        "pay" => SalesCommand::StartPayment(StartPayment {
            id: PaymentId::new(show, now, rand::random()),
            reservation: rest.parse().unwrap(),
            method: Method::Cash,
            token: None,
            limit: None,
            chance: rand::random(),
        })
        .into(),
        "cancel" => ShowCommand::Cancel(Cancel {
            reservation: rest.parse().unwrap(),
            seats: None,
            by_staff: true,
            refund: RefundId::new(show, now, rand::random()),
        })
        .into(),
        other => panic!("{other}"),
    }
}

fn keyed_request(show: ShowId, key: &str, what: &str) -> CommandRequest {
    let id = HEXLOWER.decode(key.as_bytes()).unwrap().try_into().unwrap();
    CommandRequest {
        command: command(show, what),
        by: None,
        key: Some(Key { id, body: [1; 16] }),
        trace: None,
        from: None,
    }
}

/// The end of a line in the book: done, not done, or unknown.
fn outcome(answer: &Result<CommandResult, LeaderError>) -> String {
    match answer {
        Ok(CommandResult::Done { group, .. }) => format!("done {}", serde_json::to_string(&**group).unwrap()),
        Ok(CommandResult::Already) => "refused".into(),
        Ok(CommandResult::Refused { .. }) => "refused".into(),
        Err(LeaderError::OutcomeUnknown) => "unknown".into(),
        Err(
            LeaderError::Unavailable(_)
            | LeaderError::Busy
            | LeaderError::Stopped
            | LeaderError::NotOwner { .. },
        ) => "not-done".into(),
        Err(other) => format!("broken {other}"),
    }
}

/// Sends one request after the other, until `stop` is set.
async fn customer(engine: Engine, shows: Vec<ShowId>, seed: u64, log_line: LogLine, stop: Arc<AtomicBool>) {
    let mut rng = StdRng::seed_from_u64(seed);
    let mut own: Vec<(ShowId, ReservationId)> = Vec::new();
    while !stop.load(Ordering::Relaxed) {
        let key = HEXLOWER.encode(&rng.random::<[u8; 16]>());
        let (show, what) = if own.len() > 3 && rng.random_bool(0.6) {
            let at = rng.random_range(0..own.len());
            let (show, reservation) = if rng.random_bool(0.7) { own.swap_remove(at) } else { own[at] };
            let kind = if rng.random_bool(0.3) { "pay" } else { "cancel" };
            (show, format!("{kind} {reservation}"))
        } else {
            let first = rng.random_range(0..ROWS * SEATS);
            let last = (first + rng.random_range(0..3)).min(ROWS * SEATS - 1);
            let seats: Vec<String> = (first..=last).map(seat_name).collect();
            (*shows.choose(&mut rng).unwrap(), format!("reserve {}", seats.join(",")))
        };
        log_line(&format!("? {show} {key} {what}"));
        let answer = engine.leaders.dispatch(show.into(), keyed_request(show, &key, &what)).await;
        // Customers also take over reservations of others, including customers of a killed process, and
        // cancel them in time: a full hall would only refuse.
        if let Ok((handle, CommandResult::Refused { .. })) = &answer {
            let live = handle.read(|state| {
                let live = state.sales().unwrap().reservations.values().filter(|held| !held.seats.is_empty());
                live.map(|held| held.id).collect::<Vec<_>>()
            });
            own.extend(live.choose(&mut rng).map(|reservation| (show, *reservation)));
        }
        let answer = answer.map(|(_, answer)| answer);
        if let Ok(CommandResult::Done { group, .. }) = &answer
            && let Some(Event::Reserved { reservation, .. }) = group.events.first()
        {
            own.push((show, *reservation));
        }
        log_line(&format!("! {key} {}", outcome(&answer)));
        if answer.is_err() {
            // A store that is away fails at once. The pause keeps the book readable.
            tokio::time::sleep(Duration::from_millis(rng.random_range(1..10))).await;
        }
    }
}

/// Starts `count` customers; they end soon after `stop` is set.
pub fn customers(
    engine: &Engine,
    shows: &[ShowId],
    count: u64,
    seed: u64,
    log_line: &LogLine,
    stop: &Arc<AtomicBool>,
) -> Vec<tokio::task::JoinHandle<()>> {
    (0..count)
        .map(|n| {
            let (engine, shows, log_line, stop) =
                (engine.clone(), shows.to_vec(), log_line.clone(), stop.clone());
            tokio::spawn(customer(
                engine,
                shows,
                seed.wrapping_add(n.wrapping_mul(0x9e37_79b9)),
                log_line,
                stop,
            ))
        })
        .collect()
}

/// The requests of all customers, and the answers.
#[derive(Default)]
pub struct CommandLog {
    /// By key: the show, the request, and the last answer.
    pages: BTreeMap<String, (ShowId, String, LoggedOutcome)>,
    done: Arc<AtomicU64>,
}

#[derive(Clone, Debug, PartialEq)]
enum LoggedOutcome {
    Done(Value),
    NotDone,
    /// The outcome is unknown, or there was no answer.
    Unknown,
    Broken(String),
}

impl CommandLog {
    pub fn line(&mut self, line: &str) {
        let mut parts = line.splitn(4, ' ');
        match (parts.next(), parts.next(), parts.next(), parts.next()) {
            (Some("?"), Some(show), Some(key), Some(what)) => {
                let page = (show.parse().unwrap(), what.to_owned(), LoggedOutcome::Unknown);
                assert!(self.pages.insert(key.to_owned(), page).is_none(), "{key} is used twice");
            }
            (Some("!"), Some(key), Some(word), rest) => {
                let logged = match (word, line.splitn(4, ' ').nth(3)) {
                    ("done", Some(group)) => LoggedOutcome::Done(serde_json::from_str(group).unwrap()),
                    ("refused" | "not-done", _) => LoggedOutcome::NotDone,
                    ("unknown", _) => LoggedOutcome::Unknown,
                    _ => LoggedOutcome::Broken(format!("{word} {rest:?}")),
                };
                if matches!(logged, LoggedOutcome::Done(_)) {
                    self.done.fetch_add(1, Ordering::Relaxed);
                }
                self.pages.get_mut(key).expect("an answer follows its request").2 = logged;
            }
            _ => panic!("{line}"),
        }
    }

    /// The number of requests that were answered with "done".
    pub fn done(&self) -> u64 {
        self.done.load(Ordering::Relaxed)
    }

    pub fn unknown(&self) -> usize {
        self.pages.values().filter(|page| page.2 == LoggedOutcome::Unknown).count()
    }

    /// Repeats every request of unknown outcome under its key. Each must get a definite answer now.
    pub async fn settle(&mut self, engine: &Engine) {
        let unknown: Vec<(String, ShowId, String)> = self
            .pages
            .iter()
            .filter(|(_, page)| page.2 == LoggedOutcome::Unknown)
            .map(|(key, (show, what, _))| (key.clone(), *show, what.clone()))
            .collect();
        for (key, show, what) in unknown {
            let mut last = String::new();
            for _ in 0..100 {
                last = outcome(
                    &engine
                        .leaders
                        .dispatch(show.into(), keyed_request(show, &key, &what))
                        .await
                        .map(|(_, answer)| answer),
                );
                if last.starts_with("done") || last == "refused" {
                    break;
                }
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
            self.line(&format!("! {key} {last}"));
            assert_ne!(self.pages[&key].2, LoggedOutcome::Unknown, "{what}: {last}");
        }
    }

    /// Checks that each acknowledged request is in its journal once and as it was answered, that no refused
    /// one is there, that each one of unknown outcome is there at most once, and that there are no others.
    pub fn compare(&self, ledgers: &BTreeMap<ShowId, Ledger>) -> Result<(), String> {
        for (key, (show, what, logged)) in &self.pages {
            let stands = ledgers[show].by_key.get(key).map_or(&[][..], Vec::as_slice);
            match (logged, stands) {
                (LoggedOutcome::Done(group), [one]) if group == one => {}
                (LoggedOutcome::NotDone, []) | (LoggedOutcome::Unknown, [] | [_]) => {}
                _ => return Err(format!("{what} under {key}: answered {logged:?}, journaled {stands:?}")),
            }
        }
        for ledger in ledgers.values() {
            if let Some(key) = ledger.by_key.keys().find(|key| !self.pages.contains_key(*key)) {
                return Err(format!("no request has the key {key}"));
            }
        }
        Ok(())
    }
}

/// Counts the leaderships in the committed part of a show's journal, and the processes that held them. Committed entries
/// never disappear, so both numbers only grow.
pub async fn count_leaderships(engine: &Engine, show: ShowId) -> (i64, i64) {
    let count = "SELECT count(DISTINCT (j.epoch, j.session, j.attempt)), count(DISTINCT j.session)
                   FROM show_journal j JOIN show_head h ON h.show_id = j.show_id AND j.seq <= h.committed
                  WHERE j.show_id = $1";
    let row = engine.pool.get().await.unwrap().query_one(count, &[&show.0]).await.unwrap();
    (row.get(0), row.get(1))
}

/// Reads every show's journal, and checks that it still begins with the entries of `before`.
pub async fn ledgers(
    url: &str,
    shows: &[ShowId],
    before: Option<&BTreeMap<ShowId, Ledger>>,
) -> Result<BTreeMap<ShowId, Ledger>, String> {
    let mut ledgers = BTreeMap::new();
    for show in shows {
        let ledger = Ledger::read(url, show.0).await?;
        let was = before.map_or(&[][..], |before| &before[show].hashes);
        if !ledger.hashes.starts_with(was) {
            return Err(format!("{show} had {} entries that are no longer its beginning", was.len()));
        }
        ledgers.insert(*show, ledger);
    }
    Ok(ledgers)
}
