//! The state of a gift book, and its commands.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use types::{
    BookId, CinemaId, Currency, GiftCodeId, PaymentId, RedemptionId, RefundId, RegionName, ReservationId,
};

use super::card_sales::CardSale;
use super::imports::ImportedCards;
use super::{BookCommand, BookEvent, CardCommand, CodeDigest, Debit, GiftCode, OldCard, VoucherUse};
use crate::baskets::Tender;
use crate::journal::Contents;
use crate::journal::snapshot::packed;
use crate::movements::Movement;
use crate::work::Job;
use crate::{
    Aggregate, Command, CommandRecord, Context, Event, Folded, Head, Key, Obstacle, Refusal, Verdict,
};

#[derive(Clone, Debug)]
pub enum GiftBookCommand {
    Code(BookCommand),
    Card(CardCommand),
    /// Leaves out the cards that cannot be imported.
    Import(Vec<OldCard>),
}

#[derive(Clone, Debug)]
pub struct GiftBook {
    pub head: Head,
    pub cinema: CinemaId,
    pub home: RegionName,
    pub currency: Currency,
    pub codes: BTreeMap<GiftCodeId, GiftCode>,
    pub debits: BTreeMap<PaymentId, Debit>,
    pub refunds: BTreeMap<RefundId, i64>,
    pub uses: BTreeMap<RedemptionId, VoucherUse>,
    /// The redemptions that took a use of an [`Extension`].
    pub(super) late_uses: BTreeSet<RedemptionId>,
    pub(super) digests: BTreeMap<CodeDigest, GiftCodeId>,
    pub(crate) imported: ImportedCards,
    /// By the id of the idempotency key.
    pub(super) issues: BTreeMap<[u8; 16], (Key, GiftCodeId)>,
    /// How the cards that baskets sold were paid.
    pub tenders: BTreeMap<GiftCodeId, Tender>,
    /// The cards whose online sale is reversed, until their days have followed.
    pub to_repay: BTreeMap<GiftCodeId, ReservationId>,
    pub(super) card_sales: Vec<CardSale>,
}

impl Aggregate for GiftBook {
    type Id = BookId;
    type Command = GiftBookCommand;

    fn open(first: &Event, at: Timestamp) -> Option<Self> {
        let Event::Book(event) = first else { return None };
        let BookEvent::Opened { cinema, ref home, currency } = **event else { return None };
        Some(Self {
            head: Head::new(at),
            cinema,
            home: home.clone(),
            currency,
            codes: BTreeMap::new(),
            debits: BTreeMap::new(),
            refunds: BTreeMap::new(),
            uses: BTreeMap::new(),
            digests: BTreeMap::new(),
            issues: BTreeMap::new(),
            tenders: BTreeMap::new(),
            to_repay: BTreeMap::new(),
            late_uses: BTreeSet::new(),
            imported: ImportedCards::default(),
            card_sales: Vec::new(),
        })
    }

    fn id(&self) -> BookId {
        self.cinema.book()
    }

    fn head(&self) -> &Head {
        &self.head
    }

    fn head_mut(&mut self) -> &mut Head {
        &mut self.head
    }

    fn decide(&self, command: &GiftBookCommand, cx: Context) -> Verdict {
        Ok(match command {
            GiftBookCommand::Code(command) => {
                Vec::from_iter(self.decide_code(*command, cx.now).map(Event::from))
            }
            GiftBookCommand::Card(command) => self.decide_card(command),
            GiftBookCommand::Import(cards) => self.import(cards),
        })
    }

    fn apply_events(&mut self, seq: u32, record: &CommandRecord) -> Folded {
        for event in &record.events {
            match event {
                Event::Led { .. } => {}
                Event::Book(event) => self.apply_code(event, record)?,
                Event::Basket(event) => self.apply_sale(event)?,
                _ => return Err("not an event of a gift book".into()),
            }
        }
        // Afterwards, because a later event of the record may tell who paid for a card.
        record.events.iter().for_each(|event| self.book_sale(seq, record, event));
        Ok(())
    }

    fn pending(&self) -> impl Iterator<Item = (Timestamp, Job)> {
        crate::work::pending::of_book(self)
    }
}

impl GiftBook {
    /// Decides a command whose sender did not know the journal's kind.
    pub fn dispatch(&self, command: &Command, cx: Context) -> Verdict {
        let Command::Book(command) = command else { return Err(Refusal::WrongState(Obstacle::NotAShow)) };
        self.decide(command, cx)
    }
}

impl From<BookEvent> for Event {
    fn from(event: BookEvent) -> Self {
        Self::Book(Box::new(event))
    }
}

impl Contents for GiftBook {
    fn cinema(&self) -> Option<CinemaId> {
        Some(self.cinema)
    }

    fn money_moved(&self, after: u64) -> Vec<Movement> {
        self.movements(after).collect()
    }
}

packed!(struct GiftBook {
    head, cinema, home, currency, codes, debits, refunds, uses, late_uses, digests, imported, issues, tenders,
    to_repay, card_sales,
});
