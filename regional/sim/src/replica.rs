//! A region's replicas: transactions in the region's store, for other regions and for itself, and the
//! recovery of a store that lost its tail (R5).

use std::collections::BTreeSet;

use raft::state::JournalRecord;
use replication::{Answer, Ballot, Recovery, RecoveryEffect, Reply, Request, Term, Unable};

use crate::event::{
    Event, Ms, Operation, Place, ProcessEvent, ProcessPlace, ProcessRun, StoreWork, ToRegistry,
};
use crate::kind::Sim;
use crate::world::World;

const RESEND_AFTER: Ms = 500;
/// A recovery that takes longer starts again with the registry's present record.
const PATIENCE: Ms = 4_000;

impl World {
    /// A request from another region arrived.
    pub fn requested(&mut self, run_id: ProcessRun, from: ProcessRun, show: u8, request: Request<Sim>) {
        self.submit(run_id, show, StoreWork::Peers(from, request));
    }

    /// Executes one transaction in a region's store.
    pub fn transact(&mut self, operation: Operation) {
        let Operation { run_id, generation, show, answered, standing, does } = operation;
        let region = run_id.at.region;
        let database = &mut self.databases[usize::from(region)];
        if !database.is_up || database.generation != generation {
            self.counts.add("store: connection lost");
            return;
        }
        database.content.position += 1;
        let (rules, most) = (self.rules, self.setup.page);
        match does {
            StoreWork::Beat => {
                if answered {
                    let at = self.soon(0, 2);
                    self.queue.push(at, Event::For(run_id, ProcessEvent::Wrote));
                }
            }
            StoreWork::Fold { ballot, last } => {
                let store = database.replica(show);
                let holds = store.mark(last.seq).as_ref() == Some(&last);
                let log =
                    || store.entries.iter().take_while(|entry| entry.seq <= last.seq).cloned().collect();
                let log = holds.then(log);
                if answered {
                    let at = self.soon(0, 2);
                    self.queue.push(at, Event::For(run_id, ProcessEvent::Folded { show, ballot, log }));
                }
            }
            StoreWork::Own(request) => {
                let reply = page(database.replica(show).handle(rules, standing, request), most);
                self.wrote(region, show, &reply);
                if answered {
                    let at = self.soon(0, 2);
                    self.queue.push(at, Event::For(run_id, ProcessEvent::Reply { region, show, reply }));
                }
            }
            StoreWork::Peers(from, request) => {
                let reply = page(database.replica(show).handle(rules, standing, request), most);
                self.wrote(region, show, &reply);
                if answered {
                    let (own, peer) = (Place::Region(region), Place::Region(from.at.region));
                    self.send(own, peer, Event::For(from, ProcessEvent::Reply { region, show, reply }));
                }
            }
            StoreWork::Restore(restore) => {
                let reply = database.replica(show).restore(rules, standing, *restore);
                if !matches!(reply.answer, Answer::Appended { .. }) {
                    self.fail("S4", format!("show {show}: a recovering store has contradictory entries"));
                }
                self.counts.add("recovery: restored");
                self.wrote(region, show, &reply);
                if answered {
                    let at = self.soon(0, 2);
                    self.queue.push(at, Event::For(run_id, ProcessEvent::Restored { show }));
                }
            }
        }
        if self.chance.chance(100)
            && let Err(why) = self.databases[usize::from(region)].project()
        {
            self.fail("S6", why);
        }
    }

    fn wrote(&mut self, region: u8, show: u8, reply: &Reply<Sim>) {
        if let Answer::Unable(why @ (Unable::Contradiction | Unable::Malformed)) = reply.answer {
            self.fail("S4", format!("the store of {region} received a contradictory request: {why:?}"));
        }
        self.check_store(region, show);
    }

    /// The shows whose replica in this region must recover first, as far as the process knows.
    fn unwhole(&self, at: ProcessPlace) -> BTreeSet<u8> {
        let database = &self.databases[usize::from(at.region)];
        let is_unwhole = |show: &u8| {
            let standing = self.standing(at, *show);
            let incarnation = database.content.replicas.get(show).map_or(0, |r| r.head.incarnation);
            standing.member && incarnation != standing.incarnation
        };
        (0..self.setup.shows).filter(is_unwhole).collect()
    }

    pub fn is_whole(&self, at: ProcessPlace) -> bool {
        self.processes[&at].connection.is_some() && self.unwhole(at).is_empty()
    }

    /// Starts or continues each show's recovery.
    pub fn recover_all(&mut self, run_id: ProcessRun) {
        let now = self.now;
        if self.processes[&run_id.at].connection.is_none() {
            return;
        }
        let unwhole = self.unwhole(run_id.at);
        let Some(process) = self.alive(run_id) else { return };
        process.recoveries.retain(|show, (_, since)| unwhole.contains(show) && now < *since + PATIENCE);
        let mut effects = Vec::new();
        for (show, (recovery, since)) in &process.recoveries {
            if (now - *since) % RESEND_AFTER < 100 {
                effects.extend(recovery.resend().into_iter().map(|effect| (*show, effect)));
            }
        }
        let new: Vec<u8> =
            unwhole.into_iter().filter(|show| !process.recoveries.contains_key(show)).collect();
        for (show, effect) in effects {
            self.carry_out_recovery(run_id, show, vec![effect]);
        }
        for show in new {
            if self.chance.chance(300) {
                let read = Event::ToRegistry(ToRegistry::ReadShow { run_id, show });
                self.send(Place::Region(run_id.at.region), Place::Registry, read);
            }
        }
    }

    /// Starts the recovery of one show, with a record that the registry sent after it had recorded the new
    /// incarnation.
    pub fn show_read(&mut self, run_id: ProcessRun, record: &JournalRecord, incarnations: &[u64]) {
        let Some(show) = self.names.journal(record.id) else { return };
        let now = self.now;
        let rules = self.rules;
        let own = self.databases[usize::from(run_id.at.region)].replica(show).head.clone();
        let Some(process) = self.processes.get(&run_id.at) else { return };
        let present = incarnations.get(usize::from(run_id.at.region)).copied();
        let connected = process.connection.map(|connection| connection.incarnation);
        if present != connected || own.incarnation == present.unwrap_or(0) {
            return;
        }
        if process.recoveries.contains_key(&show) {
            return;
        }
        let term = Term {
            ballot: Ballot { epoch: record.epoch, session: 0, attempt: 0 },
            own: run_id.at.region,
            replicas: self.names.regions_of(&record.replicas),
            prior: self.names.regions_of(&record.prior),
            incarnations: (0..).zip(incarnations.iter().copied()).collect(),
        };
        self.counts.add("recovery: began");
        self.trace.log(now, || format!("{run_id:?} recovers show {show} at epoch {}", record.epoch));
        match Recovery::start(rules, term, own) {
            Ok((recovery, effects)) => {
                if let Some(process) = self.alive(run_id) {
                    process.recoveries.insert(show, (recovery, now));
                }
                self.carry_out_recovery(run_id, show, effects);
            }
            Err(_) => self.counts.add("recovery: alone"),
        }
    }

    /// An answer to a recovering store arrived.
    pub fn reported(&mut self, run_id: ProcessRun, region: u8, show: u8, reply: Reply<Sim>) {
        let Some(process) = self.alive(run_id) else { return };
        let Some((recovery, _)) = process.recoveries.get_mut(&show) else { return };
        if recovery.ballot() != reply.ballot {
            return;
        }
        let effects = recovery.answered(&region, reply);
        self.carry_out_recovery(run_id, show, effects);
    }

    fn carry_out_recovery(&mut self, run_id: ProcessRun, show: u8, effects: Vec<RecoveryEffect<Sim>>) {
        for effect in effects {
            match effect {
                RecoveryEffect::Send { to, request } => {
                    self.counts.request(&request);
                    self.send_to_peer(run_id, to, show, request);
                }
                RecoveryEffect::Restore(restore) => {
                    self.submit(run_id, show, StoreWork::Restore(Box::new(restore)));
                }
                RecoveryEffect::Again => self.counts.add("recovery: again"),
            }
        }
    }
}

/// If messages are small, Fetch returns a few entries at a time.
fn page(mut reply: Reply<Sim>, most: usize) -> Reply<Sim> {
    if let Answer::Entries { entries, .. } = &mut reply.answer {
        entries.truncate(most);
    }
    reply
}
