//! Runs one service in this process: loads its configuration, starts logging, and stops it on a signal.

use std::future::Future;
use std::os::unix::process::CommandExt;
use std::path::Path;

use common::config::{self, Config, Loaded};
use common::telemetry::{self, LogFormat};
use engine::metrics::losses;
use engine::session::guard::Lost;
use tokio_util::sync::CancellationToken;

/// Loads the configuration, starts the logs, and runs the service until SIGTERM or Ctrl-C.
pub async fn serve<C: Config, F: Future<Output = anyhow::Result<()>>>(
    file: Option<&Path>,
    format: impl Fn(&C) -> LogFormat,
    run: impl FnOnce(C, CancellationToken) -> F,
) -> anyhow::Result<()> {
    let Loaded { config, unknown } = config::read::<C>(file)?;
    telemetry::start(format(&config));
    if !unknown.is_empty() {
        tracing::warn!(settings = unknown.join(", "), "ignoring unknown settings");
    }
    for variable in file.map(config::overriding_variables).unwrap_or_default() {
        tracing::warn!(variable, "the environment replaces a setting of the file");
    }
    let stop = CancellationToken::new();
    let signal = stop.clone();
    tokio::spawn(async move {
        common::http::stop_signal().await;
        tracing::info!("received a stop signal");
        signal.cancel();
    });
    run(config, stop).await
}

pub async fn global(file: Option<&Path>) -> anyhow::Result<()> {
    serve(file, |c: &global::Config| c.log_format, global::run).await
}

pub async fn regional(file: Option<&Path>) -> anyhow::Result<()> {
    let result = serve(file, |c: &regional::Config| c.log_format, regional::run).await;
    match result {
        Err(lost) if lost.is::<Lost>() => Err(restart_process(&lost)),
        result => result,
    }
}

/// Replaces this process with a new one of the same program, so that no state in memory survives. The process id stays
/// the same, so a supervisor does not see a crash. Returns only if that fails.
fn restart_process(why: &anyhow::Error) -> anyhow::Error {
    tracing::error!(%why, "restarting the process");
    let failed = match std::env::current_exe() {
        Ok(program) => std::process::Command::new(program)
            .args(std::env::args_os().skip(1))
            .envs([losses::for_restart()])
            .exec(),
        Err(error) => error,
    };
    anyhow::Error::from(failed).context("the process cannot restart itself")
}

pub async fn raft(file: Option<&Path>) -> anyhow::Result<()> {
    serve(file, |c: &raft::Config| c.log_format, raft::run).await
}

pub async fn gateway(file: Option<&Path>) -> anyhow::Result<()> {
    let run = |config, stop| gateway::run(config, crate::problem_codes(), stop);
    serve(file, |c: &gateway::Config| c.log_format, run).await
}

pub async fn test_provider(file: Option<&Path>) -> anyhow::Result<()> {
    serve(file, |c: &crate::provider::Config| c.log_format, crate::provider::run).await
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The unknown settings of a file, or its errors.
    fn unknown<C: Config>(text: &str) -> Result<Vec<String>, String> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, text).unwrap();
        config::read::<C>(Some(file.path())).map(|loaded| loaded.unknown).map_err(|errors| errors.to_string())
    }

    #[test]
    fn regional_starts_with_unknown_settings_and_a_plain_webhook_secret() {
        let file = r#"
            http_url = "http://127.0.0.1:1"
            global_grpc_url = "http://127.0.0.1:1"
            registry_urls = ["http://127.0.0.1:1"]
            postgres_url = "postgres://127.0.0.1:1/marquee"
            master_key = "sixteen characters or more"
            hold_sec = 5
            [payments]
            provider_url = "http://127.0.0.1:1"
            api_key = "key"
            webhook_secret = "plain"
            timeout = 1
        "#;
        let unknown = unknown::<regional::Config>(file).unwrap();
        // The environment of the tests may add more.
        for (name, is_unknown) in
            [("hold_sec", true), ("payments.timeout", true), ("payments.api_key", false)]
        {
            assert_eq!(unknown.iter().any(|found| found == name), is_unknown, "{name}: {unknown:?}");
        }
    }

    #[test]
    fn every_service_names_an_unknown_setting() {
        for file in ["hold_sec = 5", "otlp.hold_sec = 5", "peer_tls.hold_sec = 5"] {
            for read in [
                unknown::<regional::Config>,
                unknown::<global::Config>,
                unknown::<gateway::Config>,
                unknown::<raft::Config>,
                unknown::<crate::provider::Config>,
            ] {
                let errors = read(file).unwrap_err();
                let table = file.split(['.', ' ']).next().unwrap();
                let names = |name: &str| errors.contains(&format!("{name}` is not a known setting"));
                assert!(names("hold_sec") || names(table), "{file}: {errors}");
            }
        }
    }
}
