//! Compares the orders and the receipts of the fold with the ledger's.

use std::collections::BTreeMap;

use domain::{BreakdownLine, LineKind, Sales};

use crate::{Fault, Ledger};

/// All receipts of an order on one line and at one rate.
#[derive(Debug, Default)]
struct Sum {
    quantity: i128,
    gross: i128,
    /// The whole tax, then its parts.
    taxes: BTreeMap<usize, i128>,
}

/// A line that gave back more than it took, or of which something remains although it was taken back or the order has no
/// money left.
fn unmirrored(lines: &[BreakdownLine], kept: i64) -> Option<String> {
    let mut sums: Vec<(&BreakdownLine, Sum)> = Vec::new();
    for line in lines.iter().filter(|line| line.kind != LineKind::Rounding) {
        let key = (line.kind, &line.code, line.tax_ppm);
        let at = sums.iter().position(|(first, _)| (first.kind, &first.code, first.tax_ppm) == key);
        let at = at.unwrap_or_else(|| {
            sums.push((line, Sum::default()));
            sums.len() - 1
        });
        let sum = &mut sums[at].1;
        sum.quantity += i128::from(line.quantity);
        sum.gross += i128::from(line.gross);
        for (part, tax) in std::iter::once(line.tax).chain(line.taxes.iter().map(|part| part.tax)).enumerate()
        {
            *sum.taxes.entry(part).or_default() += i128::from(tax);
        }
    }
    sums.into_iter().find_map(|(line, sum)| {
        let has_ended = kept == 0 || (sum.quantity == 0 && line.kind != LineKind::CancellationFee);
        let remains = sum.gross != 0 || sum.taxes.values().any(|tax| *tax != 0);
        (sum.quantity < 0 || sum.gross < 0 || (has_ended && remains))
            .then(|| format!("{:?} `{}` at {} ppm adds up to {sum:?}", line.kind, line.code, line.tax_ppm))
    })
}

impl Ledger {
    /// Checks that captured money which is neither refunded nor owed covers what each order still has, that receipts
    /// state exactly this money and these tickets, that credit notes mirror their lines, and that no number is missing.
    pub(super) fn check_orders(&self, sales: &Sales) -> Vec<(Fault, String)> {
        let (mut found, mut numbers) = (Vec::new(), Vec::new());
        for reservation in sales.reservations.values() {
            let id = reservation.id;
            let Some((booking, placed)) = self.bookings.get(&id).zip(self.orders.placed.get(&id)) else {
                continue;
            };
            let (total, folded) = (self.total(id), reservation.total_minor());
            if !booking.is_over() && (i128::from(total) - i128::from(folded)).abs() > placed.drift {
                found.push((Fault::Fold, format!("{id} costs {total}, but folds to {folded}")));
            }
            let kept = self.kept(booking);
            let paid = i128::from(kept) + i128::from(placed.refunded_by_staff) + placed.returned_fees;
            if booking.had_tickets && paid + placed.drift < i128::from(total) {
                found.push((
                    Fault::Payment,
                    format!("{id} has goods and fees of {total}, but paid only {kept}"),
                ));
            }
            let mut lines = Vec::new();
            for receipt in sales.receipts_of(&reservation) {
                numbers.push(receipt.number as usize);
                lines.extend(receipt.breakdown.lines);
            }
            let sum = |of: fn(&BreakdownLine) -> i64| lines.iter().map(of).fold(0, i64::saturating_add);
            let stated = (
                sum(|line| line.gross),
                sum(|line| if line.kind == LineKind::Ticket { line.quantity } else { 0 }),
            );
            let money = kept.saturating_add(self.cash_rounding(booking));
            let sold = if booking.had_tickets { (money, booking.seats.len() as i64) } else { (0, 0) };
            if stated != sold {
                found.push((
                    Fault::Fold,
                    format!("{id} has receipts for money and tickets of {stated:?}, not {sold:?}"),
                ));
            }
            // The credit notes of old journals keep their amounts, which need not mirror the sale.
            if let Some(why) = placed.lines.as_ref().and_then(|_| unmirrored(&lines, kept)) {
                found.push((Fault::Fold, format!("{id}: {why}")));
            }
        }
        numbers.sort_unstable();
        if !numbers.into_iter().eq(1..=sales.receipts_issued()) {
            found.push((Fault::Fold, "the number of a receipt is missing or used twice".into()));
        }
        found
    }
}
