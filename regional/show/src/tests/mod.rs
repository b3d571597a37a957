//! Tests of the show core: examples of each rule, and random commands compared with a simple model.

mod corrections;
mod exchanges;
mod gift_codes;
mod limits;
mod model;
mod orders;
mod partial_payments;
#[path = "../../../pure.rs"]
mod pure;
mod refusals;
mod rules;
mod samples;
mod versions;

use common::{PaymentId, RefundId, ReservationId, TicketId, UserId};
use jiff::{SignedDuration, Timestamp};

use super::*;
use crate::testing::*;

/// The core must be pure: no clock, randomness, tasks or I/O in any file.
#[test]
fn the_core_has_no_async_and_no_clock() {
    let read = pure::assert_pure("src", &[]);
    assert!(read >= 7, "only {read} files were read");
}
