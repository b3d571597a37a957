//! Companies in the region's copy, and at the fake of `global`.

use common::CompanyId;
use common::proto::feed::companies_server::Companies;
use common::proto::feed::{AnnounceReply, AnnounceRequest, Company, GetCompanyRequest};
use common::proto::feed::{CopiedFilms, CopyFilmsRequest};
use tonic::{Request, Response, Status};

use super::TestRegion;
use super::global::{FakeGlobal, FeedService};
use crate::runtime::app::App;

/// A new company, as if the feed had delivered it.
pub async fn add_company(app: &App, name: &str) -> CompanyId {
    let (id, insert) = (CompanyId::new(), "INSERT INTO companies (id, name) VALUES ($1, $2)");
    app.db().await.unwrap().execute(insert, &[&id.0, &name]).await.unwrap();
    id
}

impl TestRegion {
    /// See [`add_company`].
    pub async fn company(&self, name: &str) -> CompanyId {
        add_company(&self.app, name).await
    }
}

impl FakeGlobal {
    /// A company that the feed has not delivered yet.
    pub fn new_company(&self) -> CompanyId {
        let id = CompanyId::new();
        self.inner.companies.lock().unwrap().push(id.to_string());
        id
    }

    pub fn announced_versions(&self) -> Vec<u32> {
        self.inner.announced_versions.lock().unwrap().clone()
    }
}

#[tonic::async_trait]
impl Companies for FeedService {
    async fn announce(&self, request: Request<AnnounceRequest>) -> Result<Response<AnnounceReply>, Status> {
        self.0.announced_versions.lock().unwrap().push(request.get_ref().platform_version);
        Ok(Response::new(AnnounceReply {}))
    }

    async fn copy_films(&self, request: Request<CopyFilmsRequest>) -> Result<Response<CopiedFilms>, Status> {
        let CopyFilmsRequest { company_id, movie_ids, .. } = request.into_inner();
        let copy = |id: &String| {
            let bytes = crate::runtime::commands::digest(&[company_id.as_bytes(), id.as_bytes()]);
            common::MovieId(uuid::Uuid::from_bytes(bytes)).to_string()
        };
        Ok(Response::new(CopiedFilms { movie_ids: movie_ids.iter().map(copy).collect() }))
    }

    async fn get_company(&self, request: Request<GetCompanyRequest>) -> Result<Response<Company>, Status> {
        let company_id = request.into_inner().company_id;
        if !self.0.companies.lock().unwrap().contains(&company_id) {
            return Err(Status::not_found("no such company"));
        }
        Ok(Response::new(Company { company_id, ..Company::default() }))
    }
}
