//! Runs one seed, from the first event to the verdict.

use std::collections::{BTreeMap, VecDeque};

use domain::work::{Job, Refunded};
use domain::{Aggregate, Created, PaymentStatus, ReservationStatus};
use history::{History, ModelPayment, ModelReservation};
use raft::state::Command;
use replication::{Limits, Rule};
use types::RegionName;

use crate::client::Client;
use crate::counts::Counts;
use crate::database::{Database, Model};
use crate::event::{Event, Ms, ProcessPlace, Queue};
use crate::kind::BrokenRule;
use crate::process::Process;
use crate::provider::Provider;
use crate::random::Random;
use crate::registry::RegistryNode;
use crate::setup::{self, Emphasis, Opening, Setup};
use crate::tills::{self, TillEvent, Tills};
use crate::trace::Trace;
use crate::truth::Truth;
use crate::view::{Names, View};
use crate::world::{Violation, World};
use crate::year::{self, DayPlan};

/// The time after everything healed within which every show must serve, and all payments must be settled.
pub const HEALED_WITHIN: Ms = 60_000;

/// A day of the year also waits for the end of partly paid holds, which a new leader can extend, and for their refunds.
const DAY_SETTLED_WITHIN: Ms = 3 * HEALED_WITHIN;

/// The result of a seed.
pub struct Run {
    pub seed: u64,
    pub broken: Option<Violation>,
    /// The digest of all events, in their order.
    pub trace: u64,
    pub words: VecDeque<String>,
    pub counts: Counts,
    /// The time from healing until the last show served.
    pub served_after: Option<Ms>,
    pub events: u64,
    pub history: History,
}

/// Runs one seed. `without` is a rule of the protocol that does not hold. `in_words` records the trace as
/// text.
pub fn run(seed: u64, without: Option<Rule>, in_words: bool) -> Run {
    run_with(seed, without, None, in_words)
}

/// The same, with an emphasis on some kinds of faults.
pub fn run_with(seed: u64, without: Option<Rule>, emphasis: Option<Emphasis>, in_words: bool) -> Run {
    let mut world = World::new(seed, BrokenRule(without), emphasis, None, in_words);
    let events = world.run_to_end();
    let history = world.finish();
    let served = world.healed_at.zip(world.served_at.iter().copied().collect::<Option<Vec<Ms>>>());
    let served_after = served.and_then(|(healed, at)| at.into_iter().max().map(|last| last - healed));
    Run {
        seed,
        broken: world.broken,
        trace: world.trace.digest,
        words: world.trace.words.unwrap_or_default(),
        counts: world.counts,
        served_after,
        events,
        history,
    }
}

/// The shows of a run without tills and companies, and all its journals.
fn plain_journals(
    seed: u64,
    setup: &Setup,
    regions: &[RegionName],
    chance: &mut Random,
) -> (Vec<Created>, Vec<Opening>) {
    let homes = (0..setup.shows).zip(regions.iter().cycle());
    let mut shows: Vec<_> = homes.map(|(no, home)| setup::facts(no, home, chance)).collect();
    let mut records = None;
    if setup.emphasis == Emphasis::WaitingLists {
        shows.iter_mut().for_each(crate::waiting::make_scarce);
    } else if crate::records::has_records(seed) {
        records = shows.pop().as_ref().map(crate::records::opening);
    }
    let openings = shows.iter().map(Opening::created).chain(records).collect();
    (shows, openings)
}

impl World {
    pub(crate) fn new(
        seed: u64,
        rules: BrokenRule,
        emphasis: Option<Emphasis>,
        day: Option<DayPlan>,
        in_words: bool,
    ) -> Self {
        let mut chance = Random::new(seed);
        let mut setup = Setup::new(&mut chance, emphasis);
        if let Some(day) = &day {
            setup = day.setup(setup);
        }
        let regions: Vec<RegionName> = setup::names(setup.regions);
        let (facts, openings) = match &day {
            Some(day) => year::journals(&regions, day, &mut chance),
            None if setup.has_tills() => tills::journals(&regions, &mut chance),
            None => plain_journals(seed, &setup, &regions, &mut chance),
        };
        let names = Names { journals: openings.iter().map(|opening| opening.journal).collect(), regions };
        let limits = if setup.small_messages {
            Limits { message: 1, kept: 2_000, under_way: 3 }
        } else {
            Limits::default()
        };
        let mut processes = BTreeMap::new();
        for region in 0..setup.regions {
            for slot in 0..setup.slots {
                let at = ProcessPlace { region, slot };
                let skew = i64::try_from(chance.below(4_000)).unwrap_or(0) - 2_000;
                processes.insert(at, Process::new(at, skew));
            }
        }
        let clients = (0..setup.clients).map(Client::new).collect();
        let shows = usize::from(setup.shows);
        let mut world = Self {
            now: 0,
            day,
            forwarded: BTreeMap::new(),
            rules,
            limits,
            queue: Queue::default(),
            cuts: BTreeMap::new(),
            slow: BTreeMap::new(),
            storm: false,
            faults: Vec::new(),
            names,
            openings,
            facts,
            registry: RegistryNode::new(),
            databases: (0..setup.regions).map(|_| Database::new()).collect(),
            processes,
            gateways: (0..setup.regions).map(|_| View::default()).collect(),
            calls: BTreeMap::new(),
            clients,
            provider: Provider::default(),
            truths: (0..shows).map(|_| Truth::default()).collect(),
            reported_stores: Vec::new(),
            tills: Tills::new(seed, setup.emphasis),
            gift_orders: Default::default(),
            history: Vec::new(),
            keys: BTreeMap::new(),
            counts: Counts::default(),
            trace: Trace::new(in_words),
            broken: None,
            healed_at: None,
            served_at: vec![None; shows],
            next_id: 0,
            restored_at: 0,
            chance,
            setup,
        };
        world.begin();
        world
    }

    /// Returns the number of events.
    pub fn run_to_end(&mut self) -> u64 {
        let mut events = 0_u64;
        while self.step() {
            events += 1;
            if events.is_multiple_of(64) && self.is_over() {
                break;
            }
        }
        events
    }

    fn begin(&mut self) {
        let places: Vec<ProcessPlace> = self.processes.keys().copied().collect();
        for at in places {
            self.start(at);
            // The session is requested before the region's shows are created, so that the registry accepts
            // them.
            let run_id = self.processes[&at].run_id();
            self.open_session(run_id);
        }
        for no in 0..self.setup.shows {
            let opening = &self.openings[usize::from(no)];
            let mut replicas = self.names.regions.clone();
            let all = self.setup.emphasis == Emphasis::LateAppend;
            if !all && (replicas.len() > 4 || (replicas.len() > 3 && self.chance.chance(500))) {
                replicas.rotate_left(usize::from(no));
                replicas.truncate(3);
            }
            let command =
                Command::CreateJournal { id: opening.journal, home: opening.home.clone(), replicas };
            self.command(&command);
        }
        for no in 0..self.setup.clients {
            let first = self.soon(500, 2_500);
            self.queue.push(first, Event::Client(no));
        }
        self.queue.push(1, Event::RegistryTick);
        self.queue.push(2_000, Event::Snapshot);
        self.plan_faults();
        if self.setup.has_tills() {
            self.plan_till_event((1_500, 2_500), TillEvent::NextCustomer);
        }
    }

    /// Whether everything healed, every show serves and nothing is unsettled, or the time for this has
    /// passed.
    fn is_over(&self) -> bool {
        let Some(healed) = self.healed_at else { return false };
        if self.now > healed + HEALED_WITHIN {
            let waits = if self.day.is_some() || self.setup.has_tills() {
                self.now < healed + DAY_SETTLED_WITHIN && self.unsettled().is_some()
            } else {
                self.waits_for_a_bank()
            };
            return self.served_at.contains(&None) || !waits;
        }
        self.now > healed + 3_000 && self.served_at.iter().all(Option::is_some) && self.unsettled().is_none()
    }

    /// Whether a payment that its customer left at the bank may still be open. Its deadline is the end of the hold,
    /// which a new leader can extend beyond [`HEALED_WITHIN`].
    fn waits_for_a_bank(&self) -> bool {
        use domain::work::{ChargeStatus, payment_deadline};
        /// The skew of clocks, a round of the reconciler, and the calls that cancel the payment.
        const CANCELED_WITHIN_MS: i64 = 10_000;
        let overdue_before = crate::process::wall(self.now, -CANCELED_WITHIN_MS);
        self.truths.iter().filter_map(Truth::sales).any(|sales| {
            sales.payments.values().any(|payment| {
                let status = self.provider.charges.get(&payment.id).map(|charge| charge.status);
                matches!(status, Some(ChargeStatus::Pending | ChargeStatus::Canceled))
                    && payment_deadline(sales, &payment) > overdue_before
            })
        })
    }

    /// A call, payment, refund or replica that is not settled yet.
    fn unsettled(&self) -> Option<String> {
        if !self.calls.is_empty() || !self.forwarded.is_empty() {
            return Some("calls are open".to_owned());
        }
        for sales in self.truths.iter().filter_map(Truth::sales) {
            let mut open = sales.payments.values().filter(|payment| payment.status == PaymentStatus::Pending);
            if let Some(payment) = open.next() {
                return Some(format!("{} has no outcome", payment.id));
            }
            if let Some(refund) = sales.refunds.values().find(|refund| refund.is_open()) {
                return Some(format!("{} has no outcome", refund.id));
            }

            let mut held =
                sales.reservations.values().filter(|held| held.status == ReservationStatus::Reserved);
            if let Some(held) = held.find(|held| sales.paid_minor(held) > 0 && !held.pays_at_counter) {
                return Some(format!("{} is partly paid", held.id));
            }
        }
        let mut redemptions = self.truths.iter().filter_map(Truth::show).flat_map(|show| &show.redemptions);
        if let Some((id, _)) = redemptions.find(|(_, found)| found.due_at().is_some()) {
            return Some(format!("{id} has no outcome"));
        }
        if let Some(why) = self.gift_orders.unsettled() {
            return Some(why);
        }
        let mut pending =
            self.truths.iter().filter_map(|truth| truth.state.as_deref()).flat_map(Aggregate::pending);
        if let Some((_, job)) = pending.find(|(_, job)| *job != Job::ExpireHolds) {
            return Some(format!("{job:?} is pending"));
        }
        if let Some(id) = self.unsettled_basket() {
            return Some(format!("{id} is not finished, or its cashier has no answer"));
        }
        if let Some(id) = self.unsettled_dispute() {
            return Some(format!("the dispute of {id} is not settled"));
        }
        for (id, charge) in &self.provider.charges {
            let captured = charge.status == domain::work::ChargeStatus::Succeeded;
            let payment = self.acknowledged_payment(*id);
            if captured && payment.is_none_or(|payment| payment.status == PaymentStatus::Failed) {
                return Some(format!("{id} was captured, but its show has not recorded it"));
            }
        }
        (0..self.setup.shows).find_map(|show| self.behind(show))
    }

    /// A replica of the show that must recover, or does not know all acknowledged entries.
    fn behind(&self, show: u8) -> Option<String> {
        let record = self.registry.state.journal(self.names.journals[usize::from(show)])?;
        let acknowledged = self.truths[usize::from(show)].entries.len() as u64;
        self.names.regions_of(&record.replicas).into_iter().find_map(|region| {
            let replica = self.databases[usize::from(region)].content.replicas.get(&show);
            let (incarnation, committed) = replica.map_or((0, 0), |r| (r.head.incarnation, r.head.committed));
            let is_behind = incarnation != self.incarnation(region) || committed != acknowledged;
            is_behind.then(|| {
                format!("region {region} knows of {committed} of {acknowledged} entries of show {show}")
            })
        })
    }

    /// Ends the run: checks liveness, and runs the history checker.
    pub fn finish(&mut self) -> History {
        if self.broken.is_none() {
            let late: Vec<usize> =
                (0..self.served_at.len()).filter(|show| self.served_at[*show].is_none()).collect();
            if self.healed_at.is_none() {
                self.fail("liveness", "the events ended before everything healed");
            } else if !late.is_empty() {
                self.fail(
                    "liveness",
                    format!("shows {late:?} do not serve {HEALED_WITHIN} ms after healing"),
                );
            } else if let Some(why) = self.unsettled() {
                self.fail("liveness", format!("{HEALED_WITHIN} ms after healing, {why}"));
            }
        }
        for region in 0..self.databases.len() {
            if let Err(why) = self.databases[region].project() {
                self.fail("S6", why);
            }
        }
        self.check_stores();
        if self.setup.has_tills() {
            self.check_tills();
            self.gift_orders.count(&mut self.counts);
        }
        let history = self.recorded();
        self.count_offers(&history);
        if self.broken.is_none() {
            let verdict = history::check(&history);
            if let Some(wrong) = verdict.wrong.first() {
                let invariant = wrong.invariant;
                self.fail(invariant, format!("{verdict}"));
            }
        }
        history
    }

    /// The history, as an observer could have recorded it.
    fn recorded(&self) -> History {
        let mut history = History { operations: self.history.clone(), ..History::default() };
        for (region, database) in self.databases.iter().enumerate() {
            let region = self.names.regions[region].to_string();
            for (no, replica) in &database.content.replicas {
                let show = self.names.journals[usize::from(*no)];
                if replica.head.incarnation != self.incarnation_of(&region) {
                    continue;
                }
                let entries = replica.entries.iter().map(|entry| history::Entry {
                    seq: entry.seq,
                    ballot: history::Ballot {
                        epoch: entry.ballot.epoch,
                        attempt: entry.ballot.attempt,
                        session: entry.ballot.session,
                    },
                    hash: format!("{:016x}", entry.digest),
                    groups: entry.payload.groups().iter().map(|group| (**group).clone()).collect(),
                });
                let entries = entries.collect();
                let committed = replica.head.committed;
                history.journals.push(history::Journal { region: region.clone(), show, committed, entries });
            }
            for (no, model) in &database.content.models {
                history.models.push(recorded_model(&region, self.names.journals[usize::from(*no)], model));
            }
        }
        let charges = self.provider.charges.iter().map(|(id, charge)| history::Charge {
            id: *id,
            amount: charge.amount,
            captured: charge.status == domain::work::ChargeStatus::Succeeded,
        });
        let done = self.provider.refunds.iter().filter(|refund| refund.status == Refunded::Done);
        let refunds = done.map(|refund| history::ProviderRefund {
            id: refund.id,
            charge: refund.payment,
            amount: refund.amount,
        });
        history.books =
            Some(history::ProviderRecords { charges: charges.collect(), refunds: refunds.collect() });
        history
    }

    fn incarnation_of(&self, region: &str) -> u64 {
        self.registry.state.regions().find(|known| known.name.as_str() == region).map_or(0, |r| r.incarnation)
    }
}

fn recorded_model(region: &str, show: types::JournalId, model: &Model) -> history::Model {
    let (mut reservations, mut payments) = (BTreeMap::new(), BTreeMap::new());
    if let Some(state) = model.state.as_ref().and_then(|state| state.sales()) {
        for reservation in state.reservations.values() {
            let seats = reservation.seats.iter().map(|line| line.seat);
            reservations.insert(reservation.id, ModelReservation::new(reservation.status, seats));
        }
        for payment in state.payments.values() {
            payments.insert(payment.id, ModelPayment::new(payment.status, payment.refunded));
        }
    }
    history::Model { region: region.to_owned(), show, upto: model.upto, reservations, payments }
}
