//! The gRPC service `Ownership`: heartbeats, and the commands that change which region may lead a journal.

use common::proto::registry as proto;
use common::proto::registry::ownership_client::OwnershipClient;
use common::proto::registry::ownership_server::Ownership;
use common::version::{NEWEST, announced};
use tonic::{Request, Response, Status};

use super::{Destination, RegistryService, forwarded_request, refused, unexpected_answer};
use crate::liveness::HeartbeatReport;
use crate::membership::MembershipRefusal;
use crate::state::{Answer, Command, Rebuild, RegionAddress};
use crate::upgrade::{OUTDATED, other_draining};
use crate::wire::{check_follower, inventory_ids, region_name};

/// The version of the first programs that can apply a rebuild.
const REBUILD_VERSION: u32 = 3;

#[tonic::async_trait]
impl Ownership for RegistryService {
    async fn beat(&self, request: Request<proto::BeatRequest>) -> Result<Response<proto::BeatReply>, Status> {
        let region = region_name(&request.get_ref().region)?;
        self.access.require_region(&request, &region)?;
        forward_to_leader!(self, request, OwnershipClient, beat);
        let proto::BeatRequest { session, healthy, caught_up, store, version, .. } = request.into_inner();
        let version = announced(version);
        // An older process that started while the upgrade was being finished must stop leading journals.
        self.require_version(version).map_err(|outdated| Status::not_found(outdated.message()))?;
        if !self.node.has_session(session).await? {
            self.node.heartbeats().record_ended(&region);
            return Err(Status::not_found("the session has ended"));
        }
        self.node.announcements().record_session(session, version, &self.node.registry().read().registry);
        self.node.heartbeats().record(session, &region, HeartbeatReport { healthy, caught_up });
        let record = self.node.registry().read().registry.region(&region).cloned();
        let record = record.ok_or_else(|| Status::not_found("unknown region"))?;
        let highest = self.node.heartbeats().highest_position(&record, store.map(Into::into)).map(Into::into);
        let (state, incarnation) = (record.state.to_string(), record.incarnation);
        Ok(Response::new(proto::BeatReply { state, incarnation, highest }))
    }

    async fn r#move(&self, request: Request<proto::MoveRequest>) -> Result<Response<proto::Show>, Status> {
        self.access.require_regional(&request)?;
        let command = Command::try_from(request.get_ref().clone())?;
        forward_to_leader!(self, request, OwnershipClient, r#move);
        self.propose_for_journal(command, "moved").await
    }

    async fn change_replicas(
        &self,
        request: Request<proto::ChangeReplicasRequest>,
    ) -> Result<Response<proto::Show>, Status> {
        self.access.require_regional(&request)?;
        let command = Command::try_from(request.get_ref().clone())?;
        forward_to_leader!(self, request, OwnershipClient, change_replicas);
        self.propose_for_journal(command, "replicas").await
    }

    async fn settle(&self, request: Request<proto::SettleRequest>) -> Result<Response<proto::Show>, Status> {
        self.access.require_regional(&request)?;
        let command = Command::try_from(request.get_ref().clone())?;
        forward_to_leader!(self, request, OwnershipClient, settle);
        self.propose_for_journal(command, "settled").await
    }

    async fn drain(
        &self,
        request: Request<proto::RegionRequest>,
    ) -> Result<Response<proto::RegionReply>, Status> {
        self.access.require_regional(&request)?;
        let region = region_name(&request.get_ref().region)?;
        forward_to_leader!(self, request, OwnershipClient, drain);
        let _one_at_a_time = self.drains.lock().await;
        self.node.confirm_leadership().await?;
        let other = other_draining(&self.node.registry().read().registry, &region);
        if let Some(other) = other {
            let reason = format!("`{other}` is drained; finish the work there and undrain it first");
            return Err(refused("another-region-drains", reason));
        }
        self.propose_for_region(Command::Drain { region }).await
    }

    async fn undrain(
        &self,
        request: Request<proto::RegionRequest>,
    ) -> Result<Response<proto::RegionReply>, Status> {
        self.access.require_regional(&request)?;
        let region = region_name(&request.get_ref().region)?;
        forward_to_leader!(self, request, OwnershipClient, undrain);
        self.propose_for_region(Command::Undrain { region }).await
    }

    async fn give_up(
        &self,
        request: Request<proto::GiveUpRequest>,
    ) -> Result<Response<proto::RegionReply>, Status> {
        self.access.require_regional(&request)?;
        let region = region_name(&request.get_ref().region)?;
        let at_risk = request.get_ref().at_risk;
        forward_to_leader!(self, request, OwnershipClient, give_up);
        match self.propose(Command::GiveUp { region, at_risk }).await? {
            Answer::GivenUp { region, journals, at_risk } => {
                tracing::warn!(region = %region.name, shows = journals, at_risk, "a region was given up");
                self.metrics.owner_changes.with_label_values(&["given_up"]).inc_by(journals);
                Ok(Response::new(proto::RegionReply {
                    region: Some(region.into()),
                    shows: journals,
                    at_risk,
                }))
            }
            other => Err(unexpected_answer(&other)),
        }
    }

    async fn store_lost(
        &self,
        request: Request<proto::StoreLostRequest>,
    ) -> Result<Response<proto::RegionReply>, Status> {
        self.access.require_region(&request, &region_name(&request.get_ref().region)?)?;
        let command = Command::try_from(request.get_ref().clone())?;
        forward_to_leader!(self, request, OwnershipClient, store_lost);
        self.propose_for_region(command).await
    }

    async fn change_voter(
        &self,
        request: Request<proto::ChangeVoterRequest>,
    ) -> Result<Response<proto::StatusReply>, Status> {
        self.access.require_regional(&request)?;
        let (voter, remove) = (request.get_ref().voter, request.get_ref().remove);
        forward_to_leader!(self, request, OwnershipClient, change_voter);
        let changed = match remove {
            true => self.node.remove_voter(voter).await,
            false => self.node.admit_voter(voter).await,
        };
        changed.map_err(|MembershipRefusal { code, reason }| refused(code, reason))?;
        Ok(Response::new(self.status_now()))
    }

    async fn finish_upgrade(
        &self,
        request: Request<proto::FinishUpgradeRequest>,
    ) -> Result<Response<proto::StatusReply>, Status> {
        self.access.require_regional(&request)?;
        let version = request.get_ref().version;
        forward_to_leader!(self, request, OwnershipClient, finish_upgrade);
        self.node.confirm_leadership().await?;
        if self.node.platform_version() < version {
            let obstacles = self.node.upgrade_obstacles(version, self.status_now()).await.join("; ");
            if !obstacles.is_empty() {
                let reason = format!(
                    "version {version} cannot begin: {obstacles}. Start them with the new release first"
                );
                return Err(refused(OUTDATED, reason));
            }
            self.propose(Command::RaiseVersion { version }).await?;
            tracing::warn!(version, "the upgrade is finished");
        }
        Ok(Response::new(self.status_now()))
    }

    async fn add_region(
        &self,
        request: Request<proto::RegionAddress>,
    ) -> Result<Response<proto::Platform>, Status> {
        self.access.require_regional(&request)?;
        let address = RegionAddress::try_from(request.get_ref().clone())?;
        forward_to_leader!(self, request, OwnershipClient, add_region);
        let (is_healthy, _) = self.node.heartbeats().health(&address.name);
        if !is_healthy {
            let reason = format!(
                "no process of `{}` reports that its Postgres accepts writes; see its `/readyz`",
                address.name
            );
            return Err(refused("region-unreachable", reason));
        }
        self.propose_for_platform(Command::AddRegion(address)).await
    }

    async fn remove_region(
        &self,
        request: Request<proto::RegionRequest>,
    ) -> Result<Response<proto::Platform>, Status> {
        self.access.require_regional(&request)?;
        let region = region_name(&request.get_ref().region)?;
        forward_to_leader!(self, request, OwnershipClient, remove_region);
        self.propose_for_platform(Command::RemoveRegion { region }).await
    }

    async fn inventory(
        &self,
        request: Request<proto::InventoryRequest>,
    ) -> Result<Response<proto::InventoryReply>, Status> {
        let journals = inventory_ids(request.get_ref())?;
        forward_to_leader!(self, request, OwnershipClient, inventory);
        self.node.confirm_leadership().await?;
        let registry = &self.node.registry().read().registry;
        Ok(Response::new(proto::InventoryReply {
            platform: Some(registry.platform().clone().into()),
            regions: registry.regions().cloned().map(Into::into).collect(),
            last_session: registry.last_session(),
            epochs: journals
                .iter()
                .map(|id| registry.journal(*id).map_or(0, |journal| journal.epoch))
                .collect(),
        }))
    }

    async fn rebuild(
        &self,
        request: Request<proto::RebuildRequest>,
    ) -> Result<Response<proto::Done>, Status> {
        self.access.require_regional(&request)?;
        let step = Rebuild::try_from(request.get_ref().clone())?;
        forward_to_leader!(self, request, OwnershipClient, rebuild);
        // The platform version cannot decide this, because it is among the things that were lost.
        let needed = step.platform.as_ref().map_or(0, |platform| platform.version).max(REBUILD_VERSION);
        let others = self.node.peers().iter().filter_map(|peer| self.node.network().disk(peer.id));
        if others.map(|disk| disk.version).fold(NEWEST, u32::min) < needed {
            return Err(refused(OUTDATED, "a voter runs an older release; upgrade the voters first"));
        }
        self.propose(Command::Rebuild(Box::new(step))).await?;
        Ok(Response::new(proto::Done {}))
    }

    async fn announce(&self, request: Request<proto::Follower>) -> Result<Response<proto::Done>, Status> {
        check_follower(request.get_ref())?;
        self.followers.record(request.into_inner());
        Ok(Response::new(proto::Done {}))
    }
}
