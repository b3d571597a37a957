//! Decides the commands that reschedule, correct and cancel a show, and whether it is on sale.

use jiff::Timestamp;
use types::RefundId;

use crate::sales::orders::no_payment_under_way;
use crate::sales::payments::{refund_ids, spread};
use crate::sales::pricing::settle_canceled_show;
use crate::show::orders::{Canceling, follow_start};
use crate::show::prices::change_terms;
use crate::versions::MONEY;
use crate::{
    ChangeShow, Context, CorrectableFacts, DetailsChange, Event, FactsCorrection, FilmChange, Obstacle,
    Refusal, Reservation, ReservationStatus, SalesChannel, Show, ShowStatus, Verdict, Visibility, WithId,
};

/// Keeps an entry of [`cancel_rest`] below half a megabyte, even if its orders are large and have many fees.
const CREDITS_AT_ONCE: usize = 5_000;

/// `channel` is the counter whenever staff act for somebody else.
pub(crate) fn on_sale(show: &Show, channel: SalesChannel, now: Timestamp) -> Result<(), Refusal> {
    if show.status == ShowStatus::Canceled {
        return Err(Refusal::NotOnSale("the show is canceled"));
    }
    if show.plan.facts.details.visibility == Visibility::Draft {
        return Err(Refusal::NotOnSale("the show is a draft"));
    }
    if show.on_sale_at.is_some_and(|at| now < at) {
        return Err(Refusal::NotOnSale("the sale has not begun"));
    }
    let ends_at = show.sale_ends_at(channel);
    if now >= ends_at {
        let why = if ends_at == show.begins_at() { "the show has begun" } else { "the sale has ended" };
        return Err(Refusal::NotOnSale(why));
    }
    Ok(())
}

/// Changes the start, the sale, the prices, the seat limit, the details or the film. A show that has begun cannot be changed.
pub(crate) fn change(show: &Show, command: &ChangeShow, now: Timestamp) -> Verdict {
    scheduled(show)?;
    if now >= show.begins_at() {
        return Err(Refusal::WrongState(Obstacle::ShowBegun));
    }
    let mut events = Vec::new();
    if let Some(starts_at) = command.starts_at.filter(|at| *at != show.starts_at) {
        events.push(Event::Rescheduled { starts_at, was: Some(show.starts_at) });
        events.extend(follow_start(show, starts_at, now));
    }
    if let Some(on_sale_at) = command.on_sale_at.filter(|at| *at != show.on_sale_at) {
        events.push(Event::OnSaleChanged { on_sale_at, was: show.on_sale_at });
    }
    events.extend(change_terms(show, command));
    let facts = &show.plan.facts;
    if let Some(limit) =
        command.max_seats_per_customer.filter(|limit| *limit != facts.rules.max_seats_per_customer)
    {
        events.push(Event::SeatLimitChanged { limit, was: facts.rules.max_seats_per_customer });
    }
    events.extend(change_details(show, command)?);
    events.extend(change_film(show, command)?);
    // Without events the precondition does not matter, so that a request can be repeated after a lost response.
    if !events.is_empty() && command.if_revision.is_some_and(|seen| seen != show.revision) {
        return Err(Refusal::ShowChanged { revision: show.revision });
    }
    Ok(events)
}

fn change_details(show: &Show, command: &ChangeShow) -> Result<Option<Event>, Refusal> {
    let facts = &show.plan.facts;
    let (format, details) = command.details.applied_to(facts);
    if (format, &details) == (facts.format, &facts.details) {
        return Ok(None);
    }
    if details.visibility == Visibility::Draft && show.has_sales() {
        return Err(Refusal::WrongState(Obstacle::NoDraftAfterSales));
    }
    let change = DetailsChange { format, details, was_format: facts.format, was: facts.details.clone() };
    Ok(Some(Event::DetailsChanged(Box::new(change))))
}

fn change_film(show: &Show, command: &ChangeShow) -> Result<Option<Event>, Refusal> {
    let was = show.plan.facts.film();
    let mut now = command.film.as_deref().unwrap_or(&was).clone();
    if let Some(minutes) = command.own_runtime_min {
        (now.runtime_min, now.has_own_runtime) = (minutes, true);
    }
    if now.movie != was.movie && show.has_sales() {
        return Err(Refusal::WrongState(Obstacle::NoOtherFilmAfterSales));
    }
    Ok((now != was).then(|| Event::FilmChanged(Box::new(FilmChange { now, was }))))
}

/// Ends the sale for good. [`cancel_rest`] cancels the reservations in batches, because those of a full hall
/// would make too large an entry.
pub(crate) fn cancel_show(show: &Show, reason: &str, version: u32) -> Verdict {
    match show.status {
        ShowStatus::Scheduled => {
            Ok(vec![Event::ShowCanceled { reason: reason.to_owned(), returns_kept: version >= MONEY }])
        }
        ShowStatus::Canceled => Ok(Vec::new()),
    }
}

pub(crate) fn scheduled(show: &Show) -> Result<(), Refusal> {
    match show.status {
        ShowStatus::Scheduled => Ok(()),
        ShowStatus::Canceled => Err(Refusal::WrongState(Obstacle::ShowCanceled)),
    }
}

/// Cancels and refunds the remaining reservations, and returns what the cinema kept of ended ones: up to `limit` per call;
/// the next call continues. Skips a reservation with a pending payment until its outcome is known.
pub(crate) fn cancel_rest(
    show: &Show,
    limit: usize,
    chance: u32,
    Context { now, version, .. }: Context,
) -> Verdict {
    if show.status != ShowStatus::Canceled {
        return Err(Refusal::WrongState(Obstacle::ShowNotCanceled));
    }
    let mut ids = refund_ids(RefundId::new(show.id(), now, chance));
    let (mut events, mut credits) = (Vec::new(), 0);
    for reservation in show.left_to_cancel(version).take(limit) {
        let canceling = Canceling::with_show(show, reservation, version);
        let refunds = spread(&show.sales, &reservation, canceling.quote.refund, &mut ids);
        credits += canceling.credits();
        events.extend(canceling.events(refunds));
        if credits >= CREDITS_AT_ONCE {
            break;
        }
    }
    Ok(events)
}

impl Show {
    /// Whether seats are held, or anybody has ever had a ticket or begun to pay. Receipts name the film, and a late
    /// payment can revive an expired reservation.
    pub fn has_sales(&self) -> bool {
        self.sales.payments.values().next().is_some()
            || self.sales.reservations.values().any(|order| order.is_live() || order.has_tickets())
    }

    /// Whether the show is canceled, and [`crate::ShowCommand::CancelRest`] still has work to do, now or later.
    pub fn is_being_canceled(&self) -> bool {
        self.status == ShowStatus::Canceled
            && self
                .sales
                .reservations
                .values()
                .any(|order| order.is_live() || self.has_fees_to_return(&order))
    }

    /// The reservations of a canceled show that can be settled now.
    fn left_to_cancel(&self, version: u32) -> impl Iterator<Item = WithId<'_, Reservation>> {
        self.sales.reservations.values().filter(move |reservation| {
            let is_left = reservation.is_live() || (version >= MONEY && self.has_fees_to_return(reservation));
            is_left && no_payment_under_way(&self.sales, reservation).is_ok()
        })
    }

    /// Whether the cinema keeps more of an ended order than the price of food that was handed out.
    fn has_fees_to_return(&self, reservation: &Reservation) -> bool {
        self.returns_kept
            && reservation.status == ReservationStatus::Canceled
            && reservation.has_tickets()
            && self.sales.paid_minor(reservation) > 0
            && settle_canceled_show(&self.sales, reservation, MONEY).quote.refund > 0
    }
}

/// Corrects a show that has not begun. Past and canceled shows keep the data that they had.
pub(crate) fn correct_facts(show: &Show, wanted: &CorrectableFacts, now: Timestamp) -> Vec<Event> {
    let facts = &show.plan.facts;
    let is_outdated = wanted.read_from.is_some_and(|read| read != (facts.movie, facts.hall));
    if show.status == ShowStatus::Canceled || now >= show.starts_at || is_outdated {
        return Vec::new();
    }
    let correction = wanted.correction_of(show);
    correction.into_iter().map(|correction| Event::FactsCorrected(Box::new(correction))).collect()
}

impl CorrectableFacts {
    /// The fields that differ from the show's, with the show's values. `None` if there are none.
    fn correction_of(&self, show: &Show) -> Option<FactsCorrection> {
        fn field<T: Clone + PartialEq>(wanted: &Option<T>, present: &T) -> [Option<T>; 2] {
            match wanted {
                Some(wanted) if wanted != present => [Some(wanted.clone()), Some(present.clone())],
                _ => [None, None],
            }
        }
        let facts = &show.plan.facts;
        let (mut now, mut was) = (Self::default(), Self::default());
        let runtime_min = self.runtime_min.filter(|_| !facts.has_own_runtime);
        [now.cinema_name, was.cinema_name] = field(&self.cinema_name, &facts.cinema_name);
        [now.time_zone, was.time_zone] = field(&self.time_zone, &facts.time_zone);
        [now.title, was.title] = field(&self.title, &facts.title);
        [now.runtime_min, was.runtime_min] = field(&runtime_min, &facts.runtime_min);
        [now.hall_name, was.hall_name] = field(&self.hall_name, &facts.hall_name);
        [now.country, was.country] = field(&self.country, &facts.country);
        [now.age_rating, was.age_rating] = field(&self.age_rating, &facts.age_rating);
        [now.movie, was.movie] = field(&self.movie, &facts.movie);
        (now != Self::default()).then_some(FactsCorrection { now, was, starts_at: show.starts_at })
    }
}
