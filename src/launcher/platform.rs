//! A running platform, and the operations to kill, start and stop its processes.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use common::RegionName;
use common::tls::authority::{Authority, Holder};
use futures::future::join_all;
use rustix::process::Signal;

use super::configs::{self, ConfigInputs};
use super::control::{self, ControlServer};
use super::folder::Folder;
use super::options::Options;
use super::parts::{Part, Place, Service};
use super::past::Past;
use super::ports::Ports;
use super::progress::Progress;
use super::run::{self, Run};
use super::secrets::Secrets;
use super::site::Site;
use super::spawn::{Process, Spawner};
use super::users::Users;
use super::{boot, files, prepare, upgrade};

/// A process that does not stop within this time is killed.
pub(super) const STOP_TIMEOUT: Duration = Duration::from_secs(12);

/// A platform that runs until [`Platform::stop`]. If it is dropped without that, its processes are killed.
#[derive(Clone)]
pub struct Platform {
    pub(super) inner: Arc<Inner>,
}

pub(super) struct Inner {
    pub options: Options,
    /// Includes retired regions, because a voter's id is its region's position.
    pub regions: Mutex<Vec<RegionName>>,
    /// The program of the services that start from now on.
    pub program: Mutex<PathBuf>,
    pub folder: Folder,
    /// Present if this start creates the demo's past days.
    pub past: Option<Past>,
    pub users: Users,
    pub ports: Mutex<Ports>,
    pub secrets: Secrets,
    /// Issues the TLS certificates of the processes.
    pub authority: Authority,
    pub progress: Progress,
    pub spawner: Spawner,
    pub http: reqwest::Client,
    pub processes: Mutex<BTreeMap<Part, Process>>,
    run: Mutex<Arc<Run>>,
    /// Ensures that only one kill, start or stop runs at a time.
    pub operation: tokio::sync::Mutex<()>,
    control: Mutex<Option<ControlServer>>,
    demo_remainder: Mutex<Option<crate::seed::Remainder>>,
}

impl Platform {
    /// Starts all processes and waits until they are ready. If that fails, it stops them again. The demo then has the
    /// shows of the next 24 hours; [`Self::complete_demo`] adds the rest.
    pub async fn start(options: Options) -> anyhow::Result<Self> {
        let stop = options.stop.clone();
        let platform = Self::prepare(options).await?;
        let started = tokio::select! {
            result = platform.start_everything() => result,
            () = stop.cancelled() => Err(anyhow::anyhow!("interrupted")),
        };
        match started {
            Ok(()) => Ok(platform),
            Err(error) => {
                platform.stop().await;
                Err(error)
            }
        }
    }

    async fn prepare(options: Options) -> anyhow::Result<Self> {
        let users = Users::find()?;
        let progress = Progress::new(0, options.quiet);
        let folder = Folder::open(&options.data, options.reset, &users, |text| progress.line(text))?;
        let has_past = options.demo && options.demo_business && prepare::is_new(&folder);
        let past = has_past.then(|| Past::begin(folder.servers(), crate::seed::PAST_DAYS)).transpose()?;
        let regions = prepare::regions(&folder, &options.regions)?;
        let spare = options.spare_regions.iter().filter(|spare| !regions.contains(spare));
        let all: Vec<RegionName> = regions.iter().chain(spare).cloned().collect();
        let ports =
            Ports::choose(folder.root(), &configs::port_names(&all), options.port_base)?.at(&options.sites);
        let secrets = Secrets::open(folder.root(), &configs::secret_names(&all))?;
        let spawner = Spawner::new(prepare::program(&options.program, &folder, &users)?)?;
        let http = common::https::client().timeout(Duration::from_secs(2)).build()?;
        Ok(Self {
            inner: Arc::new(Inner {
                options,
                regions: Mutex::new(regions),
                program: Mutex::new(spawner.program().to_path_buf()),
                folder,
                past,
                users,
                ports: Mutex::new(ports),
                secrets,
                authority: Authority::new()?,
                progress,
                spawner,
                http,
                processes: Mutex::default(),
                run: Mutex::default(),
                operation: tokio::sync::Mutex::new(()),
                control: Mutex::default(),
                demo_remainder: Mutex::default(),
            }),
        })
    }

    async fn start_everything(&self) -> anyhow::Result<()> {
        let inner = &self.inner;
        let started = tokio::time::timeout(inner.options.start_timeout, boot::start_all(inner)).await;
        started.map_err(|_| {
            anyhow::anyhow!(
                "not ready within {:?}; the logs are in {}",
                inner.options.start_timeout,
                inner.logs()
            )
        })??;
        let mut run = inner.describe();
        run.accounts = vec![run::Account {
            username: "admin".to_owned(),
            password: inner.secrets.get("account-admin").to_owned(),
            role: "admin".to_owned(),
            region: None,
        }];
        upgrade::finish(inner, &run).await;
        if inner.options.demo {
            let (folder, past) = (inner.folder.root(), inner.past.as_ref());
            let (accounts, remainder) =
                Box::pin(crate::seed::demo(&run, &inner.options, folder, past, &inner.progress)).await?;
            run.accounts.extend(accounts);
            *lock(&inner.demo_remainder) = remainder;
        }
        inner.publish(run)?;
        *lock(&inner.control) = Some(control::serve(self).await?);
        inner.progress.finish();
        Ok(())
    }

    /// Adds the demo's advance sales, later shows and other films. Returns whether that was still to do. After an interruption,
    /// the next start adds the missing shows and films.
    pub async fn complete_demo(&self) -> anyhow::Result<bool> {
        let Some(remainder) = lock(&self.inner.demo_remainder).take() else { return Ok(false) };
        Box::pin(remainder.create(&self.run(), &self.inner.options, self.data())).await?;
        Ok(true)
    }

    /// The description of the running platform, as in `run.json`.
    pub fn run(&self) -> Arc<Run> {
        lock(&self.inner.run).clone()
    }

    /// The folder with the platform's data, logs and `run.json`.
    pub fn data(&self) -> &std::path::Path {
        self.inner.folder.root()
    }

    /// Writes a certificate of this platform's authority into an existing folder.
    pub fn write_certificate(&self, holder: &Holder, folder: &std::path::Path) -> anyhow::Result<()> {
        super::certificates::write_for(&self.inner.authority, holder, folder, None)
    }

    /// The log file of a part.
    pub fn log(&self, part: &Part) -> PathBuf {
        self.inner.folder.log(&part.name())
    }

    /// All parts of the platform, with the process id of those that are running.
    pub fn parts(&self) -> Vec<(Part, Option<u32>)> {
        let processes = lock(&self.inner.processes);
        self.inner
            .places()
            .iter()
            .flat_map(|place| place.services().iter().map(move |s| Part::new(*s, place)))
            .map(|part| {
                let pid = processes.get(&part).filter(|p| p.is_running()).map(|p| p.pid);
                (part, pid)
            })
            .collect()
    }

    /// Kills, with SIGKILL, one service of a place, or all of [`Place::own_services`]. Returns the killed parts.
    pub async fn kill(&self, place: &Place, service: Option<Service>) -> anyhow::Result<Vec<Part>> {
        let _operation = self.inner.operation.lock().await;
        let parts = self.inner.selected(place, service)?;
        let running = self.inner.running(&parts);
        join_all(running.values().cloned().map(|process| async move { process.kill().await })).await;
        self.inner.republish()?;
        Ok(running.into_keys().collect())
    }

    /// Starts one service of a place, or all of [`Place::own_services`], unless they are running, and waits until
    /// they are ready. Returns the started parts.
    pub async fn start_part(&self, place: &Place, service: Option<Service>) -> anyhow::Result<Vec<Part>> {
        let _operation = self.inner.operation.lock().await;
        if let (Place::Region(region), None) = (place, service)
            && self.inner.is_spare(region)
        {
            return super::changes::start_spare(&self.inner, region).await;
        }
        self.start_missing(self.inner.selected(place, service)?).await
    }

    /// Starts one service in all regions where it is not running, and then waits until all are ready.
    pub async fn start_everywhere(&self, service: Service) -> anyhow::Result<Vec<Part>> {
        let _operation = self.inner.operation.lock().await;
        let regions = self.inner.active_regions().into_iter();
        self.start_missing(regions.map(|region| Part::new(service, &Place::Region(region))).collect()).await
    }

    async fn start_missing(&self, parts: Vec<Part>) -> anyhow::Result<Vec<Part>> {
        let running = self.inner.running(&parts);
        let missing: Vec<Part> = parts.into_iter().filter(|p| !running.contains_key(p)).collect();
        let started = boot::start_parts(&self.inner, &missing).await;
        self.inner.republish()?;
        started.map(|()| missing)
    }

    /// Stops all processes in order: gateways first, databases last. Kills processes that do not stop in time.
    pub async fn stop(&self) {
        let control = lock(&self.inner.control).take();
        if let Some(control) = control {
            control.stop().await;
        }
        let _operation = self.inner.operation.lock().await;
        for services in [
            &[Service::Gateway][..],
            &[Service::Regional],
            &[Service::Raft, Service::Global, Service::Provider],
            &[Service::Redis, Service::Postgres],
        ] {
            let stopping: Vec<(Part, Process)> = lock(&self.inner.processes)
                .iter()
                .filter(|(part, process)| services.contains(&part.service) && process.is_running())
                .map(|(part, process)| (part.clone(), process.clone()))
                .collect();
            let progress = &self.inner.progress;
            join_all(stopping.into_iter().map(|(part, process)| async move {
                // On SIGTERM, Postgres waits until all clients have disconnected; on SIGINT, it ends their sessions.
                let signal = if part.service == Service::Postgres { Signal::INT } else { Signal::TERM };
                if !process.stop(signal, STOP_TIMEOUT).await {
                    progress.alarm(&format!("{part} did not stop in time and was killed"));
                }
            }))
            .await;
        }
        self.inner.progress.finish();
        let _ = std::fs::remove_file(self.inner.folder.root().join(Run::FILE));
    }
}

impl Inner {
    pub fn places(&self) -> Vec<Place> {
        std::iter::once(Place::Global).chain(self.active_regions().into_iter().map(Place::Region)).collect()
    }

    pub fn logs(&self) -> String {
        self.folder.root().join("logs").display().to_string()
    }

    /// The network namespace of the place's processes; `None` if they run in the launcher's.
    pub fn site(&self, place: &Place) -> Option<Site> {
        self.options.sites.get(place.as_str()).filter(|site| site.network.is_some()).cloned()
    }

    /// The part's folder below `servers/`.
    pub fn part_folder(&self, part: &Part) -> PathBuf {
        self.folder.servers().join(part.name())
    }

    pub fn with_config_inputs<T>(&self, use_inputs: impl FnOnce(&ConfigInputs<'_>) -> T) -> T {
        let regions = lock(&self.regions).clone();
        let ports = lock(&self.ports);
        use_inputs(&ConfigInputs {
            options: &self.options,
            regions: &regions,
            ports: &ports,
            secrets: &self.secrets,
        })
    }

    pub fn selected(&self, place: &Place, service: Option<Service>) -> anyhow::Result<Vec<Part>> {
        anyhow::ensure!(
            self.places().contains(place),
            "this platform has no `{place}`; it has global and {}",
            self.active_regions().iter().map(RegionName::as_str).collect::<Vec<_>>().join(", ")
        );
        match service {
            None => Ok(place.own_services().map(|s| Part::new(s, place)).collect()),
            Some(service) => {
                let there = place.services();
                anyhow::ensure!(
                    there.contains(&service),
                    "{place} has no service {service}; it has {}",
                    there.iter().map(|s| s.as_str()).collect::<Vec<_>>().join(", ")
                );
                Ok(vec![Part::new(service, place)])
            }
        }
    }

    pub fn running(&self, parts: &[Part]) -> BTreeMap<Part, Process> {
        lock(&self.processes)
            .iter()
            .filter(|(part, process)| parts.contains(part) && process.is_running())
            .map(|(part, process)| (part.clone(), process.clone()))
            .collect()
    }

    /// The description of the platform for `run.json`, without accounts.
    fn describe(&self) -> Run {
        let mut run = self.with_config_inputs(|inputs| {
            let ports = inputs.ports;
            let mut run = Run {
                provider: run::Provider {
                    url: ports.url("provider"),
                    api_key: self.secrets.get("provider-api-key").to_owned(),
                    webhook_secret: configs::webhook_secret(&self.secrets),
                },
                mail: configs::mail_folder(&self.part_folder(&Part::new(Service::Global, &Place::Global))),
                ..Run::default()
            };
            for place in self.places() {
                let folder = self.part_folder(&Part::new(Service::Postgres, &place));
                run.postgres.insert(place.to_string(), inputs.postgres_url(&place, &folder));
                let operations: BTreeMap<String, String> = place
                    .services()
                    .iter()
                    .filter_map(|service| {
                        let port = configs::operations_port(&Part::new(*service, &place))?;
                        Some((service.to_string(), ports.url(&port)))
                    })
                    .collect();
                run.operations.insert(place.to_string(), operations);
            }
            for region in &self.active_regions() {
                run.gateways.insert(region.to_string(), ports.url(&format!("gateway-{region}")));
                run.regionals.insert(region.to_string(), ports.url(&format!("regional-{region}")));
                run.redis.insert(region.to_string(), inputs.redis_url(region));
            }
            run
        });
        run.processes = self.running_processes();
        run
    }

    fn running_processes(&self) -> Vec<run::Process> {
        lock(&self.processes)
            .iter()
            .filter(|(_, process)| process.is_running())
            .map(|(part, process)| run::Process {
                name: part.service.to_string(),
                region: part.place.to_string(),
                pid: process.pid,
            })
            .collect()
    }

    fn publish(&self, run: Run) -> anyhow::Result<()> {
        let mut current = lock(&self.run);
        run.write(self.folder.root())?;
        *current = Arc::new(run);
        Ok(())
    }

    /// Updates the regions and the running processes in `run.json`.
    pub fn republish(&self) -> anyhow::Result<()> {
        let accounts = lock(&self.run).accounts.clone();
        self.publish(Run { accounts, ..self.describe() })
    }

    /// Watches a process, and prints an alarm with the end of its log if it exits without a request to stop it.
    pub fn report_unexpected_exit(self: &Arc<Self>, part: Part, process: &Process) {
        let (inner, process) = (Arc::downgrade(self), process.clone());
        tokio::spawn(async move {
            let status = process.exited().await;
            let Some(inner) = inner.upgrade() else { return };
            if process.exit_was_requested() {
                return;
            }
            let tail = files::tail(&inner.folder.log(&part.name()), 12);
            inner.progress.alarm(&format!(
                "{part} (pid {}) exited unexpectedly: {status}. The end of its log:\n{tail}    \
                 `marquee ctl --data {} start {} {}` starts it again.",
                process.pid,
                inner.folder.root().display(),
                part.place,
                part.service,
            ));
            // `run.json` does not exist until the whole platform has started.
            let published = !lock(&inner.run).gateways.is_empty();
            if published && let Err(error) = inner.republish() {
                inner.progress.alarm(&format!("run.json is out of date: {error:#}"));
            }
        });
    }
}

pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no code panics while it holds the lock")
}
