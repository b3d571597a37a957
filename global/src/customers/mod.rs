//! Tells the regions who their customers with an account are, and finds accounts by name, address or phone number
//! (`Customers` in `common/proto/feed.proto`). The region decides which staff may see what.
//!
//! Invariant: regions store none of it, so an erased account is unreadable and unfindable everywhere at once. No term of
//! a search is logged. The exceptions are staff with a PIN (`cashiers`), and a keyed digest for the limits on unpaid
//! seats, which a region deletes with the account.

mod cashiers;
mod store;

use std::time::Duration;

use common::UserId;
use common::proto::feed::customers_server::Customers;
use common::proto::feed::{
    DescribeCustomersRequest, DescribedCashiers, DescribedCreators, DescribedCustomers, FindCustomersRequest,
    FoundCustomers,
};
use common::search_terms::MAX_LOOKED_UP;
use common::tasks::Task;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

use crate::accounts::creators;
use crate::runtime::app::App;
use crate::runtime::grpc::{self, Server};

const DATA: &str = "the data of customers";
const MAX_DESCRIBED: usize = 2_000;
/// Searches read the accounts without terms one by one, so there should be few.
const INDEX_PERIOD: Duration = Duration::from_secs(5);

/// Computes the terms of new and changed accounts until `stop` is cancelled.
pub async fn index(app: App, stop: CancellationToken) {
    let (app, stop) = (&app, &stop);
    let pass = move || async move {
        while !stop.is_cancelled() && store::fill_terms(&mut app.db().await?).await? {}
        anyhow::Ok(())
    };
    Task::every("customer_terms", INDEX_PERIOD).run(stop, pass).await;
}

impl Server {
    fn asked_for(&self, request: Request<DescribeCustomersRequest>) -> Result<Vec<UserId>, Status> {
        grpc::require_regional(&self.tls, &request, DATA)?;
        let ids = request.into_inner().user_ids;
        if ids.len() > MAX_DESCRIBED {
            return Err(Status::invalid_argument(format!("send at most {MAX_DESCRIBED} ids")));
        }
        Ok(ids.iter().filter_map(|id| id.parse().ok()).collect())
    }
}

#[tonic::async_trait]
impl Customers for Server {
    async fn describe(
        &self,
        request: Request<DescribeCustomersRequest>,
    ) -> Result<Response<DescribedCustomers>, Status> {
        let users = self.asked_for(request)?;
        let db = self.app.db().await?;
        Ok(Response::new(store::describe(&db, &users).await?))
    }

    async fn cashiers(
        &self,
        request: Request<DescribeCustomersRequest>,
    ) -> Result<Response<DescribedCashiers>, Status> {
        let cashiers = cashiers::describe(&self.app, &self.asked_for(request)?).await?;
        Ok(Response::new(DescribedCashiers { cashiers }))
    }

    async fn creators(
        &self,
        request: Request<DescribedCreators>,
    ) -> Result<Response<DescribedCreators>, Status> {
        grpc::require_regional(&self.tls, &request, DATA)?;
        let asked = request.into_inner().creators;
        if asked.len() > MAX_DESCRIBED {
            return Err(Status::invalid_argument(format!("send at most {MAX_DESCRIBED} ids")));
        }
        let db = self.app.db().await?;
        let creators = creators::complete(&db, asked).await?;
        Ok(Response::new(DescribedCreators { creators }))
    }

    async fn find(&self, request: Request<FindCustomersRequest>) -> Result<Response<FoundCustomers>, Status> {
        grpc::require_regional(&self.tls, &request, DATA)?;
        let terms = request.into_inner().terms;
        if !(1..=MAX_LOOKED_UP).contains(&terms.len()) {
            return Err(Status::invalid_argument(format!("send 1 to {MAX_LOOKED_UP} terms")));
        }
        let mut db = self.app.db().await?;
        Ok(Response::new(store::find(&mut db, &terms).await?))
    }
}
