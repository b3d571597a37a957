//! A hash table that stores only the positions of values, a few bytes each, and reads the keys from the
//! values themselves.

use std::fmt;
use std::hash::{BuildHasher, Hash, RandomState};
use std::sync::LazyLock;

use hashbrown::HashTable;

/// Randomly seeded, so that clients who choose keys (a contact, a nonce) cannot cause collisions. No result
/// depends on the resulting order.
static HASHER: LazyLock<RandomState> = LazyLock::new(RandomState::new);

pub(crate) fn hash(key: impl Hash) -> u64 {
    HASHER.hash_one(key)
}

#[derive(Clone)]
pub(crate) struct Index<P>(HashTable<P>);

impl<P> Default for Index<P> {
    fn default() -> Self {
        Self(HashTable::new())
    }
}

/// Omits the positions, because the values themselves are shown elsewhere.
impl<P> fmt::Debug for Index<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Index").finish_non_exhaustive()
    }
}

impl<P: Copy> Index<P> {
    pub fn with_capacity(capacity: usize) -> Self {
        Self(HashTable::with_capacity(capacity))
    }

    pub fn find(&self, hash: u64, is_it: impl Fn(P) -> bool) -> Option<P> {
        self.0.find(hash, |place| is_it(*place)).copied()
    }

    /// Adds a position whose key is not in the index. `hash_of` returns the hash of a position that is.
    pub fn insert(&mut self, hash: u64, place: P, hash_of: impl Fn(P) -> u64) {
        self.0.insert_unique(hash, place, |place| hash_of(*place));
    }

    /// Replaces the position for which `is_it` holds, and returns it. Without one, adds `place`.
    pub fn replace(
        &mut self,
        hash: u64,
        place: P,
        is_it: impl Fn(P) -> bool,
        hash_of: impl Fn(P) -> u64,
    ) -> Option<P> {
        match self.0.find_mut(hash, |present| is_it(*present)) {
            Some(present) => Some(std::mem::replace(present, place)),
            None => {
                self.insert(hash, place, hash_of);
                None
            }
        }
    }

    pub fn remove(&mut self, hash: u64, is_it: impl Fn(P) -> bool) {
        if let Ok(found) = self.0.find_entry(hash, |place| is_it(*place)) {
            found.remove();
        }
    }
}
