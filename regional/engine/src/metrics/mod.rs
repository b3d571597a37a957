//! Prometheus metrics of the journals that a process leads.

pub mod losses;
mod replicas;

use common::metrics::Registrar;
use prometheus::{Histogram, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Registry};

pub use replicas::ReplicaMetrics;

/// The buckets for the duration of a commit.
const COMMIT_SECONDS: &[f64] = &[0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0];

#[derive(Clone)]
pub struct Metrics {
    /// Journals led by this process now.
    pub journals_active: IntGauge,
    /// Streams of seat-map events that are open.
    pub watchers: IntGauge,
    /// Streams that were ended because their reader fell too far behind.
    pub watchers_dropped: IntCounter,
    /// Seat-map events written, each once for all watchers of its show.
    pub seat_events: IntCounter,
    /// Seat maps sent, by whether the response was rendered, cached, or not needed (304).
    pub seat_maps: SeatMaps,
    pub replication: ReplicationMetrics,
    pub replicas: ReplicaMetrics,
    /// Commands decided, by result.
    pub commands: Commands,
    /// Append statements, by result.
    pub journal_statements: IntCounterVec,
    /// Journals whose entries went into one statement.
    pub journal_batch_size: Histogram,
    /// One append statement with its commit.
    pub journal_append_seconds: Histogram,
    /// Entries that were folded to lead a journal, to copy it or to take its snapshot.
    pub replayed_entries: IntCounter,
    /// Snapshots of journals, by result.
    pub snapshots: IntCounterVec,
    /// 1 while the journal has entries that no year's partition takes.
    pub journal_strays: IntGauge,
    /// 1 for each reason why this process cannot sell.
    pub sales_halted: IntGaugeVec,
}

/// Counters without a look-up of labels, because every command increments one.
#[derive(Clone)]
pub struct Commands {
    pub done: IntCounter,
    pub repeated: IntCounter,
    pub already: IntCounter,
    pub refused: IntCounter,
    pub failed: IntCounter,
}

/// Counters without a look-up of labels, because this is the most frequent response.
#[derive(Clone)]
pub struct SeatMaps {
    pub rendered: IntCounter,
    pub cached: IntCounter,
    pub not_modified: IntCounter,
}

/// Journals led here, and their entries on the way to other regions.
#[derive(Clone)]
pub struct ReplicationMetrics {
    led: IntCounterVec,
    /// From the decision of a batch until a majority holds it.
    pub quorum_seconds: Histogram,
    /// Entries of journals led here that a region is known to lack.
    pub lag: IntGaugeVec,
    /// 1 while the stream to a region is open.
    pub connected: IntGaugeVec,
    /// Requests and answers that were dropped because a queue was full. They are repeated.
    pub dropped: IntCounter,
}

/// Why this process started to lead a journal.
#[derive(Clone, Copy, Debug)]
pub enum LeadReason {
    Created,
    /// The registry moved it here, or changed its replicas.
    Moved,
    /// Another process of the region led it.
    Process,
    /// This process led it before.
    Again,
}

impl ReplicationMetrics {
    fn new(new: &Registrar) -> prometheus::Result<Self> {
        Ok(Self {
            led: new.counters(
                "marquee_shows_led_total",
                "Shows that this process started to lead, by reason.",
                &["reason"],
            )?,
            quorum_seconds: new.histogram(
                "marquee_quorum_wait_seconds",
                "From the decision of a batch until a majority of the show's regions holds it.",
                COMMIT_SECONDS,
            )?,
            lag: new.gauges(
                "marquee_replication_lag_entries",
                "Entries of shows led here that a region is known to lack.",
                &["peer"],
            )?,
            connected: new.gauges(
                "marquee_replication_connected",
                "1 while the stream to a region is open.",
                &["peer"],
            )?,
            dropped: new.counter(
                "marquee_replication_dropped_total",
                "Requests and answers that were dropped because a queue was full. They are repeated.",
            )?,
        })
    }
}

impl Metrics {
    pub fn new(registry: &Registry) -> prometheus::Result<Self> {
        let new = Registrar(registry);
        let counter = |name: &str, help: &str| new.counters(name, help, &["result"]);
        let commands = counter("marquee_show_commands_total", "Commands decided, by result.")?;
        let seat_maps = counter("marquee_seat_maps_total", "Seat maps answered, by result.")?;
        Ok(Self {
            sales_halted: new.gauges(
                "marquee_sales_halted",
                "1 for each reason why this process cannot sell.",
                &["reason"],
            )?,
            journals_active: new.gauge("marquee_shows_active", "Shows led by this process now.")?,
            watchers: new.gauge("marquee_seat_watchers", "Streams of seat-map events that are open.")?,
            watchers_dropped: new.counter(
                "marquee_seat_watchers_dropped_total",
                "Streams that were ended because their reader fell too far behind.",
            )?,
            seat_events: new.counter(
                "marquee_seat_events_total",
                "Seat-map events written, each once for all watchers of its show.",
            )?,
            seat_maps: SeatMaps {
                rendered: seat_maps.with_label_values(&["rendered"]),
                cached: seat_maps.with_label_values(&["cached"]),
                not_modified: seat_maps.with_label_values(&["not_modified"]),
            },
            replication: ReplicationMetrics::new(&new)?,
            replicas: ReplicaMetrics::new(registry)?,
            commands: Commands {
                done: commands.with_label_values(&["done"]),
                repeated: commands.with_label_values(&["repeated"]),
                already: commands.with_label_values(&["already"]),
                refused: commands.with_label_values(&["refused"]),
                failed: commands.with_label_values(&["failed"]),
            },
            journal_statements: counter("marquee_journal_statements_total", "Append statements, by result.")?,
            journal_batch_size: new.histogram(
                "marquee_journal_batch_shows",
                "Shows whose entries went into one statement.",
                &[1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 64.0, 128.0, 256.0],
            )?,
            journal_append_seconds: new.histogram(
                "marquee_journal_append_duration_seconds",
                "One append statement with its commit.",
                COMMIT_SECONDS,
            )?,
            replayed_entries: new.counter(
                "marquee_journal_replayed_entries_total",
                "Entries that were folded to lead a journal, to copy it or to take its snapshot.",
            )?,
            snapshots: counter("marquee_journal_snapshots_total", "Snapshots of journals, by result.")?,
            journal_strays: new.gauge(
                "marquee_journal_outside_years",
                "1 while the journal has entries that no year's partition takes.",
            )?,
        })
    }

    pub fn record_led(&self, reason: LeadReason) {
        let reason = match reason {
            LeadReason::Created => "created",
            LeadReason::Moved => "moved",
            LeadReason::Process => "process",
            LeadReason::Again => "again",
        };
        self.replication.led.with_label_values(&[reason]).inc();
    }
}
