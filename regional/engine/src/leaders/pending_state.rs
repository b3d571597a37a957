//! The state that a show's task decides against: the committed state and, on top, the entries under way.
//!
//! Invariant: while no entry is under way, the two are equal. So an idle show keeps only the committed state,
//! and copies it when the next command arrives.

use domain::JournalState;
use jiff::Timestamp;

use super::Committed;

pub(super) struct PendingState {
    ahead: Option<JournalState>,
    committed: Committed,
}

impl PendingState {
    /// For a show without entries under way.
    pub fn new(committed: Committed) -> Self {
        Self { ahead: None, committed }
    }

    /// The state to decide against and to apply decisions to.
    pub fn state_mut(&mut self) -> &mut JournalState {
        self.ahead.get_or_insert_with(|| self.committed.copy())
    }

    pub fn is_ahead(&self) -> bool {
        self.ahead.is_some()
    }

    /// Drops the copy. Allowed only while no entry is under way.
    pub fn drop_copy(&mut self) {
        self.ahead = None;
    }

    pub fn next_deadline(&self) -> Option<Timestamp> {
        match &self.ahead {
            Some(show) => show.next_deadline(),
            None => self.committed.next_deadline(),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, RwLock};

    use common::UserId;

    use super::*;
    use crate::metrics::Metrics;
    use crate::seat_map::LiveSeatMap;
    use domain::testing::Stage;
    use domain::{CommandRecord, Event};

    #[test]
    fn an_idle_show_resumes_from_its_committed_state() {
        let mut stage = Stage::new();
        let held = stage.reserve(UserId::new(), &["A3"]).unwrap();
        let metrics = Metrics::new(&prometheus::Registry::new()).unwrap();
        let seat_map = LiveSeatMap::new(1, 0, &stage.show, Arc::default(), metrics);
        let committed = Arc::new(RwLock::new(stage.show));
        let mut decided = PendingState::new(Committed::Show(committed.clone(), seat_map));
        assert_eq!(decided.next_deadline(), committed.read().unwrap().next_deadline());
        let lapsed = Event::Lapsed { reservation: held };
        let group = CommandRecord {
            at: stage.now,
            by: None,
            key: None,
            trace: None,
            from: None,
            events: vec![lapsed],
        };
        decided.state_mut().apply_group(3, 0, &group).unwrap();
        assert!(decided.is_ahead() && decided.next_deadline().is_none());
        assert!(committed.read().unwrap().next_deadline().is_some(), "the committed state is unchanged");
        committed.write().unwrap().apply_group(3, 0, &group).unwrap();
        decided.drop_copy();
        assert!(!decided.is_ahead() && decided.next_deadline().is_none());
        assert_eq!(decided.state_mut().seq(), 3);
    }
}
