//! Test support for this crate and those that depend on it: the facts of a show, and a [`Stage`] that decides
//! commands and applies their events immediately.
#![allow(clippy::unwrap_used, clippy::missing_panics_doc, reason = "a test may fail by panicking")]

use jiff::{SignedDuration, Timestamp};
use types::{
    CinemaId, HallId, JournalId, MovieId, PaymentId, RefundId, RegionName, ReservationId, ShowId, UserId,
};

use crate::gift_book::BookEvent;
use crate::legacy::day_facts;
use crate::{
    Aggregate, Cancel, ChangeSeats, Command, CommandRecord, CommandRequest, Contact, Context, Created, Day,
    Decision, Event, GiftBook, JournalState, Method, OrderedItem, Origin, Outcome, PlanRow, PlanSeat,
    PriceLine, RefundTier, Refusal, Reservation, Reserve, Rules, SalesCommand, SeatSelection, SeatStatus,
    SeatType, Sells, Show, ShowCommand, StartPayment, Terms,
};

/// A journal of format 1 that contains every kind of event, one entry per line.
pub const FORMAT_1: &str = include_str!("tests/format_1.jsonl");

/// A kind of journal that a [`Stage`] can hold.
pub trait Staged: Aggregate + std::fmt::Debug {
    /// Decides a command for any kind of journal.
    fn decide_any(&self, command: &Command, cx: Context) -> Result<Vec<Event>, Refusal>;

    fn to_journal(&self) -> JournalState;

    fn from_journal(state: JournalState) -> Option<Self>;

    fn offer(&self, _now: Timestamp) -> Option<CommandRecord> {
        None
    }

    fn snapshot(&self) -> Vec<u8> {
        self.to_journal().to_snapshot()
    }

    fn restored(snapshot: &[u8]) -> Option<Self> {
        Self::from_journal(JournalState::from_snapshot(snapshot)?)
    }
}

impl Staged for Show {
    fn decide_any(&self, command: &Command, cx: Context) -> Result<Vec<Event>, Refusal> {
        self.dispatch(command, cx)
    }

    fn to_journal(&self) -> JournalState {
        self.clone().into()
    }

    fn from_journal(state: JournalState) -> Option<Self> {
        state.into_show()
    }

    fn offer(&self, now: Timestamp) -> Option<CommandRecord> {
        crate::waiting::next_offer(self, now)
    }
}

impl Staged for Day {
    fn decide_any(&self, command: &Command, cx: Context) -> Result<Vec<Event>, Refusal> {
        self.dispatch(command, cx)
    }

    fn to_journal(&self) -> JournalState {
        self.clone().into()
    }

    fn from_journal(state: JournalState) -> Option<Self> {
        state.as_day().cloned()
    }
}

impl Staged for GiftBook {
    fn decide_any(&self, command: &Command, cx: Context) -> Result<Vec<Event>, Refusal> {
        self.dispatch(command, cx)
    }

    fn to_journal(&self) -> JournalState {
        JournalState::Book(Box::new(self.clone()))
    }

    fn from_journal(state: JournalState) -> Option<Self> {
        state.as_book().cloned()
    }
}

impl Staged for JournalState {
    fn decide_any(&self, command: &Command, cx: Context) -> Result<Vec<Event>, Refusal> {
        self.decide(command, cx)
    }

    fn to_journal(&self) -> JournalState {
        self.clone()
    }

    fn from_journal(state: JournalState) -> Option<Self> {
        Some(state)
    }

    fn offer(&self, now: Timestamp) -> Option<CommandRecord> {
        self.next_offer(now)
    }
}

/// [`decide_at`] the newest platform version.
pub fn decide(state: &impl Staged, request: &CommandRequest, now: Timestamp) -> Decision {
    decide_at(state, request, now, types::version::NEWEST)
}

pub fn decide_at(state: &impl Staged, request: &CommandRequest, now: Timestamp, version: u32) -> Decision {
    state.head().decide(request, now, version, |command, cx| state.decide_any(command, cx))
}

/// A journal with its state and its clock.
pub struct Stage<A = Show> {
    pub state: A,
    pub now: Timestamp,
    /// The platform version in force.
    pub version: u32,
    pub journal: Vec<Vec<CommandRecord>>,
    next: u32,
}

/// A test's request for a reservation.
pub struct Wanted {
    pub selection: SeatSelection,
    pub customer: Option<UserId>,
    pub contact: Option<Contact>,
    pub origin: Option<Origin>,
    pub staff: Option<UserId>,
}

impl Wanted {
    pub fn new(selection: SeatSelection) -> Self {
        Self { selection, customer: None, contact: None, origin: None, staff: None }
    }

    pub fn seats(names: &[&str]) -> Self {
        Self::new(SeatSelection::Seats(names.iter().map(|s| ((*s).to_owned(), None)).collect()))
    }

    pub fn best(count: usize) -> Self {
        Self::new(SeatSelection::Best { count, kind: None, category: None })
    }
}

pub fn start() -> Timestamp {
    "2027-03-01T12:00:00Z".parse().unwrap()
}

/// A show in a hall of two rows with four seats each. A1 is an accessible seat, and A2 its companion seat.
pub fn facts() -> Created {
    let home: RegionName = "eu".parse().unwrap();
    let row = |name: &str, kinds: [SeatType; 4]| {
        PlanRow::new(name, (1..).zip(kinds).map(|(number, kind)| PlanSeat::new(number, kind)).collect())
    };
    let price =
        |seat_type, category: &str, amount| PriceLine { seat_type, category: category.into(), amount };
    use SeatType::{Accessible, Companion, Premium, Standard};
    let starts_at = start() + SignedDuration::from_hours(24);
    Created {
        hall: HallId::new(&home),
        cinema_name: "Lichtburg".into(),
        address: "Main Street 1".into(),
        hall_name: "1".into(),
        layout_version: 1,
        movie: MovieId::new(),
        title: "The Wizard of Oz".into(),
        runtime_min: 103,
        time_zone: "Europe/Berlin".into(),
        on_sale_at: Some(start()),
        rows: vec![row("A", [Accessible, Companion, Standard, Standard]), row("B", [Premium; 4])],
        prices: vec![
            price(Standard, "adult", 1000),
            price(Standard, "child", 700),
            price(Accessible, "adult", 1000),
            price(Companion, "adult", 0),
            price(Premium, "adult", 1500),
        ],
        rules: Rules {
            max_seats_per_customer: Some(6),
            refund_tiers: vec![
                RefundTier { until_secs_before_start: 7_200, percent: 100, fee_per_ticket: None },
                RefundTier { until_secs_before_start: 1_200, percent: 50, fee_per_ticket: None },
            ],
            ..Rules::default()
        },
        ..Created::blank(
            ShowId::new(&home),
            home.clone(),
            CinemaId::new(&home),
            "EUR".parse().unwrap(),
            starts_at,
        )
    }
}

/// The show of [`facts`] with other rules.
pub fn facts_with(change: impl FnOnce(&mut Rules)) -> Created {
    let mut facts = facts();
    change(&mut facts.rules);
    facts
}

/// Terms for the show of [`facts`]. Tickets and popcorn include 7% tax, fees and cola 19%.
pub fn terms() -> Terms {
    let euro = |cents: i64| serde_json::json!({"amount": cents, "currency": "EUR"});
    let terms = serde_json::json!({
        "seller": {"name": "Lichtburg GmbH", "address": "Side Street 2", "tax_id": "DE123456789"},
        "ticket_tax_ppm": 70_000,
        "categories": [{"code": "child", "label": "Child", "proof": "Proof of age", "max_per_order": 1}],
        "fees": [
            {"code": "booking", "label": "Booking fee", "amount": euro(50), "per": "ticket",
             "channels": ["online"], "refundable": false, "tax_ppm": 190_000},
            {"code": "service", "label": "Service fee", "amount": euro(90), "per": "order",
             "channels": ["online", "partner"], "refundable": true, "tax_ppm": 190_000},
        ],
        "items": [
            {"code": "popcorn", "label": "Popcorn", "price": euro(550), "tax_ppm": 70_000},
            {"code": "cola", "label": "Cola", "price": euro(390), "tax_ppm": 190_000},
        ],
    });
    serde_json::from_value(terms).unwrap()
}

impl Default for Stage {
    fn default() -> Self {
        Self::new()
    }
}

impl Stage {
    pub fn new() -> Self {
        Self::of(facts())
    }

    pub fn of(facts: Created) -> Self {
        Self::opened(Event::Created(Box::new(facts)))
    }

    pub fn seat(&self, name: &str) -> SeatStatus {
        self.state.seats[self.state.plan.seat(name).unwrap() as usize].status()
    }

    /// The first ticket of a reservation.
    pub fn ticket(&self, id: ReservationId) -> types::TicketId {
        self.state.sales.reservations.get(&id).unwrap().tickets().next().unwrap().id
    }
}

impl Stage<Day> {
    /// The business day of [`start`] in the cinema of a show, with the show's terms.
    pub fn day(show: &Created) -> Self {
        let id = show.cinema.day(jiff::civil::date(2027, 3, 1));
        let facts = day_facts(id, show.home.clone(), show.cinema, show.currency, start());
        Self::opened(Event::Created(Box::new(Created { terms: show.terms.clone(), ..facts })))
    }
}

impl Stage<GiftBook> {
    /// The empty gift book of a show's cinema.
    pub fn book(show: &Created) -> Self {
        let opened =
            BookEvent::Opened { cinema: show.cinema, home: show.home.clone(), currency: show.currency };
        Self::opened(Event::Book(Box::new(opened)))
    }
}

impl<A: Staged> Stage<A> {
    pub fn opened(first: Event) -> Self {
        let led = Event::Led { epoch: 1, session: 1, attempt: 1 };
        let entry = Vec::from([led, first].map(|event| CommandRecord::new(start(), vec![event])));
        let state = A::fold(None, 1, &entry).unwrap().unwrap();
        Self { state, now: start(), version: types::version::NEWEST, journal: vec![entry], next: 0 }
    }

    pub fn id(&self) -> JournalId {
        self.state.id().into()
    }

    pub fn journal_state(&self) -> JournalState {
        self.state.to_journal()
    }

    pub fn untyped(self) -> Stage<JournalState> {
        let Self { state, now, version, journal, next } = self;
        Stage { state: state.to_journal(), now, version, journal, next }
    }

    /// Decides a command, and appends nothing.
    pub fn decide(&self, request: &CommandRequest) -> Decision {
        decide_at(&self.state, request, self.now, self.version)
    }

    pub fn chance(&mut self) -> u32 {
        self.next += 1_000;
        self.next
    }

    /// Decides a command, and appends its events and the offers that follow from them as one entry.
    pub fn submit(&mut self, request: CommandRequest) -> Decision {
        let decision = self.decide(&request);
        if let Decision::Do(events) = &decision {
            let (by, key, trace) = (request.by, request.key, request.trace);
            self.append(CommandRecord { at: self.now, by, key, trace, from: None, events: events.clone() });
            let entry = self.journal.last_mut().unwrap();
            while let Some(offer) = self.state.offer(self.now) {
                self.state.apply_record(self.state.head().seq, entry.len(), &offer).unwrap();
                entry.push(offer);
            }
        }
        decision
    }

    pub fn append(&mut self, group: CommandRecord) {
        let seq = self.state.head().seq + 1;
        self.state.apply(seq, std::slice::from_ref(&group)).unwrap();
        self.journal.push(vec![group]);
    }

    /// Continues with the state from a snapshot.
    pub fn restore_from_snapshot(&mut self) {
        self.state = A::restored(&self.state.snapshot()).unwrap();
    }

    /// Whether the state and its snapshot are those of the whole journal.
    pub fn equals_replay(&self) -> bool {
        let fold = |state, (seq, groups): (u64, &Vec<CommandRecord>)| A::fold(state, seq, groups).unwrap();
        let replayed = (1..).zip(&self.journal).fold(None, fold).unwrap();
        format!("{replayed:?}") == format!("{:?}", self.state) && replayed.snapshot() == self.state.snapshot()
    }

    pub fn execute(&mut self, command: impl Into<Command>) -> Decision {
        self.submit(CommandRequest::new(command.into()))
    }

    /// Advances the clock while no process leads the show, then appends the entry of a new leader.
    pub fn pass_unled(&mut self, secs: i64) {
        self.now += SignedDuration::from_secs(secs);
        let led = Event::Led { epoch: 2, session: 2, attempt: 1 };
        self.append(CommandRecord::new(self.now, vec![led]));
        self.execute(SalesCommand::ExpireDue);
    }

    pub fn pass(&mut self, secs: i64) {
        self.now += SignedDuration::from_secs(secs);
        self.execute(SalesCommand::ExpireDue);
    }

    pub fn reserve(&mut self, customer: UserId, seats: &[&str]) -> Result<ReservationId, Refusal> {
        let seats = seats.iter().map(|s| ((*s).to_owned(), None)).collect();
        self.reserve_with(Wanted { customer: Some(customer), ..Wanted::new(SeatSelection::Seats(seats)) })
    }

    pub fn reserve_with(&mut self, wanted: Wanted) -> Result<ReservationId, Refusal> {
        let id = ReservationId::new(self.id(), self.now, self.chance());
        let Wanted { selection, customer, contact, origin, staff } = wanted;
        let reference = "REF".to_owned();
        let by_staff = staff.is_some();
        let command = ShowCommand::Reserve(Reserve {
            id,
            reference,
            customer,
            contact,
            details: None,
            selection,
            origin,
            by_staff,
            items: Vec::new(),
            or_for_guest: None,
        })
        .into();
        refused(self.submit(CommandRequest { command, by: staff, key: None, trace: None, from: None }))
            .map(|()| id)
    }

    pub fn change(&mut self, reservation: ReservationId, seats: &[&str]) -> Result<(), Refusal> {
        let seats = seats.iter().map(|s| ((*s).to_owned(), None)).collect();
        let change = ChangeSeats { reservation, seats, by_staff: false };
        refused(self.execute(ShowCommand::ChangeSeats(change)))
    }

    pub fn order_items(&mut self, reservation: ReservationId, items: &[(&str, u32)]) -> Result<(), Refusal> {
        let items =
            items.iter().map(|&(code, quantity)| OrderedItem { code: code.into(), quantity }).collect();
        refused(self.execute(ShowCommand::ChangeItems { reservation, items }))
    }

    pub fn start_payment(
        &mut self,
        reservation: ReservationId,
        method: Method,
    ) -> Result<PaymentId, Refusal> {
        let id = PaymentId::new(self.id(), self.now, self.chance());
        let (token, chance) = (Some("tok".to_owned()), self.chance());
        let command = StartPayment { id, reservation, method, token, limit: None, chance };
        refused(self.execute(SalesCommand::StartPayment(command))).map(|()| id)
    }

    pub fn settle(&mut self, payment: PaymentId, outcome: Outcome) -> Decision {
        let refund = self.refund_id();
        let chance = self.chance();
        self.execute(SalesCommand::SettlePayment { payment, outcome, chance, refund })
    }

    pub fn refund_id(&mut self) -> RefundId {
        RefundId::new(self.id(), self.now, self.chance())
    }

    pub fn cancel(
        &mut self,
        reservation: ReservationId,
        seats: Option<&[&str]>,
        by_staff: bool,
    ) -> Result<(), Refusal> {
        let refund = self.refund_id();
        let seats = seats.map(|names| names.iter().map(|n| (*n).to_owned()).collect());
        refused(self.execute(ShowCommand::Cancel(Cancel { reservation, seats, by_staff, refund })))
    }

    pub fn buy(&mut self, customer: UserId, seats: &[&str]) -> (ReservationId, PaymentId) {
        let reservation = self.reserve(customer, seats).unwrap();
        let payment = self.start_payment(reservation, Method::Card).unwrap();
        self.settle(payment, Outcome::Completed);
        (reservation, payment)
    }
}

impl<A: Sells> Stage<A> {
    pub fn reservation(&self, id: ReservationId) -> &Reservation {
        &self.state.sales().reservations[&id]
    }
}

pub(crate) fn refused(decision: Decision) -> Result<(), Refusal> {
    match decision {
        Decision::Refuse(refusal) => Err(refusal),
        _ => Ok(()),
    }
}
