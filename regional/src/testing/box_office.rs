//! A region that sells one show: customers and staff with the permissions of a new platform, and a payment provider
//! whose responses the test controls.

use common::{CinemaId, CompanyId, ShowId, UserId};
use domain::Created;
use serde_json::{Value, json};

use super::provider::FakeProvider;
use super::{Answer, FakeGlobal, TestRegion};

pub struct BoxOffice {
    pub region: TestRegion,
    pub provider: FakeProvider,
    /// On sale since its creation, with the seats A1 to A4 and B1 to B4 for 10 euros each.
    pub show: ShowId,
}

/// A signed-in user.
pub struct Caller<'a> {
    pub account: UserId,
    office: &'a BoxOffice,
    authorization: String,
    /// The client address that the gateway reports; empty if unknown.
    address: &'a str,
}

impl BoxOffice {
    pub async fn open() -> Self {
        Self::start(None, |_| {}).await
    }

    /// Like [`Self::open`], connected to this fake of `global`.
    pub async fn open_with(global: Option<&FakeGlobal>) -> Self {
        Self::start(global, |_| {}).await
    }

    /// Like [`Self::open`], with changed facts of the show.
    pub async fn open_changed(change: impl FnOnce(&mut Created)) -> Self {
        Self::start(None, change).await
    }

    async fn start(global: Option<&FakeGlobal>, change: impl FnOnce(&mut Created)) -> Self {
        let provider = FakeProvider::default();
        let region = TestRegion::start_with(global, Box::new(provider.clone())).await;
        let show = engine::testing::show_with(&region.app.engine, change).await;
        Self { region, provider, show }
    }

    /// Signs in a new user with this role.
    pub fn sign_in(&self, role: &str) -> Caller<'_> {
        self.sign_in_from("", role)
    }

    /// Signs in a new user with this role in one company, or in one of its cinemas.
    pub fn sign_in_for(&self, role: &str, (company, cinema): (CompanyId, Option<CinemaId>)) -> Caller<'_> {
        let account = UserId::new();
        let authorization = format!("Bearer {}", self.region.scoped_token(account, role, company, cinema));
        Caller { account, office: self, authorization, address: "" }
    }

    /// As [`Self::sign_in`], from a client address.
    pub fn sign_in_from<'a>(&'a self, address: &'a str, role: &str) -> Caller<'a> {
        let account = UserId::new();
        let authorization = format!("Bearer {}", self.region.token(account, role, "eu"));
        Caller { account, office: self, authorization, address }
    }
}

impl Caller<'_> {
    pub fn with_token(&self, token: &str) -> Self {
        Self { authorization: format!("Bearer {token}"), ..*self }
    }

    /// The same account in a session that opens only this reservation.
    pub fn for_one_order(&self, reservation: &str) -> Self {
        let token = self.office.region.changed_token(self.account, "customer", "eu", |claims| {
            (claims.roles, claims.reservation_id) = (Vec::new(), Some(reservation.parse().unwrap()));
        });
        Self { authorization: format!("Bearer {token}"), ..*self }
    }

    /// The same account, after it has verified the address with which this guest has bought.
    pub fn with_guest(&self, guest: UserId) -> Self {
        let token = self
            .office
            .region
            .changed_token(self.account, "customer", "eu", |claims| claims.guests.push(guest));
        Self { authorization: format!("Bearer {token}"), ..*self }
    }

    pub async fn get(&self, path: &str) -> Answer {
        self.office.region.send("GET", path, &[("authorization", self.authorization.as_str())], None).await
    }

    /// Sends a request with an idempotency key.
    pub async fn send(&self, method: &str, path: &str, key: &str, body: Value) -> Answer {
        let mut headers = vec![("authorization", self.authorization.as_str()), ("idempotency-key", key)];
        if !self.address.is_empty() {
            headers.push(("x-real-ip", self.address));
        }
        self.office.region.send(method, path, &headers, Some(body)).await
    }

    /// Reserves a seat for a customer without an account.
    pub async fn reserve_for_guest(&self, seat: &str, contact: Option<&str>) -> Answer {
        let mut body = named(&[seat]);
        (body["guest"], body["contact_email"]) = (true.into(), contact.into());
        let path = format!("/v1/shows/{}/reservations", self.office.show);
        self.send("POST", &path, &format!("guest {seat}"), body).await
    }

    pub async fn reserve(&self, key: &str, seats: &[&str]) -> Answer {
        let path = format!("/v1/shows/{}/reservations", self.office.show);
        self.send("POST", &path, key, named(seats)).await
    }

    /// Pays for a reservation by card.
    pub async fn pay(&self, key: &str, reservation: &str, token: &str) -> Answer {
        let path = format!("/v1/reservations/{reservation}/payments");
        self.send("POST", &path, key, json!({ "method": "card", "token": token })).await
    }

    /// Reserves the seats and pays for them. Returns the reservation's path.
    pub async fn buy(&self, seats: &[&str]) -> String {
        let key = seats.join("+");
        let reserved = self.reserve(&format!("reserve {key}"), seats).await;
        assert_eq!(reserved.status, 201, "{}", reserved.body);
        let paid = self.pay(&format!("pay {key}"), reserved.id(), "tok_ok").await;
        assert_eq!((paid.status.as_u16(), &paid.body["status"]), (201, &json!("completed")), "{}", paid.body);
        format!("/v1/reservations/{}", reserved.id())
    }
}

/// The body that names these seats.
pub fn named(seats: &[&str]) -> Value {
    let seats: Vec<Value> = seats.iter().map(|seat| json!({ "seat": seat })).collect();
    json!({ "seats": seats })
}
