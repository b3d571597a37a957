//! The list of features, and the connections between them that run against the order of layers.

use common::ProblemCode;
use common::authz::jwt::SigningKey;
use common::problem_codes::Catalogue;

use crate::back_office::{imports, operators, rebuild, reports};
use crate::box_office::{baskets, cashiers, devices, door, shifts};
use crate::catalogue::{
    brands, cinemas, companies, hall_removal, halls, movies, price_cards, programme, restores, search_keys,
    seating, shows,
};
use crate::outputs::{events, notices, projection};
use crate::runtime::app::{App, AppDeps, States};
use crate::runtime::feature::Feature;
use crate::runtime::record_kinds::Kinds;
use crate::runtime::{audit, commands, forward, journals, problems, records, sagas};
use crate::sales::{
    exchanges, gift_codes, gift_orders, guests, own_data, payments, reconciler, reservations, tickets, till,
    vouchers, waiting,
};

/// In the order in which their routes are merged.
pub const FEATURES: &[Feature] = &[
    audit::FEATURE,
    journals::FEATURE,
    records::FEATURE,
    sagas::FEATURE,
    companies::FEATURE,
    movies::FEATURE,
    cinemas::FEATURE,
    brands::FEATURE,
    restores::FEATURE,
    price_cards::FEATURE,
    halls::FEATURE,
    shows::FEATURE,
    seating::FEATURE,
    hall_removal::FEATURE,
    programme::FEATURE,
    gift_codes::FEATURE,
    vouchers::FEATURE,
    reservations::FEATURE,
    waiting::FEATURE,
    exchanges::FEATURE,
    payments::FEATURE,
    reconciler::FEATURE,
    tickets::FEATURE,
    door::FEATURE,
    imports::FEATURE,
    guests::FEATURE,
    shifts::FEATURE,
    baskets::FEATURE,
    gift_orders::FEATURE,
    own_data::FEATURE,
    cashiers::FEATURE,
    devices::FEATURE,
    operators::FEATURE,
    reports::FEATURE,
    notices::FEATURE,
    events::FEATURE,
    projection::FEATURE,
    rebuild::FEATURE,
    search_keys::FEATURE,
];

/// The error codes of this service, without those that all services share.
pub fn problem_codes() -> Vec<ProblemCode> {
    let shared = [problems::CODES, domain::problems::CODES, engine::problems::CODES];
    shared.into_iter().chain(FEATURES.iter().map(|feature| feature.problems)).flatten().copied().collect()
}

/// The app with the state of all features. No task is started.
pub fn app(deps: AppDeps, ticket_key: SigningKey) -> App {
    let mut states = States::default();
    FEATURES.iter().for_each(|feature| (feature.state)(&mut states));
    states.add(forward::Routes(FEATURES.iter().flat_map(|feature| feature.calls).copied().collect()));
    states.add(Kinds(FEATURES.iter().flat_map(|feature| feature.records).copied().collect()));
    states.add(Catalogue::new([common::shared_problem_codes(), problem_codes()].concat()));
    states.add::<cinemas::OnMove>(reports::pause_returns);
    states.add::<commands::CashCheck>(till::check_command);
    states.add(tickets::Wallets::new(&deps.config.wallet));
    states.add(tickets::TicketKeys::new(deps.config.issuer.clone(), ticket_key, deps.engine.view.clone()));
    deps.authority.trust_regions(deps.engine.view.region_keys());
    App::new(deps, states)
}
