//! Cinemas as the API represents them, and their validation.

use common::{CinemaId, CompanyId, Currency, FieldError, HallId, Problem, RegionName, text};
use jiff::tz::TimeZoneDatabase;
use serde::{Deserialize, Deserializer, Serialize};

use super::HallSettings;
use super::profile::{PostalAddress, Profile, ShowDefaults};

/// A cinema.
#[derive(Clone, Debug, PartialEq, Serialize, utoipa::ToSchema)]
pub struct Cinema {
    pub id: CinemaId,
    /// The home region. It never changes.
    pub region: RegionName,
    #[schema(example = "Lichtburg")]
    pub name: String,
    #[schema(example = "Unter den Linden 1, Berlin")]
    pub address: String,
    /// In degrees (WGS 84).
    #[schema(minimum = -90, maximum = 90, example = 52.517)]
    pub latitude: f64,
    #[schema(minimum = -180, maximum = 180, example = 13.389)]
    pub longitude: f64,
    /// IANA name, such as `Europe/Berlin`.
    #[schema(example = "Europe/Berlin")]
    pub time_zone: String,
    /// The currency of all prices.
    pub currency: Currency,
    /// The company that runs the cinema.
    pub company_id: CompanyId,
    /// Increases with every change. The `ETag` begins with it.
    pub version: i64,
    #[serde(flatten)]
    pub profile: Profile,
}

/// A cinema in a list.
#[derive(Clone, Debug, Serialize, utoipa::ToSchema)]
pub struct ListedCinema {
    #[serde(flatten)]
    pub cinema: Cinema,
    /// The distance from `near` in meters. Absent if the request has no `near`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(required = false, nullable = false, minimum = 0)]
    pub distance_m: Option<i64>,
}

/// A cinema with its halls.
#[derive(Clone, Debug, Serialize, utoipa::ToSchema)]
pub struct CinemaDetails {
    #[serde(flatten)]
    pub cinema: Cinema,
    pub halls: Vec<HallSummary>,
}

#[derive(Clone, Debug, Serialize, utoipa::ToSchema)]
pub struct HallSummary {
    pub id: HallId,
    pub name: String,
    /// The version of the present layout.
    pub version: i32,
    /// The number of seats.
    pub capacity: i32,
    #[serde(flatten)]
    pub settings: HallSettings,
}

/// The fields of a new cinema.
#[derive(Clone, Debug, PartialEq, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "name": "Lichtburg", "address": "Unter den Linden 1, Berlin", "latitude": 52.517, "longitude": 13.389,
    "time_zone": "Europe/Berlin", "currency": "EUR"
})))]
pub struct NewCinema {
    #[schema(min_length = 1, max_length = 200, example = "Lichtburg")]
    pub name: String,
    /// In one line. Without it, it is composed from `postal_address`.
    #[serde(default, deserialize_with = "present")]
    #[schema(nullable = false, min_length = 1, max_length = 500, example = "Unter den Linden 1, Berlin")]
    pub address: Option<String>,
    #[schema(minimum = -90, maximum = 90, example = 52.517)]
    pub latitude: f64,
    #[schema(minimum = -180, maximum = 180, example = 13.389)]
    pub longitude: f64,
    /// IANA name, such as `Europe/Berlin`.
    #[schema(example = "Europe/Berlin")]
    pub time_zone: String,
    pub currency: Currency,
    /// The default is the caller's only company, else that of the payment account.
    pub company_id: Option<CompanyId>,
    /// ISO 3166-1 alpha-2.
    #[schema(min_length = 2, max_length = 2, example = "DE")]
    pub country: Option<String>,
    pub postal_address: Option<PostalAddress>,
    /// From 1 for Monday, which is the default, to 7 for Sunday.
    #[schema(minimum = 1, maximum = 7)]
    pub week_starts_on: Option<u8>,
    pub show_defaults: Option<ShowDefaults>,
}

/// The fields to change. Absent fields stay unchanged.
#[derive(Clone, Debug, Default, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(examples(json!({"name": "Lichtburg Mitte"})))]
pub struct CinemaPatch {
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// Another line removes `postal_address`, unless the request has one.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, min_length = 1, max_length = 500)]
    pub address: Option<String>,
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, minimum = -90, maximum = 90)]
    pub latitude: Option<f64>,
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, minimum = -180, maximum = 180)]
    pub longitude: Option<f64>,
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false)]
    pub time_zone: Option<String>,
    /// Applies to shows that are created after the change.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false)]
    pub currency: Option<Currency>,
    /// Needs the rights `cinema:write` and `company:write` in both companies.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false)]
    pub company_id: Option<CompanyId>,
    /// ISO 3166-1 alpha-2.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, min_length = 2, max_length = 2, example = "DE")]
    pub country: Option<String>,
    /// Also replaces `address`, unless the request has one.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false)]
    pub postal_address: Option<PostalAddress>,
    /// From 1 for Monday to 7 for Sunday.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, minimum = 1, maximum = 7)]
    pub week_starts_on: Option<u8>,
    /// Replaces all defaults.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false)]
    pub show_defaults: Option<ShowDefaults>,
}

/// Deserializes a field that may be absent but not `null`, because no field can be removed.
pub fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(d: D) -> Result<Option<T>, D::Error> {
    T::deserialize(d).map(Some)
}

impl CinemaPatch {
    /// Applies the patch to the cinema's present fields.
    pub fn apply_to(self, cinema: &Cinema) -> NewCinema {
        let profile = cinema.profile.clone();
        // The line and its parts must not name different places.
        let (address, postal_address) = match (self.address, self.postal_address) {
            (line, Some(parts)) => (line, Some(parts)),
            (Some(line), None) if text::clean(&line) != cinema.address => (Some(line), None),
            (_, None) => (Some(cinema.address.clone()), profile.postal_address),
        };
        NewCinema {
            name: self.name.unwrap_or_else(|| cinema.name.clone()),
            address,
            latitude: self.latitude.unwrap_or(cinema.latitude),
            longitude: self.longitude.unwrap_or(cinema.longitude),
            time_zone: self.time_zone.unwrap_or_else(|| cinema.time_zone.clone()),
            currency: self.currency.unwrap_or(cinema.currency),
            company_id: self.company_id,
            country: self.country.or(profile.country),
            postal_address,
            week_starts_on: self.week_starts_on.or(profile.week_starts_on),
            show_defaults: self.show_defaults.or(profile.show_defaults),
        }
    }
}

impl NewCinema {
    /// Validates all fields. Returns the cinema with trimmed texts and the canonical name of its time zone, or every invalid
    /// field. `company` applies unless the fields name one.
    pub fn into_cinema(
        self,
        id: CinemaId,
        region: RegionName,
        company: CompanyId,
        version: i64,
    ) -> Result<Cinema, Problem> {
        let Self { mut name, mut address, latitude, longitude, time_zone, currency, .. } = self;
        let Self { company_id, country, postal_address, week_starts_on, show_defaults, .. } = self;
        let mut profile = Profile { country, postal_address, week_starts_on, show_defaults };
        let mut faults = Vec::new();
        check_text(&mut faults, "name", &mut name, 200);
        match &mut address {
            Some(line) => check_text(&mut faults, "address", line, 500),
            None if profile.postal_address.is_some() => {}
            None => faults.push(fault("address", "is required without `postal_address`")),
        }
        check_degrees(&mut faults, "latitude", latitude, 90.0);
        check_degrees(&mut faults, "longitude", longitude, 180.0);
        let time_zone = canonical_zone(&time_zone).unwrap_or_else(|| {
            faults.push(fault("time_zone", "is not an IANA time zone, such as Europe/Berlin"));
            String::new()
        });
        profile.check(&mut faults);
        common::http::reject_invalid_fields(faults)?;
        let composed = profile.postal_address.as_ref().map(|parts| parts.line(profile.country.as_deref()));
        let (address, company_id) = (address.or(composed).unwrap_or_default(), company_id.unwrap_or(company));
        Ok(Cinema {
            id,
            region,
            name,
            address,
            latitude,
            longitude,
            time_zone,
            currency,
            company_id,
            version,
            profile,
        })
    }
}

pub fn fault(field: &str, message: impl Into<String>) -> FieldError {
    FieldError { field: field.to_owned(), message: message.into() }
}

/// Brings `value` into the form in which names are stored, and checks that it has 1 to `most` characters and no control
/// characters.
pub fn check_text(faults: &mut Vec<FieldError>, field: &str, value: &mut String, most: usize) {
    *value = text::clean(value);
    if !text::is_within(value, most) {
        faults.push(fault(field, format!("must have 1 to {most} characters")));
    } else if text::has_control(value) {
        faults.push(fault(field, "must not contain control characters"));
    }
}

fn check_degrees(faults: &mut Vec<FieldError>, field: &str, degrees: f64, most: f64) {
    if !degrees.is_finite() || degrees.abs() > most {
        faults.push(fault(field, format!("must be between -{most} and {most}")));
    }
}

/// The zone's canonical IANA name. It is looked up in the table compiled into the program, which is the same in every
/// region, and not in the machine's.
fn canonical_zone(name: &str) -> Option<String> {
    let zone = TimeZoneDatabase::bundled().get(name).ok()?;
    zone.iana_name().filter(|name| *name != "Etc/Unknown").map(str::to_owned)
}

/// Parses a point on the earth: `latitude,longitude` in degrees.
pub fn parse_point(text: &str) -> Result<(f64, f64), Problem> {
    let point = || {
        let (latitude, longitude) = text.split_once(',')?;
        let (latitude, longitude): (f64, f64) =
            (latitude.trim().parse().ok()?, longitude.trim().parse().ok()?);
        // Rejects NaN too, because comparisons with NaN are false.
        (latitude.abs() <= 90.0 && longitude.abs() <= 180.0).then_some((latitude, longitude))
    };
    point()
        .ok_or_else(|| Problem::invalid("near", "must be `latitude,longitude` in degrees, such as 52.5,13.4"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn good() -> NewCinema {
        NewCinema {
            name: " Lichtbu\u{308}rg ".into(),
            address: Some("Unter den Linden 1".into()),
            latitude: 52.517,
            longitude: 13.389,
            time_zone: "europe/berlin".into(),
            currency: "EUR".parse().unwrap(),
            company_id: None,
            country: None,
            postal_address: None,
            week_starts_on: None,
            show_defaults: None,
        }
    }

    fn checked(cinema: NewCinema) -> Result<Cinema, Problem> {
        let region: RegionName = "eu".parse().unwrap();
        cinema.into_cinema(CinemaId::new(&region), region, CompanyId::FIRST, 1)
    }

    fn fields(cinema: NewCinema) -> Vec<String> {
        checked(cinema).err().map_or_else(Vec::new, |p| p.errors.into_iter().map(|e| e.field).collect())
    }

    #[test]
    fn a_valid_cinema_is_normalized() {
        let cinema = checked(good()).unwrap();
        assert_eq!((cinema.name.as_str(), cinema.time_zone.as_str()), ("Lichtbürg", "Europe/Berlin"));
    }

    #[test]
    fn all_invalid_fields_are_reported_together() {
        let bad = NewCinema {
            name: " ".into(),
            address: Some("a\0b".into()),
            latitude: f64::NAN,
            longitude: 180.1,
            time_zone: "Berlin".into(),
            ..good()
        };
        assert_eq!(fields(bad), ["name", "address", "latitude", "longitude", "time_zone"]);
        assert!(fields(NewCinema { name: "é".repeat(200), ..good() }).is_empty());
        assert_eq!(fields(NewCinema { name: "é".repeat(201), ..good() }), ["name"]);
        for zone in ["", "UTC+1", "../../etc/passwd", "localtime", "Etc/Unknown"] {
            assert_eq!(fields(NewCinema { time_zone: zone.into(), ..good() }), ["time_zone"], "{zone}");
        }
    }

    #[test]
    fn coordinates_are_parsed_or_rejected() {
        assert_eq!(parse_point("52.5, -13.4").unwrap(), (52.5, -13.4));
        for bad in ["", "52.5", "91,0", "0,181", "NaN,0", "0,inf", "a,b", "1,2,3"] {
            assert!(parse_point(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn null_does_not_clear_a_field() {
        let patch = |text: &str| common::http::from_json::<CinemaPatch>(text.as_bytes());
        assert!(patch("{}").is_ok());
        assert_eq!(patch(r#"{"name": null}"#).unwrap_err().errors[0].field, "name");
        assert_eq!(patch(r#"{"nam": "x"}"#).unwrap_err().errors[0].field, "nam");
    }
}
