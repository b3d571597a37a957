//! Writes mails and text messages to files, in place of sending them.

use std::path::Path;

use uuid::Uuid;

use super::failure::SendError;

/// Writes a file named after the message's id, so that a retry finds the file of the first attempt. The file
/// appears complete or not at all.
pub async fn write_once(folder: &Path, id: Uuid, ending: &str, bytes: Vec<u8>) -> Result<(), SendError> {
    let file = folder.join(format!("{}.{ending}", id.simple()));
    let partial = folder.join(format!(".{}.partial", id.simple()));
    let write = move || {
        if file.exists() {
            return Ok(());
        }
        std::fs::write(&partial, bytes)?;
        std::fs::rename(&partial, &file)
    };
    let written =
        tokio::task::spawn_blocking(write).await.map_err(|e| SendError::Temporary(e.to_string()))?;
    written.map_err(|e| SendError::Temporary(e.to_string()))
}
