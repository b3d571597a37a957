//! A voter's metrics. In its own test binary, because all voters of a process share one set of metrics.

#![allow(clippy::unwrap_used, reason = "all of it is test code")]

#[path = "it/support/mod.rs"]
mod support;

use support::{Group, new_journal, region, until};

#[tokio::test(flavor = "multi_thread")]
async fn a_voter_exports_its_metrics() {
    let group = Group::started(1, |_| {});
    for _ in 0..3 {
        group.client().create_journal(new_journal("eu"), &region("eu")).await.unwrap();
    }
    let page = until("the shows to be counted", async || {
        let (_, page) = group.voters[0].ops("/metrics").await?;
        page.contains("\nmarquee_registry_shows 3\n").then_some(page)
    })
    .await;
    for line in [
        "marquee_raft_is_leader 1",
        "marquee_raft_has_leader 1",
        "marquee_raft_term 1",
        "marquee_raft_leader_changes_total 0",
        "marquee_raft_voters 1",
        "marquee_raft_losses_tolerated 0",
        "marquee_raft_disk_free_bytes",
        "marquee_registry_upgrade_unfinished",
        "marquee_registry_owner_changes_total{reason=\"store_lost\"} 0",
        "marquee_raft_last_log_index",
        "marquee_raft_applied_index",
        "marquee_raft_quorum_ack_age_seconds",
        "marquee_raft_proposals_total{result=\"committed\"} 3",
        "marquee_raft_commit_duration_seconds_count",
    ] {
        // Compares the start of lines, because a metric's help text may contain the same words.
        assert!(
            page.lines().any(|l| l.starts_with(line) && !l.starts_with('#')),
            "`{line}` is missing in {page}"
        );
    }
    assert_eq!(group.voters[0].ops("/readyz").await.unwrap().0, 200);
}
