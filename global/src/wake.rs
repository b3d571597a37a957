//! Lets a handler wake the sender of an outbox without depending on it.

use std::sync::Arc;

use tokio::sync::Notify;

/// Wakes a sender.
#[derive(Clone, Default)]
pub struct WakeSignal(Arc<Notify>);

impl WakeSignal {
    pub fn wake(&self) {
        self.0.notify_one();
    }

    pub async fn notified(&self) {
        self.0.notified().await;
    }
}
