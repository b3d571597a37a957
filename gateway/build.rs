//! Embeds the built web pages: turns `web/dist/` into a table of paths, types, ETags and compressed bytes, which
//! `src/pages/files.rs` includes. A developer's build takes the pages as they are; a release builds them first.

use std::fmt::Write;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, exit};
use std::time::SystemTime;
use std::{env, fs, io};

use data_encoding::HEXLOWER;
use flate2::Compression;
use flate2::write::GzEncoder;
use sha2::{Digest, Sha256};

const DIST: &str = "web/dist";

fn main() -> Result<(), Box<dyn std::error::Error>> {
    // Cargo puts that file into the checkouts of `cargo install --git`.
    if env::var("PROFILE")? == "release" || Path::new("../.cargo-ok").exists() {
        require_pages();
    }
    // Cargo runs this program again if a path that it watches is missing, or newer than the start of this run.
    if !Path::new(DIST).exists() {
        fs::create_dir_all(DIST)?;
        fs::File::open(DIST)?.set_modified(SystemTime::UNIX_EPOCH)?;
    }
    println!("cargo:rerun-if-changed={DIST}");
    println!("cargo:rerun-if-changed=build.rs");

    let out = PathBuf::from(env::var("OUT_DIR")?).join("pages");
    if out.exists() {
        fs::remove_dir_all(&out)?;
    }
    fs::create_dir_all(&out)?;
    let mut files = Vec::new();
    list(Path::new(DIST), &mut files)?;
    // In the order of their text, which the program searches.
    files.sort_by(|a, b| a.as_os_str().cmp(b.as_os_str()));

    let mut table = String::from("&[\n");
    for (number, file) in files.iter().enumerate() {
        let path = file.strip_prefix(DIST)?.to_str().ok_or("a file's name is not UTF-8")?;
        let bytes = fs::read(file)?;
        // Weak, because the same tag stands for the compressed and the plain form.
        let etag = &HEXLOWER.encode(&Sha256::digest(&bytes))[..32];
        let compressed = out.join(format!("{number}.gz"));
        fs::write(&compressed, gzip(&bytes)?)?;
        writeln!(
            table,
            "File {{ path: {:?}, content_type: {:?}, etag: {:?}, gzip: include_bytes!({compressed:?}) }},",
            format!("/{path}"),
            content_type(path),
            format!("W/\"{etag}\""),
        )?;
    }
    table.push(']');
    fs::write(out.join("files.rs"), table)?;
    Ok(())
}

/// Builds the pages unless they are current, and ends the build if that fails.
fn require_pages() {
    for source in ["src", "pages", "public", "dev", "package-lock.json", "vite.config.ts"] {
        println!("cargo:rerun-if-changed=web/{source}");
    }
    let built = Command::new("sh").args(["../scripts/pages", "--for-release"]).status();
    if !built.is_ok_and(|status| status.success()) {
        eprintln!(
            "Marquee's web pages could not be built. They need node 22.18 or newer with npm, or python3 with venv, \
             and access to the npm registry."
        );
        exit(1);
    }
}

/// All files below `folder`, except hidden ones.
fn list(folder: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        if entry.file_type()?.is_dir() {
            list(&entry.path(), files)?;
        } else {
            files.push(entry.path());
        }
    }
    Ok(())
}

fn gzip(bytes: &[u8]) -> io::Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    encoder.finish()
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        "woff2" => "font/woff2",
        "wasm" => "application/wasm",
        "json" => "application/json",
        "webmanifest" => "application/manifest+json",
        "txt" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}
