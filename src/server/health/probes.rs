//! Finds the facts for the checks. It calls only servers that the settings name, and keeps no connection to Postgres.

use std::os::unix::fs::MetadataExt;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use common::clock;
use futures::future::join_all;
use global::health::HealthStatus::{self, Failed, Off, Warning};
use global::health::{Health, HealthCheck, HealthTopic};
use jiff::{SignedDuration, Timestamp};
use regional::runtime::providers::{KeyCheck, Provider};
use rustix::fs::Access;

use super::rules::{self, Finding};
use crate::server::backup::history::{History, installed_at};
use crate::server::{Configs, Installation, backup, certificates, disk};

/// All probes run at once, and end within the gateway's deadline for a response.
const PATIENCE: Duration = Duration::from_secs(8);
const DATABASE: &str =
    "SELECT pg_database_size(current_database()), current_setting('transaction_read_only')::bool";
const OUTBOX: &str = "
SELECT count(*), EXISTS (SELECT FROM mail_outbox WHERE done_at > max(w.created_at) AND outcome = 'sent' AND channel <> 'sms')
  FROM mail_outbox w WHERE done_at IS NULL AND channel <> 'sms' AND created_at < now() - interval '30 minutes'";

pub struct Probes {
    installation: Installation,
    configs: Arc<Configs>,
    provider: Option<Box<dyn Provider>>,
}

/// The findings that need other people's servers.
#[derive(Clone)]
pub(super) struct Remote {
    clock: Finding,
    mail: Finding,
    payments: Finding,
}

pub(super) async fn in_time<T>(probe: impl Future<Output = anyhow::Result<T>>) -> anyhow::Result<T> {
    tokio::time::timeout(PATIENCE, probe).await.ok().context("no answer within 8 seconds")?
}

impl Probes {
    pub fn new(installation: Installation, configs: Arc<Configs>) -> anyhow::Result<Self> {
        let payments = &configs.regional.payments;
        let provider = payments
            .stripe
            .is_enabled()
            .then(|| regional::runtime::providers::configured(payments))
            .transpose()?;
        Ok(Self { installation, configs, provider })
    }

    pub async fn run(&self) -> Health {
        self.run_with(None).await.0
    }

    /// Repeats those of the `known` findings that had failed.
    pub(super) async fn run_with(&self, known: Option<Remote>) -> (Health, Remote) {
        async fn unless(known: Option<&Finding>, probe: impl Future<Output = Finding>) -> Finding {
            match known {
                Some(known) if known.status != Failed => known.clone(),
                _ => probe.await,
            }
        }
        let (database, (disk, shares_disk), outbox, clock, mail, payments) = tokio::join!(
            self.database(),
            self.disks(),
            in_time(self.outbox()),
            unless(known.as_ref().map(|known| &known.clock), self.clock()),
            unless(known.as_ref().map(|known| &known.mail), self.mail()),
            unless(known.as_ref().map(|known| &known.payments), self.payments()),
        );
        let remote = Remote { clock, mail, payments };
        let Remote { clock, mail, payments } = remote.clone();
        let findings = [
            (HealthTopic::Database, database),
            (HealthTopic::Disk, disk),
            (HealthTopic::Clock, clock),
            (HealthTopic::Certificate, self.certificates()),
            (
                HealthTopic::Mail,
                outbox.ok().flatten().filter(|_| mail.status == HealthStatus::Ok).unwrap_or(mail),
            ),
            (HealthTopic::Payments, payments),
            (HealthTopic::Backup, self.backup(shares_disk)),
        ];
        let checks = findings.map(|(topic, Finding { status, detail, remedy })| HealthCheck {
            topic,
            status,
            detail,
            remedy,
        });
        (Health::of(checks.into()), remote)
    }

    async fn database(&self) -> Finding {
        let measure = async {
            let (urls, mut bytes) = (self.installation.databases()?, 0);
            for url in [urls.regional, urls.global] {
                let row = migrations::pool(&url, 1)?.get().await?.query_one(DATABASE, &[]).await?;
                anyhow::ensure!(!row.get::<_, bool>(1), "it takes no writes");
                bytes += row.get::<_, i64>(0).unsigned_abs();
            }
            Ok(bytes)
        };
        let failed = |error: anyhow::Error, remedy| {
            Finding::new(Failed, format!("Postgres cannot be used: {}.", error.root_cause()), remedy)
        };
        match in_time(measure).await {
            Err(error) if !self.installation.settings.has_private_postgres() => failed(
                error,
                "Check that your Postgres runs and has free space, and that `postgres_url` is right.",
            ),
            _ if !self.installation.folder.is_served() => Finding::new(
                Failed,
                "Marquee is not running.",
                "Start it with `systemctl start marquee` or `marquee serve`. `journalctl -u marquee` says why it stopped.",
            ),
            Err(error) => {
                failed(error, "Free some space if the disk is full. Then run `systemctl restart marquee`.")
            }
            Ok(bytes) => Finding::ok(format!("Postgres answers, and has {} of data.", rules::size(bytes))),
        }
    }

    /// Also returns whether the backups are on the disk of the data.
    async fn disks(&self) -> (Finding, bool) {
        let (data, backups) =
            (self.installation.folder.root().to_owned(), backup::directory(&self.installation));
        let is_chosen = self.installation.settings.backup.dir.is_some();
        let measure = move || {
            let of =
                |folder: &std::path::Path| disk::free_bytes(folder).map(|free| rules::disk(folder, free));
            let device = data.metadata()?.dev();
            let is_apart = backups.metadata().is_ok_and(|folder| folder.dev() != device);
            let mut finding = if is_apart { of(&data)?.and(of(&backups)?) } else { of(&data)? };
            if is_chosen && rustix::fs::access(backups.as_path(), Access::WRITE_OK).is_err() {
                finding = rules::unusable_backup_dir(&backups).and(finding);
            }
            anyhow::Ok((finding, !is_apart))
        };
        in_time(async { tokio::task::spawn_blocking(measure).await? }).await.unwrap_or_else(|error| {
            let remedy = "Check that the disks of `data_dir` and `backup.dir` are mounted.";
            (Finding::new(Failed, format!("A disk cannot be read: {error}."), remedy), false)
        })
    }

    async fn clock(&self) -> Finding {
        let synchronized = async {
            let mut command = tokio::process::Command::new("timedatectl");
            let output = command
                .args(["show", "--property=NTPSynchronized", "--value"])
                .kill_on_drop(true)
                .output()
                .await?;
            Ok(output.status.success().then(|| output.stdout.starts_with(b"yes")))
        };
        let (synchronized, stripe, postgres) = tokio::join!(
            in_time(synchronized),
            in_time(self.ahead_of_stripe()),
            in_time(self.ahead_of_postgres())
        );
        let others = [("Stripe", stripe), ("Postgres", postgres)];
        let ahead: Vec<_> = others.into_iter().filter_map(|(name, by)| Some((name, by.ok()?))).collect();
        rules::clock(synchronized.ok().flatten(), &ahead)
    }

    async fn ahead_of_stripe(&self) -> anyhow::Result<SignedDuration> {
        let stripe = &self.configs.regional.payments.stripe;
        anyhow::ensure!(stripe.is_enabled());
        let response =
            common::https::client_with_proxy_variables().build()?.head(&stripe.api_url).send().await?;
        let date = response.headers().get("date").context("no date")?.to_str()?;
        Ok(clock::system_now().duration_since(jiff::fmt::rfc2822::parse(date)?.timestamp()))
    }

    async fn ahead_of_postgres(&self) -> anyhow::Result<SignedDuration> {
        anyhow::ensure!(!self.installation.settings.has_private_postgres());
        let db = migrations::pool(&self.installation.databases()?.global, 1)?.get().await?;
        let theirs: Timestamp = db.query_one("SELECT pg_catalog.now()", &[]).await?.get(0);
        Ok(clock::system_now().duration_since(theirs))
    }

    fn certificates(&self) -> Finding {
        let states = certificates::states(&self.installation);
        let findings = states.iter().map(|state| rules::certificate(state, clock::system_now()));
        findings.reduce(Finding::and).unwrap_or_else(|| Finding {
            status: Off,
            ..Finding::ok("Marquee serves plain HTTP. A proxy's certificate is not checked.")
        })
    }

    async fn mail(&self) -> Finding {
        let config = &self.configs.global.mail;
        let remedy = "Set `mail.smtp_url` and `mail.from` in the settings file as your mail provider states them, and restart Marquee.";
        if config.smtp_url.reveal().is_empty() {
            return Finding::new(
                Warning,
                "No mail server is set, so customers get no mails, and admins no warnings.",
                remedy,
            );
        }
        match in_time(global::health::try_mail(config)).await {
            Ok(()) => Finding::ok(format!("The mail server accepts mail from {}.", config.from)),
            Err(error) => Finding::new(
                Failed,
                format!("The mail server cannot be used: {error:#}."),
                format!("{remedy} Mails wait until it works."),
            ),
        }
    }

    async fn outbox(&self) -> anyhow::Result<Option<Finding>> {
        let db = migrations::pool(&self.installation.databases()?.global, 1)?.get().await?;
        let row = db.query_one(OUTBOX, &[]).await?;
        Ok(rules::outbox(row.get(0), row.get(1)))
    }

    async fn payments(&self) -> Finding {
        let off = Finding {
            status: Off,
            ..Finding::ok("There is no online payment. Customers pay at the counter.")
        };
        let Some(provider) = self.provider.as_deref() else { return off };
        let mut checks = Vec::new();
        for name in self.configs.regional.payments.stripe.accounts.keys() {
            checks.push(async move {
                rules::payment_key(name, &KeyCheck::run(provider, Some(name)).await, provider.is_live(name))
            });
        }
        join_all(checks).await.into_iter().fold(off, Finding::and)
    }

    fn backup(&self, shares_disk: bool) -> Finding {
        let Installation { folder, settings, .. } = &self.installation;
        let mut finding = rules::backup(
            &History::read(folder),
            settings.backup.nightly,
            installed_at(folder),
            clock::now(),
        );
        if shares_disk && finding.remedy.is_none() {
            let dir = backup::directory(&self.installation);
            finding.remedy = Some(format!(
                "Copy `{}` to another machine every day: it is on the same disk as the data.",
                dir.display()
            ));
        }
        finding
    }
}
