//! Tests of the show core: examples of each rule, and random commands compared with a simple model.

mod baskets;
mod bounds;
mod cash;
mod corrections;
mod counter_sales;
mod exchanges;
mod gift_codes;
mod gift_orders;
mod groups;
mod halls;
mod imports;
mod kinds;
mod late;
mod limits;
mod lines;
mod model;
mod movements;
mod orders;
mod partial_payments;
mod persons;
mod programme;
#[path = "../../../pure.rs"]
mod pure;
mod records;
mod refusals;
mod reissues;
mod rights;
mod rules;
mod samples;
mod snapshots;
mod terms;
mod versions;
mod waiting;

use jiff::{SignedDuration, Timestamp};
use types::{PaymentId, RefundId, ReservationId, TicketId, UserId};

use super::*;
use crate::testing::*;

/// The core must be pure: no clock, randomness, tasks or I/O in any file.
#[test]
fn the_core_has_no_async_and_no_clock() {
    let folders = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src"))
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let folders = folders.filter(|path| path.is_dir() && !path.ends_with("tests"));
    let in_folders: usize = folders.map(|path| pure::assert_pure(path.to_str().unwrap(), &[])).sum();
    let read = pure::assert_pure("src", &[]) + in_folders;
    assert!(read >= 70, "only {read} files were read");
}

/// The errors that the independent reader finds in the journal, and in the state folded from it.
fn faults(stage: &Stage) -> Vec<(ledger::Fault, String)> {
    ledger::check_stored(stage.journal.iter().map(|groups| encode(groups)))
}

impl Stage {
    fn refund(
        &mut self,
        payment: PaymentId,
        amount: Option<i64>,
        lines: NamedLines,
    ) -> Result<RefundId, Refusal> {
        let id = self.refund_id();
        refused(self.execute(Command::Refund(NewRefund { id, payment, amount, reason: "x".into(), lines })))?;
        Ok(id)
    }
}
