//! The memory that a million journals take in a process that watches the registry. In its own test binary,
//! because it measures the memory of the whole process.
//!
//! It measures an eighth of them, since the table grows linearly; `TEST_LONG=1` measures all.
#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "all of it is test code")]

#[path = "it/support/mod.rs"]
mod support;

use raft::client::{JournalRecord, RegistryView};
use support::{new_journal, region};

const JOURNALS: usize = 1_000_000;

fn resident_bytes() -> usize {
    let statm = std::fs::read_to_string("/proc/self/statm").unwrap();
    let pages: usize = statm.split(' ').nth(1).unwrap().parse().unwrap();
    // All supported platforms have pages of 4 KiB.
    pages * 4096
}

#[test]
fn a_million_journals_take_less_than_100_mib() {
    let part = if std::env::var_os("TEST_LONG").is_some() { 1 } else { 8 };
    let journals = JOURNALS / part;
    let view = RegistryView::default();
    let all: Vec<_> = support::REGIONS.iter().map(|r| region(r)).collect();
    let before = resident_bytes();
    for i in 0..journals {
        let home = all[i % 3].clone();
        let id = new_journal(home.as_str());
        let owner = home.clone();
        view.note(JournalRecord { id, home, owner, epoch: 1, replicas: all.clone(), prior: vec![] });
    }
    let used = (resident_bytes() - before) * part;
    println!("{} bytes per show", used / JOURNALS);
    assert_eq!(view.len(), journals);
    assert!(used < 100 << 20, "{} MiB", used >> 20);
}
