//! After a cinema's move, its former company has no hand in its shows and reports.

use common::{CompanyId, MovieId, UserId, clock};
use jiff::SignedDuration;
use serde_json::{Value, json};

use super::routes::Books;
use crate::back_office::reports::returns::task::pass;
use crate::catalogue::movies::posters;
use crate::catalogue::shows::Corrector;
use crate::testing::box_office::BoxOffice;
use crate::testing::{Answer, FakeGlobal};

/// As the feed would deliver it. The film's distributor has the same name.
async fn put_film(books: &Books, id: MovieId, company: CompanyId, name: &str) {
    let upsert = "INSERT INTO movies (id, company_id, title, distributor, title_key, version) VALUES ($1, $2, $3, $3, '', 1)
                  ON CONFLICT (id) DO UPDATE SET title = $3, distributor = $3";
    books.office.region.app.db().await.unwrap().execute(upsert, &[&id.0, &company.0, &name]).await.unwrap();
}

async fn move_to(books: &Books, company: CompanyId) -> Answer {
    let region = &books.office.region;
    let token = region.changed_token(UserId::new(), "director", "eu", |claims| claims.roles[0].region = None);
    let body = json!({"company_id": company, "address": "1 Main Street"});
    let director = books.office.sign_in("manager");
    director.with_token(&token).send("PATCH", &format!("/v1/cinemas/{}", books.cinema), "1", body).await
}

/// The show's film and title after a pass of the corrections.
async fn corrected(books: &Books) -> (MovieId, String) {
    let app = &books.office.region.app;
    Corrector::new(app.clone()).pass().await.unwrap();
    books.projected().await;
    let show = app.engine.leaders.get(books.office.show).await.unwrap();
    show.read(|show| (show.plan.facts.movie, show.plan.facts.title.clone()))
}

/// A cinema of the first company that has sold a seat for that company's own film.
async fn with_own_film(global: Option<&FakeGlobal>) -> (Books, MovieId) {
    let books = Books::of(BoxOffice::open_with(global).await).await;
    books.office.sign_in("customer").buy(&["A1"]).await;
    let (film, _) = corrected(&books).await;
    put_film(&books, film, CompanyId::FIRST, "Salt").await;
    assert_eq!(corrected(&books).await.1, "Salt");
    (books, film)
}

#[tokio::test(flavor = "multi_thread")]
async fn shows_posters_and_reports_follow_the_copy_of_a_film_through_two_moves() {
    let global = FakeGlobal::start().await;
    let (books, mut film) = with_own_film(Some(&global)).await;
    let (region, app, original) = (&books.office.region, &books.office.region.app, film);
    let poster = region.write("PUT", &format!("/v1/movies/{film}/poster"), json!({"image": "/9j/"})).await;
    let mut seller = CompanyId::FIRST;
    for (before, after) in [("Salt", "Salt II"), ("Salt II", "Salt III")] {
        let buyer = region.company(after).await;
        assert_eq!(move_to(&books, buyer).await.code(), "");
        put_film(&books, film, seller, "Closed").await;
        let select = "SELECT film_in_cinema($1, $2)";
        let row = app.db().await.unwrap().query_one(select, &[&books.cinema.0, &original.0]).await.unwrap();
        let copy = MovieId(row.get(0));
        put_film(&books, copy, buyer, before).await;
        // The show still names the seller's film, as past shows do for good.
        for report in ["distributor", "occupancy"] {
            assert_eq!(books.rows(&books.report(report, 1), "distributor").await, json!([[before]]));
        }
        assert_eq!(corrected(&books).await, (copy, before.to_owned()));
        assert_eq!(
            poster.body["poster_url"],
            posters::urls(app, app.region(), &[copy]).await.unwrap()[&copy]
        );
        put_film(&books, copy, buyer, after).await;
        assert_eq!(corrected(&books).await, (copy, after.to_owned()));
        (film, seller) = (copy, buyer);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_film_that_the_move_did_not_copy_is_copied_later() {
    let global = FakeGlobal::start().await;
    let books = Books::of(BoxOffice::open_with(Some(&global)).await).await;
    assert_eq!(move_to(&books, books.office.region.company("Buyer").await).await.code(), "");
    let (film, title) = corrected(&books).await;
    put_film(&books, film, CompanyId::FIRST, "Closed").await;
    let after = corrected(&books).await;
    assert!(after.0 != film && after.1 == title, "{after:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cinema_stays_while_its_films_cannot_be_copied() {
    let (books, _) = with_own_film(None).await;
    let region = &books.office.region;
    assert_eq!(move_to(&books, region.company("Buyer").await).await.code(), "catalogue-unavailable");
    let cinema = region.get(&format!("/v1/cinemas/{}", books.cinema)).await;
    assert_eq!(cinema.body["company_id"], json!(CompanyId::FIRST));
}

#[tokio::test(flavor = "multi_thread")]
async fn schedules_pause_until_the_new_company_saves_them() {
    let global = FakeGlobal::start().await;
    let (books, _) = with_own_film(Some(&global)).await;
    let (region, path) = (&books.office.region, format!("/v1/cinemas/{}/return-schedules", books.cinema));
    let daily =
        json!({"distributor": "Salt", "recipients": ["a@example.org"], "weekdays": [1, 2, 3, 4, 5, 6, 7]});
    let one = format!("{path}/{}", region.write("POST", &path, daily.clone()).await.id());
    let buyer = region.company("Buyer").await;
    assert_eq!(move_to(&books, buyer).await.code(), "");
    put_film(&books, corrected(&books).await.0, buyer, "Salt").await;
    let two_days_later = async || {
        for hours in [24, 48] {
            pass(&region.app, clock::now() + SignedDuration::from_hours(hours)).await.unwrap();
        }
        let listed = books.office.sign_in("accountant").get(&path).await;
        (listed.body["items"][0]["paused"].clone(), global.returns().len())
    };
    assert_eq!(two_days_later().await, (Value::Bool(true), 0));
    assert_eq!(region.write("PUT", &one, daily).await.status, 200);
    assert_eq!(two_days_later().await, (Value::Bool(false), 1));
}
