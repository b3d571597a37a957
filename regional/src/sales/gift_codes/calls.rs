//! Opens, reads and changes a cinema's book for a request.

use common::{BookId, Problem};
use domain::gift_book::{BookCommand, BookEvent, GiftCode};
use engine::leaders::LeaderError;

use crate::catalogue::cinemas::model::Cinema;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::forward;
use crate::runtime::sagas::book::BookCall;

/// The cinema's book, which is created if it has none.
pub async fn open(app: &App, cinema: &Cinema) -> Result<BookId, Problem> {
    let (book, home) = (cinema.id.book(), cinema.region.clone());
    if app.view.journal(book.into()).is_none() {
        app.view.note(app.registry.create_journal(book.into(), &home).await.map_err(unavailable)?);
    }
    let open = BookCall::Open(BookEvent::Opened { cinema: cinema.id, home, currency: cinema.currency });
    forward::call(app, book, &open).await.map_err(unavailable)?;
    Ok(book)
}

/// A command of staff, whose account and address the audit log gets.
pub fn of_staff(command: BookCommand, caller: &CallerContext) -> BookCall {
    let origin = caller.origin();
    BookCall::Execute { command, by: caller.by, from: origin.address.map(|_| origin.address_text()) }
}

/// The codes that a call returns. A cinema has no book until it issues its first code.
pub async fn codes(app: &App, book: BookId, call: &BookCall) -> Result<Vec<GiftCode>, Problem> {
    match forward::call(app, book, call).await {
        Ok(reply) => Ok(reply.codes),
        Err(LeaderError::NoJournal) => Ok(Vec::new()),
        Err(error) if matches!(call, BookCall::Execute { .. }) => Err(error.into()),
        Err(error) => Err(unavailable(error)),
    }
}

pub fn unavailable(error: impl std::fmt::Display) -> Problem {
    tracing::warn!(%error, "cannot reach a book of gift codes");
    Problem::unavailable("gift-codes-unavailable", "gift cards and vouchers cannot be used at the moment", 2)
}
