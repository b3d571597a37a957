//! Who the customers with an account are. Only `global` knows, and this region stores no name or address, so an
//! erased account is unreadable here at once.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use common::authz::Authorized;
use common::proto::feed::customers_client::CustomersClient;
use common::proto::feed::{
    Customer, DescribeCustomersRequest, DescribedCustomers, FindCustomersRequest, FoundCustomers,
};
use common::search_terms::{MAX_LOOKED_UP, Terms};
use common::{JournalId, UserId};

use super::view::{CustomerView, ReservationView};
use crate::runtime::app::App;
use crate::runtime::global;

/// Staff get the rest of the response without `global`, before the gateway stops waiting for this region.
const PATIENCE: Duration = Duration::from_secs(1);

/// Decrypts the contacts of reservations that the caller may read, and names other people's accounts to staff.
/// `is_staff`: whether the caller may read all reservations of a show.
pub(super) async fn reveal(
    app: &App,
    authorized: &Authorized,
    views: &mut [ReservationView],
    is_staff: impl Fn(JournalId) -> bool,
) {
    let named = |view: &ReservationView| {
        view.customer_id.filter(|customer| !authorized.is(Some(*customer)) && is_staff(view.show_id))
    };
    let named: Vec<Option<UserId>> = views.iter().map(named).collect();
    let users = named.iter().flatten().copied().collect();
    let (customers, ()) = tokio::join!(describe(app, users), app.contacts.decrypt_all(authorized, views));
    let customers = customers.unwrap_or_default();
    for (view, user) in views.iter_mut().zip(named) {
        view.customer = user.and_then(|user| customers.get(&user).cloned());
    }
}

/// Leaves out erased accounts. `None` while `global` is unavailable.
pub(crate) async fn describe(app: &App, users: BTreeSet<UserId>) -> Option<BTreeMap<UserId, CustomerView>> {
    let described = accounts(app, &Vec::from_iter(users)).await?;
    let view = |Customer { user_id, name, email, phone, .. }: Customer| {
        let phone = (!phone.is_empty()).then_some(phone);
        Some((user_id.parse::<UserId>().ok()?, CustomerView { name, email, phone }))
    };
    Some(described.customers.into_iter().filter_map(view).collect())
}

/// `None` while `global` is unavailable.
pub(super) async fn accounts(app: &App, users: &[UserId]) -> Option<DescribedCustomers> {
    if users.is_empty() {
        return Some(DescribedCustomers::default());
    }
    let request = DescribeCustomersRequest { user_ids: users.iter().map(UserId::to_string).collect() };
    answer(CustomersClient::new(app.global_channel()).describe(request)).await
}

/// The accounts that may have these terms. `None` while `global` is unavailable.
pub(super) async fn find(app: &App, terms: &Terms) -> Option<FoundCustomers> {
    let request = FindCustomersRequest { terms: terms.iter().take(MAX_LOOKED_UP).cloned().collect() };
    answer(CustomersClient::new(app.global_channel()).find(request)).await
}

async fn answer<T>(call: impl Future<Output = Result<tonic::Response<T>, tonic::Status>>) -> Option<T> {
    let answer = global::within(PATIENCE, call).await.map_err(|status| status.code());
    answer.inspect_err(|code| tracing::warn!(?code, "cannot ask global about customers with accounts")).ok()
}
