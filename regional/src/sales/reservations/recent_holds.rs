//! The limit on plain holds across a cinema's shows, for a network address and for a guest's session.
//!
//! A hold must stay cheap and lasts only minutes, so each process counts in memory, for the shows that it leads. It looks at
//! these shows only when a caller has recent holds in many of them.

use std::collections::{BTreeMap, HashMap};
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use common::authz::Authorized;
use common::{CinemaId, JournalId, Problem, ReservationId, UserId, clock};
use domain::{CommandRequest, Refusal, ReservationStatus, Sales, SeatSelection, ShowCommand};
use jiff::{SignedDuration, Timestamp};

use crate::runtime::app::App;
use crate::runtime::commands::require_show;
use crate::runtime::origin::subscriber;

/// The limits apply to holds in this many other shows or more, so a rush on a few shows does not meet them.
const MANY_SHOWS: usize = 5;
const SEATS_OF_NETWORK: usize = 200;
const SEATS_OF_GUEST: usize = 40;
/// Bounds the memory. Further ones have only the limits of each show.
const MAX_HOLDERS: usize = 50_000;
/// A holder's list for one show is pruned at this length, and whenever it has doubled.
const PRUNED_AT: usize = 64;
const SWEEP_EVERY: SignedDuration = SignedDuration::from_secs(60);

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Holder {
    Network(IpAddr),
    Guest(UserId),
}

struct Hold {
    id: ReservationId,
    /// The seats that a request asks for, as long as it runs.
    asked: Weak<usize>,
    until: Timestamp,
}

type ByShow = BTreeMap<JournalId, Vec<Hold>>;

#[derive(Default)]
pub(super) struct RecentHolds(Mutex<Holders>);

#[derive(Default)]
struct Holders {
    all: HashMap<(CinemaId, Holder), ByShow>,
    swept_at: Timestamp,
}

/// Refuses a customer's request for more seats beyond the limit. Keep the result until the command is decided: it makes
/// concurrent requests count.
pub(super) async fn admit(
    app: &App,
    authorized: &Authorized,
    from: Option<IpAddr>,
    request: &CommandRequest<ShowCommand>,
) -> Result<Option<Arc<usize>>, Problem> {
    let actor = authorized.actor()?;
    let network = from.map(|from| (Holder::Network(subscriber(from)), SEATS_OF_NETWORK));
    let guest = actor.claims.guest.then_some((Holder::Guest(actor.user()), SEATS_OF_GUEST));
    let Some((id, seats)) = network.or(guest).and_then(|_| asked_by_customer(&request.command)) else {
        return Ok(None);
    };
    let found = require_show(app, id.journal()).await?.read(|show| {
        let adds = show
            .sales
            .reservations
            .get(&id)
            .is_none_or(|had| had.customer.is_some() && had.seats.len() < seats);
        let is_repeated = request.key.is_some_and(|key| show.head.has_executed(key));
        (adds && !is_repeated).then_some((show.plan.facts.cinema, show.plan.facts.rules.hold_secs))
    });
    let Some((cinema, hold_secs)) = found else { return Ok(None) };
    let (now, asked) = (clock::now(), Arc::new(seats));
    let until = now + SignedDuration::from_secs(hold_secs.into());

    let mut holders = app.state::<RecentHolds>().0.lock().unwrap_or_else(PoisonError::into_inner);
    holders.sweep(now);
    for (holder, limit) in guest.into_iter().chain(network) {
        if holders.all.len() >= MAX_HOLDERS && !holders.all.contains_key(&(cinema, holder)) {
            continue;
        }
        let shows = holders.all.entry((cinema, holder)).or_default();
        if shows.len() >= MANY_SHOWS && is_beyond(&held_elsewhere(app, shows, id.journal()), limit) {
            return Err(Refusal::HoldLimit { until, seats: Vec::new() }.into());
        }
        let holds = shows.entry(id.journal()).or_default();
        if holds.len() >= PRUNED_AT && holds.len().is_power_of_two() {
            prune(app, id.journal(), holds);
        }
        holds.push(Hold { id, asked: Arc::downgrade(&asked), until });
    }
    Ok(Some(asked))
}

fn is_beyond(seats_by_show: &[usize], limit: usize) -> bool {
    seats_by_show.len() >= MANY_SHOWS && seats_by_show.iter().sum::<usize>() >= limit
}

fn asked_by_customer(command: &ShowCommand) -> Option<(ReservationId, usize)> {
    match command {
        ShowCommand::Reserve(new) if new.customer.is_some() && !new.by_staff => {
            let seats = match &new.selection {
                SeatSelection::Seats(seats) => seats.len(),
                SeatSelection::Best { count, .. } => *count,
                SeatSelection::Party { categories, .. } => categories.len(),
            };
            Some((new.id, seats))
        }
        ShowCommand::ChangeSeats(change) if !change.by_staff => {
            Some((change.reservation, change.seats.len()))
        }
        _ => None,
    }
}

fn held_elsewhere(app: &App, shows: &mut ByShow, here: JournalId) -> Vec<usize> {
    let others = shows.iter_mut().filter(|(show, _)| **show != here);
    let seats = others.map(|(show, holds)| prune(app, *show, holds)).filter(|seats| *seats > 0).collect();
    shows.retain(|_, holds| !holds.is_empty());
    seats
}

/// Forgets the holds that were refused, paid or ended, and returns the seats of the others.
fn prune(app: &App, show: JournalId, holds: &mut Vec<Hold>) -> usize {
    let (handle, mut seats) = (app.engine.leaders.get_if_led(show), BTreeMap::new());
    holds.retain(|hold| {
        let asked = hold.asked.upgrade().map(|seats| *seats);
        let held = asked.or_else(|| handle.as_ref()?.read(|sales| seats_of_hold(sales, hold.id)));
        seats.extend(held.map(|held| (hold.id, held)));
        held.is_some()
    });
    seats.values().sum()
}

/// Reservations for the counter have the limits of [`super::keeping`].
fn seats_of_hold(sales: &Sales, id: ReservationId) -> Option<usize> {
    let order = sales.reservations.get(&id)?;
    (order.status == ReservationStatus::Reserved && !order.pays_at_counter).then(|| order.seats.len())
}

impl Holders {
    fn sweep(&mut self, now: Timestamp) {
        if now < self.swept_at + SWEEP_EVERY {
            return;
        }
        self.swept_at = now;
        self.all.retain(|_, shows| {
            shows.retain(|_, holds| holds.last().is_some_and(|newest| newest.until > now));
            !shows.is_empty()
        });
    }
}
