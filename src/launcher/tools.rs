//! Finds the Postgres and Redis programs on this machine.

use std::path::{Path, PathBuf};

use anyhow::Context;

/// Supported major versions, newest first.
const POSTGRES_MAJORS: [u32; 5] = [18, 17, 16, 15, 14];

/// For `initdb`. C.UTF-8 folds case beyond ASCII and sorts by code point; not every system has it.
pub const LOCALES: [&str; 3] = ["C.UTF-8", "en_US.UTF-8", "C"];

/// The folder with `initdb` and `postgres`. Existing data need the major version that created them.
pub fn postgres(required_major: Option<u32>) -> anyhow::Result<PathBuf> {
    let majors: Vec<u32> =
        POSTGRES_MAJORS.into_iter().filter(|m| required_major.is_none_or(|w| w == *m)).collect();
    let mut places: Vec<PathBuf> =
        std::env::var_os("MARQUEE_POSTGRES_BIN").map(PathBuf::from).into_iter().collect();
    for major in &majors {
        for pattern in [
            "/usr/lib/postgresql/{}/bin",
            "/usr/pgsql-{}/bin",
            "/opt/homebrew/opt/postgresql@{}/bin",
            "/usr/local/opt/postgresql@{}/bin",
        ] {
            places.push(pattern.replace("{}", &major.to_string()).into());
        }
    }
    if required_major.is_none() {
        places.extend(path_folders());
    }
    places.into_iter().find(|p| p.join("initdb").is_file() && p.join("postgres").is_file()).with_context(|| {
        match required_major {
            Some(major) => format!(
                "the data folder needs PostgreSQL {major}, which created it; install that version, or use --reset"
            ),
            None => "no PostgreSQL server was found; run `make setup`, or install one (Debian and Ubuntu: \
                     apt-get install postgresql; macOS: brew install postgresql@17), or set MARQUEE_POSTGRES_BIN to \
                     its folder"
                .to_owned(),
        }
    })
}

/// The Redis server, or Valkey, which is compatible.
pub fn redis() -> anyhow::Result<PathBuf> {
    let mut folders = path_folders();
    folders.extend(["/usr/bin", "/usr/local/bin", "/opt/homebrew/bin"].map(PathBuf::from));
    ["redis-server", "valkey-server"]
        .into_iter()
        .flat_map(|name| folders.iter().map(move |folder| folder.join(name)))
        .find(|p| p.is_file())
        .context(
            "no Redis server was found; run `make setup`, or install one (Debian and Ubuntu: apt-get install \
             redis-server; macOS: brew install redis)",
        )
}

fn path_folders() -> Vec<PathBuf> {
    std::env::var_os("PATH").map(|path| std::env::split_paths(&path).collect()).unwrap_or_default()
}

/// The major version that created a Postgres data folder; `None` if there is no database in it.
pub fn data_major(data: &Path) -> Option<u32> {
    std::fs::read_to_string(data.join("PG_VERSION")).ok()?.trim().parse().ok()
}
