//! The region's copy of the companies' brands, logos and legal texts, so that pages and PDFs have them while `global` is
//! away.

mod http;
mod store;

use common::authz::Permission;
use common::brand::Brand;
use common::{CinemaId, Problem};

pub use self::store::{logo, put};
use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature = Feature {
    routes: router![[http::list], [http::read], [http::logo]],
    permissions: PERMISSIONS,
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/brands", Permission::Public),
    ("GET", "/v1/brands/{id}", Permission::Public),
    ("GET", "/v1/brands/{id}/logos/{digest}", Permission::Public),
];

/// `None` if the cinema's company has not set up its shop.
pub async fn of_cinema(app: &App, cinema: CinemaId) -> Result<Option<Brand>, Problem> {
    let company = cinemas::company_of(app, cinema).await?;
    store::brand(app, company.unwrap_or_else(|| app.config.payments.company_of(cinema))).await
}

/// Whether the payment provider may send a customer of this cinema to the URL.
pub async fn may_return_to(app: &App, cinema: CinemaId, url: &str) -> Result<bool, Problem> {
    Ok(app.provider.may_return_to(url)
        || of_cinema(app, cinema).await?.is_some_and(|brand| brand.is_own_url(url)))
}
