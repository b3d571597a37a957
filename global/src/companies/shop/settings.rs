//! What a company enters for its shop, and the rules for it.

use common::brand::is_colour;
use common::{FieldError, email, text};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

const MAX_NAME_CHARS: usize = 60;
const MAX_TEXT_CHARS: usize = 50_000;

/// An absent or blank value is `null`. In the texts, an empty line ends a paragraph, and a line that begins with `# ` is a
/// heading. There is no other markup.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"name": "Northern Lights", "colour": "#0b6e4f", "imprint": "Northern Lights Cinemas Ltd"})))]
pub struct ShopSettings {
    /// Stands at the top of pages, mails and PDFs. Required with a logo.
    #[schema(max_length = 60)]
    pub name: Option<String>,
    /// The pages lighten or darken it as far as a readable contrast needs.
    #[schema(max_length = 7, example = "#0b6e4f")]
    pub colour: Option<String>,
    /// A PNG file of at most 256 KiB and 1,024 pixels a side, in base64. It is stored without metadata and transparency.
    #[schema(max_length = 349_528)]
    pub logo: Option<String>,
    /// The shop's own host name. It applies once an admin has confirmed it.
    #[schema(max_length = 253, example = "tickets.northern-lights.example")]
    pub host: Option<String>,
    /// The address from which mails to customers come. It applies once an admin has confirmed it.
    #[schema(max_length = 254, example = "tickets@northern-lights.example")]
    pub sender: Option<String>,
    /// The address to which customers reply.
    #[schema(max_length = 254, example = "hello@northern-lights.example")]
    pub reply_to: Option<String>,
    #[schema(max_length = 50_000)]
    pub terms: Option<String>,
    #[schema(max_length = 50_000)]
    pub privacy: Option<String>,
    #[schema(max_length = 50_000)]
    pub imprint: Option<String>,
}

/// The host name and the sender that are in use.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfirmedAddresses)]
pub struct Confirmed {
    pub host: Option<String>,
    pub sender: Option<String>,
}

impl Confirmed {
    /// A value stays in use until it is removed, or its successor is confirmed.
    pub fn after(&self, wanted: &ShopSettings, confirms: bool) -> Self {
        let next = |used: &Option<String>, wanted: &Option<String>| {
            if confirms || wanted.is_none() { wanted.clone() } else { used.clone() }
        };
        Self { host: next(&self.host, &wanted.host), sender: next(&self.sender, &wanted.sender) }
    }
}

impl ShopSettings {
    pub fn normalized(self) -> Self {
        let clean = |value: Option<String>| {
            let lines = value.map(|text| text.replace("\r\n", "\n").replace('\r', "\n"));
            lines.as_deref().map(text::clean).filter(|text| !text.is_empty())
        };
        Self {
            name: clean(self.name),
            colour: clean(self.colour).map(|colour| colour.to_ascii_lowercase()),
            logo: self.logo.filter(|logo| !logo.is_empty()),
            host: clean(self.host).as_deref().map(canonical_host),
            sender: clean(self.sender).map(|address| email::canonical(&address).to_ascii_lowercase()),
            reply_to: clean(self.reply_to).as_deref().map(email::canonical),
            terms: clean(self.terms),
            privacy: clean(self.privacy),
            imprint: clean(self.imprint),
        }
    }

    /// All but those of the logo's file.
    pub fn errors(&self) -> Vec<FieldError> {
        let mut errors = Vec::new();
        let mut check = |field: &str, value: &Option<String>, is_valid: fn(&str) -> bool, message: &str| {
            if !value.as_deref().is_none_or(is_valid) {
                errors.push(FieldError { field: field.into(), message: message.into() });
            }
        };
        check("name", &self.name, is_name, "must be one line of 1 to 60 characters");
        check("colour", &self.colour, is_colour, "must be `#` and six hexadecimal digits, such as #0b6e4f");
        check(
            "host",
            &self.host,
            is_host,
            "must be a host name without port or path, such as tickets.example.org",
        );
        for (field, value) in [("sender", &self.sender), ("reply_to", &self.reply_to)] {
            check(field, value, is_address, "must be one email address, with only ASCII before the @");
        }
        for (field, value) in [("terms", &self.terms), ("privacy", &self.privacy), ("imprint", &self.imprint)]
        {
            check(field, value, is_text, "must be at most 50,000 characters, without control characters");
        }
        if self.logo.is_some() && self.name.is_none() {
            let message = "is required with a logo, for customers who cannot see it".into();
            errors.push(FieldError { field: "name".into(), message });
        }
        errors
    }

    /// An imprint and addresses have personal data, so the audit log gets only the names of those that differ from `other`.
    pub fn for_audit(&self, other: &Self) -> Value {
        let (own, other) = (json!(self), json!(other));
        let mut changed = vec!["logo", "sender", "reply_to", "terms", "privacy", "imprint"];
        changed.retain(|field| own[field] != other[field]);
        json!({"name": self.name, "colour": self.colour, "host": self.host, "changed": changed})
    }
}

/// Also takes an address as it is copied from a browser.
fn canonical_host(typed: &str) -> String {
    let host =
        typed.trim_start_matches("https://").trim_start_matches("http://").trim_end_matches(['/', '.']);
    idna::domain_to_ascii(host).unwrap_or_else(|_| host.to_owned())
}

fn is_host(host: &str) -> bool {
    // A last label that begins with a digit can make it an IP address.
    let is_name = host.rsplit_once('.').is_some_and(|(_, last)| last.starts_with(char::is_alphabetic));
    is_name && idna::domain_to_ascii_strict(host).is_ok_and(|ascii| ascii == host)
}

fn is_name(name: &str) -> bool {
    text::is_within(name, MAX_NAME_CHARS) && !text::has_control(name)
}

/// Other letters would stop every mail at a server without SMTPUTF8.
fn is_address(address: &str) -> bool {
    address.is_ascii() && email::is_valid(address)
}

fn is_text(value: &str) -> bool {
    text::is_within(value, MAX_TEXT_CHARS)
        && !value.contains(|c: char| c.is_control() && !matches!(c, '\n' | '\t'))
}
