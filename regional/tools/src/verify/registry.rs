//! Finds journals that the registry lacks. Their shows cannot be sold.

use anyhow::Context;
use engine::rebuild::{Unregistered, unregistered};
use raft::client::RegistryClient;

use super::{Report, Rule, Store};

/// The most of such breaches for one store: after the loss of the registry, every journal is one.
const BREACHES_MAX: usize = 1000;

impl Report {
    pub async fn compare_registry(
        &mut self,
        stores: &[Store],
        registry: &RegistryClient,
    ) -> anyhow::Result<()> {
        for store in stores {
            let found = unregistered(&store.pool, registry, BREACHES_MAX).await?;
            let found = found.context("the voters run an older release")?;
            let breach = |Unregistered { journal, epoch_in_store, epoch_in_registry }| {
                let lacks = match epoch_in_registry {
                    0 => "the journal".to_owned(),
                    _ => format!("its epoch {epoch_in_store}"),
                };
                let detail = format!("the registry lacks {lacks}; run `marquee rebuild-registry`");
                store.breach(journal, Rule::Registry, detail)
            };
            self.add_breaches(found.into_iter().map(breach).collect());
        }
        Ok(())
    }
}
