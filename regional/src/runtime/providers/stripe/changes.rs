//! Lists changed charges for the comparison with the journals. Stripe has no such list, so the pages are, for each
//! account, the new charges and then the charges of events that the platform has not caused.

use domain::work::{ChargeStatus, ProviderError, Refunded};
use jiff::Timestamp;

use super::amounts::from_stripe;
use super::client::Client;
use super::objects::{Event, List, StripeCharge};
use super::{Stripe, refunds_of};
use crate::runtime::providers::{Changes, ListedCharge};

const EVENTS: &[&str] = &[
    "refund.created",
    "refund.failed",
    "charge.dispute.created",
    "charge.dispute.updated",
    "charge.dispute.closed",
    "charge.dispute.funds_withdrawn",
    "charge.dispute.funds_reinstated",
];

/// A cursor is `number of the list:last id`. Each account has two lists. One that cannot be read does not keep the
/// others from being compared.
pub async fn page(stripe: &Stripe, since: Timestamp, cursor: Option<&str>) -> Changes {
    let (list, after) = cursor.and_then(|cursor| cursor.split_once(':')).unwrap_or_default();
    let list: usize = list.parse().unwrap_or(0);
    let Some((account, client)) = stripe.clients.iter().nth(list / 2) else { return Changes::default() };
    let (is_of_charges, next_list) = (list.is_multiple_of(2), format!("{}:", list + 1));
    match read(account, client, is_of_charges, since, after).await {
        Ok((charges, last)) => {
            let next = last.map_or(next_list, |last| format!("{list}:{last}"));
            Changes { charges, next: Some(next), has_gap: false }
        }
        Err(error) => {
            let metrics = &client.metrics;
            let (list, unreadable) = if is_of_charges {
                ("charges", &metrics.unreadable_charges)
            } else {
                ("events", &metrics.unreadable_events)
            };
            unreadable.inc();
            tracing::error!(account, list, %error, "cannot read a list of a Stripe account");
            Changes { charges: Vec::new(), next: Some(next_list), has_gap: true }
        }
    }
}

/// The charges of one page, and its last id if more pages follow.
async fn read(
    account: &str,
    client: &Client,
    is_of_charges: bool,
    since: Timestamp,
    after: &str,
) -> Result<(Vec<ListedCharge>, Option<String>), ProviderError> {
    let since = (since.as_second() - 1).to_string();
    let mut query = vec![("created[gt]", &*since), ("limit", "100")];
    if !after.is_empty() {
        query.push(("starting_after", after));
    }
    let (mut charges, mut last) = (Vec::new(), None);
    if is_of_charges {
        let page: List<StripeCharge> = client.get("charges", &query).await?;
        for charge in page.data {
            charges.extend(listed(account, &charge, charge.created));
            last = page.has_more.then_some(charge.id);
        }
    } else {
        query.extend(EVENTS.iter().map(|kind| ("types[]", *kind)));
        let page: List<Event> = client.get("events", &query).await?;
        for event in page.data {
            charges.extend(of_event(account, client, &event).await?);
            last = page.has_more.then_some(event.id);
        }
    }
    Ok((charges, last))
}

async fn of_event(
    account: &str,
    client: &Client,
    event: &Event,
) -> Result<Option<ListedCharge>, ProviderError> {
    let object = &event.data.object;
    let is_own = event.kind == "refund.created"
        && object.metadata.as_ref().is_some_and(|metadata| metadata.marquee_refund.is_some());
    let Some(id) = object.charge.as_ref().filter(|_| !is_own) else { return Ok(None) };
    let mut charge: StripeCharge = client.get(&format!("charges/{id}"), &[]).await?;
    let (Some(intent), Some(_)) = (&charge.payment_intent, &charge.metadata.marquee_payment) else {
        return Ok(None);
    };
    // Stripe does not specify whether `amount_refunded` decreases when a refund fails.
    let refunds = refunds_of(client, intent).await?;
    let counted = refunds.iter().filter(|refund| !matches!(refund.state(), Refunded::Failed(_)));
    charge.amount_refunded = counted.map(|refund| refund.amount).sum();
    let is_disputed = event.kind.starts_with("charge.dispute.");
    Ok(listed(account, &charge, event.created).map(|listed| ListedCharge { is_disputed, ..listed }))
}

/// `None` for failed attempts, and for charges of the account that are not ours.
fn listed(account: &str, charge: &StripeCharge, changed_secs: i64) -> Option<ListedCharge> {
    let currency = charge.currency.to_ascii_uppercase().parse().ok()?;
    Some(ListedCharge {
        id: charge.metadata.marquee_payment.clone()?,
        reference: Some(format!("{account}/{}", charge.payment_intent.as_ref()?)),
        status: (charge.status == "succeeded").then_some(ChargeStatus::Succeeded)?,
        amount: from_stripe(charge.amount, currency),
        refunded: from_stripe(charge.amount_refunded, currency),
        currency,
        is_disputed: false,
        changed_at: Timestamp::from_second(changed_secs).ok()?,
    })
}
