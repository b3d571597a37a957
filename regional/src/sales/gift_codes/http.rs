//! The API that issues, lists, blocks and looks up gift cards and vouchers.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::{Json, Page, Paging, Path, Query, RequiredIdempotencyKey};
use common::{Amount, CinemaId, GiftCodeId, Problem, clock};
use domain::gift_book::{BookCommand, Issue, PaidWith, Worth};
use domain::vouchers::{Discount, DiscountType};
use domain::{CashFlow, Refusal};
use http::StatusCode;
use jiff::Timestamp;
use serde::Deserialize;
use utoipa::ToSchema;

use super::calls;
use super::code::Code;
use super::lookup;
use super::view::GiftCodeView;
use crate::catalogue::cinemas::{self, model::Cinema};
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, RequestOrigin, mark_replayed};
use crate::runtime::forward;
use crate::runtime::sagas::book::BookCall;
use crate::sales::till::{GiftCardLimit, check_cash};

const MAX_USES: u32 = 100_000;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"amount": 2500, "paid_with": "invoice"})))]
pub(super) struct NewGiftCard {
    /// In the cinema's currency; positive, and at most the `max_gift_card` of its till.
    amount: Amount,
    paid_with: PaidWith,
}

/// Issue a gift card
///
/// It pays in all cinemas of the company that have this cinema's currency.
///
/// Only this response contains the `code`. A retry with the same key returns the same card with a further code; all
/// its codes share one balance.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/gift-cards", tag = "payments", operation_id = "issue_gift_card",
    params(("id" = CinemaId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each card, and send the same key when you retry")),
    request_body = NewGiftCard,
    responses(
        (status = 201, description = "The card with its code", body = GiftCodeView),
        (status = 409, description = "`no-open-shift`, `cash-not-accepted`"),
    )
)]
pub(super) async fn issue_card(
    State(app): State<App>,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(NewGiftCard { amount, paid_with }): Json<NewGiftCard>,
) -> Result<Response, Problem> {
    let cinema = cinemas::find(&app, cinema).await?;
    let currency = cinema.currency;
    let highest = currency.highest_price();
    let Some(amount) = amount.minor(currency).filter(|amount| (1..=highest).contains(amount)) else {
        return Err(Problem::invalid("amount", format!("must be 1 to {highest} minor units of {currency}")));
    };
    issue(&app, &caller, &key, cinema, Worth::GiftCard { amount, paid_with }).await
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"discount": {"type": "percent", "value": 20}, "uses": 2})))]
pub(super) struct NewVoucher {
    discount: Discount,
    /// The number of seats that get the discount.
    #[schema(minimum = 1, maximum = 100_000)]
    uses: u32,
    /// The first time at which the voucher can be redeemed.
    #[schema(value_type = Option<String>, format = DateTime)]
    valid_from: Option<Timestamp>,
    /// From this time on, the voucher cannot be redeemed.
    #[schema(value_type = Option<String>, format = DateTime)]
    valid_until: Option<Timestamp>,
}

/// Issue a voucher
///
/// It is valid in this cinema alone.
///
/// Only this response contains the `code`. A retry with the same key returns the same voucher with a further code; all
/// its codes share the uses.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/vouchers", tag = "payments", operation_id = "issue_voucher",
    params(("id" = CinemaId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each voucher, and send the same key when you retry")),
    request_body = NewVoucher,
    responses((status = 201, description = "The voucher with its code", body = GiftCodeView))
)]
pub(super) async fn issue_voucher(
    State(app): State<App>,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(NewVoucher { discount, uses, valid_from, valid_until }): Json<NewVoucher>,
) -> Result<Response, Problem> {
    let cinema = cinemas::find(&app, cinema).await?;
    let currency = cinema.currency;
    let (least, most) = match discount.kind {
        DiscountType::Percent => (1, 100),
        DiscountType::AmountOff => (1, currency.highest_price()),
        DiscountType::FixedPrice => (0, currency.highest_price()),
    };
    if !(least..=most).contains(&discount.value) {
        return Err(Problem::invalid("discount.value", format!("must be between {least} and {most}")));
    }
    if !(1..=MAX_USES).contains(&uses) {
        return Err(Problem::invalid("uses", format!("must be between 1 and {MAX_USES}")));
    }
    let from = valid_from.unwrap_or(Timestamp::UNIX_EPOCH);
    if from < Timestamp::UNIX_EPOCH {
        return Err(Problem::invalid("valid_from", "must not be before 1970"));
    }
    if valid_until.is_some_and(|until| until <= from.max(clock::now())) {
        return Err(Problem::invalid("valid_until", "must be in the future, and after `valid_from`"));
    }
    let worth = Worth::Voucher { discount, uses, valid_from, valid_until };
    issue(&app, &caller, &key, cinema, worth).await
}

async fn issue(
    app: &App,
    caller: &CallerContext,
    key: &str,
    cinema: Cinema,
    worth: Worth,
) -> Result<Response, Problem> {
    app.require_version(domain::versions::ORDERS)?;
    let book = calls::open(app, &cinema).await?;
    let currency = cinema.currency;

    let (id, code) = (GiftCodeId::new(book, clock::now(), rand::random()), Code::generate(book));
    let key = caller.key(key, "issue", &worth)?;
    // A repeated sale moves no money, so it also succeeds after the shift, and under a lower limit.
    if let Worth::GiftCard { amount, paid_with } = worth
        && calls::codes(app, book, &BookCall::FindIssue(key)).await?.is_empty()
    {
        GiftCardLimit::of(app, &cinema).await?.check("amount", amount)?;
        if matches!(paid_with, PaidWith::Cash) {
            check_cash(app, cinema.id, caller.by, CashFlow::In).await?;
        }
    }
    let command = BookCommand::Issue(Issue { id, digest: code.digest(book), key, currency, worth });
    let call = calls::of_staff(command, caller);
    let issued = forward::call(app, book, &call).await?.codes.pop().ok_or(Refusal::KeyReused)?;
    let mut view = GiftCodeView::from(issued);
    view.code = Some(code.reveal());
    view.qr_svg = Some(common::qr::svg(&code.reveal()).map_err(Problem::internal)?);
    let response = (StatusCode::CREATED, Json(view)).into_response();
    Ok(if issued.id == id { response } else { mark_replayed(response) })
}

/// List a cinema's gift cards and vouchers
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/gift-codes", tag = "payments", operation_id = "list_gift_codes",
    params(("id" = CinemaId, Path), Paging),
    responses((status = 200, description = "The newest first, without their codes", body = Page<GiftCodeView>))
)]
pub(super) async fn list(
    State(app): State<App>,
    Path(cinema): Path<CinemaId>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<GiftCodeView>>, Problem> {
    let limit = paging.limit()?;
    let before = paging.after()?.map(|id| id.parse::<GiftCodeId>()).transpose();
    let before = before.map_err(|_| Problem::invalid("cursor", "is not a cursor of this list"))?;
    cinemas::find(&app, cinema).await?;
    let codes =
        calls::codes(&app, cinema.book(), &BookCall::List { before, limit: limit as usize + 1 }).await?;
    let views: Vec<GiftCodeView> = codes.into_iter().map(GiftCodeView::from).collect();
    Ok(Json(Page::of(views, limit, |view| view.id.to_string())))
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CodeLookup {
    /// The cinema in which the code is to be used.
    cinema_id: CinemaId,
    #[schema(max_length = 255, example = "7GQM-2XKD-9TBA-4WZE")]
    code: String,
}

/// Look up a gift card or voucher
///
/// Returns the balance or the remaining uses, and changes nothing. After ten unusable codes in a minute, the caller gets
/// 429 `too-many-codes`. The codes of imported cards have further limits.
#[utoipa::path(
    post, path = "/v1/gift-codes/lookup", tag = "payments", operation_id = "look_up_gift_code",
    request_body = CodeLookup,
    responses(
        (status = 200, description = "The card or voucher", body = GiftCodeView),
        (status = 404, description = "`gift-code-unusable`"),
    )
)]
pub(super) async fn look_up(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Json(body): Json<CodeLookup>,
) -> Result<Json<GiftCodeView>, Problem> {
    Ok(Json(lookup::usable(&app, (&authorized, origin.address), body.cinema_id, &body.code).await?.into()))
}

/// Block a gift card or voucher
///
/// It can never be used again. Earlier payments and discounts stay. A refund to a blocked card becomes owed money,
/// unless the card was free.
#[utoipa::path(
    post, path = "/v1/gift-codes/{id}/block", tag = "payments", operation_id = "block_gift_code",
    params(("id" = GiftCodeId, Path)),
    responses((status = 200, description = "The blocked card or voucher", body = GiftCodeView))
)]
pub(super) async fn block(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<GiftCodeId>,
) -> Result<Json<GiftCodeView>, Problem> {
    let call = calls::of_staff(BookCommand::Block { id }, &caller);
    let blocked = calls::codes(&app, id.book(), &call).await?.pop();
    blocked.map(|code| Json(code.into())).ok_or_else(|| Problem::not_found("gift code"))
}
