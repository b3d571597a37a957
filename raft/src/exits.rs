//! Decides from probes of their ports which regional processes have exited. Pure: the time is an argument.
//!
//! The kernel accepts connections for a process that is slow or paused, and lost packets cause timeouts. Neither causes a
//! refusal. So refusals justify a decision long before silence does.

use std::collections::BTreeMap;
use std::time::Duration;

use common::BootTime;

/// A load balancer may refuse one connection while its configuration changes.
const REFUSALS_MIN: u32 = 2;
/// A little more than the interval of heartbeats.
const OVERDUE: Duration = Duration::from_millis(600);

/// The result of an attempt to open a TCP connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Probe {
    Accepted,
    Refused,
    /// A timeout or another error, which proves nothing about the process.
    Failed,
}

#[derive(Debug, Default)]
struct Evidence {
    /// Until then refusals do not count: the process may not listen yet, or a firewall may reject this voter.
    has_accepted: bool,
    /// The time of the first refusal since the last accepted connection, and the number of refusals.
    refusals: Option<(BootTime, u32)>,
    last_heartbeat: Option<BootTime>,
}

/// The evidence by session. A restarted process has a new session, so refusals during its restart do not apply to it.
#[derive(Debug, Default)]
pub struct Exits(BTreeMap<u64, Evidence>);

impl Exits {
    pub fn record_probe(&mut self, session: u64, probe: Probe, now: BootTime) {
        let evidence = self.0.entry(session).or_default();
        match probe {
            Probe::Accepted => (evidence.has_accepted, evidence.refusals) = (true, None),
            Probe::Refused if evidence.has_accepted => evidence.refusals.get_or_insert((now, 0)).1 += 1,
            Probe::Refused | Probe::Failed => {}
        }
    }

    pub fn record_heartbeat(&mut self, session: u64, now: BootTime) {
        self.0.entry(session).or_default().last_heartbeat = Some(now);
    }

    pub fn retain(&mut self, is_open: impl Fn(u64) -> bool) {
        self.0.retain(|no, _| is_open(*no));
    }

    pub fn has_exited(&self, session: u64, now: BootTime) -> bool {
        let Some(evidence) = self.0.get(&session) else { return false };
        let Some((since, count)) = evidence.refusals else { return false };
        // Without a survivor the whole platform is stopping, and no journal should move.
        let survives =
            |other: &Evidence| other.refusals.is_none() && other.last_heartbeat.is_some_and(|at| at > since);
        count >= REFUSALS_MIN
            && evidence.last_heartbeat.is_none_or(|at| now.since(at) >= OVERDUE)
            && self.0.values().any(survives)
    }
}
