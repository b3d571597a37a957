//! Mails whose subject and text their feature has composed. They may contain a secret, so the outbox stores them sealed.

use common::{CompanyId, Problem, UserId};
use data_encoding::BASE64;
use deadpool_postgres::GenericClient;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::Kind;
use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::fault::Result;

const CONTEXT: &str = "letter";

#[derive(Default, Serialize, Deserialize)]
pub struct Letter {
    pub subject: String,
    /// Paragraphs of plain text. A last one that says `Marquee` becomes the company's name.
    pub body: String,
    pub language: Option<String>,
    pub company: Option<CompanyId>,
    /// The line of the body that becomes a button.
    pub link: Option<String>,
    /// The paragraph that is set large.
    pub highlight: Option<String>,
}

/// Returns false if the outbox knows the id. The mail is erased with the account `user`. Wake `order_mail_sender` after the commit.
pub async fn enqueue(
    app: &App,
    db: &impl GenericClient,
    id: Uuid,
    user: Option<UserId>,
    address: &str,
    letter: &Letter,
) -> Result<bool> {
    let text =
        BASE64.encode(&app.sealing.seal(CONTEXT, &serde_json::to_vec(letter).map_err(Problem::internal)?));
    let sql = "INSERT INTO mail_outbox (id, channel, kind, user_id, address, text) VALUES ($1, 'order', $2, $3, $4, $5)
               ON CONFLICT (id) DO NOTHING";
    Ok(db::run(db, sql, &[&id, &Kind::Letter.as_str(), &user.map(|user| user.0), &address, &text]).await? > 0)
}

pub fn open(app: &App, stored: &str) -> Option<Letter> {
    serde_json::from_slice(&app.sealing.open(CONTEXT, &BASE64.decode(stored.as_bytes()).ok()?).ok()?).ok()
}
