//! The demo's companies, cinemas and halls.

use common::CompanyId;
use jiff::tz::TimeZone;
use serde_json::{Value, json};

use super::{data, id_of, items};
use crate::api::{Api, encode};

/// A cinema of the data file that exists on the platform.
pub struct Venue {
    pub id: String,
    pub zone: TimeZone,
    /// Derived from the name, not from an id, so that every run plans the same shows.
    pub seed: usize,
    /// In the order of the data file.
    pub halls: Vec<Hall>,
}

pub struct Hall {
    pub id: String,
    /// The names of the seats for general use, row by row from the screen.
    pub rows: Vec<Vec<String>>,
    pub free_seating: bool,
}

/// Names the platform's first company, creates the others, and gives each a shop. Returns their ids.
pub async fn create_companies(api: &Api, companies: &[data::Company]) -> anyhow::Result<Vec<String>> {
    let mut ids = Vec::new();
    for company in companies {
        let body = json!({"name": company.name});
        let id = id_of(&if ids.is_empty() {
            api.patch(&format!("/v1/companies/{}", CompanyId::FIRST), &body).await?
        } else {
            api.post("/v1/companies", &body).await?
        })?;
        api.put(&format!("/v1/companies/{id}/shop"), &company.shop()).await?;
        ids.push(id);
    }
    Ok(ids)
}

/// Finds or creates a cinema, its price card and its halls. A new cinema whose company is not among `companies` belongs to
/// the platform's first one.
pub async fn ensure(api: &Api, cinema: &data::Cinema, companies: &[String]) -> anyhow::Result<Venue> {
    let known = api.list(&format!("/v1/cinemas?q={}", encode(&cinema.name))).await?;
    let id = match known.iter().find(|known| known["name"] == cinema.name.as_str()) {
        Some(known) => id_of(known)?,
        None => {
            let mut body = cinema.body();
            if let Some(company) = companies.get(cinema.company) {
                body["company_id"] = json!(company);
            }
            id_of(&api.post("/v1/cinemas", &body).await?)?
        }
    };
    let path = format!("/v1/cinemas/{id}");
    if api.get(&format!("{path}/price-card")).await?["version"] == 0 {
        api.put(&format!("{path}/price-card"), &cinema.price_card()).await?;
    }
    let (details, mut halls) = (api.get(&path).await?, Vec::new());
    for hall in &cinema.halls {
        let found = match items(&details["halls"]).find(|found| found["name"] == hall.name.as_str()) {
            Some(found) => api.get(&format!("/v1/halls/{}", id_of(found)?)).await?,
            None => api.post(&format!("{path}/halls"), &hall.body()).await?,
        };
        let rows = items(&found["rows"]).map(general_seats).collect();
        halls.push(Hall { id: id_of(&found)?, rows, free_seating: found["free_seating"] == true });
    }
    let (zone, seed) = (TimeZone::get(&cinema.time_zone)?, cinema.name.bytes().map(usize::from).sum());
    Ok(Venue { id, zone, seed, halls })
}

/// Lets the cinema send a distributor its return every Monday.
pub async fn schedule_return(api: &Api, venue: &Venue) -> anyhow::Result<()> {
    let body =
        json!({"distributor": "Warner Bros.", "recipients": ["returns@marquee.example"], "weekdays": [1]});
    api.post(&format!("/v1/cinemas/{}/return-schedules", venue.id), &body).await?;
    Ok(())
}

fn general_seats(row: &Value) -> Vec<String> {
    items(&row["seats"])
        .filter(|seat| seat["type"] != "accessible" && seat["type"] != "companion")
        .filter_map(|seat| seat["seat"].as_str().map(str::to_owned))
        .collect()
}
