//! The order of this crate's groups and of their modules: a module imports only those before it, so there is no cycle.
//!
//! To call a later module, have `wiring` put a function into `app::States`.

#[path = "../../tests/layers/check.rs"]
mod check;

/// A module of `legacy` is joined to the first one that needs it.
#[rustfmt::skip]
const GROUPS: [(&str, &str); 6] = [
    ("runtime", "problems config providers messages projection_queue metrics origin outage sql global contacts app stand_in forward record_kinds
        feature sagas commands audit creators journals records+legacy/records"),
    ("catalogue", "companies movies cinemas brands restores rights halls price_cards+legacy/remote_cinemas
        shows+legacy/show_views seating programme hall_removal global_feed search_keys"),
    ("sales", "access items list filter till business_day gift_codes+legacy/gift_cards payments
        reservations+legacy/days+legacy/reservation_keys vouchers waiting exchanges gift_orders reconciler
        own_data tickets guests"),
    ("outputs", "notices events projection"),
    ("back_office", "rebuild+legacy/archived_shows reports imports operators"),
    ("box_office", "cashiers shifts baskets door devices"),
];
const TOP: &str = "master_key wiring api service lib";

#[test]
fn modules_import_only_modules_before_them() {
    let mut order = Vec::new();
    for (group, modules) in GROUPS {
        order.extend(modules.split_whitespace().map(|module| format!("{group}/{module}")));
    }
    order.push(TOP.into());
    check::assert_order(concat!(env!("CARGO_MANIFEST_DIR"), "/src").as_ref(), &order.join(" "));
}
