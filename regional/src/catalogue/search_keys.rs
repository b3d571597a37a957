//! Brings the search keys of films and cinemas up to date. They are results of `text::fold`, which may differ between two
//! releases; searches compare them with a text that this release has folded.

use deadpool_postgres::Pool;

use crate::catalogue::{cinemas, movies};
use crate::runtime::app::App;
use crate::runtime::feature::Feature;

pub const FEATURE: Feature = Feature { tasks, ..Feature::NONE };

fn tasks(app: &App) {
    tokio::spawn(run(app.pool.clone()));
}

/// Runs once, at the start of a process. After a failure, the next start repeats it.
async fn run(pool: Pool) {
    let updated = async {
        let client = pool.get().await?;
        anyhow::Ok(
            movies::store::update_search_keys(&client).await? + cinemas::update_search_keys(&client).await?,
        )
    };
    match updated.await {
        Ok(0) => {}
        Ok(updated) => tracing::info!(updated, "updated the search keys of films and cinemas"),
        Err(error) => tracing::warn!(%error, "cannot update the search keys of films and cinemas"),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::testing::TestRegion;

    #[tokio::test]
    async fn keys_of_an_earlier_release_are_replaced() {
        let region = TestRegion::start(None).await;
        let cinema = json!({"name": "Кинотеатр Ёлка", "address": "Łódź", "latitude": 52.5, "longitude": 13.4,
                            "time_zone": "Europe/Warsaw", "currency": "PLN"});
        assert_eq!(region.write("POST", "/v1/cinemas", cinema).await.status, 201);
        let client = region.app.db().await.unwrap();
        client
            .batch_execute(
                "INSERT INTO movies (id, title, title_key, version)
                 SELECT gen_random_uuid(), 'Ёлки ' || n, 'old', 1 FROM generate_series(1, 3) AS n;
                 UPDATE cinemas SET name_key = 'old', search_key = 'old'",
            )
            .await
            .unwrap();
        let found = async |path: &str| region.get(path).await.body["items"].as_array().unwrap().len();
        let (films, cinemas) = ("/v1/movies?q=%D0%B5%D0%BB%D0%BA%D0%B8", "/v1/cinemas?q=lodz");
        assert_eq!((found(films).await, found(cinemas).await), (0, 0));
        super::run(region.app.pool.clone()).await;
        assert_eq!((found(films).await, found(cinemas).await), (3, 1));
        assert_eq!(crate::catalogue::movies::store::update_search_keys(&client).await.unwrap(), 0);
    }
}
