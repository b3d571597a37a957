//! The origin of a reservation, for the limits per client address.
//!
//! The gateway sets `X-Real-IP` itself and never forwards the client's, and only gateways can reach this service. The
//! address does not leave this file: a show receives a keyed digest that differs between shows, so that journals do
//! not reveal addresses, even when several are combined.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use common::{CinemaId, JournalId, UserId};
use domain::Origin;
use http::{HeaderMap, HeaderName};
use ring::hmac;

const X_REAL_IP: HeaderName = HeaderName::from_static("x-real-ip");

/// The client's address, public or private.
pub fn client_address(headers: &HeaderMap) -> Option<IpAddr> {
    let reported: IpAddr = headers.get(X_REAL_IP)?.to_str().ok()?.trim().parse().ok()?;
    Some(reported.to_canonical())
}

pub fn is_public(address: IpAddr) -> bool {
    // Shared address space between carriers and their customers (RFC 6598).
    let carrier = |v4: Ipv4Addr| v4.octets()[0] == 100 && (64..128).contains(&v4.octets()[1]);
    match address {
        IpAddr::V4(v4) => {
            !(v4.is_private() || v4.is_loopback() || v4.is_link_local() || v4.is_unspecified() || carrier(v4))
        }
        IpAddr::V6(v6) => {
            !(v6.is_unique_local() || v6.is_loopback() || v6.is_unicast_link_local() || v6.is_unspecified())
        }
    }
}

/// The unit in which holds and declines are counted. Providers give a household a /56 of IPv6, which has 256 networks.
pub fn subscriber(address: IpAddr) -> IpAddr {
    match address {
        IpAddr::V4(_) => address,
        IpAddr::V6(v6) => Ipv6Addr::from_bits(v6.to_bits() >> 72 << 72).into(),
    }
}

/// Computes origins from addresses, under a key that only this region's processes have.
pub struct Origins(hmac::Key);

impl Origins {
    pub fn new(secret: &str) -> Self {
        let key = hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes());
        // A derived key, so that digests made with the secret for other purposes are useless here.
        let own = hmac::sign(&key, b"marquee origins of reservations");
        Self(hmac::Key::new(hmac::HMAC_SHA256, own.as_ref()))
    }

    pub fn of(&self, journal: impl Into<JournalId>, address: IpAddr) -> Origin {
        match subscriber(address) {
            IpAddr::V4(v4) => self.digest(journal.into(), &v4.octets()),
            IpAddr::V6(v6) => self.digest(journal.into(), &v6.octets()[..8]),
        }
    }

    /// All guests of a partner's shop have one origin, because the partner's server sends their requests.
    pub fn of_partner(&self, journal: impl Into<JournalId>, partner: UserId) -> Origin {
        self.digest(journal.into(), partner.0.as_bytes())
    }

    /// Stands for a network or a mailbox in all shows of a cinema. Not for journals, which are kept for years.
    pub fn in_cinema(&self, cinema: CinemaId, source: &str) -> Vec<u8> {
        hmac::sign(&self.0, &[cinema.0.as_bytes(), source.as_bytes()].concat()).as_ref().to_vec()
    }

    fn digest(&self, journal: JournalId, source: &[u8]) -> Origin {
        let mut context = hmac::Context::with_key(&self.0);
        context.update(journal.0.as_bytes());
        context.update(source);
        // 48 bits, so that JSON readers that represent numbers as doubles read them exactly.
        let digest = context.sign();
        let first = digest.as_ref().iter().take(6);
        Origin(first.fold(0, |number, byte| number << 8 | u64::from(*byte)))
    }
}

#[cfg(test)]
mod tests {
    use axum::extract::FromRequestParts;

    use common::ShowId;

    use super::*;
    use crate::testing::region;

    async fn extracted(value: Option<&str>) -> Option<IpAddr> {
        let mut request = http::Request::builder();
        if let Some(value) = value {
            request = request.header(X_REAL_IP, value);
        }
        let (mut parts, ()) = request.body(()).unwrap().into_parts();
        crate::runtime::commands::RequestOrigin::from_request_parts(&mut parts, &())
            .await
            .unwrap()
            .public_address()
    }

    #[tokio::test]
    async fn only_public_addresses_distinguish_customers() {
        for nothing in [
            "127.0.0.1",
            "10.1.2.3",
            "192.168.1.1",
            "100.64.0.1",
            "169.254.1.1",
            "::1",
            "fd00::1",
            "fe80::1",
            "::ffff:10.0.0.1",
            "203.0.113.9, 1.1.1.1",
            "x",
        ] {
            assert_eq!(extracted(Some(nothing)).await, None, "{nothing}");
        }
        assert_eq!(extracted(None).await, None);
        assert_eq!(extracted(Some("203.0.113.9")).await, Some("203.0.113.9".parse().unwrap()));
        assert_eq!(extracted(Some("::ffff:203.0.113.9")).await, Some("203.0.113.9".parse().unwrap()));
        assert_eq!(extracted(Some("2001:db8::1")).await, Some("2001:db8::1".parse().unwrap()));
    }

    #[test]
    fn an_origin_stands_for_one_address_in_one_show_under_one_key() {
        let origins = Origins::new("a secret");
        let show = ShowId::new(&region("eu"));
        let of = |text: &str| origins.of(show, text.parse().unwrap());
        assert_eq!(of("203.0.113.9"), of("203.0.113.9"));
        assert_ne!(of("203.0.113.9"), of("203.0.113.10"));
        let [one, other] = [UserId::new(), UserId::new()].map(|partner| origins.of_partner(show, partner));
        assert_ne!(one, other);
        assert_eq!(of("2001:db8:0:1::1"), of("2001:db8:0:1:ffff::2"));
        assert_eq!(of("2001:db8:0:1::1"), of("2001:db8:0:ff::1"));
        assert_ne!(of("2001:db8:0:1::1"), of("2001:db8:0:101::1"));
        let address = "203.0.113.9".parse().unwrap();
        assert_ne!(of("203.0.113.9"), origins.of(ShowId::new(&region("eu")), address));
        assert_ne!(of("203.0.113.9"), Origins::new("another").of(show, address));
        assert!(of("203.0.113.9").0 < 1 << 48);
    }
}
