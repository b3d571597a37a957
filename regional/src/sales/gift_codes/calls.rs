//! The calls that the leader of a book executes for other processes.

use std::ops::Bound::{Excluded, Unbounded};

use common::{CinemaId, GiftCodeId, PaymentId, Problem, ShowId, UserId, clock};
use domain::book::{Book, BookCommand, BookEvent, CodeDigest, Debit, GiftCode, VoucherUse};
use domain::{Command, CommandRecord, CommandRequest, Event, Key, Refusal};
use engine::leaders::{CommandResult, LeaderError};
use serde::{Deserialize, Serialize};

use crate::catalogue::cinemas::model::Cinema;
use crate::runtime::app::App;
use crate::runtime::forward::{self, Call};

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BookCall {
    /// Begins the journal with this event, unless it exists.
    Open(BookEvent),
    /// `by` and `from` are the account and the address of staff, for the audit log.
    Execute {
        command: BookCommand,
        by: Option<UserId>,
        from: Option<String>,
    },
    FindCode(CodeDigest),
    FindById(GiftCodeId),
    /// Also returns the card that was debited.
    FindDebit(PaymentId),
    FindIssue(Key),
    /// Only at platform version 3.
    UnmarkedCards,
    /// The newest first.
    List {
        before: Option<GiftCodeId>,
        limit: usize,
    },
}

/// The committed state of what a call is about.
#[derive(Default, Serialize, Deserialize)]
pub struct BookReply {
    pub codes: Vec<GiftCode>,
    pub debit: Option<Debit>,
    /// Absent in replies of release 2.
    pub cinema: Option<CinemaId>,
    /// Whether the refund is put back, or the use of the voucher is taken.
    pub is_granted: bool,
    /// How a card that was found by its id was paid, if a basket sold it.
    pub tender: Option<domain::baskets::Tender>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unmarked_cards: Vec<u32>,
}

impl Call for BookCall {
    const NAME: &'static str = "book";
    type Reply = BookReply;

    async fn run(&self, app: &App, journal: ShowId) -> Result<BookReply, LeaderError> {
        let leaders = &app.engine.leaders;
        let handle = match self {
            Self::Open(opened) => {
                let (at, events) = (clock::now(), vec![Event::Book(Box::new(opened.clone()))]);
                leaders
                    .create(
                        journal,
                        CommandRecord { at, by: None, key: None, trace: None, from: None, events },
                    )
                    .await?
            }
            Self::Execute { command, by, from } => {
                let (command, from) = (Command::Book(Box::new(*command)), from.clone());
                let request = CommandRequest { command, by: *by, key: None, trace: None, from };
                let (handle, result) = leaders.execute(journal, request).await?;
                // Not a decision of the book: this process has not received the platform version yet.
                if matches!(result, CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. }) {
                    return Err(LeaderError::Unavailable("the platform version is not known yet".into()));
                }
                handle
            }
            Self::FindCode(_)
            | Self::FindById(_)
            | Self::FindDebit(_)
            | Self::FindIssue(_)
            | Self::UnmarkedCards
            | Self::List { .. } => {
                let handle = leaders.get(journal).await?;
                handle.prove_current().await?;
                handle
            }
        };
        let reply = handle.read(|state| {
            let tender =
                if let Self::FindById(id) = self { state.baskets().cards.get(id).copied() } else { None };
            Some(BookReply {
                cinema: Some(state.plan.facts.cinema),
                tender,
                ..self.reply(state.book.as_deref()?)
            })
        });
        reply.ok_or(LeaderError::NoShow)
    }
}

impl BookCall {
    fn reply(&self, book: &Book) -> BookReply {
        let mut reply = BookReply::default();
        match *self {
            Self::Open(_) => {}
            Self::FindCode(digest) => reply.codes.extend(book.find(digest)),
            Self::FindById(id) => reply.codes.extend(book.codes.get(&id)),
            Self::FindDebit(payment) => {
                reply.debit = book.debits.get(&payment).copied();
                if let Some(Debit::Taken { card, .. }) = reply.debit {
                    reply.codes.extend(book.codes.get(&card));
                }
            }
            Self::FindIssue(key) => {
                reply.codes.extend(book.earlier_issue(key, clock::now()).map(|(_, code)| *code));
            }
            Self::UnmarkedCards => reply.unmarked_cards = book.unmarked_cards(),
            Self::List { before, limit } => {
                let older = book.codes.range((Unbounded, before.map_or(Unbounded, Excluded)));
                reply.codes.extend(older.rev().take(limit).map(|(_, code)| *code));
            }
            Self::Execute { command, .. } => match command {
                BookCommand::Issue(issue) => reply.codes.extend(book.find(issue.digest)),
                BookCommand::Block { id } | BookCommand::Reverse { id } => {
                    reply.codes.extend(book.codes.get(&id))
                }
                BookCommand::Take { payment, .. } | BookCommand::Cancel { payment } => {
                    reply.debit = book.debits.get(&payment).copied();
                }
                BookCommand::PutBack { refund, .. } => reply.is_granted = book.refunds.contains_key(&refund),
                BookCommand::Redeem { redemption, .. }
                | BookCommand::Release { redemption }
                | BookCommand::Restore { redemption } => {
                    reply.is_granted = matches!(book.uses.get(&redemption), Some(VoucherUse::Taken(_)));
                }
            },
        }
        reply
    }
}

/// The cinema's book, which is created if it has none.
pub async fn open(app: &App, cinema: &Cinema) -> Result<ShowId, Problem> {
    let (book, home) = (cinema.id.book(), cinema.region.clone());
    if app.view.show(book).is_none() {
        app.view.note(app.registry.create_show(book, &home).await.map_err(unavailable)?);
    }
    let open = BookCall::Open(BookEvent::Opened { cinema: cinema.id, home, currency: cinema.currency });
    forward::call(app, book, &open).await.map_err(unavailable)?;
    Ok(book)
}

/// Executes a command for a show.
pub async fn execute(app: &App, book: ShowId, command: BookCommand) -> Result<BookReply, LeaderError> {
    forward::call(app, book, &BookCall::Execute { command, by: None, from: None }).await
}

/// The codes that a call returns. A cinema has no book until it issues its first code.
pub async fn codes(app: &App, book: ShowId, call: &BookCall) -> Result<Vec<GiftCode>, Problem> {
    match forward::call(app, book, call).await {
        Ok(reply) => Ok(reply.codes),
        Err(LeaderError::NoShow) => Ok(Vec::new()),
        Err(error) if matches!(call, BookCall::Execute { .. }) => Err(error.into()),
        Err(error) => Err(unavailable(error)),
    }
}

pub fn unavailable(error: impl std::fmt::Display) -> Problem {
    tracing::warn!(%error, "cannot reach a book of gift codes");
    Problem::unavailable("gift-codes-unavailable", "gift cards and vouchers cannot be used at the moment", 2)
}
