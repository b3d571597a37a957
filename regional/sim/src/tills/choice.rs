//! What cashiers put into baskets, and what other staff do meanwhile.

use domain::baskets::{Draft, DraftPart, Failure, Offer, PartGoods, SeatWish, assign_vouchers, plan};
use domain::gift_book::{BookCommand, CodeDigest, GiftCode};
use domain::legacy::day_of;
use domain::{
    Cancel, CancelItems, Command, Created, Day, DayCommand, Goods, GroupScan, JournalState, Key,
    ManualRefund, NamedLines, NewRefund, OrderedItem, Party, Refusal, ReservationStatus, SalesCommand,
    ScanPurpose, ShowCommand,
};
use types::{BasketId, GiftCodeId, RefundId, ReservationId, UserId};

use super::{BOOK, CASHIER, DAY, business_day};
use crate::process::wall;
use crate::world::World;

impl World {
    /// Quotes a random basket from the acknowledged states.
    pub(super) fn choose_basket(&mut self, id: BasketId) -> Option<DayCommand> {
        let (now, terms) = (wall(self.now, 0), self.facts[0].terms.clone());
        let menu = day_of(Created { terms: terms.clone(), ..business_day(&self.facts[0]) });
        let mut codes = self.gift_codes()?;
        codes.retain(|code| code.is_usable(now) && self.chance.chance(200));
        let goods = self.choose_goods()?;
        let parts = match self.appraise_all(&menu, goods, &codes) {
            Ok(parts) => parts,
            Err(refusal) => {
                return Some(DayCommand::Refuse { basket: id, failure: Failure::of(refusal, id.journal()) });
            }
        };
        let mut cards = Vec::new();
        if parts.is_empty() || self.chance.chance(300) {
            let card = GiftCodeId::new(self.facts[0].cinema.book(), now, self.chance32());
            cards.push((
                card,
                CodeDigest(u128::from(self.id()).to_be_bytes()),
                500 + i64::from(self.chance32() % 1_000),
            ));
        }
        let offer = Offer {
            cards: codes
                .iter()
                .filter(|code| code.is_card())
                .map(|card| (card.id, card.left))
                .take(2)
                .collect(),
            terminal: if self.chance.chance(400) { (self.chance32() % 5_000).into() } else { 0 },
            cash: 100_000,
        };
        let (currency, coin) =
            (menu.sales.heading.currency, terms.as_ref().and_then(|terms| terms.cash_rounding));
        let draft = Draft {
            id,
            request: Key { id: [0; 16], body: [0; 16] },
            cashier: CASHIER,
            currency,
            coin,
            parts,
            cards,
        };
        Some(DayCommand::Begin { intent: plan(draft, &offer, self.chance32(), now), terms })
    }

    fn gift_codes(&self) -> Option<Vec<GiftCode>> {
        Some(self.truths[usize::from(BOOK)].state.as_ref()?.as_book()?.codes.values().copied().collect())
    }

    fn choose_goods(&mut self) -> Option<Vec<(ReservationId, PartGoods)>> {
        let new_id = |world: &mut Self, journal: usize| {
            ReservationId::new(world.names.journals[journal], wall(world.now, 0), world.chance32())
        };
        let mut goods = Vec::new();
        for show in 0..usize::from(BOOK) {
            let orders = self.truths[show].sales()?.reservations.values();
            let unpaid: Vec<_> = orders
                .filter(|order| order.status == ReservationStatus::Reserved && order.customer.is_some())
                .map(|order| order.id)
                .collect();
            if self.chance.chance(300) {
                goods.extend(self.chance.one(&unpaid).map(|id| (*id, PartGoods::Reservation)));
            }
            if self.chance.chance(500) {
                let seat = self.chance.chance(200).then(|| self.last_row_seat());
                let child = self
                    .chance
                    .chance(500)
                    .then(|| SeatWish { category: Some("child".into()), ..SeatWish::default() });
                let seats = [SeatWish { seat, ..SeatWish::default() }].into_iter().chain(child).collect();
                goods.push((new_id(self, show), PartGoods::Seats { reference: "B".into(), seats }));
            }
        }
        if self.chance.chance(600) {
            let items = ["beer", "popcorn"]
                .map(|code| OrderedItem { code: code.into(), quantity: 1 + self.chance32() % 2 });
            goods.push((
                new_id(self, DAY.into()),
                PartGoods::Items { reference: "B".into(), items: items.into() },
            ));
        }
        Some(goods)
    }

    fn appraise_all(
        &self,
        menu: &Day,
        goods: Vec<(ReservationId, PartGoods)>,
        codes: &[GiftCode],
    ) -> Result<Vec<DraftPart>, Refusal> {
        let appraised = |id: ReservationId, goods: &PartGoods, discounts: Vec<_>| {
            let (by, now) = (Some(CASHIER), wall(self.now, 0));
            let appraised = match self.acknowledged(id.journal()).and_then(JournalState::as_show) {
                Some(show) => show.appraise(id, goods, &discounts, by, now),
                None => menu.appraise(id, goods, &discounts, by, now),
            };
            appraised.map(|(appraisal, _)| appraisal)
        };
        let mut parts = Vec::new();
        for (reservation, goods) in goods {
            let appraisal = appraised(reservation, &goods, Vec::new())?;
            parts.push(DraftPart { reservation, goods, vouchers: Vec::new(), appraisal });
        }
        assign_vouchers(&mut parts, codes);
        for part in parts.iter_mut().filter(|part| !part.vouchers.is_empty()) {
            part.appraisal = appraised(
                part.reservation,
                &part.goods,
                part.vouchers.iter().map(|(_, discount)| *discount).collect(),
            )?;
        }
        Ok(parts)
    }

    /// The next command of a client: a purchase, or what staff do to the orders of baskets.
    pub fn choose_beside_tills(&mut self, client: u32, user: UserId) -> Option<(u8, &'static str, Command)> {
        if self.chance.chance(600) {
            let (show, what, command) = self.choose_purchase([0, 1, BOOK.into()], client, user)?;
            return Some((self.names.journal(show)?, what, command));
        }
        if self.chance.chance(30) {
            let codes = self.gift_codes()?;
            let id = self.chance.one(&codes)?.id;
            let command = *self.chance.one(&[BookCommand::Block { id }, BookCommand::Reverse { id }])?;
            return Some((BOOK, "end a gift code", command.into()));
        }
        let journal = *self.chance.one(&[0, 0, 1, 1, DAY])?;
        let state = self.truths[usize::from(journal)].state.clone()?;
        Some((journal, "interfere", self.interference(&state)?))
    }

    fn interference(&mut self, state: &JournalState) -> Option<Command> {
        let sales = state.sales()?;
        let wants_unpaid = self.chance.chance(400);
        let orders: Vec<_> = sales
            .reservations
            .values()
            .filter(|order| (order.status == ReservationStatus::Reserved) == wants_unpaid)
            .collect();
        let order = self.chance.one(&orders)?;
        let (reservation, refund) = (order.id, RefundId::new(sales.id(), wall(self.now, 0), self.chance32()));
        let payments: Vec<_> = sales.payments_of(order).map(|payment| payment.id).collect();
        let (payment, reason) = (self.chance.one(&payments).copied(), "a complaint".to_owned());
        Some(match self.chance.below(100) {
            0..15 => {
                let amount = self.chance.chance(700).then_some(333);
                SalesCommand::Refund(NewRefund {
                    id: refund,
                    payment: payment?,
                    amount,
                    reason,
                    lines: NamedLines::default(),
                })
                .into()
            }
            _ if order.goods() != Goods::Tickets => {
                let items =
                    vec![OrderedItem { code: (*self.chance.one(&["beer", "popcorn"])?).into(), quantity: 1 }];
                SalesCommand::CancelItems(CancelItems { reservation, items, refund }).into()
            }
            15..18 if sales.is_in_basket(order) => ShowCommand::CancelShow { reason }.into(),
            18..25 => ShowCommand::Delay { minutes: *self.chance.one(&[0, 5, 20])? }.into(),
            25..50 if wants_unpaid => {
                ShowCommand::KeepForCounter { reservation, by_staff: true, is_only_way: false }.into()
            }
            25..45 => SalesCommand::RefundManually(ManualRefund {
                payment: payment?,
                amount: None,
                reason,
                in_cash: self.chance.chance(500),
            })
            .into(),
            45..65 => ShowCommand::ScanGroup(Box::new(GroupScan {
                party: Party::Booking(reservation),
                count: 2,
                preferred: [].into(),
                nonce: self.id().to_string(),
                at: None,
                force: false,
                purpose: ScanPurpose::Entry,
                reason,
            }))
            .into(),
            _ => {
                let seats =
                    Some(vec![state.as_show()?.plan.place(order.seats.first()?.seat).name.to_owned()]);
                ShowCommand::Cancel(Cancel { reservation, seats, by_staff: true, refund }).into()
            }
        })
    }
}
