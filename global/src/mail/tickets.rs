//! Tickets as attachments, for customers who have no account in which to open them.

use common::proto::notices::Details;
use lettre::message::header::ContentType;
use lettre::message::{Attachment, SinglePart};

use super::failure::SendError;

/// The most seats of an order.
const MAX_TICKETS: usize = 100;
const MAX_NAME_CHARS: usize = 32;

/// What the outbox stores: the seat and the token of each ticket. `None` if there are no tickets.
pub fn stored(details: &Details) -> Option<String> {
    let tickets: Vec<_> = details.tickets.iter().take(MAX_TICKETS).map(|t| (&t.seat, &t.token)).collect();
    (!tickets.is_empty()).then(|| serde_json::json!(tickets).to_string())
}

/// One image of a QR code for each stored ticket.
pub async fn attachments(stored: Option<String>) -> Result<Vec<SinglePart>, SendError> {
    let Some(stored) = stored else { return Ok(Vec::new()) };
    let drawn = tokio::task::spawn_blocking(move || draw(&stored)).await;
    let drawn = drawn.map_err(|error| SendError::Temporary(error.to_string()))?;
    drawn.map_err(|error| SendError::Refused(format!("cannot draw its tickets: {error}")))
}

fn draw(stored: &str) -> anyhow::Result<Vec<SinglePart>> {
    let tickets: Vec<(String, String)> = serde_json::from_str(stored)?;
    let attach = |(number, (seat, token)): (u32, &(String, String))| {
        let seat = if common::places::is_anonymous(seat) { format!("ticket-{number}") } else { seat.clone() };
        let name: String =
            seat.chars().take(MAX_NAME_CHARS).map(|c| if c.is_alphanumeric() { c } else { '-' }).collect();
        Ok(Attachment::new(format!("{name}.png"))
            .body(common::qr::png(token)?, ContentType::parse("image/png")?))
    };
    (1..).zip(&tickets).map(attach).collect()
}
