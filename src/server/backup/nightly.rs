//! The nightly backup of `marquee serve`. A night in which the server was off is made up for when it starts.
//!
//! Invariant: only nightly backups are deleted, and only after a new one is complete.

use std::fs;
use std::time::Duration;

use common::clock;
use jiff::civil::{DateTime, Time};
use jiff::tz::{Offset, TimeZone};
use jiff::{SignedDuration, Timestamp, Zoned};

use super::history::{History, installed_at};
use super::output::Unfinished;
use super::take::{prepared_directory, write};
use crate::server::{Context, Installation};

const NAME: &str = "marquee-%Y-%m-%dT%H%M%SZ-nightly.tar.age";
/// The clock can be set, so no sleep lasts until the night.
const LOOK_EVERY: Duration = Duration::from_secs(60);
const RETRY: Duration = Duration::from_secs(15 * 60);
/// After a long pause or a jump of the clock, all backups but the new one are old.
const KEPT_AT_LEAST: usize = 3;

/// Runs until the server stops. `attempted` is called when the history has a new result.
pub async fn nightly(context: Context, attempted: impl Fn()) {
    let installation = &context.installation;
    let (settings, folder) = (&installation.settings.backup, &installation.folder);
    let mut last = History::read(folder).last_nightly.unwrap_or_else(|| installed_at(folder));
    while settings.nightly && !context.stop.is_cancelled() {
        let mut pause = LOOK_EVERY;
        if is_due(last, &clock::now().to_zoned(TimeZone::system()), settings.at) {
            match context.stop.run_until_cancelled(take(installation)).await {
                None => return,
                Some(Ok(at)) => {
                    last = at;
                    let done = History { last: Some(at), last_nightly: Some(at), failure: None };
                    History::update(folder, |history| *history = done);
                }
                Some(Err(error)) => {
                    pause = RETRY;
                    tracing::error!("the nightly backup failed: {error:#}");
                    History::update(folder, |history| history.failure = Some(format!("{error:#}")));
                }
            }
            attempted();
        }
        context.stop.run_until_cancelled(tokio::time::sleep(pause)).await;
    }
}

async fn take(installation: &Installation) -> anyhow::Result<Timestamp> {
    // A network disk can hang, and must not hold a thread that sells.
    let blocking = installation.clone();
    let begin = move || {
        let dir = prepared_directory(&blocking)?;
        anyhow::Ok((Unfinished::create(&dir.join(clock::now().strftime(NAME).to_string()))?, dir))
    };
    let (unfinished, dir) = tokio::task::spawn_blocking(begin).await??;
    let taken_at = write(installation, unfinished.file.try_clone()?).await?;
    let keep_days = installation.settings.backup.keep_days.get();
    let finish = move || {
        unfinished.keep()?;
        tracing::info!(dir = %dir.display(), "wrote the nightly backup");
        let names = fs::read_dir(&dir)
            .into_iter()
            .flatten()
            .flatten()
            .filter_map(|entry| entry.file_name().into_string().ok());
        for name in expired(names, taken_at, keep_days) {
            if let Err(error) = fs::remove_file(dir.join(&name)) {
                tracing::warn!(name, %error, "cannot delete an old backup");
            }
        }
        Ok(taken_at)
    };
    tokio::task::spawn_blocking(finish).await?
}

/// Whether `at` has passed since `last`. A `last` in the future comes from a wrong clock, and must not suspend backups.
fn is_due(last: Timestamp, now: &Zoned, at: Time) -> bool {
    let days = [Ok(now.date()), now.date().yesterday()].into_iter().flatten();
    let mut times = days.filter_map(|day| now.time_zone().to_timestamp(day.to_datetime(at)).ok());
    let now = now.timestamp();
    times.any(|time| last < time && time <= now) || last > now + SignedDuration::from_hours(1)
}

fn expired(names: impl Iterator<Item = String>, now: Timestamp, keep_days: u16) -> Vec<String> {
    let time_of = |name: &str| Offset::UTC.to_timestamp(DateTime::strptime(NAME, name).ok()?).ok();
    let mut by_age: Vec<_> =
        names.filter_map(|name| Some((now.duration_since(time_of(&name)?), name))).collect();
    by_age.sort();
    let older = by_age.into_iter().skip(KEPT_AT_LEAST);
    older.filter(|(age, _)| age.as_hours() > i64::from(keep_days) * 24).map(|(_, name)| name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_backup_is_due_once_a_night_also_when_the_clocks_change() {
        let time = |text: &str| format!("2026-{text}[Europe/Berlin]").parse::<Zoned>().unwrap();
        for (last, now, due) in [
            ("06-01T02:30", "06-02T02:29", false),
            ("06-01T02:30", "06-02T02:30", true),
            ("06-01T02:30", "06-09T01:00", true),
            ("03-28T02:30", "03-29T03:30", true),
            ("10-25T02:30+02:00", "10-25T02:31+01:00", false),
            ("12-01T02:30", "06-01T12:00", true),
        ] {
            assert_eq!(
                is_due(time(last).timestamp(), &time(now), jiff::civil::time(2, 30, 0, 0)),
                due,
                "{now}"
            );
        }
    }

    #[test]
    fn only_old_nightly_backups_expire_and_never_the_last_three() {
        let name = |day: u8| format!("marquee-2026-06-{day:02}T033000Z-nightly.tar.age");
        let others = ["marquee-2020-01-01T033000Z.tar.age".to_owned(), format!("{}.copy", name(1))];
        let now = "2026-06-20T03:30:40Z".parse().unwrap();
        assert_eq!(expired((4..=20).map(name).chain(others), now, 14), [name(5), name(4)]);
        assert_eq!(expired([1, 20, 2, 3].map(name).into_iter(), now, 14), [name(1)]);
    }
}
