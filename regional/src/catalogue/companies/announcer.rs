//! Tells `global` the platform version, and the payment accounts that stand for a company. It has neither the registry nor
//! the regions' settings.

use std::time::{Duration, Instant};

use common::backoff::Backoff;
use common::proto::feed::AnnounceRequest;
use common::proto::feed::companies_client::CompaniesClient;
use common::tasks::Task;

use crate::runtime::app::App;

/// How soon `global` learns that an upgrade is finished.
const PERIOD: Duration = Duration::from_millis(500);
/// A restored `global` may have forgotten the last report.
const REPEAT_AFTER: Duration = Duration::from_secs(60);
const ANSWERED_WITHIN: Duration = Duration::from_secs(10);
const RETRY: Backoff = Backoff::new(PERIOD, Duration::from_secs(2));

/// The platform version of the last report that arrived, and its time.
pub(super) type Reported = Option<(u32, Instant)>;

/// Runs until the process stops.
pub async fn run(app: App) {
    // The feed reports that `global` is away.
    let task = Task::every("company_announcer", PERIOD).backoff(RETRY).quiet();
    let stop = app.stop.clone();
    task.run_on(&stop, &mut (app, None), |(app, reported)| Box::pin(pass(app, reported))).await;
}

pub(super) async fn pass(app: &App, reported: &mut Reported) -> anyhow::Result<()> {
    let platform_version = app.view.version();
    if reported.is_some_and(|(version, at)| version == platform_version && at.elapsed() < REPEAT_AFTER) {
        return Ok(());
    }
    let accounts = app.config.payments.accounts_with_own_company().into_iter().map(str::to_owned).collect();
    let request = AnnounceRequest { region: app.region().to_string(), platform_version, accounts };
    let mut client = CompaniesClient::new(app.global_channel());
    match tokio::time::timeout(ANSWERED_WITHIN, client.announce(request)).await? {
        // `global` is of release 2, which is no fault of this task.
        Err(status) if status.code() == tonic::Code::Unimplemented => {}
        Err(status) => return Err(status.into()),
        Ok(_) => {}
    }
    *reported = Some((platform_version, Instant::now()));
    Ok(())
}
