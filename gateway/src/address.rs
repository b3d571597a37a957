//! The client's address. `X-Forwarded-For` is trusted only as far as trusted proxies wrote it.
//!
//! Invariant: this is the only place on the platform that evaluates the header. The services receive the result in
//! `X-Real-IP` ([`common::address`]).

use std::net::{IpAddr, SocketAddr};

pub use common::address::Network;
use http::{HeaderMap, HeaderName};

pub const X_FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

pub fn is_trusted(address: IpAddr, trusted: &[Network]) -> bool {
    let address = address.to_canonical();
    trusted.iter().any(|network| network.contains(address))
}

/// The address that a request came from, and what the gateway forwards about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientAddress {
    /// The last address in the forwarding chain that does not belong to a trusted proxy.
    pub ip: IpAddr,
    /// The `X-Forwarded-For` that is sent to the service.
    pub forwarded_for: String,
    /// Whether the peer is a trusted proxy, whose other `X-Forwarded-…` headers are kept.
    pub peer_trusted: bool,
}

/// Evaluates the forwarding chain from its trustworthy end: the peer first, then each address that a trusted proxy
/// added.
pub fn client_address(peer: SocketAddr, headers: &HeaderMap, trusted: &[Network]) -> ClientAddress {
    let peer = peer.ip().to_canonical();
    if !is_trusted(peer, trusted) {
        return ClientAddress { ip: peer, forwarded_for: peer.to_string(), peer_trusted: false };
    }
    let chain: Vec<&str> = headers
        .get_all(&X_FORWARDED_FOR)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .map(str::trim)
        .filter(|value| !value.is_empty())
        .collect();
    let mut client = peer;
    for hop in chain.iter().rev() {
        // An unreadable entry was not written by a trusted proxy, so the entries before it cannot be trusted either.
        let Some(address) = parse_hop(hop) else { break };
        client = address.to_canonical();
        if !is_trusted(client, trusted) {
            break;
        }
    }
    let forwarded_for = chain.into_iter().chain([peer.to_string().as_str()]).collect::<Vec<_>>().join(", ");
    ClientAddress { ip: client, forwarded_for, peer_trusted: true }
}

/// An entry of `X-Forwarded-For`. Some load balancers add the port: `203.0.113.9:4711`, `[2001:db8::1]:4711`.
fn parse_hop(text: &str) -> Option<IpAddr> {
    let with_port = || text.parse::<SocketAddr>().ok().map(|address| address.ip());
    let in_brackets = || text.strip_prefix('[')?.strip_suffix(']')?.parse().ok();
    text.parse().ok().or_else(with_port).or_else(in_brackets)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn resolve(peer: &str, chain: &str, trusted: &[&str]) -> ClientAddress {
        let mut headers = HeaderMap::new();
        headers.insert(X_FORWARDED_FOR, chain.parse().unwrap());
        let trusted: Vec<Network> = trusted.iter().map(|t| t.parse().unwrap()).collect();
        client_address(format!("{peer}:1").parse().unwrap(), &headers, &trusted)
    }

    #[test]
    fn x_forwarded_for_of_an_untrusted_peer_is_ignored() {
        let client = resolve("203.0.113.9", "1.2.3.4", &["10.0.0.0/8"]);
        assert_eq!(client.ip.to_string(), "203.0.113.9");
        assert_eq!(client.forwarded_for, "203.0.113.9");
    }

    #[test]
    fn the_client_is_the_last_untrusted_address_of_the_chain() {
        let client = resolve("10.0.0.1", "6.6.6.6, 203.0.113.9, 10.9.9.9", &["10.0.0.0/8"]);
        assert_eq!(client.ip.to_string(), "203.0.113.9");
        assert_eq!(client.forwarded_for, "6.6.6.6, 203.0.113.9, 10.9.9.9, 10.0.0.1");
        assert_eq!(resolve("10.0.0.1", "junk, 10.1.1.1", &["10.0.0.0/8"]).ip.to_string(), "10.1.1.1");
        for (hop, address) in [
            ("203.0.113.9:4711", "203.0.113.9"),
            ("[2001:db8::1]:4711", "2001:db8::1"),
            ("[2001:db8::1]", "2001:db8::1"),
            ("::ffff:203.0.113.9", "203.0.113.9"),
        ] {
            assert_eq!(resolve("10.0.0.1", hop, &["10.0.0.0/8"]).ip.to_string(), address);
        }
    }

    #[test]
    fn a_network_contains_exactly_the_addresses_of_its_prefix() {
        let all: Network = "0.0.0.0/0".parse().unwrap();
        assert!(all.contains("9.9.9.9".parse().unwrap()));
        let v6: Network = "2001:db8::/32".parse().unwrap();
        assert!(v6.contains("2001:db8::1".parse().unwrap()) && !v6.contains("2001:db9::1".parse().unwrap()));
        assert!("::/0".parse::<Network>().unwrap().contains("2001:db8::1".parse().unwrap()));
        assert!("10.0.0.0/33".parse::<Network>().is_err());
    }
}
