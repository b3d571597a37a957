//! The payments that a request of this process is processing now.

use std::collections::HashSet;
use std::sync::{Mutex, MutexGuard};

use common::PaymentId;

#[derive(Default)]
pub struct UnderWay(Mutex<HashSet<PaymentId>>);

/// Marks a payment as being processed until the value is dropped.
pub struct PaymentInProgress<'a> {
    all: &'a UnderWay,
    payment: PaymentId,
}

impl UnderWay {
    /// Marks a payment as being processed by this request. `None` if another request is processing it.
    pub fn begin(&self, payment: PaymentId) -> Option<PaymentInProgress<'_>> {
        let is_first = self.payments().insert(payment);
        is_first.then(|| PaymentInProgress { all: self, payment })
    }

    fn payments(&self) -> MutexGuard<'_, HashSet<PaymentId>> {
        self.0.lock().expect("no code panics while holding it")
    }
}

impl Drop for PaymentInProgress<'_> {
    fn drop(&mut self) {
        self.all.payments().remove(&self.payment);
    }
}
