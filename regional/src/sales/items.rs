//! The limits of the lists of food and drink in requests.

use common::{Problem, text};
use domain::OrderedItem;

const MAX_ITEMS: usize = 20;
const MAX_QUANTITY: u32 = 50;
const MAX_CODE_CHARS: usize = 32;

/// The items with normalized codes; 422 for the first invalid field.
pub fn validated(items: &[OrderedItem]) -> Result<Vec<OrderedItem>, Problem> {
    if items.len() > MAX_ITEMS {
        return Err(Problem::invalid("items", format!("must contain at most {MAX_ITEMS} items")));
    }
    let mut valid: Vec<OrderedItem> = Vec::with_capacity(items.len());
    for (at, item) in items.iter().enumerate() {
        let invalid =
            |field: &str, message: String| Problem::invalid(format!("items[{at}].{field}"), message);
        let code = text::clean(&item.code);
        if !text::is_within(&code, MAX_CODE_CHARS) || text::has_control(&code) {
            return Err(invalid("code", format!("must be 1 to {MAX_CODE_CHARS} characters in one line")));
        }
        if valid.iter().any(|earlier| earlier.code == code) {
            return Err(invalid("code", "is listed twice".into()));
        }
        if !(1..=MAX_QUANTITY).contains(&item.quantity) {
            return Err(invalid("quantity", format!("must be between 1 and {MAX_QUANTITY}")));
        }
        valid.push(OrderedItem { code, quantity: item.quantity });
    }
    Ok(valid)
}

/// The items that a cancellation or a refund names.
pub fn named(items: Option<&[OrderedItem]>) -> Result<Vec<OrderedItem>, Problem> {
    match items {
        Some([]) => Err(Problem::invalid("items", "must contain at least one item")),
        _ => validated(items.unwrap_or_default()),
    }
}
