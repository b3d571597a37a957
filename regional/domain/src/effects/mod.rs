//! Effects: what a command meant for orders, payments, gift codes and the show. Mails, webhook events and audit lines format them.
//!
//! [`apply`] and [`fold`] give a listener the effects of each record before they apply the next one. A fold without a listener
//! does not pass through this module.
//!
//! Invariant: effects borrow the state as their record left it, so no listener can see a later one.

mod emit;
mod kinds;

use std::borrow::Borrow;

use types::ReservationId;

pub use kinds::{CancelCause, CodeEffect, Effect, OrderEffect, PaymentEffect, SettingsEffect};

use crate::{Aggregate, CommandRecord, Credit, Event, JournalState, Show};

pub type Listener<'l> = &'l mut dyn FnMut(&Effects<'_>);

/// The effects of record `index` of entry `seq`.
pub struct Effects<'a> {
    pub state: &'a JournalState,
    pub show: Option<&'a Show>,
    pub seq: u64,
    pub index: usize,
    pub record: &'a CommandRecord,
    /// Each with the position of its event in the record, from which messages get their ids.
    pub list: Vec<(usize, Effect<'a>)>,
    /// The record is the old order's part of an exchange, or of a later refund. The new order has a record of its own.
    pub is_transfer: bool,
}

/// As [`Aggregate::apply`], with a listener.
pub fn apply<R: Borrow<CommandRecord>>(
    state: &mut JournalState,
    seq: u64,
    records: &[R],
    listener: Listener<'_>,
) -> Result<(), String> {
    let mut records = records.iter().enumerate();
    records.try_for_each(|(index, record)| apply_record(state, seq, index, record.borrow(), listener))
}

/// As [`Aggregate::fold`], with a listener.
pub fn fold(
    mut state: Option<JournalState>,
    seq: u64,
    records: &[CommandRecord],
    listener: Listener<'_>,
) -> Result<Option<JournalState>, String> {
    for (index, record) in records.iter().enumerate() {
        if let Some(state) = &mut state {
            apply_record(state, seq, index, record, listener)?;
        } else if let Some(created) = JournalState::fold(None, seq, &records[..=index])? {
            announce(state.insert(created), index, record, listener);
        }
    }
    Ok(state)
}

/// For the record that created a journal, or began a leadership. `state` must end with it.
pub fn announce(state: &JournalState, index: usize, record: &CommandRecord, listener: Listener<'_>) {
    emit::emit(state, index, record, None, listener);
}

fn apply_record(
    state: &mut JournalState,
    seq: u64,
    index: usize,
    record: &CommandRecord,
    listener: Listener<'_>,
) -> Result<(), String> {
    let live_before = emit::live_order_with_refund(state, record);
    state.apply_record(seq, index, record)?;
    emit::emit(state, index, record, live_before, listener);
    Ok(())
}

impl<'a> Effects<'a> {
    pub fn iter(&self) -> impl Iterator<Item = Effect<'a>> {
        self.list.iter().map(|(_, effect)| *effect)
    }

    /// The lines of an order that the record takes back.
    pub fn credits(&self, order: ReservationId) -> impl Iterator<Item = &'a Credit> {
        self.record.events.iter().flat_map(move |event| match event {
            Event::Credited { reservation, lines } if *reservation == order => lines.as_slice(),
            _ => &[],
        })
    }

    /// The name of a seat that an effect mentions.
    pub fn seat_name(&self, seat: u32) -> &'a str {
        self.show.map_or("", |show| show.plan.place(seat).name)
    }
}
