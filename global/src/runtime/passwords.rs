//! Hashes and checks passwords with Argon2id, outside of the async threads. Each hash takes megabytes and tens
//! of milliseconds, so few run concurrently, a bounded number of requests waits, and further requests get a
//! 503: a flood of sign-ins can exhaust neither the memory nor the cores that other requests need.
//!
//! Invariant: a sign-in for an account that does not exist costs as much as one for an account that does.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use argon2::password_hash::phc::PasswordHash;
use argon2::{Algorithm, Argon2, Params, PasswordHasher, PasswordVerifier, Version};
use common::{Problem, text};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use unicode_normalization::UnicodeNormalization;

use super::metrics::METRICS;

/// The minimum duration of a failed attempt, as a multiple of the time that a hash takes on an idle machine. It
/// hides the remaining differences between accounts (a hash of an older cost, an uncached row).
const MIN_FAILURE_HASHES: u32 = 3;
const MAX_FAILURE_DELAY: Duration = Duration::from_secs(1);
/// Requests that wait longer are rejected; otherwise the queue would only grow.
const MAX_WAIT: Duration = Duration::from_secs(5);

/// Cost of a password hash (RFC 9106). After an increase, each hash is renewed at the next sign-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Argon2Config {
    pub memory_kib: u32,
    pub iterations: u32,
    pub parallelism: u32,
    /// How many hashes are computed concurrently; 0 means half the number of cores.
    pub at_once: u32,
    /// How many requests may wait for a hash; further requests get a 503.
    pub max_waiting: u32,
}

impl Default for Argon2Config {
    fn default() -> Self {
        Self { memory_kib: 19_456, iterations: 2, parallelism: 1, at_once: 0, max_waiting: 200 }
    }
}

impl Argon2Config {
    pub fn at_once(&self) -> usize {
        match self.at_once {
            0 => std::thread::available_parallelism().map_or(1, |cores| (usize::from(cores) / 2).max(1)),
            n => n as usize,
        }
    }

    pub(crate) fn params(&self) -> Result<Params, argon2::Error> {
        Params::new(self.memory_kib, self.iterations, self.parallelism, None)
    }
}

#[derive(Clone)]
pub struct Passwords {
    params: Params,
    running: Arc<Semaphore>,
    waiting: Arc<AtomicUsize>,
    max_waiting: usize,
    min_failure_time: Duration,
    /// Checked when the account does not exist, so that the duration does not reveal whether it does.
    dummy: Arc<str>,
}

/// The result of checking a password.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    Wrong,
    Right,
    /// Right, but the stored hash is cheaper than the configured cost, or not of the canonical form.
    RightButOutdated,
}

impl Passwords {
    pub fn new(config: &Argon2Config) -> anyhow::Result<Self> {
        let params = config.params().map_err(|e| anyhow::anyhow!("argon2: {e}"))?;
        let random_password = format!("{:032x}", rand::random::<u128>());
        let hashed = || {
            let started = Instant::now();
            hash(&params, &random_password).map(|hash| (started.elapsed(), hash))
        };
        // The shortest of three runs is closest to an idle machine.
        let mut runs = Vec::new();
        for _ in 0..3 {
            runs.push(hashed().map_err(|e| anyhow::anyhow!("argon2: {e}"))?);
        }
        let (took, dummy) = runs.into_iter().min().expect("there are three runs");
        Ok(Self {
            params,
            running: Arc::new(Semaphore::new(config.at_once())),
            waiting: Arc::default(),
            max_waiting: config.max_waiting as usize,
            min_failure_time: (took * MIN_FAILURE_HASHES).min(MAX_FAILURE_DELAY),
            dummy: dummy.into(),
        })
    }

    /// Await this before reporting a failure, with the time at which the attempt `started`: it delays the
    /// answer to the minimum duration.
    pub async fn delay_failure(&self, started: Instant) {
        tokio::time::sleep_until((started + self.min_failure_time).into()).await;
    }

    pub async fn hash(&self, password: String) -> Result<String, Problem> {
        let params = self.params.clone();
        self.run(move || hash(&params, &password)).await?.map_err(Problem::internal)
    }

    /// Compares the password with `stored`, or with a dummy hash of the same cost when there is none.
    pub async fn check(&self, password: String, stored: Option<String>) -> Result<Check, Problem> {
        let (params, dummy) = (self.params.clone(), self.dummy.clone());
        self.run(move || check(&params, &password, stored.as_deref(), &dummy)).await
    }

    async fn run<T: Send + 'static>(&self, work: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
        let slot = QueueSlot::take(&self.waiting, self.max_waiting).ok_or_else(busy)?;
        let permit = tokio::time::timeout(MAX_WAIT, self.running.clone().acquire_owned())
            .await
            .map_err(|_| busy())?
            .map_err(Problem::internal)?;
        drop(slot);
        tokio::task::spawn_blocking(move || {
            let result = work();
            // The permit belongs to the computation, not to the request: an abandoned request still uses its
            // core.
            drop(permit);
            result
        })
        .await
        .map_err(Problem::internal)
    }
}

/// A slot in the queue; dropping it frees the slot, also when the request is abandoned.
struct QueueSlot(Arc<AtomicUsize>);

impl QueueSlot {
    fn take(waiting: &Arc<AtomicUsize>, max: usize) -> Option<Self> {
        let more = |n: usize| (n < max).then_some(n + 1);
        waiting.fetch_update(Ordering::AcqRel, Ordering::Acquire, more).ok()?;
        METRICS.passwords_waiting.inc();
        Some(Self(waiting.clone()))
    }
}

impl Drop for QueueSlot {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::AcqRel);
        METRICS.passwords_waiting.dec();
    }
}

fn busy() -> Problem {
    METRICS.passwords_busy.inc();
    Problem::unavailable("busy", "too many sign-ins at once; try again", 2)
}

/// The form in which a password is hashed (RFC 8265, OpaqueString): Unicode normal form C with ASCII spaces, since
/// keyboards differ in how they compose the same letters.
pub fn canonical(password: &str) -> String {
    let is_space = |c: char| {
        matches!(c, '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}')
    };
    text::nfc(&password.replace(is_space, " "))
}

/// The forms that may match a stored hash, the canonical one first. Passwords were once hashed as the client sent
/// them.
fn forms(password: &str) -> Vec<String> {
    let mut forms = vec![canonical(password)];
    for other in [password.to_owned(), password.nfd().collect()] {
        if !forms.contains(&other) {
            forms.push(other);
        }
    }
    forms
}

fn hash(params: &Params, password: &str) -> Result<String, argon2::password_hash::Error> {
    let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, params.clone());
    argon2.hash_password(canonical(password).as_bytes()).map(|hash| hash.to_string())
}

fn check(params: &Params, password: &str, stored: Option<&str>, dummy: &str) -> Check {
    // Argon2 takes its parameters from the stored hash.
    let matches =
        |form: &String, hash: &PasswordHash| Argon2::default().verify_password(form.as_bytes(), hash).is_ok();
    let forms = forms(password);
    let Some(Ok(hash)) = stored.map(PasswordHash::new) else {
        if let Ok(hash) = PasswordHash::new(dummy) {
            // As many hashes as for a wrong password of an existing account.
            forms.iter().for_each(|form| {
                matches(form, &hash);
            });
        }
        return Check::Wrong;
    };
    let Some(form) = forms.iter().position(|form| matches(form, &hash)) else { return Check::Wrong };
    let has_cost = |p: Params| {
        p.m_cost() >= params.m_cost() && p.t_cost() >= params.t_cost() && p.p_cost() >= params.p_cost()
    };
    let is_canonical = form == 0;
    if is_canonical && Params::try_from(&hash).is_ok_and(has_cost) {
        Check::Right
    } else {
        Check::RightButOutdated
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cheap() -> Argon2Config {
        Argon2Config { memory_kib: 64, iterations: 1, parallelism: 1, ..Argon2Config::default() }
    }

    /// A missing account is checked against a hash of exactly the configured cost.
    #[test]
    fn a_missing_account_costs_as_much_as_an_existing_one() {
        let config = Argon2Config { memory_kib: 128, iterations: 3, ..cheap() };
        let passwords = Passwords::new(&config).unwrap();
        let dummy = PasswordHash::new(&passwords.dummy).unwrap();
        let cost = Params::try_from(&dummy).unwrap();
        assert_eq!((cost.m_cost(), cost.t_cost(), cost.p_cost()), (128, 3, 1));
        let stored = hash(&passwords.params, "a seat in row F").unwrap();
        let existing = PasswordHash::new(&stored).unwrap();
        assert_eq!(Params::try_from(&existing).unwrap(), Params::try_from(&dummy).unwrap());
        assert_eq!(existing.algorithm, dummy.algorithm);
        assert_eq!(existing.version, dummy.version);
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_flood_is_rejected_and_frees_its_queue_slots() {
        // Each hash takes tens of milliseconds; one runs at a time and four requests may wait.
        let config = Argon2Config {
            memory_kib: 32 * 1024,
            iterations: 2,
            at_once: 1,
            max_waiting: 4,
            ..Argon2Config::default()
        };
        let passwords = Passwords::new(&config).unwrap();
        let flood = futures::future::join_all((0..40).map(|_| passwords.check("guess".into(), None))).await;
        let refused: Vec<Problem> = flood.into_iter().filter_map(Result::err).collect();
        assert!((30..40).contains(&refused.len()), "{}", refused.len());
        for problem in refused {
            assert_eq!((problem.status.as_u16(), problem.code), (503, "busy"));
            assert!(problem.retry_after_secs.is_some());
        }
        // Requests that are abandoned in the queue free their slots.
        for _ in 0..20 {
            let abandoned = passwords.check("guess".into(), None);
            let _ = tokio::time::timeout(Duration::from_millis(1), abandoned).await;
        }
        assert_eq!(passwords.waiting.load(Ordering::Acquire), 0);
        assert_eq!(passwords.check("guess".into(), None).await.unwrap(), Check::Wrong);
    }

    #[tokio::test]
    async fn a_password_is_the_same_however_its_letters_are_composed() {
        let passwords = Passwords::new(&cheap()).unwrap();
        let check =
            async |text: &str, stored: &str| passwords.check(text.into(), Some(stored.into())).await.unwrap();
        let (composed, decomposed) = ("ein schöner Platz", "ein scho\u{308}ner Platz");
        for typed in [composed, decomposed, "ein\u{a0}schöner Platz"] {
            let stored = passwords.hash(typed.into()).await.unwrap();
            assert_eq!(check(composed, &stored).await, Check::Right, "{typed:?}");
            assert_eq!(check(decomposed, &stored).await, Check::Right, "{typed:?}");
            assert_eq!(check("ein schoner Platz", &stored).await, Check::Wrong);
        }
        // A hash of an earlier release, made of the text as it was sent.
        let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, passwords.params.clone());
        let old = argon2.hash_password(decomposed.as_bytes()).unwrap().to_string();
        for typed in [composed, decomposed] {
            assert_eq!(check(typed, &old).await, Check::RightButOutdated, "{typed:?}");
        }
    }

    #[tokio::test]
    async fn right_wrong_and_outdated_are_distinguished() {
        let passwords = Passwords::new(&cheap()).unwrap();
        let stored = passwords.hash("a seat in row F".into()).await.unwrap();
        assert!(stored.starts_with("$argon2id$v=19$m=64,t=1,p=1$"), "{stored}");
        let check = async |p: &Passwords, text: &str, stored: Option<&String>| {
            p.check(text.into(), stored.cloned()).await.unwrap()
        };
        assert_eq!(check(&passwords, "a seat in row F", Some(&stored)).await, Check::Right);
        assert_eq!(check(&passwords, "a seat in row G", Some(&stored)).await, Check::Wrong);
        assert_eq!(check(&passwords, "a seat in row F", None).await, Check::Wrong);
        let dearer = Passwords::new(&Argon2Config { iterations: 2, ..cheap() }).unwrap();
        assert_eq!(check(&dearer, "a seat in row F", Some(&stored)).await, Check::RightButOutdated);
        assert_ne!(
            stored,
            passwords.hash("a seat in row F".into()).await.unwrap(),
            "each hash has its own salt"
        );
    }
}
