//! Tests of the domain: examples of each rule, and random commands compared with a simple model.

mod baskets;
mod boundaries;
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
use crate::work::Job;

/// [`pure::assert_pure`] for a folder and all below it, except the tests.
fn assert_pure_tree(folder: &str, forbidden: &[&str]) -> usize {
    let entries = std::fs::read_dir(std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).unwrap();
    let below =
        entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir() && !path.ends_with("tests"));
    pure::assert_pure(folder, forbidden)
        + below.map(|path| assert_pure_tree(path.to_str().unwrap(), forbidden)).sum::<usize>()
}

#[test]
fn selling_knows_no_seat_plan_and_no_kind_of_journal() {
    let modules = ["show::", "day::", "gift_book::"];
    let types = [
        " Show,",
        " Show}",
        "{Show,",
        "::Show",
        "ShowId",
        "ShowCommand",
        "Day",
        "GiftBook",
        "Plan",
        "JournalState",
        "JournalKind",
    ];
    let read = assert_pure_tree("src/sales", &[&modules[..], &types].concat());
    assert!(read >= 20, "only {read} files were read");
}

/// The core must be pure: no clock, randomness, tasks or I/O in any file.
#[test]
fn the_core_has_no_async_and_no_clock() {
    let read = assert_pure_tree("src", &[]);
    assert!(read >= 70, "only {read} files were read");
}

/// The errors that the independent reader finds in the journal, and in the state folded from it.
fn faults<A>(stage: &Stage<A>) -> Vec<(ledger::Fault, String)> {
    ledger::check_stored(stage.journal.iter().map(|groups| encode(groups)))
}

impl<A: Staged> Stage<A> {
    /// All pending work, whether it is due or not.
    fn jobs(&self) -> Vec<Job> {
        self.state.pending().map(|(_, job)| job).collect()
    }

    fn refund(
        &mut self,
        payment: PaymentId,
        amount: Option<i64>,
        lines: NamedLines,
    ) -> Result<RefundId, Refusal> {
        let id = self.refund_id();
        refused(self.execute(SalesCommand::Refund(NewRefund {
            id,
            payment,
            amount,
            reason: "x".into(),
            lines,
        })))?;
        Ok(id)
    }
}
