//! The cookies of a browser's session.
//!
//! Invariant: cookies are `Secure` and have the prefix `__Host-`, unless the page came over plain HTTP from the visitor's
//! own machine. Safari drops such cookies there (WebKit bug 281149), and `marquee up` has no certificate.

use std::net::IpAddr;

use axum::response::AppendHeaders;
use http::{HeaderMap, HeaderName, Uri, header};

const PREFIX: &str = "__Host-";
const REFRESH: &str = "marquee";
const ACCESS: &str = "marquee-access";
/// The longest time that browsers keep a cookie. The refresh token in it expires earlier.
const REFRESH_SECS: u32 = 400 * 86_400;
/// Browsers keep the cookie with the access token longer than the token is valid, because regions accept it longer while
/// `global` is away.
const ACCESS_SECS: u32 = 86_400;

/// Where the page came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Site {
    /// HTTPS, or unknown.
    Secure,
    /// Plain HTTP from a loopback address.
    Local,
    /// Plain HTTP from another machine.
    Insecure,
}

impl Site {
    /// `Host` would not do: a proxy that ends TLS may send `localhost` in it.
    pub fn of(headers: &HeaderMap) -> Self {
        let origin = headers.get(header::ORIGIN).and_then(|origin| Uri::try_from(origin.as_bytes()).ok());
        let Some(origin) = origin.filter(|origin| origin.scheme_str() == Some("http")) else {
            return Self::Secure;
        };
        let host = origin.host().unwrap_or_default();
        let is_loopback = host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
        if is_loopback || host.rsplit('.').next() == Some("localhost") { Self::Local } else { Self::Insecure }
    }
}

/// The tokens that a request's cookies contain.
pub struct Cookies {
    pub refresh: Option<String>,
    pub access: Option<String>,
    site: Site,
}

type SetCookies = AppendHeaders<Vec<(HeaderName, String)>>;

impl Cookies {
    pub fn of(headers: &HeaderMap) -> Self {
        let site = Site::of(headers);
        // Other hosts of a domain can set cookies without the prefix, so these count only where they are needed.
        let value = |name: &str| {
            let plain = cookie(headers, name).filter(|_| site == Site::Local);
            plain.or_else(|| cookie(headers, &format!("{PREFIX}{name}"))).map(str::to_owned)
        };
        Self { refresh: value(REFRESH), access: value(ACCESS), site }
    }

    pub fn set(&self, refresh: &str, access: &str) -> SetCookies {
        self.headers([(REFRESH, refresh, REFRESH_SECS), (ACCESS, access, ACCESS_SECS)])
    }

    pub fn delete(&self) -> SetCookies {
        self.headers([(REFRESH, "", 0), (ACCESS, "", 0)])
    }

    fn headers(&self, cookies: [(&str, &str, u32); 2]) -> SetCookies {
        let secure = |name: &str, value: &str, secs: u32| {
            format!("{PREFIX}{name}={value}; Path=/; Max-Age={secs}; HttpOnly; Secure; SameSite=Strict")
        };
        let lines = cookies.into_iter().flat_map(|(name, value, secs)| match self.site {
            // Other browsers may still have a session of an earlier release under the prefix.
            Site::Local => vec![
                format!("{name}={value}; Path=/; Max-Age={secs}; HttpOnly; SameSite=Strict"),
                secure(name, "", 0),
            ],
            Site::Secure | Site::Insecure => vec![secure(name, value, secs)],
        });
        AppendHeaders(lines.map(|line| (header::SET_COOKIE, line)).collect())
    }
}

/// HTTP/2 clients may send each cookie in a header of its own.
pub fn cookie<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let values = headers.get_all(header::COOKIE).iter().filter_map(|value| value.to_str().ok());
    let mut cookies =
        values.flat_map(|value| value.split(';')).filter_map(|pair| pair.trim().split_once('='));
    cookies.find(|(found, value)| *found == name && !value.is_empty()).map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cookies_are_found_in_one_header_or_several() {
        let mut headers = HeaderMap::new();
        headers.append("cookie", "a=1; __Host-marquee-access=x.y=; b".parse().unwrap());
        headers.append("cookie", "__Host-marquee=mrt_1".parse().unwrap());
        let cookies = Cookies::of(&headers);
        assert_eq!((cookies.access.as_deref(), cookies.refresh.as_deref()), (Some("x.y="), Some("mrt_1")));
        assert_eq!(cookie(&headers, "b"), None);
    }

    #[test]
    fn only_plain_http_from_a_loopback_address_is_local() {
        for (origin, site) in [
            ("http://localhost:8080", Site::Local),
            ("http://eu.localhost", Site::Local),
            ("http://127.0.0.1:8080", Site::Local),
            ("http://[::1]:8080", Site::Local),
            ("https://localhost", Site::Secure),
            ("null", Site::Secure),
            ("http://localhost.example", Site::Insecure),
            ("http://192.0.2.1:8080", Site::Insecure),
        ] {
            let headers = HeaderMap::from_iter([(header::ORIGIN, origin.parse().unwrap())]);
            assert_eq!(Site::of(&headers), site, "{origin}");
        }
    }
}
