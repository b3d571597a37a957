//! Gift cards that customers buy online, while banks dispute their payments and staff reverse their sales. The
//! [`Observer`] reads the events of the day and the book in the order of their commits, and uses no rule of the product.

use std::collections::BTreeMap;

use domain::baskets::BasketEvent;
use domain::gift_book::{BookCommand, BookEvent, CodeDigest, OrderedCard, Worth};
use domain::gift_orders::{Card, GiftCommand, GiftEvent, NewOrder};
use domain::work::{Fault, GiftStep, Job, Reply, Step, Trigger};
use domain::{
    Command, Contact, DisputeStatus, Event, GivenBack, Method, ReservationStatus, SalesCommand, StartPayment,
};
use types::{GiftCodeId, PaymentId, ReservationId, UserId};

use crate::counts::Counts;
use crate::event::ProcessRun;
use crate::process::wall;
use crate::tills::{BOOK, DAY};
use crate::world::World;

pub const STEPS: &[&str] = &["issue gift", "block gift", "note gift", "refund gift", "gift repaid"];

const EXPECTED: &[&str] = &[
    "gift order: paid",
    "gift order: declined",
    "gift order: paid after a decline",
    "gift order: paid too late",
    "gift order: spent",
    "gift order: dispute won",
    "gift order: charged back",
    "gift order: reversed and refunded",
    "gift order: reversed and charged back",
    "saga: GiftCard is killed",
    "saga: GiftMail is killed",
    "saga: GiftReversal is killed",
];

const TOKENS: [(u64, &str); 6] =
    [(7, "ok"), (2, "late"), (1, "abandoned"), (3, "declined"), (2, "fickle"), (5, "disputed")];

pub fn step_name(step: &Step) -> Option<&'static str> {
    Some(match step {
        Step::Gift(_, GiftStep::Book(OrderedCard::Issue { .. })) => "issue gift",
        Step::Book(_, BookCommand::Block { .. }) => "block gift",
        Step::Gift(_, GiftStep::Day(GiftCommand::Reach { .. })) => "note gift",
        Step::Gift(_, GiftStep::Day(GiftCommand::Refund { .. })) => "refund gift",
        Step::Gift(_, GiftStep::Book(OrderedCard::Repaid(_))) => "gift repaid",
        _ => return None,
    })
}

impl Counts {
    pub fn missing_in_gift_orders(&self) -> Vec<String> {
        self.missing_with_steps(STEPS, EXPECTED)
    }
}

/// What has happened to an order and its card.
#[derive(Debug, Default)]
struct Order {
    value: i64,
    paid_by: Option<PaymentId>,
    dispute: Option<DisputeStatus>,
    was_declined: bool,
    has_unclaimed_payment: bool,
    is_issued: bool,
    is_mailed: bool,
    is_spent: bool,
    is_blocked: bool,
    is_reversed: bool,
    is_refunded: bool,
}

impl Order {
    /// Returns whether the event is allowed now.
    fn allows(&mut self, event: &Event) -> bool {
        match *event {
            Event::PaymentStarted { amount, method, .. } => {
                return amount == self.value && matches!(method, Method::Card | Method::Online);
            }
            Event::PaymentCompleted { payment, .. } => return self.paid_by.replace(payment).is_none(),
            Event::PaymentFailed { declined, .. } => self.was_declined |= declined,
            Event::PaymentUnclaimed { .. } => self.has_unclaimed_payment = true,
            Event::PaymentDisputed { payment, dispute } if self.paid_by == Some(payment) => {
                self.dispute = Some(dispute.status)
            }
            Event::RefundStarted { payment, amount, .. }
            | Event::MoneyReturned(GivenBack { payment, amount, .. })
                if self.paid_by == Some(payment) =>
            {
                // Staff can repeat a refund that has failed, also in parts. The ledger checks the sum.
                let is_whole = std::mem::replace(&mut self.is_refunded, true) || amount == self.value;
                return is_whole
                    && self.is_reversed
                    && matches!(self.dispute, None | Some(DisputeStatus::Won));
            }
            Event::Book(ref event) => match **event {
                BookEvent::Issued(issue) => {
                    let has_value =
                        matches!(issue.worth, Worth::GiftCard { amount, .. } if amount == self.value);
                    return !std::mem::replace(&mut self.is_issued, true)
                        && has_value
                        && self.paid_by.is_some();
                }
                BookEvent::Taken { .. } => self.is_spent = true,
                BookEvent::Blocked { .. } => self.is_blocked = true,
                BookEvent::SaleReversed { .. } => self.is_reversed = true,
                _ => {}
            },
            _ => {}
        }
        true
    }

    fn is_charged_back(&self) -> bool {
        self.dispute == Some(DisputeStatus::Lost)
    }

    /// What must still happen.
    fn lacks(&self) -> Option<&'static str> {
        let is_usable = self.is_issued && !self.is_blocked && !self.is_reversed;
        let needs = [
            (self.paid_by.is_some() && !self.is_issued, "is paid, and has no card"),
            (self.is_charged_back() && is_usable, "is charged back, and its card is usable"),
            (
                self.is_reversed && !self.is_refunded && !self.is_charged_back(),
                "is reversed, and not refunded",
            ),
            ((is_usable || self.is_refunded) && !self.is_mailed, "has no mail"),
        ];
        needs.into_iter().find_map(|(is_so, what)| is_so.then_some(what))
    }
}

#[derive(Default)]
pub struct Observer {
    orders: BTreeMap<ReservationId, Order>,
    cards: BTreeMap<GiftCodeId, ReservationId>,
    payments: BTreeMap<PaymentId, ReservationId>,
}

impl Observer {
    pub fn observe(&mut self, event: &Event) -> Result<(), String> {
        let Some(order) = self.order_of(event).and_then(|id| self.orders.get_mut(&id)) else { return Ok(()) };
        if order.allows(event) {
            Ok(())
        } else {
            Err(format!("{event:?} contradicts the gift order {order:?}"))
        }
    }

    /// Finds the order that an event is about, and remembers new ids.
    fn order_of(&mut self, event: &Event) -> Option<ReservationId> {
        match event {
            Event::Basket(event) => {
                let BasketEvent::Gift(event) = &**event else { return None };
                let GiftEvent::Ordered { order, card, .. } = **event else { return None };
                self.orders.insert(order, Order { value: card.amount.amount, ..Order::default() });
                Some(*self.cards.entry(card.id).or_insert(order))
            }
            Event::PaymentStarted { payment, reservation, .. } => {
                Some(*self.payments.entry(*payment).or_insert(*reservation))
            }
            Event::Book(event) => match **event {
                BookEvent::Issued(issue) => self.cards.get(&issue.id).copied(),
                BookEvent::Taken { card: id, .. }
                | BookEvent::Blocked { id }
                | BookEvent::SaleReversed { id, .. } => self.cards.get(&id).copied(),
                _ => None,
            },
            _ => self.payments.get(&event.facts().payment?.id).copied(),
        }
    }

    pub fn unsettled(&self) -> Option<String> {
        self.orders.iter().find_map(|(id, order)| Some(format!("the gift order {id} {}", order.lacks()?)))
    }

    pub fn count(&self, counts: &mut Counts) {
        for order in self.orders.values() {
            let outcomes = [
                (order.is_issued, "gift order: paid"),
                (order.was_declined && !order.is_issued, "gift order: declined"),
                (order.was_declined && order.is_issued, "gift order: paid after a decline"),
                (order.has_unclaimed_payment, "gift order: paid too late"),
                (order.is_spent, "gift order: spent"),
                (order.dispute == Some(DisputeStatus::Won), "gift order: dispute won"),
                (order.is_charged_back() && !order.is_reversed, "gift order: charged back"),
                (order.is_charged_back() && order.is_reversed, "gift order: reversed and charged back"),
                (order.is_refunded, "gift order: reversed and refunded"),
            ];
            outcomes.into_iter().filter(|(is_so, _)| *is_so).for_each(|(_, what)| counts.add(what));
        }
    }
}

impl World {
    /// A customer orders a card or pays for it, or staff take it back.
    pub fn choose_gift_request(&mut self, customer: UserId) -> Option<(u8, &'static str, Command)> {
        let state = self.truths[usize::from(DAY)].state.clone()?;
        let (day, now) = (state.as_day()?, wall(self.now, 0));
        let sales = &day.sales;
        let orders: Vec<_> = sales.of_customer(Some(customer)).collect();
        if self.chance.chance(200) {
            let id = day.gift_order(self.chance.one(&orders)?)?.card.id;
            return Some((BOOK, "reverse a gift order", BookCommand::Reverse { id }.into()));
        }
        let unpaid = orders.iter().find(|order| order.status == ReservationStatus::Reserved);
        if let Some(order) = unpaid.filter(|_| self.chance.chance(800)) {
            let start = StartPayment {
                id: PaymentId::new(sales.id(), now, self.chance32()),
                reservation: order.id,
                method: self.chance.weighed(&[(12, Method::Card), (7, Method::Online), (1, Method::Cash)])?,
                token: self.chance.weighed(&TOKENS).map(Into::into),
                limit: None,
                chance: self.chance32(),
            };
            return Some((DAY, "pay a gift order", SalesCommand::StartPayment(start).into()));
        }
        let card = Card {
            id: GiftCodeId::new(sales.heading.cinema.book(), now, self.chance32()),
            digest: CodeDigest(u128::from(self.id()).to_be_bytes()),
            amount: sales.money(500 + i64::from(self.chance32() % 5_000)),
        };
        let (id, sealed) =
            (ReservationId::new(sales.id(), now, self.chance32()), Contact::new([0; 6], b"sealed"));
        let order =
            NewOrder { id, reference: "G".into(), customer, origin: None, card, seller: None, sealed };
        Some((DAY, "order a gift card", GiftCommand::Order(Box::new(order)).into()))
    }

    /// After a payment, some buyers ask for their card before the reconciler has issued it.
    pub fn fetch_gift_card(&mut self, process: ProcessRun, journal: u8, payment: PaymentId) {
        let Observer { payments, orders, .. } = &self.gift_orders;
        if let Some(&order) = payments.get(&payment)
            && orders.contains_key(&order)
            && self.chance.chance(500)
        {
            self.start_job(process, journal, Job::GiftCard(order), Trigger::Started);
        }
    }

    /// `global` takes the mail, has no address for it, or does not respond.
    pub fn mail_gift(&mut self, process: ProcessRun, step: u64, id: ReservationId) {
        let Some(order) = self.gift_orders.orders.get_mut(&id).filter(|order| order.is_issued) else {
            return self.fail("S5", format!("{id} is mailed before its card exists"));
        };
        let responds = self.healed_at.is_some() || self.chance.chance(800);
        order.is_mailed |= responds;
        let result =
            if responds { Ok(Reply::Granted(self.chance.chance(900))) } else { Err(Fault::Unreachable) };
        let at = self.soon(10, 1_000);
        self.end_step(at, process, step, result);
    }
}
