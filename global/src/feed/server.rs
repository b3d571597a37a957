//! The gRPC service of the feed (`common/proto/feed.proto`).

use std::pin::Pin;

use common::feed::Wanted;
use common::proto::feed::feed_server::Feed as FeedService;
use common::proto::feed::{FollowRequest, GetMovieRequest, GetPersonKeysRequest, Movie, PersonKeys, Update};
use common::tls::Tls;
use common::{MovieId, UserId};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tokio_stream::{Stream, StreamExt};
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

use super::Feed;
use crate::movies;
use crate::runtime::fault::Fault;
use crate::runtime::metrics::METRICS;
use crate::runtime::{grpc, person_keys};

const KEYS: &str = "the keys of personal data";
/// Small enough to bound the memory of a slow follower, large enough that a fast one does not wait.
const BUFFERED: usize = 64;

pub struct Server {
    pub feed: Feed,
    pub tls: Tls,
    pub stop: CancellationToken,
}

#[tonic::async_trait]
impl FeedService for Server {
    type FollowStream = Pin<Box<dyn Stream<Item = Result<Update, Status>> + Send>>;

    async fn follow(&self, request: Request<FollowRequest>) -> Result<Response<Self::FollowStream>, Status> {
        if request.get_ref().month_keys {
            grpc::require_regional(&self.tls, &request, KEYS)?;
        }
        let FollowRequest { follower, after, movies, month_keys, companies } = request.into_inner();
        let wanted = Wanted { movies, companies, month_keys };
        tracing::info!(follower, after, movies, "a follower opened the feed");
        let (out, updates) = mpsc::channel(BUFFERED);
        let (faults_in, faults) = mpsc::channel(1);
        let (feed, stop) = (self.feed.clone(), self.stop.clone());
        tokio::spawn(async move {
            METRICS.feed_followers.inc();
            let ended = feed.stream(after, wanted, &out, &stop).await;
            METRICS.feed_followers.dec();
            if let Err(fault) = ended {
                // The follower reconnects by itself; the status reports that the stream failed.
                let _ = faults_in.try_send(Status::from(fault));
            }
            tracing::info!(follower, "a follower's feed stream ended");
        });
        let updates = ReceiverStream::new(updates).map(Ok);
        let stream = updates.chain(ReceiverStream::new(faults).map(Err));
        Ok(Response::new(Box::pin(stream)))
    }

    async fn get_movie(&self, request: Request<GetMovieRequest>) -> Result<Response<Movie>, Status> {
        let id: MovieId =
            request.into_inner().movie_id.parse().map_err(|_| Status::not_found("not a movie id"))?;
        let client = self.feed.pool.get().await.map_err(Fault::from)?;
        match movies::store::find_for_feed(&client, id).await? {
            Some(movie) => Ok(Response::new(movie)),
            None => Err(Status::not_found("there is no such movie")),
        }
    }

    async fn get_person_keys(
        &self,
        request: Request<GetPersonKeysRequest>,
    ) -> Result<Response<PersonKeys>, Status> {
        grpc::require_regional(&self.tls, &request, KEYS)?;
        let users: Vec<UserId> =
            request.into_inner().user_ids.iter().filter_map(|id| id.parse().ok()).collect();
        let client = self.feed.pool.get().await.map_err(Fault::from)?;
        let keys = person_keys::for_users(&client, &self.feed.app.sealing, &users).await?;
        Ok(Response::new(keys))
    }
}
