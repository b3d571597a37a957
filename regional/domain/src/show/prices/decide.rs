//! Decides changes of prices and terms, and applies the limits in the terms.

use crate::{ChangeShow, Event, Line, Refusal, SalesChannel, SeatLine, Show, Terms};

/// The changes of prices and terms. The caller has checked that the show can be changed.
pub(crate) fn change_terms(show: &Show, command: &ChangeShow) -> Vec<Event> {
    let facts = &show.plan.facts;
    let mut events = Vec::new();
    let from_card = command.prices.is_none() && command.prices_from_card.unwrap_or(facts.prices_from_card);
    let wanted = if from_card { &command.card_prices } else { &command.prices };
    // The sender may have chosen them for the hall that the show has just left.
    let fitted = wanted
        .as_ref()
        .filter(|_| show.plan.halls() > 1)
        .map(|prices| crate::prices_for(prices, &show.plan.places().map(|place| place.kind).collect()));
    let prices = fitted.as_ref().or(wanted.as_ref()).unwrap_or(&facts.prices);
    if *prices != facts.prices || from_card != facts.prices_from_card {
        events.push(Event::PricesChanged { prices: prices.clone(), was: facts.prices.clone(), from_card });
    }
    if command.terms.is_some() || command.ticket_tax.is_some() {
        let own =
            command.ticket_tax.clone().unwrap_or_else(|| show.sales.terms().and_then(Terms::own_ticket_rate));
        let terms = command.terms.as_ref().map_or(show.sales.terms(), Option::as_deref);
        let terms = terms.cloned().unwrap_or_default().with_own_ticket_rate(own).stored();
        if terms.as_deref() != show.sales.terms() {
            events.push(Event::TermsChanged { terms, was: show.sales.terms().cloned().map(Box::new) });
        }
    }
    events
}

/// Refuses more tickets than an order `had` of a category that is not sold in its channel. Staff can also choose those
/// of the counter. The present terms apply, because the price comes from the present list: a category may be newer than
/// the order's terms.
pub(crate) fn within_channels(
    show: &Show,
    seats: &[SeatLine],
    had: &[Line],
    channel: SalesChannel,
    by_staff: bool,
) -> Result<(), Refusal> {
    for category in show.sales.terms().into_iter().flat_map(|terms| &terms.categories) {
        let is_open = |sold: &SalesChannel| *sold == channel || (by_staff && *sold == SalesChannel::Counter);
        if category.channels.is_empty() || category.channels.iter().any(is_open) {
            continue;
        }
        let wanted = seats.iter().filter(|line| line.category == category.code).count();
        if wanted > had.iter().filter(|line| show.sales.category(line.category) == category.code).count() {
            return Err(Refusal::CategoryNotOffered { category: category.code.clone() });
        }
    }
    Ok(())
}

/// Refuses more tickets of a category than one order may have.
pub(crate) fn within_category_limits(terms: Option<&Terms>, seats: &[SeatLine]) -> Result<(), Refusal> {
    for category in terms.into_iter().flat_map(|terms| &terms.categories) {
        let count = seats.iter().filter(|line| line.category == category.code).count();
        if let Some(limit) = category.max_per_order.filter(|limit| count > *limit as usize) {
            return Err(Refusal::CategoryLimit { category: category.code.clone(), limit });
        }
    }
    Ok(())
}
