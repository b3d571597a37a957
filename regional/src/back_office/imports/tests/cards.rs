//! What the cards of other systems' files can pay.

use super::*;

async fn balance(house: &House, code: &str) -> i64 {
    let found = house.look_up(&house.office.sign_in("employee"), code).await;
    if found.status != 200 {
        assert_eq!(found.code(), "gift-code-unusable");
    }
    found.body["gift_card"]["balance"]["amount"].as_i64().unwrap_or(0)
}

#[tokio::test(flavor = "multi_thread")]
async fn each_sample_gives_its_cards_the_right_balances() {
    let house = House::open().await;
    #[rustfmt::skip]
    let samples = [
        ("twice-1-early.csv", "created created", vec![("TWICE-6JD2-P8WK", 2000), ("TWICE-3FN9-Z5RC", 5000)]),
        ("twice-2-last-day.csv", "updated updated", vec![("TWICE-6JD2-P8WK", 0), ("TWICE-3FN9-Z5RC", 0)]),
        ("square-minor-units.json", "created not-valid", vec![("7783320011112221", 2500), ("7783320011113337", 0)]),
        ("cents.csv", "created", vec![("CENT-7HQ2-M4XD", 2500)]),
        ("value-before-current-value.csv", "created no-balance", vec![("LEFT-9KD3-W7PA", 1250)]),
        ("disabled-and-expired.csv", "created not-valid expired", vec![("SHOP-4N7C-X2LM", 2000)]),
        ("redeemed-on.csv", "created not-valid", vec![("GS-7741-KXWQ", 2500)]),
        ("redeemed-yes-no.csv", "created not-valid", vec![("YESNO-6GM2-T8VA", 2000)]),
        ("active-1-0.csv", "created not-valid", vec![("FLAG-5ZR8-C2MK", 1000)]),
        ("pretix.csv", "created not-valid", vec![("PX7KD93MWQ2A", 1800)]),
        ("ledger.csv", "repeated-code invalid-value", vec![("LEDG-4XT7-N2QW", 0)]),
        ("masked.csv", "incomplete-code incomplete-code", vec![("4821", 0)]),
        ("two-digit-expiry.csv", "created created", vec![("YEAR-8HB5-R3KX", 3000)]),
        ("never-expires.csv", "created created created", vec![("EVER-7DK4-S3YC", 1000)]),
    ];
    for (name, expected, balances) in samples {
        let file = sample(&format!("cards-{name}"));
        for path in ["gift-cards?dry_run=true", "gift-cards"] {
            let report = house.import(path, &file).await;
            assert_eq!(outcomes(&report).join(" "), expected, "{name}: {report}");
        }
        for (code, expected) in balances {
            assert_eq!(balance(&house, code).await, expected, "{code}");
        }
        let again = house.import("gift-cards", &file).await;
        assert_eq!((&again["created"], &again["updated"]), (&json!(0), &json!(0)), "{name}");
    }
    for (answers, expected, left) in [
        ("", "open-question", 0),
        ("?answers=ended-cards:stay-ended", "not-valid", 0),
        ("?answers=ended-cards:refill", "updated", 2000),
    ] {
        let report = house.import(&format!("gift-cards{answers}"), &sample("cards-twice-1-early.csv")).await;
        assert_eq!(outcomes(&report), [expected; 2]);
        assert_eq!(balance(&house, "TWICE-6JD2-P8WK").await, left);
    }
    for (name, columns) in
        [("cards-square-minor-units.json", "balance,,code"), ("cards-redeemed-yes-no.csv", "code,balance")]
    {
        let report = house.import(&format!("gift-cards?columns={columns}"), &sample(name)).await;
        assert_eq!(outcomes(&report), ["unchanged", "not-valid"], "{name}");
    }
    for (file, expected) in [
        (
            "Id,Last Characters,Initial Balance,Current Balance,Expired?,Enabled?\n7,a1b2,9,5,false,true",
            "incomplete-code",
        ),
        ("Card,Amount,Date\nK1,25,2020-01-01\nK1,25,2020-02-01", "repeated-code repeated-code"),
        ("Code,Balance,Amount redeemed,Last used\nK1,5,20,2020-01-01", "created"),
        ("Code,Balance,Redeemed on\nK1,5,2020-01-01", "open-question"),
        ("Code,Initial value,Balance,Redeemed on\nK1,50,5,2020-01-01", "created"),
        ("Code,Value,Opening balance,Credit card\nK1,12,50,Visa 4242", "created"),
        ("Code,Card number,Balance\nKQ7-22A-PL1,1,5", "created"),
        ("Card number,Barcode,Balance\n6001 2233,60012233,5", "created"),
        ("Code,Balance,Currency\nK1,5,US Dollar\nK2,5,Euro", "other-currency created"),
        ("Code,Balance,Good thru\nK1,5,01/24", "open-question"),
        ("gan,state,balance_money.amount\n77,PENDING,0", "no-balance"),
    ] {
        assert_eq!(
            outcomes(&house.import("gift-cards?dry_run=true", file).await).join(" "),
            expected,
            "{file}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_void_card_ends_also_after_it_was_used_here() {
    let mut house = House::open().await;
    let (cinema, other) = (house.cinema, new_cinema(&house.office).await);
    house.office.show = show_with(&house.office.region.app.engine, |facts| facts.cinema = cinema).await;
    let sums = house.import("gift-cards", "code,balance\nUSED,25\nOLD,7.50").await["balances"].take();
    assert_eq!([&sums["cards"], &sums["sum"]["amount"], &sums["largest"]["amount"]], [2, 3250, 2500]);
    let ann = house.office.sign_in("customer");
    let pay = format!("/v1/reservations/{}/payments", ann.reserve("r", &["A1"]).await.id());
    ann.send("POST", &pay, "p", json!({"method": "gift_card", "token": "USED"})).await;

    let file = "code,balance,status,expires\nUSED,25,stolen,\nOLD,7.50,,2020-01-01";
    assert_eq!(outcomes(&house.import_into(other, "gift-cards", file).await), ["card-of-other-cinema"; 2]);
    let unentitled = house.import_as("seller", cinema, "gift-cards", file).await;
    assert_eq!(outcomes(&unentitled), ["still-valid", "open-question"]);
    let path = "gift-cards?answers=expired-cards:cancel";
    assert_eq!(outcomes(&house.import(&format!("{path}&dry_run=true"), file).await), ["updated"; 2]);
    assert_eq!((balance(&house, "USED").await, balance(&house, "OLD").await), (1500, 750));
    assert_eq!(outcomes(&house.import(path, file).await), ["updated"; 2]);
    assert_eq!((balance(&house, "USED").await, balance(&house, "OLD").await), (0, 0));
    assert_eq!(outcomes(&house.import("gift-cards", file).await), ["not-valid", "expired"]);
}
