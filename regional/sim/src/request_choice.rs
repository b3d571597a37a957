//! The requests that clients think of.

use domain::{
    Cancel, CancelItems, ChangeSeats, ChangeShow, CheckIn, Command, Contact, CorrectableFacts, Exit,
    ManualRefund, Method, MoveSeats, NamedLines, NewRefund, OrderedItem, Origin, Reserve, ReverseHandout,
    SalesCommand, SeatSelection, ShowCommand, StartPayment, UndoScan,
};
use types::{PaymentId, RefundId, ReservationId, TicketId, UserId};

use crate::client::KnownState;
use crate::event::Ms;
use crate::process::wall;
use crate::world::World;

#[derive(Clone, Copy)]
enum Want {
    Reserve,
    Best,
    Change,
    Pay,
    Cancel,
    Refund,
    CheckIn,
    Block,
    Read,
    Manage,
    Correct,
    Nonsense,
}

const WANTS: [(u64, Want); 12] = [
    (280, Want::Reserve),
    (60, Want::Best),
    (50, Want::Change),
    (240, Want::Pay),
    (100, Want::Cancel),
    (50, Want::Refund),
    (60, Want::CheckIn),
    (30, Want::Block),
    (80, Want::Read),
    (6, Want::Manage),
    (20, Want::Correct),
    (44, Want::Nonsense),
];

const SEATS: [&str; 16] =
    ["A1", "A2", "A3", "A4", "B1", "B2", "B3", "B4", "C1", "C2", "C3", "C4", "D1", "D2", "D3", "D4"];

fn popcorn(quantity: u32) -> Vec<OrderedItem> {
    vec![OrderedItem { code: "popcorn".into(), quantity }]
}

impl World {
    /// What a client wants of a show now. An inner None is a read.
    pub fn choose_request(
        &mut self,
        show: u8,
        user: UserId,
        known: &KnownState,
    ) -> Option<(&'static str, Option<Command>)> {
        let id = self.names.journals[usize::from(show)];
        let now: Ms = self.now;
        let at = wall(now, 0);
        let (chance, refund) = (self.chance32(), RefundId::new(id, at, self.chance32()));
        let by_staff = self.chance.chance(60);
        // Many guests take single free tickets for this show, so that the limit of an origin is reached.
        let is_crowded = show == 1;
        let seats = |world: &mut Self| -> Vec<(String, Option<String>)> {
            let from = usize::try_from(world.chance.below(16)).unwrap_or(0);
            let most = if is_crowded && world.chance.chance(800) { 1 } else { 3 };
            let count = usize::try_from(world.chance.between(1, most)).unwrap_or(1);
            let free = world.chance.chance(if is_crowded { 400 } else { 60 }).then(|| "free".to_owned());
            SEATS[from..].iter().take(count).map(|seat| ((*seat).to_owned(), free.clone())).collect()
        };
        let reserve = |world: &mut Self, selection: SeatSelection| {
            let id = ReservationId::new(id, at, world.chance32());
            // Some guests share an address.
            let guest = world.chance.chance(if is_crowded { 600 } else { 300 });
            let contact = guest.then(|| Contact::counted(&format!("{}@example.org", world.chance.below(40))));
            let customer = (!guest).then_some(user);
            let origin = Some(Origin(1));
            let items = if world.facts[usize::from(show)].terms.is_some() { popcorn(2) } else { Vec::new() };
            ShowCommand::Reserve(Reserve {
                id,
                reference: "R".into(),
                customer,
                contact,
                details: None,
                selection,
                origin,
                by_staff,
                items,
                or_for_guest: None,
            })
            .into()
        };
        Some(match self.chance.weighed(&WANTS)? {
            Want::Read => ("read", None),
            Want::Reserve => {
                let selection = SeatSelection::Seats(seats(self));
                ("reserve", Some(reserve(self, selection)))
            }
            Want::Best => {
                let count = usize::try_from(self.chance.between(1, 4)).unwrap_or(1);
                ("best", Some(reserve(self, SeatSelection::Best { count, kind: None, category: None })))
            }
            Want::Change => {
                let reservation = *self.chance.one(&known.own)?;
                let seats = seats(self);
                (
                    "change",
                    Some(ShowCommand::ChangeSeats(ChangeSeats { reservation, seats, by_staff }).into()),
                )
            }
            Want::Pay => {
                let of = if self.chance.chance(850) { &known.unpaid } else { &known.own };
                let reservation = *self.chance.one(of)?;
                let method = *self.chance.one(&[Method::Card, Method::Card, Method::Online, Method::Cash])?;
                let token =
                    *self.chance.one(&["ok", "ok", "ok", "ok", "late", "abandoned", "declined", "fickle"])?;
                let has_token = method != Method::Cash && !self.chance.chance(20);
                let token = has_token.then(|| token.to_owned());
                let id = PaymentId::new(id, at, self.chance32());
                (
                    "pay",
                    Some(
                        SalesCommand::StartPayment(StartPayment {
                            id,
                            reservation,
                            method,
                            token,
                            limit: None,
                            chance,
                        })
                        .into(),
                    ),
                )
            }
            Want::Cancel => {
                let reservation = *self.chance.one(&known.own)?;
                if self.facts[usize::from(show)].terms.is_some() && self.chance.chance(300) {
                    let cancel = CancelItems { reservation, items: popcorn(1), refund };
                    return Some(("cancel an item", Some(SalesCommand::CancelItems(cancel).into())));
                }
                let seats = self.chance.chance(300).then(|| {
                    let seat = self.chance.one(&SEATS).copied().unwrap_or("A1");
                    vec![seat.to_owned()]
                });
                ("cancel", Some(ShowCommand::Cancel(Cancel { reservation, seats, by_staff, refund }).into()))
            }
            Want::Refund if !known.handed_out.is_empty() && self.chance.chance(400) => {
                let (payment, by_manager) = (*self.chance.one(&known.handed_out)?, self.chance.chance(500));
                (
                    "reverse a handout",
                    Some(SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager }).into()),
                )
            }
            Want::Refund => {
                let payments = if known.owed.is_empty() { &known.payments } else { &known.owed };
                let payment = *self.chance.one(payments)?;
                let amount = self.chance.chance(500).then(|| i64::from(self.chance32() % 2_000));
                let reason = "it was dark".to_owned();
                if self.chance.chance(250) {
                    let refund =
                        ManualRefund { payment, amount: None, reason, in_cash: self.chance.chance(500) };
                    return Some(("refund manually", Some(SalesCommand::RefundManually(refund).into())));
                }
                let seat = self.first_seat(payment).filter(|_| self.chance.chance(300));
                let lines = NamedLines { seats: seat.into_iter().collect(), items: Vec::new() };
                (
                    "refund",
                    Some(
                        SalesCommand::Refund(NewRefund { id: refund, payment, amount, reason, lines }).into(),
                    ),
                )
            }
            Want::CheckIn => {
                let ticket = *self.chance.one(&known.tickets)?;
                let nonce = format!("n{}", self.chance.below(12));
                match self.chance.below(8) {
                    0 => ("leave the hall", Some(ShowCommand::Exit(Exit { ticket, nonce, at: None }).into())),
                    1 => {
                        let reason = "wrong person".to_owned();
                        (
                            "undo a scan",
                            Some(ShowCommand::UndoScan(UndoScan { ticket, nonce, reason }).into()),
                        )
                    }
                    _ => {
                        let force = self.chance.chance(100);
                        (
                            "check in",
                            Some(ShowCommand::CheckIn(CheckIn { ticket, nonce, at: None, force }).into()),
                        )
                    }
                }
            }
            Want::Block => {
                let seats = vec![self.chance.one(&SEATS)?.to_string()];
                if self.chance.chance(600) {
                    ("unblock", Some(ShowCommand::Unblock { seats }.into()))
                } else {
                    ("block", Some(ShowCommand::Block { seats, reason: "broken".into() }.into()))
                }
            }
            Want::Manage => {
                if self.chance.chance(120) {
                    ("cancel the show", Some(ShowCommand::CancelShow { reason: "no power".into() }.into()))
                } else {
                    let starts_at = Some(self.facts[usize::from(show)].starts_at);
                    (
                        "change the show",
                        Some(
                            ShowCommand::ChangeShow(ChangeShow {
                                starts_at,
                                on_sale_at: Some(None),
                                ..ChangeShow::default()
                            })
                            .into(),
                        ),
                    )
                }
            }
            Want::Correct => ("correct", Some(self.correction(show, known)?)),
            Want::Nonsense => ("nonsense", Some(self.nonsense(show, known, reserve)?)),
        })
    }

    fn first_seat(&self, payment: PaymentId) -> Option<String> {
        let show = self.acknowledged(payment.journal())?.as_show()?;
        let line = *show.sales.reservation_of(show.sales.payments.get(&payment)?.value()).seats.first()?;
        Some(show.plan.place(line.seat).name.to_owned())
    }

    /// A correction by staff: of the show, or of a paid reservation.
    fn correction(&mut self, show: u8, known: &KnownState) -> Option<Command> {
        let n = i32::try_from(self.chance.below(3)).unwrap_or(0);
        Some(match self.chance.below(6) {
            5 => {
                let details = domain::DetailsPatch {
                    advertising_min: u16::try_from(5 * n).ok(),
                    ..domain::DetailsPatch::default()
                };
                let own_runtime_min = Some(80 + n);
                ShowCommand::ChangeShow(ChangeShow {
                    details: Box::new(details),
                    own_runtime_min,
                    ..ChangeShow::default()
                })
                .into()
            }
            0 => ShowCommand::CorrectFacts(CorrectableFacts {
                runtime_min: Some(90 + n),
                ..CorrectableFacts::default()
            })
            .into(),
            1 => {
                let mut prices = self.facts[usize::from(show)].prices.clone();
                prices.iter_mut().filter(|p| p.amount > 0).for_each(|p| p.amount += 100 * i64::from(n));
                ShowCommand::ChangeShow(ChangeShow { prices: Some(prices), ..ChangeShow::default() }).into()
            }
            2 => {
                // Never below the limit that the show began with, so that customers can still buy.
                let first = self.facts[usize::from(show)].rules.max_seats_per_customer;
                let limit = first.map(|first| first.saturating_add(n.unsigned_abs()));
                ShowCommand::ChangeShow(ChangeShow {
                    max_seats_per_customer: Some(limit),
                    ..ChangeShow::default()
                })
                .into()
            }
            3 => {
                let reservation = *self.chance.one(&known.paid)?;
                let contact = self.chance.chance(500).then(|| Contact::counted(&format!("{n}@example.org")));
                ShowCommand::RequestConfirmation { reservation, contact }.into()
            }
            _ => {
                let reservation = *self.chance.one(&known.paid)?;
                let state = self.truths[usize::from(show)].show()?;
                let seats = &state.sales.reservations.get(&reservation)?.value().seats;
                let from = state.plan.place(seats.first()?.seat).name.to_owned();
                let to = (*self.chance.one(&SEATS)?).to_owned();
                let (blocks_old, chance) = (self.chance.chance(300), self.chance32());
                let moves = vec![(from, to)];
                let reason = "broken".into();
                ShowCommand::MoveSeats(MoveSeats {
                    reservation,
                    moves,
                    reason,
                    blocks_old,
                    by_staff: true,
                    chance,
                })
                .into()
            }
        })
    }

    fn nonsense(
        &mut self,
        show: u8,
        known: &KnownState,
        reserve: impl Fn(&mut Self, SeatSelection) -> Command,
    ) -> Option<Command> {
        let id = self.names.journals[usize::from(show)];
        let at = wall(0, 0);
        let seat = |name: &str, category: Option<&str>| (name.to_owned(), category.map(str::to_owned));
        let refund = RefundId::new(id, at, self.chance32());
        let unknown_id = ReservationId::new(id, at, 7);
        Some(match self.chance.below(11) {
            0 => reserve(self, SeatSelection::Seats(vec![seat("Z9", None)])),
            1 => reserve(self, SeatSelection::Seats(vec![seat("C1", Some("royal"))])),
            2 => reserve(self, SeatSelection::Seats(Vec::new())),
            3 => reserve(self, SeatSelection::Seats(vec![seat("C1", None), seat("C1", None)])),
            4 => reserve(self, SeatSelection::Seats(vec![seat("A2", None)])),
            5 => reserve(self, SeatSelection::Best { count: 17, kind: None, category: None }),
            6 => {
                ShowCommand::Cancel(Cancel { reservation: unknown_id, seats: None, by_staff: false, refund })
                    .into()
            }
            7 => {
                let payment = PaymentId::new(id, at, 7);
                SalesCommand::Refund(NewRefund {
                    id: refund,
                    payment,
                    amount: None,
                    reason: "x".into(),
                    lines: NamedLines::default(),
                })
                .into()
            }
            8 => {
                let ticket = TicketId::new(id, at, 7);
                ShowCommand::CheckIn(CheckIn { ticket, nonce: "x".into(), at: None, force: false }).into()
            }
            9 => {
                let reservation = *self.chance.one(&known.paid)?;
                let seats = vec![seat("C2", None)];
                ShowCommand::ChangeSeats(ChangeSeats { reservation, seats, by_staff: true }).into()
            }
            _ => reserve(self, SeatSelection::Seats(vec![seat("B1", None), seat("B3", None)])),
        })
    }
}
