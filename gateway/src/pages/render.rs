//! Puts a page together: the answers of the API, the brand and the facts.

use std::time::Duration;

use common::{CinemaId, JournalId, JournalKind, RegionName};
use http::{HeaderValue, StatusCode, Uri};
use serde::Deserialize;

use super::addresses::{self, Address};
use super::content::Content;
use super::facts::{self, Site};
use super::look::Look;
use super::preload::{Answers, Api};
use super::template::{Insertions, Template};
use super::visit::Visit;
use super::{Page, links, policy};

/// A customer waits no longer for what only search engines and link previews read.
const DETAILS_TIMEOUT: Duration = Duration::from_millis(500);
/// No id is longer.
const MAX_ID_BYTES: usize = 64;

#[derive(Deserialize)]
struct ShowPlace {
    cinema_id: CinemaId,
    movie_id: String,
    region: RegionName,
}

/// The id on which the page's HTML depends; empty if there is none. All reservations of a show have the same HTML.
pub fn subject(pattern: &str, address: &Address, uri: &Uri) -> String {
    let path = if pattern.ends_with(addresses::ID) {
        uri.path().to_owned()
    } else if address.calls_api() {
        return String::new();
    } else {
        links::parameter(uri, &["reservation", "cinema", "next"]).unwrap_or_default()
    };
    let id = links::id_in(path.split('?').next().unwrap_or_default());
    match common::journal_in(id) {
        Some(journal) if !address.calls_api() => journal.to_string(),
        _ if id.is_empty() || id.len() > MAX_ID_BYTES => "none".to_owned(),
        _ => id.to_owned(),
    }
}

/// The cinema whose look a film's page keeps on a shared host.
pub fn came_from(visit: &Visit, pattern: &str, uri: &Uri) -> Option<CinemaId> {
    let cinema = links::parameter(uri, &["cinema"])?.parse().ok()?;
    (pattern == "/films/{id}" && visit.host().is_none() && visit.brands.of_cinema(cinema).is_some())
        .then_some(cinema)
}

/// `not_found` takes the place of a page about another company than the host's.
pub async fn page(
    visit: &Visit,
    (pattern, address): (&str, &Address),
    (id, came_from): (&str, Option<CinemaId>),
    (template, not_found): (&Template, &Template),
) -> Page {
    let (brands, host) = (&visit.brands, visit.host().map(|listed| &listed.brand));
    let mut answers = visit.api.answers(address, id, host.map(|brand| brand.company_id)).await;
    let general = host.or_else(|| brands.single());
    let needs_owner = general.is_none() && !brands.all.is_empty();
    let cinema = match common::journal_in(id).map(JournalId::kind) {
        _ if pattern == "/shows/{id}" => add_details(&visit.api, &mut answers).await,
        Some(JournalKind::Show(_)) if needs_owner && id.starts_with(JournalId::PREFIX) => {
            visit.api.get::<ShowPlace>(&format!("/v1/shows/{id}")).await.map(|show| show.cinema_id)
        }
        Some(JournalKind::Day(day)) => came_from.or_else(|| brands.cinema_of(day)),
        Some(JournalKind::Show(_) | JournalKind::Book(_) | JournalKind::Records(_)) | None => {
            came_from.or_else(|| id.parse().ok())
        }
    };
    let owner =
        cinema.and_then(|cinema| brands.of_cinema(cinema)).or_else(|| brands.of_company(id.parse().ok()?));
    let brand = host.or(owner).or(general);
    // The home page of a shared host belongs to no company.
    let home = cinema.filter(|_| general.is_none()).map_or_else(|| "/".into(), |id| format!("/cinemas/{id}"));
    let look = Look::of(brand, host.is_some(), &home);
    let policy = policy::for_page(address, &visit.api.app);
    if address.calls_api() && owner.is_some() && owner != brand {
        return filled(not_found, StatusCode::NOT_FOUND, policy, &Insertions::hidden_from_search(), &look);
    }
    let site = Site { brand, origin: visit.origin(brand), now: common::clock::now() };
    let status = if answers.is_missing_resource() { StatusCode::NOT_FOUND } else { StatusCode::OK };
    filled(template, status, policy, &facts::insertions(pattern, &answers, &site), &look)
}

/// Adds the cinema and the film to the answer with a show, and returns the cinema.
async fn add_details(api: &Api, answers: &mut Answers) -> Option<CinemaId> {
    let ShowPlace { cinema_id, movie_id, region } = answers.get(0)?;
    let paths = vec![format!("/v1/cinemas/{cinema_id}"), format!("/v1/movies/{movie_id}")];
    Api { region, timeout: DETAILS_TIMEOUT, ..api.clone() }.add(answers, paths).await;
    Some(cinema_id)
}

pub fn filled(
    template: &Template,
    status: StatusCode,
    policy: HeaderValue,
    insertions: &Insertions,
    look: &Look,
) -> Page {
    let policy = policy::with_style(policy, look.style.as_deref());
    Page { status, policy, content: Content::html(template.render(insertions, look)) }
}
