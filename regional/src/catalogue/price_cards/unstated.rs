//! Keeps the settings that a request to replace a card does not mention. A client that does not know a setting would
//! otherwise remove it with every change, and so put complimentary tickets on sale online.
//!
//! This works on JSON, because the card's types do not distinguish an absent field from an empty one.

use domain::TaxRate;
use serde_json::{Value, json};

use super::PriceCard;

/// Completes the body of a request. Anything malformed stays as it is, for the parser to reject.
pub(super) fn keep_unstated(body: &mut Value, stored: &PriceCard) {
    let stored = json!(stored);
    add_sums(body);
    keep(body, &stored, "tax_changes");
    keep_attributes(body, &stored);
    let has_same_currency = body.get("currency") == stored.get("currency");
    let (Some(terms), old) = (body.get_mut("terms"), &stored["terms"]) else { return };
    if has_same_currency {
        keep(terms, old, "refund_tiers");
        keep(terms, old, "cash_rounding");
    }
    keep(terms, old, "pay_at_counter");
    keep_taxes(terms, old, "ticket_tax_ppm", "ticket_taxes");
    for_same_codes(terms, old, "categories", |new, old| keep(new, old, "channels"));
    for list in ["fees", "items"] {
        for_same_codes(terms, old, list, |new, old| keep_taxes(new, old, "tax_ppm", "taxes"));
    }
}

/// Without its attributes, a rule would price all shows. Rules are paired by their names, in order.
fn keep_attributes(body: &mut Value, stored: &Value) {
    let mut unpaired: Vec<&Value> = stored["rules"].as_array().into_iter().flatten().collect();
    for rule in body.get_mut("rules").and_then(Value::as_array_mut).into_iter().flatten() {
        if let Some(at) = unpaired.iter().position(|old| old.get("name") == rule.get("name")) {
            keep(rule, unpaired.remove(at), "attributes");
        }
    }
}

/// A rate that is absent is the sum of its taxes.
fn add_sums(body: &mut Value) {
    if let Some(terms) = body.get_mut("terms") {
        add_sum(terms, "ticket_tax_ppm", "ticket_taxes");
    }
    for list in ["/terms/fees", "/terms/items", "/tax_changes"] {
        for entry in body.pointer_mut(list).and_then(Value::as_array_mut).into_iter().flatten() {
            add_sum(entry, "tax_ppm", "taxes");
        }
    }
}

fn add_sum(line: &mut Value, sum: &str, taxes: &str) {
    let rate = serde_json::from_value::<TaxRate>(json!({"taxes": line.get(taxes)}));
    if let (Ok(rate), Some(line)) = (rate, line.as_object_mut()) {
        line.entry(sum).or_insert(rate.tax_ppm.into());
    }
}

fn keep(new: &mut Value, old: &Value, field: &str) {
    if let (Some(new), Some(value)) = (new.as_object_mut(), old.get(field)) {
        new.entry(field).or_insert_with(|| value.clone());
    }
}

/// The taxes stay while their sum does. A client that changes only the sum has replaced them by one rate.
fn keep_taxes(new: &mut Value, old: &Value, sum: &str, taxes: &str) {
    if new.get(sum) == old.get(sum) {
        keep(new, old, taxes);
    } else if new.get(taxes) == old.get(taxes)
        && let Some(new) = new.as_object_mut()
    {
        new.remove(taxes);
    }
}

/// Calls `each` with the entries of a list that both terms have.
fn for_same_codes(terms: &mut Value, old: &Value, list: &str, each: impl Fn(&mut Value, &Value)) {
    let Some(entries) = terms.get_mut(list).and_then(Value::as_array_mut) else { return };
    for old in old[list].as_array().into_iter().flatten() {
        if let Some(new) = entries.iter_mut().find(|new| new.get("code") == old.get("code")) {
            each(new, old);
        }
    }
}
