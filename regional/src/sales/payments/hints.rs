//! Follows hints that a payment has changed at the provider.
//!
//! Those about one payment take turns. Two webhooks and the customer's return report a purchase at the same
//! moment, and only the first needs to query the provider.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, Weak};

use common::PaymentId;
use domain::work::{Job, Runner, Trigger};
use domain::{Outcome, Owned, Payment, Sales};
use engine::leaders::Handle;
use tokio::sync::Mutex as Turn;

use crate::runtime::app::App;
use crate::runtime::sagas::{Driver, SagaError};

#[derive(Default)]
pub(super) struct Hints(Mutex<HashMap<PaymentId, Weak<Turn<()>>>>);

impl Hints {
    fn queue_of(&self, payment: PaymentId) -> Arc<Turn<()>> {
        let mut queues = self.0.lock().expect("no code panics while holding it");
        queues.retain(|_, queue| queue.strong_count() > 0);
        let queue = queues.get(&payment).and_then(Weak::upgrade).unwrap_or_default();
        queues.insert(payment, Arc::downgrade(&queue));
        queue
    }
}

/// Journals the payment's state at the provider.
pub(super) async fn follow<'a>(
    app: &'a App,
    handle: &Handle<Sales>,
    id: PaymentId,
) -> Result<Driver<'a>, SagaError> {
    let _turn = app.state::<Hints>().queue_of(id).lock_owned().await;
    let mut driver = Driver::new(app, handle);
    driver.run(Runner::new(Job::Payment(id), Trigger::Hint)).await?;
    Ok(driver)
}

/// Journals the present state of a payment's dispute.
pub(super) async fn record_dispute(
    app: &App,
    handle: &Handle<Sales>,
    payment: &Owned<Payment>,
) -> Result<(), SagaError> {
    if let Some(dispute) = app.provider.find_dispute(payment.into()).await? {
        Driver::new(app, handle).run(Runner::outcome(payment.id, Outcome::Disputed(dispute))).await?;
    }
    Ok(())
}
