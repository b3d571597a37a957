//! What a feature states about a kind of record: its JSON, its key and its table. `records` stores and applies them.
//!
//! Invariant: the JSON of a kind is a stored format. A field keeps its name and meaning, and a new one has a default.

use anyhow::{Context, anyhow, bail};
use common::{CinemaId, RecordsId, RegionName};
use deadpool_postgres::Transaction;
use domain::records::Record as Stored;
use futures::future::{BoxFuture, FutureExt};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::runtime::app::App;
use crate::runtime::sql::Params;

/// Whose data a journal of records has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    Cinema(CinemaId),
    /// For its posters.
    Region(RegionName),
}

impl From<CinemaId> for Owner {
    fn from(cinema: CinemaId) -> Self {
        Self::Cinema(cinema)
    }
}

impl Owner {
    pub fn journal(&self) -> RecordsId {
        match self {
            Self::Cinema(cinema) => cinema.records(),
            Self::Region(region) => RecordsId::posters(region),
        }
    }

    pub fn home_tag(&self) -> [u8; 2] {
        match self {
            Self::Cinema(cinema) => cinema.home_tag(),
            Self::Region(region) => region.tag(),
        }
    }

    pub fn is_home(&self, region: &RegionName) -> bool {
        self.home_tag() == region.tag()
    }

    pub fn cinema(&self) -> anyhow::Result<CinemaId> {
        match self {
            Self::Cinema(cinema) => Ok(*cinema),
            Self::Region(region) => bail!("the journal of the region {region} has a record of a cinema"),
        }
    }
}

/// Where the records of one owner are written.
pub struct Tables<'a> {
    pub db: &'a Transaction<'a>,
    pub owner: &'a Owner,
    /// Whether this region is the owner's home.
    pub is_home: bool,
}

impl Tables<'_> {
    pub async fn execute(&self, sql: &str, params: Params<'_>) -> anyhow::Result<()> {
        self.db.execute(&self.db.prepare_cached(sql).await?, params).await?;
        Ok(())
    }
}

/// A fact about a cinema or a region. The latest record of a key counts.
pub trait Record: Serialize + DeserializeOwned + Send + Sync + 'static {
    const KIND: &'static str;
    /// Its rows have a `cinema_id`, unless the kind has its own [`Self::clear`].
    const TABLE: &'static str;
    const IS_OF_REGION: bool = false;

    /// By default, a cinema has one record of the kind.
    fn key(&self, owner: &Owner) -> String {
        owner.cinema().map(|id| id.to_string()).unwrap_or_default()
    }

    /// Inserts or replaces the row. Adoption writes rows over themselves.
    fn write(&self, tables: &Tables<'_>) -> impl Future<Output = anyhow::Result<()>> + Send;

    fn delete(_tables: &Tables<'_>, key: &str) -> impl Future<Output = anyhow::Result<()>> + Send {
        std::future::ready(Err(anyhow!("the {} {key} cannot be deleted", Self::KIND)))
    }

    /// Deletes the owner's rows, before its journal is projected again from the first entry.
    fn clear(tables: &Tables<'_>) -> impl Future<Output = anyhow::Result<()>> + Send {
        async {
            let delete = format!("DELETE FROM {} WHERE cinema_id = $1", Self::TABLE);
            tables.execute(&delete, &[&tables.owner.cinema()?.0]).await
        }
    }

    /// The rows that the owner has in its home region, for adoption, in an order in which they can be written.
    /// A kind that is younger than the journals has none.
    fn existing(_: &App, _: &Owner) -> impl Future<Output = anyhow::Result<Vec<Self>>> + Send {
        std::future::ready(Ok(Vec::new()))
    }
}

/// A kind of record without its type, for the description of a feature.
#[derive(Clone, Copy)]
pub struct Kind {
    pub name: &'static str,
    pub is_of_region: bool,
    pub apply: for<'a> fn(&'a Tables<'a>, &'a Stored) -> BoxFuture<'a, anyhow::Result<()>>,
    pub clear: for<'a> fn(&'a Tables<'a>) -> BoxFuture<'a, anyhow::Result<()>>,
    pub existing: for<'a> fn(&'a App, &'a Owner) -> BoxFuture<'a, anyhow::Result<Vec<Stored>>>,
}

pub const fn kind<R: Record>() -> Kind {
    Kind {
        name: R::KIND,
        is_of_region: R::IS_OF_REGION,
        apply: |tables, stored| Box::pin(apply::<R>(tables, stored)),
        clear: |tables| Box::pin(R::clear(tables)),
        existing: |app, owner| Box::pin(existing::<R>(app, owner)),
    }
}

/// The kinds of all features. Rows may refer to those of earlier kinds.
pub struct Kinds(pub Vec<Kind>);

impl Kinds {
    pub fn of(&self, owner: &Owner) -> Vec<Kind> {
        let is_region = matches!(owner, Owner::Region(_));
        self.0.iter().filter(|kind| kind.is_of_region == is_region).copied().collect()
    }
}

pub fn encode<R: Record>(record: &R, owner: &Owner) -> serde_json::Result<Stored> {
    Ok(Stored { kind: R::KIND.into(), key: record.key(owner), value: serde_json::to_value(record)? })
}

async fn apply<R: Record>(tables: &Tables<'_>, stored: &Stored) -> anyhow::Result<()> {
    if stored.value.is_null() {
        return R::delete(tables, &stored.key).boxed().await;
    }
    let record = R::deserialize(&stored.value).with_context(|| format!("the {} {}", R::KIND, stored.key))?;
    record.write(tables).boxed().await
}

async fn existing<R: Record>(app: &App, owner: &Owner) -> anyhow::Result<Vec<Stored>> {
    R::existing(app, owner).boxed().await?.into_iter().map(|record| Ok(encode(&record, owner)?)).collect()
}
