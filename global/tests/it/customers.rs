//! What regions learn about accounts, for their staff.

use common::proto::feed::customers_client::CustomersClient;
use common::proto::feed::{DescribeCustomersRequest, FindCustomersRequest, FoundCustomers};
use common::search_terms::of_search;
use common::tls::Tls;
use serde_json::json;
use tonic::transport::Channel;

use crate::support::{Service, config, eventually, start};

fn client(s: &Service) -> CustomersClient<Channel> {
    CustomersClient::new(Tls::plain().channel(&format!("http://{}", s.config.grpc_listen), "").unwrap())
}

async fn find(s: &Service, typed: &str) -> FoundCustomers {
    let terms = of_search(typed).into_iter().collect();
    client(s).find(FindCustomersRequest { terms }).await.unwrap().into_inner()
}

async fn describe(s: &Service, user: &str) -> Vec<[String; 3]> {
    let request = DescribeCustomersRequest { user_ids: vec![user.to_owned(), "usr_x".to_owned()] };
    let customers = client(s).describe(request).await.unwrap().into_inner().customers;
    customers.into_iter().map(|customer| [customer.name, customer.email, customer.phone]).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn accounts_are_found_and_described_until_they_are_erased() {
    let (postgres, s) = start().await;
    let ann = s.sign_up("ann").await;
    let token = s.token("ann").await;
    let guest = json!({"email": "Zoe@marquee.example", "name": "Zoë Body"});
    s.post("/v1/auth/guest", "", guest).await.expect(200);
    assert_eq!(find(&s, "body").await.user_ids.len(), 2, "new accounts are found at once");
    let zoe = find(&s, "zoe@Marquee.example").await.user_ids.remove(0);
    assert_eq!(describe(&s, &zoe).await, [["Zoë Body", "Zoe@marquee.example", ""]]);

    // Accounts that an earlier release has stored or changed.
    let url = postgres.url("global");
    s.stop().await;
    let pool = migrations::pool(&url, 1).unwrap();
    let db = pool.get().await.unwrap();
    let stored = "UPDATE users SET phone = '+49301234567' WHERE username = 'ann';
        INSERT INTO users (id, email, username, name, search_key, guest)
        SELECT gen_random_uuid(), n || '@marquee.example', 'guest-' || n, 'Kim' || n || ' Smith', '', true
          FROM generate_series(1, 5001) AS n";
    db.batch_execute(stored).await.unwrap();
    let s = Service::start(config(&url)).await;
    let count = async |condition: &str| -> i64 {
        db.query_one(&format!("SELECT count(*) FROM users WHERE {condition}"), &[]).await.unwrap().get(0)
    };
    eventually("all terms", async || count("search_terms IS NULL").await == 0).await;
    for typed in ["BODY some", "ann@marquee.example", "030 1234567"] {
        assert_eq!(find(&s, typed).await, FoundCustomers { user_ids: vec![ann.clone()], truncated: false });
    }
    let (many, one) = (find(&s, "smith").await, find(&s, "kim77 smith").await);
    assert_eq!((many.user_ids.len(), many.truncated), (5_000, true));
    assert_eq!((one.user_ids.len(), one.truncated), (1, false));
    for terms in [Vec::new(), vec!["a".to_owned(); 9]] {
        let refused = client(&s).find(FindCustomersRequest { terms }).await.unwrap_err();
        assert_eq!(refused.code(), tonic::Code::InvalidArgument);
    }

    s.delete("/v1/me", &token).await.expect(204);
    for typed in ["some", "ann@marquee.example", "030 1234567"] {
        assert_eq!(find(&s, typed).await, FoundCustomers::default(), "{typed}");
    }
    assert!(describe(&s, &ann).await.is_empty());
    assert_eq!(count("deleted_at IS NOT NULL AND search_terms IS NULL").await, 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cashier_keeps_the_key_of_the_pin_but_has_no_roles_while_disabled() {
    let (_postgres, s) = start().await;
    let (ann, bob, root) = (s.sign_up("ann").await, s.sign_up("bob").await, s.token("root").await);
    let cashier = async |user: &str| {
        let request = DescribeCustomersRequest { user_ids: vec![user.to_owned()] };
        client(&s).cashiers(request).await.unwrap().into_inner().cashiers.pop()
    };
    let before = cashier(&ann).await.unwrap();
    assert_eq!(before.roles, r#"[{"role":"customer"}]"#);
    assert_ne!(before.pin_key, cashier(&bob).await.unwrap().pin_key);
    s.post(&format!("/v1/users/{ann}/disable"), &root, json!({})).await.expect(200);
    let after = cashier(&ann).await.unwrap();
    assert_eq!((after.roles.as_str(), &after.pin_key), ("[]", &before.pin_key));
    assert!(after.version > before.version);
    s.delete("/v1/me", &s.token("bob").await).await.expect(204);
    assert_eq!(cashier(&bob).await, None);
}
