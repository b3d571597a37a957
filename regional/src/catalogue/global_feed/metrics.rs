//! The metrics of the feed's follower.

use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use jiff::Timestamp;
use prometheus::core::{Collector, Desc};
use prometheus::proto::MetricFamily;
use prometheus::{Gauge, IntCounter, IntGauge};

pub static METRICS: LazyLock<Metrics> = LazyLock::new(Metrics::registered);

pub struct Metrics {
    /// `marquee_feed_position`
    pub position: IntGauge,
    /// `marquee_feed_connected`
    pub connected: IntGauge,
    /// `marquee_feed_refused_total`
    pub refused: IntCounter,
    last_contact_ms: Arc<AtomicI64>,
}

impl Metrics {
    fn registered() -> Self {
        let position = IntGauge::new(
            "marquee_feed_position",
            "Position in global's feed up to which all updates are stored.",
        );
        let connected = IntGauge::new("marquee_feed_connected", "1 while the feed's stream is connected.");
        let refused =
            IntCounter::new("marquee_feed_refused_total", "Invalid updates of the feed that were skipped.");
        let age =
            Gauge::new("marquee_feed_age_seconds", "Seconds since the feed's last update or heartbeat.");
        let named = "the names are well formed";
        let (position, connected) = (position.expect(named), connected.expect(named));
        let (refused, age) = (refused.expect(named), age.expect(named));
        let last_contact_ms = Arc::new(AtomicI64::new(0));
        let age = Age { gauge: age, last_contact_ms: last_contact_ms.clone() };
        let collectors: [Box<dyn Collector>; 4] = [
            Box::new(position.clone()),
            Box::new(connected.clone()),
            Box::new(refused.clone()),
            Box::new(age),
        ];
        // In a solo process, `global` exports the position.
        for collector in collectors.into_iter().skip(common::solo::is_on().into()) {
            if let Err(error) = prometheus::register(collector) {
                tracing::error!(%error, "cannot register a metric of the feed");
            }
        }
        Self { position, connected, refused, last_contact_ms }
    }

    pub fn record_contact(&self, at: Timestamp) {
        self.last_contact_ms.fetch_max(at.as_millisecond(), Ordering::Relaxed);
    }

    /// `None`: there has been no contact yet.
    pub fn age(&self) -> Option<Duration> {
        age_since(&self.last_contact_ms)
    }
}

fn age_since(last_contact_ms: &AtomicI64) -> Option<Duration> {
    let last_contact_ms = Some(last_contact_ms.load(Ordering::Relaxed)).filter(|ms| *ms != 0)?;
    let millis = common::clock::now().as_millisecond() - last_contact_ms;
    Some(Duration::from_millis(u64::try_from(millis).unwrap_or(0)))
}

/// The age is computed at each scrape, because it grows between updates. The metric is absent until the first contact
/// with `global`.
struct Age {
    gauge: Gauge,
    last_contact_ms: Arc<AtomicI64>,
}

impl Collector for Age {
    fn desc(&self) -> Vec<&Desc> {
        self.gauge.desc()
    }

    fn collect(&self) -> Vec<MetricFamily> {
        let Some(age) = age_since(&self.last_contact_ms) else { return Vec::new() };
        self.gauge.set(age.as_secs_f64());
        self.gauge.collect()
    }
}
