//! What a reservation costs under the terms of its journal: seats, fees, food and drink, and tax.
//!
//! Invariant: a reservation keeps the terms that were in force when it was made.

use std::sync::Arc;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::UserId;

use super::bill::{Bill, Subject};
use super::tax;
use crate::journal::snapshot::packed;
use crate::sales::orders::Categories;
use crate::{
    Breakdown, CategoryTerms, FeeBasis, Goods, Line, Origin, Reservation, Sales, SalesChannel, SeatLine,
    Terms,
};

/// Food or drink of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OrderedItem {
    /// The code of an item in the show's terms.
    #[schema(min_length = 1, max_length = 32, example = "popcorn")]
    pub code: String,
    #[schema(minimum = 1, maximum = 50, example = 1)]
    pub quantity: u32,
}

/// The part of a reservation that exists only under terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    pub terms: Arc<Terms>,
    pub channel: SalesChannel,
    pub items: Vec<OrderedItem>,
    pub handed_out_at: Option<Timestamp>,
    pub(crate) goods: Goods,
    /// The number of canceled tickets whose non-refundable fees the cinema keeps.
    kept_ticket_fees: i64,
    keeps_order_fees: bool,
    /// By how much the added tax differs from that of the sum of the lines, because they were rounded together with other
    /// lines: those that were canceled since, or those of the order that an exchange took them from.
    tax_rounding: i64,
    /// The `tax_rounding` with which an exchange began the order. A few cents, so it fits beside the flags.
    first_tax_rounding: i32,
}

impl SalesChannel {
    /// The guests of a partner have the partner's origin; those at the counter have none.
    pub fn of(customer: Option<UserId>, origin: Option<Origin>) -> Self {
        match (customer, origin) {
            (Some(_), _) => Self::Online,
            (None, None) => Self::Counter,
            (None, Some(_)) => Self::Partner,
        }
    }
}

impl Order {
    pub(crate) fn new(goods: Goods, terms: Arc<Terms>, channel: SalesChannel) -> Self {
        Self {
            terms,
            channel,
            items: Vec::new(),
            handed_out_at: None,
            goods,
            kept_ticket_fees: 0,
            keeps_order_fees: false,
            tax_rounding: 0,
            first_tax_rounding: 0,
        }
    }

    /// The same terms and channel with these items, and without the effects of later events.
    pub(crate) fn as_placed(&self, items: &[OrderedItem]) -> Self {
        Self { items: items.to_vec(), ..Self::new(self.goods, self.terms.clone(), self.channel) }
    }

    /// Like [`Self::as_placed`], but with the rounded tax that an exchange brought along.
    pub(crate) fn as_sold(&self, items: &[OrderedItem]) -> Self {
        let mut order = self.as_placed(items);
        order.take_over_rounding(self.first_tax_rounding.into());
        order
    }

    pub(crate) fn take_over_rounding(&mut self, tax_rounding: i64) {
        self.tax_rounding = tax_rounding;
        self.first_tax_rounding = i32::try_from(tax_rounding).unwrap_or_default();
    }

    /// Makes `price` the total of the order with these seats.
    pub(super) fn round_to(&mut self, price: i64, seats: &[Line]) {
        self.tax_rounding = 0;
        if self.terms.prices_exclude_tax && !seats.is_empty() {
            self.tax_rounding = price.saturating_sub(total(Some(self), seats));
        }
    }

    /// Records the cancellation of `canceled` among the order's `seats`. A canceled show keeps no fees at all.
    pub(crate) fn cancel(&mut self, seats: &[Line], canceled: &[u32], keeps_fees: bool, is_called_off: bool) {
        if is_called_off {
            (self.kept_ticket_fees, self.keeps_order_fees) = (0, false);
        } else if keeps_fees {
            let gone = with_fees(seats.iter().filter(|line| canceled.contains(&line.seat)));
            self.kept_ticket_fees += gone;
            self.keeps_order_fees |= gone > 0 && gone == with_fees(seats.iter());
        }
    }
}

impl From<&Line> for Subject {
    fn from(line: &Line) -> Self {
        Self::Ticket { category: line.category, price: line.amount, discount: line.discount }
    }
}

pub(super) fn has_fees(line: &Line) -> bool {
    line.amount > 0
}

/// The number of tickets that have fees.
fn with_fees<'a>(seats: impl Iterator<Item = &'a Line>) -> i64 {
    seats.map(|line| i64::from(has_fees(line))).sum()
}

/// What an order charges for while it has these seats. Without seats, kept fees and items that were handed out remain.
pub(crate) fn bill<'a>(order: Option<&'a Order>, seats: &[Line]) -> Bill<'a> {
    let mut bill = Bill::new(order.map(|order| &*order.terms));
    for line in seats {
        bill.charge(line.into(), 1, line.amount);
    }
    let Some(order) = order else { return bill };
    if !seats.is_empty() || order.goods != Goods::Tickets || order.handed_out_at.is_some() {
        for ordered in &order.items {
            if let Some(at) = order.terms.items.iter().position(|item| item.code == ordered.code) {
                bill.charge(Subject::Item(at), ordered.quantity.into(), order.terms.items[at].price.amount);
            }
        }
    }
    let tickets = with_fees(seats.iter());
    for (at, fee) in
        order.terms.fees.iter().enumerate().filter(|(_, fee)| fee.channels.contains(&order.channel))
    {
        let quantity = match (fee.per, fee.refundable) {
            (FeeBasis::Ticket, true) => tickets,
            (FeeBasis::Ticket, false) => tickets + order.kept_ticket_fees,
            (FeeBasis::Order, true) => i64::from(tickets > 0),
            (FeeBasis::Order, false) => i64::from(tickets > 0 || order.keeps_order_fees),
        };
        bill.charge(Subject::Fee(at), quantity, fee.amount.amount);
    }
    if !seats.is_empty() {
        bill.tax_rounding = order.tax_rounding;
    }
    bill
}

/// The total of [`bill`]. Without terms it needs no allocation.
pub(crate) fn total(order: Option<&Order>, seats: &[Line]) -> i64 {
    match order {
        Some(_) => bill(order, seats).total(),
        None => tax::sum(seats.iter().map(|line| line.amount)),
    }
}

impl Reservation {
    pub fn terms(&self) -> Option<&Terms> {
        self.order.as_deref().map(|order| &*order.terms)
    }

    /// The price of the order with fees, items and tax, in minor units. After its end, the price of all that it had.
    pub fn total_minor(&self) -> i64 {
        self.priced(total)
    }

    /// The total that the order would have with these seats instead of its own.
    pub fn total_with(&self, seats: &[Line]) -> i64 {
        total(self.order.as_deref(), seats)
    }

    fn priced<T>(&self, price: impl FnOnce(Option<&Order>, &[Line]) -> T) -> T {
        if self.seats.is_empty() {
            // `given_up` includes the seats whose fees were kept, which must not count twice.
            let order = self.order.as_deref().map(|order| order.as_sold(&order.items));
            price(order.as_ref(), &self.given_up)
        } else {
            price(self.order.as_deref(), &self.seats)
        }
    }
}

impl Sales {
    /// The terms of new reservations.
    pub fn terms(&self) -> Option<&Terms> {
        self.terms.as_deref()
    }

    /// The lines of [`Reservation::total_minor`].
    pub fn breakdown(&self, reservation: &Reservation) -> Breakdown {
        reservation.priced(|order, seats| Breakdown::of_order(order, seats, &self.categories))
    }

    /// The order that a new reservation gets.
    pub(crate) fn new_order(&self, goods: Goods, channel: SalesChannel) -> Option<Box<Order>> {
        self.terms.clone().map(|terms| Box::new(Order::new(goods, terms, channel)))
    }

    /// The total of a new reservation of these seats.
    pub fn total_of(&self, channel: SalesChannel, seats: &[SeatLine]) -> i64 {
        let lines = Categories::default().lines(seats).unwrap_or_default();
        total(self.new_order(Goods::Tickets, channel).as_deref(), &lines)
    }

    /// The conditions under which a seat of the reservation was sold.
    pub fn category_terms<'a>(&self, reservation: &'a Reservation, seat: u32) -> Option<&'a CategoryTerms> {
        reservation.terms()?.category(self.category(reservation.category_of(seat)?))
    }
}

packed!(struct Order {
    terms, channel, items, handed_out_at, goods, kept_ticket_fees, keeps_order_fees, tax_rounding,
    first_tax_rounding,
});
packed!(struct OrderedItem { code, quantity });
