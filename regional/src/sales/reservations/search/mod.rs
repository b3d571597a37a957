//! Finds reservations by name, address, phone number or reference. The tables yield a bounded number of
//! [`candidates`], each of which is decrypted and compared with the text.
//!
//! Invariant: a person's data finds a reservation only while that data can be read, so what is erased cannot be found.
//! The text is in no URL and no log.

mod candidates;
pub(super) mod index;
mod trail;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use axum::extract::State;
use common::authz::Authorized;
use common::http::Json;
use common::{CinemaId, Problem, RegionName, UserId, search_terms};
use http::HeaderMap;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::candidates::{Candidate, MAX_ITEMS, Wanted};
use self::trail::Trail;
use super::view::{CustomerView, ReservationView};
use super::{barcodes, customers, list};
use crate::catalogue::rights::Reach;
use crate::runtime::app::App;
use crate::runtime::commands::RequestOrigin;
use crate::runtime::contacts::HasContact;
use crate::runtime::outage::db_failed;
use crate::sales::filter::typed_reference;

// Without `Debug`, so that the text cannot be logged by accident.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"q": "Ann Example"})))]
pub(super) struct ReservationSearch {
    /// Whole words of a name, an email address, a phone number or a reference.
    #[schema(max_length = 254, example = "Ann Example")]
    q: String,
    /// Search only this cinema's shows.
    cinema_id: Option<CinemaId>,
    /// Search only shows with this `business_date`.
    #[schema(value_type = Option<String>, format = Date)]
    show_date: Option<Date>,
}

#[derive(Default, Serialize, ToSchema)]
pub(super) struct FoundReservations {
    /// At most 50, newest first.
    items: Vec<ReservationView>,
    /// More reservations may match. Add a word, or search by address or phone number.
    truncated: bool,
    /// Customers who booked online could not be searched. Their reservations are still found by reference.
    accounts_unavailable: bool,
    /// Regions that did not answer; reservations that only they have are not among `items`.
    incomplete_regions: Vec<RegionName>,
}

/// Find reservations by name, address, phone number or reference
///
/// For staff, over all shows of their cinemas. It changes nothing; the text is in the body so that it appears in
/// no access log. Names match by whole words in any order, without case and accents; phone numbers by their last seven
/// digits; references with or without hyphens and spaces. Expired reservations are found only by reference.
///
/// The customer's account is searched, and the reservation's own contact. If a reservation has both, its name and phone
/// number are compared only for the newest 500 such reservations within `cinema_id` and `show_date`.
///
/// The audit log records who searched and the references that were found, but not the text.
#[utoipa::path(
    post, path = "/v1/reservations/search", tag = "reservations", operation_id = "search_reservations",
    request_body = ReservationSearch,
    responses((status = 200, description = "What was found", body = FoundReservations))
)]
pub(super) async fn search(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    headers: HeaderMap,
    Json(body): Json<ReservationSearch>,
) -> Result<Json<FoundReservations>, Problem> {
    let trail = Trail::begin(authorized.actor()?.user(), origin.address_text(), &headers);
    let reach = Reach::of(&app, &authorized, "reservation", &["read"]).await?;
    let terms = search_terms::of_search(&body.q);
    if terms.is_empty() || reach.is_empty() {
        return Ok(Json(FoundReservations::default()));
    }
    let (accounts, _) = tokio::join!(customers::find(&app, &terms), app.projection_queue.caught_up());
    let wanted = Wanted {
        reach,
        cinema: body.cinema_id,
        show_date: body.show_date,
        reference: typed_reference(&body.q),
        accounts: accounts
            .as_ref()
            .map(|found| found.user_ids.iter().filter_map(|id| id.parse().ok()).collect()),
        terms,
    };
    let (mut found, has_more) = candidates::load(&app, &wanted).await?;
    let customers = match accounts {
        Some(_) => customers::describe(&app, found.iter().filter_map(|one| one.customer).collect()).await,
        None => None,
    };
    let accounts_unavailable = customers.is_none();
    if accounts_unavailable {
        // Decrypting would wait for `global` again.
        found.iter_mut().for_each(|one| one.customer = None);
    }
    let customers = customers.unwrap_or_default();
    app.contacts.decrypt_all(&authorized, &mut found).await;
    found.retain(|one| one.matches(&wanted, one.customer.and_then(|user| customers.get(&user))));
    found.sort_by_key(|one| Reverse((one.created_at, one.id)));
    found.dedup_by_key(|one| one.id);
    let truncated = has_more || found.len() > MAX_ITEMS || accounts.is_some_and(|found| found.truncated);
    found.truncate(MAX_ITEMS);
    let mut items = views(&app, found, &customers).await?;
    barcodes::reveal_by_cinema(&app, &authorized, &mut items).await?;
    trail.record(&app, &wanted, &items).await?;
    Ok(Json(FoundReservations { items, truncated, accounts_unavailable, incomplete_regions: Vec::new() }))
}

const ROWS: &str = "
SELECT r.*, s.view AS show, s.currency FROM unnest($1::uuid[], $2::bytea[]) AS b (show_id, own)
  JOIN reservations r ON r.show_id = b.show_id AND r.own = b.own JOIN shows s ON s.id = r.show_id";

/// The whole reservations, in the same order.
async fn views(
    app: &App,
    found: Vec<Candidate>,
    customers: &BTreeMap<UserId, CustomerView>,
) -> Result<Vec<ReservationView>, Problem> {
    let (shows, own): (Vec<uuid::Uuid>, Vec<Vec<u8>>) =
        found.iter().map(|one| (one.id.journal().0, one.id.own().to_vec())).unzip();
    let rows = app.query(ROWS, &[&shows, &own]).await?;
    let views = rows.iter().map(|row| list::reservation(row).map(|view| (view.id, view)));
    let mut views = views.collect::<anyhow::Result<BTreeMap<_, _>>>().map_err(db_failed)?;
    let complete = |one: Candidate| {
        let mut view = views.remove(&one.id)?;
        view.customer = one.customer.and_then(|user| customers.get(&user).cloned());
        view.set_contact(one.address, one.details);
        Some(view)
    };
    Ok(found.into_iter().filter_map(complete).collect())
}
