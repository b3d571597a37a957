//! The fake of `global`'s notices service, and the month key that decrypts the addresses in notices.

use common::authz::region_token;
use common::personal::Month;
use common::proto::feed::{MonthKey, MonthKeys};
use common::proto::notices::notices_server::Notices;
use common::proto::notices::{
    ConfirmationReply, ConfirmationRequest, Notice, Refusal, ReturnReply, ReturnRequest, TellReply,
    TellRequest,
};

use super::TestRegion;
use super::global::{FakeGlobal, FeedService};

#[tonic::async_trait]
impl Notices for FeedService {
    /// Defers the notices for guests of regions.
    async fn tell(
        &self,
        request: tonic::Request<TellRequest>,
    ) -> Result<tonic::Response<TellReply>, tonic::Status> {
        let request = request.into_inner();
        assert_eq!(request.teller, "eu");
        let is_awaited =
            |notice: &Notice| notice.user_id.parse().ok().and_then(region_token::opened_at).is_some();
        let (deferred, received): (Vec<_>, Vec<_>) = request.notices.into_iter().partition(is_awaited);
        self.0.notices.lock().unwrap().extend(received);
        Ok(tonic::Response::new(TellReply {
            deferred: deferred.into_iter().map(|notice| notice.id).collect(),
        }))
    }

    /// Records the request. The account of `has-password@` has a password, and `too-many@` has got too many mails.
    async fn prepare_confirmation(
        &self,
        request: tonic::Request<ConfirmationRequest>,
    ) -> Result<tonic::Response<ConfirmationReply>, tonic::Status> {
        let request = request.into_inner();
        let refusal = match request.address.split('@').next() {
            Some("has-password") => Refusal::NotAGuest,
            Some("too-many") => Refusal::TooManyMessages,
            _ => Refusal::Unspecified,
        };
        self.0.confirmations.lock().unwrap().push(request);
        Ok(tonic::Response::new(ConfirmationReply { refusal: refusal.into(), retry_after_secs: 60 }))
    }

    async fn send_return(
        &self,
        request: tonic::Request<ReturnRequest>,
    ) -> Result<tonic::Response<ReturnReply>, tonic::Status> {
        self.0.returns.lock().unwrap().push(request.into_inner());
        if std::mem::take(&mut *self.0.loses_return_reply.lock().unwrap()) {
            return Err(tonic::Status::unavailable("the reply is lost"));
        }
        Ok(tonic::Response::new(ReturnReply::default()))
    }
}

impl FakeGlobal {
    /// The distributors' returns received, in order.
    pub fn returns(&self) -> Vec<ReturnRequest> {
        self.inner.returns.lock().unwrap().clone()
    }

    /// Stores the next return but fails its response.
    pub fn lose_next_return_reply(&self) {
        *self.inner.loses_return_reply.lock().unwrap() = true;
    }

    /// The requests before confirmations, in order.
    pub fn confirmations(&self) -> Vec<ConfirmationRequest> {
        self.inner.confirmations.lock().unwrap().clone()
    }

    /// The notices received, in order.
    pub fn notices(&self) -> Vec<Notice> {
        self.inner.notices.lock().unwrap().clone()
    }
}

impl TestRegion {
    /// Delivers the present month's key, as the feed would.
    pub fn deliver_month_keys(&self) {
        let month = u32::from(Month::of(common::clock::now()).0);
        let keys = vec![MonthKey { month, key: vec![1; 32].into() }];
        self.months.set(&MonthKeys { keys }).unwrap();
    }
}
