//! `marquee serve`: Postgres and the four services, from their start to their end.
//!
//! Invariant: if one part fails, all end, and the supervisor starts them again. They stop in the reverse order of their
//! start, so that requests under way are finished.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use common::ops::{self, Health};
use common::tasks::Task;
use common::tls::authority::Authority;
use common::version::NEWEST;
use migrations::{Migrated, Schema};
use raft::client::RegistryClient;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::certificates::Automatic;
use super::configs::{Configs, Tables, Wiring};
use super::ports::{self, Ports};
use super::postgres::Postgres;
use super::{Installation, disk};

const POLL: Duration = Duration::from_millis(50);
const REPORT_EVERY: Duration = Duration::from_secs(15);
const CHECK_DISK_EVERY: Duration = Duration::from_secs(60);
/// Well within their validity.
const RENEW_INTERNAL_CERTIFICATES_EVERY: Duration = Duration::from_secs(180 * 24 * 3600);

/// What background tasks get.
#[derive(Clone)]
pub struct Context {
    pub installation: Installation,
    pub configs: Arc<Configs>,
    pub registry: RegistryClient,
    pub stop: CancellationToken,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Public {
    Open,
    /// For maintenance: the gateway has plain HTTP on an unused port of loopback.
    Closed,
}

pub async fn run(config: Option<&Path>, only_postgres: bool) -> anyhow::Result<()> {
    // With huge pages, a few bytes in use keep 2 MiB resident.
    #[cfg(target_os = "linux")]
    let _ = rustix::thread::disable_transparent_huge_pages(true);
    let installation = Installation::open(config)?;
    installation.become_owner()?;
    let Installation { settings, folder, .. } = &installation;
    anyhow::ensure!(
        folder.master_key().exists(),
        "cannot find {}; check `data_dir`, or bring the data back with `marquee restore`",
        folder.master_key().display()
    );
    installation.configs()?;
    disk::require_room(folder)?;
    let _lock = folder.lock()?;
    if !only_postgres {
        if settings.tls.is_on() {
            super::certificates::check_files(settings)?;
        }
        drop(ports::bind(settings.public_address(), "listen").await?);
    }
    common::telemetry::start(settings.log_format);
    let stop = CancellationToken::new();
    let on_signal = stop.clone().drop_guard();
    tokio::spawn(async move {
        common::http::stop_signal().await;
        drop(on_signal);
    });

    let Some(postgres) = stop.run_until_cancelled(Postgres::start(&installation)).await else {
        return Ok(());
    };
    let mut postgres = postgres?;
    if only_postgres {
        tracing::info!("Postgres is ready");
    }
    let served = tokio::select! {
        served = serve(&installation, &stop), if !only_postgres => served,
        () = stop.cancelled(), if only_postgres => Ok(()),
        failure = postgres.failure() => Err(failure),
    };
    postgres.stop().await;
    served.map_err(|error| match disk::require_room(folder) {
        Ok(()) => error,
        Err(full) => error.context(full),
    })
}

async fn serve(installation: &Installation, stop: &CancellationToken) -> anyhow::Result<()> {
    let health = Health::default();
    let started = health.needs("start");
    if let Ok(address) = installation.settings.ops_listen.parse() {
        tokio::spawn(ops::serve_on(ports::bind(address, "ops_listen").await?, health));
    }
    let Some(running) = stop.run_until_cancelled(Running::start(installation, Public::Open)).await else {
        return Ok(());
    };
    let mut running = running?;
    start_tasks(&running.context);
    super::health::watch(&running.context)?;
    report_set_up(&running.context).await?;
    started.up();
    tracing::info!(url = installation.settings.url, "Marquee is ready");
    let failure = stop.run_until_cancelled(running.services.failure()).await;
    tracing::info!("stopping");
    running.stop().await;
    failure.map_or(Ok(()), Err)
}

fn start_tasks(context: &Context) {
    tokio::spawn(maintain(context.clone()));
}

async fn maintain(Context { installation, stop, .. }: Context) {
    let wiring = Wiring::solo(&installation, Ports::last(&installation.folder));
    let renew = || async { wiring.write_certificates(&Authority::new()?, None) };
    tokio::join!(
        Task::every("disk", CHECK_DISK_EVERY)
            .run(&stop, || async { disk::require_room(&installation.folder) }),
        Task::every("internal_certificates", RENEW_INTERNAL_CERTIFICATES_EVERY).delayed().run(&stop, renew),
    );
}

async fn report_set_up(Context { installation, configs, .. }: &Context) -> anyhow::Result<()> {
    let token = installation.folder.setup_token();
    if global::has_admin(&configs.global).await? {
        let _ = std::fs::remove_file(token);
    } else {
        // More people may read the log than the file.
        let (url, token) = (&installation.settings.url, token.display());
        tracing::warn!(
            "there is no admin yet; open the link from `marquee init`: {url}/setup# and the text in {token}"
        );
    }
    Ok(())
}

pub struct Running {
    pub context: Context,
    services: Services,
}

impl Running {
    /// Migrates, starts the services and finishes an upgrade. Postgres must run. Works once in a process.
    pub async fn start(installation: &Installation, public: Public) -> anyhow::Result<Self> {
        common::solo::enter();
        let mut configs = prepare(installation).await?;
        let mut automatic = None;
        if public == Public::Closed {
            configs.gateway.listen = common::loopback::unused_address()?.to_string();
            configs.gateway.tls = gateway::config::TlsConfig::default();
        } else if installation.settings.uses_acme() {
            configs.gateway.tls.automatic = Some(automatic.insert(Automatic::new(installation)?).resolver());
        }
        let registry =
            RegistryClient::new(&configs.regional.registry_urls, &configs.regional.peer_tls.load()?)?;
        let context = Context {
            installation: installation.clone(),
            configs: Arc::new(configs.clone()),
            registry,
            stop: CancellationToken::new(),
        };

        let mut services = Services::default();
        services.start("raft", |stop| raft::run(configs.raft, stop)).await?;
        let watching = context.stop.child_token();
        let view = context.registry.watch_from(None, watching.clone());
        services.wait_for(|| async { (!view.is_synced()).then(|| "the registry".to_owned()) }).await?;
        anyhow::ensure!(
            view.regions().len() <= 1,
            "other regions have joined; run the separate services from `marquee split`"
        );
        if let Some(other) = view.regions().iter().find(|region| region.name != installation.settings.region)
        {
            anyhow::bail!(
                "the data belong to the region `{0}`, whose name cannot change; set region = \"{0}\"",
                other.name
            );
        }
        services.start("global", |stop| global::run(configs.global, stop)).await?;
        services.start("regional", |stop| regional::run(configs.regional, stop)).await?;
        // Some shows would be routed to it.
        let previous =
            || async { (view.sessions().len() > 1).then(|| "the end of the previous session".to_owned()) };
        services.wait_for(previous).await?;
        if view.version() < NEWEST {
            let upgrade = || async {
                context.registry.finish_upgrade().await.err().map(|why| format!("the upgrade: {why}"))
            };
            services.wait_for(upgrade).await?;
            tracing::info!(version = NEWEST, "finished the upgrade");
        }
        watching.cancel();
        services.start("gateway", |stop| gateway::run(configs.gateway, crate::problem_codes(), stop)).await?;
        if let Some(automatic) = automatic {
            tokio::spawn(context.stop.clone().run_until_cancelled_owned(automatic.keep_valid()));
        }
        Ok(Self { context, services })
    }

    pub async fn stop(mut self) {
        self.context.stop.cancel();
        while let Some(stop) = self.services.stops.pop() {
            stop.cancel();
            self.services.tasks.join_next().await;
        }
    }
}

async fn prepare(installation: &Installation) -> anyhow::Result<Configs> {
    let databases = installation.databases()?;
    for (schema, url) in [(Schema::Global, &databases.global), (Schema::Regional, &databases.regional)] {
        let migrated =
            schema.migrate(url).await.map_err(|error| anyhow::anyhow!(migrations::describe(error.as_ref())));
        if let Migrated::Applied(migrations @ 1..) = migrated.context("cannot migrate the database")? {
            tracing::info!(?schema, migrations, "migrated a database");
        }
    }
    let wiring = Wiring::solo(installation, Ports::choose(&installation.folder)?);
    wiring.write_certificates(&Authority::new()?, None)?;
    let tables = Tables::solo(installation, &wiring)?;
    let configs = tables.check()?;
    tables.write(&wiring, None)?;
    Ok(configs)
}

#[derive(Default)]
struct Services {
    tasks: JoinSet<anyhow::Result<()>>,
    stops: Vec<CancellationToken>,
}

impl Services {
    /// Returns when the service is ready. One that cannot sell counts too, because the remedy needs the others.
    async fn start<F>(
        &mut self,
        name: &'static str,
        run: impl FnOnce(CancellationToken) -> F,
    ) -> anyhow::Result<()>
    where
        F: Future<Output = anyhow::Result<()>> + Send + 'static,
    {
        let stop = CancellationToken::new();
        let running = Box::pin(run(stop.clone()));
        self.stops.push(stop);
        self.tasks
            .spawn(async move { running.await.with_context(|| format!("the service `{name}` has failed")) });
        self.wait_for(|| async {
            let Some(missing) = ops::missing_in(name) else { return Some(name.to_owned()) };
            missing.iter().find(|line| !line.starts_with("sales:")).map(|line| format!("{name} ({line})"))
        })
        .await
    }

    /// Waits until nothing is `missing`, or a service fails.
    async fn wait_for<F: Future<Output = Option<String>>>(
        &mut self,
        missing: impl Fn() -> F,
    ) -> anyhow::Result<()> {
        let mut reported = Instant::now();
        while let Some(missing) = missing().await {
            if reported.elapsed() > REPORT_EVERY {
                tracing::warn!("still waiting for {missing}");
                reported = Instant::now();
            }
            if let Ok(failure) = tokio::time::timeout(POLL, self.failure()).await {
                return Err(failure);
            }
        }
        Ok(())
    }

    async fn failure(&mut self) -> anyhow::Error {
        let ended = self.tasks.join_next().await;
        self.stops.iter().for_each(CancellationToken::cancel);
        match ended {
            Some(Ok(Err(error))) => error,
            Some(Err(panic)) => panic.into(),
            Some(Ok(Ok(()))) | None => anyhow::anyhow!("a service has ended unexpectedly"),
        }
    }
}
