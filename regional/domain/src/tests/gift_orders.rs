//! Gift cards that are bought online, across a day and a book.

use types::{GiftCodeId, PaymentId, ReservationId, UserId};

use super::faults;
use crate::gift_book::{BookCommand, CardCommand, CodeDigest, OrderedCard};
use crate::gift_orders::{Card, GiftCommand, Milestone, NewOrder, Work};
use crate::movements::MovementKind;
use crate::testing::{Stage, facts, refused, start};
use crate::work::Job;
use crate::{
    Aggregate, Claim, Contact, Day, Dispute, DisputeStatus, GiftBook, Method, Obstacle, Outcome, Refusal,
};

struct Shop {
    day: Stage<Day>,
    book: Stage<GiftBook>,
    buyer: UserId,
}

impl Shop {
    fn new() -> Self {
        let show = facts();
        Self { day: Stage::day(&show), book: Stage::book(&show), buyer: UserId::new() }
    }

    fn order(&mut self, number: u8) -> Result<(ReservationId, Card), Refusal> {
        let id = ReservationId::new(self.day.state.id(), start(), number.into());
        let card = Card {
            id: GiftCodeId::new(self.book.state.id(), start(), number.into()),
            digest: CodeDigest([number; 16]),
            amount: self.day.state.sales.money(2_500),
        };
        let (reference, sealed) = ("GIFT".into(), Contact::new([0; 6], b"sealed"));
        let new = NewOrder { id, reference, customer: self.buyer, origin: None, card, seller: None, sealed };
        refused(self.day.execute(GiftCommand::Order(Box::new(new)))).map(|()| (id, card))
    }

    fn buy(&mut self) -> (ReservationId, Card, PaymentId) {
        let (order, card) = self.order(1).unwrap();
        let payment = self.day.start_payment(order, Method::Card).unwrap();
        assert_eq!(self.work(), []);
        self.day.settle(payment, Outcome::Completed);
        // The first attempt ends between the two journals.
        for _ in 0..2 {
            assert_eq!(self.work(), [Work::Issue(card)]);
            self.book.execute(CardCommand::Gift(OrderedCard::Issue { order, card }));
        }
        self.reach(order, Milestone::Issued);
        assert_eq!(self.work(), [Work::Mail]);
        self.reach(order, Milestone::Mailed);
        (order, card, payment)
    }

    fn reach(&mut self, order: ReservationId, milestone: Milestone) {
        self.day.execute(GiftCommand::Reach { order, milestone });
    }

    fn refund(&mut self, order: ReservationId) -> Result<(), Refusal> {
        let refund = self.day.refund_id();
        refused(self.day.execute(GiftCommand::Refund { order, refund }))
    }

    fn agrees(&self) -> bool {
        Claim::all_of(&self.day.journal_state()).iter().all(|claim| claim.holds(&self.book.state))
    }

    /// What a new leader of the day would find. Also checks both journals.
    fn work(&mut self) -> Vec<Work> {
        self.day.restore_from_snapshot();
        self.book.restore_from_snapshot();
        assert!(self.day.equals_replay() && self.book.equals_replay());
        assert_eq!([faults(&self.day), faults(&self.book)].concat(), []);
        assert!(self.agrees());
        self.day.state.gift_work().map(|(_, work)| work).collect()
    }

    fn money(&self) -> Vec<(MovementKind, i64)> {
        let all = self.day.state.sales.movements(0).chain(self.book.state.movements(0));
        all.map(|moved| (moved.kind, moved.amount.amount)).collect()
    }
}

#[test]
fn a_gift_card_is_issued_once_and_refunded_once_and_is_no_revenue() {
    let mut shop = Shop::new();
    let (order, card, _) = shop.buy();
    assert_eq!(shop.work(), []);
    assert_eq!(shop.book.jobs(), []);
    shop.book.execute(BookCommand::Reverse { id: card.id });
    for _ in 0..2 {
        shop.work();
        assert_eq!(shop.book.jobs(), [Job::GiftReversal(card.id, order)]);
        shop.refund(order).unwrap();
    }
    shop.book.execute(CardCommand::Gift(OrderedCard::Repaid(card.id)));
    shop.book.execute(CardCommand::Gift(OrderedCard::Issue { order, card }));
    assert_eq!(shop.work(), [Work::MailRefund]);
    assert_eq!(shop.book.jobs(), []);
    assert_eq!(shop.money(), [(MovementKind::GiftCardSale, 2_500), (MovementKind::GiftCardSale, -2_500)]);
    assert_eq!(shop.day.state.sales.line_movements(0).count(), 0);
    let receipts = shop.day.state.sales.receipts_of(shop.day.reservation(order));
    let stated: Vec<_> =
        receipts.iter().map(|one| (one.heading.title.as_str(), one.breakdown.total())).collect();
    assert_eq!(stated, [("Gift card", 2_500), ("Gift card", -2_500)]);
}

#[test]
fn a_refund_that_leaves_a_gift_card_usable_contradicts_the_book() {
    let mut shop = Shop::new();
    let (order, ..) = shop.buy();
    shop.refund(order).unwrap();
    assert!(!shop.agrees());
}

#[test]
fn money_for_an_expired_gift_order_goes_back() {
    let mut shop = Shop::new();
    let (order, card) = shop.order(1).unwrap();
    let payment = shop.day.start_payment(order, Method::Card).unwrap();
    shop.day.settle(payment, Outcome::Failed { reason: "timeout".into(), declined: false });
    shop.day.pass(3_600);
    shop.day.settle(payment, Outcome::Completed);
    assert_eq!((shop.work(), shop.day.state.sales.payments[&payment].refunded), (Vec::new(), 2_500));
    assert_eq!(shop.book.jobs(), []);
    shop.book.execute(CardCommand::Gift(OrderedCard::Issue { order, card }));
    assert!(!shop.agrees());
}

#[test]
fn a_dispute_blocks_the_gift_card_and_prevents_a_second_repayment() {
    let mut shop = Shop::new();
    let (order, card, payment) = shop.buy();
    shop.day.settle(payment, Outcome::Disputed(Dispute { status: DisputeStatus::Open, charged_back: 0 }));
    assert_eq!(shop.work(), [Work::Block(card.id)]);
    assert_eq!(shop.book.jobs(), []);
    shop.refund(order).unwrap_err();
    shop.day.settle(payment, Outcome::Disputed(Dispute { status: DisputeStatus::Lost, charged_back: 2_500 }));
    shop.refund(order).unwrap();
    assert_eq!(shop.money(), [(MovementKind::GiftCardSale, 2_500), (MovementKind::Chargeback, -2_500)]);
}

#[test]
fn gift_orders_are_limited_and_only_the_provider_pays_them() {
    let mut shop = Shop::new();
    let orders: Vec<_> = (0..20).map(|number| shop.order(number).unwrap().0).collect();
    assert_eq!(shop.order(20), Err(Refusal::WrongState(Obstacle::TooManyGiftCards)));
    for method in [Method::GiftCard, Method::Cash, Method::Terminal] {
        assert_eq!(
            shop.day.start_payment(orders[0], method),
            Err(Refusal::WrongState(Obstacle::GiftCardNeedsCard))
        );
    }
    (shop.buyer, shop.day.version) = (UserId::new(), 2);
    assert_eq!(shop.order(21), Err(Refusal::UpgradeNotFinished));
}
