//! Derives the settings of the four services from an installation's file.
//!
//! Invariant: every internal port requires a certificate, because other users of the machine can connect to it.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use common::RegionName;
use common::config::{Config, ConfigErrors};
use common::tls::authority::{Authority, Holder};
use serde_json::{Value, json};

use super::ports::Ports;
use super::{Installation, Settings};
use crate::launcher::users::User;
use crate::launcher::{certificates, files};

#[derive(Clone)]
pub struct Configs {
    pub global: global::Config,
    pub regional: regional::Config,
    pub raft: raft::Config,
    pub gateway: gateway::Config,
}

/// Where the services of one region run, and how they find the others.
pub struct Wiring {
    /// All regions. `global` runs in the first.
    pub sites: Vec<(RegionName, IpAddr)>,
    /// This region's position in `sites`.
    pub own: usize,
    pub ports: Ports,
    /// Has a folder with the certificate of each service.
    pub folder: PathBuf,
    /// The value of the setting.
    pub master_key: String,
}

/// The settings as they would stand in the services' files.
pub struct Tables {
    pub global: Value,
    pub regional: Value,
    pub raft: Value,
    pub gateway: Value,
}

pub fn secret_in(file: &Path) -> String {
    format!("file:{}", file.display())
}

impl Wiring {
    pub fn solo(Installation { settings, folder, .. }: &Installation, ports: Ports) -> Self {
        let sites = vec![(settings.region.clone(), Ipv4Addr::LOCALHOST.into())];
        Self { sites, own: 0, ports, folder: folder.run(), master_key: secret_in(&folder.master_key()) }
    }

    pub fn listen(&self, port: u16) -> String {
        SocketAddr::new(self.sites[self.own].1, port).to_string()
    }

    pub fn url(&self, site: usize, port: u16) -> String {
        format!("http://{}", SocketAddr::new(self.sites[site].1, port))
    }

    fn for_each_site(&self, value: impl Fn(usize, &RegionName) -> Value) -> Value {
        self.sites.iter().enumerate().map(|(site, (name, _))| value(site, name)).collect()
    }

    fn services(&self) -> Vec<(&'static str, Holder)> {
        let region = || self.sites[self.own].0.clone();
        let mut services = vec![
            ("raft", Holder::Raft(region())),
            ("regional", Holder::Regional(region())),
            ("gateway", Holder::Gateway(region())),
        ];
        services.extend((self.own == 0).then_some(("global", Holder::Global)));
        services
    }

    pub fn write_certificates(&self, authority: &Authority, owner: Option<&User>) -> anyhow::Result<()> {
        self.services().iter().try_for_each(|(service, holder)| {
            files::make_folder(&self.folder.join(service), 0o700, owner)?;
            certificates::write_for(authority, holder, &self.folder.join(service), owner)
        })
    }
}

impl Tables {
    /// For separate processes, without the file's own tables of the services.
    pub fn derived(installation: &Installation, wiring: &Wiring) -> anyhow::Result<Self> {
        let (Installation { settings, folder, .. }, ports) = (installation, wiring.ports);
        let (databases, region) = (installation.databases()?, &wiring.sites[wiring.own].0);
        let regions = wiring.for_each_site(|_, name| json!(name));
        let registry_urls = wiring.for_each_site(|site, _| json!(wiring.url(site, ports.raft)));
        let global = json!({
            "regions": regions,
            "listen": wiring.listen(ports.global),
            "grpc_listen": wiring.listen(ports.global_grpc),
            "require_tls": true,
            "postgres_url": databases.global,
            "master_key": wiring.master_key,
            "mail": mail(settings),
        });
        let mut regional = json!({
            "region": region,
            "regions": regions,
            "listen": wiring.listen(ports.regional),
            "http_url": wiring.url(wiring.own, ports.regional),
            "replication": { "listen": wiring.listen(ports.replication) },
            "require_tls": true,
            "registry_urls": registry_urls,
            "global_grpc_url": wiring.url(0, ports.global_grpc),
            "postgres_url": databases.regional,
            "master_key": wiring.master_key,
            "notices": settings.sends_mail() || settings.global.contains_key("sms"),
            "payments": { "stripe": stripe(settings) },
        });
        if !settings.wallet.is_empty() {
            regional["wallet"] = json!(settings.wallet);
        }
        let raft = json!({
            "node_id": wiring.own + 1,
            "region": region,
            "data_dir": folder.registry(),
            "listen": wiring.listen(ports.raft),
            "peers": wiring.for_each_site(|site, name| {
                json!({ "id": site + 1, "region": name, "url": wiring.url(site, ports.raft) })
            }),
        });
        let gateway = json!({
            "region": region,
            "listen": settings.public_address(),
            "regions": wiring.for_each_site(|site, name| json!({
                "name": name,
                "display_name": name,
                "gateway_url": settings.url,
                "regional_url": wiring.url(site, ports.regional),
            })),
            "global_url": wiring.url(0, ports.global),
            "global_grpc_url": wiring.url(0, ports.global_grpc),
            "registry_urls": registry_urls,
            "redis_url": "none",
            "trusted_proxies": settings.trusted_proxies,
            "tls": settings.tls,
            "upstream": { "tls": true },
        });
        let mut tables = Self { global, regional, raft, gateway };
        for (service, table) in tables.each() {
            table["peer_tls"] = json!(certificates::setting(&wiring.folder.join(service)));
            table["log_format"] = json!(settings.log_format);
        }
        Ok(tables)
    }

    /// For `marquee serve`.
    pub fn solo(installation: &Installation, wiring: &Wiring) -> anyhow::Result<Self> {
        let mut tables = Self::derived(installation, wiring)?;
        tables.global["postgres_connections"] = json!(10);
        if let Ok(token) = std::fs::read_to_string(installation.folder.setup_token()) {
            tables.global["setup_token"] = json!(token.trim());
        }
        // The only voter wins every election, and `common::solo` slows the heartbeats of the only process.
        let raft = json!({
            "bootstrap": true,
            "heartbeat_ms": 1000,
            "election_min_ms": 2000,
            "election_max_ms": 4000,
            "liveness": { "session_timeout_ms": 5000, "region_timeout_ms": 15_000 },
        });
        merge(&mut tables.raft, raft);
        Ok(tables.with_own_tables(&installation.settings))
    }

    pub fn with_own_tables(mut self, settings: &Settings) -> Self {
        merge(&mut self.global, json!(settings.global));
        merge(&mut self.regional, json!(settings.regional));
        merge(&mut self.raft, json!(settings.raft));
        merge(&mut self.gateway, json!(settings.gateway));
        self
    }

    fn each(&mut self) -> [(&'static str, &mut Value); 4] {
        let Self { global, regional, raft, gateway } = self;
        [("global", global), ("regional", regional), ("raft", raft), ("gateway", gateway)]
    }

    pub fn check(&self) -> anyhow::Result<Configs> {
        let configs = Configs {
            global: load(&self.global)?,
            regional: load(&self.regional)?,
            raft: load(&self.raft)?,
            gateway: load(&self.gateway)?,
        };
        anyhow::ensure!(
            !configs.regional.payments.uses_test_provider(),
            "`regional.payments` names the test provider, whose cards would buy real tickets; remove it, and use `stripe`"
        );
        Ok(configs)
    }

    /// Writes `SERVICE.toml` for each service of the region.
    pub fn write(mut self, wiring: &Wiring, owner: Option<&User>) -> anyhow::Result<()> {
        for (service, table) in self.each() {
            if wiring.services().iter().any(|(name, _)| *name == service) {
                let file = wiring.folder.join(format!("{service}.toml"));
                files::write_private(&file, toml::to_string(&*table)?.as_bytes(), owner)?;
            }
        }
        Ok(())
    }
}

/// Errors name the settings as the installation's file does.
fn load<C: Config>(table: &Value) -> Result<C, ConfigErrors> {
    let rename = |line: &String| {
        line.replace("payments.stripe.accounts.main", "stripe")
            .replace("payments.stripe.api_url", "stripe.api_url")
    };
    common::config::from_table(table).map_err(|errors| ConfigErrors(errors.0.iter().map(rename).collect()))
}

fn mail(settings: &Settings) -> Value {
    let mut mail = json!({ "link_url": settings.url, "from": format!("tickets@{}", settings.host()) });
    merge(&mut mail, json!(settings.mail));
    mail
}

fn stripe(Settings { url, stripe, .. }: &Settings) -> Value {
    let mut table = json!({ "return_origins": [url] });
    if !stripe.secret_key.reveal().is_empty() {
        table["accounts"]["main"] =
            json!({ "secret_key": stripe.secret_key, "webhook_secret": stripe.webhook_secret });
    }
    if !stripe.api_url.is_empty() {
        table["api_url"] = json!(stripe.api_url);
    }
    table
}

fn merge(into: &mut Value, from: Value) {
    match from {
        Value::Object(from) if into.is_object() => {
            from.into_iter().for_each(|(name, value)| merge(&mut into[name], value))
        }
        from => *into = from,
    }
}
