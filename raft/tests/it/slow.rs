//! Voters that respond later than the heartbeat interval, as on an overloaded machine.

use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};

use crate::support::{Group, Voter, new_journal, region, until};

/// Forwards connections to `target`. Everything arrives `delay` later, in both directions. Returns the URL.
async fn slow_link(target: String, delay: Duration) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        while let Ok((near, _)) = listener.accept().await {
            let target = target.clone();
            tokio::spawn(async move {
                let Ok(far) = TcpStream::connect(&target).await else { return };
                let ((from_near, to_near), (from_far, to_far)) = (near.into_split(), far.into_split());
                tokio::join!(forward(from_near, to_far, delay), forward(from_far, to_near, delay));
            });
        }
    });
    url
}

async fn forward(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, delay: Duration) {
    let (sender, mut delayed) = mpsc::unbounded_channel();
    let read = async move {
        let mut buffer = vec![0; 64 << 10];
        while let Ok(count @ 1..) = from.read(&mut buffer).await {
            if sender.send((Instant::now() + delay, buffer[..count].to_vec())).is_err() {
                return;
            }
        }
    };
    let write = async move {
        while let Some((at, bytes)) = delayed.recv().await {
            sleep_until(at).await;
            if to.write_all(&bytes).await.is_err() {
                return;
            }
        }
    };
    tokio::join!(read, write);
}

/// Of three voters one does not run, so every commit needs the response of a voter that responds after half a second. The
/// heartbeat interval is 200 ms.
#[tokio::test(flavor = "multi_thread")]
async fn a_group_with_a_slow_voter_keeps_its_leader_and_commits() {
    let mut group = Group::new(3, |config| {
        (config.heartbeat_ms, config.election_min_ms, config.election_max_ms) = (200, 500, 1_000);
    });
    // Founding the group needs all voters.
    group.voters.iter_mut().for_each(Voter::start);
    group.leader().await;
    group.settled().await;
    for voter in &mut group.voters {
        voter.stop().await;
    }
    let mut urls = Vec::new();
    for voter in &group.voters {
        urls.push(slow_link(voter.config.listen.clone(), Duration::from_millis(250)).await);
    }
    for voter in &mut group.voters {
        voter.config.peers.iter_mut().zip(&urls).for_each(|(peer, url)| peer.url.clone_from(url));
    }
    group.voters[..2].iter_mut().for_each(Voter::start);
    let client = group.client();
    // The first elections may fail, until the voters know how slow the responses are.
    until("five commits under one leader", async || {
        let term = client.status().await.ok()?.term;
        for _ in 0..5 {
            client.create_journal(new_journal("eu"), &region("eu")).await.ok()?;
        }
        let now = client.status().await.ok()?;
        println!("leader {}, term {term}, then {}", now.leader, now.term);
        (now.term == term).then_some(())
    })
    .await;
}
