//! How a company appears to its customers, on pages and in mails and PDFs. `global` checks and owns it; regions keep a copy.
//!
//! Invariant: nothing in it is markup, and `host` is a plain host name that an admin has confirmed.

mod colour;

use http::Uri;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

pub use self::colour::{Accent, Scheme, is_colour};
use crate::{CinemaId, CompanyId};

/// The look of a company's shop. What the company has not set is `null`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Brand {
    pub company_id: CompanyId,
    pub name: Option<String>,
    #[schema(example = "#0b6e4f")]
    pub colour: Option<String>,
    #[schema(example = "tickets.northern-lights.example")]
    pub host: Option<String>,
    pub logo: Option<Logo>,
    /// The legal texts that the shop has.
    pub texts: Vec<LegalText>,
}

/// A PNG file without transparency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Logo {
    /// Its path at every gateway.
    pub url: String,
    pub width: u32,
    pub height: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum LegalText {
    Terms,
    Privacy,
    Imprint,
}

/// A brand and the cinemas that have it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ListedBrand {
    #[serde(flatten)]
    pub brand: Brand,
    pub cinema_ids: Vec<CinemaId>,
}

/// The brands of all companies that have a shop or a cinema.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BrandList {
    pub items: Vec<ListedBrand>,
}

impl LegalText {
    pub const ALL: [Self; 3] = [Self::Terms, Self::Privacy, Self::Imprint];

    pub fn as_str(self) -> &'static str {
        match self {
            Self::Terms => "terms",
            Self::Privacy => "privacy",
            Self::Imprint => "imprint",
        }
    }
}

impl Logo {
    /// A wide logo spells the name. Any other is a symbol, and the name stands beside it.
    pub fn is_wide(&self) -> bool {
        self.width / 2 >= self.height
    }
}

impl Brand {
    /// Of a company that has set nothing.
    pub fn plain(company_id: CompanyId) -> Self {
        Self { company_id, name: None, colour: None, host: None, logo: None, texts: Vec::new() }
    }

    /// The start of links to the shop. The platform's gateways serve its host, so it has their scheme and port.
    pub fn origin(&self, platform_url: &str) -> String {
        let Some(host) = &self.host else { return platform_url.trim_end_matches('/').to_owned() };
        let platform: Uri = platform_url.parse().unwrap_or_default();
        let port = platform.port().map(|port| format!(":{port}")).unwrap_or_default();
        format!("{}://{host}{port}", platform.scheme_str().unwrap_or("https"))
    }

    /// Whether the URL leads to the company's own host, by HTTPS.
    pub fn is_own_url(&self, url: &str) -> bool {
        let Some(rest) = url.strip_prefix("https://") else { return false };
        let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
        let (host, port) = authority.split_once(':').unwrap_or((authority, "443"));
        self.host.as_deref() == Some(host) && port.parse::<u16>().is_ok()
    }

    pub fn legal_path(&self, text: LegalText) -> String {
        format!("/legal/{}#{}", self.company_id, text.as_str())
    }

    pub fn accent(&self, scheme: Scheme) -> Option<Accent> {
        Accent::of(self.colour.as_deref()?, scheme)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_lead_to_exactly_the_host_of_the_company() {
        let plain = Brand::plain(CompanyId::FIRST);
        let own = Brand { host: Some("lux.example".into()), ..plain.clone() };
        assert_eq!(plain.origin("https://all.example/"), "https://all.example");
        assert_eq!(own.origin("http://127.0.0.1:8080/"), "http://lux.example:8080");
        assert_eq!(own.origin(""), "https://lux.example");
        for (url, is_own) in [
            ("https://lux.example/reservations/1", true),
            ("https://lux.example:8443?a", true),
            ("http://lux.example/", false),
            ("https://lux.example.test/", false),
            ("https://lux.example@other.test/", false),
            ("https://lux.example:1@other.test/", false),
        ] {
            assert_eq!((own.is_own_url(url), plain.is_own_url(url)), (is_own, false), "{url}");
        }
    }
}
