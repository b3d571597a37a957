//! Gift cards that keep the codes of another system: stores them in a book, and finds them in the books of a company.
//!
//! Such a code does not tell which book has it. So each process remembers the prefixes of every other book's digests for
//! a minute; until then, a new card may work only in its own cinema.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use common::authz::Authorized;
use common::{BookId, CinemaId, GiftCodeId, Problem, clock};
use domain::gift_book::{BookCommand, CardImport, CodeDigest, GiftBookCommand, GiftCode, OldCard};
use domain::{GiftBook, versions};
use engine::leaders::{CommandResult, LeaderError};
use futures::StreamExt;
use serde::{Deserialize, Serialize};

use super::calls;
use super::guesses::{Guess, Guesses};
use crate::catalogue::cinemas::{self, model::Cinema};
use crate::catalogue::rights::Reach;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, digest};
use crate::runtime::forward::{self, Call};

const REMEMBERED_FOR: Duration = Duration::from_secs(60);
const CALLS_AT_ONCE: usize = 16;
/// Keeps an entry below half a megabyte.
const CARDS_AT_ONCE: usize = 1_000;

/// A code in the form in which it is compared. Like `Code`, it cannot be logged by accident.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct OldCode(String);

impl OldCode {
    pub const MAX_CHARS: usize = 64;

    /// Ignores case, width and separators, and leading zeros, which spreadsheets drop.
    pub fn parse(text: &str) -> Option<Self> {
        if text.len() > 255 {
            return None;
        }
        let code: String = common::text::fold(text).chars().filter(|c| c.is_alphanumeric()).collect();
        let code = code.trim_start_matches('0');
        (1..=Self::MAX_CHARS).contains(&code.chars().count()).then(|| Self(code.to_owned()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    fn digest(&self, book: BookId) -> CodeDigest {
        CodeDigest(digest(&[book.0.as_bytes(), b"imported", self.0.as_bytes()]))
    }
}

/// A card as a file states it.
pub struct ListedCard {
    pub code: OldCode,
    /// The code, followed by the PIN if the card has one.
    pub typed: OldCode,
    pub balance: i64,
}

/// Only at platform version 3.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum ImportedCall {
    Find(CodeDigest),
    Prefixes,
    /// With a caller, the cards are imported first.
    Compare {
        cards: Vec<OldCard>,
        caller: Option<CallerContext>,
    },
}

#[derive(Default, Serialize, Deserialize)]
pub(super) struct ImportedReply {
    has_cards: bool,
    found: Option<GiftCode>,
    /// In ascending order.
    prefixes: Vec<u32>,
    compared: Vec<CardImport>,
}

impl Call for ImportedCall {
    const NAME: &'static str = "imported-cards";
    type Id = BookId;
    type Reply = ImportedReply;

    async fn run(&self, app: &App, journal: BookId) -> Result<ImportedReply, LeaderError> {
        let handle = if let Self::Compare { cards, caller: Some(caller) } = self {
            let request = caller.unkeyed(GiftBookCommand::Import(cards.clone()));
            let (handle, result) = app.engine.leaders.execute(journal, request).await?;
            if matches!(result, CommandResult::Refused { .. }) {
                return Err(LeaderError::Unavailable("the platform version is not known yet".into()));
            }
            handle
        } else {
            forward::current(app, journal).await?
        };
        Ok(handle.read(|book| self.reply(book)))
    }
}

impl ImportedCall {
    fn reply(&self, book: &GiftBook) -> ImportedReply {
        let mut reply =
            ImportedReply { has_cards: book.imported_digests().next().is_some(), ..Default::default() };
        match self {
            Self::Find(digest) => reply.found = book.find_imported(*digest).copied(),
            Self::Prefixes => reply.prefixes = book.imported_digests().map(CodeDigest::prefix).collect(),
            Self::Compare { cards, .. } => {
                reply.compared = cards.iter().map(|card| book.import_of(card)).collect()
            }
        }
        reply
    }

    /// A cinema without a book answers like an empty one.
    async fn send(&self, app: &App, book: BookId) -> Result<ImportedReply, LeaderError> {
        match forward::call(app, book, self).await {
            Err(LeaderError::NoJournal) => {
                let cards = if let Self::Compare { cards, .. } = self { &cards[..] } else { &[] };
                Ok(ImportedReply {
                    compared: cards.iter().map(OldCard::first_import).collect(),
                    ..Default::default()
                })
            }
            reply => reply,
        }
    }
}

type Remembered = Arc<tokio::sync::Mutex<Option<(Instant, Vec<u32>)>>>;

/// By book, the prefixes of the digests of its imported cards.
#[derive(Default)]
pub(super) struct Prefixes(Mutex<HashMap<BookId, Remembered>>);

impl Prefixes {
    fn of(&self, book: BookId) -> Remembered {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).entry(book).or_default().clone()
    }
}

/// Like [`ImportedCall::Find`], but asks the book only if it may have the card.
async fn find_in_other(app: &App, book: BookId, digest: CodeDigest) -> Result<ImportedReply, LeaderError> {
    if app.view.journal(book.into()).is_none() {
        return Ok(ImportedReply::default());
    }
    let remembered = app.state::<Prefixes>().of(book);
    let mut known = remembered.lock().await;
    if known.as_ref().is_none_or(|(since, _)| since.elapsed() >= REMEMBERED_FOR) {
        let prefixes = match ImportedCall::Prefixes.send(app, book).await {
            Ok(reply) => reply.prefixes,
            Err(error) => known.take().ok_or(error)?.1,
        };
        *known = Some((Instant::now(), prefixes));
    }
    let prefixes = known.as_ref().map_or(&[][..], |(_, prefixes)| prefixes);
    if prefixes.binary_search(&digest.prefix()).is_err() {
        return Ok(ImportedReply { has_cards: !prefixes.is_empty(), ..Default::default() });
    }
    drop(known);
    ImportedCall::Find(digest).send(app, book).await
}

pub(super) enum Search {
    Found(GiftCode),
    Missed,
    /// The company has no imported cards, so there is nothing to guess.
    NoCards,
    /// No book has the card, except perhaps one that cannot be reached.
    Failed(LeaderError),
}

/// Searches this cinema's book, then those of its company. 429 if the caller has no guess left.
pub(super) async fn search(
    app: &App,
    (authorized, address): (&Authorized, Option<IpAddr>),
    cinema: CinemaId,
    code: &OldCode,
) -> Result<Search, Problem> {
    if app.view.version() < versions::IMPORTS {
        return Ok(Search::NoCards);
    }
    let Some(company) = cinemas::company_of(app, cinema).await? else { return Ok(Search::NoCards) };
    let own = code.digest(cinema.book());
    let mut replies = vec![ImportedCall::Find(own).send(app, cinema.book()).await];
    if !matches!(replies[0], Ok(ImportedReply { found: Some(_), .. })) {
        let others = cinemas::of_company(app, company).await?.into_iter().filter(|other| *other != cinema);
        let asked: Vec<_> =
            others.map(|other| find_in_other(app, other.book(), code.digest(other.book()))).collect();
        let mut answers = futures::stream::iter(asked).buffer_unordered(CALLS_AT_ONCE);
        while let Some(reply) = answers.next().await {
            let is_found = matches!(reply, Ok(ImportedReply { found: Some(_), .. }));
            replies.push(reply);
            if is_found {
                break;
            }
        }
    }
    let has_cards = replies.iter().flatten().any(|reply| reply.has_cards);
    let found = replies.iter().flatten().find_map(|reply| reply.found);
    if has_cards && !Reach::of(app, authorized, "payment", &["cash"]).await?.contains(cinema) {
        let guess =
            Guess { account: authorized.user(), address, company, code: own, is_right: found.is_some() };
        app.state::<Guesses>().admit(&guess, clock::now())?;
    }
    Ok(match (found, replies.into_iter().find_map(Result::err)) {
        (Some(card), _) => Search::Found(card),
        (None, Some(error)) => Search::Failed(error),
        (None, None) if has_cards => Search::Missed,
        (None, None) => Search::NoCards,
    })
}

async fn compare_in(
    app: &App,
    (cinema, book): (&Cinema, BookId),
    cards: &[&ListedCard],
    caller: Option<&CallerContext>,
) -> Result<Vec<CardImport>, LeaderError> {
    let mut compared = Vec::with_capacity(cards.len());
    for part in cards.chunks(CARDS_AT_ONCE) {
        let (now, chance) = (clock::now(), rand::random::<u32>());
        let card = |(n, card): (u32, &&ListedCard)| OldCard {
            id: GiftCodeId::new(book, now, chance.wrapping_add(n)),
            number: card.code.digest(book),
            digest: card.typed.digest(book),
            currency: cinema.currency,
            balance: card.balance,
        };
        let call =
            ImportedCall::Compare { cards: (0..).zip(part).map(card).collect(), caller: caller.cloned() };
        compared.extend(call.send(app, book).await?.compared);
    }
    Ok(compared)
}

/// What the import of each card would do. `None` for a new card that another cinema of the company has imported: it pays
/// here already, and a second one would double its balance. Also for an empty one that still pays there.
pub async fn compare(
    app: &App,
    cinema: &Cinema,
    cards: &[&ListedCard],
) -> Result<Vec<Option<CardImport>>, Problem> {
    let own = compare_in(app, (cinema, cinema.id.book()), cards, None).await.map_err(calls::unavailable)?;
    let mut compared: Vec<Option<CardImport>> = own.into_iter().map(Some).collect();
    for other in cinemas::of_company(app, cinema.company_id).await? {
        let book = other.book();
        if other == cinema.id || app.view.journal(book.into()).is_none() {
            continue;
        }
        let any = ImportedCall::Compare { cards: Vec::new(), caller: None };
        if !any.send(app, book).await.map_err(calls::unavailable)?.has_cards {
            continue;
        }
        let there = compare_in(app, (cinema, book), cards, None).await.map_err(calls::unavailable)?;
        for (at, there) in there.into_iter().enumerate() {
            let is_theirs = match (compared[at], there) {
                (Some(CardImport::New), _) => there != CardImport::New,
                (Some(CardImport::Empty), CardImport::Corrects { was }) => was > 0,
                (Some(CardImport::Empty), CardImport::InUse { left: 1.., .. }) => {
                    find(app, book, cards[at]).await?.is_none_or(|found| !found.is_blocked)
                }
                _ => false,
            };
            if is_theirs {
                compared[at] = None;
            }
        }
    }
    Ok(compared)
}

/// Imports the cards. Each one that is now in the book as listed has the result [`CardImport::Same`].
pub async fn import(
    app: &App,
    cinema: &Cinema,
    cards: &[&ListedCard],
    caller: &CallerContext,
) -> Result<Vec<CardImport>, Problem> {
    let book = calls::open(app, cinema).await?;
    let imported = compare_in(app, (cinema, book), cards, Some(caller)).await;
    *app.state::<Prefixes>().of(book).lock().await = None;
    Ok(imported?)
}

/// The card of this book with the listed code and PIN.
pub async fn find(app: &App, book: BookId, card: &ListedCard) -> Result<Option<GiftCode>, Problem> {
    Ok(ImportedCall::Find(card.typed.digest(book)).send(app, book).await.map_err(calls::unavailable)?.found)
}

pub async fn block(app: &App, id: GiftCodeId, caller: &CallerContext) -> Result<(), Problem> {
    let call = calls::of_staff(BookCommand::Block { id }, caller);
    calls::codes(app, id.book(), &call).await.map(drop)
}
