//! Reads the words for a film's version, such as `RealD 3D` or `OmU`, as attributes of a show. Pure.

use crate::back_office::imports::words::{has_any, is_in, letters, words};

/// Versions whose language is the film's own, whatever the cinema usually plays.
const ORIGINAL: &str =
    "ov of omu omeu omdu omengu vo vos vost vostf vostfr vose original originalversion originalfassung";
const TRANSLATED: &str = "df vf dub dubbed synchro sub subs subbed subtitled ut";
/// Other words for attributes that Marquee knows.
const SYNONYMS: [(&str, &str); 5] = [
    ("3d", "reald"),
    ("4d", "4dx mx4d"),
    ("dolby_atmos", "atmos"),
    ("captions", "hoh sdh cc oc captioned opencaptions closedcaptions hardofhearing"),
    ("audio_description", "ad audiodescribed"),
];
const FORMATS: &str = "3d 4d imax 70mm 35mm";
/// They add nothing to a format.
const FILLERS: &str = "digital dcp film in real d";
const NEGATIONS: &str = "no not non without kein keine nicht ohne also auch";

fn known(word: &str) -> Option<String> {
    domain::attribute(word).filter(|code| code == "2d" || domain::KNOWN_ATTRIBUTES.contains(&code.as_str()))
}

/// The attribute that a word stands for.
fn of_word(word: &str) -> Option<String> {
    let key = letters(word);
    let synonym = || SYNONYMS.iter().find(|(_, list)| is_in(list, &key)).map(|(code, _)| (*code).to_owned());
    let own = || domain::attribute(word).filter(|_| is_in(ORIGINAL, &key) || is_in(TRANSLATED, &key));
    known(&key).or_else(synonym).or_else(own)
}

pub fn is_original(attribute: &str) -> bool {
    is_in(ORIGINAL, &letters(attribute))
}

/// The attributes of a text that names a version and nothing else.
pub fn only(text: &str) -> Option<Vec<String>> {
    if let Some(whole) = of_word(text) {
        return Some(vec![whole]);
    }
    let parts = text.split([' ', '+', '/', ',', '-', '_', '(', ')']).filter(|word| !word.is_empty());
    let telling = parts.filter(|word| !is_in(FILLERS, &letters(word)));
    telling.map(of_word).collect::<Option<Vec<_>>>().filter(|found| !found.is_empty())
}

/// The formats among other words: `Dolby 3-D`, `Digital3D`, `IMAX with Laser`.
pub fn formats(text: &str) -> Vec<String> {
    if has_any(text, NEGATIONS) {
        return Vec::new();
    }
    let words = words(&words(text).join(" ").replace("3d", " 3d "));
    let pairs = words.windows(2).map(|pair| pair.concat());
    let found = words.iter().cloned().chain(pairs).filter_map(|word| of_word(&word));
    found.filter(|code| is_in(FORMATS, code)).collect()
}

pub fn has_format(text: &str) -> bool {
    !formats(text).is_empty()
}

/// An entry of `format` or `attributes`: `IMAX 3D` is two attributes, and `Ladies night` one. The cinema's own words stay,
/// since a price rule may name them. `None` if it is too long.
pub fn of_entry(text: &str) -> Option<Vec<String>> {
    let parts = || text.split([' ', '+', '/']).filter(|word| !word.is_empty());
    let is_filler = |word: &&str| is_in(FILLERS, &letters(word)) || letters(word) == "reald";
    let plain: Option<Vec<String>> = parts().filter(|word| !is_filler(word)).map(known).collect();
    plain
        .filter(|found| !found.is_empty())
        .or_else(|| Some([vec![domain::attribute(text)?], formats(text)].concat()))
}
