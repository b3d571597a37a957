//! The gRPC service through which regions announce and look up companies (`common/proto/feed.proto`).
//!
//! Invariant: a region can only add companies, and only with ids that derive from the names of payment accounts.

use common::CompanyId;
use common::proto::feed::companies_server::Companies;
use common::proto::feed::{AnnounceReply, AnnounceRequest, Company, GetCompanyRequest};
use common::proto::feed::{CopiedFilms, CopyFilmsRequest};
use tonic::{Request, Response, Status};

use super::{Facts, MAX_COMPANIES, store};
use crate::app::App;
use crate::fault::{Fault, Result};
use crate::feed::{self, store::FullState};
use crate::{audit, caller_region, platform_version};

pub struct Server {
    pub app: App,
    pub tls: common::tls::Tls,
}

fn unavailable(fault: Fault) -> Status {
    Status::unavailable(fault.into_problem().detail)
}

#[tonic::async_trait]
impl Companies for Server {
    async fn announce(
        &self,
        request: Request<AnnounceRequest>,
    ) -> std::result::Result<Response<AnnounceReply>, Status> {
        let caller = self.tls.caller(&request);
        let request = request.into_inner();
        caller_region::authenticate(&caller, &request.region)?;
        if !i64::try_from(request.accounts.len()).is_ok_and(|count| count <= MAX_COMPANIES) {
            return Err(Status::invalid_argument("too many accounts in one request"));
        }
        record(&self.app, &request).await.map_err(unavailable)?;
        Ok(Response::new(AnnounceReply {}))
    }

    async fn copy_films(
        &self,
        request: Request<CopyFilmsRequest>,
    ) -> std::result::Result<Response<CopiedFilms>, Status> {
        caller_region::authenticate(&self.tls.caller(&request), &request.get_ref().region)?;
        crate::movies::copies::answer(&self.app, request.get_ref()).await.map(Response::new)
    }

    async fn get_company(
        &self,
        request: Request<GetCompanyRequest>,
    ) -> std::result::Result<Response<Company>, Status> {
        let unknown = || Status::not_found("there is no such company");
        let id = request.into_inner().company_id.parse().map_err(|_| unknown())?;
        let db = self.app.db().await.map_err(unavailable)?;
        let company = store::find(&db, id).await.map_err(unavailable)?.ok_or_else(unknown)?;
        Ok(Response::new(store::into_feed(company)))
    }
}

async fn record(app: &App, request: &AnnounceRequest) -> Result<()> {
    let known = {
        let db = app.db().await?;
        platform_version::record(&db, request.platform_version).await?;
        store::ids(&db).await?
    };
    for account in request.accounts.iter().filter(|name| !known.contains(&CompanyId::of_account(name))) {
        create(app, account).await?;
    }
    Ok(())
}

/// The company has the account's name until an admin gives it a better one.
async fn create(app: &App, account: &str) -> Result<()> {
    let (id, facts) = (CompanyId::of_account(account), Facts { name: account.into(), ..Facts::default() });
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    feed::store::lock(&tx).await?;
    // All processes of all regions announce the same accounts.
    if store::find(&tx, id).await?.is_some() {
        return Ok(());
    }
    if !facts.errors().is_empty() || !store::has_room(&tx).await? {
        tracing::error!(%id, "a payment account gets no company: its name is invalid, or there are too many");
        return Ok(());
    }
    store::put(&tx, id, &facts).await?;
    let (_, position) = feed::store::bump_version(&tx, FullState::Companies).await?;
    let (target, after) = (id.to_string(), Some(facts.for_audit(&Facts::default())));
    let entry =
        audit::Entry { actor: None, action: "company.create", target, before: None, after, address: "" };
    audit::write(&tx, entry).await?;
    tx.commit().await?;
    drop(db);
    app.feed.publish(position).await;
    Ok(())
}
