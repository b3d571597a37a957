//! A permission to read the orders of a person's accounts, for one download. `global` knows which accounts these are and
//! who may read them; the gateway carries its grant to the regions.
//!
//! Invariant: a grant is useless without the access token for which it was made, and so ends with that token.

use data_encoding::BASE64URL_NOPAD;
use http::HeaderName;
use jiff::Timestamp;
use uuid::Uuid;

use crate::UserId;
use crate::authz::Claims;
use crate::personal::{Month, MonthKeys};
use crate::seal::SealingKey;

pub const HEADER: HeaderName = HeaderName::from_static("marquee-data-grant");
/// With more, the header would exceed 4 kB.
pub const MAX_ACCOUNTS: usize = 180;

fn key(months: &MonthKeys, reader: &Claims) -> Option<SealingKey> {
    let month = months.of(Month::of(Timestamp::from_second(reader.iat).ok()?))?;
    Some(SealingKey::from_bytes(month.derive("data grants", reader.sub.0.as_bytes())))
}

/// `None` without the month's key.
pub fn seal(months: &MonthKeys, reader: &Claims, accounts: &[UserId]) -> Option<String> {
    let ids: Vec<u8> = accounts.iter().flat_map(|account| account.0.into_bytes()).collect();
    Some(BASE64URL_NOPAD.encode(&key(months, reader)?.seal(&reader.jti, &ids)))
}

/// `None` unless the grant was made for this token.
pub fn open(months: &MonthKeys, reader: &Claims, grant: &[u8]) -> Option<Vec<UserId>> {
    let ids = key(months, reader)?.open(&reader.jti, &BASE64URL_NOPAD.decode(grant).ok()?).ok()?;
    ids.chunks(16).map(|id| Uuid::from_slice(id).ok().map(UserId)).collect()
}
