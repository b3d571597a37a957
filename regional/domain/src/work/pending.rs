//! The open work of each kind of journal, with the time from which the reconciler does it.

use jiff::{SignedDuration, Timestamp};
use types::{BasketId, GiftCodeId, PaymentId, RedemptionId, RefundId, ReservationId};

use crate::gift_orders::Work;
use crate::{Day, Event, GiftBook, Method, Sales, Show};

/// Younger payments and refunds are still being processed by the request that started them.
const MONEY_IS_LATE: SignedDuration = SignedDuration::from_secs(10);
/// The leader of a journal ends expired holds itself within this time.
const HOLD_IS_LATE: SignedDuration = SignedDuration::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Job {
    /// It has no saga, because leading the journal is enough.
    ExpireHolds,
    Payment(PaymentId),
    Refund(RefundId),
    Voucher(RedemptionId),
    Basket(BasketId),
    /// Issues or blocks the card of an order.
    GiftCard(ReservationId),
    GiftMail(ReservationId),
    /// Refunds the order of a card whose sale is reversed.
    GiftReversal(GiftCodeId, ReservationId),
    CancelShow,
}

pub fn of_sales(sales: &Sales) -> impl Iterator<Item = (Timestamp, Job)> {
    let holds = sales.next_deadline().map(|at| (at + HOLD_IS_LATE, Job::ExpireHolds));
    let payments = sales.payments.values().filter(|payment| payment.is_open());
    let payments = payments.map(|open| (open.started_at.time() + MONEY_IS_LATE, Job::Payment(open.id)));
    let refunds = sales.refunds.values().filter(|refund| refund.is_open());
    let refunds = refunds.map(|open| (open.at.time() + MONEY_IS_LATE, Job::Refund(open.id)));
    payments.chain(refunds).chain(holds)
}

pub fn of_show(show: &Show) -> impl Iterator<Item = (Timestamp, Job)> {
    let vouchers = show.redemptions.iter().filter_map(|(id, used)| Some((used.due_at()?, Job::Voucher(*id))));
    let cancellation = show.is_being_canceled().then_some((show.head.last_at, Job::CancelShow));
    of_sales(&show.sales).chain(vouchers).chain(cancellation)
}

pub fn of_day(day: &Day) -> impl Iterator<Item = (Timestamp, Job)> {
    let baskets = day.baskets.unfinished().map(|basket| (basket.due_at(), Job::Basket(basket.id)));
    let gifts = day.gift_work().map(|(order, work)| match work {
        Work::Issue(_) | Work::Block(_) => (day.head.last_at, Job::GiftCard(order)),
        Work::Mail | Work::MailRefund => (day.head.last_at, Job::GiftMail(order)),
    });
    of_sales(&day.sales).chain(baskets).chain(gifts)
}

pub fn of_book(book: &GiftBook) -> impl Iterator<Item = (Timestamp, Job)> {
    book.to_repay.iter().map(|(card, order)| (book.head.last_at, Job::GiftReversal(*card, *order)))
}

/// The jobs that follow from a command without another request: payments with exchanged tickets, then refunds.
pub fn started_jobs(events: &[Event]) -> Vec<Job> {
    let exchanges = events.iter().filter_map(|event| match event {
        Event::PaymentStarted { payment, method: Method::Exchange, .. } => Some(Job::Payment(*payment)),
        _ => None,
    });
    exchanges.chain(events.iter().filter_map(Event::started_refund).map(Job::Refund)).collect()
}
