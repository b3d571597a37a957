//! The parameters with which a payment is created at Stripe.
//!
//! Invariant: they depend only on the sale and the options, never on the clock or the process, because Stripe refuses
//! an idempotency key that returns with other parameters.

use common::language::accepted;
use domain::work::ProviderError;
use jiff::SignedDuration;
use locales::Locale;

use super::amounts;
use crate::runtime::providers::{ChargeOptions, Sale};

/// Methods that have an outcome within minutes. A direct debit takes days and cannot be canceled, so it would hold the
/// seats until after the show.
const IMMEDIATE_METHODS: &[&str] =
    &["card", "alipay", "bancontact", "blik", "eps", "ideal", "mobilepay", "p24", "paypal", "twint"];

/// A session must expire 30 minutes to 24 hours after its creation; the margins are for retries and clocks. The
/// reconciler ends it at the payment's deadline, so this matters only while no region reaches Stripe.
const SHORTEST_SESSION: SignedDuration = SignedDuration::from_mins(35);
const LONGEST_SESSION: SignedDuration = SignedDuration::from_hours(23);

/// The languages of Checkout. It refuses a session with any other.
const LOCALES: &str = "ar bg cs da de el en en-GB es es-419 et fi fil fr fr-CA he hi-IN hr hu id it ja ko lt lv ms mt nb \
                       nl pl pt pt-BR ro ru sk sl sv th tr vi zh zh-HK zh-TW";

pub const EMAIL: &str = "customer_email";

pub type Form = Vec<(&'static str, String)>;

/// A PaymentIntent for the customer's token.
pub fn intent(sale: &Sale, options: ChargeOptions<'_>) -> Result<Form, ProviderError> {
    Ok(vec![
        ("amount", amounts::to_stripe(sale.amount)?.to_string()),
        ("currency", sale.amount.currency.as_str().to_ascii_lowercase()),
        ("payment_method", options.token.into()),
        ("allowed_payment_method_types[]", "card".into()),
        ("description", description(sale)),
        ("metadata[marquee_payment]", sale.payment.to_string()),
        ("metadata[marquee_booking]", sale.booking.clone()),
    ])
}

/// A Checkout Session.
pub fn session(sale: &Sale, options: ChargeOptions<'_>) -> Result<Form, ProviderError> {
    let return_url = options.return_url.unwrap_or_default();
    let locale = locale(&sale.payer.languages);
    let texts = Locale::negotiate([locale]);
    let (earliest, latest) = (sale.started_at + SHORTEST_SESSION, sale.started_at + LONGEST_SESSION);
    let mut form = vec![
        ("mode", "payment".into()),
        ("line_items[0][quantity]", "1".into()),
        ("line_items[0][price_data][unit_amount]", amounts::to_stripe(sale.amount)?.to_string()),
        ("line_items[0][price_data][currency]", sale.amount.currency.as_str().to_ascii_lowercase()),
        ("line_items[0][price_data][product_data][name]", sale.title.clone()),
        (
            "line_items[0][price_data][product_data][description]",
            texts.format("checkout.booking", &[("reference", &sale.booking)]),
        ),
        ("client_reference_id", sale.booking.clone()),
        ("metadata[marquee_payment]", sale.payment.to_string()),
        ("payment_intent_data[description]", description(sale)),
        ("payment_intent_data[metadata][marquee_payment]", sale.payment.to_string()),
        ("payment_intent_data[metadata][marquee_booking]", sale.booking.clone()),
        // The customer pays the amount that the reservation shows.
        ("adaptive_pricing[enabled]", "false".into()),
        ("success_url", return_url.into()),
        ("cancel_url", return_url.into()),
        ("expires_at", sale.deadline.timestamp().clamp(earliest, latest).as_second().to_string()),
        (
            "custom_text[submit][message]",
            sale.deadline.strftime(&texts.text("checkout.deadline")).to_string(),
        ),
        ("locale", locale.into()),
    ];
    form.extend(sale.payer.email.clone().map(|email| (EMAIL, email)));
    form.extend(IMMEDIATE_METHODS.iter().map(|method| ("allowed_payment_method_types[]", (*method).into())));
    Ok(form)
}

/// For Stripe's dashboard and receipts.
fn description(sale: &Sale) -> String {
    format!("{}: {}", sale.booking, sale.title)
}

/// The first accepted language that Checkout has, with its region if Checkout has that too.
fn locale(languages: &str) -> &'static str {
    let known = |tag: &str| LOCALES.split_whitespace().find(|locale| locale.eq_ignore_ascii_case(tag));
    let mut tags = accepted(languages).into_iter();
    tags.find_map(|tag| known(tag).or_else(|| known(tag.split('-').next()?))).unwrap_or("auto")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_languages_of_checkout_are_sent() {
        for (languages, expected) in [
            ("de-AT, en;q=0.5", "de"),
            ("pt-br", "pt-BR"),
            ("tlh, fr-CH;q=0.1", "fr"),
            ("tlh", "auto"),
            ("", "auto"),
        ] {
            assert_eq!(locale(languages), expected);
        }
    }

    #[test]
    fn every_language_names_the_booking_and_the_time() {
        let time: jiff::Zoned = "2026-03-02T19:42:59[Europe/Berlin]".parse().unwrap();
        for texts in Locale::all() {
            let text = time.strftime(&texts.text("checkout.deadline")).to_string();
            assert!(["19", "42", "CET", "2026"].iter().all(|part| text.contains(part)), "{text}");
            let booking = texts.format("checkout.booking", &[("reference", "K7QM")]);
            assert!(booking.contains("K7QM") && locale(texts.tag()) == texts.tag(), "{booking}");
        }
    }
}
