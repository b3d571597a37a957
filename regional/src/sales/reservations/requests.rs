//! The request bodies of the reservations' API, and their validation.

use std::collections::BTreeMap;

use common::Problem;
use domain::{ANY_PLACE, ANY_WHEELCHAIR_PLACE, OrderedItem, SeatSelection, SeatType};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::catalogue::cinemas::model::fault;

/// The maximum number of seats in a request.
pub(crate) const MAX_SEATS: usize = 100;
/// The maximum length of a seat's name, in characters.
const MAX_NAME: usize = 32;

// Not serialisable on purpose: requests are digested for idempotency keys, and such a digest would allow guessing the
// address.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "seats": [{"seat": "A1", "category": "adult"}], "contact_name": "Ann Example", "metadata": {"order": "A-1042"}
})))]
pub struct NewReservation {
    /// The seats to reserve. Send either `seats` or `best`.
    #[schema(min_items = 1, max_items = 100, nullable = false)]
    pub seats: Option<Vec<WantedSeat>>,
    /// The best free seats.
    #[schema(nullable = false)]
    pub best: Option<BestSeats>,
    /// Food and drink from the `terms` of the show.
    #[schema(max_items = 20)]
    pub items: Option<Vec<OrderedItem>>,
    /// Whether the seats are for a customer without an account, for instance at the counter. This needs the right to
    /// sell to guests. `false` states an order of your own. If it is absent, a seller's order with a `contact_email` is
    /// for a guest, and staff's order is their own unless they exceed a limit in it or take cash for it.
    pub guest: Option<bool>,
    /// The address of a guest, which gets the tickets. It is encrypted with a key that is deleted some months after the
    /// show. Deprecated in your own reservations, where it has no effect: they use the address of your account.
    #[schema(max_length = 254, example = "ada@example.org")]
    pub contact_email: Option<String>,
    /// The name of the customer, for staff.
    #[schema(min_length = 1, max_length = 100)]
    pub contact_name: Option<String>,
    /// A number at which staff can call the customer. It gets no text messages.
    #[schema(max_length = 32)]
    pub contact_phone: Option<String>,
    /// Your own texts, such as an order number: at most 20 keys of up to 40 characters, and 1000 characters in all keys
    /// and values together. Like name and phone number, they are erased with the customer's account or, for a guest,
    /// some months after the show.
    pub metadata: Option<BTreeMap<String, String>>,
}

/// Reserves the best free seats at the time of the reservation: side by side, near the middle.
#[derive(Clone, Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BestSeats {
    #[schema(minimum = 1, maximum = 100)]
    pub count: usize,
    /// The default is `standard`, or any type for general use if the hall has no standard seats. Accessible
    /// and companion seats are assigned only on request.
    #[serde(rename = "type")]
    pub kind: Option<SeatType>,
    /// The default is `adult`.
    #[schema(max_length = 32, example = "adult")]
    pub category: Option<String>,
    /// Instead of `category`, for a mixed party: the category of each of the `count` seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 100, max_length = 32, nullable = false, example = json!(["adult", "child"]))]
    pub categories: Option<Vec<String>>,
}

#[derive(Clone, Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"seat": "A1", "category": "adult"})))]
pub struct WantedSeat {
    /// Leave it out in a show with `free_seating`, to get any place.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 32, example = "A1", nullable = false)]
    pub seat: Option<String>,
    /// Only without `seat`: `accessible` for a wheelchair place. The default is `standard`.
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub kind: Option<SeatType>,
    /// The default is `adult`.
    #[schema(max_length = 32, example = "adult")]
    pub category: Option<String>,
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangedSeats {
    /// The new seats. The request succeeds for all of them or none.
    #[schema(min_items = 1, max_items = 100)]
    pub seats: Vec<WantedSeat>,
}

#[derive(Debug, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"seats": ["A1"]})))]
pub struct NewCancellation {
    /// The names of the seats. The default is all seats of the reservation.
    #[schema(min_items = 1, max_items = 100, max_length = 32)]
    pub seats: Option<Vec<String>>,
    /// For staff, instead of `seats`: the food and drink to take out of a paid reservation, unless it was handed out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 20)]
    pub items: Option<Vec<OrderedItem>>,
}

/// Converts the request into the show core's form: either named seats or `best`.
pub fn selection(body: &NewReservation) -> Result<SeatSelection, Problem> {
    match (&body.seats, &body.best) {
        (Some(seats), None) => wanted(seats).map(SeatSelection::Seats),
        (None, Some(best)) => {
            if !(1..=MAX_SEATS).contains(&best.count) {
                return Err(Problem::invalid("best.count", format!("must be between 1 and {MAX_SEATS}")));
            }
            if best.category.as_ref().is_some_and(|c| c.is_empty() || c.chars().count() > 32) {
                return Err(Problem::invalid("best.category", "must be 1 to 32 characters"));
            }
            if let Some(categories) = &best.categories {
                if best.category.is_some()
                    || categories.len() != best.count
                    || categories.iter().any(String::is_empty)
                {
                    let message = "must name one category for each seat, and excludes `category`";
                    return Err(Problem::invalid("best.categories", message));
                }
                return Ok(SeatSelection::Party { categories: categories.clone(), kind: best.kind });
            }
            Ok(SeatSelection::Best { count: best.count, kind: best.kind, category: best.category.clone() })
        }
        (Some(_), Some(_)) => Err(Problem::invalid("best", "send either `seats` or `best`, not both")),
        (None, None) => Err(Problem::invalid("seats", "send either `seats` or `best`")),
    }
}

/// Converts seats and categories into the show core's form. Too many seats and invalid names are rejected here.
pub fn wanted(seats: &[WantedSeat]) -> Result<Vec<(String, Option<String>)>, Problem> {
    if seats.is_empty() || seats.len() > MAX_SEATS {
        return Err(Problem::invalid("seats", format!("must contain 1 to {MAX_SEATS} seats")));
    }
    let mut faults = Vec::new();
    for (at, wanted) in seats.iter().enumerate() {
        let is_place =
            |kind| wanted.seat.is_none() && matches!(kind, SeatType::Standard | SeatType::Accessible);
        if wanted.kind.is_some_and(|kind| !is_place(kind)) {
            faults.push(fault(
                &format!("seats[{at}].type"),
                "must be `standard` or `accessible`, and absent for a named seat",
            ));
        }
        if wanted.seat.as_ref().is_some_and(|name| name.is_empty() || name.chars().count() > MAX_NAME) {
            faults.push(fault(&format!("seats[{at}].seat"), format!("must be 1 to {MAX_NAME} characters")));
        }
        if wanted.category.as_ref().is_some_and(|c| c.is_empty() || c.chars().count() > 32) {
            faults.push(fault(&format!("seats[{at}].category"), "must be 1 to 32 characters"));
        }
    }
    common::http::reject_invalid_fields(faults)?;
    let name = |wanted: &WantedSeat| {
        let any = if wanted.kind == Some(SeatType::Accessible) { ANY_WHEELCHAIR_PLACE } else { ANY_PLACE };
        wanted.seat.clone().unwrap_or_else(|| any.to_owned())
    };
    Ok(seats.iter().map(|wanted| (name(wanted), wanted.category.clone())).collect())
}

/// Whether the request says that the reservation is for a guest.
pub fn is_for_guest(body: &NewReservation, may_sell: bool) -> Result<bool, Problem> {
    let is_guest = body.guest.unwrap_or(body.contact_email.is_some() && may_sell);
    if is_guest && !may_sell { Err(Problem::forbidden()) } else { Ok(is_guest) }
}

/// The address in its canonical form; 422 if no mail can be sent to it.
pub fn contact(email: Option<&str>) -> Result<Option<String>, Problem> {
    let Some(email) = email else { return Ok(None) };
    let email = common::email::canonical(email);
    if common::email::is_valid(&email) {
        Ok(Some(email))
    } else {
        Err(Problem::invalid("contact_email", "is not an email address"))
    }
}
