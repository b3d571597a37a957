//! `marquee split`: the files with which separate services continue on an installation's data, and further regions join.
//!
//! Invariant: it changes nothing of the installation, and no data move.

use std::net::IpAddr;
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;

use common::RegionName;
use common::tls::authority::Authority;
use serde_json::json;

use super::Installation;
use super::configs::{Tables, Wiring, secret_in};
use super::ports::Ports;
use crate::launcher::users::User;
use crate::launcher::{files, secrets};

const GATEWAY_PORT: u16 = 8080;

#[derive(clap::Args)]
pub struct Plan {
    /// The installation's file; by default ./marquee.toml, or else /etc/marquee/marquee.toml
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// The folder to create, with a folder for each region
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// Each region with its machine's private address, this one first: main=10.0.0.1 us=10.0.0.2 ap=10.0.0.3
    #[arg(value_name = "REGION=IP", required = true, num_args = 1..=9, value_parser = site)]
    sites: Vec<(RegionName, IpAddr)>,
}

fn site(text: &str) -> Result<(RegionName, IpAddr), String> {
    let (name, address) = text.split_once('=').ok_or("expected a form such as us=10.0.0.2")?;
    Ok((name.parse().map_err(|why| format!("{why}"))?, address.parse().map_err(|why| format!("{why}"))?))
}

/// Returns what to tell the user.
pub fn run(plan: &Plan) -> anyhow::Result<String> {
    let installation = Installation::open(plan.config.as_deref())?;
    let (out, sites, settings) = (std::path::absolute(&plan.out)?, &plan.sites, &installation.settings);
    anyhow::ensure!(
        sites[0].0 == settings.region,
        "the first region must be this one, `{}`",
        settings.region
    );
    for (at, (name, address)) in sites.iter().enumerate() {
        let is_new = sites[..at].iter().all(|other| other.0 != *name && other.1 != *address);
        anyhow::ensure!(is_new, "{name}={address} repeats a name or an address; each region needs its own");
    }
    anyhow::ensure!(!out.exists(), "{} exists already; name a new folder", out.display());
    let wiring = |own: usize| Wiring {
        sites: sites.clone(),
        own,
        folder: out.join(sites[own].0.as_str()),
        ..Wiring::solo(&installation, Ports::USUAL)
    };
    tables(&installation, &wiring(0))?.check()?;

    let data = installation.folder.root().metadata()?;
    let owner = User { name: String::new(), uid: data.uid(), gid: data.gid() };
    let owner = rustix::process::geteuid().is_root().then_some(&owner);
    let authority = Authority::new()?;
    let mut report =
        format!("Wrote {}. When the services of all regions run, an admin joins them:", out.display());
    files::make_folder(&out, 0o700, owner)?;
    for (own, (name, _)) in sites.iter().enumerate() {
        let wiring = wiring(own);
        files::make_folder(&wiring.folder, 0o700, owner)?;
        wiring.write_certificates(&authority, owner)?;
        let mut tables = tables(&installation, &wiring)?;
        if own > 0 {
            let key = wiring.folder.join("master-key");
            files::write_private(&key, secrets::random().as_bytes(), owner)?;
            tables.regional["master_key"] = json!(secret_in(&key));
            tables.regional["postgres_url"] = json!(secret_in(&wiring.folder.join("postgres-url")));
            tables.raft["data_dir"] = json!(installation.folder.root().join(format!("registry-{name}")));
            let (url, regional) = (&settings.url, wiring.url(own, wiring.ports.regional));
            report +=
                &format!("\n  marquee ctl --url {url} add-region {name} {regional} --gateway-url {url}");
            report += &format!("\n  marquee ctl --url {url} add-voter {}", own + 1);
        }
        tables.write(&wiring, owner)?;
    }
    Ok(report)
}

fn tables(installation: &Installation, wiring: &Wiring) -> anyhow::Result<Tables> {
    let mut tables = Tables::derived(installation, wiring)?;
    tables.gateway["listen"] = json!(wiring.listen(GATEWAY_PORT));
    let Tables { global, regional, raft, gateway } = &mut tables;
    for (table, port) in [(global, 7101), (regional, 9081), (raft, 7401), (gateway, 9080)] {
        table["ops_listen"] = json!(wiring.listen(port));
    }
    Ok(tables.with_own_tables(&installation.settings))
}
