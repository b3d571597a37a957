//! Journals of records: clients store after the revision that they know, and every outcome that a leader reports is compared
//! with the journal at the end.

use std::collections::BTreeSet;

use domain::records::{Record, Store, StoreId, StoreOutcome};
use domain::{Command, Created, Event};

use crate::event::{Inquiry, ProcessPlace, ShowAnswer};
use crate::setup::Opening;
use crate::world::World;

/// In every fifth seed, a cinema's journal takes the place of the last show.
pub fn has_records(seed: u64) -> bool {
    seed % 5 == 2
}

/// The journal of the records of this show's cinema.
pub fn opening(show: &Created) -> Opening {
    let journal = show.cinema.records();
    Opening {
        journal: journal.into(),
        home: show.home.clone(),
        events: vec![Event::RecordsOpened { journal }],
    }
}

/// What a leader has told a client about a store.
pub struct Reported {
    journal: u8,
    id: StoreId,
    outcome: StoreOutcome,
}

impl World {
    /// A store, or sometimes a read. Clients that think at the same time store after the same revision.
    pub fn choose_store(&mut self, journal: u8) -> (&'static str, Option<Command>) {
        if self.chance.chance(100) {
            return ("read", None);
        }
        let known = self.truths[usize::from(journal)].state.as_ref().and_then(|state| state.as_records());
        let after = known.map_or(0, |records| records.revision);
        let number = self.id();
        let record = Record { kind: "till".into(), key: (number % 3).to_string(), value: number.into() };
        let id = StoreId(u128::from(number).to_be_bytes());
        (
            "store",
            Some(Command::Store(Box::new(Store { id, after, records: vec![record], audit: Vec::new() }))),
        )
    }

    /// A leader answers a call. As in the engine, its committed state tells a repeated store from a conflict.
    pub fn report_store(&mut self, at: ProcessPlace, call: u64, response: &ShowAnswer) {
        let Some(call) = self.calls.get(&call) else { return };
        let Inquiry::Command(request) = &call.request else { return };
        let Command::Store(store) = &request.command else { return };
        let states = self.processes[&at].led_shows.get(&call.show).and_then(|led| led.states.as_ref());
        let outcome = match (response, states.and_then(|states| states.committed.as_records())) {
            (ShowAnswer::Done { .. }, _) => StoreOutcome::Stored,
            (ShowAnswer::Already, Some(records)) => records.outcome(store.id, store.after),
            _ => return,
        };
        self.counts.add(match (response, outcome) {
            (ShowAnswer::Done { .. }, _) => "store of records: done",
            (_, StoreOutcome::Stored) => "store of records: done before",
            (_, StoreOutcome::Conflict) => "store of records: conflict",
            (_, StoreOutcome::Forgotten) => "store of records: forgotten",
        });
        self.reported_stores.push(Reported { journal: call.show, id: store.id, outcome });
    }

    /// No acknowledged store is lost (S2), and none that was reported as a conflict took effect (S7).
    pub fn check_stores(&mut self) {
        let Some(journal) = self.reported_stores.first().map(|reported| reported.journal) else { return };
        let groups =
            self.truths[usize::from(journal)].entries.iter().flat_map(|(_, entry)| entry.payload.groups());
        let stores = groups.flat_map(|group| &group.events).filter_map(|event| match event {
            Event::Stored(store) => Some(store.id),
            _ => None,
        });
        let stored: BTreeSet<StoreId> = stores.collect();
        for Reported { id, outcome, .. } in std::mem::take(&mut self.reported_stores) {
            match (outcome, stored.contains(&id)) {
                (StoreOutcome::Stored, false) => {
                    self.fail("S2", format!("{id:?} was acknowledged, and is lost"))
                }
                (StoreOutcome::Conflict, true) => {
                    self.fail("S7", format!("{id:?} was a conflict, and took effect"))
                }
                _ => {}
            }
        }
    }
}
