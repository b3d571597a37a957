//! Gift cards that another system issued. Their money is in that system's books, so they cause no movement.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use types::{Currency, GiftCodeId};

use super::{BookEvent, CodeDigest, GiftCode, PaidWith, Worth};
use crate::journal::snapshot::packed;
use crate::{CommandRecord, Event, GiftBook};

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct OldCard {
    /// Used only if the card is new.
    pub id: GiftCodeId,
    /// Of the code alone. It identifies the card in later imports.
    pub number: CodeDigest,
    /// Of what a customer types: the code, followed by the PIN if the card has one.
    pub digest: CodeDigest,
    pub currency: Currency,
    pub balance: i64,
}

/// What the import of a card would do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CardImport {
    New,
    /// A new card without a balance is left out.
    Empty,
    /// It was imported with this balance and PIN, and may have been spent since.
    Same,
    /// A later export has another balance or PIN, and the card was not used here.
    Corrects {
        was: i64,
    },
    /// As `Corrects`, but the card was used here or is blocked, so nobody can tell which balance is right.
    InUse {
        imported: i64,
        left: i64,
    },
    /// Code and PIN together are those of another card.
    Ambiguous,
}

impl OldCard {
    /// What its import would do in a book that does not know it.
    pub fn first_import(&self) -> CardImport {
        if self.balance > 0 { CardImport::New } else { CardImport::Empty }
    }
}

/// The imported cards of a book.
#[derive(Clone, Debug, Default)]
pub(crate) struct ImportedCards {
    /// By [`OldCard::number`]: the card, and its [`OldCard::digest`].
    numbers: BTreeMap<CodeDigest, (GiftCodeId, CodeDigest)>,
    digests: BTreeMap<CodeDigest, GiftCodeId>,
}

impl GiftBook {
    pub fn find_imported(&self, digest: CodeDigest) -> Option<&GiftCode> {
        self.codes.get(self.imported.digests.get(&digest)?)
    }

    /// The digests by which [`Self::find_imported`] finds a card, in ascending order.
    pub fn imported_digests(&self) -> impl Iterator<Item = CodeDigest> {
        self.imported.digests.keys().copied()
    }

    /// The card that an earlier import made of this one.
    pub fn imported_as(&self, card: &OldCard) -> Option<&GiftCode> {
        self.codes.get(&self.imported.numbers.get(&card.number)?.0)
    }

    pub fn import_of(&self, card: &OldCard) -> CardImport {
        let known = self.imported_as(card);
        let opens = self.find_imported(card.digest).map(|other| other.id);
        if opens.is_some() && opens != known.map(|known| known.id) {
            return CardImport::Ambiguous;
        }
        let Some(&GiftCode { worth: Worth::GiftCard { amount, .. }, left, is_blocked, .. }) = known else {
            return card.first_import();
        };
        if amount == card.balance && opens.is_some() {
            CardImport::Same
        } else if left == amount && !is_blocked {
            CardImport::Corrects { was: amount }
        } else {
            CardImport::InUse { imported: amount, left }
        }
    }

    /// Of cards with one id, number or digest, only the first counts.
    pub(crate) fn import(&self, cards: &[OldCard]) -> Vec<Event> {
        let (mut ids, mut numbers, mut digests) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        let event = |card: &OldCard| {
            let id = match self.import_of(card) {
                CardImport::New if !self.codes.contains_key(&card.id) => card.id,
                CardImport::Corrects { .. } if card.balance >= 0 => self.imported_as(card)?.id,
                _ => return None,
            };
            let is_first = ids.insert(id) && numbers.insert(card.number) && digests.insert(card.digest);
            is_first.then(|| Event::Book(Box::new(BookEvent::Imported(OldCard { id, ..*card }))))
        };
        cards.iter().filter_map(event).collect()
    }

    pub(crate) fn card_imported(&mut self, card: OldCard, group: &CommandRecord) {
        let OldCard { id, number, digest, currency, balance } = card;
        if let Some((_, before)) = self.imported.numbers.insert(number, (id, digest)) {
            self.imported.digests.remove(&before);
        }
        self.imported.digests.insert(digest, id);
        // Like an invoice: the cinema has collected the money itself, and the card is not free.
        let worth = Worth::GiftCard { amount: balance, paid_with: PaidWith::Invoice };
        let new = GiftCode { is_imported: true, ..GiftCode::new(id, currency, worth, group) };
        let code = self.codes.entry(id).or_insert(new);
        (code.worth, code.left) = (worth, balance);
    }
}

packed!(struct ImportedCards { numbers, digests });
