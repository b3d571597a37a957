//! How a company appears to its customers: the name of its shop, one colour and its legal texts. Everybody may read them.
//!
//! Invariant: the texts are plain text and the colour is `#rrggbb`, so no page has to take either as markup.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Conditions, Json, Path, reject_invalid_fields, with_etag};
use common::problem::ProblemDetails;
use common::{CompanyId, FieldError, Problem, text};
use deadpool_postgres::GenericClient;
use http::{HeaderValue, StatusCode, header};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::client::Client;
use crate::fault::Result;
use crate::{audit, db, platform_version};

/// The platform version whose pages show a shop.
const VERSION: u32 = 3;
const MAX_NAME_CHARS: usize = 60;
const MAX_TEXT_CHARS: usize = 50_000;
/// Every customer's page asks for the brand.
const BRAND_CACHING: HeaderValue = HeaderValue::from_static("public, max-age=60");

/// An absent or blank value is `null`. In the texts, an empty line ends a paragraph, and a line that begins with `# ` is a
/// heading. There is no other markup.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"name": "Northern Lights", "colour": "#0b6e4f", "imprint": "Northern Lights Cinemas Ltd"})))]
pub struct ShopSettings {
    /// Stands at the top of the pages of the company's cinemas.
    #[schema(max_length = 60)]
    name: Option<String>,
    /// The pages lighten or darken it as far as a readable contrast needs.
    #[schema(max_length = 7, example = "#0b6e4f")]
    colour: Option<String>,
    #[schema(max_length = 50_000)]
    terms: Option<String>,
    #[schema(max_length = 50_000)]
    privacy: Option<String>,
    #[schema(max_length = 50_000)]
    imprint: Option<String>,
}

/// A company's shop with its legal texts.
#[derive(Serialize, ToSchema)]
pub struct Shop {
    company_id: CompanyId,
    name: Option<String>,
    #[schema(example = "#0b6e4f")]
    colour: Option<String>,
    terms: Option<String>,
    privacy: Option<String>,
    imprint: Option<String>,
    /// 0 until the first change; the `ETag` is derived from it.
    version: i64,
}

#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum LegalText {
    Terms,
    Privacy,
    Imprint,
}

/// What a customer's page needs of a shop.
#[derive(Serialize, ToSchema)]
pub struct Brand {
    company_id: CompanyId,
    name: Option<String>,
    #[schema(example = "#0b6e4f")]
    colour: Option<String>,
    /// The legal texts that the shop has.
    texts: Vec<LegalText>,
}

impl ShopSettings {
    fn normalized(self) -> Self {
        let clean = |value: Option<String>| {
            let lines = value.map(|text| text.replace("\r\n", "\n").replace('\r', "\n"));
            lines.as_deref().map(text::clean).filter(|text| !text.is_empty())
        };
        Self {
            name: clean(self.name),
            colour: clean(self.colour).map(|colour| colour.to_ascii_lowercase()),
            terms: clean(self.terms),
            privacy: clean(self.privacy),
            imprint: clean(self.imprint),
        }
    }

    fn texts(&self) -> [(&'static str, Option<&str>); 3] {
        [
            ("terms", self.terms.as_deref()),
            ("privacy", self.privacy.as_deref()),
            ("imprint", self.imprint.as_deref()),
        ]
    }

    fn errors(&self) -> Vec<FieldError> {
        let mut errors = Vec::new();
        let mut refuse =
            |field: &str, message: String| errors.push(FieldError { field: field.into(), message });
        if self
            .name
            .as_ref()
            .is_some_and(|name| !text::is_within(name, MAX_NAME_CHARS) || text::has_control(name))
        {
            refuse("name", format!("must be one line of 1 to {MAX_NAME_CHARS} characters"));
        }
        if self.colour.as_deref().is_some_and(|colour| !is_colour(colour)) {
            refuse("colour", "must be `#` and six hexadecimal digits, such as #0b6e4f".into());
        }
        for (field, value) in self.texts() {
            let is_control = |c: char| c.is_control() && !matches!(c, '\n' | '\t');
            if value
                .is_some_and(|value| !text::is_within(value, MAX_TEXT_CHARS) || value.contains(is_control))
            {
                refuse(
                    field,
                    format!("must be at most {MAX_TEXT_CHARS} characters, without control characters"),
                );
            }
        }
        errors
    }

    /// An imprint has personal data, so the audit log gets only the names of the texts that differ from `other`.
    fn for_audit(&self, other: &Self) -> serde_json::Value {
        let pairs = self.texts().into_iter().zip(other.texts());
        let changed: Vec<&str> =
            pairs.filter(|(own, other)| own != other).map(|((name, _), _)| name).collect();
        serde_json::json!({"name": self.name, "colour": self.colour, "changed": changed})
    }

    fn into_shop(self, company_id: CompanyId, version: i64) -> Shop {
        let Self { name, colour, terms, privacy, imprint } = self;
        Shop { company_id, name, colour, terms, privacy, imprint, version }
    }
}

fn is_colour(text: &str) -> bool {
    text.strip_prefix('#')
        .is_some_and(|digits| digits.len() == 6 && digits.bytes().all(|b| b.is_ascii_hexdigit()))
}

/// The settings and their version.
async fn find(db: &impl GenericClient, id: CompanyId) -> Result<(ShopSettings, i64)> {
    let sql = "SELECT s.name, s.colour, s.terms, s.privacy, s.imprint, coalesce(s.version, 0) AS version
                 FROM companies c LEFT JOIN shops s ON s.company_id = c.id WHERE c.id = $1";
    let row = db::row(db, sql, &[&id.0]).await?.ok_or_else(|| Problem::not_found("company"))?;
    let [name, colour, terms, privacy, imprint] =
        ["name", "colour", "terms", "privacy", "imprint"].map(|column| row.get::<_, Option<String>>(column));
    Ok((ShopSettings { name, colour, terms, privacy, imprint }, row.get("version")))
}

/// Read a company's shop with its legal texts.
#[utoipa::path(get, path = "/v1/companies/{id}/shop", tag = "accounts", operation_id = "get_shop",
    params(("id" = CompanyId, Path, description = "The company")),
    responses(
        (status = 200, description = "The shop", body = Shop,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 304, description = "The caller's copy is current")))]
pub async fn get(
    State(app): State<App>,
    conditions: Conditions,
    Path(id): Path<CompanyId>,
) -> Result<Response> {
    let (settings, version) = find(&app.db().await?, id).await?;
    Ok(conditions.answer(version, &settings.into_shop(id, version)))
}

/// Read a shop's name and colour. The response may be cached for a minute.
#[utoipa::path(get, path = "/v1/companies/{id}/brand", tag = "accounts", operation_id = "get_brand",
    params(("id" = CompanyId, Path, description = "The company")),
    responses(
        (status = 200, description = "The shop without its texts", body = Brand),
        (status = 304, description = "The caller's copy is current")))]
pub async fn brand(
    State(app): State<App>,
    conditions: Conditions,
    Path(id): Path<CompanyId>,
) -> Result<Response> {
    let sql = "SELECT s.name, s.colour, s.terms IS NOT NULL AS terms, s.privacy IS NOT NULL AS privacy,
                      s.imprint IS NOT NULL AS imprint, coalesce(s.version, 0) AS version
                 FROM companies c LEFT JOIN shops s ON s.company_id = c.id WHERE c.id = $1";
    let row = db::row(&app.db().await?, sql, &[&id.0]).await?.ok_or_else(|| Problem::not_found("company"))?;
    let all = [("terms", LegalText::Terms), ("privacy", LegalText::Privacy), ("imprint", LegalText::Imprint)];
    let texts =
        all.into_iter().filter(|(column, _)| row.get::<_, bool>(*column)).map(|(_, text)| text).collect();
    let brand = Brand { company_id: id, name: row.get("name"), colour: row.get("colour"), texts };
    let mut response = conditions.answer(row.get("version"), &brand);
    response.headers_mut().insert(header::CACHE_CONTROL, BRAND_CACHING);
    Ok(response)
}

/// Replace a shop's name, colour and legal texts.
#[utoipa::path(put, path = "/v1/companies/{id}/shop", tag = "accounts", operation_id = "replace_shop",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        ("If-Match" = Option<String>, Header, description = "Only if the shop is still at this `ETag`")),
    request_body = ShopSettings,
    responses(
        (status = 200, description = "The shop as it is now", body = Shop),
        (status = 409, description = "`upgrade-not-finished`", body = ProblemDetails,
            content_type = "application/problem+json"),
        (status = 412, description = "`precondition-failed`", body = ProblemDetails,
            content_type = "application/problem+json")))]
pub async fn replace(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path(id): Path<CompanyId>,
    Json(settings): Json<ShopSettings>,
) -> Result<Response> {
    let settings = settings.normalized();
    reject_invalid_fields(settings.errors())?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    platform_version::require(&tx, VERSION).await?;
    // The shop may have no row to lock yet.
    db::run(&tx, "SELECT FROM companies WHERE id = $1 FOR NO KEY UPDATE", &[&id.0]).await?;
    let (before, version) = find(&tx, id).await?;
    conditions.require_version(version)?;
    if settings == before {
        return Ok(with_etag(StatusCode::OK, version, &before.into_shop(id, version)));
    }
    let sql = "INSERT INTO shops (company_id, name, colour, terms, privacy, imprint, version)
               VALUES ($1, $2, $3, $4, $5, $6, $7)
               ON CONFLICT (company_id) DO UPDATE
                  SET name = $2, colour = $3, terms = $4, privacy = $5, imprint = $6, version = $7";
    let (ShopSettings { name, colour, terms, privacy, imprint }, version) = (&settings, version + 1);
    db::run(&tx, sql, &[&id.0, name, colour, terms, privacy, imprint, &version]).await?;
    let entry = audit::Entry {
        actor: authorized.user(),
        action: "company.shop",
        target: id.to_string(),
        before: Some(before.for_audit(&settings)),
        after: Some(settings.for_audit(&before)),
        address: &client.address,
    };
    audit::write_for(&tx, id, entry).await?;
    tx.commit().await?;
    Ok(with_etag(StatusCode::OK, version, &settings.into_shop(id, version)))
}
