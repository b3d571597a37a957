//! An installation's Postgres: a private one that this process runs, or one's own.
//!
//! Invariant: the private server has no TCP port, only its owner can reach its socket, and it ends with this process.

use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use anyhow::Context;
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, percent_encode};
use rustix::process::{Pid, Signal};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, ChildStderr, Command};

use super::folder::digest_name;
use super::installation::own_program;
use super::{Folder, Installation};
use crate::launcher::{files, tools};

/// The path of a socket has about 100 bytes at most, with its own name.
const MAX_SOCKET_FOLDER_BYTES: usize = 85;
const POLL: Duration = Duration::from_millis(50);
/// The server of a process that was just killed may need a moment to end.
const START_ATTEMPTS: u32 = 5;
const STOP_TIMEOUT: Duration = Duration::from_secs(30);

/// Appended to `postgresql.conf`, where an operator can change them. The kernel caches what the buffers do not.
const TUNING: &str = "
shared_buffers = 16MB
max_connections = 60
max_wal_size = 256MB
max_logical_replication_workers = 0
autovacuum_naptime = 5min
jit = off
timezone = UTC
log_timezone = UTC
# The services log their own errors, and those of Postgres may contain personal data.
log_min_messages = fatal
log_min_error_statement = panic
log_error_verbosity = terse
log_line_prefix = '%m postgres: '
";

/// Empty for one's own server.
pub struct Postgres(Option<Child>);

impl Postgres {
    /// Creates the server and both databases where they are missing. The caller holds the folder's lock.
    pub async fn start(installation: &Installation) -> anyhow::Result<Self> {
        let mut postgres = Self(None);
        if installation.settings.has_private_postgres() {
            initialise(&installation.folder).await?;
            postgres.0 = Some(launch(&installation.folder).await?);
        }
        let databases = installation.databases()?;
        create_database(&databases.global).await?;
        create_database(&databases.regional).await?;
        Ok(postgres)
    }

    /// Returns if the private server ends by itself.
    pub async fn failure(&mut self) -> anyhow::Error {
        let Some(child) = &mut self.0 else { return std::future::pending().await };
        let status = child.wait().await.unwrap_or_default();
        anyhow::anyhow!(
            "Postgres has ended ({status}); start Marquee again, which recovers all that was sold"
        )
    }

    pub async fn stop(self) {
        let Some(mut child) = self.0 else { return };
        if let Some(pid) = child.id().and_then(|pid| Pid::from_raw(i32::try_from(pid).ok()?)) {
            let _ = rustix::process::kill_process(pid, Signal::INT);
            let _ = tokio::time::timeout(STOP_TIMEOUT, child.wait()).await;
        }
    }
}

fn socket_folder(folder: &Folder) -> PathBuf {
    let run = folder.root().canonicalize().map_or_else(|_| folder.run(), |root| Folder::new(root).run());
    let bytes = run.as_os_str().as_encoded_bytes();
    if bytes.len() <= MAX_SOCKET_FOLDER_BYTES && !bytes.contains(&b',') {
        return run;
    }
    format!("/tmp/marquee-{}", digest_name(bytes)).into()
}

pub(super) fn private_url(folder: &Folder) -> String {
    let socket = socket_folder(folder);
    format!(
        "postgres://marquee@{}:5432/marquee",
        percent_encode(socket.as_os_str().as_encoded_bytes(), NON_ALPHANUMERIC)
    )
}

/// What precedes the database's name, the name, and what follows it.
pub(super) fn split_url(url: &str) -> anyhow::Result<(&str, &str, &str)> {
    let split = || {
        let host = url.find('@').unwrap_or(url.find("://")? + "://".len());
        let (base, query) = url.split_at(url[host..].find('?').map_or(url.len(), |at| host + at));
        let (server, name) = base.split_at(host + base[host..].find('/')? + 1);
        (url.starts_with("postgres") && !name.is_empty()).then_some((server, name, query))
    };
    split().context("`postgres_url` must have the form postgres://user:password@host:5432/database")
}

/// The folder of the programs that suit the data.
pub fn programs(folder: &Folder) -> anyhow::Result<PathBuf> {
    let major = tools::data_major(&folder.postgres());
    tools::postgres(major).map_err(|_| match major {
        Some(major) => anyhow::anyhow!("the data need PostgreSQL {major}; install it: apt install postgresql-{major}"),
        None => anyhow::anyhow!(
            "PostgreSQL is not installed; install it (apt install postgresql), or name your own server in `postgres_url`"
        ),
    })
}

fn guarded(folder: &Folder, program: &str) -> anyhow::Result<Command> {
    let mut command = Command::new(own_program()?);
    command.args(["guard", "--gently", "--parent", &std::process::id().to_string(), "--"]);
    command.arg(programs(folder)?.join(program)).env_clear().current_dir(folder.root());
    // In its own group it gets no Ctrl-C, and so outlasts the services.
    command.stdin(Stdio::null()).stdout(Stdio::null()).process_group(0);
    Ok(command)
}

/// Works in another folder, so that an interruption leaves no incomplete database.
async fn initialise(folder: &Folder) -> anyhow::Result<()> {
    if tools::data_major(&folder.postgres()).is_some() {
        return Ok(());
    }
    let (unfinished, mut failure) = (folder.postgres().with_extension("new"), Vec::new());
    for locale in tools::LOCALES {
        let _ = std::fs::remove_dir_all(&unfinished);
        let mut initdb = guarded(folder, "initdb")?;
        initdb.args(["--username=marquee", "--auth-local=trust", "--auth-host=reject", "--encoding=UTF8"]);
        let output = initdb.args(["--data-checksums", "--locale", locale]).arg(&unfinished).output().await?;
        if output.status.success() {
            let file = unfinished.join("postgresql.conf");
            files::write_private(&file, (std::fs::read_to_string(&file)? + TUNING).as_bytes(), None)?;
            std::fs::rename(&unfinished, folder.postgres())
                .context("cannot rename the new database folder")?;
            return Ok(std::fs::File::open(folder.root())?.sync_all()?);
        }
        failure = output.stderr;
    }
    anyhow::bail!("cannot create the database: {}", String::from_utf8_lossy(&failure).trim())
}

async fn launch(folder: &Folder) -> anyhow::Result<Child> {
    let socket = socket_folder(folder);
    files::make_folder(&socket, 0o700, None)?;
    let found = socket.symlink_metadata()?;
    anyhow::ensure!(
        found.uid() == rustix::process::geteuid().as_raw() && found.mode() & 0o022 == 0,
        "other users can write to {}; delete that folder",
        socket.display()
    );
    for _ in 0..START_ATTEMPTS {
        remove_stale_locks(&folder.postgres(), &socket);
        let mut command = guarded(folder, "postgres")?;
        command.arg("-D").arg(folder.postgres()).arg("-k").arg(&socket).stderr(Stdio::piped());
        let mut child =
            command.args(["--port=5432", "--listen_addresses=", "--unix_socket_permissions=0700"]).spawn()?;
        tokio::spawn(pass_on(child.stderr.take().context("the log of Postgres has no pipe")?));
        // Without a time limit, because recovery takes as long as it takes.
        while child.try_wait()?.is_none() {
            if status(&folder.postgres()) == child.id().map(|pid| (pid, true)) {
                return Ok(child);
            }
            tokio::time::sleep(POLL).await;
        }
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    anyhow::bail!(
        "Postgres does not start, for the reason above; if its files are damaged, use `marquee restore`"
    )
}

/// Copies the server's log, without the ordinary ends of connections, which it calls fatal too.
async fn pass_on(log: ChildStderr) {
    const HARMLESS: [&str; 2] = ["due to administrator command", "connection to client lost"];
    let mut lines = BufReader::new(log).split(b'\n');
    while let Ok(Some(line)) = lines.next_segment().await {
        let line = String::from_utf8_lossy(&line);
        if !HARMLESS.iter().any(|end| line.ends_with(end)) {
            eprintln!("{line}");
        }
    }
}

/// The server's process and whether it is ready, from where `pg_ctl` reads them.
fn status(data: &Path) -> Option<(u32, bool)> {
    let text = std::fs::read_to_string(data.join("postmaster.pid")).ok()?;
    Some((text.lines().next()?.parse().ok()?, text.lines().nth(7).map(str::trim) == Some("ready")))
}

/// After a crash, above all of a container, the former server's process id may be that of a thread of this process.
/// Postgres would take it for a running server.
fn remove_stale_locks(data: &Path, socket: &Path) {
    if status(data).is_some_and(|(pid, _)| Path::new(&format!("/proc/self/task/{pid}")).exists()) {
        let _ = std::fs::remove_file(data.join("postmaster.pid"));
        let _ = std::fs::remove_file(socket.join(".s.PGSQL.5432.lock"));
    }
}

async fn create_database(url: &str) -> anyhow::Result<()> {
    let (server, name, query) = split_url(url)?;
    let name = percent_decode_str(name).decode_utf8_lossy();
    let created = async {
        let client = migrations::pool(&format!("{server}postgres{query}"), 1)?.get().await?;
        if client.query_opt("SELECT FROM pg_database WHERE datname = $1", &[&name]).await?.is_none() {
            client.batch_execute(&format!("CREATE DATABASE \"{}\"", name.replace('"', "\"\""))).await?;
        }
        anyhow::Ok(())
    };
    // A role without the right to create databases is fine if they exist.
    let _ = created.await;
    migrations::pool(url, 1)?.get().await.map(drop).map_err(|error| {
        anyhow::anyhow!(
            "cannot open the database `{name}`: {}. Check `postgres_url` and that its server runs. Marquee needs two \
             databases, which it creates if its role may",
            migrations::describe(&error)
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_the_database_is_found_between_password_and_parameters() {
        let parts = split_url("postgres://u:p?/w@a:1,b:2/db?sslrootcert=/ca.pem").unwrap();
        assert_eq!(parts, ("postgres://u:p?/w@a:1,b:2/", "db", "?sslrootcert=/ca.pem"));
        assert_eq!(split_url("postgresql:///db").unwrap(), ("postgresql:///", "db", ""));
        for url in ["postgres://host", "postgres://host/", "host=a dbname=b", "mysql://host/db"] {
            assert!(split_url(url).is_err(), "{url}");
        }
    }
}
