//! Determines, before any process is started, which regions the platform has and which executable its processes run.

use std::path::{Path, PathBuf};

use anyhow::Context;
use common::RegionName;

use super::files;
use super::folder::Folder;
use super::options::DEFAULT_REGIONS;
use super::users::{Users, is_reachable_by_all_users};

const FILE: &str = "platform.json";

/// Whether no platform has used the folder yet.
pub fn is_new(folder: &Folder) -> bool {
    !folder.root().join(FILE).exists()
}

/// The platform's regions: `wanted`, or those of the folder, or the defaults. Fails if `wanted` differs from the
/// regions that the folder was created with.
pub fn regions(folder: &Folder, wanted: &[RegionName]) -> anyhow::Result<Vec<RegionName>> {
    let file = folder.root().join(FILE);
    let existing: Option<Vec<RegionName>> = match std::fs::read(&file) {
        Ok(text) => {
            Some(serde_json::from_slice(&text).with_context(|| format!("{} is damaged", file.display()))?)
        }
        Err(_) => None,
    };
    let regions = match (existing, wanted) {
        (Some(existing), []) => existing,
        (Some(existing), wanted) => {
            let list = |names: &[RegionName]| names.iter().map(|n| n.as_str()).collect::<Vec<_>>().join(",");
            anyhow::ensure!(
                existing == wanted,
                "{} contains a platform with the regions {}, not {}; use those regions, another --data, or --reset",
                folder.root().display(),
                list(&existing),
                list(wanted)
            );
            existing
        }
        (None, []) => DEFAULT_REGIONS.iter().map(|r| r.parse()).collect::<Result<_, _>>()?,
        (None, wanted) => wanted.to_vec(),
    };
    save_regions(folder, &regions)?;
    Ok(regions)
}

/// Checks the names, and stores them for later runs.
pub fn save_regions(folder: &Folder, regions: &[RegionName]) -> anyhow::Result<()> {
    anyhow::ensure!(regions.len() <= 9, "a platform on one machine can have at most nine regions");
    let distinct: std::collections::BTreeSet<_> = regions.iter().collect();
    anyhow::ensure!(distinct.len() == regions.len(), "a region is listed twice");
    anyhow::ensure!(
        !regions.iter().any(|r| r.as_str() == "global"),
        "`global` is not allowed as the name of a region"
    );
    common::region::check_distinct_tags(regions).map_err(anyhow::Error::msg)?;
    files::write_private(&folder.root().join(FILE), &serde_json::to_vec(regions)?, None)
}

/// The path of the program, or of a copy if the users that the services run as have no access to the original.
pub fn program(program: &Path, folder: &Folder, users: &Users) -> anyhow::Result<PathBuf> {
    use std::os::unix::fs::PermissionsExt;
    let program = program
        .canonicalize()
        .with_context(|| format!("the program {} does not exist", program.display()))?;
    let mode = std::fs::metadata(&program)?.permissions().mode();
    if !users.switch() || (is_reachable_by_all_users(&program) && mode & 0o005 == 0o005) {
        return Ok(program);
    }
    let copies = folder.servers().join("bin");
    files::make_folder(&copies, 0o711, None)?;
    let copy = copies.join("marquee");
    // The old copy is removed, not overwritten, because a process may still be running it.
    let _ = std::fs::remove_file(&copy);
    std::fs::copy(&program, &copy)
        .context("cannot copy the program to a folder that the services can read")?;
    std::fs::set_permissions(&copy, std::fs::Permissions::from_mode(0o755))?;
    Ok(copy)
}
