//! Sends text messages to an HTTP provider, or writes them to a folder.

use std::path::PathBuf;

use async_trait::async_trait;
use common::config::Secret;
use serde_json::json;
use uuid::Uuid;

use super::{SmsConfig, https};
use crate::mail::transport::{SendError, write_file_once};

pub struct Message<'a> {
    /// The event's id; the provider must send only one message with this id.
    pub id: Uuid,
    pub to: &'a str,
    pub text: &'a str,
}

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
    if config.provider_url.is_empty() {
        return Ok(None);
    }
    let client = https::Client::new(&config.provider_url, &config.ca_file)?;
    Ok(Some(Box::new(Http { client, api_key: config.api_key.clone(), sender: config.sender.clone() })))
}

struct Folder {
    folder: PathBuf,
    sender: String,
}

#[async_trait]
impl Provider for Folder {
    async fn send(&self, message: Message<'_>) -> Result<(), SendError> {
        let body = body(&self.sender, &message);
        let (folder, id) = (self.folder.clone(), message.id);
        let write = move || write_file_once(&folder, id, "sms.json", body.as_bytes());
        let written = tokio::task::spawn_blocking(write).await;
        written
            .map_err(|e| SendError::Temporary(e.to_string()))?
            .map_err(|e| SendError::Temporary(e.to_string()))
    }
}

fn body(sender: &str, message: &Message<'_>) -> String {
    json!({ "id": message.id, "from": sender, "to": message.to, "text": message.text }).to_string()
}

/// Sends a `POST` with a JSON body and the event's id as `Idempotency-Key`. A 2xx means accepted.
struct Http {
    client: https::Client,
    api_key: Secret,
    sender: String,
}

#[async_trait]
impl Provider for Http {
    async fn send(&self, message: Message<'_>) -> Result<(), SendError> {
        let body = body(&self.sender, &message);
        let answered = self.client.post(&self.api_key.reveal_current(), message.id, body).await;
        // Errors contain only the status, since the body of the answer may repeat the phone number.
        match answered {
            Ok(status) if status.is_success() => Ok(()),
            Ok(status) if is_permanent(status.as_u16()) => {
                Err(SendError::Refused(format!("the provider answered {status}")))
            }
            Ok(status) => Err(SendError::Temporary(format!("the provider answered {status}"))),
            Err(error) => Err(SendError::Temporary(format!("{error:#}"))),
        }
    }
}

/// Whether a retry can never succeed. A wrong API key or URL in our configuration and a rate limit are
/// temporary.
fn is_permanent(status: u16) -> bool {
    (400..500).contains(&status) && ![401, 402, 403, 404, 405, 407, 408, 409, 421, 425, 429].contains(&status)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_in_the_message_itself_are_permanent() {
        for status in [400, 410, 413, 422] {
            assert!(is_permanent(status), "{status}");
        }
        for status in [200, 301, 401, 403, 404, 408, 429, 500, 503] {
            assert!(!is_permanent(status), "{status}");
        }
    }
}
