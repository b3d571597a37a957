//! Programmes as cinemas and other systems write them. The files have dates of 2027, which stands for the next year.

use serde_json::{Value, json};

use crate::back_office::imports::tests::{House, last_sunday, outcomes};

macro_rules! sample {
    ($name:literal) => {
        include_str!(concat!("../samples/programme-", $name))
    };
}

async fn import(house: &House, query: &str, file: &str) -> Value {
    house
        .import(&format!("programme?{query}"), &file.replace("2027", &last_sunday(6).year().to_string()))
        .await
}

/// Each row as `06-10 20:00, Hall 1`, or the reason for which it is left out.
fn places(report: &Value) -> String {
    let rows = report["rows"].as_array().unwrap().iter();
    let places =
        rows.map(|row| row["code"].as_str().unwrap_or_else(|| &row["title"].as_str().unwrap()[5..24]));
    places.collect::<Vec<_>>().join("; ")
}

/// This member of each row's show.
async fn stored(house: &House, report: &Value, member: &str) -> Value {
    let (manager, mut values) = (house.office.sign_in("manager"), Vec::new());
    for row in report["rows"].as_array().unwrap() {
        let id = row["id"].as_str().unwrap_or_else(|| panic!("{row}"));
        let mut show = manager.get(&format!("/v1/shows/{id}")).await;
        assert_eq!(show.status, 200, "{}", show.body);
        values.push(show.body[member].take());
    }
    values.into()
}

/// Adds the film and the hall to lines that are separated by ` / `.
fn in_hall_1(lines: &str) -> String {
    format!("Film,Screen,{}\n", lines.replace(" / ", "\nPaper Moons,Hall 1,"))
}

#[tokio::test(flavor = "multi_thread")]
async fn the_samples_have_their_shows_at_the_right_times() {
    let house = House::roxy().await;
    for (file, answers, expected) in [
        (sample!("two-cinemas.csv"), "", "06-07 18:00, Hall 1; other-cinema"),
        (sample!("date-once-a-day.csv"), "", "06-14 15:00, Hall 1; 06-14 18:00, Hall 1"),
        (sample!("pm-left-out.csv"), "", "06-15 11:00, Hall 1; open-question"),
        (sample!("pm-with-date.csv"), "", "open-question; open-question"),
        (sample!("pm-with-date.csv"), "half-of-day:pm", "06-16 13:15, Hall 1; 06-16 19:30, Hall 1"),
        (sample!("utc-column.csv"), "", "06-17 20:00, Hall 1"),
        (sample!("run.csv"), "", "06-18 20:00, Hall 1; 06-19 20:00, Hall 1; 06-20 20:00, Hall 1"),
        (sample!("start-time-with-date.csv"), "", "06-21 20:00, Hall 1"),
        (sample!("unknown-runtime.csv"), "", "06-22 20:00, Hall 1"),
    ] {
        assert_eq!(places(&import(&house, &format!("answers={answers}"), file).await), expected, "{file}");
    }
    let soon = common::clock::now() + jiff::SignedDuration::from_hours(40 * 24);
    let file = format!("Start,Theater,Film\n{} 21:00,Theater 2,Paper Moons\n", soon.strftime("%a %-d %b"));
    assert_eq!(places(&import(&house, "", &file).await), format!("{} 21:00, Hall 2", soon.strftime("%m-%d")));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_samples_have_their_details_and_change_nothing_the_second_time() {
    let (house, mut shows) = (House::roxy().await, 0);
    let others = in_hall_1(
        "Start,Format,Subtitles,Session Status,Private / 2027-07-01 20:00,Dolby 3-D,ja,Draft,no / \
         2027-07-02 20:00,no 3D,gsw,Open,yes / 2027-07-03 20:00,2D Digital,yes,Sold out,no",
    );
    for (file, expected) in [
        (sample!("3d-digital.csv"), json!({"format": ["3d", "3d"], "attributes": [["3d"], ["3d"]]})),
        (sample!("private-and-draft.csv"), json!({"visibility": ["private", "draft", "public"]})),
        (sample!("subtitles-ja.csv"), json!({"subtitle_language": [null, null]})),
        (sample!("version-in-title.csv"), json!({"attributes": [["3d"], ["OmU"], []]})),
        (
            sample!("version-as-language.csv"),
            json!({"audio_language": [null, null, "en"], "subtitle_language": [null, null, null],
                "attributes": [["VO"], ["Dub"], ["captions"]]}),
        ),
        (
            sample!("veezi.json"),
            json!({"visibility": ["public", "private"], "format": ["3d", "2d"], "advertising_min": [15, 0],
                "hall_name": ["Hall 1", "Hall 2"]}),
        ),
        (
            others.as_str(),
            json!({"format": ["3d", "2d", "2d"], "subtitle_language": ["ja", "gsw", null],
                "visibility": ["draft", "private", "public"]}),
        ),
    ] {
        let report = import(&house, "", file).await;
        for (member, values) in expected.as_object().unwrap() {
            assert_eq!(stored(&house, &report, member).await, *values, "{member} of {file}");
        }
        shows += report["created"].as_i64().unwrap();
        house.wait_for_shows(shows).await;
        assert_eq!(import(&house, "", file).await["unchanged"], report["total"], "{file}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn other_columns_are_understood_or_asked_about() {
    let house = House::roxy().await;
    #[rustfmt::skip]
    let cases = [
        ("Start,Kino / 2027-06-01 20:00,Roxy Berlin", "", "06-01 20:00"),
        ("Start,Location / 2027-06-01 20:00,Berlin", "", "06-01 20:00"),
        ("Start,Theater / 2027-06-01 20:00,Odeon", "", "open-question"),
        ("Start,Site / 2027-06-01 20:00,North / 2027-06-02 20:00,South",
            "which-cinema:elsewhere,which-cinema.south:here", "other-cinema; 06-02 20:00"),
        ("Start,Cinema / 2027-06-01 20:00,The Roxy / 2027-06-02 20:00,Roxy West", "", "06-01 20:00; open-question"),
        ("Date,Time UTC / 2027-06-01,23:00", "", "06-02 01:00"),
        ("Start,Time zone / 2027-06-01 18:00,Europe/London", "", "06-01 19:00"),
        ("Start (CET) / 2027-06-01 18:00", "", "06-01 18:00"),
        ("Start (UTC+1) / 2027-06-01 18:00", "", "open-question"),
        ("Start,Start (UTC) / 2027-06-01 20:00,2027-06-01 18:00", "", "06-01 20:00"),
        ("Date,Showtime / 2027-06-01,7:30p", "", "06-01 19:30"),
        ("Start / 2027-06-01 9:30 / 2027-06-01 20:00", "", "06-01 09:30; 06-01 20:00"),
        ("Date,Time,Showtime / 2027-05-01,14:12,2027-06-01 20:00", "which-time:with-date", "06-01 20:00"),
        ("Date,Time / 2027-06-01,14:00 / 2027-06-02,14:00,x / ,20:00", "",
            "06-01 14:00; wrong-field-count; missing-value"),
        ("Start date,Start time,End date,End time / 2027-06-01,23:00,2027-06-02,01:00", "", "06-01 23:00"),
        ("Start date,Time,End date / 2027-06-01,23:00,2027-06-02", "", "open-question"),
        ("Date,Time,End date / 2027-06-01,20:00,2027-06-02", "run:each-day", "06-01 20:00; 06-02 20:00"),
        ("Date,Time,End date / 2027-06-01,20:00,2027-06-30 / 2027-06-03,20:00,2027-06-30", "",
            "06-01 20:00; 06-03 20:00"),
        ("Von,Bis,Zeit / 02.06.2027,01.06.2027,20:00 / 02.06.2027,31.12.9999,20:00", "", "invalid-value; invalid-value"),
        ("Start,Type / 2027-06-01 20:00,Matinee / 2027-06-02 20:00,Members only", "", "06-01 20:00; open-question"),
        ("Start,Published / 2027-06-01 20:00,x / 2027-06-02 20:00,", "which-visibility:leave-out", "06-01 20:00; left-out"),
        ("Start,Language / 2027-06-01 20:00,Std", "", "invalid-value"),
        ("Start,Language / 2027-06-01 20:00,Std", "which-language:no-language", "06-01 20:00"),
    ];
    for (lines, answers, expected) in cases {
        let report = import(&house, &format!("dry_run=true&answers={answers}"), &in_hall_1(lines)).await;
        assert_eq!(places(&report).replace(", Hall 1", ""), expected, "{lines}");
    }
    let weekends = in_hall_1("From,To,Days,Time / 2027-06-01,2027-06-14,Sat-Mon,20:00");
    assert_eq!(outcomes(&import(&house, "dry_run=true", &weekends).await), ["created"; 6]);
    let years = in_hall_1(&format!("From,To,Time{}", " / 2020-01-01,2020-12-31,20:00".repeat(7)));
    assert_eq!(outcomes(&import(&house, "", &years).await)[5 * 366..], ["too-many-rows"; 2]);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_export_of_veezi_is_read_with_all_its_columns() {
    let house = House::roxy().await;
    let session = |day: u8, status: &str, via: &str| {
        let at = |time: &str| format!("2027-06-{day}T{time}:00");
        json!({"Id": day, "FilmId": "ST00000042", "FilmPackageId": null, "Title": "Paper Moons", "ScreenId": 2,
            "Seating": "Select", "AreComplimentariesAllowed": false, "ShowType": "Public", "SalesVia": ["POS", via],
            "Status": status, "PreShowStartTime": at("19:00"), "SalesCutOffTime": at("19:30"),
            "FeatureStartTime": at("19:10"), "FeatureEndTime": at("20:55"), "CleanupEndTime": at("21:00"),
            "TicketsSoldOut": false, "FewTicketsLeft": true, "SeatsAvailable": 4, "SeatsHeld": 0, "SeatsHouse": 2,
            "SeatsSold": 74, "FilmFormat": "3D HFR", "PriceCardName": "Evening", "Attributes": ["0000000007"],
            "AudioLanguage": "French", "Url": "https://tickets.example/purchase/1"})
    };
    let file = json!([session(10, "Open", "WWW"), session(11, "Planned", "WWW")]).to_string();
    let report = import(&house, "", &file).await;
    assert_eq!((&report["layout"], &report["questions"]), (&json!("Veezi"), &json!([])));
    assert_eq!(stored(&house, &report, "visibility").await, json!(["public", "draft"]));
    let show = house.show(&report, 0).await;
    let seen = ["advertising_min", "runtime_min", "cleaning_min", "attributes", "audio_language"]
        .map(|name| &show[name]);
    assert_eq!(json!(seen), json!([10, 105, 5, ["3d"], "fr"]));

    house.wait_for_shows(2).await;
    let later =
        json!([session(10, "Cancelled", "WWW"), session(11, "Open", "WWW"), session(12, "Open", "KIOSK")]);
    let later = import(&house, "", &later.to_string()).await;
    assert_eq!(outcomes(&later), ["not-valid", "updated", "open-question"]);
    assert!(later["rows"][0]["warnings"][0].as_str().unwrap().contains("is not canceled here"));
    assert_eq!(house.show(&later, 1).await["visibility"], "public");
}

#[tokio::test(flavor = "multi_thread")]
async fn each_unknown_title_is_one_question() {
    let house = House::roxy().await;
    let titles =
        ["Paper Mons", "PAPER MONS (3D)", "Quiz Night", "3D: Long Field, The [OV]", "Paper Moons - IMAX 3D"];
    let rows = titles.iter().zip(10..).map(|(title, day)| format!("2027-06-{day} 20:00;1;{title}"));
    let file = format!("Start;Screen;Film\n{}", rows.collect::<Vec<_>>().join("\n"));
    let preview = import(&house, "dry_run=true", &file).await;
    assert_eq!(outcomes(&preview), ["unknown-film", "unknown-film", "unknown-film", "created", "created"]);
    assert_eq!(preview["questions"].as_array().unwrap().len(), 2);
    let film = preview["questions"][0]["choices"][0]["id"].as_str().unwrap();
    assert_eq!(preview["rows"][4]["movie_id"], film);

    let answers = format!("answers=unknown-film:leave-out,unknown-film.paper-mons:{film}");
    let done = import(&house, &answers, &file).await;
    assert_eq!(outcomes(&done), ["created", "created", "left-out", "created", "created"]);
    for (row, attributes) in [(1, json!(["3d"])), (3, json!(["3d", "OV"])), (4, json!(["imax", "3d"]))] {
        assert_eq!(house.show(&done, row).await["attributes"], attributes);
    }
}
