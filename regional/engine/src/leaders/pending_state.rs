//! The state that a journal's task decides against: the committed state and, on top, the entries under way.
//!
//! Invariant: while no entry is under way, the two are equal. So an idle journal keeps only the committed state,
//! and copies it when the next command arrives.

use domain::JournalState;
use jiff::Timestamp;

use super::Committed;

pub(super) struct PendingState {
    ahead: Option<JournalState>,
    committed: Committed,
}

impl PendingState {
    /// For a journal without entries under way.
    pub fn new(committed: Committed) -> Self {
        Self { ahead: None, committed }
    }

    /// The state to decide against and to apply decisions to.
    pub fn state_mut(&mut self) -> &mut JournalState {
        self.ahead.get_or_insert_with(|| self.committed.read().clone())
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
            Some(state) => state.next_deadline(),
            None => self.committed.read().next_deadline(),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, RwLock};

    use common::UserId;

    use super::*;
    use domain::testing::Stage;
    use domain::{Aggregate, CommandRecord, Event};

    #[test]
    fn an_idle_journal_resumes_from_its_committed_state() {
        let mut stage = Stage::new();
        let held = stage.reserve(UserId::new(), &["A3"]).unwrap();
        let committed = Arc::new(RwLock::new(JournalState::from(stage.state)));
        let mut decided =
            PendingState::new(Committed { state: committed.clone(), seat_map: None, records: None });
        assert_eq!(decided.next_deadline(), committed.read().unwrap().next_deadline());
        let lapsed = Event::Lapsed { reservation: held };
        let group = CommandRecord::new(stage.now, vec![lapsed]);
        decided.state_mut().apply_record(3, 0, &group).unwrap();
        assert!(decided.is_ahead() && decided.next_deadline().is_none());
        assert!(committed.read().unwrap().next_deadline().is_some(), "the committed state is unchanged");
        committed.write().unwrap().apply_record(3, 0, &group).unwrap();
        decided.drop_copy();
        assert!(!decided.is_ahead() && decided.next_deadline().is_none());
        assert_eq!(decided.state_mut().seq(), 3);
    }
}
