//! Records stray charges: charges at the provider that no journal contains. Staff find them in the list of owed money.

use anyhow::Context;
use common::{Money, PaymentId, RegionName};
use deadpool_postgres::Pool;
use domain::Sales;
use domain::work::{Refunded, Reply, Runner};
use engine::leaders::Handle;

use crate::runtime::app::App;
use crate::runtime::sagas::{Driver, SagaError};

/// The reason of a charge whose sale a restore has lost.
pub(super) const AFTER_BACKUP: &str = "sold_after_backup";

const ADD_STRAY: &str = "
INSERT INTO stray_charges AS c (show_id, own, home, amount, currency, reason) VALUES ($1, $2, $3, $4, $5, $6)
    ON CONFLICT (show_id, own) DO UPDATE SET amount = excluded.amount, reason = excluded.reason
 WHERE c.refunded_at IS NULL";

/// Lists a charge that no journal contains as owed. With an amount of zero, the provider has refunded it after all.
pub(super) async fn add_stray(
    app: &App,
    payment: PaymentId,
    amount: Money,
    reason: &str,
) -> anyhow::Result<()> {
    if amount.amount == 0 {
        let delete = "DELETE FROM stray_charges WHERE show_id = $1 AND own = $2 AND refunded_at IS NULL";
        app.pool.get().await?.execute(delete, &[&payment.journal().0, &payment.own().to_vec()]).await?;
        return Ok(());
    }
    let home = app.home_region(payment.journal()).context("a payment of an unknown region")?;
    insert(&app.pool, &home, payment, amount, reason).await
}

pub(super) async fn insert(
    pool: &Pool,
    home: &RegionName,
    payment: PaymentId,
    amount: Money,
    reason: &str,
) -> anyhow::Result<()> {
    let client = pool.get().await?;
    let (journal, own) = (payment.journal().0, payment.own().to_vec());
    let currency = amount.currency.to_string();
    client.execute(ADD_STRAY, &[&journal, &own, &home.as_str(), &amount.amount, &currency, &reason]).await?;
    Ok(())
}

const UPDATE_STRAY: &str = "
UPDATE stray_charges SET amount = CASE WHEN refunded_at IS NULL THEN $3::bigint ELSE amount END
 WHERE show_id = $1 AND own = $2";

/// Updates what is still owed for a charge. Returns whether the charge is listed, or was refunded manually.
pub(super) async fn update_stray(app: &App, payment: PaymentId, amount: i64) -> anyhow::Result<bool> {
    let client = app.pool.get().await?;
    let (journal, own) = (payment.journal().0, payment.own().to_vec());
    Ok(client.execute(UPDATE_STRAY, &[&journal, &own, &amount]).await? > 0)
}

/// If the provider rejects the refund, the money is listed as owed.
pub(super) async fn refund(
    app: &App,
    handle: &Handle<Sales>,
    payment: PaymentId,
    reference: Option<String>,
    amount: i64,
) -> Result<(), SagaError> {
    let amount = handle.read(|sales| sales.money(amount));
    match Driver::new(app, handle).run(Runner::stray(payment, reference, amount)).await? {
        Reply::Refund(Some(Refunded::Done)) => app.metrics.refund(true),
        Reply::Refund(Some(Refunded::Failed(why))) => {
            app.metrics.refund(false);
            let reason = format!("no journal contains the payment, and its refund failed: {why}");
            add_stray(app, payment, amount, &reason).await.map_err(SagaError::Database)?;
        }
        _ => {}
    }
    Ok(())
}
