//! The table of journals, compact enough for a million of them in every process that watches the registry.
//!
//! A row takes 32 bytes of memory: the journal's UUID, its epoch, and indices into two small tables, of region
//! names and of region sets. Rows are sorted by id, on every voter.

use std::collections::BTreeMap;
use std::ops::Bound;

use common::{JournalId, RegionName};
use uuid::Uuid;

use super::record::JournalRecord;

/// The indices, of one and two bytes, are exhausted.
#[derive(Debug, thiserror::Error)]
#[error("the registry holds at most 255 regions and 65535 different sets of replicas")]
pub struct TooManyRegions;

/// The index of the empty set of regions, which needs no entry.
pub(super) const NO_REGIONS: u16 = u16::MAX;

/// The number of a region's journals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JournalCounts {
    pub owned: usize,
    /// Journals with this home region that another region owns.
    pub elsewhere: usize,
}

/// The number of journals that a region stores.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReplicaCounts {
    /// Journals with the region in their replica set or their prior set.
    pub replicated: usize,
    /// Those of them that have no majority without the region.
    pub dependent: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Row {
    pub epoch: u64,
    pub home: u8,
    pub owner: u8,
    pub replicas: u16,
    pub prior: u16,
    /// Former replicas: regions that are neither in `replicas` nor in `prior` any more.
    pub past: u16,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct JournalTable {
    pub(super) names: Vec<RegionName>,
    pub(super) sets: Vec<Vec<u8>>,
    pub(super) rows: BTreeMap<[u8; 16], Row>,
}

impl JournalTable {
    pub fn get(&self, id: JournalId) -> Option<JournalRecord> {
        self.rows.get(id.0.as_bytes()).map(|row| self.record(id, *row))
    }

    pub fn epoch(&self, id: JournalId) -> Option<u64> {
        self.rows.get(id.0.as_bytes()).map(|row| row.epoch)
    }

    /// Inserts or replaces a journal. Regions that are no longer replicas are recorded in `past`.
    pub fn put(&mut self, journal: &JournalRecord) -> Result<(), TooManyRegions> {
        let past =
            self.rows.get(journal.id.0.as_bytes()).map_or_else(Vec::new, |row| self.all_replicas(*row));
        let is_past = |name: &RegionName| !journal.replicas.contains(name) && !journal.prior.contains(name);
        let past: Vec<RegionName> = past.into_iter().filter(is_past).collect();
        let row = Row {
            past: self.set_index(&past)?,
            epoch: journal.epoch,
            home: self.name_index(&journal.home)?,
            owner: self.name_index(&journal.owner)?,
            replicas: self.set_index(&journal.replicas)?,
            prior: self.set_index(&journal.prior)?,
        };
        self.rows.insert(*journal.id.0.as_bytes(), row);
        Ok(())
    }

    pub fn raise_epochs(&mut self, by: u64) {
        self.rows.values_mut().for_each(|row| row.epoch += by);
    }

    /// The journals that `region` replicates or has ever replicated.
    pub fn ever_replicated_by(&self, region: &RegionName) -> Vec<JournalId> {
        let Some(name) = self.names.iter().position(|name| name == region) else { return Vec::new() };
        let holds = |set: &Vec<u8>| set.iter().any(|held| usize::from(*held) == name);
        let sets: Vec<bool> = self.sets.iter().map(holds).collect();
        let is_in = |set: u16| sets.get(usize::from(set)).copied().unwrap_or(false);
        self.select(|row| is_in(row.replicas) || is_in(row.prior) || is_in(row.past))
    }

    pub fn owned_by(&self, region: &RegionName) -> Vec<JournalId> {
        let Some(owner) = self.names.iter().position(|name| name == region) else { return Vec::new() };
        self.select(|row| usize::from(row.owner) == owner)
    }

    pub fn counts(&self) -> BTreeMap<RegionName, JournalCounts> {
        let mut counts = vec![JournalCounts::default(); self.names.len()];
        for row in self.rows.values() {
            counts[usize::from(row.owner)].owned += 1;
            counts[usize::from(row.home)].elsewhere += usize::from(row.home != row.owner);
        }
        self.names.iter().cloned().zip(counts).collect()
    }

    pub fn replica_counts(&self, region: &RegionName) -> ReplicaCounts {
        let mut counts = ReplicaCounts::default();
        let Some(name) = self.names.iter().position(|name| name == region) else { return counts };
        let size_with_region = |set: u16| {
            let set = self.sets.get(usize::from(set))?;
            set.iter().any(|held| usize::from(*held) == name).then_some(set.len())
        };
        for row in self.rows.values() {
            if let Some(size) = [row.replicas, row.prior].into_iter().filter_map(size_with_region).min() {
                counts.replicated += 1;
                counts.dependent += usize::from(size < 3);
            }
        }
        counts
    }

    fn select(&self, wanted: impl Fn(Row) -> bool) -> Vec<JournalId> {
        let rows = self.rows.iter().filter(|(_, row)| wanted(**row));
        rows.map(|(id, _)| JournalId(Uuid::from_bytes(*id))).collect()
    }

    fn all_replicas(&self, row: Row) -> Vec<RegionName> {
        let mut all: Vec<RegionName> =
            [row.replicas, row.prior, row.past].iter().flat_map(|set| self.set(*set)).collect();
        all.sort();
        all.dedup();
        all
    }

    pub fn page_after(&self, after: Option<JournalId>, limit: usize) -> Vec<JournalRecord> {
        let from = after.map_or(Bound::Unbounded, |id| Bound::Excluded(*id.0.as_bytes()));
        let page = self.rows.range((from, Bound::Unbounded)).take(limit);
        page.map(|(id, row)| self.record(JournalId(Uuid::from_bytes(*id)), *row)).collect()
    }

    /// See [`super::Registry::search`]. Creates no record for rows that do not match, since it may search a
    /// million.
    pub(super) fn search(
        &self,
        after: Option<JournalId>,
        limit: usize,
        wanted: impl Fn(&RegionName, &RegionName) -> bool,
        rejoins: impl Fn(&RegionName) -> bool,
    ) -> (Vec<JournalRecord>, Option<JournalId>) {
        let from = after.map_or(Bound::Unbounded, |id| Bound::Excluded(*id.0.as_bytes()));
        let count = self.names.len();
        let of_pair = |owner: &RegionName| self.names.iter().map(|home| wanted(owner, home)).collect();
        let pairs: Vec<Vec<bool>> = self.names.iter().map(of_pair).collect();
        let may_rejoin: Vec<bool> = self.names.iter().map(rejoins).collect();
        let has_rejoining = |set: &Vec<u8>| set.iter().any(|name| may_rejoin[usize::from(*name)]);
        let rejoining_sets: Vec<bool> = self.sets.iter().map(has_rejoining).collect();
        let (mut found, mut searched, mut last) = (Vec::new(), 0, None);
        for (id, row) in self.rows.range((from, Bound::Unbounded)).take(limit) {
            searched += 1;
            last = Some(JournalId(Uuid::from_bytes(*id)));
            let (owner, home) = (usize::from(row.owner), usize::from(row.home));
            let rejoins = rejoining_sets.get(usize::from(row.past)).copied().unwrap_or(false);
            if rejoins || owner < count && home < count && pairs[owner][home] {
                found.extend(last.map(|id| self.record(id, *row)));
            }
        }
        (found, last.filter(|_| searched == limit))
    }

    pub(super) fn search_replicas(
        &self,
        after: Option<JournalId>,
        limit: usize,
        wanted: impl Fn(&[RegionName]) -> bool,
    ) -> Vec<JournalRecord> {
        let sets: Vec<u16> =
            (0..NO_REGIONS).take(self.sets.len()).filter(|set| wanted(&self.set(*set))).collect();
        if sets.is_empty() {
            return Vec::new();
        }
        let from = after.map_or(Bound::Unbounded, |id| Bound::Excluded(*id.0.as_bytes()));
        let rows = self.rows.range((from, Bound::Unbounded)).take(limit);
        let found = rows.filter(|(_, row)| row.prior == NO_REGIONS && sets.contains(&row.replicas));
        found.map(|(id, row)| self.record(JournalId(Uuid::from_bytes(*id)), *row)).collect()
    }

    pub fn past(&self, id: JournalId) -> Vec<RegionName> {
        self.rows.get(id.0.as_bytes()).map_or_else(Vec::new, |row| self.set(row.past))
    }

    pub fn unsettled(&self) -> usize {
        self.rows.values().filter(|row| row.prior != NO_REGIONS).count()
    }

    pub fn len(&self) -> usize {
        self.rows.len()
    }

    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    fn record(&self, id: JournalId, row: Row) -> JournalRecord {
        JournalRecord {
            id,
            home: self.name(row.home),
            owner: self.name(row.owner),
            epoch: row.epoch,
            replicas: self.set(row.replicas),
            prior: self.set(row.prior),
        }
    }

    fn name(&self, index: u8) -> RegionName {
        self.names[usize::from(index)].clone()
    }

    fn set(&self, index: u16) -> Vec<RegionName> {
        if index == NO_REGIONS {
            return Vec::new();
        }
        self.sets[usize::from(index)].iter().map(|name| self.name(*name)).collect()
    }

    fn name_index(&mut self, name: &RegionName) -> Result<u8, TooManyRegions> {
        if let Some(index) = self.names.iter().position(|n| n == name) {
            return u8::try_from(index).map_err(|_| TooManyRegions);
        }
        let index = u8::try_from(self.names.len()).ok().filter(|i| *i < u8::MAX).ok_or(TooManyRegions)?;
        self.names.push(name.clone());
        Ok(index)
    }

    fn set_index(&mut self, regions: &[RegionName]) -> Result<u16, TooManyRegions> {
        if regions.is_empty() {
            return Ok(NO_REGIONS);
        }
        let set = regions.iter().map(|r| self.name_index(r)).collect::<Result<Vec<u8>, _>>()?;
        if let Some(index) = self.sets.iter().position(|s| *s == set) {
            return u16::try_from(index).map_err(|_| TooManyRegions);
        }
        let index = u16::try_from(self.sets.len()).ok().filter(|i| *i < NO_REGIONS).ok_or(TooManyRegions)?;
        self.sets.push(set);
        Ok(index)
    }

    /// Whether every index in a row exists.
    pub(super) fn is_consistent(&self, row: Row) -> bool {
        let name = |index: u8| usize::from(index) < self.names.len();
        let set = |index: u16| index == NO_REGIONS || usize::from(index) < self.sets.len();
        name(row.home) && name(row.owner) && set(row.replicas) && set(row.prior) && set(row.past)
    }
}
