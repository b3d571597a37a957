//! Starts the platform's processes in the order of their dependencies, as far as possible at the same time, and waits
//! until they are ready.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context;
use common::tls::authority::Holder;
use futures::future::{try_join_all, try_join3};

use super::parts::{Part, Place, Service};
use super::platform::{Inner, lock};
use super::spawn::{Launch, Process};
use super::{certificates, configs, files, postgres, redis};

/// How long a process may take until it is ready.
const PART_START_TIMEOUT: Duration = Duration::from_secs(60);
const POLL: Duration = Duration::from_millis(40);

/// Starts the whole platform.
pub async fn start_all(inner: &Arc<Inner>) -> anyhow::Result<()> {
    let places = inner.places();
    let parts = places.iter().flat_map(|place| place.services().iter().map(move |s| Part::new(*s, place)));
    start_parts(inner, &parts.collect::<Vec<_>>()).await
}

/// Starts these parts: first the databases, the registry and the provider, all at once; `global` as soon as its
/// database is ready; then the `regional` services and gateways. Those need no particular state of each other.
pub async fn start_parts(inner: &Arc<Inner>, parts: &[Part]) -> anyhow::Result<()> {
    inner.progress.add_total(parts.len() as u64);
    let of = |services: &[Service]| -> Vec<Part> {
        parts.iter().filter(|p| services.contains(&p.service)).cloned().collect()
    };
    let (global_postgres, postgres): (Vec<Part>, Vec<Part>) =
        of(&[Service::Postgres]).into_iter().partition(|p| p.place == Place::Global);
    let global = async {
        start_and_wait_all(inner, global_postgres).await?;
        start_and_wait_all(inner, of(&[Service::Global])).await
    };
    let others = start_and_wait_all(inner, of(&[Service::Redis, Service::Raft, Service::Provider]));
    try_join3(global, start_and_wait_all(inner, postgres), others).await?;
    start_and_wait_all(inner, of(&[Service::Regional, Service::Gateway])).await
}

async fn start_and_wait_all(inner: &Arc<Inner>, parts: Vec<Part>) -> anyhow::Result<()> {
    let mut starting = Vec::new();
    for part in parts {
        starting.push(start_and_wait(inner.clone(), part));
    }
    try_join_all(starting).await?;
    Ok(())
}

/// Starts one part and waits until it is ready.
async fn start_and_wait(inner: Arc<Inner>, part: Part) -> anyhow::Result<()> {
    match part.service {
        Service::Postgres => start_postgres(&inner, &part).await?,
        _ => {
            let launch = launch(&inner, &part)?;
            let process = start(&inner, &part, launch).await?;
            wait_until_ready(&inner, &part, &process).await?;
        }
    }
    inner.progress.done(&format!("{part} is ready"));
    Ok(())
}

async fn start(inner: &Arc<Inner>, part: &Part, launch: Launch) -> anyhow::Result<Process> {
    lock(&inner.ports).release(&part.name());
    let process = inner.spawner.start(launch).await?;
    lock(&inner.processes).insert(part.clone(), process.clone());
    Ok(process)
}

async fn start_postgres(inner: &Arc<Inner>, part: &Part) -> anyhow::Result<()> {
    let name = part.name();
    let folder = inner.part_folder(part);
    let user = inner.users.of(Service::Postgres);
    files::make_folder(&folder, 0o700, user)?;
    let (host, port) = {
        let ports = lock(&inner.ports);
        (ports.host(&name), ports.get(&name))
    };
    if inner.options.tls {
        certificates::write_for(&inner.authority, &Holder::Database(host.into()), &folder, user)?;
    }
    let server = postgres::Server {
        name: name.clone(),
        ca_file: certificates::database_authority(&inner.options, &folder),
        folder,
        log: inner.folder.log(&name),
        user,
        password: inner.secrets.get(&name),
        host,
        port,
        site: inner.site(&part.place),
    };
    server.initialise(&inner.spawner).await?;
    let deadline = Instant::now() + PART_START_TIMEOUT;
    let probe = Probe::Postgres { url: server.admin_url() };
    // The children of a killed server take a moment to exit. Until then a new server refuses to start on the same
    // data, so the start is retried.
    let process = loop {
        let process = start(inner, part, server.command()?).await?;
        let ready = poll(&process, deadline, &probe).await;
        match ready {
            Ok(()) => break process,
            Err(why) if process.is_running() || Instant::now() >= deadline => {
                return Err(not_ready(inner, part, &why));
            }
            Err(_) => tokio::time::sleep(POLL).await,
        }
    };
    inner.report_unexpected_exit(part.clone(), &process);
    let schema = match part.place {
        Place::Global => migrations::Schema::Global,
        Place::Region(_) => migrations::Schema::Regional,
    };
    server.prepare(schema).await
}

fn launch(inner: &Inner, part: &Part) -> anyhow::Result<Launch> {
    let name = part.name();
    let user = inner.users.of(part.service);
    let folder = inner.part_folder(part);
    files::make_folder(&folder, 0o700, user)?;
    let log = inner.folder.log(&name);
    if part.service == Service::Redis {
        let ports = lock(&inner.ports);
        let at = (ports.host(&name), ports.get(&name));
        drop(ports);
        if inner.options.tls {
            certificates::write_for(&inner.authority, &Holder::Database(at.0.into()), &folder, user)?;
        }
        let launch = redis::command(&folder, log, user, inner.secrets.get(&name), at, inner.options.tls)?;
        return Ok(Launch { site: inner.site(&part.place), ..launch });
    }
    if part.service == Service::Global {
        for sent in [configs::mail_folder(&folder), configs::sms_folder(&folder)] {
            files::make_folder(&sent, 0o700, user)?;
            inner.folder.link_outbox(&sent)?;
        }
    }
    certificates::write(&inner.authority, part, &folder, user)?;
    let text = inner
        .with_config_inputs(|inputs| inputs.toml(part, &folder))?
        .with_context(|| format!("{part} has no configuration file"))?;
    let config = folder.join("config.toml");
    files::write_private(&config, text.as_bytes(), user)?;
    let command = if part.service == Service::Provider { "test-provider" } else { part.service.as_str() };
    Ok(Launch {
        program: lock(&inner.program).clone(),
        arguments: vec![command.into(), "--config".into(), config.into()],
        user: user.cloned(),
        folder,
        log,
        sigquit_on_launcher_death: false,
        site: inner.site(&part.place),
        environment: inner
            .past
            .iter()
            .filter_map(|past| past.variable(part.service))
            .chain(
                inner
                    .options
                    .regional_environment
                    .iter()
                    .filter(|_| part.service == Service::Regional)
                    .cloned(),
            )
            .collect(),
    })
}

async fn wait_until_ready(inner: &Arc<Inner>, part: &Part, process: &Process) -> anyhow::Result<()> {
    let probe = probe(inner, part);
    let ready = poll(process, Instant::now() + PART_START_TIMEOUT, &probe).await;
    ready.map_err(|why| not_ready(inner, part, &why))?;
    inner.report_unexpected_exit(part.clone(), process);
    Ok(())
}

fn probe(inner: &Inner, part: &Part) -> Probe {
    let name = part.name();
    let ports = lock(&inner.ports);
    match (part.service, configs::operations_port(part)) {
        (Service::Redis, _) => Probe::Redis {
            url: redis::url(inner.secrets.get(&name), &ports.address(&name), inner.options.tls),
            ca_file: certificates::database_authority(&inner.options, &inner.part_folder(part))
                .unwrap_or_default(),
        },
        (_, Some(port)) => {
            // A platform that cannot sell must start, so that an operator can repair it.
            Probe::Http {
                url: format!("{}/readyz?exclude=sales", ports.url(&port)),
                http: inner.http.clone(),
            }
        }
        (_, None) => Probe::Http { url: format!("{}/livez", ports.url(&name)), http: inner.http.clone() },
    }
}

/// How to check whether a process is ready.
enum Probe {
    Postgres { url: String },
    Redis { url: String, ca_file: PathBuf },
    Http { url: String, http: reqwest::Client },
}

impl Probe {
    async fn check(&self) -> Result<(), String> {
        match self {
            Self::Postgres { url } => postgres::check_ready(url).await,
            Self::Redis { url, ca_file } => redis::check_ready(url, ca_file).await,
            Self::Http { url, http } => ready(http, url).await,
        }
    }
}

/// Repeats the check until the process is ready, has exited, or `deadline` has passed. The error is the last reason.
async fn poll(process: &Process, deadline: Instant, probe: &Probe) -> Result<(), String> {
    loop {
        if !process.is_running() {
            return Err(format!("the process exited: {}", process.exited().await));
        }
        match probe.check().await {
            Ok(()) => return Ok(()),
            Err(why) if Instant::now() >= deadline => return Err(why),
            Err(_) => tokio::time::sleep(POLL).await,
        }
    }
}

async fn ready(http: &reqwest::Client, url: &str) -> Result<(), String> {
    let response =
        http.get(url).send().await.map_err(|_| "the operations port does not respond".to_owned())?;
    if response.status().is_success() {
        return Ok(());
    }
    let body: serde_json::Value = response.json().await.unwrap_or_default();
    let missing: Vec<&str> =
        body["missing"].as_array().into_iter().flatten().filter_map(|m| m.as_str()).collect();
    Err(if missing.is_empty() {
        "the service reports that it is not ready".to_owned()
    } else {
        missing.join("; ")
    })
}

fn not_ready(inner: &Inner, part: &Part, why: &str) -> anyhow::Error {
    let log = inner.folder.log(&part.name());
    anyhow::anyhow!("{part} is not ready: {why}\nThe end of {}:\n{}", log.display(), files::tail(&log, 12))
}
