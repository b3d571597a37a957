//! The headers of every response about a journal.

use http::{HeaderMap, HeaderName, HeaderValue};
use jiff::Timestamp;

pub const SHOW_EPOCH: HeaderName = HeaderName::from_static("x-show-epoch");
pub const AS_OF: HeaderName = HeaderName::from_static("x-as-of");
pub const MAY_BE_STALE: HeaderName = HeaderName::from_static("x-may-be-stale");

/// Adds the journal's epoch, the time `at` of its last known change and, unless `is_current`, `X-May-Be-Stale`: another
/// process may have led the journal since, and committed later changes.
pub fn mark(headers: &mut HeaderMap, epoch: u64, at: Timestamp, is_current: bool) {
    headers.insert(SHOW_EPOCH, epoch.into());
    headers.insert(AS_OF, HeaderValue::try_from(at.to_string()).expect("a time is visible ASCII"));
    if !is_current {
        headers.insert(MAY_BE_STALE, HeaderValue::from_static("true"));
    }
}
