//! Tests of the rendered map against serde's output, of codings and conditions, and of watchers under load.

use std::io::Read;
use std::sync::Arc;
use std::time::Duration;

use common::http::Conditions;
use domain::testing::facts;
use domain::{Aggregate, CommandRecord, Created, Event as ShowEvent};
use flate2::read::GzDecoder;
use futures::StreamExt;
use http::{HeaderMap, HeaderValue, Response, StatusCode};
use http_body_util::{BodyDataStream, BodyExt};
use serde_json::{Value, json};

use super::wire::*;
use super::*;

fn metrics() -> Metrics {
    Metrics::new(&prometheus::Registry::new()).unwrap()
}

fn show_of(facts: Created) -> Show {
    let events = vec![ShowEvent::Created(Box::new(facts))];
    let group = CommandRecord::new(common::clock::now(), events);
    Show::fold(None, 1, &[group]).unwrap().unwrap()
}

fn live_of(show: &Show) -> Arc<LiveSeatMap> {
    LiveSeatMap::new(3, show.head.seq - 1, show, Arc::default(), metrics())
}

/// Applies an entry that sets `seats` to `status`.
fn turn(seat_map: &Arc<LiveSeatMap>, seq: u64, seats: &[u32], status: SeatStatus) {
    seat_map.change(seq, common::clock::now(), seats.iter().map(|seat| (*seat as usize, status)));
}

/// The same map, made by serde: slow, but obviously correct.
fn serde_map(show: &Show, seat_map: &LiveSeatMap, seats: &[SeatStatus]) -> Value {
    let plan = &show.plan;
    let seats = plan.places().zip(seats).map(|(place, status)| SeatView {
        seat: place.name,
        kind: place.kind,
        status: *status,
        prices: plan
            .facts
            .prices
            .iter()
            .filter(|p| p.seat_type == place.kind)
            .map(|p| CategoryPrice { category: &p.category, amount: plan.money(p.amount) })
            .collect(),
    });
    let map = SeatMap {
        show_id: plan.facts.show,
        epoch: seat_map.epoch,
        seq: seat_map.seq(),
        seats: seats.collect(),
    };
    serde_json::to_value(map).unwrap()
}

fn conditions(none_match: Option<&str>) -> Conditions {
    let given = none_match.map(|tag| (http::header::IF_NONE_MATCH, HeaderValue::from_str(tag).unwrap()));
    Conditions::of(&given.into_iter().collect())
}

async fn get(
    seat_map: &LiveSeatMap,
    form: Form,
    coding: ContentCoding,
    none_match: Option<&str>,
) -> Response<Bytes> {
    seat_map.version().answer(seat_map, form, coding, &conditions(none_match)).await
}

fn body(response: Response<Bytes>) -> Value {
    serde_json::from_slice(response.body()).unwrap()
}

fn header(response: &Response<Bytes>, name: &str) -> String {
    response.headers().get(name).map(|v| v.to_str().unwrap().to_owned()).unwrap_or_default()
}

#[tokio::test]
async fn the_rendered_map_equals_the_output_of_serde() {
    let mut facts = facts();
    facts.rows[1].row = "Ré\"ng\\ \u{1}".into();
    let show = show_of(facts);
    let seat_map = live_of(&show);
    let mut seats = vec![SeatStatus::Free; 8];
    let all = [SeatStatus::Held, SeatStatus::Sold, SeatStatus::Blocked, SeatStatus::Free];
    for (seq, status) in (2..).zip(all) {
        let seat = seq as usize % 8;
        seats[seat] = status;
        turn(&seat_map, seq, &[seat as u32], status);
        let full = body(get(&seat_map, Form::Full, ContentCoding::Identity, None).await);
        assert_eq!(full, serde_map(&show, &seat_map, &seats));
        let compact = body(get(&seat_map, Form::Compact, ContentCoding::Identity, None).await);
        let letters: String = seats.iter().map(|s| letter(*s)).collect();
        assert_eq!((&compact["statuses"], &compact["seq"]), (&json!(letters), &full["seq"]));
        let layout = body(get(&seat_map, Form::Layout, ContentCoding::Identity, None).await);
        let names = |map: &Value| -> Vec<Value> {
            map["seats"].as_array().unwrap().iter().map(|s| s["seat"].clone()).collect()
        };
        assert_eq!(names(&layout), names(&full), "the letters follow the layout's order");
        let tag = header(&get(&seat_map, Form::Layout, ContentCoding::Identity, None).await, "etag");
        assert_eq!(compact["layout"], tag.trim_matches('"'), "the map names its layout");
    }
}

#[tokio::test]
async fn a_version_is_rendered_once_and_has_distinct_etags() {
    let mut facts = facts();
    let kind = facts.rows[1].seats[0].kind;
    facts.rows[1].seats = (1..=200).map(|number| domain::PlanSeat::new(number, kind)).collect();
    let show = show_of(facts);
    let seat_map = live_of(&show);
    let plain = get(&seat_map, Form::Full, ContentCoding::Identity, None).await;
    let packed = get(&seat_map, Form::Full, ContentCoding::Gzip, None).await;
    let tags = [header(&plain, "etag"), header(&packed, "etag")];
    assert_ne!(tags[0], tags[1], "other bytes, another tag");
    assert_eq!(
        (header(&packed, "content-encoding"), header(&packed, "vary")),
        ("gzip".into(), "accept-encoding".into())
    );
    assert_eq!(header(&plain, "vary"), "accept-encoding");
    let (plain, packed) = (plain.into_body(), packed.into_body());
    let mut unpacked = Vec::new();
    GzDecoder::new(&*packed).read_to_end(&mut unpacked).unwrap();
    assert_eq!(unpacked, plain);
    assert!(packed.len() * 5 < plain.len());
    // The response shares the cached bytes.
    assert_eq!(
        get(&seat_map, Form::Full, ContentCoding::Identity, None).await.body().as_ptr(),
        plain.as_ptr()
    );
    for tag in &tags {
        for given in [tag.clone(), format!("W/{tag}"), format!("\"x\", {tag}"), "*".to_owned()] {
            let answer = get(&seat_map, Form::Full, ContentCoding::Gzip, Some(&given)).await;
            assert_eq!(answer.status(), StatusCode::NOT_MODIFIED, "{given}");
            assert!(!header(&answer, "etag").is_empty() && !header(&answer, "x-as-of").is_empty());
        }
    }
    turn(&seat_map, 2, &[5], SeatStatus::Held);
    let next = get(&seat_map, Form::Full, ContentCoding::Identity, Some(&tags[0])).await;
    assert_eq!(next.status(), StatusCode::OK);
    // An entry that changes no seat makes no new version.
    turn(&seat_map, 3, &[5], SeatStatus::Held);
    let again = get(&seat_map, Form::Full, ContentCoding::Identity, Some(&header(&next, "etag"))).await;
    assert_eq!(again.status(), StatusCode::NOT_MODIFIED);
    assert_eq!(seat_map.metrics.seat_maps.rendered.get(), 2, "once a version");
}

#[test]
fn gzip_is_sent_only_to_clients_that_accept_it() {
    for (accept, expected) in [
        ("gzip", ContentCoding::Gzip),
        ("br, GZIP;q=0.5", ContentCoding::Gzip),
        ("gzip;q=0", ContentCoding::Identity),
        ("gzip; q=0.0, br", ContentCoding::Identity),
        ("identity", ContentCoding::Identity),
        ("", ContentCoding::Identity),
    ] {
        let mut headers = HeaderMap::new();
        headers.insert("accept-encoding", HeaderValue::from_static(accept));
        assert_eq!(ContentCoding::accepted(&headers), expected, "{accept:?}");
    }
    assert_eq!(ContentCoding::accepted(&HeaderMap::new()), ContentCoding::Identity);
}

/// The next event of a watcher's stream: its name, id, and data.
async fn next_event(stream: &mut BodyDataStream<EventStream>) -> Option<(String, u64, Value)> {
    let next = tokio::time::timeout(crate::testing::PATIENCE, stream.next()).await.expect("an event");
    let text = String::from_utf8(next?.unwrap().to_vec()).unwrap();
    let field = |name: &str| {
        let line = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "));
        line.unwrap_or_default().to_owned()
    };
    let seq = field("id").split_once('.').unwrap().1.parse().unwrap();
    Some((field("event"), seq, serde_json::from_str(&field("data")).unwrap()))
}

fn listen(seat_map: &Arc<LiveSeatMap>, seen: Option<u64>) -> BodyDataStream<EventStream> {
    seat_map.watch(seen, false).unwrap().stream(seat_map.metrics.clone()).into_data_stream()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_watcher_reaches_the_final_state_under_rapid_changes() {
    let show = show_of(facts());
    let seat_map = live_of(&show);
    let mut watchers: Vec<_> = (0..50).map(|_| listen(&seat_map, None)).collect();
    for watcher in &mut watchers {
        assert_eq!(next_event(watcher).await.unwrap().0, "snapshot");
    }
    let last = 2_000;
    let writer = {
        let seat_map = seat_map.clone();
        tokio::spawn(async move {
            let all = [SeatStatus::Held, SeatStatus::Sold, SeatStatus::Free];
            for seq in 2..=last {
                turn(&seat_map, seq, &[(seq % 8) as u32], all[(seq / 8) as usize % 3]);
                if seq.is_multiple_of(100) {
                    tokio::time::sleep(Duration::from_millis(5)).await;
                }
            }
        })
    };
    let mut frames = 0;
    for watcher in &mut watchers {
        let (mut at, mut seats) = (1, std::collections::BTreeMap::new());
        while at < last {
            let (kind, seq, data) = next_event(watcher).await.unwrap();
            assert!(kind == "change" && seq > at, "{kind} {seq} after {at}");
            (at, frames) = (seq, frames + 1);
            for seat in data["seats"].as_array().unwrap() {
                seats.insert(seat["seat"].to_string(), seat["status"].clone());
            }
        }
        let map = body(get(&seat_map, Form::Full, ContentCoding::Identity, None).await);
        for seat in map["seats"].as_array().unwrap() {
            assert_eq!(seats[&seat["seat"].to_string()], seat["status"]);
        }
    }
    writer.await.unwrap();
    assert!(frames < 50 * 200, "{frames} events to 50 watchers for 2,000 changes");
    assert_eq!(seat_map.metrics.watchers.get(), 50);
    drop(watchers);
    assert_eq!((seat_map.metrics.watchers.get(), seat_map.watchers()), (0, 0));
}

#[tokio::test]
async fn a_reconnecting_watcher_receives_each_missed_change_once() {
    let show = show_of(facts());
    let seat_map = live_of(&show);
    for seq in 2..=5 {
        turn(&seat_map, seq, &[seq as u32], SeatStatus::Held);
    }
    // In the middle: the two changes after; at the end: only new changes; before the beginning: the full map.
    let (kind, seq, data) = next_event(&mut listen(&seat_map, Some(3))).await.unwrap();
    assert_eq!((kind.as_str(), seq), ("change", 5));
    assert_eq!(data["seats"], json!([{"seat": "B1", "status": "held"}, {"seat": "B2", "status": "held"}]));
    let mut current = listen(&seat_map, Some(5));
    turn(&seat_map, 6, &[0], SeatStatus::Sold);
    let (kind, seq, data) = next_event(&mut current).await.unwrap();
    assert_eq!(
        (kind.as_str(), seq, &data["seats"]),
        ("change", 6, &json!([{"seat": "A1", "status": "sold"}]))
    );
    for unknown in [None, Some(99)] {
        assert_eq!(next_event(&mut listen(&seat_map, unknown)).await.unwrap().0, "snapshot");
    }
    let later = LiveSeatMap::new(4, 5, &show, Arc::default(), metrics());
    assert_eq!(
        next_event(&mut listen(&later, Some(2))).await.unwrap().0,
        "snapshot",
        "unknown to a new leader"
    );
}

#[tokio::test]
async fn slow_watchers_are_disconnected_and_the_end_is_announced() {
    let show = show_of(facts());
    let seat_map = live_of(&show);
    let (mut slow, mut quick) = (listen(&seat_map, None), listen(&seat_map, None));
    assert_eq!(next_event(&mut quick).await.unwrap().0, "snapshot");
    for seq in 2..(3 + KEPT as u64) {
        turn(&seat_map, seq, &[0], if seq % 2 == 0 { SeatStatus::Held } else { SeatStatus::Free });
        assert_eq!(next_event(&mut quick).await.unwrap().1, seq, "a slow watcher delays no other");
    }
    assert_eq!(next_event(&mut slow).await.unwrap().0, "snapshot");
    assert!(next_event(&mut slow).await.is_none());
    assert_eq!(seat_map.metrics.watchers_dropped.get(), 1);
    seat_map.end();
    assert!(next_event(&mut quick).await.is_none());
    assert!(seat_map.watch(None, false).is_none());
}

#[tokio::test]
async fn a_price_change_replaces_the_map_and_resets_watchers() {
    let mut show = show_of(facts());
    let seat_map = live_of(&show);
    let mut watcher = listen(&seat_map, None);
    assert_eq!(next_event(&mut watcher).await.unwrap().0, "snapshot");
    let tags = async || {
        let full = header(&get(&seat_map, Form::Full, ContentCoding::Identity, None).await, "etag");
        [full, header(&get(&seat_map, Form::Layout, ContentCoding::Identity, None).await, "etag")]
    };
    let before = tags().await;

    let mut prices = show.plan.facts.prices.clone();
    prices[0].amount += 100;
    let events = vec![
        ShowEvent::PricesChanged { prices, was: Vec::new(), from_card: false },
        ShowEvent::Blocked { seats: vec![2], reason: "x".into() },
    ];
    let group = CommandRecord::new(common::clock::now(), events);
    show.apply(2, &[group]).unwrap();
    seat_map.publish(&show);
    let full = body(get(&seat_map, Form::Full, ContentCoding::Identity, None).await);
    assert_eq!(full, serde_map(&show, &seat_map, &seat_map.statuses()));
    assert_eq!((&full["seats"][2]["status"], &full["seq"]), (&json!("blocked"), &json!(2)));
    let after = tags().await;
    assert!(before.iter().zip(&after).all(|(before, after)| before != after), "{before:?} {after:?}");
    let compact = body(get(&seat_map, Form::Compact, ContentCoding::Identity, None).await);
    assert_eq!(compact["layout"], after[1].trim_matches('"'), "the map names the new layout");

    assert!(next_event(&mut watcher).await.is_none(), "events contain no prices");
    let mut watcher = listen(&seat_map, Some(1));
    assert_eq!(next_event(&mut watcher).await.unwrap().0, "snapshot");
    turn(&seat_map, 3, &[0], SeatStatus::Sold);
    assert_eq!(next_event(&mut watcher).await.unwrap().1, 3);
}
