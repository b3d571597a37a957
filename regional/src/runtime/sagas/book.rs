//! The calls that the leader of a book executes for other processes.

use std::ops::Bound::{Excluded, Unbounded};

use common::{BookId, CinemaId, GiftCodeId, PaymentId, UserId, clock};
use domain::gift_book::{BookCommand, BookEvent, CodeDigest, Debit, GiftCode};
use domain::work::{debit_after, is_granted};
use domain::{CommandRecord, CommandRequest, Event, GiftBook, Key};
use engine::leaders::LeaderError;
use serde::{Deserialize, Serialize};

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
    type Id = BookId;
    type Reply = BookReply;

    async fn run(&self, app: &App, journal: BookId) -> Result<BookReply, LeaderError> {
        let handle = match self {
            Self::Open(opened) => {
                let first = CommandRecord::new(clock::now(), vec![Event::Book(Box::new(opened.clone()))]);
                app.engine.leaders.create(journal, first).await?
            }
            Self::Execute { command, by, from } => {
                let request =
                    CommandRequest { by: *by, from: from.clone(), ..CommandRequest::new((*command).into()) };
                super::decided(app.engine.leaders.execute(journal, request).await?)?.0
            }
            _ => forward::current(app, journal).await?,
        };
        Ok(handle.read(|book| self.reply(book)))
    }
}

impl BookCall {
    fn reply(&self, book: &GiftBook) -> BookReply {
        let mut reply = BookReply { cinema: Some(book.cinema), ..BookReply::default() };
        match *self {
            Self::Open(_) => {}
            Self::FindCode(digest) => reply.codes.extend(book.find(digest)),
            Self::FindById(id) => {
                reply.codes.extend(book.codes.get(&id));
                reply.tender = book.tenders.get(&id).copied();
            }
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
                _ => {
                    (reply.debit, reply.is_granted) =
                        (debit_after(book, &command), is_granted(book, &command))
                }
            },
        }
        reply
    }
}
