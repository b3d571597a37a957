//! More time for the use of a voucher that returns through no fault of the customer.
//!
//! Invariant: only that use is extended. The other uses of a voucher, which many people may share, end on its last day.

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::RedemptionId;

use super::{BookEvent, GiftCode, VoucherUse, Worth};
use crate::GiftBook;
use crate::journal::snapshot::packed;

const EXTENDED_BY: SignedDuration = SignedDuration::from_hours(28 * 24);

/// Uses of a voucher that remain possible after its `valid_until`, because the cinema canceled or moved their tickets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = VoucherExtension)]
pub struct Extension {
    /// How many of the remaining uses.
    pub uses: u32,
    #[schema(value_type = String, format = DateTime)]
    pub until: Timestamp,
}

impl GiftCode {
    /// The balance, or the uses that are possible now, of a code that is usable.
    pub fn left_at(&self, now: Timestamp) -> i64 {
        let extension = self.extension.filter(|_| self.is_past_last_day(now));
        extension.map_or(self.left, |extension| self.left.min(extension.uses.into()))
    }

    pub(super) fn is_extended(&self, now: Timestamp) -> bool {
        self.extension.is_some_and(|extension| extension.uses > 0 && now < extension.until)
    }

    fn is_past_last_day(&self, at: Timestamp) -> bool {
        matches!(self.worth, Worth::Voucher { valid_until: Some(until), .. } if until <= at)
    }
}

impl GiftBook {
    pub(super) fn restore(&self, redemption: RedemptionId, now: Timestamp) -> Option<BookEvent> {
        let until = now + EXTENDED_BY;
        match self.uses.get(&redemption) {
            Some(VoucherUse::Taken(voucher)) if self.codes.get(voucher)?.is_past_last_day(until) => {
                Some(BookEvent::Restored { redemption, until })
            }
            None | Some(VoucherUse::Taken(_)) => Some(BookEvent::Released { redemption }),
            Some(VoucherUse::Returned | VoucherUse::Voided) => None,
        }
    }

    /// Called before the event changes the uses.
    pub(super) fn update_extension(&mut self, event: &BookEvent, at: Timestamp) -> Option<()> {
        let taken = |redemption| match self.uses.get(&redemption)? {
            VoucherUse::Taken(voucher) => Some(*voucher),
            VoucherUse::Returned | VoucherUse::Voided => None,
        };
        match *event {
            BookEvent::Redeemed { redemption, voucher } => {
                let code = self.codes.get_mut(&voucher).filter(|code| code.is_past_last_day(at))?;
                let extension = code.extension.as_mut()?;
                extension.uses = extension.uses.saturating_sub(1);
                self.late_uses.insert(redemption);
            }
            BookEvent::Released { redemption } if self.late_uses.contains(&redemption) => {
                self.codes.get_mut(&taken(redemption)?)?.extension.as_mut()?.uses += 1;
            }
            BookEvent::Restored { redemption, until } => {
                let code = self.codes.get_mut(&taken(redemption)?)?;
                let earlier =
                    code.extension.filter(|earlier| at < earlier.until).map_or(0, |earlier| earlier.uses);
                code.extension = Some(Extension { uses: earlier + 1, until });
            }
            _ => {}
        }
        Some(())
    }
}

packed!(struct Extension { uses, until });
