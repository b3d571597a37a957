//! Voters with TLS: which processes can connect, and which calls each may make.

use std::path::Path;
use std::time::Duration;

use common::tls::authority::{Authority, Holder};
use common::tls::{Certificates, Tls};
use raft::client::{HeartbeatReport, RegistryClient, RegistryError};
use tokio_util::sync::CancellationToken;

use crate::support::{Group, new_journal, region, until};

fn files(authority: &Authority, holder: &Holder, folder: &Path) -> Certificates {
    let issued = authority.issue(holder).unwrap();
    let write = |name: &str, content: &str| {
        let file = folder.join(format!("{holder}-{name}"));
        std::fs::write(&file, content).unwrap();
        file
    };
    Certificates {
        ca_file: write("ca", authority.pem()),
        cert_file: write("cert", &issued.certificate),
        key_file: write("key", &issued.key),
    }
}

struct TlsGroup {
    authority: Authority,
    _folder: tempfile::TempDir,
    group: Group,
}

impl TlsGroup {
    fn start() -> Self {
        let (authority, folder) = (Authority::new().unwrap(), tempfile::tempdir().unwrap());
        let group = Group::started(3, |config| {
            let holder = Holder::Raft(region(&config.region));
            config.peer_tls = files(&authority, &holder, folder.path());
        });
        Self { authority, _folder: folder, group }
    }

    fn client(&self, tls: &Tls) -> RegistryClient {
        RegistryClient::new(&self.group.urls(), tls).unwrap()
    }

    fn client_with_certificate(&self, holder: &Holder) -> RegistryClient {
        self.client(&self.authority.tls(holder).unwrap())
    }

    async fn wait_until_ready(&self, client: &RegistryClient) {
        until("a leader", async || {
            client.status().await.ok().filter(|status| !status.leader.is_empty()).map(|_| ())
        })
        .await;
    }
}

fn assert_denied<T: std::fmt::Debug>(outcome: Result<T, RegistryError>) {
    match outcome {
        Err(RegistryError::Refused(refused)) => assert!(refused.reason.contains("certificate"), "{refused}"),
        other => panic!("{other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn each_caller_may_only_do_what_its_certificate_permits() {
    let tls_group = TlsGroup::start();
    let (eu, us) = (region("eu"), region("us"));
    let regional = tls_group.client_with_certificate(&Holder::Regional(eu.clone()));
    tls_group.wait_until_ready(&regional).await;

    // At each voter, so that some calls are forwarded to the leader, with a voter's certificate.
    let url = "http://127.0.0.1:1";
    let session = regional.open_session(&eu, url, "", Vec::new()).await.unwrap();
    let journal = new_journal("eu");
    regional.create_journal(journal, &eu).await.unwrap();
    for voter in &tls_group.group.voters {
        let tls = tls_group.authority.tls(&Holder::Regional(eu.clone())).unwrap();
        let at = RegistryClient::new(&[voter.url()], &tls).unwrap();
        let beat = HeartbeatReport { healthy: true, caught_up: true };
        at.send_heartbeat(session, &eu, beat, None, Duration::from_secs(5)).await.unwrap();
        assert_eq!(at.get_journal(journal).await.unwrap().unwrap().owner, eu);
    }

    // Calls in the name of another region.
    assert_denied(regional.open_session(&us, url, "", Vec::new()).await);
    assert_denied(regional.report_lost_store(&us, 0).await);
    let beat = HeartbeatReport { healthy: true, caught_up: true };
    let error = regional.send_heartbeat(session, &us, beat, None, Duration::from_secs(5)).await.unwrap_err();
    assert!(error.to_string().contains("certificate"), "{error}");

    // A gateway may read and watch, but not send commands.
    let gateway = tls_group.client_with_certificate(&Holder::Gateway(eu.clone()));
    let view = gateway.watch(CancellationToken::new());
    until("the gateway's copy", async || view.journal(journal)).await;
    assert_denied(gateway.create_journal(new_journal("eu"), &eu).await);
    assert_denied(gateway.open_session(&eu, url, "", Vec::new()).await);
    assert_denied(gateway.drain(&eu).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn callers_without_a_certificate_of_the_platform_cannot_connect() {
    let tls_group = TlsGroup::start();
    let regional = tls_group.client_with_certificate(&Holder::Regional(region("eu")));
    tls_group.wait_until_ready(&regional).await;
    let foreign = Authority::new().unwrap().tls(&Holder::Regional(region("eu"))).unwrap();
    let (plain, foreign) = (tls_group.client(&Tls::plain()), tls_group.client(&foreign));
    // Together, since each call lasts until its deadline.
    let (plain, foreign) = tokio::join!(plain.status(), foreign.status());
    for status in [plain, foreign] {
        assert!(matches!(status, Err(RegistryError::Unavailable(_))));
    }
}
