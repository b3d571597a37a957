//! The gRPC service through which regions announce and look up companies (`common/proto/feed.proto`).
//!
//! Invariant: a region can only add companies, and only with ids that derive from the names of payment accounts.

use common::CompanyId;
use common::proto::feed::companies_server::Companies;
use common::proto::feed::{
    AnnounceReply, AnnounceRequest, Company, CopiedFilms, CopyFilmsRequest, GetCompanyRequest,
};
use tonic::{Request, Response, Status};

use crate::companies::{self, Facts, MAX_COMPANIES};
use crate::movies::copies;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::feed::{self, FullState};
use crate::runtime::grpc::Server;
use crate::runtime::{audit, platform_version};

#[tonic::async_trait]
impl Companies for Server {
    async fn announce(&self, request: Request<AnnounceRequest>) -> Result<Response<AnnounceReply>, Status> {
        let request = self.authenticate(request, |request| &request.region)?;
        if !i64::try_from(request.accounts.len()).is_ok_and(|count| count <= MAX_COMPANIES) {
            return Err(Status::invalid_argument("too many accounts in one request"));
        }
        record(&self.app, &request).await?;
        Ok(Response::new(AnnounceReply {}))
    }

    async fn copy_films(&self, request: Request<CopyFilmsRequest>) -> Result<Response<CopiedFilms>, Status> {
        let request = self.authenticate(request, |request| &request.region)?;
        copies::answer(&self.app, &request).await.map(Response::new)
    }

    async fn get_company(&self, request: Request<GetCompanyRequest>) -> Result<Response<Company>, Status> {
        let unknown = || Status::not_found("there is no such company");
        let id = request.into_inner().company_id.parse().map_err(|_| unknown())?;
        let db = self.app.db().await?;
        let company = companies::store::find(&db, id).await?.ok_or_else(unknown)?;
        Ok(Response::new(companies::store::into_feed(company)))
    }
}

async fn record(app: &App, request: &AnnounceRequest) -> Result<()> {
    let known = {
        let db = app.db().await?;
        platform_version::record(&db, request.platform_version).await?;
        companies::store::ids(&db).await?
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
    let tx = feed::begin(&mut db).await?;
    // All processes of all regions announce the same accounts.
    if companies::store::find(&tx, id).await?.is_some() {
        return Ok(());
    }
    if !facts.errors().is_empty() || !companies::store::has_room(&tx).await? {
        tracing::error!(%id, "a payment account gets no company: its name is invalid, or there are too many");
        return Ok(());
    }
    companies::store::put(&tx, id, &facts).await?;
    let (_, position) = feed::bump_version(&tx, FullState::Companies).await?;
    let entry = audit::Entry::by_system("company.create", id).after(facts.for_audit(&Facts::default()));
    audit::write(&tx, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(())
}
