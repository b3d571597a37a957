//! Mails with a cinema's return to a distributor. The region has computed it; this service writes and sends the mail.
//!
//! Invariant: a mail's id comes from the region, and the outbox remembers it for a week. So the mail is sent once, even if
//! several regions ask for it.

use common::proto::notices::{Refusal, ReturnFilm, ReturnRequest};
use common::{UserId, email};
use jiff::civil::Date;
use lettre::message::header::ContentType;
use lettre::message::{Attachment, Mailbox};
use locales::Locale;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::outbox::texts::Text;
use crate::outbox::{Claimed, Kind};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::db;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};
use crate::transport::failure::SendError;
use crate::transport::mail::message_about;

const MAX_RECIPIENTS: usize = 5;

/// What the outbox stores as the text of such a mail.
#[derive(Serialize, Deserialize)]
struct Stored {
    subject: String,
    body: String,
    file_name: String,
    file: String,
}

/// Writes a mail for each recipient to the outbox, or none. Mails that staff ask for count for the limits on messages.
pub async fn enqueue(app: &App, request: ReturnRequest) -> Result<Refusal> {
    let valid = request.recipients.iter().map(|recipient| {
        let id: Uuid = recipient.mail_id.parse().ok()?;
        email::is_valid(&recipient.address).then(|| (id, email::canonical(&recipient.address)))
    });
    let Some(recipients) = valid.collect::<Option<Vec<_>>>().filter(|all| all.len() <= MAX_RECIPIENTS) else {
        return Ok(Refusal::InvalidAddress);
    };
    let staff = request.staff_id.parse::<UserId>().ok();
    let client = Client { address: request.staff_address.clone(), ..Client::default() };
    let stored = compose(app.locale(Some(&request.language)), request);
    let text = serde_json::to_string(&stored).map_err(common::Problem::internal)?;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    for (id, address) in &recipients {
        let sql =
            "INSERT INTO mail_outbox (id, channel, kind, address, text) VALUES ($1, 'order', $2, $3, $4)
                   ON CONFLICT (id) DO NOTHING";
        let is_new = db::run(&tx, sql, &[id, &Kind::DistributorReturn.as_str(), address, &text]).await? > 0;
        if let Some(staff) = staff.filter(|_| is_new) {
            message_limits::require(app, &tx, Channel::OrderMail, address, staff, &client).await?;
        }
    }
    tx.commit().await?;
    app.order_mail_sender.wake();
    Ok(Refusal::Unspecified)
}

fn compose(locale: Locale, request: ReturnRequest) -> Stored {
    let dates = [&request.from, &request.to].map(|day| day.parse::<Date>().unwrap_or_default());
    let [from, to] = dates.map(|day| day.strftime(&locale.text("numeric.date")).to_string());
    let period = if from == to {
        from
    } else {
        locale.format("distributor_return.period", &[("from", &from), ("to", &to)])
    };
    let film = |film: &ReturnFilm| {
        let heading = match film.external_ids.is_empty() {
            true => film.title.clone(),
            false => format!("{} ({})", film.title, film.external_ids.join(", ")),
        };
        let admissions = film.admissions.to_string();
        let figures = [("admissions", admissions.as_str()), ("gross", &film.gross), ("net", &film.net)];
        format!("{heading}\n{}", locale.format("distributor_return.figures", &figures))
    };
    let films = request.films.iter().map(film).collect::<Vec<_>>().join("\n\n");
    let values = [
        ("cinema", request.cinema.as_str()),
        ("distributor", &request.distributor),
        ("period", &period),
        ("films", &films),
    ];
    let Text { subject, body } = Text::new(locale, "distributor_return", &values);
    Stored { subject, body, file_name: format!("return-{}-{}.csv", dates[0], dates[1]), file: request.file }
}

/// The mail of a row of the outbox.
pub fn message(from: Option<Mailbox>, claimed: &Claimed) -> Result<lettre::Message, SendError> {
    let from = from.ok_or_else(|| SendError::SenderRefused("`mail.from` is invalid".into()))?;
    let unreadable =
        |error: &dyn std::fmt::Display| SendError::Refused(format!("cannot read the return: {error}"));
    let Stored { subject, body, file_name, file } =
        serde_json::from_str(claimed.text.as_deref().unwrap_or_default()).map_err(|e| unreadable(&e))?;
    let csv = ContentType::parse("text/csv; charset=utf-8").map_err(|e| unreadable(&e))?;
    // As bytes, so that the file keeps its line ends.
    let attachment = Attachment::new(file_name).body(file.into_bytes(), csv);
    message_about(claimed.id, &from, &claimed.address, (&subject, &body), vec![attachment])
}
