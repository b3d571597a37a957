//! The request for a basket, and its validation.

use common::{Amount, Currency, DayId, JournalId, Problem, ReservationId, ShowId, clock, text};
use domain::OrderedItem;
use domain::baskets::{PartGoods, SeatWish};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::sales::items;
use crate::sales::reservations::reference;

/// Has no `Debug`, because it contains gift codes.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"gift_cards": [{"amount": 2500}], "payment": {"terminal": 2500}})))]
pub struct BasketOrder {
    #[serde(default)]
    #[schema(max_items = 10)]
    tickets: Vec<WantedTickets>,
    /// Food and drink of the cinema's menu.
    #[serde(default)]
    #[schema(max_items = 20)]
    items: Vec<OrderedItem>,
    /// New gift cards. Only cash and the terminal pay for them.
    #[serde(default)]
    #[schema(max_items = 10)]
    gift_cards: Vec<WantedCard>,
    /// Codes. Each discounts as many tickets as it has uses, the dearest first.
    #[serde(default)]
    #[schema(max_items = 5, max_length = 255)]
    pub vouchers: Vec<String>,
    #[serde(default)]
    pub payment: BasketPayment,
    /// The `total` of the quote. If it is stated, the basket is sold at no other.
    pub total: Option<Amount>,
}

/// Either `show_id` with `seats`, or `reservation_id`.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct WantedTickets {
    show_id: Option<ShowId>,
    #[serde(default)]
    #[schema(max_items = 100)]
    seats: Vec<SeatWish>,
    /// An unpaid reservation.
    reservation_id: Option<ReservationId>,
}

#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct WantedCard {
    /// Positive, and at most the `max_gift_card` of the cinema's till.
    amount: Amount,
}

/// The means pay in this order.
#[derive(Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BasketPayment {
    /// Codes. Each card pays as much as it can.
    #[serde(default)]
    #[schema(max_items = 5, max_length = 255)]
    pub gift_cards: Vec<String>,
    /// What staff have charged on a separate card terminal.
    pub terminal: Option<Amount>,
    /// What the customer hands over. It pays the rest.
    pub cash: Option<Amount>,
}

impl BasketOrder {
    /// The orders of the basket. The food is the last one, in the journal `day`.
    pub fn goods(&self, day: DayId) -> Result<Vec<(ReservationId, PartGoods)>, Problem> {
        let new_id = |journal: JournalId| ReservationId::new(journal, clock::now(), rand::random());
        let mut all = Vec::new();
        for (at, wanted) in self.tickets.iter().enumerate() {
            let (field, ids) = (format!("tickets[{at}]"), (wanted.show_id, wanted.reservation_id));
            if self.tickets[..at].iter().any(|earlier| (earlier.show_id, earlier.reservation_id) == ids) {
                return Err(Problem::invalid(field, "is listed twice"));
            }
            all.push(match (ids, wanted.seats.is_empty()) {
                ((Some(show), None), false) => (
                    new_id(show.into()),
                    PartGoods::Seats {
                        reference: reference(),
                        seats: wanted.seats.iter().map(cleaned).collect(),
                    },
                ),
                ((None, Some(reservation)), true) => (reservation, PartGoods::Reservation),
                _ => {
                    return Err(Problem::invalid(
                        field,
                        "needs `show_id` and `seats`, or only `reservation_id`",
                    ));
                }
            });
        }

        if !self.items.is_empty() {
            all.push((
                new_id(day.into()),
                PartGoods::Items { reference: reference(), items: items::validated(&self.items)? },
            ));
        }
        if all.is_empty() && self.gift_cards.is_empty() {
            return Err(Problem::invalid("tickets", "a basket needs tickets, items or gift cards"));
        }
        Ok(all)
    }

    /// The amounts of the new gift cards.
    pub fn cards(&self, currency: Currency) -> Result<Vec<i64>, Problem> {
        let amount = |(at, card): (usize, &WantedCard)| {
            within(&format!("gift_cards[{at}].amount"), card.amount, currency, (1, currency.highest_price()))
        };
        self.gift_cards.iter().enumerate().map(amount).collect()
    }
}

fn cleaned(wish: &SeatWish) -> SeatWish {
    let clean = |typed: &Option<String>| typed.as_deref().map(text::clean);
    SeatWish { seat: clean(&wish.seat), category: clean(&wish.category), kind: wish.kind }
}

/// A sum of the basket in minor units. The limit is above the price of the largest basket.
pub fn sum(field: &str, amount: Option<Amount>, currency: Currency) -> Result<Option<i64>, Problem> {
    amount.map(|amount| within(field, amount, currency, (0, currency.highest_price() * 10_000))).transpose()
}

fn within(
    field: &str,
    amount: Amount,
    currency: Currency,
    (least, most): (i64, i64),
) -> Result<i64, Problem> {
    let valid = amount.minor(currency).filter(|amount| (least..=most).contains(amount));
    valid.ok_or_else(|| {
        Problem::invalid(field, format!("must be {least} to {most} minor units of {currency}"))
    })
}
