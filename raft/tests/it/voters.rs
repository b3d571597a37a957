//! Voters that lose their disks, join and leave.

use std::time::Duration;

use common::proto::registry::StatusReply;
use raft::client::{RegionState, RegistryError};

use crate::support::{self, Group, create_journals, region, until};

fn state_of(status: &StatusReply, voter: u64) -> &str {
    &status.members.iter().find(|member| member.voter == voter).unwrap().state
}

async fn voter_has_state(group: &Group, voter: u64, state: &str) {
    let client = group.client();
    until(&format!("voter {voter} to be {state}"), async || {
        let status = client.leader_status().await.ok()?;
        (status.leader == status.node && state_of(&status, voter) == state).then_some(())
    })
    .await;
}

fn refusal<T: std::fmt::Debug>(answer: Result<T, RegistryError>) -> String {
    match answer {
        Err(RegistryError::Refused(refused)) => refused.code,
        other => panic!("{other:?}"),
    }
}

/// A drain was acknowledged by two voters while the third was away. Then one of the two loses its disk. If it voted with
/// its empty disk, it and the third voter would elect a leader that has no record of the drain.
#[tokio::test(flavor = "multi_thread")]
async fn a_voter_with_an_emptied_disk_does_not_make_the_registry_forget() {
    let mut group = Group::started(3, |_| {});
    let client = group.client();
    for name in support::REGIONS {
        client.open_session(&region(name), &format!("http://{name}"), "", vec![]).await.unwrap();
    }
    let leader = group.leader().await;
    let (emptied, behind) = ((leader + 1) % 3, (leader + 2) % 3);
    group.settled().await;
    group.voters[behind].stop().await;
    let drained = client.drain(&region("eu")).await.unwrap();
    assert_eq!(drained.state, RegionState::Draining);

    group.voters[leader].stop().await;
    group.voters[emptied].stop().await;
    group.voters[emptied].lose_disk();
    group.voters[emptied].start();
    group.voters[behind].start();
    let (_, body) = until("unreadiness", async || {
        group.voters[emptied]
            .ops("/readyz")
            .await
            .filter(|(code, body)| *code == 503 && body.contains("new disk"))
    })
    .await;
    assert!(body.contains("vote: "), "{body}");
    // Several election timeouts.
    tokio::time::sleep(Duration::from_secs(3)).await;
    for voter in [emptied, behind] {
        let status = group.voters[voter].client().status().await.unwrap();
        assert_eq!(status.leader, "", "two voters of which one has an empty disk are no majority");
    }

    group.voters[leader].start();
    let id = emptied as u64 + 1;
    voter_has_state(&group, id, "not_admitted").await;
    let client = group.client();
    client.admit_voter(id).await.unwrap();
    voter_has_state(&group, id, "voter").await;
    client.admit_voter(id).await.unwrap();
    until("readiness", async || group.voters[emptied].ops("/readyz").await.filter(|a| a.0 == 200)).await;

    // Its vote counts again: the registry survives the loss of another voter, and still knows the drain.
    group.voters[behind].stop().await;
    let again = client.drain(&region("eu")).await.unwrap();
    assert_eq!((again.state, again.incarnation), (RegionState::Draining, drained.incarnation));
    create_journals(&client, 5).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_disk_is_admitted_automatically_after_a_while() {
    let mut group = Group::started(3, |config| config.replace_disk_after_ms = 500);
    let journals = create_journals(&group.client(), 30).await;
    let lost = (group.leader().await + 1) % 3;
    group.voters[lost].stop().await;
    group.voters[lost].lose_disk();
    group.voters[lost].start();
    voter_has_state(&group, lost as u64 + 1, "voter").await;
    let client = group.voters[lost].client();
    until("its copy of the registry", async || {
        client.status().await.ok().filter(|status| status.shows == journals.len() as u64)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn voters_leave_and_join_unless_the_registry_could_not_survive_a_loss() {
    let mut group = Group::started(3, |_| {});
    let client = group.client();
    create_journals(&client, 5).await;
    let leader = group.leader().await;
    let (first, second) = ((leader + 1) % 3, (leader + 2) % 3);
    let id = |voter: usize| voter as u64 + 1;
    assert_eq!(refusal(client.admit_voter(9).await), "unknown-voter");
    assert_eq!(refusal(client.remove_voter(9).await), "unknown-voter");
    assert_eq!(refusal(client.remove_voter(id(leader)).await), "voter-leads");

    client.remove_voter(id(first)).await.unwrap();
    voter_has_state(&group, id(first), "not_admitted").await;
    client.remove_voter(id(first)).await.unwrap();
    assert_eq!(refusal(client.remove_voter(id(second)).await), "too-few-voters");
    // Its old votes must not count again.
    assert_eq!(refusal(client.admit_voter(id(first)).await), "voter-has-data");
    group.voters[first].stop().await;
    until("the voter to be missed", async || {
        let answer = client.admit_voter(id(first)).await;
        matches!(answer, Err(RegistryError::Refused(refused)) if refused.code == "voter-unreachable")
            .then_some(())
    })
    .await;
    group.voters[first].lose_disk();
    group.voters[first].start();
    until("the voter to be admitted", async || client.admit_voter(id(first)).await.ok()).await;
    voter_has_state(&group, id(first), "voter").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_only_survivor_becomes_the_registry_and_others_join_it() {
    let mut group = Group::started(3, |_| {});
    let journals = create_journals(&group.client(), 20).await;
    let survivor = (group.leader().await + 1) % 3;
    group.settled().await;
    for voter in &mut group.voters {
        voter.stop().await;
    }
    let recovered = raft::recover_only_survivor(&group.voters[survivor].config).await.unwrap();
    assert_eq!(recovered.journals, journals.len());
    group.voters[survivor].start();
    let client = group.client();
    for id in &journals {
        let record = client.get_journal(*id).await.unwrap().unwrap();
        assert!(record.epoch > 1000, "{record:?}");
    }

    let (returning, emptied) = ((survivor + 1) % 3, (survivor + 2) % 3);
    group.voters[emptied].lose_disk();
    group.voters[emptied].start();
    let id = |voter: usize| voter as u64 + 1;
    until("the voter to be admitted", async || client.admit_voter(id(emptied)).await.ok()).await;
    voter_has_state(&group, id(emptied), "voter").await;
    // The disk of a voter that was thought lost knows another history.
    group.voters[returning].start();
    until("the old disk to be refused", async || {
        let answer = client.admit_voter(id(returning)).await;
        matches!(answer, Err(RegistryError::Refused(refused)) if refused.code == "voter-has-data")
            .then_some(())
    })
    .await;
    let home = region(support::REGIONS[survivor]);
    client.create_journal(support::new_journal(home.as_str()), &home).await.unwrap();
}
