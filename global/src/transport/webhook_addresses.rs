//! Where webhooks may go. Managers choose the URLs, so a delivery must not reach the platform's own network.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::LazyLock;

use common::address::Network;
use reqwest::Url;
use serde::{Deserialize, Serialize};

const MAX_NETWORKS: usize = 100;
const MAX_URL_BYTES: usize = 1_024;

fn networks(list: &str) -> Vec<Network> {
    list.split_whitespace().map(|text| text.parse().expect("the lists have only networks")).collect()
}

/// IANA's ranges for special purposes, multicast, and the public address at which Azure's machines reach their host.
static RESERVED: LazyLock<Vec<Network>> = LazyLock::new(|| {
    networks(
        "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 168.63.129.16 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24
         192.0.2.0/24 192.88.99.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3
         ::/3 2001::/23 2001:db8::/32 2002::/16 3fff::/20 4000::/2 8000::/1",
    )
});

fn is_public(address: IpAddr) -> bool {
    let address = match address {
        // NAT64 leads to the IPv4 address in the last four bytes.
        IpAddr::V6(v6) if v6.segments()[..6] == [0x64, 0xff9b, 0, 0, 0, 0] => {
            Ipv4Addr::from_bits(v6.to_bits() as u32).into()
        }
        other => other,
    };
    !RESERVED.iter().any(|network| network.contains(address))
}

/// The addresses of a host that needs no look-up. The parser has normalized spellings such as `0x7f.1`.
fn literal(url: &Url) -> Option<Vec<IpAddr>> {
    match url.host_str()? {
        "localhost" => Some(vec![Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into()]),
        host => Some(vec![host.trim_matches(['[', ']']).parse().ok()?]),
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WebhooksConfig {
    /// Networks that deliveries may reach although they are not public, also without TLS.
    pub allowed_networks: Vec<String>,
    /// Deliveries reach nothing else, and no name is looked up.
    pub only_allowed_networks: bool,
}

impl WebhooksConfig {
    /// For platforms that must not reach beyond their machine, whatever URL somebody registers.
    pub fn only_loopback() -> Self {
        Self { allowed_networks: vec!["127.0.0.0/8".into(), "::1".into()], only_allowed_networks: true }
    }

    pub(crate) fn problems(&self) -> Vec<String> {
        if self.allowed_networks.len() > MAX_NETWORKS {
            return vec![format!("`webhooks.allowed_networks` may have {MAX_NETWORKS} entries")];
        }
        let problem = |text: &String| {
            text.parse::<Network>().err().map(|why| format!("`webhooks.allowed_networks`: `{text}` is {why}"))
        };
        self.allowed_networks.iter().filter_map(problem).collect()
    }

    /// The addresses of the host. `None`: they must be looked up.
    pub fn without_look_up(&self, url: &Url) -> Option<Vec<IpAddr>> {
        literal(url).or_else(|| self.only_allowed_networks.then(Vec::new))
    }

    /// Whether a delivery to `url` may connect to this address of its host.
    pub fn allows(&self, url: &Url, address: IpAddr) -> bool {
        let address = address.to_canonical();
        let has_it = |text: &String| text.parse().is_ok_and(|network: Network| network.contains(address));
        self.allowed_networks.iter().any(has_it)
            || (!self.only_allowed_networks && url.scheme() == "https" && is_public(address))
    }

    /// Rejects what is wrong without a look-up. The addresses of a name are judged at delivery.
    pub fn parse_url(&self, text: &str) -> Result<Url, &'static str> {
        let text = common::text::trim(text);
        // The parser would silently drop tabs and line breaks.
        let url = Url::parse(text)
            .ok()
            .filter(|url| ["https", "http"].contains(&url.scheme()) && !text.contains(char::is_control))
            .ok_or("must be a URL such as https://example.org/hooks")?;
        if url.as_str().len() > MAX_URL_BYTES {
            Err("may have 1024 characters in its encoded form")
        } else if !url.username().is_empty() || url.password().is_some() || url.fragment().is_some() {
            Err("must have no user name, password or fragment")
        } else if url.scheme() == "http" && self.allowed_networks.is_empty() {
            Err("must begin with https://")
        } else if literal(&url).is_some_and(|all| !all.iter().any(|address| self.allows(&url, *address))) {
            Err("is in a network that the operator has not allowed for webhooks")
        } else {
            Ok(url)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allows(config: &WebhooksConfig, scheme: &str, address: &str) -> bool {
        config.allows(&format!("{scheme}://example.org").parse().unwrap(), address.parse().unwrap())
    }

    #[test]
    fn by_default_only_public_addresses_are_allowed_and_only_with_tls() {
        let config = WebhooksConfig::default();
        let private = "0.0.0.0 10.1.2.3 100.127.0.1 127.9.9.9 169.254.1.1 172.31.255.255 192.168.0.1 198.19.0.1 224.0.0.1
            255.255.255.255 :: ::1 ::10.0.0.1 ::ffff:10.0.0.1 64:ff9b::10.0.0.1 64:ff9b:1::1 2001::1 2002:a00:1::
            fd00::1 fe80::1 ff02::1";
        for address in private.split_whitespace() {
            assert!(!allows(&config, "https", address), "{address}");
        }
        for address in
            ["11.0.0.1", "100.128.0.1", "172.32.0.1", "::ffff:11.0.0.1", "64:ff9b::11.0.0.1", "2a00::1"]
        {
            assert!(allows(&config, "https", address), "{address}");
            assert!(!allows(&config, "http", address), "{address}");
            assert!(!allows(&WebhooksConfig::only_loopback(), "https", address), "{address}");
        }
    }

    #[test]
    fn a_restricted_platform_looks_up_no_name() {
        let url = "https://shop.example".parse().unwrap();
        assert_eq!(WebhooksConfig::only_loopback().without_look_up(&url), Some(Vec::new()));
        assert_eq!(WebhooksConfig::default().without_look_up(&url), None);
    }

    #[test]
    fn an_operator_allows_named_networks() {
        let of =
            |network: &str| WebhooksConfig { allowed_networks: vec![network.into()], ..Default::default() };
        assert!(allows(&of("10.1.0.0/16"), "http", "10.1.2.3"));
        assert!(!allows(&of("10.1.0.0/16"), "https", "10.2.0.1"));
        assert_eq!((of("10.1.0.0/16").problems().len(), of("10.1.0.0/33").problems().len()), (0, 1));
    }

    #[test]
    fn urls_are_judged_in_their_normal_form() {
        let config = WebhooksConfig::default();
        let url = config.parse_url(" HTTPS://Bücher.example/a?b=c\n").unwrap();
        assert_eq!(url.as_str(), "https://xn--bcher-kva.example/a?b=c");
        let long = format!("example.org/{}", "ü".repeat(200));
        let hosts = [
            "",
            "LOCALHOST",
            "0x7f.1",
            "2130706433",
            "[::ffff:7f00:1]",
            "a:b@example.org",
            "a.example#b",
            "a\nb",
        ];
        for rest in hosts.into_iter().chain([long.as_str()]) {
            assert!(config.parse_url(&format!("https://{rest}")).is_err(), "{rest}");
        }
        for text in ["example.org", "ftp://example.org", "http://example.org"] {
            assert!(config.parse_url(text).is_err(), "{text}");
        }
    }
}
