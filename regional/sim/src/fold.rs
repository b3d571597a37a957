//! Folds entries into states that are shared.

use std::rc::Rc;

use domain::{Aggregate, CommandRecord, JournalState};
use replication::Entry;

use crate::kind::Sim;

const SNAPSHOT_EVERY: u64 = 64;

/// Folds one entry into `state`. Other holders of the same state keep it as it is.
pub fn fold_in(state: &mut Option<Rc<JournalState>>, entry: &Entry<Sim>) -> Result<(), String> {
    let groups = entry.payload.groups();
    match state {
        Some(state) => {
            // Any process may continue from a snapshot.
            if entry.seq.is_multiple_of(SNAPSHOT_EVERY) {
                let restored = JournalState::from_snapshot(&state.to_snapshot());
                *state = Rc::new(restored.ok_or("a snapshot cannot be read")?);
            }
            // An entry that only begins a leadership needs the copy too, because it advances the numbers.
            Rc::make_mut(state).apply(entry.seq, groups)
        }
        None => {
            let groups: Vec<CommandRecord> = groups.iter().map(|group| CommandRecord::clone(group)).collect();
            *state = JournalState::fold(None, entry.seq, &groups)?.map(Rc::new);
            Ok(())
        }
    }
}
