//! A list of a journal's values (reservations, payments, refunds) in the order of their creation, indexed by id.
//!
//! Invariant: values are never removed, so a slot refers to the same value for ever. A slot takes four bytes,
//! an id 26. The list stores only the part of each id that differs within the journal; a lookup returns the
//! value with its complete id ([`WithId`]).

use std::fmt;
use std::num::NonZeroU32;
use std::ops;

use types::{JournalBound, JournalId};

use super::index::{Index, hash};
use crate::journal::snapshot::{Pack, Reader, Writer, packed};

/// A value with an id.
pub trait Named {
    type Id: JournalBound;

    /// The part of the id that differs within the journal.
    fn own(&self) -> [u8; 10];
}

/// A reference to a value of a journal, with its complete id.
pub struct WithId<'a, V: Named> {
    pub id: V::Id,
    value: &'a V,
}

impl<V: Named> Clone for WithId<'_, V> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<V: Named> Copy for WithId<'_, V> {}

impl<V: Named> ops::Deref for WithId<'_, V> {
    type Target = V;

    fn deref(&self) -> &V {
        self.value
    }
}

impl<'a, V: Named> WithId<'a, V> {
    pub fn within(journal: impl Into<JournalId>, value: &'a V) -> Self {
        Self { id: V::Id::within(journal, value.own()), value }
    }

    /// Returns the reference with the lifetime of the journal's borrow.
    pub fn value(self) -> &'a V {
        self.value
    }

    /// Clones the value, for use after the journal's borrow has ended.
    pub fn to_owned(self) -> Owned<V>
    where
        V: Clone,
    {
        Owned { id: self.id, value: self.value.clone() }
    }
}

/// A copy of a value, with its complete id.
#[derive(Clone, Debug)]
pub struct Owned<V: Named> {
    pub id: V::Id,
    value: V,
}

impl<V: Named> ops::Deref for Owned<V> {
    type Target = V;

    fn deref(&self) -> &V {
        &self.value
    }
}

impl<V: Named> Owned<V> {
    pub fn with_id(&self) -> WithId<'_, V> {
        WithId { id: self.id, value: &self.value }
    }
}

/// The position of a value in its slab. It counts from one, so that `Option<Slot>` takes no extra memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot(NonZeroU32);

impl Slot {
    pub(crate) fn new(at: usize) -> Self {
        let number = u32::try_from(at).ok().and_then(|at| at.checked_add(1)).and_then(NonZeroU32::new);
        Self(number.expect("fewer than four billion values fit into memory"))
    }

    pub(crate) fn at(self) -> usize {
        self.0.get() as usize - 1
    }

    pub(crate) fn number(self) -> u32 {
        self.0.get()
    }

    pub(crate) fn from_number(number: u32) -> Option<Self> {
        NonZeroU32::new(number).map(Self)
    }
}

#[derive(Clone)]
pub struct Slab<V> {
    journal: JournalId,
    values: Vec<V>,
    by_own: Index<Slot>,
}

/// Shows only the values.
impl<V: fmt::Debug> fmt::Debug for Slab<V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.values.fmt(f)
    }
}

impl<V: Named> Slab<V> {
    pub(crate) fn of(journal: JournalId) -> Self {
        Self { journal, values: Vec::new(), by_own: Index::default() }
    }

    pub fn len(&self) -> usize {
        self.values.len()
    }

    pub fn is_empty(&self) -> bool {
        self.values.is_empty()
    }

    /// In the order of their creation.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = WithId<'_, V>> + Clone {
        self.values.iter().map(|value| WithId::within(self.journal, value))
    }

    pub fn keys(&self) -> impl Iterator<Item = V::Id> {
        self.values().map(|value| value.id)
    }

    pub fn get(&self, id: &V::Id) -> Option<WithId<'_, V>> {
        self.slot(id).map(|slot| self.at(slot))
    }

    pub fn at(&self, slot: Slot) -> WithId<'_, V> {
        WithId::within(self.journal, &self[slot])
    }

    pub fn contains_key(&self, id: &V::Id) -> bool {
        self.slot(id).is_some()
    }

    pub(crate) fn get_mut(&mut self, id: &V::Id) -> Option<&mut V> {
        self.slot(id).map(|slot| &mut self[slot])
    }

    pub fn slot(&self, id: &V::Id) -> Option<Slot> {
        let own = Some(id.own()).filter(|_| id.journal() == self.journal)?;
        self.by_own.find(hash(own), |slot| self[slot].own() == own)
    }

    /// Adds a value, or replaces the one with the same id.
    pub(crate) fn insert(&mut self, value: V) -> Slot {
        let own = value.own();
        if let Some(slot) = self.by_own.find(hash(own), |slot| self[slot].own() == own) {
            self[slot] = value;
            return slot;
        }
        let slot = Slot::new(self.values.len());
        push(&mut self.values, value);
        let values = &self.values;
        self.by_own.insert(hash(own), slot, |slot| hash(values[slot.at()].own()));
        slot
    }
}

/// Grows a list in small steps. Doubling could leave half of it empty, and a process has tens of thousands of
/// these lists.
pub(crate) fn push<V>(list: &mut Vec<V>, value: V) {
    if list.len() == list.capacity() {
        list.reserve_exact(4 + list.len() / 8);
    }
    list.push(value);
}

impl<V> ops::Index<Slot> for Slab<V> {
    type Output = V;

    fn index(&self, slot: Slot) -> &V {
        &self.values[slot.at()]
    }
}

impl<V> ops::IndexMut<Slot> for Slab<V> {
    fn index_mut(&mut self, slot: Slot) -> &mut V {
        &mut self.values[slot.at()]
    }
}

/// Like a map's index: panics if the id does not exist.
impl<V: Named> ops::Index<&V::Id> for Slab<V> {
    type Output = V;

    fn index(&self, id: &V::Id) -> &V {
        &self[self.slot(id).expect("the caller passes an id that exists")]
    }
}

packed!(struct Slot(_));

impl<V: Named + Pack> Pack for Slab<V> {
    fn pack(&self, writer: &mut Writer) {
        self.journal.pack(writer);
        self.values.pack(writer);
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        let (journal, values) = <(JournalId, Vec<V>)>::unpack(reader)?;
        let mut by_own = Index::with_capacity(values.len());
        let hash_of = |slot: Slot| hash(values[slot.at()].own());
        (0..values.len()).map(Slot::new).for_each(|slot| by_own.insert(hash_of(slot), slot, hash_of));
        Some(Self { journal, values, by_own })
    }
}
