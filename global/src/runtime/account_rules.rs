//! Validation of account fields. Pure; reports all invalid fields at once.

use std::collections::HashSet;
use std::sync::LazyLock;

use common::FieldError;

pub use common::person_fields::{email, name};

use super::passwords;

pub const MIN_PASSWORD_CHARS: usize = 10;
pub const MAX_PASSWORD_CHARS: usize = 256;

/// The passwords that attackers try first.
static COMMON: LazyLock<HashSet<&str>> =
    LazyLock::new(|| include_str!("../../data/common-passwords.txt").lines().collect());

fn field_error(field: &str, message: impl Into<String>) -> FieldError {
    FieldError { field: field.to_owned(), message: message.into() }
}

/// Validates the fields of a sign-up.
pub fn new_account(email_text: &str, username_text: &str, name_text: &str, secret: &str) -> Vec<FieldError> {
    let found = [
        email(email_text),
        username(username_text),
        name(name_text),
        password("password", secret, &[username_text, email_text, name_text]),
    ];
    found.into_iter().flatten().collect()
}

pub fn language(tag: &str) -> Option<FieldError> {
    (!common::language::is_tag(tag))
        .then(|| field_error("language", "must be a language tag such as `de` or `pt-BR`"))
}

/// A username contains no `@`, so it cannot be mistaken for an email address.
pub fn username(text: &str) -> Option<FieldError> {
    let ok = (3..=32).contains(&text.len())
        && text.starts_with(|c: char| c.is_ascii_alphanumeric())
        && text.bytes().all(|b| b.is_ascii_alphanumeric() || b"._-".contains(&b));
    (!ok).then(|| {
        field_error(
            "username",
            "must be 3 to 32 letters, digits, `.`, `_` or `-`, starting with a letter or digit",
        )
    })
}

/// E.164 with its `+`: the country code, which has no leading zero, and the number; at most 15 digits.
pub fn phone(text: &str) -> Option<FieldError> {
    let digits = text.strip_prefix('+').unwrap_or_default();
    let ok = (7..=15).contains(&digits.len())
        && digits.bytes().all(|b| b.is_ascii_digit())
        && !digits.starts_with('0');
    (!ok).then(|| {
        field_error(
            "phone",
            "must be a number with its country's code and without spaces, such as +4930123456",
        )
    })
}

/// `own`: the username, the email address and the name, which attackers guess first.
pub fn password(field: &str, text: &str, own: &[&str]) -> Option<FieldError> {
    let text = passwords::canonical(text);
    let length = text.chars().count();
    if !(MIN_PASSWORD_CHARS..=MAX_PASSWORD_CHARS).contains(&length) {
        return Some(field_error(
            field,
            format!("must have {MIN_PASSWORD_CHARS} to {MAX_PASSWORD_CHARS} characters"),
        ));
    }
    let lower = text.to_lowercase();
    let guess = without_spaces(&lower);
    let is_own = own.iter().any(|o| {
        let o = without_spaces(&o.to_lowercase());
        o == guess || o.split('@').next() == Some(guess.as_str())
    });
    if is_own {
        return Some(field_error(field, "must not be your own name or email address"));
    }
    let one_character = lower.chars().all(|c| lower.starts_with(c));
    if one_character || COMMON.contains(lower.as_str()) {
        return Some(field_error(field, "is too common; choose another"));
    }
    None
}

/// Removes spaces, since they do not make a known name harder to guess.
fn without_spaces(lower: &str) -> String {
    lower.chars().filter(|c| !c.is_whitespace()).collect()
}

/// The form in which addresses and usernames are compared.
pub fn login_key(login: &str) -> String {
    login.to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phone_number_needs_its_country_code() {
        for good in ["+4930123456", "+12025550143", "+999999999999999"] {
            assert!(phone(good).is_none(), "{good}");
        }
        for bad in [
            "",
            "+",
            "030123456",
            "+0301234567",
            "+49 30 123456",
            "+49301",
            "+1234567890123456",
            "+49٣٠١٢٣٤٥",
            "4930123456",
            "++4930123456",
        ] {
            assert!(phone(bad).is_some(), "{bad}");
        }
    }

    #[test]
    fn weak_passwords_are_rejected() {
        let weak = |p: &str| {
            password("password", p, &["alexandria", "long.address@example.org", "Bo Li Martins"]).is_some()
        };
        for bad in [
            "",
            "short",
            "ninechars",
            "Password123",
            "QWERTYUIOP",
            "zzzzzzzzzzzz",
            "alexandria",
            "Long.Address@example.org",
            "long.address",
            "Bo Li Martins",
            "bolimartins",
            &"x1".repeat(200),
        ] {
            assert!(weak(bad), "{bad}");
        }
        for good in ["a seat in row F", "éèêëàâäùûü", "Tr0ub4dor&3x", "alexandria1", "alexandria sings"]
        {
            assert!(!weak(good), "{good}");
        }
        assert!(COMMON.len() >= 200 && COMMON.iter().all(|p| p.len() >= MIN_PASSWORD_CHARS));
    }

    proptest::proptest! {
        /// Any input is accepted or rejected without a panic, and what is accepted satisfies the rules.
        #[test]
        fn any_text_is_validated(a in ".{0,80}", b in ".{0,40}", c in ".{0,120}", d in ".{0,300}") {
            if new_account(&a, &b, &c, &d).is_empty() {
                assert!(a.contains('@') && !b.contains('@') && d.chars().count() >= MIN_PASSWORD_CHARS);
            }
        }
    }

    #[test]
    fn names_and_addresses_are_validated() {
        assert_eq!(email("ann@example.org"), None);
        assert_eq!(email("a..b@example.com").unwrap().field, "email");
        for good in ["ann", "4front", "a.b-c_d"] {
            assert_eq!(username(good), None, "{good}");
        }
        for bad in ["", "ab", ".abc", "a@b", "héé", "with space", &"x".repeat(33)] {
            assert!(username(bad).is_some(), "{bad}");
        }
        assert!(name("  ").is_some() && name("a\nb").is_some() && name("Ann").is_none());
        assert_eq!(new_account("", "", "", "").len(), 4);
    }
}
