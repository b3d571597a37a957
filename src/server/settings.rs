//! The one file of an installation.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};
use std::path::PathBuf;

use common::RegionName;
use common::config::{Config, Secret, check};
use common::telemetry::LogFormat;
use gateway::config::TlsConfig;
use reqwest::Url;
use serde::{Deserialize, Serialize};

const PORT_BEHIND_PROXY: u16 = 8080;

/// Settings that a service checks.
pub type Table = serde_json::Map<String, serde_json::Value>;

#[derive(Clone, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Settings {
    /// The address of the shop, without a path.
    pub url: String,
    pub data_dir: PathBuf,
    /// Part of every id, so it can never change.
    pub region: RegionName,
    /// Empty: derived from `url`.
    pub listen: String,
    /// Empty: no probes and no metrics.
    pub ops_listen: String,
    /// Empty: a private Postgres.
    pub postgres_url: Secret,
    /// Empty: the database of `postgres_url`, with `_regional` after its name.
    pub regional_postgres_url: Secret,
    pub trusted_proxies: Vec<String>,
    pub log_format: LogFormat,
    pub acme: Acme,
    pub tls: TlsConfig,
    pub mail: Table,
    pub stripe: Stripe,
    pub backup: super::backup::Settings,
    pub wallet: Table,
    pub global: Table,
    pub regional: Table,
    pub gateway: Table,
    pub raft: Table,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Acme {
    pub directory: String,
    /// The authorities of the directory's own certificate. Empty: those that browsers trust.
    pub ca_file: PathBuf,
    pub email: String,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Stripe {
    pub secret_key: Secret,
    pub webhook_secret: Secret,
    pub api_url: String,
}

impl Default for Acme {
    fn default() -> Self {
        let directory = instant_acme::LetsEncrypt::Production.url().to_owned();
        Self { directory, ca_file: PathBuf::new(), email: String::new() }
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            url: String::new(),
            data_dir: PathBuf::new(),
            region: "main".parse().expect("a valid name"),
            listen: String::new(),
            ops_listen: String::new(),
            postgres_url: Secret::default(),
            regional_postgres_url: Secret::default(),
            trusted_proxies: Vec::new(),
            log_format: LogFormat::Text,
            acme: Acme::default(),
            tls: TlsConfig::default(),
            mail: Table::new(),
            stripe: Stripe::default(),
            backup: super::backup::Settings::default(),
            wallet: Table::new(),
            global: Table::new(),
            regional: Table::new(),
            gateway: Table::new(),
            raft: Table::new(),
        }
    }
}

impl Settings {
    pub fn parse(text: &str) -> anyhow::Result<Self> {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        // The parser's own message quotes the line, which may contain a secret.
        let table: toml::Table = text.parse().map_err(|error: toml::de::Error| {
            let before = text.bytes().take(error.span().map_or(0, |span| span.start));
            let (line, why) =
                (1 + before.filter(|byte| *byte == b'\n').count(), error.message().replace('\n', ", "));
            let rest = error.span().and_then(|span| text.get(span.start..)).unwrap_or_default();
            let why = match rest.chars().next() {
                Some('“' | '”' | '„' | '‘' | '’') => "replace the curly quotes with straight ones",
                Some('\u{a0}') => "replace the no-break space with an ordinary one",
                _ => why.as_str(),
            };
            anyhow::anyhow!("line {line}: {why}; a setting has the form name = \"value\"")
        })?;
        let mut settings: Self = common::config::from_table(&table)?;
        settings.url = Url::parse(&settings.url)?.origin().ascii_serialization();
        Ok(settings)
    }

    pub fn has_private_postgres(&self) -> bool {
        self.postgres_url.reveal().is_empty()
    }

    pub fn sends_mail(&self) -> bool {
        self.mail.contains_key("smtp_url") || self.mail.contains_key("folder")
    }

    pub fn host(&self) -> String {
        Url::parse(&self.url).ok().and_then(|url| url.host_str().map(str::to_owned)).unwrap_or_default()
    }

    fn is_https(&self) -> bool {
        Url::parse(&self.url).is_ok_and(|url| url.scheme() == "https")
    }

    pub fn uses_acme(&self) -> bool {
        self.is_https() && !self.tls.is_on() && self.trusted_proxies.is_empty()
    }

    /// Plain HTTP stays on loopback unless `listen` says otherwise.
    pub fn public_address(&self) -> SocketAddr {
        let port = Url::parse(&self.url).ok().and_then(|url| url.port_or_known_default()).unwrap_or_default();
        if let Ok(address) = self.listen.parse() {
            address
        } else if !self.uses_acme() && !self.tls.is_on() {
            (Ipv4Addr::LOCALHOST, if self.trusted_proxies.is_empty() { port } else { PORT_BEHIND_PROXY })
                .into()
        } else if TcpListener::bind((Ipv6Addr::LOCALHOST, 0)).is_ok() {
            (Ipv6Addr::UNSPECIFIED, port).into()
        } else {
            (Ipv4Addr::UNSPECIFIED, port).into()
        }
    }

    fn url_problem(&self) -> Option<&'static str> {
        let is_origin = |url: Url| {
            ["http", "https"].contains(&url.scheme())
                && url.as_str() == url.origin().ascii_serialization() + "/"
        };
        let host = self.host();
        let address = host.trim_matches(['[', ']']).parse::<IpAddr>().ok();
        let is_local = host == "localhost" || address.is_some_and(|address| address.is_loopback());
        if !Url::parse(&self.url).is_ok_and(is_origin) {
            Some("must have the form https://tickets.example.org, without a path")
        } else if !self.is_https() && (!is_local || self.tls.is_on()) {
            Some(
                "must begin with https://, also behind a proxy; browsers sign in over http:// only at localhost",
            )
        } else if self.uses_acme()
            && (address.is_some() || is_local && self.acme.directory == Acme::default().directory)
        {
            Some(
                "needs a public host name for an automatic certificate; use one, or your own certificate in `tls`",
            )
        } else {
            None
        }
    }
}

impl Config for Settings {
    fn problems(&self) -> Vec<String> {
        let mut problems = Vec::from_iter(self.url_problem().map(|problem| format!("`url` {problem}")));
        check::required(&mut problems, "data_dir", &self.data_dir.to_string_lossy());
        check::url(&mut problems, "acme.directory", &self.acme.directory);
        for (name, address) in [("listen", &self.listen), ("ops_listen", &self.ops_listen)] {
            if !address.is_empty() {
                check::socket(&mut problems, name, address);
            }
        }
        if self.has_private_postgres() && !self.regional_postgres_url.reveal().is_empty() {
            problems.push("`regional_postgres_url` needs `postgres_url`".into());
        }
        if self.stripe.secret_key.reveal().is_empty() && !self.stripe.webhook_secret.reveal().is_empty() {
            problems.push("`stripe.webhook_secret` needs `stripe.secret_key`".into());
        }
        problems
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_from_notepad_is_read_and_its_url_is_normalised() {
        let settings =
            Settings::parse("\u{feff}url = 'HTTPS://Kino-Köln.example:443/'\r\ndata_dir = 'd'\r\n").unwrap();
        assert_eq!(settings.url, "https://xn--kino-kln-s4a.example");
        assert!(settings.uses_acme());
        assert_eq!(settings.public_address().port(), 443);
        let behind_proxy = Settings { trusted_proxies: vec!["127.0.0.1".into()], ..settings };
        assert!(!behind_proxy.uses_acme());
        assert_eq!(behind_proxy.public_address().to_string(), "127.0.0.1:8080");
    }

    #[test]
    fn a_wrong_setting_is_named_and_no_secret_is_quoted() {
        for (line, expected) in [
            ("url = 'tickets.example'", "`url` must have the form"),
            ("url = 'https://a.example/shop'", "without a path"),
            ("url = 'http://a.example'", "must begin with https://"),
            ("url = 'https://192.0.2.1'", "public host name"),
            ("listen = '443'", "`listen` must be an address"),
            ("log_format = 'xml'", "`log_format` must be one of: json, text"),
            ("backup.keep_days = '14'", "expected a whole number from 1 to 65535, without quotes"),
            ("backup.keep_days = 0", "expected a whole number from 1 to 65535"),
            ("listen = 443", "expected a string, in quotes"),
            ("trusted_proxies = 'hunter2'", "a list in square brackets"),
            ("stripe.key = 'hunter2'", "`stripe.key` is not a known setting"),
            ("region = 'eu'\rpostgres_url = hunter2", "line 3: "),
            ("postgres_url = hunter2", "line 2: "),
            ("postgres_url = “hunter2”", "line 2: replace the curly quotes"),
            ("postgres_url =\u{a0}'hunter2'", "line 2: replace the no-break space"),
        ] {
            let error = Settings::parse(&format!("data_dir = 'd'\n{line}")).err().unwrap().to_string();
            assert!(error.contains(expected) && !error.contains("hunter2"), "{line}: {error}");
        }
    }
}
