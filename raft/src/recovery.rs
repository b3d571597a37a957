//! Makes one voter the whole registry, after the disks of all others were lost for good. For an operator, while the voter
//! is stopped.
//!
//! Changes that only the others had are lost. Regions may have acted on them, so every journal gets an epoch that is higher than
//! any that the others can have assigned. The voter gets a new node id: lost voters that return after all cannot reach it.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Context;
use openraft::storage::{RaftLogStorage, RaftStateMachine};
use openraft::{EmptyNode, RaftLogReader, RaftSnapshotBuilder};

use crate::config::Config;
use crate::disk::new_node_id;
use crate::store;
use crate::types::Membership;

/// More epochs than a journal can have got while this voter was behind.
const LOST_EPOCHS: u64 = 1000;

/// What the recovered registry contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recovered {
    pub journals: usize,
    pub last_log_index: u64,
}

/// Can be repeated, also after it was interrupted.
///
/// # Errors
/// If the voter runs, or its disk is empty or cannot be written.
pub async fn recover_only_survivor(config: &Config) -> anyhow::Result<Recovered> {
    let (mut log, mut machine) = store::open(&config.data_dir, config.node_id)?;
    let last = log.get_log_state().await?.last_log_id.context("the voter's disk contains no registry")?;
    let registry = machine.shared();
    let next = registry.read().last.map_or(0, |applied| applied.index + 1);
    // The last entries may have been acknowledged, although this voter does not know that they are committed.
    let entries = log.try_get_log_entries(next..=last.index).await?;
    machine.apply(entries).await?;

    let node_id = new_node_id(config.node_id);
    let voters =
        openraft::Membership::new(vec![BTreeSet::from([node_id])], BTreeMap::from([(node_id, EmptyNode {})]));
    registry.recover(Membership::new(Some(last), voters), LOST_EPOCHS);
    machine.get_snapshot_builder().await.build_snapshot().await?;
    log.purge(last).await?;
    log.set_own_id(node_id).await?;
    let journals = registry.read().registry.journal_count();
    Ok(Recovered { journals, last_log_index: last.index })
}
