//! The reports for accountants, in one region with a real Postgres.

use common::{CinemaId, JournalId, Money, clock};
use domain::JournalState;
use domain::work::Refunded;
use engine::testing::wait_until;
use jiff::ToSpan;
use jiff::civil::Date;
use serde_json::{Value, json};
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::catalogue::shows::view::business_date;
use crate::runtime::providers::payouts::{BalanceTransaction, TransactionKind};
use crate::testing::box_office::{BoxOffice, named};

/// A box office whose cinema exists and whose read models are written.
pub struct Books {
    pub office: BoxOffice,
    pub cinema: CinemaId,
    pub today: Date,
    _projector: DropGuard,
}

impl Books {
    pub async fn open(terms: Value) -> Self {
        Self::of(BoxOffice::open_changed(|facts| facts.terms = serde_json::from_value(terms).unwrap()).await)
            .await
    }

    pub async fn of(office: BoxOffice) -> Self {
        // It is noon in this zone, so no business day ends during a test.
        let now = clock::now();
        let zone = format!("Etc/GMT{:+}", now.as_second() / 3600 % 24 - 12);
        let (app, stop) = (&office.region.app, CancellationToken::new());
        office.region.project(&stop);
        let cinema = app.engine.leaders.get(office.show).await.unwrap().read(|show| show.plan.facts.cinema);
        let insert = "INSERT INTO cinemas (id, name, name_key, address, search_key, latitude, longitude, time_zone, currency)
                      VALUES ($1, 'Lichtburg', '', '', '', 0, 0, $2, 'EUR')";
        app.db().await.unwrap().execute(insert, &[&cinema.0, &zone]).await.unwrap();
        let today = business_date(now, &zone).parse().unwrap();
        let books = Self { office, cinema, today, _projector: stop.drop_guard() };
        books.projected().await;
        books
    }

    pub async fn projected(&self) {
        self.show_projected(self.office.show).await;
    }

    pub async fn show_projected(&self, journal: impl Into<JournalId>) {
        let journal: JournalId = journal.into();
        let app = &self.office.region.app;
        let seq = i64::try_from(app.engine.leaders.journal(journal).await.unwrap().read(JournalState::seq))
            .unwrap();
        wait_until("the read models", || async move {
            let select = "SELECT FROM projected WHERE show_id = $1 AND seq >= $2";
            app.db().await.unwrap().query_opt(select, &[&journal.0, &seq]).await.unwrap().is_some()
        })
        .await;
    }

    /// The path of a report for the day `offset` days from today.
    pub fn report(&self, name: &str, offset: i32) -> String {
        let day = self.today + offset.days();
        format!("/v1/cinemas/{}/reports/{name}?from={day}&to={day}", self.cinema)
    }

    /// These fields of each row, with money as minor units.
    pub async fn rows(&self, path: &str, fields: &str) -> Value {
        self.projected().await;
        let report = self.office.sign_in("accountant").get(path).await.body;
        let items = report["items"].as_array().unwrap_or_else(|| panic!("{report}"));
        let cell = |value: &Value| value.get("amount").unwrap_or(value).clone();
        let separator = if path.contains('?') { '&' } else { '?' };
        let file = self.office.sign_in("accountant").get(&format!("{path}{separator}format=csv")).await;
        assert_eq!(file.headers["content-type"], "text/csv; charset=utf-8", "{}", file.body);
        items
            .iter()
            .map(|item| fields.split(' ').map(|field| cell(&item[field])).collect::<Value>())
            .collect()
    }

    /// Buys a seat by card, and refunds 3 euros. Returns the payment's id.
    async fn partly_refunded(&self) -> String {
        let customer = self.office.sign_in("customer");
        let held = customer.reserve("1", &["A1"]).await;
        let payment = customer.pay("2", held.id(), "tok_ok").await.id().to_owned();
        let (path, body) =
            (format!("/v1/payments/{payment}/refunds"), json!({ "amount": 300, "reason": "noise" }));
        assert_eq!(self.office.sign_in("employee").send("POST", &path, "3", body).await.status, 201);
        payment
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn sales_count_for_the_day_of_the_receipt_and_admissions_for_the_day_of_the_show() {
    let fee = json!({ "code": "booking", "label": "Fee", "amount": { "amount": 110, "currency": "EUR" }, "per": "order",
                      "channels": ["online"], "refundable": false, "tax_ppm": 100_000 });
    let books = Books::open(json!({ "ticket_tax_ppm": 250_000, "fees": [fee] })).await;
    let (customer, employee) = (books.office.sign_in("customer"), books.office.sign_in("employee"));
    let mut seats = named(&["A1", "A2", "A3"]);
    seats["seats"][2]["category"] = "child".into();
    let held =
        customer.send("POST", &format!("/v1/shows/{}/reservations", books.office.show), "1", seats).await;
    customer.pay("2", held.id(), "tok_ok").await;
    employee
        .send("POST", &format!("/v1/reservations/{}/cancel", held.id()), "3", json!({ "seats": ["A1"] }))
        .await;

    let sales = |offset, by: &str| format!("{}&by={by}", books.report("sales", offset));
    assert_eq!(
        books.rows(&sales(0, "film"), "title tickets gross").await,
        json!([["The Wizard of Oz", 2, 1810]])
    );
    assert_eq!(
        books.rows(&sales(0, "tax_rate"), "tax_percent tax net").await,
        json!([[10.0, 10, 100], [25.0, 340, 1360]])
    );
    assert_eq!(
        books.rows(&sales(0, "category"), "code gross").await,
        json!([["booking", 110], ["adult", 1000], ["child", 700]])
    );
    assert_eq!(
        books.rows(&books.report("methods", 0), "method paid refunded total").await,
        json!([["card", 2810, 1000, 1810]])
    );
    let (distributor, fields) = (|offset| books.report("distributor", offset), "category admissions net");
    assert_eq!(books.rows(&distributor(0), fields).await, json!([]));
    assert_eq!(books.rows(&distributor(1), fields).await, json!([["adult", 1, 800], ["child", 1, 560]]));

    // Dates the credit note to the day after the show.
    let later = "UPDATE movements SET at = now() + interval '48 hours' WHERE part > 0 AND number = 2";
    books.office.region.app.db().await.unwrap().execute(later, &[]).await.unwrap();
    assert_eq!(books.rows(&sales(0, "day"), "gross").await, json!([[2810]]));
    assert_eq!(books.rows(&sales(2, "day"), "gross").await, json!([[-1000]]));
    assert_eq!(books.rows(&distributor(1), fields).await, json!([["adult", 2, 1600], ["child", 1, 560]]));
    assert_eq!(books.rows(&distributor(2), fields).await, json!([["adult", -1, -800]]));
    assert_eq!(employee.get(&sales(0, "day")).await.code(), "forbidden");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_refund_is_reversed_and_stays_owed() {
    let books = Books::open(Value::Null).await;
    books.office.provider.refunds_end_as(Refunded::Failed("card_closed".into()));
    let path = format!("/v1/payments/{}/manual-refunds", books.partly_refunded().await);
    books
        .office
        .sign_in("employee")
        .send("POST", &path, "1", json!({ "amount": 100, "reason": "transfer" }))
        .await;

    let expected =
        json!([["payment", 1000], ["refund", -300], ["refund_failed", 300], ["manual_refund", -100]]);
    assert_eq!(books.rows(&books.report("movements", 0), "kind amount").await, expected);
    assert_eq!(books.rows(&books.report("movements", -1), "kind").await, json!([]));
    assert_eq!(
        books.rows(&books.report("methods", 0), "refunded refunded_manually total").await,
        json!([[0, 100, 900]])
    );
    let owed = format!("/v1/cinemas/{}/reports/owed-money", books.cinema);
    assert_eq!(books.rows(&owed, "reason amount").await, json!([["card_closed", 200]]));

    let other = json!({ "name": "Rex", "address": "Paris", "latitude": 0, "longitude": 0, "time_zone": "Europe/Paris", "currency": "EUR" });
    let other = books.office.sign_in("manager").send("POST", "/v1/cinemas", "2", other).await;
    let owed = format!("/v1/cinemas/{}/reports/owed-money", other.id());
    assert_eq!(books.rows(&owed, "amount").await, json!([]));
    assert_eq!(
        books.rows(&format!("{owed}?company=true"), "cinema_name amount").await,
        json!([["Lichtburg", 200]])
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_payout_line_matches_only_what_the_platform_recorded() {
    use TransactionKind::{Dispute, Payment, Refund};
    let books = Books::open(Value::Null).await;
    let payment = books.partly_refunded().await;
    let euros = |amount| Money::new(amount, "EUR".parse().unwrap());
    let line = |kind, payment: &str, amount: i64, fee| BalanceTransaction {
        id: "txn".into(),
        kind,
        payment: Some(payment.into()),
        amount,
        fee,
        original: Some(euros(amount.abs())),
    };
    let lines = vec![
        line(Payment, &payment, 999, 0),
        line(Payment, &payment, 1000, 20),
        line(Refund, &payment, -300, 0),
        line(Refund, &payment, -300, 0),
        line(Dispute, &payment, -400, 15),
        line(Payment, "another shop", 500, 10),
    ];
    books.office.provider.pay_out("2026-03-02T00:00:00Z".parse().unwrap(), euros(1454), lines);

    let (day, fields) =
        ("from=2026-03-02&to=2026-03-02", "gross refunds disputes fee unmatched unmatched_lines net");
    assert_eq!(
        books.rows(&format!("/v1/payouts?{day}"), fields).await,
        json!([[1000, 300, 0, 45, 799, 4, 1454]])
    );
    let matched = json!([[false], [true], [true], [false], [false], [false]]);
    assert_eq!(books.rows(&format!("/v1/payout-lines?{day}"), "matched").await, matched);
    assert_eq!(books.rows("/v1/payouts?from=2026-03-01&to=2026-03-01", "id").await, json!([]));
    assert_eq!(books.rows(&format!("/v1/payouts?{day}&account=other"), "id").await, json!([]));
    assert_eq!(books.office.sign_in("manager").get(&format!("/v1/payouts?{day}")).await.code(), "forbidden");
}
