//! The type of an id decides what is found under it.

use common::{BookId, CinemaId};
use domain::{Day, Sales, SalesCommand};

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn a_business_day_has_sales_but_is_no_show() {
    let (_server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let (leaders, cinema, now) = (&engine.leaders, CinemaId::new(&region("eu")), common::clock::now());
    let day = cinema.day(jiff::civil::date(2027, 3, 1));
    let (journal, show) = (JournalId::from(day), ShowId::unchecked(day.into()));
    let facts = domain::legacy::day_facts(day, region("eu"), cinema, "EUR".parse().unwrap(), now);
    owned_by(&engine, day, "eu", 1);
    leaders.create(day, CommandRecord::new(now, vec![Event::Created(Box::new(facts))])).await.unwrap();

    let (sales, _) = leaders.execute(journal, CommandRequest::new(SalesCommand::ExpireDue)).await.unwrap();
    assert_eq!(sales.read(Sales::id), journal);
    assert!(sales.narrow::<Day>().is_ok() && sales.narrow::<Show>().is_err());
    assert!(leaders.seat_map(show).is_none() && leaders.get_if_led(show).is_none());
    let (_, result) =
        leaders.dispatch(journal, reserve_seat(show, "A1", None).map(Into::into)).await.unwrap();
    assert!(matches!(result, CommandResult::Refused { .. }), "{result:?}");

    leaders.stop_leading();
    assert!(matches!(leaders.get(show).await, Err(LeaderError::NoJournal)));
    assert!(matches!(leaders.get(BookId::unchecked(journal)).await, Err(LeaderError::NoJournal)));
    assert!(leaders.get_if_led(day).is_none(), "a wrong id does not start a leadership");
}

#[test]
fn a_missing_journal_is_reported_to_other_regions_under_the_released_name() {
    assert_eq!(serde_json::to_value(LeaderError::NoJournal).unwrap(), "NoShow");
}
