//! Who has added a device or a schedule. Records store the id from platform version 4; `global` has the names, and finds the
//! creators of older records in the audit log.

use std::time::Duration;

use common::UserId;
use common::authz::Authorized;
use common::proto::feed::customers_client::CustomersClient;
use common::proto::feed::{self, DescribedCreators};
use serde::Serialize;
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::global;

const STORED_FROM: u32 = 4;
const PATIENCE: Duration = Duration::from_secs(2);

#[derive(Default, Serialize, ToSchema)]
pub struct Creator {
    /// The account or the API key that has added it. It does not depend on their rights. For one that release 0.3 added, this is
    /// `null` while the global service is unavailable.
    created_by: Option<UserId>,
    /// `null` once that account is deleted, and while the global service is unavailable.
    created_by_name: Option<String>,
}

/// The caller, once records may store it.
pub fn to_store(app: &App, caller: &Authorized) -> Option<UserId> {
    caller.user().filter(|_| app.view.version() >= STORED_FROM)
}

/// Takes the ids of records with what they store, and returns their creators in the same order.
pub async fn of(app: &App, records: Vec<(String, Option<UserId>)>) -> Vec<Creator> {
    if records.is_empty() {
        return Vec::new();
    }
    let known = |(target, by): (String, Option<UserId>)| feed::Creator {
        target,
        user_id: by.map(|by| by.to_string()),
        name: None,
    };
    let asked = DescribedCreators { creators: records.into_iter().map(known).collect() };
    let mut client = CustomersClient::new(app.global_channel());
    let found = global::within(PATIENCE, client.creators(asked.clone())).await.unwrap_or(asked);
    let creator = |one: feed::Creator| Creator {
        created_by: one.user_id.and_then(|id| id.parse().ok()),
        created_by_name: one.name,
    };
    found.creators.into_iter().map(creator).collect()
}

pub async fn of_one(app: &App, id: String, stored: Option<UserId>) -> Creator {
    of(app, vec![(id, stored)]).await.pop().unwrap_or_default()
}
