//! The file of a backup: a tar archive inside age, so that common tools open it too. Tar states a size before the content, so
//! a dump is streamed as numbered parts, and never touches a disk unencrypted.
//!
//! Invariant: [`read`] succeeds only for a complete and unchanged file, because age authenticates its end too.

use std::io::{self, BufReader, Read, Write};
use std::iter::once;
use std::path::{Component, Path, PathBuf};

use age::pq::Identity;
use age::stream::StreamWriter;
use age::{DecryptError, Decryptor, Encryptor};
use anyhow::{Context, anyhow, bail, ensure};
use common::RegionName;
use jiff::Timestamp;
use migrations::Schema;
use serde::{Deserialize, Serialize};

const MANIFEST: &str = "manifest.json";
const SETTINGS: &str = "marquee.toml";
/// The parts of the data folder that are saved as they are.
pub const FOLDERS: [&str; 2] = ["keys", "certificates"];
/// Also the limit for every other member.
const PART_BYTES: u64 = 4 << 20;
const DAMAGED: &str = "the backup is damaged or incomplete; copy it again, or use an earlier one";

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Manifest {
    /// The newest platform version of the program that wrote it.
    pub version: u32,
    /// Everything that was acknowledged before this time is in the backup.
    pub taken_at: Timestamp,
    pub url: String,
    pub region: RegionName,
    pub postgres_major: u32,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Member {
    Settings,
    /// Relative to the data folder.
    File(PathBuf),
    /// The next part of a dump.
    Dump(Schema),
}

fn dump_prefix(schema: Schema) -> &'static str {
    match schema {
        Schema::Global => "global.dump.",
        Schema::Regional => "regional.dump.",
    }
}

impl Member {
    fn of(path: &Path) -> Option<Self> {
        let name = path.to_str()?;
        let is_inside = path.components().all(|part| matches!(part, Component::Normal(_)));
        if name == SETTINGS {
            Some(Self::Settings)
        } else if is_inside && FOLDERS.iter().any(|folder| path.starts_with(folder)) {
            Some(Self::File(path.to_owned()))
        } else {
            [Schema::Global, Schema::Regional]
                .into_iter()
                .find(|of| name.starts_with(dump_prefix(*of)))
                .map(Self::Dump)
        }
    }
}

pub struct Writer<W: Write> {
    tar: tar::Builder<StreamWriter<W>>,
    taken_at: Timestamp,
}

impl<W: Write> Writer<W> {
    pub fn new(out: W, key: &Identity, manifest: &Manifest, settings: &[u8]) -> anyhow::Result<Self> {
        let encryptor = Encryptor::with_recipients(once(&key.to_public() as &dyn age::Recipient))?;
        let mut writer =
            Self { tar: tar::Builder::new(encryptor.wrap_output(out)?), taken_at: manifest.taken_at };
        writer.add(MANIFEST.as_ref(), &serde_json::to_vec_pretty(manifest)?)?;
        writer.add(SETTINGS.as_ref(), settings)?;
        Ok(writer)
    }

    pub fn add(&mut self, path: &Path, content: &[u8]) -> anyhow::Result<()> {
        ensure!(
            content.len() as u64 <= PART_BYTES,
            "{} has more than 4 MiB; move it elsewhere",
            path.display()
        );
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        header.set_mode(0o600);
        header.set_mtime(self.taken_at.as_second().unsigned_abs());
        Ok(self.tar.append_data(&mut header, path, content)?)
    }

    pub fn add_dump(&mut self, schema: Schema, mut dump: impl Read) -> anyhow::Result<()> {
        let (mut part, mut number) = (Vec::new(), 0);
        while dump.by_ref().take(PART_BYTES).read_to_end(&mut part)? > 0 {
            number += 1;
            self.add(format!("{}{number:08}", dump_prefix(schema)).as_ref(), &part)?;
            part.clear();
        }
        Ok(())
    }

    pub fn finish(self) -> io::Result<()> {
        self.tar.into_inner()?.finish()?.flush()
    }
}

/// Passes each member to `take`, in the order in which they were written.
pub fn read(
    file: impl Read,
    key: &Identity,
    mut take: impl FnMut(Member, Vec<u8>) -> anyhow::Result<()>,
) -> anyhow::Result<Manifest> {
    let decryptor = Decryptor::new_buffered(BufReader::new(file));
    let decryptor = decryptor.context("the file is not a backup of Marquee, or its beginning is damaged")?;
    let plain = decryptor.decrypt(once(key as &dyn age::Identity)).map_err(|error| match error {
        DecryptError::NoMatchingKeys => anyhow!(
            "the key does not open this backup; use the one that `marquee backup --print-key` printed on its server"
        ),
        other => anyhow!(other).context(DAMAGED),
    })?;
    let (mut tar, mut manifest) = (tar::Archive::new(plain), None);
    for entry in tar.entries().context(DAMAGED)? {
        let (mut entry, mut content) = (entry.context(DAMAGED)?, Vec::new());
        ensure!(entry.size() <= PART_BYTES, DAMAGED);
        entry.read_to_end(&mut content).context(DAMAGED)?;
        let path = entry.path().context(DAMAGED)?;
        match (Member::of(&path), &manifest) {
            (Some(member), Some(_)) => take(member, content)?,
            (None, None) if path == Path::new(MANIFEST) => manifest = Some(parse_manifest(&content)?),
            _ => bail!("the file is not a backup of Marquee: it contains {path:?}"),
        }
    }
    io::copy(&mut tar.into_inner(), &mut io::sink()).context(DAMAGED)?;
    manifest.context(DAMAGED)
}

fn parse_manifest(json: &[u8]) -> anyhow::Result<Manifest> {
    let manifest: Manifest = serde_json::from_slice(json).context(DAMAGED)?;
    let version = manifest.version;
    ensure!(
        version <= common::version::NEWEST,
        "release 0.{version} wrote this backup; install that or a later one"
    );
    Ok(manifest)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(key: &Identity, version: u32, dump: &[u8]) -> Vec<u8> {
        let (url, region) = ("https://tickets.example".into(), "main".parse().unwrap());
        let manifest = Manifest { version, taken_at: Timestamp::UNIX_EPOCH, url, region, postgres_major: 15 };
        let mut file = Vec::new();
        let mut writer = Writer::new(&mut file, key, &manifest, b"url = 1").unwrap();
        writer.add("keys/master".as_ref(), b"secret").unwrap();
        writer.add_dump(Schema::Regional, dump).unwrap();
        writer.finish().unwrap();
        file
    }

    #[test]
    fn a_dump_of_several_parts_comes_back_whole() {
        let key = Identity::generate();
        let dump: Vec<u8> = (0..=250).cycle().take(PART_BYTES as usize + 9).collect();
        let (mut members, mut contents) = (Vec::new(), Vec::new());
        let take = |member, content| {
            members.push(member);
            contents.push(content);
            Ok(())
        };
        assert_eq!(read(&*written(&key, 3, &dump), &key, take).unwrap().postgres_major, 15);
        let part = Member::Dump(Schema::Regional);
        assert_eq!(members, [Member::Settings, Member::File("keys/master".into()), part.clone(), part]);
        assert!(contents[1] == b"secret" && contents[2..].concat() == dump);
    }

    #[test]
    fn each_fault_of_a_file_is_named() {
        let key = Identity::generate();
        let file = written(&key, 3, &vec![7; 70_000]);
        let mut changed = file.clone();
        changed[30_000] ^= 1;
        for (bytes, cause) in [
            (changed, "damaged or incomplete"),
            (file[..file.len() - 1].to_vec(), "damaged or incomplete"),
            ([&file[..], b"\n"].concat(), "damaged or incomplete"),
            (Vec::new(), "not a backup"),
            (written(&Identity::generate(), 3, b""), "does not open"),
            (written(&key, 99, b""), "release 0.99"),
        ] {
            let error = read(&*bytes, &key, |_, _| Ok(())).unwrap_err().to_string();
            assert!(error.contains(cause), "{cause}: {error}");
        }
        for path in ["keys/../../x", "/keys/x", "postgres/x"] {
            assert_eq!(Member::of(path.as_ref()), None, "{path}");
        }
    }
}
