//! The provider's charges, refunds and outbox in one redb file. Every change is one transaction, which also writes the
//! webhook if the change has one. [`Store::flush`] then writes the changes of many callers to disk at once.

mod disputes;
mod payouts;

use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use common::clock;
use redb::{Database, Durability, ReadableDatabase, ReadableTable, TableDefinition, WriteTransaction};
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;

pub use disputes::{Dispute, DisputeStatus};

const CHARGES: TableDefinition<&str, &[u8]> = TableDefinition::new("charges");
/// Sequence number → charge id, to list charges in the order of their creation.
const ORDER: TableDefinition<u64, &str> = TableDefinition::new("order");
/// (time of the change in milliseconds, charge id), for every change of a charge.
const CHANGED: TableDefinition<(i64, &str), ()> = TableDefinition::new("changed");
const REFUNDS: TableDefinition<&str, &[u8]> = TableDefinition::new("refunds");
/// (due time in milliseconds, charge id) of pending charges that succeed when they are due.
const LATE: TableDefinition<(i64, &str), ()> = TableDefinition::new("late");
/// Ids of charges whose token makes the first request fail, and whose first request has failed.
const FAILED_ONCE: TableDefinition<&str, ()> = TableDefinition::new("failed_once");
/// Charge id → what happens to its refunds, for charges whose token selects that.
const REFUND_FATES: TableDefinition<&str, &[u8]> = TableDefinition::new("refund_fates");
/// (due time in milliseconds, refund id) of pending refunds.
const LATE_REFUNDS: TableDefinition<(i64, &str), ()> = TableDefinition::new("late_refunds");
/// (due time in milliseconds, charge id) of disputes that open when they are due.
const LATE_DISPUTES: TableDefinition<(i64, &str), ()> = TableDefinition::new("late_disputes");
/// Charge id → its [`BankStep`].
const BANK_STEPS: TableDefinition<&str, &[u8]> = TableDefinition::new("bank_steps");
const OUTBOX: TableDefinition<&str, &[u8]> = TableDefinition::new("outbox");

/// The tokens of charges that wait for the customer on the bank's page.
pub const BANK_TOKENS: &[&str] = &["tok_3d_secure", regional::runtime::providers::HOSTED_PAGE];

/// Why a refund fails.
const CARD_CLOSED: &str = "expired_or_canceled_card";

/// How long a charge with `tok_late` and a pending refund stay pending, and the delay before a dispute opens.
const LATE_MS: i64 = 3_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChargeStatus {
    Succeeded,
    Declined,
    Pending,
    Canceled,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Charge {
    pub id: String,
    pub status: ChargeStatus,
    pub reason: Option<String>,
    pub amount: i64,
    pub currency: String,
    /// Total of the refunds, in minor units.
    pub refunded: i64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dispute: Option<Dispute>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RefundStatus {
    Succeeded,
    Pending,
    Failed,
}

/// What happens to the refunds of a charge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum RefundFate {
    Refused,
    LateSuccess,
    /// The customer's bank returns the money.
    LateFailure,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    pub id: String,
    pub charge: String,
    pub amount: i64,
    pub status: RefundStatus,
    pub reason: Option<String>,
}

/// The customer's confirmation of a charge on the bank's page.
#[derive(Serialize, Deserialize)]
pub struct BankStep {
    /// Part of the page's URL, because the id of a charge is not secret.
    pub secret: String,
    pub return_url: Option<String>,
}

/// A webhook that no receiver has accepted yet.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Message {
    pub id: String,
    pub body: String,
    pub attempts: u32,
    pub next_attempt_ms: i64,
}

/// The result of a request to create a charge.
#[derive(Debug, PartialEq, Eq)]
pub enum Created {
    /// The charge, whether it is new or existed before.
    Charge(Charge),
    /// The charge is new, and its token simulates a lost response.
    ResponseLost(Charge),
    /// The token simulates a lost request: nothing is recorded, and there is no timely response.
    RequestLost,
    /// The first request with `tok_fail_once`: the provider records the failure, but no charge.
    FailedOnce,
    /// The first request with `tok_busy`: the caller sends too many.
    Busy,
    /// The charge is new, but the provider reports that another request is processing it.
    InProgress,
    /// The id belongs to a charge with another amount or currency.
    Mismatch,
}

pub enum Refunded {
    Refund(Refund),
    NoSuchCharge,
    Mismatch,
}

pub struct Store {
    db: Database,
    /// The number of transactions that have changed something, and of those that are on disk.
    begun: AtomicU64,
    flushed: Mutex<u64>,
    /// Notified when a pending charge, a pending refund or a future dispute was added.
    pub late_added: Notify,
    /// Notified when a webhook was added to the outbox.
    pub outbox_added: Notify,
}

impl Store {
    pub fn open(file: &Path) -> anyhow::Result<Self> {
        let db = Database::create(file)?;
        let tx = db.begin_write()?;
        tx.open_table(CHARGES)?;
        tx.open_table(ORDER)?;
        tx.open_table(CHANGED)?;
        tx.open_table(REFUNDS)?;
        tx.open_table(LATE)?;
        tx.open_table(FAILED_ONCE)?;
        tx.open_table(REFUND_FATES)?;
        tx.open_table(LATE_REFUNDS)?;
        tx.open_table(LATE_DISPUTES)?;
        tx.open_table(BANK_STEPS)?;
        tx.open_table(OUTBOX)?;
        payouts::create_tables(&tx)?;
        tx.commit()?;
        Ok(Self {
            db,
            begun: AtomicU64::new(0),
            flushed: Mutex::new(0),
            late_added: Notify::new(),
            outbox_added: Notify::new(),
        })
    }

    /// Begins a change. Others see it when it is committed; [`Self::flush`] writes it to disk.
    fn begin_write(&self) -> anyhow::Result<WriteTransaction> {
        let mut tx = self.db.begin_write()?;
        tx.set_durability(Durability::None)?;
        // There is one write transaction at a time, so a reader that sees its changes sees this number too.
        self.begun.fetch_add(1, Ordering::AcqRel);
        Ok(tx)
    }

    /// Writes everything that the caller may have read or changed to disk. Must precede every response and webhook.
    /// Callers that arrive during a flush share the next one.
    pub fn flush(&self) -> anyhow::Result<()> {
        let seen = self.begun.load(Ordering::Acquire);
        let mut flushed = self.flushed.lock().unwrap_or_else(PoisonError::into_inner);
        if *flushed >= seen {
            return Ok(());
        }
        let tx = self.db.begin_write()?;
        let begun = self.begun.load(Ordering::Acquire);
        tx.commit()?;
        *flushed = begun;
        Ok(())
    }

    pub fn create(&self, id: &str, amount: i64, currency: &str, token: &str) -> anyhow::Result<Created> {
        let tx = self.begin_write()?;
        let created = {
            let mut charges = tx.open_table(CHARGES)?;
            if let Some(known) = read::<Charge>(&charges, id)? {
                let same = known.amount == amount && known.currency == currency;
                return Ok(if same { Created::Charge(known) } else { Created::Mismatch });
            }
            let fate = match token {
                "tok_refund_refused" => Some(RefundFate::Refused),
                "tok_refund_late" => Some(RefundFate::LateSuccess),
                "tok_refund_returned" => Some(RefundFate::LateFailure),
                _ => None,
            };
            if let Some(fate) = fate {
                write(&mut tx.open_table(REFUND_FATES)?, id, &fate)?;
            }
            let (status, reason) = match token {
                "tok_ok" | "tok_timeout" | "tok_in_progress" | "tok_disputed" => {
                    (ChargeStatus::Succeeded, None)
                }
                _ if fate.is_some() => (ChargeStatus::Succeeded, None),
                "tok_late" | "tok_abandoned" => (ChargeStatus::Pending, None),
                _ if BANK_TOKENS.contains(&token) => (ChargeStatus::Pending, None),
                "tok_declined" => (ChargeStatus::Declined, Some("card_declined")),
                "tok_insufficient_funds" => (ChargeStatus::Declined, Some("insufficient_funds")),
                "tok_timeout_lost" => return Ok(Created::RequestLost),
                "tok_fail_once" | "tok_busy" => {
                    if tx.open_table(FAILED_ONCE)?.insert(id, ())?.is_none() {
                        drop(charges);
                        tx.commit()?;
                        return Ok(if token == "tok_busy" { Created::Busy } else { Created::FailedOnce });
                    }
                    (ChargeStatus::Succeeded, None)
                }
                _ => (ChargeStatus::Declined, Some("invalid_token")),
            };
            let charge = Charge {
                id: id.to_owned(),
                status,
                reason: reason.map(str::to_owned),
                amount,
                currency: currency.to_owned(),
                refunded: 0,
                dispute: None,
            };
            write(&mut charges, id, &charge)?;
            append_order(&mut tx.open_table(ORDER)?, id)?;
            changed(&tx, id)?;
            if token == "tok_late" {
                let due_ms = clock::now().as_millisecond() + LATE_MS;
                tx.open_table(LATE)?.insert((due_ms, id), ())?;
            }
            if token == "tok_disputed" {
                let due_ms = clock::now().as_millisecond() + LATE_MS;
                tx.open_table(LATE_DISPUTES)?.insert((due_ms, id), ())?;
            }
            charge
        };
        tx.commit()?;
        if created.status == ChargeStatus::Pending || token == "tok_disputed" {
            self.late_added.notify_one();
        }
        Ok(match token {
            "tok_timeout" => Created::ResponseLost(created),
            "tok_in_progress" => Created::InProgress,
            _ => Created::Charge(created),
        })
    }

    /// Does nothing if the charge has a step already.
    pub fn add_bank_step(&self, id: &str, return_url: Option<String>) -> anyhow::Result<()> {
        let tx = self.begin_write()?;
        if tx.open_table(BANK_STEPS)?.get(id)?.is_none() {
            let step = BankStep { secret: format!("{:032x}", rand::random::<u128>()), return_url };
            write(&mut tx.open_table(BANK_STEPS)?, id, &step)?;
        }
        Ok(tx.commit()?)
    }

    pub fn bank_step(&self, id: &str) -> anyhow::Result<Option<BankStep>> {
        read(&self.db.begin_read()?.open_table(BANK_STEPS)?, id)
    }

    /// Captures or declines the charge if it is still pending.
    pub fn end_bank_step(&self, id: &str, is_confirmed: bool) -> anyhow::Result<()> {
        let tx = self.begin_write()?;
        let declined = (!is_confirmed).then_some("authentication_failed");
        end_charge(&tx, id, declined, clock::now().as_millisecond())?;
        tx.commit()?;
        self.outbox_added.notify_one();
        Ok(())
    }

    pub fn charge(&self, id: &str) -> anyhow::Result<Option<Charge>> {
        read(&self.db.begin_read()?.open_table(CHARGES)?, id)
    }

    /// Charges in the order of their creation, starting after the charge `after`. Empty if `after` is unknown.
    pub fn list(&self, after: Option<&str>, limit: usize) -> anyhow::Result<Vec<Charge>> {
        let tx = self.db.begin_read()?;
        let (charges, order) = (tx.open_table(CHARGES)?, tx.open_table(ORDER)?);
        let mut found = Vec::new();
        let mut past = after.is_none();
        for entry in order.iter()? {
            let (_, id) = entry?;
            if past {
                found.extend(read::<Charge>(&charges, id.value())?);
                if found.len() == limit {
                    break;
                }
            } else {
                past = Some(id.value()) == after;
            }
        }
        Ok(found)
    }

    /// Changes at `since_ms` or later, or those after the change `after`, if given. Returns the time of each change
    /// and the present state of the charge.
    pub fn changes(
        &self,
        since_ms: i64,
        after: Option<(i64, &str)>,
        limit: usize,
    ) -> anyhow::Result<Vec<(i64, Charge)>> {
        let tx = self.db.begin_read()?;
        let (charges, changed) = (tx.open_table(CHARGES)?, tx.open_table(CHANGED)?);
        let from = after.unwrap_or((since_ms, ""));
        let mut found = Vec::new();
        for entry in changed.range(from..)? {
            let (key, _) = entry?;
            let (at_ms, id) = key.value();
            if after == Some((at_ms, id)) {
                continue;
            }
            found.extend(read::<Charge>(&charges, id)?.map(|charge| (at_ms, charge)));
            if found.len() == limit {
                break;
            }
        }
        Ok(found)
    }

    /// Cancels a pending charge. An unknown charge is created as canceled, so that a request to create it that
    /// arrives later has no effect. Charges in other states do not change.
    pub fn cancel(&self, id: &str, amount: i64, currency: &str) -> anyhow::Result<Charge> {
        let tx = self.begin_write()?;
        let charge = {
            let mut charges = tx.open_table(CHARGES)?;
            let charge = match read::<Charge>(&charges, id)? {
                Some(mut known) => {
                    if known.status == ChargeStatus::Pending {
                        known.status = ChargeStatus::Canceled;
                    }
                    known
                }
                None => {
                    append_order(&mut tx.open_table(ORDER)?, id)?;
                    Charge {
                        id: id.to_owned(),
                        status: ChargeStatus::Canceled,
                        reason: None,
                        amount,
                        currency: currency.to_owned(),
                        refunded: 0,
                        dispute: None,
                    }
                }
            };
            write(&mut charges, id, &charge)?;
            changed(&tx, id)?;
            charge
        };
        tx.commit()?;
        Ok(charge)
    }

    pub fn refund(&self, id: &str, charge_id: &str, amount: i64) -> anyhow::Result<Refunded> {
        let tx = self.begin_write()?;
        let refund = {
            let mut refunds = tx.open_table(REFUNDS)?;
            if let Some(known) = read::<Refund>(&refunds, id)? {
                let same = known.charge == charge_id && known.amount == amount;
                return Ok(if same { Refunded::Refund(known) } else { Refunded::Mismatch });
            }
            let mut charges = tx.open_table(CHARGES)?;
            let Some(mut charge) = read::<Charge>(&charges, charge_id)? else {
                return Ok(Refunded::NoSuchCharge);
            };
            let fate = read::<RefundFate>(&tx.open_table(REFUND_FATES)?, charge_id)?;
            let reason = if charge.status != ChargeStatus::Succeeded {
                Some("charge_not_captured")
            } else if charge.dispute.is_some_and(|dispute| dispute.status != DisputeStatus::Won) {
                Some("charge_disputed")
            } else if amount > charge.amount - charge.refunded {
                Some("amount_too_large")
            } else {
                (fate == Some(RefundFate::Refused)).then_some(CARD_CLOSED)
            };
            if reason.is_none() {
                charge.refunded += amount;
                write(&mut charges, charge_id, &charge)?;
                changed(&tx, charge_id)?;
            }
            let status = match (reason, fate) {
                (Some(_), _) => RefundStatus::Failed,
                (None, Some(_)) => RefundStatus::Pending,
                (None, None) => RefundStatus::Succeeded,
            };
            if status == RefundStatus::Pending {
                let due_ms = clock::now().as_millisecond() + LATE_MS;
                tx.open_table(LATE_REFUNDS)?.insert((due_ms, id), ())?;
            }
            let refund = Refund {
                id: id.to_owned(),
                charge: charge_id.to_owned(),
                amount,
                status,
                reason: reason.map(str::to_owned),
            };
            write(&mut refunds, id, &refund)?;
            refund
        };
        tx.commit()?;
        if refund.status == RefundStatus::Pending {
            self.late_added.notify_one();
        }
        Ok(Refunded::Refund(refund))
    }

    pub fn refund_by_id(&self, id: &str) -> anyhow::Result<Option<Refund>> {
        read(&self.db.begin_read()?.open_table(REFUNDS)?, id)
    }

    /// Ends every pending charge and refund that is due at `now_ms`, opens every dispute that is due, and writes their
    /// webhooks. Returns when the next one is due.
    pub fn settle_late(&self, now_ms: i64) -> anyhow::Result<Option<i64>> {
        let tx = self.begin_write()?;
        let (charges, next_charge) = take_due(&mut tx.open_table(LATE)?, now_ms)?;
        let (refunds, next_refund) = take_due(&mut tx.open_table(LATE_REFUNDS)?, now_ms)?;
        let (disputed, next_dispute) = take_due(&mut tx.open_table(LATE_DISPUTES)?, now_ms)?;
        if charges.is_empty() && refunds.is_empty() && disputed.is_empty() {
            tx.abort()?;
        } else {
            for id in charges {
                end_charge(&tx, &id, None, now_ms)?;
            }
            for id in refunds {
                end_refund(&tx, &id, now_ms)?;
            }
            for id in disputed {
                disputes::open_dispute(&tx, &id, now_ms)?;
            }
            tx.commit()?;
            self.outbox_added.notify_one();
        }
        Ok(next_charge.into_iter().chain(next_refund).chain(next_dispute).min())
    }

    pub fn messages(&self) -> anyhow::Result<Vec<Message>> {
        self.flush()?;
        let outbox = self.db.begin_read()?.open_table(OUTBOX)?;
        let mut messages = Vec::new();
        for entry in outbox.iter()? {
            messages.push(serde_json::from_slice(entry?.1.value())?);
        }
        Ok(messages)
    }

    pub fn delivered(&self, id: &str) -> anyhow::Result<()> {
        let tx = self.begin_write()?;
        tx.open_table(OUTBOX)?.remove(id)?;
        Ok(tx.commit()?)
    }

    pub fn postpone(&self, message: &Message) -> anyhow::Result<()> {
        let tx = self.begin_write()?;
        write(&mut tx.open_table(OUTBOX)?, &message.id, message)?;
        Ok(tx.commit()?)
    }
}

fn read<T: serde::de::DeserializeOwned>(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
    id: &str,
) -> anyhow::Result<Option<T>> {
    Ok(table.get(id)?.map(|bytes| serde_json::from_slice(bytes.value())).transpose()?)
}

fn write(
    table: &mut redb::Table<'_, &'static str, &'static [u8]>,
    id: &str,
    value: &impl Serialize,
) -> anyhow::Result<()> {
    table.insert(id, serde_json::to_vec(value)?.as_slice())?;
    Ok(())
}

/// Removes and returns the ids that are due, and returns when the next one is.
fn take_due(
    late: &mut redb::Table<'_, (i64, &'static str), ()>,
    now_ms: i64,
) -> anyhow::Result<(Vec<String>, Option<i64>)> {
    let (mut due, mut next) = (Vec::new(), None);
    for entry in late.iter()? {
        let (key, _) = entry?;
        let (due_ms, id) = key.value();
        if due_ms > now_ms {
            next = Some(due_ms);
            break;
        }
        due.push((due_ms, id.to_owned()));
    }
    for (due_ms, id) in &due {
        late.remove((*due_ms, id.as_str()))?;
    }
    Ok((due.into_iter().map(|(_, id)| id).collect(), next))
}

/// Captures a pending charge, or declines it for the reason `declined`.
fn end_charge(tx: &WriteTransaction, id: &str, declined: Option<&str>, now_ms: i64) -> anyhow::Result<()> {
    let mut charges = tx.open_table(CHARGES)?;
    let Some(mut charge) = read::<Charge>(&charges, id)? else { return Ok(()) };
    if charge.status != ChargeStatus::Pending {
        return Ok(());
    }
    charge.status = if declined.is_some() { ChargeStatus::Declined } else { ChargeStatus::Succeeded };
    charge.reason = declined.map(str::to_owned);
    write(&mut charges, id, &charge)?;
    changed(tx, id)?;
    send_webhook(tx, &serde_json::json!({ "type": "charge.updated", "charge": charge }), now_ms)
}

/// Completes a pending refund, or lets it fail if its charge's token says so.
fn end_refund(tx: &WriteTransaction, id: &str, now_ms: i64) -> anyhow::Result<()> {
    let (mut charges, mut refunds) = (tx.open_table(CHARGES)?, tx.open_table(REFUNDS)?);
    let Some(mut refund) = read::<Refund>(&refunds, id)? else { return Ok(()) };
    let Some(mut charge) = read::<Charge>(&charges, &refund.charge)? else { return Ok(()) };
    if read(&tx.open_table(REFUND_FATES)?, &refund.charge)? == Some(RefundFate::LateFailure) {
        (refund.status, refund.reason) = (RefundStatus::Failed, Some(CARD_CLOSED.to_owned()));
        charge.refunded -= refund.amount;
        write(&mut charges, &refund.charge, &charge)?;
    } else {
        refund.status = RefundStatus::Succeeded;
    }
    write(&mut refunds, id, &refund)?;
    changed(tx, &refund.charge)?;
    let event = serde_json::json!({ "type": "refund.updated", "charge": charge, "refund": refund });
    send_webhook(tx, &event, now_ms)
}

fn send_webhook(tx: &WriteTransaction, event: &serde_json::Value, now_ms: i64) -> anyhow::Result<()> {
    let id = format!("msg_{:032x}", rand::random::<u128>());
    let message = Message { id, body: event.to_string(), attempts: 0, next_attempt_ms: now_ms };
    write(&mut tx.open_table(OUTBOX)?, &message.id, &message)
}

fn changed(tx: &WriteTransaction, id: &str) -> anyhow::Result<()> {
    tx.open_table(CHANGED)?.insert((clock::now().as_millisecond(), id), ())?;
    Ok(())
}

fn append_order(order: &mut redb::Table<'_, u64, &'static str>, id: &str) -> anyhow::Result<()> {
    let next = order.last()?.map_or(0, |(key, _)| key.value() + 1);
    order.insert(next, id)?;
    Ok(())
}

#[cfg(test)]
#[path = "store_tests.rs"]
mod tests;
