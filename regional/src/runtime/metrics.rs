//! The metrics of a region's service.

use common::Money;
use common::metrics::{Registrar, register_computed};
use domain::PaymentStatus;
use engine::leaders::Leaders;
use prometheus::{Gauge, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry};

use crate::runtime::projection_queue::ProjectionQueue;

#[derive(Clone)]
pub struct Metrics {
    reservations: IntCounterVec,
    payments: IntCounterVec,
    /// Completed payments in minor units, by currency.
    takings: IntCounterVec,
    refunds: IntCounterVec,
    check_ins: IntCounterVec,
    pending: IntGaugeVec,
    captures_not_journaled: IntCounter,
    books_wrong: IntGaugeVec,
    owed: IntGaugeVec,
    pub audit: AuditMetrics,
    pub events_waiting: IntGauge,
    pub events_oldest_secs: IntGauge,
    /// Shows whose read models were behind their journals at the last sweep.
    pub projection_behind: IntGauge,
    /// Shows whose read models an earlier release wrote.
    pub projection_outdated: IntGauge,
}

/// The outbox for `global`'s audit log.
#[derive(Clone)]
pub struct AuditMetrics {
    pub waiting: IntGauge,
    pub oldest_secs: Gauge,
    /// Lines that `global` refused as invalid. They stay in `audit_outbox`.
    pub refused: IntGauge,
}

/// Exports what is computed from the state of the process.
pub fn export_computed(
    registry: &Registry,
    leaders: Leaders,
    queue: ProjectionQueue,
) -> prometheus::Result<()> {
    let mailbox = IntGauge::new(
        "marquee_show_mailbox_fullest",
        "Commands that wait in the fullest mailbox of a show; a full one has 4096 and rejects further commands.",
    )?;
    register_computed(registry, mailbox, move |mailbox| {
        mailbox.set(i64::try_from(leaders.fullest_mailbox()).unwrap_or(i64::MAX));
    });
    let lag =
        Gauge::new("marquee_projection_lag_seconds", "Age of the oldest commit that the read models lack.")?;
    register_computed(registry, lag, move |lag| lag.set(queue.lag().as_secs_f64()));
    Ok(())
}

impl Metrics {
    pub fn new(registry: &Registry) -> prometheus::Result<Self> {
        let new = Registrar(registry);
        let counter = |name, help| new.counters(name, help, &["result"]);
        let by_kind = |name, help| new.gauges(name, help, &["kind"]);
        let gauge = |name, help| new.gauge(name, help);
        let payments = counter("marquee_payments_total", "Payments settled, by result.")?;
        // A rate over a counter misses the event that creates it.
        for result in ["completed", "pending", "failed", "refunded"] {
            payments.with_label_values(&[result]);
        }
        let takings = Opts::new(
            "marquee_takings_minor_total",
            "Completed payments in the currency's minor units; refunds are not subtracted.",
        );
        let audit_oldest_secs = Gauge::new(
            "marquee_audit_oldest_seconds",
            "Age of the oldest line that waits to be sent to the audit log.",
        )?;
        Ok(Self {
            reservations: counter("marquee_reservations_total", "Reservations requested, by result.")?,
            payments,
            takings: new.register(IntCounterVec::new(takings, &["currency"])?)?,
            refunds: counter("marquee_refunds_total", "Refunds settled, by result.")?,
            check_ins: counter("marquee_check_ins_total", "Tickets presented for check-in, by result.")?,
            pending: by_kind(
                "marquee_saga_pending",
                "Payments and refunds that have waited for the provider, not the customer, for more than ten seconds.",
            )?,
            captures_not_journaled: new.counter(
                "marquee_captures_untold_total",
                "Captures at the provider that no journal contained, found by comparing both.",
            )?,
            books_wrong: by_kind(
                "marquee_books_wrong",
                "Payments whose amounts at the provider differ from the journals, as of the last comparison.",
            )?,
            owed: by_kind(
                "marquee_owed_payments",
                "Payments of this region's shows with money that the provider did not refund to the customer.",
            )?,
            audit: AuditMetrics {
                waiting: gauge("marquee_audit_waiting", "Lines that wait to be sent to the audit log.")?,
                oldest_secs: new.register(audit_oldest_secs)?,
                refused: gauge("marquee_audit_refused", "Invalid lines that the audit log refused.")?,
            },
            events_waiting: gauge("marquee_events_waiting", "Events that wait to be sent to global.")?,
            events_oldest_secs: gauge(
                "marquee_events_oldest_seconds",
                "How long the oldest event has waited to be sent to global.",
            )?,
            projection_behind: gauge(
                "marquee_projection_shows_behind",
                "Shows whose read models were behind their journals at the last sweep.",
            )?,
            projection_outdated: gauge(
                "marquee_projection_shows_outdated",
                "Shows whose read models remain to be rebuilt after an upgrade.",
            )?,
        })
    }

    pub fn reservation(&self, result: &str) {
        self.reservations.with_label_values(&[result]).inc();
    }

    pub fn check_in(&self, result: &str) {
        self.check_ins.with_label_values(&[result]).inc();
    }

    /// Counts a payment whose outcome has just become known.
    pub fn payment(&self, status: PaymentStatus, amount: Money) {
        let result = match status {
            PaymentStatus::Completed => "completed",
            PaymentStatus::Pending => "pending",
            PaymentStatus::Failed => "failed",
            PaymentStatus::Refunded | PaymentStatus::PartiallyRefunded => "refunded",
        };
        self.payments.with_label_values(&[result]).inc();
        if status == PaymentStatus::Completed {
            let takings = self.takings.with_label_values(&[amount.currency.as_str()]);
            takings.inc_by(u64::try_from(amount.amount).unwrap_or(0));
        }
    }

    pub fn refund(&self, done: bool) {
        self.refunds.with_label_values(&[if done { "completed" } else { "failed" }]).inc();
    }

    /// Records the result of the last comparison with the provider.
    pub fn provider_differences(&self, not_journaled: usize, stray: usize, differing: usize) {
        self.captures_not_journaled.inc_by(not_journaled as u64);
        for (kind, count) in [("stray", stray), ("differing", differing)] {
            self.books_wrong.with_label_values(&[kind]).set(i64::try_from(count).unwrap_or(i64::MAX));
        }
    }

    pub fn owed(&self, kind: &str, payments: usize) {
        self.owed.with_label_values(&[kind]).set(i64::try_from(payments).unwrap_or(i64::MAX));
    }

    pub fn pending(&self, payments: usize, refunds: usize) {
        for (kind, count) in [("payment", payments), ("refund", refunds)] {
            self.pending.with_label_values(&[kind]).set(i64::try_from(count).unwrap_or(i64::MAX));
        }
    }
}
