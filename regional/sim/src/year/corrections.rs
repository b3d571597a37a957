//! What customers and staff change after a purchase.

use domain::exchange::{ExchangeCommand, appraise};
use domain::gift_book::{BookCommand, PaidWith, Worth};
use domain::{
    Cancel, CancelItems, ChangeShow, ManualRefund, MoveSeats, NamedLines, NewRefund, OrderedItem,
    Reservation, ReservationStatus, ReverseHandout, SalesCommand, Show, ShowCommand, TaxRate, WithId,
};
use jiff::SignedDuration;
use types::{JournalId, RefundId, UserId};

use super::SALES;
use super::customers::Choice;
use crate::process::wall;
use crate::world::World;

impl World {
    /// A change of a paid order in `show`. An exchange leads to `other`, which may be the same show.
    pub(super) fn choose_correction(
        &mut self,
        show: &Show,
        other: JournalId,
        user: UserId,
    ) -> Option<Choice> {
        match self.chance.below(100) {
            0..6 => return self.choose_management(show),
            6..26 => {
                if let Some(handout) = self.choose_handout(show) {
                    return Some(handout);
                }
            }
            _ => {}
        }
        let (id, now) = (show.sales.id(), wall(self.now, 0));
        let paid: Vec<_> = show
            .sales
            .of_customer(Some(user))
            .filter(|held| held.status == ReservationStatus::Paid)
            .collect();
        let paid = *self.chance.one(&paid)?;
        let (reservation, refund) = (paid.id, RefundId::new(id, now, self.chance32()));
        let seat = show.plan.place(self.chance.one(&paid.seats)?.seat).name.to_owned();
        Some(match self.chance.below(100) {
            0..25 => {
                let (seats, by_staff) =
                    (self.chance.chance(500).then(|| vec![seat]), self.chance.chance(250));
                (id, "cancel", ShowCommand::Cancel(Cancel { reservation, seats, by_staff, refund }).into())
            }
            25..50 => {
                let lines = match (self.chance.below(3), self.portion_of(paid)) {
                    (0, _) => NamedLines::default(),
                    (1, Some(item)) => NamedLines { seats: Vec::new(), items: vec![item] },
                    _ => NamedLines { seats: vec![seat], items: Vec::new() },
                };
                let payments: Vec<_> = show.sales.claimed_payments(&paid).map(|payment| payment.id).collect();
                let (payment, amount) =
                    (*self.chance.one(&payments)?, self.chance.chance(600).then_some(333));
                (
                    id,
                    "refund",
                    SalesCommand::Refund(NewRefund {
                        id: refund,
                        payment,
                        amount,
                        reason: "noise".into(),
                        lines,
                    })
                    .into(),
                )
            }
            50..78 => {
                let (seats, version) = (self.chance.chance(300).then(|| vec![seat]), self.version(id));
                let trade_in =
                    appraise(show, reservation, seats.as_deref(), Some(user), false, now, version).ok()?;
                let mut reserve = self.choose_seats(other, user);
                if self.chance.chance(500) {
                    let count = trade_in.seats.len();
                    reserve.selection = domain::SeatSelection::Best { count, kind: None, category: None };
                }
                let start = ExchangeCommand::Start { reserve, trade_in: Some(trade_in) };
                (other, "exchange", ShowCommand::Exchange(Box::new(start)).into())
            }
            78..82 => {
                let (moves, chance) = (vec![(seat, self.last_row_seat())], self.chance32());
                let reason = "broken".into();
                let moved =
                    MoveSeats { reservation, moves, reason, blocks_old: false, by_staff: true, chance };
                (id, "move", ShowCommand::MoveSeats(moved).into())
            }
            82..92 => {
                let items = vec![self.portion_of(paid)?];
                (
                    id,
                    "cancel an item",
                    SalesCommand::CancelItems(CancelItems { reservation, items, refund }).into(),
                )
            }
            _ => (id, "hand out", ShowCommand::HandOutItems { reservation }.into()),
        })
    }

    fn portion_of(&mut self, paid: WithId<'_, Reservation>) -> Option<OrderedItem> {
        let item = self.chance.one(&paid.order.as_ref()?.items)?;
        Some(OrderedItem { code: item.code.clone(), quantity: 1 })
    }

    /// Staff return owed money, or correct a handout that did not take place.
    fn choose_handout(&mut self, show: &Show) -> Option<Choice> {
        if self.chance.chance(300) {
            let by_hand = show.sales.payments.values().filter(|payment| payment.last_handout().is_some());
            let payment = self.chance.one(&by_hand.collect::<Vec<_>>())?.id;
            let reversal = ReverseHandout { payment, by_manager: true };
            return Some((
                show.sales.id(),
                "reverse a handout",
                SalesCommand::ReverseHandout(reversal).into(),
            ));
        }
        let owed: Vec<_> = show.sales.payments.values().filter(|payment| payment.outstanding() > 0).collect();
        let payment = self.chance.one(&owed)?;
        let refund = ManualRefund {
            payment: payment.id,
            amount: self.chance.chance(300).then_some(222),
            reason: "at the counter".into(),
            in_cash: self.chance.chance(500),
        };
        Some((show.sales.id(), "refund manually", SalesCommand::RefundManually(refund).into()))
    }

    /// A manager changes the show, or corrects a gift card.
    fn choose_management(&mut self, show: &Show) -> Option<Choice> {
        let change = |what, change| Some((show.sales.id(), what, ShowCommand::ChangeShow(change).into()));
        let book = show.plan.facts.cinema.book().into();
        let card = |paid: PaidWith| {
            let mut codes = self.acknowledged(book)?.as_book()?.codes.values();
            let card = codes
                .find(|code| matches!(code.worth, Worth::GiftCard { paid_with, .. } if paid_with == paid));
            card.map(|card| card.id)
        };
        let (free, sold) = (card(PaidWith::Free)?, card(PaidWith::Cash)?);
        match self.chance.below(6) {
            0 => {
                let starts_at = Some(show.starts_at - SignedDuration::from_mins(5));
                change("move the show", ChangeShow { starts_at, ..ChangeShow::default() })
            }
            1 => {
                let ticket_tax = Some(Some(TaxRate { tax_ppm: 190_000, taxes: Vec::new() }));
                change("tax the show", ChangeShow { ticket_tax, ..ChangeShow::default() })
            }
            // Not earlier, so that the show has orders.
            2 | 3 if self.now > SALES * 3 / 4 => Some((
                show.sales.id(),
                "cancel the show",
                ShowCommand::CancelShow { reason: "no power".into() }.into(),
            )),
            4 => Some((book, "block a free card", BookCommand::Block { id: free }.into())),
            _ => Some((book, "reverse a sale", BookCommand::Reverse { id: sold }.into())),
        }
    }
}
