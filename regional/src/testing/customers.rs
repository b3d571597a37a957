//! The accounts of the fake of `global`.

use common::UserId;
use common::authz::RoleGrant;
use common::proto::feed::customers_server::Customers;
use common::proto::feed::{
    Cashier, Customer, DescribeCustomersRequest, DescribedCashiers, DescribedCreators, DescribedCustomers,
    FindCustomersRequest, FoundCustomers,
};
use common::search_terms;
use tonic::{Request, Response, Status};

use super::global::{FakeGlobal, FeedService};

impl FakeGlobal {
    pub fn add_customer(&self, user: UserId, name: &str, email: &str) {
        let customer = Customer {
            user_id: user.to_string(),
            name: name.into(),
            email: email.into(),
            phone: String::new(),
            email_verified: false,
            corrected_at_micros: 0,
        };
        self.inner.customers.lock().unwrap().push(customer);
    }

    pub fn correct_address(&self, user: UserId, email: &str) {
        let mut customers = self.inner.customers.lock().unwrap();
        let customer = customers.iter_mut().find(|customer| customer.user_id == user.to_string()).unwrap();
        (customer.email, customer.email_verified) = (email.into(), false);
        customer.corrected_at_micros = common::clock::now().as_microsecond();
    }

    pub fn confirm_addresses(&self) {
        self.inner.customers.lock().unwrap().iter_mut().for_each(|customer| customer.email_verified = true);
    }

    pub fn set_cashier(&self, user: UserId, name: &str, roles: &[RoleGrant], version: i64) {
        let (user_id, roles) = (user.to_string(), serde_json::json!(roles).to_string());
        let mut cashiers = self.inner.cashiers.lock().unwrap();
        cashiers.retain(|cashier| cashier.user_id != user_id);
        cashiers.push(Cashier {
            user_id,
            name: name.into(),
            roles,
            version,
            pin_key: user.0.as_bytes().repeat(2).into(),
            pins_ended_at_ms: 0,
        });
    }

    pub fn end_pins(&self, user: UserId, at_ms: i64) {
        let (id, mut cashiers) = (user.to_string(), self.inner.cashiers.lock().unwrap());
        cashiers.iter_mut().find(|cashier| cashier.user_id == id).unwrap().pins_ended_at_ms = at_ms;
    }

    /// From now on, requests for cashiers fail.
    pub fn withhold_cashiers(&self) {
        *self.inner.withholds_cashiers.lock().unwrap() = true;
    }

    pub fn erase_customers(&self) {
        self.inner.customers.lock().unwrap().clear();
    }
}

#[tonic::async_trait]
impl Customers for FeedService {
    async fn describe(
        &self,
        request: Request<DescribeCustomersRequest>,
    ) -> Result<Response<DescribedCustomers>, Status> {
        let mut customers = self.0.customers.lock().unwrap().clone();
        customers.retain(|customer| request.get_ref().user_ids.contains(&customer.user_id));
        let mut erased_ids = request.into_inner().user_ids;
        erased_ids.retain(|id| customers.iter().all(|customer| customer.user_id != *id));
        Ok(Response::new(DescribedCustomers { customers, erased_ids }))
    }

    async fn cashiers(
        &self,
        request: Request<DescribeCustomersRequest>,
    ) -> Result<Response<DescribedCashiers>, Status> {
        if *self.0.withholds_cashiers.lock().unwrap() {
            return Err(Status::unavailable("away"));
        }
        let mut cashiers = self.0.cashiers.lock().unwrap().clone();
        cashiers.retain(|cashier| request.get_ref().user_ids.contains(&cashier.user_id));
        Ok(Response::new(DescribedCashiers { cashiers }))
    }

    async fn creators(
        &self,
        request: Request<DescribedCreators>,
    ) -> Result<Response<DescribedCreators>, Status> {
        let mut asked = request.into_inner();
        for creator in &mut asked.creators {
            let request = DescribeCustomersRequest { user_ids: Vec::from_iter(creator.user_id.clone()) };
            let mut found = self.cashiers(Request::new(request)).await?.into_inner();
            creator.name = found.cashiers.pop().map(|cashier| cashier.name);
        }
        Ok(Response::new(asked))
    }

    async fn find(&self, request: Request<FindCustomersRequest>) -> Result<Response<FoundCustomers>, Status> {
        let mut customers = self.0.customers.lock().unwrap().clone();
        customers.retain(|Customer { name, email, .. }| {
            let terms = search_terms::of_person(Some(name.as_str()), Some(email.as_str()), None);
            request.get_ref().terms.iter().all(|term| terms.contains(term))
        });
        let user_ids = customers.into_iter().map(|customer| customer.user_id).collect();
        Ok(Response::new(FoundCustomers { user_ids, truncated: false }))
    }
}
