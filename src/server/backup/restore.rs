//! Restores a backup: reads it to its end, builds the installation in a folder inside the data folder, and moves that into place.
//!
//! Invariants: nothing is deleted; what a restore replaces is moved aside. The keys leave first and arrive last, and `serve` does
//! not start without them, so it never runs on a mixture.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use common::clock;

use super::archive::{self, Manifest, Member};
use super::{key, owner};
use crate::launcher::files::{make_folder, write_private};
use crate::server::init::Target;
use crate::server::{Folder, Installation, disk};

/// What a restore replaces, in the order in which it leaves.
const PARTS: [&str; 4] = ["keys", "postgres", "registry", "certificates"];

/// A backup that was read to its end.
pub struct Checked {
    pub manifest: Manifest,
    path: PathBuf,
    settings: String,
    files: Vec<(PathBuf, Vec<u8>)>,
}

pub struct Restored {
    pub installation: Installation,
    /// The folder with the data that were there before.
    pub replaced: Option<PathBuf>,
    /// The backup's settings, if a different settings file was there and is kept.
    pub other_settings: Option<PathBuf>,
}

pub(super) fn staging(folder: &Folder) -> Folder {
    Folder::new(folder.root().join(".restore"))
}

impl Checked {
    pub fn read(path: &Path, key_file: &Path) -> anyhow::Result<Self> {
        let key = key::read(key_file)?;
        let file = File::open(path).with_context(|| format!("cannot read {}", path.display()))?;
        ensure!(
            file.metadata()?.is_file(),
            "{} is not a file; name a backup, such as marquee-….tar.age",
            path.display()
        );
        let (mut settings, mut files) = (String::new(), Vec::new());
        let manifest = archive::read(file, &key, |member, content| {
            match member {
                Member::Settings => settings = String::from_utf8(content)?,
                Member::File(path) => files.push((path, content)),
                Member::Dump(_) => {}
            }
            Ok(())
        })?;
        Ok(Self { manifest, path: path.to_owned(), settings, files })
    }

    /// `postgres_url` replaces that of the backup's settings; an empty one selects the private Postgres.
    pub async fn restore(
        &self,
        target: &Target,
        postgres_url: Option<&str>,
        overwrite: bool,
    ) -> anyhow::Result<Restored> {
        let (root, taken_at) = (target.folder.root(), self.manifest.taken_at);
        // The time of the restore separates old receipts from new ones.
        ensure!(
            clock::now() > taken_at,
            "this machine's clock is before the backup of {taken_at:.0}; set it first"
        );
        require_free(&target.folder, overwrite)?;
        ensure!(
            !target.file.exists() || postgres_url.is_none(),
            "{} exists and is kept; change `postgres_url` there, or delete the file",
            target.file.display()
        );
        let settings = adapted(&self.settings, root, postgres_url);
        let mut created =
            vec![target.file.clone(), root.to_owned(), target.folder.keys(), target.folder.run()];
        created.retain(|path| path.symlink_metadata().is_err());
        target.folder.create(target.owner.as_ref())?;
        let lock = target.folder.lock()?;
        if let Some(user) = &target.owner {
            std::os::unix::fs::fchown(&lock, Some(user.uid), Some(user.gid))?;
        }
        let staged = self.stage(target, &settings).await.inspect_err(|_| {
            created.push(staging(&target.folder).root().to_owned());
            for path in &created {
                let _ = fs::remove_file(path).or_else(|_| fs::remove_dir_all(path));
            }
        });
        let installation = staged.context("nothing was restored")?;
        let differs = fs::read(&target.file)? != settings.as_bytes();
        let other_settings = differs.then(|| root.join("settings-of-backup.toml"));
        if let Some(file) = &other_settings {
            write_private(file, settings.as_bytes(), target.owner.as_ref())?;
        }
        let replaced =
            swap(target).context("cannot move the restored data into place; repeat with --overwrite")?;
        Ok(Restored { installation, replaced, other_settings })
    }

    async fn stage(&self, target: &Target, settings: &str) -> anyhow::Result<Installation> {
        if !target.file.exists() {
            target.write_settings(settings)?;
        }
        let installation = Installation::open(Some(&target.file))?;
        let (file, root, region) = (target.file.display(), target.folder.root(), &self.manifest.region);
        ensure!(
            installation.settings.region == *region,
            "the backup needs `region = \"{region}\"` in {file}"
        );
        ensure!(
            installation.folder.root().canonicalize().ok() == Some(root.canonicalize()?),
            "`data_dir` in {file} is not {}; change it, or name a new file with --config",
            root.display()
        );
        let (staged, owner) = (staging(&target.folder), target.owner.as_ref());
        // An interrupted restore leaves it behind.
        let _ = fs::remove_dir_all(staged.root());
        disk::require_room(&target.folder)?;
        staged.create(owner)?;
        for (path, content) in &self.files {
            for folder in path.ancestors().skip(1).collect::<Vec<_>>().into_iter().rev() {
                make_folder(&staged.root().join(folder), 0o700, owner)?;
            }
            write_private(&staged.root().join(path), content, owner)?;
        }
        let mut command = owner::command(&installation, "restore")?;
        match owner::run(command.arg("--load").stdin(File::open(&self.path)?)).await {
            Err(error) if error.to_string().contains("unsupported version") => Err(error
                .context(format!("the backup needs PostgreSQL {} or later", self.manifest.postgres_major))),
            loaded => loaded.map(|()| installation),
        }
    }
}

impl Restored {
    /// Runs `marquee restore --compare`, which prints its result.
    pub async fn compare(&self) -> anyhow::Result<()> {
        owner::run(owner::command(&self.installation, "restore")?.arg("--compare")).await
    }
}

/// Returns the folder with the replaced data.
fn swap(target: &Target) -> anyhow::Result<Option<PathBuf>> {
    let (root, staged) = (target.folder.root(), staging(&target.folder));
    let aside = root.join(clock::now().strftime("replaced-%Y-%m-%dT%H%M%SZ").to_string());
    for part in PARTS {
        if fs::read_dir(root.join(part)).is_ok_and(|mut entries| entries.next().is_some()) {
            make_folder(&aside, 0o700, target.owner.as_ref())?;
            fs::rename(root.join(part), aside.join(part))?;
        }
    }
    for part in PARTS.into_iter().rev().filter(|part| staged.root().join(part).exists()) {
        fs::rename(staged.root().join(part), root.join(part))?;
    }
    fs::remove_dir_all(staged.root())?;
    File::open(root)?.sync_all()?;
    Ok(aside.exists().then_some(aside))
}

fn require_free(folder: &Folder, overwrite: bool) -> anyhow::Result<()> {
    let root = folder.root().display();
    ensure!(!folder.is_served(), "Marquee is running on {root}; stop it first (systemctl stop marquee)");
    ensure!(
        overwrite || !folder.has_data(),
        "{root} has an installation; add --overwrite to move its data aside, or choose other places with --config and --data"
    );
    // The folder changes its owner and mode, which must not hit one with other uses.
    let was_ours = folder.has_data() || folder.keys().exists() || staging(folder).root().exists();
    let mut names = folder.root().read_dir().into_iter().flatten().flatten().map(|entry| entry.file_name());
    ensure!(
        was_ours
            || names.all(|name| name == "lost+found"
                || name == "backups"
                || name.as_encoded_bytes().starts_with(b".")),
        "{root} is not empty; name another folder with --data"
    );
    Ok(())
}

/// The backup's settings for their new place.
fn adapted(text: &str, root: &Path, postgres_url: Option<&str>) -> String {
    let mut lines: Vec<String> = text.trim_start_matches('\u{feff}').lines().map(String::from).collect();
    set(&mut lines, "data_dir", &root.to_string_lossy());
    if let Some(url) = postgres_url {
        set(&mut lines, "postgres_url", url);
        set(&mut lines, "regional_postgres_url", "");
    }
    lines.join("\n") + "\n"
}

/// Changes one line before the first table, so that the owner's comments stay. An empty value removes it.
fn set(lines: &mut Vec<String>, name: &str, value: &str) {
    let has_name = |line: &String| line.parse::<toml::Table>().is_ok_and(|line| line.contains_key(name));
    let found = lines.iter().take_while(|line| !line.trim_start().starts_with('[')).position(has_name);
    let line = (!value.is_empty()).then(|| format!("{name} = {}", toml::Value::from(value)));
    lines.splice(found.map_or(0..0, |at| at..at + 1), line);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_places_change_in_the_settings() {
        let text = "\u{feff}# ours\r\n data_dir='old'\r\nregional_postgres_url = 'r'\r\n[global]\r\npostgres_url = 'g'";
        let private = "# ours\ndata_dir = \"/new\"\n[global]\npostgres_url = 'g'\n";
        assert_eq!(adapted(text, "/new".as_ref(), Some("")), private);
        assert_eq!(adapted(text, "/new".as_ref(), Some("u")), format!("postgres_url = \"u\"\n{private}"));
        assert!(adapted(text, "/new".as_ref(), None).contains("regional_postgres_url = 'r'"));
    }
}
