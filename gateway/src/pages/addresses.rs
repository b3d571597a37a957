//! The addresses of the pages (`web/pages/routes.json`).

use std::collections::BTreeMap;
use std::sync::LazyLock;

use http::StatusCode;
use serde::Deserialize;

/// The entry for all other addresses.
pub const NOT_FOUND: &str = "*";
/// The last segment of an address that stands for any id.
pub const ID: &str = "{id}";

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Address {
    /// The name of the HTML file.
    pub page: String,
    status: Option<u16>,
    /// Paths of the API whose answers are inserted into the HTML. The first is that of the page's subject.
    #[serde(default)]
    pub preload: Vec<String>,
    /// Further paths, whose answers only the plain facts need.
    #[serde(default)]
    pub facts: Vec<String>,
    /// Whether the page compiles WebAssembly.
    #[serde(default)]
    pub wasm: bool,
    /// Which other gateways the page calls.
    pub connect: Option<Connect>,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Connect {
    /// Those of all regions.
    Regions,
}

impl Address {
    pub fn calls_api(&self) -> bool {
        !self.preload.is_empty() || !self.facts.is_empty()
    }

    pub fn status(&self) -> StatusCode {
        self.status.and_then(|status| StatusCode::from_u16(status).ok()).unwrap_or(StatusCode::OK)
    }
}

/// All entries, by address.
pub fn addresses() -> &'static BTreeMap<String, Address> {
    static ADDRESSES: LazyLock<BTreeMap<String, Address>> = LazyLock::new(|| {
        serde_json::from_str(include_str!("../../web/pages/routes.json")).expect("a test parses the file")
    });
    &ADDRESSES
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_address_is_one_that_the_router_accepts() {
        assert_eq!(addresses()[NOT_FOUND].status(), StatusCode::NOT_FOUND);
        for (address, entry) in addresses() {
            assert!(entry.page.ends_with(".html"), "{address}");
            assert!(address == NOT_FOUND || address.starts_with('/'), "{address}");
            let parameters = address.split('/').filter(|segment| segment.contains(['{', '*']));
            assert!(address == NOT_FOUND || parameters.eq(address.ends_with(ID).then_some(ID)), "{address}");
            assert!(!address.starts_with("/v1") && !address.starts_with("/docs"), "{address}");
        }
    }
}
