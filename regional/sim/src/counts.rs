//! Counts how often each kind of event happened. The short form asserts that every possible kind did,
//! because a case that is never reached is never tested.

use std::collections::BTreeMap;
use std::fmt::{Debug, Write};

use domain::{Event as Happened, Refusal};
use replication::{Answer, Request, Unable, Why};

use crate::kind::Sim;

#[derive(Clone, Debug, Default)]
pub struct Counts {
    fixed: BTreeMap<&'static str, u64>,
    named: BTreeMap<String, u64>,
}

/// The name of an enum variant, without its fields.
pub fn first_word(of: &impl Debug) -> String {
    /// Stops the formatting after the name, because a whole event takes long.
    struct Word(String);

    impl Write for Word {
        fn write_str(&mut self, text: &str) -> std::fmt::Result {
            let word = text.split(|c: char| !c.is_ascii_alphanumeric()).next().unwrap_or_default();
            self.0.push_str(word);
            if word.len() == text.len() { Ok(()) } else { Err(std::fmt::Error) }
        }
    }

    let mut word = Word(String::new());
    let _ = write!(word, "{of:?}");
    word.0
}

impl Counts {
    pub fn add(&mut self, what: &'static str) {
        *self.fixed.entry(what).or_default() += 1;
    }

    pub(crate) fn add_named(&mut self, what: String) {
        *self.named.entry(what).or_default() += 1;
    }

    pub fn refusal(&mut self, refusal: &Refusal) {
        self.add_named(format!("refusal: {}", first_word(refusal)));
    }

    pub fn happened(&mut self, event: &Happened) {
        self.add_named(format!("event: {}", first_word(event)));
        match event {
            Happened::Book(event) => self.add_named(format!("book: {}", first_word(event))),
            Happened::Waiting(event) => self.add_named(format!("waiting: {}", first_word(event))),
            Happened::Voucher(event) => self.add_named(format!("voucher: {}", first_word(event))),
            Happened::RefundStarted { keeps_seats: true, .. } => self.add("refund: names its lines"),
            _ => {}
        }
    }

    /// The registry's refusals are sentences. Regions and epochs are removed from them.
    pub fn refused(&mut self, reason: &str) {
        let words = reason.split_whitespace().filter(|word| {
            !word.contains('`') && !word.contains('_') && !word.chars().any(|c| c.is_ascii_digit())
        });
        self.add_named(format!("registry refuses: {}", words.collect::<Vec<_>>().join(" ")));
    }

    pub fn request(&mut self, request: &Request<Sim>) {
        self.add(match request {
            Request::Prepare { .. } => "request: Prepare",
            Request::Append(append) if append.entries.is_empty() => "request: Append of nothing",
            Request::Append(_) => "request: Append",
            Request::Extend(_) => "request: Extend",
            Request::Fetch { .. } => "request: Fetch",
            Request::Report { .. } => "request: Report",
        });
    }

    pub fn answer(&mut self, answer: &Answer<Sim>) {
        self.add(match answer {
            Answer::Promise { .. } => "reply: Promise",
            Answer::Appended { .. } => "reply: Appended",
            Answer::Mismatch { .. } => "reply: Mismatch",
            Answer::Refused { .. } => "reply: Refused",
            Answer::Entries { .. } => "reply: Entries",
            Answer::Reported { .. } => "reply: Reported",
            Answer::Unable(Unable::NotReplica) => "reply: Unable, NotReplica",
            Answer::Unable(Unable::Recovering) => "reply: Unable, Recovering",
            Answer::Unable(Unable::Unknown) => "reply: Unable, Unknown",
            Answer::Unable(Unable::Malformed | Unable::Contradiction) => "answer: contradictory",
        });
    }

    pub fn stopped(&mut self, why: &Why) {
        self.add(match why {
            Why::Refused { .. } => "stop: Refused",
            Why::OwnStore => "stop: OwnStore",
            Why::LogMoved => "stop: LogMoved",
            Why::Registry => "stop: Registry",
            Why::Contradiction => "stop: what cannot be",
        });
    }

    pub fn take_in(&mut self, other: &Self) {
        for (what, count) in &other.fixed {
            *self.fixed.entry(what).or_default() += count;
        }
        for (what, count) in &other.named {
            *self.named.entry(what.clone()).or_default() += count;
        }
    }

    pub fn of(&self, what: &str) -> u64 {
        self.fixed.get(what).or_else(|| self.named.get(what)).copied().unwrap_or(0)
    }

    /// The expected events that never happened.
    pub fn missing(&self) -> Vec<&'static str> {
        EXPECTED.iter().filter(|what| self.of(what) == 0).copied().collect()
    }

    /// The counts as a table.
    pub fn lines(&self) -> Vec<String> {
        let fixed = self.fixed.iter().map(|(what, count)| ((*what).to_owned(), *count));
        let mut all: Vec<(String, u64)> =
            fixed.chain(self.named.iter().map(|(what, count)| (what.clone(), *count))).collect();
        all.sort();
        all.into_iter().map(|(what, count)| format!("{count:>10} {what}")).collect()
    }
}

/// Every transition, refusal and fault that the short form must reach.
pub const EXPECTED: &[&str] = &[
    "request: Prepare",
    "request: Append",
    "request: Append of nothing",
    "request: Extend",
    "request: Fetch",
    "request: Report",
    "reply: Promise",
    "reply: Appended",
    "reply: Mismatch",
    "reply: Refused",
    "reply: Entries",
    "reply: Reported",
    "reply: Unable, NotReplica",
    "reply: Unable, Recovering",
    "stop: Refused",
    "stop: OwnStore",
    "stop: Registry",
    "lead: try",
    "lead: chosen",
    "lead: began",
    "lead: committed",
    "lead: refusal waits for proof",
    "lead: a no was proven",
    "lead: a no was not proven",
    "lead: gave up",
    "recovery: began",
    "recovery: restored",
    "recovery: whole again",
    "process: start",
    "process: session ended",
    "store: unknown, done",
    "store: unknown, not done",
    "store: unknown, done late",
    "store: connection lost",
    "store: went back in time",
    "store: loss noticed",
    "network: lost",
    "network: doubled",
    "network: late",
    "network: cut",
    "network: no process",
    "fault: one way",
    "fault: partition",
    "fault: registry out of reach",
    "fault: region cut off",
    "fault: process killed",
    "fault: process paused",
    "fault: store killed",
    "fault: store restored",
    "fault: store slow",
    "fault: region lost",
    "fault: registry away",
    "fault: registry elects",
    "fault: move",
    "fault: drain",
    "fault: replicas",
    "fault: storm",
    "fault: provider away",
    "registry: session",
    "registry: show",
    "registry: region down",
    "registry: region up",
    "registry: drain",
    "registry: undrain",
    "registry: move",
    "registry: relocate",
    "registry: replicas",
    "registry: settled",
    "registry: store lost",
    "registry: refused",
    "registry: away",
    "gateway: not the owner",
    "gateway: waits",
    "gateway: unknown",
    "gateway: unavailable",
    "gateway: unreachable",
    "gateway: broken",
    "gateway: again",
    "gateway: deadline",
    "client: done",
    "client: done before",
    "client: already so",
    "client: refused",
    "client: not done",
    "client: unknown",
    "client: read",
    "client: read, stamped",
    "client: answer lost",
    "client: twice at once",
    "client: again under its key",
    "provider: charge",
    "provider: busy",
    "provider: refused",
    "provider: find",
    "provider: cancel",
    "provider: refund",
    "provider: find refund",
    "provider: webhook",
    "provider: call lost",
    "provider: call late",
    "provider: answer lost",
    "provider: late charge defeated",
    "saga: journaled",
    "saga: stuck",
    "saga: reconciled",
    "saga: overdue",
    "saga: refund unknown",
    "saga: refund pending",
    "saga: given back by hand",
    "saga: left to the reconciler",
    "saga: nothing to do",
    "event: Reserved",
    "event: Lapsed",
    "event: Extended",
    "event: SeatsChanged",
    "event: PaymentStarted",
    "event: PaymentPrepared",
    "saga: not prepared",
    "event: PaymentPending",
    "event: PaymentCompleted",
    "event: PaymentFailed",
    "event: PaymentUnclaimed",
    "event: Retaken",
    "event: Canceled",
    "event: RefundStarted",
    "event: RefundCompleted",
    "event: RefundFailed",
    "event: RefundedManually",
    "event: Credited",
    "event: ItemsCanceled",
    "event: CashOwed",
    "event: HandoutReversed",
    "refund: names its lines",
    "event: Blocked",
    "event: Unblocked",
    "event: OnSaleChanged",
    "event: FactsCorrected",
    "event: DetailsChanged",
    "event: FilmChanged",
    "event: PricesChanged",
    "event: SeatLimitChanged",
    "event: SeatsMoved",
    "event: ConfirmationRequested",
    "event: ShowCanceled",
    "event: CheckedIn",
    "event: Stored",
    "store of records: done",
    "store of records: done before",
    "store of records: conflict",
    "refusal: SeatsUnavailable",
    "refusal: UnknownSeats",
    "refusal: UnknownCategory",
    "refusal: NoSeats",
    "refusal: NotEnoughSeats",
    "refusal: SingleSeatGap",
    "refusal: CompanionAlone",
    "refusal: DuplicateSeat",
    "refusal: SeatLimit",
    "refusal: AddressLimit",
    "refusal: HoldLimit",
    "refusal: NotOnSale",
    "refusal: UnknownReservation",
    "refusal: UnknownPayment",
    "refusal: UnknownTicket",
    "refusal: ReservationExpired",
    "refusal: WrongState",
    "refusal: PaymentUnderWay",
    "refusal: RefundWindowClosed",
    "refusal: RefundTooLarge",
    "refusal: AlreadyAdmitted",
    "refusal: TicketCanceled",
    "refusal: TicketRefunded",
    "refusal: NonceReused",
    "refusal: KeyReused",
    "refusal: OwnOrder",
    "refusal: NoToken",
    "refusal: UpgradeNotFinished",
];
