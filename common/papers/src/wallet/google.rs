//! A link that saves a pass in Google Wallet: an RS256 token with the event's class and the ticket's object.

use anyhow::{Context, ensure};
use data_encoding::BASE64URL_NOPAD;
use jiff::Timestamp;
use ring::digest::{SHA256, digest};
use ring::signature::RsaKeyPair;
use serde_json::{Value, json};

use crate::brand::hex;
use crate::{Brand, Formats, Order};

const SAVE: &str = "https://pay.google.com/gp/v/save/";
/// Browsers may cut a longer link.
const MAX_LINK_CHARS: usize = 1800;

pub struct Google {
    issuer: u64,
    account: String,
    key: RsaKeyPair,
}

impl Google {
    /// `account`: the address of the service account whose key `pem` is.
    pub fn new(issuer: u64, account: &str, pem: &str) -> anyhow::Result<Self> {
        let key = super::rsa_key(pem)?;
        ensure!(key.public().modulus_len() == 256, "needs an RSA key of 2,048 bits");
        Ok(Self { issuer, account: account.to_owned(), key })
    }

    /// Long texts are shortened until the link fits.
    pub fn link(
        &self,
        order: &Order,
        brand: &Brand,
        formats: Formats,
        now: Timestamp,
    ) -> anyhow::Result<String> {
        let header = BASE64URL_NOPAD.encode(br#"{"alg":"RS256","typ":"JWT"}"#);
        let room =
            MAX_LINK_CHARS - SAVE.len() - 1 - BASE64URL_NOPAD.encode_len(self.key.public().modulus_len());
        let mut tokens = (1..=25).rev().map(|step| {
            let claims = json!({
                "iss": self.account,
                "aud": "google",
                "typ": "savetowallet",
                "iat": now.as_second(),
                "origins": [],
                "payload": self.payload(order, brand, formats, step * 4),
            });
            format!("{header}.{}", BASE64URL_NOPAD.encode(claims.to_string().as_bytes()))
        });
        let token = tokens.find(|token| token.len() <= room).context("the pass does not fit into a link")?;
        Ok(format!("{SAVE}{token}.{}", BASE64URL_NOPAD.encode(&super::sign(&self.key, token.as_bytes())?)))
    }

    fn payload(&self, order: &Order, brand: &Brand, formats: Formats, max_bytes: usize) -> Value {
        let cut = |text: &str| match text.floor_char_boundary(max_bytes) {
            end if end < text.len() => format!("{}…", &text[..end]),
            _ => text.to_owned(),
        };
        let worded =
            |text: &str| json!({"defaultValue": {"language": formats.locale.tag(), "value": cut(text)}});
        let class = self.with_id(json!({
            "issuerName": cut(&brand.name),
            "reviewStatus": "UNDER_REVIEW",
            "eventName": worded(&order.title),
            "dateTime": {"start": order.starts_at_local},
            "hexBackgroundColor": hex(brand.colour),
        }));
        let object = self.with_id(json!({
            "classId": class["id"],
            "state": "ACTIVE",
            "barcode": {"type": "QR_CODE", "value": order.code, "alternateText": order.reference},
            "seatInfo": {"seat": worded(&format!("{}: {}", order.hall, order.seat_names(formats)))},
        }));
        json!({"eventTicketClasses": [class], "eventTicketObjects": [object]})
    }

    /// A link does not change what Google has stored under an id. So the id follows from the content, and another time or
    /// seat gives a new pass.
    fn with_id(&self, mut content: Value) -> Value {
        let hash = digest(&SHA256, content.to_string().as_bytes());
        content["id"] = format!("{}.{}", self.issuer, BASE64URL_NOPAD.encode(&hash.as_ref()[..12])).into();
        content
    }
}
