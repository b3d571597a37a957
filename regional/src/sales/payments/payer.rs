//! What the provider's page is told about the customer.

use common::authz::Authorized;
use common::{Problem, ReservationId};
use domain::Reservation;
use http::{HeaderMap, header};

use crate::runtime::app::App;
use crate::runtime::contacts::{Details, HasContact, Sealed};
use crate::runtime::providers::Payer;

pub(super) fn check_email(address: &str) -> Result<(), Problem> {
    if common::email::is_valid(address) {
        return Ok(());
    }
    Err(Problem::invalid("customer_email", "must be a mail address"))
}

/// `email`: that of the request. Regions do not know the addresses of accounts, only the contact of a guest's order.
pub(super) async fn of(
    app: &App,
    authorized: &Authorized,
    (id, reservation): (ReservationId, &Reservation),
    email: Option<String>,
    headers: &HeaderMap,
) -> Payer {
    let email = match email {
        None => app.contacts.decrypt(authorized, Address { id, reservation, plain: None }).await.plain,
        given => given,
    };
    let languages = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
    Payer { email, languages: languages.unwrap_or_default().to_owned() }
}

struct Address<'a> {
    id: ReservationId,
    reservation: &'a Reservation,
    plain: Option<String>,
}

impl HasContact for Address<'_> {
    fn sealed(&self) -> Sealed<'_> {
        let Reservation { customer, contact, .. } = self.reservation;
        Sealed { reservation: self.id, customer: *customer, address: contact.as_ref(), details: None }
    }

    fn set_contact(&mut self, address: Option<String>, _: Details) {
        self.plain = address;
    }
}
