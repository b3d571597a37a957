//! Where a grant applies. casbin decides what a role may do in a region; a grant for one company or one cinema narrows
//! that to what belongs to it.
//!
//! Invariant: such a grant gives only the rights that are listed here, and only at a [`Place`] that names its company
//! and, if it has one, its cinema. So a new right, or a check that does not know the cinema, is closed to it.

use super::claims::RoleGrant;
use super::policy::{Policy, domain};
use crate::{CinemaId, CompanyId, Problem, RegionName};

/// A resource and an action.
pub type Right = (&'static str, &'static str);

/// Reserving for oneself touches nothing of a company, so the company and the cinema of a grant do not limit it.
const PERSONAL: Right = ("reservation", "create");

/// The rights on what belongs to one cinema.
pub const CINEMA_RIGHTS: &[Right] = &[
    ("cinema_audit", "read"),
    ("check_in", "create"),
    ("cinema", "write"),
    ("event", "read"),
    ("gift_code", "block"),
    ("gift_code", "issue"),
    ("gift_code", "read"),
    ("hall", "write"),
    ("payment", "cash"),
    ("payment", "read"),
    ("price_card", "write"),
    ("refund", "create"),
    ("report", "read"),
    ("reservation", "cancel"),
    ("reservation", "correct"),
    ("reservation", "read"),
    ("reservation", "sell"),
    ("show", "block"),
    ("show", "cancel"),
    ("show", "delay"),
    ("show", "write"),
    ("ticket", "read"),
    ("webhook", "read"),
    ("webhook", "write"),
    PERSONAL,
];

/// The rights on what `global` keeps of one company.
pub const COMPANY_RIGHTS: &[Right] = &[
    ("api_key", "read"),
    ("api_key", "write"),
    ("company", "read"),
    ("company", "write"),
    ("consent", "read"),
    ("team", "read"),
    ("team", "write"),
];

/// What a resource belongs to. `None` stands for "none" as well as for "unknown".
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The home region; `None` in `global`.
    pub region: Option<RegionName>,
    pub company: Option<CompanyId>,
    pub cinema: Option<CinemaId>,
}

impl Place {
    pub fn of_region(region: Option<&RegionName>) -> Self {
        Self { region: region.cloned(), company: None, cinema: None }
    }

    /// A company as a whole, which no grant for one cinema covers.
    pub fn of_company(region: Option<&RegionName>, company: CompanyId) -> Self {
        Self { company: Some(company), ..Self::of_region(region) }
    }

    pub fn of_cinema(region: Option<&RegionName>, company: CompanyId, cinema: CinemaId) -> Self {
        Self { cinema: Some(cinema), ..Self::of_company(region, company) }
    }
}

/// Finds out whose a resource is. `None`: it does not exist. An error is the response to the request.
#[tonic::async_trait]
pub trait Locator: Send + Sync {
    /// The cinema of the resource whose id is this text.
    async fn cinema_of(&self, id: &str) -> Result<Option<CinemaId>, Problem>;

    async fn company_of(&self, cinema: CinemaId) -> Result<Option<CompanyId>, Problem>;
}

/// Whether a grant for one company or cinema can give this right.
pub fn is_scopable(resource: &str, action: &str) -> bool {
    CINEMA_RIGHTS.iter().chain(COMPANY_RIGHTS).any(|right| right.0 == resource && right.1 == action)
}

/// Whether the grant gives the right in `region`, at least for some company and cinema.
pub(super) fn gives_in(
    policy: &Policy,
    grant: &RoleGrant,
    region: Option<&RegionName>,
    resource: &str,
    action: &str,
) -> bool {
    (grant.region.is_none() || grant.region.as_ref() == region)
        && (!grant.is_scoped() || is_scopable(resource, action))
        && policy.allows(&grant.role, domain(region), resource, action)
}

/// Whether the grant gives the right in `region`, whatever the company and the cinema are.
pub(super) fn gives_throughout(
    policy: &Policy,
    grant: &RoleGrant,
    region: Option<&RegionName>,
    resource: &str,
    action: &str,
) -> bool {
    (!grant.is_scoped() || (resource == PERSONAL.0 && action == PERSONAL.1))
        && gives_in(policy, grant, region, resource, action)
}

/// Whether one of the grants allows `action` on `resource` at `place`.
pub fn allow_at(policy: &Policy, grants: &[RoleGrant], place: &Place, resource: &str, action: &str) -> bool {
    let region = place.region.as_ref();
    grants.iter().any(|grant| {
        // A cinema that changes its company leaves the former company's staff behind.
        let is_within = grant.company_id.is_some()
            && grant.company_id == place.company
            && (grant.cinema_id.is_none() || grant.cinema_id == place.cinema);
        if is_within {
            gives_in(policy, grant, region, resource, action)
        } else {
            gives_throughout(policy, grant, region, resource, action)
        }
    })
}

/// Whether the cinema can matter in `region`: a scoped grant gives a right there that the others do not give anyway.
pub(super) fn depends_on_cinema(policy: &Policy, grants: &[RoleGrant], region: Option<&RegionName>) -> bool {
    grants.iter().filter(|grant| grant.is_scoped()).any(|scoped| {
        CINEMA_RIGHTS.iter().any(|(resource, action)| {
            gives_in(policy, scoped, region, resource, action)
                && !grants.iter().any(|grant| gives_throughout(policy, grant, region, resource, action))
        })
    })
}

/// A right that the scoped `grant` gives somewhere, and `held` does not give there.
pub fn lacking(
    policy: &Policy,
    held: &[RoleGrant],
    grant: &RoleGrant,
    regions: &[RegionName],
) -> Option<Right> {
    if !grant.is_scoped() {
        // It may give rights that no list here has.
        return Some(("*", "*"));
    }
    let in_regions = regions.iter().flat_map(|region| CINEMA_RIGHTS.iter().map(move |r| (Some(region), *r)));
    let mut rights = in_regions.chain(COMPANY_RIGHTS.iter().map(|right| (None, *right)));
    let is_lacking = |(region, (resource, action)): &(Option<&RegionName>, Right)| {
        let is_elsewhere = grant.cinema_id.zip(*region).is_some_and(|(id, region)| !id.is_home(region));
        let place = if is_elsewhere {
            Place::of_region(*region)
        } else {
            Place { region: region.cloned(), company: grant.company_id, cinema: grant.cinema_id }
        };
        allow_at(policy, std::slice::from_ref(grant), &place, resource, action)
            && !allow_at(policy, held, &place, resource, action)
    };
    rights.find(is_lacking).map(|(_, right)| right)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::authz::Rule;

    async fn policy() -> Policy {
        let rule = |(role, resource, action): (&str, &str, &str)| Rule {
            role: role.into(),
            region: "*".into(),
            resource: resource.into(),
            action: action.into(),
        };
        let rules = [("admin", "*", "*"), ("clerk", "refund", "create"), ("clerk", "reservation", "create")];
        Policy::new(1, &rules.map(rule), &[]).await.unwrap()
    }

    fn grant(role: &str, company_id: Option<CompanyId>, cinema_id: Option<CinemaId>) -> RoleGrant {
        RoleGrant { company_id, cinema_id, ..RoleGrant::new(role, None) }
    }

    #[tokio::test]
    async fn a_scoped_grant_gives_only_listed_rights_and_only_at_its_place() {
        let (policy, eu) = (policy().await, "eu".parse::<RegionName>().unwrap());
        let (ours, theirs) = (CompanyId::FIRST, CompanyId::of_account("theirs"));
        let (rex, lux) = (CinemaId::new(&eu), CinemaId::new(&eu));
        let places = [
            Place::of_cinema(Some(&eu), ours, rex),
            Place::of_cinema(Some(&eu), ours, lux),
            Place::of_company(Some(&eu), ours),
            Place::of_cinema(Some(&eu), theirs, rex),
            Place { cinema: Some(rex), ..Place::of_region(Some(&eu)) },
            Place::of_region(Some(&eu)),
        ];
        let allowed = |grant: &RoleGrant, resource: &str, action: &str| {
            let at = |place: &Place| allow_at(&policy, std::slice::from_ref(grant), place, resource, action);
            places.iter().map(|place| if at(place) { 'y' } else { '-' }).collect::<String>()
        };
        let (company, cinema) = (grant("admin", Some(ours), None), grant("admin", Some(ours), Some(rex)));
        assert_eq!(allowed(&grant("admin", None, None), "refund", "create"), "yyyyyy");
        assert_eq!(allowed(&company, "refund", "create"), "yyy---");
        assert_eq!(allowed(&cinema, "refund", "create"), "y-----");
        assert_eq!(allowed(&grant("admin", None, Some(rex)), "refund", "create"), "------");
        assert_eq!(allowed(&cinema, "reservation", "create"), "yyyyyy");
        assert_eq!(allowed(&grant("clerk", Some(ours), None), "report", "read"), "------");
        let in_us = RoleGrant { region: "us".parse().ok(), ..company.clone() };
        assert_eq!(allowed(&in_us, "refund", "create"), "------");
        for (resource, action) in [("show", "move"), ("payout", "read"), ("user", "roles"), ("*", "*")] {
            assert_eq!(allowed(&company, resource, action), "------", "{resource}:{action}");
        }

        let depends = |grants: &[RoleGrant]| depends_on_cinema(&policy, grants, Some(&eu));
        assert!(depends(&[grant("clerk", None, None), company]));
        assert!(!depends(&[grant("admin", None, None), cinema]) && !depends(&[grant("clerk", None, None)]));
    }

    #[tokio::test]
    async fn a_grant_is_covered_only_by_as_many_rights_in_as_wide_a_scope() {
        let policy = policy().await;
        let regions: [RegionName; 2] = ["eu", "us"].map(|name| name.parse().unwrap());
        let (ours, theirs) = (Some(CompanyId::FIRST), Some(CompanyId::new()));
        let (rex, lux) = (Some(CinemaId::new(&regions[0])), Some(CinemaId::new(&regions[0])));
        let covers =
            |held: RoleGrant, grant: RoleGrant| lacking(&policy, &[held], &grant, &regions).is_none();
        assert!(covers(grant("admin", None, None), grant("admin", ours, None)));
        assert!(covers(grant("admin", ours, None), grant("clerk", ours, rex)));
        assert!(covers(grant("clerk", ours, rex), grant("clerk", ours, rex)));
        assert!(!covers(grant("clerk", ours, None), grant("admin", ours, rex)));
        assert!(!covers(grant("admin", ours, None), grant("clerk", theirs, None)));
        assert!(!covers(grant("admin", ours, rex), grant("clerk", ours, lux)));
        assert!(!covers(grant("admin", ours, rex), grant("clerk", ours, None)));
        assert!(!covers(grant("admin", ours, None), grant("clerk", None, None)));
        assert!(!covers(RoleGrant::new("admin", Some(regions[0].clone())), grant("clerk", ours, None)));
    }
}
