//! The public calls for brands.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::brand::{Brand, BrandList, ListedBrand};
use common::http::{Json, Path};
use common::{CompanyId, Problem};
use data_encoding::HEXLOWER;
use http::header;
use sha2::{Digest, Sha256};

use super::store::{self, BrandWithTexts};
use crate::catalogue::cinemas;
use crate::runtime::app::App;

/// List the brands
///
/// One for each company with a shop or a cinema, so at most 1,000. A change of a shop appears within seconds.
#[utoipa::path(
    get, path = "/v1/brands", tag = "cinemas", operation_id = "list_brands",
    responses((status = 200, description = "All brands", body = BrandList))
)]
pub async fn list(State(app): State<App>) -> Result<Json<BrandList>, Problem> {
    let mut cinemas = cinemas::by_company(&app).await?;
    let mut items = Vec::new();
    for brand in store::all(&app).await? {
        items.push(ListedBrand { cinema_ids: cinemas.remove(&brand.company_id).unwrap_or_default(), brand });
    }
    items.extend(
        cinemas.into_iter().map(|(id, cinema_ids)| ListedBrand { brand: Brand::plain(id), cinema_ids }),
    );
    Ok(Json(BrandList { items }))
}

/// Read a company's brand and legal texts
#[utoipa::path(
    get, path = "/v1/brands/{id}", tag = "cinemas", operation_id = "get_brand",
    params(("id" = CompanyId, Path, description = "The company")),
    responses((status = 200, description = "The brand", body = BrandWithTexts))
)]
pub async fn read(
    State(app): State<App>,
    Path(id): Path<CompanyId>,
) -> Result<Json<BrandWithTexts>, Problem> {
    store::with_texts(&app, id).await?.map(Json).ok_or_else(|| Problem::not_found("company"))
}

/// Read a logo
///
/// A brand's `logo.url` is a path of this call. The image at a path never changes.
#[utoipa::path(
    get, path = "/v1/brands/{id}/logos/{digest}", tag = "cinemas", operation_id = "get_logo",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("digest" = String, Path, description = "The SHA-256 digest of the image, in hexadecimal"),
    ),
    responses((status = 200, description = "The image", content((Vec<u8> = "image/png"))))
)]
pub async fn logo(
    State(app): State<App>,
    Path((id, digest)): Path<(CompanyId, String)>,
) -> Result<Response, Problem> {
    let file = store::logo(&app, id).await?.filter(|file| HEXLOWER.encode(&Sha256::digest(file)) == digest);
    let headers =
        [(header::CONTENT_TYPE, "image/png"), (header::CACHE_CONTROL, "public, max-age=31536000, immutable")];
    Ok((headers, file.ok_or_else(|| Problem::not_found("logo"))?).into_response())
}
