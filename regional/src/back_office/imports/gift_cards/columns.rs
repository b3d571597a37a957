//! The columns of a file of gift cards.

use common::clock;
use jiff::tz::TimeZone;
use tables::{Field, Layout};

use crate::back_office::imports::status;

#[rustfmt::skip]
pub const FIELDS: &[Field] = &[
    Field::text("code", &["gift_card_code", "card_code", "voucher_code", "gutscheincode"])
        .or(&[
            "code", "card_number", "gift_card_number", "card_no", "voucher_number", "gutscheinnummer", "gutschein_nr",
            "kartennummer", "barcode", "gan",
        ])
        .or_vaguely(&["gift_card", "card", "voucher", "gutschein", "number", "nummer", "barcode_number", "voucher_no"])
        .suspect(&["barcode", "secret", "redemptioncode", "giftcode"], |_| true)
        .decisive()
        .required(),
    Field::amount("balance", &[
            "current_balance", "remaining_balance", "remaining_value", "remaining_amount", "restguthaben", "restwert",
            "restbetrag", "current_value", "balance_remaining", "amount_remaining", "value_remaining", "aktueller_wert",
            "aktuelles_guthaben",
        ])
        .or(&["balance", "remaining", "outstanding", "guthaben", "saldo", "available_balance", "balance_amount"])
        .or_vaguely(&["value", "amount", "wert", "betrag"])
        .suspect(&[
            "balance", "remain", "left", "outstanding", "available", "current", "unused", "unspent", "credit", "rest",
            "offen", "guthaben", "saldo", "aktuell", "verbleib",
        ], has_amounts)
        .decisive()
        .required(),
    Field::amount("used", &["used_amount", "amount_used", "spent", "verbraucht"])
        .or(&["redeemed", "eingelost"])
        .or_vaguely(&[
            "amount_redeemed", "redeemed_amount", "redeemed_value", "amount_spent", "total_redeemed", "total_used",
            "total_spent", "eingeloster_betrag",
        ])
        .verbatim(),
    Field::text("pin", &["pin_code", "security_code", "sicherheitscode"]),
    Field::text("currency", &["wahrung", "waehrung"]).or(&["currency_code", "balance_currency_code"]),
    Field::expiry("expires", &[
            "expiry", "expiry_date", "expires_at", "expiration_date", "valid_until", "gultig_bis", "gueltig_bis",
            "ablaufdatum",
        ])
        .or(&[
            "expires_on", "expiration", "expire_date", "exp_date", "expired_at", "expired_on", "valid_to", "valid_thru",
            "valid_through", "valid_till", "use_by", "verfallsdatum",
        ])
        .suspect(&["expir", "exp", "until", "thru", "end", "ends", "validity", "bis", "ablauf", "verfall"], has_past_day),
    status::FIELD,
];

/// Shopify's own exports have only the ends of the codes, which are refused with that reason.
const SHOPIFY: &[(&str, &str)] = &[
    ("code", "code"),
    ("gift_card_code", "code"),
    ("masked_code", "code"),
    ("last_characters", "code"),
    ("current_balance", "balance"),
    ("balance", "balance"),
    ("expires_on", "expires"),
    ("note", ""),
];

pub const LAYOUTS: &[Layout] = &[
    Layout {
        name: "Square",
        marks: &["gan", "balance_money_amount"],
        columns: &[
            ("gan", "code"),
            ("balance_money_amount", "balance"),
            ("balance_money_currency", "currency"),
            ("state", "status"),
        ],
    },
    Layout { name: "Shopify", marks: &["last_characters"], columns: SHOPIFY },
    Layout { name: "Shopify", marks: &["initial_value", "expires_on", "disabled_at"], columns: SHOPIFY },
    Layout {
        name: "pretix",
        marks: &["gift_card_code", "test_mode_card"],
        columns: &[("gift_card_code", "code"), ("current_value", "balance"), ("expiry_date", "expires")],
    },
];

fn has_amounts(values: &[&str]) -> bool {
    values.iter().any(|value| {
        value.contains(char::is_numeric)
            && value.replace("euro", "").matches(char::is_alphabetic).count() <= 3
    })
}

fn has_past_day(values: &[&str]) -> bool {
    let today = clock::now().to_zoned(TimeZone::UTC).date();
    values.iter().any(|value| tables::may_have_expired(value, today))
}
