//! The watch from a client's view: a snapshot, then every change, whichever voter fails.

use std::time::Duration;

use raft::client::RegistryView;
use tokio_util::sync::CancellationToken;

use crate::support::{self, Group, create_journals, new_journal, region, until};

async fn wait_for_journals(view: &RegistryView, journals: usize) {
    until("the view's shows", async || (view.len() == journals).then_some(())).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_watcher_gets_the_snapshot_and_every_change_even_if_its_voter_stops() {
    let mut group = Group::started(3, |_| {});
    let client = group.client();
    let key = common::proto::registry::TicketKey { kid: "k1".into(), public_key: vec![7; 32].into() };
    let eu = region("eu");
    let first = client.open_session(&eu, "http://eu-0", "grpc", vec![key]).await.unwrap();
    let before = create_journals(&client, 700).await;

    let stop = CancellationToken::new();
    let view = client.watch(stop.clone());
    tokio::time::timeout(support::DEADLINE, view.synced()).await.unwrap();
    wait_for_journals(&view, 700).await;
    assert_eq!(view.journal(before[0]), client.get_journal(before[0]).await.unwrap());
    let regions = view.regions();
    assert_eq!((regions.len(), regions[0].ticket_keys[0].public_key), (1, [7; 32]));
    assert_eq!(view.sessions()[0].no, first);

    let mut changes = view.changes();
    let after = create_journals(&client, 40).await;
    wait_for_journals(&view, 740).await;
    assert!(changes.has_changed().unwrap());
    changes.mark_unchanged();
    assert_eq!(view.journal(after[0]).unwrap().id, after[0]);
    let second = client.open_session(&eu, "http://eu-0", "grpc", vec![]).await.unwrap();
    until("the newer session to be the only one", async || {
        let open: Vec<u64> = view.sessions().iter().map(|s| s.no).collect();
        (open == [second]).then_some(())
    })
    .await;

    // The voters stop one after the other, so the one that serves the watch is among them.
    let mut expected = 740;
    for lost in 0..3 {
        group.voters[lost].stop().await;
        create_journals(&client, 10).await;
        expected += 10;
        wait_for_journals(&view, expected).await;
        group.voters[lost].start();
        group.leader().await;
    }
    until("a recent event", async || view.age().filter(|age| *age < Duration::from_secs(2))).await;
    assert!(view.is_synced());

    stop.cancel();
    let id = new_journal("eu");
    until("a stopped watch", async || view.age().filter(|age| *age > Duration::from_secs(3))).await;
    client.create_journal(id, &eu).await.unwrap();
    assert_eq!(view.journal(id), None);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_watcher_leaves_a_cut_off_voter_for_one_with_a_leader() {
    let mut group = Group::started(3, |_| {});
    let client = group.client();
    create_journals(&client, 5).await;
    // A view follows the first voter first; that voter can now reach no other one.
    let mut alone = group.voters[0].config.clone();
    group.voters[0].stop().await;
    for peer in alone.peers.iter_mut().filter(|p| p.id != 1) {
        peer.url = "http://127.0.0.1:1".into();
    }
    // The other voters cannot reach it either.
    let moved = common::loopback::unused_address().unwrap().to_string();
    alone.listen = moved.clone();
    let cut_off = CancellationToken::new();
    let running = tokio::spawn(raft::run(alone, cut_off.clone()));

    let mut urls = group.urls();
    urls[0] = format!("http://{moved}");
    let view = raft::client::RegistryClient::new(&urls, &common::tls::Tls::plain())
        .unwrap()
        .watch(CancellationToken::new());
    tokio::time::timeout(support::DEADLINE, view.synced()).await.unwrap();
    create_journals(&client, 5).await;
    wait_for_journals(&view, 10).await;
    cut_off.cancel();
    running.await.unwrap().unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_client_that_was_given_one_voter_survives_its_loss() {
    let mut group = Group::started(3, |_| {});
    create_journals(&group.client(), 3).await;
    let (process, command_line) = (group.voters[0].client(), group.voters[0].client());
    let stop = CancellationToken::new();
    let view = process.watch_from(Some(region("us")), stop.clone());
    command_line.learn_voters().await;
    until("the process to reach every voter", async || {
        let followers = group.client().leader_status().await.ok()?.followers;
        followers
            .into_iter()
            .find(|follower| follower.region == "us" && follower.reaches == ["ap", "eu", "us"])
    })
    .await;

    group.voters[0].stop().await;
    group.leader().await;
    create_journals(&process, 3).await;
    create_journals(&command_line, 3).await;
    wait_for_journals(&view, 9).await;
    stop.cancel();
}
