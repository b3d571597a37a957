//! Reading and replacing a shop's settings.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Conditions, Json, Path, Query, reject_invalid_fields, with_etag};
use common::{CompanyId, FieldError, Problem, email};
use deadpool_postgres::GenericClient;
use http::{StatusCode, Uri};
use lettre::message::Mailbox;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::logo;
use super::settings::{Confirmed, ShopSettings};
use super::store::{self, Stored};
use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, feed, platform_version};

/// A company's shop as its owner has entered it.
#[derive(Serialize, ToSchema)]
pub struct Shop {
    company_id: CompanyId,
    name: Option<String>,
    #[schema(example = "#0b6e4f")]
    colour: Option<String>,
    /// A PNG file in base64.
    logo: Option<String>,
    host: Option<String>,
    sender: Option<String>,
    reply_to: Option<String>,
    terms: Option<String>,
    privacy: Option<String>,
    imprint: Option<String>,
    confirmed: Confirmed,
    /// 0 until the first change; the `ETag` is derived from it.
    version: i64,
}

impl Shop {
    fn new(company_id: CompanyId, Stored { settings, confirmed, version }: Stored) -> Self {
        let ShopSettings { name, colour, logo, host, sender, reply_to, terms, privacy, imprint } = settings;
        Self {
            company_id,
            name,
            colour,
            logo,
            host,
            sender,
            reply_to,
            terms,
            privacy,
            imprint,
            confirmed,
            version,
        }
    }
}

#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Confirmation {
    /// Confirms that `host` and `sender` belong to the company. Needs the right `company:create`.
    confirm: Option<bool>,
}

/// Read the settings of a company's shop.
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
    let shop = Shop::new(id, store::find(&app.db().await?, id).await?);
    Ok(conditions.answer(shop.version, &shop))
}

/// Replace the settings of a company's shop.
#[utoipa::path(put, path = "/v1/companies/{id}/shop", tag = "accounts", operation_id = "replace_shop",
    params(
        ("id" = CompanyId, Path, description = "The company"),
        Confirmation,
        ("If-Match" = Option<String>, Header, description = "Only if the shop is still at this `ETag`")),
    request_body = ShopSettings,
    responses(
        (status = 200, description = "The shop as it is now", body = Shop),
        (status = 409, description = "`upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn replace(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path(id): Path<CompanyId>,
    Query(query): Query<Confirmation>,
    Json(settings): Json<ShopSettings>,
) -> Result<Response> {
    let confirms = query.confirm == Some(true);
    if confirms && !authorized.may(None, "company", "create") {
        return Err(Problem::forbidden().into());
    }
    let settings = checked(id, settings).await?;
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    platform_version::require(&tx, since::SHOPS).await?;
    let before = store::find(&tx, id).await?;
    conditions.require_version(before.version)?;
    reject_invalid_fields(foreign_addresses(&app, &tx, id, &settings).await?)?;
    let confirmed = before.confirmed.after(&settings, confirms);
    if settings == before.settings && confirmed == before.confirmed {
        return Ok(with_etag(StatusCode::OK, before.version, &Shop::new(id, before)));
    }
    let shop = Stored { settings, confirmed, version: before.version + 1 };
    let position = feed::allocate_positions(&tx, 1).await?;
    store::put(&tx, id, &shop, position).await?;
    let mut after = shop.settings.for_audit(&before.settings);
    after["confirmed"] = confirms.into();
    let entry = client
        .audit_entry(authorized.user(), "company.shop", id)
        .before(before.settings.for_audit(&shop.settings))
        .after(after);
    audit::write_for(&tx, id, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(with_etag(StatusCode::OK, shop.version, &Shop::new(id, shop)))
}

static LOGOS: capped::Turns<CompanyId> = capped::Turns::new(1);

/// The settings as they are stored.
async fn checked(company: CompanyId, settings: ShopSettings) -> Result<ShopSettings> {
    let mut settings = settings.normalized();
    reject_invalid_fields(settings.errors())?;
    if let Some(file) = settings.logo.take() {
        let drawn = LOGOS.run(company, move || logo::redrawn(&file)).await;
        settings.logo = Some(drawn.map_err(|_| Problem::internal("the logo was not drawn"))??);
    }
    Ok(settings)
}

/// The errors for a host name or a sender that the platform or another company uses.
async fn foreign_addresses(
    app: &App,
    db: &impl GenericClient,
    id: CompanyId,
    wanted: &ShopSettings,
) -> Result<Vec<FieldError>> {
    let mail = &app.config.mail;
    let host = mail.link_url.parse::<Uri>().ok().and_then(|url| url.host().map(str::to_owned));
    let sender = mail.from.parse::<Mailbox>().ok().map(|from| email::canonical(from.email.as_ref()));
    let taken = store::are_taken(db, id, wanted).await?;
    let fields = [("host", &wanted.host, host, taken.0), ("sender", &wanted.sender, sender, taken.1)];
    let errors = fields.into_iter().filter_map(|(field, wanted, platforms, is_taken)| {
        let message = if wanted.as_ref()?.eq_ignore_ascii_case(&platforms.unwrap_or_default()) {
            "is that of the whole platform; leave the field empty to use it"
        } else {
            is_taken.then_some("belongs to another company")?
        };
        Some(FieldError { field: field.into(), message: message.into() })
    });
    Ok(errors.collect())
}
