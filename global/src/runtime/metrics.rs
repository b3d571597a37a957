//! The Prometheus metrics of this service, besides those that every HTTP server has.

use std::sync::LazyLock;

use prometheus::{
    Gauge, IntCounter, IntCounterVec, IntGauge, register_gauge, register_int_counter,
    register_int_counter_vec, register_int_gauge,
};

pub struct Metrics {
    /// `result`: ok, wrong, slow_down, disabled, code_required, code_refused, refreshed, refused, reused.
    pub signins: IntCounterVec,
    /// `result`: ok, refused.
    pub signups: IntCounterVec,
    pub passwords_waiting: IntGauge,
    pub passwords_busy: IntCounter,
    /// `kind`: that of the mail, `sms` for text messages, `notice` for invalid notices from regions. `result`:
    /// sent, dropped (no recipient any more), again (a retry follows), refused, given_up.
    pub mails: IntCounterVec,
    /// `channel`: mail, sms.
    pub sender_refusals: IntCounterVec,
    pub mail_waiting: IntGauge,
    pub mail_oldest_secs: Gauge,
    pub sms_waiting: IntGauge,
    /// Audit lines received from regions. `result`: new, known (a repeat), refused.
    pub audit_lines: IntCounterVec,
    /// `result`: delivered, again (a retry follows), given_up.
    pub webhook_attempts: IntCounterVec,
    pub webhook_endpoints_failing: IntGauge,
    pub webhook_oldest_secs: Gauge,
    pub feed_position: IntGauge,
    pub feed_followers: IntGauge,
}

/// Prometheus has one registry per process, so there is one set of metrics per process.
pub static METRICS: LazyLock<Metrics> = LazyLock::new(|| {
    let unique = "each metric is registered once";
    let counters = |name: &str, help: &str, labels: &[&str]| {
        register_int_counter_vec!(name, help, labels).expect(unique)
    };
    let int_gauge = |name: &str, help: &str| register_int_gauge!(name, help).expect(unique);
    let gauge = |name: &str, help: &str| register_gauge!(name, help).expect(unique);
    let sender_refusals = counters(
        "marquee_sender_refusals_total",
        "Attempts that the mail server or the provider of text messages refused for a reason that concerns the sender.",
        &["channel"],
    );
    // Without a zero before it, an alert would miss the first refusal.
    for channel in ["mail", "sms"] {
        sender_refusals.with_label_values(&[channel]);
    }
    Metrics {
        sender_refusals,
        signins: counters("marquee_signins_total", "Requests to the token endpoint, by result.", &["result"]),
        signups: counters("marquee_signups_total", "Sign-ups, by result.", &["result"]),
        passwords_waiting: int_gauge(
            "marquee_passwords_waiting",
            "Requests that wait until their password can be hashed.",
        ),
        passwords_busy: register_int_counter!(
            "marquee_passwords_busy_total",
            "Requests rejected because too many others waited for a password hash."
        )
        .expect(unique),
        mails: counters(
            "marquee_mails_total",
            "Attempts to send mails and text messages, by kind and result; after `again` a retry follows.",
            &["kind", "result"],
        ),
        mail_waiting: int_gauge("marquee_mail_waiting", "Unsent mails in the outbox."),
        sms_waiting: int_gauge("marquee_sms_waiting", "Unsent text messages in the outbox."),
        mail_oldest_secs: gauge(
            "marquee_mail_oldest_seconds",
            "Age of the oldest unsent mail in the outbox.",
        ),
        audit_lines: counters(
            "marquee_audit_lines_total",
            "Audit lines received from regions, by result.",
            &["result"],
        ),
        webhook_attempts: counters(
            "marquee_webhook_attempts_total",
            "Attempts to deliver an event to a webhook endpoint, by result.",
            &["result"],
        ),
        webhook_endpoints_failing: int_gauge(
            "marquee_webhook_endpoints_failing",
            "Enabled webhook endpoints whose last attempt failed.",
        ),
        webhook_oldest_secs: gauge(
            "marquee_webhook_oldest_seconds",
            "The longest time that an event has waited for an enabled webhook endpoint.",
        ),
        feed_position: int_gauge(
            "marquee_feed_position",
            "The latest feed position that this process has read.",
        ),
        feed_followers: int_gauge("marquee_feed_followers", "Open feed streams."),
    }
});
