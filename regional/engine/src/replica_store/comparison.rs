//! The receiving side of a comparison ([`crate::compare`]): an owner sends the ends of its journals, and this
//! region answers with the journals that lack entries here.

use bytes::Bytes;
use common::RegionName;
use tokio::sync::mpsc;
use tonic::{Status, Streaming};

use super::proto;
use super::wire::BadMessage;
use crate::journal::{End, JournalStore};
use crate::metrics::ReplicaMetrics;
use crate::session::caught_up::CaughtUp;

/// The maximum number of journals in one message.
pub const PAGE: usize = 1_000;

pub struct Comparison {
    pub by: RegionName,
    pub store: JournalStore,
    pub caught_up: CaughtUp,
    pub metrics: ReplicaMetrics,
}

impl Comparison {
    /// Answers each page with the journals that lack entries, and records their total number at the end.
    pub async fn run(
        self,
        heads: Streaming<proto::Heads>,
        answers: mpsc::Sender<Result<proto::Lacking, Status>>,
    ) {
        let begun = self.caught_up.begin();
        match self.answer(heads, &answers).await {
            Ok(lacking) => {
                self.metrics.behind(self.by.as_str(), lacking);
                self.caught_up.compared(&self.by, begun, lacking);
            }
            Err(status) => {
                tracing::debug!(by = %self.by, %status, "a comparison was aborted");
                let _ = answers.send(Err(status)).await;
            }
        }
    }

    async fn answer(
        &self,
        mut heads: Streaming<proto::Heads>,
        answers: &mpsc::Sender<Result<proto::Lacking, Status>>,
    ) -> Result<usize, Status> {
        let mut lacking = 0;
        while let Some(page) = heads.message().await? {
            if page.hello.is_some() || page.heads.len() > PAGE {
                return Err(Status::invalid_argument("second hello or too many parts"));
            }
            let ends: Result<Vec<End>, BadMessage> = page.heads.into_iter().map(End::try_from).collect();
            let ends = ends.map_err(|bad| Status::invalid_argument(bad.to_string()))?;
            let lacked = self.store.lagging_journals(&ends).await;
            let lacked = lacked.map_err(|error| Status::unavailable(error.to_string()))?;
            lacking += lacked.len();
            let show_ids =
                lacked.iter().map(|journal| Bytes::copy_from_slice(journal.0.as_bytes())).collect();
            let answer = proto::Lacking { show_ids };
            answers.send(Ok(answer)).await.map_err(|_| Status::cancelled("the peer closed the stream"))?;
        }
        Ok(lacking)
    }
}
