//! The mail of an invitation. It is the same whether or not the address has an account.

use uuid::Uuid;

use super::store;
use crate::app::App;
use crate::fault::Result;
use crate::language::fill;
use crate::mail::texts::{Text, access};
use crate::mail::tokens;

pub(super) fn token(app: &App, mail: Uuid) -> String {
    tokens::derive_for(&app.sealing, "invitation", mail)
}

/// `None` if the invitation has ended, or was sent again, while this mail waited.
pub async fn compose(app: &App, mail: Uuid) -> Result<Option<Text>> {
    let Some((company, language)) = store::for_mail(&app.db().await?, mail).await? else { return Ok(None) };
    let text = &app.texts(language.as_deref()).invitation;
    let access = access(text, "invitation", &token(app, mail), &app.config.mail.link_url);
    let body = fill(&text.body, &[("company", &company), ("access", &access)]);
    Ok(Some(Text { subject: &text.subject, body }))
}
