//! What a cinema offers, and the order of a gift card.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::{Json, Path, RequiredIdempotencyKey};
use common::proto::notices::Gift;
use common::{Amount, CinemaId, GiftCodeId, Money, Problem, ReservationId, clock, email, text};
use domain::gift_orders::{Amounts, Card, GiftCommand, NewOrder};
use domain::work::GiftStep;
use domain::{Contact, Obstacle, Refusal};
use http::{StatusCode, header};
use prost::Message;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::{GiftOrderView, view};
use crate::catalogue::cinemas::{self, model::Cinema};
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, RequestOrigin};
use crate::runtime::forward;
use crate::runtime::origin::is_public;
use crate::runtime::sagas::baskets::Selection;
use crate::runtime::sagas::gift_orders::Execute;
use crate::sales::business_day::BusinessDay;
use crate::sales::gift_codes::{Code, open_book};
use crate::sales::till::GiftCardLimit;

#[derive(Serialize, ToSchema)]
pub(super) struct GiftCardOffer {
    /// False if the cinema takes no online payments.
    available: bool,
    /// False if the platform sends no mail, so that a card can have no recipient.
    by_mail: bool,
    min: Money,
    max: Money,
    suggested: Vec<Money>,
}

fn is_available(app: &App, cinema: &Cinema) -> bool {
    app.view.version() >= domain::versions::BASKETS
        && app.provider.account_of(cinema.id, cinema.company_id).is_some()
}

/// Read which gift cards a cinema sells online
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/gift-card-offer", tag = "payments", operation_id = "get_gift_card_offer",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "The offer", body = GiftCardOffer))
)]
pub(super) async fn offer(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
) -> Result<Json<GiftCardOffer>, Problem> {
    let cinema = cinemas::find(&app, id).await?;
    let (Amounts { min, max, suggested }, money) =
        (Amounts::of(cinema.currency), |n| Money::new(n, cinema.currency));
    let max = max.min(GiftCardLimit::of(&app, &cinema).await?.0.amount);
    Ok(Json(GiftCardOffer {
        available: is_available(&app, &cinema),
        by_mail: app.config.notices,
        min: money(min),
        max: money(max),
        suggested: suggested.into_iter().filter(|amount| *amount <= max).map(money).collect(),
    }))
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"amount": 2500})))]
pub(super) struct NewGiftOrder {
    /// Within the cinema's offer.
    amount: Amount,
    /// Gets the card by mail after the payment. The buyer always gets it.
    #[schema(max_length = 254, example = "ben@example.org")]
    recipient_email: Option<String>,
    /// Required with a recipient. No web addresses.
    #[schema(max_length = 60, example = "Ann")]
    sender_name: Option<String>,
    /// One paragraph without web addresses.
    #[schema(max_length = 300, example = "Happy birthday!")]
    message: Option<String>,
}

impl NewGiftOrder {
    /// Without the code.
    fn checked(&self, by_mail: bool) -> Result<Gift, Problem> {
        let recipient = self.recipient_email.as_deref().map(email::canonical);
        let sender_name = for_stranger("sender_name", self.sender_name.as_deref())?;
        if let Some(address) = &recipient {
            if !email::is_valid(address) {
                return Err(Problem::invalid("recipient_email", "must be a mail address"));
            }
            if !by_mail {
                return Err(Problem::invalid("recipient_email", "this platform sends no mail"));
            }
            if sender_name.is_empty() {
                return Err(Problem::invalid("sender_name", "is required with a recipient"));
            }
        }
        let message = for_stranger("message", self.message.as_deref())?;
        Ok(Gift { code: String::new(), recipient_email: recipient.unwrap_or_default(), sender_name, message })
    }
}

/// Text that goes out under the cinema's name. It becomes one line, so that it cannot imitate the rest of the mail.
fn for_stranger(field: &'static str, typed: Option<&str>) -> Result<String, Problem> {
    let line = text::clean(typed.unwrap_or_default()).split_whitespace().collect::<Vec<_>>().join(" ");
    if text::has_control(&line) || text::has_disruptive(&line) {
        return Err(Problem::invalid(field, "must not have control characters"));
    }
    if has_web_address(&line) {
        return Err(Problem::invalid(field, "must not have a web address; put a space after a full stop"));
    }
    Ok(line)
}

/// Mail programs also make a link of a bare `name.tld` or an IP address.
fn has_web_address(line: &str) -> bool {
    let folded = text::fold(line);
    // Only letters with case count as a domain's ending: Chinese and Japanese put no space after a full stop.
    let is_host = |around: &[char]| {
        around[0].is_alphanumeric() && around[1] == '.' && around[2..].iter().all(|c| c.is_lowercase())
    };
    let is_ip = |number: &str| number.trim_matches('.').parse::<std::net::Ipv4Addr>().is_ok();
    let has_path = |word: &str| word.split_once('.').is_some_and(|(_, rest)| rest.contains('/'));
    folded.contains("://")
        || folded.chars().collect::<Vec<_>>().windows(4).any(is_host)
        || folded.split(|c: char| !c.is_ascii_digit() && c != '.').any(is_ip)
        || folded.split(' ').any(has_path)
}

/// Order a gift card
///
/// The order is a reservation without seats. Pay it by `card` or `online` with `POST /v1/reservations/{id}/payments`, and
/// then read the code from `GET /v1/reservations/{id}/gift-card`. An unpaid order expires.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/gift-card-orders", tag = "payments", operation_id = "order_gift_card",
    params(("id" = CinemaId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each order, and send the same key when you retry")),
    request_body = NewGiftOrder,
    responses(
        (status = 201, description = "The order", body = GiftOrderView),
        (status = 409, description = "`upgrade-not-finished`. `wrong-state`: the cinema takes no online payments, or the caller has ordered too many cards today"),
    )
)]
pub(super) async fn place(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(cinema): Path<CinemaId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(body): Json<NewGiftOrder>,
) -> Result<Response, Problem> {
    if authorized.is_device() || authorized.only_order().is_some() {
        return Err(Problem::forbidden());
    }
    let (buyer, gift) = (authorized.actor()?, body.checked(app.config.notices)?);
    let day = BusinessDay::today(&app, cinema).await?;
    let currency = day.cinema.currency;
    let Amounts { min, max, .. } = Amounts::of(currency);
    let Some(amount) = body.amount.minor(currency).filter(|amount| (min..=max).contains(amount)) else {
        return Err(Problem::invalid("amount", format!("must be {min} to {max} minor units of {currency}")));
    };
    GiftCardLimit::of(&app, &day.cinema).await?.check("amount", amount)?;
    if !is_available(&app, &day.cinema) {
        return Err(Refusal::WrongState(Obstacle::GiftCardsNotSold).into());
    }
    let own_key = app.contacts.person_key(buyer, buyer.user()).await?;
    // The journal keeps a digest of the request, from which an address could otherwise be guessed.
    let request = (amount, own_key.derive("order of a gift card", &gift.encode_to_vec()));
    let key =
        CallerContext::new(&authorized, origin.clone(), false).key(&key, "gift card order", &request)?;

    // Before any payment, so that nothing can refuse the card afterwards.
    let book = open_book(&app, &day.cinema).await?;
    day.open(&app, Selection::None).await?;
    let (code, now) = (Code::generate(book), clock::now());
    let (id, card) =
        (ReservationId::new(day.id(), now, rand::random()), GiftCodeId::new(book, now, rand::random()));
    let sealed = own_key.seal(&id.to_string(), &Gift { code: code.reveal(), ..gift }.encode_to_vec());
    let order = NewOrder {
        id,
        reference: crate::sales::reservations::reference(),
        customer: buyer.user(),
        origin: origin
            .address
            .filter(|from| is_public(*from))
            .map(|address| app.origins.of(day.id(), address)),
        card: Card { id: card, digest: code.digest(book), amount: Money::new(amount, currency) },
        seller: day.terms(&app).await?.seller,
        sealed: Contact::new(Default::default(), &sealed),
    };
    let command = GiftStep::Day(GiftCommand::Order(Box::new(order)));
    let call = Execute { command, by: Some(buyer.user()), key: Some(key) };
    let id = forward::call(&app, day.id().into(), &call)
        .await?
        .map_err(|failure| forward::problem(&app, failure))?;
    let id = id.ok_or_else(|| Problem::internal("an order left no event"))?;
    let placed = view(&app, &authorized, id).await?.ok_or_else(|| Problem::not_found("gift card"))?;
    Ok((StatusCode::CREATED, [(header::CACHE_CONTROL, "no-store")], Json(placed)).into_response())
}
