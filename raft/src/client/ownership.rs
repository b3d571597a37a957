//! Commands that change which region may lead a journal: moves, replica sets, drains, regions given up, and lost
//! stores. And changes of the registry's voters.

use common::proto::registry as proto;
use common::proto::registry::ownership_client::OwnershipClient;
use common::{JournalId, RegionName};
use tonic::transport::Channel;
use tonic::{Response, Status};

use super::{
    CallError, JournalRecord, RegionAddress, RegionRecord, RegistryClient, RegistryError, to_record,
};

/// Calls a method of the service `Ownership`, with a copy of the request for each voter that is tried.
macro_rules! command {
    ($client:ident, $method:ident, $request:ident) => {
        $client.send_command(|mut voter| {
            let request = $request.clone();
            async move { voter.$method(request).await }
        })
    };
}

impl RegistryClient {
    /// An operator's move: the journal stays in the new region until it is moved again. Of two moves with the
    /// same epoch one succeeds, and the other is refused.
    pub async fn move_journal(
        &self,
        journal: JournalId,
        to: &RegionName,
        if_epoch: u64,
    ) -> Result<JournalRecord, RegistryError> {
        let request = proto::MoveRequest { show_id: journal.to_string(), to: to.to_string(), if_epoch };
        to_record(command!(self, r#move, request).await?)
    }

    pub async fn change_replicas(
        &self,
        journal: JournalId,
        replicas: &[RegionName],
        if_epoch: u64,
    ) -> Result<JournalRecord, RegistryError> {
        let replicas = replicas.iter().map(ToString::to_string).collect();
        let request = proto::ChangeReplicasRequest { show_id: journal.to_string(), replicas, if_epoch };
        to_record(command!(self, change_replicas, request).await?)
    }

    /// Reports that the leader of `epoch` has committed its first entry on majorities of both replica sets.
    /// Refused with `epoch-passed` unless `epoch` is the present one.
    pub async fn settle_replicas(
        &self,
        journal: JournalId,
        epoch: u64,
    ) -> Result<JournalRecord, RegistryError> {
        let request = proto::SettleRequest { show_id: journal.to_string(), epoch };
        to_record(command!(self, settle, request).await?)
    }

    /// Drains a region: it gets no further journals, and the journals that it owns are moved away at a limited
    /// rate.
    pub async fn drain(&self, region: &RegionName) -> Result<RegionRecord, RegistryError> {
        let request = proto::RegionRequest { region: region.to_string() };
        to_region(command!(self, drain, request).await?)
    }

    /// Ends a drain. The region's home journals move back at a limited rate.
    pub async fn undrain(&self, region: &RegionName) -> Result<RegionRecord, RegistryError> {
        let request = proto::RegionRequest { region: region.to_string() };
        to_region(command!(self, undrain, request).await?)
    }

    /// Gives up a region that is down: removes it from the replica set of every journal. Returns the number of
    /// journals that may have lost acknowledged changes; refused where that is more than `at_risk`.
    pub async fn give_up(
        &self,
        region: &RegionName,
        at_risk: u64,
    ) -> Result<(RegionRecord, u64), RegistryError> {
        let request = proto::GiveUpRequest { region: region.to_string(), at_risk };
        let reply = command!(self, give_up, request).await?;
        let at_risk = reply.at_risk;
        Ok((to_region(reply)?, at_risk))
    }

    /// Reports that the region's store lost recent writes or was restored from a backup. The region's
    /// sessions end, and every journal that it ever replicated gets a new epoch. `incarnation` is the one that
    /// was lost; a second report has no effect.
    pub async fn report_lost_store(
        &self,
        region: &RegionName,
        incarnation: u64,
    ) -> Result<RegionRecord, RegistryError> {
        let request = proto::StoreLostRequest { region: region.to_string(), incarnation };
        to_region(command!(self, store_lost, request).await?)
    }

    /// Gives a voter's vote to the disk that it has now, or adds a voter that had none. Returns the leader's status, in
    /// which the voter may still be `joining`.
    pub async fn admit_voter(&self, voter: u64) -> Result<proto::StatusReply, RegistryError> {
        self.change_voter(voter, false).await
    }

    /// Refused if the remaining voters could not survive a loss.
    pub async fn remove_voter(&self, voter: u64) -> Result<proto::StatusReply, RegistryError> {
        self.change_voter(voter, true).await
    }

    /// Raises the platform version to the newest one of this program. Refused while a process does not support it.
    pub async fn finish_upgrade(&self) -> Result<proto::StatusReply, RegistryError> {
        let request = || proto::FinishUpgradeRequest { version: common::version::NEWEST };
        self.send_command(|mut voter| async move { voter.finish_upgrade(request()).await }).await
    }

    /// Publishes a region's addresses. It then joins the replica set of every journal.
    pub async fn add_region(&self, address: RegionAddress) -> Result<(), RegistryError> {
        let request = proto::RegionAddress::from(address);
        command!(self, add_region, request).await.map(drop)
    }

    /// Returns whether the region is removed. Until then it leaves the replica sets, and the call must be repeated.
    pub async fn remove_region(&self, region: &RegionName) -> Result<bool, RegistryError> {
        let request = proto::RegionRequest { region: region.to_string() };
        Ok(command!(self, remove_region, request).await?.removed.contains(&request.region))
    }

    async fn change_voter(&self, voter: u64, remove: bool) -> Result<proto::StatusReply, RegistryError> {
        let request = || proto::ChangeVoterRequest { voter, remove };
        self.send_command(|mut client| async move { client.change_voter(request()).await }).await
    }

    pub(super) async fn send_command<T, F>(
        &self,
        send: impl Fn(OwnershipClient<Channel>) -> F,
    ) -> Result<T, RegistryError>
    where
        F: Future<Output = Result<Response<T>, Status>>,
    {
        self.call_any(OwnershipClient::new, send).await.map_err(CallError::into_error)
    }
}

fn to_region(reply: proto::RegionReply) -> Result<RegionRecord, RegistryError> {
    let invalid = |why: String| RegistryError::Unavailable(format!("an invalid response: {why}"));
    let region = reply.region.ok_or_else(|| invalid("no region".into()))?;
    region.try_into().map_err(|error: crate::wire::BadMessage| invalid(error.to_string()))
}
