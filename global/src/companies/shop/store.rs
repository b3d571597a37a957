//! Shops in Postgres. Writers hold the feed's lock.

use common::brand::{Brand, LegalText, Logo};
use common::proto::feed::{self as proto, Update, update};
use common::{CompanyId, Problem};
use data_encoding::{BASE64, HEXLOWER};
use deadpool_postgres::GenericClient;
use sha2::{Digest, Sha256};
use tokio_postgres::Row;

use super::settings::{Confirmed, ShopSettings};
use super::{MailBrand, logo};
use crate::runtime::db;
use crate::runtime::fault::Result;

/// The columns of [`brand`].
const BRAND: &str = "company_id, name, colour, logo, confirmed_host,
                     ARRAY[terms IS NOT NULL, privacy IS NOT NULL, imprint IS NOT NULL] AS has_texts";

pub struct Stored {
    pub settings: ShopSettings,
    pub confirmed: Confirmed,
    pub version: i64,
}

fn brand(row: &Row) -> Brand {
    let company_id = CompanyId(row.get("company_id"));
    let logo = row.get::<_, Option<&[u8]>>("logo").and_then(|file| {
        let (width, height) = logo::size(file)?;
        let url = format!("/v1/brands/{company_id}/logos/{}", HEXLOWER.encode(&Sha256::digest(file)));
        Some(Logo { url, width, height })
    });
    let texts = LegalText::ALL.into_iter().zip(row.get::<_, Vec<bool>>("has_texts"));
    let texts = texts.filter_map(|(text, exists)| exists.then_some(text)).collect();
    Brand {
        company_id,
        name: row.get("name"),
        colour: row.get("colour"),
        host: row.get("confirmed_host"),
        logo,
        texts,
    }
}

pub async fn find(db: &impl GenericClient, id: CompanyId) -> Result<Stored> {
    let sql = "SELECT s.name, colour, logo, host, sender, reply_to, terms, privacy, imprint,
                      confirmed_host, confirmed_sender, coalesce(s.version, 0) AS version
                 FROM companies c LEFT JOIN shops s ON s.company_id = c.id WHERE c.id = $1";
    let row = db::row(db, sql, &[&id.0]).await?.ok_or_else(|| Problem::not_found("company"))?;
    let settings = ShopSettings {
        name: row.get("name"),
        colour: row.get("colour"),
        logo: row.get::<_, Option<&[u8]>>("logo").map(|file| BASE64.encode(file)),
        host: row.get("host"),
        sender: row.get("sender"),
        reply_to: row.get("reply_to"),
        terms: row.get("terms"),
        privacy: row.get("privacy"),
        imprint: row.get("imprint"),
    };
    let confirmed = Confirmed { host: row.get("confirmed_host"), sender: row.get("confirmed_sender") };
    Ok(Stored { settings, confirmed, version: row.get("version") })
}

pub async fn put(db: &impl GenericClient, id: CompanyId, shop: &Stored, position: i64) -> Result<()> {
    let sql = "INSERT INTO shops (company_id, name, colour, logo, host, sender, reply_to, terms, privacy, imprint,
                                  confirmed_host, confirmed_sender, version, position)
               VALUES ($1, $2, $3, decode($4, 'base64'), $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
               ON CONFLICT (company_id) DO UPDATE
                  SET name = $2, colour = $3, logo = excluded.logo, host = $5, sender = $6, reply_to = $7, terms = $8,
                      privacy = $9, imprint = $10, confirmed_host = $11, confirmed_sender = $12, version = $13,
                      position = $14";
    let ShopSettings { name, colour, logo, host, sender, reply_to, terms, privacy, imprint } = &shop.settings;
    let params: &db::Params<'_> = &[
        &id.0,
        name,
        colour,
        logo,
        host,
        sender,
        reply_to,
        terms,
        privacy,
        imprint,
        &shop.confirmed.host,
        &shop.confirmed.sender,
        &shop.version,
        &position,
    ];
    db::execute(db, sql, params).await
}

/// Whether another company uses the host name, and the sender.
pub async fn are_taken(
    db: &impl GenericClient,
    id: CompanyId,
    wanted: &ShopSettings,
) -> Result<(bool, bool)> {
    let sql = "SELECT EXISTS (SELECT FROM shops WHERE company_id <> $1 AND confirmed_host = $2),
                      EXISTS (SELECT FROM shops WHERE company_id <> $1 AND confirmed_sender = $3)";
    let row = db::one(db, sql, &[&id.0, &wanted.host, &wanted.sender]).await?;
    Ok((row.get(0), row.get(1)))
}

/// Without a company: that of a platform which has only one.
pub async fn for_mail(db: &impl GenericClient, company: Option<CompanyId>) -> Result<Option<MailBrand>> {
    let sql = format!(
        "SELECT {BRAND}, confirmed_sender, reply_to FROM shops
          WHERE company_id = coalesce($1::uuid, (SELECT (array_agg(id))[1] FROM companies HAVING count(*) = 1))"
    );
    Ok(db::row(db, &sql, &[&company.map(|id| id.0)]).await?.map(|row| MailBrand {
        brand: brand(&row),
        logo: row.get("logo"),
        sender: row.get("confirmed_sender"),
        reply_to: row.get("reply_to"),
    }))
}

/// The updates of the feed after a position.
pub async fn changed_after(db: &impl GenericClient, after: i64, limit: i64) -> Result<Vec<Update>> {
    let sql = format!(
        "SELECT {BRAND}, terms, privacy, imprint, position FROM shops WHERE position > $1 ORDER BY position LIMIT $2"
    );
    let update = |row: &Row| {
        let shop = proto::Shop {
            brand: serde_json::json!(brand(row)).to_string(),
            logo: row.get::<_, Option<Vec<u8>>>("logo").map(Into::into),
            terms: row.get("terms"),
            privacy: row.get("privacy"),
            imprint: row.get("imprint"),
        };
        Update { position: row.get("position"), update: Some(update::Update::Shop(shop)) }
    };
    Ok(db::rows(db, &sql, &[&after, &limit]).await?.iter().map(update).collect())
}
