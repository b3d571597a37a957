//! Journals of records: the tables hold the latest record of each key (S6), and a closed shift stays as it is. The rows are
//! turned back into records here, without the code that wrote them.

use std::collections::BTreeMap;

use common::{CinemaId, CompanyId, HallId, MovieId, RecordsId, RegionName, ShiftId, UserId};
use data_encoding::{BASE64, HEXLOWER};
use domain::records::Record;
use domain::{CommandRecord, Event};
use jiff::Timestamp;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tokio_postgres::{Row, Transaction};

use super::breach::{BreachCollector, Rule};
use super::drawers;

/// By kind and key.
type Values = BTreeMap<(String, String), Value>;

/// The latest records up to some entry. A poster has its digest in place of its image.
#[derive(Default)]
pub(super) struct Latest {
    revision: i64,
    values: Values,
}

impl Latest {
    pub fn add(&mut self, seq: i64, groups: &[CommandRecord], findings: &mut BreachCollector) {
        for event in groups.iter().flat_map(|group| &group.events) {
            let Event::Stored(store) = event else { continue };
            self.revision += 1;
            for record in &store.records {
                let (key, value) = ((record.kind.clone(), record.key.clone()), comparable(record));
                let is_closed = |before: &&Value| record.kind == "shift" && !before["closing"].is_null();
                if self.values.get(&key).filter(is_closed).is_some_and(|before| *before != value) {
                    findings.add(seq, Rule::Fold, format!("the closed shift {} is changed", record.key));
                }
                if record.kind == "drawer" && !drawers::may_follow(self.value("drawer", &record.key), &value)
                {
                    findings.add(seq, Rule::Fold, format!("the drawer of {} is rewritten", record.key));
                }
                if value.is_null() {
                    self.values.remove(&key);
                } else {
                    self.values.insert(key, value);
                }
            }
            for Record { key, .. } in
                store.records.iter().filter(|one| ["shift", "drawer"].contains(&&*one.kind))
            {
                let drawer = self.value("drawer", key);
                if !drawer.is_null() && !drawers::agrees_with(drawer, self.value("shift", key)) {
                    findings.add(seq, Rule::Fold, format!("the shift {key} does not agree with its drawer"));
                }
            }
        }
    }

    fn value(&self, kind: &str, key: &str) -> &Value {
        self.values.get(&(kind.into(), key.into())).unwrap_or(&Value::Null)
    }

    /// Compares the tables of `region`, which stand at entry `seq`, with these records.
    pub async fn compare(
        mut self,
        snapshot: &Transaction<'_>,
        (region, journal): (&str, RecordsId),
        seq: i64,
        findings: &mut BreachCollector,
    ) -> Result<(), tokio_postgres::Error> {
        let mut wrong = |detail: String| findings.add(seq, Rule::ReadModel, detail);
        let row =
            snapshot.query_opt("SELECT revision FROM record_journals WHERE id = $1", &[&journal.0]).await?;
        let revision = row.map_or(0, |row| row.get::<_, i64>(0));
        if revision != self.revision {
            wrong(format!("the tables are at revision {revision}, the journal at {}", self.revision));
        }
        let mut rows = match journal.cinema() {
            Some(cinema) => of_cinema(snapshot, cinema).await?,
            None => posters(snapshot, region, journal).await?,
        };
        // Before this record, the home region has rows that are yet to be adopted.
        let is_complete = self.values.remove(&("complete".into(), "journal".into())).is_some();
        for (id, value) in self.values {
            match rows.remove(&id) {
                Some(row) if is_same(&row, &value) => {}
                Some(_) => wrong(format!("the {} {} differs from its latest record", id.0, id.1)),
                None => wrong(format!("the {} {} has no row", id.0, id.1)),
            }
        }
        for (kind, key) in rows.into_keys().filter(|_| is_complete) {
            wrong(format!("the {kind} {key} has no record"));
        }
        Ok(())
    }
}

fn comparable(record: &Record) -> Value {
    let mut value = record.value.clone();
    if let Some(image) = value.get_mut("image").filter(|_| record.kind == "poster") {
        let bytes = BASE64.decode(image.as_str().unwrap_or_default().as_bytes()).unwrap_or_default();
        *image = HEXLOWER.encode(&Sha256::digest(bytes)).into();
    }
    value
}

/// An absent field equals `null`. Fractions are single-precision numbers, which have several spellings.
fn is_same(row: &Value, record: &Value) -> bool {
    match (row, record) {
        (Value::Object(a), Value::Object(b)) => {
            a.keys().chain(b.keys()).all(|key| is_same(&row[key], &record[key]))
        }
        (Value::Array(a), Value::Array(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_same(a, b))
        }
        (Value::Number(a), Value::Number(b)) if a.is_f64() || b.is_f64() => {
            let bits =
                |number: &serde_json::Number| number.as_f64().map(|number| (number as f32 + 0.0).to_bits());
            bits(a) == bits(b)
        }
        _ => row == record,
    }
}

/// A kind of record, the query for a cinema's rows, and the key and the value of a row.
type Kind = (&'static str, &'static str, fn(CinemaId, &Row) -> (String, Value));

const OF_CINEMAS: &[Kind] = &[
    (
        "cinema",
        "SELECT * FROM cinemas LEFT JOIN cinema_companies c ON c.cinema_id = id
                              LEFT JOIN cinema_profiles p ON p.cinema_id = id WHERE id = $1",
        cinema,
    ),
    ("hall", "SELECT * FROM halls LEFT JOIN hall_settings ON hall_id = id WHERE cinema_id = $1", |_, row| {
        let id = HallId(row.get("id"));
        (
            id.to_string(),
            json!({"id": id, "name": text(row, "name"), "version": row.get::<_, i32>("version"),
                   "settings": row.get::<_, Option<Value>>("settings")}),
        )
    }),
    (
        "layout",
        "SELECT l.* FROM hall_layouts l JOIN halls h ON h.id = l.hall_id WHERE h.cinema_id = $1",
        |_, row| {
            let (hall, version) = (HallId(row.get("hall_id")), row.get::<_, i32>("version"));
            let layout: Value = row.get("layout");
            (format!("{hall}/{version}"), json!({"hall_id": hall, "version": version, "layout": layout}))
        },
    ),
    ("price_card", "SELECT card FROM price_cards WHERE cinema_id = $1", |id, row| {
        (id.to_string(), row.get("card"))
    }),
    ("till", "SELECT cash FROM tills WHERE cinema_id = $1", |id, row| {
        (id.to_string(), json!({"cash": text(row, "cash")}))
    }),
    ("till_limits", "SELECT limits FROM till_limits WHERE cinema_id = $1", |id, row| {
        (id.to_string(), row.get("limits"))
    }),
    (
        "film_copies",
        "SELECT array_agg(movie_id), array_agg(copy_id) FROM film_copies WHERE cinema_id = $1 GROUP BY cinema_id",
        film_copies,
    ),
    ("return_schedule", "SELECT id, schedule FROM return_schedules WHERE cinema_id = $1", |_, row| {
        (common::ReturnScheduleId(row.get("id")).to_string(), row.get("schedule"))
    }),
    ("restore", "SELECT restored_at FROM cinema_restores WHERE cinema_id = $1", |_, row| {
        let at: Timestamp = row.get("restored_at");
        (at.to_string(), json!({"at": at}))
    }),
    ("shift", "SELECT * FROM shifts WHERE cinema_id = $1", shift),
    ("drawer", "SELECT shift_id, drawer FROM drawers WHERE cinema_id = $1", |_, row| {
        (ShiftId(row.get("shift_id")).to_string(), row.get("drawer"))
    }),
    ("device", "SELECT id, device FROM devices WHERE cinema_id = $1", |_, row| {
        (common::DeviceId(row.get("id")).to_string(), row.get("device"))
    }),
    ("pin", "SELECT user_id, pin FROM pins WHERE cinema_id = $1", |_, row| {
        (UserId(row.get("user_id")).to_string(), row.get("pin"))
    }),
];

fn text<'a>(row: &'a Row, column: &str) -> &'a str {
    row.get(column)
}

fn cinema(id: CinemaId, row: &Row) -> (String, Value) {
    let degrees = |column: &str| row.get::<_, f64>(column).to_string();
    let value = json!({
        "name": text(row, "name"), "address": text(row, "address"), "latitude": degrees("latitude"),
        "longitude": degrees("longitude"), "time_zone": text(row, "time_zone"), "currency": text(row, "currency"),
        "company_id": row.get::<_, Option<uuid::Uuid>>("company_id").map(CompanyId),
        "version": row.get::<_, i64>("version"), "profile": row.get::<_, Option<Value>>("profile"),
    });
    (id.to_string(), value)
}

fn film_copies(id: CinemaId, row: &Row) -> (String, Value) {
    let ids =
        |column: usize| row.get::<_, Vec<uuid::Uuid>>(column).into_iter().map(|id| MovieId(id).to_string());
    (id.to_string(), ids(0).zip(ids(1)).collect())
}

fn shift(_: CinemaId, row: &Row) -> (String, Value) {
    let (id, amount) = (ShiftId(row.get("id")), |column: &str| row.get::<_, i64>(column));
    let closing = row.get::<_, Option<Timestamp>>("closed_at").map(|at| {
        json!({"at": at, "by": UserId(row.get("closed_by")), "expected": amount("expected"),
               "counted": amount("counted"), "rounding": amount("rounding")})
    });
    let value = json!({
        "id": id, "cashier": UserId(row.get("cashier")), "currency": text(row, "currency"),
        "opening_float": amount("opening_float"), "opened_at": row.get::<_, Timestamp>("opened_at"), "closing": closing,
    });
    (id.to_string(), value)
}

async fn of_cinema(snapshot: &Transaction<'_>, cinema: CinemaId) -> Result<Values, tokio_postgres::Error> {
    let mut values = Values::new();
    for (kind, select, record) in OF_CINEMAS {
        for row in snapshot.query(*select, &[&cinema.0]).await? {
            let (key, value) = record(cinema, &row);
            values.insert(((*kind).into(), key), value);
        }
    }
    Ok(values)
}

async fn posters(
    snapshot: &Transaction<'_>,
    region: &str,
    journal: RecordsId,
) -> Result<Values, tokio_postgres::Error> {
    let select = "SELECT movie_id, media_type, encode(sha256(image), 'hex') AS image
                    FROM (SELECT movie_id, media_type, image FROM posters WHERE $1
                          UNION ALL SELECT movie_id, media_type, image FROM poster_copies WHERE home = $2) p";
    let is_home = region.parse::<RegionName>().is_ok_and(|region| journal.is_home(&region));
    let rows = snapshot.query(select, &[&is_home, &journal.home_tag().as_slice()]).await?;
    let poster = |row: &Row| {
        let id = MovieId(row.get("movie_id"));
        let value =
            json!({"movie_id": id, "media_type": text(row, "media_type"), "image": text(row, "image")});
        (("poster".into(), id.to_string()), value)
    };
    Ok(rows.iter().map(poster).collect())
}
