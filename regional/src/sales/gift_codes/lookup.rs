//! Finds the gift card or voucher of a code that a caller entered, and limits wrong guesses.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard};

use common::authz::Authorized;
use common::{CinemaId, Problem, UserId, clock};
use domain::gift_book::GiftCode;
use domain::{Aggregate, Key, Sales};
use engine::leaders::Handle;
use http::StatusCode;

use super::calls;
use super::code::Code;
use super::company;
use super::imported::{self, OldCode, Search};
use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::sagas::book::BookCall;

const MISSES_PER_MINUTE: u32 = 10;

/// Who entered a code, and their network address.
pub type Caller<'a> = (&'a Authorized, Option<IpAddr>);

/// The unusable codes that each account has sent to this process in the present minute. The length of Marquee's codes makes
/// guessing useless; this limit keeps guesses from loading the books. [`super::guesses`] protects imported cards.
#[derive(Default)]
pub struct Misses(Mutex<Window>);

#[derive(Default)]
struct Window {
    minute: i64,
    counts: HashMap<Option<UserId>, u32>,
}

impl Misses {
    fn window(&self) -> MutexGuard<'_, Window> {
        let mut window = self.0.lock().expect("no code panics while holding it");
        let minute = clock::now().as_second() / 60;
        if window.minute != minute {
            *window = Window { minute, counts: HashMap::new() };
        }
        window
    }

    fn is_exhausted(&self, caller: Option<UserId>) -> bool {
        self.window().counts.get(&caller).is_some_and(|count| *count >= MISSES_PER_MINUTE)
    }

    fn record(&self, caller: Option<UserId>) {
        *self.window().counts.entry(caller).or_default() += 1;
    }
}

/// The card or voucher, if it can be used in this cinema now.
pub async fn usable(
    app: &App,
    caller: Caller<'_>,
    cinema: CinemaId,
    text: &str,
) -> Result<GiftCode, Problem> {
    let found = find(app, caller, cinema, text).await?;
    let is_accepted = match found {
        Some(code) if code.id.book() != cinema.book() => {
            cinemas::find(app, cinema).await?.currency == code.currency
        }
        _ => true,
    };
    or_miss(app, caller.0, found.filter(|code| is_accepted && code.is_usable(clock::now())))
}

/// As [`usable`], for a command about an order. A retry also finds the code that its first attempt has used up.
pub async fn for_order(
    app: &App,
    caller: Caller<'_>,
    handle: &Handle<Sales>,
    text: &str,
    key: Key,
) -> Result<GiftCode, Problem> {
    let (cinema, currency) = handle.read(|sales| (sales.heading.cinema, sales.heading.currency));
    let accepts = |code: &GiftCode| {
        (code.currency == currency && code.is_usable(clock::now())) || has_executed(handle, key)
    };
    or_miss(app, caller.0, find(app, caller, cinema, text).await?.filter(accepts))
}

/// Whether a request is a retry.
pub fn has_executed(handle: &Handle<Sales>, key: Key) -> bool {
    handle.read_journal(|state| state.head().has_executed(key))
}

/// A card or voucher of this cinema, or a card of another cinema of its company.
async fn find(
    app: &App,
    caller: Caller<'_>,
    cinema: CinemaId,
    text: &str,
) -> Result<Option<GiftCode>, Problem> {
    let old = OldCode::parse(text);
    let new = Code::parse(text);
    if old.is_none() && new.is_none() {
        return Err(unusable());
    }
    if app.state::<Misses>().is_exhausted(caller.0.user()) {
        return Err(Problem::too_many("too-many-codes", "too many wrong codes; wait a minute", 60));
    }
    let issued = match &new {
        Some(code) => find_issued(app, cinema, code).await,
        None => Err(unusable()),
    };
    let Some(old) = old.filter(|_| !matches!(issued, Ok(Some(_)))) else { return issued };
    // Marquee's codes look like the card numbers of other systems only if they have no letter.
    let is_likely_old = new.is_none() || !text.contains(char::is_alphabetic);
    match imported::search(app, caller, cinema, &old).await? {
        Search::Found(card) => Ok(Some(card)),
        Search::Missed if new.is_none() => Ok(None),
        Search::Failed(error) if is_likely_old => Err(calls::unavailable(error)),
        Search::Missed | Search::NoCards | Search::Failed(_) => issued,
    }
}

async fn find_issued(app: &App, cinema: CinemaId, code: &Code) -> Result<Option<GiftCode>, Problem> {
    let book = cinema.book();
    let own =
        calls::codes(app, book, &BookCall::FindCode(code.digest(book))).await.map(|mut codes| codes.pop());
    if matches!(own, Ok(Some(_))) {
        return own;
    }
    // Another cinema's card pays even while this cinema's book cannot be reached.
    company::card(app, cinema, code).await?.map_or(own, |card| Ok(Some(card)))
}

fn or_miss(app: &App, authorized: &Authorized, found: Option<GiftCode>) -> Result<GiftCode, Problem> {
    found.ok_or_else(|| {
        app.state::<Misses>().record(authorized.user());
        unusable()
    })
}

/// One response for all causes, so that it reveals nothing about a code.
pub fn unusable() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "gift-code-unusable", "this code cannot be used here")
}
