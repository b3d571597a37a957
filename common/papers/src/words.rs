//! The words in six languages; `texts/words.toml` describes them.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use common::language::Translations;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Words {
    pub date_day_first: Option<String>,
    pub date: String,
    pub moment: String,
    pub am: String,
    pub pm: String,
    pub film: String,
    pub start: String,
    pub cinema: String,
    pub hall: String,
    pub row: String,
    pub seat: String,
    pub seats: String,
    pub tickets: String,
    pub food: String,
    pub delay: String,
    pub group_code: String,
    pub single_code: String,
    pub receipt: String,
    pub credit_note: String,
    pub tax_id: String,
    pub total: String,
    pub net: String,
    pub tax: String,
    pub cancellation_fee: String,
    pub refund: String,
    pub rounding: String,
    pub open: String,
    pub open_booking: String,
    pub terms: String,
    pub privacy: String,
    pub imprint: String,
    pub free_seating: String,
    pub wheelchair_place: String,
    pub booking: String,
    pub void: String,
    pub weekdays: [String; 7],
    pub months: [String; 12],
    pub categories: BTreeMap<String, String>,
}

pub static WORDS: LazyLock<Translations<Words>> = LazyLock::new(|| {
    Translations::new(
        toml::from_str(include_str!("../texts/words.toml")).expect("a test reads the same constant"),
    )
});
