//! Cards in the other cinemas of their company.

use common::GiftCodeId;
use domain::Key;
use domain::gift_book::{Issue, PaidWith, Worth};
use engine::testing::wait_until;
use tokio_util::sync::CancellationToken;

use super::*;
use crate::sales::gift_codes::code::Code;
use crate::testing::box_office::named;

async fn balance(office: &BoxOffice, cinema: CinemaId, issued: &Answer) -> Value {
    let listed = office.sign_in("manager").get(&format!("/v1/cinemas/{cinema}/gift-codes")).await.body;
    let card = listed["items"].as_array().unwrap().iter().find(|card| card["id"] == issued.id());
    card.unwrap()["gift_card"]["balance"]["amount"].clone()
}

#[tokio::test]
async fn a_card_pays_in_another_cinema_and_gets_its_refund_after_its_cinema_has_left_the_company() {
    let (office, cinema) = open().await;
    let stop = CancellationToken::new();
    let _projector = office.region.project(&stop);
    let (seller, ann) = (new_cinema(&office).await, office.sign_in("customer"));
    let issued = issue(&office, seller, "gift-cards", card(1500)).await;
    assert_eq!(look_up(&ann, cinema, &issued).await.body["cinema_id"], json!(seller));
    let held = ann.reserve("r", &["A1"]).await;
    let paid = pay(&ann, "p", &held, &issued).await;
    assert_eq!(
        (&paid.body["status"], balance(&office, seller, &issued).await),
        (&json!("completed"), json!(500))
    );

    let other = office.region.company("Another chain").await;
    let leave = "UPDATE cinema_companies SET company_id = $2 WHERE cinema_id = $1";
    office.region.app.db().await.unwrap().execute(leave, &[&seller.0, &other.0]).await.unwrap();
    assert_eq!(look_up(&ann, cinema, &issued).await.code(), "gift-code-unusable");
    assert_eq!(pay(&ann, "p", &held, &issued).await.id(), paid.id());
    let (refunds, refund) =
        (format!("/v1/payments/{}/refunds", paid.id()), json!({"amount": 400, "reason": "noise"}));
    assert_eq!(office.sign_in("employee").send("POST", &refunds, "1", refund).await.status, 201);
    assert_eq!(balance(&office, seller, &issued).await, 900);

    let manager = office.sign_in("manager");
    let day = |hours| (clock::now() + SignedDuration::from_hours(hours)).strftime("%F").to_string();
    let sums = async |cinema: CinemaId| {
        let path = format!("/v1/cinemas/{cinema}/reports/methods?from={}&to={}", day(-48), day(48));
        let rows = manager.get(&path).await.body["items"].as_array().cloned().unwrap_or_default();
        ["gift_cards_sold", "total", "other_cinemas_cards"]
            .map(|column| rows.iter().filter_map(|row| row[column]["amount"].as_i64()).sum::<i64>())
    };
    wait_until("the seller reports the sale", async || sums(seller).await == [1500, 0, 0]).await;
    wait_until("the other cinema reports the payment", async || sums(cinema).await == [0, 600, 600]).await;
    stop.cancel();
}

#[tokio::test]
async fn cards_of_other_companies_or_currencies_and_other_cinemas_vouchers_are_unusable() {
    let (office, cinema) = open().await;
    let ann = office.sign_in("customer");
    let held = ann.reserve("r", &["A1"]).await;
    let company = office.region.company("Another chain").await;
    for changed in [json!({"company_id": company}), json!({"currency": "USD"})] {
        let seller = changed_cinema(&office, changed).await;
        let issued = issue(&office, seller, "gift-cards", card(1500)).await;
        assert_eq!(look_up(&ann, seller, &issued).await.status, 200);
        assert_eq!(look_up(&ann, cinema, &issued).await.code(), "gift-code-unusable");
        assert_eq!(pay(&ann, "p", &held, &issued).await.code(), "gift-code-unusable");
    }
    let voucher = json!({"discount": {"type": "percent", "value": 50}, "uses": 1});
    let issued = issue(&office, new_cinema(&office).await, "vouchers", voucher).await;
    assert_eq!(look_up(&ann, cinema, &issued).await.code(), "gift-code-unusable");
    let (path, code) = (format!("/v1/reservations/{}/vouchers", held.id()), json!({"code": issued.code()}));
    assert_eq!(ann.send("POST", &path, "v", code).await.code(), "gift-code-unusable");
}

#[tokio::test(flavor = "multi_thread")]
async fn two_cinemas_that_spend_one_card_at_once_get_it_once() {
    let (office, _) = open().await;
    let (seller, ann) = (new_cinema(&office).await, office.sign_in("customer"));
    let issued = issue(&office, seller, "gift-cards", card(1000)).await;
    let show = show_with(&office.region.app.engine, |facts| facts.cinema = seller).await;
    let here = ann.reserve("r", &["A1"]).await;
    let there = ann.send("POST", &format!("/v1/shows/{show}/reservations"), "r", named(&["A1"])).await;
    let paid = tokio::join!(pay(&ann, "p", &here, &issued), pay(&ann, "p", &there, &issued));
    assert_ne!(paid.0.body["status"] == "completed", paid.1.body["status"] == "completed");
    assert_eq!(balance(&office, seller, &issued).await, 0);
}

#[tokio::test]
async fn a_code_of_release_2_is_found_and_a_wrong_one_asks_no_other_book_twice() {
    let (office, cinema) = open().await;
    let (app, seller, ann) = (&office.region.app, new_cinema(&office).await, office.sign_in("customer"));
    let (book, new) = (seller.book(), issue(&office, seller, "gift-cards", card(700)).await);
    let mut unmarked = std::iter::repeat_with(Code::random).filter(|code| !code.digest(book).is_marked());
    let (old, wrong) = (unmarked.next().unwrap(), unmarked.next().unwrap());
    let issued = Issue {
        id: GiftCodeId::new(book, clock::now(), 1),
        digest: old.digest(book),
        key: Key { id: [1; 16], body: [1; 16] },
        currency: "EUR".parse().unwrap(),
        worth: Worth::GiftCard { amount: 900, paid_with: PaidWith::Invoice },
    };
    let call = BookCall::Execute { command: BookCommand::Issue(issued), by: None, from: None };
    forward::call(app, book, &call).await.unwrap();
    let find = async |code: &Code| {
        ann.send("POST", "/v1/gift-codes/lookup", "k", json!({"cinema_id": cinema, "code": code.reveal()}))
            .await
    };
    assert_eq!(find(&old).await.id(), issued.id.to_string());
    let later = issue(&office, seller, "gift-cards", card(800)).await;
    assert_eq!(look_up(&ann, cinema, &later).await.id(), later.id());

    // A call to the book would now fail.
    owned_by(&app.engine, book, "us", 2);
    assert_eq!(find(&wrong).await.code(), "gift-code-unusable");
    assert_eq!(look_up(&ann, cinema, &new).await.code(), "gift-codes-unavailable");
}
