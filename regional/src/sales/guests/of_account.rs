//! Lets an account use the orders that guests made with its verified address. Its access token names these guests.
//!
//! Invariant: a request about such an order runs as one of its guest, as after the link in the guest's mail. So the rules
//! of selling and the journal know only one customer for each order.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use common::authz::Authorized;
use common::{Problem, UserId};
use domain::Sales;
use engine::leaders::LeaderError;

use crate::runtime::app::App;

/// A layer between the check of the route's permission and its handler.
pub async fn act_for_guest(
    State(app): State<App>,
    mut request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let caller = request.extensions().get::<Authorized>();
    if let Some(caller) =
        caller.filter(|caller| !caller.guests().is_empty() && caller.needs_ownership()).cloned()
    {
        // `/v1/tickets/{id}.pdf`, for instance.
        let id = request.uri().path().split(['/', '.']).nth(3).unwrap_or_default().to_owned();
        if let Some(guest) = customer_of(&app, &id).await?.and_then(|customer| caller.for_guest(customer)) {
            request.extensions_mut().insert(guest);
        }
    }
    Ok(next.run(request).await)
}

/// The customer of a reservation, payment or ticket.
async fn customer_of(app: &App, id: &str) -> Result<Option<UserId>, Problem> {
    let Some(journal) = common::ids::journal_in(id) else { return Ok(None) };
    match app.engine.leaders.get(journal).await {
        Ok(handle) => Ok(handle.read(|sales| customer_in(sales, id))),
        Err(LeaderError::NoJournal) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

fn customer_in(sales: &Sales, id: &str) -> Option<UserId> {
    if let Ok(payment) = id.parse() {
        sales.reservation_of(sales.payments.get(&payment)?.value()).customer
    } else if let Ok(ticket) = id.parse() {
        sales.ticket(ticket)?.0.customer
    } else {
        sales.reservations.get(&id.parse().ok()?)?.customer
    }
}
