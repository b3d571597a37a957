//! The provider's transfers to a company's bank account. A provider needs minutes to list the content of a large payout,
//! and the content never changes, so the table `payouts` caches it.

use std::time::Duration;

use common::Problem;
use tokio::sync::Mutex;
use tokio_postgres::types::Json;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::providers::Priority;
use crate::runtime::providers::payouts::{BalanceTransaction, Payout};

/// How long a request waits for the provider. The import continues after it.
const IMPORT_WITHIN: Duration = Duration::from_secs(5);

pub(crate) fn unavailable(error: impl std::fmt::Display) -> Problem {
    tracing::warn!(%error, "cannot read payouts now");
    Problem::unavailable("provider-unavailable", "the provider has not listed the payouts yet", 5)
}

/// The content of a payout.
pub(crate) async fn transactions(app: &App, payout: &Payout) -> Result<Vec<BalanceTransaction>, Problem> {
    if !payout.has_transactions {
        return Ok(Vec::new());
    }
    if let Some(found) = cached(app, payout).await? {
        return Ok(found);
    }
    let task = tokio::spawn(import(app.clone(), payout.clone()));
    tokio::time::timeout(IMPORT_WITHIN, task).await.map_err(unavailable)?.map_err(Problem::internal)?
}

async fn cached(app: &App, payout: &Payout) -> Result<Option<Vec<BalanceTransaction>>, Problem> {
    let select = "SELECT transactions FROM payouts WHERE account = $1 AND id = $2";
    let row = app.query_opt(select, &[&payout.account, &payout.id]).await?;
    let Some(row) = row else { return Ok(None) };
    Ok(Some(row.try_get::<_, Json<Vec<BalanceTransaction>>>(0).map_err(db_failed)?.0))
}

async fn import(app: App, payout: Payout) -> Result<Vec<BalanceTransaction>, Problem> {
    // Repeated requests must not use up the provider's rate limit, which payments need.
    static ONE_AT_A_TIME: Mutex<()> = Mutex::const_new(());
    let _turn = tokio::time::timeout(IMPORT_WITHIN, ONE_AT_A_TIME.lock()).await.map_err(unavailable)?;
    if let Some(found) = cached(&app, &payout).await? {
        return Ok(found);
    }
    let found = Priority::Due.scope(app.provider.payout_transactions(&payout)).await.map_err(unavailable)?;
    let insert = "INSERT INTO payouts (account, id, transactions) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING";
    app.query(insert, &[&payout.account, &payout.id, &Json(&found)]).await?;
    Ok(found)
}
