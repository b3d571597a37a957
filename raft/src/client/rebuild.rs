//! Compares the registry with the regions' stores, and rebuilds it from them.

use common::JournalId;
use common::proto::registry as proto;

use super::{PlatformRecord, Rebuild, RegionRecord, RegistryClient, RegistryError};
use crate::upgrade::OUTDATED;
use crate::wire::BadMessage;

/// What the registry contains, by a linearizable read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inventory {
    pub platform: PlatformRecord,
    pub regions: Vec<RegionRecord>,
    /// The highest session number ever allocated.
    pub last_session: u64,
    /// Of the requested journals, in their order; 0 for an unknown one.
    pub epochs: Vec<u64>,
}

impl RegistryClient {
    /// Takes at most [`Rebuild::JOURNALS_MAX`] journals. `None`: the voters run an older release, which cannot tell.
    pub async fn inventory(&self, journals: &[JournalId]) -> Result<Option<Inventory>, RegistryError> {
        let request =
            proto::InventoryRequest { show_ids: journals.iter().map(ToString::to_string).collect() };
        let reply = self.send_command(|mut voter| {
            let request = request.clone();
            async move { voter.inventory(request).await }
        });
        match reply.await {
            Ok(reply) => to_inventory(reply)
                .map(Some)
                .map_err(|error| RegistryError::Unavailable(format!("an invalid response: {error}"))),
            Err(RegistryError::Refused(refused)) if refused.code == OUTDATED => Ok(None),
            Err(error) => Err(error),
        }
    }

    pub async fn rebuild(&self, step: Rebuild) -> Result<(), RegistryError> {
        let request = proto::RebuildRequest::from(step);
        let reply = self.send_command(|mut voter| {
            let request = request.clone();
            async move { voter.rebuild(request).await }
        });
        reply.await.map(drop)
    }
}

fn to_inventory(reply: proto::InventoryReply) -> Result<Inventory, BadMessage> {
    Ok(Inventory {
        platform: reply.platform.unwrap_or_default().try_into()?,
        regions: reply.regions.into_iter().map(TryInto::try_into).collect::<Result<_, _>>()?,
        last_session: reply.last_session,
        epochs: reply.epochs,
    })
}
