//! The metrics of the feed's follower.

use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use common::metrics::Registrar;
use jiff::Timestamp;
use prometheus::core::{Collector, Desc};
use prometheus::proto::MetricFamily;
use prometheus::{Gauge, IntCounter, IntGauge};

pub static METRICS: LazyLock<Metrics> = LazyLock::new(|| Metrics::new().expect("the names are well formed"));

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
    fn new() -> prometheus::Result<Self> {
        let (new, last_contact_ms) = (Registrar(prometheus::default_registry()), Arc::<AtomicI64>::default());
        let position = IntGauge::new(
            "marquee_feed_position",
            "Position in global's feed up to which all updates are stored.",
        )?;
        let gauge =
            Gauge::new("marquee_feed_age_seconds", "Seconds since the feed's last update or heartbeat.")?;
        new.register(Age { gauge, last_contact_ms: last_contact_ms.clone() })?;
        Ok(Self {
            // In a solo process, `global` exports the position.
            position: if common::solo::is_on() { position } else { new.register(position)? },
            connected: new.gauge("marquee_feed_connected", "1 while the feed's stream is connected.")?,
            refused: new
                .counter("marquee_feed_refused_total", "Invalid updates of the feed that were skipped.")?,
            last_contact_ms,
        })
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
#[derive(Clone)]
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
