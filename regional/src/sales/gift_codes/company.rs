//! Finds a gift card in the books of the other cinemas of a company, without asking all of them.
//!
//! A code whose digest is marked for a book is looked up there; a wrong one is marked for one book in 1,024. Codes of
//! release 2 have no mark, so each process asks each book once for the prefixes of their digests.

use std::time::Duration;

use common::{BookId, CinemaId, Problem};
use domain::gift_book::{CodeDigest, GiftCode};
use engine::leaders::LeaderError;
use futures::StreamExt;

use super::calls;
use super::code::Code;
use crate::catalogue::cinemas;
use crate::legacy::gift_cards::may_have_unmarked;
use crate::runtime::app::App;
use crate::runtime::forward;
use crate::runtime::sagas::book::BookCall;

const CALLS_AT_ONCE: usize = 16;
/// For all books together. What the search has learned by then serves the next one.
const TIMEOUT: Duration = Duration::from_secs(8);

/// The card with this code, if another cinema of this one's company has issued it. Fails if no book has it, and one that
/// may have it cannot be reached.
pub async fn card(app: &App, cinema: CinemaId, code: &Code) -> Result<Option<GiftCode>, Problem> {
    if app.view.version() < domain::versions::COMPANY_CARDS {
        return Ok(None);
    }
    let Some(company) = cinemas::company_of(app, cinema).await? else { return Ok(None) };
    let all = cinemas::of_company(app, company).await?;
    let (marked, unmarked): (Vec<_>, Vec<_>) = all
        .into_iter()
        .filter(|other| *other != cinema)
        .map(|other| (other.book(), code.digest(other.book())))
        .partition(|(_, digest)| digest.is_marked());
    let found = tokio::time::timeout(TIMEOUT, search(app, [marked, unmarked])).await;
    Ok(found.map_err(calls::unavailable)??.filter(GiftCode::is_card))
}

async fn search(app: &App, rounds: [Vec<(BookId, CodeDigest)>; 2]) -> Result<Option<GiftCode>, Problem> {
    let mut failure = None;
    for books in rounds {
        let asked: Vec<_> = books.into_iter().map(|(book, digest)| ask(app, book, digest)).collect();
        let mut replies = futures::stream::iter(asked).buffer_unordered(CALLS_AT_ONCE);
        while let Some(reply) = replies.next().await {
            match reply {
                Ok(Some(found)) => return Ok(Some(found)),
                Ok(None) | Err(LeaderError::NoJournal) => {}
                Err(error) => failure = Some(error),
            }
        }
    }
    failure.map_or(Ok(None), |error| Err(calls::unavailable(error)))
}

async fn ask(app: &App, book: BookId, digest: CodeDigest) -> Result<Option<GiftCode>, LeaderError> {
    if !digest.is_marked() && !may_have_unmarked(app, book, digest).await? {
        return Ok(None);
    }
    Ok(forward::call(app, book, &BookCall::FindCode(digest)).await?.codes.pop())
}
