//! The purchases of the chain's customers. Corrections and failures are far more frequent than in a real cinema.

use domain::gift_book::{GiftCode, Worth};
use domain::vouchers::VoucherCommand;
use domain::{
    ChangeSeats, Command, Method, OrderedItem, ReservationStatus, Reserve, SalesCommand, SeatSelection,
    ShowCommand, StartPayment,
};
use types::{JournalId, PaymentId, RedemptionId, ReservationId, UserId};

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
pub(super) type Choice = (JournalId, &'static str, Command);

impl World {
    /// The next command of a client. `journals` are two shows and their book.
    pub(crate) fn choose_purchase(
        &mut self,
        journals: [usize; 3],
        client: u32,
        user: UserId,
    ) -> Option<Choice> {
        let states = [self.truths[journals[0]].state.clone()?, self.truths[journals[1]].state.clone()?];
        let shows = [states[0].as_show()?, states[1].as_show()?];
        let unpaid = shows.iter().find_map(|show| {
            let mut held =
                show.sales.of_customer(Some(user)).filter(|held| held.status == ReservationStatus::Reserved);
            held.find(|held| show.sales.payments_of(held).all(|payment| !payment.is_open()))
                .map(|held| held.id)
        });
        if let Some(reservation) = unpaid
            && (client == CARD_TESTER || self.chance.chance(850))
        {
            if client != CARD_TESTER && self.chance.chance(100) {
                let change =
                    ChangeSeats { reservation, seats: vec![(self.last_row_seat(), None)], by_staff: false };
                return Some((
                    reservation.journal(),
                    "change seats",
                    ShowCommand::ChangeSeats(change).into(),
                ));
            }
            let book = self.truths[journals[2]].state.as_ref()?.as_book()?;
            let codes: Vec<GiftCode> = book.codes.values().copied().collect();
            return self.choose_payment(client, reservation, &codes);
        }
        let (show, other) = (self.chance.one(&shows)?, self.chance.one(&shows)?.sales.id());
        if client == CARD_TESTER || self.chance.chance(450) {
            let mut reserve = self.choose_seats(other, user);
            reserve.by_staff = client != CARD_TESTER && self.chance.chance(300);
            for code in ["popcorn", "beer"] {
                if self.chance.chance(400) {
                    reserve.items.push(OrderedItem { code: code.into(), quantity: 1 + self.chance32() % 3 });
                }
            }
            return Some((other, "reserve", ShowCommand::Reserve(reserve).into()));
        }
        self.choose_correction(show, other, user)
    }

    /// The best seats are elsewhere, so these are mostly free.
    pub(crate) fn last_row_seat(&mut self) -> String {
        format!("H{}", self.chance.between(1, 12))
    }

    pub(super) fn choose_seats(&mut self, show: JournalId, user: UserId) -> Reserve {
        let count = 1 + self.chance32() as usize % 3;
        let category =
            self.chance.weighed(&[(72, "adult"), (20, "child"), (8, "complimentary")]).map(Into::into);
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
            or_for_guest: None,
        }
    }

    fn choose_payment(
        &mut self,
        client: u32,
        reservation: ReservationId,
        codes: &[GiftCode],
    ) -> Option<Choice> {
        let (show, now, code) = (reservation.journal(), wall(self.now, 0), self.chance.one(codes)?);
        let card = self.chance.weighed(&TOKENS)?.to_owned();
        let (method, token, limit) = match (self.chance.below(100), code.worth) {
            _ if client == CARD_TESTER => (Method::Card, Some("declined".to_owned()), None),
            (0..90, Worth::Voucher { discount, .. }) if code.left > 0 => {
                let id = RedemptionId::new(show, now, self.chance32());
                let request = VoucherCommand::Request { id, reservation, voucher: code.id, discount };
                return Some((show, "redeem a voucher", ShowCommand::Voucher(request).into()));
            }
            (0..20, _) if code.left > 0 => (Method::GiftCard, Some(code.id.to_string()), Some(code.left)),
            (20..40, _) => (Method::Cash, None, None),
            (40..65, _) => (Method::Online, Some(card), None),
            _ => (Method::Card, Some(card), None),
        };
        let (id, chance) = (PaymentId::new(show, now, self.chance32()), self.chance32());
        Some((
            show,
            "pay",
            SalesCommand::StartPayment(StartPayment { id, reservation, method, token, limit, chance }).into(),
        ))
    }
}
