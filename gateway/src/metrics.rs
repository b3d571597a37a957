//! The gateway's own metrics, in addition to the HTTP metrics that all services have.

use common::metrics::Registrar;
use prometheus::{Gauge, GaugeVec, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry};

use crate::routes::{Class, Lane};

#[derive(Clone)]
pub struct Metrics {
    /// Attempts to call a service, by region and result.
    pub upstream_requests: IntCounterVec,
    /// Requests redirected to another region because the first one did not own the show.
    pub reroutes: IntCounter,
    /// Attempts repeated after a failure.
    pub retries: IntCounter,
    /// Seat-map event streams resumed at another process.
    pub resumed: IntCounter,
    /// Clients that receive a shared seat-map event stream, or whose stream others may join.
    pub watchers: IntGauge,
    /// Clients disconnected from a shared stream because they read too slowly.
    pub watchers_dropped: IntCounter,
    /// Requests rejected with 429.
    pub limited: IntCounterVec,
    /// Rate-limit decisions made in this process because Redis did not answer.
    pub limit_fallback: IntCounter,
    pub redis_commands: IntCounterVec,
    /// Whether Redis answered the last command.
    pub redis_up: IntGauge,
    /// Whether the feed of signing keys and revocations is connected.
    pub feed_up: IntGauge,
    /// Whether a region's service answered the last probe.
    pub region_up: IntGaugeVec,
    /// Open client connections.
    pub connections: IntGauge,
    /// Connections closed immediately because the limit was reached.
    pub connections_refused: IntCounter,
    /// Malformed requests, rejected before routing.
    pub malformed: IntCounterVec,
    /// Requests rejected because the queue of a process was overloaded.
    pub shed: IntCounterVec,
    /// Requests rejected because of the gateway's own lag.
    pub shed_by_lag: IntCounterVec,
    /// The scheduling lag of the slowest worker: the minimum over the last measuring interval.
    pub lag: Gauge,
    /// How many lanes are rejected because of that lag; a fraction means part of a lane.
    pub lanes_refused: Gauge,
    /// How often the circuit breaker of a process opened.
    pub ejections: IntCounterVec,
    /// Requests held while a show changed its owner.
    pub held: IntCounter,
    /// Round-trip time to a region's service.
    pub round_trip: GaugeVec,
}

impl Metrics {
    /// Registers the metrics. Call it once for a registry.
    pub fn register(registry: &Registry) -> anyhow::Result<Self> {
        let new = Registrar(registry);
        let metrics = Self {
            upstream_requests: new.counters(
                "marquee_gateway_upstream_requests_total",
                "Attempts to call a service, by region (or global) and result.",
                &["target_region", "result"])?,
            reroutes: new.counter(
                "marquee_gateway_reroutes_total",
                "Requests redirected because the region that received them did not own the show.")?,
            resumed: new.counter(
                "marquee_gateway_streams_resumed_total",
                "Seat-map event streams resumed at another process.")?,
            watchers: new.gauge(
                "marquee_gateway_watchers",
                "Clients that receive a shared seat-map event stream.")?,
            watchers_dropped: new.counter(
                "marquee_gateway_watchers_dropped_total",
                "Clients disconnected from a shared stream because they read too slowly.")?,
            retries: new.counter(
                "marquee_gateway_retries_total",
                "Attempts repeated after a failure.")?,
            limited: new.counters(
                "marquee_rate_limited_total",
                "Requests rejected with 429, by class.",
                &["class"])?,
            limit_fallback: new.counter(
                "marquee_rate_limit_fallback_total",
                "Rate-limit decisions made in the process because Redis did not answer.")?,
            redis_commands: new.counters(
                "marquee_redis_commands_total",
                "Commands sent to Redis, by result.",
                &["result"])?,
            redis_up: new.gauge(
                "marquee_gateway_redis_up",
                "1 when Redis answered the last command.")?,
            feed_up: new.gauge(
                "marquee_gateway_feed_up",
                "1 while the feed is connected.")?,
            region_up: new.gauges(
                "marquee_gateway_region_up",
                "1 when the region's service answered the last probe.",
                &["target_region"])?,
            connections: new.gauge(
                "marquee_gateway_connections",
                "Open client connections.")?,
            connections_refused: new.counter(
                "marquee_gateway_connections_refused_total",
                "Connections closed immediately because the limit was reached.")?,
            malformed: new.counters(
                "marquee_gateway_malformed_total",
                "Malformed requests, rejected before routing.",
                &["form"])?,
            shed: new.counters(
                "marquee_gateway_shed_total",
                "Requests rejected because the queue of a process was overloaded, by lane.",
                &["lane"])?,
            shed_by_lag: new.counters(
                "marquee_gateway_shed_by_lag_total",
                "Requests rejected because of the gateway's own lag, by lane.",
                &["lane"])?,
            lag: new.register(Gauge::new("marquee_gateway_lag_seconds",
                "Scheduling lag of the gateway's slowest worker: the minimum over the last quarter of a second.")?)?,
            lanes_refused: new.register(Gauge::new("marquee_gateway_lanes_refused",
                "How many lanes are rejected because of the gateway's own lag, lowest priority first.")?)?,
            ejections: new.counters(
                "marquee_gateway_ejections_total",
                "How often the circuit breaker of a process opened.",
                &["target_region"])?,
            held: new.counter(
                "marquee_gateway_held_total",
                "Requests held while a show changed its owner.")?,
            round_trip: new.register(GaugeVec::new(Opts::new("marquee_gateway_round_trip_seconds",
                "Round-trip time to a region's service: the best of the recent probes."), &["target_region"])?)?,
        };
        // Initialised to 0, so that a rate over these counters exists before their first event.
        for lane in Lane::ALL {
            metrics.shed.with_label_values(&[lane.as_str()]);
            metrics.shed_by_lag.with_label_values(&[lane.as_str()]);
        }
        for class in Class::ALL {
            metrics.limited.with_label_values(&[class.as_str()]);
        }
        for result in ["ok", "error", "timeout"] {
            metrics.redis_commands.with_label_values(&[result]);
        }
        Ok(metrics)
    }
}
