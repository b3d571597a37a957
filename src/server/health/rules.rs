//! What the facts mean, and what to do about them. All functions are pure.

use std::path::Path;

use global::health::HealthStatus::{self, Failed, Off, Warning};
use jiff::{SignedDuration, Timestamp};
use regional::runtime::providers::{KeyCheck, KeyOutcome};

use crate::server::backup::history::History;
use crate::server::certificates::State;

const MIB: u64 = 1 << 20;
/// A day, a change of the clocks, and time for the backup itself.
const BACKUP_IS_LATE: SignedDuration = SignedDuration::from_hours(27);

#[derive(Clone, Debug)]
pub struct Finding {
    pub status: HealthStatus,
    pub detail: String,
    pub remedy: Option<String>,
}

impl Finding {
    pub fn ok(detail: impl Into<String>) -> Self {
        Self { status: HealthStatus::Ok, detail: detail.into(), remedy: None }
    }

    pub fn new(status: HealthStatus, detail: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { status, detail: detail.into(), remedy: Some(remedy.into()) }
    }

    /// The worse of both, or both if they are equally bad.
    pub fn and(self, other: Self) -> Self {
        if self.status != other.status {
            return std::cmp::max_by_key(self, other, |finding| finding.status);
        }
        Self { detail: format!("{} {}", self.detail, other.detail), ..self }
    }
}

pub fn size(bytes: u64) -> String {
    match bytes / MIB {
        mib @ ..1024 => format!("{mib} MiB"),
        mib => format!("{:.1} GiB", mib as f64 / 1024.0),
    }
}

fn span(time: SignedDuration) -> String {
    match time.as_secs().abs() {
        1 => "1 second".into(),
        secs @ ..120 => format!("{secs} seconds"),
        secs @ ..7_200 => format!("{} minutes", secs / 60),
        secs @ ..172_800 => format!("{} hours", secs / 3_600),
        secs => format!("{} days", secs / 86_400),
    }
}

pub fn disk(folder: &Path, free_bytes: u64) -> Finding {
    let detail = format!("{} are free for `{}`.", size(free_bytes), folder.display());
    let remedy = "Delete old backups or other files, or enlarge the disk. Sales stop when the database's disk is full. Never delete \
                  files of `postgres`.";
    match free_bytes / MIB {
        ..512 => Finding::new(Failed, format!("The disk is nearly full: {detail}"), remedy),
        512..2048 => Finding::new(Warning, format!("Only {detail}"), remedy),
        _ => Finding::ok(detail),
    }
}

/// Only a warning, because the nightly backup that fails causes the mail.
pub fn unusable_backup_dir(dir: &Path) -> Finding {
    let remedy = "Create the folder of `backup.dir` or mount its disk, and give it to the user that runs Marquee. Under systemd \
                  it must be within `ReadWritePaths`.";
    Finding::new(Warning, format!("Backups cannot be written to `{}`.", dir.display()), remedy)
}

/// `ahead`: of other clocks, by their names. A second factor's code lasts 30 seconds.
pub fn clock(is_synchronized: Option<bool>, ahead: &[(&str, SignedDuration)]) -> Finding {
    let remedy = "Turn on time synchronization: `timedatectl set-ntp true`.";
    match (ahead.iter().max_by_key(|(_, by)| by.abs()), is_synchronized) {
        (Some((name, by)), _) if by.abs().as_secs() >= 30 => {
            let side = if by.is_negative() { "behind" } else { "ahead of" };
            Finding::new(Failed, format!("The clock is {} {side} that of {name}.", span(*by)), remedy)
        }
        (_, Some(false)) => Finding::new(Warning, "The clock is not synchronized, so it will drift.", remedy),
        (_, Some(true)) => Finding::ok("The clock is synchronized."),
        (Some((name, _)), None) => Finding::ok(format!("The clock agrees with that of {name}.")),
        (None, None) => Finding::new(
            Off,
            "There is no other clock to compare with.",
            "Make sure that this machine or its host uses NTP.",
        ),
    }
}

pub fn certificate(State { host, expires_at, failure }: &State, now: Timestamp) -> Finding {
    let left = expires_at.map(|at| at.duration_since(now));
    let detail = match left {
        None => format!("{host} has no certificate yet."),
        Some(left) if left.is_negative() => format!("The certificate of {host} expired {} ago.", span(left)),
        Some(left) => format!("The certificate of {host} is valid for {}.", span(left)),
    };
    match (failure, left) {
        (Some(failure), _) => {
            Finding::new(Failed, format!("{detail} The last attempt to get one failed."), failure)
        }
        (None, None) => {
            Finding::new(Warning, detail, "`marquee serve` requests it, which takes up to a minute.")
        }
        (None, Some(left)) if left.as_hours() < 7 * 24 => Finding::new(
            Failed,
            detail,
            "Replace the files of `tls.cert_file` and `tls.key_file`. An automatic certificate is renewed while `marquee serve` runs.",
        ),
        (None, Some(_)) => Finding::ok(detail),
    }
}

/// `overdue` mails have waited for half an hour. A few may have full mailboxes; that is unlikely if none has left since.
pub fn outbox(overdue: i64, has_sent_since: bool) -> Option<Finding> {
    let status = if overdue >= 3 && !has_sent_since { Failed } else { Warning };
    let remedy = "Send a test mail in the settings to see the mail server's answer, or read `journalctl -u marquee`. Waiting mails are retried.";
    (overdue > 0).then(|| {
        Finding::new(status, format!("Mails that have waited for more than 30 minutes: {overdue}."), remedy)
    })
}

pub fn payment_key(account: &str, check: &KeyCheck, is_live: bool) -> Finding {
    let replace = "Copy the live secret key from Stripe's dashboard to `stripe.secret_key` in the settings file, and restart Marquee.";
    match check.outcome {
        KeyOutcome::Works if is_live => Finding::ok(format!("Stripe accepts the key of `{account}`.")),
        KeyOutcome::Works => Finding::new(
            Warning,
            format!("`{account}` has a test key of Stripe, so no real money is paid."),
            replace,
        ),
        KeyOutcome::KeyRefused | KeyOutcome::NoAccount => Finding::new(
            Failed,
            format!("Stripe refuses the key of `{account}`, so nobody can pay online."),
            replace,
        ),
        KeyOutcome::LacksAccess => Finding::new(
            Failed,
            format!("The key of `{account}` may not read {}.", check.forbidden.join(", ")),
            "Give the restricted key these permissions in Stripe's dashboard.",
        ),
        KeyOutcome::Unreachable => Finding::new(
            Failed,
            format!("Stripe does not answer for `{account}`, so nobody can pay online."),
            "Check this server's connection to the internet, and Stripe's status page.",
        ),
    }
}

pub fn backup(history: &History, is_nightly: bool, installed_at: Timestamp, now: Timestamp) -> Finding {
    let detail = match history.last {
        Some(last) => format!("The last backup is {} old.", span(now.duration_since(last))),
        None => "There is no backup yet.".into(),
    };
    let is_late = now.duration_since(history.last.unwrap_or(installed_at)) > BACKUP_IS_LATE;
    match history.failure.as_ref().filter(|_| is_nightly) {
        Some(failure) => Finding::new(
            Failed,
            format!("The nightly backup failed: {failure}. {detail}"),
            "Remove the cause, and try it with `marquee backup`. The nightly backup is repeated every 15 minutes.",
        ),
        None if !is_nightly && (is_late || history.last.is_none()) => Finding::new(
            Warning,
            format!("Nightly backups are off. {detail}"),
            "Run `marquee backup`, or set `backup.nightly = true`.",
        ),
        None if is_late => Finding::new(
            Failed,
            detail,
            "Run `marquee backup`. Nightly backups need a running `marquee serve`.",
        ),
        None if history.last.is_none() => Finding::new(
            Warning,
            format!("{detail} The first follows tonight."),
            "Keep the key from `marquee backup --print-key` away from this server. `marquee backup` writes a backup now.",
        ),
        None => Finding::ok(detail),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn facts_on_both_sides_of_each_limit() {
        let now: Timestamp = "2026-06-20T12:00:00Z".parse().unwrap();
        let after = |hours| now + SignedDuration::from_hours(hours);
        let expiring = |hours, failure: Option<&str>| {
            let (expires_at, failure) = (Some(after(hours)), failure.map(String::from));
            certificate(&State { host: "a.example".into(), expires_at, failure }, now)
        };
        let saved = |last: Option<i64>, is_nightly, installed| {
            backup(
                &History { last: last.map(after), ..History::default() },
                is_nightly,
                after(installed),
                now,
            )
        };
        let free = |mib| disk("/d".as_ref(), mib * MIB);
        let ahead = |secs| clock(Some(true), &[("Stripe", SignedDuration::from_secs(secs))]);
        for (finding, status, words) in [
            (free(2048), HealthStatus::Ok, "2.0 GiB"),
            (free(512), Warning, "512 MiB"),
            (free(9000).and(free(511)), Failed, "full: 511 MiB"),
            (unusable_backup_dir(Path::new("/b")).and(free(9000)), Warning, "written to `/b`"),
            (ahead(29), HealthStatus::Ok, "synchronized"),
            (ahead(-600), Failed, "10 minutes behind that of Stripe"),
            (clock(Some(false), &[]), Warning, "drift"),
            (expiring(168, None), HealthStatus::Ok, "valid for 7 days"),
            (expiring(167, None), Failed, "valid for 6 days"),
            (expiring(-3, None), Failed, "expired 3 hours ago"),
            (expiring(700, Some("open port 443")), Failed, "last attempt"),
            (outbox(3, true).unwrap(), Warning, ": 3"),
            (outbox(3, false).unwrap(), Failed, ": 3"),
            (saved(Some(-27), true, -99), HealthStatus::Ok, "27 hours old"),
            (saved(Some(-28), true, -99), Failed, "28 hours old"),
            (saved(Some(-28), false, -99), Warning, "are off"),
            (saved(None, true, -1), Warning, "tonight"),
            (saved(None, true, -28), Failed, "no backup"),
        ] {
            assert!(finding.status == status && finding.detail.contains(words), "{words}: {finding:?}");
            assert_eq!(finding.remedy.is_some(), status >= Warning, "{words}");
        }
    }
}
