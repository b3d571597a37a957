//! The record of a cashier's PIN in one cinema, its rules, and its table.

use common::seal::SealingKey;
use common::{CinemaId, Problem, UserId};
use data_encoding::HEXLOWER;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use tokio_postgres::types::Json;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{Owner, Record, Tables};

/// This wrong attempt in a row causes the first pause.
const ATTEMPTS: u32 = 5;
const LONGEST_PAUSE_MINS: i64 = 60;
/// The platform version that introduced `known_end_ms`.
pub(super) const KNOWN_ENDS: u32 = 4;

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct PinRecord {
    pub user: UserId,
    pub set_at: Timestamp,
    /// Under the account's key, which no journal has: so few digits would be found at once otherwise.
    digest: String,
    /// The wrong attempts since the last right one, at any till.
    failures: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    paused_until: Option<Timestamp>,
    /// The last end of the account's PINs that the region knew when this one was chosen. Unlike `set_at`, it also voids a PIN
    /// that was chosen while the next end was on its way.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub known_end_ms: Option<i64>,
}

/// 422 unless the text has the form of a PIN.
pub(super) fn check_form(pin: &str) -> Result<(), Problem> {
    let is_valid = (4..=8).contains(&pin.len()) && pin.bytes().all(|byte| byte.is_ascii_digit());
    if is_valid { Ok(()) } else { Err(Problem::invalid("pin", "must be 4 to 8 digits")) }
}

/// Also refuses what a guesser would try first.
pub(super) fn check_new(pin: &str) -> Result<(), Problem> {
    check_form(pin)?;
    let has_step =
        |step: i16| pin.as_bytes().windows(2).all(|two| i16::from(two[1]) - i16::from(two[0]) == step);
    if (-1..=1).any(has_step) {
        return Err(Problem::invalid("pin", "must not be a series such as 1111 or 1234"));
    }
    Ok(())
}

fn digest(key: &SealingKey, set_at: Timestamp, pin: &str) -> String {
    HEXLOWER.encode(&key.derive("a PIN", format!("{} {pin}", set_at.as_millisecond()).as_bytes()))
}

impl PinRecord {
    pub fn new(user: UserId, key: &SealingKey, pin: &str, now: Timestamp) -> Self {
        Self {
            user,
            set_at: now,
            digest: digest(key, now, pin),
            failures: 0,
            paused_until: None,
            known_end_ms: None,
        }
    }

    /// Whether all sessions of the account were ended since it was chosen. Any of them may have chosen it.
    pub fn has_ended(&self, pins_ended_at_ms: i64) -> bool {
        self.known_end_ms.unwrap_or(self.set_at.as_millisecond()) < pins_ended_at_ms
    }

    /// 429 during a pause, in which no attempt may be made.
    pub fn check_pause(&self, now: Timestamp) -> Result<(), Problem> {
        let Some(until) = self.paused_until.filter(|until| now < *until) else { return Ok(()) };
        let secs = u32::try_from(until.duration_since(now).as_secs()).unwrap_or(u32::MAX).max(1);
        Err(Problem::too_many("too-many-attempts", "too many wrong PINs; wait, or choose a new PIN", secs))
    }

    /// The record after an attempt, and the response to it.
    pub fn attempt(self, key: &SealingKey, pin: &str, now: Timestamp) -> (Self, Result<(), Problem>) {
        if digest(key, self.set_at, pin) == self.digest {
            return (Self { failures: 0, paused_until: None, ..self }, Ok(()));
        }
        let failures = self.failures.saturating_add(1);
        let pause =
            |earlier| SignedDuration::from_mins(2_i64.saturating_pow(earlier).min(LONGEST_PAUSE_MINS));
        let paused_until = failures.checked_sub(ATTEMPTS).map(|earlier| now + pause(earlier));
        let after = Self { failures, paused_until, ..self };
        let wrong = Problem::new(http::StatusCode::FORBIDDEN, "wrong-pin", "the PIN is wrong")
            .with("attempts_left", ATTEMPTS.saturating_sub(failures));
        let response = after.check_pause(now).and(Err(wrong));
        (after, response)
    }
}

/// The cinema's PINs, or `only` that of one account.
pub(super) async fn of_cinema(
    app: &App,
    cinema: CinemaId,
    only: Option<UserId>,
) -> Result<Vec<PinRecord>, Problem> {
    let select =
        "SELECT pin FROM pins WHERE cinema_id = $1 AND user_id = coalesce($2, user_id) ORDER BY user_id";
    let only = only.map(|user| user.0);
    let rows = app.query(select, &[&cinema.0, &only]).await?;
    rows.iter().map(|row| Ok(row.try_get::<_, Json<_>>(0).map_err(db_failed)?.0)).collect()
}

pub(super) async fn get(app: &App, cinema: CinemaId, user: UserId) -> Result<Option<PinRecord>, Problem> {
    Ok(of_cinema(app, cinema, Some(user)).await?.pop())
}

impl Record for PinRecord {
    const KIND: &'static str = "pin";
    const TABLE: &'static str = "pins";

    fn key(&self, _: &Owner) -> String {
        self.user.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO pins (cinema_id, user_id, pin) VALUES ($1, $2, $3)
                      ON CONFLICT (cinema_id, user_id) DO UPDATE SET pin = excluded.pin";
        tables.execute(upsert, &[&tables.owner.cinema()?.0, &self.user.0, &serde_json::to_value(self)?]).await
    }

    async fn delete(tables: &Tables<'_>, key: &str) -> anyhow::Result<()> {
        let delete = "DELETE FROM pins WHERE cinema_id = $1 AND user_id = $2";
        tables.execute(delete, &[&tables.owner.cinema()?.0, &key.parse::<UserId>()?.0]).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pin_ends_by_what_its_region_knew_or_else_by_its_time() {
        let mut pin =
            PinRecord::new(UserId::new(), &SealingKey::generate(), "2580", Timestamp::constant(5, 0));
        for (known, end, has_ended) in [
            (None, 4_000, false),
            (None, 6_000, true),
            (Some(0), 0, false),
            (Some(0), 4_000, true),
            (Some(6_000), 6_000, false),
        ] {
            pin.known_end_ms = known;
            assert_eq!(pin.has_ended(end), has_ended, "{known:?} {end}");
        }
    }

    #[test]
    fn pauses_double_up_to_an_hour_and_the_right_pin_ends_them() {
        let (key, mut now) = (SealingKey::generate(), Timestamp::UNIX_EPOCH);
        let mut record = PinRecord::new(UserId::new(), &key, "2580", now);
        for mins in [0, 0, 0, 0, 1, 2, 4, 8, 16, 32].into_iter().chain([60; 70]) {
            assert!(record.check_pause(now).is_ok());
            let (after, response) = record.attempt(&key, "0852", now);
            assert_eq!(response.unwrap_err().retry_after_secs.unwrap_or(0), mins * 60);
            (record, now) = (after, now + SignedDuration::from_mins(mins.into()));
        }
        assert!(record.clone().attempt(&SealingKey::generate(), "2580", now).1.is_err());
        let (after, response) = record.attempt(&key, "2580", now);
        assert!(response.is_ok() && after.failures == 0);
    }
}
