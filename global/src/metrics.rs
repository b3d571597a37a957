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
    let sender_refusals = register_int_counter_vec!(
        "marquee_sender_refusals_total",
        "Attempts that the mail server or the provider of text messages refused for a reason that concerns the sender.",
        &["channel"]
    )
    .expect(unique);
    // Without a zero before it, an alert would miss the first refusal.
    for channel in ["mail", "sms"] {
        sender_refusals.with_label_values(&[channel]);
    }
    Metrics {
        sender_refusals,
        signins: register_int_counter_vec!(
            "marquee_signins_total",
            "Requests to the token endpoint, by result.",
            &["result"]
        )
        .expect(unique),
        signups: register_int_counter_vec!("marquee_signups_total", "Sign-ups, by result.", &["result"])
            .expect(unique),
        passwords_waiting: register_int_gauge!(
            "marquee_passwords_waiting",
            "Requests that wait until their password can be hashed."
        )
        .expect(unique),
        passwords_busy: register_int_counter!(
            "marquee_passwords_busy_total",
            "Requests rejected because too many others waited for a password hash."
        )
        .expect(unique),
        mails: register_int_counter_vec!(
            "marquee_mails_total",
            "Attempts to send mails and text messages, by kind and result; after `again` a retry follows.",
            &["kind", "result"]
        )
        .expect(unique),
        mail_waiting: register_int_gauge!("marquee_mail_waiting", "Unsent mails in the outbox.")
            .expect(unique),
        sms_waiting: register_int_gauge!("marquee_sms_waiting", "Unsent text messages in the outbox.")
            .expect(unique),
        mail_oldest_secs: register_gauge!(
            "marquee_mail_oldest_seconds",
            "Age of the oldest unsent mail in the outbox."
        )
        .expect(unique),
        audit_lines: register_int_counter_vec!(
            "marquee_audit_lines_total",
            "Audit lines received from regions, by result.",
            &["result"]
        )
        .expect(unique),
        webhook_attempts: register_int_counter_vec!(
            "marquee_webhook_attempts_total",
            "Attempts to deliver an event to a webhook endpoint, by result.",
            &["result"]
        )
        .expect(unique),
        webhook_endpoints_failing: register_int_gauge!(
            "marquee_webhook_endpoints_failing",
            "Enabled webhook endpoints whose last attempt failed."
        )
        .expect(unique),
        webhook_oldest_secs: register_gauge!(
            "marquee_webhook_oldest_seconds",
            "The longest time that an event has waited for an enabled webhook endpoint."
        )
        .expect(unique),
        feed_position: register_int_gauge!(
            "marquee_feed_position",
            "The latest feed position that this process has read."
        )
        .expect(unique),
        feed_followers: register_int_gauge!("marquee_feed_followers", "Open feed streams.").expect(unique),
    }
});
