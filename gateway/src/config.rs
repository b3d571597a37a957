//! The gateway's configuration. `common::config` loads it.

use std::path::PathBuf;

use common::RegionName;
use common::config::{Secret, check};
use common::telemetry::{LogFormat, Otlp};
use common::tls::Certificates;
use serde::{Deserialize, Serialize};

use crate::address::Network;
use crate::geolocation::Point;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// The region in which this gateway runs; one of `regions`.
    pub region: RegionName,
    pub listen: String,
    pub ops_listen: String,
    pub regions: Vec<RegionConfig>,
    pub global_url: String,
    pub global_grpc_url: String,
    /// All addresses of `global`, the nearest first. If there are any, they replace `global_url`.
    pub global_urls: Vec<String>,
    /// The same for `global_grpc_url`.
    pub global_grpc_urls: Vec<String>,
    /// All voters of the ownership registry. One reachable voter is enough.
    pub registry_urls: Vec<String>,
    /// Or `none`: this process counts rate limits for itself.
    pub redis_url: Secret,
    /// The authorities (PEM) for a `rediss://` URL. Empty: those that browsers trust.
    pub redis_ca_file: PathBuf,
    /// The `iss` of valid access tokens.
    pub issuer: String,
    /// Addresses or networks (`10.0.0.0/8`) whose `X-Forwarded-…` headers are trusted.
    pub trusted_proxies: Vec<String>,
    /// A file of countries or cities in MaxMind's format. Empty: the caller's region is not derived from the address.
    pub address_database: String,
    pub server: ServerConfig,
    pub tls: TlsConfig,
    /// This process's certificate for connections within the platform.
    pub peer_tls: Certificates,
    pub cors: Cors,
    pub limits: Limits,
    pub upstream: UpstreamConfig,
    pub log_format: LogFormat,
    pub otlp: Otlp,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegionConfig {
    pub name: RegionName,
    pub display_name: String,
    /// The URL at which clients reach the region's gateway. It is returned to clients and not used here.
    pub gateway_url: String,
    pub regional_url: String,
    /// The region's location in degrees north and east. Without both, the region is never selected by address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub latitude: Option<f64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub longitude: Option<f64>,
}

impl RegionConfig {
    pub fn location(&self) -> Option<Point> {
        Some(Point { latitude: self.latitude?, longitude: self.longitude? })
    }
}

/// Limits on what a client may occupy, and for how long.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ServerConfig {
    /// Threads that serve connections; 0: one for each processor.
    pub workers: usize,
    /// The highest scheduling lag before the gateway rejects requests.
    pub max_lag_ms: u64,
    /// Further connections are closed immediately. At most half of them may be event streams.
    pub max_connections: usize,
    /// Connections from one address, where IPv6 addresses count by /64. 0: half of `max_connections`. Trusted proxies
    /// have no limit of their own.
    pub max_connections_per_address: usize,
    /// Event streams of the clients at one address. 0: half of all event streams.
    pub max_event_streams_per_address: usize,
    /// The memory for all request bodies that are buffered or still arriving. Half of it is available to one address.
    pub max_buffered_kib: usize,
    /// The time limit for a TLS handshake, for a request's head, and between two requests of one connection.
    pub header_timeout_ms: u64,
    /// The time limit for a buffered body, and between two chunks of a streamed one.
    pub body_idle_timeout_ms: u64,
    /// How long a client may leave its response unread.
    pub write_stall_ms: u64,
    pub max_headers: usize,
    /// The request line and all headers together.
    pub max_head_bytes: usize,
    /// Concurrent requests on one HTTP/2 connection.
    pub max_streams: u32,
}

/// The certificate and key of the public port, in PEM. Both are set or neither.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct TlsConfig {
    pub cert_file: String,
    pub key_file: String,
    /// Replaces the files in `marquee serve`, which obtains certificates by ACME.
    #[serde(skip)]
    pub automatic: Option<std::sync::Arc<dyn rustls::server::ResolvesServerCert>>,
}

impl TlsConfig {
    pub fn is_on(&self) -> bool {
        !self.cert_file.is_empty()
    }
}

/// Cross-origin access from browsers.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Cors {
    /// Origins such as `https://tickets.example`, or `*` alone for all. Empty: only pages of the gateway's own
    /// origin.
    pub allowed_origins: Vec<String>,
}

/// A token bucket that refills with `per_sec` tokens and holds at most `burst`. A request takes one token, and more if it
/// requests a large page of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rate {
    pub per_sec: u32,
    pub burst: u32,
}

/// Rate limits. A request counts against its user, where it has a valid token, and against its address. Each class of
/// calls is counted separately.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Limits {
    /// Calls that sign in or create an account; always by address.
    pub auth_per_address: Rate,
    /// Reservations, payments, cancellations and check-ins.
    pub sell_per_user: Rate,
    pub sell_per_address: Rate,
    pub write_per_user: Rate,
    pub write_per_address: Rate,
    pub read_per_user: Rate,
    pub read_per_address: Rate,
    /// Text searches. A page of 200 items counts as four.
    pub search_per_user: Rate,
    pub search_per_address: Rate,
    /// Lists over many shows or people.
    pub report_per_user: Rate,
    pub report_per_address: Rate,
    /// All signed-in customers of one address together, for each class of calls. Companies and mobile carriers have
    /// many customers behind one address.
    pub users_per_address: Rate,
    /// Users with any role other than `customer`, for each class of calls. They are counted by user alone, because
    /// the staff of a cinema share an address.
    pub staff_per_user: Rate,
    /// If Redis does not answer within this time, it counts as unavailable.
    pub redis_timeout_ms: u64,
}

/// Timeouts, retries and limits of calls to the services.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct UpstreamConfig {
    /// Whether services are called over TLS, with the certificates of `peer_tls`.
    pub tls: bool,
    pub connect_timeout_ms: u64,
    /// From the request's head to the response's head, including retries and redirects.
    pub deadline_ms: u64,
    /// The same for uploads, whose bodies are streamed.
    pub upload_deadline_ms: u64,
    /// The time limit for each region in a list over all regions.
    pub region_deadline_ms: u64,
    /// Attempts at one region before the client gets an error.
    pub max_tries: u32,
    /// Concurrent requests to one process. Further requests wait in its admission queue.
    pub max_in_flight: usize,
    /// How many requests may be held at once while their shows change owner, and the total size of their bodies.
    pub max_waiting: usize,
    pub max_waiting_kib: usize,
    /// Whether reads of a show may go to any region that keeps a copy of it.
    pub read_from_copies: bool,
    /// A copy is read only if it is nearer than the owner by at least this round-trip time, because a copy may lag by
    /// a tenth of a second.
    pub copy_worth_ms: u64,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            region: "local".parse().expect("`local` is a valid region name"),
            listen: "127.0.0.1:8080".into(),
            ops_listen: "127.0.0.1:9080".into(),
            regions: Vec::new(),
            global_url: String::new(),
            global_grpc_url: String::new(),
            global_urls: Vec::new(),
            global_grpc_urls: Vec::new(),
            registry_urls: Vec::new(),
            redis_url: Secret::default(),
            redis_ca_file: PathBuf::new(),
            issuer: "marquee".into(),
            trusted_proxies: Vec::new(),
            address_database: String::new(),
            server: ServerConfig::default(),
            tls: TlsConfig::default(),
            peer_tls: Certificates::default(),
            cors: Cors::default(),
            limits: Limits::default(),
            upstream: UpstreamConfig::default(),
            log_format: LogFormat::default(),
            otlp: Otlp::default(),
        }
    }
}

impl Default for ServerConfig {
    fn default() -> Self {
        Self {
            workers: 0,
            max_lag_ms: 100,
            max_connections: 50_000,
            max_connections_per_address: 0,
            max_event_streams_per_address: 0,
            max_buffered_kib: 64 * 1024,
            header_timeout_ms: 15_000,
            body_idle_timeout_ms: 15_000,
            write_stall_ms: 30_000,
            max_headers: 100,
            max_head_bytes: 32 * 1024,
            max_streams: 128,
        }
    }
}

impl Default for Limits {
    fn default() -> Self {
        let rate = |per_sec, burst| Rate { per_sec, burst };
        Self {
            auth_per_address: rate(20, 100),
            sell_per_user: rate(50, 200),
            sell_per_address: rate(500, 1000),
            write_per_user: rate(50, 200),
            write_per_address: rate(500, 1000),
            read_per_user: rate(200, 400),
            read_per_address: rate(2000, 4000),
            search_per_user: rate(10, 40),
            search_per_address: rate(40, 160),
            report_per_user: rate(20, 60),
            report_per_address: rate(100, 300),
            users_per_address: rate(20_000, 40_000),
            staff_per_user: rate(200, 400),
            redis_timeout_ms: 50,
        }
    }
}

impl Default for UpstreamConfig {
    fn default() -> Self {
        Self {
            tls: false,
            connect_timeout_ms: 1_000,
            deadline_ms: 10_000,
            upload_deadline_ms: 300_000,
            region_deadline_ms: 2_000,
            max_tries: 4,
            max_in_flight: 1_024,
            max_waiting: 2_000,
            max_waiting_kib: 64 * 1024,
            read_from_copies: false,
            copy_worth_ms: 20,
        }
    }
}

impl common::config::Config for Config {
    fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        check::socket(&mut problems, "listen", &self.listen);
        check::socket(&mut problems, "ops_listen", &self.ops_listen);
        check::url_or_list(&mut problems, "global_url", &self.global_url, &self.global_urls);
        check::url_or_list(&mut problems, "global_grpc_url", &self.global_grpc_url, &self.global_grpc_urls);
        if self.registry_urls.is_empty() {
            problems.push("`registry_urls` is required".into());
        }
        for (i, url) in self.registry_urls.iter().enumerate() {
            check::url(&mut problems, &format!("registry_urls[{i}]"), url);
        }
        if self.has_redis() && redis::Client::open(self.redis_url.reveal()).is_err() {
            problems.push("`redis_url` must be a URL such as redis://host:port, or `none`".into());
        }
        check::required(&mut problems, "issuer", &self.issuer);
        self.check_regions(&mut problems);
        for (i, text) in self.trusted_proxies.iter().enumerate() {
            if text.parse::<Network>().is_err() {
                problems.push(format!("`trusted_proxies[{i}]` must be an address or a network"));
            }
        }
        self.limits.check(&mut problems);
        self.server.check(&mut problems);
        if self.upstream.tls && !self.peer_tls.is_configured() {
            problems.push("`upstream.tls` needs `peer_tls`".into());
        }
        self.otlp.problems(&mut problems);
        self.peer_tls.problems(&mut problems, &[]);
        if self.tls.cert_file.is_empty() != self.tls.key_file.is_empty() {
            problems.push("`tls.cert_file` and `tls.key_file` belong together".into());
        }
        for (i, origin) in self.cors.allowed_origins.iter().enumerate() {
            let any = origin == "*" && self.cors.allowed_origins.len() == 1;
            let is_origin = ["http://", "https://"].iter().any(|scheme| {
                origin.strip_prefix(scheme).is_some_and(|host| !host.is_empty() && !host.contains('/'))
            });
            if !any && !is_origin {
                problems.push(format!(
                    "`cors.allowed_origins[{i}]` must have the form https://host, or be `*` alone"
                ));
            }
        }
        let upstream = &self.upstream;
        for (field, value) in [
            ("connect_timeout_ms", upstream.connect_timeout_ms),
            ("deadline_ms", upstream.deadline_ms),
            ("upload_deadline_ms", upstream.upload_deadline_ms),
            ("region_deadline_ms", upstream.region_deadline_ms),
            ("max_tries", upstream.max_tries.into()),
            ("max_in_flight", upstream.max_in_flight as u64),
            ("max_waiting", upstream.max_waiting as u64),
            ("max_waiting_kib", upstream.max_waiting_kib as u64),
        ] {
            if value == 0 {
                problems.push(format!("`upstream.{field}` must be at least 1"));
            }
        }
        problems
    }
}

impl Config {
    pub fn has_redis(&self) -> bool {
        self.redis_url.reveal() != "none"
    }

    fn check_regions(&self, problems: &mut Vec<String>) {
        for (i, region) in self.regions.iter().enumerate() {
            check::url(problems, &format!("regions[{i}].gateway_url"), &region.gateway_url);
            check::url(problems, &format!("regions[{i}].regional_url"), &region.regional_url);
            let within = |value: Option<f64>, most: f64| value.is_none_or(|v| v.abs() <= most);
            if !within(region.latitude, 90.0) || !within(region.longitude, 180.0) {
                problems.push(format!("`regions[{i}].latitude`, `.longitude` must be degrees"));
            }
            if region.latitude.is_some() != region.longitude.is_some() {
                problems.push(format!("`regions[{i}].latitude` and `.longitude` belong together"));
            }
        }
        let names: Vec<RegionName> = self.regions.iter().map(|r| r.name.clone()).collect();
        if !names.contains(&self.region) {
            problems.push(format!("`regions` must name this gateway's own region, `{}`", self.region));
        }
        if let Err(why) = common::region::check_distinct_tags(&names) {
            problems.push(format!("`regions`: {why}"));
        }
    }
}

impl ServerConfig {
    /// Streams stay open for hours, so part of the connections is left for requests that buy something.
    pub fn max_event_streams(&self) -> usize {
        self.max_connections.div_ceil(2)
    }

    fn check(&self, problems: &mut Vec<String>) {
        // hyper accepts no smaller buffer.
        if self.max_head_bytes < 8192 {
            problems.push("`server.max_head_bytes` must be at least 8192".into());
        }
        for (field, is_zero) in [
            ("max_lag_ms", self.max_lag_ms == 0),
            ("max_connections", self.max_connections == 0),
            ("max_buffered_kib", self.max_buffered_kib == 0),
            ("header_timeout_ms", self.header_timeout_ms == 0),
            ("body_idle_timeout_ms", self.body_idle_timeout_ms == 0),
            ("write_stall_ms", self.write_stall_ms == 0),
            ("max_headers", self.max_headers == 0),
            ("max_streams", self.max_streams == 0),
        ] {
            if is_zero {
                problems.push(format!("`server.{field}` must be at least 1"));
            }
        }
    }
}

impl Limits {
    fn check(&self, problems: &mut Vec<String>) {
        for (field, rate) in [
            ("auth_per_address", self.auth_per_address),
            ("sell_per_user", self.sell_per_user),
            ("sell_per_address", self.sell_per_address),
            ("report_per_user", self.report_per_user),
            ("report_per_address", self.report_per_address),
            ("users_per_address", self.users_per_address),
            ("staff_per_user", self.staff_per_user),
            ("write_per_user", self.write_per_user),
            ("write_per_address", self.write_per_address),
            ("read_per_user", self.read_per_user),
            ("read_per_address", self.read_per_address),
            ("search_per_user", self.search_per_user),
            ("search_per_address", self.search_per_address),
        ] {
            // Above a million per second, the interval between two requests is less than the unit, a microsecond.
            if !(1..=1_000_000).contains(&rate.per_sec) || rate.burst == 0 {
                problems
                    .push(format!("`limits.{field}` needs 1 to 1000000 per_sec and a burst of at least 1"));
            }
        }
        if self.redis_timeout_ms == 0 {
            problems.push("`limits.redis_timeout_ms` must be at least 1".into());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use common::config::Config as _;

    #[test]
    fn every_invalid_field_is_reported() {
        let problems =
            Config { trusted_proxies: vec!["here".into()], ..Config::default() }.problems().join("\n");
        for field in ["global_url", "registry_urls", "redis_url", "regions", "trusted_proxies[0]"] {
            assert!(problems.contains(&format!("`{field}`")), "{field}: {problems}");
        }
    }
}
