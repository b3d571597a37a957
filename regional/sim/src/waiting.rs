//! Sold-out shows with waiting lists. The ledger checks their journals: no seat is offered twice, and nobody is skipped.

use domain::waiting::{Application, WaitingCommand, WaitingEvent, Wish};
use domain::{Command, Created, Event, ShowCommand};
use types::UserId;

use crate::client::Client;
use crate::counts::Counts;
use crate::setup::epoch;
use crate::world::World;

const EXPECTED: &[&str] = &[
    "waiting: Joined",
    "waiting: Reduced",
    "waiting: Left",
    "waiting: Paused",
    "event: AccountsLinked",
    "offer: after Canceled",
    "offer: after Lapsed",
    "offer: after Unblocked",
    "offer: after a lapsed offer",
    "offer: after a refused offer",
    "offer: in a later epoch than its entry",
    "offer: extended by a new leader",
    "offer: paid",
];

impl Counts {
    pub fn missing_in_waiting_lists(&self) -> Vec<String> {
        EXPECTED.iter().filter(|what| self.of(what) == 0).map(|what| (*what).to_owned()).collect()
    }
}

/// A hall that sells out at once, and a start so near that offers lapse and the list closes during a run.
pub fn make_scarce(facts: &mut Created) {
    facts.rows.truncate(2);
    facts.starts_at = epoch() + jiff::SignedDuration::from_secs(32);
    facts.rules.hold_secs = facts.rules.hold_secs.min(5);
}

impl World {
    pub fn choose_waiting(&mut self, customer: UserId) -> Command {
        ShowCommand::Waiting(match self.chance.below(26) {
            0 => WaitingCommand::Pause(self.chance.chance(200)),
            1 => WaitingCommand::Leave(customer),
            // Always the same seat, because one chosen at random is rarely blocked.
            2..=4 => return ShowCommand::Block { seats: vec!["B4".into()], reason: "press".into() }.into(),
            5..=6 => return ShowCommand::Unblock { seats: vec!["B4".into()] }.into(),
            7 if self.chance.chance(200) => {
                return ShowCommand::LinkAccounts { account: customer, others: vec![Client::new(0).user] }
                    .into();
            }
            _ => {
                let seats = u8::try_from(self.chance.between(1, 3)).unwrap_or(1);
                let (wish, chance) = (Wish { seats, wheelchair: self.chance.chance(100) }, self.chance32());
                WaitingCommand::Join(Application {
                    customer,
                    wish,
                    origin: None,
                    reference: "W".into(),
                    chance,
                })
            }
        })
        .into()
    }

    /// Counts the circumstances of committed offers.
    pub fn count_offers(&mut self, history: &history::History) {
        for show in self.truths.iter().filter_map(crate::truth::Truth::show) {
            let Some(journal) = history.journals.iter().find(|journal| journal.show == show.sales.id())
            else {
                continue;
            };
            let is_offer = |id| show.waiting.offered(id).is_some();
            let mut joined_in = std::collections::BTreeMap::new();
            for entry in journal.entries.iter().filter(|entry| entry.seq <= journal.committed) {
                let mut cause = "offer: after something else";
                for event in entry.groups.iter().flat_map(|group| &group.events) {
                    match event {
                        Event::Lapsed { reservation } if is_offer(*reservation) => {
                            cause = "offer: after a lapsed offer"
                        }
                        Event::Canceled(gone) if is_offer(gone.reservation) => {
                            cause = "offer: after a refused offer"
                        }
                        Event::Lapsed { .. } => cause = "offer: after Lapsed",
                        Event::Canceled(_) => cause = "offer: after Canceled",
                        Event::Unblocked { .. } => cause = "offer: after Unblocked",
                        Event::Extended { reservation, .. } if is_offer(*reservation) => {
                            self.counts.add("offer: extended by a new leader");
                        }
                        Event::Waiting(event) => match &**event {
                            WaitingEvent::Joined(new) => {
                                joined_in.insert(new.customer, entry.ballot.epoch);
                            }
                            WaitingEvent::Offered { customer, reservation } => {
                                self.counts.add(cause);
                                if joined_in.get(customer) != Some(&entry.ballot.epoch) {
                                    self.counts.add("offer: in a later epoch than its entry");
                                }
                                if show
                                    .sales
                                    .reservations
                                    .get(reservation)
                                    .is_some_and(|offer| offer.has_tickets())
                                {
                                    self.counts.add("offer: paid");
                                }
                            }
                            _ => {}
                        },
                        _ => {}
                    }
                }
            }
        }
    }
}
