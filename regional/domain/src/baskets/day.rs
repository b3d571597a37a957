//! The journal of a cinema's business day. It decides baskets and has their food. Its state is that of a draft without
//! hall, film and seats, so receipts, reports and the archive treat it like a show.

use jiff::Timestamp;
use types::{BasketId, CinemaId, Currency, RegionName, ShowId};

use super::events::{BasketEvent, Failure};
use super::intent::Intent;
use super::state::Status;
use crate::{Command, Created, Event, Obstacle, Refusal, Show, ShowDetails, Terms, Visibility};

/// The first event's content, without the cinema's name, address and time zone.
pub fn day_facts(
    day: ShowId,
    home: RegionName,
    cinema: CinemaId,
    currency: Currency,
    begins_at: Timestamp,
) -> Created {
    Created {
        title: "Food and drink".into(),
        details: ShowDetails { visibility: Visibility::Draft, cleaning_min: 0, ..ShowDetails::default() },
        ..Created::blank(day, home, cinema, currency, begins_at)
    }
}

/// The state of a journal that has only these facts. A quote prices food in it, and so needs no journal.
pub fn unsold(facts: Created) -> Show {
    let at = facts.starts_at;
    Show::new(facts, at)
}

/// Whether a day takes this command, besides those about baskets.
pub(crate) fn takes(command: &Command) -> bool {
    matches!(
        command,
        Command::CancelItems(_)
            | Command::StartPayment(_)
            | Command::SettlePayment { .. }
            | Command::ReturnStray { .. }
            | Command::Refund(_)
            | Command::SettleRefund { .. }
            | Command::RefundManually(_)
            | Command::ReverseHandout(_)
            | Command::ExpireDue
    )
}

pub(super) fn begin(day: &Show, intent: &Intent, terms: Option<&Terms>) -> Result<Vec<Event>, Refusal> {
    if day.baskets.get(intent.id).is_some() {
        return Ok(Vec::new());
    }
    let has_food = intent.parts.iter().any(|part| part.reservation.show() == day.id());
    if has_food && intent.currency != day.plan.facts.currency {
        return Err(Refusal::WrongState(Obstacle::OtherCurrency));
    }
    let changed = (terms != day.terms()).then(|| Event::TermsChanged {
        terms: terms.cloned().map(Box::new),
        was: day.terms().cloned().map(Box::new),
    });
    Ok(changed.into_iter().chain([BasketEvent::Begun(intent.clone()).into()]).collect())
}

pub(super) fn commit(day: &Show, basket: BasketId) -> Vec<Event> {
    let is_open = day.baskets.get(basket).is_some_and(|found| found.status == Status::Begun);
    event_if(is_open, BasketEvent::Committed { basket })
}

pub(super) fn abort(day: &Show, basket: BasketId, failure: Option<&Failure>) -> Vec<Event> {
    let is_open = day.baskets.get(basket).is_none_or(|found| found.status == Status::Begun);
    event_if(is_open, BasketEvent::Aborted { basket, failure: failure.cloned() })
}

pub(super) fn finish(day: &Show, basket: BasketId) -> Vec<Event> {
    let is_due =
        day.baskets.get(basket).is_some_and(|found| found.status != Status::Begun && !found.is_finished);
    event_if(is_due, BasketEvent::Finished { basket })
}

pub(super) fn mark_item(day: &Show, code: &str, sold_out: bool) -> Vec<Event> {
    let is_news = day.baskets.sold_out.contains(code) != sold_out;
    event_if(is_news, BasketEvent::ItemMarked { code: code.into(), sold_out })
}

fn event_if(condition: bool, event: BasketEvent) -> Vec<Event> {
    if condition { vec![event.into()] } else { Vec::new() }
}
