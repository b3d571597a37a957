//! The address of a request's caller, as the gateway reports it, the unit in which limits count addresses, and networks.
//!
//! Invariant: only the gateway evaluates `X-Forwarded-For`, because only its configuration names the trusted proxies.
//! It reports the result to every service in [`X_REAL_IP`] and replaces any value that a caller or proxy has sent.

use std::net::{IpAddr, Ipv6Addr};
use std::str::FromStr;

use http::{HeaderMap, HeaderName};

/// The caller's address, set by the gateway on every request to a service.
pub const X_REAL_IP: HeaderName = HeaderName::from_static("x-real-ip");

/// The caller's address. `None` for a request that did not pass a gateway.
pub fn caller_address(headers: &HeaderMap) -> Option<IpAddr> {
    let address: IpAddr = headers.get(X_REAL_IP)?.to_str().ok()?.trim().parse().ok()?;
    Some(address.to_canonical())
}

/// The unit that limits count: an IPv4 address, or the /64 network of an IPv6 address, since a single household or
/// server controls a whole /64 and could use a new address for each request.
pub fn counted_network(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V4(address) => address.into(),
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
    }
}

/// [`counted_network`] as text: `203.0.113.9`, or `2001:db8:1:2::/64`.
pub fn counted_network_key(address: IpAddr) -> String {
    match counted_network(address) {
        IpAddr::V4(address) => address.to_string(),
        IpAddr::V6(network) => format!("{network}/64"),
    }
}

/// An address, or a network in CIDR form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Network {
    base: IpAddr,
    prefix: u8,
}

#[derive(Debug, thiserror::Error)]
#[error("neither an address nor a network such as 10.0.0.0/8")]
pub struct InvalidNetwork;

impl FromStr for Network {
    type Err = InvalidNetwork;

    fn from_str(text: &str) -> Result<Self, InvalidNetwork> {
        let (base, prefix) = match text.split_once('/') {
            Some((base, prefix)) => (base, Some(prefix.parse::<u8>().map_err(|_| InvalidNetwork)?)),
            None => (text, None),
        };
        let base: IpAddr = base.parse().map_err(|_| InvalidNetwork)?;
        let max_prefix = if base.is_ipv4() { 32 } else { 128 };
        let prefix = prefix.unwrap_or(max_prefix);
        if prefix > max_prefix { Err(InvalidNetwork) } else { Ok(Self { base, prefix }) }
    }
}

impl Network {
    pub fn contains(&self, address: IpAddr) -> bool {
        let (base, address, width) = match (self.base, address) {
            (IpAddr::V4(base), IpAddr::V4(address)) => {
                (u128::from(base.to_bits()), u128::from(address.to_bits()), 32)
            }
            (IpAddr::V6(base), IpAddr::V6(address)) => (base.to_bits(), address.to_bits(), 128),
            _ => return false,
        };
        let host_bits = width - u32::from(self.prefix);
        // A prefix of 0 shifts by the whole width: no bits are left to compare, and every address matches.
        (base ^ address).checked_shr(host_bits).unwrap_or(0) == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ipv6_addresses_are_counted_by_their_64_bit_network() {
        let key = |text: &str| counted_network_key(text.parse().unwrap());
        assert_eq!(key("2001:db8:1:2:3::4"), "2001:db8:1:2::/64");
        assert_eq!(key("2001:db8:1:2:ffff:ffff:ffff:ffff"), key("2001:db8:1:2::"));
        assert_ne!(key("2001:db8:1:3::4"), key("2001:db8:1:2::4"));
        assert_eq!(key("203.0.113.9"), "203.0.113.9");
        assert_eq!(key("::ffff:203.0.113.9"), "203.0.113.9", "an IPv4 address in the form of IPv6");
    }

    #[test]
    fn the_callers_address_is_a_single_address() {
        let read = |value: &str| {
            let headers = HeaderMap::from_iter([(X_REAL_IP, value.parse().unwrap())]);
            caller_address(&headers).map(|address| address.to_string())
        };
        assert_eq!(read("203.0.113.9").as_deref(), Some("203.0.113.9"));
        assert_eq!(read("::ffff:203.0.113.9").as_deref(), Some("203.0.113.9"));
        assert_eq!(read("203.0.113.9, 1.1.1.1"), None);
        assert_eq!(caller_address(&HeaderMap::new()), None);
    }
}
