//! The memory that a gateway's copy of the ownership registry uses: 66 bytes per journal were measured, so 66 MB for a
//! million.
#![allow(clippy::unwrap_used, reason = "a test may fail by panicking")]

use common::{JournalId, RegionName};
use raft::client::{JournalRecord, RegistryView};

/// A million journals use as many bytes each, but the test would take five times as long.
const JOURNALS: usize = 200_000;
const MAX_BYTES_PER_JOURNAL: usize = 80;

/// The resident memory of this process, in bytes.
fn resident_bytes() -> usize {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find(|line| line.starts_with("VmRSS:")).unwrap();
    line.split_whitespace().nth(1).unwrap().parse::<usize>().unwrap() * 1024
}

#[test]
fn a_journal_uses_less_than_a_hundred_bytes() {
    let regions: Vec<RegionName> = ["eu", "us", "ap"].iter().map(|name| name.parse().unwrap()).collect();
    let view = RegistryView::default();
    let record = |n: usize, epoch| JournalRecord {
        id: JournalId::from(common::ShowId::new(&regions[n % 3])),
        home: regions[n % 3].clone(),
        owner: regions[n % 3].clone(),
        epoch,
        replicas: regions.clone(),
        prior: Vec::new(),
    };
    let before = resident_bytes();
    let mut moved = None;
    for n in 0..JOURNALS {
        let mut record = record(n, 1);
        view.note(record.clone());
        if n % 100 == 0 {
            // A journal that changes its owner must not use more memory.
            record.epoch = 2;
            record.owner = regions[(n + 1) % 3].clone();
            view.note(record.clone());
            moved = Some(record);
        }
    }
    assert_eq!(view.len(), JOURNALS);
    let moved = moved.unwrap();
    assert_eq!(view.journal(moved.id), Some(moved));
    let per_journal = (resident_bytes() - before) / JOURNALS;
    println!("{per_journal} bytes per show");
    assert!((16..=MAX_BYTES_PER_JOURNAL).contains(&per_journal), "{per_journal} bytes per show");
}
