//! Reads cinemas in Postgres. The table has those of all regions, and a list those of one.

use common::text::{containing, fold};
use common::{CinemaId, CompanyId, HallId, RegionName};
use deadpool_postgres::GenericClient;
use tokio_postgres::types::ToSql;
use tokio_postgres::{Error, Row};
use uuid::Uuid;

use super::HallSettings;
use super::model::{Cinema, HallSummary};
use crate::runtime::app::App;
use crate::runtime::sql;

const CINEMAS: &str = "cinemas LEFT JOIN cinema_companies ON cinema_id = id";

/// Until a cinema is adopted, it belongs to the company of its payment account.
pub fn company(app: &App, row: &Row) -> CompanyId {
    let stored = row.get::<_, Option<Uuid>>("company_id").map(CompanyId);
    stored.unwrap_or_else(|| app.config.payments.company_of(CinemaId(row.get("id"))))
}

/// Named, so that a later column does not change the result of a prepared statement.
const COLUMNS: &str =
    "id, name, name_key, address, latitude, longitude, time_zone, currency, company_id, version,
                       (SELECT profile FROM cinema_profiles p WHERE p.cinema_id = id) AS profile";

fn cinema(app: &App, row: &Row, region: &RegionName) -> Result<Cinema, anyhow::Error> {
    Ok(Cinema {
        id: CinemaId(row.try_get("id")?),
        region: region.clone(),
        name: row.try_get("name")?,
        address: row.try_get("address")?,
        latitude: row.try_get("latitude")?,
        longitude: row.try_get("longitude")?,
        time_zone: row.try_get("time_zone")?,
        currency: row.try_get::<_, &str>("currency")?.parse()?,
        company_id: company(app, row),
        version: row.try_get("version")?,
        profile: sql::json_or_default(row, "profile")?,
    })
}

/// The text that searches match: name and address.
pub fn search_key(name: &str, address: &str) -> String {
    fold(&format!("{name} {address}"))
}

pub async fn get(
    app: &App,
    client: &impl GenericClient,
    home: &RegionName,
    id: CinemaId,
) -> anyhow::Result<Option<Cinema>> {
    let select = format!("SELECT {COLUMNS} FROM {CINEMAS} WHERE id = $1");
    sql::cached(client, &select, &[&id.0]).await?.pop().map(|row| cinema(app, &row, home)).transpose()
}

pub async fn halls(client: &impl GenericClient, id: CinemaId) -> Result<Vec<HallSummary>, Error> {
    let select = "SELECT h.id, h.name, h.version, l.capacity, s.settings
                  FROM halls h JOIN hall_layouts l ON l.hall_id = h.id AND l.version = h.version
                               LEFT JOIN hall_settings s ON s.hall_id = h.id
                  WHERE h.cinema_id = $1 ORDER BY h.id";
    let rows = sql::cached(client, select, &[&id.0]).await?;
    let hall = |row: &Row| {
        Ok(HallSummary {
            id: HallId(row.try_get("id")?),
            name: row.try_get("name")?,
            version: row.try_get("version")?,
            capacity: row.try_get("capacity")?,
            settings: HallSettings::of_row(row)?,
        })
    };
    rows.iter().map(hall).collect()
}

/// The filter of both lists. $1 is the folded search text, $2 the same text as a LIKE pattern; null matches
/// everything.
const FILTER: &str = "($1::text IS NULL OR search_key %> $1 OR search_key LIKE $2)";

/// Which cinemas a list has. `None` matches all.
#[derive(Clone, Copy)]
pub struct Wanted<'a> {
    /// The folded search text.
    pub q: Option<&'a str>,
    pub among: Option<&'a [Uuid]>,
}

/// Lists cinemas by name. `after`: the folded name and the id of the last cinema on the previous page.
pub async fn by_name(
    app: &App,
    client: &impl GenericClient,
    region: &RegionName,
    Wanted { q, among }: Wanted<'_>,
    after: Option<&(String, Uuid)>,
    count: i64,
) -> anyhow::Result<Vec<(Cinema, String)>> {
    let query = format!(
        "SELECT {COLUMNS} FROM {CINEMAS}
         WHERE {FILTER} AND home_tag(id) = $6 AND ($7::uuid[] IS NULL OR id = ANY ($7))
           AND ($3::text IS NULL OR (name_key, id) > ($3, $4::uuid))
         ORDER BY name_key, id LIMIT $5"
    );
    let (name, id) = after.map(|(name, id)| (name, id)).unzip();
    let home = region.tag();
    let rows =
        sql::cached(client, &query, &[&q, &q.map(containing), &name, &id, &count, &home.as_slice(), &among])
            .await?;
    rows.iter().map(|row| Ok((cinema(app, row, region)?, row.try_get("name_key")?))).collect()
}

/// Lists cinemas by distance, nearest first, in metres. Uses great circles on a sphere (haversine), which deviates
/// from the earth by less than half a per cent. Distances are whole metres, so that cursors compare exactly. `after`:
/// the distance and the id of the last cinema on the previous page.
pub async fn by_distance(
    app: &App,
    client: &impl GenericClient,
    region: &RegionName,
    (latitude, longitude): (f64, f64),
    Wanted { q, among }: Wanted<'_>,
    after: Option<&(i64, Uuid)>,
    count: i64,
) -> anyhow::Result<Vec<(Cinema, i64)>> {
    // A full turn is added to each angle, because Postgres rejects the underflow that an angle such as 1e-200 causes.
    let query = format!(
        "WITH placed AS (
             SELECT {COLUMNS}, round(2 * 6371008.8 * asin(least(1, sqrt(
                        sin(radians(latitude - $3 + 360) / 2) ^ 2
                        + cos(radians(latitude + 360)) * cos(radians($3 + 360))
                          * sin(radians(longitude - $4 + 360) / 2) ^ 2
                    ))))::bigint AS distance_m
             FROM {CINEMAS} WHERE {FILTER} AND home_tag(id) = $8 AND ($9::uuid[] IS NULL OR id = ANY ($9)))
         SELECT * FROM placed
         WHERE $5::bigint IS NULL OR (distance_m, id) > ($5, $6::uuid)
         ORDER BY distance_m, id LIMIT $7"
    );
    let (distance, id) = after.map(|(distance, id)| (distance, id)).unzip();
    let home = region.tag();
    let parameters: [&(dyn ToSql + Sync); 9] =
        [&q, &q.map(containing), &latitude, &longitude, &distance, &id, &count, &home.as_slice(), &among];
    let rows = sql::cached(client, &query, &parameters).await?;
    rows.iter().map(|row| Ok((cinema(app, row, region)?, row.try_get("distance_m")?))).collect()
}

/// Replaces outdated search keys; returns their number.
pub async fn update_search_keys(client: &impl GenericClient) -> Result<u64, Error> {
    let select = "SELECT id, name, address, name_key, search_key, version FROM cinemas";
    let update = "UPDATE cinemas SET name_key = $3, search_key = $4 WHERE id = $1 AND version = $2";
    let mut updated = 0;
    for cinema in client.query(select, &[]).await? {
        let name: &str = cinema.get("name");
        let (name_key, search_key) = (fold(name), search_key(name, cinema.get("address")));
        let (old_name_key, old_search_key): (&str, &str) = (cinema.get("name_key"), cinema.get("search_key"));
        if (name_key.as_str(), search_key.as_str()) != (old_name_key, old_search_key) {
            let (id, version): (Uuid, i64) = (cinema.get("id"), cinema.get("version"));
            updated += client.execute(update, &[&id, &version, &name_key, &search_key]).await?;
        }
    }
    Ok(updated)
}
