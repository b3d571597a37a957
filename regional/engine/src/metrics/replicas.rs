//! Prometheus metrics of a region's replicas.

use common::metrics::Registrar;
use prometheus::{Histogram, IntCounterVec, IntGauge, IntGaugeVec, Registry};
use replication::{Answer, Kind, Unable};

#[derive(Clone)]
pub struct ReplicaMetrics {
    answers: IntCounterVec,
    transactions: IntCounterVec,
    refused: IntCounterVec,
    /// Requests that went into one transaction.
    pub transaction_requests: Histogram,
    /// One transaction with its commit.
    pub transaction_seconds: Histogram,
    /// Streams of other regions' processes that are open.
    pub streams: IntGauge,
    /// Replicas that wait for other regions to report what the store lost.
    pub recovering: IntGauge,
    behind: IntGaugeVec,
    /// Shows of other regions that are kept in memory for readers.
    pub copies: IntGauge,
}

impl ReplicaMetrics {
    pub fn new(registry: &Registry) -> prometheus::Result<Self> {
        let new = Registrar(registry);
        new.register(super::losses::COUNTER.clone())?;
        let counters = |name: &str, help: &str, label: &str| new.counters(name, help, &[label]);
        let behind = new.gauges(
            "marquee_replicas_behind",
            "Shows of which this region lacks entries, by the region that owns them.",
            &["owner"],
        )?;
        Ok(Self {
            answers: counters("marquee_replica_answers_total", "Answers to leaders, by kind.", "answer")?,
            transactions: counters(
                "marquee_replica_transactions_total",
                "Transactions of replicas, by result.",
                "result",
            )?,
            refused: counters(
                "marquee_replica_messages_refused_total",
                "Rejected messages of other regions, by reason.",
                "reason",
            )?,
            transaction_requests: new.histogram(
                "marquee_replica_transaction_requests",
                "Requests that went into one transaction.",
                &[1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 64.0, 128.0, 256.0, 512.0],
            )?,
            transaction_seconds: new.histogram(
                "marquee_replica_transaction_duration_seconds",
                "One transaction of replicas with its commit.",
                super::COMMIT_SECONDS,
            )?,
            streams: new
                .gauge("marquee_replica_streams", "Streams of other regions' processes that are open.")?,
            recovering: new.gauge(
                "marquee_replicas_recovering",
                "Shows whose replica waits for other regions to report what the store lost.",
            )?,
            behind,
            copies: new.gauge(
                "marquee_replica_copies",
                "Shows of other regions that are kept in memory for readers.",
            )?,
        })
    }

    pub fn answered<K: Kind>(&self, answer: &Answer<K>) {
        let kind = match answer {
            Answer::Promise { .. } => "promise",
            Answer::Appended { .. } => "appended",
            Answer::Mismatch { .. } => "mismatch",
            Answer::Refused { .. } => "refused",
            Answer::Entries { .. } => "entries",
            Answer::Reported { .. } => "reported",
            Answer::Unable(Unable::NotReplica) => "not_replica",
            Answer::Unable(Unable::Recovering) => "recovering",
            Answer::Unable(Unable::Malformed) => "malformed",
            Answer::Unable(Unable::Contradiction) => "contradiction",
            Answer::Unable(Unable::Unknown) => "unknown",
        };
        self.answers.with_label_values(&[kind]).inc();
    }

    pub fn behind(&self, owner: &str, journals: usize) {
        self.behind.with_label_values(&[owner]).set(i64::try_from(journals).unwrap_or(i64::MAX));
    }

    /// None: the owner has not reported a number yet.
    #[cfg(test)]
    pub fn count_behind(&self, owner: &str) -> Option<i64> {
        use prometheus::core::Collector;
        let is_exported = self
            .behind
            .collect()
            .iter()
            .flat_map(|family| family.get_metric().to_vec())
            .any(|metric| metric.get_label().iter().any(|label| label.value() == owner));
        is_exported.then(|| self.behind.with_label_values(&[owner]).get())
    }

    pub fn transactions(&self, result: &str) {
        self.transactions.with_label_values(&[result]).inc();
    }

    #[cfg(test)]
    pub fn count_refused(&self, reason: &str) -> u64 {
        self.refused.with_label_values(&[reason]).get()
    }

    pub fn refused(&self, reason: &str) {
        self.refused.with_label_values(&[reason]).inc();
    }
}
