//! The mail of an invitation. It is the same whether or not the address has an account.

use uuid::Uuid;

use super::store;
use crate::outbox::texts::{Text, access};
use crate::outbox::tokens;
use crate::runtime::app::App;
use crate::runtime::fault::Result;

pub fn token(app: &App, mail: Uuid) -> String {
    tokens::derive_for(&app.sealing, "invitation", mail)
}

/// `None` if the invitation has ended, or was sent again, while this mail waited.
pub async fn compose(app: &App, mail: Uuid) -> Result<Option<Text>> {
    let Some((company, language)) = store::for_mail(&app.db().await?, mail).await? else { return Ok(None) };
    let locale = app.locale(language.as_deref());
    let access = access(locale, "invitation", &token(app, mail), &app.config.mail.link_url);
    Ok(Some(Text::new(locale, "invitation", &[("company", &company), ("access", &access)])))
}
