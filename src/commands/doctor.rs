//! `marquee doctor`.

use std::path::PathBuf;

use clap::Args;
use global::health::HealthStatus;
use marquee::server::Installation;
use marquee::server::health::Probes;

#[derive(Args)]
pub struct Doctor {
    /// The settings file [default: ./marquee.toml if it exists, else /etc/marquee/marquee.toml]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Print the result as JSON, like GET /v1/health
    #[arg(long)]
    json: bool,
}

pub async fn run(options: Doctor) -> anyhow::Result<()> {
    let installation = Installation::open(options.config.as_deref())?;
    installation.become_owner()?;
    let configs = installation.configs()?.into();
    let health = Probes::new(installation, configs)?.run().await;
    if options.json {
        println!("{}", serde_json::to_string_pretty(&health)?);
    } else {
        for check in &health.checks {
            let status = match check.status {
                HealthStatus::Off => "off",
                HealthStatus::Ok => "ok",
                HealthStatus::Warning => "warning",
                HealthStatus::Failed => "FAILED",
            };
            println!("{status:<8} {:<12} {}", check.topic.as_str(), check.detail);
            check.remedy.iter().for_each(|remedy| println!("{:22}{remedy}", ""));
        }
    }
    anyhow::ensure!(health.status != HealthStatus::Failed, "a check has failed");
    Ok(())
}
