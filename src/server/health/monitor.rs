//! Runs the checks in `marquee serve`: now and then for the mails to admins, and on demand for the back office.

use std::sync::Arc;
use std::time::{Duration, Instant};

use common::tasks::Wake;
use global::health::{Admin, Health, HealthStatus, HealthTopic};
use tokio::sync::Mutex;

use super::alerts::Alerts;
use super::probes::{Probes, Remote, in_time};
use crate::launcher::files::write_private;
use crate::server::Context;
use crate::server::backup::{self, history::History};

const PERIOD: Duration = Duration::from_secs(5 * 60);
/// For other people's servers, while they work.
const REMOTE_PERIOD: Duration = Duration::from_secs(30 * 60);
/// However often the page is loaded, it causes no more checks than this.
const FRESH: Duration = Duration::from_secs(10);

struct Monitor {
    probes: Probes,
    /// The last complete run.
    last: Mutex<Option<(Instant, Health, Remote)>>,
}

impl Monitor {
    async fn complete(self: Arc<Self>) -> Health {
        let mut last = self.last.lock().await;
        if let Some((at, health, _)) = &*last
            && at.elapsed() < FRESH
        {
            return health.clone();
        }
        let (health, remote) = self.probes.run_with(None).await;
        *last = Some((Instant::now(), health.clone(), remote));
        health
    }

    async fn routine(self: Arc<Self>) -> Health {
        let last = self.last.lock().await.clone();
        match last {
            Some((at, _, remote)) if at.elapsed() < REMOTE_PERIOD => {
                self.probes.run_with(Some(remote)).await.0
            }
            _ => self.complete().await,
        }
    }
}

/// Starts the checks, and the nightly backups, whose results they report at once.
pub fn watch(context: &Context) -> anyhow::Result<()> {
    let probes = Probes::new(context.installation.clone(), context.configs.clone())?;
    let (monitor, wake) = (Arc::new(Monitor { probes, last: Mutex::default() }), Wake::default());
    tokio::spawn(context.stop.clone().run_until_cancelled_owned(alert(
        context.clone(),
        monitor.clone(),
        wake.clone(),
    )));
    tokio::spawn(backup::nightly(context.clone(), move || wake.wake()));
    global::health::provide(Box::new(move || Box::pin(monitor.clone().complete())));
    Ok(())
}

async fn alert(context: Context, monitor: Arc<Monitor>, backup_attempted: Wake) {
    let folder = &context.installation.folder;
    let file = folder.root().join("alerts.json");
    let stored = std::fs::read(&file).ok().and_then(|json| serde_json::from_slice(&json).ok());
    let mut alerts: Alerts = stored.unwrap_or_default();
    // They are remembered for the time when the database has failed.
    let mut admins = read_admins(&context).await.unwrap_or_default();
    loop {
        // Waiting first gives a starting server time for its certificate and a missed backup.
        let _ = tokio::time::timeout(PERIOD, backup_attempted.notified()).await;
        admins = read_admins(&context).await.unwrap_or(admins);
        let (before, health) = (alerts.clone(), monitor.clone().routine().await);
        for check in &health.checks {
            if check.status == HealthStatus::Failed {
                tracing::warn!(
                    topic = check.topic.as_str(),
                    detail = check.detail,
                    remedy = check.remedy,
                    "a check has failed"
                );
            }
            let is_certain = check.topic == HealthTopic::Backup && History::read(folder).failure.is_some();
            alerts.observe(check, is_certain, health.checked_at);
        }
        for incident in alerts.due() {
            for admin in &admins {
                match global::health::alert(
                    &context.configs.global.mail,
                    admin,
                    &incident.check,
                    incident.since,
                )
                .await
                {
                    Ok(()) => incident.is_reported = true,
                    Err(error) => tracing::warn!("cannot tell an admin of a failed check: {error:#}"),
                }
            }
        }
        if alerts != before
            && let Err(error) = write_private(&file, &serde_json::to_vec(&alerts).expect("plain data"), None)
        {
            tracing::warn!("{error:#}");
        }
    }
}

async fn read_admins(context: &Context) -> anyhow::Result<Vec<Admin>> {
    let pool = migrations::pool(&context.installation.databases()?.global, 1)?;
    in_time(global::health::admins(&pool)).await
}
