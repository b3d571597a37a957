//! The cinema's limit for a new gift card.

use serde_json::json;

use super::{Foyer, ok, pick};

#[tokio::test(flavor = "multi_thread")]
async fn no_way_to_a_new_card_passes_the_limit_of_the_cinema() {
    let foyer = Foyer::open().await;
    let (ann, manager) = (foyer.books.office.sign_in("employee"), foyer.books.office.sign_in("manager"));
    let (till, cards) = (format!("{}/till", foyer.path), format!("{}/gift-cards", foyer.path));
    let basket = |amount: i64| json!({"gift_cards": [{"amount": 500}, {"amount": amount}], "payment": {"terminal": amount + 500}});
    let issue = async |amount: i64, paid_with: &str| {
        let card = json!({"amount": amount, "paid_with": paid_with});
        manager.send("POST", &cards, &format!("{amount}{paid_with}"), card).await
    };
    for limit in [None, Some(500_000), Some(3_000)] {
        ok(manager.send("PUT", &till, "1", json!({"cash": "on", "max_gift_card": limit})).await);
        let most = limit.unwrap_or(100_000);
        assert_eq!(
            foyer.post(&ann, "baskets/quote", basket(most + 1)).await.fields(),
            ["gift_cards[1].amount"]
        );
        let refused = ann.send("PUT", &foyer.new_basket(), "1", basket(most + 1)).await;
        assert_eq!(refused.body["max_gift_card"]["amount"], most);
        ok(ann.send("PUT", &foyer.new_basket(), "1", basket(most)).await);
        for paid_with in ["cash", "card", "invoice", "free"] {
            assert_eq!(issue(most + 1, paid_with).await.fields(), ["amount"]);
            ok(issue(most, paid_with).await);
        }
    }
    assert!(issue(500_000, "invoice").await.is_replayed());
    let offer = ok(ann.get(&format!("{}/gift-card-offer", foyer.path)).await);
    assert_eq!(
        [pick(&offer, "max"), pick(&offer["suggested"], "amount")],
        [json!([3_000]), json!([[1_500], [2_500]])]
    );
    assert_eq!(foyer.post(&ann, "gift-card-orders", json!({"amount": 3_001})).await.fields(), ["amount"]);

    for (field, value) in [("max_gift_card", 499), ("max_gift_card", i64::MAX), ("lock_after_min", 241)] {
        assert_eq!(
            manager.send("PUT", &till, "1", json!({"cash": "off", field: value})).await.fields(),
            [field]
        );
    }
    assert_eq!(ann.send("PUT", &till, "1", json!({"cash": "on", "max_gift_card": 9_000})).await.status, 403);
    ok(manager.send("PUT", &till, "1", json!({"cash": "on", "lock_after_min": 0})).await);
    assert_eq!(pick(&ok(ann.get(&till).await), "max_gift_card lock_after_min"), json!([3_000, 0]));
}
