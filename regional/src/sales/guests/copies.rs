//! Copies a guest to the other regions, so that the buyer of a ticket survives the loss of this one, and the limits count
//! across regions.

use std::time::Duration;

use bytes::Bytes;
use common::RegionName;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use serde::{Deserialize, Serialize};
use tonic::Status;

use super::outbox::{self, SealedGuest};
use crate::runtime::app::App;
use crate::runtime::forward::{self, Route};

/// For each process that is tried.
const TIMEOUT: Duration = Duration::from_secs(2);

pub const ROUTE: Route = Route {
    name: "keep_guest",
    answer: |app, body| {
        Box::pin(async move {
            let call: KeepGuest = forward::decode(body)?;
            forward::encode(&call.run(app).await.map_err(|error| Status::unavailable(error.to_string()))?)
        })
    },
};

#[derive(Serialize, Deserialize)]
struct KeepGuest {
    keep_guest: SealedGuest,
}

impl KeepGuest {
    async fn run(&self, app: &App) -> anyhow::Result<bool> {
        outbox::put(&app.pool.get().await?, &self.keep_guest).await?;
        Ok(true)
    }
}

/// Returns true as soon as one other region has the guest, or if there is no other region. Slower calls continue.
pub async fn spread(app: &App, guest: &SealedGuest) -> bool {
    let body = Bytes::from(serde_json::to_vec(&KeepGuest { keep_guest: guest.clone() }).expect("plain data"));
    let mut others = app.view.regions();
    others
        .retain(|other| other.name != *app.region() && !other.given_up && !app.view.is_removed(&other.name));
    if others.is_empty() {
        return true;
    }
    let calls = others.into_iter().map(|other| tokio::spawn(send(app.clone(), other.name, body.clone())));
    let mut calls: FuturesUnordered<_> = calls.collect();
    while let Some(outcome) = calls.next().await {
        if matches!(outcome, Ok(true)) {
            return true;
        }
    }
    false
}

async fn send(app: App, region: RegionName, body: Bytes) -> bool {
    let mut processes = app.view.sessions();
    processes.retain(|process| process.region == region);
    for process in processes {
        let call = app.engine.forwarding.send(&region, &process.grpc_url, body.clone());
        match tokio::time::timeout(TIMEOUT, call).await {
            Ok(Ok(_)) => return true,
            failure => tracing::debug!(%region, ?failure, "cannot copy a guest to a process"),
        }
    }
    false
}
