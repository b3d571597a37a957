//! What each provider's API expects, and what its errors mean. No I/O.
//!
//! Invariant: errors contain only the status and the provider's code, since its texts repeat the phone number.

use data_encoding::BASE64;
use http::StatusCode;
use serde_json::{Value, json};
use uuid::Uuid;

use super::https::Request;
use super::{ProviderName, SmsConfig};
use crate::transport::failure::SendError;

/// Twilio's codes for a recipient that is invalid, the sender itself, a premium number, unsubscribed or no mobile phone,
/// and for a text that is too long.
const TWILIO_FINAL: &[u64] = &[21211, 21217, 21266, 21268, 21610, 21614, 21617];
const TWILIO_QUEUE_FULL: u64 = 21611;
/// Telnyx's codes for a recipient that is unreachable, invalid or unsubscribed, and for a text that is too long.
const TELNYX_FINAL: &[u64] = &[40001, 40012, 40300, 40302, 40310];
/// Telnyx's codes for an inactive or invalid number, which may also be the sender's.
const TELNYX_BAD_NUMBER: &[u64] = &[10001, 10002, 10016];
const TELNYX_QUEUE_FULL: u64 = 40318;

pub fn url(config: &SmsConfig) -> String {
    match (config.provider, config.provider_url.as_str()) {
        (ProviderName::Twilio, "") => {
            format!("https://api.twilio.com/2010-04-01/Accounts/{}/Messages.json", config.account)
        }
        (ProviderName::Telnyx, "") => "https://api.telnyx.com/v2/messages".into(),
        (_, url) => url.into(),
    }
}

/// The body for a provider without a name, and the content of a file.
pub fn generic_body(sender: &str, message: &Message<'_>) -> String {
    json!({ "id": message.id, "from": sender, "to": message.to, "text": message.text }).to_string()
}

pub fn request(config: &SmsConfig, message: &Message<'_>) -> Request {
    let key = config.api_key.reveal_current();
    let fields = |[to, text, from, profile]: [&'static str; 4]| {
        let all =
            [(to, message.to), (text, message.text), (from, &config.sender), (profile, &config.profile)];
        all.into_iter().filter(|(_, value)| !value.is_empty())
    };
    let as_json = |body, idempotency_key| Request {
        authorization: format!("Bearer {key}"),
        content_type: "application/json",
        idempotency_key,
        body,
    };
    match config.provider {
        ProviderName::Generic => as_json(generic_body(&config.sender, message), Some(message.id)),
        ProviderName::Telnyx => {
            let body: Value = fields(["to", "text", "from", "messaging_profile_id"]).collect();
            as_json(body.to_string(), None)
        }
        ProviderName::Twilio => {
            let user = if config.api_key_id.is_empty() { &config.account } else { &config.api_key_id };
            let fields = fields(["To", "Body", "From", "MessagingServiceSid"]);
            Request {
                authorization: format!("Basic {}", BASE64.encode(format!("{user}:{key}").as_bytes())),
                content_type: "application/x-www-form-urlencoded",
                idempotency_key: None,
                body: form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish(),
            }
        }
    }
}

/// The meaning of a response that is no success. Twilio and Telnyx answer 400 for faults of the sender too, so only
/// their codes tell.
pub fn failure(provider: ProviderName, status: StatusCode, body: &[u8]) -> SendError {
    let body: Value = serde_json::from_slice(body).unwrap_or_default();
    let error = match provider {
        ProviderName::Generic => &Value::Null,
        ProviderName::Twilio => &body,
        ProviderName::Telnyx => &body["errors"][0],
    };
    let code = error["code"].as_u64().or_else(|| error["code"].as_str()?.parse().ok());
    let is_among = |codes: &[u64]| code.is_some_and(|code| codes.contains(&code));
    let is_final = match provider {
        ProviderName::Generic => ![401, 402, 403, 404, 405, 407].contains(&status.as_u16()),
        ProviderName::Twilio => is_among(TWILIO_FINAL),
        ProviderName::Telnyx => {
            is_among(TELNYX_FINAL) || (is_among(TELNYX_BAD_NUMBER) && error["source"]["pointer"] == "/to")
        }
    };
    let is_busy = [408, 409, 421, 425, 429].contains(&status.as_u16());
    let why = match code {
        Some(code) => format!("the provider answered {status} with error {code}"),
        None => format!("the provider answered {status}"),
    };
    // Telnyx's own errors come with various statuses, so a known code decides before them.
    let is_known = is_final && code.is_some();
    if is_known || (is_final && status.is_client_error() && !is_busy) {
        SendError::Refused(why)
    } else if is_busy || status.is_server_error() || is_among(&[TWILIO_QUEUE_FULL, TELNYX_QUEUE_FULL]) {
        SendError::Temporary(why)
    } else {
        SendError::SenderRefused(why)
    }
}

pub struct Message<'a> {
    /// The event's id; a provider that takes it must send only one message with this id.
    pub id: Uuid,
    pub to: &'a str,
    pub text: &'a str,
}

#[cfg(test)]
mod tests {
    use common::config::Secret;
    use uuid::Uuid;

    use super::ProviderName::{Generic, Telnyx, Twilio};
    use super::*;

    const MESSAGE: Message = Message { id: Uuid::nil(), to: "+4930123456", text: "Amélie & A1" };

    fn config(provider: ProviderName) -> SmsConfig {
        let (api_key, sender) = (Secret::new("key"), "+15005550006".into());
        SmsConfig { provider, account: "AC1".into(), api_key, sender, ..SmsConfig::default() }
    }

    #[test]
    fn twilio_gets_a_form_and_basic_authentication() {
        assert_eq!(url(&config(Twilio)), "https://api.twilio.com/2010-04-01/Accounts/AC1/Messages.json");
        let sent = request(&config(Twilio), &MESSAGE);
        assert_eq!(sent.authorization, "Basic QUMxOmtleQ==");
        assert_eq!(sent.body, "To=%2B4930123456&Body=Am%C3%A9lie+%26+A1&From=%2B15005550006");

        let (api_key_id, profile) = ("SK1".into(), "MG1".into());
        let sent =
            request(&SmsConfig { api_key_id, profile, sender: String::new(), ..config(Twilio) }, &MESSAGE);
        assert_eq!(sent.authorization, "Basic U0sxOmtleQ==");
        assert_eq!(sent.body, "To=%2B4930123456&Body=Am%C3%A9lie+%26+A1&MessagingServiceSid=MG1");
    }

    #[test]
    fn telnyx_gets_only_its_own_fields() {
        assert_eq!(url(&config(Telnyx)), "https://api.telnyx.com/v2/messages");
        let sent = request(&SmsConfig { profile: "p1".into(), ..config(Telnyx) }, &MESSAGE);
        assert_eq!(sent.authorization, "Bearer key");
        assert_eq!(
            serde_json::from_str::<Value>(&sent.body).unwrap(),
            json!({"from": "+15005550006", "to": "+4930123456", "text": "Amélie & A1", "messaging_profile_id": "p1"})
        );
    }

    #[test]
    fn only_errors_in_the_message_itself_are_permanent() {
        let twilio = |code: u32| json!({"code": code, "message": "+4930123456"});
        let telnyx =
            |code: &str, field: &str| json!({"errors": [{"code": code, "source": {"pointer": field}}]});
        let mut table = vec![
            (Twilio, 400, twilio(21211), "final"),
            (Twilio, 400, twilio(21610), "final"),
            (Twilio, 400, twilio(21606), "sender"),
            (Twilio, 400, twilio(21408), "sender"),
            (Twilio, 401, twilio(20003), "sender"),
            (Twilio, 400, Value::Null, "sender"),
            (Twilio, 400, twilio(21611), "later"),
            (Twilio, 429, twilio(20429), "later"),
            (Telnyx, 400, telnyx("40310", "/to"), "final"),
            (Telnyx, 409, telnyx("40300", ""), "final"),
            (Telnyx, 422, telnyx("10002", "/to"), "final"),
            (Telnyx, 422, telnyx("10002", "/from"), "sender"),
            (Telnyx, 400, telnyx("40305", "/from"), "sender"),
            (Telnyx, 403, telnyx("40318", ""), "later"),
            (Telnyx, 502, Value::Null, "later"),
        ];
        for (statuses, expected) in [
            ([400, 410, 413, 422], "final"),
            ([301, 401, 403, 404], "sender"),
            ([408, 429, 500, 503], "later"),
        ] {
            table.extend(statuses.map(|status| (Generic, status, twilio(21211), expected)));
        }
        for (provider, status, body, expected) in table {
            let error = failure(provider, StatusCode::from_u16(status).unwrap(), body.to_string().as_bytes());
            assert!(!error.to_string().contains("+49"), "{error}");
            let found = match error {
                SendError::Refused(_) => "final",
                SendError::SenderRefused(_) => "sender",
                SendError::Deferred(_) | SendError::Temporary(_) => "later",
            };
            assert_eq!(found, expected, "{provider:?} {status} {body}");
        }
    }
}
