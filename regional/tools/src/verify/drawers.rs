//! The drawer of a shift: its movements are only appended, it does not change after the closing, and it adds up to the cash
//! that the closing expects.

use serde_json::Value;

fn entries(drawer: &Value) -> &[Value] {
    drawer["entries"].as_array().map(Vec::as_slice).unwrap_or_default()
}

pub(super) fn may_follow(before: &Value, after: &Value) -> bool {
    if before["totals"].is_null() { entries(after).starts_with(entries(before)) } else { before == after }
}

/// `shift` is null if there is none.
pub(super) fn agrees_with(drawer: &Value, shift: &Value) -> bool {
    let (totals, closing) = (&drawer["totals"], &shift["closing"]);
    if totals.is_null() || closing.is_null() {
        return totals.is_null() && closing.is_null() && !shift.is_null();
    }
    let amount = |value: &Value| i128::from(value.as_i64().unwrap_or_default());
    let signed = |entry: &Value| amount(&entry["amount"]) * if entry["kind"] == "put_in" { 1 } else { -1 };
    let sold = amount(&totals["cash_sales"])
        - amount(&totals["cash_refunds"])
        - amount(&totals["owed_cash_handed_out"]);
    amount(&shift["opening_float"]) + sold + entries(drawer).iter().map(signed).sum::<i128>()
        == amount(&closing["expected"])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_drawer_only_grows_and_adds_up() {
        let moved = json!([{"kind": "put_in", "amount": 7}, {"kind": "taken_out", "amount": 50}]);
        let totals = json!({"cash_sales": 30, "cash_refunds": 2, "owed_cash_handed_out": 1});
        let (open, closed) = (json!({"entries": [moved[0]]}), json!({"entries": moved, "totals": totals}));
        assert!(may_follow(&Value::Null, &open) && may_follow(&open, &closed));
        assert!(!may_follow(&open, &json!({"entries": [moved[1]]})));
        assert!(!may_follow(&closed, &json!({"entries": moved})));
        let shift = |expected: i64| json!({"opening_float": 100, "closing": {"expected": expected}});
        assert!(agrees_with(&closed, &shift(84)) && agrees_with(&open, &json!({"opening_float": 100})));
        assert!(!agrees_with(&closed, &shift(85)) && !agrees_with(&open, &shift(107)));
        assert!(!agrees_with(&open, &Value::Null));
    }
}
