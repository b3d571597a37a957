//! Gift cards of release 2: codes whose digests are not marked for their book, and owed money of free cards.
//!
//! Invariant: only release 2 issues unmarked codes, and it no longer runs at platform version 3. So what a process has
//! learned of them stays complete, and a card is found from the moment of its issue.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use common::{BookId, PaymentId, Problem};
use domain::gift_book::{CodeDigest, GiftCode};
use domain::{Method, Sales};
use engine::leaders::{Handle, LeaderError};
use tokio::sync::OnceCell;

use crate::runtime::app::App;
use crate::runtime::forward;
use crate::runtime::sagas::book::BookCall;
use crate::sales::gift_codes;

/// By book, the result of `GiftBook::unmarked_cards`.
#[derive(Default)]
pub struct UnmarkedCards(Mutex<HashMap<BookId, Arc<OnceCell<Vec<u32>>>>>);

impl UnmarkedCards {
    fn of(&self, book: BookId) -> Arc<OnceCell<Vec<u32>>> {
        self.0.lock().expect("no code panics while holding it").entry(book).or_default().clone()
    }
}

pub async fn may_have_unmarked(app: &App, book: BookId, digest: CodeDigest) -> Result<bool, LeaderError> {
    // A copy of the registry that has version 3 has all books of release 2.
    if app.view.journal(book.into()).is_none() {
        return Ok(false);
    }
    let known = app.state::<UnmarkedCards>().of(book);
    let prefixes = known.get_or_try_init(|| unmarked_cards(app, book)).await?;
    Ok(prefixes.binary_search(&digest.prefix()).is_ok())
}

async fn unmarked_cards(app: &App, book: BookId) -> Result<Vec<u32>, LeaderError> {
    match forward::call(app, book, &BookCall::UnmarkedCards).await {
        Err(LeaderError::NoJournal) => Ok(Vec::new()),
        reply => Ok(reply?.unmarked_cards),
    }
}

/// Journals of release 2 have owed money of free gift cards. Only another refund returns it, to the card.
pub async fn check_payout(app: &App, handle: &Handle<Sales>, id: PaymentId) -> Result<(), Problem> {
    let book = handle.read(|sales| {
        let paid = sales.payments.get(&id)?;
        (paid.method == Method::GiftCard).then(|| sales.book_of(&paid))
    });
    if let Some(book) = book
        && gift_codes::codes(app, book, &BookCall::FindDebit(id)).await?.iter().any(GiftCode::is_free_card)
    {
        return Err(Problem::wrong_state(
            "free-gift-card",
            "a free gift card paid this; refund it to the card",
        ));
    }
    Ok(())
}
