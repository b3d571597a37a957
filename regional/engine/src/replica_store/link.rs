//! A simple replication connection to a process of another region, without retries. The recovery of a store and tests
//! use it; leaders use `peers`.

use std::time::Duration;

use common::tls::{Tls, endpoint, names};
use common::{JournalId, RegionName};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Streaming;
use tonic::transport::Channel;

use super::proto::replication_client::ReplicationClient;
use super::wire::{self, Hello, MESSAGE_BYTES_MAX, MESSAGE_PARTS_MAX, ReportedPosition};
use super::{Reply, Request, proto};

const CONNECT: Duration = Duration::from_secs(2);
const IN_FLIGHT: usize = 4;

/// The sending half of a connection.
pub struct Sending {
    requests: mpsc::Sender<proto::Requests>,
}

/// The receiving half of a connection.
pub struct Receiving {
    pub from: RegionName,
    /// The position of the peer's store in its last message.
    pub store: Option<ReportedPosition>,
    answers: Streaming<proto::Answers>,
}

/// Connects to the process at `url`, which must belong to the region `hello.to`.
pub async fn open(tls: &Tls, url: &str, hello: Hello) -> anyhow::Result<(Sending, Receiving)> {
    open_with(tls, url, hello.into(), MESSAGE_BYTES_MAX).await
}

/// Connects with an unchecked hello, for tests.
#[cfg(test)]
pub async fn open_raw(url: &str, hello: proto::Hello) -> anyhow::Result<(Sending, Receiving)> {
    open_with(&Tls::plain(), url, hello, MESSAGE_BYTES_MAX).await
}

/// Connects with a higher limit for sent messages than the protocol allows, for tests.
#[cfg(test)]
pub async fn open_wide(url: &str, hello: Hello) -> anyhow::Result<(Sending, Receiving)> {
    open_with(&Tls::plain(), url, hello.into(), 2 * MESSAGE_BYTES_MAX).await
}

async fn open_with(
    tls: &Tls,
    url: &str,
    hello: proto::Hello,
    longest: usize,
) -> anyhow::Result<(Sending, Receiving)> {
    let channel: Channel = endpoint(url)?
        .connect_timeout(CONNECT)
        .http2_keep_alive_interval(CONNECT)
        .keep_alive_timeout(CONNECT)
        .connect_with_connector(tls.connector(&format!("{}.{}", hello.to, names::REGIONAL)))
        .await?;
    let mut client = ReplicationClient::new(channel)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(longest);
    let (requests, stream) = mpsc::channel(IN_FLIGHT);
    let (from, to) = (hello.from.clone(), hello.to.clone());
    requests.try_send(proto::Requests { hello: Some(hello), requests: vec![] })?;
    let exchange = tokio::time::timeout(CONNECT, client.exchange(ReceiverStream::new(stream)));
    let mut answers = exchange.await??.into_inner();
    let first = tokio::time::timeout(CONNECT, answers.message()).await??;
    let first = first.ok_or_else(|| anyhow::anyhow!("the peer ended the stream before its hello"))?;
    let own: Hello = first.hello.ok_or_else(|| anyhow::anyhow!("the peer sent no hello"))?.try_into()?;
    anyhow::ensure!(own.from.as_str() == to && own.to.as_str() == from, "{} answered for {to}", own.from);
    let store = first.store.map(Into::into);
    Ok((Sending { requests }, Receiving { from: own.from, store, answers }))
}

impl Sending {
    pub async fn send(&self, requests: Vec<(JournalId, Request)>) -> anyhow::Result<()> {
        let mut requests =
            requests.into_iter().map(|(journal, request)| wire::journal_request(journal, request)).peekable();
        while requests.peek().is_some() {
            let requests = requests.by_ref().take(MESSAGE_PARTS_MAX).collect();
            self.requests.send(proto::Requests { hello: None, requests }).await?;
        }
        Ok(())
    }

    #[cfg(test)]
    pub async fn raw(&self, message: proto::Requests) {
        let _ = self.requests.send(message).await;
    }
}

impl Receiving {
    /// Waits for the next answers. Fails when the connection ends.
    pub async fn next(&mut self) -> anyhow::Result<Vec<(JournalId, Reply)>> {
        let message = self.answers.message().await?.ok_or_else(|| anyhow::anyhow!("the stream ended"))?;
        if let Some(store) = message.store {
            self.store = Some(store.into());
        }
        Ok(message.answers.into_iter().map(wire::reply).collect::<Result<_, _>>()?)
    }
}
