//! A fake ownership registry over real gRPC. The test determines its content.

use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use common::JournalId;
use common::proto::registry as reg;
use common::proto::registry::registry_server::{Registry, RegistryServer};
use common::proto::registry::watch_event::Event;
use futures::{Stream, StreamExt};
use tokio::net::TcpListener;
use tokio::sync::broadcast;
use tokio_stream::wrappers::{BroadcastStream, TcpListenerStream};
use tonic::{Request, Response, Status};

type Events = Pin<Box<dyn Stream<Item = Result<reg::WatchEvent, Status>> + Send>>;

/// Cheap to clone; all clones share one state.
#[derive(Clone)]
pub struct FakeRegistry {
    /// The snapshot that a new watcher receives first.
    snapshot: Arc<Mutex<Vec<Event>>>,
    changes: broadcast::Sender<Event>,
}

impl Default for FakeRegistry {
    fn default() -> Self {
        Self { snapshot: Arc::default(), changes: broadcast::channel(1024).0 }
    }
}

impl FakeRegistry {
    pub fn server(&self) -> RegistryServer<Self> {
        RegistryServer::new(self.clone())
    }

    /// Serves until the end of the test. Returns the URL.
    pub async fn start(&self) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let addr: SocketAddr = listener.local_addr().unwrap();
        let server = tonic::transport::Server::builder().add_service(self.server());
        tokio::spawn(server.serve_with_incoming(TcpListenerStream::new(listener)));
        format!("http://{addr}")
    }

    pub fn region(&self, name: &str, state: &str) {
        self.publish(Event::Region(reg::Region {
            name: name.into(),
            state: state.into(),
            ticket_keys: Vec::new(),
            incarnation: 0,
            given_up: false,
            disowned: 0,
        }));
    }

    pub fn version(&self, version: u32) {
        self.publish(Event::Platform(reg::Platform { version, ..reg::Platform::default() }));
    }

    pub fn session(&self, no: u64, region: &str, http_url: &str) {
        let http_url = http_url.to_owned();
        let session = reg::Session { no, region: region.into(), http_url, grpc_url: String::new() };
        self.publish(Event::Session(session));
    }

    pub fn journal(&self, id: impl Into<JournalId>, owner: &str, epoch: u64, replicas: &[&str]) {
        self.publish(Event::Show(reg::Show {
            show_id: id.into().to_string(),
            home: "eu".into(),
            owner: owner.into(),
            epoch,
            replicas: replicas.iter().map(|r| (*r).to_owned()).collect(),
            prior: Vec::new(),
        }));
    }

    fn publish(&self, event: Event) {
        self.snapshot.lock().unwrap().push(event.clone());
        // Sending fails while there is no watcher.
        let _ = self.changes.send(event);
    }
}

#[tonic::async_trait]
impl Registry for FakeRegistry {
    type WatchStream = Events;

    async fn watch(&self, _: Request<reg::WatchRequest>) -> Result<Response<Events>, Status> {
        let changes = BroadcastStream::new(self.changes.subscribe()).filter_map(async |event| event.ok());
        let records = self.snapshot.lock().unwrap().clone();
        let begin = [Event::SnapshotBegin(reg::SnapshotBegin {})];
        let snapshot = begin.into_iter().chain(records).chain([Event::SnapshotEnd(reg::SnapshotEnd {})]);
        let heartbeats = futures::stream::unfold((), |()| async {
            tokio::time::sleep(Duration::from_millis(500)).await;
            Some((Event::Heartbeat(reg::Heartbeat { has_leader: true }), ()))
        });
        let later = futures::stream::select(Box::pin(changes), Box::pin(heartbeats));
        let all = futures::stream::iter(snapshot).chain(later);
        Ok(Response::new(Box::pin(all.map(|event| Ok(reg::WatchEvent { index: 1, event: Some(event) })))))
    }

    async fn open_session(
        &self,
        _: Request<reg::OpenSessionRequest>,
    ) -> Result<Response<reg::OpenSessionReply>, Status> {
        Err(Status::unimplemented("gateways do not call this"))
    }

    async fn create_show(&self, _: Request<reg::CreateShowRequest>) -> Result<Response<reg::Show>, Status> {
        Err(Status::unimplemented("gateways do not call this"))
    }

    async fn get_show(&self, _: Request<reg::GetShowRequest>) -> Result<Response<reg::Show>, Status> {
        Err(Status::unimplemented("gateways do not call this"))
    }

    async fn status(&self, _: Request<reg::StatusRequest>) -> Result<Response<reg::StatusReply>, Status> {
        Ok(Response::new(reg::StatusReply::default()))
    }
}
