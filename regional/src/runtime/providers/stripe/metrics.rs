//! The metrics of one Stripe account.

use std::sync::LazyLock;

use prometheus::{IntCounter, IntCounterVec, register_int_counter_vec};

/// Shared by all services of a process, of which tests run several.
static REQUESTS: LazyLock<IntCounterVec> = LazyLock::new(|| {
    register_int_counter_vec!(
        "marquee_stripe_requests_total",
        "Requests to Stripe, by account and result. Each retry counts.",
        &["account", "result"]
    )
    .expect("the name is valid and registered once")
});

static UNREADABLE: LazyLock<IntCounterVec> = LazyLock::new(|| {
    register_int_counter_vec!(
        "marquee_stripe_unreadable_lists_total",
        "Lists of an account's charges or events that the comparison with the journals could not read.",
        &["account", "list"]
    )
    .expect("the name is valid and registered once")
});

/// All series exist from the start, because a rate over a counter misses the event that creates it.
pub struct Metrics {
    pub ok: IntCounter,
    /// Stripe has refused what was asked, for instance a card.
    pub rejected: IntCounter,
    pub rate_limited: IntCounter,
    /// The key is invalid, or may not take or refund payments.
    pub key_refused: IntCounter,
    /// The key is valid, and may not read this kind of object.
    pub read_forbidden: IntCounter,
    pub unknown: IntCounter,
    pub unreadable_charges: IntCounter,
    pub unreadable_events: IntCounter,
}

impl Metrics {
    pub fn of(account: &str) -> Self {
        let requests = |result| REQUESTS.with_label_values(&[account, result]);
        Self {
            ok: requests("ok"),
            rejected: requests("rejected"),
            rate_limited: requests("rate_limited"),
            key_refused: requests("key_refused"),
            read_forbidden: requests("read_forbidden"),
            unknown: requests("unknown"),
            unreadable_charges: UNREADABLE.with_label_values(&[account, "charges"]),
            unreadable_events: UNREADABLE.with_label_values(&[account, "events"]),
        }
    }
}
