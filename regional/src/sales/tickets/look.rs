//! The brand and the poster on a ticket, and the queue in which files are drawn.

use std::sync::Arc;

use capped::Turns;
use common::{CinemaId, MovieId, Problem, RegionName};
use domain::Created;
use papers::picture::Cache;
use papers::{Brand, Picture};

use crate::catalogue::brands;
use crate::catalogue::movies::posters;
use crate::runtime::app::App;

static PICTURES: Cache = Cache::new();
/// Drawing takes at most one core from the sales.
static DRAWING: Turns<()> = Turns::new(1);
/// Pictures have their own queue, so that a slow one delays no ticket whose pictures are ready.
static REDUCING: Turns<String> = Turns::new(1);

pub(super) struct Look {
    pub brand: Brand,
    pub poster: Option<Arc<Picture>>,
}

impl Look {
    /// A ticket admits without them, so what cannot be read is left out.
    pub async fn of(app: &App, facts: &Created) -> Self {
        let mut brand = brand(app, facts.cinema).await.ok().flatten().unwrap_or_default();
        if brand.name == Brand::default().name {
            brand.name.clone_from(&facts.cinema_name);
        }
        Self { brand, poster: poster(app, &facts.home, facts.movie).await.unwrap_or_default() }
    }
}

async fn brand(app: &App, cinema: CinemaId) -> Result<Option<Brand>, Problem> {
    let Some(brand) = brands::of_cinema(app, cinema).await? else { return Ok(None) };
    let logo = match &brand.logo {
        Some(logo) => {
            let reduced =
                async { reduce(Picture::logo, &logo.url, brands::logo(app, brand.company_id).await?).await };
            PICTURES.get(logo.url.as_bytes(), reduced).await?
        }
        None => None,
    };
    // A region does not know the platform's public address.
    let origin = brand.host.as_ref().map(|host| format!("https://{host}"));
    Ok(Some(Brand::of(&brand, logo, origin.as_deref())))
}

/// The film's uploaded poster in this region.
pub async fn poster(app: &App, region: &RegionName, movie: MovieId) -> Result<Option<Arc<Picture>>, Problem> {
    let Some(url) = posters::urls(app, region, &[movie]).await?.remove(&movie) else { return Ok(None) };
    let reduced = async {
        let file = posters::image(app, region, movie).await?;
        reduce(Picture::poster, &url, file).await
    };
    PICTURES.get(url.as_bytes(), reduced).await
}

async fn reduce(
    how: fn(&[u8]) -> std::io::Result<Option<Picture>>,
    url: &str,
    file: Option<Vec<u8>>,
) -> Result<Option<Picture>, Problem> {
    let Some(file) = file else { return Ok(None) };
    REDUCING
        .run(url.to_owned(), move || how(&file))
        .await
        .map_err(Problem::internal)?
        .map_err(Problem::internal)
}

pub(super) async fn draw<T: Send + 'static>(job: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
    DRAWING.run((), job).await.map_err(Problem::internal)
}
