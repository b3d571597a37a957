//! The attributes of a show, such as `3d` or `relaxed`, and its languages.
//!
//! Invariant: a show's format is one of its attributes, but is stored apart from the others. So a show that has only a
//! format is one that the previous release reads.

use types::text;

use crate::{Created, ShowFormat};

pub const MAX_ATTRIBUTES: usize = 12;
const MAX_CHARS: usize = 40;

/// The attributes that pages, tickets and mails translate. Any other is printed as the cinema wrote it.
pub const KNOWN_ATTRIBUTES: [&str; 12] = [
    "imax",
    "70mm",
    "4d",
    "3d",
    "35mm",
    "dolby_atmos",
    "audio_description",
    "captions",
    "sign_language",
    "relaxed",
    "parent_baby",
    "premiere",
];

/// The normal form of an attribute: the code of a known one, however it is spelled. `None` if the text is none.
pub fn attribute(typed: &str) -> Option<String> {
    let clean = text::clean(typed);
    if !text::is_within(&clean, MAX_CHARS) || text::has_control(&clean) || text::has_disruptive(&clean) {
        return None;
    }
    let letters = |text: &str| text.to_lowercase().replace([' ', '_', '-'], "");
    let known = KNOWN_ATTRIBUTES.into_iter().chain(["2d"]).find(|code| letters(code) == letters(&clean));
    Some(known.map_or_else(|| clean.split_whitespace().collect::<Vec<_>>().join(" "), str::to_owned))
}

/// The attributes in their normal form and order, each once. Reports invalid ones below `field`.
pub fn checked_attributes(
    field: &str,
    typed: &[String],
    fault: &mut impl FnMut(String, String),
) -> Vec<String> {
    if typed.len() > MAX_ATTRIBUTES {
        fault(field.into(), format!("must have at most {MAX_ATTRIBUTES} entries"));
        return Vec::new();
    }
    let mut all = Vec::new();
    for (at, text) in typed.iter().enumerate() {
        match attribute(text) {
            // A show without another format is in 2D.
            Some(code) if code == ShowFormat::TwoD.code() => {}
            Some(code) => all.push(code),
            None => {
                fault(format!("{field}[{at}]"), format!("must be 1 to {MAX_CHARS} characters in one line"))
            }
        }
    }
    sorted(all)
}

/// Known ones first.
fn sorted(mut attributes: Vec<String>) -> Vec<String> {
    let rank = |code: &str| KNOWN_ATTRIBUTES.iter().position(|known| *known == code).unwrap_or(usize::MAX);
    attributes.sort_by_cached_key(|code| (rank(code), code.to_lowercase()));
    attributes.dedup_by(|one, other| is_same_attribute(one, other));
    attributes
}

/// The case of own attributes does not matter.
pub(crate) fn is_same_attribute(one: &str, other: &str) -> bool {
    one.to_lowercase() == other.to_lowercase()
}

impl Created {
    /// All attributes, including the format unless that is `2d`.
    pub fn attributes(&self) -> Vec<String> {
        let format = (!self.format.is_default()).then(|| self.format.code().to_owned());
        sorted(self.details.attributes.iter().cloned().chain(format).collect())
    }
}

/// The format and the other attributes after a request for either or both. `attributes` is in its normal form.
pub(super) fn split(
    facts: &Created,
    format: Option<ShowFormat>,
    attributes: Option<&[String]>,
) -> (ShowFormat, Vec<String>) {
    let mut rest = attributes.unwrap_or(&facts.details.attributes).to_vec();
    if attributes.is_none() && format.is_some_and(|format| format != facts.format) {
        // A client that knows only `format` replaces all formats.
        rest.retain(|code| ShowFormat::of_code(code).is_none());
    }
    let has = |format: &ShowFormat| rest.iter().any(|code| code == format.code());
    let format = match (format, attributes) {
        (format, None) => format.unwrap_or(facts.format),
        (Some(format), Some(_)) if !format.is_default() => format,
        (_, Some(_)) if has(&facts.format) => facts.format,
        (_, Some(_)) => rest.iter().find_map(|code| ShowFormat::of_code(code)).unwrap_or_default(),
    };
    rest.retain(|code| code != format.code());
    (format, rest)
}

/// The normal form of a language tag of BCP 47, such as `de` or `pt-BR`. `None` if the text is none.
pub fn language_tag(typed: &str) -> Option<String> {
    let typed = text::trim(typed);
    let part = |(at, part): (usize, &str)| {
        let is_word = part.bytes().all(|byte| byte.is_ascii_alphabetic());
        let is_area = part.bytes().all(|byte| byte.is_ascii_digit());
        match (at, part.len()) {
            (0, 2..=3) if is_word => Some(part.to_ascii_lowercase()),
            (1, 4) if is_word => Some(part[..1].to_ascii_uppercase() + &part[1..].to_ascii_lowercase()),
            (1..=2, 2) if is_word => Some(part.to_ascii_uppercase()),
            (1..=2, 3) if is_area => Some(part.to_owned()),
            _ => None,
        }
    };
    Some(typed.split('-').enumerate().map(part).collect::<Option<Vec<_>>>()?.join("-"))
}
