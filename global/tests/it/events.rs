//! The list of events: what regions send, and who reads it.

use common::proto::events::events_client::EventsClient;
use common::proto::events::{Event, StoreReply, StoreRequest};
use common::{CinemaId, CompanyId, EventId};
use serde_json::{Value, json};

use crate::companies::{announce, channel, grant, invalid, new_company};
use crate::support::{Service, start};

fn cinema(home: &str) -> CinemaId {
    CinemaId::new(&home.parse().unwrap())
}

fn event(n: u64, company: CompanyId, cinema: CinemaId) -> Event {
    Event {
        id: EventId::new().0.as_bytes().to_vec().into(),
        at_micros: common::clock::now().as_microsecond(),
        kind: "order.confirmed".into(),
        cinema_id: cinema.0.as_bytes().to_vec().into(),
        company_id: company.0.as_bytes().to_vec().into(),
        data: json!({ "n": n }).to_string(),
    }
}

async fn store(s: &Service, receipt: &str, events: &[Event]) -> StoreReply {
    let request = StoreRequest { region: "eu".into(), receipt: receipt.into(), events: events.to_vec() };
    EventsClient::new(channel(s)).store(request).await.unwrap().into_inner()
}

/// The numbers of the events up to the end of the list, and the cursor there.
async fn read(s: &Service, token: &str, query: &str, cursor: &str) -> (Vec<u64>, String) {
    let (mut numbers, mut cursor) = (Vec::new(), cursor.to_owned());
    for _ in 0..100 {
        let after = if cursor.is_empty() { String::new() } else { format!("&cursor={cursor}") };
        let page = s.get(&format!("/v1/events?{query}{after}"), token).await.expect(200);
        numbers.extend(
            page.body["items"].as_array().unwrap().iter().map(|item| item["data"]["n"].as_u64().unwrap()),
        );
        cursor = page.text("next_cursor");
        if page.body["has_more"] == false {
            return (numbers, cursor);
        }
    }
    panic!("the list has no end");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn staff_read_only_the_events_of_their_cinemas() {
    let (_postgres, s) = start().await;
    let (root, ann) = (s.token("root").await, s.sign_up("ann").await);
    announce(&s, 3, &[]).await;
    let (north, south) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let [rex, lux, roxy] = ["eu", "us", "eu"].map(cinema);
    let mut events = [(1, &north, rex), (2, &north, lux), (3, &south, roxy)]
        .map(|(n, company, cinema)| event(n, company.parse().unwrap(), cinema));
    events[1].kind = "show.created".into();
    store(&s, "", &events).await;

    let with = async |roles: Value| {
        s.put(&format!("/v1/users/{ann}/roles"), &root, roles).await.expect(200);
        s.token("ann").await
    };
    let in_rex = |company: &str| json!({"role": "manager", "company_id": company, "cinema_id": rex});
    for (roles, expected) in [
        (json!([in_rex(&north)]), vec![1]),
        (json!([in_rex(&south)]), vec![]),
        (json!([grant("manager", &north), grant("employee", &south)]), vec![1, 2]),
        (json!([{"role": "manager", "region": "eu"}, in_rex(&north)]), vec![1, 3]),
    ] {
        assert_eq!(read(&s, &with(roles).await, "limit=1", "").await.0, expected);
    }
    s.get("/v1/events", &with(json!([grant("employee", &north)])).await).await.problem(403, "forbidden");
    let owner = with(json!([grant("owner", &north)])).await;
    s.get(&format!("/v1/events?company_id={south}"), &owner).await.problem(403, "forbidden");
    assert!(read(&s, &owner, &format!("cinema_id={roxy}"), "").await.0.is_empty());
    assert_eq!(read(&s, &root, &format!("company_id={south}"), "").await.0, [3]);
    assert_eq!(read(&s, &root, "type=show.created,show.changed", "").await.0, [2]);
    for (field, value) in [("type", "order"), ("cursor", "00"), ("limit", "0")] {
        invalid(s.get(&format!("/v1/events?{field}={value}"), &root).await, field);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reader_gets_each_event_once_or_learns_of_the_restore() {
    let (_postgres, s) = start().await;
    let (root, rex) = (s.token("root").await, cinema("eu"));
    let events: Vec<Event> = (0..60).map(|n| event(n, CompanyId::FIRST, rex)).collect();
    let (mut seen, mut cursor) = read(&s, &root, "limit=7", "now").await;
    let mut early = String::new();
    for part in events.chunks(10) {
        // Three replicas and the reader, all at once.
        let (reply, _, _, (numbers, next)) = tokio::join!(
            store(&s, "", part),
            store(&s, "", &part[..4]),
            store(&s, "", part),
            read(&s, &root, "limit=7", &cursor)
        );
        seen.extend(numbers);
        cursor = next;
        if early.is_empty() {
            early = reply.receipt;
        }
    }
    let too_old = Event { at_micros: 1, ..event(99, CompanyId::FIRST, rex) };
    let receipt = store(&s, &early, &[too_old]).await.receipt;
    let (rest, cursor) = read(&s, &root, "limit=7", &cursor).await;
    assert_eq!([seen, rest].concat(), Vec::from_iter(0..60_u64));
    assert_eq!(read(&s, &root, "limit=7", "now").await, (Vec::new(), cursor.clone()));

    let pool = migrations::pool(&s.config.postgres_url.reveal_setting(), 1).unwrap();
    let db = pool.get().await.unwrap();
    db.batch_execute("DELETE FROM events WHERE position > 30").await.unwrap();
    assert!(store(&s, &receipt, &[]).await.has_forgotten);
    assert!(!store(&s, &early, &events).await.has_forgotten);
    // Although its event is back, and at the same position.
    s.get(&format!("/v1/events?cursor={cursor}"), &root).await.problem(410, "cursor-expired");
    let (all, cursor) = read(&s, &root, "limit=200", "").await;
    assert_eq!(all, Vec::from_iter(0..60_u64));

    // A request does not search all of a long list.
    let fill =
        "INSERT INTO events SELECT n, now(), gen_random_uuid(), company_id, cinema_id, 'show.changed', '{}'
                  FROM events, generate_series(61, 50100) AS n WHERE position = 1";
    db.batch_execute(fill).await.unwrap();
    store(&s, "", &[event(60, CompanyId::FIRST, rex)]).await;
    let page = s.get(&format!("/v1/events?type=order.confirmed&cursor={cursor}"), &root).await.expect(200);
    assert_eq!([&page.body["items"], &page.body["has_more"]], [&json!([]), &json!(true)]);
    assert_eq!(read(&s, &root, "type=order.confirmed", &page.text("next_cursor")).await.0, [60]);
}
