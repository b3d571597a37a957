//! The settings of text messages.

use std::time::Duration;

use common::config::{Secret, check};
use serde::{Deserialize, Deserializer, Serialize};

/// Shorter numbers are short codes, which have no `+`.
const SMALLEST_PHONE_NUMBER: u64 = 1_000_000;
const MAX_SENDER_NAME_CHARS: usize = 11;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ProviderName {
    /// Accepts `{"id", "from", "to", "text"}` by POST, with a bearer token and an idempotency key.
    #[default]
    Generic,
    Twilio,
    Telnyx,
}

impl ProviderName {
    /// Without an idempotency key, a request that is given up too early sends its message twice.
    pub(super) fn timeout(self) -> Duration {
        Duration::from_secs(if self == Self::Generic { 5 } else { 30 })
    }
}

/// The destination of text messages. With neither a folder nor a provider, none are sent.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SmsConfig {
    /// Each message is written to this folder as a `.sms.json` file.
    pub folder: String,
    pub provider: ProviderName,
    /// Where messages are posted. Twilio and Telnyx have a default.
    pub provider_url: String,
    /// Twilio's account SID.
    pub account: String,
    /// The SID of Twilio's API key. Without it, `api_key` is the account's auth token.
    pub api_key_id: String,
    pub api_key: Secret,
    /// The sender shown to recipients: a number, or a name if the provider allows it.
    #[serde(deserialize_with = "text_or_number")]
    pub sender: String,
    /// Twilio's messaging service or Telnyx's messaging profile, which can choose the sender.
    pub profile: String,
    /// A PEM file of certificate authorities for an `https` provider; it replaces those that browsers trust.
    pub ca_file: String,
}

/// A variable of the environment such as `+15551234567` arrives as a number, without its sign.
fn text_or_number<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged, expecting = "expected a phone number or a name")]
    enum Sender {
        Text(String),
        Number(u64),
    }
    Ok(match Sender::deserialize(deserializer)? {
        Sender::Text(text) => text,
        Sender::Number(number @ SMALLEST_PHONE_NUMBER..) => format!("+{number}"),
        Sender::Number(short_code) => short_code.to_string(),
    })
}

impl SmsConfig {
    /// Whether text messages are sent.
    pub fn is_on(&self) -> bool {
        !self.folder.is_empty() || self.has_provider()
    }

    fn has_provider(&self) -> bool {
        self.provider != ProviderName::Generic || !self.provider_url.is_empty()
    }

    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        if !self.has_provider() {
            return problems;
        }
        if !self.folder.is_empty() {
            problems.push(
                "`sms.folder` and `sms.provider` or `sms.provider_url`: set only one of them".to_owned(),
            );
        }
        if !self.provider_url.is_empty() {
            check::url(&mut problems, "sms.provider_url", &self.provider_url);
        }
        check::required(&mut problems, "sms.api_key", self.api_key.reveal());
        if self.provider == ProviderName::Generic || self.profile.is_empty() {
            check::required(&mut problems, "sms.sender", &self.sender);
        }
        let is_name = self.sender.contains(char::is_alphabetic);
        let is_sid =
            self.account.starts_with("AC") && self.account.bytes().all(|b| b.is_ascii_alphanumeric());
        if self.provider == ProviderName::Twilio && !is_sid {
            problems.push("`sms.account` must be Twilio's account SID, which starts with AC".to_owned());
        }
        if self.provider == ProviderName::Telnyx && is_name && self.profile.is_empty() {
            problems.push("`sms.profile` is required by Telnyx when `sms.sender` is a name".to_owned());
        }
        let is_too_long = self.sender.chars().count() > MAX_SENDER_NAME_CHARS;
        if self.provider != ProviderName::Generic && is_name && (is_too_long || !self.sender.is_ascii()) {
            problems
                .push(format!("`sms.sender`: a name has at most {MAX_SENDER_NAME_CHARS} ASCII characters"));
        }
        problems
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sender_may_arrive_as_a_number() {
        for (given, sender) in
            [("+15551234567", "+15551234567"), ("12345", "12345"), ("'Marquee'", "Marquee")]
        {
            assert_eq!(toml::from_str::<SmsConfig>(&format!("sender = {given}")).unwrap().sender, sender);
        }
    }

    #[test]
    fn each_provider_names_what_it_lacks() {
        for (settings, lacking) in [
            ("provider_url = 'https://sms.example'; sender = 'A very long name'", None),
            ("provider_url = 'https://sms.example'; profile = 'p'", Some("sms.sender")),
            ("provider = 'twilio'; account = 'AC1'; profile = 'MG1'", None),
            ("provider = 'twilio'; account = 'AC1'", Some("sms.sender")),
            ("provider = 'twilio'; account = 'AC1'; sender = 'A very long name'", Some("sms.sender")),
            ("provider = 'twilio'; account = 'SK1'; sender = 'Marquee'", Some("sms.account")),
            ("provider = 'telnyx'; sender = '+15551234567'", None),
            ("provider = 'telnyx'; sender = 'Marquee'", Some("sms.profile")),
            ("provider = 'telnyx'; profile = 'p'; folder = 'sms'", Some("sms.folder")),
        ] {
            let config: SmsConfig =
                toml::from_str(&format!("api_key = 'k'; {settings}").replace(';', "\n")).unwrap();
            let problems = config.problems();
            let named: Vec<_> = problems.iter().filter_map(|problem| problem.split('`').nth(1)).collect();
            assert_eq!(named, Vec::from_iter(lacking), "{settings}");
            assert!(config.is_on());
        }
    }
}
