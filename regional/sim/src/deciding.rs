//! Decides and commits the commands of shows that are led here: against the decided state, one batch after
//! the other. The answers follow when the batch is committed.

use std::rc::Rc;

use domain::{Aggregate, CommandRecord, CommandRequest, Decision, Event, JournalState};
use replication::Entry;

use crate::event::{Ms, ProcessPlace, ProcessRun, ShowAnswer};
use crate::kind::Payload;
use crate::leaders::{Answer, Batch, LEASE, LedShow, ReplyTo, States, Waiting};
use crate::process::wall;
use crate::world::World;

const UNDER_WAY: usize = 3;

impl World {
    /// The committed state of a journal that this process leads.
    pub fn committed_state(&self, at: ProcessPlace, journal: u8) -> Option<&JournalState> {
        let led =
            self.processes.get(&at)?.led_shows.get(&journal).filter(|led| led.leader.committed() > 0)?;
        Some(&led.states.as_ref()?.committed)
    }

    /// The events that a leader has committed for the command with this answer.
    pub fn events_of(&self, at: ProcessPlace, journal: u8, answer: &ShowAnswer) -> Vec<Event> {
        let &ShowAnswer::Done { seq, index, .. } = answer else { return Vec::new() };
        let entry = self.processes[&at].led_shows.get(&journal).and_then(|led| led.log.get(seq as usize - 1));
        entry.map_or_else(Vec::new, |entry| entry.payload.groups()[index as usize].events.clone())
    }

    pub fn expire(&mut self, run_id: ProcessRun, show: u8) {
        let (now, skew) = (self.now, self.processes[&run_id.at].skew);
        let Some(led_show) = self.processes[&run_id.at].led_shows.get(&show) else { return };
        let Some(states) = &led_show.states else { return };
        let waits = led_show.under_way.is_empty()
            && led_show.leader.committed() > 0
            && states.decided.next_deadline().is_some_and(|at| at <= wall(now, skew));
        if waits {
            self.decide_batch(run_id.at, show, Vec::new());
        }
    }

    /// Decides the waiting commands, unless enough batches are under way.
    pub fn decide_all(&mut self, at: ProcessPlace, show: u8) {
        let Some(led_show) = self.processes.get_mut(&at).and_then(|process| process.led_shows.get_mut(&show))
        else {
            return;
        };
        // The chosen log is committed with this leader's first entry. No command is answered before.
        let ready = led_show.states.is_some() && led_show.leader.committed() > 0;
        if ready && !led_show.mailbox.is_empty() && led_show.under_way.len() < UNDER_WAY {
            let waiting = std::mem::take(&mut led_show.mailbox);
            self.decide_batch(at, show, waiting);
        }
    }

    fn decide_batch(&mut self, at: ProcessPlace, show: u8, messages: Vec<(Rc<CommandRequest>, ReplyTo)>) {
        let skew = self.processes[&at].skew;
        let (clock, version) = (wall(self.now, skew), self.version(self.names.journals[usize::from(show)]));
        let Some(process) = self.processes.get_mut(&at) else { return };
        let run_id = process.run_id();
        let Some(led_show) = process.led_shows.get_mut(&show) else { return };
        let Some(states) = &mut led_show.states else { return };
        let now = clock.max(states.decided.last_at());
        let seq = led_show.log.len() as u64 + 1;
        let (mut groups, mut waiting) = (Vec::new(), Vec::new());
        let mut wrong = None;
        // Applies a record, if there is one, and the offers to the waiting list that follow.
        let mut into = |states: &mut States, mut group: Option<CommandRecord>, groups: &mut Vec<Rc<_>>| {
            while wrong.is_none()
                && let Some(next) = group.take().or_else(|| states.decided.next_offer(now))
            {
                wrong = Rc::make_mut(&mut states.decided).apply_record(seq, groups.len(), &next).err();
                groups.push(Rc::new(next));
            }
        };
        let lapsed = states.decided.due(now);
        lapsed.iter().for_each(|event| self.counts.happened(event));
        let due = CommandRecord { at: now, by: None, key: None, trace: None, from: None, events: lapsed };
        into(states, Some(due).filter(|due| !due.events.is_empty()), &mut groups);
        for (request, reply_to) in messages {
            let answer = match states.decided.decide_request(&request, now, version) {
                Decision::Do(events) => {
                    for event in &events {
                        self.counts.happened(event);
                    }
                    let group = CommandRecord {
                        at: now,
                        by: request.by,
                        key: request.key,
                        trace: None,
                        from: None,
                        events,
                    };
                    let index = groups.len();
                    into(states, Some(group), &mut groups);
                    Answer::Group { index, repeated: false }
                }
                Decision::Repeat { seq: at, index } if at == seq => {
                    Answer::Group { index: index as usize, repeated: true }
                }
                Decision::Repeat { seq, index } => Answer::Before { seq, index },
                Decision::Already => Answer::Already,
                Decision::Refuse(refusal) => {
                    self.counts.refusal(&refusal);
                    Answer::Refused(refusal)
                }
            };
            waiting.push(Waiting { reply_to, answer, since: self.now });
        }
        if let Some(why) = wrong {
            self.fail("S1", format!("show {show}: a decision does not apply: {why}"));
            return;
        }
        if groups.is_empty() {
            if let Some(last) = led_show.under_way.back_mut() {
                // These answers depend on entries that are not committed yet.
                last.waiting.extend(waiting);
            } else {
                self.answer_proven(run_id, show, 0, waiting);
            }
            return;
        }
        let payload = Payload::new(groups.clone());
        let ballot = led_show.leader.ballot();
        let before = led_show.log.last().map(Entry::mark).unwrap_or_default();
        let entry = before.next(ballot, payload.clone());
        let Ok((_, effects)) = led_show.leader.propose(payload) else { return };
        led_show.log.push(entry);
        led_show.under_way.push_back(Batch { seq, groups, waiting });
        self.carry_out(at, show, effects);
    }

    /// All entries up to `upto` are committed: applies them, and answers callers.
    pub fn committed(&mut self, run_id: ProcessRun, show: u8, upto: u64) {
        self.counts.add("lead: committed");
        self.acknowledge(run_id.at, show, upto);
        loop {
            let led_show = self.processes.get_mut(&run_id.at).and_then(|p| p.led_shows.get_mut(&show));
            let Some(led_show) = led_show else { return };
            if led_show.under_way.front().is_none_or(|batch| batch.seq > upto) {
                return;
            }
            let Some(batch) = led_show.under_way.pop_front() else { return };
            if let Some(states) = &mut led_show.states
                && Rc::make_mut(&mut states.committed).apply(batch.seq, &batch.groups).is_err()
            {
                self.fail("S1", format!("show {show}: a committed entry does not apply"));
                return;
            }

            self.answer_proven(run_id, show, batch.seq, batch.waiting);
        }
    }

    /// Answers callers whose results are committed. No entry confirms a negative answer, so it waits for the
    /// proof that no other process led when it was decided.
    fn answer_proven(&mut self, run_id: ProcessRun, show: u8, seq: u64, waiting: Vec<Waiting>) {
        let is_no = |waiting: &Waiting| matches!(waiting.answer, Answer::Already | Answer::Refused(_));
        let (no, yes): (Vec<_>, Vec<_>) = waiting.into_iter().partition(is_no);
        self.answer_all(run_id, show, seq, yes);
        if no.is_empty() {
            return;
        }
        let Some(led_show) = self.processes.get_mut(&run_id.at).and_then(|p| p.led_shows.get_mut(&show))
        else {
            return;
        };
        led_show.unproven.extend(no);
        self.prove(run_id.at, show);
        let now = self.now;
        let waits = |led_show: &LedShow| !led_show.unproven.is_empty();
        if self.processes[&run_id.at].led_shows.get(&show).is_some_and(waits) {
            self.counts.add("lead: refusal waits for proof");
            self.on_leader(run_id.at, show, |leader| {
                leader.clock(now);
                leader.resend_all()
            });
        }
    }

    /// Sends each negative answer once it is proven, or "unavailable" if the proof takes too long.
    pub fn prove(&mut self, at: ProcessPlace, show: u8) {
        let now = self.now;
        let Some(process) = self.processes.get_mut(&at).filter(|process| process.is_up) else { return };
        let run_id = process.run_id();
        let Some(led_show) =
            process.led_shows.get_mut(&show).filter(|led_show| !led_show.unproven.is_empty())
        else {
            return;
        };
        let LedShow { leader, unproven, .. } = led_show;
        let is_proven = |waiting: &mut Waiting| leader.holds_lease(now, now - waiting.since);
        let proven: Vec<Waiting> = unproven.extract_if(.., is_proven).collect();
        let old: Vec<Waiting> = unproven.extract_if(.., |waiting| now > waiting.since + LEASE).collect();
        if let Some(since) = proven.iter().map(|waiting| waiting.since).max() {
            self.counts.add("lead: a no was proven");
            self.check_known(run_id, show, since);
            self.answer_all(run_id, show, 0, proven);
        }
        for Waiting { reply_to, .. } in old {
            self.counts.add("lead: a no was not proven");
            self.answer(run_id, reply_to, ShowAnswer::Unavailable);
        }
    }

    /// Checks that a leader that refuses, or answers a read without a stamp, knows everything that was
    /// committed by `at`.
    pub fn check_known(&mut self, run_id: ProcessRun, show: u8, at: Ms) {
        let Some(led_show) = self.processes[&run_id.at].led_shows.get(&show) else { return };
        let (known, ballot) = (led_show.leader.committed(), led_show.leader.ballot());
        let missing = self.truths[usize::from(show)].missing_since(known);
        if let Some(missing) = missing.filter(|missing| *missing < at) {
            let why = format!(
                "show {show}: {ballot:?} answers with {known} as of {at}, but more was committed at {missing}"
            );
            self.fail("lease", why);
        }
    }

    fn answer_all(&mut self, run_id: ProcessRun, show: u8, at: u64, all: Vec<Waiting>) {
        let Some(led_show) = self.processes[&run_id.at].led_shows.get(&show) else { return };
        let epoch = led_show.leader.ballot().epoch;
        let response: Vec<(ReplyTo, ShowAnswer)> = all
            .into_iter()
            .map(|Waiting { reply_to, answer, .. }| {
                let response = match answer {
                    Answer::Group { index, repeated } => {
                        let index = u32::try_from(index).unwrap_or(u32::MAX);
                        ShowAnswer::Done { epoch, seq: at, index, repeated }
                    }
                    Answer::Before { seq, index } => {
                        let entry = usize::try_from(seq).ok().and_then(|seq| led_show.log.get(seq - 1));
                        match entry.and_then(|entry| entry.payload.groups().get(index as usize)) {
                            Some(_) => ShowAnswer::Done { epoch, seq, index, repeated: true },
                            None => ShowAnswer::Unknown,
                        }
                    }
                    Answer::Already => ShowAnswer::Already,
                    Answer::Refused(refusal) => ShowAnswer::Refused { refusal },
                };
                (reply_to, response)
            })
            .collect();
        for (reply_to, response) in response {
            if let (ReplyTo::Call { .. }, ShowAnswer::Done { repeated: false, .. }) = (reply_to, &response) {
                let events = self.events_of(run_id.at, show, &response);
                self.follow_request(run_id, show, &events);
            }
            self.answer(run_id, reply_to, response);
        }
    }
}
