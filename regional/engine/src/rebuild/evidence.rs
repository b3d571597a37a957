//! What a region's Postgres knows about the registry: its copy of the small records, the sessions that were used, and
//! the ballots in the journals' heads.

use common::JournalId;
use deadpool_postgres::Pool;
use raft::client::{Inventory, PlatformRecord, Rebuild, RegionRecord};
use replication::Ballot;
use serde::{Deserialize, Serialize};

/// An archived head has the highest possible promise, which no process has used.
const HEADS: &str = "
SELECT show_id, accepted_epoch, accepted_session, accepted_attempt, seq, incarnation, promised_epoch = $3 AS is_archived,
       greatest(nullif(promised_epoch, $3), accepted_epoch) AS epoch
  FROM show_head WHERE $1::uuid IS NULL OR show_id > $1 ORDER BY show_id LIMIT $2";

const HIGHEST: &str = "
SELECT coalesce(max(greatest(nullif(promised_epoch, $1), accepted_epoch)), 0),
       coalesce(max(greatest(nullif(promised_session, $1), accepted_session)), 0),
       coalesce(max(incarnation), 0)
  FROM show_head";

const ARCHIVED: i64 = Ballot::ARCHIVED.epoch.cast_signed();

/// The registry without its journals and open sessions. It is stored, so a new field needs a default.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct RegistryCopy {
    pub platform: PlatformRecord,
    pub regions: Vec<RegionRecord>,
    pub last_session: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Evidence {
    /// `None` in a new store, and in one that only earlier releases have used.
    pub copy: Option<RegistryCopy>,
    /// The highest session number that the store has seen.
    pub session: u64,
    /// The text of `copy`, for a compare-and-set.
    stored: Option<String>,
}

impl Evidence {
    pub async fn read(pool: &Pool) -> anyhow::Result<Self> {
        let select = "SELECT (SELECT record FROM registry_copy), coalesce(max(no), 0) FROM used_sessions";
        let row = pool.get().await?.query_typed_one(select, &[]).await?;
        let stored: Option<String> = row.get(0);
        let copy: Option<RegistryCopy> = stored.as_deref().map(serde_json::from_str).transpose()?;
        let seen = match &copy {
            Some(copy) => copy.last_session,
            None => Highest::read(pool).await?.session,
        };
        Ok(Self { copy, session: seen.max(row.get::<_, i64>(1).unsigned_abs()), stored })
    }

    /// What `registry` lacks. It must have been read after this value.
    pub fn lacking_in(&self, registry: &Inventory) -> Option<String> {
        if registry.last_session < self.session {
            return Some(format!("session {}", self.session));
        }
        let RegistryCopy { platform, regions, .. } = self.copy.as_ref()?;
        let mut merged = registry.platform.clone();
        merged.merge(platform);
        if merged != registry.platform {
            return Some("the platform's version, or a change of its regions".into());
        }
        let is_known = |region: &&RegionRecord| {
            registry
                .regions
                .iter()
                .any(|known| known.name == region.name && known.incarnation >= region.incarnation)
        };
        let lacking = regions.iter().find(|region| !is_known(region))?;
        Some(format!("incarnation {} of `{}`", lacking.incarnation, lacking.name))
    }

    /// Replaces the copy by `registry`, which must lack nothing, unless another process has replaced it since.
    pub async fn update(&self, pool: &Pool, registry: Inventory) -> anyhow::Result<()> {
        let Inventory { platform, regions, last_session, .. } = registry;
        let record = serde_json::to_string(&RegistryCopy { platform, regions, last_session })?;
        if self.stored.as_ref() != Some(&record) {
            let write = "INSERT INTO registry_copy (record) VALUES ($1)
                         ON CONFLICT (one) DO UPDATE SET record = $1 WHERE registry_copy.record = $2";
            pool.get().await?.execute(write, &[&record, &self.stored]).await?;
        }
        Ok(())
    }
}

/// Records a session number as used. False: it was used before.
pub(super) async fn use_session(pool: &Pool, no: u64) -> anyhow::Result<bool> {
    let insert = "INSERT INTO used_sessions (no) VALUES ($1) ON CONFLICT DO NOTHING";
    Ok(pool.get().await?.execute(insert, &[&i64::try_from(no)?]).await? == 1)
}

/// The highest numbers in all heads of a store.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Highest {
    pub epoch: u64,
    pub session: u64,
    pub incarnation: u64,
}

impl Highest {
    pub async fn read(pool: &Pool) -> anyhow::Result<Self> {
        let row = pool.get().await?.query_one(HIGHEST, &[&ARCHIVED]).await?;
        let [epoch, session, incarnation] =
            [0, 1, 2].map(|column: usize| row.get::<_, i64>(column).unsigned_abs());
        Ok(Self { epoch, session, incarnation })
    }
}

/// The head of a journal of any kind.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SeenHead {
    /// The highest epoch that it has promised or accepted.
    pub epoch: u64,
    /// The ballot and number of the last entry, by which leaders compare logs.
    pub last: (Ballot, u64),
    pub incarnation: u64,
    pub is_archived: bool,
}

/// The next heads, as many as one call to the registry takes.
pub(super) async fn heads(
    pool: &Pool,
    after: Option<JournalId>,
) -> anyhow::Result<Vec<(JournalId, SeenHead)>> {
    let (after, limit) = (after.map(|journal| journal.0), i64::try_from(Rebuild::JOURNALS_MAX)?);
    let rows = pool.get().await?.query(HEADS, &[&after, &limit, &ARCHIVED]).await?;
    let head = |row: &tokio_postgres::Row| {
        let number = |column: &str| row.get::<_, i64>(column).unsigned_abs();
        let ballot = Ballot {
            epoch: number("accepted_epoch"),
            session: number("accepted_session"),
            attempt: number("accepted_attempt"),
        };
        let head = SeenHead {
            epoch: number("epoch"),
            last: (ballot, number("seq")),
            incarnation: number("incarnation"),
            is_archived: row.get("is_archived"),
        };
        (JournalId(row.get("show_id")), head)
    };
    Ok(rows.iter().map(head).collect())
}
