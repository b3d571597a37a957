//! Sends text messages to an HTTP provider, or writes them to a folder.

use std::path::PathBuf;

use async_trait::async_trait;

use super::api::{self, Message};
use super::{SmsConfig, https};
use crate::transport::failure::SendError;
use crate::transport::folder;

#[async_trait]
pub trait Provider: Send + Sync + 'static {
    async fn send(&self, message: Message<'_>) -> Result<(), SendError>;
}

/// Returns `None` when text messages are not configured.
pub fn from_config(config: &SmsConfig) -> anyhow::Result<Option<Box<dyn Provider>>> {
    if !config.folder.is_empty() {
        let folder = PathBuf::from(&config.folder);
        std::fs::create_dir_all(&folder).map_err(|e| {
            anyhow::anyhow!("cannot create the folder for text messages {}: {e}", folder.display())
        })?;
        return Ok(Some(Box::new(Folder { folder, sender: config.sender.clone() })));
    }
    if !config.is_on() {
        return Ok(None);
    }
    let client = https::Client::new(&api::url(config), &config.ca_file, config.provider.timeout())?;
    Ok(Some(Box::new(Http { client, config: config.clone() })))
}

struct Folder {
    folder: PathBuf,
    sender: String,
}

#[async_trait]
impl Provider for Folder {
    async fn send(&self, message: Message<'_>) -> Result<(), SendError> {
        let body = api::generic_body(&self.sender, &message);
        folder::write_once(&self.folder, message.id, "sms.json", body.into_bytes()).await
    }
}

struct Http {
    client: https::Client,
    config: SmsConfig,
}

#[async_trait]
impl Provider for Http {
    async fn send(&self, message: Message<'_>) -> Result<(), SendError> {
        match self.client.post(api::request(&self.config, &message)).await {
            Ok((status, _)) if status.is_success() => Ok(()),
            Ok((status, body)) => Err(api::failure(self.config.provider, status, &body)),
            Err(error) => Err(SendError::Temporary(format!("{error:#}"))),
        }
    }
}
