//! The list of features, and the connections between them that run against the order of layers.

use common::authz::jwt::SigningKey;
use common::problem_codes::Catalogue;
use common::{PaymentId, Problem, ProblemCode, ShowId};
use deadpool_postgres::Transaction;
use domain::CommandRequest;
use engine::leaders::{LeaderError, ShowHandle};
use futures::future::BoxFuture;

use crate::back_office::{imports, operators, rebuild, reports};
use crate::box_office::{door, shifts};
use crate::catalogue::{
    cinemas, companies, hall_removal, halls, movies, price_cards, programme, search_keys, shows,
};
use crate::means;
use crate::outputs::{notices, projection};
use crate::runtime::app::{App, AppDeps, Hooks, States};
use crate::runtime::feature::Feature;
use crate::runtime::record_kinds::Kinds;
use crate::runtime::{audit, forward, journals, problems, records};
use crate::sales::{exchanges, gift_codes, guests, payments, reservations, tickets};

/// In the order in which their routes are merged.
pub const FEATURES: &[Feature] = &[
    audit::FEATURE,
    journals::FEATURE,
    records::FEATURE,
    companies::FEATURE,
    movies::FEATURE,
    cinemas::FEATURE,
    crate::catalogue::brands::FEATURE,
    crate::catalogue::restores::FEATURE,
    price_cards::FEATURE,
    halls::FEATURE,
    shows::FEATURE,
    crate::catalogue::seating::FEATURE,
    hall_removal::FEATURE,
    programme::FEATURE,
    gift_codes::FEATURE,
    reservations::FEATURE,
    crate::sales::waiting::FEATURE,
    exchanges::FEATURE,
    payments::FEATURE,
    tickets::FEATURE,
    door::FEATURE,
    imports::FEATURE,
    guests::FEATURE,
    shifts::FEATURE,
    crate::box_office::baskets::FEATURE,
    crate::sales::gift_orders::FEATURE,
    crate::sales::own_data::FEATURE,
    crate::box_office::cashiers::FEATURE,
    crate::box_office::devices::FEATURE,
    operators::FEATURE,
    reports::FEATURE,
    notices::FEATURE,
    crate::outputs::events::FEATURE,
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
    states.add(cinemas::SetUp(shifts::set_up_till));
    states.add::<cinemas::OnMove>(reports::pause_returns);
    states.add::<payments::MeansOf>(means::of);
    states.add(tickets::Wallets::new(&deps.config.wallet));
    states.add(tickets::TicketKeys::new(deps.config.issuer.clone(), ticket_key, deps.engine.view.clone()));
    deps.authority.trust_regions(deps.engine.view.region_keys());
    App::new(deps, states, Box::new(FeatureHooks))
}

struct FeatureHooks;

impl Hooks for FeatureHooks {
    fn check_command<'a>(
        &'a self,
        app: &'a App,
        show: ShowId,
        request: &'a CommandRequest,
    ) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(shifts::check_command(app, show, request))
    }

    fn give_up_payment<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: PaymentId,
    ) -> BoxFuture<'a, bool> {
        Box::pin(payments::give_up(app, handle, payment))
    }

    fn write_records<'a>(
        &'a self,
        app: &'a App,
        db: &'a Transaction<'_>,
        journal: ShowId,
        records: &'a [domain::records::Record],
    ) -> BoxFuture<'a, anyhow::Result<()>> {
        Box::pin(crate::runtime::records::write(app, db, journal, records))
    }

    fn clear_records<'a>(
        &'a self,
        app: &'a App,
        db: &'a Transaction<'_>,
        journal: ShowId,
    ) -> BoxFuture<'a, anyhow::Result<()>> {
        Box::pin(crate::runtime::records::clear(app, db, journal))
    }

    fn records_written(&self, app: &App, journal: ShowId) {
        crate::runtime::records::written(app, journal);
    }

    fn show_canceled(&self, app: &App, show: ShowId) {
        tokio::spawn(payments::cancel_remaining(app.clone(), show));
    }

    fn settle_baskets<'a>(
        &'a self,
        app: &'a App,
        cinema: common::CinemaId,
        cashier: common::UserId,
    ) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(crate::box_office::baskets::settle_of(app, cinema, cashier))
    }

    fn show_reconciled<'a>(&'a self, app: &'a App, show: ShowId) -> BoxFuture<'a, Result<(), LeaderError>> {
        Box::pin(async move {
            crate::box_office::baskets::reconcile(app, show, common::clock::now()).await;
            crate::sales::gift_orders::reconcile(app, show).await;
            gift_codes::return_vouchers(app, show).await
        })
    }
}
