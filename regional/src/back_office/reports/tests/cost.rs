//! The work of reports, counted in the rows that Postgres handles, and lists that are longer than a part.

use serde_json::Value;
use tokio_postgres::types::ToSql;

use crate::back_office::reports::distributor::DISTRIBUTOR;
use crate::back_office::reports::methods::METHODS;
use crate::back_office::reports::movements::PART;
use crate::back_office::reports::period;
use crate::back_office::reports::sales::SALES;
use crate::back_office::reports::takings::TAKINGS;
use crate::back_office::reports::tests::routes::Books;

/// Copies the first order as the orders $1 to $2, $3 days earlier. A copy on another day belongs to another show.
const COPY: &str = "
INSERT INTO movements
SELECT CASE WHEN $3 = 0 THEN show_id ELSE md5((n / 50)::text)::uuid END, cinema_id, at - $3::int * interval '1 day', amount, n, part,
       kind, currency, channel, method, paid_with, payment, n::text, cashier, rounding,
       code, tax_name, tax_ppm, quantity, tax, taxable
  FROM movements, generate_series($1::int, $2::int) n WHERE number = 1";

/// The rows that all steps of a plan have returned or discarded.
fn handled(plan: &Value) -> f64 {
    let number = |name: &str| plan[name].as_f64().unwrap_or(0.0);
    let own =
        number("Actual Rows") + number("Rows Removed by Filter") + number("Rows Removed by Join Filter");
    own * number("Actual Loops") + plan["Plans"].as_array().into_iter().flatten().map(handled).sum::<f64>()
}

/// Of each report, for today and the day of the show.
async fn work(books: &Books) -> Vec<f64> {
    let client = books.office.region.app.db().await.unwrap();
    client.batch_execute("ANALYZE movements; SET jit = off").await.unwrap();
    let zone: String = client.query_one("SELECT time_zone FROM cinemas", &[]).await.unwrap().get(0);
    let days = period::days(books.today, books.today.tomorrow().unwrap()).unwrap();
    let limits = period::beginnings(&days, &zone).unwrap();
    let (begins, ends) = (&limits[..2], &limits[1..]);
    let all: [&(dyn ToSql + Sync); 7] = [&books.cinema.0, &begins, &ends, &true, &true, &true, &false];
    let mut work = Vec::new();
    for (select, parameters) in [(TAKINGS, 3), (METHODS, 3), (SALES, 7), (DISTRIBUTOR, 4)] {
        let explain = format!("EXPLAIN (ANALYZE, FORMAT JSON) {select}");
        let plan: Value = client.query_one(&explain, &all[..parameters]).await.unwrap().get(0);
        work.push(handled(&plan[0]["Plan"]));
    }
    work
}

#[tokio::test(flavor = "multi_thread")]
async fn a_report_is_linear_in_its_orders_and_reads_no_other_day() {
    let books = Books::open(Value::Null).await;
    books.office.sign_in("customer").buy(&["A1"]).await;
    books.projected().await;
    let client = books.office.region.app.db().await.unwrap();
    let copy =
        async |first: i32, last: i32, days: i32| client.execute(COPY, &[&first, &last, &days]).await.unwrap();
    // Postgres reads a small table whole.
    copy(10_001, 15_000, 7).await;
    copy(2, 300, 0).await;
    let few = work(&books).await;
    copy(15_001, 20_000, 14).await;
    let older = work(&books).await;
    assert!(few.iter().zip(&older).all(|(few, older)| older <= few), "{few:?} {older:?}");
    copy(301, 3_000, 0).await;
    let many = work(&books).await;
    assert!(
        few.iter().zip(&many).all(|(few, many)| *few >= 300.0 && *many <= few * 10.0),
        "{few:?} {many:?}"
    );

    // All these movements have the same time, and a part ends among them.
    const { assert!(PART < 3_000) };
    let list = books.office.sign_in("accountant").get(&books.report("movements", 0)).await;
    let numbers: Vec<String> = (2..=3_000).map(|number| number.to_string()).collect();
    assert_eq!(list.column("reference")[1..], numbers);
}
