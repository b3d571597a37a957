//! The films that a company gets with a cinema.

use common::MovieId;
use common::proto::feed::CopyFilmsRequest;
use common::proto::feed::companies_client::CompaniesClient;
use serde_json::json;

use crate::companies::{announce, channel, new_company};
use crate::support::start;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_company_gets_one_copy_of_each_film_that_it_lacks() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    announce(&s, 4, &[]).await;
    let (seller, buyer) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let add = async |title: &str, company: Option<&str>| {
        let film = json!({"title": title, "company_id": company, "trailer_url": "https://example.org/t"});
        s.post("/v1/movies", &root, film).await.expect(201).text("id")
    };
    let copy = async |movie_ids: Vec<String>| {
        let request = CopyFilmsRequest { region: "eu".into(), company_id: buyer.clone(), movie_ids };
        CompaniesClient::new(channel(&s)).copy_films(request).await.map(|reply| reply.into_inner().movie_ids)
    };
    let own = add("Fog, The", Some(&buyer)).await;
    let films = vec![
        add("Salt Roads", Some(&seller)).await,
        add("The Fog", Some(&seller)).await,
        add("Salt Roads", None).await,
        own.clone(),
        MovieId::new().to_string(),
    ];
    let copies = copy(films.clone()).await.unwrap();
    assert_eq!((&copies[1], &copies[2..]), (&own, &films[2..]));
    assert_eq!(copy(films.clone()).await.unwrap(), copies);

    s.patch(&format!("/v1/movies/{}", films[0]), &root, json!({"title": "Closed"})).await.expect(200);
    let new = s.patch(&format!("/v1/movies/{}", copies[0]), &root, json!({})).await.expect(200);
    let facts = ["title", "company_id", "trailer_url"].map(|field| new.text(field));
    assert_eq!(facts, ["Salt Roads", buyer.as_str(), "https://example.org/t"]);
    assert_eq!(copy(vec![own; 101]).await.unwrap_err().code(), tonic::Code::InvalidArgument);
}
