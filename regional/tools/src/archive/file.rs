//! Archive files: compressed lines of JSON, one file for each region and month, read and written as a stream.
//!
//! ```text
//! {"marquee_archive":1,"region":"eu","month":"2025-03"}
//! {"show":"shw_…","title":…,"promised":{…},"accepted":{…},"seq":2,"hash":"…"}    one for each journal, then its entries
//! {"seq":1,"ballot":{…},"at":"…","format":1,"hash":"…","events":"[…]"}
//! {"seq":2,…}
//! {"shows":1,"entries":2,"sha256":"…"}                                           of all lines before
//! ```
//!
//! A file gets its name only once it is complete and on disk. A reader checks every hash and the checksum.
//! `events` is a string, so that the bytes that the hash covers are kept exactly.

use std::fs::{self, File};
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, bail, ensure};
use common::JournalId;
use data_encoding::HEXLOWER;
use engine::journal::chain;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use jiff::Timestamp;
use replication::Ballot;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

const FORMAT: u32 = 1;
const ENDING: &str = ".ndjson.gz";
const UNFINISHED: &str = ".unfinished";
/// The maximum length of a line. Entries are shorter, because a batch has a thousand commands at most.
const LONGEST_LINE: u64 = 64 << 20;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct First {
    marquee_archive: u32,
    region: String,
    month: String,
}

/// A journal's head as it was archived.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Archived {
    #[serde(rename = "show")]
    pub journal: JournalId,
    pub title: String,
    pub starts_at: Timestamp,
    pub promised: Ballot,
    pub accepted: Ballot,
    /// The number of entries that follow.
    pub seq: u64,
    pub hash: String,
}

/// An entry in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    pub seq: u64,
    pub ballot: Ballot,
    pub at: Timestamp,
    pub format: i16,
    pub hash: String,
    pub events: String,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Last {
    #[serde(rename = "shows")]
    journals: u64,
    entries: u64,
    sha256: String,
}

/// The contents of a file, all of them checked.
#[derive(Clone, Debug, Serialize)]
pub struct Contents {
    pub region: String,
    pub month: String,
    #[serde(rename = "shows")]
    pub journals: Vec<Archived>,
    pub entries: u64,
}

/// Creates the folder, with private permissions, and removes the region's unfinished files.
pub(super) fn prepare_folder(folder: &Path, region: &str) -> anyhow::Result<()> {
    use std::os::unix::fs::DirBuilderExt;
    if !folder.is_dir() {
        let made = fs::DirBuilder::new().recursive(true).mode(0o700).create(folder);
        made.with_context(|| format!("{} cannot be created", folder.display()))?;
    }
    let prefix = format!("{region}-");
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with(&prefix) && name.ends_with(UNFINISHED) {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

/// Every archive file in the folder, by name.
pub(super) fn all(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("{} cannot be read", folder.display()))? {
        let path = entry?.path();
        if path.to_string_lossy().ends_with(ENDING) {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

/// The finished files of one region and month.
pub(super) fn of_month(folder: &Path, region: &str, month: &str) -> anyhow::Result<Vec<PathBuf>> {
    let prefix = format!("{region}-{month}");
    let named = |path: &PathBuf| {
        let name = path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
        // `eu-2025-03.ndjson.gz`, `eu-2025-03.2.ndjson.gz`, …
        name.strip_prefix(&prefix).is_some_and(|rest| rest.starts_with('.'))
    };
    Ok(all(folder)?.into_iter().filter(named).collect())
}

/// A file that is being written. Writes block, because the command has nothing else to do meanwhile.
pub(super) struct Writer {
    out: GzEncoder<File>,
    sum: Sha256,
    journals: u64,
    entries: u64,
    unfinished: PathBuf,
    finished: PathBuf,
}

impl Writer {
    pub fn begin(folder: &Path, region: &str, month: &str) -> anyhow::Result<Self> {
        use std::os::unix::fs::OpenOptionsExt;
        let free = (1_u32..).map(|part| match part {
            1 => folder.join(format!("{region}-{month}{ENDING}")),
            _ => folder.join(format!("{region}-{month}.{part}{ENDING}")),
        });
        let finished = free.into_iter().find(|path| !path.exists()).context("no name is free")?;
        let mut unfinished = finished.clone().into_os_string();
        unfinished.push(UNFINISHED);
        let unfinished = PathBuf::from(unfinished);
        let file = File::options().write(true).create_new(true).mode(0o600).open(&unfinished);
        let file = file.with_context(|| format!("{} cannot be created", unfinished.display()))?;
        let out = GzEncoder::new(file, Compression::default());
        let mut writer = Self { out, sum: Sha256::new(), journals: 0, entries: 0, unfinished, finished };
        let (region, month) = (region.to_owned(), month.to_owned());
        writer.line(&First { marquee_archive: FORMAT, region, month })?;
        Ok(writer)
    }

    pub fn journal(&mut self, journal: &Archived, lines: &[Line]) -> anyhow::Result<()> {
        self.line(journal)?;
        for line in lines {
            self.line(line)?;
        }
        self.journals += 1;
        self.entries += lines.len() as u64;
        Ok(())
    }

    fn line(&mut self, value: &impl Serialize) -> anyhow::Result<()> {
        let mut line = serde_json::to_vec(value)?;
        line.push(b'\n');
        self.sum.update(&line);
        self.out.write_all(&line).context("the archive cannot be written")
    }

    /// Completes the file, flushes it to disk, and gives it its name.
    pub fn finish(mut self) -> anyhow::Result<PathBuf> {
        let sha256 = HEXLOWER.encode(&self.sum.clone().finalize());
        self.line(&Last { journals: self.journals, entries: self.entries, sha256 })?;
        let file = self.out.finish()?;
        file.sync_all()?;
        // `rename` would replace an existing file.
        ensure!(!self.finished.exists(), "{} exists already", self.finished.display());
        fs::rename(&self.unfinished, &self.finished)?;
        sync_folder(&self.finished)?;
        Ok(self.finished)
    }
}

fn sync_folder(path: &Path) -> anyhow::Result<()> {
    let folder = path.parent().context("a file lies in a folder")?;
    File::open(folder)?.sync_all().with_context(|| folder.display().to_string())
}

/// Writes a list of the file's contents next to it, for people and their tools. This program never reads the
/// list.
pub(super) fn write_manifest(path: &Path, contents: &Contents) -> anyhow::Result<()> {
    #[derive(Serialize)]
    struct Manifest<'a> {
        file: String,
        sha256: String,
        #[serde(flatten)]
        contents: &'a Contents,
    }
    let mut sum = Sha256::new();
    let mut file = File::open(path)?;
    let mut block = vec![0; 1 << 16];
    loop {
        match std::io::Read::read(&mut file, &mut block)? {
            0 => break,
            read => sum.update(&block[..read]),
        }
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let manifest = Manifest { file: name, sha256: HEXLOWER.encode(&sum.finalize()), contents };
    let target = path.to_string_lossy().replace(ENDING, ".manifest.json");
    let unfinished = format!("{target}{UNFINISHED}");
    let mut out = File::create(&unfinished)?;
    out.write_all(&serde_json::to_vec_pretty(&manifest)?)?;
    out.sync_all()?;
    fs::rename(&unfinished, &target)?;
    sync_folder(path)
}

/// Reads a whole file and checks its order, its numbers, each entry's hash and the checksum. Calls `entry`
/// for each entry in turn.
pub fn read_file(
    path: &Path,
    mut entry: impl FnMut(&Archived, &Line) -> anyhow::Result<()>,
) -> anyhow::Result<Contents> {
    let file = File::open(path).with_context(|| format!("{} cannot be opened", path.display()))?;
    read(BufReader::new(GzDecoder::new(BufReader::new(file))), &mut entry)
        .with_context(|| format!("{} is damaged", path.display()))
}

fn read(
    mut input: impl BufRead,
    entry: &mut impl FnMut(&Archived, &Line) -> anyhow::Result<()>,
) -> anyhow::Result<Contents> {
    let mut sum = Sha256::new();
    let first: First = serde_json::from_slice(&next(&mut input, &mut sum)?)?;
    ensure!(first.marquee_archive == FORMAT, "format {} is unknown", first.marquee_archive);
    let mut contents =
        Contents { region: first.region, month: first.month, journals: Vec::new(), entries: 0 };
    loop {
        let before = sum.clone();
        let line = next(&mut input, &mut sum)?;
        let Ok(journal) = serde_json::from_slice::<Archived>(&line) else {
            let last: Last = serde_json::from_slice(&line).context("neither a show nor the last line")?;
            ensure!(last.sha256 == HEXLOWER.encode(&before.finalize()), "the checksum does not match");
            let counts = (contents.journals.len() as u64, contents.entries);
            ensure!((last.journals, last.entries) == counts, "the file should have {} shows", last.journals);
            ensure!(input.fill_buf()?.is_empty(), "data follows the last line");
            return Ok(contents);
        };
        read_journal(&journal, &mut input, &mut sum, entry).with_context(|| journal.journal.to_string())?;
        contents.entries += journal.seq;
        contents.journals.push(journal);
    }
}

fn read_journal(
    journal: &Archived,
    input: &mut impl BufRead,
    sum: &mut Sha256,
    entry: &mut impl FnMut(&Archived, &Line) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let (mut hash, mut ballot) = (Vec::new(), Ballot::default());
    for seq in 1..=journal.seq {
        let line: Line =
            serde_json::from_slice(&next(input, sum)?).with_context(|| format!("entry {seq}"))?;
        ensure!(line.seq == seq, "entry {seq} is missing");
        hash = chain(&hash, journal.journal, seq, line.ballot, line.format, line.events.as_bytes());
        ensure!(line.hash == HEXLOWER.encode(&hash), "entry {seq}: the hash does not match");
        ballot = line.ballot;
        entry(journal, &line)?;
    }
    ensure!(journal.hash == HEXLOWER.encode(&hash) && journal.accepted == ballot, "its head does not match");
    Ok(())
}

/// The next line, added to the checksum.
fn next(input: &mut impl BufRead, sum: &mut Sha256) -> anyhow::Result<Vec<u8>> {
    let mut line = Vec::new();
    std::io::Read::take(input, LONGEST_LINE).read_until(b'\n', &mut line).context("cannot decompress")?;
    if line.last() != Some(&b'\n') {
        bail!("the file is truncated");
    }
    sum.update(&line);
    Ok(line)
}
