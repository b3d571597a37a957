//! The one entrance for customers who keep seats without paying for longer than a hold: for the counter, or through a
//! waiting list. It applies the limits across a cinema's shows, and tells the show which accounts are one person.
//!
//! Invariant: a request is registered under the cinema's lock before its command is sent, and counts as open until the read
//! models have its result. So of two concurrent requests, the later one always sees the earlier one.

mod limits;
mod person;
pub(super) mod store;

use std::net::IpAddr;

use common::{ShowId, UserId};
use domain::{CommandRequest, Show, ShowCommand};

pub(crate) use self::person::Person;
use crate::runtime::app::App;
use crate::runtime::commands::{CommandOutcome, ErrorResponse, require_show, send_to_show};
use crate::runtime::origin::subscriber;

/// Bounds one entry of the journal.
const MAX_LINKED: usize = 200;

/// Sends a command that keeps seats for `customer`, which is one of the person's accounts.
pub(crate) async fn send(
    app: &App,
    show: ShowId,
    (customer, person): (UserId, Person),
    from: Option<IpAddr>,
    request: CommandRequest<ShowCommand>,
) -> Result<CommandOutcome<Show>, ErrorResponse> {
    let handle = require_show(app, show.into()).await?;
    let cinema = handle.read(|show| show.plan.facts.cinema);
    let new = store::NewKeeper {
        id: common::clock::uuid_v7(),
        cinema,
        show,
        customer,
        mailbox: app.origins.in_cinema(cinema, &person.mailbox),
        network: from.map(|from| app.origins.in_cinema(cinema, &subscriber(from).to_string())),
    };
    app.projection_queue.caught_up().await;
    let known = store::register(app, &new, person).await?;
    let others = handle.read(|state| {
        let is_here = |account: &UserId| known.open.contains(&(show, *account)) || state.knows(*account);
        known.accounts.iter().copied().filter(is_here).collect()
    });
    link(app, show, customer, others).await?;
    let outcome = send_to_show(app, show, request).await;
    let result =
        outcome.as_ref().map(|done| done.handle.read(|show| show.head.seq)).map_err(ErrorResponse::status);
    let recorded = match result {
        Ok(seq) => store::settle(app, &new, seq).await,
        Err(status) if status.is_client_error() => store::withdraw(app, &new).await,
        // The command may still take effect.
        Err(_) => Ok(()),
    };
    if let Err(error) = recorded {
        tracing::warn!(%show, %error, "a request for unpaid seats counts as open for a minute");
    }
    outcome
}

/// Before a hold: the orders that an account made as a guest count for its limits. Its token names them, so this asks
/// neither `global` nor the database.
pub(crate) async fn link_guests(
    app: &App,
    show: ShowId,
    account: UserId,
    guests: &[UserId],
) -> Result<(), ErrorResponse> {
    if guests.is_empty() {
        return Ok(());
    }
    let handle = require_show(app, show.into()).await?;
    let others = handle.read(|state| guests.iter().copied().filter(|guest| state.knows(*guest)).collect());
    link(app, show, account, others).await
}

async fn link(
    app: &App,
    show: ShowId,
    account: UserId,
    mut others: Vec<UserId>,
) -> Result<(), ErrorResponse> {
    others.retain(|other| *other != account);
    others.truncate(MAX_LINKED);
    if !others.is_empty() && app.view.version() >= domain::versions::PERSONS {
        let command = ShowCommand::LinkAccounts { account, others };
        let request = CommandRequest::new(command);
        app.engine.leaders.execute(show, request).await?;
    }
    Ok(())
}
