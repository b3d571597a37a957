//! Which tickets the files of other systems give.

use super::*;

/// With the report of its shows: on 1 June in `Hall 1`, and on 2 June in the `Studio`.
async fn roxy() -> (House, Value, [String; 2]) {
    let house = House::roxy().await;
    house.office.region.deliver_month_keys();
    let starts = [1, 2].map(|day| format!("{}-06-0{day} 20:00", last_sunday(1).year()));
    let file = format!("start,hall,film\n{},Hall 1,Paper Moons\n{},Studio,Paper Moons", starts[0], starts[1]);
    let planned = house.import("programme", &file).await;
    house.wait_for_shows(2).await;
    (house, planned, starts)
}

async fn sold(house: &House, planned: &Value) -> i64 {
    let count = async |row| house.show(planned, row).await["availability"]["sold"].as_i64().unwrap();
    count(0).await + count(1).await
}

async fn order(house: &House, report: &Value, row: usize) -> Value {
    let path = format!("/v1/reservations/{}", report["rows"][row]["id"].as_str().unwrap());
    house.office.sign_in("employee").get(&path).await.body
}

#[tokio::test(flavor = "multi_thread")]
async fn each_sample_gives_the_right_tickets() {
    let (house, planned, _) = roxy().await;
    #[rustfmt::skip]
    let samples = [
        ("eventbrite-refunded", "created not-valid", 1, vec![("/contact_name", "Guest One")]),
        ("order-status", "created not-valid", 1, vec![("/tickets/0/seat", "C2")]),
        ("pretix", "created not-valid", 1, vec![("/contact_name", "Guest Four"), ("/seats/0/category", "child")]),
        ("refund-row", "not-valid not-valid", 0, vec![]),
        ("number-of-tickets", "created", 4, vec![]),
        ("seats-count", "created", 4, vec![]),
        ("id-and-barcode-number", "created", 1, vec![("/tickets/0/barcode", "4006381000017")]),
        ("sale-date", "created", 1, vec![("/tickets/0/seat", "C1")]),
        ("eventbrite", "created", 1, vec![("/contact_name", "Guest Three")]),
        ("status-completed", "created created created", 3, vec![]),
        ("address-state", "created", 1, vec![]),
        ("seat-forms", "created created created", 6, vec![("/tickets/0/seat", "E1")]),
    ];
    for (name, expected, tickets, facts) in samples {
        let (file, before) = (sample(&format!("tickets-{name}.csv")), sold(&house, &planned).await);
        let report = house.import("tickets", &file).await;
        assert_eq!(outcomes(&report).join(" "), expected, "{name}: {report}");
        let again = house.import("tickets", &file).await;
        assert_eq!(outcomes(&again).join(" "), expected.replace("created", "unchanged"), "{name}");
        assert_eq!(sold(&house, &planned).await - before, tickets, "{name}");
        for (pointer, value) in facts {
            let order = order(&house, &report, 0).await;
            assert_eq!(order.pointer(pointer), Some(&json!(value)), "{name}: {order}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refunded_ticket_gives_its_seat_to_the_next_buyer() {
    let (house, planned, [numbered, free]) = roxy().await;
    let import = async |path: &str, file: &str| {
        outcomes(&house.import_as("importer", house.cinema, path, file).await).join(" ")
    };
    let early = house.import("tickets", &sample("tickets-twice-1-early.csv")).await;
    let (file, cancel) = (sample("tickets-twice-2-last-day.csv"), "tickets?answers=void-tickets:cancel");
    assert_eq!(outcomes(&house.import(cancel, &file).await), ["still-valid", "seat-taken"]);
    assert_eq!(import(&format!("{cancel}&dry_run=true"), &file).await, "updated created");
    assert_eq!(import("tickets", &file).await, "open-question seat-taken");
    assert_eq!(import("tickets?answers=void-tickets:stay-valid", &file).await, "not-valid seat-taken");
    assert_eq!(import(cancel, &file).await, "updated created");
    assert_eq!(import("tickets", &file).await, "not-valid unchanged");
    assert_eq!(order(&house, &early, 0).await["tickets"][0]["status"], "canceled");

    let header = "barcode,start,seat,qty";
    import("tickets", &format!("{header}\nG1,{free},,4\nG2,{numbered},A1-A3,3")).await;
    for expected in ["updated updated", "not-valid not-valid"] {
        assert_eq!(import(cancel, &format!("{header}\nG1,{free},,-1\nG2,{numbered},A2,-1")).await, expected);
        assert_eq!(sold(&house, &planned).await, 1 + 3 + 2);
    }
    let history = format!("barcode,start,seat,status\nH,{numbered},B1,paid\nH,{numbered},B1,refunded");
    assert_eq!(import("tickets", &history).await, "open-question not-valid");
    assert_eq!(import("tickets?answers=listed-twice:void", &history).await, "not-valid not-valid");
}

#[tokio::test(flavor = "multi_thread")]
async fn whole_exports_are_read_as_they_are() {
    let (house, planned, [numbered, free]) = roxy().await;
    let eventbrite = format!(
        "Order ID,Order date,Attendee first name,Attendee last name,Attendee email,Phone number,Purchaser city,\
         Purchaser state,Purchaser country,Event name,Event ID,Event start date,Event start time,Event timezone,\
         Event location,Ticket quantity,Ticket tier,Ticket type,Currency,Ticket price,Buyer first name,Buyer last name,\
         Buyer email,Seating location 1,Seating location 2,Seating location 3,Barcode number\n\
         71,2020-01-01 09:00:00,Ann,Example,ann@example.org,,Salem,OR,US,Paper Moons,5,{},Europe/Berlin,Roxy,1,,Adult,\
         EUR,9.00,Bo,Example,bo@example.org,Stalls,C,4,7100123\nTOTALS,,,,,,,,,,,,,,,1,,,EUR,9.00",
        numbered.replace(' ', ",")
    );
    assert_eq!(outcomes(&house.import("tickets", &eventbrite).await), ["created", "total-row"]);

    let pretix = "Event slug,Order code,Position ID,Status,Email,Phone number,Order date,Order time,Product,Variation,\
        Price,Tax rate,Tax rule,Tax value,Attendee name,Attendee email,Company,Address,ZIP code,City,Country,State,Voucher,\
        Pseudonymization ID,Ticket secret,Seat ID,Seat name,Seat zone,Seat row,Seat number,Blocked,Valid from,Valid until,\
        Order comment,Follow-up date,Invoice address name,Sales channel,Order locale,E-mail address verified\n\
        moons,AB1,1,paid,cy@example.org,,2020-01-01,09:00:00,Child,,6.00,7.00,VAT,0.39,,,,,,Salem,US,OR,,P1,s3cr3t,\
        ,,,,,,,,,,Cy Example,web,en,No";
    let asked = house.import("tickets", pretix).await;
    assert_eq!([&asked["layout"], &asked["questions"][0]["kind"]], ["pretix", "which-show"]);
    let path = format!("tickets?answers=which-show:{}", planned["rows"][1]["id"].as_str().unwrap());
    assert_eq!(order(&house, &house.import(&path, pretix).await, 0).await["contact_name"], "Cy Example");

    for seats in ["2 adults", "about 4", "NaN", "four", "x4", "2+1", "2.5", "?"] {
        let file = format!("barcode,start,Seats\nP,{free},{seats}\nQ,{free},Stalls\nR,{free},Box 1");
        let report = house.import("tickets?dry_run=true", &file).await;
        assert_eq!(outcomes(&report), ["bad-number", "created", "created"], "{seats}");
    }
    let seated = format!("barcode,start,seat,Party size\nS,{numbered},A1,2");
    assert_eq!(outcomes(&house.import("tickets", &seated).await), ["created"]);
    for (file, answer, tickets) in [
        (
            format!("barcode,start,order,Number of tickets\nA,{free},7,2\nB,{free},7,2"),
            "whose-quantity:of-booking",
            2,
        ),
        (format!("barcode,start,Voucher status\nD,{free},redeemed"), "status-column:ignore", 1),
        (format!("barcode,start,Party size\nC,{free},3"), "ignored-column.3:quantity", 3),
    ] {
        let before = sold(&house, &planned).await;
        assert_eq!(outcomes(&house.import("tickets", &file).await)[0], "open-question");
        house.import(&format!("tickets?answers={answer}"), &file).await;
        assert_eq!(sold(&house, &planned).await - before, tickets);
    }
}
