//! The background tasks of a gateway: probing the regions and `global`, following the registry, refreshing the OpenAPI
//! document, and removing expired state.

use std::time::Duration;

use common::tasks::Task;
use tokio_util::sync::CancellationToken;

use crate::app::{App, Gateway};
use crate::openapi;

const CLEAN_UP_EVERY: Duration = Duration::from_secs(15);
const FIND_VACATED_EVERY: Duration = Duration::from_secs(1);

/// Starts all tasks; they run until `stop`. Must be called within a tokio runtime.
pub fn start(app: &App, stop: &CancellationToken) {
    let (gateway, until) = (app.clone(), stop.clone());
    tokio::spawn(async move { gateway.directory.probe(&gateway.client, until).await });
    let (gateway, until) = (app.clone(), stop.clone());
    tokio::spawn(async move { gateway.directory.global.probe(&gateway.client, until).await });
    let (gateway, until) = (app.clone(), stop.clone());
    tokio::spawn(async move { gateway.directory.follow(&gateway.ownership, until).await });
    let (gateway, until) = (app.clone(), stop.clone());
    tokio::spawn(async move { openapi::keep_fresh(&gateway, &until).await });
    let (gateway, until) = (app.clone(), stop.clone());
    tokio::spawn(async move {
        Task::every("gateway_clean_up", CLEAN_UP_EVERY).delayed().run(&until, || clean_up(&gateway)).await;
    });
    let (gateway, until) = (app.clone(), stop.clone());
    tokio::spawn(async move {
        let task = Task::every("gateway_vacated_regions", FIND_VACATED_EVERY);
        task.run(&until, || find_vacated(&gateway)).await;
    });
}

async fn find_vacated(app: &Gateway) -> anyhow::Result<()> {
    app.directory.find_vacated(&app.ownership);
    Ok(())
}

async fn clean_up(app: &Gateway) -> anyhow::Result<()> {
    app.rate_limiter.remove_idle();
    app.api_keys.remove_idle(&app.authority);
    app.directory.close_idle_connections();
    app.directory.count_copies(&app.ownership);
    Ok(())
}
