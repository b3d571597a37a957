//! Reads of shows that are led by a quorum, while links between regions are cut: readers get no answer that
//! may be wrong, and get data from every region that has some.

use http::HeaderMap;

use super::platform::{Platform, strand};
use super::*;
use crate::replica_store::copies::Copy;

fn headers(mark: impl FnOnce(&mut HeaderMap)) -> HeaderMap {
    let mut headers = HeaderMap::new();
    mark(&mut headers);
    headers
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_without_a_lease_returns_no_refusal_and_no_not_found() {
    let platform = Platform::start().await;
    let show = platform.show().await;
    platform.booked("eu", show, "A1").await;
    let eu = platform.engines["eu"].leaders.get(show).await.unwrap();
    let missing = async || eu.if_current(common::Problem::not_found("reservation")).await.status.as_u16();
    let stamped = || headers(|headers| eu.mark(headers)).contains_key("x-may-be-stale");
    assert!(!stamped() && missing().await == 404);

    platform.set_partitioned("eu", true);
    // The lease is no proof, since another process may have begun to lead during it. The missing reservation
    // may exist there, and the refused command may have been executed there under the same key.
    let refused = platform.book("eu", show, "A1", Some([1; 16]));
    assert!(eu.is_current());
    assert_eq!(missing().await, 503);
    let refused = refused.await.unwrap();
    assert!(matches!(refused, Err(LeaderError::Unavailable(_))), "{refused:?}");
    for name in ["us", "ap"] {
        Platform::set_owner(&platform.engines[name], show, "us", 2);
    }
    platform.booked("us", show, "A2").await;
    wait_until("the lease is over", async || !eu.is_current()).await;
    assert!(stamped());
    let refused = platform.book("eu", show, "A1", Some([1; 16])).await.unwrap();
    assert!(matches!(refused, Err(LeaderError::Unavailable(_))), "{refused:?}");

    // This leader was not replaced, but it learns that only when another region answers.
    let (other, group) = new_show();
    platform.heal();
    platform.owned(other, "ap", 1);
    platform.engines["ap"].leaders.create(other, group).await.unwrap();
    platform.booked("ap", other, "A1").await;
    let ap = platform.engines["ap"].leaders.get(other).await.unwrap();
    platform.set_partitioned("ap", true);
    wait_until("the lease is over", async || !ap.is_current()).await;
    let booking = platform.book("ap", other, "A1", None);
    let waits = &platform.engines["ap"].metrics.commands;
    assert!(!booking.is_finished() && waits.refused.get() == 0);
    platform.heal();
    let refused = booking.await.unwrap();
    assert!(matches!(refused, Ok(CommandResult::Refused { .. })), "{refused:?}");
    assert!(ap.is_current(), "the lease is renewed");

    // The old leader learns that it was replaced, and rejects commands with the new owner's name.
    Platform::set_owner(&platform.engines["eu"], show, "us", 2);
    let elsewhere = platform.book("eu", show, "A1", None).await.unwrap();
    assert!(matches!(elsewhere, Err(LeaderError::NotOwner { epoch: 2, .. })), "{elsewhere:?}");
    assert!(stamped() && missing().await == 503);
}

#[tokio::test(flavor = "multi_thread")]
async fn another_regions_show_is_read_from_its_copy_as_far_as_it_is_committed() {
    let platform = Platform::start().await;
    let show = platform.show().await;
    platform.booked("eu", show, "A1").await;
    let us = &platform.engines["us"];
    let copy = us.copies.of(show).await;
    let copy = match copy {
        Some(copy) => copy,
        // The other regions have not received the show's first entry yet.
        None => {
            wait_until("a copy", async || us.copies.of(show).await.is_some()).await;
            us.copies.of(show).await.unwrap()
        }
    };
    assert!(platform.engines["eu"].copies.of(show).await.is_none(), "the leader's region needs no copy");
    wait_until("A1", async || copy.read(Show::counts) == [7, 1, 0, 0]).await;
    platform.booked("eu", show, "A2").await;
    wait_until("A2", async || copy.read(Show::counts) == [6, 2, 0, 0]).await;
    let held =
        |copy: &Copy| copy.seat_map.statuses().iter().filter(|status| **status == SeatStatus::Held).count();
    wait_until("the map", async || held(&copy) == 2).await;
    let marked = headers(|headers| copy.mark(headers));
    assert_eq!(marked["x-show-epoch"], "1");
    let as_of = marked["x-as-of"].to_str().unwrap();
    assert_eq!(as_of, copy.read(|show| show.head.last_at).to_string());
    assert_eq!(us.metrics.journals_active.get(), 0, "a read does not make the region lead");

    // Entries that `us` holds without knowing of a majority are not shown, and a read sends no request to
    // another region.
    platform.set_partitioned("ap", true);
    let open = strand(&platform, "us", show, "A3", [3; 16]).await;
    wait_until("us holds it", async || platform.journal("us", show).await.1.len() == 4).await;
    let again = us.copies.of(show).await.unwrap();
    assert!(Arc::ptr_eq(&again, &copy) && held(&copy) == 2);
    assert_eq!(copy.read(Show::counts), [6, 2, 0, 0]);

    // `us` owns the show now, but cannot lead it without `ap`. The show remains readable.
    Platform::set_owner(us, show, "us", 2);
    let why = us.leaders.get(show).await.err().unwrap();
    assert!(us.copies.of(show).await.is_none());
    let kept = us.copy_instead(show, false, &why).await.unwrap();
    assert_eq!(kept.read(Show::counts), [6, 2, 0, 0]);
    assert!(us.copy_instead(show, true, &why).await.is_none(), "a read that needs the owner fails");

    // The next leader sends its state to the followers, including the entries that it found to be committed.
    platform.set_partitioned("ap", false);
    platform.set_partitioned("eu", true);
    Platform::set_owner(&platform.engines["ap"], show, "us", 2);
    // `us` has tried to reach `ap` for long, so its next attempt may be some time off.
    wait_until("the way to ap", async || us.leaders.is_reachable(&region("ap"))).await;
    // An attempt to lead that began earlier may fail without `ap`; its callers learn that nothing was done.
    let booked = async || platform.book("us", show, "B1", Some([4; 16])).await.unwrap();
    wait_until("a sale of the next leader", async || {
        matches!(booked().await, Ok(CommandResult::Done { .. }))
    })
    .await;
    let ap = &platform.engines["ap"];
    let is_updated = async || ap.copies.of(show).await.is_some_and(|c| c.read(Show::counts) == [4, 4, 0, 0]);
    wait_until("the copy of the next leader", is_updated).await;
    let copy = ap.copies.of(show).await.unwrap();
    assert_eq!(headers(|headers| copy.mark(headers))["x-show-epoch"], "2");
    wait_until("the old copy is evicted", async || us.metrics.replicas.copies.get() == 0).await;
    platform.heal();
    Platform::set_owner(&platform.engines["eu"], show, "us", 2);
    assert!(matches!(open.await.unwrap(), Err(LeaderError::OutcomeUnknown)));
}
