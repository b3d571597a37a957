//! The order of a gift card in the API.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::{Json, Path};
use common::proto::notices::Gift;
use common::{GiftCodeId, Money, Problem, ReservationId, UserId};
use domain::ReservationStatus;
use domain::gift_book::GiftCode;
use domain::gift_orders::Milestone;
use domain::work::{Job, Trigger};
use engine::leaders::LeaderError;
use http::header;
use prost::Message;
use serde::Serialize;
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::sagas::Driver;
use crate::runtime::sagas::book::BookCall;
use crate::sales::access::load_authorized;
use crate::sales::gift_codes::{self, orders};

/// `issuing`: it is paid, and the card follows by itself. `returned`: the cinema has taken the card back, and refunds it.
#[derive(Clone, Copy, PartialEq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum GiftOrderStatus {
    Unpaid,
    Expired,
    Issuing,
    Issued,
    Blocked,
    Returned,
}

impl GiftOrderStatus {
    fn of(order: ReservationStatus, card: Option<&GiftCode>) -> Self {
        match (order, card) {
            (_, Some(card)) if card.is_reversed => Self::Returned,
            (_, Some(card)) if card.is_blocked => Self::Blocked,
            (_, Some(_)) => Self::Issued,
            (ReservationStatus::Reserved, None) => Self::Unpaid,
            (ReservationStatus::Expired | ReservationStatus::Canceled, None) => Self::Expired,
            (ReservationStatus::Paid, None) => Self::Issuing,
            (ReservationStatus::Refunded, None) => Self::Returned,
        }
    }
}

/// Only the buyer gets the code, the recipient, the sender and the message.
#[derive(Serialize, ToSchema)]
pub struct GiftOrderView {
    reservation_id: ReservationId,
    status: GiftOrderStatus,
    amount: Money,
    /// Null until the card is issued, like `balance`.
    gift_code_id: Option<GiftCodeId>,
    balance: Option<Money>,
    /// Only while the status is `issued`.
    #[schema(example = "7GQM-2XKD-9TBA-4WZE")]
    pub code: Option<String>,
    /// `code` as a QR code.
    pub qr_svg: Option<String>,
    recipient_email: Option<String>,
    sender_name: Option<String>,
    message: Option<String>,
    /// Whether the mail to the recipient, or else to the buyer, is on its way. Null: not yet. False: it will not be sent.
    mailed: Option<bool>,
}

/// For a caller who may read the order. `None` if it is not for a gift card, or its day is archived.
pub async fn view(
    app: &App,
    authorized: &Authorized,
    id: ReservationId,
) -> Result<Option<GiftOrderView>, Problem> {
    view_as(app, authorized, authorized.user(), id).await
}

/// As [`view`], for a caller who may read the data of `person`.
pub async fn view_as(
    app: &App,
    authorized: &Authorized,
    person: Option<UserId>,
    id: ReservationId,
) -> Result<Option<GiftOrderView>, Problem> {
    let order = match orders::find(app, id).await {
        Ok(Some(order)) => order,
        Ok(None) | Err(LeaderError::Archived | LeaderError::NoJournal) => return Ok(None),
        Err(error) => return Err(error.into()),
    };
    let (planned, reached) = (order.gift.card, |milestone| order.gift.reached.contains(&milestone));
    let card = match reached(Milestone::Issued) {
        true => gift_codes::codes(app, planned.id.book(), &BookCall::FindById(planned.id)).await?.pop(),
        false => None,
    };
    let mut gift = Gift::default();
    if person == Some(order.buyer) && !authorized.is_device() {
        let key = app.contacts.person_key(authorized.actor()?, order.buyer).await?;
        let opened = key.open(&id.to_string(), order.gift.sealed.sealed()).ok();
        let decoded = opened.and_then(|bytes| Gift::decode(bytes.as_slice()).ok());
        gift = decoded.ok_or_else(|| Problem::internal("cannot open the order of a gift card"))?;
    }
    let status = GiftOrderStatus::of(order.status, card.as_ref());
    let stated = |text: String| Some(text).filter(|text| !text.is_empty());
    let code = stated(gift.code).filter(|_| status == GiftOrderStatus::Issued);
    Ok(Some(GiftOrderView {
        reservation_id: id,
        status,
        amount: planned.amount,
        gift_code_id: card.map(|card| card.id),
        balance: card.map(|card| Money::new(card.left, card.currency)),
        qr_svg: code.as_deref().map(common::qr::svg).transpose().map_err(Problem::internal)?,
        code,
        recipient_email: stated(gift.recipient_email),
        sender_name: stated(gift.sender_name),
        message: stated(gift.message),
        mailed: (reached(Milestone::Mailed) || reached(Milestone::NotMailed))
            .then(|| reached(Milestone::Mailed)),
    }))
}

/// Read the gift card of an order
#[utoipa::path(
    get, path = "/v1/reservations/{id}/gift-card", tag = "payments", operation_id = "get_ordered_gift_card",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "The order with its card", body = GiftOrderView))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (day, _) = load_authorized(&app, &authorized, id).await?;
    // The buyer need not wait for the reconciler.
    Driver::new(&app, &day).attempt(Job::GiftCard(id), Trigger::Started).await;
    let order = view(&app, &authorized, id).await?.ok_or_else(|| Problem::not_found("gift card"))?;
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(order)).into_response())
}
