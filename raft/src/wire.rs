//! Converts between the registry's types and the protobuf messages. No other module depends on both.

use common::proto::registry as proto;
use common::{JournalId, RegionName};

use crate::state::{
    Change, Command, JournalRecord, OpenSession, PlatformRecord, REPLICAS_MAX, Rebuild, RegionAddress,
    RegionRecord, RegionState, SessionRecord, TicketKey,
};
use crate::supervisor::StorePosition;

/// A message has an invalid field, which the text names.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct BadMessage(String);

const URL_BYTES_MAX: usize = 512;
const KEYS_MAX: usize = 64;
const KID_BYTES_MAX: usize = 64;
const ATTEMPT_BYTES_MAX: usize = 64;
/// Epochs appear in JSON, whose readers lose the precision of higher numbers.
const FLOOR_MAX: u64 = 1 << 52;
/// The size of the registry's table of region names.
const REGIONS_MAX: usize = 255;

fn bad(field: &str, why: impl std::fmt::Display) -> BadMessage {
    BadMessage(format!("`{field}`: {why}"))
}

fn region(field: &str, name: &str) -> Result<RegionName, BadMessage> {
    name.parse().map_err(|e| bad(field, e))
}

fn regions(field: &str, names: &[String]) -> Result<Vec<RegionName>, BadMessage> {
    if names.len() > REPLICAS_MAX {
        return Err(bad(field, format_args!("more than {REPLICAS_MAX} regions")));
    }
    names.iter().map(|name| region(field, name)).collect()
}

fn names(regions: Vec<RegionName>) -> Vec<String> {
    regions.into_iter().map(|r| r.to_string()).collect()
}

fn bounded(field: &str, text: String, most: usize) -> Result<String, BadMessage> {
    if text.len() > most { Err(bad(field, format_args!("longer than {most} bytes"))) } else { Ok(text) }
}

pub(crate) fn region_name(name: &str) -> Result<RegionName, BadMessage> {
    region("region", name)
}

/// Commands, from their requests.
impl TryFrom<proto::MoveRequest> for Command {
    type Error = BadMessage;

    fn try_from(message: proto::MoveRequest) -> Result<Self, BadMessage> {
        let proto::MoveRequest { show_id: journal, to, if_epoch } = message;
        Ok(Self::Move { journal: journal_id(&journal)?, to: region("to", &to)?, if_epoch })
    }
}

impl TryFrom<proto::ChangeReplicasRequest> for Command {
    type Error = BadMessage;

    fn try_from(message: proto::ChangeReplicasRequest) -> Result<Self, BadMessage> {
        let proto::ChangeReplicasRequest { show_id: journal, replicas, if_epoch } = message;
        if replicas.is_empty() {
            return Err(bad("replicas", "required"));
        }
        Ok(Self::ChangeReplicas {
            journal: journal_id(&journal)?,
            replicas: regions("replicas", &replicas)?,
            if_epoch,
        })
    }
}

impl TryFrom<proto::SettleRequest> for Command {
    type Error = BadMessage;

    fn try_from(message: proto::SettleRequest) -> Result<Self, BadMessage> {
        Ok(Self::Settled { journal: journal_id(&message.show_id)?, epoch: message.epoch })
    }
}

impl TryFrom<proto::StoreLostRequest> for Command {
    type Error = BadMessage;

    fn try_from(message: proto::StoreLostRequest) -> Result<Self, BadMessage> {
        Ok(Self::StoreLost { region: region_name(&message.region)?, incarnation: message.incarnation })
    }
}

impl TryFrom<proto::RebuildRequest> for Rebuild {
    type Error = BadMessage;

    fn try_from(message: proto::RebuildRequest) -> Result<Self, BadMessage> {
        let proto::RebuildRequest { floor, platform, regions, shows: journals, is_last } = message;
        if !(1..=FLOOR_MAX).contains(&floor) {
            return Err(bad("floor", format_args!("not between 1 and {FLOOR_MAX}")));
        }
        if journals.len() > Self::JOURNALS_MAX || regions.len() > REGIONS_MAX {
            return Err(bad(
                "shows",
                format_args!("more than {} shows or {REGIONS_MAX} regions", Self::JOURNALS_MAX),
            ));
        }
        let journals: Vec<JournalRecord> =
            journals.into_iter().map(TryInto::try_into).collect::<Result<_, _>>()?;
        if journals.iter().any(|journal| journal.epoch >= floor || !journal.replicas.contains(&journal.owner))
        {
            return Err(bad("shows", "an epoch is not below `floor`, or an owner is no replica"));
        }
        let regions = regions.into_iter().map(TryInto::try_into).collect::<Result<_, _>>()?;
        Ok(Self { floor, platform: platform.map(TryInto::try_into).transpose()?, regions, journals, is_last })
    }
}

impl From<Rebuild> for proto::RebuildRequest {
    fn from(Rebuild { floor, platform, regions, journals, is_last }: Rebuild) -> Self {
        Self {
            floor,
            platform: platform.map(Into::into),
            regions: regions.into_iter().map(Into::into).collect(),
            shows: journals.into_iter().map(Into::into).collect(),
            is_last,
        }
    }
}

pub(crate) fn inventory_ids(message: &proto::InventoryRequest) -> Result<Vec<JournalId>, BadMessage> {
    if message.show_ids.len() > Rebuild::JOURNALS_MAX {
        return Err(bad("show_ids", format_args!("more than {}", Rebuild::JOURNALS_MAX)));
    }
    message.show_ids.iter().map(|id| journal_id(id)).collect()
}

pub(crate) fn check_follower(message: &proto::Follower) -> Result<(), BadMessage> {
    region_name(&message.region)?;
    regions("reaches", &message.reaches).map(drop)
}

impl From<proto::StoreMark> for StorePosition {
    fn from(proto::StoreMark { system, timeline, flushed }: proto::StoreMark) -> Self {
        Self { system, timeline, flushed }
    }
}

impl From<StorePosition> for proto::StoreMark {
    fn from(StorePosition { system, timeline, flushed }: StorePosition) -> Self {
        Self { system, timeline, flushed }
    }
}

pub(crate) fn journal_id(text: &str) -> Result<JournalId, BadMessage> {
    text.parse().map_err(|e| bad("show_id", e))
}

/// A `CreateJournal` request; `replicas` may be empty.
pub(crate) struct CreateJournal {
    pub id: JournalId,
    pub home: RegionName,
    pub replicas: Vec<RegionName>,
}

impl TryFrom<proto::CreateShowRequest> for CreateJournal {
    type Error = BadMessage;

    fn try_from(message: proto::CreateShowRequest) -> Result<Self, BadMessage> {
        Ok(Self {
            id: journal_id(&message.show_id)?,
            home: region("home", &message.home)?,
            replicas: regions("replicas", &message.replicas)?,
        })
    }
}

impl TryFrom<proto::OpenSessionRequest> for OpenSession {
    type Error = BadMessage;

    fn try_from(message: proto::OpenSessionRequest) -> Result<Self, BadMessage> {
        if message.http_url.is_empty() {
            return Err(bad("http_url", "required"));
        }
        if message.attempt.is_empty() {
            return Err(bad("attempt", "required"));
        }
        if message.ticket_keys.len() > KEYS_MAX {
            return Err(bad("ticket_keys", format_args!("more than {KEYS_MAX}")));
        }
        Ok(Self {
            region: region("region", &message.region)?,
            http_url: bounded("http_url", message.http_url, URL_BYTES_MAX)?,
            grpc_url: bounded("grpc_url", message.grpc_url, URL_BYTES_MAX)?,
            ticket_keys: message.ticket_keys.into_iter().map(TryInto::try_into).collect::<Result<_, _>>()?,
            attempt: bounded("attempt", message.attempt, ATTEMPT_BYTES_MAX)?,
        })
    }
}

impl TryFrom<proto::TicketKey> for TicketKey {
    type Error = BadMessage;

    fn try_from(key: proto::TicketKey) -> Result<Self, BadMessage> {
        let public_key = key.public_key.as_ref().try_into();
        let public_key = public_key.map_err(|_| bad("ticket_keys.public_key", "not 32 bytes"))?;
        if key.kid.is_empty() {
            return Err(bad("ticket_keys.kid", "required"));
        }
        Ok(Self { kid: bounded("ticket_keys.kid", key.kid, KID_BYTES_MAX)?, public_key })
    }
}

impl From<TicketKey> for proto::TicketKey {
    fn from(key: TicketKey) -> Self {
        Self { kid: key.kid, public_key: key.public_key.to_vec().into() }
    }
}

impl From<JournalRecord> for proto::Show {
    fn from(journal: JournalRecord) -> Self {
        Self {
            show_id: journal.id.to_string(),
            home: journal.home.to_string(),
            owner: journal.owner.to_string(),
            epoch: journal.epoch,
            replicas: names(journal.replicas),
            prior: names(journal.prior),
        }
    }
}

impl TryFrom<proto::Show> for JournalRecord {
    type Error = BadMessage;

    fn try_from(journal: proto::Show) -> Result<Self, BadMessage> {
        Ok(Self {
            id: journal_id(&journal.show_id)?,
            home: region("home", &journal.home)?,
            owner: region("owner", &journal.owner)?,
            epoch: journal.epoch,
            replicas: regions("replicas", &journal.replicas)?,
            prior: regions("prior", &journal.prior)?,
        })
    }
}

impl From<SessionRecord> for proto::Session {
    fn from(session: SessionRecord) -> Self {
        Self {
            no: session.no,
            region: session.region.to_string(),
            http_url: session.http_url,
            grpc_url: session.grpc_url,
        }
    }
}

impl TryFrom<proto::Session> for SessionRecord {
    type Error = BadMessage;

    fn try_from(session: proto::Session) -> Result<Self, BadMessage> {
        Ok(Self {
            no: session.no,
            region: region("region", &session.region)?,
            http_url: session.http_url,
            grpc_url: session.grpc_url,
        })
    }
}

impl From<RegionRecord> for proto::Region {
    fn from(region: RegionRecord) -> Self {
        Self {
            name: region.name.to_string(),
            state: region.state.to_string(),
            incarnation: region.incarnation,
            given_up: region.given_up,
            disowned: region.disowned,
            ticket_keys: region.ticket_keys.into_iter().map(Into::into).collect(),
        }
    }
}

pub(crate) fn region_state(text: &str) -> Result<RegionState, BadMessage> {
    match text {
        "up" => Ok(RegionState::Up),
        "draining" => Ok(RegionState::Draining),
        "down" => Ok(RegionState::Down),
        other => Err(bad("state", format_args!("`{other}` is not a known state"))),
    }
}

impl TryFrom<proto::Region> for RegionRecord {
    type Error = BadMessage;

    fn try_from(message: proto::Region) -> Result<Self, BadMessage> {
        let state = region_state(&message.state)?;
        Ok(Self {
            name: region("name", &message.name)?,
            state,
            incarnation: message.incarnation,
            drains: false,
            given_up: message.given_up,
            disowned: message.disowned,
            ticket_keys: message.ticket_keys.into_iter().map(TryInto::try_into).collect::<Result<_, _>>()?,
        })
    }
}

impl From<PlatformRecord> for proto::Platform {
    fn from(platform: PlatformRecord) -> Self {
        Self {
            version: platform.version,
            added: platform.added.into_iter().map(Into::into).collect(),
            leaving: names(platform.leaving),
            removed: names(platform.removed),
        }
    }
}

impl TryFrom<proto::Platform> for PlatformRecord {
    type Error = BadMessage;

    fn try_from(message: proto::Platform) -> Result<Self, BadMessage> {
        Ok(Self {
            version: message.version,
            added: message.added.into_iter().map(TryInto::try_into).collect::<Result<_, _>>()?,
            leaving: regions("leaving", &message.leaving)?,
            removed: message.removed.iter().map(|name| region("removed", name)).collect::<Result<_, _>>()?,
        })
    }
}

impl From<RegionAddress> for proto::RegionAddress {
    fn from(address: RegionAddress) -> Self {
        let RegionAddress { name, display_name, gateway_url, regional_url, latitude, longitude } = address;
        Self { name: name.to_string(), display_name, gateway_url, regional_url, latitude, longitude }
    }
}

impl TryFrom<proto::RegionAddress> for RegionAddress {
    type Error = BadMessage;

    fn try_from(message: proto::RegionAddress) -> Result<Self, BadMessage> {
        Ok(Self {
            name: region("name", &message.name)?,
            display_name: bounded("display_name", message.display_name, URL_BYTES_MAX)?,
            gateway_url: bounded("gateway_url", message.gateway_url, URL_BYTES_MAX)?,
            regional_url: bounded("regional_url", message.regional_url, URL_BYTES_MAX)?,
            // The log is JSON, which has finite numbers only.
            latitude: message.latitude.filter(|degrees| degrees.is_finite()),
            longitude: message.longitude.filter(|degrees| degrees.is_finite()),
        })
    }
}

impl From<Change> for proto::watch_event::Event {
    fn from(change: Change) -> Self {
        match change {
            Change::Platform(platform) => Self::Platform(platform.into()),
            Change::Region(region) => Self::Region(region.into()),
            Change::Session(session) => Self::Session(session.into()),
            Change::SessionClosed(no) => Self::SessionClosed(proto::SessionClosed { no }),
            Change::Journal(journal) => Self::Show(journal.into()),
        }
    }
}
