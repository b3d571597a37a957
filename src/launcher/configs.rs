//! Creates the configuration file of each Marquee process from the platform's options, ports and secrets.
//!
//! The files are built as JSON values instead of the services' own types: their format is a public contract, and this
//! way an incompatible change fails when the services read them.

use anyhow::Context;
use common::RegionName;
use common::webhook_signature::SigningSecret;
use serde_json::{Value, json};

use super::options::Options;
use super::parts::{Part, Place, Service};
use super::ports::Ports;
use super::secrets::Secrets;
use super::{certificates, postgres, redis};

/// The inputs of all configuration files.
pub struct ConfigInputs<'a> {
    pub options: &'a Options,
    pub regions: &'a [RegionName],
    pub ports: &'a Ports,
    pub secrets: &'a Secrets,
}

/// The names of all ports that a platform with these regions needs.
pub fn port_names(regions: &[RegionName]) -> Vec<String> {
    // Gateways come first, so that `--port-base 9000` gives them 9000, 9001 and so on.
    let mut names: Vec<String> = regions.iter().map(|r| format!("gateway-{r}")).collect();
    names.extend(
        ["global", "global.ops", "global.grpc", "provider", "control", "postgres-global"].map(String::from),
    );
    for region in regions {
        names.extend([
            format!("gateway-{region}.ops"),
            format!("regional-{region}"),
            format!("regional-{region}.ops"),
            format!("regional-{region}.grpc"),
            format!("raft-{region}"),
            format!("raft-{region}.ops"),
            format!("postgres-{region}"),
            format!("redis-{region}"),
        ]);
    }
    names
}

/// The names of all secrets that a platform with these regions needs.
pub fn secret_names(regions: &[RegionName]) -> Vec<String> {
    let mut names: Vec<String> =
        ["master-key", "postgres-global", "provider-api-key", "provider-webhook-secret", "account-admin"]
            .map(String::from)
            .to_vec();
    for region in regions {
        names.extend([format!("postgres-{region}"), format!("redis-{region}")]);
    }
    names
}

/// The secret with which the test payment provider signs webhooks.
pub fn webhook_secret(secrets: &Secrets) -> String {
    SigningSecret::text(secrets.get("provider-webhook-secret").as_bytes())
}

/// The name of a part's operations port, which serves `/readyz` and `/metrics`; `None` if it has no such port.
pub fn operations_port(part: &Part) -> Option<String> {
    match part.service {
        Service::Postgres | Service::Redis | Service::Provider => None,
        _ => Some(format!("{}.ops", part.name())),
    }
}

/// The folder in which `global` writes its text messages, below its own folder.
pub fn sms_folder(folder: &std::path::Path) -> std::path::PathBuf {
    folder.join("sms")
}

/// The folder in which `global` writes its mails, below its own folder.
pub fn mail_folder(folder: &std::path::Path) -> std::path::PathBuf {
    folder.join("mail")
}

impl ConfigInputs<'_> {
    /// The URL for a client that can read the certificates in `folder`.
    pub fn postgres_url(&self, place: &Place, folder: &std::path::Path) -> String {
        let name = format!("postgres-{place}");
        let ca_file = certificates::database_authority(self.options, folder);
        postgres::url(self.secrets.get(&name), &self.ports.address(&name), ca_file.as_deref())
    }

    pub fn redis_url(&self, region: &RegionName) -> String {
        let name = format!("redis-{region}");
        redis::url(self.secrets.get(&name), &self.ports.address(&name), self.options.tls)
    }

    fn registry_urls(&self) -> Vec<String> {
        self.regions.iter().map(|r| self.ports.url(&format!("raft-{r}"))).collect()
    }

    /// The part's configuration as TOML; `None` for Postgres and Redis.
    pub fn toml(&self, part: &Part, folder: &std::path::Path) -> anyhow::Result<Option<String>> {
        let mut config = match (part.service, &part.place) {
            (Service::Postgres | Service::Redis, _) => return Ok(None),
            (Service::Global, _) => self.global(folder),
            (Service::Provider, _) => self.provider(folder),
            (Service::Raft, Place::Region(region)) => self.raft(region, folder),
            (Service::Regional, Place::Region(region)) => self.regional(region, folder),
            (Service::Gateway, Place::Region(region)) => self.gateway(region, folder),
            (service, Place::Global) => anyhow::bail!("there is no {service} outside the regions"),
        };
        if let Some(url) = &self.options.otlp_url
            && matches!(part.service, Service::Global | Service::Regional | Service::Gateway)
        {
            config["otlp"] = json!({ "url": url });
        }
        if self.options.tls && matches!(part.service, Service::Global | Service::Regional) {
            config["require_tls"] = json!(true);
        }
        toml::to_string(&config)
            .map(Some)
            .with_context(|| format!("cannot write the configuration of {part} as TOML"))
    }

    fn global(&self, folder: &std::path::Path) -> Value {
        json!({
            "listen": self.ports.listen("global"),
            "ops_listen": self.ports.address("global.ops"),
            "grpc_listen": self.ports.listen("global.grpc"),
            "peer_tls": certificates::setting(folder),
            "postgres_url": self.postgres_url(&Place::Global, folder),
            "master_key": self.secrets.get("master-key"),
            "regions": self.regions,
            "log_format": self.options.log_format,
            "bootstrap_admin": {
                "username": "admin",
                "email": "admin@marquee.example",
                "password": self.secrets.get("account-admin"),
            },
            "mail": {
                "folder": mail_folder(folder),
                "link_url": self.regions.first().map(|r| self.ports.url(&format!("gateway-{r}"))),
            },
            "sms": { "folder": sms_folder(folder), "sender": "Marquee" },
            "webhooks": global::WebhooksConfig::only_loopback(),
        })
    }

    fn raft(&self, region: &RegionName, folder: &std::path::Path) -> Value {
        let node_id =
            |r: &RegionName| self.regions.iter().position(|region| region == r).map_or(0, |i| i + 1);
        let peers: Vec<Value> = self
            .regions
            .iter()
            .map(|r| json!({ "id": node_id(r), "region": r, "url": self.ports.url(&format!("raft-{r}")) }))
            .collect();
        let mut config = json!({
            "node_id": node_id(region),
            "region": region,
            "data_dir": folder.join("data"),
            "listen": self.ports.listen(&format!("raft-{region}")),
            "ops_listen": self.ports.address(&format!("raft-{region}.ops")),
            "peer_tls": certificates::setting(folder),
            "peers": peers,
            "bootstrap": node_id(region) == 1,
            // Nobody is on call here, and restarted processes must become ready.
            "replace_disk_after_ms": 5000,
            "log_format": self.options.log_format,
        });
        if let Some(version) = self.options.initial_version {
            config["initial_version"] = json!(version);
        }
        if let Some(shows) = self.options.home_per_sec {
            config["moves"] = json!({ "home_per_sec": shows });
        }
        config
    }

    fn regional(&self, region: &RegionName, folder: &std::path::Path) -> Value {
        let mut config = json!({
            "region": region,
            "regions": self.regions,
            "listen": self.ports.listen(&format!("regional-{region}")),
            "ops_listen": self.ports.address(&format!("regional-{region}.ops")),
            "replication": {
                "listen": self.ports.listen(&format!("regional-{region}.grpc")),
                "advertise": self.ports.url(&format!("regional-{region}.grpc")),
            },
            "peer_tls": certificates::setting(folder),
            "http_url": self.ports.url(&format!("regional-{region}")),
            "postgres_url": self.postgres_url(&Place::Region(region.clone()), folder),
            "registry_urls": self.registry_urls(),
            "global_grpc_url": self.ports.url("global.grpc"),
            "master_key": self.secrets.get("master-key"),
            "payments": {
                "provider_url": self.ports.url("provider"),
                "api_key": self.secrets.get("provider-api-key"),
                "webhook_secret": webhook_secret(self.secrets),
                "stripe": self.options.stripe,
            },
            "log_format": self.options.log_format,
        });
        if let Some(secs) = self.options.hold_secs {
            config["hold_secs"] = json!(secs);
        }
        config
    }

    fn gateway(&self, region: &RegionName, folder: &std::path::Path) -> Value {
        let regions: Vec<Value> = self
            .regions
            .iter()
            .map(|r| {
                let mut region = json!({
                    "name": r,
                    "display_name": display_name(r),
                    "gateway_url": self.ports.url(&format!("gateway-{r}")),
                    "regional_url": self.ports.url(&format!("regional-{r}")),
                });
                if let Some((latitude, longitude)) = coordinates(r) {
                    region["latitude"] = json!(latitude);
                    region["longitude"] = json!(longitude);
                }
                region
            })
            .collect();
        let mut config = json!({
            "region": region,
            "listen": self.ports.address(&format!("gateway-{region}")),
            "ops_listen": self.ports.address(&format!("gateway-{region}.ops")),
            "peer_tls": certificates::setting(folder),
            "regions": regions,
            "global_url": self.ports.url("global"),
            "global_grpc_url": self.ports.url("global.grpc"),
            "registry_urls": self.registry_urls(),
            "redis_url": self.redis_url(region),
            "upstream": { "read_from_copies": true },
            "log_format": self.options.log_format,
        });
        if let Some(requests) = self.options.max_in_flight {
            config["upstream"]["max_in_flight"] = json!(requests);
        }
        if let Some(ca_file) = certificates::database_authority(self.options, folder) {
            config["redis_ca_file"] = json!(ca_file);
            config["upstream"]["tls"] = json!(true);
        }
        if !self.options.trusted_proxies.is_empty() {
            config["trusted_proxies"] = json!(self.options.trusted_proxies);
        }
        if self.options.no_limits {
            config["limits"] = no_limits();
        }
        config
    }

    fn provider(&self, folder: &std::path::Path) -> Value {
        let webhook_urls: Vec<String> = self
            .regions
            .iter()
            .map(|r| format!("{}/v1/webhooks/payments/test", self.ports.url(&format!("gateway-{r}"))))
            .collect();
        json!({
            "listen": self.ports.address("provider"),
            "data_file": folder.join("books.redb"),
            "api_key": self.secrets.get("provider-api-key"),
            "webhook_secret": webhook_secret(self.secrets),
            "webhook_urls": webhook_urls,
            "log_format": self.options.log_format,
        })
    }
}

/// All rate limits of a gateway, set so high that no request reaches them.
pub fn no_limits() -> Value {
    let default_limits = json!(gateway::Config::default().limits);
    let rates =
        default_limits.as_object().into_iter().flatten().filter(|(_, limit)| limit["per_sec"].is_number());
    let unreachable = json!({"per_sec": 1_000_000, "burst": 1_000_000});
    rates.map(|(name, _)| (name.clone(), unreachable.clone())).collect::<serde_json::Map<_, _>>().into()
}

fn display_name(region: &RegionName) -> String {
    match region.as_str() {
        "eu" => "Europe".to_owned(),
        "us" => "United States".to_owned(),
        "ap" => "Asia Pacific".to_owned(),
        other => other.to_uppercase(),
    }
}

/// Coordinates for the default regions: Frankfurt, Virginia and Singapore.
fn coordinates(region: &RegionName) -> Option<(f64, f64)> {
    match region.as_str() {
        "eu" => Some((50.1, 8.7)),
        "us" => Some((39.0, -77.5)),
        "ap" => Some((1.3, 103.8)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_limits_every_rate_of_the_gateways_is_raised() {
        let limits = no_limits();
        for rate in ["auth_per_address", "sell_per_user", "users_per_address", "staff_per_user"] {
            assert_eq!(limits[rate]["per_sec"], 1_000_000, "{limits}");
        }
        assert!(limits.get("redis_timeout_ms").is_none());
    }

    #[test]
    fn every_marquee_process_gets_a_toml_configuration() {
        let folder = tempfile::tempdir().unwrap();
        let regions: Vec<RegionName> = ["eu", "us"].iter().map(|r| r.parse().unwrap()).collect();
        let options = Options::default();
        let ports = Ports::choose(folder.path(), &port_names(&regions), None).unwrap();
        let secrets = Secrets::open(folder.path(), &secret_names(&regions)).unwrap();
        let inputs = ConfigInputs { options: &options, regions: &regions, ports: &ports, secrets: &secrets };
        let places = [Place::Global, Place::Region(regions[0].clone()), Place::Region(regions[1].clone())];
        let mut bootstraps = 0;
        for part in places.iter().flat_map(|p| p.services().iter().map(|s| Part::new(*s, p))) {
            let Some(text) = inputs.toml(&part, folder.path()).unwrap() else { continue };
            assert!(text.contains("listen = \"127.0.0.1:"), "{part}: {text}");
            bootstraps += usize::from(text.contains("bootstrap = true"));
        }
        assert_eq!(bootstraps, 1);
    }
}
