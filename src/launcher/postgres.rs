//! A private Postgres server of the platform: creates its data folder, starts it, and migrates its database. It
//! listens on TCP only and requires a password.

use std::ffi::OsString;
use std::fs::OpenOptions;
use std::io::Write;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::Context;
use percent_encoding::{NON_ALPHANUMERIC, percent_encode};

use super::certificates;
use super::files;
use super::site::Site;
use super::spawn::{Launch, Spawner};
use super::tools;
use super::users::User;

pub const ROLE: &str = "marquee";
const DATABASE: &str = "marquee";

/// The settings of one server.
pub struct Server<'a> {
    pub name: String,
    /// The server's folder; the database is in `data/` below it.
    pub folder: PathBuf,
    pub log: PathBuf,
    pub user: Option<&'a User>,
    pub password: &'a str,
    pub host: Ipv4Addr,
    pub port: u16,
    pub site: Option<Site>,
    /// If set, the server requires TLS, with the certificate in its folder.
    pub ca_file: Option<PathBuf>,
}

/// With `ca_file`, the URL requires TLS.
pub fn url(password: &str, address: &str, ca_file: Option<&Path>) -> String {
    url_of(DATABASE, password, address, ca_file)
}

fn url_of(database: &str, password: &str, address: &str, ca_file: Option<&Path>) -> String {
    let url = format!("postgres://{ROLE}:{password}@{address}/{database}");
    let Some(file) = ca_file else { return url };
    let file = percent_encode(file.as_os_str().as_encoded_bytes(), NON_ALPHANUMERIC);
    format!("{url}?sslmode=verify-full&sslrootcert={file}")
}

/// Checks whether the server responds to queries.
pub async fn check_ready(url: &str) -> Result<(), String> {
    let pool = migrations::pool(url, 1).map_err(|e| e.to_string())?;
    let client = pool.get().await.map_err(|e| e.to_string())?;
    client.simple_query("SELECT 1").await.map_err(|e| e.to_string())?;
    Ok(())
}

impl Server<'_> {
    /// The URL of the database `postgres`, which exists on every server.
    pub fn admin_url(&self) -> String {
        url_of("postgres", self.password, &self.address(), self.ca_file.as_deref())
    }

    fn data(&self) -> PathBuf {
        self.folder.join("data")
    }

    fn launch(&self, program: &Path, arguments: Vec<OsString>) -> Launch {
        Launch {
            program: program.to_path_buf(),
            arguments,
            user: self.user.cloned(),
            folder: self.folder.clone(),
            log: self.log.clone(),
            sigquit_on_launcher_death: true,
            site: self.site.clone(),
            environment: Vec::new(),
        }
    }

    /// Runs initdb, unless an earlier run has done so. It works in a temporary folder that is renamed at the end, so
    /// that an interrupted run leaves no incomplete database.
    pub async fn initialise(&self, spawner: &Spawner) -> anyhow::Result<()> {
        if tools::data_major(&self.data()).is_some() {
            return Ok(());
        }
        let initdb = tools::postgres(None)?.join("initdb");
        let unfinished = self.folder.join("data.new");
        let password_file = self.folder.join("password");
        files::write_private(&password_file, self.password.as_bytes(), self.user)?;
        let mut done = false;
        for locale in tools::LOCALES {
            if unfinished.exists() {
                std::fs::remove_dir_all(&unfinished)?;
            }
            let mut arguments: Vec<OsString> = vec!["-D".into(), unfinished.clone().into()];
            arguments.extend(["--username", ROLE, "--auth=scram-sha-256", "--encoding=UTF8"].map(Into::into));
            arguments.extend([format!("--locale={locale}").into(), "--data-checksums".into()]);
            let mut pwfile = OsString::from("--pwfile=");
            pwfile.push(&password_file);
            arguments.push(pwfile);
            if spawner.start(self.launch(&initdb, arguments)).await?.exited().await.success() {
                done = true;
                break;
            }
        }
        let _ = std::fs::remove_file(&password_file);
        anyhow::ensure!(done, "initdb failed for {}:\n{}", self.name, files::tail(&self.log, 15));
        if !self.host.is_loopback() {
            self.allow_remote_connections(&unfinished)?;
        }
        std::fs::rename(&unfinished, self.data()).context("cannot rename the new database folder")?;
        Ok(())
    }

    fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }

    /// Also accepts connections from other addresses, including those of standbys, with a password.
    fn allow_remote_connections(&self, data: &Path) -> anyhow::Result<()> {
        let mut file = OpenOptions::new().append(true).open(data.join("pg_hba.conf"))?;
        Ok(writeln!(file, "host all,replication all all scram-sha-256")?)
    }

    /// The command that starts the server. Durability is as in production; memory is limited, since several servers
    /// run on one machine.
    pub fn command(&self) -> anyhow::Result<Launch> {
        let postgres = tools::postgres(tools::data_major(&self.data()))?.join("postgres");
        let mut arguments: Vec<OsString> = vec!["-D".into(), self.data().into()];
        for setting in [
            format!("port={}", self.port),
            format!("cluster_name=marquee-{}", self.name),
            format!("listen_addresses={}", self.host),
            "unix_socket_directories=".into(),
            "wal_level=replica".into(),
            "shared_buffers=32MB".into(),
            "max_connections=100".into(),
            "max_wal_size=256MB".into(),
            "jit=off".into(),
            "timezone=UTC".into(),
            "log_timezone=UTC".into(),
            "logging_collector=off".into(),
            "log_destination=stderr".into(),
            // The details of errors contain column values, such as an e-mail address that violates a unique constraint.
            "log_error_verbosity=terse".into(),
        ] {
            arguments.extend(["-c".into(), setting.into()]);
        }
        if self.ca_file.is_some() {
            // Outside of the data folder, so that the same data can also be used without TLS.
            let (access, own) = (self.folder.join("hba.conf"), certificates::setting(&self.folder));
            files::write_private(&access, b"hostssl all,replication all all scram-sha-256\n", self.user)?;
            for setting in [
                "ssl=on".to_owned(),
                format!("ssl_cert_file={}", own.cert_file.display()),
                format!("ssl_key_file={}", own.key_file.display()),
                format!("hba_file={}", access.display()),
            ] {
                arguments.extend(["-c".into(), setting.into()]);
            }
        }
        Ok(self.launch(&postgres, arguments))
    }

    /// Creates the database and migrates its schema.
    pub async fn prepare(&self, schema: migrations::Schema) -> anyhow::Result<()> {
        let pool = migrations::pool(&self.admin_url(), 1)?;
        let client = pool.get().await?;
        let existing = client.query_opt("SELECT 1 FROM pg_database WHERE datname = $1", &[&DATABASE]).await?;
        if existing.is_none() {
            client.batch_execute(&format!("CREATE DATABASE {DATABASE}")).await?;
        }
        let started = Instant::now();
        let migrated = schema
            .migrate(&url(self.password, &self.address(), self.ca_file.as_deref()))
            .await
            .with_context(|| format!("cannot migrate the schema of {}", self.name))?;
        if let migrations::Migrated::Applied(applied @ 1..) = migrated
            && started.elapsed() > Duration::from_secs(5)
        {
            tracing::info!(server = %self.name, applied, "migrations took more than 5 s");
        }
        Ok(())
    }
}
