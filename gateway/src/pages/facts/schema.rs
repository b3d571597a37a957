//! schema.org data, with absolute URLs and the properties that search engines ask for.

use serde_json::{Value, json};

use super::Site;
use super::model::{Cinema, Film, Show};

fn term(name: &str) -> String {
    format!("https://schema.org/{name}")
}

/// The data of a page, without the properties that are unknown.
pub fn document(mut thing: Value) -> Value {
    fn prune(value: &mut Value) {
        if let Value::Object(members) = value {
            members.retain(|_, member| !member.is_null() && *member != json!([]));
            members.values_mut().for_each(prune);
        }
    }
    prune(&mut thing);
    thing["@context"] = "https://schema.org".into();
    thing
}

fn organization(site: &Site) -> Option<Value> {
    let name = site.brand?.name.as_ref()?;
    Some(json!({"@type": "Organization", "name": name, "url": site.url("/"), "logo": site.logo()}))
}

pub fn web_site(site: &Site) -> Value {
    json!({"@type": "WebSite", "name": site.name(), "url": site.url("/"), "publisher": organization(site)})
}

pub fn movie(film: &Film, site: &Site) -> Value {
    let person = |name: &String| json!({"@type": "Person", "name": name});
    json!({
        "@type": "Movie",
        "name": film.title,
        "url": site.url(&film.path()),
        "image": site.image(Some(film)),
        "datePublished": film.release_date,
        "duration": film.runtime_min.map(|minutes| format!("PT{minutes}M")),
        "contentRating": film.rating,
        "genre": film.genre,
        "director": film.director.as_ref().map(person),
        "actor": Vec::from_iter(film.cast.iter().map(person)),
        "description": film.synopsis,
    })
}

pub fn theater(cinema: &Cinema, site: &Site) -> Value {
    let postal = &cinema.postal_address;
    json!({
        "@type": "MovieTheater",
        "name": cinema.name,
        "url": site.url(&cinema.path()),
        "image": site.image(None),
        "address": {
            "@type": "PostalAddress",
            "streetAddress": postal["street"].as_str().unwrap_or(&cinema.address),
            "postalCode": postal["postal_code"],
            "addressLocality": postal["city"],
            "addressRegion": postal["state"],
            "addressCountry": cinema.country,
        },
        "geo": {"@type": "GeoCoordinates", "latitude": cinema.latitude, "longitude": cinema.longitude},
    })
}

pub fn screening(show: &Show, cinema: &Cinema, film: Option<&Film>, description: &str, site: &Site) -> Value {
    let previous_start = show.original_starts_at.filter(|_| !show.is_canceled());
    let status = match previous_start {
        Some(_) => "EventRescheduled",
        None if show.is_canceled() => "EventCancelled",
        None => "EventScheduled",
    };
    let (image, film_url) = (site.image(film), film.map_or_else(|| show.film_path(), Film::path));
    json!({
        "@type": "ScreeningEvent",
        "name": show.title,
        "description": description,
        "url": site.url(&show.path()),
        "image": image,
        "startDate": show.starts_at_local,
        "endDate": show.ends_at,
        "previousStartDate": previous_start,
        "eventStatus": term(status),
        "eventAttendanceMode": term("OfflineEventAttendanceMode"),
        "inLanguage": show.audio_language,
        "subtitleLanguage": show.subtitle_language,
        "videoFormat": show.format.as_deref().map(str::to_uppercase),
        "location": theater(cinema, site),
        "organizer": organization(site),
        "workPresented": {"@type": "Movie", "name": show.title, "url": site.url(&film_url), "image": image},
        "offers": offer(show, site),
    })
}

/// `None` once nothing is sold online any more. Before the sale it states no availability, only `validFrom`.
fn offer(show: &Show, site: &Site) -> Option<Value> {
    let (lowest, highest) = show.price_range()?;
    let end = show.online_sale_ends_at()?;
    if show.is_canceled() || site.now >= end {
        return None;
    }
    let is_open = show.on_sale_at.is_none_or(|at| at <= site.now);
    Some(json!({
        "@type": "AggregateOffer",
        "url": site.url(&show.path()),
        "price": lowest.decimal(),
        "lowPrice": lowest.decimal(),
        "highPrice": highest.decimal(),
        "priceCurrency": lowest.currency,
        "validFrom": show.on_sale_at.or_else(|| show.created_at().map(|at| at.min(site.now))),
        "validThrough": end,
        "availability": is_open.then(|| term(if show.availability.free == 0 { "SoldOut" } else { "InStock" })),
    }))
}
