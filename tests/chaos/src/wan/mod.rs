//! The wide-area network between places: which places can reach each other, and with what latency. [`queue`] has the
//! rules. Packets pass through TUN devices between network namespaces ([`tun`]). Without namespaces, connections pass
//! through proxies on loopback ([`proxy`]).

mod caller;
pub mod proxy;
mod queue;
pub mod tun;

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

pub use queue::{Link, Links};

use crate::places::GLOBAL;

/// A handle to the links and their packet counters.
#[derive(Clone)]
pub struct Wan(Arc<Inner>);

struct Inner {
    links: Mutex<Links>,
    passed: AtomicU64,
    dropped: AtomicU64,
}

impl Wan {
    pub fn new(links: Links) -> Self {
        Self(Arc::new(Inner {
            links: Mutex::new(links),
            passed: AtomicU64::new(0),
            dropped: AtomicU64::new(0),
        }))
    }

    pub fn change(&self, change: impl FnOnce(&mut Links)) {
        change(&mut self.0.links.lock().expect("no code panics while holding it"));
    }

    /// Cuts the links between a region and all other places except the customers.
    pub fn cut_off(&self, region: usize) {
        self.change(|links| {
            for other in (0..=GLOBAL).filter(|other| *other != region) {
                links.change(region, other, |link| link.cut = true);
                links.change(other, region, |link| link.cut = true);
            }
        });
    }

    /// The present state of one direction.
    pub fn link(&self, from: usize, to: usize) -> Option<Link> {
        self.0.links.lock().expect("no code panics while holding it").get(from, to).copied()
    }

    /// Counts a packet as sent or dropped.
    fn count(&self, sent: bool) {
        let counter = if sent { &self.0.passed } else { &self.0.dropped };
        counter.fetch_add(1, Ordering::Relaxed);
    }

    /// The numbers of delivered and of dropped packets.
    pub fn counts(&self) -> (u64, u64) {
        (self.0.passed.load(Ordering::Relaxed), self.0.dropped.load(Ordering::Relaxed))
    }
}
