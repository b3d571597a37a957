//! A kind of journal that the product does not know takes and returns money, and survives a crash at every step. It uses
//! only the public interface of `domain`: its selling code, its list of pending work and its saga runner.
#![allow(clippy::unwrap_used, reason = "a test may fail by panicking")]

use std::ops::ControlFlow::{Break, Continue};

use domain::testing::start;
use domain::work::{
    Call, Charge, ChargeStatus, Env, Job, Prepared, RefundCall, Refunded, Reply, Runner, Step, Trigger,
    pending, started_jobs,
};
use domain::{
    Aggregate, CommandRecord, CommandRequest, Context, Decision, Event, Goods, Head, Heading, MenuItem,
    Method, NamedLines, NewRefund, OrderedItem, Refusal, ReservationStatus, Sales, SalesCommand, Sells,
    StartPayment, Terms, sales,
};
use jiff::Timestamp;
use types::version::NEWEST;
use types::{CinemaId, JournalId, Money, PaymentId, RefundId, ReservationId};
use uuid::Uuid;

const CLUB: JournalId = JournalId(Uuid::from_u128(7 << 120));
const FEE: i64 = 4_900;
/// More than any saga has.
const ALL_STEPS: usize = 10;

/// A film club, which sells memberships.
struct Club {
    head: Head,
    sales: Sales,
    admissions: usize,
}

enum ClubCommand {
    Join(ReservationId),
    Sales(SalesCommand),
}

impl Aggregate for Club {
    type Id = JournalId;
    type Command = ClubCommand;

    fn open(first: &Event, at: Timestamp) -> Option<Self> {
        let Event::TermsChanged { terms: Some(terms), .. } = first else { return None };
        let heading = Heading {
            journal: CLUB,
            home: "eu".parse().ok()?,
            cinema: CinemaId(Uuid::from_u128(1)),
            cinema_name: "Lichtburg".into(),
            address: "Main Street 1".into(),
            country: None,
            title: "Film club".into(),
            starts_at: at,
            time_zone: "Europe/Berlin".into(),
            currency: terms.items.first()?.price.currency,
            hold_secs: 600,
            is_canceled: false,
        };
        Some(Self { head: Head::new(at), sales: Sales::new(heading, None), admissions: 0 })
    }

    fn id(&self) -> JournalId {
        self.sales.id()
    }

    fn head(&self) -> &Head {
        &self.head
    }

    fn head_mut(&mut self) -> &mut Head {
        &mut self.head
    }

    fn decide(&self, command: &ClubCommand, cx: Context) -> Result<Vec<Event>, Refusal> {
        match command {
            ClubCommand::Join(id) => self.sales.order_items(
                *id,
                "CLUB",
                &[OrderedItem { code: "year".into(), quantity: 1 }],
                cx.now,
            ),
            ClubCommand::Sales(command) => sales::decide(self, command, cx),
        }
    }

    fn apply_events(&mut self, seq: u32, record: &CommandRecord) -> Result<(), String> {
        sales::apply(self, seq, record)
    }

    fn pending(&self) -> impl Iterator<Item = (Timestamp, Job)> {
        pending::of_sales(&self.sales)
    }
}

impl Sells for Club {
    fn sales(&self) -> &Sales {
        &self.sales
    }

    fn sales_mut(&mut self) -> &mut Sales {
        &mut self.sales
    }

    fn apply_event(&mut self, event: &Event, record: &CommandRecord) -> Result<(), String> {
        self.admissions += usize::from(matches!(event, Event::PaymentCompleted { .. }));
        self.sales.apply_event(event, record, Goods::Concessions).map(drop)
    }
}

/// What survives a crash: the stored entries, and the records of a provider that would execute a repeated call again.
struct Platform {
    entries: Vec<Vec<u8>>,
    charges: Vec<(PaymentId, i64)>,
    refunds: Vec<(RefundId, i64)>,
    now: Timestamp,
}

impl Platform {
    fn with_order() -> (Self, ReservationId) {
        let price = Money::new(FEE, "EUR".parse().unwrap());
        let year = MenuItem {
            code: "year".into(),
            label: "One year".into(),
            price,
            tax_ppm: 190_000,
            taxes: Vec::new(),
        };
        let terms = Terms { items: vec![year], ..Terms::default() }.stored();
        let mut platform =
            Self { entries: Vec::new(), charges: Vec::new(), refunds: Vec::new(), now: start() };
        platform.append(vec![Event::TermsChanged { terms, was: None }]);
        let order = ReservationId::new(CLUB, start(), 1);
        platform.execute(ClubCommand::Join(order));
        (platform, order)
    }

    fn append(&mut self, events: Vec<Event>) {
        self.entries.push(domain::encode(&[CommandRecord::new(self.now, events)]));
    }

    /// Folds the stored bytes.
    fn club(&self) -> Club {
        let folded = (1..).zip(&self.entries).try_fold(None, |club, (seq, bytes)| {
            Club::fold(club, seq, &domain::decode(domain::FORMAT, bytes)?)
        });
        folded.unwrap().unwrap()
    }

    fn execute(&mut self, command: ClubCommand) -> Vec<Event> {
        match self.club().decide_request(&CommandRequest::new(command), self.now, NEWEST) {
            Decision::Do(events) => {
                self.append(events.clone());
                events
            }
            other => panic!("{other:?}"),
        }
    }

    fn carry_out(&mut self, step: Step) -> Reply {
        match step {
            Step::Sales(command) => Reply::Committed(self.execute(ClubCommand::Sales(command))),
            Step::Prepare(id) => Reply::Prepared(Prepared { reference: id.to_string(), action_url: None }),
            Step::Charge { call, payment, amount } => {
                self.charges.extend((call == Call::Charge).then_some((payment.id, amount.amount)));
                let captured =
                    self.charges.iter().any(|(id, _)| *id == payment.id).then_some(ChargeStatus::Succeeded);
                let status = captured.or((call == Call::Cancel).then_some(ChargeStatus::Canceled));
                Reply::Charge(status.map(|status| Charge {
                    id: payment.id.to_string(),
                    status,
                    reason: None,
                    action_url: None,
                }))
            }
            Step::Refund { call, refund } => {
                self.refunds.extend((call == RefundCall::Send).then_some((refund.id, refund.amount.amount)));
                Reply::Refund(self.refunds.iter().any(|(id, _)| *id == refund.id).then_some(Refunded::Done))
            }
            other => panic!("{other:?} is no step of a payment or a refund"),
        }
    }

    /// Crashes after `steps` steps, before the runner has the last reply. Returns the number of steps made.
    fn run(&mut self, job: Job, trigger: Trigger, steps: usize) -> usize {
        let (mut runner, mut last) = (Runner::new(job, trigger), Reply::Done);
        for made in 0..steps {
            let club = self.club();
            let env =
                Env { journal: Some(&club.sales), now: self.now, version: NEWEST, chance: [2, 3], batch: 1 };
            match runner.next(Ok(last), &env) {
                Continue(step) => last = self.carry_out(step),
                Break(result) => return result.map(|_| made).unwrap(),
            }
        }
        steps
    }

    fn pay(&mut self, reservation: ReservationId, steps: usize) -> usize {
        let (id, token) = (PaymentId::new(CLUB, self.now, self.entries.len() as u32), Some("card".into()));
        let start = StartPayment { id, reservation, method: Method::Card, token, limit: None, chance: 1 };
        self.execute(ClubCommand::Sales(SalesCommand::StartPayment(start)));
        self.run(Job::Payment(id), Trigger::Started, steps)
    }

    /// A new leader resumes the pending work when it is due, and crashes after `steps` steps. Another one finishes it.
    fn recover(&mut self, steps: usize) {
        for (epoch, steps) in [(2, steps), (3, ALL_STEPS)] {
            self.append(vec![Event::Led { epoch, session: epoch, attempt: 1 }]);
            let club = self.club();
            for (due_at, job) in club.pending().filter(|(_, job)| *job != Job::ExpireHolds) {
                self.now = self.now.max(due_at);
                self.run(job, Trigger::Resumed, steps);
            }
        }
    }

    /// Nothing is pending, and the provider, the movements and the receipts all have these amounts.
    fn assert_settled(&self, order: ReservationId, status: ReservationStatus, amounts: &[i64]) {
        let club = self.club();
        let order = &club.sales.reservations[&order];
        assert_eq!((order.status, club.admissions, club.pending().next()), (status, 1, None));
        let at_provider =
            self.charges.iter().map(|charge| charge.1).chain(self.refunds.iter().map(|refund| -refund.1));
        assert_eq!(Vec::from_iter(at_provider), amounts);
        assert_eq!(Vec::from_iter(club.sales.movements(0).map(|moved| moved.amount.amount)), amounts);
        assert_eq!(
            Vec::from_iter(club.sales.receipts_of(order).iter().map(|receipt| receipt.breakdown.total())),
            amounts
        );
    }
}

/// The steps that the request makes before it crashes, and those that the first new leader makes.
fn crashes() -> impl Iterator<Item = (usize, usize)> {
    (0..=5).flat_map(|first| (0..=3).map(move |second| (first, second)))
}

#[test]
fn a_new_kind_of_journal_charges_once_after_a_crash_at_any_step() {
    for (first, second) in crashes() {
        println!("crashes after {first} and {second} steps");
        let (mut platform, order) = Platform::with_order();
        // Prepare, journal the reference, charge, journal the outcome.
        assert_eq!(platform.pay(order, first), first.min(4));
        platform.recover(second);
        if first < 3 {
            // The reconciler cancels a payment that was never charged, so the customer can pay again.
            assert_eq!((platform.charges.len(), platform.club().admissions), (0, 0));
            platform.pay(order, ALL_STEPS);
        }
        platform.assert_settled(order, ReservationStatus::Paid, &[FEE]);
    }
}

#[test]
fn a_new_kind_of_journal_refunds_once_after_a_crash_at_any_step() {
    for (first, second) in crashes() {
        println!("crashes after {first} and {second} steps");
        let (mut platform, order) = Platform::with_order();
        platform.pay(order, ALL_STEPS);
        let (id, payment) = (RefundId::new(CLUB, start(), 1), platform.charges[0].0);
        let refund = NewRefund {
            id,
            payment,
            amount: None,
            reason: "moved away".into(),
            lines: NamedLines::default(),
        };
        let events = platform.execute(ClubCommand::Sales(SalesCommand::Refund(refund)));
        assert_eq!(platform.run(started_jobs(&events)[0], Trigger::Started, first), first.min(2));
        platform.recover(second);
        platform.assert_settled(order, ReservationStatus::Refunded, &[FEE, -FEE]);
    }
}
