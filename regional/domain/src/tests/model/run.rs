//! Runs commands on the core and on the model, and compares both after each.

use std::collections::BTreeSet;

use super::super::*;
use super::accounts::{Accounts, receipts_cancel_out};
use super::closing::{ROUNDS, by_manager};
use super::pictures::{of_model, of_show};
use super::slow::Slow;
use crate::versions::MONEY;

/// After this many commands, a story continues with a state that was restored from a snapshot.
pub const SNAPSHOT_EVERY: usize = 16;

/// How many commands had an effect, were refused and changed nothing, and the names of what they reached.
#[derive(Default)]
pub struct Tally {
    pub counts: [u64; 3],
    pub reached: BTreeSet<String>,
}

impl Tally {
    pub fn count(&mut self, decision: &Decision) {
        let kind = |value: &dyn std::fmt::Debug| {
            format!("{value:?}").split(|c: char| !c.is_alphabetic()).next().unwrap().to_owned()
        };
        let (column, names) = match decision {
            Decision::Do(events) => {
                let name = |event: &Event| match event {
                    Event::Book(event) => kind(event),
                    Event::Voucher(event) => kind(event),
                    Event::Waiting(event) => kind(event),
                    Event::RefundStarted { keeps_seats: true, .. } => "RefundStarted that keeps seats".into(),
                    Event::RefundedManually { cash: Some(_), .. } => "RefundedManually in cash".into(),
                    event => kind(event),
                };
                (0, events.iter().map(name).collect())
            }
            Decision::Refuse(Refusal::WrongState(why)) => (1, vec![why.detail().to_owned()]),
            Decision::Refuse(refusal) => (1, vec![kind(refusal)]),
            Decision::Already | Decision::Repeat { .. } => (2, Vec::new()),
        };
        self.counts[column] += 1;
        self.reached.extend(names);
    }
}

pub struct Run<'a> {
    pub stage: Stage,
    slow: Slow,
    accounts: Accounts,
    /// Each with its time and its platform version.
    pub requests: Vec<(CommandRequest, Timestamp, u32)>,
    tally: &'a mut Tally,
}

impl<'a> Run<'a> {
    pub fn new(created: &Created, version: u32, tally: &'a mut Tally) -> Self {
        let (mut stage, slow) = (Stage::of(created.clone()), Slow::new(created));
        stage.version = version;
        Self { stage, slow, accounts: Accounts::default(), requests: Vec::new(), tally }
    }

    pub fn submit(&mut self, request: CommandRequest) -> Result<(), String> {
        if self.requests.len() % SNAPSHOT_EVERY == SNAPSHOT_EVERY - 1 {
            self.stage.restore_from_snapshot();
        }
        let now = self.stage.now;
        self.slow.version = self.stage.version;
        let reasons = self.slow.reasons(&request, now);
        let decision = self.stage.submit(request.clone());
        self.tally.count(&decision);
        let mut judged = self.slow.judge(&request, &decision, &reasons, now);
        // Nothing else changes either state.
        if let Decision::Do(_) = decision {
            let offers = &self.stage.journal.last().unwrap()[1..];
            self.tally.reached.extend(offers.first().map(|_| "an offer".into()));
            judged = judged.and_then(|()| self.slow.offers(offers, now));
            judged = judged.and_then(|()| self.compare()).map_err(|why| format!("{decision:?}: {why}"));
        }
        judged.map_err(|why| format!("{:?} by {:?}: {why}", request.command, request.by))?;
        self.requests.push((request, now, self.stage.version));
        Ok(())
    }

    fn compare(&mut self) -> Result<(), String> {
        let (live, model) = (of_show(&self.stage.state), of_model(&self.slow));
        if live != model {
            return Err(differences(&format!("{live:#?}"), &format!("{model:#?}")));
        }
        let changed = self.accounts.read(&self.stage.state, self.stage.now)?;
        let (live, model) = (&self.accounts.takings, self.slow.takings());
        if *live != model {
            return Err(format!("the money is {live:?} instead of {model:?}"));
        }
        // An order that wrongly got no receipt is found with its next one, or at the end.
        changed.into_iter().try_for_each(|id| self.compare_lines(id))
    }

    fn compare_lines(&self, id: ReservationId) -> Result<(), String> {
        let live = self.accounts.orders.get(&id).cloned().unwrap_or_default();
        match self.slow.rows(id) {
            Some((model, slack)) if !live.is_near(&model, slack) => {
                Err(format!("the lines of {id} add up to\n{live:?}\ninstead of\n{model:?}"))
            }
            _ => Ok(()),
        }
    }

    /// Cancels the show on the next day and returns all money. Then nothing may remain in any report.
    pub fn close(&mut self) -> Result<(), String> {
        self.slow.bookings.keys().try_for_each(|id| self.compare_lines(*id))?;
        self.accounts.past_is_unchanged(&self.stage.state)?;
        self.stage.version = types::version::NEWEST;
        self.stage.now += SignedDuration::from_hours(24);
        for round in ROUNDS {
            round(&mut self.stage).into_iter().try_for_each(|command| self.submit(by_manager(command)))?;
        }
        let show = &self.stage.state;
        for (&id, rows) in &self.accounts.orders {
            // Credit notes of version 2 keep their amounts, and only a later one can correct their lines.
            if self.slow.rows(id).is_some() || rows.gross() != 0 {
                self.accounts.has_no_rows(id)?;
            }
            if self.requests.iter().all(|(.., version)| *version >= MONEY) {
                receipts_cancel_out(show, id)?;
            }
        }
        if !self.stage.equals_replay() {
            return Err("the state from snapshots differs from the replayed one".into());
        }
        self.accounts.has_no_money(show)?;
        self.accounts.past_is_unchanged(show)
    }
}

/// The lines around the first difference of two texts.
fn differences(live: &str, model: &str) -> String {
    let first = live.lines().zip(model.lines()).take_while(|(one, other)| one == other).count();
    let around =
        |text: &str| text.lines().skip(first.saturating_sub(20)).take(26).collect::<Vec<_>>().join("\n");
    format!("the state has\n{}\ninstead of\n{}", around(live), around(model))
}
