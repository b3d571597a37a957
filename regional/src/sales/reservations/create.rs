//! Turns a request for a new reservation into the show's command: whose the seats are, their sealed contact, and what the
//! idempotency key is bound to.

use std::net::IpAddr;

use common::authz::Authorized;
use common::{Problem, ReservationId, ShowId, clock};
use domain::{CommandRequest, Contact, ContactDigest, ForGuest, OrderedItem, Reserve, ShowCommand};
use serde::Serialize;

use super::requests::{BestSeats, NewReservation, WantedSeat, contact, is_for_guest, selection};
use crate::legacy::reservation_keys;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, ErrorResponse, require_show};
use crate::runtime::contacts::Details;
use crate::sales::{access, items};

/// Letters and digits that are not easily confused.
const REFERENCE: &[u8; 31] = b"23456789ABCDEFGHJKLMNPQRSTUVWXY";

/// Generates a reference of eight characters. It has 39 bits, and is looked up together with the show.
pub(crate) fn reference() -> String {
    (0..8).map(|_| char::from(REFERENCE[rand::random_range(0..REFERENCE.len())])).collect()
}

/// `from`: the client's address, if it identifies the client.
pub(super) async fn command(
    app: &App,
    authorized: &Authorized,
    show: ShowId,
    from: Option<IpAddr>,
    body: &NewReservation,
) -> Result<Reserve, ErrorResponse> {
    let selection = selection(body)?;
    let items = items::validated(body.items.as_deref().unwrap_or_default())?;
    let address = contact(body.contact_email.as_deref())?;
    let details = Details::of(body)?;
    let actor = authorized.actor()?;
    let may = |action| authorized.may_here("reservation", action);
    let by_staff = may("cancel");
    let is_guest = is_for_guest(body, access::may_sell(authorized))?;
    if !is_guest && (!may("create") || authorized.is_device()) {
        return Err(Problem::forbidden().into());
    }
    let customer = (!is_guest).then_some(actor);
    let address = address.filter(|_| is_guest);
    let id = ReservationId::new(show, clock::now(), rand::random());
    let mut or_for_guest =
        (by_staff && !is_guest && body.guest.is_none()).then_some(ForGuest { details: None });
    let (contact, details) = if address.is_some() || details.is_some() {
        let starts_at = require_show(app, show.into()).await?.read(|show| show.plan.facts.starts_at);
        if let Some(for_guest) = &mut or_for_guest {
            (_, for_guest.details) =
                app.contacts.encrypt(None, details.as_ref(), id, starts_at, None).await?;
        }
        app.contacts.encrypt(address.as_deref(), details.as_ref(), id, starts_at, customer).await?
    } else {
        (None, None)
    };
    let origin = match (is_guest, by_staff) {
        (false, _) => from.map(|from| app.origins.of(show, from)),
        // Staff sell at the counter, so neither their address nor their account identifies the customer.
        (true, true) => None,
        (true, false) => Some(app.origins.of_partner(show, actor.user())),
    };
    Ok(Reserve {
        id,
        reference: reference(),
        customer: customer.map(|actor| actor.user()),
        contact,
        details,
        selection,
        items,
        origin,
        by_staff,
        or_for_guest,
    })
}

/// What an idempotency key is bound to: the request, with a keyed digest instead of the contact. Journals contain
/// digests of this type's JSON, so a new field must be left out while it is absent.
#[derive(Serialize)]
struct KeyedRequest<'a> {
    seats: &'a Option<Vec<WantedSeat>>,
    best: &'a Option<BestSeats>,
    #[serde(skip_serializing_if = "Option::is_none")]
    items: Option<&'a [OrderedItem]>,
    contact: Option<ContactDigest>,
    #[serde(skip_serializing_if = "Option::is_none")]
    guest: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    details: Option<ContactDigest>,
}

/// Adds the caller and the idempotency key to the command.
pub(super) async fn keyed(
    app: &App,
    show: ShowId,
    caller: &CallerContext,
    key: &str,
    body: &NewReservation,
    command: Reserve,
) -> Result<CommandRequest<ShowCommand>, ErrorResponse> {
    let operation = format!("POST /v1/shows/{show}/reservations");
    let keyed = KeyedRequest {
        seats: &body.seats,
        best: &body.best,
        items: body.items.as_deref(),
        contact: command.contact.as_ref().map(Contact::digest),
        guest: body.guest,
        details: command.details.as_ref().map(Contact::digest),
    };
    let mut request = caller.request(ShowCommand::Reserve(command), Some(key), &operation, &keyed)?;
    if let Some(typed) = &body.contact_email {
        let key_with = |contact| caller.key(key, &operation, &KeyedRequest { contact, ..keyed });
        request.key = reservation_keys::used_key(app, show, typed, key_with).await?.or(request.key);
    }
    Ok(request)
}
