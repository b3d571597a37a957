//! Takes erased accounts off the waiting lists, because their offers would keep seats from others until the deadline.
//! An entry itself has no personal data.

use std::time::Duration;

use anyhow::Context;
use common::tasks::Task;
use common::{ShowId, UserId, clock};
use show::waiting::WaitingCommand;
use show::{Command, CommandRequest};

use super::lists::COMING;
use crate::app::App;
use crate::reservations::describe_customers;

const PERIOD: Duration = Duration::from_secs(60);
const ACCOUNTS_AT_ONCE: usize = 200;

pub(super) fn start(app: &App) {
    let (app, task) = (app.clone(), Task::every("waiting_lists", PERIOD).delayed().quiet());
    tokio::spawn(async move { task.run(&app.stop, || pass(&app)).await });
}

pub(super) async fn pass(app: &App) -> anyhow::Result<()> {
    let select = format!("SELECT w.show_id, w.customer FROM {COMING}");
    let rows = app.pool.get().await?.query(&select, &[&clock::now()]).await?;
    let mut entries: Vec<_> = rows.iter().map(|row| (ShowId(row.get(0)), UserId(row.get(1)))).collect();
    entries.retain(|(show, _)| app.engine.owns(*show));
    for part in entries.chunks(ACCOUNTS_AT_ONCE) {
        let customers = part.iter().map(|(_, customer)| *customer).collect();
        let known = describe_customers(app, customers).await.context("global is not available")?;
        for &(show, customer) in part {
            if known.contains_key(&customer) {
                continue;
            }
            let command = Command::Waiting(WaitingCommand::Leave(customer));
            let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
            if let Err(error) = app.engine.leaders.execute(show, request).await {
                tracing::debug!(%show, ?error, "an erased account stays on the waiting list until the next pass");
            }
        }
    }
    Ok(())
}
