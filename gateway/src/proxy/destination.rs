//! The destination of a request: derived from the routing table, the ids in the request and the ownership registry.

use std::sync::Arc;

use common::{CinemaId, JournalId, RegionName};
use http::Uri;

use crate::app::Gateway;
use crate::directory::Region;
use crate::nearest::{Choice, nearest_copy};
use crate::routes::Target;
use crate::stand_in::Home;
use crate::upstream::Upstream;

/// A request's destination. Responses of the services may correct it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    Global,
    /// A region by name, which no other can replace.
    Region(RegionName),
    /// The home region of cinemas, or a stand-in while it is away.
    Home(Home),
    /// The region that owns the journal at the time of each call.
    Journal(JournalId),
    /// The nearest region that keeps the journal. If it fails, another copy, and finally the owner.
    Copy(JournalId),
}

impl Destination {
    /// `id` is the one in the path. The `callers` region is used where the request belongs to no particular region.
    /// `any_copy`: the response may be slightly out of date. `None`: the gateway itself is the target.
    pub fn of(
        app: &Gateway,
        target: Target,
        id: Option<&str>,
        uri: &Uri,
        callers: &Choice<'_>,
        any_copy: bool,
    ) -> Option<Self> {
        let fallback = || Self::Region(callers.region.name.clone());
        let id = id.map(without_extension);
        Some(match target {
            Target::Gateway => return None,
            Target::Global => Self::Global,
            Target::Region => fallback(),
            Target::Home => {
                let named = match id {
                    Some(id) => home_of(app, id),
                    None => home_in_query(app, uri),
                };
                Self::Home(named.unwrap_or_else(|| Home::new(callers.listed.name.clone(), None)))
            }
            // No region has a resource with an invalid id, so any region can return the 404.
            Target::Journal => match id.and_then(common::journal_in) {
                Some(journal) if any_copy => Self::Copy(journal),
                Some(journal) => Self::Journal(journal),
                None => fallback(),
            },
        })
    }

    pub fn journal(&self) -> Option<JournalId> {
        match self {
            Self::Journal(journal) | Self::Copy(journal) => Some(*journal),
            Self::Global | Self::Region(_) | Self::Home(_) => None,
        }
    }

    /// The service to call now; a different process than `avoid` where there is one.
    pub fn upstream(&self, app: &Gateway, avoid: Option<&Arc<Upstream>>) -> Arc<Upstream> {
        let directory = &app.directory;
        let (region, journal) = match self {
            Self::Global => return directory.global.choose(avoid),
            Self::Region(name) => {
                return directory.by_name(name.as_str()).unwrap_or(directory.own_region()).upstream.clone();
            }
            Self::Home(home) => return home.serving(app).upstream.clone(),
            Self::Journal(journal) => (owner(app, *journal), *journal),
            Self::Copy(journal) => {
                let copies = app.ownership.replicas(*journal);
                let failed_region = avoid.and_then(|upstream| upstream.region.as_ref());
                (nearest_copy(app, owner(app, *journal), &copies, failed_region), *journal)
            }
        };
        directory.process_for(region, journal, avoid)
    }
}

/// The owner in the local copy of the registry; the home region for a journal that the copy does not contain.
fn owner(app: &Gateway, journal: JournalId) -> &Region {
    let directory = &app.directory;
    let owner = app.ownership.owner(journal);
    let owner = owner.and_then(|owner| directory.by_name(owner.as_str()));
    owner.or_else(|| directory.by_tag(journal.home_tag())).unwrap_or(directory.own_region())
}

/// `tkt_….svg` is a representation of the ticket `tkt_…`.
fn without_extension(segment: &str) -> &str {
    segment.split('.').next().unwrap_or(segment)
}

/// `subject` is the id of a cinema, hall or shift, or the name of a region.
fn home_of(app: &Gateway, subject: &str) -> Option<Home> {
    let home = match common::home_tag_in(subject) {
        Some(tag) => app.directory.by_tag(tag),
        None => app.directory.by_name(subject),
    };
    Some(Home::new(home?.name.clone(), subject.parse::<CinemaId>().ok()))
}

fn home_in_query(app: &Gateway, uri: &Uri) -> Option<Home> {
    form_urlencoded::parse(uri.query()?.as_bytes())
        .filter(|(name, _)| ["cinema_id", "hall_id", "showing_in"].contains(&name.as_ref()))
        .find_map(|(_, value)| home_of(app, &value))
}
