//! The three imports in one region with a real Postgres.

mod cards;
mod tickets;

use common::catalogue::Movie;
use common::{CinemaId, MovieId, UserId, clock};
use engine::testing::{owned_by, show_with};
use jiff::civil::{Date, Weekday};
use serde_json::{Value, json};
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::catalogue::movies::store;
use crate::testing::box_office::{BoxOffice, Caller};
use crate::testing::{Answer, wait_until};

/// A cinema in Berlin with `Hall 1` and `Hall 2` of the seats A1 to B4, a price card, and the film `Paper Moons`.
pub(super) struct House {
    pub(super) office: BoxOffice,
    pub(super) cinema: CinemaId,
    _projector: DropGuard,
}

pub(super) async fn new_cinema(office: &BoxOffice) -> CinemaId {
    let cinema = json!({"name": "Roxy", "address": "Main Street 1", "latitude": 52.5, "longitude": 13.4,
        "time_zone": "Europe/Berlin", "currency": "EUR"});
    let cinema: CinemaId = office.region.write("POST", "/v1/cinemas", cinema).await.id().parse().unwrap();
    owned_by(&office.region.app.engine, cinema.book(), "eu", 1);
    cinema
}

/// The last Sunday of this month in the next year, on which the clocks change in March and in October.
pub(super) fn last_sunday(month: i8) -> Date {
    let year = clock::now().to_zoned(jiff::tz::TimeZone::UTC).year() + 1;
    jiff::civil::date(year, month, 1).nth_weekday_of_month(-1, Weekday::Sunday).unwrap()
}

/// A file of `samples/`, whose dates in the future stay there.
fn sample(name: &str) -> String {
    let path = format!("{}/src/back_office/imports/samples/{name}", env!("CARGO_MANIFEST_DIR"));
    let year = last_sunday(1).year();
    let file = std::fs::read_to_string(path).unwrap().replace("2027-06", &format!("{year}-06"));
    [("31.12.30", 30), ("31.12.29", 29), ("12/2032", 32)].iter().fold(file, |file, (date, own)| {
        file.replace(date, &format!("{}{}", &date[..date.len() - 2], (year % 100).max(*own)))
    })
}

/// The outcome of each row, or the code of the reason for which it is left out.
pub(super) fn outcomes(report: &Value) -> Vec<&str> {
    let rows = report["rows"].as_array().unwrap();
    rows.iter().map(|row| row["code"].as_str().or(row["outcome"].as_str()).unwrap()).collect()
}

impl House {
    pub(super) async fn open() -> Self {
        Self::with(&["Hall 1", "Hall 2"], (2, 4), &[("adult", 1000)], &["Paper Moons"]).await
    }

    /// The cinema of the files in `samples/`. Its `Studio` has free seating.
    pub(super) async fn roxy() -> Self {
        let prices = [("adult", 900), ("child", 600)];
        Self::with(&["Hall 1", "Hall 2", "Studio"], (8, 10), &prices, &["Paper Moons", "The Long Field"])
            .await
    }

    async fn with(halls: &[&str], (rows, seats): (u8, u8), prices: &[(&str, i64)], films: &[&str]) -> Self {
        let (office, stop) = (BoxOffice::open().await, CancellationToken::new());
        let (cinema, region) = (new_cinema(&office).await, &office.region);
        for name in halls {
            let hall = json!({"name": name, "grid": {"rows": rows, "seats": seats}, "free_seating": *name == "Studio"});
            assert_eq!(region.write("POST", &format!("/v1/cinemas/{cinema}/halls"), hall).await.status, 201);
        }
        let price = |(category, amount): &(&str, i64)| json!({"seat_type": "standard", "category": category, "amount": amount});
        let prices: Vec<Value> = prices.iter().map(price).collect();
        let card = json!({"currency": "EUR", "terms": {}, "rules": [{"name": "Always", "prices": prices}]});
        let stored = region.write("PUT", &format!("/v1/cinemas/{cinema}/price-card"), card).await;
        assert!(stored.status.is_success(), "{}", stored.body);
        for title in films {
            let film =
                json!({"id": MovieId::new(), "title": title, "runtime_min": 100, "cast": [], "version": 1});
            let film: Movie = serde_json::from_value(film).unwrap();
            store::put(&region.app.pool.get().await.unwrap(), &film, false).await.unwrap();
        }
        drop(region.project(&stop));
        Self { office, cinema, _projector: stop.drop_guard() }
    }

    pub(super) async fn import_into(&self, cinema: CinemaId, kind: &str, file: &str) -> Value {
        self.import_as("manager", cinema, kind, file).await
    }

    async fn import_as(&self, role: &str, cinema: CinemaId, kind: &str, file: &str) -> Value {
        let region = &self.office.region;
        let token = format!("Bearer {}", region.token(UserId::new(), role, "eu"));
        let path = format!("/v1/cinemas/{cinema}/imports/{kind}");
        let answer = region.send_text("POST", &path, &[("authorization", &token)], Some(file.into())).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer.body
    }

    pub(super) async fn import(&self, kind: &str, file: &str) -> Value {
        self.import_into(self.cinema, kind, file).await
    }

    pub(super) async fn count(&self, from: &str) -> i64 {
        let select = format!("SELECT count(*) FROM {from}");
        self.office.region.app.pool.get().await.unwrap().query_one(&select, &[]).await.unwrap().get(0)
    }

    pub(super) async fn wait_for_shows(&self, count: i64) {
        let own = format!("shows WHERE cinema_id = '{}'", self.cinema.0);
        wait_until("the shows are listed", async || self.count(&own).await == count).await;
    }

    pub(super) async fn show(&self, report: &Value, row: usize) -> Value {
        self.office
            .region
            .get(&format!("/v1/shows/{}", report["rows"][row]["id"].as_str().unwrap()))
            .await
            .body
    }

    pub(super) async fn look_up(&self, caller: &Caller<'_>, code: &str) -> Answer {
        caller
            .send("POST", "/v1/gift-codes/lookup", "k", json!({"cinema_id": self.cinema, "code": code}))
            .await
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_programme_is_imported_once_also_across_changes_of_the_clocks() {
    let (house, spring, autumn) = (House::open().await, last_sunday(3), last_sunday(10));
    let file = format!(
        "Datum;Uhrzeit;Saal;Film;Format;Sprache;Status\n{spring};14:00;Saal 1;paper moons;IMAX 3D;Englisch;\n\
         {spring};14:00;Hall 1;Paper Moons;;;\n{spring};15:00;Hall 1;Paper Moons;;;\n{spring};02:30;Hall 1;Paper Moons;;;\n\
         {autumn};02:30;Hall 1;Paper Moons;;;\n{autumn};20:00;Studio;Paper Moons;;;\n{autumn};20:00;Hall 1;Moons;;;\n\
         {autumn};22:00;Hall 1;Paper Moons;;;storniert\n2020-01-01;20:00;Hall 1;Paper Moons;;;\n"
    );
    let preview = house.import("programme?dry_run=true&answers=night-show:same-date", &file).await;
    let mut expected = [
        "created",
        "repeated-row",
        "hall-busy",
        "no-such-time",
        "open-question",
        "open-question",
        "unknown-film",
        "not-valid",
        "past-show",
    ];
    assert_eq!(outcomes(&preview), expected, "{preview}");
    assert_eq!(house.count("hall_bookings").await, 0);

    let hall = preview["questions"][2]["choices"][1]["id"].as_str().unwrap();
    let answered =
        format!("programme?answers=night-show:same-date,repeated-hour:second,which-hall.studio:{hall}");
    let done = house.import(&answered, &file).await;
    expected[4..6].fill("created");
    assert_eq!(outcomes(&done), expected, "{done}");
    let first = house.show(&done, 0).await;
    assert_eq!(first["starts_at_local"], format!("{spring}T14:00:00+02:00"));
    assert_eq!((&first["attributes"], &first["audio_language"]), (&json!(["imax", "3d"]), &json!("en")));
    assert_eq!(house.show(&done, 4).await["starts_at_local"], format!("{autumn}T02:30:00+01:00"));
    assert_eq!(house.show(&done, 5).await["hall_name"], "Hall 2");

    house.wait_for_shows(3).await;
    let again = house.import(&answered, &file).await;
    assert_eq!(outcomes(&again), expected.map(|was| if was == "created" { "unchanged" } else { was }));
    let changed = house.import(&answered, &file.replace("Englisch", "de")).await;
    assert_eq!(changed["rows"][0]["changes"], json!([{"field": "audio_language", "from": "en", "to": "de"}]));
    assert_eq!(house.show(&changed, 0).await["audio_language"], "de");
}

#[tokio::test(flavor = "multi_thread")]
async fn imported_tickets_admit_by_their_barcodes_and_appear_in_no_takings() {
    let (house, day) = (House::open().await, last_sunday(5));
    let planned =
        house.import("programme", &format!("start,hall,film\n{day} 20:00,Hall 1,Paper Moons\n")).await;
    let show = house.show(&planned, 0).await["id"].as_str().unwrap().to_owned();
    house.wait_for_shows(1).await;
    let file = format!(
        "Barcode,Date,Time,Row,Seat\n004711,{day},20:00,A,1\nGROUP-1,{day},20:00,B,\"1, 2\"\n4712,{day},20:00,A,1\n\
         1.23457E+12,{day},20:00,A,2\n4713,{day},20:00,,\"A3, Z9\"\n4714,{day},21:00,A,4\n"
    );
    let sold = async || house.show(&planned, 0).await["availability"]["sold"].clone();
    let preview = house.import("tickets?dry_run=true", &file).await;
    assert_eq!(sold().await, 0);
    let done = house.import("tickets", &file).await;
    assert_eq!(outcomes(&done), outcomes(&preview));
    assert_eq!(outcomes(&done)[..3], ["created", "created", "seat-taken"], "{done}");
    assert_eq!(outcomes(&done)[4..], ["unknown-seat", "unknown-show"]);
    let old_hall = format!("barcode,start,hall,film,seat\n1,{day} 20:00,Hall 2,Paper Moons,A4\n");
    let refused = house.import("tickets", &old_hall).await["rows"][0].take();
    assert!(refused["reason"].as_str().unwrap().ends_with("Hall 1; correct the hall"), "{refused}");
    assert_eq!((&done["rows"][3]["outcome"], sold().await), (&json!("rejected"), json!(3)));

    let door = house.office.sign_in("employee");
    let scan = async |ticket: &str, nonce: &str| {
        let scan = json!({"ticket": ticket, "nonce": nonce});
        let answer = door.send("POST", &format!("/v1/shows/{show}/check-ins"), nonce, scan).await;
        answer.body["seat"].as_str().unwrap_or(answer.code()).to_owned()
    };
    for (ticket, nonce, result) in [
        ("]C0group1\r\n", "a", "B1"),
        ("GROUP-1", "a", "B1"),
        ("GROUP-1", "b", "B2"),
        ("GROUP-1", "c", "already-admitted"),
        ("4712", "d", "not-a-ticket"),
    ] {
        assert_eq!(scan(ticket, nonce).await, result, "{ticket}");
    }
    house.import("tickets", &format!("barcode,start,seat\nPAIR,{day} 20:00,\"B3, B4\"\n")).await;
    let mut at_once = <[String; 2]>::from(tokio::join!(scan("PAIR", "x"), scan("PAIR", "y")));
    at_once.sort();
    assert_eq!(at_once, ["B3", "B4"]);
    let list = format!("/v1/shows/{show}/reservations");
    wait_until("the door's list has the barcode", async || {
        let listed = door.get(&list).await.body;
        let is_it = |order: &Value| order["imported"] == true && order["tickets"][0]["barcode"] == "4711";
        listed["items"].as_array().is_some_and(|orders| orders.iter().any(is_it))
    })
    .await;

    let cancel = format!("/v1/reservations/{}/cancel", done["rows"][0]["id"].as_str().unwrap());
    assert_eq!(door.send("POST", &cancel, "c", json!({})).await.status, 200);
    assert_eq!(outcomes(&house.import("tickets", &file).await)[..2], ["unchanged", "unchanged"]);
    assert_eq!(scan("0000000004711", "e").await, "canceled");
    wait_until("the cancellation is listed", async || {
        house.count("reservations WHERE status = 'canceled'").await == 1
    })
    .await;
    assert_eq!((house.count("movements").await, house.count("payments").await), (0, 0));
}

/// Imports one ticket with the barcode 4711, and returns its reservation as an employee reads it.
async fn import_ticket(house: &House, name: &str) -> Value {
    let day = last_sunday(5);
    house.office.region.deliver_month_keys();
    house.import("programme", &format!("start,hall,film\n{day} 20:00,Hall 1,Paper Moons\n")).await;
    house.wait_for_shows(1).await;
    let done =
        house.import("tickets", &format!("barcode,start,seat,name\n4711,{day} 20:00,A1,{name}\n")).await;
    wait_until("the order is listed", async || house.count("reservations").await == 1).await;
    let path = format!("/v1/reservations/{}", done["rows"][0]["id"].as_str().unwrap());
    house.office.sign_in("employee").get(&path).await.body
}

#[tokio::test(flavor = "multi_thread")]
async fn barcodes_need_the_permission_to_read_tickets() {
    let house = House::open().await;
    let order = import_ticket(&house, "Ann Example").await;
    let [id, show, reference] = ["id", "show_id", "reference"].map(|field| order[field].as_str().unwrap());
    for (role, barcode) in [("employee", json!("4711")), ("reader", Value::Null)] {
        let caller = house.office.sign_in(role);
        let first = |mut list: Answer| list.body["items"][0].take();
        for seen in [
            caller.get(&format!("/v1/reservations/{id}")).await.body,
            first(caller.get(&format!("/v1/shows/{show}/reservations")).await),
            first(caller.get(&format!("/v1/reservations?reference={reference}")).await),
            first(caller.send("POST", "/v1/reservations/search", "s", json!({"q": reference})).await),
        ] {
            let ticket = &seen["tickets"][0];
            assert_eq!((&ticket["seat"], &ticket["barcode"]), (&json!("A1"), &barcode), "{role}: {seen}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_imported_name_cannot_reorder_the_text_around_it() {
    let order = import_ticket(&House::open().await, "A\u{202e}nn\u{2028}Ex\u{2067}ample").await;
    assert_eq!(order["contact_name"], "Ann Example");
}

#[tokio::test(flavor = "multi_thread")]
async fn tickets_do_not_reach_the_show_that_has_taken_their_hall() {
    let (house, day) = (House::open().await, last_sunday(5));
    let programme = format!("start,hall,film\n{day} 20:00,Hall 1,Paper Moons\n");
    let planned = house.import("programme", &format!("{programme}{day} 12:00,Hall 2,Paper Moons\n")).await;
    house.wait_for_shows(2).await;
    let file = format!("barcode,start,hall,seat\n4711,{day} 20:00,Hall 1,A1\n");
    assert_eq!(outcomes(&house.import("tickets", &file).await), ["created"]);

    let path = format!("/v1/shows/{}/change-hall", planned["rows"][0]["id"].as_str().unwrap());
    let to = json!({"hall_id": house.show(&planned, 1).await["hall_id"]});
    assert_eq!(house.office.region.write("POST", &path, to).await.status, 200);
    wait_until("the move is listed", async || house.count("shows WHERE view ? 'has_moved'").await == 1).await;
    let successor = house.import("programme", &programme).await;
    house.wait_for_shows(3).await;

    assert_eq!(outcomes(&house.import("tickets", &file).await), ["open-question"]);
    assert_eq!(
        outcomes(&house.import("tickets?answers=moved-show:earlier-halls", &file).await),
        ["moved-show"]
    );
    let corrected =
        house.import("tickets?answers=moved-show:present-halls", &file.replace("Hall 1", "Hall 2")).await;
    assert_eq!(outcomes(&corrected), ["unchanged"]);
    assert_eq!(house.show(&successor, 0).await["availability"]["sold"], 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn imported_cards_pay_in_the_company_and_are_not_filled_again() {
    let mut house = House::open().await;
    let (cinema, other) = (house.cinema, new_cinema(&house.office).await);
    house.office.show = show_with(&house.office.region.app.engine, |facts| facts.cinema = cinema).await;
    let file = "Gutscheincode;PIN;Guthaben\nREX-0042;;25,00 €\n000777;815;7,50\nREX-0050;1234;1.000,00\nREX-0051;;0,00\n\
                REX-0052;;5,00\nrex 0052;;6,00\nREX-0053;;-1,00\n";
    let expected =
        ["created", "created", "created", "no-balance", "repeated-code", "repeated-code", "invalid-value"];
    assert_eq!(
        outcomes(&house.import_into(other, "gift-cards?dry_run=true", file).await)[1],
        "open-question"
    );
    let cards = "gift-cards?answers=short-pin:with-zeros";
    let preview = house.import_into(other, &format!("{cards}&dry_run=true"), file).await;
    assert_eq!(outcomes(&preview), expected, "{preview}");
    assert_eq!(outcomes(&house.import_into(other, cards, file).await), expected);
    assert_eq!(outcomes(&house.import("gift-cards", file).await)[0], "card-of-other-cinema");

    let long = |tails: [u8; 3]| {
        tails
            .iter()
            .zip(1..)
            .fold("code,balance".to_owned(), |file, (tail, n)| format!("{file}\n60345612345678{n}{tail},5"))
    };
    for (tails, outcome) in [([0, 0, 0], "bad-code"), ([0, 7, 0], "created")] {
        assert_eq!(outcomes(&house.import("gift-cards?dry_run=true", &long(tails)).await), [outcome; 3]);
    }

    let ann = house.office.sign_in("customer");
    assert_eq!(house.look_up(&ann, "000777").await.code(), "gift-code-unusable");
    assert_eq!(house.look_up(&ann, "000777 0815").await.body["gift_card"]["balance"]["amount"], 750);
    let pay = format!("/v1/reservations/{}/payments", ann.reserve("r", &["A1"]).await.id());
    let paid = ann.send("POST", &pay, "p", json!({"method": "gift_card", "token": "rex0042"})).await;
    assert_eq!(paid.body["status"], "completed", "{}", paid.body);

    assert_eq!(outcomes(&house.import_into(other, cards, file).await)[..3], ["unchanged"; 3]);
    let later =
        house.import_into(other, cards, &file.replace("25,00", "20,00").replace("7,50", "2,50")).await;
    assert_eq!(outcomes(&later)[..3], ["card-in-use", "updated", "unchanged"]);
    assert_eq!(house.look_up(&ann, "REX-0042").await.body["gift_card"]["balance"]["amount"], 1500);
    assert_eq!(house.count("movements WHERE kind = 'gift_card_sale'").await, 0);

    // Each guess has a new account. The counts begin again at every full hour.
    let mut refused = 0;
    for n in 0..62 {
        let guesser = house.office.sign_in_from("203.0.113.9", "customer");
        refused +=
            i32::from(house.look_up(&guesser, &format!("REX-1{n:03}")).await.code() == "too-many-codes");
    }
    assert!(refused > 0);
    let cashier = house.office.sign_in_from("203.0.113.9", "employee");
    assert_eq!(house.look_up(&cashier, "REX-0042").await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn times_without_pm_and_partly_used_cards_are_asked_about() {
    let (house, day) = (House::open().await, last_sunday(5));
    let file = format!("date,time,hall,film,Fassung\n{day},7:30,Hall 1,Paper Moons,3D\n");
    assert_eq!(outcomes(&house.import("programme", &file).await), ["open-question"]);
    let settled = format!("{file}{day},20:00,Hall 1,Paper Moons,\n");
    assert_eq!(outcomes(&house.import("programme?dry_run=true", &settled).await), ["created"; 2]);
    let show = house.show(&house.import("programme?answers=half-of-day:pm", &file).await, 0).await;
    assert_eq!(show["starts_at_local"], format!("{day}T19:30:00+02:00"));
    assert_eq!(show["attributes"], json!(["3d"]));

    let cards = "Code,Amount,Used,Active\nAB12345678,25,20,yes\nCD12345678,25,0,no\n";
    assert_eq!(outcomes(&house.import("gift-cards", cards).await), ["open-question", "not-valid"]);
    house.import("gift-cards?answers=used-card:less-used", cards).await;
    let card = house.look_up(&house.office.sign_in("employee"), "AB12345678").await;
    assert_eq!(card.body["gift_card"]["balance"]["amount"], 500);
}
