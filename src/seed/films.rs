//! The demo's films: those that it shows, with their titles and age ratings by country, and the whole catalogue.

use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use serde_json::Value;

use super::{IMPORTED_FILE, PARALLEL, data, id_of, items, plan};
use crate::api::{Api, encode};
use crate::import;
use crate::launcher::{Progress, Run};

/// How long to wait until a film that was created in `global` has reached a region through the feed.
const FEED_TIMEOUT: Duration = Duration::from_secs(30);

/// Creates the films that are shown, and gives them the facts that the list of films lacks.
pub async fn ensure_shown(api: &Api, films: &[data::Film]) -> anyhow::Result<()> {
    if find(api, films).await?.len() < films.len() {
        import::movies(api, data::films_csv(films)?, import::CSV, &Progress::silent()).await?;
    }
    stream::iter(wait_for(api, films, |_| true).await?.into_iter().zip(films))
        .map(|(movie, film)| async move {
            if !has_facts(&movie) {
                api.patch(&format!("/v1/movies/{}", id_of(&movie)?), &film.facts()).await?;
            }
            anyhow::Ok(())
        })
        .buffer_unordered(PARALLEL)
        .try_collect()
        .await
}

/// The films that are shown, once the gateway's region has them. It then also has all that `global` stored before.
pub async fn shown(api: &Api, films: &[data::Film]) -> anyhow::Result<Vec<plan::Film>> {
    let planned = |(movie, film): (Value, &data::Film)| {
        let runtime_min = movie["runtime_min"].as_i64().context("a film without a length")?;
        Ok(plan::Film { id: id_of(&movie)?, runtime_min, attributes: film.attributes.clone() })
    };
    wait_for(api, films, has_facts).await?.into_iter().zip(films).map(planned).collect()
}

fn has_facts(movie: &Value) -> bool {
    movie["external_ids"].is_object()
}

async fn wait_for(
    api: &Api,
    films: &[data::Film],
    is_ready: fn(&Value) -> bool,
) -> anyhow::Result<Vec<Value>> {
    let deadline = Instant::now() + FEED_TIMEOUT;
    loop {
        let found = find(api, films).await?;
        let ready = found.iter().filter(|movie| is_ready(movie)).count();
        if ready == films.len() {
            return Ok(found);
        }
        anyhow::ensure!(Instant::now() < deadline, "only {ready} of the {} films have arrived", films.len());
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// The films with these titles and a length in the catalogue of the gateway's region, in this order.
async fn find(api: &Api, films: &[data::Film]) -> anyhow::Result<Vec<Value>> {
    let found: Vec<Option<Value>> = stream::iter(films)
        .map(|data::Film { title, .. }| async move {
            let movies = api.get(&format!("/v1/movies?q={}&limit=20", encode(title))).await?;
            let is_it = |movie: &&Value| {
                movie["title"] == title.as_str()
                    && movie["runtime_min"].is_i64()
                    && movie["company_id"].is_null()
            };
            anyhow::Ok(items(&movies["items"]).find(is_it).cloned())
        })
        .buffered(PARALLEL)
        .try_collect()
        .await?;
    Ok(found.into_iter().flatten().collect())
}

/// Imports all films, unless an earlier run has done so, and waits until the last of them has reached every region.
pub async fn import_all(api: &Api, run: &Run, folder: &Path) -> anyhow::Result<()> {
    let file = folder.join(IMPORTED_FILE);
    let digest = ring::digest::digest(&ring::digest::SHA256, data::MOVIES_CSV.as_bytes());
    let digest = data_encoding::HEXLOWER.encode(digest.as_ref());
    if std::fs::read_to_string(&file).is_ok_and(|known| known == digest) {
        return Ok(());
    }
    let report = import::movies(api, data::MOVIES_CSV.into(), import::CSV, &Progress::silent()).await;
    let report = report.context("cannot import the films")?;
    if let Some(last) = report.last_created() {
        let deadline = Instant::now() + FEED_TIMEOUT;
        for (region, gateway) in &run.gateways {
            let api = api.at(gateway);
            let search = format!("/v1/movies?q={}&limit=20", encode(last));
            loop {
                let found = api.get(&search).await?;
                if items(&found["items"]).any(|m| m["title"] == last) {
                    break;
                }
                if Instant::now() >= deadline {
                    eprintln!("{region} has not received all films yet");
                    break;
                }
                tokio::time::sleep(Duration::from_millis(200)).await;
            }
        }
    }
    std::fs::write(&file, digest).with_context(|| format!("cannot write {}", file.display()))
}
