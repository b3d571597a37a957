//! The origin of a request, for limits, sessions and the audit log: the client's IP address as the gateway reports
//! it, the device as the client's user agent names it, and the language that the client prefers.

use std::convert::Infallible;
use std::net::{IpAddr, SocketAddr};

use axum::extract::{ConnectInfo, FromRequestParts};
use common::address::{caller_address, counted_network_key};
use http::request::Parts;
use http::{HeaderName, header};

use super::language;

pub const MAX_DEVICE_CHARS: usize = 200;

#[derive(Clone, Debug, Default)]
pub struct Client {
    /// An IP address, or empty when it is unknown.
    pub address: String,
    /// The user agent, truncated to `MAX_DEVICE_CHARS`.
    pub device: String,
    /// The language tag that `Accept-Language` prefers.
    pub language: Option<String>,
}

impl<S: Send + Sync> FromRequestParts<S> for Client {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let header = |name: &HeaderName| parts.headers.get(name).and_then(|v| v.to_str().ok());
        let peer = || parts.extensions.get::<ConnectInfo<SocketAddr>>().map(|c| c.0.ip());
        let address = caller_address(&parts.headers)
            .or_else(peer)
            .map(|ip| ip.to_canonical().to_string())
            .unwrap_or_default();
        let device = header(&header::USER_AGENT).unwrap_or_default().chars().take(MAX_DEVICE_CHARS).collect();
        let language = header(&header::ACCEPT_LANGUAGE).and_then(language::preferred);
        Ok(Self { address, device, language })
    }
}

/// The network that one subscriber has, under which requests are counted: an IPv4 address, or the /64 of an IPv6
/// address. Any other text stays as it is.
pub fn network(address: &str) -> String {
    address.parse::<IpAddr>().map_or_else(|_| address.to_owned(), counted_network_key)
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn address(headers: &[(&str, &str)]) -> String {
        let mut request =
            http::Request::builder().extension(ConnectInfo(SocketAddr::from(([10, 0, 0, 9], 1))));
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let (mut parts, ()) = request.body(()).unwrap().into_parts();
        let Ok(client) = Client::from_request_parts(&mut parts, &()).await;
        client.address
    }

    #[tokio::test]
    async fn only_the_header_of_the_gateway_names_the_client() {
        assert_eq!(address(&[]).await, "10.0.0.9");
        assert_eq!(address(&[("x-real-ip", "5.6.7.8")]).await, "5.6.7.8");
        assert_eq!(address(&[("x-real-ip", "::ffff:5.6.7.8")]).await, "5.6.7.8");
        assert_eq!(address(&[("x-real-ip", "5.6.7.8, 1.2.3.4")]).await, "10.0.0.9");
        // Behind a load balancer the last entry of this header is the load balancer itself.
        let chain = [("x-forwarded-for", "1.2.3.4, 10.0.0.1"), ("x-real-ip", "1.2.3.4")];
        assert_eq!(address(&chain).await, "1.2.3.4");
        assert_eq!(address(&[("x-forwarded-for", "1.2.3.4")]).await, "10.0.0.9");
    }

    #[test]
    fn addresses_of_one_subscriber_are_one_network() {
        assert_eq!(network("203.0.113.9"), "203.0.113.9");
        assert_eq!(network("::ffff:203.0.113.9"), "203.0.113.9");
        assert_eq!(network("2001:db8:1:2:3::4"), "2001:db8:1:2::/64");
        assert_eq!(network("2001:db8:1:2:ffff::"), network("2001:db8:1:2::1"));
        assert_ne!(network("2001:db8:1:3::1"), network("2001:db8:1:2::1"));
        assert_eq!(network(""), "");
    }
}
