//! Compares cells and names of columns with lists of words, which are folded and separated by spaces.

use common::text::{fold, shortened};

/// No name that is compared is longer.
const MAX_CHARS: usize = 300;

pub(super) fn words(text: &str) -> Vec<String> {
    let folded = fold(&shortened(text, MAX_CHARS));
    folded.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// `O.m.U.` and `OmU` are both `omu`.
pub(super) fn letters(text: &str) -> String {
    words(text).concat()
}

pub(super) fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Whether the list has one of the text's words, or all of them as one.
pub(super) fn has_any(text: &str, list: &str) -> bool {
    let words = words(text);
    words.iter().any(|word| is_in(list, word)) || is_in(list, &words.concat())
}
