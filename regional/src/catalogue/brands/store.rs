//! The table `brands`.

use common::brand::Brand;
use common::proto::feed::Shop;
use common::{CompanyId, Problem};
use deadpool_postgres::Transaction;
use tokio_postgres::types::Json;
use tokio_postgres::{Error, Row};

use crate::runtime::app::App;

/// A brand with its legal texts. They are plain text: an empty line ends a paragraph, and a line that begins with `# ` is
/// a heading.
#[derive(serde::Serialize, utoipa::ToSchema)]
pub struct BrandWithTexts {
    #[serde(flatten)]
    brand: Brand,
    terms: Option<String>,
    privacy: Option<String>,
    imprint: Option<String>,
}

/// Stores the shop, unless another process of the region has stored a later one. An invalid one must not stop the feed.
pub async fn put(transaction: &Transaction<'_>, shop: &Shop, position: i64) -> Result<(), Error> {
    let Ok(brand) = serde_json::from_str::<Brand>(&shop.brand) else {
        tracing::error!(position, "the feed has a shop that cannot be read");
        return Ok(());
    };
    let upsert = "INSERT INTO brands AS b (company_id, brand, logo, terms, privacy, imprint, position)
                  VALUES ($1, $2, $3, $4, $5, $6, $7)
                  ON CONFLICT (company_id) DO UPDATE
                     SET brand = $2, logo = $3, terms = $4, privacy = $5, imprint = $6, position = $7
                   WHERE b.position < $7";
    let (id, logo, Shop { terms, privacy, imprint, .. }) = (brand.company_id.0, shop.logo.as_deref(), shop);
    transaction.execute(upsert, &[&id, &Json(brand), &logo, terms, privacy, imprint, &position]).await?;
    Ok(())
}

fn brand_in(row: &Row) -> Option<Brand> {
    row.get::<_, Option<Json<Brand>>>("brand").map(|json| json.0)
}

pub async fn brand(app: &App, company: CompanyId) -> Result<Option<Brand>, Problem> {
    let rows = app.query_cached("SELECT brand FROM brands WHERE company_id = $1", &[&company.0]).await?;
    Ok(rows.first().and_then(brand_in))
}

/// A PNG file.
pub async fn logo(app: &App, company: CompanyId) -> Result<Option<Vec<u8>>, Problem> {
    let rows = app.query_cached("SELECT logo FROM brands WHERE company_id = $1", &[&company.0]).await?;
    Ok(rows.first().and_then(|row| row.get(0)))
}

/// `None` for an unknown company.
pub async fn with_texts(app: &App, company: CompanyId) -> Result<Option<BrandWithTexts>, Problem> {
    let sql = "SELECT brand, terms, privacy, imprint FROM companies LEFT JOIN brands ON company_id = id WHERE id = $1";
    Ok(app.query_cached(sql, &[&company.0]).await?.pop().map(|row| BrandWithTexts {
        brand: brand_in(&row).unwrap_or_else(|| Brand::plain(company)),
        terms: row.get("terms"),
        privacy: row.get("privacy"),
        imprint: row.get("imprint"),
    }))
}

/// The one that changed last comes first.
pub async fn all(app: &App) -> Result<Vec<Brand>, Problem> {
    let rows = app.query("SELECT brand FROM brands ORDER BY position DESC", &[]).await?;
    Ok(rows.iter().filter_map(brand_in).collect())
}
