//! The commands that need both the regions' databases and the registry: `rebuild-registry`, and a part of `verify`.

use anyhow::Context;
use engine::rebuild::Rebuilt;
use marquee::launcher::Run;
use marquee::regions;
use raft::client::RegistryClient;
use regional_tools::verify::{Report, Store};

use crate::cli::{Databases, RegistryAccess};

pub async fn rebuild(databases: &Databases, access: &RegistryAccess) -> anyhow::Result<()> {
    let (config, registry) = connect(databases, access).await?;
    let mut stores = Vec::new();
    for Store { region, pool } in regions::stores(&databases.data, databases.databases.as_deref())? {
        let name = region.parse().map_err(|error| anyhow::anyhow!("`{region}`: {error}"))?;
        match pool.get().await {
            Ok(_) => stores.push((name, pool)),
            Err(error) => println!("the database of {region} cannot be reached, and is left out: {error}"),
        }
    }
    let Rebuilt { journals, epoch } = engine::rebuild::rebuild(&stores, &config.regions, &registry).await?;
    println!("the registry has {journals} journals at epoch {epoch}; the regions sell again within seconds");
    Ok(())
}

/// Adds the journals that the registry lacks. Without `--config` the registry is optional, because journals are also
/// verified in backups, and while the platform is down.
pub async fn compare(
    report: &mut Report,
    stores: &[Store],
    databases: &Databases,
    access: &RegistryAccess,
) -> anyhow::Result<()> {
    let compared = async { report.compare_registry(stores, &connect(databases, access).await?.1).await };
    match compared.await.context("the registry was not compared") {
        Err(error) if access.config.is_none() => {
            eprintln!("{error:#}");
            Ok(())
        }
        compared => compared,
    }
}

/// Connects as a regional process does: with the given file, or with one of the platform in the data folder.
async fn connect(
    databases: &Databases,
    access: &RegistryAccess,
) -> anyhow::Result<(regional::Config, RegistryClient)> {
    let served = marquee::server::Folder::new(&databases.data).service_file("regional");
    let file = match &access.config {
        Some(file) => file.clone(),
        None if databases.databases.is_some() => {
            anyhow::bail!("pass the file of a regional process as --config")
        }
        None if served.exists() => served,
        None => {
            let region =
                Run::read(&databases.data)?.gateways.into_keys().next().context("run.json has no region")?;
            databases.data.join(format!("servers/regional-{region}/config.toml"))
        }
    };
    let config: regional::Config = common::config::load(Some(&file))?;
    let registry =
        RegistryClient::new(&config.registry_urls, &config.peer_tls.load().context("`peer_tls`")?)?;
    registry.learn_voters().await;
    Ok((config, registry))
}
