use common::proto::feed::{self, CompanySet};

use super::*;
use crate::testing::{FakeGlobal, TestRegion};

#[tokio::test]
async fn the_copy_takes_only_later_sets_and_forgets_no_company() {
    let region = TestRegion::start(None).await;
    let (north, south) = (CompanyId::new(), CompanyId::new());
    let put = async |version, companies: &[(String, &str)]| {
        let company = |(id, name): &(String, &str)| feed::Company {
            company_id: id.clone(),
            name: (*name).into(),
            ..Default::default()
        };
        let set = CompanySet { version, companies: companies.iter().map(company).collect() };
        let mut client = region.app.db().await.unwrap();
        let transaction = client.transaction().await.unwrap();
        store::put(&transaction, &set).await.unwrap();
        transaction.commit().await.unwrap();
    };
    put(2, &[(north.to_string(), "North"), ("cmp_?".into(), "Invalid"), (south.to_string(), "South")]).await;
    put(4, &[(north.to_string(), "Northern Lights")]).await;
    put(3, &[(north.to_string(), "Late")]).await;
    for (id, name) in [(north, "Northern Lights"), (south, "South")] {
        assert_eq!(store::name(&region.app.db().await.unwrap(), id).await.unwrap().unwrap(), name);
    }
    // `global` is away.
    require(&region.app, north).await.unwrap();
    require(&region.app, CompanyId::FIRST).await.unwrap();
    assert_eq!(require(&region.app, CompanyId::new()).await.unwrap_err().code, "companies-unavailable");
}

#[tokio::test]
async fn global_is_asked_for_a_new_company_and_told_each_version_once() {
    let global = FakeGlobal::start().await;
    let region = TestRegion::start(Some(&global)).await;
    let new = global.new_company();
    require(&region.app, new).await.unwrap();
    assert_eq!(require(&region.app, CompanyId::new()).await.unwrap_err().status, 422);

    let version = region.app.view.version();
    let mut reported = Some((version - 1, std::time::Instant::now()));
    for _ in 0..2 {
        announcer::pass(&region.app, &mut reported).await.unwrap();
    }
    assert_eq!(global.announced_versions(), [version]);
}
