use super::*;

fn today() -> Date {
    jiff::civil::date(2026, 11, 20)
}

/// A film or its rejection.
#[derive(Debug, PartialEq)]
struct Row {
    line: u64,
    title: Option<String>,
    facts: Result<Facts, Refusal>,
    warnings: Vec<String>,
}

fn rows(list: &List) -> Vec<Row> {
    let row = |film: Result<Film, RowReport>| match film {
        Ok(Film { line, facts, warnings, .. }) => {
            Row { line, title: Some(facts.title.clone()), facts: Ok(facts), warnings }
        }
        Err(RowReport { line, title, code, reason, warnings, .. }) => {
            Row { line, title, facts: Err(Refusal::new(code.unwrap(), reason.unwrap())), warnings }
        }
    };
    list.films().map(row).collect()
}

fn csv(body: &[u8], today: Date) -> Result<Vec<Row>, Problem> {
    Ok(rows(&List::read(body, 10_000, &Options::default(), Localized::default(), today)?))
}

/// The films of a file from Austria, and the report.
fn read(file: &str, answers: &str) -> (Vec<Result<Facts, Refusal>>, Report) {
    let options = Options { answers: Some(answers.into()), ..Options::default() };
    let place = Localized { country: Some("at".into()), ..Localized::default() };
    let list = List::read(file.as_bytes(), 100, &options, place, today()).unwrap();
    (rows(&list).into_iter().map(|row| row.facts).collect(), list.report())
}

fn first(file: &str) -> Facts {
    read(file, "").0.remove(0).unwrap()
}

const HEADER: &str =
    "title,release_date,runtime_min,rating,genre,director,distributor,source,imdb_rating,imdb_votes\r\n";

fn one(line: &str) -> Row {
    let mut rows = csv(format!("{HEADER}{line}\r\n").as_bytes(), today()).unwrap();
    assert_eq!(rows.len(), 1);
    rows.remove(0)
}

fn code(row: &Row) -> &'static str {
    row.facts.as_ref().unwrap_err().code
}

fn date_of(row: &Row) -> String {
    row.facts.as_ref().unwrap().release_date.unwrap().to_string()
}

#[test]
fn rows_of_the_real_file_are_parsed() {
    let row = one("\"First Love, Last Rites\",Aug 07 1998,,R,Drama,,Strand,,6.9,207");
    let facts = row.facts.as_ref().unwrap();
    assert_eq!(facts.title, "First Love, Last Rites");
    assert_eq!(facts.release_date, Some(jiff::civil::date(1998, 8, 7)));
    assert_eq!((facts.runtime_min, facts.director.as_deref()), (None, None), "missing values are unknown");
    assert_eq!(facts.rating.as_deref(), Some("R"));
    assert_eq!((row.line, row.warnings.len()), (2, 0));

    let row = one("Gone with the Wind,Dec 15 1939,222,G,Drama,George Cukor,MGM,,8.2,78947");
    assert_eq!(row.facts.as_ref().unwrap().runtime_min, Some(222));
    assert_eq!(date_of(&row), "1939-12-15");

    let row = one("1776,Nov 09 1972,,,,,,,,");
    assert_eq!(row.facts.unwrap().title, "1776");
    assert_eq!(
        code(&one(",Nov 03 2006,85,Not Rated,Thriller/Suspense,,IFC Films,,6.6,11986")),
        "missing-title"
    );
    assert_eq!(code(&one("   ,Nov 03 2006,85,,,,,,,")), "missing-title");
}

/// The date is part of the film's natural key. It must not depend on the day of the import or on other columns;
/// otherwise the same row would create a second film after the release.
#[test]
fn a_release_date_is_kept_as_it_is_written() {
    let soon = one("A Film To Come,Dec 18 2026,,,,,,,7.9,3035");
    assert_eq!((date_of(&soon).as_str(), soon.warnings.len()), ("2026-12-18", 0));
    assert_eq!(date_of(&one("A Film To Come,Aug 12 2027,,,,,,,,")), "2027-08-12");
    let far = one("Far Away,Oct 20 2036,,,,,,,,");
    assert_eq!(date_of(&far), "2036-10-20");
    assert!(far.warnings[0].contains("check the century"), "{:?}", far.warnings);
    assert_eq!(date_of(&one("Leap,Feb 29 2032,,,,,,,,")), "2032-02-29");
}

#[test]
fn a_title_cannot_override_the_writing_direction() {
    assert_eq!(code(&one("A\u{202e}B,Jun 12 1998,,,,,,,,")), "invalid-field");
}

#[test]
fn titles_are_stored_as_they_are() {
    for title in [
        "哈利·波特与魔法石",
        "Tír na nÓg",
        "Paral·lel",
        "Ri¢hie Ri¢h",
        "Alien³",
        "LÈon",
        "ÊTRE ET AVOIR",
        "NÓI albinói",
    ] {
        let row = one(&format!("{title},,,,,,,,,"));
        assert_eq!((row.facts.unwrap().title.as_str(), row.warnings.len()), (title, 0));
    }
    assert_eq!(one("Zoe\u{308},,,,,,,,,").facts.unwrap().title, "Zoë", "letters are composed");
}

#[test]
fn common_date_formats_are_parsed() {
    for (text, expected) in [
        ("Jun 12 1998", "1998-06-12"),
        ("\"June 12, 1998\"", "1998-06-12"),
        ("12 Jun 1998", "1998-06-12"),
        ("12-Jun-98", "1998-06-12"),
        ("Sept 3 05", "2005-09-03"),
        ("1998-06-12", "1998-06-12"),
        ("1998", "1998-01-01"),
        ("15.03.2026", "2026-03-15"),
        ("5.3.2026", "2026-03-05"),
        ("15.03.26", "2026-03-15"),
        ("15/03/2026", "2026-03-15"),
        ("3/15/2026", "2026-03-15"),
        ("15-03-2026", "2026-03-15"),
        ("03/03/2026", "2026-03-03"),
        ("2026/03/15", "2026-03-15"),
        ("2026. 03. 15.", "2026-03-15"),
        ("2026-03-15 00:00:00", "2026-03-15"),
        ("15.03.2026 00:00", "2026-03-15"),
        ("2026-03-15T00:00:00Z", "2026-03-15"),
        ("15. März 2026", "2026-03-15"),
        ("15 août 2026", "2026-08-15"),
        ("15 de marzo de 2026", "2026-03-15"),
        ("\"Sunday, March 15, 2026\"", "2026-03-15"),
        ("12/31/98", "1998-12-31"),
        ("46096", "2026-03-15"),
        ("20260315", "2026-03-15"),
        ("Dec 15 39", "1939-12-15"),
    ] {
        assert_eq!(date_of(&one(&format!("X,{text},,,,,,,,"))), expected, "{text}");
    }
    for bad in
        ["soon", "Feb 30 1999", "13/13/13", "Foo 12 1998", "Jun 12 199x", "99999", "Jun Jun 1998", "-1"]
    {
        assert_eq!(code(&one(&format!("X,{bad},,,,,,,,"))), "bad-date", "{bad}");
    }
    for ambiguous in ["03/04/2026", "3-4-2026", "01/02/03", "15/03/26", "12 jui 1998"] {
        let row = one(&format!("X,{ambiguous},,,,,,,,"));
        assert_eq!(code(&row), "bad-date", "{ambiguous}");
    }
    let reason = one("X,03/04/2026,,,,,,,,").facts.unwrap_err().reason;
    assert!(reason.contains("2026-03-04 or 2026-04-03") && reason.contains("write it as"), "{reason}");
    assert_eq!(code(&one("X,Jun 12 0098,,,,,,,,")), "invalid-field");
    for unknown in ["", " - ", "n/a"] {
        assert_eq!(one(&format!("X,{unknown},,,,,,,,")).facts.unwrap().release_date, None);
    }
}

#[test]
fn runtimes_are_minutes_or_unknown() {
    let runtime = |text: &str| one(&format!("X,,{text},,,,,,,")).facts.map(|f| f.runtime_min);
    assert_eq!(runtime("95"), Ok(Some(95)));
    assert_eq!(runtime("95.0"), Ok(Some(95)));
    for unknown in ["0", "-", "n/a", "N/A", "?", "NaN"] {
        assert_eq!(runtime(unknown), Ok(None), "{unknown}");
    }
    for (text, minutes) in [
        ("112 min", 112),
        ("112 Min.", 112),
        ("\"112,0\"", 112),
        ("112'", 112),
        ("1:52", 112),
        ("01:52:00", 112),
        ("1h", 60),
        ("1 h 52 min", 112),
        ("1h52", 112),
        ("1 Std. 52 Min.", 112),
    ] {
        assert_eq!(runtime(text), Ok(Some(minutes)), "{text}");
    }
    for bad in ["95.5", "99999999999", "inf", "1:75", "2 reels", "min", "1 min 2 h"] {
        assert_eq!(runtime(bad).unwrap_err().code, "bad-runtime", "{bad}");
    }
    for bad in ["-5", "5000"] {
        assert_eq!(runtime(bad).unwrap_err().code, "invalid-field", "{bad}");
    }
}

#[test]
fn an_invalid_row_does_not_affect_others() {
    let body = b"\xef\xbb\xbfTitle,release_date\r\nA,Jan 01 2001\r\n\r\n\"B\nB\",Jan 01 2002\r\nonly one\r\n\
                 \xff\xfe,Jan 01 2003\r\nC,Jan 01 2004\r\na!,Jan 1 2001\r\nNul\0,\r\n";
    let rows = csv(body, today()).unwrap();
    let seen: Vec<_> =
        rows.iter().map(|r| (r.line, r.facts.as_ref().map_or_else(|e| e.code, |_| "ok"))).collect();
    assert_eq!(
        seen,
        [
            (2, "ok"),
            (4, "ok"),
            (6, "ok"),
            (7, "not-utf8"),
            (8, "ok"),
            (9, "duplicate"),
            (10, "invalid-field")
        ]
    );
    assert!(rows[5].facts.as_ref().unwrap_err().reason.contains("line 2"));
    assert_eq!(rows[1].title.as_deref(), Some("B B"));
}

#[test]
fn an_invalid_header_is_rejected() {
    for bad in ["", "budget,date\n", "release_date\n", "\u{feff}"] {
        assert!(csv(bad.as_bytes(), today()).is_err(), "{bad:?}");
    }
    assert_eq!(csv(b"title\n", today()).unwrap(), []);
}

#[test]
fn json_lines_are_parsed_like_csv() {
    let body = r#"{"title":"Following","release_date":"1999-04-04","cast":["Jeremy Theobald"],"imdb_votes":15133}

{"title":"Slam","runtime_min":100,"director":null}
{"title":"following","release_date":"Apr 04 1999"}
{"title":"X","budget":1}
{"title":
["X"]
{"release_date":"1999-04-04"}
{"title":1776}"#;
    let rows: Vec<Row> = csv(body.as_bytes(), today()).unwrap();
    let seen: Vec<_> =
        rows.iter().map(|r| (r.line, r.facts.as_ref().map_or_else(|e| e.code, |_| "ok"))).collect();
    assert_eq!(
        seen,
        [
            (1, "ok"),
            (3, "ok"),
            (4, "duplicate"),
            (5, "ok"),
            (6, "malformed-json"),
            (7, "malformed-json"),
            (8, "missing-title"),
            (9, "ok")
        ]
    );
    assert_eq!(rows[0].facts.as_ref().unwrap().cast, ["Jeremy Theobald"]);
    assert_eq!(rows[1].facts.as_ref().unwrap().runtime_min, Some(100));
}

#[test]
fn the_whole_real_file_is_parsed() {
    let body = include_bytes!("../../../data/movies.csv");
    let rows = csv(body, today()).unwrap();
    assert_eq!(rows.len(), 3201);
    let bad: Vec<_> = rows.iter().filter(|r| r.facts.is_err()).map(|r| (r.line, code(r))).collect();
    assert_eq!(bad, [(3055, "missing-title")]);
    let warned: Vec<_> = rows.iter().filter(|r| !r.warnings.is_empty()).map(|r| &r.warnings).collect();
    assert!(warned.is_empty(), "the shipped file needs no corrections: {warned:?}");
    let newest = rows.iter().filter_map(|r| r.facts.as_ref().ok()?.release_date).max().unwrap();
    assert!(newest <= today(), "{newest}");
}

/// The same films as different programs save them.
#[test]
fn european_spreadsheet_formats_are_parsed() {
    let body = "Neue Filme;;;;\r\n;;;;\r\nTitel;Release Date;Laufzeit;Cast;\r\n\
                Die Fälscher;15.03.2026;112 min;\"Karl Markovics; August Diehl\";\r\n;;;;\r\n\
                Alien;03/04/2026;90;;\r\nMoon;;;;x\r\n";
    let rows = csv(body.as_bytes(), today()).unwrap();
    let seen: Vec<_> =
        rows.iter().map(|r| (r.line, r.facts.as_ref().map_or_else(|e| e.code, |_| "ok"))).collect();
    assert_eq!(seen, [(4, "ok"), (6, "bad-date"), (7, "wrong-field-count")]);
    let facts = rows[0].facts.as_ref().unwrap();
    assert_eq!((facts.title.as_str(), facts.runtime_min), ("Die Fälscher", Some(112)));
    assert_eq!(facts.cast, ["Karl Markovics", "August Diehl"]);
}

#[test]
fn the_exports_of_film_sites_are_read() {
    let film = first(
        "Const,Your Rating,Date Rated,Title,Original Title,IMDb Rating,Runtime (mins),Year,Genres,Directors\n\
         tt0000042,8,2026-01-02,Salt Roads,Salzstraßen,7.1,101,2025,\"Drama, War\",Ann Berg\n",
    );
    assert_eq!((film.title.as_str(), film.runtime_min, film.rating), ("Salt Roads", Some(101), None));
    assert_eq!(
        (film.release_date.unwrap().year(), film.details.external_ids.imdb.unwrap().as_str()),
        (2025, "tt0000042")
    );

    let (films, report) =
        read("Date,Name,Year,Rating\n2026-01-02,Salt Roads,2025,4\n2026-01-03,Tin Sky,2024,3.5\n", "");
    assert!(films.iter().all(|film| film.as_ref().unwrap().rating.is_none()));
    assert_eq!(
        report.columns.iter().map(|c| c.field).collect::<Vec<_>>(),
        [None, Some("title"), Some("year"), None]
    );

    let film = first(
        r#"{"page": 1, "results": [{"title": "Tin Sky", "overview": "It rains.", "runtime": 88.0,
            "genres": [{"id": 1, "name": "Drama"}, {"id": 2, "name": "Crime"}], "cast": ["Hale, Tom"],
            "external_ids": {"tmdb": "https://www.themoviedb.org/movie/77-tin-sky", "imdb": "7.4"}}]}"#,
    );
    assert_eq!((film.genre.as_deref(), film.runtime_min), (Some("Drama, Crime"), Some(88)));
    assert_eq!(film.cast, ["Hale, Tom"]);
    assert_eq!(film.details.external_ids.iter().collect::<Vec<_>>(), [("tmdb", "77")]);
    assert_eq!(
        first("Film,Starring\nTin Sky,\"Ann Berg, Sam Hale, Jr., Li Wu\"\n").cast,
        ["Ann Berg", "Sam Hale, Jr.", "Li Wu"]
    );
}

#[test]
fn a_score_is_no_age_rating() {
    let rating = |value: &str, answers: &str| {
        read(&format!("Title,Rating\nTin Sky,{value}\n"), answers)
            .0
            .remove(0)
            .map(|film| film.rating)
            .map_err(|why| why.code)
    };
    for score in ["6.8", "8/10", "85%", "73"] {
        assert_eq!(rating(score, ""), Ok(None), "{score}");
    }
    for age in ["PG-13", "12", "6", "0"] {
        assert_eq!(rating(age, ""), Ok(Some(age.into())));
    }
    assert_eq!(rating("7", ""), Err("open-question"));
    assert_eq!(rating("7", "rating-column:age"), Ok(Some("7".into())));
    assert_eq!(rating("7", "rating-column:score"), Ok(None));
    assert_eq!(first("Title,Rating,Certificate\nTin Sky,6.8,15\n").rating.as_deref(), Some("15"));
}

#[test]
fn local_columns_become_the_facts_of_their_countries() {
    let film = first("Titel;FSK;BBFC;Verleihtitel;Mindestalter\nTin Sky;ab 12;15;Blechhimmel;14\n");
    let expected = serde_json::json!([
        {"country": "DE", "age_rating": {"label": "FSK 12", "min_age": 12, "accompanied_from": 6}},
        {"country": "GB", "age_rating": {"label": "15", "min_age": 15}},
        {"country": "AT", "title": "Blechhimmel", "age_rating": {"label": "14+", "min_age": 14}},
    ]);
    assert_eq!(serde_json::json!(film.details.localized), expected);
}

fn films(file: &str) -> Vec<Facts> {
    read(file, "").0.into_iter().map(Result::unwrap).collect()
}

#[test]
fn a_year_leaves_the_title_unless_it_tells_films_apart() {
    let key = |file: &str| {
        let film = first(file);
        format!("{} {}", film.title, film.release_date.map_or("-".into(), |date| date.to_string()))
    };
    assert_eq!(key(include_str!("samples/films-year-in-title.csv")), "The Glass Orchard 1998-01-01");
    for (row, expected) in [
        ("Tin Sky [1998],", "Tin Sky 1998-01-01"),
        ("Tin Sky (1998),1998", "Tin Sky 1998-01-01"),
        ("\"Sky, The (1998)\",12th June 1998", "The Sky 1998-06-12"),
        ("Tin Sky (1998),1998-06-12", "Tin Sky (1998) 1998-06-12"),
        ("Tin Sky (1998),2026", "Tin Sky (1998) 2026-01-01"),
        ("Tin Sky (2099),", "Tin Sky (2099) -"),
        ("Tin Sky 1998,", "Tin Sky 1998 -"),
        ("(1998),", "(1998) -"),
    ] {
        assert_eq!(key(&format!("title,released\n{row}\n")), expected);
    }
}

#[test]
fn a_verdict_is_no_age_rating() {
    let ratings: Vec<_> =
        films(include_str!("samples/films-cert-is-no-age.csv")).into_iter().map(|film| film.rating).collect();
    assert_eq!(ratings, [None, None]);
    let rating = |value: &str, answers: &str| {
        let film = read(&format!("title,cert\nTin Sky,{value}\n"), answers).0.remove(0);
        film.map(|film| film.rating).map_err(|why| why.code)
    };
    for verdict in ["Fresh", "very good", "4 stars", "***", "besonders wertvoll", "TRUE"] {
        assert_eq!(rating(verdict, ""), Ok(None), "{verdict}");
    }
    for age in ["U", "TV-MA", "Not Rated", "Tous publics", "ab 12 Jahren", "Btl", "o. A.", "전체관람가"]
    {
        assert_eq!(rating(age, ""), Ok(Some(age.into())));
    }
    assert_eq!(rating("Platinum", ""), Err("open-question"));
    assert_eq!(rating("Platinum", "rating-column:score"), Ok(None));
    assert_eq!(rating("Sallittu", "rating-column:age"), Ok(Some("Sallittu".into())));
}

#[test]
fn a_footnote_is_no_film() {
    let (rows, _) = read(include_str!("samples/films-footnote.csv"), "");
    assert_eq!(rows.into_iter().flatten().map(|film| film.title).collect::<Vec<_>>(), ["Amber Gate"]);
}

#[test]
fn unknown_values_are_left_out() {
    let day = Some(jiff::civil::date(2027, 3, 5));
    let seen = films(include_str!("samples/films-unknown-values.csv"));
    let seen: Vec<_> = seen.iter().map(|film| (film.release_date, film.runtime_min)).collect();
    assert_eq!(seen, [(None, Some(101)), (day, None), (None, Some(95)), (day, None)]);
    for vague in ["2027-03", "03/2027", "Q3 2027", "Herbst 2027", "late March 2027"] {
        let row = one(&format!("Unknown,{vague},,,,,,,,"));
        assert_eq!((row.facts.unwrap().release_date, row.warnings.len()), (None, 1), "{vague}");
    }
}

#[test]
fn a_file_that_was_saved_again_with_another_delimiter_is_restored() {
    let sample = include_str!("samples/films-saved-again-with-semicolons.csv");
    for file in [
        sample,
        &sample.replace(';', ""),
        &sample.replace(";\n", ";;\r\n"),
        "title,genre;\nQuiet Mill,Drama;\n\"Salt, Smoke and Rain\",Comedy;\n",
        "title;genre,\nQuiet Mill;Drama,\nSalt, Smoke and Rain;Comedy\n",
    ] {
        let seen: Vec<_> = films(file).into_iter().map(|film| [film.title, film.genre.unwrap()]).collect();
        assert_eq!(seen, [["Quiet Mill", "Drama"], ["Salt, Smoke and Rain", "Comedy"]], "{file}");
    }
}
