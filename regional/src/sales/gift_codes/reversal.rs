//! Takes back the sale of a gift card.

use axum::extract::State;
use common::http::{Json, Path};
use common::{GiftCodeId, Problem};
use domain::CashFlow;
use domain::gift_book::{BookCommand, BookEvent, GiftCode, PaidWith};

use super::calls;
use super::view::GiftCodeView;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::forward;
use crate::runtime::sagas::book::{BookCall, BookReply};
use crate::sales::till::check_cash;

/// Reverse the sale of a gift card
///
/// For a card that has its whole balance, blocked or not. It can never be used again. Its price goes back the way it
/// came, so cash leaves the caller's shift in the cinema that sold it, and an online payment is refunded within seconds.
/// A repetition changes nothing.
#[utoipa::path(
    post, path = "/v1/gift-codes/{id}/reverse", tag = "payments", operation_id = "reverse_gift_card_sale",
    params(("id" = GiftCodeId, Path)),
    responses(
        (status = 200, description = "The empty card", body = GiftCodeView),
        (status = 409, description = "`no-open-shift`. `wrong-state`: the card was used, imported or paid in two ways, or it is a voucher"),
    )
)]
pub(super) async fn reverse(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<GiftCodeId>,
) -> Result<Json<GiftCodeView>, Problem> {
    app.require_version(domain::versions::MONEY)?;
    let (book, by) = (id.book(), caller.by);
    let found = match forward::call(&app, book, &BookCall::FindById(id)).await {
        Err(engine::leaders::LeaderError::NoJournal) => BookReply::default(),
        found => found.map_err(calls::unavailable)?,
    };
    let (card, cinema) =
        found.codes.first().zip(found.cinema).ok_or_else(|| Problem::not_found("gift code"))?;
    if let Some(BookEvent::SaleReversed { paid_with, .. }) = card.reversal()
        && (paid_with == PaidWith::Cash || found.tender.is_some())
    {
        // This response could not tell the caller how much to hand out.
        if found.tender.is_some_and(|tender| tender.amounts().count() > 1) {
            return Err(Problem::wrong_state(
                "split-payment",
                "cash and a card paid for it; refund it at the till",
            ));
        }
        check_cash(&app, cinema, by, CashFlow::Out).await?;
    }
    // The refund follows the reversal, so whatever would prevent it must be found first.
    if let Some(order) = card.order.filter(|_| !card.is_reversed) {
        let order =
            super::orders::find(&app, order).await?.ok_or_else(|| Problem::not_found("reservation"))?;
        if by == Some(order.buyer) {
            return Err(domain::Refusal::OwnOrder.into());
        }
        if order.has_dispute {
            return Err(domain::Refusal::WrongState(domain::Obstacle::Disputed).into());
        }
    }
    let call = calls::of_staff(BookCommand::Reverse { id }, &caller);
    match calls::codes(&app, book, &call).await?.pop() {
        Some(card @ GiftCode { is_reversed: true, .. }) => Ok(Json(card.into())),
        _ => Err(Problem::wrong_state(
            "gift-card-not-reversible",
            "only a gift card that was sold here and has its whole balance can be reversed",
        )),
    }
}
