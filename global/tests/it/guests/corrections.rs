//! What regions learn when a guest corrects the address, or is erased.

use common::proto::feed::DescribeCustomersRequest;
use common::proto::feed::customers_client::CustomersClient;

use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn regions_learn_of_a_correction_and_the_reader_of_the_old_mail_is_signed_out() {
    let stage = stage().await;
    let (s, mistyped) = (&stage.service, "anm@marquee.example");
    let (session, user) = stage.guest(mistyped).await;
    let link = stage.token_of_an_order_mail(&user, mistyped).await;
    let stranger = stage.open_link(&link).await.expect(200).text("access_token");
    let describe = async || {
        let mut client = CustomersClient::connect(format!("http://{}", s.config.grpc_listen)).await.unwrap();
        let user_ids = vec![user.clone(), common::UserId::new().to_string()];
        client.describe(DescribeCustomersRequest { user_ids }).await.unwrap().into_inner()
    };
    s.patch("/v1/me", &session, json!({"name": "Ann"})).await.expect(200);
    assert_eq!(describe().await.customers[0].corrected_at_micros, 0);

    let before = common::clock::now().as_microsecond();
    s.patch("/v1/me", &session, json!({"email": EMAIL})).await.expect(200);
    assert!(describe().await.customers[0].corrected_at_micros >= before);
    s.get("/v1/me", &stranger).await.expect(401);

    s.delete("/v1/me", &session).await.expect(204);
    assert_eq!(describe().await.erased_ids, [user.as_str()]);
}
