//! What a reservation costs under the terms of its show: seats, fees, food and drink, and tax.
//!
//! Invariant: a reservation keeps the terms that were in force when it was made.

use std::sync::Arc;

use common::{ReservationId, UserId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::breakdown::{Bill, Breakdown, Subject};
use crate::decide::{is_same, on_sale, unpaid};
use crate::terms::{CategoryTerms, FeeBasis, SalesChannel, Terms};
use crate::{
    CommandRecord, Event, Line, Origin, Refusal, Reservation, ReservationStatus, SeatLine, Show, ShowStatus,
    tax,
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
    /// The number of canceled tickets whose non-refundable fees the cinema keeps.
    kept_ticket_fees: i64,
    keeps_order_fees: bool,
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
    pub(super) fn new(terms: Arc<Terms>, channel: SalesChannel) -> Self {
        Self {
            terms,
            channel,
            items: Vec::new(),
            handed_out_at: None,
            kept_ticket_fees: 0,
            keeps_order_fees: false,
        }
    }

    /// The same terms and channel with these items, and without the effects of later events.
    pub(super) fn as_placed(&self, items: &[OrderedItem]) -> Self {
        Self { items: items.to_vec(), ..Self::new(self.terms.clone(), self.channel) }
    }

    /// Records the cancellation of `canceled` among the order's `seats`. A canceled show keeps no fees at all.
    pub(super) fn cancel(&mut self, seats: &[Line], canceled: &[u32], keeps_fees: bool, show: ShowStatus) {
        if show == ShowStatus::Canceled {
            (self.kept_ticket_fees, self.keeps_order_fees) = (0, false);
        } else if keeps_fees {
            let gone = with_fees(seats.iter().filter(|line| canceled.contains(&line.seat)));
            self.kept_ticket_fees += gone;
            self.keeps_order_fees |= gone > 0 && gone == with_fees(seats.iter());
        }
    }
}

/// The number of tickets that have fees.
fn with_fees<'a>(seats: impl Iterator<Item = &'a Line>) -> i64 {
    seats.map(|line| i64::from(line.amount > 0)).sum()
}

/// What an order charges for while it has these seats. Without seats, kept fees and items that were handed out remain.
pub(super) fn bill<'a>(order: Option<&'a Order>, seats: &[Line]) -> Bill<'a> {
    let mut bill = Bill::new(order.map(|order| &*order.terms));
    for &Line { category, amount, discount, .. } in seats {
        bill.charge(Subject::Ticket { category, price: amount, discount }, bill.ticket_tax_ppm(), 1, amount);
    }
    let Some(order) = order else { return bill };
    if !seats.is_empty() || order.handed_out_at.is_some() {
        for ordered in &order.items {
            if let Some(item) = order.terms.item(&ordered.code) {
                bill.charge(Subject::Item(item), item.tax_ppm, ordered.quantity.into(), item.price.amount);
            }
        }
    }
    let tickets = with_fees(seats.iter());
    for fee in order.terms.fees.iter().filter(|fee| fee.channels.contains(&order.channel)) {
        let quantity = match (fee.per, fee.refundable) {
            (FeeBasis::Ticket, true) => tickets,
            (FeeBasis::Ticket, false) => tickets + order.kept_ticket_fees,
            (FeeBasis::Order, true) => i64::from(tickets > 0),
            (FeeBasis::Order, false) => i64::from(tickets > 0 || order.keeps_order_fees),
        };
        bill.charge(Subject::Fee(fee), fee.tax_ppm, quantity, fee.amount.amount);
    }
    bill
}

/// The total of [`bill`]. Without terms it needs no allocation.
pub(super) fn total(order: Option<&Order>, seats: &[Line]) -> i64 {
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
            let order = self.order.as_deref().map(|order| order.as_placed(&order.items));
            price(order.as_ref(), &self.given_up)
        } else {
            price(self.order.as_deref(), &self.seats)
        }
    }
}

impl Show {
    /// The terms of new reservations.
    pub fn terms(&self) -> Option<&Terms> {
        self.terms.as_deref()
    }

    /// The lines of [`Reservation::total_minor`].
    pub fn breakdown(&self, reservation: &Reservation) -> Breakdown {
        reservation.priced(|order, seats| bill(order, seats).since(&Bill::default(), self))
    }

    /// The order that a new reservation gets.
    pub(super) fn new_order(&self, channel: SalesChannel) -> Option<Box<Order>> {
        self.terms.clone().map(|terms| Box::new(Order::new(terms, channel)))
    }

    /// The total of a new reservation of these seats.
    pub fn total_of(&self, channel: SalesChannel, seats: &[SeatLine]) -> i64 {
        total(self.new_order(channel).as_deref(), &priced_lines(seats))
    }

    /// The conditions under which a seat of the reservation was sold.
    pub fn category_terms<'a>(&self, reservation: &'a Reservation, seat: u32) -> Option<&'a CategoryTerms> {
        reservation.terms()?.category(self.category(reservation.category_of(seat)?))
    }

    /// The order of a reservation as `group` created it.
    pub fn first_order(&self, id: ReservationId, group: &CommandRecord) -> Option<Box<Order>> {
        let order = self.reservations.get(&id)?.value().order.as_deref()?;
        let items = group.events.iter().find_map(|event| match event {
            Event::ItemsChanged { items, .. } => Some(items.as_slice()),
            _ => None,
        });
        Some(Box::new(order.as_placed(items.unwrap_or_default())))
    }

    pub(super) fn order_mut(&mut self, id: ReservationId) -> Result<&mut Order, String> {
        let order = self.reservations.get_mut(&id).and_then(|reservation| reservation.order.as_deref_mut());
        order.ok_or_else(|| format!("there is no reservation {id} with terms"))
    }
}

/// Lines for calculating a total, which does not depend on their categories.
fn priced_lines(seats: &[SeatLine]) -> Vec<Line> {
    let category = crate::Category(0);
    seats
        .iter()
        .map(|line| Line { seat: line.seat, category, amount: line.amount, discount: line.discount })
        .collect()
}

/// Refuses more tickets of a category than one order may have.
pub(super) fn within_category_limits(terms: Option<&Terms>, seats: &[SeatLine]) -> Result<(), Refusal> {
    for category in terms.into_iter().flat_map(|terms| &terms.categories) {
        let count = seats.iter().filter(|line| line.category == category.code).count();
        if let Some(limit) = category.max_per_order.filter(|limit| count > *limit as usize) {
            return Err(Refusal::CategoryLimit { category: category.code.clone(), limit });
        }
    }
    Ok(())
}

/// The event that replaces the items `had` of a reservation, unless they are the `wanted` ones.
pub(super) fn order_items(
    terms: Option<&Terms>,
    reservation: ReservationId,
    had: &[OrderedItem],
    wanted: &[OrderedItem],
) -> Result<Option<Event>, Refusal> {
    if let Some(unknown) = wanted.iter().find(|item| terms.and_then(|terms| terms.item(&item.code)).is_none())
    {
        return Err(Refusal::UnknownItem(unknown.code.clone()));
    }
    Ok((had != wanted).then(|| Event::ItemsChanged { reservation, items: wanted.to_vec() }))
}

pub(super) fn change_items(
    show: &Show,
    id: ReservationId,
    items: &[OrderedItem],
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    let reservation = unpaid(show, id, now)?;
    on_sale(show, now)?;
    let had = reservation.order.as_deref().map(|order| order.items.as_slice()).unwrap_or_default();
    Ok(order_items(reservation.terms(), id, had, items)?.into_iter().collect())
}

/// A second attempt is refused instead of ignored, so that two counters never serve one order.
pub(super) fn hand_out(show: &Show, id: ReservationId, by: Option<UserId>) -> Result<Vec<Event>, Refusal> {
    let reservation = show.reservations.get(&id).ok_or(Refusal::UnknownReservation)?;
    if is_same(by, reservation.customer) {
        return Err(Refusal::OwnOrder);
    }
    if reservation.status != ReservationStatus::Paid {
        return Err(Refusal::WrongState("the reservation is not paid"));
    }
    let order = reservation.order.as_deref().filter(|order| !order.items.is_empty());
    match order.map(|order| order.handed_out_at) {
        None => Err(Refusal::WrongState("the reservation has no food or drink")),
        Some(Some(_)) => Err(Refusal::WrongState("food and drink were handed out already")),
        Some(None) => Ok(vec![Event::ItemsHandedOut { reservation: id }]),
    }
}
