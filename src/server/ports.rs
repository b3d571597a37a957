//! The ports at which the services reach each other, and the reasons why a port cannot be used.

use std::io::ErrorKind;
use std::net::SocketAddr;

use common::loopback;
use serde::{Deserialize, Serialize};
use tokio::net::TcpListener;

use super::Folder;
use crate::launcher::files;

const FILE: &str = "ports.json";

#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Ports {
    pub global: u16,
    pub global_grpc: u16,
    pub regional: u16,
    pub replication: u16,
    pub raft: u16,
}

impl Ports {
    /// Those of separate services.
    pub const USUAL: Self =
        Self { global: 7100, global_grpc: 7102, regional: 8081, replication: 7081, raft: 7400 };

    fn stored(folder: &Folder) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(folder.run().join(FILE)).ok()?).ok()
    }

    pub fn last(folder: &Folder) -> Self {
        Self::stored(folder).unwrap_or(Self::USUAL)
    }

    /// Free ports on loopback. The last ones if possible, because the registry then ends the previous session at once.
    pub fn choose(folder: &Folder) -> anyhow::Result<Self> {
        let last = Self::stored(folder);
        let choose = |port: fn(Self) -> u16| match last.map(port).filter(|port| loopback::hold(*port).is_ok())
        {
            Some(port) => Ok(port),
            None => loopback::unused_address().map(|address| address.port()),
        };
        let ports = Self {
            global: choose(|last| last.global)?,
            global_grpc: choose(|last| last.global_grpc)?,
            regional: choose(|last| last.regional)?,
            replication: choose(|last| last.replication)?,
            raft: choose(|last| last.raft)?,
        };
        files::write_private(&folder.run().join(FILE), &serde_json::to_vec(&ports)?, None)?;
        Ok(ports)
    }
}

pub async fn bind(address: SocketAddr, setting: &str) -> anyhow::Result<TcpListener> {
    TcpListener::bind(address).await.map_err(|error| {
        let port = address.port();
        let why = match error.kind() {
            ErrorKind::AddrInUse => {
                format!(
                    "another program uses this port (`ss -ltnp sport = :{port}` names it). Stop that program"
                )
            }
            ErrorKind::PermissionDenied => "ports below 1024 need CAP_NET_BIND_SERVICE. Start Marquee with \
                                            `systemctl start marquee`, which grants it"
                .to_owned(),
            ErrorKind::AddrNotAvailable => "this machine does not have that address. Add it".to_owned(),
            _ => format!("{error}. Remove the cause"),
        };
        anyhow::anyhow!("cannot listen on {address}: {why}, or set `{setting}` to another address")
    })
}
