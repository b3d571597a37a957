//! The bookings behind the takings, and occupancy.

use serde_json::{Value, json};

use crate::back_office::reports::tests::routes::Books;
use crate::testing::box_office::named;

const FIGURES: [&str; 6] = ["tickets", "cash", "card", "online", "refunded", "total"];

fn figure_of(row: &Value, figure: &str) -> i64 {
    row[figure].get("amount").unwrap_or(&row[figure]).as_i64().unwrap()
}

/// All rows, in pages of two.
async fn paged(books: &Books, path: &str) -> Vec<Value> {
    let (reader, mut rows, mut cursor) = (books.office.sign_in("accountant"), Vec::new(), String::new());
    loop {
        let page = reader.get(&format!("{path}&limit=2{cursor}")).await;
        assert_eq!(page.status, 200, "{}", page.body);
        rows.extend(page.body["items"].as_array().unwrap().clone());
        let Some(next) = page.body["next_cursor"].as_str() else { return rows };
        cursor = format!("&cursor={next}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_bookings_behind_a_figure_add_up_to_it() {
    let books = Books::open(Value::Null).await;
    let (office, cinema) = (&books.office, books.cinema);
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let in_cash = employee.reserve_for_guest("A1", None).await;
    let cash = json!({"method": "cash"});
    employee.send("POST", &format!("/v1/reservations/{}/payments", in_cash.id()), "1", cash).await;
    employee.pay("2", employee.reserve_for_guest("A2", None).await.id(), "tok_ok").await;
    let on_the_web = customer.buy(&["B1", "B2", "B3"]).await;
    employee.send("POST", &format!("{on_the_web}/cancel"), "3", json!({"seats": ["B1"]})).await;
    customer.reserve("unpaid", &["A4"]).await;
    let block = format!("/v1/shows/{}/blocks", office.show);
    let blocked = employee.send("POST", &block, "4", json!({"seats": ["B4"], "reason": "broken"})).await;
    assert!(blocked.status.is_success(), "{}", blocked.body);
    let occupancy = books.rows(&books.report("occupancy", 1), "seats sold blocked percent gross").await;
    assert_eq!(occupancy, json!([[7, 4, 1, 57.1, 4000]]));
    assert_eq!(books.rows(&books.report("occupancy", 0), "sold").await, json!([]));

    // Dates the cancellation to the next day, and has another film sell a ticket.
    let app = &office.region.app;
    let later = "UPDATE movements SET at = at + interval '24 hours' WHERE amount < 0;
                 UPDATE reservations SET updated_at = updated_at + interval '24 hours'";
    app.db().await.unwrap().batch_execute(later).await.unwrap();
    let film = common::MovieId::new();
    let other =
        engine::testing::show_with(&app.engine, |facts| (facts.cinema, facts.movie) = (cinema, film)).await;
    let held = customer.send("POST", &format!("/v1/shows/{other}/reservations"), "5", named(&["A1"])).await;
    customer.pay("6", held.id(), "tok_ok").await;
    books.show_projected(other).await;

    let days = format!("from={}&to={}", books.today, books.today.tomorrow().unwrap());
    let takings =
        office.sign_in("accountant").get(&format!("/v1/cinemas/{cinema}/takings?{days}")).await.body;
    let takings = takings["items"].as_array().unwrap();
    let bookings = format!("/v1/cinemas/{cinema}/reports/bookings?{days}");
    assert_eq!((takings.len(), paged(&books, &bookings).await.len()), (3, 5));
    for (field, id) in
        [("", String::new()), ("show_id", office.show.to_string()), ("movie_id", film.to_string())]
    {
        let filter = if field.is_empty() { String::new() } else { format!("&{field}={id}") };
        for figure in FIGURES {
            let rows = paged(&books, &format!("{bookings}{filter}&figure={figure}")).await;
            let selected = takings.iter().filter(|row| field.is_empty() || row[field] == id);
            let expected: i64 = selected.map(|row| figure_of(row, figure)).sum();
            assert_eq!(
                rows.iter().map(|row| figure_of(row, figure)).sum::<i64>(),
                expected,
                "{figure}{filter}"
            );
            assert!(rows.iter().all(|row| figure_of(row, figure) != 0), "{figure}{filter}: {rows:?}");
        }
    }
    let of_cash = paged(&books, &format!("{bookings}&figure=cash")).await;
    assert_eq!((of_cash.len(), &of_cash[0]["reservation_id"]), (1, &json!(in_cash.id())));
    assert_eq!(employee.get(&bookings).await.code(), "forbidden");
    assert_eq!(office.sign_in("accountant").get(&format!("{bookings}&cursor=eA")).await.fields(), ["cursor"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn drafts_and_canceled_shows_have_no_occupancy() {
    let books = Books::open(Value::Null).await;
    let (office, cinema) = (&books.office, books.cinema);
    for visibility in [domain::Visibility::Draft, domain::Visibility::Private] {
        let show = engine::testing::show_with(&office.region.app.engine, |facts| {
            (facts.cinema, facts.title) = (cinema, format!("{visibility:?}"));
            facts.details.visibility = visibility;
        });
        books.show_projected(show.await).await;
    }
    let cancel = format!("/v1/shows/{}/cancel", office.show);
    let canceled = office.sign_in("employee").send("POST", &cancel, "1", json!({"reason": "flood"})).await;
    assert!(canceled.status.is_success(), "{}", canceled.body);
    assert_eq!(
        books.rows(&books.report("occupancy", 1), "title seats sold").await,
        json!([["Private", 8, 0]])
    );
}
