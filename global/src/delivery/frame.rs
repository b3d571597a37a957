//! What a company adds to its customers' mails: its look, its addresses and its host.

use std::collections::HashMap;
use std::sync::Arc;

use common::CompanyId;
use lettre::Address;
use papers::picture::Cache;
use papers::{Brand, Picture};

use crate::companies::shop;
use crate::runtime::app::App;
use crate::runtime::fault::Result;

static LOGOS: Cache = Cache::new();

#[derive(Default)]
pub struct Frame {
    pub brand: Brand,
    /// Replaces the name in `mail.from`.
    pub name: Option<String>,
    pub sender: Option<Address>,
    pub reply_to: Option<Address>,
    /// Replaces `mail.link_url`.
    pub origin: Option<String>,
}

/// The frames of one batch of mails.
#[derive(Default)]
pub struct Frames(HashMap<Option<CompanyId>, Arc<Frame>>);

impl Frames {
    /// `None`: that of the only company, or else the platform's.
    pub async fn of(&mut self, app: &App, company: Option<CompanyId>) -> Result<Arc<Frame>> {
        if let Some(frame) = self.0.get(&company) {
            return Ok(frame.clone());
        }
        let frame = Arc::new(load(app, company).await?);
        self.0.insert(company, frame.clone());
        Ok(frame)
    }
}

async fn load(app: &App, company: Option<CompanyId>) -> Result<Frame> {
    let Some(shop) = shop::for_mail(&app.db().await?, company).await? else { return Ok(Frame::default()) };
    let logo = match (&shop.brand.logo, shop.logo) {
        (Some(logo), Some(file)) => {
            let reduced = async { tokio::task::spawn_blocking(move || Picture::logo(&file)).await? };
            LOGOS.get(logo.url.as_bytes(), reduced).await.map_err(common::Problem::internal)?
        }
        _ => None,
    };
    let platform = &app.config.mail.link_url;
    let origin = (!platform.is_empty()).then(|| shop.brand.origin(platform));
    let brand = Brand::of(&shop.brand, logo, origin.as_deref());
    let address = |text: Option<String>| common::email::canonical(&text?).parse::<Address>().ok();
    Ok(Frame {
        name: shop.brand.name.is_some().then(|| brand.name.clone()),
        brand,
        sender: address(shop.sender),
        reply_to: address(shop.reply_to),
        origin,
    })
}
