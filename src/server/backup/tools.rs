//! Runs `pg_dump` and `pg_restore` on pipes.

use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::thread::JoinHandle;

use anyhow::{Context, ensure};
use percent_encoding::percent_decode_str;

use crate::launcher::tools;

const SYSTEM_AUTHORITIES: [&str; 2] =
    ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"];
/// Sales get the processor first.
const NICENESS: i32 = 10;

pub async fn server_major(url: &str) -> anyhow::Result<u32> {
    let client =
        migrations::pool(url, 1)?.get().await.context("cannot connect to Postgres; run `marquee doctor`")?;
    let row = client.query_one("SELECT current_setting('server_version_num')::int / 10000", &[]).await?;
    Ok(row.get::<_, i32>(0).unsigned_abs())
}

/// It is killed when it is dropped, so an unfinished `pg_restore` commits nothing.
pub struct Tool {
    name: &'static str,
    child: Child,
    complaints: Option<JoinHandle<String>>,
}

impl Tool {
    pub fn dump(url: &str, major: u32) -> anyhow::Result<(Self, ChildStdout)> {
        let mut tool =
            Self::start("pg_dump", url, major, &["--format=custom", "--lock-wait-timeout=300000"])?;
        let _ = rustix::process::setpriority_process(
            Some(rustix::process::Pid::from_child(&tool.child)),
            NICENESS,
        );
        let output = tool.child.stdout.take().context("pg_dump has no output")?;
        Ok((tool, output))
    }

    pub fn restore(url: &str, major: u32) -> anyhow::Result<Self> {
        let options = ["--no-owner", "--no-privileges", "--no-tablespaces", "--single-transaction"];
        Self::start("pg_restore", url, major, &options)
    }

    fn start(name: &'static str, url: &str, major: u32, options: &[&str]) -> anyhow::Result<Self> {
        let (url, password) = without_password(url);
        let mut command = Command::new(program(name, major));
        command.args(options).args(["--no-password", "--dbname", &url]);
        command.envs(password.map(|password| ("PGPASSWORD", password)));
        // The services verify the server with the system's authorities, where libpq would look in a home folder.
        if url.contains("sslmode=verify") || url.contains("sslmode=require") {
            let found = SYSTEM_AUTHORITIES.into_iter().find(|file| Path::new(file).exists());
            command.envs(found.map(|file| ("PGSSLROOTCERT", file)));
        }
        let spawned = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut child =
            spawned.with_context(|| format!("cannot run {name}; install postgresql-client-{major}"))?;
        let complaints = child.stderr.take().map(|mut stream| {
            std::thread::spawn(move || {
                let mut bytes = Vec::new();
                let _ = stream.read_to_end(&mut bytes);
                String::from_utf8_lossy(&bytes).lines().take(4).collect::<Vec<_>>().join(" ")
            })
        });
        Ok(Self { name, child, complaints })
    }

    pub fn feed(&mut self, bytes: &[u8]) -> anyhow::Result<()> {
        let written = self.child.stdin.as_mut().context("the input is closed")?.write_all(bytes);
        // The tool's own message says more than a broken pipe.
        written.or_else(|error| self.finish().and(Err(error.into())))
    }

    pub fn finish(&mut self) -> anyhow::Result<()> {
        let status = self.child.wait()?;
        let said = self.complaints.take().and_then(|reader| reader.join().ok()).unwrap_or_default();
        ensure!(
            !said.contains("No space left"),
            "the database's disk is full; free some space, or enlarge it"
        );
        ensure!(
            !said.contains("version mismatch"),
            "{said}; install the Postgres client of the server's version"
        );
        ensure!(status.success(), "{} failed ({status}): {said}", self.name);
        Ok(())
    }
}

impl Drop for Tool {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Prefers the server's version. A machine whose Postgres runs elsewhere has only the client's package.
fn program(name: &str, major: u32) -> PathBuf {
    let of_clients = [format!("/usr/lib/postgresql/{major}/bin"), format!("/usr/pgsql-{major}/bin")];
    let folders = tools::postgres(Some(major)).into_iter().chain(of_clients.map(PathBuf::from));
    folders.map(|folder| folder.join(name)).find(|file| file.is_file()).unwrap_or_else(|| name.into())
}

/// Every user of the machine can read a process's arguments. `Url` cannot parse libpq's lists of hosts.
fn without_password(url: &str) -> (String, Option<String>) {
    let (mut url, mut password) = (url.to_owned(), None);
    if let Some((scheme, rest)) = url.split_once("://")
        && let Some((account, place)) = rest.split_once('@')
        && let Some((user, secret)) = account.split_once(':')
    {
        (password, url) = (Some(secret.to_owned()), format!("{scheme}://{user}@{place}"));
    }
    if let Some((base, query)) = url.split_once('?')
        && let Some(secret) = query.split('&').find_map(|pair| pair.strip_prefix("password="))
    {
        let others: Vec<&str> = query.split('&').filter(|pair| !pair.starts_with("password=")).collect();
        (password, url) = (Some(secret.to_owned()), format!("{base}?{}", others.join("&")));
    }
    (url, password.map(|encoded| percent_decode_str(&encoded).decode_utf8_lossy().into_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_is_no_argument() {
        for (url, argument, password) in [
            (
                "postgres://u:p%40?ss@a:1,b:2/db?sslmode=require",
                "postgres://u@a:1,b:2/db?sslmode=require",
                Some("p@?ss"),
            ),
            ("postgres://a/db?password=x%26y&user=u", "postgres://a/db?user=u", Some("x&y")),
            ("postgres://u@a:5432/db", "postgres://u@a:5432/db", None),
        ] {
            assert_eq!(without_password(url), (argument.to_owned(), password.map(String::from)));
        }
    }
}
