//! Options for starting a platform.

use std::path::PathBuf;
use std::time::Duration;

use common::RegionName;
use common::telemetry::LogFormat;
use regional::runtime::config::stripe::StripeConfig;
use tokio_util::sync::CancellationToken;

use super::site::Sites;

#[derive(Clone, Debug)]
pub struct Options {
    /// If empty: the regions that the data folder was created with, else `eu`, `us` and `ap`.
    pub regions: Vec<RegionName>,
    /// Regions that get ports and secrets, and do not run until `Platform::start_part` names them.
    pub spare_regions: Vec<RegionName>,
    /// The platform version of a new platform, if not the newest.
    pub initial_version: Option<u32>,
    /// The data folder, which is created if it does not exist.
    pub data: PathBuf,
    /// Use consecutive ports, starting with this one, instead of any free ports.
    pub port_base: Option<u16>,
    /// Create demo data: films, cinemas, shows and accounts.
    pub demo: bool,
    /// For how many days, from today, the demo has shows; at most 7.
    pub demo_days: u32,
    /// The demo imports the whole list of films, and not only those that it shows.
    pub demo_catalogue: bool,
    /// The demo of a new platform has two companies with their shops, an owner, past days, and sales.
    pub demo_business: bool,
    /// Delete the data of earlier runs first.
    pub reset: bool,
    /// The `marquee` executable.
    pub program: PathBuf,
    /// How long unpaid seats stay reserved; `None` for the services' default.
    pub hold_secs: Option<u64>,
    /// Raise the gateways' rate limits so that they reject no requests, for measurements.
    pub no_limits: bool,
    /// The gateways' `upstream.max_in_flight`, if not their default.
    pub max_in_flight: Option<u32>,
    /// The gateways' `trusted_proxies`, for a load that speaks for many clients.
    pub trusted_proxies: Vec<String>,
    /// How many shows a second return to their home region, 0 for none; `None` for the registry's default.
    pub home_per_sec: Option<u32>,
    /// Replaces the test payment provider if it has an account.
    pub stripe: StripeConfig,
    /// Further settings of `regional`, as variables.
    pub regional_environment: Vec<(String, String)>,
    /// Require TLS on the connections to services, Postgres and Redis. gRPC always uses it.
    pub tls: bool,
    /// Print no progress on standard error.
    pub quiet: bool,
    /// Log format of the services.
    pub log_format: LogFormat,
    /// The OpenTelemetry collector to which the services export traces.
    pub otlp_url: Option<String>,
    /// Network locations of places that do not listen on the usual loopback address.
    pub sites: Sites,
    /// Time limit for the start of the whole platform.
    pub start_timeout: Duration,
    /// Cancels a start in progress.
    pub stop: CancellationToken,
}

impl Default for Options {
    /// The default regions in `.marquee`, without demo data; the services run the current program.
    fn default() -> Self {
        Self {
            regions: Vec::new(),
            spare_regions: Vec::new(),
            initial_version: None,
            data: ".marquee".into(),
            port_base: None,
            demo: false,
            demo_days: 7,
            demo_catalogue: true,
            demo_business: true,
            reset: false,
            program: std::env::current_exe().unwrap_or_else(|_| "marquee".into()),
            hold_secs: None,
            no_limits: false,
            max_in_flight: None,
            trusted_proxies: Vec::new(),
            home_per_sec: None,
            stripe: StripeConfig::default(),
            regional_environment: Vec::new(),
            tls: false,
            quiet: true,
            log_format: LogFormat::Json,
            otlp_url: None,
            sites: Sites::new(),
            start_timeout: Duration::from_secs(120),
            stop: CancellationToken::new(),
        }
    }
}

pub const DEFAULT_REGIONS: [&str; 3] = ["eu", "us", "ap"];
