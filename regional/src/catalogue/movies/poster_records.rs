//! The records of a region's journal of posters, and their tables: `posters` in that region, `poster_copies` in the others.

use common::MovieId;
use data_encoding::BASE64;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use tokio_postgres::Row;

use crate::runtime::app::App;
use crate::runtime::records::{Owner, Record, Tables};
use crate::runtime::sql::Params;

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct PosterRecord {
    pub movie_id: MovieId,
    pub media_type: String,
    /// In base64.
    pub image: String,
}

const WRITE_OWN: &str = "
INSERT INTO posters (movie_id, digest, media_type, image) VALUES ($1, $2, $3, $4)
    ON CONFLICT (movie_id) DO UPDATE SET digest = $2, media_type = $3, image = $4";

const WRITE_COPY: &str = "
INSERT INTO poster_copies (movie_id, digest, media_type, image, home) VALUES ($1, $2, $3, $4, $5)
    ON CONFLICT (home, movie_id) DO UPDATE SET digest = $2, media_type = $3, image = $4";

/// Executes the first statement in the posters' own region. Others execute the second, with the tag of that region as
/// its last parameter.
async fn execute(tables: &Tables<'_>, [own, copy]: [&str; 2], parameters: Params<'_>) -> anyhow::Result<()> {
    if tables.is_home {
        return tables.execute(own, parameters).await;
    }
    let home = tables.owner.home_tag().to_vec();
    let mut parameters = parameters.to_vec();
    parameters.push(&home);
    tables.execute(copy, &parameters).await
}

impl Record for PosterRecord {
    const KIND: &'static str = "poster";
    const TABLE: &'static str = "posters";
    const IS_OF_REGION: bool = true;

    fn key(&self, _: &Owner) -> String {
        self.movie_id.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let image = BASE64.decode(self.image.as_bytes())?;
        let digest = Sha256::digest(&image).to_vec();
        execute(tables, [WRITE_OWN, WRITE_COPY], &[&self.movie_id.0, &digest, &self.media_type, &image]).await
    }

    async fn delete(tables: &Tables<'_>, key: &str) -> anyhow::Result<()> {
        let movie: MovieId = key.parse()?;
        let own = "DELETE FROM posters WHERE movie_id = $1";
        execute(tables, [own, "DELETE FROM poster_copies WHERE movie_id = $1 AND home = $2"], &[&movie.0])
            .await
    }

    async fn clear(tables: &Tables<'_>) -> anyhow::Result<()> {
        execute(tables, ["DELETE FROM posters", "DELETE FROM poster_copies WHERE home = $1"], &[]).await
    }

    async fn existing(app: &App, _: &Owner) -> anyhow::Result<Vec<Self>> {
        let select = "SELECT movie_id, media_type, image FROM posters ORDER BY movie_id";
        let rows = app.pool.get().await?.query(select, &[]).await?;
        let stored = |row: Row| Self {
            movie_id: MovieId(row.get("movie_id")),
            media_type: row.get("media_type"),
            image: BASE64.encode(row.get("image")),
        };
        Ok(rows.into_iter().map(stored).collect())
    }
}
