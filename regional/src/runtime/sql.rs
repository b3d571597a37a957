//! Runs frequent statements, and reads the columns that many tables have.

use common::{Money, Problem};
use deadpool_postgres::GenericClient;
use serde::de::DeserializeOwned;
use tokio_postgres::types::{Json, ToSql};
use tokio_postgres::{Error, Row};

use crate::runtime::outage::db_failed;

pub type Params<'a> = &'a [&'a (dyn ToSql + Sync)];

/// Each connection prepares the statement once.
pub async fn cached(db: &impl GenericClient, sql: &str, params: Params<'_>) -> Result<Vec<Row>, Error> {
    db.query(&db.prepare_cached(sql).await?, params).await
}

/// An amount in the row's `currency`.
pub fn money(row: &Row, column: &str) -> Result<Money, Problem> {
    Ok(Money::new(row.get(column), row.get::<_, &str>("currency").parse().map_err(db_failed)?))
}

/// An enum that is stored under its name in the API.
pub fn named<T: DeserializeOwned>(row: &Row, column: &str) -> Result<T, Problem> {
    serde_json::from_value(row.get::<_, Option<&str>>(column).into()).map_err(db_failed)
}

pub fn json_or_default<T: DeserializeOwned + Default>(row: &Row, column: &str) -> Result<T, Error> {
    Ok(row.try_get::<_, Option<Json<T>>>(column)?.map(|json| json.0).unwrap_or_default())
}
