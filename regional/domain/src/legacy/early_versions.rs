//! The rules of platform versions 1 and 2, and the reading of what they wrote.

use crate::sales::pricing::{Returned, tax};
use crate::{Contact, Payment, Quote, Row, seat_name};

impl Returned<'_> {
    /// The rule below platform version 3, whose journals cannot say which lines earlier refunds were for.
    pub(crate) fn by_totals(&self) -> Quote {
        let paid = self.sales.paid_minor(self.reservation);
        let refundable = self.fall_of_total(self.keeps_fees).min(paid);
        let price = tax::sum(self.lines.iter().map(|line| line.amount));
        let terms = self.reservation.terms().filter(|terms| terms.prices_exclude_tax);
        let tickets = price + terms.map_or(0, |terms| terms.ticket_rate().added(price));
        let refund = refundable - self.cancellation_fee(tickets.min(refundable));
        Quote { refund, fee: self.fall_of_total(false).min(paid) - refund }
    }
}

impl Payment {
    /// Not more can be owed than what was not refunded. Matters only for journals from before money was owed.
    pub(crate) fn cap_owed(&mut self) {
        self.set_owed(self.owed().min(self.refundable()));
    }
}

impl Contact {
    /// The digest of a contact that is not sealed, for counting only. Journals from before contacts were
    /// sealed contain them in plain text. The digest is FNV-1a and ignores upper and lower case.
    pub fn counted(written: &str) -> Self {
        let hash = written.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
            (hash ^ u64::from(byte.to_ascii_lowercase())).wrapping_mul(0x0100_0000_01b3)
        });
        let [_, _, digest @ ..] = hash.to_be_bytes();
        Self::new(digest, &[])
    }
}

/// The only seat whose row and number spell `name` without a hyphen between them, as programs for version 1 write it:
/// `11` for `1-1`. `exact` finds a seat by its name.
pub(crate) fn without_hyphen(name: &str, rows: &[Row], exact: impl Fn(&str) -> Option<u32>) -> Option<u32> {
    let mut seats = rows.iter().filter_map(|row| {
        let number = name.strip_prefix(&*row.name)?;
        exact(&seat_name(&row.name, "-", &number.into())).filter(|seat| row.seats.contains(seat))
    });
    seats.next().filter(|_| seats.next().is_none())
}
