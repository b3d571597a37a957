//! Creates and registers Prometheus metrics.

use prometheus::core::{Collector, Desc};
use prometheus::proto::MetricFamily;
use prometheus::{
    Histogram, HistogramOpts, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry, Result,
};

/// Adds each metric that it creates to the registry.
pub struct Registrar<'a>(pub &'a Registry);

impl Registrar<'_> {
    pub fn register<M: Collector + Clone + 'static>(&self, metric: M) -> Result<M> {
        match self.0.register(Box::new(metric.clone())) {
            // In tests one process may run several services. Only the first one's metrics are exported then.
            Ok(()) | Err(prometheus::Error::AlreadyReg) => Ok(metric),
            Err(error) => Err(error),
        }
    }

    pub fn counter(&self, name: &str, help: &str) -> Result<IntCounter> {
        self.register(IntCounter::new(name, help)?)
    }

    pub fn counters(&self, name: &str, help: &str, labels: &[&str]) -> Result<IntCounterVec> {
        self.register(IntCounterVec::new(Opts::new(name, help), labels)?)
    }

    pub fn gauge(&self, name: &str, help: &str) -> Result<IntGauge> {
        self.register(IntGauge::new(name, help)?)
    }

    pub fn gauges(&self, name: &str, help: &str, labels: &[&str]) -> Result<IntGaugeVec> {
        self.register(IntGaugeVec::new(Opts::new(name, help), labels)?)
    }

    pub fn histogram(&self, name: &str, help: &str, buckets: &[f64]) -> Result<Histogram> {
        self.register(Histogram::with_opts(HistogramOpts::new(name, help).buckets(buckets.to_vec()))?)
    }
}

struct Computed<M, F> {
    metric: M,
    update: F,
}

impl<M: Collector, F: Fn(&M) + Send + Sync> Collector for Computed<M, F> {
    fn desc(&self) -> Vec<&Desc> {
        self.metric.desc()
    }

    fn collect(&self) -> Vec<MetricFamily> {
        (self.update)(&self.metric);
        self.metric.collect()
    }
}

/// Registers a metric, and calls `update` before each time that it is read. So it is correct even if a task that would
/// update it hangs or has ended.
pub fn register_computed<M: Collector + 'static>(
    registry: &Registry,
    metric: M,
    update: impl Fn(&M) + Send + Sync + 'static,
) {
    // In tests one process may run several services; the metric is registered already then.
    let _ = registry.register(Box::new(Computed { metric, update }));
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicI64, Ordering};

    use prometheus::{IntGauge, TextEncoder};

    use super::*;

    #[test]
    fn the_value_is_computed_at_each_scrape() {
        let (registry, value) = (Registry::new(), Arc::new(AtomicI64::new(1)));
        let read = value.clone();
        let gauge = IntGauge::new("waiting", "waiting").unwrap();
        register_computed(&registry, gauge, move |gauge| gauge.set(read.load(Ordering::Relaxed)));
        let scrape = || TextEncoder::new().encode_to_string(&registry.gather()).unwrap();
        assert!(scrape().contains("\nwaiting 1\n"));
        value.store(7, Ordering::Relaxed);
        assert!(scrape().contains("\nwaiting 7\n"));
    }
}
