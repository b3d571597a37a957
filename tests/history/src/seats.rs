//! A slow and simple interpretation of a journal: which reservation has which seat, and which payment paid for it. It
//! shares no code with the show core, and rejects events that the core must never have decided.

use std::collections::{BTreeMap, BTreeSet};

use common::{GiftCodeId, PaymentId, RefundId, ReservationId};
use show::book::{BookEvent, Worth};
use show::{CommandRecord, Event, SeatLine};

use super::{Charge, ModelPayment, ModelReservation, ProviderRecords, ProviderRefund};

/// The state after reading a journal.
#[derive(Clone, Debug, Default)]
pub struct ShowState {
    /// The taken seats with their reservation, `None` for blocked seats. Free seats are not in the map.
    taken: BTreeMap<u32, Option<ReservationId>>,
    pub reservations: BTreeMap<ReservationId, Held>,
    pub payments: BTreeMap<PaymentId, Paid>,
    pub refunds: BTreeMap<RefundId, Back>,
    /// What this journal did as a provider: it paid with gift cards, or with tickets that were exchanged.
    pub provided: ProviderRecords,
    balances: BTreeMap<GiftCodeId, i64>,
    cards: BTreeMap<PaymentId, GiftCodeId>,
}

#[derive(Clone, Debug, Default)]
pub struct Held {
    pub now: ModelReservation,
    /// The seats that it had when it ended.
    given_up: Vec<u32>,
    /// The payment that issued the tickets.
    paid_with: Option<PaymentId>,
    /// The captured payments, including partial ones.
    payments: Vec<PaymentId>,
}

#[derive(Clone, Debug, Default)]
pub struct Paid {
    pub reservation: Option<ReservationId>,
    pub amount: i64,
    /// The journal says that the money was captured.
    pub came: bool,
    /// What the provider refused to refund, and staff have not returned yet.
    pub owed: i64,
    /// What staff returned without the provider.
    pub returned_manually: i64,
    /// What pays for another reservation since an exchange.
    transferred: i64,
    /// It left a part of the total due.
    pub is_partial: bool,
    pub by_provider: bool,
    pub now: ModelPayment,
}

#[derive(Clone, Debug)]
pub struct Back {
    pub payment: PaymentId,
    pub amount: i64,
    pub failed: bool,
    pub open: bool,
}

fn numbers(lines: &[SeatLine]) -> Vec<u32> {
    lines.iter().map(|line| line.seat).collect()
}

impl ShowState {
    /// Reads one group. Returns `Err` for a seat with two holders (S1) or an impossible payment (S5).
    pub fn read(&mut self, group: &CommandRecord) -> Result<(), (&'static str, String)> {
        group.events.iter().try_for_each(|event| self.event(event))
    }

    fn event(&mut self, event: &Event) -> Result<(), (&'static str, String)> {
        match event {
            Event::Reserved { reservation, seats, .. } => {
                let seats = numbers(seats);
                self.take(&seats, Some(*reservation))?;
                let held =
                    Held { now: ModelReservation { status: "reserved".into(), seats }, ..Held::default() };
                if self.reservations.insert(*reservation, held).is_some() {
                    return Err(("S7", format!("{reservation} is created twice")));
                }
            }
            Event::SeatsChanged { reservation, seats, .. } => {
                let old = self.held(reservation)?.now.seats.clone();
                self.free(&old);
                let seats = numbers(seats);
                self.take(&seats, Some(*reservation))?;
                self.held(reservation)?.now.seats = seats;
            }
            Event::Lapsed { reservation } => self.end(reservation, "expired", true)?,
            Event::Extended { reservation, .. } => {
                self.held(reservation)?;
            }
            Event::PaymentStarted { payment, reservation, amount, method, .. } => {
                let by_provider = *method != show::Method::Cash && *amount > 0;
                let now = ModelPayment { status: "pending".into(), refunded: 0 };
                let reservation = Some(*reservation);
                let paid = Paid { reservation, amount: *amount, by_provider, now, ..Paid::default() };
                if self.payments.insert(*payment, paid).is_some() {
                    return Err(("S7", format!("{payment} is started twice")));
                }
            }
            Event::PaymentPrepared { .. }
            | Event::ExchangeStarted { .. }
            | Event::ExchangeDeclined { .. }
            | Event::Voucher(_)
            | Event::PaymentDisputed { .. }
            | Event::PaymentPending { .. }
            | Event::StrayReturned { .. } => {}
            Event::Book(event) => self.book_event(event)?,
            Event::Exchanged { payment, shares, .. } => {
                for share in shares {
                    let paid = self.paid(&share.payment)?;
                    paid.transferred += share.amount;
                    if !paid.came || paid.kept() < 0 {
                        return Err(("S5", format!("more of {} is exchanged than was kept", share.payment)));
                    }
                }
                let amount = shares.iter().map(|share| share.amount).sum();
                self.provided.charges.push(Charge { id: *payment, amount, captured: true });
            }
            Event::TransferReturned { payment, refund, shares } => {
                for share in shares {
                    self.paid(&share.payment)?.transferred -= share.amount;
                }
                let amount = shares.iter().map(|share| share.amount).sum();
                self.provided.refunds.push(ProviderRefund { id: *refund, charge: *payment, amount });
            }
            Event::MoneyReturned(back) => self.give_back(back.refund, back.payment, back.amount)?,
            Event::PaymentCompleted { payment, .. } | Event::PartPaid { payment } => {
                let is_partial = matches!(event, Event::PartPaid { .. });
                let paid = self.paid(payment)?;
                paid.is_partial = is_partial;
                (paid.came, paid.now.status) = (true, "completed".into());
                let reservation = paid.reservation;
                if let Some(reservation) = reservation {
                    let held = self.held(&reservation)?;
                    if held.now.status != "reserved" {
                        return Err((
                            "S5",
                            format!("{payment} pays for {reservation}, whose status is {}", held.now.status),
                        ));
                    }
                    held.payments.push(*payment);
                    if !is_partial {
                        held.now.status = "paid".into();
                        held.paid_with = Some(*payment);
                    }
                }
            }
            Event::PaymentFailed { payment, .. } => self.paid(payment)?.now.status = "failed".into(),
            Event::PaymentUnclaimed { payment, refund } => {
                let paid = self.paid(payment)?;
                (paid.came, paid.reservation) = (true, None);
                let amount = paid.amount;
                self.give_back(*refund, *payment, amount)?;
            }
            Event::Canceled(cancellation) => {
                if let Some(back) = &cancellation.refund {
                    self.give_back(back.refund, back.payment, back.amount)?;
                }
                let held = self.held(&cancellation.reservation)?;
                let gone: BTreeSet<u32> = cancellation.seats.iter().copied().collect();
                if held.now.seats.iter().all(|seat| gone.contains(seat)) {
                    self.end(&cancellation.reservation, "canceled", true)?;
                } else {
                    held.now.seats.retain(|seat| !gone.contains(seat));
                    let gone: Vec<u32> = gone.into_iter().collect();
                    self.free(&gone);
                }
            }
            Event::RefundStarted { refund, payment, amount, release, .. } => {
                self.give_back(*refund, *payment, *amount)?;
                let paid = self.paid(payment)?;
                paid.owed = (paid.owed - amount).max(0);
                if let Some(reservation) = paid.reservation
                    && self.is_fully_refunded(&reservation)
                {
                    self.end(&reservation, "refunded", *release)?;
                }
            }
            Event::Retaken { reservation } => {
                let held = self.held(reservation)?;
                held.now.status = "reserved".into();
                held.now.seats = std::mem::take(&mut held.given_up);
                let seats = held.now.seats.clone();
                self.take(&seats, Some(*reservation))?;
            }
            Event::SeatsMoved { reservation, moves, .. } => {
                for moved in moves {
                    let held = self.held(reservation)?;
                    let Some(seat) = held.now.seats.iter_mut().find(|seat| **seat == moved.from) else {
                        return Err(("S1", format!("{reservation} does not have seat {}", moved.from)));
                    };
                    *seat = moved.to;
                    self.free(&[moved.from]);
                    self.take(&[moved.to], Some(*reservation))?;
                }
            }
            Event::ConfirmationRequested { reservation, .. } => {
                self.held(reservation)?;
            }
            Event::Blocked { seats, .. } => self.take(seats, None)?,
            Event::Unblocked { seats } => self.free(seats),
            Event::RefundCompleted { refund } => self.refund(refund)?.open = false,
            Event::RefundFailed { refund, .. } => {
                let back = self.refund(refund)?;
                (back.open, back.failed) = (false, true);
                let (payment, amount) = (back.payment, back.amount);
                let paid = self.paid(&payment)?;
                paid.now.refunded -= amount;
                paid.owed += amount;
                paid.restate();
            }
            Event::RefundedManually { payment, amount, .. } => {
                let paid = self.paid(payment)?;
                if *amount > paid.owed {
                    return Err(("S5", format!("{amount} of {payment} is returned, but less was owed")));
                }
                paid.owed -= amount;
                paid.returned_manually += amount;
                paid.now.refunded += amount;
                paid.restate();
            }
            Event::Led { .. }
            | Event::Created(_)
            | Event::Rescheduled { .. }
            | Event::OnSaleChanged { .. }
            | Event::FactsCorrected(_)
            | Event::PricesChanged { .. }
            | Event::SeatLimitChanged { .. }
            | Event::TermsChanged { .. }
            | Event::ItemsChanged { .. }
            | Event::ItemsHandedOut { .. }
            | Event::ShowCanceled { .. }
            | Event::CheckedIn { .. } => {}
        }
        Ok(())
    }

    fn book_event(&mut self, event: &BookEvent) -> Result<(), (&'static str, String)> {
        let (card, change) = match *event {
            BookEvent::Issued(issue) => match issue.worth {
                Worth::GiftCard { amount, .. } => (issue.id, amount),
                Worth::Voucher { .. } => return Ok(()),
            },
            BookEvent::Taken { payment, card, amount } => {
                self.cards.insert(payment, card);
                self.provided.charges.push(Charge { id: payment, amount, captured: true });
                (card, -amount)
            }
            BookEvent::PutBack { refund, payment, amount } => {
                self.provided.refunds.push(ProviderRefund { id: refund, charge: payment, amount });
                (*self.cards.get(&payment).ok_or_else(|| ("S5", format!("{payment} was not taken")))?, amount)
            }
            _ => return Ok(()),
        };
        let balance = self.balances.entry(card).or_default();
        *balance += change;
        if *balance < 0 { Err(("S5", format!("{card} is overdrawn"))) } else { Ok(()) }
    }

    /// Whether the reservation has tickets, and nothing is left to refund.
    fn is_fully_refunded(&self, id: &ReservationId) -> bool {
        self.reservations.get(id).is_some_and(|held| {
            let mut payments = held.payments.iter().filter_map(|id| self.payments.get(id));
            held.now.status == "paid"
                && payments.all(|paid| paid.now.refunded + paid.transferred == paid.amount)
        })
    }

    /// The payments of which money was kept, although their reservation ended without tickets.
    pub fn kept_for_nothing(&self) -> impl Iterator<Item = &PaymentId> {
        let ended = self
            .reservations
            .values()
            .filter(|held| held.paid_with.is_none() && held.now.status != "reserved");
        ended.flat_map(|held| &held.payments).filter(|id| self.payments[*id].kept() != 0)
    }

    fn take(&mut self, seats: &[u32], by: Option<ReservationId>) -> Result<(), (&'static str, String)> {
        for seat in seats {
            if let Some(holder) = self.taken.insert(*seat, by) {
                return Err(("S1", format!("seat {seat} is given to {by:?} while {holder:?} has it")));
            }
        }
        Ok(())
    }

    fn free(&mut self, seats: &[u32]) {
        for seat in seats {
            self.taken.remove(seat);
        }
    }

    fn end(&mut self, id: &ReservationId, status: &str, release: bool) -> Result<(), (&'static str, String)> {
        let held = self.held(id)?;
        held.now.status = status.into();
        let seats = std::mem::take(&mut held.now.seats);
        held.given_up.clone_from(&seats);
        if release {
            self.free(&seats);
        }
        Ok(())
    }

    fn give_back(
        &mut self,
        refund: RefundId,
        payment: PaymentId,
        amount: i64,
    ) -> Result<(), (&'static str, String)> {
        let paid = self.paid(&payment)?;
        paid.now.refunded += amount;
        if paid.now.refunded + paid.transferred > paid.amount {
            return Err(("S5", format!("more of {payment} is refunded than was captured")));
        }
        paid.restate();
        let back = Back { payment, amount, failed: false, open: true };
        if self.refunds.insert(refund, back).is_some() {
            return Err(("S7", format!("{refund} is started twice")));
        }
        Ok(())
    }

    fn held(&mut self, id: &ReservationId) -> Result<&mut Held, (&'static str, String)> {
        self.reservations.get_mut(id).ok_or_else(|| ("S1", format!("there is no {id}")))
    }

    fn paid(&mut self, id: &PaymentId) -> Result<&mut Paid, (&'static str, String)> {
        self.payments.get_mut(id).ok_or_else(|| ("S5", format!("there is no {id}")))
    }

    fn refund(&mut self, id: &RefundId) -> Result<&mut Back, (&'static str, String)> {
        self.refunds.get_mut(id).ok_or_else(|| ("S5", format!("there is no {id}")))
    }

    /// The payment of every reservation that is paid or was paid.
    pub fn pays_for(&self) -> BTreeMap<ReservationId, PaymentId> {
        self.reservations.iter().filter_map(|(id, held)| Some((*id, held.paid_with?))).collect()
    }
}

impl Paid {
    fn kept(&self) -> i64 {
        self.amount - self.now.refunded - self.owed - self.transferred
    }

    fn restate(&mut self) {
        self.now.status = match self.now.refunded {
            0 => "completed",
            all if all == self.amount => "refunded",
            _ => "partially_refunded",
        }
        .into();
    }
}
