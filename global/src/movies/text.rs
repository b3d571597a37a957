//! The rules for texts that a film and its local versions share. Pure.

use common::text::{nfc, trim};

/// Text in Unicode normal form C, with single spaces and trimmed ends; `None` if nothing is left.
pub fn normalize(text: &str) -> Option<String> {
    let words: Vec<&str> = trim(text).split_whitespace().collect();
    (!words.is_empty()).then(|| nfc(&words.join(" ")))
}

pub fn is_synopsis(text: &str) -> bool {
    text.chars().count() <= 10_000 && !text.chars().any(|c| c.is_control() && !"\n\r\t".contains(c))
}
