//! Calls between regional processes, on the replication port. The engine does not read their content.
//!
//! Invariant: only a process with the certificate of a region can call, and only the named region can answer.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use bytes::Bytes;
use common::RegionName;
use common::tls::{Tls, names};
use futures::future::BoxFuture;
use tonic::transport::Channel;
use tonic::{Request, Response, Status};

use crate::replica_store::proto::Forwarded;
use crate::replica_store::proto::forwarding_client::ForwardingClient;
use crate::replica_store::proto::forwarding_server::Forwarding;

/// Processes get new URLs when they restart, so the connections are dropped at this number.
const MAX_CHANNELS: usize = 256;

/// Executes the calls of other processes.
#[async_trait::async_trait]
pub trait Handler: Send + Sync {
    async fn handle(&self, body: Bytes) -> Result<Bytes, Status>;
}

pub(crate) struct Service {
    pub tls: Tls,
    pub handler: Arc<dyn Handler>,
}

#[tonic::async_trait]
impl Forwarding for Service {
    async fn forward(&self, request: Request<Forwarded>) -> Result<Response<Forwarded>, Status> {
        if !self.tls.caller(&request).is(names::REGIONAL) {
            return Err(Status::permission_denied("only regional processes may forward calls"));
        }
        let body = self.handler.handle(request.into_inner().body).await?;
        Ok(Response::new(Forwarded { body }))
    }
}

/// The connections to other processes.
pub struct Client {
    tls: Tls,
    channels: Mutex<HashMap<(RegionName, String), Channel>>,
}

impl Client {
    pub(crate) fn new(tls: Tls) -> Self {
        Self { tls, channels: Mutex::default() }
    }

    /// Calls the process of `region` with this replication URL. After an error the outcome is unknown.
    pub fn send<'a>(
        &'a self,
        region: &'a RegionName,
        url: &'a str,
        body: Bytes,
    ) -> BoxFuture<'a, anyhow::Result<Bytes>> {
        Box::pin(async move {
            let mut client = ForwardingClient::new(self.channel(region, url)?);
            Ok(client.forward(Forwarded { body }).await?.into_inner().body)
        })
    }

    fn channel(&self, region: &RegionName, url: &str) -> anyhow::Result<Channel> {
        let mut channels = self.channels.lock().expect("no code panics while holding it");
        let key = (region.clone(), url.to_owned());
        if let Some(channel) = channels.get(&key) {
            return Ok(channel.clone());
        }
        if channels.len() >= MAX_CHANNELS {
            channels.clear();
        }
        let channel = self.tls.channel(url, &names::regional(region))?;
        channels.insert(key, channel.clone());
        Ok(channel)
    }
}
