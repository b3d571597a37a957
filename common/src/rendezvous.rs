//! Rendezvous hashing: which process of a region serves a journal. Gateways and regional processes must agree on it.

use crate::JournalId;

/// FNV-1a. The result must be equal in all builds of the gateway, which the hashes of the standard library do not
/// guarantee.
pub fn seed(url: &str) -> u64 {
    url.bytes()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3))
}

/// The rank of a process for a journal; the highest one serves it.
pub fn score(journal: JournalId, seed: u64) -> u64 {
    let (high, low) = journal.0.as_u64_pair();
    mix(mix(high ^ seed) ^ low)
}

/// The finalizer of splitmix64.
fn mix(x: u64) -> u64 {
    let x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}
