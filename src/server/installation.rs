//! Finds and reads an installation's file.

use std::io::{ErrorKind, Read};
use std::os::unix::fs::MetadataExt;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};

use anyhow::Context;

use super::configs::{Configs, Tables, Wiring};
use super::ports::Ports;
use super::{Folder, Settings, postgres};

pub const LOCAL_FILE: &str = "marquee.toml";
pub const SYSTEM_FILE: &str = "/etc/marquee/marquee.toml";
const MAX_FILE_BYTES: u64 = 1024 * 1024;

#[derive(Clone)]
pub struct Installation {
    pub file: PathBuf,
    pub settings: Settings,
    pub folder: Folder,
}

/// URLs that both `migrations::pool` and Postgres's own tools accept.
#[derive(Clone)]
pub struct Databases {
    pub global: String,
    pub regional: String,
}

impl Installation {
    /// The data folder need not exist.
    pub fn open(config: Option<&Path>) -> anyhow::Result<Self> {
        let usual = if Path::new(LOCAL_FILE).exists() { LOCAL_FILE } else { SYSTEM_FILE };
        let file = std::path::absolute(config.unwrap_or(Path::new(usual)))?;
        read(&file).and_then(|text| Self::parse(&file, &text)).with_context(|| file.display().to_string())
    }

    /// `file` is where the text is or will be.
    pub fn parse(file: &Path, text: &str) -> anyhow::Result<Self> {
        let mut settings = Settings::parse(text)?;
        let beside = |path: &Path| match file.parent() {
            Some(parent) if !path.as_os_str().is_empty() => parent.join(path),
            _ => path.to_owned(),
        };
        settings.data_dir = beside(&settings.data_dir);
        settings.acme.ca_file = beside(&settings.acme.ca_file);
        for path in [&mut settings.tls.cert_file, &mut settings.tls.key_file] {
            *path = beside(Path::new(path)).display().to_string();
        }
        Ok(Self { file: file.to_owned(), folder: Folder::new(&settings.data_dir), settings })
    }

    /// As root, runs the present command again as the folder's owner, and does not return. Postgres refuses root, and files
    /// of root would lock the service out.
    pub fn become_owner(&self) -> anyhow::Result<()> {
        if !rustix::process::geteuid().is_root() {
            return Ok(());
        }
        let root = self.folder.root().display();
        let owner =
            self.folder.root().metadata().with_context(|| format!("cannot open {root}; check `data_dir`"))?;
        anyhow::ensure!(
            owner.uid() != 0,
            "{root} belongs to root; hand it to another user: chown -R marquee: {root}"
        );
        let mut command = std::process::Command::new(own_program()?);
        let error = command
            .arg0("marquee")
            .args(std::env::args_os().skip(1))
            .uid(owner.uid())
            .gid(owner.gid())
            .exec();
        Err(error).context(format!("cannot continue as the owner of {root}"))
    }

    pub fn databases(&self) -> anyhow::Result<Databases> {
        let global = match self.settings.has_private_postgres() {
            true => postgres::private_url(&self.folder),
            false => self.settings.postgres_url.reveal_current(),
        };
        let mut regional = self.settings.regional_postgres_url.reveal_current();
        if regional.is_empty() {
            let (server, name, query) = postgres::split_url(&global)?;
            regional = format!("{server}{name}_regional{query}");
        }
        Ok(Databases { global, regional })
    }

    /// The settings of the services, with the ports of the latest start.
    pub fn configs(&self) -> anyhow::Result<Configs> {
        let wiring = Wiring::solo(self, Ports::last(&self.folder));
        Tables::solo(self, &wiring)?.check().with_context(|| self.file.display().to_string())
    }
}

/// On Linux this works also after an upgrade has replaced the file, and for a user who cannot enter its folder.
pub(super) fn own_program() -> std::io::Result<PathBuf> {
    if cfg!(target_os = "linux") { Ok("/proc/self/exe".into()) } else { std::env::current_exe() }
}

fn read(file: &Path) -> anyhow::Result<String> {
    let mut bytes = Vec::new();
    match std::fs::File::open(file).and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes)) {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            anyhow::bail!("no such file; create it with `marquee init`, or name yours with --config")
        }
        Err(error) if error.kind() == ErrorKind::PermissionDenied => {
            anyhow::bail!("permission denied; use sudo, and let the owner of the data folder read this file")
        }
        read => anyhow::ensure!(read? as u64 <= MAX_FILE_BYTES, "larger than 1 MiB; is it the right file?"),
    }
    String::from_utf8(bytes)
        .ok()
        .filter(|text| !text.contains('\0'))
        .context("not in UTF-8; save it in that encoding")
}
