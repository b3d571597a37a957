//! Payouts. The provider makes them on request, one for each account and currency, with everything that no earlier one contains.

use std::collections::BTreeMap;

use common::{Currency, Money, clock};
use redb::{ReadableDatabase, ReadableTable, TableDefinition, WriteTransaction};
use regional::runtime::providers::payouts::{BalanceTransaction, Payout, TEST_ACCOUNT, TransactionKind};

use super::{CHARGES, Charge, ChargeStatus, REFUNDS, Refund, RefundStatus, Store, read, write};

const PAYOUTS: TableDefinition<&str, &[u8]> = TableDefinition::new("payouts");
/// Payout id → its transactions.
const CONTENTS: TableDefinition<&str, &[u8]> = TableDefinition::new("payout_contents");
/// The ids of the transactions in all payouts.
const PAID_OUT: TableDefinition<&str, ()> = TableDefinition::new("paid_out");

/// Charge id → its account, unless that is [`TEST_ACCOUNT`].
const ACCOUNTS: TableDefinition<&str, &[u8]> = TableDefinition::new("accounts");

/// By account and currency.
type Balance = BTreeMap<(String, Currency), Vec<BalanceTransaction>>;

/// The fee of a charge, rounded down. Neither a refund nor a lost dispute returns it.
const FEE_PERCENT: i64 = 2;

pub fn create_tables(tx: &WriteTransaction) -> anyhow::Result<()> {
    tx.open_table(PAYOUTS)?;
    tx.open_table(CONTENTS)?;
    Ok(())
}

/// Returns the transactions that no payout contains, and marks them as paid out.
fn take_balance(tx: &WriteTransaction) -> anyhow::Result<Balance> {
    let (charges, refunds) = (tx.open_table(CHARGES)?, tx.open_table(REFUNDS)?);
    let mut paid_out = tx.open_table(PAID_OUT)?;
    let accounts = tx.open_table(ACCOUNTS)?;
    let mut balance = Balance::new();
    let mut add = |id: String, kind: TransactionKind, charge: &Charge, amount: i64| -> anyhow::Result<()> {
        if paid_out.insert(id.as_str(), ())?.is_none() {
            let currency: Currency = charge.currency.parse()?;
            let account = read::<String>(&accounts, &charge.id)?.unwrap_or_else(|| TEST_ACCOUNT.into());
            balance.entry((account, currency)).or_default().push(BalanceTransaction {
                id,
                kind,
                payment: Some(charge.id.clone()),
                amount,
                fee: amount.max(0) * FEE_PERCENT / 100,
                original: Some(Money::new(amount.abs(), currency)),
            });
        }
        Ok(())
    };
    for entry in charges.iter()? {
        let charge: Charge = serde_json::from_slice(entry?.1.value())?;
        if charge.status == ChargeStatus::Succeeded {
            add(format!("txn_{}", charge.id), TransactionKind::Payment, &charge, charge.amount)?;
        }
        if let Some(lost) = charge.dispute.filter(|dispute| dispute.charged_back > 0) {
            add(format!("txn_dispute_{}", charge.id), TransactionKind::Dispute, &charge, -lost.charged_back)?;
        }
    }
    for entry in refunds.iter()? {
        let refund: Refund = serde_json::from_slice(entry?.1.value())?;
        if refund.status == RefundStatus::Succeeded
            && let Some(charge) = read::<Charge>(&charges, &refund.charge)?
        {
            add(format!("txn_{}", refund.id), TransactionKind::Refund, &charge, -refund.amount)?;
        }
    }
    Ok(balance)
}

impl Store {
    pub fn assign_account(&self, charge: &str, account: &str) -> anyhow::Result<()> {
        let tx = self.begin_write()?;
        write(&mut tx.open_table(ACCOUNTS)?, charge, &account)?;
        Ok(tx.commit()?)
    }

    pub fn pay_out(&self) -> anyhow::Result<Vec<Payout>> {
        let tx = self.begin_write()?;
        let mut made = Vec::new();
        for ((account, currency), transactions) in take_balance(&tx)? {
            let payout = Payout {
                id: format!("po_{:016x}", rand::random::<u64>()),
                account,
                arrived_at: clock::now(),
                amount: Money::new(transactions.iter().map(|line| line.amount - line.fee).sum(), currency),
                has_transactions: true,
            };
            write(&mut tx.open_table(PAYOUTS)?, &payout.id, &payout)?;
            write(&mut tx.open_table(CONTENTS)?, &payout.id, &transactions)?;
            made.push(payout);
        }
        tx.commit()?;
        Ok(made)
    }

    pub fn payouts(&self) -> anyhow::Result<Vec<Payout>> {
        let table = self.db.begin_read()?.open_table(PAYOUTS)?;
        let mut payouts = Vec::new();
        for entry in table.iter()? {
            payouts.push(serde_json::from_slice(entry?.1.value())?);
        }
        Ok(payouts)
    }

    pub fn payout_transactions(&self, id: &str) -> anyhow::Result<Option<Vec<BalanceTransaction>>> {
        read(&self.db.begin_read()?.open_table(CONTENTS)?, id)
    }
}
