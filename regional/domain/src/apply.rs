//! Folds events into the state. The rules of selling are not checked again here. Only an impossible journal is an
//! error: one that does not begin with the show's creation, or that refers to ids which it never created.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;

use crate::admission::Interventions;
use crate::compact::Index;
use crate::exchange::Exchanges;
use crate::keys::{Keys, UsedKey};
use crate::movements::Movements;
use crate::orders::{Buyers, SeatHolds};
use crate::pricing::Series;
use crate::{CommandRecord, Created, Event, Plan, Seat, Show, ShowStatus, Slab, book};

impl Show {
    /// Folds one journal entry. `None` is the state before the show's creation.
    pub fn fold(show: Option<Self>, seq: u64, groups: &[CommandRecord]) -> Result<Option<Self>, String> {
        let mut show = show;
        for (index, group) in groups.iter().enumerate() {
            match &mut show {
                Some(show) => show.apply_group(seq, index, group)?,
                None => show = Self::begin(seq, index, group)?,
            }
        }
        Ok(show)
    }

    /// A journal begins with the entry of its first leader, followed by the show's creation.
    fn begin(seq: u64, index: usize, group: &CommandRecord) -> Result<Option<Self>, String> {
        match group.events.as_slice() {
            [Event::Led { .. }] => Ok(None),
            [Event::Book(opened)] => {
                let facts = book::facts(opened, group.at).ok_or("an event before the book's opening")?;
                Ok(Some(Self { seq, book: Some(Box::default()), ..Self::new(facts, group.at) }))
            }
            [Event::Created(created), rest @ ..] => {
                let mut show = Self::new((**created).clone(), group.at);
                let rest = CommandRecord { events: rest.to_vec(), ..group.clone() };
                show.apply_group(seq, index, &rest)?;
                Ok(Some(show))
            }
            _ => Err(format!("entry {seq}: an event before the show's creation")),
        }
    }

    /// Folds one entry into an existing show.
    pub fn apply<G: Borrow<CommandRecord>>(&mut self, seq: u64, groups: &[G]) -> Result<(), String> {
        for (index, group) in groups.iter().enumerate() {
            self.apply_group(seq, index, group.borrow())?;
        }
        Ok(())
    }

    /// Folds the group with this index within entry `seq`.
    pub fn apply_group(&mut self, seq: u64, index: usize, group: &CommandRecord) -> Result<(), String> {
        let entry = u32::try_from(seq).map_err(|_| "a journal has too many entries")?;
        let (mut sold, mut touches_show) = (Vec::new(), false);
        for event in &group.events {
            self.record_intervention(event, group);
            self.event(event, group).map_err(|why| format!("entry {seq}: {why}"))?;
            let facts = event.facts();
            touches_show |= facts.touches_show;
            self.record_refund_of_exchange(&facts, group.by);
            let changed = self.record_change(&facts, group.at.into());
            if let Some(slot) = changed {
                self.update_redemptions(slot, event, group.at);
                self.suspend_deadline(slot);
            }
            // The other system has issued the receipts of imported tickets.
            let has_receipts = |order: &crate::Reservation| order.was_sold() && !order.is_imported();
            sold.extend(changed.filter(|slot| has_receipts(&self.reservations[*slot])));
        }
        // After all events, so that one command results in one receipt for each reservation.
        for slot in sold {
            self.issue_receipt(slot, group);
            self.book_receipt(entry, slot);
        }
        self.book_movements(entry, group);
        self.revision += u32::from(touches_show && group.by.is_some());
        let index = u32::try_from(index).map_err(|_| "an entry has too many groups")?;
        if let Some(key) = group.key {
            self.keys.remember(UsedKey::new(key, entry, index, group.at));
        }
        self.keys.forget(group.at);
        self.last_at = self.last_at.max(group.at);
        self.seq = seq;
        Ok(())
    }

    pub(crate) fn new(mut facts: Created, at: Timestamp) -> Self {
        let show = facts.show;
        let terms = facts.terms.take().map(Arc::from);
        let plan = Arc::new(Plan::new(facts));
        Self {
            seats: vec![Seat::FREE; plan.seats() as usize].into(),
            starts_at: plan.facts.starts_at,
            delay_min: 0,
            time_changes: Vec::new(),
            on_sale_at: plan.facts.on_sale_at,
            plan,
            terms,
            series: Series::default(),
            movements: Movements::default(),
            status: ShowStatus::Scheduled,
            returns_kept: false,
            revision: 0,
            seq: 0,
            last_at: at,
            led_at: at.into(),
            reservations: Slab::of(show),
            payments: Slab::of(show),
            refunds: Slab::of(show),
            strays: BTreeSet::new(),
            redemptions: BTreeMap::new(),
            applied_redemptions: BTreeMap::new(),
            book: None,
            baskets: crate::baskets::Baskets::default(),
            waiting: crate::waiting::WaitingList::default(),
            blocks: BTreeMap::new(),
            more_categories: Vec::new(),
            tickets: Index::default(),
            imported: BTreeMap::new(),
            buyers: Buyers::default(),
            persons: crate::orders::Persons::default(),
            editions: BTreeMap::new(),
            exchanges: Exchanges::default(),
            seat_holds: SeatHolds::default(),
            admissions: Vec::new(),
            nonces: Index::default(),
            interventions: Interventions::default(),
            keys: Keys::default(),
            deadlines: BTreeSet::new(),
        }
    }

    fn event(&mut self, event: &Event, group: &CommandRecord) -> Result<(), String> {
        let at = group.at;
        match event {
            Event::Led { .. } => self.led_at = at.into(),
            Event::Created(_) => return Err("created twice".into()),
            Event::Rescheduled { starts_at, .. } => self.rescheduled(*starts_at),
            Event::Delayed { minutes, .. } => self.delay_min = *minutes,
            Event::OnSaleChanged { on_sale_at, .. } => self.on_sale_changed(*on_sale_at),
            Event::FactsCorrected(correction) => self.facts_corrected(correction),
            Event::DetailsChanged(change) => self.details_changed(change),
            Event::FilmChanged(change) => self.film_changed(&change.now),
            Event::SeatLimitChanged { limit, .. } => self.seat_limit_changed(*limit),
            Event::ShowCanceled { returns_kept, .. } => self.show_canceled(*returns_kept),

            Event::Blocked { seats, reason } => self.blocked(seats, reason)?,
            Event::Unblocked { seats } => self.unblocked(seats)?,
            Event::HallChanged(change) => self.hall_changed(change),
            Event::Reseated { reservation, moves, .. } => self.reseated(*reservation, moves)?,
            Event::SeatsMoved { reservation, moves, .. } => self.seats_moved(*reservation, moves)?,

            Event::Reserved { reservation, seats, expires_at, .. } => {
                self.reserved(event, *reservation, seats, *expires_at, group)?
            }
            Event::SeatsChanged { reservation, seats, waived, .. } => {
                self.seats_changed(*reservation, seats, waived, group)?
            }
            Event::TicketsImported { reservation, tickets } => {
                self.tickets_imported(*reservation, tickets)?
            }
            Event::Lapsed { reservation } => self.lapsed(*reservation, at)?,
            Event::Extended { reservation, expires_at } => self.extended(*reservation, *expires_at)?,
            Event::KeptForCounter { reservation, expires_at } => {
                self.kept_for_counter(*reservation, *expires_at)?
            }
            Event::Retaken { reservation } => self.retaken(*reservation, at)?,
            Event::ItemsChanged { reservation, items } => self.items_changed(*reservation, items)?,
            Event::ItemsCanceled { reservation, items } => self.items_canceled(*reservation, items)?,
            Event::ItemsHandedOut { reservation } => self.items_handed_out(*reservation, at)?,
            Event::ConfirmationRequested { reservation, contact } => {
                self.confirmation_requested(*reservation, contact.as_ref())?
            }
            Event::TicketsReissued { reservation, tickets } => self.reissued(*reservation, tickets, at)?,
            Event::AccountsLinked { account, other } => self.persons.link(*account, *other),
            Event::Canceled(cancellation) => self.canceled(cancellation, at)?,

            Event::Credited { reservation, lines } => self.credited(*reservation, lines)?,
            Event::PricesChanged { prices, from_card, .. } => self.prices_changed(prices, *from_card),
            Event::TermsChanged { terms, .. } => self.terms_changed(terms.as_deref()),

            Event::PaymentStarted { payment, reservation, method, amount, token, book } => {
                let source = (token.as_deref(), *book);
                self.payment_started(*payment, *reservation, *method, *amount, source, group)?
            }
            Event::PaymentPrepared { payment, reference } => self.payment_prepared(*payment, reference)?,
            Event::PaymentDisputed { payment, dispute } => self.payment_disputed(*payment, *dispute)?,
            Event::PaymentPending { payment } => self.payment_pending(*payment)?,
            Event::PaymentCompleted { payment, tickets } => self.paid(*payment, tickets, at)?,
            Event::PartPaid { payment } => self.part_paid(*payment, at)?,
            Event::PaymentFailed { payment, reason, declined } => {
                self.payment_failed(*payment, reason, *declined, at)?
            }
            Event::PaymentUnclaimed { payment, refund } => self.payment_unclaimed(*payment, *refund, at)?,
            Event::StrayReturned { payment, .. } => self.stray_returned(*payment)?,
            Event::MoneyReturned(back) => self.money_returned(back, at)?,
            Event::RefundStarted { refund, payment, amount, reason, release, keeps_seats, .. } => {
                self.refund_started(*refund, *payment, *amount, reason, at)?;
                if !keeps_seats {
                    self.end_if_refunded(*payment, *release, at)?;
                }
            }
            Event::RefundCompleted { refund } => self.refund_completed(*refund)?,
            Event::RefundFailed { refund, reason } => self.refund_failed(*refund, reason)?,
            Event::RefundedManually { payment, amount, cash, .. } => {
                self.refunded_manually(*payment, *amount, *cash, at)?
            }
            Event::CashOwed { refund } => self.cash_owed(*refund)?,
            Event::HandoutReversed { payment, handout } => self.handout_reversed(*payment, *handout)?,

            Event::CheckedIn { ticket, nonce, at, purpose, .. } => {
                self.checked_in(*ticket, nonce, *at, *purpose, group)?
            }

            Event::ExchangeStarted { reservation, trade_in } => self.exchange_started(*reservation, trade_in),
            Event::ExchangeDeclined { payment } => self.exchange_declined(*payment),
            Event::Exchanged { reservation, successor, payment, shares } => {
                self.exchanged(*reservation, *successor, *payment, shares)?
            }
            Event::TransferReturned { payment, refund, shares } => {
                self.transfer_returned(*payment, *refund, shares)?
            }

            Event::Book(event) => {
                self.book.as_mut().ok_or("a show is no book")?.apply(event, group)?;
                self.note_reversal(event);
            }
            Event::Basket(event) => self.apply_basket(event, at)?,
            Event::Waiting(event) => self.waiting.apply(event, at)?,
            Event::Voucher(event) => self.apply_voucher(**event, at)?,
            Event::RecordsOpened { .. } | Event::Stored(_) => return Err("a show holds no records".into()),
        }
        Ok(())
    }
}
