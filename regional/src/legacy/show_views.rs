//! Completes the views of shows that an earlier release writes during an upgrade.

use domain::USUAL_CLEANING_MIN;
use serde_json::{Map, Value};

pub fn complete(view: &mut Map<String, Value>) {
    view.entry("format").or_insert("2d".into());
    view.entry("prices_from_card").or_insert(false.into());
    let formats = Vec::from_iter(view.get("format").filter(|format| **format != "2d").cloned());
    view.entry("attributes").or_insert(formats.into());
    view.entry("visibility").or_insert("public".into());
    view.entry("cleaning_min").or_insert(USUAL_CLEANING_MIN.into());
    for number in ["advertising_min", "interval_min", "revision"] {
        view.entry(number).or_insert(0.into());
    }
}
