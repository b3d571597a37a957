//! The cinemas, halls and films of the demo data, from `data/cinemas.json` and `data/movies.csv`.

use std::collections::BTreeMap;

use common::RegionName;
use serde::Deserialize;
use serde_json::{Value, json};

use super::plan::ADVERTISING_MIN;

const CINEMAS: &str = include_str!("../../data/cinemas.json");
/// 3,201 real films, some with missing or malformed values, as in any real data.
pub const MOVIES_CSV: &str = include_str!("../../data/movies.csv");

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Demo {
    /// The films that are shown.
    pub films: Vec<Film>,
    /// The first is the one that every platform has.
    pub companies: Vec<Company>,
    pub cinemas: Vec<Cinema>,
}

/// What the list of films does not say about a film.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Film {
    pub title: String,
    pub imdb: String,
    /// The age rating in Germany.
    pub fsk: u8,
    pub title_de: Option<String>,
    pub title_fr: Option<String>,
    /// Those of its shows in a cinema's first hall.
    #[serde(default)]
    pub attributes: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Company {
    pub name: String,
    pub colour: String,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cinema {
    /// Preferred region; used if the platform has a region with this name.
    pub region: String,
    pub name: String,
    /// The position in [`Demo::companies`].
    #[serde(default)]
    pub company: usize,
    pub postal_address: Value,
    pub country: String,
    pub week_starts_on: u8,
    /// The language of the subtitles; all films are in English.
    pub subtitles: Option<String>,
    pub latitude: f64,
    pub longitude: f64,
    pub time_zone: String,
    pub currency: String,
    pub prices: Prices,
    pub terms: Terms,
    pub halls: Vec<Hall>,
}

/// Tax rates in parts per million, and the prices of food in minor units. The rates are examples.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Terms {
    #[serde(default)]
    pub prices_exclude_tax: bool,
    pub ticket_tax_ppm: u32,
    pub food_tax_ppm: u32,
    pub popcorn: i64,
    pub drink: i64,
}

/// Prices in minor units of the cinema's currency.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Prices {
    pub adult: i64,
    pub child: i64,
    pub senior: i64,
    pub premium_extra: i64,
    pub vip_extra: i64,
    /// Surcharge for shows that start at 17:00 or later.
    pub evening_extra: i64,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hall {
    pub name: String,
    /// A regular hall, as the API's `grid`. Each hall has either `grid` or `rows`.
    #[serde(default)]
    pub grid: Option<Value>,
    #[serde(default)]
    pub rows: Vec<Row>,
    #[serde(default)]
    pub free_seating: bool,
}

/// One row of an irregular hall.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Row {
    pub row: String,
    /// Position of the first seat.
    pub x: f64,
    pub y: f64,
    /// One letter for each place: s(tandard), p(remium), v(ip), a(ccessible), c(ompanion), or `_` for an aisle.
    pub seats: String,
}

pub fn demo() -> Demo {
    serde_json::from_str(CINEMAS).expect("a test parses the same constant")
}

/// A CSV file with the header and the rows of these films only.
pub fn films_csv(films: &[Film]) -> anyhow::Result<Vec<u8>> {
    let mut reader = csv::Reader::from_reader(MOVIES_CSV.as_bytes());
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(reader.headers()?)?;
    for record in reader.records() {
        let record = record?;
        if films.iter().any(|film| record.get(0) == Some(film.title.as_str())) {
            writer.write_record(&record)?;
        }
    }
    writer.into_inner().map_err(|e| anyhow::anyhow!("{}", e.error()))
}

impl Film {
    /// As a patch of the API's film.
    pub fn facts(&self) -> Value {
        // Children from six may see a film that is rated 12 with a parent.
        let accompanied_from = (self.fsk == 12).then_some(6);
        let label = format!("FSK {}", self.fsk);
        let age_rating = json!({"label": label, "min_age": self.fsk, "accompanied_from": accompanied_from});
        let mut localized = vec![json!({"country": "DE", "title": self.title_de, "age_rating": age_rating})];
        localized.extend(self.title_fr.iter().map(|title| json!({"country": "FR", "title": title})));
        json!({"external_ids": {"imdb": self.imdb}, "localized": localized})
    }
}

impl Company {
    pub fn shop(&self) -> Value {
        let text = |subject: &str| {
            format!(
                "{} exists only in the demo of Marquee.\n\nA real cinema states {subject} here.",
                self.name
            )
        };
        json!({
            "name": self.name,
            "colour": self.colour,
            "terms": text("its terms of sale"),
            "privacy": text("how it treats personal data"),
            "imprint": text("who is responsible for its shop"),
        })
    }
}

impl Cinema {
    pub fn price_card(&self) -> Value {
        let Terms { prices_exclude_tax, ticket_tax_ppm, food_tax_ppm, popcorn, drink } = self.terms;
        let item = |code: &str, label: &str, amount: i64| {
            let price = json!({"amount": amount, "currency": self.currency});
            json!({"code": code, "label": label, "price": price, "tax_ppm": food_tax_ppm})
        };
        json!({
            "currency": self.currency,
            "rules": [
                {"name": "3D", "attributes": ["3d"], "prices": self.prices.table(true)},
                {"name": "Evening", "times": {"from": "17:00", "until": "06:00"}, "prices": self.prices.table(true)},
                {"name": "Daytime", "prices": self.prices.table(false)},
            ],
            "terms": {
                "prices_exclude_tax": prices_exclude_tax,
                "ticket_tax_ppm": ticket_tax_ppm,
                "categories": [{"code": "senior", "label": "Senior", "proof": "Proof of age (65 or older)"}],
                "items": [item("popcorn", "Popcorn", popcorn), item("cola", "Cola", drink)],
            },
        })
    }

    pub fn body(&self) -> Value {
        json!({
            "name": self.name, "postal_address": self.postal_address, "country": self.country,
            "latitude": self.latitude, "longitude": self.longitude, "time_zone": self.time_zone,
            "currency": self.currency, "week_starts_on": self.week_starts_on,
            "show_defaults": {
                "advertising_min": ADVERTISING_MIN, "audio_language": "en", "subtitle_language": self.subtitles,
                "max_seats_per_customer": 10, "re_entry": true,
            },
        })
    }
}

impl Prices {
    /// A price for every seat type and category, as the API's `prices`.
    pub fn table(&self, evening: bool) -> Vec<Value> {
        let types = [
            ("standard", 0),
            ("premium", self.premium_extra),
            ("vip", self.vip_extra),
            ("accessible", 0),
            ("companion", 0),
        ];
        let categories = [("adult", self.adult), ("child", self.child), ("senior", self.senior)];
        let extra = if evening { self.evening_extra } else { 0 };
        types
            .iter()
            .flat_map(|(seat_type, more)| {
                categories.iter().map(move |(category, base)| {
                    json!({"seat_type": seat_type, "category": category, "amount": base + more + extra})
                })
            })
            .collect()
    }
}

impl Hall {
    pub fn body(&self) -> Value {
        let attributes = ["step_free", "hearing_loop"];
        let mut body =
            json!({"name": self.name, "free_seating": self.free_seating, "attributes": attributes});
        match &self.grid {
            Some(grid) => body["grid"] = grid.clone(),
            None => body["rows"] = self.rows.iter().map(Row::body).collect(),
        }
        body
    }
}

impl Row {
    fn body(&self) -> Value {
        let mut seats = Vec::new();
        let mut x = self.x;
        for place in self.seats.chars() {
            let kind = match place {
                's' => Some("standard"),
                'p' => Some("premium"),
                'v' => Some("vip"),
                'a' => Some("accessible"),
                'c' => Some("companion"),
                _ => None,
            };
            if let Some(kind) = kind {
                seats.push(json!({"number": seats.len() + 1, "type": kind, "x": x, "y": self.y}));
            }
            x += 1.0;
        }
        json!({"row": self.row, "seats": seats})
    }
}

/// Assigns the cinemas to regions. A cinema goes to a region with the name of its preferred one (`eu` matches `eu` and
/// `eu-west`). The others go to the region with the fewest cinemas. A region without any gets one from the region that
/// has the most.
pub fn distribute(cinemas: &[Cinema], regions: &[RegionName]) -> BTreeMap<RegionName, Vec<Cinema>> {
    let mut assigned: BTreeMap<RegionName, Vec<Cinema>> =
        regions.iter().map(|r| (r.clone(), Vec::new())).collect();
    let prefers = |cinema: &Cinema, region: &RegionName| {
        region.as_str().split('-').next() == Some(cinema.region.as_str())
    };
    for cinema in cinemas {
        let preferred: Vec<&RegionName> = regions.iter().filter(|r| prefers(cinema, r)).collect();
        let candidates = if preferred.is_empty() {
            // Prefer regions that are no cinema's preferred region.
            let not_preferred: Vec<&RegionName> =
                regions.iter().filter(|r| !cinemas.iter().any(|c| prefers(c, r))).collect();
            if not_preferred.is_empty() { regions.iter().collect() } else { not_preferred }
        } else {
            preferred
        };
        if let Some(region) = candidates.into_iter().min_by_key(|r| assigned.get(*r).map_or(0, Vec::len)) {
            assigned.entry(region.clone()).or_default().push(cinema.clone());
        }
    }
    while let Some(empty) = regions.iter().find(|r| assigned.get(*r).is_none_or(Vec::is_empty)) {
        let largest = regions.iter().max_by_key(|r| assigned.get(*r).map_or(0, Vec::len));
        let Some(spare) = largest.and_then(|r| assigned.get_mut(r).filter(|c| c.len() > 1)?.pop()) else {
            break;
        };
        assigned.entry(empty.clone()).or_default().push(spare);
    }
    assigned
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts(regions: &[&str]) -> Vec<usize> {
        let regions: Vec<RegionName> = regions.iter().map(|r| r.parse().unwrap()).collect();
        let assigned = distribute(&demo().cinemas, &regions);
        regions.iter().map(|r| assigned[r].len()).collect()
    }

    #[test]
    fn every_region_gets_cinemas_and_every_cinema_is_assigned() {
        assert_eq!(counts(&["eu", "us", "ap"]), [3, 3, 3]);
        assert_eq!(counts(&["solo"]), [9]);
        assert_eq!(counts(&["north", "south"]), [5, 4]);
        assert_eq!(counts(&["eu", "us"]).iter().sum::<usize>(), 9);
        for regions in [&["eu-west", "eu-north", "us", "ap"][..], &["eu", "us", "ap", "sa", "af"]] {
            let counts = counts(regions);
            assert_eq!(counts.iter().sum::<usize>(), 9, "{counts:?}");
            assert!(counts.iter().all(|n| *n > 0), "{counts:?}");
        }
        let regions = ["eu", "us", "ap"].map(|r| r.parse::<RegionName>().unwrap());
        for (region, cinemas) in distribute(&demo().cinemas, &regions) {
            assert!(cinemas.iter().all(|c| c.region == region.as_str()));
        }
    }

    #[test]
    fn the_data_file_is_valid() {
        let demo = demo();
        assert_eq!(demo.cinemas.len(), 9);
        for cinema in &demo.cinemas {
            assert!((2..=4).contains(&cinema.halls.len()), "{}", cinema.name);
            assert!(cinema.company < demo.companies.len(), "{}", cinema.name);
            assert!(jiff::tz::TimeZone::get(&cinema.time_zone).is_ok(), "{}", cinema.time_zone);
            assert!(cinema.currency.parse::<common::Currency>().is_ok(), "{}", cinema.currency);
            assert_eq!(cinema.prices.table(true).len(), 15);
            for hall in &cinema.halls {
                assert_ne!(hall.grid.is_some(), !hall.rows.is_empty(), "{}: one of grid and rows", hall.name);
                for row in &hall.rows {
                    assert!(row.seats.chars().all(|c| "spvac_".contains(c)), "{}", row.seats);
                }
            }
        }
        let rows = String::from_utf8(films_csv(&demo.films).unwrap()).unwrap();
        for Film { title: film, .. } in &demo.films {
            assert!(
                rows.lines().any(|row| row.starts_with(&format!("{film},"))),
                "{film} is not in movies.csv"
            );
        }
        assert!((23..40).contains(&rows.lines().count()), "{rows}");
    }

    #[test]
    fn seat_numbers_continue_after_an_aisle() {
        let row = Row { row: "A".into(), x: 2.0, y: 1.5, seats: "ac_s".into() };
        let body = row.body();
        assert_eq!(body["seats"].as_array().unwrap().len(), 3);
        assert_eq!(body["seats"][2], json!({"number": 3, "type": "standard", "x": 5.0, "y": 1.5}));
    }
}
