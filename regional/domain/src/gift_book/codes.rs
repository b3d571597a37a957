//! Gift cards and vouchers: their issue, debits and uses.

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::{CinemaId, Currency, GiftCodeId, Money, PaymentId, RedemptionId, RefundId, RegionName, UserId};

use super::{Extension, OldCard};
use crate::journal::snapshot::packed;
use crate::sales::pricing::Discount;
use crate::{CommandRecord, Folded, GiftBook, Key};

/// How long an idempotency key identifies an issue.
const KEY_KEPT: SignedDuration = SignedDuration::from_hours(24);

/// What a journal stores instead of a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CodeDigest(#[serde(with = "crate::journal::event::hex16")] pub [u8; 16]);

impl CodeDigest {
    /// Whether its first ten bits are zero. A digest depends on the book, and a new code is chosen so that its own book's
    /// digest is marked. So a code tells which few books may have it. Release 2 chose codes without regard to this.
    pub fn is_marked(self) -> bool {
        self.prefix().leading_zeros() >= 10
    }

    pub fn prefix(self) -> u32 {
        let [a, b, c, d, ..] = self.0;
        u32::from_be_bytes([a, b, c, d])
    }
}

/// How the buyer paid for a gift card. The platform records this, and charges nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PaidWith {
    Cash,
    Card,
    Invoice,
    Free,
}

/// What a code is worth when it is issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Worth {
    GiftCard { amount: i64, paid_with: PaidWith },
    Voucher { discount: Discount, uses: u32, valid_from: Option<Timestamp>, valid_until: Option<Timestamp> },
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Issue {
    pub id: GiftCodeId,
    pub digest: CodeDigest,
    pub key: Key,
    pub currency: Currency,
    pub worth: Worth,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum BookCommand {
    Issue(Issue),
    Block {
        id: GiftCodeId,
    },
    /// Takes back the sale of a gift card that has its whole balance.
    Reverse {
        id: GiftCodeId,
    },
    Take {
        payment: PaymentId,
        card: GiftCodeId,
        amount: Money,
    },
    /// Prevents a later `Take`. A payment that was taken stays so.
    Cancel {
        payment: PaymentId,
    },
    PutBack {
        refund: RefundId,
        payment: PaymentId,
        amount: i64,
    },
    Redeem {
        redemption: RedemptionId,
        voucher: GiftCodeId,
    },
    /// Returns the use if it was taken, and prevents a later `Redeem`.
    Release {
        redemption: RedemptionId,
    },
    /// Like `Release`, and the use stays possible for some weeks even if the voucher ends sooner.
    Restore {
        redemption: RedemptionId,
    },
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum BookEvent {
    Opened {
        cinema: CinemaId,
        home: RegionName,
        currency: Currency,
    },
    Issued(Issue),
    /// A card of another system. A later event for the same card replaces its balance, of which nothing was spent.
    Imported(OldCard),
    /// An issue was repeated. The first code is not stored and may have reached the caller, so both are valid.
    CodeAdded {
        id: GiftCodeId,
        digest: CodeDigest,
    },
    Blocked {
        id: GiftCodeId,
    },
    /// The card is blocked and empty, and its price went back the way it came.
    SaleReversed {
        id: GiftCodeId,
        amount: Money,
        paid_with: PaidWith,
    },
    Taken {
        payment: PaymentId,
        card: GiftCodeId,
        amount: i64,
    },
    /// Nothing was or will be taken. `declined`: the card could not pay.
    Voided {
        payment: PaymentId,
        declined: bool,
    },
    PutBack {
        refund: RefundId,
        payment: PaymentId,
        amount: i64,
    },
    Redeemed {
        redemption: RedemptionId,
        voucher: GiftCodeId,
    },
    Released {
        redemption: RedemptionId,
    },
    /// The use has returned, and is possible until this time although the voucher ends before it.
    Restored {
        redemption: RedemptionId,
        until: Timestamp,
    },
}

/// A gift card or a voucher.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct GiftCode {
    pub id: GiftCodeId,
    pub currency: Currency,
    pub worth: Worth,
    /// The balance of a card in minor units, or the remaining uses of a voucher.
    pub left: i64,
    pub is_blocked: bool,
    #[serde(default)]
    pub is_reversed: bool,
    /// Another system issued it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_imported: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extension: Option<Extension>,
    pub issued_at: Timestamp,
    pub issued_by: Option<UserId>,
    /// Of a card that was bought online.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<types::ReservationId>,
}

impl GiftCode {
    pub(super) fn new(id: GiftCodeId, currency: Currency, worth: Worth, record: &CommandRecord) -> Self {
        let left = match worth {
            Worth::GiftCard { amount, .. } => amount,
            Worth::Voucher { uses, .. } => uses.into(),
        };
        Self {
            id,
            currency,
            worth,
            left,
            is_blocked: false,
            is_reversed: false,
            is_imported: false,
            extension: None,
            issued_at: record.at,
            issued_by: record.by,
            order: None,
        }
    }

    pub fn is_card(&self) -> bool {
        matches!(self.worth, Worth::GiftCard { .. })
    }

    /// Whether it is a gift card for which nobody has paid.
    pub fn is_free_card(&self) -> bool {
        matches!(self.worth, Worth::GiftCard { paid_with: PaidWith::Free, .. })
    }

    /// The event that takes back the sale, if this is a gift card that was sold here and has its whole balance.
    pub fn reversal(&self) -> Option<BookEvent> {
        let Worth::GiftCard { amount, paid_with } = self.worth else { return None };
        let reversed =
            BookEvent::SaleReversed { id: self.id, amount: Money::new(amount, self.currency), paid_with };
        (self.left == amount && !self.is_imported).then_some(reversed)
    }

    pub fn is_usable(&self, now: Timestamp) -> bool {
        let is_valid = match self.worth {
            Worth::GiftCard { .. } => true,
            Worth::Voucher { valid_from, valid_until, .. } => {
                valid_from.is_none_or(|from| from <= now)
                    && (valid_until.is_none_or(|until| now < until) || self.is_extended(now))
            }
        };
        is_valid && !self.is_blocked && self.left > 0
    }
}

/// The most that a gift card may pay of `due`, so that the rest is nothing or at least the provider's `minimum`.
pub fn share_of_card(balance: i64, due: i64, minimum: i64) -> i64 {
    if balance < due { balance.min(due - minimum).max(0) } else { balance }
}

/// The book's record of a payment.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Debit {
    Taken { card: GiftCodeId, amount: i64, put_back: i64 },
    Voided { declined: bool },
}

/// The book's record of a redemption.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum VoucherUse {
    Taken(GiftCodeId),
    Returned,
    /// Released before it was taken.
    Voided,
}

impl GiftBook {
    pub fn find(&self, digest: CodeDigest) -> Option<&GiftCode> {
        self.codes.get(self.digests.get(&digest)?)
    }

    /// The prefixes of the gift cards' digests that are not marked, in ascending order.
    pub fn unmarked_cards(&self) -> Vec<u32> {
        let is_card = |id| self.codes.get(id).is_some_and(GiftCode::is_card);
        let unmarked = self.digests.iter().filter(|(digest, id)| !digest.is_marked() && is_card(*id));
        unmarked.map(|(digest, _)| digest.prefix()).collect()
    }

    /// `None`: the command was executed before, or cannot be executed. The state tells which.
    pub(crate) fn decide_code(&self, command: BookCommand, now: Timestamp) -> Option<BookEvent> {
        let usable = |id: GiftCodeId| self.codes.get(&id).filter(|code| code.is_usable(now));
        match command {
            BookCommand::Issue(issue) => self.issue(issue, now),
            BookCommand::Block { id } => {
                (!self.codes.get(&id)?.is_blocked).then_some(BookEvent::Blocked { id })
            }
            BookCommand::Reverse { id } => self.codes.get(&id)?.reversal(),
            BookCommand::Take { payment, .. } | BookCommand::Cancel { payment }
                if self.debits.contains_key(&payment) =>
            {
                None
            }
            BookCommand::Take { payment, card, amount: Money { amount, currency } } => {
                let covers = |card: &GiftCode| {
                    card.is_card() && card.currency == currency && (1..=card.left).contains(&amount)
                };
                // A decline is journaled, because a delayed repetition could succeed after a refund to the card.
                Some(if usable(card).is_some_and(covers) {
                    BookEvent::Taken { payment, card, amount }
                } else {
                    BookEvent::Voided { payment, declined: true }
                })
            }
            BookCommand::Cancel { payment } => Some(BookEvent::Voided { payment, declined: false }),
            BookCommand::PutBack { refund, payment, amount } => {
                let Debit::Taken { card, amount: taken, put_back } = *self.debits.get(&payment)? else {
                    return None;
                };
                // Money on a blocked card would be lost to the customer. The refund fails, and the money is owed.
                // The value of a free card is meant to end with it, because owed money can be paid out.
                let card = self.codes.get(&card)?;
                let is_possible =
                    (!card.is_blocked || card.is_free_card()) && (1..=taken - put_back).contains(&amount);
                (is_possible && !self.refunds.contains_key(&refund)).then_some(BookEvent::PutBack {
                    refund,
                    payment,
                    amount,
                })
            }
            BookCommand::Redeem { redemption, voucher } => {
                let is_possible = !usable(voucher)?.is_card() && !self.uses.contains_key(&redemption);
                is_possible.then_some(BookEvent::Redeemed { redemption, voucher })
            }
            BookCommand::Restore { redemption } => self.restore(redemption, now),
            BookCommand::Release { redemption } => {
                let is_open = matches!(self.uses.get(&redemption), None | Some(VoucherUse::Taken(_)));
                is_open.then_some(BookEvent::Released { redemption })
            }
        }
    }

    fn issue(&self, issue: Issue, now: Timestamp) -> Option<BookEvent> {
        if self.digests.contains_key(&issue.digest) || self.codes.contains_key(&issue.id) {
            return None;
        }
        match self.earlier_issue(issue.key, now) {
            Some((key, code)) => {
                (key == issue.key).then_some(BookEvent::CodeAdded { id: code.id, digest: issue.digest })
            }
            None => Some(BookEvent::Issued(issue)),
        }
    }

    /// The first use of this idempotency key, and what it issued.
    pub fn earlier_issue(&self, key: Key, now: Timestamp) -> Option<(Key, &GiftCode)> {
        let (first, id) = self.issues.get(&key.id)?;
        self.codes.get(id).filter(|code| now < code.issued_at + KEY_KEPT).map(|code| (*first, code))
    }

    pub(crate) fn apply_code(&mut self, event: &BookEvent, group: &CommandRecord) -> Folded {
        self.update_extension(event, group.at);
        match *event {
            BookEvent::Opened { .. } => {}
            BookEvent::Issued(Issue { id, digest, key, currency, worth }) => {
                self.codes.insert(id, GiftCode::new(id, currency, worth, group));
                self.digests.insert(digest, id);
                self.issues.insert(key.id, (key, id));
            }
            BookEvent::Imported(card) => self.card_imported(card, group),
            BookEvent::CodeAdded { id, digest } => {
                self.digests.insert(digest, id);
            }
            BookEvent::Blocked { id } => self.code(id)?.is_blocked = true,
            BookEvent::SaleReversed { id, .. } => {
                let card = self.code(id)?;
                (card.left, card.is_blocked, card.is_reversed) = (0, true, true);
                let order = card.order;
                self.to_repay.extend(order.map(|order| (id, order)));
            }
            BookEvent::Taken { payment, card, amount } => {
                self.credit(card, amount.saturating_neg())?;
                self.debits.insert(payment, Debit::Taken { card, amount, put_back: 0 });
            }
            BookEvent::Voided { payment, declined } => {
                self.debits.insert(payment, Debit::Voided { declined });
            }
            BookEvent::PutBack { refund, payment, amount } => {
                let Some(Debit::Taken { card, put_back, .. }) = self.debits.get_mut(&payment) else {
                    return Err(format!("{payment} was not taken"));
                };
                *put_back = put_back.saturating_add(amount);
                let card = *card;
                self.credit(card, amount)?;
                self.refunds.insert(refund, amount);
            }
            BookEvent::Redeemed { redemption, voucher } => {
                self.credit(voucher, -1)?;
                self.uses.insert(redemption, VoucherUse::Taken(voucher));
            }
            BookEvent::Released { redemption } | BookEvent::Restored { redemption, .. } => {
                let used = self.uses.entry(redemption).or_insert(VoucherUse::Voided);
                if let VoucherUse::Taken(voucher) = *used {
                    *used = VoucherUse::Returned;
                    self.credit(voucher, 1)?;
                }
            }
        }
        Ok(())
    }

    fn credit(&mut self, id: GiftCodeId, amount: i64) -> Folded {
        let code = self.code(id)?;
        code.left = code.left.saturating_add(amount);
        Ok(())
    }

    pub(super) fn code(&mut self, id: GiftCodeId) -> Folded<&mut GiftCode> {
        self.codes.get_mut(&id).ok_or_else(|| format!("there is no gift code {id}"))
    }
}

packed!(struct GiftCode {
    id, currency, worth, left, is_blocked, is_reversed, is_imported, extension, issued_at, issued_by, order,
});
packed!(enum Debit { Taken { card, amount, put_back }, Voided { declined } });
packed!(
    enum VoucherUse {
        Taken(value),
        Returned,
        Voided,
    }
);
packed!(struct CodeDigest(_));
packed!(enum Worth { GiftCard { amount, paid_with }, Voucher { discount, uses, valid_from, valid_until } });
packed!(enum PaidWith);
