//! Derives the format of snapshots from the sources of the state and the fold, so that nobody has to remember to change it.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

fn main() -> std::io::Result<()> {
    let mut files = Vec::new();
    for folder in ["src", "../../common/types/src"] {
        find_sources(Path::new(folder), &mut files)?;
    }
    files.sort();
    let mut hasher = DefaultHasher::new();
    // Each release has its own format, because its libraries may differ.
    env!("CARGO_PKG_VERSION").hash(&mut hasher);
    for file in files {
        // Not the folders, so that an edited test rebuilds nothing else. A new module changes the file that declares it.
        println!("cargo::rerun-if-changed={}", file.display());
        std::fs::read(file)?.hash(&mut hasher);
    }
    println!("cargo::rustc-env=SNAPSHOT_FORMAT={:016x}", hasher.finish());
    Ok(())
}

fn find_sources(folder: &Path, files: &mut Vec<PathBuf>) -> std::io::Result<()> {
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        if path.file_stem().is_some_and(|name| name == "tests" || name == "testing") {
            continue;
        }
        if path.is_dir() {
            find_sources(&path, files)?;
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    Ok(())
}
