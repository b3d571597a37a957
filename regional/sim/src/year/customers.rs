//! The requests of the chain's customers and staff. Corrections and failures are far more frequent than in a real cinema.

use common::{PaymentId, RedemptionId, RefundId, ReservationId, ShowId, UserId};
use show::book::GiftCode;
use show::exchange::{ExchangeCommand, appraise};
use show::vouchers::VoucherCommand;
use show::{
    Cancel, Command, ManualRefund, Method, NewRefund, OrderedItem, ReservationStatus, Reserve, SeatSelection,
    Show, StartPayment,
};

use super::companies::DISCOUNT;
use crate::process::wall;
use crate::world::World;

/// The client who tries stolen cards until the reservation accepts no more.
const CARD_TESTER: u32 = 0;

const TOKENS: [(u64, &str); 7] = [
    (60, "ok"),
    (10, "late"),
    (5, "rejected"),
    (5, "abandoned"),
    (7, "declined"),
    (5, "fickle"),
    (8, "disputed"),
];

/// The show, a description, and the command.
type Choice = (ShowId, &'static str, Command);

impl World {
    /// The next command of a client. Each client visits one company.
    pub(crate) fn choose_purchase(&mut self, client: u32, user: UserId) -> Option<Choice> {
        let company = client as usize % 3;
        let shows = [self.truths[company].show.clone()?, self.truths[company + 3].show.clone()?];
        let unpaid = shows.iter().find_map(|show| {
            let mut held =
                show.of_customer(Some(user)).filter(|held| held.status == ReservationStatus::Reserved);
            held.find(|held| show.payments_of(held).all(|payment| !payment.is_open())).map(|held| held.id)
        });
        if let Some(reservation) = unpaid
            && (client == CARD_TESTER || self.chance.chance(850))
        {
            let book = self.truths[company + 6].show.as_ref()?.book.as_ref()?;
            let codes: Vec<GiftCode> = book.codes.values().copied().collect();
            return self.choose_payment(client, reservation, &codes);
        }
        let (show, other) = (self.chance.one(&shows)?, self.chance.one(&shows)?.plan.facts.show);
        if client == CARD_TESTER || self.chance.chance(500) {
            let mut reserve = self.choose_seats(other, user);
            if self.chance.chance(500) {
                reserve.items.push(OrderedItem { code: "popcorn".into(), quantity: 1 + self.chance32() % 3 });
            }
            return Some((other, "reserve", Command::Reserve(reserve)));
        }
        self.choose_correction(show, other, user)
    }

    fn choose_seats(&mut self, show: ShowId, user: UserId) -> Reserve {
        let (count, category) =
            (1 + self.chance32() as usize % 3, self.chance.chance(200).then(|| "child".to_owned()));
        Reserve {
            id: ReservationId::new(show, wall(self.now, 0), self.chance32()),
            reference: "R".into(),
            customer: Some(user),
            contact: None,
            details: None,
            selection: SeatSelection::Best { count, kind: None, category },
            items: Vec::new(),
            origin: None,
            by_staff: false,
        }
    }

    fn choose_payment(
        &mut self,
        client: u32,
        reservation: ReservationId,
        codes: &[GiftCode],
    ) -> Option<Choice> {
        let (show, now, code) = (reservation.show(), wall(self.now, 0), self.chance.one(codes)?);
        let card = self.chance.weighed(&TOKENS)?.to_owned();
        let (method, token, limit) = match self.chance.below(100) {
            _ if client == CARD_TESTER => (Method::Card, Some("declined".to_owned()), None),
            0..30 if !code.is_card() => {
                let id = RedemptionId::new(show, now, self.chance32());
                let request =
                    VoucherCommand::Request { id, reservation, voucher: code.id, discount: DISCOUNT };
                return Some((show, "redeem a voucher", Command::Voucher(request)));
            }
            0..20 if code.left > 0 => (Method::GiftCard, Some(code.id.to_string()), Some(code.left)),
            30..40 => (Method::Cash, None, None),
            40..65 => (Method::Online, Some(card), None),
            _ => (Method::Card, Some(card), None),
        };
        let (id, chance) = (PaymentId::new(show, now, self.chance32()), self.chance32());
        Some((
            show,
            "pay",
            Command::StartPayment(StartPayment { id, reservation, method, token, limit, chance }),
        ))
    }

    /// A change of a paid order in `show`. An exchange leads to `other`, which may be the same show.
    fn choose_correction(&mut self, show: &Show, other: ShowId, user: UserId) -> Option<Choice> {
        let (id, now) = (show.plan.facts.show, wall(self.now, 0));
        if let Some(payment) = show.payments.values().find(|payment| payment.outstanding() > 0)
            && self.chance.chance(200)
        {
            let refund = ManualRefund { payment: payment.id, amount: None, reason: "by transfer".into() };
            return Some((id, "refund manually", Command::RefundManually(refund)));
        }
        let paid: Vec<_> =
            show.of_customer(Some(user)).filter(|held| held.status == ReservationStatus::Paid).collect();
        let paid = self.chance.one(&paid)?;
        let (reservation, refund) = (paid.id, RefundId::new(id, now, self.chance32()));
        Some(match self.chance.below(100) {
            0..30 => {
                let first = show.plan.place(paid.seats.first()?.seat).name.to_owned();
                let (seats, by_staff) =
                    (self.chance.chance(400).then(|| vec![first]), self.chance.chance(200));
                (id, "cancel", Command::Cancel(Cancel { reservation, seats, by_staff, refund }))
            }
            30..50 => {
                let (payment, amount) =
                    (show.claimed_payments(paid).last()?.id, self.chance.chance(700).then_some(333));
                (
                    id,
                    "refund",
                    Command::Refund(NewRefund { id: refund, payment, amount, reason: "noise".into() }),
                )
            }
            50..80 => {
                let trade_in = Some(appraise(show, reservation, None, Some(user), false, now).ok()?);
                let start = ExchangeCommand::Start { reserve: self.choose_seats(other, user), trade_in };
                (other, "exchange", Command::Exchange(Box::new(start)))
            }
            _ => (id, "hand out", Command::HandOutItems { reservation }),
        })
    }
}
