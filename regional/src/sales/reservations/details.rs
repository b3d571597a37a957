//! A reservation's name, phone number and metadata. No rule of selling reads them. Metadata can contain personal data
//! too, so all three are encrypted together ([`crate::runtime::contacts`]).

use std::collections::BTreeMap;

use common::{FieldError, Problem, text};

use super::requests::NewReservation;
use crate::runtime::contacts::Details;

const MAX_NAME_CHARS: usize = 100;
const MAX_PHONE_CHARS: usize = 32;
const MAX_KEYS: usize = 20;
const MAX_KEY_CHARS: usize = 40;
/// Of all keys and values together, because a show keeps all its reservations in memory.
const MAX_METADATA_CHARS: usize = 1_000;

impl Details {
    /// The details of a request, if it has any; 422 with every invalid field.
    pub fn of(body: &NewReservation) -> Result<Option<Self>, Problem> {
        let mut errors = Vec::new();
        let mut check = |field: &str, error: Option<String>| {
            errors.extend(error.map(|message| FieldError { field: field.into(), message }));
        };
        check("contact_name", body.contact_name.as_deref().and_then(name_error));
        check("contact_phone", body.contact_phone.as_deref().and_then(phone_error));
        check("metadata", body.metadata.as_ref().and_then(metadata_error));
        common::http::reject_invalid_fields(errors)?;
        let details = Self {
            name: body.contact_name.as_deref().map(text::clean),
            // Folding replaces full-width and Arabic digits, and all kinds of dashes and spaces.
            phone: body.contact_phone.as_deref().map(text::fold),
            // Not normalized: programs compare these values with their own.
            metadata: body.metadata.clone().unwrap_or_default(),
        };
        Ok((details != Self::default()).then_some(details))
    }
}

fn name_error(name: &str) -> Option<String> {
    let is_valid = text::is_within(name, MAX_NAME_CHARS) && !text::has_control(text::trim(name));
    (!is_valid).then(|| format!("must be 1 to {MAX_NAME_CHARS} characters in one line"))
}

/// Unlike the number of an account, this one gets no text messages. Staff dial it, so a local number is enough.
fn phone_error(phone: &str) -> Option<String> {
    let is_valid = text::is_within(phone, MAX_PHONE_CHARS) && {
        let phone = text::fold(phone);
        phone.chars().all(|c| c.is_ascii_digit() || " +-./()".contains(c))
            && phone.chars().filter(char::is_ascii_digit).count() >= 3
    };
    (!is_valid).then(|| format!("must be a phone number of at most {MAX_PHONE_CHARS} characters"))
}

fn metadata_error(metadata: &BTreeMap<String, String>) -> Option<String> {
    let chars = metadata.iter().map(|(key, value)| key.chars().count() + value.chars().count());
    if metadata.len() > MAX_KEYS {
        Some(format!("must have at most {MAX_KEYS} keys"))
    } else if !metadata.keys().all(|key| text::is_within(key, MAX_KEY_CHARS)) {
        Some(format!("must have keys of 1 to {MAX_KEY_CHARS} characters"))
    } else if chars.sum::<usize>() > MAX_METADATA_CHARS {
        Some(format!("must have at most {MAX_METADATA_CHARS} characters in all keys and values together"))
    } else {
        None
    }
}
