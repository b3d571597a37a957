//! Throttles password guessing by account and client network together, so that a stranger cannot lock the owner
//! out. Attempts are counted in Postgres for all processes of the service, so throttling survives restarts. If
//! a crash of Postgres loses counts, the cost of the password hash still limits guessing.
//!
//! Invariant: one statement counts an attempt before the attempt is made, so a hundred concurrent attempts
//! count as a hundred, whichever processes receive them. Only a keyed digest of account and address is stored.
//! Without Postgres no attempt is possible.

use std::time::Duration;

use common::backoff::Backoff;
use common::seal::SealingKey;
use deadpool_postgres::GenericClient;

use super::client::network;
use super::db;
use super::fault::Result;

/// Failures before the first pause.
const FREE_ATTEMPTS: u32 = 10;
const FIRST_PAUSE: Duration = Duration::from_secs(15);
const MAX_PAUSE: Duration = Duration::from_secs(900);
const BACKOFF: Backoff = Backoff::new(FIRST_PAUSE, MAX_PAUSE);
/// An entry is deleted after this time without an attempt. At least as long as the longest pause.
const RETENTION: Duration = Duration::from_secs(900);

/// The pause required after the last of `attempts` attempts.
fn pause(attempts: u32) -> Duration {
    match attempts.checked_sub(FREE_ATTEMPTS) {
        Some(over) => BACKOFF.pause(over + 1),
        None => Duration::ZERO,
    }
}

/// [`pause`] for 0, 1, 2 … attempts in seconds, up to the first that reaches `MAX_PAUSE`.
fn pauses() -> Vec<f64> {
    let shorter = (0..).map(pause).take_while(|pause| *pause < MAX_PAUSE);
    shorter.chain([MAX_PAUSE]).map(|pause| pause.as_secs_f64()).collect()
}

pub struct Throttle {
    key: SealingKey,
    pauses: Vec<f64>,
}

/// A counted attempt.
pub struct Attempt {
    pair: [u8; 32],
}

/// The time after which the next attempt is allowed.
#[derive(Debug, PartialEq, Eq)]
pub struct RetryAfter(pub Duration);

/// Writes nothing while the pause lasts. All processes use the clock of Postgres, and each reads it after it
/// has locked the row.
const COUNT: &str = "
INSERT INTO attempts AS a (pair, count, last_at) VALUES ($1, 1, clock_timestamp())
ON CONFLICT (pair) DO UPDATE
   SET count = CASE WHEN clock_timestamp() - a.last_at >= make_interval(secs => $3) THEN 1 ELSE a.count + 1 END,
       last_at = clock_timestamp()
 WHERE greatest(extract(epoch FROM clock_timestamp() - a.last_at), 0)::float8
       >= ($2::float8[])[least(a.count + 1, cardinality($2::float8[]))]";

impl Throttle {
    pub fn new(key: SealingKey) -> Self {
        Self { key, pauses: pauses() }
    }

    /// Counts an attempt before it is made. The caller must report a success with [`Attempt::succeeded`].
    pub async fn attempt(
        &self,
        db: &impl GenericClient,
        account: &str,
        address: &str,
    ) -> Result<Result<Attempt, RetryAfter>> {
        let pair = self.pair(account, address);
        if db::run(db, COUNT, &[&pair.as_slice(), &self.pauses, &RETENTION.as_secs_f64()]).await? > 0 {
            return Ok(Ok(Attempt { pair }));
        }
        let sql = "SELECT count, greatest(extract(epoch FROM clock_timestamp() - last_at), 0)::float8
                   FROM attempts WHERE pair = $1";
        let left = match db::row(db, sql, &[&pair.as_slice()]).await? {
            Some(row) => pause(u32::try_from(row.get::<_, i32>(0)).unwrap_or(0))
                .saturating_sub(Duration::from_secs_f64(row.get(1))),
            // A concurrent attempt has just succeeded and deleted the row.
            None => Duration::ZERO,
        };
        Ok(Err(RetryAfter(left.max(Duration::from_secs(1)))))
    }

    /// Deletes the counted attempts: the owner of the account has proved their identity in another way.
    pub async fn reset(&self, db: &impl GenericClient, account: &str, address: &str) -> Result<()> {
        Attempt { pair: self.pair(account, address) }.succeeded(db).await
    }

    fn pair(&self, account: &str, address: &str) -> [u8; 32] {
        // An address contains no NUL, so no other pair yields the same text.
        let text = format!("{}\0{}", network(address), account.to_lowercase());
        self.key.derive("attempts", text.as_bytes())
    }
}

impl Attempt {
    /// Takes the attempt back: the password was never checked (overload or an internal error), so the attempt
    /// proves nothing about the caller.
    pub async fn cancel(self, db: &impl GenericClient) -> Result<()> {
        let sql = "UPDATE attempts SET count = greatest(count - 1, 0) WHERE pair = $1";
        db::run(db, sql, &[&self.pair.as_slice()]).await?;
        Ok(())
    }

    pub async fn succeeded(self, db: &impl GenericClient) -> Result<()> {
        db::run(db, "DELETE FROM attempts WHERE pair = $1", &[&self.pair.as_slice()]).await?;
        Ok(())
    }
}

pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    let sql = "DELETE FROM attempts WHERE last_at < now() - make_interval(secs => $1)";
    db::run(db, sql, &[&RETENTION.as_secs_f64()]).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use deadpool_postgres::Object;
    use migrations::Schema;
    use migrations::testing::TestPostgres;

    struct Stage {
        _postgres: TestPostgres,
        db: Object,
        throttle: Throttle,
    }

    async fn stage() -> Stage {
        let postgres = TestPostgres::shared();
        let url = postgres.create_migrated("global", Schema::Global).await;
        let db = migrations::pool(&url, 1).unwrap().get().await.unwrap();
        let key = SealingKey::from_text("a master key for tests only").unwrap();
        Stage { _postgres: postgres, db, throttle: Throttle::new(key) }
    }

    impl Stage {
        async fn attempt(&self, account: &str, address: &str) -> std::result::Result<Attempt, RetryAfter> {
            self.throttle.attempt(&self.db, account, address).await.unwrap()
        }

        async fn is_free(&self, account: &str, address: &str) -> bool {
            self.attempt(account, address).await.is_ok()
        }

        /// Whether the attempt is refused with this pause; the tolerance covers the time that the test takes.
        async fn is_paused(&self, account: &str, address: &str, pause: Duration) -> bool {
            let refused = self.attempt(account, address).await.err();
            refused.is_some_and(|RetryAfter(left)| left <= pause && left + Duration::from_secs(10) > pause)
        }

        async fn pass(&self, time: Duration) {
            let sql = "UPDATE attempts SET last_at = last_at - make_interval(secs => $1)";
            self.db.execute(sql, &[&time.as_secs_f64()]).await.unwrap();
        }
    }

    #[test]
    fn pauses_start_after_the_free_attempts_and_double_up_to_the_maximum() {
        let secs = |attempts: u32| pause(attempts).as_secs();
        assert_eq!(
            [0, 9, 10, 11, 12, 15, 16, 17, u32::MAX].map(secs),
            [0, 0, 15, 30, 60, 480, 900, 900, 900]
        );
        let all = pauses();
        assert_eq!((all.len(), all[9], all[10], all[16]), (17, 0.0, 15.0, 900.0));
        assert!(MAX_PAUSE <= RETENTION, "an entry is deleted before its pause ends");
    }

    #[tokio::test]
    async fn repeated_failures_throttle_only_their_own_account_and_address() {
        let stage = stage().await;
        for _ in 0..FREE_ATTEMPTS {
            assert!(stage.is_free("Ann", "1.1.1.1").await);
        }
        assert!(stage.is_paused("ann", "1.1.1.1", FIRST_PAUSE).await);
        assert!(stage.is_free("ann", "2.2.2.2").await);
        assert!(stage.is_free("bob", "1.1.1.1").await);
        stage.pass(FIRST_PAUSE).await;
        let attempt = stage.attempt("ann", "1.1.1.1").await.ok().unwrap();
        assert!(stage.is_paused("ann", "1.1.1.1", FIRST_PAUSE * 2).await);
        attempt.succeeded(&stage.db).await.unwrap();
        assert!(stage.is_free("ann", "1.1.1.1").await);
        for _ in 0..2 * FREE_ATTEMPTS {
            stage.is_free("ann", "1.1.1.1").await;
        }
        assert!(!stage.is_free("ann", "1.1.1.1").await);
        stage.throttle.reset(&stage.db, "ANN", "1.1.1.1").await.unwrap();
        assert!(stage.is_free("ann", "1.1.1.1").await);
        let rows = stage.db.query("SELECT a::text FROM attempts a", &[]).await.unwrap();
        let kept: Vec<String> = rows.iter().map(|row| row.get(0)).collect();
        assert!(kept.len() == 3 && !kept.iter().any(|row| row.contains("1.1.1.1")), "{kept:?}");
    }

    #[tokio::test]
    async fn all_addresses_of_one_subscriber_count_as_one() {
        let stage = stage().await;
        for host in 1..=FREE_ATTEMPTS {
            assert!(stage.is_free("ann", &format!("2001:db8:1:2::{host}")).await);
        }
        assert!(stage.is_paused("ann", "2001:db8:1:2:ffff::1", FIRST_PAUSE).await);
        assert!(stage.is_free("ann", "2001:db8:1:3::1").await);
    }

    #[tokio::test]
    async fn attempts_without_a_password_check_do_not_count() {
        let stage = stage().await;
        for _ in 0..2 * FREE_ATTEMPTS {
            stage.attempt("ann", "a").await.ok().unwrap().cancel(&stage.db).await.unwrap();
        }
        for _ in 0..FREE_ATTEMPTS {
            assert!(stage.is_free("ann", "a").await);
        }
        assert!(!stage.is_free("ann", "a").await);
    }

    #[tokio::test]
    async fn old_attempts_are_forgotten() {
        let stage = stage().await;
        for _ in 0..FREE_ATTEMPTS {
            assert!(stage.is_free("ann", "a").await);
        }
        assert!(!stage.is_free("ann", "a").await);
        stage.pass(RETENTION).await;
        for _ in 0..FREE_ATTEMPTS {
            assert!(stage.is_free("ann", "a").await);
        }
        assert!(!stage.is_free("ann", "a").await);
        assert_eq!(purge(&stage.db).await.unwrap(), 0);
        stage.pass(RETENTION).await;
        assert_eq!(purge(&stage.db).await.unwrap(), 1);
    }

    #[tokio::test]
    async fn continued_guessing_reaches_the_maximum_pause_and_stays_there() {
        let stage = stage().await;
        for _ in 0..FREE_ATTEMPTS {
            assert!(stage.is_free("ann", "a").await);
        }
        for over in 0..9 {
            let due = pause(FREE_ATTEMPTS + over);
            assert!(stage.is_paused("ann", "a", due).await, "{over}");
            let last = Duration::from_secs(5);
            stage.pass(due - last).await;
            if due < RETENTION {
                assert!(!stage.is_free("ann", "a").await, "{over}: allowed before the pause was over");
            }
            stage.pass(last).await;
            if due == MAX_PAUSE {
                return;
            }
            assert!(stage.is_free("ann", "a").await, "{over}");
        }
    }
}
