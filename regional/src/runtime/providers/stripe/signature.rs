//! Verifies the header `Stripe-Signature`.

use data_encoding::HEXLOWER;
use ring::hmac;

/// Limits the time in which a recorded webhook can be sent again.
const TOLERANCE_SECS: u64 = 300;

/// The header has several signatures while the secret is being replaced. Unlike in Standard Webhooks, the key is the
/// secret's whole text.
pub fn verify(secret: &str, header: &str, body: &[u8], now_secs: i64) -> bool {
    let values = |prefix: &'static str| header.split(',').filter_map(move |part| part.strip_prefix(prefix));
    let Some(time) = values("t=").next() else { return false };
    if secret.is_empty() || !time.parse().is_ok_and(|time| now_secs.abs_diff(time) <= TOLERANCE_SECS) {
        return false;
    }
    let key = hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes());
    let expected = hmac::sign(&key, &[time.as_bytes(), b".", body].concat());
    // Comparing signatures of signatures takes constant time, and hashes the body once however long the header is.
    let expected = hmac::sign(&key, HEXLOWER.encode(expected.as_ref()).as_bytes());
    values("v1=").any(|signature| hmac::verify(&key, signature.as_bytes(), expected.as_ref()).is_ok())
}
