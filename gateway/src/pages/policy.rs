//! The content security policy of the pages and their files. `/docs` has one of its own.

use data_encoding::BASE64;
use http::HeaderValue;
use sha2::{Digest, Sha256};

use super::addresses::{Address, Connect};
use crate::app::Gateway;
use crate::browser::origin;

/// Allows scripts, styles and requests only from this gateway, and nothing inline.
pub const STRICT: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; \
     manifest-src 'self'; worker-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
);

/// The strict policy with the exceptions that the page needs.
pub fn for_page(address: &Address, app: &Gateway) -> HeaderValue {
    let gateways = match address.connect {
        Some(Connect::Regions) => app.directory.regions().filter_map(|r| origin(&r.gateway_url)).collect(),
        None => Vec::new(),
    };
    extended(address.wasm, &gateways)
}

/// Also allows the one `style` element with this content.
pub fn with_style(policy: HeaderValue, style: Option<&str>) -> HeaderValue {
    let Some(style) = style else { return policy };
    let sources = format!("style-src 'self' 'sha256-{}'", BASE64.encode(&Sha256::digest(style)));
    HeaderValue::try_from(policy.to_str().unwrap_or_default().replace("style-src 'self'", &sources))
        .unwrap_or(policy)
}

fn extended(wasm: bool, gateways: &[String]) -> HeaderValue {
    if !wasm && gateways.is_empty() {
        return STRICT;
    }
    let mut policy = STRICT.to_str().unwrap_or_default().to_owned();
    if wasm {
        policy = policy.replace("script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'");
    }
    let connect = [&["connect-src 'self'".to_owned()], gateways].concat().join(" ");
    policy = policy.replace("connect-src 'self'", &connect);
    HeaderValue::try_from(policy).unwrap_or(STRICT)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exceptions_are_added_to_their_directive() {
        let policy = extended(true, &["https://eu.example".into(), "http://127.0.0.1:9000".into()]);
        let policy = policy.to_str().unwrap();
        assert!(policy.contains("; script-src 'self' 'wasm-unsafe-eval'; "), "{policy}");
        assert!(
            policy.contains("; connect-src 'self' https://eu.example http://127.0.0.1:9000; "),
            "{policy}"
        );
        assert_eq!(extended(false, &[]), STRICT);
    }
}
