//! Gift cards and vouchers in the API.

use common::{BookId, CinemaId, Currency, GiftCodeId, Money};
use domain::gift_book::{Extension, GiftCode, PaidWith, Worth};
use domain::vouchers::Discount;
use jiff::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

/// A gift card or a voucher. Exactly one of `gift_card` and `voucher` is present.
#[derive(Serialize, ToSchema)]
pub struct GiftCodeView {
    pub id: GiftCodeId,
    /// The journal that owns it. Operators can move it like a show.
    book_id: BookId,
    /// The cinema that issued it.
    cinema_id: Option<CinemaId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    gift_card: Option<GiftCardView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    voucher: Option<VoucherView>,
    blocked: bool,
    #[schema(value_type = String, format = DateTime)]
    created_at: Timestamp,
    /// Only in the response that issues it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "7GQM-2XKD-9TBA-4WZE")]
    pub code: Option<String>,
    /// `code` as a QR code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub qr_svg: Option<String>,
}

#[derive(Serialize, ToSchema)]
struct GiftCardView {
    amount: Money,
    balance: Money,
    paid_with: PaidWith,
    /// Its sale was taken back.
    reversed: bool,
    /// Present if another system issued it. `amount` is then its balance at the import.
    #[serde(skip_serializing_if = "Option::is_none")]
    imported: Option<bool>,
    /// The order, if the card was bought online.
    #[serde(skip_serializing_if = "Option::is_none")]
    reservation_id: Option<common::ReservationId>,
}

#[derive(Serialize, ToSchema)]
struct VoucherView {
    discount: Discount,
    currency: Currency,
    uses: u32,
    uses_left: i64,
    #[schema(value_type = Option<String>, format = DateTime)]
    valid_from: Option<Timestamp>,
    #[schema(value_type = Option<String>, format = DateTime)]
    valid_until: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    extension: Option<Extension>,
}

impl From<GiftCode> for GiftCodeView {
    fn from(code: GiftCode) -> Self {
        let GiftCode { id, currency, worth, left, is_blocked: blocked, issued_at: created_at, .. } = code;
        let (gift_card, voucher) = match worth {
            Worth::GiftCard { amount, paid_with } => {
                let (amount, balance) = (Money::new(amount, currency), Money::new(left, currency));
                let (reversed, imported) = (code.is_reversed, code.is_imported.then_some(true));
                let reservation_id = code.order;
                (Some(GiftCardView { amount, balance, paid_with, reversed, imported, reservation_id }), None)
            }
            Worth::Voucher { discount, uses, valid_from, valid_until } => (
                None,
                Some(VoucherView {
                    discount,
                    currency,
                    uses,
                    uses_left: left,
                    valid_from,
                    valid_until,
                    extension: code.extension,
                }),
            ),
        };
        Self {
            id,
            book_id: id.book(),
            cinema_id: Some(id.book().cinema()),
            gift_card,
            voucher,
            blocked,
            created_at,
            code: None,
            qr_svg: None,
        }
    }
}
