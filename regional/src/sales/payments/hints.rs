//! Lets the hints about one payment take turns. Two webhooks and the customer's return report a purchase at the same
//! moment, and only the first needs to query the provider.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, Weak};

use common::PaymentId;
use tokio::sync::{Mutex as Turn, OwnedMutexGuard};

#[derive(Default)]
pub(super) struct Hints(Mutex<HashMap<PaymentId, Weak<Turn<()>>>>);

impl Hints {
    /// Waits until no other hint about the payment is being processed.
    pub async fn turn(&self, payment: PaymentId) -> OwnedMutexGuard<()> {
        self.queue_of(payment).lock_owned().await
    }

    fn queue_of(&self, payment: PaymentId) -> Arc<Turn<()>> {
        let mut queues = self.0.lock().expect("no code panics while holding it");
        queues.retain(|_, queue| queue.strong_count() > 0);
        let queue = queues.get(&payment).and_then(Weak::upgrade).unwrap_or_default();
        queues.insert(payment, Arc::downgrade(&queue));
        queue
    }
}
