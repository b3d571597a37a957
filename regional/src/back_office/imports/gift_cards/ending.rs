//! Ends the cards that an earlier import created, and that the file lists as void.

use common::Problem;
use domain::gift_book::CardImport;
use tables::{Change, Outcome, Question, Report, RowReport};

use super::read::Card;
use super::tell;
use crate::back_office::imports::http::Import;
use crate::back_office::imports::status::{self, LeftOut};
use crate::runtime::app::App;
use crate::sales::gift_codes::imported;

/// `result` has the row as skipped. Returns whether the card's balance is to become 0, which a later import can correct.
/// A card that was used here can only be blocked.
pub(super) async fn end(
    app: &App,
    import: &mut Import,
    card: &Card,
    compared: Option<CardImport>,
    result: &mut RowReport,
) -> Result<bool, Problem> {
    let to_block = match compared {
        Some(CardImport::Corrects { was: 1.. }) => None,
        Some(CardImport::InUse { left: 1.., .. }) => {
            match imported::find(app, import.cinema.id.book(), &card.listed).await? {
                Some(found) if found.is_blocked => return Ok(false),
                Some(found) if import.may_end => Some(found.id),
                _ => {
                    let reason = "it is void in the file, but was used here and may still pay; block it under Gift cards";
                    LeftOut::refused("still-valid", reason).mark(result);
                    return Ok(false);
                }
            }
        }
        Some(_) => return Ok(false),
        None => {
            let reason = "it is void in the file, but another cinema of the company has imported it; import the file there";
            LeftOut::refused("card-of-other-cinema", reason).mark(result);
            return Ok(false);
        }
    };
    // Cards do not expire here, and time alone must not change what a file does.
    if result.code == Some("expired") {
        let text = "Cards that have expired still pay here, from an earlier import. End them?";
        if !status::is_to_end("expired-cards", text, result, &mut import.report) {
            return Ok(false);
        }
    }
    (result.outcome, result.code) = (Outcome::Updated, None);
    result.warnings.extend(result.reason.take().map(|why| format!("the card ends, because {why}")));
    let Some(id) = to_block else {
        tell(result, &card.listed, compared, import.cinema.currency);
        return Ok(true);
    };
    result.changes.push(Change { field: "status".into(), from: None, to: Some("blocked".into()) });
    if let Some(caller) = &import.caller {
        imported::block(app, id, caller).await?;
    }
    Ok(false)
}

/// A file with a balance for a card that an import has ended is probably the older one.
pub(super) fn require_refill(result: &RowReport, report: &mut Report) -> Result<(), LeftOut> {
    let text = "Another import has ended cards that have a balance in this file. Is this file the newer one?";
    let question =
        Question::new("ended-cards", "all", result.line, result.title.clone().unwrap_or_default(), text)
            .choice("refill", "yes, they pay again")
            .choice("stay-ended", "no, they stay ended");
    match report.ask(question)?.as_str() {
        "refill" => Ok(()),
        _ => Err(LeftOut::skipped("not-valid", "another import has ended it")),
    }
}
